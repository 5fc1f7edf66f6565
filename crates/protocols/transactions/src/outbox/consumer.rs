//! The consumer, which applies events to its own copy of the rows.
//!
//! A [`Mutant`] is a deliberate bug that a user can switch on.

use super::event::{Event, IdTable};
use super::message::{Message, Position};
use super::node::Timer;
use super::storage::{Durable, Record};
use super::{BROKER, Cx, Mutant};
use consistory_kernel::{MS, Map, Time, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::decisions::because;

/// Under [`Mutant::IdFirst`], the consumer stores an event's id in one transaction, and applies the event in a second
/// transaction. This is the time between the two.
const SECOND_TRANSACTION_DELAY: Time = 20 * MS;

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Consumer {
    pub(super) durable: Durable,
    /// The next offset in each partition. Like the position of a Kafka consumer, it is lost in a crash.
    next_offsets: Map<u32, u32>,
    /// The ids that [`Mutant::VolatileIds`] has kept off the disk.
    volatile_ids: IdTable<bool>,
    /// Under [`Mutant::IdFirst`], the event whose id has been stored but which has not yet been applied.
    postponed: Option<(Event, Position)>,
    /// The most recently handled event if the consumer skipped it as a duplicate, and otherwise `None`.
    pub(super) skipped: Unhashed<Option<Event>>,
}

impl Consumer {
    pub(super) fn new(durable: &Durable) -> Self {
        Self { durable: durable.clone(), ..Self::default() }
    }

    pub(super) fn on_deliver(&mut self, cx: &mut Cx<'_>, event: Event, position: Position) {
        trace!(cx, "on-deliver", event.key.fact(), event.value);
        // The consumer handles one event at a time. The broker will deliver this event again.
        if self.postponed.is_some() {
            return;
        }
        let next_offset = self.next_offsets.entry(position.partition).or_default();
        trace!(cx, "is-unread", position.offset, *next_offset);
        if position.offset >= *next_offset {
            trace!(cx, "read");
            *next_offset = position.offset + 1;
            self.handle(cx, event, position);
        }
        // A postponed event is confirmed later, once it has been applied.
        if self.postponed.is_none() {
            confirm(cx, position);
        }
    }

    pub(super) fn apply_postponed(&mut self, cx: &mut Cx<'_>) {
        let Some((event, position)) = self.postponed.take() else { return };
        self.apply(cx, event);
        confirm(cx, position);
    }

    fn handle(&mut self, cx: &mut Cx<'_>, event: Event, position: Position) {
        trace!(cx, "is-duplicate");
        if self.durable.ids.get(event.id) || self.volatile_ids.get(event.id) {
            trace!(cx, "skip");
            self.skipped = Unhashed(Some(event));
            cx.note("outbox.skips", &event.facts());
            because(cx, || event.step("outbox.why.skips"));
            return;
        }
        self.skipped = Unhashed(None);
        if cx.config().is_idempotent() && cx.has_mutant(Mutant::IdFirst) {
            cx.apply_and_persist(&mut self.durable, Record::StoreId(event));
            cx.note("outbox.stores_id", &event.facts());
            because(cx, || event.step("outbox.why.stores_id"));
            self.postponed = Some((event, position));
            cx.set_timer_after(Timer::Apply, SECOND_TRANSACTION_DELAY);
        } else {
            self.apply(cx, event);
        }
    }

    fn apply(&mut self, cx: &mut Cx<'_>, event: Event) {
        trace!(cx, "apply");
        let keeps_id_in_memory = cx.config().is_idempotent() && cx.has_mutant(Mutant::VolatileIds);
        let stores_id = cx.config().is_idempotent() && !keeps_id_in_memory;
        if keeps_id_in_memory {
            *self.volatile_ids.get_mut(event.id) = true;
        }
        let is_repeated = || event.is_recent_in(&self.durable.history);
        because(cx, || {
            if is_repeated() { event.step("outbox.why.applies_again") } else { event.cause("outbox.why.applies") }
        });
        cx.apply_and_persist(&mut self.durable, Record::Apply { event, stores_id });
        cx.note("outbox.applies", &event.facts());
    }
}

/// Tells the broker that the event at a position has been consumed.
fn confirm(cx: &mut Cx<'_>, position: Position) {
    trace!(cx, "send-consumed");
    cx.send(BROKER, Message::Consumed(position));
}
