//! Versions of a key and how replicas merge: three schemes that track causality, and last-writer-wins.

use super::Versioning;
use consistory_kernel::{Map, ProcessId, Time};
use consistory_protocol_api::blocks::applied_log::digest_of;
use core::cmp::Reverse;
use std::rc::Rc;

/// The owner of a version vector entry: a client or a server.
///
/// A server that has lost its disk has lost its counters too, so it continues as a new actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Actor {
    pub process: ProcessId,
    /// The server's epoch, which is 0 until it loses its disk. Always 0 for a client.
    pub life: u32,
}

/// The unique id of a write: an actor and a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Dot {
    /// The actor that numbered the write.
    pub actor: Actor,
    /// The actor's counter, from 1.
    pub number: u32,
}

/// A causal context: a version vector that covers each actor's writes up to a counter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Context(Map<Actor, u32>);

/// The entry that marks the context of a deletion request. No process has its id, and a counter of 0 covers no write.
pub(super) const DELETION: Actor = Actor { process: ProcessId(u16::MAX), life: u32::MAX };
/// Likewise marks a write whose response holds the siblings.
pub(super) const RETURNING: Actor = Actor { life: u32::MAX - 1, ..DELETION };

impl Context {
    /// Returns whether the context covers a write.
    pub(crate) fn knows(&self, dot: Dot) -> bool {
        self.last(dot.actor) >= dot.number
    }

    /// Returns an actor's counter, or 0 if it has no entry.
    pub(crate) fn last(&self, actor: Actor) -> u32 {
        self.0.get(&actor).copied().unwrap_or(0)
    }

    /// Returns whether this context covers everything that `other` covers.
    pub(crate) fn includes(&self, other: &Self) -> bool {
        other.0.iter().all(|(actor, number)| self.last(*actor) >= *number)
    }

    /// Adds a write and its actor's earlier writes.
    pub(crate) fn add(&mut self, dot: Dot) {
        let last = self.0.entry(dot.actor).or_insert(0);
        *last = dot.number.max(*last);
    }

    /// Merges another context by taking the pointwise maximum.
    pub(crate) fn join(&mut self, other: &Self) {
        for (actor, number) in &other.0 {
            self.add(Dot { actor: *actor, number: *number });
        }
    }

    /// Returns each actor with its counter.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Actor, u32)> {
        self.0.iter().map(|(actor, number)| (*actor, *number))
    }

    pub(super) fn has_mark(&self, mark: Actor) -> bool {
        self.0.contains_key(&mark)
    }

    pub(super) fn marked(mut self, mark: Actor) -> Self {
        self.0.insert(mark, 0);
        self
    }

    /// Returns this context without the marks of a request.
    pub(super) fn unmarked(mut self) -> Self {
        self.0.retain(|actor, _| actor.process != DELETION.process);
        self
    }
}

/// A value or a tombstone, with the timestamp and id of its write.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Version {
    /// The timestamp, from the coordinator's clock.
    pub at: Time,
    /// The id of the write.
    pub dot: Dot,
    /// Read it with [`Version::value()`]: in a tombstone, it is a hash of the timestamp and id.
    pub value: i64,
}

impl Version {
    /// Creates the version of a write, or a tombstone if there is no value.
    ///
    /// The released fields leave no room for a flag, and clients may write any number. A tombstone's value is therefore
    /// a hash of its own timestamp and id. A write of exactly that number takes the next timestamp.
    pub(super) fn new(mut at: Time, dot: Dot, value: Option<i64>) -> Self {
        while value == Some(tombstone_value(at, dot)) {
            at += 1;
        }
        Self { at, dot, value: value.unwrap_or_else(|| tombstone_value(at, dot)) }
    }

    /// Returns the written value, or `None` for a tombstone.
    pub(crate) fn value(&self) -> Option<i64> {
        (self.value != tombstone_value(self.at, self.dot)).then_some(self.value)
    }

    /// Returns whether the write is a deletion.
    pub(crate) fn is_tombstone(&self) -> bool {
        self.value().is_none()
    }
}

fn tombstone_value(at: Time, dot: Dot) -> i64 {
    digest_of(&(at, dot)).cast_signed()
}

/// A version that is about to be written, with its writer's context.
#[derive(Clone, Debug)]
pub(crate) struct NewVersion {
    pub version: Version,
    /// The writes that the writer had seen.
    pub context: Context,
}

/// A replica's state for one key: its siblings (concurrent versions) and their combined context.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct VersionSet {
    /// Every write that this replica has received, or that a received write superseded.
    pub seen: Context,
    /// The siblings, each with its writer's context, in timestamp order.
    pub versions: Vec<(Version, Rc<Context>)>,
}

impl VersionSet {
    /// Returns the version with the latest timestamp.
    pub(crate) fn newest(&self) -> Option<&Version> {
        self.versions.last().map(|(version, _)| version)
    }

    /// Iterates over the versions that are not tombstones, in timestamp order.
    pub(super) fn live(&self) -> impl DoubleEndedIterator<Item = &Version> {
        self.versions.iter().map(|(version, _)| version).filter(|version| !version.is_tombstone())
    }

    /// Returns whether there are tombstones and nothing else.
    pub(super) fn is_deleted(&self) -> bool {
        !self.versions.is_empty() && self.live().next().is_none()
    }

    /// Returns a version that should have been superseded, because a sibling's writer had seen it.
    pub(crate) fn false_sibling(&self) -> Option<&Version> {
        let was_seen = |dot: Dot| self.versions.iter().any(|(other, context)| other.dot != dot && context.knows(dot));
        self.versions.iter().map(|(version, _)| version).find(|version| was_seen(version.dot))
    }

    fn with(mut self, new: NewVersion) -> Self {
        self.seen.join(&new.context);
        self.seen.add(new.version.dot);
        self.versions.push((new.version, Rc::new(new.context)));
        self.versions.sort_unstable_by(|(one, _), (other, _)| one.cmp(other));
        self
    }

    /// Returns the union of both sets, without duplicates, restricted to the dots for which `keep` is true.
    fn union(&self, other: &Self, keep: impl Fn(Dot) -> bool) -> Self {
        let mut versions: Vec<_> = self.versions.iter().chain(&other.versions).cloned().collect();
        // A write that was retried at a second node has two timestamps. Keep the later one.
        versions.sort_unstable_by_key(|(version, _)| Reverse((version.dot, version.at)));
        versions.dedup_by(|(one, _), (other, _)| one.dot == other.dot);
        versions.retain(|(version, _)| keep(version.dot));
        versions.sort_unstable_by(|(one, _), (other, _)| one.cmp(other));
        let mut seen = self.seen.clone();
        seen.join(&other.seen);
        Self { seen, versions }
    }

    /// Returns whether the version with this dot is present.
    pub(super) fn has(&self, dot: Dot) -> bool {
        self.time_of(dot).is_some()
    }

    /// Returns the timestamp of a version, if it is still present.
    fn time_of(&self, dot: Dot) -> Option<Time> {
        self.versions.iter().find(|(version, _)| version.dot == dot).map(|(version, _)| version.at)
    }
}

impl Versioning {
    /// Returns whether clients assign the dots of their writes, rather than coordinators.
    pub(crate) fn are_numbered_by_clients(self) -> bool {
        matches!(self, Self::LastWriterWins | Self::Client)
    }

    /// Returns the version set that results from applying a write.
    pub(crate) fn write(self, version_set: &VersionSet, new: NewVersion) -> VersionSet {
        match self {
            Self::LastWriterWins | Self::Client => VersionSet::default().with(new),
            // Siblings share one vector, so unless the context covers all of it, no sibling is known to be superseded.
            Self::Server if new.context.includes(&version_set.seen) => VersionSet::default().with(new),
            Self::Server => version_set.clone().with(new),
            Self::Dotted => {
                let mut left = version_set.clone();
                left.versions.retain(|(version, _)| !new.context.knows(version.dot));
                left.with(new)
            }
        }
    }

    /// Merges the version sets of two replicas.
    pub(crate) fn merge(self, mine: &VersionSet, theirs: &VersionSet) -> VersionSet {
        match self {
            Self::LastWriterWins => if theirs.newest() > mine.newest() { theirs } else { mine }.clone(),
            Self::Server => match (mine.seen.includes(&theirs.seen), theirs.seen.includes(&mine.seen)) {
                (true, false) => mine.clone(),
                (false, true) => theirs.clone(),
                (true, true) | (false, false) => mine.union(theirs, |_| true),
            },
            // A version that one side has seen but no longer has was superseded there.
            Self::Client | Self::Dotted => mine.union(theirs, |dot| {
                (mine.has(dot) || !mine.seen.knows(dot)) && (theirs.has(dot) || !theirs.seen.knows(dot))
            }),
        }
    }

    /// Returns whether `mine` reflects every write that `theirs` reflects.
    pub(crate) fn knows(self, mine: &VersionSet, theirs: &VersionSet) -> bool {
        match self {
            Self::LastWriterWins => mine.newest() >= theirs.newest(),
            Self::Client | Self::Server | Self::Dotted => mine.seen.includes(&theirs.seen),
        }
    }

    /// Returns whether `mine` contains or supersedes everything in `theirs`, so that a merge would change nothing.
    pub(crate) fn covers(self, mine: &VersionSet, theirs: &VersionSet) -> bool {
        let has_more = match self {
            Self::LastWriterWins => true,
            // Siblings that share a vector are added and removed together.
            Self::Server => {
                let has_all = || theirs.versions.iter().all(|(version, _)| mine.has(version.dot));
                !theirs.seen.includes(&mine.seen) || has_all()
            }
            Self::Client | Self::Dotted => {
                let is_new = |dot: Dot| theirs.has(dot) || !theirs.seen.knows(dot);
                let is_older = |version: &Version| mine.time_of(version.dot).is_none_or(|at| at >= version.at);
                mine.versions.iter().all(|(version, _)| is_new(version.dot))
                    && theirs.versions.iter().all(|(version, _)| is_older(version))
            }
        };
        has_more && self.knows(mine, theirs)
    }
}
