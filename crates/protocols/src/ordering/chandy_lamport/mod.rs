//! Distributed snapshots (Chandy and Lamport 1985): branches of a bank pass money around, and a read counts all of it without
//! stopping anybody.
//!
//! `channel` makes the reliable, ordered channels that the paper assumes; `node` has its two rules.

mod channel;
mod node;
pub mod properties;
mod spec;
mod view;

use crate::api::metadata::mutants;
use consistory_kernel::{Cx, Event, MS, Parameter, ParameterKind, Protocol, Time, parameters};

pub use ChandyLamport as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct ChandyLamport;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    every: Time,
    retry: Time,
}

mutants! { "chandy-lamport.mutant." {
    /// Channels hand on what arrives, so that money can overtake a marker.
    NoFifo = "no-fifo" breaks "consistent-cut",
    /// Only balances are recorded.
    IgnoreChannels = "ignore-channels" breaks "money-kept",
} }

impl Protocol for ChandyLamport {
    type Config = Config;
    type Node = node::Node;
    type Durable = std::rc::Rc<node::State>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = crate::blocks::counter::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "chandy-lamport.parameter." {
        live every: ParameterKind::Duration(MS, 600_000 * MS),
        live retry: ParameterKind::Duration(MS, 600_000 * MS),
    } };

    fn start(cx: &mut Cx<'_, Self>, durable: &Self::Durable) -> Self::Node {
        node::Node::start(cx, durable)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }

    fn times_out(timer: node::Timer) -> bool {
        timer == node::Timer::Pay
    }
}
