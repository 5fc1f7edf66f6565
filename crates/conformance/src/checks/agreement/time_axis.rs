//! Checks that a diagram with a time axis draws each partition and each loss where and when it happened.
//!
//! Such a diagram has a lane for each process. A trail is the arrow of a past message. A band is the drawing of a
//! partition: a line between two lanes, from the partition's start to its end.

use super::{Defects, Frame};
use consistory_kernel::{MessageId, StepId, StepKind, notes};
use consistory_protocol_api::diagram::sides;
use consistory_scene::diagram::{DrawnPartition, DrawnPast, DrawnTrail};
use consistory_scene::{Loss, Rect, separates};
use consistory_session::LiveRun;

/// The distance within which a point is on a line.
const TOLERANCE: f64 = 0.5;

pub(super) fn defects(run: &LiveRun, frame: &Frame, previous: Option<&Frame>) -> Defects {
    let past = frame.figure.drawing.past();
    let mut defects = Defects::new();
    for trail in &past.trails {
        if separating_bands(past, trail).any(|band| crosses(trail, band)) {
            defects.insert("a trail passes a partition that separates its sender and receiver", format!("{trail:?}"));
            continue;
        }
        let loss_in_run = || trail.message.and_then(|id| recorded_loss(run, id));
        let defect = match trail.loss {
            Some(drawn_loss) if loss_in_run() != Some(drawn_loss) => {
                "a lost message does not end at its recorded cause"
            }
            // If a partition has stopped the message, the trail must end on that partition's band.
            Some(Loss::Partition) if !is_on_partition(past, trail) => "a stopped message does not end at its partition",
            Some(_) | None => continue,
        };
        defects.insert(defect, format!("{trail:?}"));
    }
    if let Some(previous) = previous {
        defects.extend(changes_to_the_past(previous, frame));
    }
    defects
}

/// Returns the ways in which a frame contradicts what the previous frame showed of the past.
fn changes_to_the_past(previous: &Frame, frame: &Frame) -> Defects {
    let [before, after] = [previous, frame].map(|frame| frame.figure.drawing.past());
    let mut defects = Defects::new();
    for old in &before.trails {
        let is_same =
            |new: &&DrawnTrail| (&new.key, new.message, new.processes) == (&old.key, old.message, old.processes);
        if let Some(new) = after.trails.iter().find(is_same)
            && (old.loss != new.loss || is_on_partition(before, old) != is_on_partition(after, new))
        {
            defects.insert("the end of an earlier message has moved", format!("{old:?} has become {new:?}"));
        }
    }
    let is_repartitioned = previous.scene.groups != frame.scene.groups;
    let has_same_lanes =
        before.lanes.len() == after.lanes.len() && before.lanes.iter().all(|id| after.lanes.contains(id));
    if is_repartitioned && has_same_lanes && before.lanes != after.lanes {
        defects.insert("a partition reorders the lanes", format!("{:?} have become {:?}", before.lanes, after.lanes));
    }
    // The band of a partition must stay in view at the instant at which the partition ends. A diagram whose axis
    // shows a protocol's phases instead of time is exempt.
    let is_kept = |old: &DrawnPartition| after.partitions.iter().any(|new| new.sides == old.sides);
    if is_repartitioned
        && has_same_lanes
        && !after.has_phases
        && previous.now == frame.now
        && let Some(old) = before.partitions.iter().find(|old| old.is_current && !is_kept(old))
    {
        defects.insert("a partition vanishes when it ends", format!("{:?}", old.sides));
    }
    defects
}

/// Returns the partitions that separate a trail's sender from its receiver.
fn separating_bands<'a>(past: &'a DrawnPast, trail: &DrawnTrail) -> impl Iterator<Item = &'a DrawnPartition> {
    let [from, to] = trail.processes;
    past.partitions.iter().filter(move |band| separates(&band.sides, from, to))
}

/// Returns whether a trail's message was lost, and the trail ends on a band between the sender and the receiver.
fn is_on_partition(past: &DrawnPast, trail: &DrawnTrail) -> bool {
    let [_, tip] = trail.ends;
    trail.loss.is_some() && separating_bands(past, trail).any(|band| band.line.distance(tip) < TOLERANCE)
}

/// Returns whether a trail goes on beyond the line of a partition.
fn crosses(trail: &DrawnTrail, band: &DrawnPartition) -> bool {
    // The line is stored as a rectangle without thickness.
    let line = band.line;
    let is_horizontal = line.height < line.width;
    let [origin, tip] = trail.ends;
    // The distances of the trail's ends from the line: positive on one side of the line, and negative on the other.
    let [origin_offset, tip_offset] =
        trail.ends.map(|end| if is_horizontal { end.y - line.centre.y } else { end.x - line.centre.x });
    // The point of the trail at which the distance is zero.
    let crossing = origin.toward(tip, origin_offset / (origin_offset - tip_offset));
    // Shorten the line at both ends, so that a trail which only grazes an end does not count as crossing.
    let shortened_line = Rect {
        width: (line.width - 2.0 * TOLERANCE).max(0.0),
        height: (line.height - 2.0 * TOLERANCE).max(0.0),
        ..line
    };
    let are_on_opposite_sides = origin_offset * tip_offset < 0.0;
    let ends_beyond_line = are_on_opposite_sides && tip_offset.abs() > TOLERANCE;
    // This tolerance must be less than the length that was cut off each end, or the shortening would have no effect.
    let crosses_between_ends = shortened_line.distance(crossing) < TOLERANCE / 2.0;
    ends_beyond_line && crosses_between_ends
}

/// Returns why the run has lost a message, or `None` if it has not. The cause is a partition if one separated the two
/// processes when the message was sent or when it was lost.
fn recorded_loss(run: &LiveRun, id: MessageId) -> Option<Loss> {
    let timeline = run.timeline();
    let mut steps = (0..timeline.world().steps().0).rev().map(StepId);
    // Find the step in which the message was lost. In the record of a loss, `item` is the message's id.
    let (step, record) = steps.find_map(|step| {
        let record = timeline.record(step).filter(|record| record.kind == StepKind::Lose && record.item == id.0)?;
        Some((step, record))
    })?;
    // In the record of a loss, `peer` is the sender and `actor` is the receiver.
    let is_separated_after =
        |step| timeline.world_after(step).is_some_and(|world| separates(&sides(&world), record.peer, record.actor));
    let sending_step = record.cause;
    // The first note of the step says why the message was lost.
    let reason = timeline.journal_of(step).notes_of(step).first()?.key;
    Some(match reason {
        notes::LOST_UNREACHABLE if is_separated_after(sending_step) || is_separated_after(step) => Loss::Partition,
        notes::LOST_DOWN | notes::LOST_ABSENT => Loss::Receiver,
        _ => Loss::Network,
    })
}
