//! The messages: execution, the two phases, and the termination protocol.

use crate::atomic_commit::op::Action;
use crate::atomic_commit::{Member, TxnId, TxnOutcome, Vote};
use consistory_protocol_api::Message;

/// A message between nodes.
///
/// Sizes on the wire, in bytes: 20 for the frame, 10 per transaction id, 17 per action, 9 per read result, 6 per
/// participant, 4 per number, and 1 per vote or decision.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "two-phase-commit", kinds = MessageKind, bytes = 30)]
pub(crate) enum Message {
    /// Asks a participant to execute its part of a transaction.
    #[message(filled('W', Circle), says = "transaction.says.work", bytes = 30 + 17 * actions.len())]
    Work { txn: TxnId, actions: Vec<Action> },
    /// The response to `Work`.
    #[message(hollow('W', Circle), name = "WorkDone", alias = "Worked", says = "transaction.says.worked")]
    #[message(bytes = 35 + 9 * reads.as_ref().map_or(0, Vec::len), positive = reads.is_some())]
    Worked {
        txn: TxnId,
        /// The participant's incarnation (boot count).
        life: u32,
        /// The values read, or `None` if the participant aborted.
        reads: Option<Vec<Option<i64>>>,
    },
    /// A participant asks the coordinator to commit (Gray and Lamport).
    #[message(filled('B', Square), bytes = 35 + 6 * members.len())]
    BeginCommit {
        txn: TxnId,
        members: Vec<Member>,
        /// The sender's vote, or `None` if it waits for a vote request like the others.
        vote: Option<Vote>,
        /// The coordinator's incarnation, as far as the sender knows.
        life: u32,
    },
    /// The coordinator announces its incarnation, after a restart or in response to an outdated `BeginCommit`.
    #[message(hollow('L', Circle), bytes = 24)]
    Hello {
        /// The coordinator's incarnation (boot count).
        life: u32,
    },
    /// The coordinator asks for a vote: VOTE-REQ, or Prepare.
    #[message(filled('V', Square), says = "transaction.says.vote_req", bytes = 30 + 6 * members.len())]
    VoteReq { txn: TxnId, members: Vec<Member> },
    /// A participant votes.
    #[message(hollow('V', Square), says = "transaction.says.vote", bytes = 31, positive = *vote != Vote::No)]
    Vote { txn: TxnId, vote: Vote },
    /// COMMIT or ABORT: the decision, from any process that knows it.
    #[message(filled('D', Diamond), says = "transaction.says.decision", bytes = 31)]
    #[message(positive = *outcome == TxnOutcome::Commit)]
    Decision { txn: TxnId, outcome: TxnOutcome },
    /// A participant acknowledges the decision and will not request it again.
    #[message(hollow('K', Diamond), positive)]
    Ack { txn: TxnId },
    /// DECISION-REQ: an in-doubt participant requests the decision.
    #[message(filled('?', Triangle), bytes = 34)]
    DecisionReq {
        txn: TxnId,
        /// The incarnation in which the receiver executed its part, if it is a participant.
        life: u32,
    },
    /// The response to DECISION-REQ from a participant that does not know the decision.
    #[message(hollow('?', Triangle), negative)]
    Uncertain { txn: TxnId },
}

impl Message {
    pub(crate) fn txn(&self) -> Option<TxnId> {
        match self {
            Self::Work { txn, .. }
            | Self::Worked { txn, .. }
            | Self::BeginCommit { txn, .. }
            | Self::VoteReq { txn, .. }
            | Self::Vote { txn, .. }
            | Self::Decision { txn, .. }
            | Self::Ack { txn }
            | Self::DecisionReq { txn, .. }
            | Self::Uncertain { txn } => Some(*txn),
            Self::Hello { .. } => None,
        }
    }
}
