//! [`Message`]: a message with what the main view says about it.

use crate::diagram::{DrawnEntry, Logs};
use crate::{Flight, Sign, Text, Tone};

/// A message that is in flight, or whose flight has just ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// Its ends, times and appearance.
    pub flight: Flight,
    /// Its content in short, such as `RequestVote 2`.
    pub label: Text,
    /// Whether it is still in flight.
    pub delivery: Delivery,
    /// Whether it is periodic traffic that has changed nothing so far, such as a heartbeat or the response to one.
    pub is_routine: bool,
    /// The log index that it is about and the entries that it carries, if any.
    pub content: Option<LogContent>,
    /// Why it has been lost or will be, if that is known.
    pub loss: Option<Loss>,
}

/// Why a message is lost, which decides where its arrow ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// A partition separates its ends. It ends at the partition's line.
    Partition,
    /// Its receiver is down or not a member. It ends at the receiver.
    Receiver,
    /// The network drops it, or its link is cut. It ends on its way.
    Network,
}

/// The place in a log that a message is about, and the entries that it carries there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogContent {
    /// The index, in whose column the message travels.
    pub index: u32,
    /// The entries from that index on. The message is drawn as these instead of its label.
    pub entries: Vec<DrawnEntry>,
    pub(crate) extent: Extent,
}

/// What a message does at its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extent {
    /// It is about that index only.
    Index,
    /// It is also about all later indices.
    Onward,
    /// It removes all later entries.
    Cut,
}

impl LogContent {
    /// Describes a message that is about an index, such as an acknowledgement.
    pub fn at(index: u32) -> Self {
        Self { index, entries: Vec::new(), extent: Extent::Index }
    }

    /// Describes a message that is about an index and all later ones.
    pub fn starting_at(index: u32) -> Self {
        Self { extent: Extent::Onward, ..Self::at(index) }
    }

    /// Describes a message that removes the entries after an index.
    pub fn truncating_after(index: u32) -> Self {
        Self { extent: Extent::Cut, ..Self::at(index) }
    }

    /// Describes a message with consecutive entries, or returns `None` if there are none. Only the last
    /// entries, as many as a figure can show, are converted.
    pub fn of<T>(items: impl IntoIterator<Item = T>, entry: impl Fn(T) -> DrawnEntry) -> Option<Self> {
        let items: Vec<T> = items.into_iter().collect();
        let skipped = items.len().saturating_sub(Logs::WINDOW as usize);
        let entries: Vec<DrawnEntry> = items.into_iter().skip(skipped).map(entry).collect();
        Some(Self { index: entries.first()?.index, entries, extent: Extent::Index })
    }
}

/// How far a [`Message`] has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Delivery {
    /// It is in flight.
    Pending,
    /// It has just been lost.
    Lost,
    /// It has just arrived.
    Arrived,
}

impl Message {
    /// With more messages in flight than this, routes and labels would hide the figure, so they are only dots.
    pub const DESCRIBED_MAX: usize = 120;

    /// Returns its colour, which is red for a refusal.
    pub fn tone(&self) -> Tone {
        if self.flight.sign == Sign::Minus { Tone::Bad } else { self.flight.tone }
    }

    /// Describes a message in flight by its name alone.
    pub fn new(flight: Flight) -> Self {
        let label = flight.name.clone();
        Self { flight, label, delivery: Delivery::Pending, is_routine: false, content: None, loss: None }
    }
}
