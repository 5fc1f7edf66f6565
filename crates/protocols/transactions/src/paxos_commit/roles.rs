//! Assigns the roles of transaction manager, RM and acceptor to nodes.

use super::{Cx, MANAGER};
use crate::atomic_commit::placement::Placement;
use consistory_kernel::{ProcessId, choices};
use consistory_protocol_api::{Group, Names};

/// Which roles share a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Layout {
    /// No roles share a node. The order is tm, the RMs, the acceptors.
    Apart,
    /// The manager is also the first acceptor. The order is tm, the RMs, the other acceptors. This acceptor needs no
    /// message to reach the leader, and an RM's `BeginCommit` carries its proposal.
    Leader,
    /// Every node is an RM. The first is also the manager, and the first 2F + 1 are also acceptors.
    Together,
}

choices! { Layout {
    Apart = "apart", "paxos-commit.layout.apart";
    Leader = "leader", "paxos-commit.layout.leader";
    Together = "together", "paxos-commit.layout.together";
} }

/// The roles of all nodes.
///
/// F is reduced if necessary to leave at least one RM. With two nodes the manager and the acceptor share a node; a
/// single node has every role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Roles {
    nodes: u16,
    /// The effective layout, which may differ from the requested one in a small cluster.
    pub layout: Layout,
    /// F, the number of acceptors that may fail.
    pub faults: u16,
}

/// Returns the roles in the running cluster.
pub(super) fn roles(cx: &Cx<'_>) -> Roles {
    cx.config().roles(cx.node_count())
}

impl Roles {
    /// Assigns roles to `nodes` nodes, to tolerate up to `faults` acceptor failures.
    pub(crate) fn new(nodes: u16, layout: Layout, faults: u32) -> Self {
        let layout = match (nodes, layout) {
            (0 | 1, _) => Layout::Together,
            (2, Layout::Apart) => Layout::Leader,
            (_, layout) => layout,
        };
        let faults_max = match layout {
            Layout::Apart => nodes.saturating_sub(3) / 2,
            Layout::Leader => nodes.saturating_sub(2) / 2,
            Layout::Together => nodes.saturating_sub(1) / 2,
        };
        let faults = u16::try_from(faults).unwrap_or(u16::MAX).min(faults_max);
        Self { nodes, layout, faults }
    }

    /// Returns the number of acceptors, 2F + 1.
    pub(crate) fn acceptor_count(self) -> u16 {
        2 * self.faults + 1
    }

    /// Returns F + 1: the size of a majority, and the number of acceptors used in the normal case.
    pub(crate) fn quorum(self) -> u16 {
        self.faults + 1
    }

    pub(crate) fn rm_count(self) -> u16 {
        match self.layout {
            Layout::Apart => self.nodes - 1 - self.acceptor_count(),
            Layout::Leader => self.nodes - self.acceptor_count(),
            Layout::Together => self.nodes,
        }
    }

    /// Returns the assignment of keys to RMs.
    pub(crate) fn placement(self) -> Placement {
        match self.layout {
            Layout::Apart | Layout::Leader => Placement::new(ProcessId(1), self.rm_count()),
            Layout::Together => Placement::new(MANAGER, self.rm_count()),
        }
    }

    pub(crate) fn acceptors(self) -> impl Iterator<Item = ProcessId> + Clone {
        (0..self.acceptor_count()).map(move |index| self.acceptor(index))
    }

    /// Returns the first F + 1 acceptors, to which RMs propose in ballot 0. The others are needed only after a failure.
    pub(crate) fn active_acceptors(self) -> impl Iterator<Item = ProcessId> + Clone {
        (0..self.quorum()).map(move |index| self.acceptor(index))
    }

    pub(crate) fn is_acceptor(self, id: ProcessId) -> bool {
        self.acceptors().any(|acceptor| acceptor == id)
    }

    /// Returns the candidate leaders in the order in which they are tried: the manager, then the acceptors.
    pub(crate) fn candidates(self) -> Vec<ProcessId> {
        let others = self.acceptors().filter(|acceptor| *acceptor != MANAGER);
        core::iter::once(MANAGER).chain(others).collect()
    }

    pub(crate) fn candidate_count(self) -> usize {
        let own = u16::from(self.layout == Layout::Apart);
        usize::from(self.acceptor_count() + own)
    }

    /// Returns whether a node can become leader.
    pub(crate) fn is_candidate(self, id: ProcessId) -> bool {
        id == MANAGER || self.is_acceptor(id)
    }

    /// Returns the node names: `tm`, `rm1`, …, `a1`, … in three rows, or `rm1`, … in one ring. A manager that is also
    /// an acceptor has no second name.
    pub(crate) fn names(self) -> Names {
        let rms = Group::numbered("rm", self.rm_count());
        match self.layout {
            Layout::Apart => {
                Names::from_groups(&[Group::single("tm"), rms, Group::numbered("a", self.acceptor_count())])
            }
            Layout::Leader => {
                Names::from_groups(&[Group::single("tm"), rms, Group::numbered("a", self.acceptor_count() - 1)])
            }
            Layout::Together => Names::from_groups(&[rms]),
        }
    }

    fn acceptor(self, index: u16) -> ProcessId {
        match self.layout {
            Layout::Apart => ProcessId(1 + self.rm_count() + index),
            Layout::Leader if index == 0 => MANAGER,
            Layout::Leader => ProcessId(self.rm_count() + index),
            Layout::Together => ProcessId(index),
        }
    }
}
