//! Cache consistency: application servers, a cache, and a database with an asynchronous replica.
//!
//! A `strategy` is the list of steps that an `application` server takes for a write, and the mechanisms that the
//! `cache_server` and the `database` add. Leases and invalidation from the change log follow Nishtala et al., *Scaling
//! Memcache at Facebook* (2013), §3.2.1, §4.1 and §5.

mod application;
mod cache_server;
mod database;
mod diagram;
mod message;
mod node;
mod notes;
mod oracle;
pub(crate) mod properties;
mod spec;
mod statistics;
mod strategy;
mod view;
mod why;

use consistory_kernel::{ClientRules, Latency, MS, Parameter, ProcessId, Protocol, Time};
use consistory_protocol_api::blocks::register;
use consistory_protocol_api::{Parameters, forward, mutants};
use message::Message;
use node::Timer;
use strategy::Strategy;

consistory_protocol_api::register!(Cache);

const PRIMARY: ProcessId = ProcessId(0);
const REPLICA: ProcessId = ProcessId(1);
const CACHE: ProcessId = ProcessId(2);
/// The first application server. All later nodes are application servers too.
const FIRST_SERVER: ProcessId = ProcessId(3);

/// The default replication lag.
const DEFAULT_LAG: Time = 60 * MS;
const DURATION_MAX: Time = 600_000 * MS;

type Cx<'a> = consistory_kernel::Cx<'a, Cache>;

/// A cache in front of a database.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cache;

/// The parameters. Durations are in microseconds.
#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "cache")]
pub(crate) struct Config {
    #[parameter(fixed, choice, default = Strategy::Memcache)]
    strategy: Strategy,
    /// Whether an application server queries the replica after a miss.
    #[parameter(fixed, switch, default = false)]
    replica_reads: bool,
    /// The time that changes take to reach the replica.
    #[parameter(fixed, duration = MS..=DURATION_MAX, default = DEFAULT_LAG)]
    lag: Time,
    /// `lag` as the latency of a message.
    #[parameter(skip, default = Latency::Constant(DEFAULT_LAG))]
    replication: Latency,
    /// The time between a query's result and its `Set`, as for rendering a page from it.
    #[parameter(live, duration = 0..=DURATION_MAX, default = 0)]
    fill_delay: Time,
    /// Whether entries expire even if the strategy does not rely on it.
    #[parameter(fixed, switch, default = false)]
    expiry: bool,
    #[parameter(live, duration = MS..=DURATION_MAX, default = 300 * MS)]
    ttl: Time,
    #[parameter(live, duration = MS..=DURATION_MAX, default = 100 * MS)]
    delete_delay: Time,
    #[parameter(live, duration = MS..=DURATION_MAX, default = 100 * MS)]
    flush_delay: Time,
    #[parameter(live, duration = MS..=DURATION_MAX, default = 300 * MS)]
    lease: Time,
    #[parameter(live, duration = 10 * MS..=DURATION_MAX, default = 200 * MS)]
    retry: Time,
}

impl Config {
    /// Returns the database that is queried after a miss.
    fn source(&self) -> ProcessId {
        if self.replica_reads && !self.strategy.is_inline() { REPLICA } else { PRIMARY }
    }

    fn entries_expire(&self) -> bool {
        self.expiry || self.strategy == Strategy::Expiry
    }
}

mutants! { "cache.mutant." {
    /// The cache accepts a `Set` whatever its token.
    AnyToken = "any-token" breaks "no-stale-entry",
    /// An invalidation leaves the key's lease valid.
    KeepLease = "keep-lease" breaks "no-stale-entry",
    /// The primary invalidates, although misses are filled from the replica.
    InvalidateEarly = "invalidate-early" breaks "no-stale-entry",
    /// A database does not repeat an unacknowledged invalidation.
    InvalidateOnce = "invalidate-once" breaks "no-stale-entry",
    /// The primary responds without persisting the row.
    VolatileRows = "volatile-rows" breaks "durable-writes",
    /// The primary executes an update again if its request is repeated.
    RepeatUpdates = "repeat-updates" breaks "no-stale-entry",
} }

impl Protocol for Cache {
    type Config = Config;
    type Node = node::Node;
    type Durable = node::Durable;
    type Message = Message;
    type Timer = Timer;
    type Op = register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const CLIENTS: ClientRules<Self> = ClientRules { back_end_nodes: FIRST_SERVER.0, ..ClientRules::DEFAULT };
    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    fn derive(config: &mut Config, _: u16, _: u64) {
        config.replication = Latency::Constant(config.lag);
    }

    forward!(start => node::Node::start, step => node::Node::step);

    fn latency<'a>(config: &'a Config, message: &Message) -> Option<&'a Latency> {
        matches!(message, Message::Replicate { .. }).then_some(&config.replication)
    }

    fn times_out(timer: Timer) -> bool {
        matches!(timer, Timer::Sleep(_) | Timer::Expiry(_) | Timer::Flush(_))
    }
}
