//! A node's state, its stable storage and the messages.

use super::coordinator::SagaTxn;
use super::participant::{ParticipantState, Record};
use super::{Cx, Saga};
use crate::atomic_commit::op::{Action, Reply};
use consistory_kernel::{Event, Map, Never, ProcessId, Storage, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use std::rc::Rc;

/// A message between nodes. The first field is the transaction id.
///
/// On the wire, an action takes 17 bytes and a read result 9. In the attributes, `_1` is the second field.
#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "saga", bytes = 25)]
pub(crate) enum Message {
    /// A saga step or a TCC try. The last field is the id below which all of the receiver's transactions have ended.
    #[message(filled('D', Square), name = "Step", alias = "Do", bytes = 29 + 17 * _1.len())]
    Do(u32, Vec<Action>, u32),
    /// The step's read results, or `None` if it was rejected.
    #[message(hollow('D', Square), name = "StepReply", alias = "Done")]
    #[message(bytes = 25 + 9 * _1.as_ref().map_or(0, Vec::len), positive = _1.is_some())]
    Done(u32, Option<Vec<Option<i64>>>),
    #[message(filled('U', Triangle))]
    Undo(u32),
    #[message(filled('F', Circle))]
    Confirm(u32),
    /// The response to `Undo` or `Confirm`: whether it succeeded.
    #[message(hollow('A', Circle), name = "Ack", alias = "Settled", positive = *_1)]
    Settled(u32, bool),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    /// The coordinator's log of unfinished transactions.
    pub(super) txns: Map<u32, Rc<SagaTxn>>,
    pub(super) begun: u32,
    /// Each client's last request, and its reply once there is one.
    pub(super) sessions: Map<ProcessId, (u32, Option<Reply>)>,
    pub(super) participant: ParticipantState,
}

/// A forced write.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Write {
    Log(u32, Rc<SagaTxn>),
    End(u32, Reply),
    /// A local transaction: the id, the step's record, the new values, and the id below which all transactions have
    /// ended.
    Step(u32, Record, Map<Key, i64>, u32),
}

impl Storage for Durable {
    type Write = Write;
    type Directive = Never;

    fn write(&mut self, write: &Write) {
        match write {
            Write::Log(id, txn) => {
                if self.txns.insert(*id, Rc::clone(txn)).is_none() {
                    self.begun = *id;
                    self.sessions.insert(txn.client, (txn.serial, None));
                }
            }
            Write::End(id, reply) => {
                let Some(txn) = self.txns.remove(id) else { return };
                let session = self.sessions.get_mut(&txn.client);
                if let Some((_, answer)) = session.filter(|(serial, _)| *serial == txn.serial) {
                    *answer = Some(reply.clone());
                }
            }
            Write::Step(id, record, values, floor) => self.participant.store(*id, record, values, *floor),
        }
    }
}

/// An event of a transaction that a node reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum StepEvent {
    Began(Rc<SagaTxn>),
    Executed,
    Compensated,
    Reserved,
    Confirmed,
    Cancelled,
    Ended { commits: bool },
}

#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    pub(super) durable: Durable,
    /// How many times the current step of each transaction has been sent.
    pub(super) attempts: Map<u32, u32>,
    pub(super) event: Unhashed<Option<(u32, StepEvent)>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let mut node = Self { durable: durable.clone(), attempts: Map::new(), event: Unhashed(None) };
        for id in durable.txns.keys() {
            node.recover(cx, *id);
        }
        node
    }

    /// Resends a transaction's outstanding requests, or starts recovery once they have been sent too often.
    fn on_retry_timeout(&mut self, cx: &mut Cx<'_>, id: u32) {
        let sent = self.attempts.get(&id).copied();
        let limit = cx.config().attempts;
        trace!(cx, "retry", id);
        trace!(cx, "is-exhausted", sent, limit);
        if sent.is_some_and(|sent| sent >= limit) {
            trace!(cx, "exhausted");
            self.recover(cx, id);
        } else {
            trace!(cx, "resend");
            self.drive(cx, id);
        }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Saga>) {
        self.event = Unhashed(None);
        match event {
            Event::Client(request) => self.on_request(cx, &request),
            Event::Timer(id) => self.on_retry_timeout(cx, id),
            Event::Message { from, message } => match message {
                Message::Do(id, actions, floor) => self.on_do(cx, id, actions, floor),
                Message::Undo(id) => self.on_undo(cx, id),
                Message::Confirm(id) => self.on_confirm(cx, id),
                Message::Done(id, reads) => self.on_done(cx, from, id, reads),
                Message::Settled(id, is_done) => self.on_settled(cx, from, id, is_done),
            },
        }
    }
}
