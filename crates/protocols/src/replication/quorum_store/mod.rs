//! A key-value store in the manner of Dynamo: few copies of each key, and quorums whose sizes are dials.
//!
//! Giuseppe `DeCandia` and eight others, "Dynamo: Amazon's Highly Available Key-value Store", 2007. [`ring`] says which nodes own a key, [`version`] what becomes of two copies, [`op`] what
//! clients ask and remember. [`node`] is what a node keeps, for itself and in the place of others; [`coordinator`] is the life
//! of an operation. [`properties`] judges, [`mutants`] switches rules off, [`view`] draws. Messages have the four travel times
//! of Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", 2012. [`trees`] find what nobody reads.
//! Not included: changes of the set of nodes.

mod coordinator;
pub mod message;
pub mod mutants;
pub mod node;
pub mod op;
pub mod properties;
pub mod ring;
mod spec;
mod staleness;
#[cfg(test)]
mod tests;
pub mod trees;
pub mod version;
mod view;
mod why;

use consistory_kernel::{
    Chosen, Cx, Event, Latency, MS, Parameter, ParameterKind, Protocol, Time, choices, parameters,
};
use message::Message;
use mutants::Mutant;
use node::{Durable, Node};
use op::Op;
use properties::Monitor;

pub use QuorumStore as Registered;

/// The most copies that a key can have.
const REPLICAS_MAX: u32 = 9;

/// The protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct QuorumStore;

/// Parameters, the same on every node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// How many nodes own a key: N.
    pub replicas: u32,
    /// How many answers a read waits for: R.
    pub read_quorum: u32,
    /// How many answers a write waits for: W.
    pub write_quorum: u32,
    /// How many owners are asked.
    pub asks: Asks,
    /// Whether a read brings the newest to owners that turn out not to have it.
    pub read_repair: bool,
    /// Whether other nodes stand in for owners that do not answer.
    pub hinted_handoff: bool,
    /// How versions are told apart.
    pub versions: Versions,
    /// How long a coordinator waits for owners, in microseconds.
    pub patience: Time,
    /// The time from one comparison of a node with another to its next, in microseconds.
    pub anti_entropy: Time,
    /// How long a write travels to a copy: W.
    pub write_latency: Option<Latency>,
    /// How long its answer travels: A.
    pub ack_latency: Option<Latency>,
    /// How long a read travels to a copy: R.
    pub request_latency: Option<Latency>,
    /// How long its answer travels: S.
    pub response_latency: Option<Latency>,
}

/// How many owners a coordinator asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Asks {
    /// All of them, and it waits for the quickest.
    All,
    /// As many as it waits for, at random.
    Quorum,
}

/// How versions are told apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Versions {
    /// The later time stamp wins, whatever its writer had seen.
    LastWriterWins,
    /// Version vectors with an entry for each node; values that stand side by side share one.
    Server,
    /// Version vectors with an entry for each client.
    Client,
    /// Dotted version vectors: an entry for each node, and a dot for each value.
    Dotted,
}

choices! { Asks {
    All = "all", "quorum-store.asks.all";
    Quorum = "quorum", "quorum-store.asks.quorum";
} }

choices! { Versions {
    LastWriterWins = "last-writer-wins", "quorum-store.versions.last_writer_wins";
    Server = "server", "quorum-store.versions.server";
    Client = "client", "quorum-store.versions.client";
    Dotted = "dotted", "quorum-store.versions.dotted";
} }

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A coordinator has waited long enough for the answers to that operation.
    Patience(u32),
    /// The next attempt to bring owners what they missed.
    Handoff,
    /// The next comparison with another node.
    Compare,
}

impl Protocol for QuorumStore {
    type Config = Config;
    type Node = Node;
    type Durable = Durable;
    type Message = Message;
    type Timer = Timer;
    type Op = Op;
    type Mutant = Mutant;
    type Monitor = Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "quorum-store.parameter." {
        fixed replicas: ParameterKind::Number(1, REPLICAS_MAX),
        live read_quorum: ParameterKind::Number(1, REPLICAS_MAX),
        live write_quorum: ParameterKind::Number(1, REPLICAS_MAX),
        live asks: ParameterKind::Choice(Asks::CHOICES),
        live read_repair: ParameterKind::SWITCH,
        live hinted_handoff: ParameterKind::SWITCH,
        fixed versions: ParameterKind::Choice(Versions::CHOICES),
        live patience: ParameterKind::Duration(MS, 600_000 * MS),
        live anti_entropy: ParameterKind::Duration(MS, 3_600_000 * MS),
        live write_latency: ParameterKind::Latency,
        live ack_latency: ParameterKind::Latency,
        live request_latency: ParameterKind::Latency,
        live response_latency: ParameterKind::Latency,
    } };

    fn start(cx: &mut Cx<'_, Self>, durable: &Durable) -> Node {
        Node::start(cx, durable)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Node, event: Event<Self>) {
        node.step(cx, event);
    }

    fn latency<'a>(config: &'a Config, message: &Message) -> Option<&'a Latency> {
        match message {
            Message::Write { .. } | Message::Repair { .. } | Message::Handoff { .. } | Message::Exchange { .. } => {
                &config.write_latency
            }
            Message::Ack { .. } | Message::Taken { .. } => &config.ack_latency,
            Message::Read { .. } | Message::Compare { .. } => &config.request_latency,
            Message::Response { .. } => &config.response_latency,
        }
        .as_ref()
    }

    fn times_out(timer: Timer) -> bool {
        matches!(timer, Timer::Patience(_))
    }
}
