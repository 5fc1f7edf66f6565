//! What the figures of clocks, broadcast, snapshots and PBFT show.
//!
//! `step(scenario, n, viewport)` lays out step n of a scenario's walkthrough. Each process has a lane along a time
//! axis, and `event/2/4` is event 4 of process 2. A seat is the place of one message in a quorum.

use super::{page, step, texts};
use consistory_scene::Tone;
use consistory_scene::figure::{Figure, Ink, Item, Viewport};

const DESKTOP: Viewport = page(1440.0, 646.0);
const PHONE: Viewport = page(390.0, 570.0);

fn item<'a>(figure: &'a Figure, key: &str) -> &'a Item {
    figure.items().find(|item| item.key == key).expect(key)
}

#[test]
fn the_causal_past_leaves_out_concurrent_events() {
    let (figure, _) = step("clocks/happened-before", 4, DESKTOP);
    // `lanes/cut` is the shaded area that contains the causal past of the event f.
    let past = item(&figure, "lanes/cut").bounds;
    // n1's first event is inside that area. n3's second event, which is called e, is outside.
    assert!(past.encloses(item(&figure, "event/0/1").bounds));
    assert!(past.gap(item(&figure, "event/2/2").bounds) > 0.0);
    // The event e shows its Lamport time and its vector clock.
    assert_eq!(texts(&figure, "event/2/2"), ["e: 2", "[0 0 2]", "concurrent with f"]);
}

#[test]
fn a_lane_and_its_clickable_area_are_vertical_on_a_phone() {
    for (viewport, is_downward) in [(DESKTOP, false), (PHONE, true)] {
        let (figure, _) = step("clocks/happened-before", 5, viewport);
        // The clickable area of the third lane must contain that lane's event.
        let area = figure.drawing.controls[2].area;
        assert_eq!(area.height > area.width, is_downward);
        assert!(area.contains(item(&figure, "event/2/4").bounds.scaled(figure.drawing.scale).centre));
    }
}

#[test]
fn a_broadcast_that_is_held_back_says_what_it_waits_for() {
    for (id, number, expected) in [
        ("broadcast/causal-delivery", 4, "m2 waits for m1"),
        ("broadcast/causal-delivery", 5, "m2 waited for m1"),
        ("broadcast/total", 2, "m3 waits for n3"),
    ] {
        let (figure, _) = step(id, number, PHONE);
        assert!(texts(&figure, "lanes/wait/").contains(&expected.to_owned()), "{expected}");
    }
}

#[test]
fn a_message_in_flight_heads_for_the_place_of_its_receipt() {
    let (_, layer) = step("broadcast/causal-delivery", 2, DESKTOP);
    let (later_figure, _) = step("broadcast/causal-delivery", 5, DESKTOP);
    let receipt = item(&later_figure, "event/2/4").bounds.scaled(later_figure.drawing.scale);
    let arrow_tip = layer.tracks[0].route.at(1.0);
    assert!(receipt.contains(arrow_tip));
}

#[test]
fn a_snapshot_shows_the_payment_that_crosses_its_cut_and_whether_its_total_is_right() {
    for (id, number, payment, tone) in [
        ("chandy-lamport/markers", 5, "20 in flight", Tone::Good),
        ("chandy-lamport/counted-twice", 2, "50 twice", Tone::Bad),
    ] {
        let (figure, _) = step(id, number, PHONE);
        assert!(texts(&figure, "lanes/message/").contains(&payment.to_owned()), "{id}");
        // The colour of the total says whether the snapshot is right.
        assert_eq!(texts(&figure, "total"), ["150"]);
        // `Ink::Upon(tone)` is the colour of a text on a background of that tone.
        assert_eq!(item(&figure, "total").texts[0].ink, Ink::Upon(tone));
    }
}

#[test]
fn only_matching_prepares_fill_the_seats_of_a_replica() {
    let (figure, _) = step("pbft/byzantine-agreement", 4, PHONE);
    // `seats/Prepare/N` shows the Prepare messages that process N has collected: a status, and then their senders.
    // Process 1 (n2) has matching Prepares from itself and from n4, so it is prepared.
    assert_eq!(texts(&figure, "seats/Prepare/1"), ["prepared", "n2", "n4"]);
    // The faulty primary has sent a different request to process 2 (n3). So n3 has only its own Prepare, and the other
    // replicas' Prepares do not match.
    assert_eq!(texts(&figure, "seats/Prepare/2"), ["1 of 2", "n3", "no match"]);
    // The Prepares of n2 and n3 are for different requests, so they have different colours.
    assert_ne!(item(&figure, "seats/Prepare/1/0").texts[0].ink, item(&figure, "seats/Prepare/2/0").texts[0].ink);
}

#[test]
fn a_view_change_replaces_the_request_and_pre_prepare_phases() {
    let (figure, _) = step("pbft/view-change", 3, PHONE);
    assert_eq!(texts(&figure, "lanes/phase/"), ["view change", "new view 1", "prepare", "commit", "reply"]);
    assert_eq!(texts(&figure, "seats/ViewChange/1"), ["3 of 3", "n2", "n3", "n4"]);
}
