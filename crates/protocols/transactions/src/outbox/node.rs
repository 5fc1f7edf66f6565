//! A node in one of the five roles, and the dispatch of its inputs.

use super::broker::Broker;
use super::consumer::Consumer;
use super::database::Database;
use super::event::{Event, Id};
use super::message::Message;
use super::relay::Relay;
use super::service::Service;
use super::storage::{Durable, Partition};
use super::{BROKER, CONSUMER, Cx, DATABASE, Outbox, RELAY, SERVICE, why};
use consistory_kernel::{Event as Input, ProcessId, Response, trace};

/// The timeout of a request, after which its sender repeats it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// The request that the service has sent for the client operation with this id.
    Task(Id),
    /// The database's `Change` for the oldest event of its outbox.
    Change,
    /// The relay's `Publish`.
    Publish(Event),
    /// The broker's `Deliver` for the partition with this number.
    Deliver(u32),
    /// The start of the consumer's second transaction under [`Mutant::IdFirst`](super::Mutant::IdFirst). This is a
    /// delay, not a timeout.
    Apply,
}

/// Sends a request, and starts its timeout.
pub(super) fn send_request(cx: &mut Cx<'_>, to: ProcessId, request: Message, timer: Timer) {
    cx.send(to, request);
    cx.set_timer_after(timer, cx.config().retry);
}

#[derive(Clone, Debug, Hash)]
pub(crate) enum Node {
    Database(Database),
    Relay(Relay),
    Broker(Broker),
    Consumer(Consumer),
    Service(Service),
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        trace!(cx, "start");
        match cx.me() {
            DATABASE => Self::Database(Database::start(cx, durable)),
            RELAY => Self::Relay(Relay::default()),
            BROKER => Self::Broker(Broker::start(cx, durable)),
            CONSUMER => Self::Consumer(Consumer::new(durable)),
            _ => Self::Service(Service::default()),
        }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, input: Input<Outbox>) {
        match (self, input) {
            (node, Input::Message { from, message }) => node.on_message(cx, from, message),
            (Self::Service(service), Input::Client(request)) => service.on_request(cx, &request),
            (_, Input::Client(request)) => {
                trace!(cx, "redirect");
                cx.reply(request.client, request.serial, Response::Redirect(Some(SERVICE)));
            }
            (Self::Service(service), Input::Timer(Timer::Task(id))) => service.run(cx, id),
            (Self::Database(database), Input::Timer(Timer::Change)) => {
                why::retries(cx, "outbox.why.passes_again", database.durable.outbox.front().copied(), RELAY);
                database.send_oldest(cx);
            }
            (Self::Relay(_), Input::Timer(Timer::Publish(event))) => {
                why::retries(cx, "outbox.why.publishes_again", Some(event), BROKER);
                Relay::publish(cx, event);
            }
            (Self::Broker(broker), Input::Timer(Timer::Deliver(partition))) => {
                let event = broker.durable.partitions.get(&partition).and_then(Partition::next_event);
                why::retries(cx, "outbox.why.delivers_again", event, CONSUMER);
                broker.deliver(cx, partition);
            }
            (Self::Consumer(consumer), Input::Timer(Timer::Apply)) => consumer.apply_postponed(cx),
            (_, Input::Timer(timer)) => unreachable!("{timer:?} belongs to another role"),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        match (self, message) {
            (Self::Service(service), Message::Committed(id, _) | Message::Result(id, _) | Message::Ack(id)) => {
                service.on_response(cx, id, message);
            }
            (Self::Database(database), Message::Commit(event, tables)) => database.on_commit(cx, event, tables),
            (Self::Database(database), Message::Query(id, key)) => database.on_query(cx, id, key),
            (Self::Database(database), Message::Delete(id)) => database.on_delete(cx, id),
            (Self::Relay(relay), Message::Change(event)) => relay.on_change(cx, event),
            (Self::Relay(relay), Message::Ack(id)) => relay.on_ack(cx, id),
            (Self::Broker(broker), Message::Publish(event)) => broker.on_publish(cx, from, event),
            (Self::Broker(broker), Message::Consumed(position)) => broker.on_consumed(cx, position),
            (Self::Consumer(consumer), Message::Deliver(event, position)) => consumer.on_deliver(cx, event, position),
            _ => unreachable!("{message:?} is for another role"),
        }
    }

    /// Returns what the node has written to its disk, or `None` for the roles without a disk.
    pub(super) fn durable(&self) -> Option<&Durable> {
        match self {
            Self::Database(database) => Some(&database.durable),
            Self::Broker(broker) => Some(&broker.durable),
            Self::Consumer(consumer) => Some(&consumer.durable),
            Self::Relay(_) | Self::Service(_) => None,
        }
    }

    /// Returns the events that the node has only in memory, and has yet to pass on.
    pub(super) fn pending(&self) -> Vec<Event> {
        match self {
            Self::Relay(relay) => relay.pending.values().copied().collect(),
            Self::Service(service) => service.tasks.values().filter_map(|task| task.request.event()).collect(),
            Self::Database(_) | Self::Broker(_) | Self::Consumer(_) => Vec::new(),
        }
    }

    /// Returns whether an event is among those that are [pending](Self::pending).
    pub(super) fn has_pending(&self, id: Id) -> bool {
        match self {
            Self::Relay(relay) => relay.pending.contains_key(&id),
            Self::Service(service) => service.tasks.contains_key(&id),
            Self::Database(_) | Self::Broker(_) | Self::Consumer(_) => false,
        }
    }

    /// If the node is the consumer and has skipped its last event as a duplicate, returns that event.
    pub(super) fn skipped(&self) -> Option<Event> {
        let Self::Consumer(consumer) = self else { return None };
        consumer.skipped.0
    }
}
