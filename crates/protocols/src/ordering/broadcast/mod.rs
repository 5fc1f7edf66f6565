//! Reliable broadcast, and three orders on top of it: each sender's own, the causal one (Birman, Schiper and Stephenson 1991),
//! and a total one by time stamps (Lamport 1978). What is broadcast are changes of a key-value store; reads are local.

mod node;
pub mod properties;
mod spec;
mod view;

use crate::api::metadata::mutants;
use consistory_kernel::{Chosen, Cx, Event, MS, Parameter, ParameterKind, Protocol, Time, choices, parameters};

pub use Broadcast as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Broadcast;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    order: Order,
    /// Whether a node passes on what others have broadcast.
    relay: bool,
    retry: Time,
}

/// In which order posts are delivered; each includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Order {
    Any,
    Fifo,
    Causal,
    Total,
}

choices! { Order {
    Any = "any", "broadcast.parameter.order.any";
    Fifo = "fifo", "broadcast.parameter.order.fifo";
    Causal = "causal", "broadcast.parameter.order.causal";
    Total = "total", "broadcast.parameter.order.total";
} }

mutants! { "broadcast.mutant." {
    /// A post that comes again is delivered again.
    DeliverTwice = "deliver-twice" breaks "at-most-once",
    /// In the sender's order, nobody waits for a missing number.
    IgnoreNumbers = "ignore-numbers" breaks "chosen-order",
    /// In causal order, nobody waits for what the sender had delivered.
    IgnoreVectors = "ignore-vectors" breaks "chosen-order",
    /// In total order, nobody waits to hear a later time from everybody.
    IgnoreSilence = "ignore-silence" breaks "chosen-order",
} }

impl Protocol for Broadcast {
    type Config = Config;
    type Node = node::Node;
    type Durable = node::Durable;
    type Message = node::Message;
    type Timer = ();
    type Op = crate::blocks::kv::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "broadcast.parameter." {
        fixed order: ParameterKind::Choice(Order::CHOICES),
        live relay: ParameterKind::SWITCH,
        live retry: ParameterKind::Duration(MS, 600_000 * MS),
    } };

    fn start(cx: &mut Cx<'_, Self>, durable: &Self::Durable) -> Self::Node {
        node::Node::start(cx, durable)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
