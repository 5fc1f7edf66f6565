//! Messages between servers, and operator commands.

use super::storage::Content;
use consistory_kernel::{Meter, NodeSet, ProcessId, Time};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::raft::log::{Position, RaftEntry};
use consistory_protocol_api::blocks::raft::rules::AppendResult;
use consistory_protocol_api::message_style::MessageStyle;
use consistory_scene::Shape;
use std::rc::Rc;

/// A message to a server. The leading number is a term: the sender's, unless stated otherwise.
///
/// Sizes on the wire, in bytes: 20 for the frame, 4 per number, 8 per time and 24 per entry.
#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "raft-production", bytes = 25, extra_style = HEARTBEAT, measure = Self::measure_shared)]
pub enum Message {
    /// Asks whether the receiver would vote in this future term for a candidate whose log ends at this position.
    #[message(filled('P', Triangle), bytes = 33)]
    PreVote(u32, Position),
    /// The response to a pre-vote. If granted, it carries the proposed term.
    #[message(hollow('P', Triangle), name = "PreVoteReply", positive = *_1)]
    PreVoted(u32, bool),
    /// `RequestVote`, with the position of the candidate's last entry.
    #[message(filled('V', Square), bytes = 33)]
    RequestVote(u32, Position, Campaign),
    /// The response to `RequestVote`: whether the vote is granted.
    #[message(hollow('V', Square), name = "RequestVoteReply", positive = *_1)]
    Vote(u32, bool),
    /// `AppendEntries`.
    #[message(filled('A', Circle), says = "raft-production.says.append")]
    #[message(bytes = 48 + 24 * _1.count(), periodic = _1.entries.is_empty())]
    AppendEntries(u32, AppendArgs),
    /// The response to `AppendEntries`, which echoes the request's context.
    #[message(hollow('A', Circle), name = "AppendEntriesReply", bytes = 45)]
    #[message(positive = matches!(_1, AppendResult::Accepted { .. }))]
    Appended(u32, AppendResult, EchoContext),
    /// The leader tells its successor to start an election immediately.
    #[message(filled('T', Diamond))]
    TimeoutNow(u32),
    /// An operator command.
    #[message(filled('O', Hexagon), name = "AdminRequest", alias = "Order")]
    Order(Order),
}

/// An `AppendEntries` without entries.
pub(super) const HEARTBEAT: MessageStyle =
    MessageStyle::filled("AppendEntries", 'H', Shape::Circle, "raft-production.says.heartbeat");

/// The kind of campaign that a candidate runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Campaign {
    /// Pre-Vote: finds out whether the server could win, without incrementing its term.
    Trial,
    /// An ordinary election after a timeout.
    Election,
    /// An election for a leadership transfer, which leader stickiness does not block (§4.2.3).
    Succession,
}

/// The arguments of `AppendEntries`.
#[derive(Clone, Debug, Hash)]
pub struct AppendArgs {
    pub(super) previous: Position,
    pub(super) entries: Vec<Rc<RaftEntry<Content>>>,
    pub(super) commit: u32,
    pub(super) context: EchoContext,
}

/// Context that an `AppendEntries` response echoes, so that the leader knows how recent the response is.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct EchoContext {
    /// The leader's latest read index round.
    pub(super) round: u32,
    /// When the lease that the responder grants expires, on the leader's clock; 0 without leases.
    pub(super) until: Time,
}

/// An operator command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Order {
    /// Transfers leadership to this server.
    Transfer(ProcessId),
    /// Changes the membership.
    Change(Change),
    /// Tells a follower to consider its leader dead.
    Forget,
}

/// A membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// Adds this server as a voter.
    Add(ProcessId),
    /// Makes this server a learner.
    Learner(ProcessId),
    /// Removes this server.
    Remove(ProcessId),
    /// Makes exactly these servers the voters.
    Voters(NodeSet),
    /// Leaves the joint configuration.
    Finish,
}

impl Message {
    /// Counts the message's memory. Its entries belong to the logs.
    fn measure_shared(&self, meter: &mut Meter) {
        if let Self::AppendEntries(_, arguments) = self {
            meter.add_references(&arguments.entries);
        }
    }

    /// Returns the term in the message, or 0 for an operator command.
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
}

impl AppendArgs {
    pub(super) fn count(&self) -> u32 {
        u32::try_from(self.entries.len()).expect("a batch is small")
    }
}
