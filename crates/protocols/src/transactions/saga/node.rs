//! A node, what it keeps, and what it is told.

use super::Saga;
use super::coordinator::Run;
use super::ledger::{Ledger, Record};
use crate::blocks::applied_log::Aside;
use crate::blocks::kv::Key;
use crate::transactions::atomic_commit::op::{Action, Reply};
use consistory_kernel::{Cx, Event, Map, Never, ProcessId, Storage};
use std::rc::Rc;

/// What nodes send each other, each about the transaction of that number.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// A step or a try; and the number below which all transactions with a step there have ended.
    Do(u32, Vec<Action>, u32),
    /// What it has read, unless it is refused.
    Done(u32, Option<Vec<Option<i64>>>),
    Undo(u32),
    Confirm(u32),
    /// Whether the one or the other has succeeded.
    Settled(u32, bool),
}

/// What survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub struct Durable {
    /// The coordinator's log, as far as transactions have not ended.
    pub(super) runs: Map<u32, Rc<Run>>,
    pub(super) begun: u32,
    /// Each client's last request, and its answer once there is one.
    pub(super) asked: Map<ProcessId, (u32, Option<Reply>)>,
    pub(super) ledger: Ledger,
}

/// A forced write.
#[derive(Clone, Debug, Hash)]
pub enum Write {
    Log(u32, Rc<Run>),
    End(u32, Reply),
    /// A local transaction: what became of a step, the values after it, and the number below which all have ended.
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

/// What a step did for a transaction, for the properties.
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
    /// How often the present step of each transaction was sent.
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
