//! What servers send each other, and what an operator tells them.

use super::disk::Content;
use crate::consensus::raft::log::{Entry, Position};
use crate::consensus::raft::message::Outcome;
use consistory_kernel::{NodeSet, ProcessId, Time};
use std::rc::Rc;

/// A message. The number that comes first is a term: the sender's, unless it says otherwise.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// Would the receiver vote in that future term, for a log that ends there?
    PreVote(u32, Position),
    /// Whether it would. A yes names the term that was asked about.
    PreVoted(u32, bool),
    /// `RequestVote`, with the end of the candidate's log.
    RequestVote(u32, Position, Campaign),
    /// Whether the vote is granted.
    Vote(u32, bool),
    /// `AppendEntries`.
    AppendEntries(u32, Append),
    /// Its results, and which one they answer.
    Appended(u32, Outcome, Beat),
    /// The leader asks its successor to stand at once.
    TimeoutNow(u32),
    /// From the operator.
    Order(Order),
}

/// What a server asks for votes for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Campaign {
    /// To learn whether it could win.
    Trial,
    /// To lead, after a timeout.
    Election,
    /// To lead, at the leader's wish: loyalty to that leader does not stand against it (§4.2.3).
    Succession,
}

/// The arguments of `AppendEntries`.
#[derive(Clone, Debug, Hash)]
pub struct Append {
    pub(super) previous: Position,
    pub(super) entries: Vec<Rc<Entry<Content>>>,
    pub(super) commit: u32,
    pub(super) beat: Beat,
}

/// What an answer repeats, so that the leader knows how recent it is.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Beat {
    /// The leader's latest round for reads.
    pub(super) round: u32,
    /// Until when, on its own clock, the leader may count on whoever answers; 0 without leases.
    pub(super) until: Time,
}

/// What an operator wants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Order {
    /// That server is to lead.
    Transfer(ProcessId),
    /// The members are to change.
    Change(Change),
    /// A follower is to take its leader for dead.
    Forget,
}

/// How the members are to change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// That server is to vote.
    Add(ProcessId),
    /// That server is to be a learner.
    Learner(ProcessId),
    /// That server is to leave.
    Remove(ProcessId),
    /// Exactly these are to vote.
    Voters(NodeSet),
    /// The joint configuration is to end.
    Finish,
}

impl Message {
    /// The term that it names; 0 for an order.
    pub fn term(&self) -> u32 {
        match *self {
            Self::PreVote(term, _)
            | Self::PreVoted(term, _)
            | Self::RequestVote(term, ..)
            | Self::Vote(term, _)
            | Self::AppendEntries(term, _)
            | Self::Appended(term, ..)
            | Self::TimeoutNow(term) => term,
            Self::Order(_) => 0,
        }
    }

    /// Bytes on the wire: a 20-byte frame, 4 bytes a number, 8 a time, 24 an entry.
    pub(super) fn size(&self) -> u32 {
        match self {
            Self::PreVote(..) | Self::RequestVote(..) => 33,
            Self::PreVoted(..) | Self::Vote(..) | Self::TimeoutNow(_) | Self::Order(_) => 25,
            Self::AppendEntries(_, append) => 48 + 24 * append.count(),
            Self::Appended(..) => 45,
        }
    }
}

impl Append {
    pub(super) fn count(&self) -> u32 {
        u32::try_from(self.entries.len()).expect("a batch is small")
    }
}
