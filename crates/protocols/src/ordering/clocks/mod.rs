//! Four clocks at every node: its physical one, Lamport's (1978), a vector (Mattern 1989) and a hybrid one (Kulkarni et al.
//! 2014). The nodes share registers, and one of the four decides which write is the later.

mod node;
pub mod properties;
mod spec;
mod view;

use crate::api::metadata::mutants;
use consistory_kernel::{Chosen, Cx, Event, MS, Parameter, ParameterKind, Protocol, Time, choices, parameters};

pub use Clocks as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Clocks;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    decides: Decides,
    every: Time,
}

/// The clock that orders writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Decides {
    Physical,
    Lamport,
    Hybrid,
    Vector,
}

choices! { Decides {
    Physical = "physical", "clocks.physical";
    Lamport = "lamport", "clocks.lamport";
    Hybrid = "hybrid", "clocks.hybrid";
    Vector = "vector", "clocks.vector";
} }

mutants! { "clocks.mutant." {
    /// The stamps of a message do not advance the receiver's clocks (against Lamport's IR2).
    IgnoreStamps = "ignore-stamps" breaks "clock-condition",
    /// The clocks begin anew after a restart.
    ForgetClocks = "forget-clocks" breaks "clock-condition",
    /// The hybrid clock counts in its time, as in the paper's naive algorithm.
    NoCounter = "no-counter" breaks "near-physical",
} }

impl Protocol for Clocks {
    type Config = Config;
    type Node = node::Node;
    type Durable = std::rc::Rc<node::State>;
    type Message = node::Message;
    type Timer = ();
    type Op = crate::blocks::register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "clocks.parameter." {
        fixed decides: ParameterKind::Choice(Decides::CHOICES),
        live every: ParameterKind::Duration(MS, 600_000 * MS),
    } };

    fn start(cx: &mut Cx<'_, Self>, durable: &Self::Durable) -> Self::Node {
        node::Node::start(cx, durable)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
