//! SWIM (Das, Gupta and Motivala 2002), and Lifeguard (Dadgar, Phillips and Currey 2018) as a switch.
//!
//! `node` probes; `members` keeps what is known of the others, and spreads it on the probes.

mod members;
mod node;
pub mod properties;
mod spec;
mod view;

use crate::api::metadata::mutants;
use consistory_kernel::{Chosen, Cx, Event, MS, Never, Parameter, ParameterKind, Protocol, Time, choices, parameters};
use std::rc::Rc;

pub use Swim as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Swim;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    /// Protocol period.
    period: Time,
    /// Wait before helpers are asked.
    timeout: Time,
    /// Helpers (k).
    helpers: u32,
    /// Periods of suspicion, times log₁₀ n.
    suspicion: u32,
    /// Lifeguard: local health.
    lifeguard: bool,
    /// Whom to ping.
    targets: Targets,
    /// Periods begin.
    rounds: Rounds,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            period: 200 * MS,
            timeout: 50 * MS,
            helpers: 3,
            suspicion: 3,
            lifeguard: false,
            targets: Targets::RoundRobin,
            rounds: Rounds::Continuous,
        }
    }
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
    /// The last rumour counts, whatever its incarnation number.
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

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "swim.parameter." {
        live period: ParameterKind::Duration(10 * MS, 60_000 * MS),
        live timeout: ParameterKind::Duration(MS, 60_000 * MS),
        live helpers: ParameterKind::Number(0, 16),
        live suspicion: ParameterKind::Number(1, 10_000),
        live lifeguard: ParameterKind::SWITCH,
        live targets: ParameterKind::Choice(Targets::CHOICES),
        fixed rounds: ParameterKind::Choice(Rounds::CHOICES),
    } };

    fn start(cx: &mut Cx<'_, Self>, disk: &Self::Durable) -> Self::Node {
        node::Node::start(cx, disk)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
