//! A node's state, its stable storage and the messages.

use super::Saga;
use super::coordinator::Run;
use super::ledger::{Ledger, Record};
use crate::blocks::applied_log::Aside;
use crate::blocks::kv::Key;
use crate::transactions::atomic_commit::op::{Action, Reply};
use consistory_kernel::{Cx, Event, Map, Never, ProcessId, Storage};
use std::rc::Rc;

/// A message between nodes. The first field is the transaction id.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// A saga step or a TCC try. The last field is the id below which all of the receiver's transactions have ended.
    Do(u32, Vec<Action>, u32),
    /// The step's read results, or `None` if it was rejected.
    Done(u32, Option<Vec<Option<i64>>>),
    Undo(u32),
    Confirm(u32),
    /// The response to `Undo` or `Confirm`: whether it succeeded.
    Settled(u32, bool),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub struct Durable {
    /// The coordinator's log of unfinished transactions.
    pub(super) runs: Map<u32, Rc<Run>>,
    pub(super) begun: u32,
    /// Each client's last request, and its reply once there is one.
    pub(super) asked: Map<ProcessId, (u32, Option<Reply>)>,
    pub(super) ledger: Ledger,
}

/// A forced write.
#[derive(Clone, Debug, Hash)]
pub enum Write {
    Log(u32, Rc<Run>),
    End(u32, Reply),
    /// A local transaction: the id, the step's record, the new values, and the id below which all transactions have
    /// ended.
    Book(u32, Record, Map<Key, i64>, u32),
}

impl Storage for Durable {
    type Write = Write;
    type Directive = Never;

    fn write(&mut self, write: &Write) {
        match write {
            Write::Log(id, run) => {
                if self.runs.insert(*id, Rc::clone(run)).is_none() {
                    self.begun = *id;
                    self.asked.insert(run.client, (run.serial, None));
                }
            }
            Write::End(id, reply) => {
                let Some(run) = self.runs.remove(id) else { return };
                if let Some((_, answer)) = self.asked.get_mut(&run.client).filter(|(serial, _)| *serial == run.serial) {
                    *answer = Some(reply.clone());
                }
            }
            Write::Book(id, record, values, floor) => {
                let ledger = &mut self.ledger;
                ledger.values.clone_from(values);
                ledger.floor = ledger.floor.max(*floor);
                ledger.records.retain(|id, _| id >= floor);
                ledger.records.insert(*id, record.clone());
            }
        }
    }
}

/// An event of a transaction that a node reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum Deed {
    Began(Rc<Run>),
    Did,
    Undid,
    Reserved,
    Confirmed,
    Cancelled,
    Ended { commits: bool },
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    pub(super) durable: Durable,
    /// How many times the current step of each transaction has been sent.
    pub(super) attempts: Map<u32, u32>,
    pub(super) deed: Aside<Option<(u32, Deed)>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Saga>, durable: &Durable) -> Self {
        let mut node = Self { durable: durable.clone(), attempts: Map::new(), deed: Aside(None) };
        for id in durable.runs.keys() {
            node.recover(cx, *id);
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Saga>, event: Event<Saga>) {
        self.deed = Aside(None);
        match event {
            Event::Client(request) => self.on_request(cx, &request),
            Event::Timer(id) if self.attempts.get(&id).is_some_and(|sent| *sent >= cx.config().attempts) => {
                self.recover(cx, id);
            }
            Event::Timer(id) => self.drive(cx, id),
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
