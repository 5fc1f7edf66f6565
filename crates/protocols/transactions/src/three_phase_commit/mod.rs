//! Three-phase commit: a non-blocking commit protocol, in which no operational process waits for a failed one.
//!
//! Follows Skeen, "Nonblocking Commit Protocols", 1981, as presented by Bernstein, Hadzilacos and Goodman, "Concurrency
//! Control and Recovery in Database Systems", 1987, §7.5. A round of PRE-COMMITs between the votes and the decision
//! ensures that no process commits while an operational process is uncertain. Only site failures are tolerated: the
//! network must not lose messages, partition, or be slower than the timeouts allow.
//!
//! - [`message`] and [`record`] define the messages and log records.
//! - [`node`] holds the state and dispatches events to `coordinator` and `participant`.
//! - `termination` elects a new coordinator and applies the termination rules; `recovery` handles restarts and
//!   total failures.
//! - `node` also connects the protocol to [`crate::atomic_commit`], which provides the execution phase,
//!   locks, logs and cost counting.
//! - [`properties`] checks a run, and [`mutants`] disables rules.
//! - `view` and `diagram` render, `why` words decisions, and `spec` describes the protocol to the registry.

mod coordinator;
mod diagram;
pub(crate) mod message;
pub(crate) mod mutants;
pub(crate) mod node;
mod notes;
mod participant;
pub(crate) mod properties;
pub(crate) mod record;
mod recovery;
mod spec;
mod termination;
#[cfg(test)]
mod tests;
mod view;
mod why;

use crate::atomic_commit::TxnId;
use crate::atomic_commit::op::Transaction;
use crate::atomic_commit::placement::Placement;
use crate::atomic_commit::spec::{STAGGER, TIMEOUT};
use consistory_kernel::{ClientRules, Latency, MS, Parameter, ProcessId, Protocol, Time};
use consistory_protocol_api::{Parameters, forward};
use message::Message;
use mutants::Mutant;
use node::Node;
use properties::Monitor;
use record::Durable;

/// The node of the first coordinator, which executes transactions and holds no data itself.
pub(crate) use crate::atomic_commit::MANAGER;
consistory_protocol_api::register!(ThreePhaseCommit);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ThreePhaseCommit;

type Cx<'a> = consistory_kernel::Cx<'a, ThreePhaseCommit>;

/// The parameters, identical on every node. The timeouts must exceed the longest possible waits: see
/// [`Config::tolerates_latency`]. The defaults suit up to eight nodes and a latency of at most 20 ms.
#[derive(Clone, Debug, PartialEq, Eq, Parameters)]
#[parameters(prefix = "three-phase-commit")]
pub(crate) struct Config {
    /// How long a coordinator waits for votes, acknowledgements or states before it considers the missing processes
    /// failed, in microseconds.
    #[parameter(live, kind = TIMEOUT, default = 100 * MS)]
    pub round_timeout: Time,
    /// How long the manager waits for its participants to execute, and a participant for the vote request, in
    /// microseconds.
    #[parameter(live, kind = TIMEOUT, default = 300 * MS, label = "transaction.parameter.work_timeout")]
    pub work_timeout: Time,
    /// How long a participant that has voted yes waits before it considers its coordinator failed, in microseconds.
    /// Also the interval at which a recovered process requests the decision.
    #[parameter(live, kind = TIMEOUT, default = 400 * MS)]
    pub decision_timeout: Time,
    /// How long a transaction waits for a lock before its participant aborts it, in microseconds.
    #[parameter(live, kind = TIMEOUT, default = 100 * MS, label = "transaction.parameter.lock_timeout")]
    pub lock_timeout: Time,
    /// The coordinator's delay before each message of a round, in microseconds. With 0, all are sent at once.
    #[parameter(live, kind = STAGGER, default = 5 * MS, label = "transaction.parameter.stagger")]
    pub stagger: Time,
}

impl Config {
    /// Returns whether a timeout implies a failure, given the number of nodes and the latency.
    ///
    /// A coordinator must wait longer than it takes to send a round and receive the responses. A participant must wait
    /// longer than two of the coordinator's rounds: one for states and one for acknowledgements.
    pub(crate) fn tolerates_latency(&self, nodes: u16, latency: &Latency) -> bool {
        let longest = match latency {
            Latency::Constant(time) | Latency::Uniform(_, time) => *time,
            // No timeout exceeds an unbounded latency.
            Latency::Exponential(_) | Latency::Pareto { .. } | Latency::Mixture(_) => return false,
        };
        let leaving = self.stagger.saturating_mul(u64::from(nodes));
        let trip = longest.saturating_mul(2).saturating_add(leaving);
        let twice = self.round_timeout.saturating_mul(2).saturating_add(trip).saturating_add(leaving);
        self.round_timeout > trip && self.decision_timeout > twice
    }
}

/// Returns the participants among `nodes` nodes: all except the manager, or the manager if it is the only node.
pub(crate) fn placement(nodes: u16) -> Placement {
    if nodes < 2 { Placement::new(MANAGER, 1) } else { Placement::new(ProcessId(1), nodes - 1) }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// The manager waits for its participants to execute their parts.
    Work(TxnId),
    /// A participant that has executed its part waits for the vote request.
    Request(TxnId),
    /// A participant's transaction waits for a lock.
    Lock(TxnId),
    /// A coordinator waits for votes, states or acknowledgements.
    Round(TxnId),
    /// A participant that has voted yes waits for its coordinator.
    Doubt(TxnId),
    /// A recovered process requests the decision again.
    Ask(TxnId),
    /// Sends the next message of a round.
    Next(TxnId),
}

impl Protocol for ThreePhaseCommit {
    type Config = Config;
    type Node = Node;
    type Durable = Durable;
    type Message = Message;
    type Timer = Timer;
    type Op = Transaction;
    type Mutant = Mutant;
    type Monitor = Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    const DECIDED: Option<u8> = Some(crate::atomic_commit::checker::COMMITTED);
    const CLIENTS: ClientRules<Self> = ClientRules { has_one_server: true, ..ClientRules::DEFAULT };

    forward!(start => Node::start, step => Node::step);

    fn times_out(timer: Timer) -> bool {
        match timer {
            Timer::Work(_) | Timer::Request(_) | Timer::Lock(_) | Timer::Round(_) | Timer::Doubt(_) => true,
            Timer::Ask(_) | Timer::Next(_) => false,
        }
    }
}
