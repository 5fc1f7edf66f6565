//! The keys of all indexes, and ranges of them.

use super::language::Value;
use consistory_kernel::{Fact, Set};
use core::fmt;
use core::hash::{Hash, Hasher};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct IndexId {
    /// The position of the index's table in the catalog.
    pub(super) table: usize,
    /// The position of the index in its table's list of indexes. The index at position 0 holds the table's rows.
    pub(super) position: usize,
}

impl IndexId {
    /// The index that holds the rows of the first table.
    pub(super) const FIRST: Self = Self::rows_of(0);

    pub(super) const fn rows_of(table: usize) -> Self {
        Self { table, position: 0 }
    }

    pub(super) fn is_primary(self) -> bool {
        self.position == 0
    }
}

/// The key of a row or of an entry in a secondary index, or a position between two keys.
///
/// Keys are ordered lexicographically. A prefix therefore comes before all keys that begin with it, and the same prefix
/// followed by [`Value::Greatest`] comes after them.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    pub(super) index: IndexId,
    pub(super) values: Rc<[Value]>,
}

impl Key {
    pub(super) fn new(index: IndexId, values: impl IntoIterator<Item = Value>) -> Self {
        Self { index, values: values.into_iter().collect() }
    }

    /// Creates the key for a short statement. A short statement is the simulator's own notation, such as `read x`, and
    /// always operates on the first table.
    pub(super) fn short(value: Value) -> Self {
        Self::new(IndexId::FIRST, [value])
    }

    /// Returns a copy of the key with `values` appended.
    pub(super) fn extended(&self, values: &[Value]) -> Self {
        Self::new(self.index, self.values.iter().chain(values).cloned())
    }

    /// Returns the position after all keys that begin with this one.
    pub(super) fn after(&self) -> Self {
        self.extended(&[Value::Greatest])
    }

    /// Returns the prefix with the first `length` values.
    pub(super) fn prefix(&self, length: usize) -> Self {
        Self::new(self.index, self.values.iter().take(length).cloned())
    }

    /// Returns whether this is the position after an index's last key.
    pub(super) fn is_end(&self) -> bool {
        matches!(self.values[..], [Value::Greatest])
    }

    /// Returns the key's value if it consists of a single integer.
    pub(super) fn integer(&self) -> Option<i64> {
        if let [only] = &self.values[..] { only.integer() } else { None }
    }

    /// Converts the key to a [`Fact`], the small value that a note or a `trace!` can carry. An integer key becomes a
    /// number. Any other key is cut to eight characters, and each non-ASCII character is replaced by `?`.
    pub(super) fn fact(&self) -> Fact {
        let mut name = [0; 8];
        for (byte, character) in name.iter_mut().zip(self.to_string().chars()) {
            *byte = if character.is_ascii() { character as u8 } else { b'?' };
        }
        self.integer().map_or(Fact::Name(name), Fact::Number)
    }
}

/// For a key of the kind that `Key::short` creates, only the value is hashed, without the index. This keeps the
/// digests of runs the same as in earlier releases.
impl Hash for Key {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match &self.values[..] {
            [only] if self.index == IndexId::FIRST => only.hash(state),
            values => (self.index, values).hash(state),
        }
    }
}

impl fmt::Display for Key {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The empty prefix comes before all keys.
        if self.values.is_empty() {
            return formatter.write_str("−∞");
        }
        let values: Vec<String> = self.values.iter().map(Value::to_string).collect();
        formatter.write_str(&values.join(","))
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

/// A range of an index's keys, which includes `start` and excludes `end`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Range {
    pub(super) start: Key,
    pub(super) end: Key,
}

impl Range {
    pub(super) fn all(index: IndexId) -> Self {
        Self::with_prefix(Key::new(index, []))
    }

    pub(super) fn with_prefix(prefix: Key) -> Self {
        Self { end: prefix.after(), start: prefix }
    }

    /// Creates a range that includes both keys.
    pub(super) fn between(low: Key, high: &Key) -> Self {
        Self { start: low, end: high.after() }
    }

    pub(super) fn contains(&self, key: &Key) -> bool {
        self.start <= *key && *key < self.end
    }

    pub(super) fn is_all(&self) -> bool {
        self.start.values.is_empty() && self.end.is_end()
    }

    /// Returns the range's inclusive upper bound, or `None` if the bound is exclusive or missing.
    pub(super) fn last(&self) -> Option<Key> {
        // An inclusive bound is stored as the key followed by `Greatest`.
        match &self.end.values[..] {
            [bound @ .., Value::Greatest] if !bound.is_empty() => Some(self.end.prefix(bound.len())),
            _ => None,
        }
    }

    /// If the range is an equality search, returns the key or prefix that is searched for. The range then consists of
    /// exactly the keys that begin with this prefix.
    pub(super) fn point(&self) -> Option<&Key> {
        if self.last()? == self.start { Some(&self.start) } else { None }
    }
}

/// Returns the keys that are in any of the ranges, as disjoint ranges in order.
pub(super) fn union(ranges: Vec<Range>) -> Vec<Range> {
    let mut merged: Vec<Range> = Vec::new();
    let sorted: Set<Range> = ranges.into_iter().collect();
    for range in sorted {
        match merged.last_mut() {
            Some(last) if range.start <= last.end => last.end = range.end.max(last.end.clone()),
            _ => merged.push(range),
        }
    }
    merged
}

/// Intersects two sorted lists of disjoint ranges.
pub(super) fn intersection(left: &[Range], right: &[Range]) -> Vec<Range> {
    let common = |one: &Range, other: &Range| {
        let start = Ord::max(&one.start, &other.start);
        let end = Ord::min(&one.end, &other.end);
        (start < end).then(|| Range { start: start.clone(), end: end.clone() })
    };
    left.iter().flat_map(|one| right.iter().filter_map(move |other| common(one, other))).collect()
}

/// Returns the parts of `all` that are outside `ranges`, which must be sorted and disjoint.
pub(super) fn complement(ranges: &[Range], all: &Range) -> Vec<Range> {
    // Each gap starts where a range ends, and ends where the next range starts.
    let starts = [&all.start].into_iter().chain(ranges.iter().map(|range| &range.end));
    let ends = ranges.iter().map(|range| &range.start).chain([&all.end]);
    let gaps = starts.zip(ends).filter(|(start, end)| start < end);
    gaps.map(|(start, end)| Range { start: start.clone(), end: end.clone() }).collect()
}

/// Returns whether a key is in one of `ranges`, which must be sorted and disjoint.
pub(super) fn is_in(key: &Key, ranges: &[Range]) -> bool {
    let first_ending_after_key = ranges.partition_point(|range| range.end <= *key);
    ranges.get(first_ending_after_key).is_some_and(|range| range.contains(key))
}

/// Formats a range as `1..5`. An exclusive bound is marked with `<`, as in `1<..5`.
impl fmt::Display for Range {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_all() {
            return formatter.write_str("all");
        }
        if let Some(point) = self.point() {
            return point.fmt(formatter);
        }
        match &self.start.values[..] {
            // An exclusive lower bound is stored as the key followed by `Greatest`.
            [bound @ .., Value::Greatest] => write!(formatter, "{}<..", self.start.prefix(bound.len()))?,
            _ => write!(formatter, "{}..", self.start)?,
        }
        match self.last() {
            Some(last) => last.fmt(formatter),
            None if self.end.is_end() => self.end.fmt(formatter),
            None => write!(formatter, "<{}", self.end),
        }
    }
}
