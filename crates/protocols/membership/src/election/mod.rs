//! Leader election without consensus: the bully algorithm (Garcia-Molina 1982) in its three-message textbook form, and
//! the ring algorithm of Chang and Roberts (1979). Missing leader heartbeats trigger a new election.

mod campaigns;
mod diagram;
mod node;
mod notes;
mod oracle;
pub(crate) mod properties;
mod ring;
mod spec;
mod view;
mod why;

use consistory_kernel::{MS, Never, Parameter, ProcessId, Protocol, Time, choices};
use consistory_protocol_api::blocks::hashing;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(Election);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Election;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "election")]
pub(crate) struct Config {
    #[parameter(fixed, choice, default = Algorithm::Bully)]
    algorithm: Algorithm,
    /// The order of node ids on the ring.
    #[parameter(fixed, choice, default = Order::Random)]
    order: Order,
    /// The response timeout.
    #[parameter(fixed, duration = MS..=60_000 * MS, default = 60 * MS)]
    timeout: Time,
    /// The heartbeat interval.
    #[parameter(live, duration = 5 * MS..=60_000 * MS, default = 100 * MS)]
    heartbeat: Time,
    /// The nodes in ring order.
    #[parameter(skip)]
    ring: Rc<[ProcessId]>,
    /// The ids of the nodes, unless they are the numbers in their names.
    #[parameter(skip)]
    ids: Rc<[u32]>,
    /// The nodes that start the first election, unless all do.
    #[parameter(skip)]
    initiators: Rc<[ProcessId]>,
}

impl Config {
    /// Returns a node's id in the election.
    fn id(&self, node: ProcessId) -> u32 {
        self.ids.get(node.index()).copied().unwrap_or(u32::from(node.0) + 1)
    }

    fn is_higher(&self, node: ProcessId, other: ProcessId) -> bool {
        self.id(node) > self.id(other)
    }

    fn highest_id(&self) -> u32 {
        self.ids.iter().copied().max().unwrap_or(saturating_u32(self.ring.len()))
    }

    fn is_highest(&self, node: ProcessId) -> bool {
        self.id(node) == self.highest_id()
    }

    fn ring_index(&self, node: ProcessId) -> usize {
        self.ring.iter().position(|id| *id == node).unwrap_or(0)
    }

    fn successor(&self, node: ProcessId) -> ProcessId {
        self.ring[(self.ring_index(node) + 1) % self.ring.len()]
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Algorithm {
    Bully,
    Ring,
}

choices! { Algorithm {
    Bully = "bully", "election.parameter.algorithm.bully";
    Ring = "ring", "election.parameter.algorithm.ring";
} }

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Order {
    Random,
    Ascending,
    Descending,
}

choices! { Order {
    Random = "random", "election.parameter.order.random";
    Ascending = "rising", "election.parameter.order.rising";
    Descending = "falling", "election.parameter.order.falling";
} }

mutants! { "election.mutant." {
    /// Bully: a node ignores election messages from lower nodes.
    NoAnswer = "no-answer" breaks "highest-wins",
    /// Ring: a node forwards candidates with lower ids than its own.
    PassAll = "pass-all" breaks "highest-wins",
    /// Bully: a node that accepts a leader leaves its response timer running.
    KeepResponseTimer = "keep-response-timer" breaks "highest-wins",
} }

impl Protocol for Election {
    type Config = Config;
    type Node = node::Node;
    type Durable = ();
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    fn derive(config: &mut Config, count: u16, seed: u64) {
        let all: Vec<_> = (0..count).map(ProcessId).collect();
        config.ring = match if config.ids.is_empty() { config.order } else { Order::Ascending } {
            Order::Ascending => all.into(),
            Order::Descending => all.into_iter().rev().collect(),
            Order::Random => hashing::HashRing::new(seed, &all, 1).successors(0).collect(),
        };
    }

    fn times_out(timer: node::Timer) -> bool {
        timer == node::Timer::Campaign
    }

    forward!(start => |cx, &()| node::Node::start(cx), step => node::Node::step);
}
