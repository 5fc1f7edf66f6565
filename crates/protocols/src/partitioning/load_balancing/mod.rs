//! Users, a balancer and servers with queues: the supermarket model (Mitzenmacher 2001), and what production adds to it.
//!
//! `users` asks, retries and hedges; `balancer` keeps count and checks health; `policy` chooses; `server` works; `theory`
//! says what to expect. Users are a node, because a client of the kernel waits for each answer.

mod balancer;
mod node;
mod policy;
pub mod properties;
mod server;
mod spec;
mod theory;
mod users;
mod view;

use crate::api::metadata::mutants;
use consistory_kernel::{
    Chosen, Cx, Event, Latency, MS, Never, PPM, Parameter, ParameterKind, Ppm, Protocol, Time, choices, parameters,
};
use std::rc::Rc;

pub use LoadBalancing as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct LoadBalancing;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    /// Policy.
    policy: Policy,
    /// Servers to look at.
    choices: u32,
    /// Load, of all servers at full speed.
    utilisation: Ppm,
    /// Service time.
    service: Option<Latency>,
    /// Requests for one hot key.
    hot: Ppm,
    /// Load figures are renewed every (0: always fresh).
    stale: Time,
    /// Requests that a server works on at once.
    capacity: u32,
    /// Shed load when so many wait (0: never).
    queue: u32,
    /// A restarted server is cold for.
    warm_up: Time,
    /// A server that returns is spared for.
    slow_start: Time,
    /// Time between health checks (0: none).
    checks: Time,
    /// Failures in a row that eject a server (0: never).
    eject_after: u32,
    /// Use all servers when fewer are healthy than.
    panic: Ppm,
    /// Users wait at most (0: for ever).
    timeout: Time,
    /// Retries.
    retries: u32,
    /// Budget of retries and hedges (0: no limit).
    budget: Ppm,
    /// Send a second copy after (0: never).
    hedge: Time,
    /// Failures in a row that open the breaker (0: never).
    breaker: u32,
    /// Length of an ejection, and of an open breaker.
    rest: Time,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            policy: Policy::RoundRobin,
            choices: 2,
            utilisation: 700_000,
            service: Some(SERVICE),
            hot: 0,
            stale: 0,
            capacity: 1,
            queue: 0,
            warm_up: 0,
            slow_start: 0,
            checks: 0,
            eject_after: 0,
            panic: 0,
            timeout: 0,
            retries: 0,
            budget: 0,
            hedge: 0,
            breaker: 0,
            rest: 500 * MS,
        }
    }
}

const SERVICE: Latency = Latency::Exponential(40 * MS);

impl Config {
    fn service(&self) -> Latency {
        self.service.clone().unwrap_or(SERVICE)
    }

    /// The mean service time.
    fn mean(&self) -> Time {
        theory::mean(&self.service()).max(1)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Policy {
    Random,
    RoundRobin,
    Weighted,
    LeastConnections,
    LeastLatency,
    Choices,
    IdleQueue,
    ConsistentHash,
    BoundedLoads,
}

choices! { Policy {
    Random = "random", "load-balancing.parameter.policy.random";
    RoundRobin = "round-robin", "load-balancing.parameter.policy.round-robin";
    Weighted = "weighted", "load-balancing.parameter.policy.weighted";
    LeastConnections = "least-connections", "load-balancing.parameter.policy.least-connections";
    LeastLatency = "least-latency", "load-balancing.parameter.policy.least-latency";
    Choices = "choices", "load-balancing.parameter.policy.choices";
    IdleQueue = "idle-queue", "load-balancing.parameter.policy.idle-queue";
    ConsistentHash = "consistent-hash", "load-balancing.parameter.policy.consistent-hash";
    BoundedLoads = "bounded-loads", "load-balancing.parameter.policy.bounded-loads";
} }

mutants! { "load-balancing.mutant." {
    /// Users take the answers to both copies of a hedged request.
    EveryAnswer = "every-answer" breaks "answered-once",
    /// A retry is not charged to the budget.
    FreeRetries = "free-retries" breaks "within-budget",
    /// The hash ring keeps servers that were taken out.
    BlindRing = "blind-ring" breaks "only-healthy",
    /// A full server turns away first attempts only.
    RetriesPass = "retries-pass" breaks "bounded-queues",
} }

impl Protocol for LoadBalancing {
    type Config = Config;
    type Node = node::Node;
    type Durable = Rc<u32>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "load-balancing.parameter." {
        live policy: ParameterKind::Choice(Policy::CHOICES),
        live choices: ParameterKind::Number(1, 100),
        live utilisation: ParameterKind::Ratio(PPM),
        live service: ParameterKind::Latency,
        live hot: ParameterKind::Ratio(PPM),
        live stale: ParameterKind::Duration(0, 600_000 * MS),
        fixed capacity: ParameterKind::Number(1, 64),
        live queue: ParameterKind::Number(0, 10_000),
        live warm_up: ParameterKind::Duration(0, 600_000 * MS),
        live slow_start: ParameterKind::Duration(0, 600_000 * MS),
        live checks: ParameterKind::Duration(0, 600_000 * MS),
        live eject_after: ParameterKind::Number(0, 1_000),
        live panic: ParameterKind::Ratio(PPM),
        live timeout: ParameterKind::Duration(0, 600_000 * MS),
        live retries: ParameterKind::Number(0, 10),
        live budget: ParameterKind::Ratio(PPM),
        live hedge: ParameterKind::Duration(0, 600_000 * MS),
        live breaker: ParameterKind::Number(0, 1_000),
        live rest: ParameterKind::Duration(MS, 600_000 * MS),
    } };

    fn start(cx: &mut Cx<'_, Self>, disk: &Self::Durable) -> Self::Node {
        node::Node::start(cx, disk)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, &event);
    }
}
