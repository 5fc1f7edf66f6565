//! PBFT, from Castro and Liskov, *Practical Byzantine Fault Tolerance* (1999), §4.
//!
//! A `replica` orders requests by `agreement` (§4.2), discards its `log` at a `checkpoint` (§4.3) and replaces its primary
//! by a `view_change` (§4.4). The paper leaves out `retransmission`. A `byzantine` replica runs the same code, but changes
//! what it sends. `why` words the decisions.

mod agreement;
mod byzantine;
mod checkpoint;
mod diagram;
mod log;
mod message;
mod notes;
pub(crate) mod properties;
mod replica;
mod retransmission;
mod spec;
mod traffic;
mod view;
mod view_change;
mod why;

use consistory_kernel::{ByzantineModel, MS, Parameter, ProcessId, Protocol, Time};
use consistory_protocol_api::blocks::kv;
use consistory_protocol_api::{Parameters, forward, mutants};
use replica::{Replica, Timer};

consistory_protocol_api::register!(Pbft);

type Cx<'a> = consistory_kernel::Cx<'a, Pbft>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Pbft;

/// The parameters. Durations are in microseconds.
#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "pbft")]
pub(crate) struct Config {
    #[parameter(live, duration = MS..=60_000 * MS, default = 400 * MS)]
    view_timeout: Time,
    #[parameter(live, duration = 10 * MS..=60_000 * MS, default = 150 * MS)]
    status_interval: Time,
    #[parameter(fixed, number = 1..=100, default = 8)]
    checkpoint_every: u32,
}

/// Returns f, the number of faulty replicas that a cluster tolerates.
fn tolerated(nodes: u16) -> u16 {
    (nodes - 1) / 3
}

/// Returns the least size at which any two quorums share a correct replica: 2f + 1 of 3f + 1.
fn quorum(nodes: u16) -> u16 {
    (nodes + tolerated(nodes) + 1).div_ceil(2)
}

fn primary_of(view: u32, nodes: u16) -> ProcessId {
    ProcessId(u16::try_from(view % u32::from(nodes)).unwrap_or(0))
}

mutants! { "pbft.mutant." {
    /// Random faults make up to f + 1 replicas Byzantine.
    TooManyFaulty = "too-many-faulty" breaks "agreement",
    /// A request is prepared with one prepare fewer.
    FewPrepares = "few-prepares" breaks "unique-prepare",
    /// A prepared request counts as committed.
    NoCommitPhase = "no-commit-phase" breaks "agreement",
    /// A view change carries no prepared certificates.
    ForgetPrepared = "forget-prepared" breaks "agreement",
    /// A backup does not recompute the pre-prepares of a new view.
    TrustNewView = "trust-new-view" breaks "agreement",
    /// A certificate counts with any number of signatures.
    TrustCertificates = "trust-certificates" breaks "agreement",
    /// A replica does not check the client's signature.
    UnsignedRequests = "unsigned-requests" breaks "validity",
    /// A replica does not compare a transferred state with the checkpoint's digest.
    TrustState = "trust-state" breaks "correct-state",
    /// A client accepts the first reply.
    OneReply = "one-reply" breaks "correct-results",
    /// A primary starts a view whenever it has a quorum of view changes for it, even if it has entered or left that view.
    RestartView = "restart-view" breaks "unique-new-view",
    /// A checkpoint is stable with any number of signatures.
    TrustCheckpoints = "trust-checkpoints" breaks "correct-state",
    /// A repeated prepare or commit counts again.
    CountRepeats = "count-repeats" breaks "unique-prepare",
} }

impl Protocol for Pbft {
    type Config = Config;
    type Node = Replica;
    type Durable = log::Log;
    type Message = message::Message;
    type Timer = Timer;
    type Op = kv::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const BYZANTINE: Option<&'static dyn ByzantineModel> = Some(&Self);
    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => Replica::start, step => Replica::step);

    fn times_out(timer: Timer) -> bool {
        timer == Timer::ViewChange
    }
}
