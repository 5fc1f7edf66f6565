//! Keys that hold lists, where each read reveals the order of all earlier appends (Elle's list-append).

use super::accesses::{Access, KeyAccesses};
use super::findings::{Findings, Version};
use super::graph::Kind;
use crate::Value;
use crate::anomaly::{Evidence, Phenomenon, TransactionId};
use std::collections::BTreeMap;

/// A list whose elements were each appended once.
pub(super) struct List<'h> {
    /// The distinct elements of the longest read, in order.
    elements: Vec<Element<'h>>,
    indices: BTreeMap<&'h Value, u32>,
    /// The longest read and its transaction.
    longest: (&'h [Value], u32),
    has_duplicates: bool,
    /// The appends that the longest read does not contain.
    unseen: Vec<(u32, &'h Value)>,
}

struct Element<'h> {
    value: &'h Value,
    writer: Option<u32>,
    /// Whether it is its transaction's last append to this key.
    is_last: bool,
    /// The aborted transaction that appended it, if any.
    aborted: Option<usize>,
}

/// Returns the elements of a list, treating nil as empty, or `None` for any other value.
fn elements(value: &Value) -> Option<&[Value]> {
    match value {
        Value::Nil => Some(&[]),
        Value::List(list) => Some(list),
        Value::Bool(_) | Value::Number(_) | Value::Text(_) | Value::Set(_) => None,
    }
}

impl<'h> List<'h> {
    /// Analyses a key as a list. Returns `None` if it was written or added to, or an observed element was appended
    /// twice.
    pub(super) fn new(by_key: &KeyAccesses<'h>) -> Option<Self> {
        let mut longest: (&'h [Value], u32) = (&[], 0);
        for (txn, access) in &by_key.accesses {
            match access {
                Access::Read(seen) => {
                    let seen = elements(seen).unwrap_or_default();
                    if seen.len() > longest.0.len() {
                        longest = (seen, *txn);
                    }
                }
                Access::Append(_) => {}
                Access::Write(_) | Access::Add => return None,
            }
        }
        let (mut list, mut indices) = (Vec::new(), BTreeMap::new());
        for value in longest.0 {
            indices.entry(value).or_insert_with(|| {
                list.push(Element { value, writer: None, is_last: true, aborted: None });
                u32::try_from(list.len() - 1).unwrap_or(u32::MAX)
            });
        }
        let mut unseen = Vec::new();
        for (txn, accesses) in by_key.by_transaction() {
            let mut before: Option<u32> = None;
            for (_, access) in accesses {
                let Access::Append(value) = access else { continue };
                let index = indices.get(value).copied();
                match index {
                    Some(index) if list[index as usize].writer.is_some() => return None,
                    Some(index) => list[index as usize].writer = Some(txn),
                    None => unseen.push((txn, *value)),
                }
                if let Some(before) = before {
                    list[before as usize].is_last = false;
                }
                before = index;
            }
        }
        for (index, value) in &by_key.aborted {
            if let Some(element) = indices.get(value).map(|index| &mut list[*index as usize])
                && element.writer.is_none()
            {
                element.aborted = Some(*index);
            }
        }
        let has_duplicates = list.len() < longest.0.len();
        Some(Self { elements: list, indices, longest, has_duplicates, unseen })
    }

    /// Iterates over the transactions whose appends were read.
    pub(super) fn seen_writers(&self) -> impl Iterator<Item = u32> {
        self.elements.iter().filter_map(|element| element.writer)
    }

    /// Adds this key's dependencies and anomalies to `found`.
    pub(super) fn analyze(&self, by_key: &KeyAccesses<'h>, found: &mut Findings<'h>) {
        let key = by_key.key;
        if !self.elements.is_empty() {
            found.order_readers.insert(key, self.longest.1);
            self.check_elements(key, found);
        }
        let mut readers: Vec<Vec<u32>> = vec![Vec::new(); self.elements.len() + 1];
        let mut replaced_by: Vec<Option<u32>> = vec![None; self.elements.len() + 1];
        for (txn, accesses) in by_key.by_transaction() {
            let txn_id = found.txn_id(txn);
            let mut own = Own::default();
            for (_, access) in accesses {
                match access {
                    Access::Read(seen) => {
                        let Some(list) = elements(seen) else {
                            let tie = || Evidence::Unexplained { key: key.clone(), seen: (*seen).clone() };
                            found.report(Phenomenon::GarbageRead, txn_id, txn_id, tie);
                            continue;
                        };
                        if !own.expects(list) {
                            let (seen, expected) = (|| (*seen).clone(), || own.expected());
                            let tie = || Evidence::Expected { key: key.clone(), seen: seen(), expected: expected() };
                            found.report(Phenomenon::Internal, txn_id, txn_id, tie);
                        }
                        if let Some(index) = self.read(key, txn, list, found) {
                            if readers[index].last() != Some(&txn) {
                                readers[index].push(txn);
                            }
                            own.seen_up_to = own.seen_up_to.max(index);
                            if own.appended.is_none() {
                                own.found = Some(index);
                            }
                        }
                        own.read(list);
                    }
                    Access::Append(value) => {
                        self.append(key, txn, value, &own, found);
                        if let Some(index) = own.found.take() {
                            let seen = self.last_before(index).cloned().unwrap_or_default();
                            if let Some(other) = replaced_by[index] {
                                let tie = || Evidence::BothReplaced { key: key.clone(), seen };
                                found.report(Phenomenon::LostUpdate, found.txn_id(other), txn_id, tie);
                            } else {
                                replaced_by[index] = Some(txn);
                            }
                        }
                        own.append(value, self.indices.get(value).copied());
                    }
                    Access::Write(_) | Access::Add => {}
                }
            }
        }
        self.edge(key, &readers, found);
    }

    /// Reports the elements that are duplicated or that no committed transaction appended.
    fn check_elements(&self, key: &'h Value, found: &mut Findings<'h>) {
        let (longest, reader) = self.longest;
        let reader = found.txn_id(reader);
        if self.has_duplicates {
            let mut indices = longest.iter().enumerate();
            let twice =
                indices.find(|(index, value)| self.elements.get(*index).is_none_or(|element| element.value != *value));
            let seen = twice.map(|(_, value)| value.clone()).unwrap_or_default();
            let tie = || Evidence::Repeated { key: key.clone(), seen };
            found.report(Phenomenon::DuplicateElements, reader, reader, tie);
        }
        for element in self.elements.iter().filter(|element| element.writer.is_none()) {
            let value = || element.value.clone();
            if let Some(aborted) = element.aborted {
                let tie = || Evidence::Read { key: key.clone(), value: value() };
                found.report(Phenomenon::AbortedRead, TransactionId::Aborted(aborted), reader, tie);
            } else {
                let tie = || Evidence::Unexplained { key: key.clone(), seen: value() };
                found.report(Phenomenon::GarbageRead, reader, reader, tie);
            }
        }
    }

    /// Records a read, and returns the length of the prefix of the element order that it saw. Returns `None` if its
    /// last element is not in that order.
    fn read(&self, key: &'h Value, txn: u32, list: &'h [Value], found: &mut Findings<'h>) -> Option<usize> {
        let (longest, reader) = self.longest;
        let is_compatible = longest.starts_with(list);
        if !is_compatible {
            let (reader, txn_id) = (found.txn_id(reader), found.txn_id(txn));
            let pair = || list.iter().zip(longest).find(|(one, other)| one != other);
            let tie = || {
                let (first, second) = pair().map(|(one, other)| (one.clone(), other.clone())).unwrap_or_default();
                Evidence::Diverged { key: key.clone(), first, second }
            };
            found.report(Phenomenon::IncompatibleOrder, txn_id, reader, tie);
        }
        let Some(newest) = list.last() else { return Some(0) };
        let index =
            if is_compatible && !self.has_duplicates { list.len() - 1 } else { *self.indices.get(newest)? as usize };
        let element = &self.elements[index];
        if let Some(writer) = element.writer.filter(|writer| *writer != txn) {
            found.edge(Kind::WriteRead, (writer, txn), key, [Some(element.value), None]);
            if !element.is_last {
                let tie = || Evidence::Read { key: key.clone(), value: element.value.clone() };
                found.report(Phenomenon::IntermediateRead, found.txn_id(writer), found.txn_id(txn), tie);
            }
        }
        Some(index + 1)
    }

    /// Checks an append against its transaction's earlier reads and appends.
    fn append(&self, key: &'h Value, txn: u32, value: &'h Value, own: &Own<'h>, found: &mut Findings<'h>) {
        let index = self.indices.get(value).copied();
        let txn_id = found.txn_id(txn);
        if index.is_some_and(|index| (index as usize) < own.seen_up_to) {
            let tie = || Evidence::Read { key: key.clone(), value: value.clone() };
            found.report(Phenomenon::FutureRead, txn_id, txn_id, tie);
        }
        // An element that was never read comes after all that were.
        let index = index.unwrap_or(u32::MAX);
        if own.appended.is_some_and(|(_, before)| index < before) {
            let first = own.appended.map(|(value, _)| value.clone()).unwrap_or_default();
            let tie = || Evidence::Reordered { key: key.clone(), first, second: value.clone() };
            found.report(Phenomenon::IncompatibleOrder, txn_id, found.txn_id(self.longest.1), tie);
        }
    }

    /// Returns the last of the first `index` elements, if any.
    fn last_before(&self, index: usize) -> Option<&'h Value> {
        index.checked_sub(1).map(|last| self.elements[last].value)
    }

    /// Orders each append after the previous append and after the reads that missed it.
    fn edge(&self, key: &'h Value, readers: &[Vec<u32>], found: &mut Findings<'h>) {
        let mut last: Option<(u32, &'h Value)> = None;
        // The readers of the states since the last committed append.
        let mut waiting: Vec<(Option<&'h Value>, Vec<u32>)> = vec![(None, readers[0].clone())];
        for (index, element) in self.elements.iter().enumerate() {
            if let Some(writer) = element.writer {
                if let Some((before, value)) = last {
                    found.edge(Kind::WriteWrite, (before, writer), key, [Some(value), Some(element.value)]);
                }
                for (seen, readers) in waiting.drain(..) {
                    found.missed(key, seen, &readers, &[(writer, element.value)]);
                }
                last = Some((writer, element.value));
            }
            waiting.push((Some(element.value), readers[index + 1].clone()));
        }
        let mut unseen: Vec<(u32, &'h Value)> = Vec::new();
        for (txn, value) in &self.unseen {
            if found.happened[*txn as usize] && unseen.last().is_none_or(|(before, _)| before != txn) {
                unseen.push((*txn, *value));
            }
        }
        if let Some((before, value)) = last {
            for (writer, written) in &unseen {
                found.edge(Kind::WriteWrite, (before, *writer), key, [Some(value), Some(*written)]);
            }
        }
        for (seen, readers) in waiting {
            found.missed(key, seen, &readers, &unseen);
        }
        if unseen.len() > 1 {
            let version = |(writer, value): &(u32, &'h Value)| Version { writer: *writer, value, readers: Vec::new() };
            found.open.push((key, unseen.iter().map(version).collect()));
        }
    }
}

/// What a transaction knows about the list from its own accesses.
#[derive(Default)]
struct Own<'h> {
    /// The result of its last read.
    base: Option<&'h [Value]>,
    /// The elements it has appended since that read.
    since: Vec<&'h Value>,
    /// Its last appended element, with that element's index.
    appended: Option<(&'h Value, u32)>,
    /// The length of the longest prefix it has read.
    seen_up_to: usize,
    /// The length that it read before appending anything. Its first append takes this value.
    found: Option<usize>,
}

impl<'h> Own<'h> {
    fn expects(&self, list: &[Value]) -> bool {
        let own = self.since.iter().copied();
        let Some(before) = list.len().checked_sub(self.since.len()) else { return false };
        let is_base = self.base.is_none_or(|base| *base == list[..before]);
        is_base && own.eq(&list[before..])
    }

    /// Returns the list that a read should return, as far as it is known.
    fn expected(&self) -> Value {
        Value::list(self.base.unwrap_or_default().iter().chain(self.since.iter().copied()).cloned())
    }

    fn read(&mut self, list: &'h [Value]) {
        self.base = Some(list);
        self.since.clear();
    }

    fn append(&mut self, value: &'h Value, index: Option<u32>) {
        self.since.push(value);
        self.appended = Some((value, index.unwrap_or(u32::MAX)));
    }
}
