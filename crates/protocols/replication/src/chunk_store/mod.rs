//! Replicated chunks with re-replication, after the Google File System (Ghemawat, Gobioff and Leung 2003).
//!
//! `master` learns chunk locations from heartbeats and schedules re-replication, `server` copies chunks at a limited
//! rate, and `racks` places the replicas.

mod diagram;
mod master;
mod node;
mod oracle;
pub(crate) mod properties;
mod racks;
mod server;
mod spec;
mod view;
mod why;

use consistory_kernel::{MS, Never, Parameter, Protocol, Time, choices};
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(ChunkStore);

type Cx<'a> = consistory_kernel::Cx<'a, ChunkStore>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct ChunkStore;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "chunk-store")]
pub(crate) struct Config {
    /// The number of chunks, of 1 MB each.
    #[parameter(fixed, number = 1..=10_000, default = 12)]
    chunks: u32,
    /// The replication factor.
    #[parameter(fixed, number = 1..=9, default = 3)]
    copies: u32,
    #[parameter(fixed, number = 1..=100, default = 3)]
    racks: u32,
    #[parameter(fixed, choice, default = PlacementPolicy::Racks)]
    placement: PlacementPolicy,
    /// Each server's re-replication bandwidth, in MB/s.
    #[parameter(live, number = 1..=10_000, default = 20)]
    bandwidth: u32,
    /// The maximum number of concurrent repairs, or 0 for no limit.
    #[parameter(live, number = 0..=1_000, default = 0)]
    repairs: u32,
    /// The heartbeat interval, in microseconds.
    #[parameter(live, duration = 5 * MS..=60_000 * MS, default = 60 * MS)]
    heartbeat: Time,
    /// The initial chunks of each node.
    #[parameter(skip)]
    initial_chunks: Rc<[node::ChunkSet]>,
}

impl Config {
    /// Returns how long a server takes to send a chunk, in microseconds.
    fn copy_time(&self) -> Time {
        1_000 * MS / u64::from(self.bandwidth)
    }

    /// Returns the target number of replicas: the replication factor, capped at the number of servers.
    fn target_replicas(&self) -> u32 {
        self.copies.min(saturating_u32(self.initial_chunks.len() - 1))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum PlacementPolicy {
    Racks,
    Random,
    OneRack,
}

choices! { PlacementPolicy {
    Racks = "racks", "chunk-store.parameter.placement.racks";
    Random = "random", "chunk-store.parameter.placement.random";
    OneRack = "one-rack", "chunk-store.parameter.placement.one-rack";
} }

mutants! { "chunk-store.mutant." {
    /// The master deletes an arbitrary excess replica, although an earlier deletion may be in flight.
    TrimAny = "trim-any" breaks "enough-copies",
} }

impl Protocol for ChunkStore {
    type Config = Config;
    type Node = node::Node;
    type Durable = node::ChunkSet;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    fn derive(config: &mut Config, count: u16, seed: u64) {
        config.initial_chunks = racks::initial_placement(config, count, seed);
    }

    forward!(start => node::Node::start, step => node::Node::step);
}
