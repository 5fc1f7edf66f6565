//! Basic Paxos, from Lamport, "Paxos Made Simple", 2001, §2; consensus on a single value.
//!
//! [`proposer`] holds the two phases, [`acceptor`] promises and accepted proposals, [`learner`] how the chosen value
//! comes to be known, [`election`] the distinguished proposer, [`message`] ballots and messages, [`roles`] who does
//! what and the quorums, which follow Howard, Malkhi and Spiegelman, "Flexible Paxos", 2016. What is on disk is as in
//! §2.5 and in "The Part-Time Parliament", 1998. [`node`] puts a node together, [`properties`] judges it, [`mutants`]
//! switches rules off, [`view`] draws. Added, because links may lose messages and the paper leaves it open: learners
//! ask acceptors again, and whoever knows the chosen value tells those who are not known to know it. Not included: the
//! sequence of instances of §3.

mod acceptor;
mod election;
pub mod learner;
pub mod message;
pub mod mutants;
pub mod node;
pub mod properties;
pub mod proposer;
pub mod roles;
mod spec;
#[cfg(test)]
mod tests;
mod view;
mod why;
#[cfg(test)]
mod why_tests;

use crate::consensus::single_value::Propose;
use consistory_kernel::{Chosen, Cx, Event, MS, Parameter, ParameterKind, Protocol, Time, choices, parameters};
use message::Message;
use mutants::Mutant;
use node::{Durable, Node};
use properties::{CHOSEN, Monitor};

pub use Paxos as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Paxos;

/// Parameters, the same on every node. Those that say who does what are chosen before the run starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// Whether every node has all roles.
    pub placement: Placement,
    /// How many nodes only propose, where roles stand apart.
    pub proposers: u32,
    /// How many nodes only learn, where roles stand apart; the others accept.
    pub learners: u32,
    /// How many acceptors make a quorum of phase 1; 0 for a majority.
    pub phase1_quorum: u32,
    /// How many acceptors make a quorum of phase 2; 0 for a majority.
    pub phase2_quorum: u32,
    /// Whom acceptors tell.
    pub learning: Learning,
    /// How long a proposer gives its ballot before it begins a higher one, in microseconds.
    pub retry: (Time, Time),
    /// How that time is taken from its range.
    pub backoff: Backoff,
    /// Whether acceptors answer what they refuse.
    pub nacks: bool,
    /// Whether only one proposer issues proposals, as long as it seems to be up.
    pub distinguished: bool,
    /// How often proposers tell each other that they are up, in microseconds.
    pub heartbeat: Time,
    /// After how long without a heartbeat a proposer is taken to be down, in microseconds.
    pub suspect_after: Time,
    /// How long a learner waits at least, and half of what it waits at most, before it asks acceptors or tells others
    /// again, in microseconds.
    pub repeat: Time,
}

/// Where the roles are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// Every node is a proposer, an acceptor and a learner.
    Together,
    /// Every node has one role.
    Apart,
}

choices! { Placement {
    Together = "together", "paxos.placement.together";
    Apart = "apart", "paxos.placement.apart";
} }

/// How the chosen value comes to be known ("Paxos Made Simple", §2.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Learning {
    /// Acceptors tell all learners, and the proposer of the ballot.
    All,
    /// Acceptors tell one learner, which tells the others.
    Distinguished,
}

choices! { Learning {
    All = "all", "paxos.learning.all";
    Distinguished = "distinguished", "paxos.learning.distinguished";
} }

/// How long proposers wait before they try again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Backoff {
    /// The least time of the range, always.
    Fixed,
    /// A time drawn from the range, each time anew.
    Random,
}

choices! { Backoff {
    Fixed = "fixed", "paxos.backoff.fixed";
    Random = "random", "paxos.backoff.random";
} }

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The proposer's next ballot.
    Retry,
    /// The learner's next question.
    Ask,
    /// The next time that somebody who knows tells the others.
    Tell,
    /// The proposer's next heartbeat.
    Alive,
}

impl Config {
    /// All roles on every node, majorities, and times that suit the default network.
    pub fn usual() -> Self {
        Self {
            placement: Placement::Together,
            proposers: 2,
            learners: 1,
            phase1_quorum: 0,
            phase2_quorum: 0,
            learning: Learning::All,
            retry: (150 * MS, 300 * MS),
            backoff: Backoff::Random,
            nacks: true,
            distinguished: false,
            heartbeat: 50 * MS,
            suspect_after: 200 * MS,
            repeat: 400 * MS,
        }
    }
}

impl Protocol for Paxos {
    type Config = Config;
    type Node = Node;
    type Durable = Durable;
    type Message = Message;
    type Timer = Timer;
    type Op = Propose;
    type Mutant = Mutant;
    type Monitor = Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "paxos.parameter." {
        fixed placement: ParameterKind::Choice(Placement::CHOICES),
        fixed proposers: ParameterKind::Number(1, 4),
        fixed learners: ParameterKind::Number(1, 4),
        fixed phase1_quorum: ParameterKind::Number(0, 9),
        fixed phase2_quorum: ParameterKind::Number(0, 9),
        fixed learning: ParameterKind::Choice(Learning::CHOICES),
        live retry: ParameterKind::Range(MS, 60_000 * MS),
        live backoff: ParameterKind::Choice(Backoff::CHOICES),
        live nacks: ParameterKind::SWITCH,
        fixed distinguished: ParameterKind::SWITCH,
        live heartbeat: ParameterKind::Duration(MS, 60_000 * MS),
        live suspect_after: ParameterKind::Duration(MS, 60_000 * MS),
        live repeat: ParameterKind::Duration(MS, 60_000 * MS),
    } };

    const DECIDED: Option<u8> = Some(CHOSEN);

    fn start(cx: &mut Cx<'_, Self>, durable: &Durable) -> Node {
        Node::start(cx, durable)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Node, event: Event<Self>) {
        node.step(cx, event);
    }

    fn times_out(timer: Timer) -> bool {
        timer == Timer::Retry
    }
}
