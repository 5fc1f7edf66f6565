//! The state of the execution phase: each participant's progress, and the tables that filter duplicate requests.

use super::op::{Action, Reply, Transaction};
use super::placement::Placement;
use super::{Member, TxnId};
use consistory_kernel::{Map, ProcessId};

/// A transaction in its execution phase, at the node that received the client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Execution {
    op: Transaction,
    placement: Placement,
    /// Each participant's response, once it has arrived.
    responses: Map<ProcessId, Option<Response>>,
}

/// The response of a participant that has executed its part.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Response {
    life: u32,
    reads: Vec<Option<i64>>,
}

impl Execution {
    /// Creates an execution in which no participant has responded yet.
    pub(crate) fn new(op: Transaction, placement: Placement) -> Self {
        let responses = placement.split(op.actions()).into_keys().map(|holder| (holder, None)).collect();
        Self { op, placement, responses }
    }

    /// Records the values that a participant read in incarnation `life`. Returns whether all participants have
    /// responded.
    ///
    /// Only the first response counts: if there are two, a crash undid the first and the participant will vote no.
    pub(crate) fn on_response(&mut self, from: ProcessId, life: u32, reads: Vec<Option<i64>>) -> bool {
        let Some(response) = self.responses.get_mut(&from) else { return false };
        response.get_or_insert(Response { life, reads });
        self.responses.values().all(Option::is_some)
    }

    /// Returns the actions of each participant.
    pub(crate) fn parts(&self) -> Map<ProcessId, Vec<Action>> {
        self.placement.split(self.op.actions())
    }

    /// Returns all participants, whether or not they have responded.
    pub(crate) fn participants(&self) -> impl Iterator<Item = ProcessId> {
        self.responses.keys().copied()
    }

    /// Returns the participants that have not responded.
    pub(crate) fn missing(&self) -> impl Iterator<Item = ProcessId> {
        self.responses.iter().filter(|(_, response)| response.is_none()).map(|(id, _)| *id)
    }

    /// Returns the participants that have responded, each with its incarnation at the time.
    pub(crate) fn members(&self) -> Vec<Member> {
        let responded = self.responses.iter().filter_map(|(id, response)| Some((id, response.as_ref()?)));
        responded.map(|(id, response)| Member { id: *id, life: response.life }).collect()
    }

    /// Returns the results of the transaction's reads, in order. A result that is not known yet is `None`.
    pub(crate) fn reads(&self) -> Vec<Option<i64>> {
        let mut taken: Map<ProcessId, usize> = Map::new();
        let read = |action: &Action| {
            let holder = self.placement.holder(action.key());
            let index = taken.entry(holder).or_default();
            let value =
                self.responses.get(&holder).and_then(Option::as_ref).and_then(|response| response.reads.get(*index));
            *index += 1;
            value.copied().flatten()
        };
        self.op.actions().iter().filter(|action| !action.changes()).map(read).collect()
    }
}

/// The client session table: each client's latest transaction, and its reply once there is one.
pub(crate) type Sessions = RecentTxns<Reply>;

/// How a client request relates to the session table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Admission {
    New,
    /// The request is in progress; the client gets its reply after the decision.
    UnderWay,
    /// The request has completed with this reply.
    Answered(Reply),
    /// The client has since sent a later request.
    Outdated,
}

impl Sessions {
    /// Classifies a request as new, duplicate or outdated.
    pub(crate) fn admit(&self, client: ProcessId, serial: u32) -> Admission {
        match self.last.get(&client) {
            Some((last, _)) if serial < last.serial => Admission::Outdated,
            Some((last, reply)) if serial == last.serial => {
                reply.clone().map_or(Admission::UnderWay, Admission::Answered)
            }
            Some(_) | None => Admission::New,
        }
    }
}

/// Each client's latest transaction at a node, from this incarnation or from the log. Prevents a late or
/// duplicate message from starting a transaction again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct RecentTxns<E> {
    last: Map<ProcessId, (TxnId, Option<E>)>,
}

impl<E> Default for RecentTxns<E> {
    fn default() -> Self {
        Self { last: Map::new() }
    }
}

impl<E: Clone> RecentTxns<E> {
    /// Records that a transaction begins. Returns `false` if it, or a later one of the same client, has already begun.
    pub(crate) fn begin(&mut self, txn: TxnId) -> bool {
        let is_new = self.last.get(&txn.client).is_none_or(|(last, _)| last.order() < txn.order());
        if is_new {
            self.last.insert(txn.client, (txn, None));
        }
        is_new
    }

    /// Records that a transaction has ended at this node, or must never begin. Returns whether it is still its client's
    /// latest transaction.
    pub(crate) fn end(&mut self, txn: TxnId, end: E) -> bool {
        self.begin(txn);
        let Some((_, entry)) = self.last.get_mut(&txn.client).filter(|(last, _)| *last == txn) else { return false };
        *entry = Some(end);
        true
    }

    /// Returns how a transaction ended at this node, if that is still remembered.
    pub(crate) fn ended(&self, txn: TxnId) -> Option<E> {
        self.last.get(&txn.client).filter(|(last, _)| *last == txn).and_then(|(_, end)| end.clone())
    }
}
