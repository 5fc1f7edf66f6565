//! Votes, and the messages between nodes.

use crate::ballot::Ballot;
use crate::single_value::Proposal;
use consistory_kernel::NodeSet;
use consistory_protocol_api::Message;

/// An accepted proposal: a ballot and its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Vote {
    pub ballot: Ballot,
    pub value: Proposal,
}

/// A message between nodes.
///
/// Sizes on the wire, in bytes: 20 for the frame, 6 per ballot, 14 per value and 2 per set of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "paxos", kinds = MessageKind, bytes = 20)]
pub(crate) enum Message {
    /// Phase 1a: a proposer requests a promise.
    #[message(filled('P', Square), bytes = 26)]
    Prepare {
        /// The proposer's ballot.
        ballot: Ballot,
    },
    /// Phase 1b: an acceptor promises to accept no lower ballot.
    #[message(hollow('P', Square), bytes = if accepted.is_some() { 46 } else { 26 })]
    Promise {
        ballot: Ballot,
        /// The highest-numbered proposal that the acceptor has accepted.
        accepted: Option<Vote>,
    },
    /// Phase 2a: a proposer requests that a proposal be accepted.
    #[message(filled('A', Circle), bytes = 40)]
    Accept(Vote),
    /// Phase 2b: an acceptor has accepted a proposal. Also the response to [`Message::Ask`].
    #[message(hollow('A', Circle), bytes = 40)]
    Accepted(Vote),
    /// An acceptor rejects a ballot because it has promised a higher one.
    #[message(hollow('N', Diamond), bytes = 32)]
    Nack {
        /// The rejected ballot.
        ballot: Ballot,
        promised: Ballot,
    },
    /// A learner polls an acceptor for its accepted proposal.
    #[message(filled('?', Triangle), name = "Query", alias = "Ask")]
    Ask,
    /// The response to [`Message::Ask`] from an acceptor that has accepted nothing.
    #[message(hollow('?', Triangle), name = "NoneAccepted", alias = "Nothing")]
    Nothing,
    /// A learner that cannot determine the chosen value asks a proposer to issue a proposal.
    #[message(filled('U', Triangle), name = "ProposalRequest", alias = "Urge")]
    Urge,
    /// Announces or acknowledges the chosen value.
    #[message(filled('!', Diamond), bytes = 36)]
    Chosen {
        value: Proposal,
        /// The nodes known to have learned the value.
        known: NodeSet,
    },
    /// A proposer forwards its client's value to the distinguished proposer.
    #[message(filled('F', Square), bytes = 34)]
    Forward { value: Proposal },
    /// A heartbeat between proposers.
    #[message(filled('H', Circle), name = "Heartbeat", alias = "Alive", periodic)]
    Alive,
}

impl Message {
    /// Returns the ballot that the message belongs to, if any.
    pub(crate) fn ballot(&self) -> Option<Ballot> {
        match self {
            Self::Prepare { ballot } | Self::Promise { ballot, .. } | Self::Nack { ballot, .. } => Some(*ballot),
            Self::Accept(vote) | Self::Accepted(vote) => Some(vote.ballot),
            Self::Ask | Self::Nothing | Self::Urge | Self::Chosen { .. } | Self::Forward { .. } | Self::Alive => None,
        }
    }
}
