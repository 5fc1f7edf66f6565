//! Paths and methods of earlier releases, which `consistory-protocols` re-exports. New code should not use them.

/// The items that the module `consensus` had in earlier releases. They have moved to `single_value`.
pub(crate) mod consensus_root {
    pub use crate::single_value::*;
    pub use crate::single_value::{DecisionStatus as Standing, PropertyIds as Rules};
    #[doc(hidden)]
    impl Proposal {
        pub fn of_nobody(value: i64) -> Self {
            Self::unattributed(value)
        }
    }
    #[doc(hidden)]
    impl Consensus {
        pub fn has_ended(&self, up: impl Iterator<Item = bool>) -> bool {
            self.has_terminated(up)
        }
    }
}

pub mod raft_production {
    pub use crate::raft_production::storage as disk;
    pub use crate::raft_production::*;
    pub mod message {
        pub use crate::raft_production::message::{AppendArgs as Append, EchoContext as Beat, *};
    }
    pub mod node {
        pub use crate::raft_production::node::{LeaderState as Office, *};
        #[doc(hidden)]
        impl Node {
            pub fn office(&self) -> Option<&LeaderState> {
                self.leader_state()
            }
            pub fn is_trying(&self) -> bool {
                self.is_pre_candidate()
            }
        }
    }
}

pub mod paxos {
    pub use crate::paxos::*;
    pub mod node {
        pub use crate::paxos::node::{MonitorEvent as Did, *};
    }
    #[doc(hidden)]
    impl Config {
        pub fn usual() -> Self {
            Self::standard()
        }
    }
    #[doc(hidden)]
    impl roles::Roles {
        pub fn are_together(self) -> bool {
            self.are_colocated()
        }
        pub fn proposer_by_turn(self, turn: u32) -> consistory_kernel::ProcessId {
            self.nth_proposer(turn)
        }
    }
}

pub mod multi_paxos {
    pub use crate::multi_paxos::{InitialSlot as Given, *};
    pub mod node {
        pub use crate::multi_paxos::node::{LeaderState as Leading, MonitorEvent as Happening, *};
        #[doc(hidden)]
        impl Node {
            pub fn leading(&self) -> Option<&LeaderState> {
                self.leader_state()
            }
            pub fn stands(&self) -> Option<super::ballot::Ballot> {
                self.candidate_ballot()
            }
            pub fn leads(&self) -> Option<super::ballot::Ballot> {
                self.leader_ballot()
            }
        }
    }
    #[doc(hidden)]
    impl Config {
        pub fn usual() -> Self {
            Self::standard()
        }
    }
}
