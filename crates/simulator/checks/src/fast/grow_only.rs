//! Grow-only lists and sets with unique members, where each member of a read can be traced to the operation that added
//! it.

use super::register::{Key, Writers};
use crate::{Call, CallOutcome, Case, Object, Operation, Value};
use std::collections::BTreeMap;

/// What an operation added or observed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Access {
    /// It adds a member.
    Adds,
    /// It read the members that these operations added, in this order.
    Saw(Vec<usize>),
    /// It read a value that no operations can produce.
    SawGarbage,
    /// It is a read with an unknown outcome.
    UnknownRead,
}

/// An operation. Entries have the same indices as the history.
#[derive(Clone, Debug)]
pub(super) struct SetOperation {
    /// The object, numbered from 0.
    pub(super) key: usize,
    /// The process, numbered from 0.
    pub(super) process: usize,
    pub(super) access: Access,
    /// Invocation position: operations that completed earlier precede it in real time.
    pub(super) since: u32,
    /// Completion position: operations invoked later follow it in real time.
    pub(super) until: u32,
    /// Whether its outcome is known. If not, it precedes nothing in program order.
    pub(super) is_known: bool,
}

/// A history of grow-only lists or sets.
#[derive(Clone, Debug)]
pub(super) struct GrowOnly {
    pub(super) entries: Vec<SetOperation>,
    /// Whether the members are ordered.
    pub(super) is_list: bool,
    pub(super) keys: usize,
    pub(super) processes: usize,
}

/// Returns the operations that added `members`, or `None` if one was never added.
fn added_by<'v>(writers: &Writers<'_>, members: impl Iterator<Item = &'v Value>) -> Option<Vec<usize>> {
    let mut near = 0;
    members.map(|member| writers.find(Key::new(member), &mut near)).collect()
}

impl GrowOnly {
    /// Interprets a history as grow-only lists or sets. Returns `None` if it does not qualify.
    pub(super) fn new(case: Case<'_>) -> Option<Self> {
        let grows = matches!(case.object, Object::ListAppend | Object::Set) && case.initial.members().next().is_none();
        if !grows {
            return None;
        }
        let operations = case.history.operations();
        let mut keys: BTreeMap<&Value, usize> = BTreeMap::new();
        let mut processes: BTreeMap<u64, usize> = BTreeMap::new();
        let mut added: Vec<Vec<(Key<'_>, usize)>> = Vec::new();
        let mut indices = Vec::with_capacity(operations.len());
        for (index, operation) in operations.iter().enumerate() {
            let (next_key, next_process) = (keys.len(), processes.len());
            let key = *keys.entry(&operation.key).or_insert(next_key);
            let process = *processes.entry(operation.process).or_insert(next_process);
            added.resize_with(keys.len(), Vec::new);
            indices.push((key, process));
            match (&operation.call, operation.returned()) {
                (Call::Append(value) | Call::Add(value), _) => added[key].push((Key::new(value), index)),
                (Call::Read, None | Some(Value::Nil | Value::List(_) | Value::Set(_))) => {}
                (_, _) => return None,
            }
        }
        let added: Vec<Writers<'_>> = added.into_iter().map(Writers::new).collect::<Option<_>>()?;
        // The last read that saw each member, to detect duplicates.
        let mut seen_at = vec![usize::MAX; operations.len()];
        let mut access = |index: usize, operation: &Operation, key: usize| match (&operation.call, operation.returned())
        {
            (Call::Read, None) => Access::UnknownRead,
            (Call::Read, Some(returned)) => {
                let by = added_by(&added[key], returned.members());
                let is_new = |by: &usize| std::mem::replace(&mut seen_at[*by], index) != index;
                by.filter(|by| by.iter().all(is_new)).map_or(Access::SawGarbage, Access::Saw)
            }
            (_, _) => Access::Adds,
        };
        let entries =
            operations.iter().zip(indices).enumerate().map(|(index, (operation, (key, process)))| SetOperation {
                key,
                process,
                access: access(index, operation, key),
                since: operation.invoked,
                until: operation.ended,
                is_known: operation.outcome != CallOutcome::Unknown,
            });
        let entries = entries.collect();
        let is_list = case.object == Object::ListAppend;
        Some(Self { entries, is_list, keys: keys.len(), processes: processes.len() })
    }

    /// Iterates over the indices of the reads with a known outcome.
    pub(super) fn reads(&self) -> impl Iterator<Item = usize> + '_ {
        let is_read = |entry: &SetOperation| matches!(entry.access, Access::Saw(_) | Access::SawGarbage);
        self.entries.iter().enumerate().filter(move |(_, entry)| is_read(entry)).map(|(index, _)| index)
    }

    /// Returns those reads, grouped by process.
    pub(super) fn reads_by_process(&self) -> Vec<Vec<usize>> {
        let mut reads = vec![Vec::new(); self.processes];
        self.reads().for_each(|read| reads[self.entries[read].process].push(read));
        reads
    }

    /// Returns the operations that `read` observed, or a conflict if nothing explains its result.
    pub(super) fn seen(&self, read: usize) -> Result<&[usize], Vec<usize>> {
        match &self.entries[read].access {
            Access::Saw(by) => Ok(by),
            Access::SawGarbage => Err(vec![read]),
            Access::Adds | Access::UnknownRead => Ok(&[]),
        }
    }

    /// Calls `visit(writer, read)` for each member that a process sees for the first time.
    pub(super) fn visit_first_reads(&self, mut visit: impl FnMut(usize, usize)) -> Result<(), Vec<usize>> {
        let mut seen_by = vec![usize::MAX; self.entries.len()];
        for (process, reads) in self.reads_by_process().iter().enumerate() {
            for read in reads {
                for by in self.seen(*read)? {
                    if std::mem::replace(&mut seen_by[*by], process) != process {
                        visit(*by, *read);
                    }
                }
            }
        }
        Ok(())
    }
}
