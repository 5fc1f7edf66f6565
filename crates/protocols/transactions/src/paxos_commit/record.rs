//! Log records and stable storage.

use super::ballot::{Ballot, Votes};
use super::message::TxnHeader;
use crate::atomic_commit::site::LogRecord;
use crate::atomic_commit::{TxnId, TxnOutcome, log};
use consistory_protocol_api::blocks::kv::Key;
use std::rc::Rc;

/// A log record of an RM, an acceptor or a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Record {
    /// An RM is prepared.
    Prepared {
        head: Rc<TxnHeader>,
        /// The keys that the transaction wrote at this node, with their new values.
        changes: Vec<(Key, i64)>,
    },
    /// An RM has learned the decision, or has aborted before it was prepared.
    Learned { txn: TxnId, outcome: TxnOutcome },
    /// An acceptor has accepted, in one ballot and in one or more instances.
    Accepted {
        head: Rc<TxnHeader>,
        ballot: Ballot,
        /// The accepted value in each instance.
        votes: Votes,
    },
    /// An acceptor has promised a ballot, in every instance of a transaction.
    Promised { head: Rc<TxnHeader>, ballot: Ballot },
    /// A leader has learned enough chosen values to determine the outcome.
    Decided { txn: TxnId, outcome: TxnOutcome },
}

impl Record {
    /// Returns the transaction's header if this is an RM's prepared record.
    pub(crate) fn prepared(&self) -> Option<&Rc<TxnHeader>> {
        match self {
            Self::Prepared { head, .. } => Some(head),
            Self::Learned { .. } | Self::Accepted { .. } | Self::Promised { .. } | Self::Decided { .. } => None,
        }
    }
}

impl LogRecord for Record {
    fn txn(&self) -> TxnId {
        match self {
            Self::Prepared { head, .. } | Self::Accepted { head, .. } | Self::Promised { head, .. } => head.txn,
            Self::Learned { txn, .. } | Self::Decided { txn, .. } => *txn,
        }
    }

    fn outcome(&self) -> Option<TxnOutcome> {
        match self {
            Self::Learned { outcome, .. } | Self::Decided { outcome, .. } => Some(*outcome),
            Self::Prepared { .. } | Self::Accepted { .. } | Self::Promised { .. } => None,
        }
    }

    fn ended(txn: TxnId, outcome: TxnOutcome) -> Self {
        Self::Learned { txn, outcome }
    }
}

/// The state that survives a crash.
pub(crate) type Durable = log::Durable<Record>;
