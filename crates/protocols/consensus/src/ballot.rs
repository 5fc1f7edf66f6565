//! Ballots, also called proposal numbers, of Paxos and Multi-Paxos.

use consistory_kernel::ProcessId;

/// A ballot: a round and its owner. Ballots are totally ordered, and no two nodes share one, since "different proposers
/// choose their numbers from disjoint sets of numbers" (Paxos Made Simple, §2.5).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Ballot {
    /// The round, from 1. It is compared first.
    pub round: u32,
    /// The node that may propose in it.
    pub proposer: ProcessId,
}

impl Ballot {
    /// The ballot that is lower than every real one: an acceptor's initial promise.
    pub(crate) const NONE: Self = Self { round: 0, proposer: ProcessId(0) };

    /// Returns the ballot's proposer, or `None` for [`Ballot::NONE`].
    pub(crate) fn owner(self) -> Option<ProcessId> {
        (self != Self::NONE).then_some(self.proposer)
    }
}

impl Default for Ballot {
    fn default() -> Self {
        Self::NONE
    }
}
