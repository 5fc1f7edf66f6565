//! Peers that bring their copies of a table in step: by sending all of it, what has changed, or what hash trees find to differ
//! (Demers et al. 1987; Merkle 1987).
//!
//! `table` is a copy, `wire` its bytes, `node` serves clients and mends damage, `exchange` has the three methods.

mod exchange;
mod node;
pub mod properties;
mod spec;
mod table;
mod view;
mod wire;

use crate::api::metadata::mutants;
use consistory_kernel::{Chosen, Cx, Event, MS, Parameter, ParameterKind, Ppm, Protocol, Time, choices, parameters};

pub use DataSync as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct DataSync;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    entries: u32,
    method: Method,
    direction: Direction,
    conflicts: Conflicts,
    compression: bool,
    /// Most entries in one message.
    batch: u32,
    every: Time,
    /// How likely a bit of an entry flips on its way.
    noise: Ppm,
    /// How likely a bit flips on a node's disk after its round.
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
    /// Nobody looks at checksums.
    NoChecksum = "no-checksum" breaks "no-corruption",
    /// What arrives overwrites, whatever its version.
    NoVersions = "no-versions" breaks "no-lost-update",
} }

impl Protocol for DataSync {
    type Config = Config;
    type Node = node::Node;
    type Durable = table::Table;
    type Message = node::Message;
    type Timer = ();
    type Op = crate::blocks::register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "data-sync.parameter." {
        fixed entries: ParameterKind::Number(2, 1_024),
        live method: ParameterKind::Choice(Method::CHOICES),
        live direction: ParameterKind::Choice(Direction::CHOICES),
        fixed conflicts: ParameterKind::Choice(Conflicts::CHOICES),
        live compression: ParameterKind::SWITCH,
        live batch: ParameterKind::Number(1, 1_024),
        live every: ParameterKind::Duration(50 * MS, 600_000 * MS),
        live noise: ParameterKind::Ratio(1_000_000),
        live rot: ParameterKind::Ratio(1_000_000),
    } };

    fn start(cx: &mut Cx<'_, Self>, durable: &Self::Durable) -> Self::Node {
        node::Node::start(cx, durable)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
