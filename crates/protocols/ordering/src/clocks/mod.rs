//! Compares four clocks on every node: physical, Lamport (1978), vector (Mattern 1989) and hybrid logical (Kulkarni et
//! al. 2014). The nodes replicate registers, and one of the clocks orders the writes.

mod diagram;
mod lost_updates;
mod node;
mod oracle;
pub(crate) mod properties;
mod spec;
mod view;
mod why;

use consistory_kernel::{MS, Parameter, Protocol, Time, choices};
use consistory_protocol_api::{Parameters, forward, mutants};

consistory_protocol_api::register!(Clocks);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Clocks;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "clocks")]
pub(crate) struct Config {
    #[parameter(fixed, choice, default = ClockKind::Lamport)]
    decides: ClockKind,
    #[parameter(live, duration = MS..=600_000 * MS, default = 150 * MS)]
    every: Time,
    /// Whether nodes send only when a statement tells them to.
    #[parameter(fixed, switch, default = false)]
    scripted: bool,
}

/// The clock that orders writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ClockKind {
    Physical,
    Lamport,
    Hybrid,
    Vector,
}

choices! { ClockKind {
    Physical = "physical", "clocks.physical";
    Lamport = "lamport", "clocks.lamport";
    Hybrid = "hybrid", "clocks.hybrid";
    Vector = "vector", "clocks.vector";
} }

mutants! { "clocks.mutant." {
    /// A receiver does not advance its clocks to a message's timestamps, which violates Lamport's rule IR2.
    IgnoreStamps = "ignore-stamps" breaks "clock-condition",
    /// The clocks are reset on restart.
    ForgetClocks = "forget-clocks" breaks "clock-condition",
    /// The hybrid clock increments its time instead of a separate counter, as in the paper's naive algorithm.
    NoCounter = "no-counter" breaks "near-physical",
} }

impl Protocol for Clocks {
    type Config = Config;
    type Node = node::Node;
    type Durable = std::rc::Rc<node::State>;
    type Message = node::Message;
    type Timer = ();
    type Op = consistory_protocol_api::blocks::register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => node::Node::start, step => node::Node::step);
}
