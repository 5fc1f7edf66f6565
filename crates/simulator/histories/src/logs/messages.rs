//! Matches the sends of a history with its polls by their messages, because a send need not return an offset.

use super::LogOperation;
use consistory_checks::Value;
use consistory_checks::logs::Access;
use consistory_checks::logs::Record;
use std::collections::{BTreeMap, BTreeSet};

/// What the operations say about each message of each key.
pub(super) struct Messages<'h>(BTreeMap<(&'h Value, &'h Value), Copies>);

/// The copies of one message in one log. Each `usize` is the index of an operation.
#[derive(Default)]
struct Copies {
    /// The acknowledged sends, by their offsets.
    placed: BTreeMap<i64, usize>,
    /// The other sends that have not failed.
    unplaced: Vec<usize>,
    /// The offsets at which polls have returned the message.
    polled: BTreeSet<i64>,
}

/// A send that was acknowledged without an offset, and whose message no poll has returned.
pub(super) struct Unpolled<'h> {
    pub(super) send: usize,
    pub(super) key: &'h Value,
    pub(super) message: &'h Value,
}

impl<'h> Messages<'h> {
    pub(super) fn new(operations: &'h [LogOperation]) -> Self {
        let mut all: BTreeMap<_, Copies> = BTreeMap::new();
        for (index, operation) in operations.iter().enumerate().filter(|(_, one)| one.has_succeeded != Some(false)) {
            for access in &operation.accesses {
                let Access::Send { key, message, offset } = access else { continue };
                let copies = all.entry((key, message)).or_default();
                match offset {
                    Some(offset) => drop(copies.placed.insert(*offset, index)),
                    None => copies.unplaced.push(index),
                }
            }
            for record in operation.polled() {
                all.entry((&record.key, &record.message)).or_default().polled.insert(record.offset);
            }
        }
        Self(all)
    }

    /// Returns the offset of a message whose send returned none, if the polls tell it.
    pub(super) fn offset(&self, key: &Value, message: &Value) -> Option<i64> {
        let copies = self.0.get(&(key, message))?;
        if copies.unplaced.len() == 1 { copies.unclaimed().next() } else { None }
    }

    /// Returns the operations that may have sent a polled record.
    pub(super) fn senders(&self, record: &'h Record) -> &[usize] {
        let Some(copies) = self.0.get(&(&record.key, &record.message)) else { return &[] };
        copies.placed.get(&record.offset).map_or(&copies.unplaced, std::slice::from_ref)
    }

    /// Returns a send for each message that was acknowledged without an offset more often than polls account for.
    pub(super) fn unpolled(&self, operations: &[LogOperation]) -> impl Iterator<Item = Unpolled<'h>> {
        self.0.iter().filter_map(|(&(key, message), copies)| {
            let mut acknowledged = copies.unplaced.iter().filter(|send| operations[**send].has_succeeded == Some(true));
            Some(Unpolled { send: *acknowledged.nth(copies.unclaimed().count())?, key, message })
        })
    }
}

impl Copies {
    /// Returns the polled offsets that no send has returned.
    fn unclaimed(&self) -> impl Iterator<Item = i64> {
        self.polled.iter().copied().filter(|offset| !self.placed.contains_key(offset))
    }
}
