//! [`Annotations`]: what a still picture adds about the subject of its caption, and about stopped nodes.

use super::still::CROSS_RADIUS;
use super::{MessageContext, Track};
use crate::graphics::scale::{font_size, height, line, space};
use crate::graphics::{Font, Ink, Item, Shape, Target, as_length};
use crate::layout::Point;
use crate::{Message, Rect, Text, Tone, text};
use consistory_kernel::{MessageId, ProcessId};

/// Along each edge of a box, this many places for an annotation are tried.
const PLACES_PER_EDGE: usize = 5;

/// The subject of a caption or of an answer to "why?", with its causes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Annotations {
    /// The process that it is about.
    pub subject: Option<ProcessId>,
    /// A short note beside that process, such as the time until a client tries again.
    pub note: Option<Text>,
    /// The earlier messages that show a cause. They are drawn as if they had just been lost or delivered.
    pub ended: Vec<Message>,
    /// A note on a fault that is over, at its message or else at its process.
    pub past_fault: Option<(Text, Place)>,
    /// The places of the causes that have a number in the text, in its order.
    pub causes: Vec<Place>,
    /// The processes and messages that are involved. If there are any, the rest is dimmed, and other messages are dots.
    pub focus: Vec<Target>,
}

/// The place of a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The process at which it happened.
    pub process: ProcessId,
    /// The message that it is about. If that is drawn, it is the place.
    pub message: Option<MessageId>,
}

impl Annotations {
    /// Adds the earlier messages to those of the instant.
    pub fn add_to(&self, messages: &mut Vec<Message>) {
        messages.retain(|message| self.ended.iter().all(|ended| ended.flight.id != message.flight.id));
        messages.extend(self.ended.iter().cloned());
    }

    /// Returns what stays in focus, or `None` if nothing is dimmed.
    pub fn targets(&self) -> Option<Vec<Target>> {
        (!self.focus.is_empty()).then(|| self.focus.clone())
    }

    pub(super) fn is_about(&self, id: MessageId) -> bool {
        self.focus.contains(&Target::Message(id)) || self.ended.iter().any(|ended| ended.flight.id == id)
    }
}

/// Draws the annotations of a still picture in CSS pixels. They keep clear of the `occupied` boxes, and add their own.
pub(super) fn draw(
    messages: &[Message],
    tracks: &[Track],
    occupied: &mut Vec<Rect>,
    cx: &MessageContext<'_>,
) -> Vec<Item> {
    let (layout, scale) = (cx.layout, cx.layout.scale);
    let at_cross = |centre| Rect::square(centre, CROSS_RADIUS * scale);
    let crosses: Vec<Rect> = tracks.iter().filter_map(Track::cross).map(at_cross).collect();
    let mut items = Vec::new();
    // A number is filled, and a note has an outline in its tone. `card` is a card whose edge the note may cover.
    let mut add = |key: String, text: String, anchor: Rect, tone: Option<Tone>, card: Option<Rect>| {
        let font = Font { is_bold: tone.is_none(), ..Font::sized(font_size::SMALL * scale) };
        let height = (height::LINE + space::XXS) * scale;
        let width = if tone.is_some() { font.width(&text) + height } else { height };
        let size = Rect { width, height, ..Rect::default() };
        let others = [occupied, &crosses[..], &[layout.buttons()]].concat();
        let on_edge = card.and_then(|card| place_on_edge(size, anchor, card, &others, scale));
        let free = on_edge.or_else(|| free_place(size, anchor, &others, cx));
        // The caption repeats a note, so only a number may cover something.
        let on_corner = Rect { centre: Point { x: anchor.right() - width / 2.0, y: anchor.top() }, ..size };
        let Some(rect) = free.or(tone.is_none().then_some(on_corner)) else { return };
        let pill = Shape::rounded(rect, height / 2.0);
        let mut item = Item::new(&key, rect).with(match tone {
            Some(tone) => pill.filled(Ink::Card).stroked(Ink::Tone(tone), line::THIN * scale),
            None => pill.filled(Ink::Text),
        });
        item.write_centred(text, rect.centre, font, tone.map_or(Ink::Paper, Ink::of_text));
        occupied.push(rect);
        items.push(item);
    };
    let anchor_of = |place: &Place| {
        let track = tracks.iter().find(|track| Some(track.message.flight.id) == place.message && !track.is_background);
        let on_track = track.map(|track| at_cross(track.cross().unwrap_or(track.motion.path.at(0.75))));
        on_track.or(layout.outline(place.process))
    };
    if let Some(Annotations { subject, note, past_fault, causes, .. }) = cx.annotations {
        for (number, anchor) in (1..).zip(causes).filter_map(|(number, place)| Some((number, anchor_of(place)?))) {
            add(format!("cause/{number}"), format!("{number}"), anchor, None, None);
        }
        if let Some((text, anchor)) = past_fault.as_ref().and_then(|(text, place)| Some((text, anchor_of(place)?))) {
            add("past-fault".to_owned(), (cx.translate)(text), anchor, Some(Tone::Bad), None);
        }
        if let Some((note, anchor)) = note.as_ref().zip(subject.and_then(|id| layout.rect(id))) {
            add("subject".to_owned(), (cx.translate)(note), anchor, Some(Tone::Client), None);
        }
    }
    let routing = &cx.diagram.routing;
    for id in routing.paused.iter().chain(&routing.crashed) {
        let count = messages.iter().filter(|message| message.flight.to == *id && cx.is_waiting(message)).count();
        // A written step says itself which nodes have stopped.
        let (text, tone) = match (count, routing.wordless.contains(id) && cx.caption.is_empty()) {
            (0, false) => continue,
            (0, true) if routing.crashed.contains(id) => (Text::key("diagram.crashed"), Tone::Bad),
            (0, true) => (Text::key("diagram.paused"), Tone::Warning),
            (_, false) => (text!("figure.waiting-messages", count), Tone::Warning),
            (_, true) => (text!("figure.paused-waiting", count), Tone::Warning),
        };
        if let Some(anchor) = layout.outline(*id) {
            add(format!("status/{}", id.0), (cx.translate)(&text), anchor, Some(tone), layout.rect(*id));
        }
    }
    items
}

/// Returns a box of a size on the top edge of an outline, which covers nothing but the margin of its `card`.
fn place_on_edge(size: Rect, outline: Rect, card: Rect, occupied: &[Rect], scale: f64) -> Option<Rect> {
    let y = outline.top() - size.height / 2.0 + space::XS * scale;
    let at = |x| Rect { centre: Point { x, y }, ..size };
    let is_own = |other: &&Rect| **other == card || other.expanded(1.0).encloses(outline);
    let others: Vec<Rect> = occupied.iter().filter(|other| !is_own(other)).copied().collect();
    let half = (outline.width - size.width) / 2.0 - space::M * scale;
    let mut places = [-half, half, 0.0].into_iter().map(|offset| at(outline.centre.x + offset));
    places.find(|rect| half >= 0.0 && rect.top() >= 0.0 && rect.is_clear_of(&others, 0.0))
}

/// Returns a free box of a size next to an anchor.
fn free_place(size: Rect, anchor: Rect, occupied: &[Rect], cx: &MessageContext<'_>) -> Option<Rect> {
    let inside = cx.layout.above_note().inset(size.width / 2.0 + space::XS, size.height / 2.0);
    // The centres of the boxes that just keep clear of the anchor are on the edges of this box.
    let around = anchor.inset(-size.width / 2.0 - space::XXS, -size.height / 2.0 - space::XXS);
    let first_x = anchor.left() + size.width.min(anchor.width) / 2.0;
    let along = move |y| {
        (0..PLACES_PER_EDGE).map(move |index| Point { x: first_x + as_length(index) * (size.height + space::XXS), y })
    };
    let on_edges = along(around.top()).chain(along(around.bottom())).filter(|point| point.x <= around.right());
    let centres = on_edges.chain([around.right_middle(), around.left_middle()]).chain(around.corners());
    let at = |centre| Rect { centre: inside.nearest(centre), ..size };
    centres.map(at).find(|rect| rect.is_clear_of(occupied, 1.0))
}
