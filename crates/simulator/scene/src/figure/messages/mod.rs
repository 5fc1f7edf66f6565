//! Lays out the messages of an instant over a figure. A message is drawn as its label, which travels along an arrow.
//!
//! The arrows stay in place between two steps. Where labels would collide, only the first is drawn, and the other
//! messages are dots. The submodules share these terms:
//!
//! - A *track* is the layout of one message, and a *token* is one way to draw its label.
//! - A *fraction* is a position along a path, from 0 at the sender to 1 at the receiver.
//! - A message that *recedes* into the background has a faint arrow and no label. The others are *prominent*.
//! - A *still picture* is that of a paused run. Its labels move aside so as to cover nothing.

mod annotations;
mod arrows;
mod columns;
mod labeller;
mod losses;
mod nearby;
mod still;
mod tokens;
mod tracks;

pub use annotations::{Annotations, Place};
pub use still::MessageLabel;
pub use tracks::Track;

use super::{Drawing, Layout, PartitionLine, Step};
use crate::layout::Point;
use crate::{Delivery, Fate, Flight, Message, Rect, Translate, sort};
use consistory_kernel::{MessageId, Time};

/// What messages are laid out over.
#[derive(Clone, Copy)]
pub struct MessageContext<'a> {
    layout: &'a Layout,
    diagram: &'a Drawing,
    translate: Translate<'a>,
    /// The caption of the walkthrough's step, or empty. Routine messages that it names do not recede.
    pub caption: &'a str,
    /// The time of a still picture, in which messages move aside so as to cover nothing. `None` during playback.
    pub paused_at: Option<Time>,
    /// A box that is drawn over the figure, such as the label of a partition.
    pub overlay: Option<Rect>,
    /// The lines of a partition, at which the messages that it drops end.
    pub partition: &'a [PartitionLine],
    /// What a still picture shows of its caption's subject. Its lost messages must be among those that are laid out.
    pub annotations: Option<&'a Annotations>,
    /// The step with its declared subjects. Without it, the subjects are taken from the words of `caption`.
    step: Option<&'a Step>,
}

impl<'a> MessageContext<'a> {
    /// Creates the context of a figure's layout and drawing during playback.
    pub fn new(layout: &'a Layout, diagram: &'a Drawing, translate: Translate<'a>) -> Self {
        Self {
            layout,
            diagram,
            translate,
            caption: "",
            paused_at: None,
            overlay: None,
            partition: &[],
            annotations: None,
            step: None,
        }
    }

    /// Returns whether the picture is paused at a violation, outside a walkthrough. The messages still in flight have
    /// not caused that violation.
    fn shows_violation(&self) -> bool {
        self.diagram.routing.is_at_violation && self.paused_at.is_some() && self.caption.is_empty()
    }

    /// Returns whether a still picture shows a message that has reached a paused node.
    fn is_waiting(&self, Message { flight, delivery, .. }: &Message) -> bool {
        self.paused_at.is_some_and(|now| flight.arrives_at <= now)
            && *delivery == Delivery::Pending
            && !matches!(flight.fate, Fate::Held { .. })
            && self.diagram.routing.paused.contains(&flight.to)
    }

    /// Sets the step in place of [its caption](Self::caption), so that it can declare the messages that it is about.
    #[must_use]
    pub fn at_step(self, step: &'a Step) -> Self {
        Self { caption: step.caption(), step: Some(step), ..self }
    }
}

/// A message in one frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mark {
    /// Its index in [`MessageLayer::tracks`].
    pub track: usize,
    /// The point to which [`Track::token`] is relative.
    pub position: Point,
    /// The box of its label or its dot.
    pub rect: Rect,
    /// Whether it is a dot.
    pub is_dot: bool,
}

impl Mark {
    /// The radius of a routine message's dot, in unscaled CSS pixels.
    pub const DOT_RADIUS: f64 = tracks::DOT;
    /// The width of a dot's outline, which is all that the dot of a response has.
    pub const DOT_OUTLINE: f64 = 1.5;
}

/// The messages of an instant, in CSS pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MessageLayer {
    /// A track for each message, in the order of their ids.
    pub tracks: Vec<Track>,
    /// The labels of a still picture.
    pub labels: Vec<MessageLabel>,
    /// The arrows, which go above the cards and below the [marks](Self::marks).
    pub drawing: Drawing,
}

impl MessageLayer {
    /// Lays out messages. The layer is empty if there are more than [`Message::DESCRIBED_MAX`].
    pub fn new(messages: &[Message], cx: &MessageContext<'_>) -> Self {
        let is_empty = messages.is_empty() && cx.diagram.routing.stopped.is_empty() && cx.paused_at.is_none();
        if is_empty || messages.len() > Message::DESCRIBED_MAX {
            return Self::default();
        }
        let narrated = Step::narrated(cx.caption);
        let step = cx.step.unwrap_or(&narrated);
        let cards = cx.layout.boxes().map(|(_, rect)| *rect);
        let mut texts: Vec<Rect> = cards.chain(cx.diagram.covered.iter().copied()).chain(cx.overlay).collect();
        let mut tracks = tracks::of(messages, step, cx);
        let mut items = vec![arrows::draw(&tracks, &texts, cx)];
        let mut labels = Vec::new();
        if let Some(time) = cx.paused_at {
            let annotations = annotations::draw(messages, &tracks, &mut texts, cx);
            let (placed_labels, label_items) = still::settle(&mut tracks, time, &texts, cx);
            labels = placed_labels;
            items.extend(label_items.into_iter().chain(annotations));
        } else {
            tracks::label_moving(&mut tracks, cx);
        }
        sort::by_key(&mut tracks, |track| track.message.flight.id);
        Self { tracks, labels, drawing: Drawing { items, scale: 1.0, ..Drawing::default() } }
    }

    /// Returns the crosses, the prominent arrows, the frames and the brackets, as boxes that an
    /// [overlay](MessageContext::overlay) should avoid.
    pub fn obstacles(messages: &[Message], cx: &MessageContext<'_>) -> Vec<Rect> {
        if messages.len() > Message::DESCRIBED_MAX {
            return Vec::new();
        }
        let tracks = tracks::of(messages, cx.step.unwrap_or(&Step::narrated(cx.caption)), cx);
        let cross_centres = tracks.iter().filter(|track| !track.is_hidden).filter_map(Track::cross);
        let crosses = cross_centres.map(|centre| Rect::square(centre, still::CROSS_RADIUS * cx.layout.scale));
        let arrow_points = tracks.iter().filter(|track| !track.is_background).flat_map(Track::arrow_points);
        let arrows = arrow_points.map(|point| Rect::square(point, tracks::DOT));
        let mut diagram_lines = cx.diagram.routing.obstacles.clone();
        for curve in &cx.diagram.routing.stopped {
            diagram_lines.add_curve(*curve);
        }
        let line_points = diagram_lines.points(still::CROSS_RADIUS).into_iter();
        let lines = line_points.map(|point| Rect::square(point, tracks::DOT).scaled(cx.diagram.scale));
        let frames = cx.layout.cards.iter().filter_map(|(id, _)| cx.layout.outline(*id));
        crosses.chain(arrows).chain(lines).chain(frames).collect()
    }

    /// Lists the messages of a frame in `marks`, given how far each has come. Does not allocate once `marks` has grown.
    pub fn marks(&self, progress: impl Fn(&Flight) -> f64, marks: &mut Vec<Mark>) {
        marks.clear();
        for (index, track) in self.tracks.iter().enumerate() {
            let position = track.position(progress(&track.message.flight));
            let label = track.token.as_ref().map(|token| token.bounds.translated(position));
            // A label that would overlap an earlier one becomes a dot.
            let label = label.filter(|label| marks.iter().all(|other| other.is_dot || other.rect.gap(*label) >= 0.0));
            if label.is_some() || (track.is_pending() && !track.is_hidden) {
                let rect = label.unwrap_or(track.dot().translated(position));
                marks.push(Mark { track: index, position, rect, is_dot: label.is_none() });
            }
        }
    }

    /// Lists the messages of a frame as dots, for an instant at which they are too many to have tracks. [`Mark::track`]
    /// is the index in `flights`.
    pub fn dots(flights: &[Flight], layout: &Layout, progress: impl Fn(&Flight) -> f64, marks: &mut Vec<Mark>) {
        marks.clear();
        for (track, flight) in flights.iter().enumerate() {
            let Some(route) = layout.route(flight.from, flight.to) else { continue };
            let position = route.at(progress(flight));
            let rect = Rect::square(position, Mark::DOT_RADIUS * layout.scale);
            marks.push(Mark { track, position, rect, is_dot: true });
        }
    }

    /// Returns the track of a message.
    pub fn track(&self, id: MessageId) -> Option<&Track> {
        self.tracks.get(self.tracks.binary_search_by_key(&id, |track| track.message.flight.id).ok()?)
    }
}
