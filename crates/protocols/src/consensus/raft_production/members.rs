//! Configurations, and their quorums (chapter 4).

use super::Config;
use crate::api::spec::Names;
use consistory_kernel::{NodeSet, ProcessId};
use core::fmt;

/// A configuration: who belongs to the cluster, and as what.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Members {
    /// Who votes; the new voters of a joint configuration.
    pub voters: NodeSet,
    /// The old voters of a joint configuration; otherwise nobody.
    pub outgoing: NodeSet,
    /// Who gets the log without being among `voters`.
    pub learners: NodeSet,
}

impl Members {
    /// The configuration that so many servers start with.
    pub fn first(nodes: u16, config: &Config) -> Self {
        let all_but = |last: u32| -> NodeSet {
            (0..nodes).filter(|id| *id == 0 || u32::from(nodes - id) > last).map(ProcessId).collect()
        };
        let voters = all_but(config.spares + config.learners);
        Self { voters, outgoing: NodeSet::EMPTY, learners: all_but(config.spares) - voters }
    }

    /// Whether it takes two majorities.
    pub fn is_joint(self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Who counts in some majority.
    pub fn voting(self) -> NodeSet {
        self.voters | self.outgoing
    }

    /// Who gets the log.
    pub fn all(self) -> NodeSet {
        self.voting() | self.learners
    }

    /// Whether these are a majority of the voters, and of the outgoing ones if there are any.
    pub fn is_quorum(self, these: NodeSet) -> bool {
        let is_majority = |of: NodeSet| (these & of).count() > of.count() / 2;
        is_majority(self.voters) && (!self.is_joint() || is_majority(self.outgoing))
    }
}

/// As conditions have it: `n1 n2 n3 & n3 n4 n5 + n6` is old voters, new voters and learners.
impl fmt::Display for Members {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_joint() {
            write!(formatter, "{} & ", spelled(self.outgoing))?;
        }
        formatter.write_str(&spelled(self.voters))?;
        if !self.learners.is_empty() {
            write!(formatter, " + {}", spelled(self.learners))?;
        }
        Ok(())
    }
}

/// Servers by their names, as statements have them.
pub(super) fn spelled(these: NodeSet) -> String {
    these.nodes().map(|id| Names::plain(NodeSet::MOST).name(id)).collect::<Vec<_>>().join(" ")
}
