//! Keys that hold lists, where each read reveals the order of all earlier appends (Elle's list-append).

use super::accesses::{Deed, OfKey};
use super::found::{Found, Version};
use super::graph::Kind;
use crate::Value;
use crate::anomaly::{Party, Phenomenon, Tie};
use std::collections::BTreeMap;

/// A list whose elements were each appended once.
pub(super) struct List<'h> {
    /// The distinct elements of the longest read, in order.
    elements: Vec<Element<'h>>,
    places: BTreeMap<&'h Value, u32>,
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
    pub(super) fn of(of_key: &OfKey<'h>) -> Option<Self> {
        let mut longest: (&'h [Value], u32) = (&[], 0);
        for (txn, deed) in &of_key.deeds {
            match deed {
                Deed::Read(seen) => {
                    let seen = elements(seen).unwrap_or_default();
                    if seen.len() > longest.0.len() {
                        longest = (seen, *txn);
                    }
                }
                Deed::Append(_) => {}
                Deed::Write(_) | Deed::Add => return None,
            }
        }
        let (mut list, mut places) = (Vec::new(), BTreeMap::new());
        for value in longest.0 {
            places.entry(value).or_insert_with(|| {
                list.push(Element { value, writer: None, is_last: true, aborted: None });
                u32::try_from(list.len() - 1).unwrap_or(u32::MAX)
            });
        }
        let mut unseen = Vec::new();
        for (txn, deeds) in of_key.by_transaction() {
            let mut before: Option<u32> = None;
            for (_, deed) in deeds {
                let Deed::Append(value) = deed else { continue };
                let place = places.get(value).copied();
                match place {
                    Some(place) if list[place as usize].writer.is_some() => return None,
                    Some(place) => list[place as usize].writer = Some(txn),
                    None => unseen.push((txn, *value)),
                }
                if let Some(before) = before {
                    list[before as usize].is_last = false;
                }
                before = place;
            }
        }
        for (place, value) in &of_key.aborted {
            if let Some(element) = places.get(value).map(|place| &mut list[*place as usize])
                && element.writer.is_none()
            {
                element.aborted = Some(*place);
            }
        }
        let has_duplicates = list.len() < longest.0.len();
        Some(Self { elements: list, places, longest, has_duplicates, unseen })
    }

    /// Iterates over the transactions whose appends were read.
    pub(super) fn seen_writers(&self) -> impl Iterator<Item = u32> {
        self.elements.iter().filter_map(|element| element.writer)
    }

    /// Adds this key's dependencies and anomalies to `found`.
    pub(super) fn tell(&self, of_key: &OfKey<'h>, found: &mut Found<'h>) {
        let key = of_key.key;
        if !self.elements.is_empty() {
            found.tellers.insert(key, self.longest.1);
        }
        self.tell_elements(key, found);
        let mut readers: Vec<Vec<u32>> = vec![Vec::new(); self.elements.len() + 1];
        let mut replaced_by: Vec<Option<u32>> = vec![None; self.elements.len() + 1];
        for (txn, deeds) in of_key.by_transaction() {
            let mut own = Own::default();
            for (_, deed) in deeds {
                match deed {
                    Deed::Read(seen) => {
                        let Some(list) = elements(seen) else {
                            let party = found.party(txn);
                            let tie = || Tie::Unexplained { key: key.clone(), seen: (*seen).clone() };
                            found.note(Phenomenon::GarbageRead, party, party, tie);
                            continue;
                        };
                        if !own.expects(list) {
                            let party = found.party(txn);
                            let expected =
                                || Tie::Expected { key: key.clone(), seen: (*seen).clone(), expected: own.expected() };
                            found.note(Phenomenon::Internal, party, party, expected);
                        }
                        if let Some(place) = self.read(key, txn, list, found) {
                            if readers[place].last() != Some(&txn) {
                                readers[place].push(txn);
                            }
                            own.seen_up_to = own.seen_up_to.max(place);
                            if own.is_untouched() {
                                own.found = Some(place);
                            }
                        }
                        own.read(list);
                    }
                    Deed::Append(value) => {
                        self.append(key, txn, value, &own, found);
                        if let Some(place) = own.found.take() {
                            let seen = self.last_before(place).cloned().unwrap_or_default();
                            if let Some(other) = replaced_by[place] {
                                let (other, party) = (found.party(other), found.party(txn));
                                let tie = || Tie::BothReplaced { key: key.clone(), seen };
                                found.note(Phenomenon::LostUpdate, other, party, tie);
                            } else {
                                replaced_by[place] = Some(txn);
                            }
                        }
                        own.append(value, self.places.get(value).copied());
                    }
                    Deed::Write(_) | Deed::Add => {}
                }
            }
        }
        self.link(key, &readers, found);
    }

    /// Reports the elements that are duplicated or that no committed transaction appended.
    fn tell_elements(&self, key: &'h Value, found: &mut Found<'h>) {
        let (longest, reader) = self.longest;
        let reader = found.party(reader);
        if self.has_duplicates {
            let mut places = longest.iter().enumerate();
            let twice =
                places.find(|(place, value)| self.elements.get(*place).is_none_or(|element| element.value != *value));
            let tie =
                || Tie::Repeated { key: key.clone(), seen: twice.map(|(_, value)| value.clone()).unwrap_or_default() };
            found.note(Phenomenon::DuplicateElements, reader, reader, tie);
        }
        for element in self.elements.iter().filter(|element| element.writer.is_none()) {
            let value = || element.value.clone();
            if let Some(aborted) = element.aborted {
                let tie = || Tie::Read { key: key.clone(), value: value() };
                found.note(Phenomenon::AbortedRead, Party::Aborted(aborted), reader, tie);
            } else {
                let tie = || Tie::Unexplained { key: key.clone(), seen: value() };
                found.note(Phenomenon::GarbageRead, reader, reader, tie);
            }
        }
    }

    /// Records a read, and returns the length of the prefix of the element order that it saw. Returns `None` if its
    /// last element is not in that order.
    fn read(&self, key: &'h Value, txn: u32, list: &'h [Value], found: &mut Found<'h>) -> Option<usize> {
        let (longest, reader) = self.longest;
        let is_compatible = longest.starts_with(list);
        if !is_compatible {
            let (reader, party) = (found.party(reader), found.party(txn));
            let pair = || list.iter().zip(longest).find(|(one, other)| one != other);
            let tie = || {
                let (first, second) = pair().map(|(one, other)| (one.clone(), other.clone())).unwrap_or_default();
                Tie::Diverged { key: key.clone(), first, second }
            };
            found.note(Phenomenon::IncompatibleOrder, party, reader, tie);
        }
        let Some(newest) = list.last() else { return Some(0) };
        let place =
            if is_compatible && !self.has_duplicates { list.len() - 1 } else { *self.places.get(newest)? as usize };
        let element = &self.elements[place];
        if let Some(writer) = element.writer.filter(|writer| *writer != txn) {
            found.link(Kind::WriteRead, (writer, txn), key, [Some(element.value), None]);
            if !element.is_last {
                let tie = || Tie::Read { key: key.clone(), value: element.value.clone() };
                found.note(Phenomenon::IntermediateRead, found.party(writer), found.party(txn), tie);
            }
        }
        Some(place + 1)
    }

    /// Checks an append against its transaction's earlier reads and appends.
    fn append(&self, key: &'h Value, txn: u32, value: &'h Value, own: &Own<'h>, found: &mut Found<'h>) {
        let place = self.places.get(value).copied();
        let party = found.party(txn);
        if place.is_some_and(|place| (place as usize) < own.seen_up_to) {
            let tie = || Tie::Read { key: key.clone(), value: value.clone() };
            found.note(Phenomenon::FutureRead, party, party, tie);
        }
        // An element that was never read comes after all that were.
        let place = place.unwrap_or(u32::MAX);
        if own.appended.is_some_and(|(_, before)| place < before) {
            let first = own.appended.map(|(value, _)| value.clone()).unwrap_or_default();
            let tie = || Tie::Reordered { key: key.clone(), first, second: value.clone() };
            found.note(Phenomenon::IncompatibleOrder, party, found.party(self.longest.1), tie);
        }
    }

    /// Returns the last of the first `index` elements, if any.
    fn last_before(&self, place: usize) -> Option<&'h Value> {
        place.checked_sub(1).map(|last| self.elements[last].value)
    }

    /// Orders each append after the previous append and after the reads that missed it.
    fn link(&self, key: &'h Value, readers: &[Vec<u32>], found: &mut Found<'h>) {
        let mut last: Option<(u32, &'h Value)> = None;
        // The readers of the states since the last committed append.
        let mut waiting: Vec<(Option<&'h Value>, Vec<u32>)> = vec![(None, readers[0].clone())];
        for (place, element) in self.elements.iter().enumerate() {
            if let Some(writer) = element.writer {
                if let Some((before, value)) = last {
                    found.link(Kind::WriteWrite, (before, writer), key, [Some(value), Some(element.value)]);
                }
                for (seen, readers) in waiting.drain(..) {
                    found.missed(key, seen, &readers, &[(writer, element.value)]);
                }
                last = Some((writer, element.value));
            }
            waiting.push((Some(element.value), readers[place + 1].clone()));
        }
        let mut unseen: Vec<(u32, &'h Value)> = Vec::new();
        for (txn, value) in &self.unseen {
            if found.happened[*txn as usize] && unseen.last().is_none_or(|(before, _)| before != txn) {
                unseen.push((*txn, *value));
            }
        }
        if let Some((before, value)) = last {
            for (writer, written) in &unseen {
                found.link(Kind::WriteWrite, (before, *writer), key, [Some(value), Some(*written)]);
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
    fn is_untouched(&self) -> bool {
        self.appended.is_none()
    }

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

    fn append(&mut self, value: &'h Value, place: Option<u32>) {
        self.since.push(value);
        self.appended = Some((value, place.unwrap_or(u32::MAX)));
    }
}
