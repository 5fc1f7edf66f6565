//! A lock service gives one worker at a time a lease (Gray and Cheriton 1989). The holder reads a counter from a store
//! and writes it back, one higher. With fencing the store refuses all but the highest token that it has seen (Burrows
//! 2006; Kleppmann 2016).

mod node;
pub mod properties;
mod spec;
mod view;

use crate::api::metadata::mutants;
use consistory_kernel::{Cx, Event, MS, Never, Parameter, ParameterKind, Protocol, Time, parameters};
use std::rc::Rc;

pub use Leases as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Leases;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    /// The store checks tokens.
    fencing: bool,
    /// Length of a lease.
    lease: Time,
}

impl Default for Config {
    fn default() -> Self {
        Self { fencing: true, lease: 300 * MS }
    }
}

mutants! { "leases.mutant." {
    /// The store learns of a new token only when its holder writes.
    UnfencedReads = "unfenced-reads" breaks "no-lost-update",
    /// After a restart the lock service counts from 1 again.
    ForgetToken = "forget-token" breaks "tokens-rise",
    /// After a restart the lock service does not wait for the last lease to end.
    NoGrace = "no-grace" breaks "one-lease",
} }

impl Protocol for Leases {
    type Config = Config;
    type Node = node::Node;
    type Durable = Rc<node::Kept>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "leases.parameter." {
        fixed fencing: ParameterKind::SWITCH,
        fixed lease: ParameterKind::Duration(100 * MS, 600_000 * MS),
    } };

    fn start(cx: &mut Cx<'_, Self>, disk: &Self::Durable) -> Self::Node {
        node::Node::start(cx, disk)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
