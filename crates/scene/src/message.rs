//! [`Message`]: a message with what the main view says about it.

use crate::{Flight, Text};

/// A message that is in flight, or whose flight has just ended.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Message {
    /// Its ends, times and appearance.
    pub flight: Flight,
    /// Its content in short, such as `RequestVote(term 2)`.
    pub label: Text,
    /// Whether it is still in flight.
    pub delivery: Delivery,
    /// Whether it is periodic traffic that has changed nothing so far, such as a heartbeat or the response to one.
    pub is_routine: bool,
}

/// How far a [`Message`] has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Delivery {
    /// It is in flight.
    Pending,
    /// It has just been lost.
    Lost,
    /// It has just arrived.
    Arrived,
}

impl Message {
    /// With more messages in flight than this, routes and labels would hide the figure, so only the glyphs are drawn.
    pub const DESCRIBED_MAX: usize = 120;

    /// Describes a message in flight by its name alone.
    pub fn new(flight: Flight) -> Self {
        Self { label: flight.name.clone(), flight, delivery: Delivery::Pending, is_routine: false }
    }
}
