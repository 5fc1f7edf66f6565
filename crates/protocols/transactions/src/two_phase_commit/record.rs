//! Log records and stable storage.

use crate::atomic_commit::site::LogRecord;
use crate::atomic_commit::{Member, TxnId, TxnOutcome, log};
use consistory_kernel::ProcessId;
use consistory_protocol_api::blocks::kv::Key;

/// A record of the log, of the coordinator or of a participant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Record {
    /// The coordinator starts to collect votes: start-2PC, or the collecting record of presumed commit.
    Start { txn: TxnId, members: Vec<Member> },
    /// The coordinator has decided.
    Decided {
        txn: TxnId,
        outcome: TxnOutcome,
        /// The participants that need the decision, excluding the coordinator's own node.
        targets: Vec<ProcessId>,
        /// The results of the reads, for the reply to the client.
        reads: Vec<Option<i64>>,
    },
    /// All participants have acknowledged the decision.
    End { txn: TxnId },
    /// A participant votes yes: it is prepared.
    Yes {
        txn: TxnId,
        members: Vec<Member>,
        /// The keys that the transaction wrote at this node, with their new values.
        changes: Vec<(Key, i64)>,
        /// The results of all the transaction's reads, if this participant replies to the client.
        reply: Option<Vec<Option<i64>>>,
    },
    /// A participant has learned the decision, or has aborted before it voted.
    Learned { txn: TxnId, outcome: TxnOutcome },
}

impl LogRecord for Record {
    fn txn(&self) -> TxnId {
        match self {
            Self::Start { txn, .. }
            | Self::Decided { txn, .. }
            | Self::End { txn }
            | Self::Yes { txn, .. }
            | Self::Learned { txn, .. } => *txn,
        }
    }

    fn outcome(&self) -> Option<TxnOutcome> {
        match self {
            Self::Decided { outcome, .. } | Self::Learned { outcome, .. } => Some(*outcome),
            Self::Start { .. } | Self::End { .. } | Self::Yes { .. } => None,
        }
    }

    fn ended(txn: TxnId, outcome: TxnOutcome) -> Self {
        Self::Learned { txn, outcome }
    }
}

/// The state that survives a crash.
pub(crate) type Durable = log::Durable<Record>;
