//! Grow-only lists and sets with unique members, where each member of a read can be traced to the operation that added
//! it.

use super::register::{Key, Writers};
use crate::judge::Case;
use crate::{Call, Object, Operation, Outcome, Value};
use std::collections::BTreeMap;

/// What an operation added or observed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Deed {
    /// It adds a member.
    Adds,
    /// It read the members that these operations added, in this order.
    Saw(Vec<usize>),
    /// It read a value that no operations can produce.
    SawOther,
    /// It is a read with an unknown outcome.
    Nothing,
}

/// An operation. Entries have the same indices as the history.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    /// The object, numbered from 0.
    pub(super) key: usize,
    /// The process, numbered from 0.
    pub(super) process: usize,
    pub(super) deed: Deed,
    /// Invocation position: operations that completed earlier precede it in real time.
    pub(super) since: u32,
    /// Completion position: operations invoked later follow it in real time.
    pub(super) until: u32,
    /// Whether its outcome is known. If not, it precedes nothing in program order.
    pub(super) is_known: bool,
}

/// A history of grow-only lists or sets.
#[derive(Clone, Debug)]
pub(super) struct Growth {
    pub(super) entries: Vec<Entry>,
    /// Whether the members are ordered.
    pub(super) is_list: bool,
    pub(super) keys: usize,
    pub(super) processes: usize,
}

/// Returns the operations that added `members`, or `None` if one was never added.
fn added_by<'v>(writers: &Writers<'_>, members: impl Iterator<Item = &'v Value>) -> Option<Vec<usize>> {
    let mut near = 0;
    members.map(|member| writers.find(Key::of(member), &mut near)).collect()
}

impl Growth {
    /// Interprets a history as grow-only lists or sets. Returns `None` if it does not qualify.
    pub(super) fn of(case: Case<'_>) -> Option<Self> {
        let grows = matches!(case.object, Object::ListAppend | Object::Set) && case.initial.members().next().is_none();
        if !grows {
            return None;
        }
        let operations = case.history.operations();
        let mut keys: BTreeMap<&Value, usize> = BTreeMap::new();
        let mut processes: BTreeMap<u64, usize> = BTreeMap::new();
        let mut added: Vec<Vec<(Key<'_>, usize)>> = Vec::new();
        let mut places = Vec::with_capacity(operations.len());
        for (place, operation) in operations.iter().enumerate() {
            let (next_key, next_process) = (keys.len(), processes.len());
            let key = *keys.entry(&operation.key).or_insert(next_key);
            let process = *processes.entry(operation.process).or_insert(next_process);
            added.resize_with(keys.len(), Vec::new);
            places.push((key, process));
            match (&operation.call, operation.returned()) {
                (Call::Append(value) | Call::Add(value), _) => added[key].push((Key::of(value), place)),
                (Call::Read, None | Some(Value::Nil | Value::List(_) | Value::Set(_))) => {}
                (_, _) => return None,
            }
        }
        let added: Vec<Writers<'_>> = added.into_iter().map(Writers::of).collect::<Option<_>>()?;
        // The last read that saw each member, to detect duplicates.
        let mut seen_at = vec![usize::MAX; operations.len()];
        let mut deed = |place: usize, operation: &Operation, key: usize| match (&operation.call, operation.returned()) {
            (Call::Read, None) => Deed::Nothing,
            (Call::Read, Some(returned)) => {
                let by = added_by(&added[key], returned.members());
                let is_new = |by: &usize| std::mem::replace(&mut seen_at[*by], place) != place;
                by.filter(|by| by.iter().all(is_new)).map_or(Deed::SawOther, Deed::Saw)
            }
            (_, _) => Deed::Adds,
        };
        let entries = operations.iter().zip(places).enumerate().map(|(place, (operation, (key, process)))| Entry {
            key,
            process,
            deed: deed(place, operation, key),
            since: operation.invoked,
            until: operation.ended,
            is_known: operation.outcome != Outcome::Unknown,
        });
        let entries = entries.collect();
        let is_list = case.object == Object::ListAppend;
        Some(Self { entries, is_list, keys: keys.len(), processes: processes.len() })
    }

    /// Iterates over the indices of the reads with a known outcome.
    pub(super) fn reads(&self) -> impl Iterator<Item = usize> + '_ {
        let is_read = |entry: &Entry| matches!(entry.deed, Deed::Saw(_) | Deed::SawOther);
        self.entries.iter().enumerate().filter(move |(_, entry)| is_read(entry)).map(|(place, _)| place)
    }

    /// Returns the operations that `read` observed, or a conflict if nothing explains its result.
    pub(super) fn seen(&self, read: usize) -> Result<&[usize], Vec<usize>> {
        match &self.entries[read].deed {
            Deed::Saw(by) => Ok(by),
            Deed::SawOther => Err(vec![read]),
            Deed::Adds | Deed::Nothing => Ok(&[]),
        }
    }

    /// Calls `visit(writer, read)` for each member that a process sees for the first time.
    pub(super) fn learn(&self, mut tell: impl FnMut(usize, usize)) -> Result<(), Vec<usize>> {
        let mut reads: Vec<Vec<usize>> = vec![Vec::new(); self.processes];
        for read in self.reads() {
            reads[self.entries[read].process].push(read);
        }
        let mut seen_by = vec![usize::MAX; self.entries.len()];
        for (process, reads) in reads.iter().enumerate() {
            for read in reads {
                for by in self.seen(*read)? {
                    if std::mem::replace(&mut seen_by[*by], process) != process {
                        tell(*by, *read);
                    }
                }
            }
        }
        Ok(())
    }
}
