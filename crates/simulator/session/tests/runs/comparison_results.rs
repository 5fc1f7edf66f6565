//! The results of a comparison, the walkthroughs that discuss them, and the small views of its systems.

use crate::interruptions::act;
use consistory_kernel::{MS, Time};
use consistory_scene::figure::{Figure, Step, Variant, Viewport};
use consistory_scene::{Arg, Text, Tone};
use consistory_session::comparison::{self, ComparisonRun, Measurement, ResultRow, comparisons};
use consistory_session::scenario::slices::complete;
use consistory_session::words::{Language, sentence};
use consistory_session::{Command, EditCommand, Session};

pub(crate) fn bundled(id: &str) -> ComparisonRun {
    complete(comparison::open(&format!("#/vs/{id}"))).unwrap_or_else(|error| panic!("{id}: {error:?}"))
}

/// Only the web page has the labels of results, so the last part of their key stands for them.
fn english(text: &Text) -> String {
    match text.key.strip_prefix("versus.result.") {
        Some(name) => format!("{name}: an explanation"),
        None => sentence(Language::English, text, &|id| id.to_string()),
    }
}

pub(crate) fn results_at(run: &mut ComparisonRun, to: Time) -> Vec<ResultRow> {
    run.apply(Command::Seek { to }).expect("a time");
    let measurements: Vec<_> = run.entries().iter().map(|entry| Measurement::of(entry).checked()).collect();
    run.results(&measurements, &english)
}

fn ids(rows: &[ResultRow]) -> Vec<&'static str> {
    rows.iter().map(|row| row.id).collect()
}

/// Returns the highlighted rows, each with a character per system: `+` for good, `-` for bad and `.` for neither.
pub(crate) fn discussed(rows: &[ResultRow]) -> String {
    let row = |row: &ResultRow| {
        let signs = row.cells.iter().map(|cell| match cell.rating {
            Some((_, Tone::Good)) => '+',
            Some((_, Tone::Bad)) => '-',
            _ => '.',
        });
        format!("{} {}", row.id, signs.collect::<String>())
    };
    rows.iter().filter(|row| row.is_discussed).map(row).collect::<Vec<_>>().join(", ")
}

#[test]
fn every_step_of_a_bundled_comparison_highlights_one_of_its_results() {
    for item in comparisons() {
        let mut run = bundled(item.id);
        let shown = results_at(&mut run, 0);
        let story = run.story();
        assert!((2..=3).contains(&shown.len()) && discussed(&shown).is_empty(), "{}: {shown:?}", item.id);
        assert!(story.is_narrated && story.lines.is_sorted_by_key(|line| line.time), "{}", item.id);
        assert_eq!(story.lines.last().map(|line| line.time), Some(run.comparison().until), "{}", item.id);
        for line in story.lines {
            let rows = results_at(&mut run, line.time);
            assert_eq!(ids(&rows), ids(&shown), "{}: the rows stay in place", line.text.key);
            assert!(!discussed(&rows).is_empty(), "{}", line.text.key);
            assert!(
                run.discussed_system(&english).is_some_and(|index| index < run.entries().len()),
                "{}",
                line.text.key
            );
        }
    }
}

#[test]
fn a_step_is_about_the_system_that_it_names() {
    let own = "versus paxos, raft, multi-paxos\nat 1s say en \"Multi-Paxos is as fast as Raft.\"\nrun 1s";
    let cases = [
        (bundled("cap"), "R = W = 1"),
        (bundled("replicated-logs"), "PBFT"),
        (complete(comparison::ComparisonRun::from_text(own)).expect(own), "Multi-Paxos"),
    ];
    for (mut run, expected) in cases {
        assert_eq!(run.discussed_system(&english), None);
        run.apply(Command::Seek { to: run.comparison().until }).expect("a time");
        let name = english(&run.entries()[run.discussed_system(&english).expect("a system")].name);
        assert!(name.contains(expected), "{name}");
    }
}

#[test]
fn every_pane_shows_its_figure_on_one_scale() {
    let mut found = Vec::new();
    for item in comparisons() {
        let mut run = bundled(item.id);
        let systems = u8::try_from(run.entries().len()).expect("a few systems");
        // A pane of a window of 1440 × 900 px, and the least that the full page gives one.
        let roomy = if systems <= 6 {
            Viewport::new(1_412.0 / f64::from(systems) - 6.0, 420.0)
        } else {
            Viewport::new(346.0, 380.0)
        };
        let diagrams = run.entries().iter().filter_map(|entry| entry.session.borrow().diagram(None));
        let least =
            Viewport::new(diagrams.map(|diagram| Figure::least_compact_width(&diagram)).fold(0.0, f64::max), 340.0);
        for line in run.story().lines {
            run.apply(Command::Seek { to: line.time }).expect("a time");
            for (entry, viewport) in run.entries().iter().flat_map(|entry| [(entry, roomy), (entry, least)]) {
                let session = entry.session.borrow();
                let figure = Figure::compact(
                    &session.scene(),
                    session.diagram(None).as_deref(),
                    viewport,
                    &Step::default(),
                    &english,
                );
                let mut defects = figure.defects();
                if figure.items().any(|item| item.key == "note") {
                    defects.push("only cards".to_owned());
                }
                if figure.drawing.scale > 1.0 {
                    defects.push("enlarged".to_owned());
                }
                found.extend(defects.first().map(|defect| {
                    format!("{}, {}, {} px: {defect}", line.text.key, english(&entry.name), viewport.width)
                }));
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn every_bundled_system_has_a_trade_off_until_a_parameter_changes() {
    for item in comparisons() {
        let run = bundled(item.id);
        assert_eq!(run.trade_offs().len(), run.entries().len(), "{}", item.id);
    }
    assert_eq!(bundled("cap?nodes=7").trade_offs(), []);
}

#[test]
fn availability_is_no_ratio_before_a_request_has_ended() {
    let rows = results_at(&mut bundled("partition"), 720 * MS);
    let keys: Vec<_> = rows[0].cells.iter().map(|cell| cell.value.key).collect();
    assert_eq!(keys, ["versus.result.of", "versus.result.pending", "versus.result.pending"]);
}

#[test]
fn counts_of_requests_have_their_total() {
    let argument = |row: &ResultRow, name| match row.cells[1].value.args.iter().find(|(other, _)| *other == name) {
        Some((_, Arg::Number(number))) => *number,
        other => panic!("{} has no {name}: {other:?}", row.id),
    };
    let rows = results_at(&mut bundled("retry-cures"), 2_700 * MS);
    let [repeated, answered, failed] = &rows[..] else { panic!("{rows:?}") };
    let total = argument(repeated, "total");
    assert_eq!([argument(answered, "total"), argument(failed, "total")], [total; 2]);
    assert!((40..=total).contains(&(argument(answered, "part") + argument(failed, "part"))), "{rows:?}");
}

#[test]
fn a_participant_shows_its_last_decision_in_words() {
    let mut run = bundled("coordinator-after-votes");
    run.apply(Command::Seek { to: 3_000 * MS }).expect("a time");
    let badges = run.entries().iter().map(|entry| {
        let scene = entry.session.borrow().scene();
        english(&scene.cards.iter().find(|card| card.name == "rm2").expect("a participant").badge)
    });
    assert_eq!(badges.collect::<Vec<_>>(), ["aborted", "aborted", "committed"]);
}

#[test]
fn a_changed_comparison_keeps_its_results_but_not_its_walkthrough() {
    let mut edited = bundled("cap");
    edited.apply(Command::Edit(EditCommand::Statement("crash n3".to_owned()))).expect("a crash");
    for mut run in [edited, bundled("cap?seed=9")] {
        let rows = results_at(&mut run, 5_200 * MS);
        assert_eq!(ids(&rows), ["availability", "linearizable", "lost_writes"]);
        assert!(run.story().lines.is_empty() && discussed(&rows).is_empty());
    }
}

#[test]
fn other_comparisons_derive_their_results() {
    let open = |text: &str| complete(ComparisonRun::from_text(text)).expect("a comparison");
    let stores = "versus raft, crdt-register\nset nodes=3 clients=2\nat 400ms client c1 write x 1\n";
    assert_eq!(ids(&results_at(&mut open(stores), 0)), ["strongest", "latency_median_ms", "outcomes"]);
    let balancers = "versus load-balancing, load-balancing queue=3\n";
    assert_eq!(ids(&results_at(&mut open(balancers), 0)), ["p99_ms", "answered", "failed"]);

    let narration =
        "at 600ms partition {n1 c1} {n2 n3 c2}\nat 700ms say en \"Watch the Outcomes.\"\nat 800ms say en \"Done.\"";
    let mut narrated = open(&format!("{stores}{narration}"));
    let rows = results_at(&mut narrated, 700 * MS);
    assert_eq!((ids(&rows), discussed(&rows).as_str()), (vec!["outcomes", "availability", "strongest"], "outcomes .."));
    assert_eq!(discussed(&results_at(&mut narrated, 800 * MS)), "");

    act(&mut narrated, 750 * MS, "crash n3");
    assert_eq!(discussed(&results_at(&mut narrated, 749 * MS)), "outcomes ..");
    assert_eq!(discussed(&results_at(&mut narrated, 750 * MS)), "", "no step is current after an action");
}

#[test]
fn a_violation_is_the_first_result() {
    let text = "versus crdt-counter, crdt-counter mutant=naive\nset nodes=2 ship=operations latency=const:15ms\n\
        at 0ms client c1 add 1\nat 0ms client c2 add 2\nrun 100ms";
    let mut run = complete(ComparisonRun::from_text(text)).expect("a comparison");
    let before = results_at(&mut run, 0);
    let after = results_at(&mut run, 100 * MS);
    assert_eq!((after[0].id, after.len()), ("violations", before.len()));
    assert_eq!(after[0].cells.iter().map(|cell| cell.rating.is_some()).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn small_views_have_legible_cards_that_do_not_overlap() {
    // A column of four and of three in an embed, a phone, and a column of three in the full page.
    let views = [(183.0, 230.0), (246.0, 230.0), (372.0, 300.0), (464.0, 470.0)];
    for item in comparisons() {
        for (entry, (width, height)) in
            bundled(item.id).entries().iter().flat_map(|entry| views.map(|view| (entry, view)))
        {
            let scene = entry.session.borrow().scene();
            let figure = Figure::compact(&scene, None, Viewport::new(width, height), &Step::default(), &english);
            let context = format!("{} in {width} × {height}", english(&entry.name));
            assert_eq!(figure.defects(), [""; 0], "{context}");
            assert!(matches!(figure.layout.variant, Variant::Heading | Variant::Name), "{context}");
        }
    }
}

#[test]
fn a_small_view_has_the_diagram_only_if_it_fits() {
    let run = bundled("majority-side");
    let session = run.entries()[0].session.borrow();
    let has_diagram = |width, height| {
        let scene = session.scene();
        let diagram = session.diagram(None);
        let figure =
            Figure::compact(&scene, diagram.as_deref(), Viewport::new(width, height), &Step::default(), &english);
        assert!(figure.layout.height <= height + 0.5, "it scrolls");
        assert_eq!(figure.defects(), [""; 0], "{width} × {height}");
        // Cards alone still have the note and the callouts.
        figure.items().any(|item| item.key.starts_with("log/"))
    };
    assert!(has_diagram(700.0, 470.0) && has_diagram(372.0, 230.0));
    assert!(!has_diagram(372.0, 170.0) && !has_diagram(246.0, 900.0));
}
