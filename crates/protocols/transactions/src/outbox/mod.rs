//! The dual write and the transactional outbox: a service changes a row in its database, and a consumer must learn of it
//! through a message broker.
//!
//! In a dual write, the `service` writes to both the `database` and the `broker`. With an outbox, the service commits
//! the event together with the row, and the `relay` publishes the event later.
//!
//! The design follows Morling, *Reliable Microservices Data Exchange With the Outbox Pattern* (2019).

mod broker;
mod consumer;
mod database;
mod diagram;
mod event;
mod message;
mod node;
mod oracle;
pub(crate) mod properties;
mod relay;
mod service;
mod spec;
mod storage;
mod view;
mod why;

use consistory_kernel::{ClientRules, MS, Parameter, ProcessId, Protocol, Time, choices};
use consistory_protocol_api::blocks::register;
use consistory_protocol_api::{Parameters, forward, mutants};

consistory_protocol_api::register!(Outbox);

const DATABASE: ProcessId = ProcessId(0);
const RELAY: ProcessId = ProcessId(1);
const BROKER: ProcessId = ProcessId(2);
const CONSUMER: ProcessId = ProcessId(3);
const SERVICE: ProcessId = ProcessId(4);

/// The article that is cited for the properties and rules.
const SOURCE: &str = "Morling 2019";

type Cx<'a> = consistory_kernel::Cx<'a, Outbox>;

/// A service that publishes an event for each change of its database.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Outbox;

/// How an event gets to the consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Strategy {
    CommitPublish,
    PublishCommit,
    Outbox,
    /// An outbox, and a consumer that skips any event that it has already applied.
    OutboxIdempotent,
}

choices! { Strategy {
    CommitPublish = "commit-publish", "outbox.strategy.commit_publish";
    PublishCommit = "publish-commit", "outbox.strategy.publish_commit";
    Outbox = "outbox", "outbox.strategy.outbox";
    OutboxIdempotent = "outbox-idempotent", "outbox.strategy.outbox_idempotent";
} }

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "outbox")]
pub(crate) struct Config {
    #[parameter(fixed, choice, default = Strategy::OutboxIdempotent)]
    strategy: Strategy,
    /// The number of the broker's partitions. Each partition is a separate log.
    #[parameter(fixed, number = 1..=3, default = 1)]
    partitions: u32,
    /// The time after which every node repeats an unanswered request, in microseconds.
    #[parameter(live, duration = 10 * MS..=600_000 * MS, default = 200 * MS)]
    retry: Time,
}

impl Config {
    fn has_outbox(&self) -> bool {
        matches!(self.strategy, Strategy::Outbox | Strategy::OutboxIdempotent)
    }

    fn is_idempotent(&self) -> bool {
        self.strategy == Strategy::OutboxIdempotent
    }
}

mutants! { "outbox.mutant." {
    /// The service inserts the event in a transaction of its own, before it writes the row.
    TwoTransactions = "two-transactions" breaks "no-phantom-event",
    /// The relay deletes an event from the outbox before the broker has acknowledged it.
    DeleteEarly = "delete-early" breaks "no-lost-event",
    /// The consumer keeps the ids of applied events only in memory.
    VolatileIds = "volatile-ids" breaks "applied-once",
    /// An event goes to the relay while earlier ones are still in the outbox.
    RelayConcurrently = "relay-concurrently" breaks "order-per-key",
    /// Events go to the partitions in turn, whatever their keys.
    IgnoreKey = "ignore-key" breaks "order-per-key",
    /// The consumer stores an event's id, and applies the event in a later transaction.
    IdFirst = "id-first" breaks "no-lost-event",
    /// The service inserts the event in a transaction of its own, after it has committed the row.
    InsertLate = "insert-late" breaks "no-lost-event",
} }

impl Protocol for Outbox {
    type Config = Config;
    type Node = node::Node;
    type Durable = storage::Durable;
    type Message = message::Message;
    type Timer = node::Timer;
    type Op = register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const CLIENTS: ClientRules<Self> = ClientRules {
        // Clients contact only the service, so all other nodes are the back end. Their ids run from 0 up to the service's
        // id, so the service's id is also their count.
        back_end_nodes: SERVICE.0,
        ..ClientRules::DEFAULT
    };
    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => node::Node::start, step => node::Node::step);
}
