//! What the figures of heartbeats, leases, checkpoints, the cache and Spanner show.
//!
//! `step(scenario, n, viewport)` lays out step n of a scenario's walkthrough. Each process has a lane along a time
//! axis, on which a line (`…/present`) marks the current time.

use super::{page, step, texts};
use consistory_conformance::figures::{VIEWS, figure};
use consistory_kernel::MS;
use consistory_scene::Rect;
use consistory_scene::figure::{Figure, Item, Partition, Viewport};
use consistory_session::words::Language;

const DESKTOP: Viewport = page(1440.0, 646.0);
const PHONE: Viewport = page(390.0, 570.0);

/// Returns the box, in CSS pixels, of the first item that has this key or this text.
#[track_caller]
fn bounds(figure: &Figure, name: &str) -> Rect {
    let is_named = |item: &&Item| item.key == name || item.texts.iter().any(|line| line.text == name);
    figure.drawing.items.iter().find(is_named).expect(name).bounds.scaled(figure.drawing.scale)
}

#[track_caller]
fn assert_aligned(one: f64, other: f64) {
    assert!((one - other).abs() < 0.5, "{one} is not at {other}");
}

/// Lays out the end of a run for a phone.
fn after(text: &str) -> Figure {
    let mut session = consistory_session::open_scenario(text).expect(text).session;
    let until = session.timeline().until;
    super::seek(&mut *session, until);
    figure(&*session, None, PHONE, Language::English)
}

#[test]
fn a_message_in_flight_crosses_the_present_from_lane_to_lane() {
    for (view, viewport) in VIEWS {
        let (figure, layer) = step("leases/late-write", 5, viewport);
        // W is the letter of a write message.
        let write = layer.tracks.iter().find(|track| track.message.flight.letter == 'W').expect(view);
        let [sent, received] = [0.0, 1.0].map(|part| write.route.at(part));
        assert!((sent.x..received.x).contains(&bounds(&figure, "leases/present").centre.x), "{view}");
        // The write is sent at the moment when its sender's pause ends.
        assert_aligned(sent.x, bounds(&figure, "paused").right());
        assert_aligned(received.y, figure.layout.rect(write.message.flight.to).expect(view).centre.y);
    }
}

#[test]
fn labels_of_past_events_end_before_the_present() {
    for (view, viewport) in VIEWS {
        let (figure, _) = step("leases/fenced", 3, viewport);
        // A trail is the line that a past message has left.
        let trails = figure.drawing.items.iter().map(|item| &*item.key).filter(|key| key.contains("/trail/"));
        let rejection_label = "rejected: 1 < 2";
        for name in trails.chain([rejection_label]) {
            assert!(bounds(&figure, name).right() <= bounds(&figure, "leases/present").left(), "{view}: {name}");
        }
    }
}

#[test]
fn a_timeout_is_a_false_positive_unless_the_peer_has_crashed() {
    let (figure, _) = step("heartbeats/silence", 6, DESKTOP);
    for (verdict, peer_state) in [("false positive", "paused"), ("crash detected", "crashed")] {
        let interval = bounds(&figure, peer_state);
        assert!((interval.left()..interval.right()).contains(&bounds(&figure, verdict).left()), "{verdict}");
    }
}

#[test]
fn lost_work_spans_the_steps_after_the_recovery_line() {
    let (figure, _) = step("checkpoints/recovery-line", 5, DESKTOP);
    let lost = bounds(&figure, "200 ms of work lost");
    assert_aligned(lost.left(), bounds(&figure, "step 3").left());
    assert_aligned(lost.right(), bounds(&figure, "step 4").right());
}

#[test]
fn the_recovery_line_stays_in_view() {
    let (figure, _) = step("checkpoints/all-go-back", 3, PHONE);
    assert_eq!(texts(&figure, "job/cut/"), ["recovery line"]);
    // If the line is older than the visible time span, its label stays in view and gets an arrow.
    assert_eq!(texts(&after("protocol checkpoints\nset every=100\nrun 3s"), "job/cut/"), ["← recovery line"]);
}

#[test]
fn a_cache_is_stale_from_the_late_fill_to_the_present() {
    let (figure, _) = step("cache/stale-set", 4, DESKTOP);
    assert_aligned(bounds(&figure, "stale 80 ms").right(), bounds(&figure, "values/present").left());
}

fn spanner_step(number: usize, viewport: Viewport) -> Figure {
    let (figure, _) = step("spanner/uncertain-clocks", number, viewport);
    figure
}

/// The clock is drawn as its interval of uncertainty. The commit timestamp `s` is chosen at the interval's right end,
/// and the commit wait lasts until its left end has passed `s`.
#[test]
fn the_clock_slides_past_a_timestamp_that_stands_still() {
    for viewport in [DESKTOP, PHONE] {
        let figures = [2, 3, 4].map(|number| spanner_step(number, viewport));
        // The clock's interval when the timestamp is chosen, during the commit wait, and after the wait.
        let [at_choice, during_wait, after_wait] = figures.each_ref().map(|figure| bounds(figure, "clock"));
        let timestamp = at_choice.right();
        for figure in &figures {
            assert_aligned(bounds(figure, "s = 180").centre.x, timestamp);
        }
        assert!(during_wait.left() < timestamp && timestamp < after_wait.left());
    }
}

#[test]
fn without_the_commit_wait_a_later_read_has_an_earlier_timestamp() {
    let (figure, _) = step("spanner/uncertain-clocks", 7, DESKTOP);
    let from_write_to_its_timestamp = bounds(&figure, "write x = 2").right()..bounds(&figure, "s = 530").centre.x;
    assert!(from_write_to_its_timestamp.contains(&bounds(&figure, "read at 505").centre.x));
}

#[test]
fn a_timestamp_keeps_its_label_when_another_is_close() {
    let [alone, crowded] = [6, 8].map(|number| spanner_step(number, PHONE));
    assert_aligned(bounds(&crowded, "s = 530").centre.x, bounds(&alone, "s = 530").centre.x);
}

#[test]
fn ticks_are_translated() {
    let figure = figure(&*super::paused_at("leases/late-write", 300 * MS), None, DESKTOP, Language::Chinese);
    assert_eq!(texts(&figure, "leases/tick/")[0], "0 毫秒");
}

#[test]
fn the_time_scale_does_not_depend_on_the_uncertainty_of_the_clocks() {
    let [narrow, wide] = [1, 10].map(|bound| {
        let text = format!(
            "protocol spanner\nset servers=2 drift_bound={bound}%\nat 300ms client c1 txn write x 1\nrun 150ms"
        );
        bounds(&after(&text), "time/present").left()
    });
    assert_aligned(narrow, wide);
}

#[test]
fn a_partition_between_adjacent_lanes_is_a_horizontal_line() {
    let text = "protocol leases\npartition {lock n1} {n2 store}\nrun 100ms";
    let session = consistory_session::open_scenario(text).expect(text).session;
    let lines = Partition::new(&after(text).layout, &session.scene().groups).lines;
    let [line] = &lines[..] else { panic!("{lines:?}") };
    let line = Rect::around_points(&line.points);
    let (_, card) = after(text).layout.cards[0];
    let axis_length = PHONE.width - card.right();
    assert!(line.height < 0.5 && line.left() > card.right() && line.width > 0.9 * axis_length, "{line:?}");
}
