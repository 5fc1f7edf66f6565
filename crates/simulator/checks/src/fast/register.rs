//! Registers with unique values, where each read can be traced to its write.

use crate::eventual::last_reads::by_key;
use crate::{Call, CallOutcome, Case, Object, Operation, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The value that an operation observed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Observed {
    /// It did not read.
    Nothing,
    /// The initial value.
    Initial,
    /// The value that this entry wrote.
    Written(usize),
    /// A value that was never written.
    Unwritten,
}

/// An operation that is known to have taken effect.
#[derive(Clone, Copy, Debug)]
pub(super) struct RegisterOperation {
    /// Its index in the history.
    pub(super) id: usize,
    /// The register, numbered from 0.
    pub(super) key: usize,
    /// The process, numbered from 0.
    pub(super) process: usize,
    /// Invocation position: operations that completed earlier precede it in real time.
    pub(super) since: u32,
    /// Completion position: operations invoked later follow it in real time.
    pub(super) until: u32,
    /// The value it observed. A compare-and-set with an unknown outcome saw its expected value if it had any effect.
    pub(super) found: Observed,
    pub(super) writes: bool,
    /// Whether its outcome is known. If not, it precedes nothing in program order.
    pub(super) is_known: bool,
}

/// The operations on one register, or on several merged ones, in invocation order.
#[derive(Clone, Debug)]
pub(super) struct Register {
    pub(super) entries: Vec<RegisterOperation>,
    pub(super) processes: usize,
}

/// Splits a history into registers. Returns `None` unless all of them have unique values.
pub(super) fn registers(case: Case<'_>) -> Option<Vec<Register>> {
    if !matches!(case.object, Object::Register | Object::CasRegister | Object::KeyValue) {
        return None;
    }
    by_key(case.history.operations()).values().map(|key_operations| register(case.initial, key_operations)).collect()
}

/// Returns the value that an operation reads and the value that it writes, or `None` if the fast path does not support
/// it.
fn read_and_write(operation: &Operation) -> Option<(Option<&Value>, Option<&Value>)> {
    match (&operation.call, operation.returned()) {
        (Call::Read, returned) => Some((returned, None)),
        (Call::Write(value), _) => Some((None, Some(value))),
        (Call::CompareAndSet(expected, new), None | Some(Value::Bool(true))) => Some((Some(expected), Some(new))),
        (_, _) => None,
    }
}

/// A value as a lookup key. Numbers are stored inline, so comparing them follows no pointer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key<'h> {
    Number(i64),
    Other(&'h Value),
}

impl<'h> Key<'h> {
    pub(super) fn new(value: &'h Value) -> Self {
        if let Value::Number(number) = value { Self::Number(*number) } else { Self::Other(value) }
    }
}

/// The writer of each value, sorted by value.
pub(super) struct Writers<'h>(Vec<(Key<'h>, usize)>);

impl<'h> Writers<'h> {
    /// Builds the index. Returns `None` if a value was written twice.
    pub(super) fn new(mut written: Vec<(Key<'h>, usize)>) -> Option<Self> {
        written.sort_unstable();
        let is_repeated = written.windows(2).any(|pair| pair[0].0 == pair[1].0);
        (!is_repeated).then_some(Self(written))
    }

    /// Returns the writer of `value`. Values are usually read in the order written, so the search gallops from the last
    /// hit, `near`.
    pub(super) fn find(&self, value: Key<'_>, near: &mut usize) -> Option<usize> {
        let (mut reach, count) = (1, self.0.len());
        let (mut from, mut to) = (*near, (*near + 2).min(count));
        while from > 0 && self.0.get(from).is_none_or(|(first, _)| *first > value) {
            from = from.saturating_sub(reach);
            reach *= 4;
        }
        while to < count && self.0[to].0 <= value {
            to = (to + reach).min(count);
            reach *= 4;
        }
        let within = self.0.get(from..to)?;
        let position = from + within.binary_search_by(|(other, _)| other.cmp(&value)).ok()?;
        *near = position + 1;
        Some(self.0[position].1)
    }
}

fn register(initial: &Value, operations: &[(usize, &Operation)]) -> Option<Register> {
    let initial = Key::new(initial);
    let mut written = Vec::new();
    let mut all_expected = Vec::with_capacity(operations.len());
    let mut entries = Vec::with_capacity(operations.len());
    let mut processes: BTreeMap<u64, usize> = BTreeMap::new();
    for (index, (id, operation)) in operations.iter().enumerate() {
        let (expected, left) = read_and_write(operation)?;
        let (expected, left) = (expected.map(Key::new), left.map(Key::new));
        if left.is_some_and(|left| left == initial || expected == Some(left)) {
            return None;
        }
        written.extend(left.map(|left| (left, index)));
        all_expected.push(expected);
        let next = processes.len();
        entries.push(RegisterOperation {
            id: *id,
            key: 0,
            process: *processes.entry(operation.process).or_insert(next),
            since: operation.invoked,
            until: operation.ended,
            found: Observed::Nothing,
            writes: left.is_some(),
            is_known: operation.outcome != CallOutcome::Unknown,
        });
    }
    let writers = Writers::new(written)?;
    let mut near = 0;
    for (entry, expected) in entries.iter_mut().zip(all_expected) {
        entry.found = match expected {
            None => Observed::Nothing,
            Some(value) if value == initial => Observed::Initial,
            Some(value) => writers.find(value, &mut near).map_or(Observed::Unwritten, Observed::Written),
        };
    }
    let register = Register { entries, processes: processes.len() };
    // An operation with a known outcome took effect, and so did the write that it observed.
    if register.entries.iter().all(|entry| entry.is_known) {
        return Some(register);
    }
    let known: Vec<usize> = (0..operations.len()).filter(|index| register.entries[*index].is_known).collect();
    Some(register.only(&known))
}

impl Register {
    /// Merges several registers into one history.
    pub(super) fn merge(case: Case<'_>, registers: &[Self]) -> Self {
        let entries_of = |(key, register): (usize, &Self)| (0..register.entries.len()).map(move |index| (key, index));
        let mut all: Vec<(usize, usize)> = registers.iter().enumerate().flat_map(entries_of).collect();
        all.sort_by_cached_key(|(key, index)| registers[*key].entries[*index].id);
        let mut positions: Vec<Vec<usize>> = registers.iter().map(|register| vec![0; register.entries.len()]).collect();
        for (position, (key, index)) in all.iter().enumerate() {
            positions[*key][*index] = position;
        }
        let mut processes: BTreeMap<u64, usize> = BTreeMap::new();
        let entries = all.into_iter().map(|(key, index)| {
            let entry = registers[key].entries[index];
            let next = processes.len();
            let process = *processes.entry(case.history.operations()[entry.id].process).or_insert(next);
            let found = match entry.found {
                Observed::Written(writer) => Observed::Written(positions[key][writer]),
                Observed::Nothing | Observed::Initial | Observed::Unwritten => entry.found,
            };
            RegisterOperation { key, process, found, ..entry }
        });
        let entries = entries.collect();
        Self { entries, processes: processes.len() }
    }

    /// Iterates over the program order as consecutive pairs. An operation with an unknown outcome precedes nothing.
    pub(super) fn program_order(&self) -> impl Iterator<Item = (usize, usize)> + '_ {
        let mut last: Vec<Option<usize>> = vec![None; self.processes];
        self.entries.iter().enumerate().filter_map(move |(index, entry)| {
            let before = last[entry.process];
            if entry.is_known {
                last[entry.process] = Some(index);
            }
            Some((before?, index))
        })
    }

    /// Returns the `chosen` entries and the writes they transitively read from, in invocation order.
    pub(super) fn with_sources(&self, chosen: &[usize]) -> Vec<usize> {
        let mut all: BTreeSet<usize> = chosen.iter().copied().collect();
        let mut open = chosen.to_vec();
        while let Some(index) = open.pop() {
            if let Observed::Written(writer) = self.entries[index].found
                && all.insert(writer)
            {
                open.push(writer);
            }
        }
        all.into_iter().collect()
    }

    /// Like [`Self::with_sources`], and adds a reader for each write with an unknown outcome, to prove that it took
    /// effect.
    pub(super) fn with_witnesses(&self, chosen: &[usize]) -> Vec<usize> {
        let mut seen_by: Vec<Option<usize>> = vec![None; self.entries.len()];
        for (index, entry) in self.entries.iter().enumerate() {
            if let Observed::Written(writer) = entry.found
                && seen_by[writer].is_none_or(|other| !self.entries[other].is_known)
            {
                seen_by[writer] = Some(index);
            }
        }
        let mut all = self.with_sources(chosen);
        let mut position = 0;
        while let Some(index) = all.get(position).copied() {
            position += 1;
            all.extend(seen_by[index].filter(|other| !self.entries[index].is_known && !all.contains(other)));
        }
        self.with_sources(&all)
    }

    /// Restricts the register to the `chosen` entries and the writes they read from.
    pub(super) fn only(&self, chosen: &[usize]) -> Self {
        let retained = self.with_sources(chosen);
        let entries = retained.iter().map(|index| {
            let entry = self.entries[*index];
            let found = match entry.found {
                Observed::Written(writer) => {
                    retained.binary_search(&writer).map_or(Observed::Unwritten, Observed::Written)
                }
                Observed::Nothing | Observed::Initial | Observed::Unwritten => entry.found,
            };
            RegisterOperation { found, ..entry }
        });
        Self { entries: entries.collect(), processes: self.processes }
    }
}
