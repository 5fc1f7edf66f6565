//! Keys that hold a single value, where unique values let each read be traced to its write (Elle's rw-register).
//!
//! The version order is partly known: the initial value precedes every write, and a transaction that reads a version
//! and then writes overwrites exactly that version.

use super::accesses::{Deed, OfKey};
use super::found::{Found, Version};
use super::graph::Kind;
use crate::Value;
use crate::anomaly::{Party, Phenomenon, Tie};
use crate::transaction::{holds, is_nothing};
use std::collections::BTreeMap;

/// A register whose written values are unique and differ from the initial value.
pub(super) struct Register<'h> {
    writes: BTreeMap<&'h Value, Write>,
    initial: &'h Value,
}

/// A version of a key: the written value, or `None` for the initial one.
type Origin<'h> = Option<&'h Value>;

/// The write of one value.
struct Write {
    writer: u32,
    /// Whether it is its transaction's last write to this key.
    is_last: bool,
    /// Its index among all accesses to the key.
    at: usize,
}

impl<'h> Register<'h> {
    /// Analyses a key as a register. Returns `None` if it was appended or added to, or its values are not unique.
    pub(super) fn of(of_key: &OfKey<'h>, initial: &'h Value) -> Option<Self> {
        let mut writes: BTreeMap<&'h Value, Write> = BTreeMap::new();
        let mut before: Option<(u32, &'h Value)> = None;
        for (at, (txn, deed)) in of_key.deeds.iter().enumerate() {
            let value = match deed {
                Deed::Read(_) => continue,
                Deed::Append(_) | Deed::Add => return None,
                Deed::Write(value) => value,
            };
            let is_known = is_nothing(value) || holds(initial, of_key.key, value);
            if is_known || writes.insert(value, Write { writer: *txn, is_last: true, at }).is_some() {
                return None;
            }
            if let Some((_, overwritten)) = before.filter(|(writer, _)| writer == txn)
                && let Some(write) = writes.get_mut(overwritten)
            {
                write.is_last = false;
            }
            before = Some((*txn, value));
        }
        Some(Self { writes, initial })
    }

    /// Returns the transactions whose writes were read.
    pub(super) fn seen_writers(&self, of_key: &OfKey<'h>) -> Vec<u32> {
        let seen = |(_, deed): &(u32, Deed<'h>)| match deed {
            Deed::Read(seen) => self.writes.get(seen).map(|write| write.writer),
            Deed::Write(_) | Deed::Append(_) | Deed::Add => None,
        };
        of_key.deeds.iter().filter_map(seen).collect()
    }

    /// Adds this key's dependencies and anomalies to `found`.
    pub(super) fn tell(&self, of_key: &OfKey<'h>, found: &mut Found<'h>) {
        let key = of_key.key;
        // The readers and the overwriter of each version. `None` is the initial version.
        let mut readers: BTreeMap<Option<&'h Value>, Vec<u32>> = BTreeMap::new();
        let mut replaced: BTreeMap<Option<&'h Value>, (u32, &'h Value)> = BTreeMap::new();
        let mut writers: Vec<(u32, &'h Value)> = Vec::new();
        let mut at = 0;
        for (txn, deeds) in of_key.by_transaction() {
            let (mut known, mut first): (Option<&'h Value>, Option<Option<&'h Value>>) = (None, None);
            let mut written: Option<&'h Value> = None;
            for (_, deed) in deeds {
                at += 1;
                match deed {
                    Deed::Read(seen) => {
                        let is_same = known.is_none_or(|known| known == *seen || is_nothing(known) && is_nothing(seen));
                        if !is_same {
                            let party = found.party(txn);
                            let expected = || known.cloned().unwrap_or_default();
                            let tie =
                                || Tie::Expected { key: key.clone(), seen: (*seen).clone(), expected: expected() };
                            found.note(Phenomenon::Internal, party, party, tie);
                        }
                        let version = self.read(of_key, (txn, at), seen, found);
                        if known.is_none() {
                            first = version;
                        }
                        known = Some(seen);
                    }
                    Deed::Write(value) => {
                        (known, written) = (Some(*value), Some(*value));
                    }
                    Deed::Append(_) | Deed::Add => {}
                }
            }
            if let Some(version) = first {
                readers.entry(version).or_default().push(txn);
            }
            let Some(written) = written.filter(|_| found.happened[txn as usize]) else { continue };
            writers.push((txn, written));
            let Some(version) = first else { continue };
            if let Some((other, _)) = replaced.get(&version) {
                let (other, party) = (found.party(*other), found.party(txn));
                let seen = || version.cloned().unwrap_or_default();
                let tie = || Tie::BothReplaced { key: key.clone(), seen: seen() };
                found.note(Phenomenon::LostUpdate, other, party, tie);
            } else {
                replaced.insert(version, (txn, written));
            }
        }
        if let Some(readers) = readers.get(&None) {
            found.missed(key, None, readers, &writers);
        }
        for (version, next) in replaced.iter().filter(|(version, _)| version.is_some()) {
            let readers = readers.get(version).map(Vec::as_slice).unwrap_or_default();
            found.missed(key, *version, readers, &[*next]);
        }
        if writers.len() > 1 {
            let version = |(writer, value): (u32, &'h Value)| {
                let of_version = readers.get(&Some(value)).into_iter().flatten().copied();
                Version { writer, value, readers: of_version.filter(|reader| *reader != writer).collect() }
            };
            found.open.push((key, writers.into_iter().map(version).collect()));
        }
    }

    /// Records a read. Returns the version it saw, if that version is visible to other transactions.
    fn read(
        &self,
        of_key: &OfKey<'h>,
        (txn, at): (u32, usize),
        seen: &'h Value,
        found: &mut Found<'h>,
    ) -> Option<Origin<'h>> {
        let key = of_key.key;
        if holds(self.initial, key, seen) {
            return Some(None);
        }
        let party = found.party(txn);
        let tie = || Tie::Read { key: key.clone(), value: seen.clone() };
        match self.writes.get(seen) {
            Some(write) if write.writer == txn => {
                if write.at >= at {
                    found.note(Phenomenon::FutureRead, party, party, tie);
                }
                None
            }
            Some(Write { writer, is_last: true, .. }) => {
                found.link(Kind::WriteRead, (*writer, txn), key, [Some(seen), None]);
                Some(Some(seen))
            }
            Some(Write { writer, is_last: false, .. }) => {
                found.note(Phenomenon::IntermediateRead, found.party(*writer), party, tie);
                None
            }
            None => {
                let writer = of_key.aborted.iter().find(|(_, value)| *value == seen).map(|(place, _)| *place);
                if let Some(place) = writer.or(of_key.aborted_sum.filter(|_| matches!(seen, Value::Number(_)))) {
                    found.note(Phenomenon::AbortedRead, Party::Aborted(place), party, tie);
                } else {
                    let tie = || Tie::Unexplained { key: key.clone(), seen: seen.clone() };
                    found.note(Phenomenon::GarbageRead, party, party, tie);
                }
                None
            }
        }
    }
}
