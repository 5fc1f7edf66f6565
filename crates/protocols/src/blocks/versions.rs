//! Values with versions, and the rule that says which of them stay.

use crate::api::spec::ClientOp;
use crate::blocks::cards::tone_of;
use crate::blocks::causality::VectorClock;
use crate::blocks::kv::Key;
use crate::blocks::register::Reply;
use consistory_kernel::{ProcessId, Time};
use consistory_scene::Cell;

/// A value as it was written.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// Its key.
    pub key: Key,
    /// Its time stamp.
    pub time: u64,
    /// The node that took it; breaks ties.
    pub writer: ProcessId,
    /// Which of that node's writes it is, from 1.
    pub number: u32,
    /// The value.
    pub value: i64,
    /// What its writer knew, itself included; empty where the last writer wins.
    pub seen: VectorClock,
}

impl Version {
    /// Whether it takes the place of another.
    pub fn replaces(&self, other: &Self) -> bool {
        self.key == other.key && if self.seen.total() == 0 { self > other } else { self.seen.is_after(&other.seen) }
    }

    /// In its writer's tone.
    pub fn cell(&self) -> Cell {
        let title = crate::blocks::register::Op::Write(self.key, self.value).label();
        Cell::new(self.value.to_string(), tone_of(self.writer), title)
    }
}

/// Versions of which none replaces another, by key and time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Versions(pub Vec<Version>);

impl Versions {
    /// Takes a version in; whether it stays and is new.
    pub fn keep(&mut self, new: &Version) -> bool {
        if self.covers(new) {
            return false;
        }
        self.0.retain(|old| !new.replaces(old));
        self.0.insert(self.0.partition_point(|old| old < new), new.clone());
        true
    }

    /// Puts a version in the place of all of its key, newer or not.
    pub fn overwrite(&mut self, new: &Version) {
        self.0.retain(|old| old.key != new.key);
        self.keep(new);
    }

    /// Whether it has a version, or one that replaces it.
    pub fn covers(&self, version: &Version) -> bool {
        self.0.iter().any(|kept| kept == version || kept.replaces(version))
    }

    /// Those of a key.
    pub fn of(&self, key: Key) -> impl Iterator<Item = &Version> {
        self.0.iter().filter(move |version| version.key == key)
    }

    /// The time stamp of a write: the clock's, but later than all that it overwrites.
    pub fn stamp(&self, key: Key, now: Time) -> u64 {
        self.of(key).map(|version| version.time + 1).fold(now, u64::max)
    }

    /// What a client is told that reads a key.
    pub fn read(&self, key: Key) -> Reply {
        let values: Vec<i64> = self.of(key).map(|version| version.value).collect();
        match values[..] {
            [.., one, other] => Reply::Siblings([one, other], u8::try_from(values.len()).unwrap_or(u8::MAX)),
            _ => Reply::Read(values.first().copied()),
        }
    }

    /// As `x=1|2 y=3`.
    pub fn text(&self) -> String {
        let of_key = |versions: &[Version]| {
            let values: Vec<String> = versions.iter().map(|version| version.value.to_string()).collect();
            format!("{}={}", versions[0].key, values.join("|"))
        };
        let keys: Vec<String> = self.0.chunk_by(|one, other| one.key == other.key).map(of_key).collect();
        if keys.is_empty() { "∅".to_owned() } else { keys.join(" ") }
    }
}
