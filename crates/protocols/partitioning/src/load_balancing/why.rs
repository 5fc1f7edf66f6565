//! The decisions that explain a run. Each decision about an attempt sets it as a state, and uses the previous one.

use super::node::Attempt;
use super::server::Server;
use super::{Config, Policy};
use consistory_kernel::{ProcessId, Time};
use consistory_protocol_api::decisions::Decision;
use consistory_scene::{Arg, text};

/// The lengths at which a growing queue becomes a step.
const LONG_QUEUES: [usize; 3] = [10, 100, 1_000];

/// Explains why the policy has selected `server`, whose outstanding requests it counts as `load`.
pub(super) fn picks(config: &Config, server: ProcessId, load: u64) -> Decision {
    let rule = Arg::Word(match config.policy {
        Policy::Random => "load-balancing.why.random",
        Policy::RoundRobin => "load-balancing.why.round_robin",
        Policy::Weighted => "load-balancing.why.weighted",
        Policy::LeastConnections => "load-balancing.why.least_connections",
        Policy::LeastLatency => "load-balancing.why.least_latency",
        Policy::Choices => "load-balancing.why.choices",
        Policy::IdleQueue => "load-balancing.why.idle_queue",
        Policy::ConsistentHash => "load-balancing.why.consistent_hash",
        Policy::BoundedLoads => "load-balancing.why.bounded_loads",
    });
    let key = if config.stale > 0 { "load-balancing.why.picks_stale" } else { "load-balancing.why.picks" };
    Decision::cause(text!(key, server, load, rule))
}

/// Explains the end of a job that has taken this long.
pub(super) fn finishes(server: &Server, took: Time) -> Decision {
    let (time, speed) = (Arg::Time(took), format!("{}%", server.speed));
    Decision::cause(text!("load-balancing.why.finishes", time, speed, count = server.queue.len()))
}

/// Explains the queue of a server that is about to add an attempt to it.
pub(super) fn queues(server: &Server, attempt: Attempt) -> Decision {
    let count = server.queue.len() + 1;
    let decision = if LONG_QUEUES.contains(&count) {
        Decision::step(text!("load-balancing.why.queue_grows", count, speed = format!("{}%", server.speed)))
    } else {
        Decision::cause(text!("load-balancing.why.accepts", count = server.queue.len() + server.serving.len()))
    };
    // An empty queue explains no timeout.
    if count > 1 { decision.sets(attempt) } else { decision }.on_card().uses(attempt)
}
