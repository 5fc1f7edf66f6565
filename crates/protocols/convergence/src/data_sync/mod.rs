//! Anti-entropy between replicas of a table, by full transfer, delta transfer or Merkle tree comparison (Demers et al.
//! 1987; Merkle 1987). The tree comparison follows Dynamo (`DeCandia` et al. 2007, §4.7).
//!
//! `table` is a replica's data, `wire` encodes it, `node` serves clients and repairs corruption, `exchange`
//! implements the three methods, and `why` explains a run.

mod diagram;
mod exchange;
mod node;
mod notes;
mod oracle;
pub(crate) mod properties;
mod spec;
mod table;
mod view;
mod why;
mod wire;

use consistory_kernel::{MS, Parameter, Ppm, Protocol, Time, choices};
use consistory_protocol_api::{Parameters, forward, mutants};

consistory_protocol_api::register!(DataSync);

type Cx<'a> = consistory_kernel::Cx<'a, DataSync>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct DataSync;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "data-sync")]
pub(crate) struct Config {
    #[parameter(fixed, number = 2..=1_024, default = 16)]
    entries: u32,
    #[parameter(live, choice, default = Method::Tree)]
    method: Method,
    #[parameter(live, choice, default = Direction::Both)]
    direction: Direction,
    #[parameter(fixed, choice, default = Conflicts::LastWriter)]
    conflicts: Conflicts,
    #[parameter(live, switch, default = false)]
    compression: bool,
    /// The maximum number of entries per message.
    #[parameter(live, number = 1..=1_024, default = 256)]
    batch: u32,
    #[parameter(live, duration = 50 * MS..=600_000 * MS, default = 400 * MS)]
    every: Time,
    /// The probability that an entry is corrupted in transit.
    #[parameter(live, ratio = ..=1_000_000, default = 0)]
    noise: Ppm,
    /// The probability that a bit flips on a node's disk after each of its rounds.
    #[parameter(live, ratio = ..=1_000_000, default = 0)]
    rot: Ppm,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Method {
    Full,
    Delta,
    Tree,
}

choices! { Method {
    Full = "full", "data-sync.parameter.method.full";
    Delta = "delta", "data-sync.parameter.method.delta";
    Tree = "tree", "data-sync.parameter.method.tree";
} }

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Direction {
    Push,
    Pull,
    Both,
}

choices! { Direction {
    Push = "push", "data-sync.parameter.direction.push";
    Pull = "pull", "data-sync.parameter.direction.pull";
    Both = "push-pull", "data-sync.parameter.direction.both";
} }

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Conflicts {
    LastWriter,
    KeepBoth,
}

choices! { Conflicts {
    LastWriter = "last-writer-wins", "data-sync.parameter.conflicts.last";
    KeepBoth = "keep-both", "data-sync.parameter.conflicts.both";
} }

mutants! { "data-sync.mutant." {
    /// Checksums are not verified.
    NoChecksum = "no-checksum" breaks "no-corruption",
    /// A received entry overwrites the local one regardless of its version.
    NoVersions = "no-versions" breaks "no-lost-update",
} }

impl Protocol for DataSync {
    type Config = Config;
    type Node = node::Node;
    type Durable = table::Table;
    type Message = node::Message;
    type Timer = ();
    type Op = consistory_protocol_api::blocks::register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => node::Node::start, step => node::Node::step);
}
