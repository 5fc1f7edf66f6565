//! What the figures of gossip, membership, elections and key placement show.
//!
//! `step(scenario, n, viewport)` lays out step n of a scenario's walkthrough. A trail is the line that a past message
//! has left, and a label is the text on a message in flight.

use super::{page, step, texts};
use consistory_kernel::ProcessId;
use consistory_scene::figure::{Figure, MessageLayer, Viewport};

const DESKTOP: Viewport = page(1440.0, 646.0);
const PHONE: Viewport = page(390.0, 570.0);
const VIEWS: [Viewport; 2] = [DESKTOP, PHONE];

fn labels(layer: &MessageLayer) -> Vec<&str> {
    layer.labels.iter().map(|label| &*label.text).collect()
}

/// Returns the state that each node's card shows, which is its last text.
fn states(figure: &Figure) -> Vec<&str> {
    let faces = figure.layout.cards.iter().filter_map(|(id, _)| figure.face(*id));
    faces.filter_map(|face| face.drawing.items[0].texts.last()).map(|line| &*line.text).collect()
}

/// Finds the lines whose keys start with `prefix`, and returns the two nodes that each line connects. For the prefix
/// `trail/`, the key `trail/n1-n4` gives `n1-n4`. A key with a further `/` belongs to a part of a line, and is skipped.
fn lines<'a>(figure: &'a Figure, prefix: &str) -> Vec<&'a str> {
    figure.items().filter_map(|item| item.key.strip_prefix(prefix)).filter(|ends| !ends.contains('/')).collect()
}

#[test]
fn swim_shows_one_probe_and_what_each_node_believes_about_the_probed_node() {
    for view in VIEWS {
        let (figure, layer) = step("swim/one-probe", 2, view);
        assert_eq!(texts(&figure, "trail/"), ["1. Ping"]);
        assert_eq!(labels(&layer), ["2. PingReq n4"]);
        let (figure, _) = step("swim/one-probe", 3, view);
        assert_eq!(texts(&figure, "trail/"), ["2. PingReq", "1. Ping", "3. Ping", "Ack"]);
        let (figure, layer) = step("swim/one-probe", 4, view);
        assert_eq!(states(&figure), ["n4 alive", "n4 suspect", "n4 alive", "Paused", "n4 alive"]);
        assert_eq!(labels(&layer), ["Ping: n4 suspect"]);
        // The Ping that spreads the suspicion must be the only labelled message.
        let (_, layer) = step("swim/one-probe", 5, view);
        assert_eq!(labels(&layer), ["Ping: n4 suspect"], "no other probe hides the news");
    }
}

#[test]
fn a_step_of_a_walkthrough_does_not_draw_unrelated_messages() {
    let (_, layer) = step("swim/one-probe", 1, DESKTOP);
    // `marks` receives the messages that are drawn. Pretend that every message has travelled halfway.
    let mut marks = Vec::new();
    let halfway = 0.5;
    layer.marks(|_| halfway, &mut marks);
    assert_eq!(layer.tracks.len(), 5, "messages in flight");
    assert_eq!(marks.len(), 1, "messages that are drawn");
}

#[test]
fn an_infection_leaves_a_trail() {
    let (figure, layer) = step("epidemics/round-by-round", 3, DESKTOP);
    assert_eq!(lines(&figure, "trail/"), ["n1-n4"]);
    assert_eq!(texts(&figure, "trail/"), ["round 1"]);
    assert_eq!(labels(&layer), ["Push x = 1"; 2]);
}

#[test]
fn a_candidate_is_dropped_by_a_higher_id() {
    for view in VIEWS {
        let (figure, layer) = step("election/highest-survives", 2, view);
        assert_eq!(states(&figure), ["candidate", "has lost", "candidate", "has lost", "has lost"]);
        assert_eq!(labels(&layer), ["Candidate 90", "Candidate 70"]);
        assert_eq!(texts(&figure, "trail/n5-n1"), ["50 < 90"]);
    }
}

#[test]
fn a_lookup_travels_along_a_labelled_finger() {
    for view in VIEWS {
        let (figure, layer) = step("chord/hop-by-hop", 3, view);
        assert_eq!(texts(&figure, "ring/key/"), ["key 56", "+1", "+2", "+4", "+8", "+16", "+32"]);
        assert_eq!(lines(&figure, "structure/"), ["n5-n6", "n5-n7", "n5-n2"]);
        assert_eq!(lines(&figure, "trail/"), ["n1-n5"]);
        let finger = figure.items().find(|item| item.key == "structure/n5-n7").expect("a finger");
        // The query's route must lie within the bounds of the finger.
        let route = layer.track(layer.labels[0].messages[0]).expect("the query").route;
        let bounds = consistory_scene::Rect::around_points(&route.piece(0.0, 1.0));
        assert!(finger.bounds.scaled(figure.drawing.scale).expanded(0.1).encloses(bounds));
    }
}

#[test]
fn the_length_of_a_bar_is_proportional_to_the_xor_distance() {
    let (figure, _) = step("kademlia/ever-closer", 4, DESKTOP);
    assert_eq!(texts(&figure, "subtree/"), ["bucket 000x", "bucket 01xx", "bucket 1xxx"]);
    // The distance is the third text on a card. It is written at the end of the bar, so its position tells where the
    // bar ends.
    let bar_end = |id| figure.face(id).expect("a card").drawing.items[0].texts[2].baseline.x;
    let at_distance_4 = bar_end(ProcessId(4));
    let at_distance_2 = bar_end(ProcessId(5));
    let at_distance_1 = bar_end(ProcessId(6));
    let one_unit = at_distance_2 - at_distance_1;
    let two_units = at_distance_4 - at_distance_2;
    assert!(one_unit > 0.0 && (two_units - 2.0 * one_unit).abs() < 0.1);
}

#[test]
fn only_the_keys_on_the_new_arc_move() {
    for view in VIEWS {
        let (figure, _) = step("placement/one-arc", 3, view);
        // The prefix `k` selects the items that draw the stored keys, and no other items.
        let keys = texts(&figure, "k");
        assert_eq!(keys, ["pear 19 → n4", "plum 28 → n4", "apple 3", "kiwi 43", "fig 62", "lime 71", "date 90"]);
        assert_eq!(texts(&figure, "ring/centre").join(" "), "2 of 7 keys move");
    }
}
