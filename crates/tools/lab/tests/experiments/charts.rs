//! Charts show the right values, open the runs behind them, and keep their texts apart at any width.

use crate::{LANGUAGES, address, finished, plan, published, report, say};
use consistory_lab::experiments::{Address, Arrow, Experiment, PUBLICATIONS, Picture};
use consistory_scene::figure::Font;
use consistory_session::views::metrics::measure;
use consistory_session::{Overrides, Source, ViewState, codec, open_run};

fn picture(experiment: &mut dyn Experiment, chart: &str) -> Picture {
    report(experiment, chart).figure.expect("it has a chart").draw(700)
}

fn number(text: &str) -> f64 {
    text.trim_end_matches('%').parse().unwrap_or_else(|_| panic!("{text} is no number"))
}

#[test]
fn a_mark_opens_a_run_with_its_value_also_as_a_link() {
    let edited = consistory_lab::share_link("protocol raft\nat 100ms crash n2\nrun 300ms").expect("a small run");
    for run in ["protocol raft", "#/p/raft/start?t=5s", &edited] {
        let mut sweep = finished(&address("sweep?metric=messages&seeds=11..40&vary=nodes=5,7&until=1s", run));
        for chart in ["histogram", "cdf", "bands"] {
            let picture = picture(sweep.as_mut(), chart);
            let mut total = 0.0;
            assert!(picture.targets.len() >= 4, "{chart}");
            for target in &picture.targets {
                let link = sweep.open(target.run).expect("a valid run").session.link(ViewState::default(), codec());
                let whole = Overrides { until: Some(1_000_000), ..Overrides::default() };
                let opened = open_run(Source::Address(&link), &whole).expect("a valid link").session;
                let messages = measure(opened.timeline())[0].values[0];
                let text = target.text.replace(['[', ',', ')', ':'], "");
                let words: Vec<&str> = text.split(' ').collect();
                assert_eq!(words[0], opened.setup().nodes.to_string());
                if chart == "histogram" {
                    assert!((number(words[2])..number(words[3])).contains(&messages), "{text}: {messages}");
                    total += number(words[4]);
                    let [(left, top), (right, _)] = target.corners;
                    assert_eq!(picture.target_at(left.midpoint(right), top), Some(target));
                } else {
                    assert_eq!(words[3], messages.to_string(), "{text}");
                }
            }
            assert!(chart != "histogram" || (total - 200.0).abs() < 0.1, "the bins of two points have {total}%");
        }
    }
}

#[test]
fn a_cell_with_violations_opens_one() {
    let run = "protocol raft\nmutant vote-twice\nrun 500ms";
    let mut sweep =
        finished(&address("sweep?metric=violated&seeds=40&vary=nodes=1,5&vary=latency=const:20ms,const:40ms", run));
    let csv = sweep.csv().expect("it has data");
    let picture = picture(sweep.as_mut(), "heat-map");
    assert_eq!(picture.targets.len(), 4);
    for target in picture.targets {
        let (point, share) = target.text.split_once(" · Share of runs: ").expect("a share");
        let violating = csv.lines().filter(|row| row.starts_with(&point.replace(" · ", ",")) && row.ends_with(",1"));
        assert_eq!(share, format!("{}%", violating.fold(0.0, |share, _| share + 2.5)));
        let opened = sweep.open(target.run).expect("a valid run").session;
        assert_eq!(opened.timeline().world().violations().is_empty(), point.starts_with('1'), "{point}");
    }
}

#[test]
fn runs_without_a_value_are_in_every_chart_and_export() {
    let fields = "sweep?metric=time_to_first_leader_ms&seeds=3&vary=loss=0%25,100%25&vary=nodes=1,3&until=600ms";
    let mut sweep = finished(&address(fields, "protocol raft"));
    assert_eq!(sweep.charts().len(), 5);
    for chart in sweep.charts() {
        let svg = picture(sweep.as_mut(), &chart.id).svg(&str::to_owned);
        assert!(svg.contains("No value in 3 of 12 runs, most often with 100% · 3 (3)."), "{}", chart.id);
    }
    assert!(sweep.csv().expect("it has data").ends_with("100%,3,1,\n100%,3,2,\n100%,3,3,\n"));
    let bar = picture(sweep.as_mut(), "heat-map").targets.pop().expect("it has marks");
    assert_eq!(bar.text, "100% · 3 · No value: 100%");
    let report = report(sweep.as_mut(), "");
    assert_eq!([report.tables[0].rows[3][11].run, report.extremes[2].run], [Some(bar.run); 2]);
    let highest = report.tables[0].rows[..3].iter().map(|row| number(&row[10].text)).fold(0.0, f64::max);
    assert_eq!(report.extremes[0].text, format!("Maximum: {highest}"));
}

#[test]
fn a_palette_of_the_released_names_colours_six_series() {
    let fields = "sweep?metric=messages&seeds=2&vary=loss=0%25,9%25&vary=nodes=2,3,4,5,6,7&until=400ms";
    let mut sweep = finished(&address(fields, "protocol raft"));
    let tones = ["tone-epoch-1", "tone-epoch-2", "tone-epoch-3", "tone-epoch-4", "tone-client", "tone-neutral"];
    let palette = |name: &str| {
        assert!(tones.contains(&name) || ["paper", "ink", "control", "line"].contains(&name), "{name}");
        name.to_owned()
    };
    let svgs: Vec<_> = sweep.charts().iter().map(|chart| picture(sweep.as_mut(), &chart.id).svg(&palette)).collect();
    assert!(svgs.iter().any(|svg| tones.iter().all(|tone| svg.contains(tone))));
}

#[test]
fn arrow_keys_move_to_the_adjacent_run() {
    let fields = "sweep?metric=messages&seeds=1&vary=nodes=3,5,7&vary=loss=0%25,9%25&until=400ms";
    let mut sweep = finished(&address(fields, "protocol raft"));
    let arrows = ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"].map(|key| Arrow::of_key(key).expect(key));
    let map = picture(sweep.as_mut(), "heat-map");
    let top_middle = map.targets.iter().position(|target| target.run.point == 2).expect("a cell");
    let points = arrows.map(|arrow| Some(map.targets[map.neighbour(top_middle, arrow)?].run.point));
    assert_eq!(points, [Some(0), Some(4), None, Some(3)]);
    let table = report(sweep.as_mut(), "").tables.remove(0);
    assert_eq!(arrows.map(|arrow| table.neighbour([1, 3], arrow)), [None, Some([1, 4]), Some([0, 3]), Some([2, 3])]);
}

/// Returns the texts that leave the picture or overlap another.
fn collisions(picture: &Picture) -> Vec<String> {
    let svg = picture.svg(&|_| "red".to_owned());
    assert!(!svg.contains("=\"#"), "a colour does not follow the theme");
    let document = roxmltree::Document::parse(&svg).expect("valid XML");
    let read = |node: roxmltree::Node<'_, '_>, name| number(node.attribute(name).expect(name));
    let width = read(document.root_element(), "width");
    let height = read(document.root_element(), "height");
    let mut placed = Vec::<(f64, f64, f64)>::new();
    let mut found = Vec::new();
    for node in document.descendants().filter(|node| node.has_tag_name("text")) {
        let text = node.text().unwrap_or_default().trim();
        let length = Font::REGULAR.width(text);
        let y = read(node, "y");
        let left = match node.attribute("text-anchor") {
            Some("middle") => read(node, "x") - length / 2.0,
            Some("end") => read(node, "x") - length,
            _ => read(node, "x"),
        };
        let overlaps =
            placed.iter().any(|other| left < other.1 && other.0 < left + length && (y - other.2).abs() < 12.0);
        found.extend(
            (overlaps || left < -1.0 || left + length > width + 1.0 || y > height - 6.0).then(|| text.to_owned()),
        );
        placed.push((left, left + length, y));
    }
    found
}

#[test]
fn texts_fit_in_both_languages_at_every_width() {
    let many = (1..=20).map(|step| format!("{}ms..900ms", 100 + step)).collect::<Vec<_>>().join(",");
    let sweeps = [
        ("metric=bytes", "raft"),
        ("metric=dropped", "raft"),
        ("metric=latency_ms", "raft"),
        ("metric=time_to_leader_ms&vary=latency=5ms..10ms,pareto:1ms,1.5&vary=nodes=3,5,7", "raft"),
        (&format!("metric=elections&vary=election_timeout={many}&vary=nodes=3,5"), "raft"),
        ("metric=p99_ms&vary=policy=round-robin,random,least-connections,choices,weighted", "load-balancing"),
    ];
    let sweeps = sweeps
        .map(|(fields, id)| finished(&address(&format!("sweep?seeds=8&until=1s&{fields}"), &format!("protocol {id}"))));
    let causes = finished(&Address::example_of_causes().with("futures", ["20"]));
    for mut experiment in sweeps.into_iter().chain([causes]).chain(PUBLICATIONS.iter().map(|one| plan(&published(one))))
    {
        for chart in experiment.charts().into_iter().map(|chart| chart.id).chain([String::new()]) {
            for language in LANGUAGES {
                let figure = experiment.report(&chart, &|text| say(language, text)).figure.expect("it has a chart");
                for width in [270, 350, 860] {
                    assert_eq!(collisions(&figure.draw(width)), [""; 0], "{chart} of {:?} at {width}", figure.titles());
                }
            }
        }
    }
}
