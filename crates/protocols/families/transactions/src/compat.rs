//! Paths and methods of earlier releases, which `consistory-protocols` re-exports. Each is an alias of a
//! current item, which new code should use instead.

pub mod transaction {
    pub use crate::atomic_commit::*;
    pub mod costs {
        pub use crate::atomic_commit::costs::{CostTracker as Ledger, *};
    }
    pub mod execution {
        pub use crate::atomic_commit::execution::{RecentTxns as Past, *};
    }
    pub mod judge {
        pub use crate::atomic_commit::checker::{
            CheckedNode as Judged, Checker as Judge, MonitorEvent as Happened, TxnStatus as Standing, *,
        };
    }
    pub mod site {
        pub use crate::atomic_commit::site::{
            CommitProtocol as Commit, ExecutionConfig as Terms, ExecutionMessage as Errand, LogRecord as Logged,
            UndecidedTxn as Undecided, *,
        };
    }
    pub mod spec {
        pub use crate::atomic_commit::spec::{nodes_satisfy as some, *};
        // This table of texts is now empty. Only its name is kept.
        pub const ANSWERS: consistory_protocol_api::Words = consistory_protocol_api::compat::NO_WORDS;
    }
    pub mod view {
        pub use crate::atomic_commit::view::{
            CommitView as Shown, OUTBOX_TIMER_KEY as NEXT, RecordStyle as Look, RoleStyle as Role,
            cost_fields as costs, decision_label as learned, displayed_costs as spent, idle_tone as tone_at_rest,
            txn_state_field as of_txn, wait_fields as waits, *,
        };
    }
    pub mod why {
        pub use crate::atomic_commit::why::{
            explain_all_unvoted as all_works, explain_down as is_down, explain_entry as entry,
            explain_executing as executes, explain_node as of_node, explain_operation as of_operation,
            explain_unvoted as works, timer_text as at, txn_text as of_txn, *,
        };
    }
    pub mod work {
        pub use crate::atomic_commit::work::{abort_execution as withdraw, arm_timeout as wait_for, *};
    }
    #[doc(hidden)]
    impl execution::Execution {
        pub fn on_answer(&mut self, from: consistory_kernel::ProcessId, life: u32, reads: Vec<Option<i64>>) -> bool {
            self.on_response(from, life, reads)
        }
    }
    #[doc(hidden)]
    impl op::Reply {
        pub fn of(outcome: Outcome, reads: Vec<Option<i64>>) -> Self {
            Self::from_outcome(outcome, reads)
        }
    }
    #[doc(hidden)]
    impl<M> outbox::Outbox<M> {
        pub fn put(&mut self, to: consistory_kernel::ProcessId, message: M) -> bool {
            self.push(to, message)
        }
        pub fn take(&mut self) -> Option<(consistory_kernel::ProcessId, M)> {
            self.pop()
        }
    }
    #[doc(hidden)]
    impl site::ExecutionConfig {
        pub fn patience(&self, wait: site::Wait) -> consistory_kernel::Time {
            self.timeout(wait)
        }
    }
    #[doc(hidden)]
    impl why::Rules {
        pub const fn of(source: &'static str) -> Self {
            Self::with_source(source)
        }
    }
}

pub mod two_phase_commit {
    pub use crate::two_phase_commit::*;
    pub mod node {
        pub use crate::two_phase_commit::node::{CoordinatorTxn as Coordination, ParticipantTxn as Joined, *};
    }
}

pub mod three_phase_commit {
    pub use crate::three_phase_commit::*;
    pub mod node {
        pub use crate::three_phase_commit::node::{CoordinatorState as Lead, SiteTxn as Part, *};
    }
    #[doc(hidden)]
    impl Config {
        pub fn suits(&self, nodes: u16, latency: &consistory_kernel::Latency) -> bool {
            self.tolerates_latency(nodes, latency)
        }
    }
}

pub mod paxos_commit {
    pub use crate::paxos_commit::*;
    pub mod acceptor {
        pub use crate::paxos_commit::acceptor::{AcceptorEvent as Deed, AcceptorState as Acceptance, *};
    }
    pub mod leader {
        pub use crate::paxos_commit::leader::{LeaderState as Lead, *};
    }
    pub mod message {
        pub use crate::paxos_commit::message::{TxnHeader as Head, *};
    }
    pub mod node {
        pub use crate::paxos_commit::node::{ParticipantTxn as Joined, *};
    }
    #[doc(hidden)]
    impl roles::Roles {
        pub fn used(self) -> impl Iterator<Item = consistory_kernel::ProcessId> + Clone {
            self.active_acceptors()
        }
    }
}
