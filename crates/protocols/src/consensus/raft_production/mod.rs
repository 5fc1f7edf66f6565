//! Raft with what deployments add to it, from Ongaro's dissertation, "Consensus: Bridging Theory and Practice", 2014.
//!
//! [`node`] holds the state and the dispatch of events, [`disk`] what is persistent, [`members`] configurations and their
//! quorums. `election` has Pre-Vote (§9.6), sticky leaders (§4.2.3) and the check of the quorum (§6.2), `replication` the
//! pipelined log (§10.2.2), `clients` the read index and leases (§6.4), `transfer` the transfer of leadership (§3.10), `changes`
//! learners and membership changes (chapter 4). Snapshots are shown by [`crate::consensus::raft`], whose log this one shares.

mod changes;
mod clients;
pub mod disk;
mod election;
pub mod members;
pub mod message;
pub mod node;
pub mod properties;
mod replication;
mod spec;
#[cfg(test)]
mod tests;
mod transfer;
mod view;
mod why;

use crate::api::metadata::mutants;
use consistory_kernel::{Chosen, Cx, Event, MS, Parameter, ParameterKind, Protocol, Time, choices, parameters};

pub use RaftProduction as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct RaftProduction;

/// Parameters, the same on every server. Times are in microseconds.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a switch of its own")]
pub struct Config {
    /// Whether a server asks if it could win before it begins a term.
    pub pre_vote: bool,
    /// Whether a leader steps down that hears no quorum.
    pub check_quorum: bool,
    /// Whether those who hear a leader disregard candidates.
    pub sticky: bool,
    /// How reads are served.
    pub reads: Reads,
    /// How long a follower backs nobody else, where reads rely on that. It is fixed: who restarts must know what it granted.
    pub lease: Time,
    /// Whether a leader hands its office over, rather than just resign.
    pub transfer: bool,
    /// Whether a new server is a learner until it has the log.
    pub catch_up: bool,
    /// How the voters change.
    pub changes: Changes,
    /// So many servers, before the spares, start as learners.
    pub learners: u32,
    /// So many servers, the last ones, start outside the cluster. The first server always starts as a voter.
    pub spares: u32,
    /// The election timeout is drawn from this range, both ends included.
    pub election_timeout: (Time, Time),
    /// The interval of heartbeats.
    pub heartbeat: Time,
    /// Most entries in one `AppendEntries`.
    pub batch: u32,
}

/// How reads are served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reads {
    /// As entries of the log.
    Log,
    /// After a round of heartbeats (§6.4).
    Index,
    /// At once under a lease (§6.4.1), else after such a round.
    Lease,
}

choices! { Reads {
    Log = "log", "raft-production.parameter.reads.log";
    Index = "index", "raft-production.parameter.reads.index";
    Lease = "lease", "raft-production.parameter.reads.lease";
} }

/// How the voters change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Changes {
    /// One server at a time (§4.1).
    Single,
    /// Through a joint configuration (§4.3).
    Joint,
    /// The same, but it lasts until the operator ends it.
    Manual,
}

choices! { Changes {
    Single = "single", "raft-production.parameter.changes.single";
    Joint = "joint", "raft-production.parameter.changes.joint";
    Manual = "manual", "raft-production.parameter.changes.manual";
} }

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The election timeout.
    Election,
    /// The leader's heartbeat.
    Heartbeat,
    /// A follower is free to back another.
    Loyalty,
    /// The leader counts whom it has heard.
    Check,
    /// The leader gives a transfer up.
    Transfer,
}

mutants! { "raft-production.mutant." {
    /// Whoever is asked for a pre-vote enters the term that it is about (against §9.6).
    AdoptPreVoteTerm = "adopt-pre-vote-term" breaks "backed-terms",
    /// A server that answered once counts in every later check of the quorum (against §6.2).
    CountOldContact = "count-old-contact" breaks "leader-in-touch",
    /// A read waits for no round of heartbeats (against step 3 of §6.4).
    SkipReadRound = "skip-read-round" breaks "fresh-reads",
    /// A leader serves reads before it has committed an entry of its term (against step 1 of §6.4).
    ReadBeforeCommit = "read-before-commit" breaks "fresh-reads",
    /// A leader keeps its lease when it hands over (against §6.4.1).
    KeepLease = "keep-lease" breaks "exclusive-lease",
    /// `TimeoutNow` does not wait until the successor has the log (against step 2 of §3.10).
    TransferAtOnce = "transfer-at-once" breaks "successor-ready",
    /// Copies on learners count toward commitment (against §4.2.1).
    CountLearners = "count-learners" breaks "leader-completeness",
    /// Any new voters take the place of the old ones in one step (against §4.3).
    SwitchDirectly = "switch-directly" breaks "election-safety",
    /// A change begins before the last one is committed (against §4.1).
    OverlapChanges = "overlap-changes" breaks "state-machine-safety",
    /// A leader changes the members before it has committed an entry of its term: §4.1 as printed, corrected in 2015.
    ChangeBeforeCommit = "change-before-commit" breaks "quorums-overlap",
} }

impl Protocol for RaftProduction {
    type Config = Config;
    type Node = node::Node;
    type Durable = disk::Durable;
    type Message = message::Message;
    type Timer = Timer;
    type Op = crate::blocks::kv::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "raft-production.parameter." {
        live pre_vote: ParameterKind::SWITCH,
        live check_quorum: ParameterKind::SWITCH,
        live sticky: ParameterKind::SWITCH,
        fixed reads: ParameterKind::Choice(Reads::CHOICES),
        fixed lease: ParameterKind::Duration(MS, 60_000 * MS),
        live transfer: ParameterKind::SWITCH,
        live catch_up: ParameterKind::SWITCH,
        live changes: ParameterKind::Choice(Changes::CHOICES),
        fixed learners: ParameterKind::Number(0, 8),
        fixed spares: ParameterKind::Number(0, 8),
        live election_timeout: ParameterKind::Range(MS, 60_000 * MS),
        live heartbeat: ParameterKind::Duration(MS, 60_000 * MS),
        live batch: ParameterKind::Number(1, 1_000),
    } };

    fn start(cx: &mut Cx<'_, Self>, durable: &Self::Durable) -> Self::Node {
        node::Node::start(cx, durable)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }

    fn times_out(timer: Timer) -> bool {
        timer == Timer::Election
    }
}
