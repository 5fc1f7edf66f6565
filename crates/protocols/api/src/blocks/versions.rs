//! Versioned values, with conflicts resolved by last-writer-wins or kept as siblings.

use crate::blocks::cards::tone_of;
use crate::blocks::causality::VectorClock;
use crate::blocks::kv::Key;
use crate::blocks::register::Reply;
use crate::spec::ClientOp;
use consistory_kernel::{ProcessId, Time};
use consistory_scene::Cell;

/// A written value with its version.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The key.
    pub key: Key,
    /// The timestamp.
    pub time: u64,
    /// The node that accepted the write. It breaks ties.
    pub writer: ProcessId,
    /// The write's sequence number at that node, from 1.
    pub number: u32,
    /// The value.
    pub value: i64,
    /// The writer's vector clock, including this write. Empty under last-writer-wins.
    pub seen: VectorClock,
}

impl Version {
    /// Returns the writer and the sequence number, which identify the write.
    pub fn dot(&self) -> (ProcessId, u32) {
        (self.writer, self.number)
    }

    /// Returns whether this version supersedes `other`.
    pub fn replaces(&self, other: &Self) -> bool {
        self.key == other.key && if self.seen.total() == 0 { self > other } else { self.seen.is_after(&other.seen) }
    }

    /// Returns the version as a cell in its writer's colour.
    pub fn cell(&self) -> Cell {
        let title = crate::blocks::register::Op::Write(self.key, self.value).label();
        Cell::new(self.value.to_string(), tone_of(self.writer), title)
    }
}

/// A set of versions of which none supersedes another, sorted by key and timestamp.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Versions(pub Vec<Version>);

impl Versions {
    /// Inserts a version and removes those that it supersedes. Returns `false` if it was already present or superseded.
    pub fn insert(&mut self, new: &Version) -> bool {
        if self.covers(new) {
            return false;
        }
        self.0.retain(|old| !new.replaces(old));
        self.0.insert(self.0.partition_point(|old| old < new), new.clone());
        true
    }

    /// Replaces all versions of a key with `new`, even if they are newer.
    pub fn overwrite(&mut self, new: &Version) {
        self.0.retain(|old| old.key != new.key);
        self.insert(new);
    }

    /// Returns whether the set contains this version or one that supersedes it.
    pub fn covers(&self, version: &Version) -> bool {
        self.0.iter().any(|stored| stored == version || stored.replaces(version))
    }

    /// Returns the versions of a key.
    pub fn for_key(&self, key: Key) -> impl Iterator<Item = &Version> {
        self.0.iter().filter(move |version| version.key == key)
    }

    /// Returns the timestamp for a write: `now`, or later if necessary to exceed every version of the key.
    pub fn stamp(&self, key: Key, now: Time) -> u64 {
        self.for_key(key).map(|version| version.time + 1).fold(now, u64::max)
    }

    /// Returns the reply to a read of a key.
    pub fn read(&self, key: Key) -> Reply {
        let values: Vec<i64> = self.for_key(key).map(|version| version.value).collect();
        match values[..] {
            [.., one, other] => Reply::Siblings([one, other], u8::try_from(values.len()).unwrap_or(u8::MAX)),
            _ => Reply::Read(values.first().copied()),
        }
    }

    /// Formats the set as `x=1|2 y=3`.
    pub fn text(&self) -> String {
        if self.0.is_empty() { "∅".to_owned() } else { self.format_keys("=", "|").collect::<Vec<_>>().join(" ") }
    }

    /// Formats each key with its values, for the label of a message: `x = 1 | 2`.
    pub fn assignments(&self) -> impl Iterator<Item = String> {
        self.format_keys(" = ", " | ")
    }

    fn format_keys(&self, equals: &'static str, separator: &'static str) -> impl Iterator<Item = String> {
        self.0.chunk_by(|one, other| one.key == other.key).map(move |versions| {
            let values: Vec<String> = versions.iter().map(|version| version.value.to_string()).collect();
            format!("{}{equals}{}", versions[0].key, values.join(separator))
        })
    }
}
