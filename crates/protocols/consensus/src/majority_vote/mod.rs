//! Majority vote: the simplest approach to consensus, included to show what it lacks.
//!
//! Each process votes once, for the first value it receives, broadcasts its vote, and decides on the value that a
//! majority voted for. Any two majorities intersect and no process votes twice, so at most one value is decided
//! (Gifford, "Weighted Voting for Replicated Data", 1979, uses the same argument). But the vote may split, and then
//! nothing is ever decided; and if the processes that know the deciding vote crash, the others cannot determine the
//! decision. Fischer, Lynch and Paterson (1985) show that every protocol that is always safe has non-terminating runs,
//! but Paxos can at least recover from them.
//!
//! Additions: stable storage for the vote, and retransmission, since links may lose votes. [`node`] has the state
//! machine, [`properties`] checks it, [`Mutant`] disables rules, `why` words the decisions, and `view` renders the
//! cluster.

mod diagram;
pub(crate) mod node;
pub(crate) mod properties;
mod spec;
#[cfg(test)]
mod tests;
mod view;
mod why;

use crate::single_value::{Proposal, Propose};
use consistory_kernel::{MS, Parameter, Protocol, Time};
use consistory_protocol_api::{Message, Parameters, forward, mutants};
use node::{Durable, Node};
use properties::{DECIDED, Monitor};

consistory_protocol_api::register!(MajorityVote);

type Cx<'a> = consistory_kernel::Cx<'a, MajorityVote>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MajorityVote;

/// Parameters, shared by all processes.
#[derive(Clone, Debug, PartialEq, Eq, Parameters)]
#[parameters(prefix = "majority-vote")]
pub(crate) struct Config {
    /// Whether a vote is persisted before it is sent. Fixed for a run.
    #[parameter(fixed, switch, default = true)]
    pub durable: bool,
    /// The minimum interval between reminders to processes whose votes are missing, in microseconds. The maximum is
    /// twice as long.
    #[parameter(live, duration = MS..=60_000 * MS, default = 200 * MS)]
    pub repeat: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// Sends the next reminder.
    Remind,
}

/// A message between processes. It always carries the sender's vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "majority-vote", bytes = BYTES)]
pub(crate) enum Message {
    /// The sender's vote.
    #[message(filled('V', Circle), content = _0.value)]
    Vote(Proposal),
    /// The sender's vote, with a request for the receiver's.
    #[message(filled('R', Square), content = _0.value)]
    Reminder(Proposal),
}

impl Message {
    /// Returns the sender's vote.
    pub(crate) fn vote(&self) -> Proposal {
        match self {
            Self::Vote(vote) | Self::Reminder(vote) => *vote,
        }
    }
}

/// The wire size of a message: a 20-byte frame, and 14 bytes for the proposal's value, client and serial number.
const BYTES: u32 = 34;

mutants! { "majority-vote.mutant." {
    /// A process that receives a value other than the one it voted for also votes for that value. It does so only once,
    /// or two such processes would keep switching forever.
    VoteTwice = "vote-twice" breaks "one-vote",
    /// A process decides as soon as a majority has voted, on the value with the most votes.
    DecideOnPlurality = "decide-on-plurality" breaks "agreement",
    /// A process decides as soon as a majority has voted; if the votes differ, on their sum.
    AddUp = "add-up" breaks "validity",
    /// A process decides on its own vote, and again on the value that a majority voted for.
    DecideEarly = "decide-early" breaks "integrity",
} }

impl Protocol for MajorityVote {
    type Config = Config;
    type Node = Node;
    type Durable = Durable;
    type Message = Message;
    type Timer = Timer;
    type Op = Propose;
    type Mutant = Mutant;
    type Monitor = Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    const DECIDED: Option<u8> = Some(DECIDED);

    forward!(start => Node::start, step => Node::step);
}
