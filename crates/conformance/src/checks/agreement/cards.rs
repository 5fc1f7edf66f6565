//! Majorities, votes, committed entries and waiting requests are shown as the run has them.

use super::{Defects, Frame};
use consistory_kernel::{ProcessId, ProcessStatus};
use consistory_scene::figure::{Ink, Item};
use consistory_scene::{Arg, Status, Subject, Text};
use consistory_session::LiveRun;
use consistory_session::export::Wording;

pub(super) fn defects(run: &LiveRun, frame: &Frame, previous: Option<&Frame>, wording: &Wording<'_>) -> Defects {
    let mut found = Defects::new();
    let mut report = |defect, example: Option<String>| found.extend(example.map(|example| (defect, example)));
    report("a side's majority is miscounted", miscounted_side(frame).map(wording.sentence));
    report("a request does not show on its client", hidden_request(run, frame, wording).map(wording.name));
    report("the description disagrees with an entry", misdescribed_entry(frame, wording));
    if let Some(previous) = previous.filter(|previous| is_only_faulted(previous, frame)) {
        // After a violation, two entries may be committed at one index.
        let uncommitted = uncommitted_entry(previous, frame).filter(|_| run.timeline().world().violations().is_empty());
        report("a fault makes a committed entry look uncommitted", uncommitted);
        report("a fault takes back a vote or a copy", emptied_seat(previous, frame));
    }
    found
}

/// Returns a title of a side that does not count the running nodes of any side, or draws the wrong conclusion.
fn miscounted_side(frame: &Frame) -> Option<&Text> {
    let scene = &frame.scene;
    let running = |side: &Vec<ProcessId>| side.iter().filter(|id| scene.status(**id) == Some(Status::Up)).count();
    let is_wrong = |text: &&Text| {
        let is_majority = text.key.starts_with("figure.majority");
        let [count, total] = ["count", "total"].map(|name| match text.arg(name) {
            Some(Arg::Number(number)) => usize::try_from(*number).unwrap_or(0),
            _ => 0,
        });
        // Some nodes may have no vote.
        let others = scene.cards.len().saturating_sub(total);
        let is_counted = scene.sides().iter().any(|side| (count..=count + others).contains(&running(side)));
        (is_majority || text.key.starts_with("figure.minority")) && (!is_counted || is_majority != (2 * count > total))
    };
    frame.texts.iter().find(is_wrong)
}

/// Returns a client that shows no sign of waiting, or not the length of its queue.
fn hidden_request(run: &LiveRun, frame: &Frame, wording: &Wording<'_>) -> Option<ProcessId> {
    let waiting = (wording.sentence)(&Text::key("figure.waits").with("operation", Arg::Plain(String::new())));
    let waiting = waiting.trim_end();
    let world = run.timeline().world();
    let is_hidden = |id: &ProcessId| {
        let Some(client) = world.client(*id) else { return false };
        let items = frame.figure.face(*id).into_iter().flat_map(|face| &face.drawing.items);
        // An hourglass follows the outline of a client that has room only for its name.
        let has_hourglass = |item: &Item| item.shapes.len() > 1 && item.title.iter().any(|own| own.contains(waiting));
        let texts: Vec<&str> = items.clone().flat_map(|item| &item.texts).map(|line| &*line.text).collect();
        let queued = format!("+{}", client.queue.len());
        let shows_queue = client.queue.is_empty() || texts.iter().any(|text| text.contains(&queued));
        let shows_wait = client.pending.is_none()
            || items.clone().any(has_hourglass)
            || texts.iter().any(|text| text.contains('…') || text.contains(waiting));
        let is_present = world.process(*id).is_some_and(|process| process.status != ProcessStatus::Absent);
        is_present && !(shows_queue && shows_wait)
    };
    frame.scene.clients.iter().map(|client| client.id).find(is_hidden)
}

fn entries(frame: &Frame) -> impl Iterator<Item = &Item> {
    frame.figure.items().filter(|item| matches!(item.subject, Some(Subject::Entry(..))))
}

fn is_dashed(item: &Item) -> bool {
    item.shapes.iter().any(|shape| shape.dashes.is_some())
}

/// Returns an entry that is described only as committed but is dashed, or only as uncommitted but is solid.
fn misdescribed_entry(frame: &Frame, wording: &Wording<'_>) -> Option<String> {
    entries(frame).find_map(|item| {
        let Some(Subject::Entry(_, index)) = item.subject else { return None };
        let entry = format!("{index}: {}", item.title.as_ref()?);
        let is_described =
            |key| frame.description.contains(&format!("{entry} ({})", (wording.sentence)(&Text::key(key))));
        let is_committed = is_described("figure.committed") || is_described("figure.committed-untold");
        let is_uncommitted =
            ["figure.uncommitted", "figure.replaced", "figure.discarded"].into_iter().any(is_described);
        (is_committed != is_uncommitted && is_committed == is_dashed(item)).then_some(entry)
    })
}

/// Returns whether two frames of one time differ by a crash, a pause or a partition.
fn is_only_faulted(previous: &Frame, frame: &Frame) -> bool {
    let stopped = |frame: &Frame| frame.scene.cards.iter().filter(|card| card.status != Status::Up).count();
    previous.now == frame.now && (stopped(frame) > stopped(previous) || previous.scene.groups != frame.scene.groups)
}

fn uncommitted_entry(previous: &Frame, frame: &Frame) -> Option<String> {
    let was_committed =
        |new: &Item| entries(previous).any(|old| (&old.key, &old.title) == (&new.key, &new.title) && !is_dashed(old));
    entries(frame).find(|new| is_dashed(new) && was_committed(new)).map(|item| item.key.clone())
}

/// Returns a seat of a quorum that was taken and is now empty.
fn emptied_seat(previous: &Frame, frame: &Frame) -> Option<String> {
    let is_empty = |seat: &Item| seat.shapes.first().is_some_and(|shape| matches!(shape.fill, Some((Ink::Card, _))));
    let was_taken = |new: &Item| previous.figure.items().any(|old| old.key == new.key && !is_empty(old));
    let mut seats = frame.figure.items().filter(|item| item.key.starts_with("seats/"));
    seats.find(|new| is_empty(new) && was_taken(new)).map(|item| item.key.clone())
}
