//! Kademlia (Maymounkov and Mazières 2002), with identifiers of 32 bits.
//!
//! `buckets` is the routing table, `lookup` the iterative search and what follows it.

mod buckets;
mod lookup;
mod node;
pub mod properties;
mod spec;
mod view;

use crate::api::metadata::mutants;
use crate::partitioning::dht;
use consistory_kernel::{Cx, Event, MS, Parameter, ParameterKind, ProcessId, Protocol, Time, parameters};
use std::rc::Rc;

pub use Kademlia as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Kademlia;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    /// Contacts in a bucket, and copies of a key (k).
    k: u32,
    /// Questions at a time (α).
    alpha: u32,
    /// Nodes that may join later.
    spare: u32,
    /// Time between refreshing and republishing.
    refresh: Time,
    /// Silence that means a failure.
    timeout: Time,
    /// The identifiers of the nodes.
    ids: Rc<dht::Ids>,
}

impl Default for Config {
    fn default() -> Self {
        Self { k: 3, alpha: 2, spare: 0, refresh: 10_000 * MS, timeout: 60 * MS, ids: Rc::default() }
    }
}

impl Config {
    fn place(&self, node: ProcessId) -> u32 {
        self.ids.of[node.index()]
    }

    /// How many leading bits two nodes share.
    fn bucket(&self, one: ProcessId, other: ProcessId) -> u32 {
        (self.place(one) ^ self.place(other)).leading_zeros()
    }

    /// All nodes that share so many leading bits with a place.
    fn subtree(&self, place: u32, bits: u32) -> &[(u32, ProcessId)] {
        let (points, rest) = (&self.ids.circle.points, u32::MAX.checked_shr(bits).unwrap_or(0));
        &points[points.partition_point(|(at, _)| *at < place & !rest)
            ..points.partition_point(|(at, _)| *at <= place | rest)]
    }
}

mutants! { "kademlia.mutant." {
    /// A newcomer pushes the oldest contact out of a full bucket, without a ping.
    EvictOldest = "evict-oldest" breaks "keeps-the-living",
    /// A lookup asks the node's own contacts, and not those that they name.
    OneRound = "one-round" breaks "finds-closest",
} }

impl Protocol for Kademlia {
    type Config = Config;
    type Node = node::Node;
    type Durable = ();
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = crate::blocks::register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "kademlia.parameter." {
        fixed k: ParameterKind::Number(1, 20),
        live alpha: ParameterKind::Number(1, 20),
        fixed spare: ParameterKind::Number(0, 1_000),
        live refresh: ParameterKind::Duration(100 * MS, 3_600_000 * MS),
        fixed timeout: ParameterKind::Duration(MS, 60_000 * MS),
    } };
    const IS_OPEN: bool = true;

    fn founders(config: &Config, nodes: u16) -> u16 {
        dht::founders(nodes, config.spare)
    }

    fn derive(config: &mut Config, nodes: u16, seed: u64) {
        config.ids = Rc::new(dht::Ids::new(nodes, config.spare, seed));
    }

    fn start(cx: &mut Cx<'_, Self>, (): &()) -> Self::Node {
        node::Node::start(cx)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
