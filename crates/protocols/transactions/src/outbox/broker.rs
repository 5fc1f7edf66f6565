//! The broker, which appends every event that it receives to a partition, and delivers each partition in order.

use super::event::Event;
use super::message::{Message, Position};
use super::node::{Timer, send_request};
use super::storage::{Durable, Partition, Record};
use super::{CONSUMER, Cx, Mutant, Strategy};
use consistory_kernel::{ProcessId, trace};
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::decisions::because;

#[derive(Clone, Debug, Hash)]
pub(crate) struct Broker {
    pub(super) durable: Durable,
}

impl Broker {
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        trace!(cx, "resume-partitions");
        let broker = Self { durable: durable.clone() };
        for partition in durable.partitions.keys() {
            broker.deliver(cx, *partition);
        }
        broker
    }

    pub(super) fn on_publish(&mut self, cx: &mut Cx<'_>, from: ProcessId, event: Event) {
        trace!(cx, "on-publish", event.key.fact(), event.value);
        let partition = self.partition_of(cx, event);
        trace!(cx, "partition", partition);
        // A partition is idle if the consumer has confirmed all its events.
        let is_idle = self.durable.partitions.get(&partition).is_none_or(|stored| stored.next_event().is_none());
        because(cx, || {
            if self.durable.partitions.values().any(|stored| event.is_recent_in(&stored.log)) {
                event.step("outbox.why.appends_again").uses(event)
            } else if cx.config().strategy == Strategy::PublishCommit {
                event.step("outbox.why.appends_early")
            } else {
                event.cause("outbox.why.appends")
            }
        });
        cx.apply_and_persist(&mut self.durable, Record::Append(event, partition));
        cx.note("outbox.appends", &event.facts());
        cx.send(from, Message::Ack(event.id));
        trace!(cx, "is-next");
        if is_idle {
            trace!(cx, "deliver-new");
            self.deliver(cx, partition);
        }
    }

    pub(super) fn on_consumed(&mut self, cx: &mut Cx<'_>, Position { partition, offset }: Position) {
        trace!(cx, "consumed", partition, offset);
        trace!(cx, "is-awaited");
        // Ignore the confirmation unless it is for the partition's first unconfirmed event.
        let is_awaited = |stored: &Partition| stored.offset == offset && stored.next_event().is_some();
        if self.durable.partitions.get(&partition).is_some_and(is_awaited) {
            trace!(cx, "advance");
            cx.apply_and_persist(&mut self.durable, Record::Advance(partition));
            self.deliver(cx, partition);
        }
    }

    /// Sends a partition's first unconfirmed event to the consumer, or stops retrying if there is none.
    pub(super) fn deliver(&self, cx: &mut Cx<'_>, partition: u32) {
        trace!(cx, "deliver", partition);
        trace!(cx, "has-undelivered");
        if let Some(stored) = self.durable.partitions.get(&partition)
            && let Some(event) = stored.next_event()
        {
            trace!(cx, "send-deliver", stored.offset);
            let position = Position { partition, offset: stored.offset };
            send_request(cx, CONSUMER, Message::Deliver(event, position), Timer::Deliver(partition));
        } else {
            cx.cancel_timer(Timer::Deliver(partition));
        }
    }

    /// Chooses an event's partition by the hash of its key. The hash is the sum of the key's bytes, so that the keys
    /// `x`, `y` and `z` go to consecutive partitions.
    fn partition_of(&self, cx: &Cx<'_>, event: Event) -> u32 {
        let number = if cx.has_mutant(Mutant::IgnoreKey) {
            // The deliberate bug: use the partitions in turn.
            saturating_u32(self.durable.published())
        } else {
            event.key.0.into_iter().map(u32::from).sum()
        };
        number % cx.config().partitions
    }
}
