//! The messages: execution, the two phases of a ballot, the decision, and decision requests.

use super::ballot::{Accepted, Ballot, Value, Votes};
use crate::atomic_commit::op::{Action, Reply};
use crate::atomic_commit::{Member, TxnId, TxnOutcome};
use consistory_kernel::ProcessId;
use consistory_protocol_api::Message;
use std::rc::Rc;

/// The description of a transaction that every role needs during the commit. Messages carry it so that any candidate
/// can lead.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct TxnHeader {
    pub txn: TxnId,
    /// The home node, which executed the transaction and replies to its client.
    pub home: ProcessId,
    /// The leader of ballot 0.
    pub leader: ProcessId,
    /// The RMs. Each has an instance of Paxos.
    pub members: Vec<Member>,
    /// The results of the reads, for the reply to the client.
    pub reads: Vec<Option<i64>>,
}

impl TxnHeader {
    /// Returns the ids of the RMs.
    pub(crate) fn ids(&self) -> impl Iterator<Item = ProcessId> {
        self.members.iter().map(|member| member.id)
    }

    /// Returns whether a node is one of the RMs.
    pub(crate) fn has(&self, id: ProcessId) -> bool {
        self.ids().any(|member| member == id)
    }

    /// Returns the client's reply for an outcome.
    pub(crate) fn reply(&self, outcome: TxnOutcome) -> Reply {
        Reply::from_outcome(outcome, self.reads.clone())
    }

    fn size(&self) -> usize {
        14 + 6 * self.members.len() + 9 * self.reads.len()
    }
}

/// A message between nodes.
///
/// Sizes on the wire, in bytes: 20 for the frame, 10 per transaction id, 17 per action, 9 per read result, 10 per
/// ballot, 6 per RM, 3 per instance value, 4 per number, 2 per node id and 1 per decision.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "paxos-commit", kinds = MessageKind)]
pub(crate) enum Message {
    /// Asks a participant to execute its part of a transaction.
    #[message(filled('W', Circle), says = "transaction.says.work", bytes = 30 + 17 * actions.len())]
    Work { txn: TxnId, actions: Vec<Action> },
    /// The response to `Work`.
    #[message(hollow('W', Circle), name = "WorkDone", alias = "Worked", says = "transaction.says.worked")]
    #[message(bytes = 35 + 9 * reads.as_ref().map_or(0, Vec::len), positive = reads.is_some())]
    Worked {
        txn: TxnId,
        /// The RM's incarnation (boot count).
        life: u32,
        /// The values read, or `None` if the participant aborted.
        reads: Option<Vec<Option<i64>>>,
    },
    /// An alternative response to `Work`: the RM has already prepared the same operation, as executed by an earlier
    /// incarnation of the home node.
    #[message(hollow('E', Circle), name = "Duplicate", alias = "Earlier", bytes = 31 + head.size(), negative)]
    Earlier {
        /// The transaction that the RM was asked to execute.
        txn: TxnId,
        /// The header of the earlier transaction.
        head: Rc<TxnHeader>,
        /// The decision on the earlier transaction, if the RM knows it.
        outcome: Option<TxnOutcome>,
    },
    /// The home node asks the leader to commit a transaction.
    #[message(filled('B', Square), bytes = 21 + head.size())]
    BeginCommit {
        head: Rc<TxnHeader>,
        /// The sender's proposal as an RM, if the leader is one of the acceptors.
        vote: Option<Value>,
    },
    /// The leader asks an RM to prepare.
    #[message(filled('P', Square), bytes = 20 + head.size())]
    Prepare { head: Rc<TxnHeader> },
    /// A leader begins a ballot in every instance of a transaction.
    #[message(filled('1', Square), bytes = 30 + head.size())]
    Phase1a { head: Rc<TxnHeader>, ballot: Ballot },
    /// An acceptor promises not to accept anything in a lower ballot.
    #[message(hollow('1', Square), bytes = 40 + 13 * accepted.len())]
    Phase1b {
        txn: TxnId,
        ballot: Ballot,
        /// The value and ballot last accepted in each instance.
        accepted: Accepted,
    },
    /// A request to accept: from an RM for its own instance in ballot 0, or from a leader for all instances.
    #[message(filled('2', Circle), bytes = 30 + head.size() + 3 * votes.len(), positive = are_prepared(votes))]
    Phase2a {
        head: Rc<TxnHeader>,
        ballot: Ballot,
        /// The proposed value in each instance.
        votes: Votes,
    },
    /// An acceptor has accepted the values.
    #[message(hollow('2', Circle), bytes = 40 + 3 * votes.len(), positive = are_prepared(votes))]
    Phase2b {
        txn: TxnId,
        ballot: Ballot,
        /// The accepted value in each instance.
        votes: Votes,
    },
    /// An acceptor has promised a higher ballot.
    #[message(hollow('N', Diamond), bytes = 50, negative)]
    Nack {
        txn: TxnId,
        /// The rejected ballot.
        ballot: Ballot,
        /// The promised ballot.
        promised: Ballot,
    },
    /// Commit or Abort: the decision, from any node that knows it.
    #[message(filled('D', Diamond), says = "transaction.says.decision", bytes = 31)]
    #[message(positive = *outcome == TxnOutcome::Commit)]
    Decision { txn: TxnId, outcome: TxnOutcome },
    /// A prepared RM requests the decision.
    #[message(filled('?', Triangle), bytes = 20 + head.size())]
    DecisionReq { head: Rc<TxnHeader> },
}

impl Message {
    /// Creates an RM's ballot 0 proposal.
    pub(crate) fn vote(head: &Rc<TxnHeader>, rm: ProcessId, value: Value) -> Self {
        Self::Phase2a { head: Rc::clone(head), ballot: Ballot::ZERO, votes: Votes::from([(rm, value)]) }
    }

    pub(crate) fn txn(&self) -> TxnId {
        match self {
            Self::Work { txn, .. }
            | Self::Worked { txn, .. }
            | Self::Earlier { txn, .. }
            | Self::Phase1b { txn, .. }
            | Self::Phase2b { txn, .. }
            | Self::Nack { txn, .. }
            | Self::Decision { txn, .. } => *txn,
            Self::BeginCommit { head, .. }
            | Self::Prepare { head }
            | Self::Phase1a { head, .. }
            | Self::Phase2a { head, .. }
            | Self::DecisionReq { head } => head.txn,
        }
    }
}

fn are_prepared(votes: &Votes) -> bool {
    votes.values().all(|value| *value == Value::Prepared)
}
