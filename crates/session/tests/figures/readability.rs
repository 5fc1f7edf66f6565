//! Every step of every walkthrough shows who sends what to whom, on five screens and in both languages.
//!
//! `VIOLATIONS=1` prints each violation, and `PICTURES=folder` writes the pictures there.

use crate::figures::{LANGUAGES, with_wording};
use crate::{colours, protocols, scenarios};
use consistory_scene::figure::{Figure, MessageLayer, Partition, ROUTE_LENGTH_MIN, Track, Viewport};
use consistory_scene::{Delivery, Fate, Rect};
use consistory_session::export::svg::Snapshot;
use consistory_session::{Session, open_scenario};
use std::collections::{BTreeMap, BTreeSet};

/// The size of a window, and that of the main view in it. The third is an embed.
const SCREENS: [(&str, Viewport); 5] = [
    ("360x640", Viewport::new(360.0, 456.0)),
    ("390x844", Viewport::new(390.0, 560.0)),
    ("760x585", Viewport::new(760.0, 433.0)),
    ("1280x720", Viewport::new(880.0, 556.0)),
    ("1440x900", Viewport::new(1040.0, 736.0)),
];

/// A way in which a picture is hard to read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Violation {
    /// A message in flight has no arrow.
    NoArrow,
    /// A prominent message has a short route.
    ShortRoute,
    /// A prominent message in flight has no label.
    NoLabel,
    /// A label, or a glyph with a letter, covers a text, a card or another of them.
    Overlap,
    /// A glyph without a letter covers a text or a card.
    DotOnText,
    /// A text is smaller than 12 px.
    SmallText,
    /// The figure is taller than the view.
    Scrolls,
    /// Something that the step mentions is highlighted in a large view, but not in this one.
    NoSubject,
    /// A side of a partition is not one region.
    SplitSide,
    /// See [`Figure::defects`].
    Defect,
}

/// The scenario and the screens in which a side of a partition is two regions. Each client there is above the other
/// side's nodes, so the sides would have to cross, and a phone has no margin in which one could pass around the other.
const CROSSED: (&str, [&str; 2]) = ("quorum-store/stand-ins", ["360x640", "390x844"]);

fn violations(
    session: &dyn Session,
    viewport: Viewport,
    expected: &BTreeSet<String>,
    figure: &Figure,
    layer: &MessageLayer,
) -> BTreeMap<Violation, String> {
    let (Figure { layout, drawing, .. }, now) = (figure, session.now());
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
        track.message.flight.from != track.message.flight.to && track.route.extent() < ROUTE_LENGTH_MIN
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
    let glyphs = |is_dot| {
        layer
            .tracks
            .iter()
            .filter(move |track| track.is_dot == is_dot)
            .filter_map(|track| Some((name(track), track.glyph(now)?)))
    };
    for (name, rect) in glyphs(false).chain(layer.labels.iter().map(|label| (label.text.clone(), label.rect))) {
        report(Violation::Overlap, covers(&texts, rect).then_some(name));
        texts.push(rect);
    }
    report(Violation::DotOnText, glyphs(true).find(|(_, dot)| covers(&texts, *dot)).map(|(name, _)| name));

    for drawing in [drawing, &layer.drawing] {
        let small =
            drawing.items.iter().flat_map(|item| &item.texts).find(|line| line.font.size * drawing.scale < 12.0);
        report(Violation::SmallText, small.map(|line| line.text.clone()));
    }
    let excess = layout.height - viewport.height;
    report(Violation::Scrolls, (excess > 0.5).then(|| format!("{excess:.0} px")));
    report(Violation::NoSubject, expected.difference(&subjects(figure)).next().cloned());
    let groups = &session.scene().groups;
    report(Violation::SplitSide, (!Partition::new(layout, groups).is_contiguous()).then(|| format!("{groups:?}")));
    report(Violation::Defect, figure.defects().pop());
    found
}

/// Returns the keys of the note, and of what the step mentions.
fn subjects(figure: &Figure) -> BTreeSet<String> {
    let keys = figure.drawing.items.iter().map(|item| &item.key);
    keys.filter(|key| *key == "note" || key.starts_with("mentioned/")).cloned().collect()
}

#[test]
fn every_step_is_readable() {
    let (folder, is_verbose) =
        (std::env::var_os("PICTURES").map(std::path::PathBuf::from), std::env::var_os("VIOLATIONS").is_some());
    let (mut pictures, mut counts) = (0, BTreeMap::<Violation, usize>::new());
    for item in protocols().flat_map(scenarios) {
        let mut session = open_scenario(item.text()).expect(item.id).session;
        // A large cluster has its own view.
        if session.scene().crowd.is_some() {
            continue;
        }
        for (step, line) in (1..).zip(session.story().lines) {
            session.seek_to_step(line.time).expect("the step is part of the run");
            let snapshot = Snapshot::of(&*session, None);
            let expected = LANGUAGES.map(|language| {
                with_wording(&*session, language, |wording| subjects(&snapshot.figure(SCREENS[4].1, wording)))
            });
            for ((screen, viewport), (language, expected)) in SCREENS
                .into_iter()
                .flat_map(|screen| LANGUAGES.into_iter().zip(&expected).map(move |language| (screen, language)))
            {
                let name = format!("{}.{step}.{screen}.{}", item.id.replace('/', "."), language.tag());
                pictures += 1;
                with_wording(&*session, language, |wording| {
                    let figure = snapshot.figure(viewport, wording);
                    for (violation, example) in
                        violations(&*session, viewport, expected, &figure, &snapshot.messages(&figure, wording))
                    {
                        if violation == Violation::SplitSide && item.id == CROSSED.0 && CROSSED.1.contains(&screen) {
                            continue;
                        }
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
fn step(id: &str, number: usize, viewport: Viewport) -> (Figure, MessageLayer) {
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
fn a_step_shows_what_has_arrived_and_one_label_for_each_broadcast() {
    let (figure, layer) = step("paxos/one-round", 3, SCREENS[4].1);
    let mut labels: Vec<&str> = layer.labels.iter().map(|label| &*label.text).collect();
    labels.sort_unstable();
    assert_eq!(labels, ["Accept 1.n1: 7 ×4", "Accepted 1.n1: 7 ×4", "received: Promise 1.n1 ×4"]);

    let proposer = figure.drawing.items.iter().find(|item| item.key == "proposer").expect("the proposer's frame");
    let proposer = proposer.bounds.scaled(figure.drawing.scale);
    let leaving = layer.tracks.iter().filter(|track| proposer.distance(track.route.at(0.0)) < 10.0);
    assert_eq!(leaving.map(|track| track.message.flight.filled).collect::<Vec<_>>(), [true; 4]);
}

#[test]
fn a_message_uses_the_arrow_of_the_diagram() {
    for (protocol, number) in [("chord", 1), ("load-balancing", 2), ("broadcast", 2)] {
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
    let (figure, _) = step("paxos/one-round", 4, Viewport::new(300.0, 700.0));
    let regions: Vec<_> = figure.drawing.items.iter().filter(|item| item.key.starts_with("region/Below")).collect();
    let [region] = regions[..] else { panic!("{regions:?}") };
    assert_eq!((region.shapes[0].path.matches('M').count(), region.texts.len()), (1, 1));
    let cards = &figure.layout.cards;
    assert!(cards[0].1.bottom() < cards[4].1.top() && cards.iter().all(|(_, card)| region.bounds.encloses(*card)));
}

fn texts(figure: &Figure, prefix: &str) -> Vec<String> {
    let items = figure.drawing.items.iter().filter(|item| item.key.starts_with(prefix));
    items.flat_map(|item| &item.texts).map(|line| line.text.clone()).collect()
}

#[test]
fn a_new_leader_a_commit_and_a_lost_write_are_pointed_out() {
    let callouts = |id, number| texts(&step(id, number, SCREENS[4].1).0, "callout/");
    let expected = [&[][..], &["★ new leader"], &["✓ entry 1 committed"], &[]];
    assert_eq!([2, 3, 4, 5].map(|number| callouts("raft/start", number)), expected);
    assert_eq!(callouts("primary-backup/lost-write", 4)[0], "✗ writes lost: 1");
}

#[test]
fn the_logs_show_commands_the_commit_index_and_its_quorum() {
    let (figure, _) = step("raft/stale-leader", 5, SCREENS[4].1);
    assert_eq!(texts(&figure, "log/2/4"), ["2: x = 2"]);
    assert!(texts(&figure, "logs/heading").iter().any(|heading| heading.starts_with("commit ")));
    assert!(texts(&figure, "raft.diagram.holders").concat().ends_with("(3 needed)"));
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
