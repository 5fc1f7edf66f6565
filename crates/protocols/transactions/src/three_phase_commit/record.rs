//! Log records and stable storage.

use crate::atomic_commit::site::LogRecord;
use crate::atomic_commit::{Member, TxnId, TxnOutcome, log};
use consistory_kernel::{NodeSet, ProcessId};
use consistory_protocol_api::blocks::kv::Key;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Record {
    /// The manager starts to collect votes.
    Start { txn: TxnId, members: Vec<Member> },
    /// A participant votes yes.
    Yes {
        txn: TxnId,
        members: Vec<Member>,
        /// The keys that the transaction wrote at this node, with their new values.
        changes: Vec<(Key, i64)>,
    },
    /// All have voted yes, and this process knows it.
    PreCommit {
        txn: TxnId,
        /// The results of the transaction's reads. Set only at the manager.
        reads: Vec<Option<i64>>,
    },
    /// This process's coordinator and UP set. Logged only when they change.
    View {
        txn: TxnId,
        coordinator: ProcessId,
        /// The processes believed to be operational.
        up: NodeSet,
    },
    /// The decision.
    Decided {
        txn: TxnId,
        outcome: TxnOutcome,
        /// The results of the transaction's reads. Set only at the manager.
        reads: Vec<Option<i64>>,
    },
}

impl LogRecord for Record {
    fn txn(&self) -> TxnId {
        match self {
            Self::Start { txn, .. }
            | Self::Yes { txn, .. }
            | Self::PreCommit { txn, .. }
            | Self::View { txn, .. }
            | Self::Decided { txn, .. } => *txn,
        }
    }

    fn outcome(&self) -> Option<TxnOutcome> {
        match self {
            Self::Decided { outcome, .. } => Some(*outcome),
            Self::Start { .. } | Self::Yes { .. } | Self::PreCommit { .. } | Self::View { .. } => None,
        }
    }

    fn ended(txn: TxnId, outcome: TxnOutcome) -> Self {
        Self::Decided { txn, outcome, reads: Vec::new() }
    }
}

/// The state that survives a crash.
pub(crate) type Durable = log::Durable<Record>;
