//! Chain replication (van Renesse and Schneider 2004).
//!
//! `server` forwards updates towards the tail and acknowledgements towards the head. `master` removes servers that miss
//! their heartbeats, and appends recovered servers after the tail.

mod diagram;
mod master;
mod node;
mod oracle;
pub(crate) mod properties;
mod server;
mod service;
mod spec;
mod view;
mod why;

use consistory_kernel::{MS, Parameter, Protocol, Time};
use consistory_protocol_api::blocks::kv;
use consistory_protocol_api::{Parameters, forward, mutants};

consistory_protocol_api::register!(ChainReplication);

type Cx<'a> = consistory_kernel::Cx<'a, ChainReplication>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct ChainReplication;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "chain-replication")]
pub(crate) struct Config {
    /// The heartbeat interval, in microseconds.
    #[parameter(fixed, duration = 5 * MS..=60_000 * MS, default = 60 * MS)]
    heartbeat: Time,
    /// The service time of a read at the tail.
    #[parameter(fixed, duration = 0..=1_000 * MS, default = 0)]
    query_time: Time,
    /// The service time of an update at the head.
    #[parameter(fixed, duration = 0..=1_000 * MS, default = 0)]
    update_time: Time,
    /// The service time of an update at any other server.
    #[parameter(fixed, duration = 0..=1_000 * MS, default = 0)]
    apply_time: Time,
}

mutants! { "chain-replication.mutant." {
    /// The head replies to a write at once.
    HeadReplies = "head-replies" breaks "strong-consistency",
    /// Every server in the chain serves reads.
    ReadAnywhere = "read-anywhere" breaks "strong-consistency",
    /// A server applies an update although earlier ones are missing.
    SkipGaps = "skip-gaps" breaks "update-propagation",
    /// A server becomes the tail without a state transfer from its predecessor.
    NoHistory = "no-history" breaks "strong-consistency",
    /// A server adopts an outdated chain.
    AcceptOldChain = "accept-old-chain" breaks "strong-consistency",
} }

impl Protocol for ChainReplication {
    type Config = Config;
    type Node = node::Node;
    type Durable = node::Disk;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = kv::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => node::Node::start, step => node::Node::step);
}
