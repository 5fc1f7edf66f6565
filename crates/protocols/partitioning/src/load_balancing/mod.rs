//! Users, a load balancer and servers with queues: the supermarket model (Mitzenmacher 2001), extended with common
//! production mechanisms.
//!
//! `users` generates, retries and hedges requests, behind the circuit breaker in `breaker`. `balancer` tracks load and
//! health, `policy` selects a server, and `server` processes requests. `theory` computes the expected response times,
//! and `why` words the decisions.
//!
//! The users are modelled as a node because the simulator's clients are closed-loop: they wait for each response.

mod balancer;
mod breaker;
mod diagram;
mod ewma;
mod node;
mod oracle;
mod policy;
pub(crate) mod properties;
mod server;
mod spec;
mod theory;
mod users;
mod view;
mod why;

use consistory_kernel::{Latency, MS, Never, PPM, Parameter, Ppm, Protocol, Time, choices};
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(LoadBalancing);

type Cx<'a> = consistory_kernel::Cx<'a, LoadBalancing>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct LoadBalancing;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "load-balancing")]
pub(crate) struct Config {
    /// The server selection policy.
    #[parameter(live, choice, default = Policy::RoundRobin)]
    policy: Policy,
    /// The number of servers sampled (d in the power of d choices).
    #[parameter(live, number = 1..=100, default = 2)]
    choices: u32,
    /// The offered load, as a fraction of the total capacity at full speed.
    #[parameter(live, ratio = ..=PPM, default = 700_000)]
    utilisation: Ppm,
    /// The service time distribution.
    #[parameter(live, latency, default = Some(SERVICE))]
    service: Option<Latency>,
    /// The fraction of requests for a single hot key.
    #[parameter(live, ratio = ..=PPM, default = 0)]
    hot: Ppm,
    /// The refresh interval of the load data, or 0 if it is always current.
    #[parameter(live, duration = 0..=600_000 * MS, default = 0)]
    stale: Time,
    /// The number of requests that a server processes concurrently.
    #[parameter(fixed, number = 1..=64, default = 1)]
    capacity: u32,
    /// The queue length at which a server sheds load, or 0 for no limit.
    #[parameter(live, number = 0..=10_000, default = 0)]
    queue: u32,
    /// The time that a restarted server takes to reach full speed.
    #[parameter(live, duration = 0..=600_000 * MS, default = 0)]
    warm_up: Time,
    /// The time over which traffic to a recovered server ramps up.
    #[parameter(live, duration = 0..=600_000 * MS, default = 0)]
    slow_start: Time,
    /// The health check interval, or 0 to disable health checks.
    #[parameter(live, duration = 0..=600_000 * MS, default = 0)]
    checks: Time,
    /// The number of consecutive failures that eject a server, or 0 to disable ejection.
    #[parameter(live, number = 0..=1_000, default = 0)]
    eject_after: u32,
    /// The panic threshold: if a smaller fraction of servers is healthy, the balancer uses all of them.
    #[parameter(live, ratio = ..=PPM, default = 0)]
    panic: Ppm,
    /// The timeout of each attempt, or 0 for none.
    #[parameter(live, duration = 0..=600_000 * MS, default = 0)]
    timeout: Time,
    /// The maximum number of retries per request.
    #[parameter(live, number = 0..=10, default = 0)]
    retries: u32,
    /// The budget for retries and hedges, as a fraction of requests, or 0 for no limit.
    #[parameter(live, ratio = ..=PPM, default = 0)]
    budget: Ppm,
    /// The delay before a hedged request is sent, or 0 to disable hedging.
    #[parameter(live, duration = 0..=600_000 * MS, default = 0)]
    hedge: Time,
    /// The number of consecutive failures that open the circuit breaker, or 0 to disable it.
    #[parameter(live, number = 0..=1_000, default = 0)]
    breaker: u32,
    /// The base ejection time, and the time for which the circuit breaker stays open.
    #[parameter(live, duration = MS..=600_000 * MS, default = 500 * MS)]
    rest: Time,
}

const SERVICE: Latency = Latency::Exponential(40 * MS);

impl Config {
    fn service(&self) -> Latency {
        self.service.clone().unwrap_or(SERVICE)
    }

    /// Returns the mean service time.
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
    /// Users accept the responses to both attempts of a hedged request.
    EveryAnswer = "every-answer" breaks "answered-once",
    /// A retry is not charged to the budget.
    FreeRetries = "free-retries" breaks "within-budget",
    /// The hash ring still routes to servers that are out of service.
    BlindRing = "blind-ring" breaks "only-healthy",
    /// A server with a full queue rejects only first attempts.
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

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward! {
        start => node::Node::start,
        step => |node, cx, event| node::Node::step(node, cx, &event),
    }
}
