//! Every step of every walkthrough shows who sends what to whom, on five screens and in both languages.
//!
//! `VIOLATIONS=1` prints each violation, and `PICTURES=folder` writes the steps of each protocol's first scenario there.

use crate::figures::{LANGUAGES, with_wording};
use crate::{colours, protocols, scenarios};
use consistory_scene::figure::{Figure, MessageLayer, ROUTE_LENGTH_MIN, Track, Viewport};
use consistory_scene::{Delivery, Rect};
use consistory_session::export::svg::Snapshot;
use consistory_session::{Session, open_scenario};
use std::collections::BTreeMap;

/// The size of a window, and that of the main view in it. The third is an embed.
const SCREENS: [(&str, Viewport); 5] = [
    ("360x640", Viewport::new(360.0, 365.0)),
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
}

/// The number of pictures that are known to have a violation; it is 0 for the others. These numbers may only fall.
const KNOWN: [(Violation, usize); 3] =
    [(Violation::NoLabel, 78), (Violation::DotOnText, 24), (Violation::Scrolls, 1_586)];

fn violations(
    session: &dyn Session,
    viewport: Viewport,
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
    found
}

#[test]
fn every_step_is_readable() {
    let (folder, is_verbose) =
        (std::env::var_os("PICTURES").map(std::path::PathBuf::from), std::env::var_os("VIOLATIONS").is_some());
    let (mut pictures, mut counts) = (0, BTreeMap::<Violation, usize>::new());
    for (index, item) in protocols().flat_map(|spec| scenarios(spec).enumerate()) {
        let mut session = open_scenario(item.text()).expect(item.id).session;
        // A large cluster has its own view.
        if session.scene().crowd.is_some() {
            continue;
        }
        for (step, line) in (1..).zip(session.story().lines) {
            session.seek_to_step(line.time).expect("the step is part of the run");
            let snapshot = Snapshot::of(&*session, None);
            for ((screen, viewport), language) in
                SCREENS.into_iter().flat_map(|screen| LANGUAGES.map(|language| (screen, language)))
            {
                let name = format!("{}.{step}.{screen}.{}", item.id.replace('/', "."), language.tag());
                pictures += 1;
                with_wording(&*session, language, |wording| {
                    let figure = snapshot.figure(viewport, wording);
                    for (violation, example) in
                        violations(&*session, viewport, &figure, &snapshot.messages(&figure, wording))
                    {
                        *counts.entry(violation).or_default() += 1;
                        if is_verbose {
                            println!("{violation:?} {name}: {example}");
                        }
                    }
                    if let Some(folder) = folder.as_ref().filter(|_| index == 0) {
                        std::fs::write(folder.join(name + ".svg"), snapshot.svg(viewport, wording, &colours()))
                            .expect("a writable folder");
                    }
                });
            }
        }
    }
    println!("Of {pictures} pictures: {counts:?}");
    let known = BTreeMap::from(KNOWN);
    counts.retain(|violation, count| *count > known.get(violation).copied().unwrap_or(0));
    assert!(counts.is_empty(), "{counts:?} exceeds {known:?}; VIOLATIONS=1 lists them");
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
    assert_eq!(labels, ["Accept(1.n1, 7) ×4", "Accepted(1.n1, 7) ×4", "received: Promise(1.n1, none) ×4"]);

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
    let (mut session, mut seen) = (crate::paused_at("raft/start", 0), std::collections::BTreeSet::new());
    for time in (0..1_000_000).step_by(5_000) {
        session.apply(consistory_session::Command::Advance { to: time }).expect("time passes");
        let requests = session.messages(false).into_iter().filter(|message| message.flight.filled);
        seen.extend(requests.map(|message| (message.flight.letter, message.is_routine)));
    }
    assert!(seen.contains(&('H', true)) && seen.contains(&('V', false)) && !seen.contains(&('V', true)), "{seen:?}");
}

#[test]
fn a_quorum_in_two_rows_is_one_shape_with_one_label() {
    let (figure, _) = step("paxos/one-round", 4, SCREENS[1].1);
    let regions: Vec<_> = figure.drawing.items.iter().filter(|item| item.key.starts_with("region/Below")).collect();
    let [region] = regions[..] else { panic!("{regions:?}") };
    assert_eq!((region.shapes[0].path.matches('M').count(), region.texts.len()), (1, 1));
    let cards = &figure.layout.cards;
    assert!(cards[0].1.bottom() < cards[4].1.top() && cards.iter().all(|(_, card)| region.bounds.encloses(*card)));
}
