//! Spanner (Corbett et al. 2012): strictly serializable transactions on replicated shards, ordered by `TrueTime`.
//!
//! Each server keeps a `clock` with a known uncertainty. The servers of a shard agree on a log by `replication`, under
//! disjoint leader leases, and apply it to a multi-version `store`. A leader is the `coordinator` of the read-write
//! transactions that it receives, and a `participant` in all that touch its shard. Any server executes `reads`.

mod backoff;
mod clock;
mod clock_diagram;
mod coordinator;
mod diagram;
mod layout;
mod message;
mod node;
mod participant;
pub(crate) mod properties;
mod reads;
mod replication;
mod spec;
mod stalls;
mod statistics;
mod store;
mod view;
mod why;

use super::atomic_commit::op::Transaction;
use consistory_kernel::{ClientRules, MS, Parameter, Ppm, ProcessId, Protocol, Time};
use consistory_protocol_api::{Parameters, forward, mutants};
use layout::Layout;
use node::Timer;

consistory_protocol_api::register!(Spanner);

/// The time master, whose clock is the true time.
const MASTER: ProcessId = ProcessId(0);

const DURATION_MAX: Time = 600_000 * MS;
const DRIFT_MAX: Ppm = 200_000;

/// The number of heartbeat intervals after which a request is repeated.
const RETRY_TICKS: u32 = 2;
/// The number of heartbeat intervals after which a request is abandoned, before any backoff.
const ABANDON_TICKS: u32 = 10;

type Cx<'a> = consistory_kernel::Cx<'a, Spanner>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Spanner;

/// The parameters. Durations are in microseconds.
#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "spanner")]
pub(crate) struct Config {
    #[parameter(fixed, number = 1..=layout::SHARDS_MAX as u32, default = 2)]
    shards: u32,
    #[parameter(skip, default = Layout::new(7, 2))]
    layout: Layout,
    /// The time between a server's exchanges with the time master.
    #[parameter(live, duration = 10 * MS..=DURATION_MAX, default = 1_000 * MS)]
    poll: Time,
    /// The clock drift that the servers allow for.
    #[parameter(fixed, ratio = ..=DRIFT_MAX, default = 10_000)]
    drift_bound: Ppm,
    /// The drift that their clocks actually have.
    #[parameter(fixed, ratio = ..=DRIFT_MAX, default = 5_000)]
    drift: Ppm,
    #[parameter(live, duration = 50 * MS..=DURATION_MAX, default = 500 * MS)]
    lease: Time,
    #[parameter(live, duration = 10 * MS..=DURATION_MAX, default = 100 * MS)]
    heartbeat: Time,
    /// Whether a timeout doubles after a failure.
    #[parameter(live, switch, default = false)]
    backoff: bool,
}

mutants! { "spanner.mutant." {
    /// A commit is applied before its timestamp has certainly passed.
    NoCommitWait = "no-commit-wait" breaks "external-consistency",
    /// A read-only transaction reads at `TT.now().earliest`.
    ReadAtEarliest = "read-at-earliest" breaks "external-consistency",
    /// A replica serves a read although its log may lack earlier writes.
    NoSafeTime = "no-safe-time" breaks "stable-snapshots",
    /// The safe time passes prepared transactions.
    IgnorePrepared = "ignore-prepared" breaks "stable-snapshots",
    /// Locks do not conflict.
    NoLocks = "no-locks" breaks "serial-reads",
    /// A participant does not check that the values read are still the latest.
    NoValidation = "no-validation" breaks "serial-reads",
    /// A prepared participant aborts when the decision is late.
    AbortInDoubt = "abort-in-doubt" breaks "atomicity",
    /// A replica does not persist its lease vote.
    ForgetLeaseVote = "forget-lease-vote" breaks "disjoint-leases",
    /// The uncertainty does not grow between exchanges.
    IgnoreDrift = "ignore-drift" breaks "true-time",
    /// A server assumes that both directions of an exchange took equally long.
    AssumeSymmetry = "assume-symmetry" breaks "true-time",
    /// An older transaction takes the locks of one that has been granted its `Prepare`.
    WoundPrepared = "wound-prepared" breaks "serial-reads",
    /// A replica does not persist its log.
    ForgetLog = "forget-log" breaks "stable-snapshots",
} }

impl Protocol for Spanner {
    type Config = Config;
    type Node = node::Node;
    type Durable = replication::Durable;
    type Message = message::Message;
    type Timer = Timer;
    type Op = Transaction;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const CLIENTS: ClientRules<Self> = ClientRules { back_end_nodes: 1, ..ClientRules::DEFAULT };
    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    fn derive(config: &mut Config, nodes: u16, _: u64) {
        config.layout = Layout::new(nodes, config.shards);
    }

    forward!(start => node::Node::start, step => node::Node::step);

    fn times_out(timer: Timer) -> bool {
        matches!(timer, Timer::Election | Timer::Respond)
    }
}
