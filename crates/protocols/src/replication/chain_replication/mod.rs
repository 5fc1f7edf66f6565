//! Chain replication (van Renesse and Schneider 2004).
//!
//! `server` passes updates down and acknowledgements up; `master` removes who is silent, and adds who returns behind the
//! tail.

mod master;
mod node;
pub mod properties;
mod server;
mod spec;
mod view;

use crate::api::metadata::mutants;
use crate::blocks::kv;
use consistory_kernel::{Cx, Event, MS, Parameter, ParameterKind, Protocol, Time, parameters};

pub use ChainReplication as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct ChainReplication;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    /// Time between heartbeats.
    heartbeat: Time,
}

impl Default for Config {
    fn default() -> Self {
        Self { heartbeat: 60 * MS }
    }
}

mutants! { "chain-replication.mutant." {
    /// The head answers a write at once.
    HeadReplies = "head-replies" breaks "strong-consistency",
    /// Every server of the chain answers reads.
    ReadAnywhere = "read-anywhere" breaks "strong-consistency",
    /// A server takes an update although it lacks earlier ones.
    SkipGaps = "skip-gaps" breaks "update-propagation",
    /// A server becomes the tail without the history of the one before.
    NoHistory = "no-history" breaks "strong-consistency",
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

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "chain-replication.parameter." {
        fixed heartbeat: ParameterKind::Duration(5 * MS, 60_000 * MS),
    } };

    fn start(cx: &mut Cx<'_, Self>, disk: &Self::Durable) -> Self::Node {
        node::Node::start(cx, disk)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
