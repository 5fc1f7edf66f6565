//! Ballots, the values proposed in them, and the rules for proposing and choosing.

use crate::atomic_commit::{Member, TxnOutcome};
use consistory_kernel::{Map, ProcessId};
use consistory_scene::Tone;

/// A ballot number, ordered by round and then by leader.
///
/// Ballot 0 belongs to the RMs, each in its own instance. A ballot includes the leader's incarnation, so a leader does
/// not need to log which ballots it has used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Ballot {
    /// The round, from 1; 0 for the RMs.
    pub round: u32,
    /// The leader that owns the ballot.
    pub leader: ProcessId,
    /// The leader's incarnation (boot count).
    pub life: u32,
}

impl Ballot {
    /// The ballot of the RMs.
    pub(crate) const ZERO: Self = Self { round: 0, leader: ProcessId(0), life: 0 };

    /// Returns the tone in which the ballot's messages and records are drawn.
    pub(crate) fn tone(self) -> Tone {
        Tone::epoch(u64::from(self.round))
    }
}

/// A value that an instance can choose.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Value {
    /// The RM is prepared.
    Prepared,
    /// The RM has aborted, or is treated as aborted.
    Aborted,
}

impl Value {
    /// Returns the translation key of its name.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Prepared => "paxos-commit.value.prepared",
            Self::Aborted => "paxos-commit.value.aborted",
        }
    }
}

/// The values proposed or accepted in one ballot, keyed by instance (that is, by RM).
pub(crate) type Votes = Map<ProcessId, Value>;

/// An acceptor's last accepted ballot and value, keyed by instance.
pub(crate) type Accepted = Map<ProcessId, (Ballot, Value)>;

/// Returns the number of instances whose value is `wanted`.
pub(crate) fn count_of(votes: &Votes, wanted: Value) -> usize {
    votes.values().filter(|value| **value == wanted).count()
}

/// Returns the outcome implied by the acceptors' phase 2b messages for one ballot: commit if every instance has a
/// quorum for prepared, abort if any has a quorum for aborted.
pub(crate) fn chosen(members: &[Member], accepted_by: &Map<ProcessId, Votes>, quorum: u16) -> Option<TxnOutcome> {
    let has_quorum = |member: &Member, wanted: Value| {
        let agreeing = accepted_by.values().filter(|votes| votes.get(&member.id) == Some(&wanted)).count();
        agreeing >= usize::from(quorum)
    };
    if members.iter().any(|member| has_quorum(member, Value::Aborted)) {
        Some(TxnOutcome::Abort)
    } else if members.iter().all(|member| has_quorum(member, Value::Prepared)) {
        Some(TxnOutcome::Commit)
    } else {
        None
    }
}

/// Returns the values that a leader proposes after a majority has promised. In each instance this is the value of the
/// highest ballot reported, or `free` if none is reported.
pub(crate) fn proposal<'a>(
    members: &[Member],
    reports: &(impl Iterator<Item = &'a Accepted> + Clone),
    free: Value,
) -> Votes {
    let value_of = |member: &Member| {
        let reported = reports.clone().filter_map(|accepted| accepted.get(&member.id));
        let highest = reported.max_by_key(|(ballot, _)| *ballot);
        (member.id, highest.map_or(free, |(_, value)| *value))
    };
    members.iter().map(value_of).collect()
}
