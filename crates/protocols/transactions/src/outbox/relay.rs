//! The relay, which publishes the events of the outbox and then asks the database to delete them.

use super::event::{Event, Id};
use super::message::Message;
use super::node::{Timer, send_request};
use super::{BROKER, Cx, DATABASE, Mutant};
use consistory_kernel::{Map, trace};
use consistory_protocol_api::decisions::because;

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Relay {
    /// The events that the broker has not acknowledged yet. A `Change` message can arrive late, so this may include an
    /// event that the database has already deleted from the outbox.
    pub(super) pending: Map<Id, Event>,
}

impl Relay {
    pub(super) fn on_change(&mut self, cx: &mut Cx<'_>, event: Event) {
        trace!(cx, "change", event.key.fact(), event.value);
        trace!(cx, "is-not-pending");
        if self.pending.insert(event.id, event).is_none() {
            trace!(cx, "take");
            because(cx, || event.cause("outbox.why.publishes").awaiting([BROKER]));
            Self::publish(cx, event);
        }
        if cx.has_mutant(Mutant::DeleteEarly) {
            cx.send(DATABASE, Message::Delete(event.id));
        }
    }

    pub(super) fn on_ack(&mut self, cx: &mut Cx<'_>, id: Id) {
        trace!(cx, "ack");
        trace!(cx, "is-pending");
        if let Some(event) = self.pending.remove(&id) {
            trace!(cx, "send-delete");
            cx.cancel_timer(Timer::Publish(event));
            if !cx.has_mutant(Mutant::DeleteEarly) {
                because(cx, || event.cause("outbox.why.releases"));
                cx.send(DATABASE, Message::Delete(id));
            }
        }
    }

    pub(super) fn publish(cx: &mut Cx<'_>, event: Event) {
        trace!(cx, "publish", event.key.fact(), event.value);
        send_request(cx, BROKER, Message::Publish(event), Timer::Publish(event));
    }
}
