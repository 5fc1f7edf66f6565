//! Every step of every walkthrough shows who sends what to whom, on five screens and in both languages.
//!
//! `VIOLATIONS=1` prints each violation, and `PICTURES=folder` writes the pictures there.

use crate::figures::{LANGUAGES, with_wording};
use crate::{colours, protocols, scenarios};
use consistory_scene::diagram::{Block, CardDetail, Diagram, Region};
use consistory_scene::figure::{Figure, MessageLayer, Partition, ROUTE_LENGTH_MIN, Track, Viewport};
use consistory_scene::{Delivery, Fate, MarkKind, Rect, Text, Tone};
use consistory_session::Session;
use consistory_session::export::svg::Snapshot;
use std::collections::{BTreeMap, BTreeSet};

/// The size of a window, and that of the main view in it. The third is an embed, and the fourth has a panel open.
const SCREENS: [(&str, Viewport); 5] = [
    ("360x640", page(360.0, 379.0)),
    ("390x844", page(390.0, 540.0)),
    ("760x585", Viewport::new(760.0, 433.0)),
    ("1280x720", page(880.0, 517.0)),
    ("1440x900", page(1440.0, 646.0)),
];

/// Returns the main view of the full page, which has its caption below it.
pub(crate) const fn page(width: f64, height: f64) -> Viewport {
    Viewport::new(width, height).without_note().without_buttons()
}

/// The least length of a route from slot to slot: that of a row and of a gap which holds a label.
const ROW_ROUTE_MIN: f64 = 40.0;

/// A way in which a picture is hard to read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Violation {
    /// A message in flight has no arrow.
    NoArrow,
    /// A prominent message has a short route.
    ShortRoute,
    /// A prominent message in flight has no label.
    NoLabel,
    /// A label covers a text, a card or another label.
    Overlap,
    /// A dot covers a text or a card.
    DotOnText,
    /// A text is smaller than 12 px.
    SmallText,
    /// The figure is taller than the view.
    Scrolls,
    /// A word of the step names something in a large view, but nothing in this one.
    NoSubject,
    /// A side of a partition is not one region.
    SplitSide,
    /// See [`Figure::defects`].
    Defect,
}

fn violations(
    session: &dyn Session,
    viewport: Viewport,
    lost_words: Option<String>,
    figure: &Figure,
    layer: &MessageLayer,
) -> BTreeMap<Violation, String> {
    let Figure { layout, drawing, .. } = figure;
    let name = |track: &Track| {
        format!("{0} {1}→{2}", track.message.flight.letter, track.message.flight.from, track.message.flight.to)
    };
    let mut found = BTreeMap::new();
    let mut report = |violation, example: Option<String>| found.extend(example.map(|example| (violation, example)));

    let flights = &session.scene().flights;
    let lacks_arrow = flights.iter().any(|flight| layer.track(flight.id).is_none());
    report(Violation::NoArrow, lacks_arrow.then(|| format!("{} messages", flights.len())));

    let prominent = || layer.tracks.iter().filter(|track| !track.is_background);
    let is_short = |track: &&Track| {
        let flight = &track.message.flight;
        let is_inside =
            |id, part| layout.rect(id).is_some_and(|card| card.expanded(-2.0).contains(track.route.at(part)));
        let least =
            if is_inside(flight.from, 0.0) && is_inside(flight.to, 1.0) { ROW_ROUTE_MIN } else { ROUTE_LENGTH_MIN };
        flight.from != flight.to && track.route.extent() < least - 0.01
    };
    report(Violation::ShortRoute, prominent().find(is_short).map(name));

    let has_label = |track: &Track| {
        track.is_labelled_by_diagram()
            || layer.labels.iter().any(|label| label.messages.contains(&track.message.flight.id))
    };
    report(
        Violation::NoLabel,
        prominent().find(|track| track.message.delivery == Delivery::Pending && !has_label(track)).map(name),
    );

    let mut texts: Vec<Rect> = layout.boxes().map(|(_, card)| *card).chain(drawing.covered.iter().copied()).collect();
    let covers = |texts: &[Rect], rect: Rect| texts.iter().any(|text| text.gap(rect) < 0.0);
    for label in &layer.labels {
        report(Violation::Overlap, covers(&texts, label.rect).then(|| label.text.clone()));
        texts.push(label.rect);
    }
    let is_on_text = |track: &&Track| track.is_dot && track.glyph(session.now()).is_some_and(|dot| covers(&texts, dot));
    report(Violation::DotOnText, layer.tracks.iter().find(is_on_text).map(name));

    for drawing in figure.drawings().chain([&layer.drawing]).chain(layer.tracks.iter().filter_map(Track::token)) {
        let small =
            drawing.items.iter().flat_map(|item| &item.texts).find(|line| line.font.size * drawing.scale < 12.0);
        report(Violation::SmallText, small.map(|line| line.text.clone()));
    }
    let excess = layout.height - viewport.height;
    report(Violation::Scrolls, (excess > 0.5).then(|| format!("{excess:.0} px")));
    report(Violation::NoSubject, lost_words);
    let groups = &session.scene().groups;
    report(Violation::SplitSide, (!Partition::new(layout, groups).is_contiguous()).then(|| format!("{groups:?}")));
    report(Violation::Defect, figure.defects().pop());
    found
}

/// Returns the words of a caption that name something in a figure.
fn subjects(figure: &Figure, caption: &str) -> BTreeSet<String> {
    figure.vocabulary.links(caption).into_iter().map(|link| caption[link.range].to_owned()).collect()
}

#[test]
fn every_step_is_readable() {
    let (folder, is_verbose) =
        (std::env::var_os("PICTURES").map(std::path::PathBuf::from), std::env::var_os("VIOLATIONS").is_some());
    let (mut pictures, mut counts) = (0, BTreeMap::<Violation, usize>::new());
    for item in protocols().flat_map(scenarios) {
        let mut session = crate::opened(item);
        // A large cluster has its own view.
        if session.scene().crowd.is_some() {
            continue;
        }
        for (step, line) in (1..).zip(session.story().lines) {
            session.seek_to_step(line.time).expect("the step is part of the run");
            let snapshot = Snapshot::of(&*session, None);
            let expected = LANGUAGES.map(|language| {
                with_wording(&*session, language, |wording| {
                    subjects(&snapshot.figure(SCREENS[4].1, wording), &(wording.sentence)(&line.text))
                })
            });
            for ((screen, viewport), (language, expected)) in SCREENS
                .into_iter()
                .flat_map(|screen| LANGUAGES.into_iter().zip(&expected).map(move |language| (screen, language)))
            {
                let name = format!("{}.{step}.{screen}.{}", item.id.replace('/', "."), language.tag());
                pictures += 1;
                with_wording(&*session, language, |wording| {
                    let figure = snapshot.figure(viewport, wording);
                    let lost_words =
                        expected.difference(&subjects(&figure, &(wording.sentence)(&line.text))).next().cloned();
                    for (violation, example) in
                        violations(&*session, viewport, lost_words, &figure, &snapshot.messages(&figure, wording))
                    {
                        *counts.entry(violation).or_default() += 1;
                        if is_verbose {
                            println!("{violation:?} {name}: {example}");
                        }
                    }
                    if let Some(folder) = folder.as_ref() {
                        std::fs::write(folder.join(name + ".svg"), snapshot.svg(viewport, wording, &colours()))
                            .expect("a writable folder");
                    }
                });
            }
        }
    }
    println!("Of {pictures} pictures: {counts:?}");
    assert!(counts.is_empty(), "{counts:?}; VIOLATIONS=1 lists them");
}

/// Lays out a step of a walkthrough, counted from 1.
pub(crate) fn step(id: &str, number: usize, viewport: Viewport) -> (Figure, MessageLayer) {
    let mut session = crate::paused_at(id, 0);
    let time = session.story().lines[number - 1].time;
    session.seek_to_step(time).expect("the step is part of the run");
    let snapshot = Snapshot::of(&*session, None);
    with_wording(&*session, LANGUAGES[0], |wording| {
        let figure = snapshot.figure(viewport, wording);
        let layer = snapshot.messages(&figure, wording);
        (figure, layer)
    })
}

#[test]
fn a_message_is_its_own_label_and_leaves_from_its_role() {
    let (figure, layer) = step("paxos/one-round", 3, SCREENS[4].1);
    let mut labels: Vec<&str> = layer.labels.iter().map(|label| &*label.text).collect();
    labels.sort_unstable();
    labels.dedup();
    assert_eq!(labels, ["Accept 1.n1: 7"]);
    assert_eq!(layer.labels.iter().map(|label| label.messages.len()).sum::<usize>(), 4, "a label stands for each dot");
    for label in &layer.labels {
        let route = layer.track(label.messages[0]).expect("a track").route;
        assert!((0..=100).any(|part| label.rect.contains(route.at(f64::from(part) / 100.0))), "{label:?}");
    }

    let proposer = figure.drawing.items.iter().find(|item| item.key == "coordinator/0").expect("the ballot");
    let proposer = proposer.bounds.scaled(figure.drawing.scale);
    let leaving =
        layer.tracks.iter().filter(|track| !track.is_background && proposer.distance(track.route.at(0.0)) < 10.0);
    assert_eq!(leaving.map(|track| track.message.flight.filled).collect::<Vec<_>>(), [true; 4]);
}

#[test]
fn a_message_uses_the_arrow_of_the_diagram() {
    for (protocol, number) in [("load-balancing", 2), ("broadcast", 2)] {
        let item = consistory_session::gallery().iter().find(|item| item.protocol == protocol).expect(protocol);
        let (_, layer) = step(item.id, number, SCREENS[4].1);
        assert!(layer.tracks.iter().any(Track::is_carried), "{protocol}");
    }
}

#[test]
fn heartbeats_are_routine_and_an_election_is_not() {
    let (mut session, mut seen) = (crate::paused_at("raft/start", 0), BTreeSet::new());
    for time in (0..1_000_000).step_by(5_000) {
        session.apply(consistory_session::Command::Advance { to: time }).expect("time passes");
        let requests = session.messages(false).into_iter().filter(|message| message.flight.filled);
        seen.extend(requests.map(|message| (message.flight.letter, message.is_routine)));
    }
    assert!(seen.contains(&('H', true)) && seen.contains(&('V', false)) && !seen.contains(&('V', true)), "{seen:?}");
}

#[test]
fn a_quorum_in_two_rows_is_one_shape_with_one_label() {
    let scene = crate::paused_at("paxos/one-round", 0).scene();
    let ids: Vec<_> = scene.cards.iter().map(|card| card.id).collect();
    let rows = Block::column(ids.chunks(3).map(|row| Block::processes(row.to_vec()).padded()));
    let region = Region::new(ids, Text::plain("quorum"), Tone::Good).banded_below();
    let diagram = Diagram::new(rows).cards(CardDetail::Name).region(region);
    let figure = Figure::new(&scene, Some(&diagram), Viewport::new(270.0, 700.0), "", &|_| "quorum".to_owned());
    let regions: Vec<_> = figure.drawing.items.iter().filter(|item| item.key.starts_with("region/Below")).collect();
    let [region] = regions[..] else { panic!("{regions:?}") };
    assert_eq!((region.shapes[0].path.matches('M').count(), region.texts.len()), (1, 1));
    let cards = &figure.layout.cards;
    assert!(cards[0].1.bottom() < cards[4].1.top() && cards.iter().all(|(_, card)| region.bounds.encloses(*card)));
}

/// Returns the texts of the items whose keys have a prefix.
pub(crate) fn texts(figure: &Figure, prefix: &str) -> Vec<String> {
    let items = figure.items().filter(|item| item.key.starts_with(prefix));
    items.flat_map(|item| &item.texts).map(|line| line.text.clone()).collect()
}

#[test]
fn a_new_primary_is_pointed_out() {
    let mut session = crate::paused_at("pbft/view-change", 0);
    let marks = session.timeline().marks;
    let elected = marks.iter().rfind(|mark| mark.kind == MarkKind::Leader).expect("a new primary");
    crate::seek(&mut *session, elected.time);
    assert_eq!(texts(&crate::figure(&*session, None, SCREENS[4].1, LANGUAGES[0]), "callout/"), ["★ new primary"]);
}

#[test]
fn no_arrow_passes_a_partition() {
    // Both partitions begin at the instant at which messages are sent or arrive.
    for id in ["paxos/next-adopts", "crdt-counter/ten-and-one"] {
        for Track { message, .. } in step(id, 1, SCREENS[4].1).1.tracks {
            let is_from_client = message.flight.letter == 'C';
            assert!(is_from_client || matches!(message.flight.fate, Fate::Doomed { .. }), "{id}: {message:?}");
        }
    }
}

#[test]
fn an_introduction_is_listed_first_and_leaves_the_protocols_address_alone() {
    for id in consistory_protocols::api::scenarios::INTRODUCTIONS {
        let (protocol, _) = id.split_once('/').expect("a scenario's id");
        assert_eq!(consistory_session::introduction_address(protocol), format!("#/p/{id}"));
        assert_ne!(consistory_session::find(protocol).expect(protocol).id, *id);
    }
}

#[test]
fn operations_are_in_words_in_the_picture_only() {
    let session = crate::paused_at("abd/write-and-read", 170_000);
    assert_eq!(session.scene().clients[1].operations[0].label.key, "diagram.operation.read");
    assert!(format!("{:?}", session.feed(50, false)).contains("\"kv.read\""));
}

#[test]
fn messages_pass_above_a_row_of_replicas() {
    for (id, number) in [("abd/write-and-read", 5), ("paxos/forced-value", 4), ("majority-vote/decides", 2)] {
        for (screen, viewport) in SCREENS {
            let (figure, layer) = step(id, number, viewport);
            let top = figure.layout.cards[0].1.top();
            let lowest = layer.tracks.iter().map(|track| track.route.at(0.5).y).reduce(f64::max).expect("a message");
            assert!(lowest < top, "{id} at {screen}: {lowest} is below {top}");
        }
    }
}
