//! The messages, quorums and callouts of particular walkthrough steps.
//!
//! `step(scenario, n, viewport)` lays out step n of a scenario's walkthrough. A track is the drawing of one message,
//! and a callout is a short remark that points at a node.

use super::{page, step, texts};
use consistory_conformance::figures::SCREENS;
use consistory_kernel::MarkKind;
use consistory_scene::Fate;
use consistory_scene::figure::{Track, Viewport};
use consistory_session::words::Language;
use std::collections::BTreeSet;

const DESKTOP: Viewport = page(1440.0, 646.0);

#[test]
fn accept_messages_are_labelled_on_their_routes_and_start_at_the_proposer() {
    let (figure, layer) = step("paxos/one-round", 3, DESKTOP);
    let mut labels: Vec<&str> = layer.labels.iter().map(|label| &*label.text).collect();
    labels.sort_unstable();
    labels.dedup();
    assert_eq!(labels, ["Accept 1.n1: 7"]);
    // Four messages are in flight, each drawn as a dot. Several messages may share one label.
    assert_eq!(layer.labels.iter().map(|label| label.messages.len()).sum::<usize>(), 4, "a label stands for each dot");
    for label in &layer.labels {
        let route = layer.track(label.messages[0]).expect("a track").route;
        let mut points = (0..=100).map(|percent| route.at(f64::from(percent) / 100.0));
        assert!(points.any(|point| label.rect.contains(point)), "{label:?}");
    }

    let proposer = figure.drawing.items.iter().find(|item| item.key == "coordinator/0").expect("the proposer");
    let proposer = proposer.bounds.scaled(figure.drawing.scale);
    let leaving =
        layer.tracks.iter().filter(|track| !track.is_background && proposer.distance(track.route.at(0.0)) < 10.0);
    // All four are requests, which are drawn filled.
    assert_eq!(leaving.map(|track| track.message.flight.filled).collect::<Vec<_>>(), [true; 4]);
}

#[test]
fn a_message_travels_along_an_arrow_that_the_diagram_already_has() {
    for (protocol, number) in [("load-balancing", 2), ("broadcast", 2)] {
        let item = consistory_session::gallery().iter().find(|item| item.protocol == protocol).expect(protocol);
        let (_, layer) = step(item.id, number, DESKTOP);
        // A track is "carried" if the diagram itself draws the track's arrow.
        assert!(layer.tracks.iter().any(Track::is_carried), "{protocol}");
    }
}

#[test]
fn heartbeats_are_routine_and_an_election_is_not() {
    let mut session = super::paused_at("raft/start", 0);
    // A message is routine if it is periodic and has changed nothing. Collect the letter of each request, and whether
    // the request was routine. Requests are recognised by their filled symbol.
    let mut seen = BTreeSet::new();
    for time in (0..1_000_000).step_by(5_000) {
        session.apply(consistory_session::Command::Advance { to: time }).expect("time passes");
        let include_ended_messages = false;
        let requests = session.messages(include_ended_messages).into_iter().filter(|message| message.flight.filled);
        seen.extend(requests.map(|message| (message.flight.letter, message.is_routine)));
    }
    // H is a heartbeat, and V a request for a vote.
    assert!(seen.contains(&('H', true)) && seen.contains(&('V', false)) && !seen.contains(&('V', true)), "{seen:?}");
}

#[test]
fn a_new_primary_is_pointed_out() {
    let mut session = super::paused_at("pbft/view-change", 0);
    let marks = session.timeline().marks;
    let elected = marks.iter().rfind(|mark| mark.kind == MarkKind::Leader).expect("a new primary");
    super::seek(&mut *session, elected.time);
    assert_eq!(texts(&super::figure(&*session, None, DESKTOP, Language::English), "callout/"), ["★ new primary"]);
}

#[test]
fn no_arrow_passes_a_partition() {
    // Both partitions begin at the instant at which messages are sent or arrive.
    for id in ["paxos/next-adopts", "crdt-counter/ten-and-one"] {
        let (_, layer) = step(id, 1, DESKTOP);
        for Track { message, .. } in layer.tracks {
            // A client's request has the letter C. Every other message must be `Doomed`, which means it will be lost.
            let is_from_client = message.flight.letter == 'C';
            assert!(is_from_client || matches!(message.flight.fate, Fate::Doomed { .. }), "{id}: {message:?}");
        }
    }
}

/// An introduction is a scenario that the menus list first, because it shows best what the diagram is for.
#[test]
fn an_introduction_has_its_own_address_and_is_not_the_default_scenario() {
    for id in consistory_protocols::scenarios::INTRODUCTIONS {
        let (protocol, _) = id.split_once('/').expect("a scenario's id");
        assert_eq!(consistory_session::introduction_address(protocol), format!("#/p/{id}"));
        assert_ne!(consistory_session::find(protocol).expect(protocol).id, *id);
    }
}

/// The diagram and the feed of events use different translation keys for the same operation.
#[test]
fn the_diagram_words_an_operation_differently_from_the_feed() {
    let session = super::paused_at("abd/write-and-read", 170_000);
    assert_eq!(session.scene().clients[1].operations[0].label.key, "diagram.operation.read");
    let lines_max = 50;
    let with_details = false;
    assert!(format!("{:?}", session.feed(lines_max, with_details)).contains("\"kv.read\""));
}

#[test]
fn messages_pass_above_a_row_of_replicas() {
    for (id, number) in [("abd/write-and-read", 5), ("paxos/forced-value", 4), ("majority-vote/decides", 2)] {
        for (screen, viewport) in SCREENS {
            let (figure, layer) = step(id, number, viewport);
            let (_, first_card) = figure.layout.cards[0];
            let top = first_card.top();
            // The y axis points down, so the lowest midpoint of a route has the largest y.
            let lowest = layer.tracks.iter().map(|track| track.route.at(0.5).y).reduce(f64::max).expect("a message");
            assert!(lowest < top, "{id} at {screen}: {lowest} is below {top}");
        }
    }
}
