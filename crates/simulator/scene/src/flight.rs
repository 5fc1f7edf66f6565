//! Messages in flight.

use crate::chart::fraction;
use crate::{Text, Tone};
use consistory_kernel::{MessageId, ProcessId, StepId, Time};

/// A message in flight. Its position is a pure function of virtual time; see [`Flight::progress`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    /// Its id.
    pub id: MessageId,
    /// Sender.
    pub from: ProcessId,
    /// Receiver.
    pub to: ProcessId,
    /// The step that sent it.
    pub cause: StepId,
    /// When it was sent.
    pub sent_at: Time,
    /// When it arrives, or would arrive if it were not lost.
    pub arrives_at: Time,
    /// Whether it is travelling, held, or going to be lost.
    pub fate: Fate,
    /// The kind's letter, for example `A`.
    pub letter: char,
    /// The kind's shape.
    pub shape: Shape,
    /// Filled for a request, hollow for a reply.
    pub filled: bool,
    /// The outcome that a reply carries.
    pub sign: Sign,
    /// The tint: its term.
    pub tone: Tone,
    /// The kind's name in the paper, for example `AppendEntries`.
    pub name: Text,
}

/// A legend entry for one kind of message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegendEntry {
    /// Their letter.
    pub letter: char,
    /// Their shape.
    pub shape: Shape,
    /// Filled for a request, hollow for a reply.
    pub filled: bool,
    /// Their tint, unless it varies between messages.
    pub tone: Tone,
    /// The kind's name in the paper.
    pub name: Text,
    /// A description of the kind.
    pub says: Text,
}

/// The status of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It is travelling normally.
    Travelling,
    /// It will be lost before it arrives.
    Doomed {
        /// When it is lost.
        at: Time,
    },
    /// It is held in place until it is released.
    Held {
        /// When it was stopped.
        since: Time,
    },
}

/// The shape of a message kind, so that colour is never the only difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// A disc.
    Circle,
    /// A square.
    Square,
    /// A square on its corner.
    Diamond,
    /// A triangle that points up.
    Triangle,
    /// A hexagon.
    Hexagon,
}

/// The outcome that a reply carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// Not a reply, or without an outcome.
    None,
    /// Granted, accepted, done.
    Plus,
    /// Denied, refused.
    Minus,
}

impl Flight {
    /// Returns whether the message's style declares it to be a response, rather than a request or a notification.
    pub fn is_response(&self) -> bool {
        !self.filled
    }

    /// Returns the fraction of its route covered at `time`, from 0 at the sender to 1 at the receiver.
    pub fn progress(&self, time: Time) -> f64 {
        let now = match self.fate {
            Fate::Travelling => time,
            Fate::Doomed { at } => time.min(at),
            Fate::Held { since } => time.min(since),
        };
        fraction(now.saturating_sub(self.sent_at), self.arrives_at.saturating_sub(self.sent_at).max(1))
    }
}
