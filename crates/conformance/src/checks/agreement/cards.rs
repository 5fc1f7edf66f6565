//! Checks that a frame shows the run's majorities, votes, committed entries and waiting requests correctly.
//!
//! - A frame is what the page shows while the run is paused at one instant.
//! - A card is the box that represents a process. The card's face is what is drawn in that box.
//! - A side is one of the groups into which a partition divides the nodes.
//! - A quorum is drawn as a row of seats. Each vote fills one seat, and so does each replica of a log entry.

use super::{Defects, Frame};
use consistory_kernel::{ProcessId, ProcessStatus};
use consistory_scene::figure::{Ink, Item};
use consistory_scene::{Arg, Scene, Subject, Text, text};
use consistory_session::LiveRun;
use consistory_session::export::Wording;

/// Returns the defects of a frame's cards. `previous` is the frame that was checked before it.
pub(super) fn defects(run: &LiveRun, frame: &Frame, previous: Option<&Frame>, wording: &Wording<'_>) -> Defects {
    let mut defects = Defects::new();
    let mut report = |defect, example: Option<String>| defects.extend(example.map(|example| (defect, example)));
    report("a side's majority is miscounted", miscounted_side(frame).map(wording.sentence));
    report("a request does not show on its client", hidden_request(run, frame, wording).map(wording.name));
    report("the description disagrees with an entry", misdescribed_entry(frame, wording));
    if let Some(previous) = previous.filter(|previous| differs_by_fault(previous, frame)) {
        // Skip this check after a violation, because two different entries may then be committed at one index.
        if run.timeline().world().violations().is_empty() {
            report("a fault makes a committed entry look uncommitted", uncommitted_entry(previous, frame));
        }
        report("a fault removes a vote or a replica from a drawn quorum", emptied_seat(previous, frame));
    }
    defects
}

/// Each side of a partition has a title such as "2 of 5: no majority". Returns a title that has a wrong count, or that
/// is wrong about the majority.
fn miscounted_side(frame: &Frame) -> Option<&Text> {
    frame.texts.iter().find(|text| is_wrong_side_title(text, &frame.scene))
}

fn is_wrong_side_title(text: &Text, scene: &Scene) -> bool {
    let claims_majority = text.key.starts_with("figure.majority");
    if !claims_majority && !text.key.starts_with("figure.minority") {
        return false;
    }
    let [count, total] = ["count", "total"].map(|name| match text.arg(name) {
        Some(Arg::Number(number)) => usize::try_from(*number).unwrap_or(0),
        _ => 0,
    });
    // The title's numbers count only the nodes that vote. So the title's side must have `count` running voters, and may
    // also have any number of the cluster's non-voters.
    let non_voters = scene.cards.len().saturating_sub(total);
    let running = |side: &[ProcessId]| side.iter().filter(|id| scene.status(**id) == Some(ProcessStatus::Up)).count();
    let plausible_sizes = count..=count + non_voters;
    let matches_a_side = scene.sides().iter().any(|side| plausible_sizes.contains(&running(side)));
    let is_majority = 2 * count > total;
    !matches_a_side || claims_majority != is_majority
}

/// Returns a client whose card hides a request. A card must show that the client is waiting for a response, and how
/// many further requests are queued.
fn hidden_request(run: &LiveRun, frame: &Frame, wording: &Wording<'_>) -> Option<ProcessId> {
    // The translation of "waits for OPERATION", with the operation left blank.
    let waiting_words = (wording.sentence)(&text!("figure.waits", operation = String::new()));
    let waiting_words = waiting_words.trim_end();
    let world = run.timeline().world();
    let is_hidden = |id: &ProcessId| {
        let Some(client) = world.client(*id) else { return false };
        let items = frame.figure.face(*id).into_iter().flat_map(|face| &face.drawing.items);
        // A small card has no room for "waits for". It draws an hourglass instead, and has the words in its tooltip
        // (`title`). The first shape is the card's outline, so a second shape is the hourglass.
        let has_hourglass = |item: &Item| {
            item.shapes.len() > 1 && item.title.as_ref().is_some_and(|title| title.contains(waiting_words))
        };
        let texts: Vec<&str> = items.clone().flat_map(|item| &item.texts).map(|line| &*line.text).collect();
        let queued = format!("+{}", client.queue.len());
        let shows_queue = client.queue.is_empty() || texts.iter().any(|text| text.contains(&queued));
        // A card can show that its client waits in three ways: with an hourglass, with an ellipsis, or in words.
        let shows_wait = client.pending.is_none()
            || items.clone().any(has_hourglass)
            || texts.iter().any(|text| text.contains('…') || text.contains(waiting_words));
        let is_present = world.process(*id).is_some_and(|process| process.status != ProcessStatus::Absent);
        is_present && !(shows_queue && shows_wait)
    };
    frame.scene.clients.iter().map(|client| client.id).find(is_hidden)
}

/// Returns the log entries that a frame draws. An uncommitted entry has a dashed outline.
fn entries(frame: &Frame) -> impl Iterator<Item = &Item> {
    frame.figure.items().filter(|item| matches!(item.subject, Some(Subject::Entry(..))))
}

fn is_dashed(item: &Item) -> bool {
    item.shapes.iter().any(|shape| shape.dashes.is_some())
}

/// Returns an entry whose outline contradicts the description for screen readers. A dashed entry must not be described
/// as committed, nor a solid entry as uncommitted. Different nodes may describe one entry in both ways, and then either
/// outline is accepted.
fn misdescribed_entry(frame: &Frame, wording: &Wording<'_>) -> Option<String> {
    entries(frame).find_map(|item| {
        let Some(Subject::Entry(_, index)) = item.subject else { return None };
        let entry = format!("{index}: {}", item.title.as_ref()?);
        let is_described =
            |key| frame.description.contains(&format!("{entry} ({})", (wording.sentence)(&Text::key(key))));
        // `committed-untold` is an entry that is committed, although this node does not know that yet.
        let is_committed = is_described("figure.committed") || is_described("figure.committed-untold");
        let is_uncommitted =
            ["figure.uncommitted", "figure.replaced", "figure.discarded"].into_iter().any(is_described);
        let is_only_committed = is_committed && !is_uncommitted;
        let is_only_uncommitted = is_uncommitted && !is_committed;
        let is_wrong = if is_dashed(item) { is_only_committed } else { is_only_uncommitted };
        is_wrong.then_some(entry)
    })
}

/// Returns whether two frames have the same time, and differ by a crash, a pause or a partition.
fn differs_by_fault(previous: &Frame, frame: &Frame) -> bool {
    let stopped = |frame: &Frame| frame.scene.cards.iter().filter(|card| card.status != ProcessStatus::Up).count();
    previous.now == frame.now && (stopped(frame) > stopped(previous) || previous.scene.groups != frame.scene.groups)
}

/// Returns the key of an entry that was drawn as committed in the previous frame, and is now drawn as uncommitted.
fn uncommitted_entry(previous: &Frame, frame: &Frame) -> Option<String> {
    let was_committed =
        |new: &Item| entries(previous).any(|old| (&old.key, &old.title) == (&new.key, &new.title) && !is_dashed(old));
    entries(frame).find(|new| is_dashed(new) && was_committed(new)).map(|item| item.key.clone())
}

/// Returns the key of a seat that was taken and is now empty.
fn emptied_seat(previous: &Frame, frame: &Frame) -> Option<String> {
    // An empty seat is filled with the cards' background colour.
    let is_empty = |seat: &Item| seat.shapes.first().is_some_and(|shape| matches!(shape.fill, Some((Ink::Card, _))));
    let was_taken = |new: &Item| previous.figure.items().any(|old| old.key == new.key && !is_empty(old));
    let mut seats = frame.figure.items().filter(|item| item.key.starts_with("seats/"));
    seats.find(|new| is_empty(new) && was_taken(new)).map(|item| item.key.clone())
}
