//! The messages: execution, the three phases, the termination protocol, and recovery.

use super::node::Report;
use crate::atomic_commit::op::Action;
use crate::atomic_commit::{Member, TxnId, TxnOutcome, Vote};
use consistory_protocol_api::Message;

/// A message between nodes.
///
/// Sizes on the wire, in bytes: 20 for the frame, 10 per transaction id, 17 per action, 9 per read result, 6 per
/// participant, 4 per number, and 1 per vote, decision or state.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "three-phase-commit", kinds = MessageKind, bytes = 30)]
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
    /// The coordinator asks for a vote: VOTE-REQ.
    #[message(filled('V', Square), says = "transaction.says.vote_req", bytes = 30 + 6 * members.len())]
    VoteReq { txn: TxnId, members: Vec<Member> },
    /// A participant votes: YES or NO.
    #[message(hollow('V', Square), says = "transaction.says.vote", bytes = 31, positive = *vote != Vote::No)]
    Vote { txn: TxnId, vote: Vote },
    /// All have voted yes: PRE-COMMIT.
    #[message(filled('P', Square))]
    PreCommit { txn: TxnId },
    /// ACK: the response to PRE-COMMIT.
    #[message(hollow('P', Square), positive)]
    Ack { txn: TxnId },
    /// COMMIT or ABORT: the decision, from any process that knows it.
    #[message(filled('D', Diamond), says = "transaction.says.decision", bytes = 31)]
    #[message(positive = *outcome == TxnOutcome::Commit)]
    Decision { txn: TxnId, outcome: TxnOutcome },
    /// UR-ELECTED: the sender believes the receiver to be the first operational process.
    #[message(filled('E', Triangle), name = "UrElected", alias = "Elected")]
    Elected { txn: TxnId },
    /// STATE-REQ: a new coordinator requests the receiver's state.
    #[message(filled('S', Triangle))]
    StateReq { txn: TxnId },
    /// The response to STATE-REQ, or a failed process's response to UR-ELECTED.
    #[message(hollow('S', Triangle), bytes = 31)]
    State { txn: TxnId, state: State },
    /// A recovered process requests the decision.
    #[message(filled('?', Triangle))]
    DecisionReq { txn: TxnId },
    /// The response to a decision request from a process that is itself recovering.
    #[message(hollow('?', Triangle), bytes = 37)]
    Recovering {
        txn: TxnId,
        /// The state in the sender's log.
        report: Report,
    },
}

/// A process's state in a transaction, as reported to a new coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum State {
    /// The process has not voted, has voted no, or has learned of an abort.
    Aborted,
    /// The process has voted yes and knows nothing more.
    Uncertain,
    /// The process has received PRE-COMMIT.
    Committable,
    /// The process has learned of a commit.
    Committed,
    /// The process has crashed and restarted, and takes no part in termination.
    Failed,
}

impl State {
    /// Returns the translation key of its name.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Aborted => "three-phase-commit.state.aborted",
            Self::Uncertain => "three-phase-commit.state.uncertain",
            Self::Committable => "three-phase-commit.state.committable",
            Self::Committed => "three-phase-commit.state.committed",
            Self::Failed => "three-phase-commit.state.failed",
        }
    }
}

impl From<TxnOutcome> for State {
    fn from(outcome: TxnOutcome) -> Self {
        match outcome {
            TxnOutcome::Commit => Self::Committed,
            TxnOutcome::Abort => Self::Aborted,
        }
    }
}

impl Message {
    pub(crate) fn txn(&self) -> TxnId {
        match self {
            Self::Work { txn, .. }
            | Self::Worked { txn, .. }
            | Self::VoteReq { txn, .. }
            | Self::Vote { txn, .. }
            | Self::PreCommit { txn }
            | Self::Ack { txn }
            | Self::Decision { txn, .. }
            | Self::Elected { txn }
            | Self::StateReq { txn }
            | Self::State { txn, .. }
            | Self::DecisionReq { txn }
            | Self::Recovering { txn, .. } => *txn,
        }
    }
}
