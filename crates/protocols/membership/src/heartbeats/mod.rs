//! All-to-all heartbeat failure detection. A node declares a peer dead after a fixed timeout, or when the accrual
//! suspicion level φ reaches a threshold (Hayashibara et al. 2004). `phi` computes φ.

mod diagram;
mod node;
mod notes;
mod oracle;
mod phi;
pub(crate) mod properties;
mod spec;
mod view;

use consistory_kernel::{MS, Never, Parameter, Protocol, Time, choices};
use consistory_protocol_api::blocks::numbers::to_f64;
use consistory_protocol_api::{Parameters, forward, mutants};

consistory_protocol_api::register!(Heartbeats);

/// The heartbeat failure detector.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Heartbeats;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "heartbeats")]
pub(crate) struct Config {
    /// The detection method.
    #[parameter(live, choice, default = Method::Timeout)]
    detector: Method,
    /// The heartbeat interval.
    #[parameter(live, duration = MS..=60_000 * MS, default = 100 * MS)]
    interval: Time,
    /// The timeout of the fixed-timeout detector.
    #[parameter(live, duration = MS..=600_000 * MS, default = 150 * MS)]
    timeout: Time,
    /// The φ threshold.
    #[parameter(live, number = 1..=16, default = 3)]
    threshold: u32,
    /// The sampling window size: the number of inter-arrival times that φ is estimated from.
    #[parameter(fixed, number = 2..=1_000, default = 100)]
    window: u32,
    /// The minimum standard deviation that φ assumes.
    #[parameter(live, duration = 100..=60_000 * MS, default = 10 * MS)]
    deviation: Time,
    /// For each threshold from 1 to 16, the number of standard deviations above the mean at which φ reaches it.
    #[parameter(skip)]
    deviations: [f64; 16],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Method {
    Timeout,
    Phi,
}

choices! { Method {
    Timeout = "timeout", "heartbeats.parameter.detector.timeout";
    Phi = "phi", "heartbeats.parameter.detector.phi";
} }

mutants! { "heartbeats.mutant." {
    /// A node that was declared dead stays dead even when its heartbeats resume.
    NeverForgive = "never-forgive" breaks "forgives",
} }

impl Protocol for Heartbeats {
    type Config = Config;
    type Node = node::Node;
    type Durable = ();
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    fn derive(config: &mut Config, _: u16, _: u64) {
        config.deviations = core::array::from_fn(|index| phi::deviations_for(to_f64(index as u64 + 1)));
    }

    fn times_out(timer: node::Timer) -> bool {
        timer != node::Timer::Heartbeat
    }

    forward! {
        start => |cx, &()| node::Node::start(cx),
        step => |node, cx, event| node::Node::step(node, cx, &event),
    }
}
