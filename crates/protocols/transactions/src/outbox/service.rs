//! The service, which turns a client's operation into one or two requests and keeps them only in memory.

use super::event::{Event, Id};
use super::message::{Message, Tables};
use super::node::{Timer, send_request};
use super::{BROKER, Cx, DATABASE, Mutant, Outbox, Strategy, why};
use consistory_kernel::{Map, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::decisions::because;
use consistory_protocol_api::message_style::StyledMessage;

/// The greatest number of operations in progress. Further requests are dropped.
const TASKS_MAX: usize = 64;

/// What remains to be done for one operation.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Task {
    /// The request that is waiting for its response.
    pub(super) request: Message,
    /// The request to send once `request` has its response: the second half of a dual write.
    next: Option<Message>,
}

impl Task {
    fn new(cx: &Cx<'_>, id: Id, op: Op) -> Self {
        let event = match op {
            Op::Read(key) => return Self { request: Message::Query(id, key), next: None },
            Op::Write(key, value) => Event { id, key, value },
        };
        let write_row = Message::Commit(event, Tables::Row);
        match cx.config().strategy {
            Strategy::CommitPublish => Self { request: write_row, next: Some(Message::Publish(event)) },
            Strategy::PublishCommit => Self { request: Message::Publish(event), next: Some(write_row) },
            Strategy::Outbox | Strategy::OutboxIdempotent => {
                let insert_event = Message::Commit(event, Tables::Outbox);
                if cx.has_mutant(Mutant::TwoTransactions) {
                    Self { request: insert_event, next: Some(write_row) }
                } else if cx.has_mutant(Mutant::InsertLate) {
                    Self { request: write_row, next: Some(insert_event) }
                } else {
                    Self { request: Message::Commit(event, Tables::Both), next: None }
                }
            }
        }
    }

    pub(super) fn receiver(&self) -> ProcessId {
        if matches!(self.request, Message::Publish(_)) { BROKER } else { DATABASE }
    }

    fn waits_for(&self, response: Message) -> bool {
        match (self.request, response) {
            (Message::Commit(_, requested), Message::Committed(_, written)) => requested == written,
            (Message::Publish(_), Message::Ack(_)) | (Message::Query(..), Message::Result(..)) => true,
            _ => false,
        }
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Service {
    pub(super) tasks: Map<Id, Task>,
}

impl Service {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<Outbox>) {
        trace!(cx, "request", request.client, request.serial);
        let id = Id { client: request.client, serial: request.serial };
        trace!(cx, "is-new");
        if !self.tasks.contains_key(&id) && self.tasks.len() < TASKS_MAX {
            trace!(cx, "new-task");
            self.tasks.insert(id, Task::new(cx, id, request.op));
            self.run(cx, id);
        }
    }

    pub(super) fn on_response(&mut self, cx: &mut Cx<'_>, id: Id, response: Message) {
        trace!(cx, "response");
        let Some(task) = self.tasks.get_mut(&id).filter(|task| task.waits_for(response)) else {
            trace!(cx, "late-response");
            return;
        };
        trace!(cx, "has-next");
        if let Some(next) = task.next.take() {
            trace!(cx, "next-request");
            task.request = next;
            self.run(cx, id);
        } else {
            trace!(cx, "respond");
            because(cx, || why::responds(task.request).for_request(id.client, id.serial));
            self.tasks.remove(&id);
            cx.cancel_timer(Timer::Task(id));
            let reply = if let Message::Result(_, value) = response { Reply::Read(value) } else { Reply::Written };
            cx.reply(id.client, id.serial, Response::Done(reply));
        }
    }

    /// Sends the current request of a task. This is also called to repeat the request after a timeout.
    pub(super) fn run(&self, cx: &mut Cx<'_>, id: Id) {
        let Some(task) = self.tasks.get(&id) else { return };
        trace!(cx, "run", task.request.look().name);
        because(cx, || {
            why::requests(task.request, task.next).for_request(id.client, id.serial).awaiting([task.receiver()])
        });
        send_request(cx, task.receiver(), task.request, Timer::Task(id));
    }
}
