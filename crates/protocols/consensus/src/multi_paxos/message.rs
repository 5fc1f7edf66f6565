//! Messages between nodes: the two phases, rejections, heartbeats and catch-up.

use super::log::SlotEntry;
use super::view::{ballot_text, command_text, last_entries, time_text};
use crate::ballot::Ballot;
use consistory_kernel::Time;
use consistory_protocol_api::Message;

/// A message between nodes.
///
/// Sizes on the wire, in bytes: 20 for the frame, 4 per number, 8 per time or ballot and 32 per entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "multi-paxos")]
pub(crate) enum Message {
    /// Phase 1a, for all slots starting at `from`: requests a promise and the proposals accepted in those slots.
    #[message(filled('P', Square), bytes = 32)]
    Prepare {
        /// The candidate's ballot.
        #[field(text = ballot_text(*ballot))]
        ballot: Ballot,
        /// The first slot that the candidate does not know to be chosen.
        #[field]
        from: u32,
    },
    /// Phase 1b: the acceptor will not accept a lower ballot.
    #[message(hollow('P', Square), bytes = 32 + 32 * accepted.len(), positive)]
    Promise {
        /// The promised ballot.
        #[field(text = ballot_text(*ballot))]
        ballot: Ballot,
        /// The end of the acceptor's chosen prefix.
        #[field]
        chosen: u32,
        /// Every proposal that the acceptor has accepted in the requested slots.
        #[field(value = last_entries(accepted))]
        accepted: Vec<SlotEntry>,
    },
    /// Phase 2a, for one slot: requests that the proposal be accepted.
    #[message(filled('A', Circle), bytes = 56)]
    Accept {
        /// The proposal, in the leader's ballot.
        #[field(key = "multi-paxos.field.ballot", text = ballot_text(entry.ballot))]
        #[field(key = "multi-paxos.field.slot", value = entry.slot)]
        #[field(key = "multi-paxos.field.command", text = command_text(entry.command))]
        entry: SlotEntry,
        /// The end of the leader's chosen prefix.
        #[field]
        chosen: u32,
    },
    /// Phase 2b: the proposal is accepted.
    #[message(hollow('A', Circle), bytes = 32, positive)]
    Accepted {
        #[field(text = ballot_text(*ballot))]
        ballot: Ballot,
        #[field]
        slot: u32,
    },
    /// Rejects a ballot because a higher one has been promised.
    #[message(hollow('N', Square), bytes = 36, negative)]
    Nack {
        /// The rejected ballot.
        #[field(text = ballot_text(*refused))]
        refused: Ballot,
        /// The ballot that was promised.
        #[field(text = ballot_text(*promised))]
        promised: Ballot,
    },
    /// The leader's periodic heartbeat, which also requests the lease.
    #[message(filled('H', Circle), bytes = 40, periodic)]
    Heartbeat {
        /// The leader's ballot.
        #[field(text = ballot_text(*ballot))]
        ballot: Ballot,
        /// The end of the leader's chosen prefix.
        #[field]
        chosen: u32,
        /// The leader's clock reading when it sent the heartbeat.
        #[field(text = time_text(*stamp))]
        stamp: Time,
    },
    /// Grants the lease that a heartbeat requested.
    #[message(hollow('H', Circle), bytes = 36, positive)]
    HeartbeatReply {
        /// The leader's ballot.
        #[field(text = ballot_text(*ballot))]
        ballot: Ballot,
        /// The `stamp` of the heartbeat.
        #[field(text = time_text(*stamp))]
        stamp: Time,
    },
    /// Requests chosen entries that the sender is missing.
    #[message(filled('U', Diamond), bytes = 28)]
    CatchUp {
        /// The first missing slot.
        #[field]
        from: u32,
        /// The last slot that the sender has heard is chosen.
        #[field]
        to: u32,
    },
    /// The response to `CatchUp`.
    #[message(hollow('U', Diamond), bytes = 20 + 32 * entries.len(), positive)]
    Chosen {
        /// Some or all of the requested entries, in order.
        #[field(value = last_entries(entries))]
        entries: Vec<SlotEntry>,
    },
}

impl Message {
    /// Returns the message's ballot. Catch-up messages have none, since a chosen value holds in every ballot.
    pub(crate) fn ballot(&self) -> Option<Ballot> {
        match self {
            Self::Prepare { ballot, .. }
            | Self::Promise { ballot, .. }
            | Self::Accepted { ballot, .. }
            | Self::Heartbeat { ballot, .. }
            | Self::HeartbeatReply { ballot, .. } => Some(*ballot),
            Self::Accept { entry, .. } => Some(entry.ballot),
            Self::Nack { promised, .. } => Some(*promised),
            Self::CatchUp { .. } | Self::Chosen { .. } => None,
        }
    }
}
