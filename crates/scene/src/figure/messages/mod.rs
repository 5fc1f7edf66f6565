//! Lays out the messages of an instant over a figure: an arrow for each, and a label for each group of equal ones.
//!
//! Arrows and labels stay in place between two steps. Only the glyphs move, each along its [`Track`].

mod arrows;
mod groups;
mod labels;
mod tracks;

pub use labels::MessageLabel;
pub use tracks::Track;
pub(crate) use tracks::{Carried, Carrier, Paths};

use super::{Drawing, Layout, PartitionLine};
use crate::layout::Point;
use crate::{Flight, Message, Rect, Text};
use consistory_kernel::{MessageId, Time};

/// What messages are laid out over.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct MessageContext<'a> {
    layout: &'a Layout,
    diagram: &'a Drawing,
    translate: &'a dyn Fn(&Text) -> String,
    /// The walkthrough's step. Routine messages that it names do not recede.
    pub caption: &'a str,
    /// The time of a still picture, in which glyphs move aside so as to cover nothing. `None` during playback.
    pub paused_at: Option<Time>,
    /// A box that is drawn over the figure, such as the label of a partition.
    pub overlay: Option<Rect>,
    /// The lines of a partition, at which the messages that it drops end.
    pub partition: &'a [PartitionLine],
    /// The labels that were shown last. They stay in place if they can.
    pub previous: &'a [MessageLabel],
}

impl<'a> MessageContext<'a> {
    /// Creates the context of a figure's layout and drawing during playback.
    pub fn new(layout: &'a Layout, diagram: &'a Drawing, translate: &'a dyn Fn(&Text) -> String) -> Self {
        Self { layout, diagram, translate, caption: "", paused_at: None, overlay: None, partition: &[], previous: &[] }
    }
}

/// The moving mark of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Glyph {
    /// Its position.
    pub centre: Point,
    /// Its size.
    pub radius: f64,
    /// The character on it, unless it is a dot.
    pub symbol: Option<char>,
}

/// The messages of an instant, in CSS pixels.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct MessageLayer {
    /// A track for each message, in the order of their ids.
    pub tracks: Vec<Track>,
    /// The labels that have room.
    pub labels: Vec<MessageLabel>,
    /// The arrows and labels, which go above the cards and below the glyphs.
    pub drawing: Drawing,
}

impl MessageLayer {
    /// Lays out messages. The layer is empty if there are more than [`Message::DESCRIBED_MAX`].
    pub fn new(messages: &[Message], cx: &MessageContext<'_>) -> Self {
        if messages.is_empty() || messages.len() > Message::DESCRIBED_MAX {
            return Self::default();
        }
        let cards = cx.layout.boxes().map(|(_, rect)| *rect);
        let texts: Vec<Rect> = cards.chain(cx.diagram.covered.iter().copied()).chain(cx.overlay).collect();
        let mut tracks = tracks::of(messages, cx);
        if let Some(time) = cx.paused_at {
            tracks::settle(&mut tracks, time, &texts);
        }
        let labels = labels::place(&tracks, &texts, cx);
        let mut items = vec![arrows::draw(&tracks, &texts, cx.layout.scale)];
        items.extend(labels.iter().map(MessageLabel::item));
        tracks.sort_by_key(|track| track.message.flight.id);
        Self { tracks, labels, drawing: Drawing { items, scale: 1.0, ..Drawing::default() } }
    }

    /// Returns the glyph of a message that has covered a fraction of its way, even if it has no track.
    pub fn glyph(&self, flight: &Flight, progress: f64, layout: &Layout) -> Option<Glyph> {
        let symbol = Some(flight.symbol());
        Some(match self.track(flight.id) {
            Some(track) => Glyph {
                centre: track.position(progress),
                radius: track.radius(),
                symbol: symbol.filter(|_| !track.is_dot),
            },
            None => {
                Glyph { centre: layout.route(flight.from, flight.to)?.at(progress), radius: layout.glyph(), symbol }
            }
        })
    }

    /// Returns an x coordinate that no route and no label passes.
    pub fn right(&self) -> f64 {
        let routes = self.tracks.iter().map(|track| Rect::around_points(&track.route.piece(0.0, 1.0)));
        routes.chain(self.labels.iter().map(|label| label.rect)).map(Rect::right).fold(0.0, f64::max)
    }

    /// Returns the track of a message.
    pub fn track(&self, id: MessageId) -> Option<&Track> {
        self.tracks.get(self.tracks.binary_search_by_key(&id, |track| track.message.flight.id).ok()?)
    }
}
