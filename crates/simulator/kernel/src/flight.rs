//! Messages in flight.

use crate::{Digest, MessageId, Opaque, ProcessId, Response, StepId, Time};
use core::hash::Hash;
use core::mem::discriminant;

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Flight {
    /// Its id.
    pub id: MessageId,
    /// The original message, if this is a duplicate made by the network or an edit.
    pub copy_of: Option<MessageId>,
    /// Sender.
    pub from: ProcessId,
    /// Receiver.
    pub to: ProcessId,
    /// When it was sent.
    pub sent_at: Time,
    /// The start time for interpolating its position. Differs from `sent_at` if it was held or delayed, or waited for
    /// the sender's disk or interface.
    pub departed_at: Time,
    /// When it arrives, or would arrive if it were not lost.
    pub arrives_at: Time,
    /// The step that sent it.
    pub cause: StepId,
    /// The number of node-to-node messages on the causal chain from a client's request to that step.
    pub delays: u16,
    /// Whether it is travelling, held, or going to be lost.
    pub fate: Fate,
    /// Its content.
    pub body: Body,
    /// The sequence number of its current queue entry. Older entries are stale.
    pub(crate) sequence: u32,
    /// Whether the adversary has delayed it.
    pub(crate) is_postponed: bool,
}

/// The status of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It is travelling normally.
    Travelling,
    /// It will be lost.
    Doomed {
        /// When it is lost.
        at: Time,
        /// Why it is lost.
        cause: LossCause,
    },
    /// It is held until an edit releases it.
    Held {
        /// When it was stopped.
        since: Time,
    },
}

/// Why a message is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossCause {
    /// An edit dropped it.
    Dropped,
    /// The network lost it at random.
    Chance,
    /// Its link was cut.
    Cut,
    /// A partition separated its sender from its receiver.
    Partition,
    /// Its receiver was down when it arrived, or crashed before handling it.
    ReceiverCrashed,
    /// Its receiver was not a member.
    ReceiverAbsent,
    /// Its sender stopped while it was still waiting for the sender's disk or interface.
    SenderStopped,
}

/// The content of a message.
#[derive(Clone, Debug)]
pub enum Body {
    /// From node to node.
    Peer {
        /// Its kind, as the protocol numbers them.
        kind: u8,
        /// Its size on the wire, in bytes.
        size: u32,
        /// The message.
        message: Opaque,
    },
    /// From client to node.
    Request {
        /// The operation's serial number at its client.
        serial: u32,
        /// The operation.
        op: Opaque,
    },
    /// From node to client.
    Response {
        /// The serial number of the request.
        serial: u32,
        /// The response.
        answer: Response<Opaque>,
    },
}

impl Body {
    /// The kind recorded in journals for requests and responses. Other kinds are defined by the protocol.
    pub const CLIENT_KIND: u8 = 255;

    /// Wraps a node-to-node message.
    #[inline]
    pub fn peer(message: impl crate::Payload) -> Self {
        Self::Peer { kind: message.kind(), size: message.bytes(), message: Opaque::new(message) }
    }

    /// Returns the message's [`crate::Payload::kind`], or [`Body::CLIENT_KIND`].
    pub fn kind(&self) -> u8 {
        match self {
            Self::Peer { kind, .. } => *kind,
            Self::Request { .. } | Self::Response { .. } => Self::CLIENT_KIND,
        }
    }

    /// Returns the size on the wire, in bytes. Requests and responses have a small fixed size.
    pub fn size(&self) -> u32 {
        match self {
            Self::Peer { size, .. } => *size,
            Self::Request { .. } | Self::Response { .. } => 64,
        }
    }

    /// Returns the node-to-node message, or `None` for a request or response.
    #[inline]
    pub fn message(&self) -> Option<&Opaque> {
        match self {
            Self::Peer { message, .. } => Some(message),
            Self::Request { .. } | Self::Response { .. } => None,
        }
    }

    /// Returns a digest of the content, by which messages of different runs can be compared.
    pub fn digest(&self) -> u64 {
        let mut digest = Digest::default();
        if let Self::Request { serial, .. } | Self::Response { serial, .. } = self {
            serial.hash(&mut digest);
        }
        self.hash_into(&mut digest);
        digest.value()
    }

    /// Hashes the message, operation or response into `digest`.
    #[inline]
    pub(crate) fn hash_into(&self, digest: &mut Digest) {
        match self {
            Self::Peer { message: value, .. } | Self::Request { op: value, .. } => value.hash_into(digest),
            Self::Response { answer, .. } => {
                discriminant(answer).hash(digest);
                match answer {
                    Response::Done(reply) => reply.hash_into(digest),
                    Response::Redirect(hint) => hint.hash(digest),
                    Response::Failed => {}
                }
            }
        }
    }
}

/// The messages in flight, in reusable slots.
#[derive(Clone, Debug, Default)]
pub(crate) struct Slab {
    slots: Vec<Option<Flight>>,
    free: Vec<u32>,
}

impl Slab {
    /// Reserves a free slot, which the caller must fill.
    #[inline]
    pub(crate) fn reserve_slot(&mut self) -> u32 {
        self.free.pop().unwrap_or_else(|| {
            self.slots.push(None);
            u32::try_from(self.slots.len() - 1).unwrap_or(u32::MAX)
        })
    }

    #[inline]
    pub(crate) fn fill(&mut self, slot: u32, flight: Flight) {
        self.slots[slot as usize] = Some(flight);
    }

    #[inline]
    pub(crate) fn get(&self, slot: u32) -> Option<&Flight> {
        self.slots.get(slot as usize)?.as_ref()
    }

    pub(crate) fn get_mut(&mut self, slot: u32) -> Option<&mut Flight> {
        self.slots.get_mut(slot as usize)?.as_mut()
    }

    #[inline]
    pub(crate) fn take(&mut self, slot: u32) -> Option<Flight> {
        let flight = self.slots.get_mut(slot as usize)?.take()?;
        self.free.push(slot);
        Some(flight)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Flight> {
        self.slots.iter().flatten()
    }

    /// Returns the slot of the oldest message that matches `predicate`.
    pub(crate) fn find(&self, predicate: impl Fn(&Flight) -> bool) -> Option<u32> {
        let filled = (0_u32..).zip(&self.slots).filter_map(|(slot, flight)| Some((slot, flight.as_ref()?)));
        filled.filter(|(_, flight)| predicate(flight)).min_by_key(|(_, flight)| flight.id).map(|(slot, _)| slot)
    }

    /// Returns the number of slots, which is the highest number of messages that were in flight at once.
    pub(crate) fn slot_count(&self) -> usize {
        self.slots.len()
    }

    pub(crate) fn len(&self) -> usize {
        self.slots.len() - self.free.len()
    }
}
