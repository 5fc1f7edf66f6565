//! Versions of a key, and what becomes of two copies: three ways of knowing which write had seen which, and one that asks the clock.

use super::Versions;
use consistory_kernel::{Map, ProcessId, Time};
use core::cmp::Reverse;
use std::rc::Rc;

/// Who numbers writes: a client, a node that keeps the key, or a node that only passes a write on. That one has no copy to go
/// on from, so that each such write has a life of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Actor {
    /// The process.
    pub process: ProcessId,
    /// 0 where it goes on from its copy, else the number of the write that it passes on.
    pub life: u32,
}

/// One write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot {
    /// Who has numbered it.
    pub actor: Actor,
    /// Its number there, from 1.
    pub number: u32,
}

/// What somebody has seen of a key: all writes of each actor up to that number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Context(Map<Actor, u32>);

impl Context {
    /// Whether a write is among them.
    pub fn knows(&self, dot: Dot) -> bool {
        self.last(dot.actor) >= dot.number
    }

    /// The last write of an actor; 0 for none.
    pub fn last(&self, actor: Actor) -> u32 {
        self.0.get(&actor).copied().unwrap_or(0)
    }

    /// Whether everything that the other has seen is among them.
    pub fn includes(&self, other: &Self) -> bool {
        other.0.iter().all(|(actor, number)| self.last(*actor) >= *number)
    }

    /// Adds a write, and all before it.
    pub fn add(&mut self, dot: Dot) {
        let last = self.0.entry(dot.actor).or_insert(0);
        *last = dot.number.max(*last);
    }

    /// Adds what somebody else has seen.
    pub fn join(&mut self, other: &Self) {
        for (actor, number) in &other.0 {
            self.add(Dot { actor: *actor, number: *number });
        }
    }

    /// Of each actor, the last write.
    pub fn iter(&self) -> impl Iterator<Item = (Actor, u32)> {
        self.0.iter().map(|(actor, number)| (*actor, *number))
    }
}

/// A value with what is known of its write.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// When it was written, by the clock of the node that coordinated that.
    pub at: Time,
    /// Which write it was.
    pub dot: Dot,
    /// The value.
    pub value: i64,
}

/// A value that is about to be written, with what its writer had seen before.
#[derive(Clone, Debug)]
pub struct New {
    /// The version.
    pub version: Version,
    /// What the writer had seen.
    pub context: Context,
}

/// What a node keeps of a key: values that stand side by side, because nobody who wrote one had seen the others, and what
/// was seen in all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Kept {
    /// Every write that has come here, or was replaced by one that has.
    pub seen: Context,
    /// The values, each with what its writer had seen, in the order of their times.
    pub versions: Vec<(Version, Rc<Context>)>,
}

impl Kept {
    /// The value that was written last, by the clocks.
    pub fn newest(&self) -> Option<&Version> {
        self.versions.last().map(|(version, _)| version)
    }

    /// A value of which the writer of another one had seen that it was there: it should have gone.
    pub fn false_sibling(&self) -> Option<&Version> {
        let was_seen = |dot: Dot| self.versions.iter().any(|(other, context)| other.dot != dot && context.knows(dot));
        self.versions.iter().map(|(version, _)| version).find(|version| was_seen(version.dot))
    }

    fn with(mut self, new: New) -> Self {
        self.seen.join(&new.context);
        self.seen.add(new.version.dot);
        self.versions.push((new.version, Rc::new(new.context)));
        self.versions.sort_unstable_by(|(one, _), (other, _)| one.cmp(other));
        self
    }

    /// The values of both, each once, of which `stays` is so.
    fn joined(&self, other: &Self, stays: impl Fn(Dot) -> bool) -> Self {
        let mut versions: Vec<_> = self.versions.iter().chain(&other.versions).cloned().collect();
        // A client that has asked two nodes has its write twice, with two times: the later one counts.
        versions.sort_unstable_by_key(|(version, _)| Reverse((version.dot, version.at)));
        versions.dedup_by(|(one, _), (other, _)| one.dot == other.dot);
        versions.retain(|(version, _)| stays(version.dot));
        versions.sort_unstable_by(|(one, _), (other, _)| one.cmp(other));
        let mut seen = self.seen.clone();
        seen.join(&other.seen);
        Self { seen, versions }
    }

    fn has(&self, dot: Dot) -> bool {
        self.time_of(dot).is_some()
    }

    /// When a value was written that is still there.
    fn time_of(&self, dot: Dot) -> Option<Time> {
        self.versions.iter().find(|(version, _)| version.dot == dot).map(|(version, _)| version.at)
    }
}

impl Versions {
    /// Whether clients number their writes, rather than the nodes that coordinate them.
    pub fn are_numbered_by_clients(self) -> bool {
        matches!(self, Self::LastWriterWins | Self::Client)
    }

    /// What a copy becomes with a new value.
    pub fn write(self, kept: &Kept, new: New) -> Kept {
        match self {
            Self::LastWriterWins | Self::Client => Kept::default().with(new),
            // All values share one vector: unless the writer had seen all of it, nobody can tell which value it had not.
            Self::Server if new.context.includes(&kept.seen) => Kept::default().with(new),
            Self::Server => kept.clone().with(new),
            Self::Dotted => {
                let mut left = kept.clone();
                left.versions.retain(|(version, _)| !new.context.knows(version.dot));
                left.with(new)
            }
        }
    }

    /// What two copies become when they meet.
    pub fn merge(self, mine: &Kept, theirs: &Kept) -> Kept {
        match self {
            Self::LastWriterWins => if theirs.newest() > mine.newest() { theirs } else { mine }.clone(),
            Self::Server => match (mine.seen.includes(&theirs.seen), theirs.seen.includes(&mine.seen)) {
                (true, false) => mine.clone(),
                (false, true) => theirs.clone(),
                (true, true) | (false, false) => mine.joined(theirs, |_| true),
            },
            // What one has seen and has no more was replaced there.
            Self::Client | Self::Dotted => mine.joined(theirs, |dot| {
                (mine.has(dot) || !mine.seen.knows(dot)) && (theirs.has(dot) || !theirs.seen.knows(dot))
            }),
        }
    }

    /// Whether whoever has a copy knows of every write that another one stems from.
    pub fn knows(self, mine: &Kept, theirs: &Kept) -> bool {
        match self {
            Self::LastWriterWins => mine.newest() >= theirs.newest(),
            Self::Client | Self::Server | Self::Dotted => mine.seen.includes(&theirs.seen),
        }
    }

    /// Whether a copy has all that another one has, or something newer in its place.
    pub fn covers(self, mine: &Kept, theirs: &Kept) -> bool {
        let has_more = match self {
            Self::LastWriterWins => true,
            // Values that share a vector come and go together.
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
