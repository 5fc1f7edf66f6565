//! Paxos Commit: two-phase commit without a single point of failure.
//!
//! Follows Gray and Lamport, "Consensus on Transaction Commit", ACM Transactions on Database Systems 31(1), 2006. Each
//! resource manager (RM) has an instance of Paxos, in which 2F + 1 acceptors agree whether it is prepared or aborted. A
//! transaction commits if every instance chooses prepared (§4.2). The RM itself proposes in ballot 0; if it, the leader
//! or an acceptor fails, a leader finishes with a higher ballot. The protocol does not block with up to F failures.
//! Acceptors bundle their phase 2b messages for a transaction, and only F + 1 of them are used in the normal case
//! (§4.3). With `fast`, they send these directly to the RMs.
//!
//! - [`roles`] assigns roles to nodes; [`ballot`], [`message`] and [`record`] define ballots, messages and log records.
//! - [`node`] holds the state and dispatches events to `participant`, [`acceptor`] and [`leader`]; `recovery`
//!   handles restarts.
//! - `execution` connects the protocol to [`crate::atomic_commit`], which provides the execution phase,
//!   locks, logs and cost counting. [`formula`] gives the expected costs.
//! - [`properties`] and [`instances`] check a run, and [`mutants`] disables rules.
//! - `view` and `diagram` render, `why` words decisions, and `spec` describes the protocol to the registry.

pub(crate) mod acceptor;
pub(crate) mod ballot;
mod diagram;
mod execution;
pub(crate) mod formula;
pub(crate) mod instances;
pub(crate) mod leader;
pub(crate) mod message;
pub(crate) mod mutants;
pub(crate) mod node;
mod notes;
mod participant;
pub(crate) mod properties;
pub(crate) mod record;
mod recovery;
pub(crate) mod roles;
mod spec;
#[cfg(test)]
mod tests;
mod view;
mod why;

use crate::atomic_commit::TxnId;
use crate::atomic_commit::op::Transaction;
use crate::atomic_commit::spec::{STAGGER, TIMEOUT};
use consistory_kernel::{ClientRules, MS, Parameter, Protocol, Time, choices};
use consistory_protocol_api::{Parameters, forward};
use message::Message;
use mutants::Mutant;
use node::Node;
use properties::Monitor;
use record::Durable;
use roles::{Layout, Roles};

/// The node of the transaction manager, which is the leader as long as it is up.
pub(crate) use crate::atomic_commit::MANAGER;
consistory_protocol_api::register!(PaxosCommit);

/// The maximum number of faults that a run can be configured to tolerate.
pub(crate) const FAULTS_MAX: u32 = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PaxosCommit;

type Cx<'a> = consistory_kernel::Cx<'a, PaxosCommit>;

/// The parameters, identical on every node. The layout is fixed before the run starts.
#[derive(Clone, Debug, PartialEq, Eq, Parameters)]
#[parameters(prefix = "paxos-commit")]
pub(crate) struct Config {
    /// Which node initiates the commit.
    #[parameter(fixed, choice, default = Begin::Coordinator, label = "transaction.parameter.begin")]
    pub begin: Begin,
    /// Which roles share a node.
    #[parameter(fixed, choice, default = Layout::Apart)]
    pub layout: Layout,
    /// F, the number of acceptors that may fail, from 0 to [`FAULTS_MAX`]. Reduced if there are too few nodes.
    #[parameter(fixed, number = 0..=FAULTS_MAX, default = 1)]
    pub faults: u32,
    /// Whether acceptors send phase 2b messages directly to the RMs: Faster Paxos Commit.
    #[parameter(fixed, switch, default = false)]
    pub fast: bool,
    /// How long a leader waits for the phase 2b messages of ballot 0 before it starts its own ballot, in microseconds.
    #[parameter(live, kind = TIMEOUT, default = 150 * MS)]
    pub vote_timeout: Time,
    /// How long a leader waits for its own ballot before it starts a higher one, in microseconds. The actual timeout is
    /// between this value and twice this value.
    #[parameter(live, kind = TIMEOUT, default = 150 * MS)]
    pub ballot_timeout: Time,
    /// How long the home node waits for its RMs, and an RM for the prepare request, in microseconds.
    #[parameter(live, kind = TIMEOUT, default = 300 * MS)]
    pub work_timeout: Time,
    /// How long a prepared RM waits for the decision before it requests it, and between requests, in microseconds.
    #[parameter(live, kind = TIMEOUT, default = 200 * MS, label = "transaction.parameter.decision_timeout")]
    pub decision_timeout: Time,
    /// How long a transaction waits for a lock before its RM aborts it, in microseconds.
    #[parameter(live, kind = TIMEOUT, default = 100 * MS, label = "transaction.parameter.lock_timeout")]
    pub lock_timeout: Time,
    /// The delay before each message of a round, in microseconds. With 0, all are sent at once.
    #[parameter(live, kind = STAGGER, default = 0, label = "transaction.parameter.stagger")]
    pub stagger: Time,
}

/// The node that initiates the commit of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Begin {
    /// The transaction manager executes the transaction and sends `Prepare` to every RM.
    Coordinator,
    /// The RM that holds the transaction's first key executes it, prepares, and sends the leader `BeginCommit`, as in
    /// the paper.
    Participant,
}

choices! { Begin {
    Coordinator = "coordinator", "paxos-commit.begin.coordinator";
    Participant = "participant", "paxos-commit.begin.participant";
} }

impl Config {
    pub(crate) fn roles(&self, nodes: u16) -> Roles {
        Roles::new(nodes, self.layout, self.faults)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// The home node waits for its RMs to execute their parts.
    Work(TxnId),
    /// An RM that has executed its part waits for the prepare request.
    Request(TxnId),
    /// An RM's transaction waits for a lock.
    Lock(TxnId),
    /// A leader waits for acceptors, in any ballot.
    Ballot(TxnId),
    /// A prepared RM waits for the decision, or for a response to its decision request.
    Doubt(TxnId),
    /// Sends the next message of a round.
    Outbox,
}

impl Protocol for PaxosCommit {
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
            Timer::Work(_) | Timer::Request(_) | Timer::Lock(_) | Timer::Ballot(_) | Timer::Doubt(_) => true,
            Timer::Outbox => false,
        }
    }
}
