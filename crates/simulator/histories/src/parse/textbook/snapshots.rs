//! Checks whether a schedule is possible under snapshot isolation (Berenson et al. 1995, section 4.2). Each transaction
//! is assumed to take its snapshot at its first step.
//!
//! This check is stricter than [`Model::SnapshotIsolation`]. That model may choose any start and commit times that
//! explain the results, so it holds for every serializable history. A schedule, however, fixes when each transaction
//! starts and commits. The user gets a note if snapshot isolation is impossible with those times.

use super::step::{Action, Step};
use crate::{Message, ParsedHistory};
use consistory_checks::Model;
use std::collections::BTreeMap;
use std::ops::Range;

const OVERLAPPING_WRITERS: &str = "note.first-committer";
const OUTSIDE_SNAPSHOT: &str = "note.snapshot-read";

/// A read or write of one item.
pub(super) struct Event<'s> {
    pub(super) step: &'s Step<'s>,
    pub(super) item: &'s str,
    /// For a read, the index of the write event that it returns. It is `None` for a write, or a read of the initial
    /// value.
    pub(super) source: Option<usize>,
}

/// For each committed transaction, by its number: the range from the index of its first step to the index of its
/// commit. No two transactions have the same range, so equal ranges mean the same transaction.
pub(super) type Lifetimes<'s> = BTreeMap<&'s str, Range<usize>>;

impl ParsedHistory {
    /// Removes the notes that do not apply to `model`.
    pub fn retain_notes_for(&mut self, model: Model) {
        if model != Model::SnapshotIsolation {
            self.notes.retain(|note| ![OVERLAPPING_WRITERS, OUTSIDE_SNAPSHOT].contains(&note.key));
        }
    }
}

/// Returns a note about something that snapshot isolation would not let the committed transactions do.
pub(super) fn violation(events: &[Event<'_>], lifetimes: &Lifetimes<'_>) -> Option<Message> {
    overlapping_writers(events, lifetimes).or_else(|| read_outside_snapshot(events, lifetimes))
}

/// Returns a note about two concurrent transactions that write the same item, which "first committer wins" forbids.
fn overlapping_writers(events: &[Event<'_>], lifetimes: &Lifetimes<'_>) -> Option<Message> {
    let writes = events.iter().filter(|event| event.step.action == Action::Write);
    let writes: Vec<_> = writes.filter_map(|write| Some((write, lifetimes.get(write.step.number)?))).collect();
    for (index, (later, lifetime)) in writes.iter().enumerate() {
        let is_concurrent =
            |other: &Range<usize>| other != *lifetime && other.start < lifetime.end && lifetime.start < other.end;
        let conflict = writes[..index]
            .iter()
            .find(|(earlier, earlier_lifetime)| earlier.item == later.item && is_concurrent(earlier_lifetime));
        if let Some((earlier, _)) = conflict {
            let message = Message::new(OVERLAPPING_WRITERS).with("item", later.item);
            return Some(message.with("first", earlier.step.number).with("second", later.step.number));
        }
    }
    None
}

/// Returns a note about a read that does not return the latest write in its transaction's snapshot. Assumes that no
/// writers overlap, so that the order of an item's writes is that of their commits.
fn read_outside_snapshot(events: &[Event<'_>], lifetimes: &Lifetimes<'_>) -> Option<Message> {
    let mut reads = events.iter().enumerate().filter(|(_, event)| event.step.action == Action::Read);
    reads.find_map(|(index, read)| {
        let reader = lifetimes.get(read.step.number)?;
        // A transaction sees its own writes, and those that were committed before it began.
        let is_in_snapshot = |writer: &Range<usize>| writer == reader || writer.end < reader.start;
        let latest_visible = events[..index].iter().rposition(|write| {
            write.step.action == Action::Write
                && write.item == read.item
                && lifetimes.get(write.step.number).is_some_and(is_in_snapshot)
        });
        (latest_visible != read.source).then(|| read.step.message(OUTSIDE_SNAPSHOT).with("number", read.step.number))
    })
}
