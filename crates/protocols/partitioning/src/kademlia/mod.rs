//! Kademlia (Maymounkov and Mazières 2002), with identifiers of up to 32 bits.
//!
//! `buckets` is the routing table, `lookup` implements the iterative lookup and the operations built on it, and `keys`
//! maintains the stored values. `why` words the decisions.

mod buckets;
mod diagram;
mod keys;
mod lookup;
mod node;
mod oracle;
pub(crate) mod properties;
mod spec;
mod view;
mod why;

use crate::dht;
use consistory_kernel::{MS, Membership, Parameter, ProcessId, Protocol, Time};
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(Kademlia);

type Cx<'a> = consistory_kernel::Cx<'a, Kademlia>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Kademlia;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "kademlia")]
pub(crate) struct Config {
    /// The bucket size, which is also the replication factor (k).
    #[parameter(fixed, number = 1..=20, default = 3)]
    k: u32,
    /// The lookup concurrency (α).
    #[parameter(live, number = 1..=20, default = 2)]
    alpha: u32,
    /// The number of nodes that may join later.
    #[parameter(fixed, number = 0..=1_000, default = 0)]
    spare: u32,
    /// The interval at which a node refreshes a bucket and republishes its keys.
    #[parameter(live, duration = 100 * MS..=3_600_000 * MS, default = 10_000 * MS)]
    refresh: Time,
    /// The failure detection timeout.
    #[parameter(fixed, duration = MS..=60_000 * MS, default = 60 * MS)]
    timeout: Time,
    /// The identifiers of the nodes.
    #[parameter(skip)]
    ids: Rc<dht::NodeIds>,
    /// The length of identifiers, as set.
    #[parameter(fixed, number = 1..=32, default = u32::BITS, label = "dht.parameter.bits")]
    bits: u32,
    /// The identifiers that the user chose for the nodes. Empty if they are hashed.
    #[parameter(skip)]
    chosen_ids: Rc<[u32]>,
    /// The identifier space in use.
    #[parameter(skip)]
    space: dht::IdSpace,
}

impl Config {
    fn position(&self, node: ProcessId) -> u32 {
        self.ids.of[node.index()]
    }

    /// Returns the length of the common prefix of two nodes' identifiers, which is their bucket index.
    fn bucket(&self, one: ProcessId, other: ProcessId) -> u32 {
        (self.position(one) ^ self.position(other)).leading_zeros()
    }

    /// Returns all nodes whose identifiers share the first `bits` bits with `position`.
    fn subtree(&self, position: u32, bits: u32) -> &[(u32, ProcessId)] {
        let points = &self.ids.circle.points;
        let rest = u32::MAX.checked_shr(bits).unwrap_or(0);
        &points[points.partition_point(|(at, _)| *at < position & !rest)
            ..points.partition_point(|(at, _)| *at <= position | rest)]
    }
}

mutants! { "kademlia.mutant." {
    /// A new contact evicts the least recently seen one from a full bucket without pinging it.
    EvictOldest = "evict-oldest" breaks "keeps-the-living",
    /// A lookup queries only the node's own contacts, not the nodes that they return.
    OneRound = "one-round" breaks "finds-closest",
} }

impl Protocol for Kademlia {
    type Config = Config;
    type Node = node::Node;
    type Durable = ();
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = consistory_protocol_api::blocks::register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;
    const MEMBERSHIP: Option<Membership<Self>> = Some(Membership {
        founders: |config, nodes| dht::initial_members(nodes, config.spare),
        farewell: Some(node::Timer::Leave),
    });

    fn derive(config: &mut Config, nodes: u16, seed: u64) {
        let mut ids = dht::NodeIds::new(nodes, config.spare, seed);
        config.space = ids.assign(config.bits, &config.chosen_ids);
        config.ids = Rc::new(ids);
    }

    forward!(start => |cx, &()| node::Node::start(cx), step => node::Node::step);
}
