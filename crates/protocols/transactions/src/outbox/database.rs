//! The service's database, which commits transactions and passes the events of its outbox to the relay, oldest first.

use super::event::{Event, Id};
use super::message::{Message, Tables};
use super::node::{Timer, send_request};
use super::storage::{Durable, Record};
use super::{Cx, Mutant, RELAY, SERVICE};
use consistory_kernel::{MarkKind, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::because;

#[derive(Clone, Debug, Hash)]
pub(crate) struct Database {
    pub(super) durable: Durable,
}

impl Database {
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        trace!(cx, "resume-outbox");
        let database = Self { durable: durable.clone() };
        database.send_oldest(cx);
        database
    }

    /// Commits a write. `tables` says whether the transaction writes the row, the outbox or both.
    pub(super) fn on_commit(&mut self, cx: &mut Cx<'_>, event: Event, tables: Tables) {
        trace!(cx, "commit", event.key.fact(), event.value);
        trace!(cx, "is-new-write");
        // With the deliberate bug `InsertLate`, the row and the event are written by two transactions with the same id.
        // The first has already stored the id, so the second must not be mistaken for a repeated request.
        let is_late_insert = tables == Tables::Outbox && cx.has_mutant(Mutant::InsertLate);
        let is_repeated = self.durable.ids.get(event.id);
        let decision = || match tables {
            _ if is_repeated && !is_late_insert => event.cause("outbox.why.known"),
            Tables::Row => event.step("outbox.why.commits_row"),
            Tables::Outbox => event.step("outbox.why.commits_event"),
            Tables::Both if self.durable.outbox.is_empty() || cx.has_mutant(Mutant::RelayConcurrently) => {
                event.cause("outbox.why.commits").awaiting([RELAY])
            }
            Tables::Both => event.cause("outbox.why.queues").awaiting([RELAY]),
        };
        because(cx, || decision().for_request(event.id.client, event.id.serial));
        if !is_repeated || is_late_insert {
            trace!(cx, "write");
            cx.apply_and_persist(&mut self.durable, Record::Commit(event, tables));
            if tables.has_row() {
                cx.mark(MarkKind::Commit, "outbox.commits", &event.facts());
            }
            if tables.has_outbox() {
                self.announce(cx, event);
            }
        }
        trace!(cx, "committed");
        cx.send(SERVICE, Message::Committed(event.id, tables));
    }

    pub(super) fn on_delete(&mut self, cx: &mut Cx<'_>, id: Id) {
        trace!(cx, "delete");
        trace!(cx, "is-in-outbox");
        let Some(index) = self.durable.outbox.iter().position(|event| event.id == id) else { return };
        trace!(cx, "remove");
        let event = self.durable.outbox[index];
        cx.apply_and_persist(&mut self.durable, Record::Delete(event));
        cx.note("outbox.deletes", &event.facts());
        because(cx, || event.cause("outbox.why.deletes"));
        self.send_oldest(cx);
    }

    pub(super) fn on_query(&self, cx: &mut Cx<'_>, id: Id, key: Key) {
        trace!(cx, "query", key.fact());
        cx.send(SERVICE, Message::Result(id, self.durable.rows.get(&key).map(|row| row.value)));
    }

    pub(super) fn send_oldest(&self, cx: &mut Cx<'_>) {
        trace!(cx, "send-oldest");
        trace!(cx, "has-events", self.durable.outbox.len());
        if let Some(oldest) = self.durable.outbox.front() {
            trace!(cx, "send-change", oldest.key.fact(), oldest.value);
            send_request(cx, RELAY, Message::Change(*oldest), Timer::Change);
        } else {
            cx.cancel_timer(Timer::Change);
        }
    }

    /// Sends a newly inserted event to the relay, unless earlier events are still in the outbox.
    fn announce(&self, cx: &mut Cx<'_>, event: Event) {
        cx.note("outbox.inserts", &event.facts());
        trace!(cx, "is-first", self.durable.outbox.len());
        let is_only_event = self.durable.outbox.len() == 1;
        if is_only_event {
            trace!(cx, "announce");
            self.send_oldest(cx);
        } else if cx.has_mutant(Mutant::RelayConcurrently) {
            trace!(cx, "announce");
            cx.send(RELAY, Message::Change(event));
        }
    }
}
