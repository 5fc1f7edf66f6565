//! The assignment of proposers, acceptors and learners to nodes, and the quorum sizes.

use super::{Config, Placement};
use consistory_kernel::ProcessId;
use consistory_protocol_api::{Group, Names};

/// The roles of all nodes. Either every node has all three, or proposers have the lowest ids, followed by acceptors and
/// then learners.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Roles {
    nodes: u16,
    /// Number of dedicated proposers; 0 if every node has all roles.
    proposers: u16,
    /// Number of dedicated learners; 0 if every node has all roles.
    learners: u16,
}

impl Roles {
    /// Assigns the roles. They are separated only with at least three nodes, and each role then gets at least one node:
    /// first the proposer count and then the learner count is clamped to leave room.
    pub(crate) fn new(nodes: u16, config: &Config) -> Self {
        if config.placement == Placement::Together || nodes < 3 {
            return Self { nodes, proposers: 0, learners: 0 };
        }
        let wanted = |count: u32| u16::try_from(count).unwrap_or(u16::MAX);
        let proposers = wanted(config.proposers).clamp(1, nodes - 2);
        let learners = wanted(config.learners).clamp(1, nodes - 1 - proposers);
        Self { nodes, proposers, learners }
    }

    /// Returns whether every node has all roles.
    pub(crate) fn are_colocated(self) -> bool {
        self.proposers == 0
    }

    /// Returns the node names: `n1`, …, or `p1`, …, `a1`, …, `l1`, ….
    pub(crate) fn names(self) -> Names {
        if self.are_colocated() {
            return Names::plain(self.nodes);
        }
        Names::from_groups(&[
            Group::numbered("p", self.proposers),
            Group::numbered("a", self.acceptor_count()),
            Group::numbered("l", self.learners),
        ])
    }

    pub(crate) fn proposers(self) -> impl Iterator<Item = ProcessId> + Clone {
        (0..self.proposer_count()).map(ProcessId)
    }

    pub(crate) fn acceptors(self) -> impl Iterator<Item = ProcessId> + Clone {
        (self.proposers..self.nodes - self.learners).map(ProcessId)
    }

    pub(crate) fn learners(self) -> impl Iterator<Item = ProcessId> + Clone {
        (self.distinguished_learner().0..self.nodes).map(ProcessId)
    }

    /// Returns the nodes that must learn the chosen value: the learners, and the proposers, which respond to clients.
    pub(crate) fn informed(self) -> impl Iterator<Item = ProcessId> + Clone {
        (0..self.nodes).map(ProcessId).filter(move |id| self.is_informed(*id))
    }

    pub(crate) fn is_proposer(self, id: ProcessId) -> bool {
        self.are_colocated() || id.0 < self.proposers
    }

    pub(crate) fn is_acceptor(self, id: ProcessId) -> bool {
        (self.proposers..self.nodes - self.learners).contains(&id.0)
    }

    /// Returns whether a node must learn the chosen value.
    pub(crate) fn is_informed(self, id: ProcessId) -> bool {
        self.are_colocated() || !self.is_acceptor(id)
    }

    /// Returns the learner that notifies the others ("Paxos Made Simple", §2.3).
    pub(crate) fn distinguished_learner(self) -> ProcessId {
        ProcessId(if self.are_colocated() { 0 } else { self.nodes - self.learners })
    }

    /// Returns the proposer to which a client is redirected. Clients are spread across the proposers.
    pub(crate) fn proposer_of(self, client: ProcessId) -> ProcessId {
        self.nth_proposer(client.0.saturating_sub(self.nodes).into())
    }

    /// Returns the proposer with index `turn`, modulo the number of proposers.
    pub(crate) fn nth_proposer(self, turn: u32) -> ProcessId {
        ProcessId(u16::try_from(turn % u32::from(self.proposer_count()).max(1)).unwrap_or(0))
    }

    fn proposer_count(self) -> u16 {
        if self.are_colocated() { self.nodes } else { self.proposers }
    }
    pub(crate) fn acceptor_count(self) -> u16 {
        self.nodes - self.proposers - self.learners
    }
}

/// The quorum size of each phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Quorums {
    /// Number of promises that a proposer needs.
    pub phase1: u16,
    /// Number of acceptances in one ballot that choose a value.
    pub phase2: u16,
}

impl Quorums {
    /// Returns the configured quorum sizes, which default to majorities. Any sizes whose sum exceeds the number of
    /// acceptors are safe (Howard, Malkhi, Spiegelman, "Flexible Paxos", 2016, §4).
    pub(crate) fn new(roles: Roles, config: &Config) -> Self {
        let acceptors = roles.acceptor_count();
        let size = |wanted: u32| match u16::try_from(wanted).unwrap_or(u16::MAX) {
            0 => majority(acceptors),
            wanted => wanted.min(acceptors),
        };
        Self { phase1: size(config.phase1_quorum), phase2: size(config.phase2_quorum) }
    }

    /// Returns quorums one acceptor short of a majority, which need not intersect.
    pub(crate) fn too_small(roles: Roles) -> Self {
        let size = (majority(roles.acceptor_count()) - 1).max(1);
        Self { phase1: size, phase2: size }
    }

    /// Returns whether every phase 1 quorum intersects every phase 2 quorum.
    pub(crate) fn intersect(self, roles: Roles) -> bool {
        self.phase1 + self.phase2 > roles.acceptor_count()
    }
}

fn majority(acceptors: u16) -> u16 {
    acceptors / 2 + 1
}
