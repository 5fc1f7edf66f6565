//! SWIM (Das, Gupta and Motivala 2002), with the optional Lifeguard extensions (Dadgar, Phillips and Currey 2018).
//!
//! `node` runs the probes. `members` maintains the membership list and piggybacks updates on probe messages.
//! `why` words their decisions.

mod diagram;
mod members;
mod node;
mod notes;
mod oracle;
pub(crate) mod properties;
mod spec;
mod view;
mod why;

use consistory_kernel::{MS, Never, Parameter, Protocol, Time, choices};
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(Swim);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Swim;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "swim")]
pub(crate) struct Config {
    /// The protocol period.
    #[parameter(live, duration = 10 * MS..=60_000 * MS, default = 200 * MS)]
    period: Time,
    /// The timeout of a direct ping, after which indirect probes are sent.
    #[parameter(live, duration = MS..=60_000 * MS, default = 50 * MS)]
    timeout: Time,
    /// The number of indirect probes (k).
    #[parameter(live, number = 0..=16, default = 3)]
    helpers: u32,
    /// The suspicion multiplier: the timeout is this many periods times log₁₀ n.
    #[parameter(live, number = 1..=10_000, default = 3)]
    suspicion: u32,
    /// Whether Lifeguard's local health awareness is enabled.
    #[parameter(live, switch, default = false)]
    lifeguard: bool,
    /// How probe targets are selected.
    #[parameter(live, choice, default = Targets::RoundRobin)]
    targets: Targets,
    /// Whether protocol periods are synchronised across nodes.
    #[parameter(fixed, choice, default = Rounds::Continuous)]
    rounds: Rounds,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Targets {
    RoundRobin,
    Random,
}

choices! { Targets {
    RoundRobin = "round-robin", "swim.parameter.targets.round-robin";
    Random = "random", "swim.parameter.targets.random";
} }

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Rounds {
    Continuous,
    Synchronous,
}

choices! { Rounds {
    Continuous = "continuous", "swim.parameter.rounds.continuous";
    Synchronous = "synchronous", "swim.parameter.rounds.synchronous";
} }

mutants! { "swim.mutant." {
    /// One failed probe declares a member dead.
    NoSuspicion = "no-suspicion" breaks "suspected-first",
    /// The last update received wins, regardless of its incarnation number.
    NoIncarnations = "no-incarnations" breaks "newest-wins",
} }

impl Protocol for Swim {
    type Config = Config;
    type Node = node::Node;
    type Durable = Rc<u32>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => node::Node::start, step => node::Node::step);
}
