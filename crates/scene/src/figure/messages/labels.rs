//! Places the label of each group of messages at its arrows, where it covers nothing.

use super::groups::{self, Group};
use super::{MessageContext, Track};
use crate::figure::{Align, Font, Ink, Item, MESSAGE_LABEL_HEIGHT, Shape};
use crate::layout::Point;
use crate::{Rect, Tone};
use consistory_kernel::MessageId;

/// The space between a label's text and its ends, in unscaled CSS pixels.
const PADDING: f64 = 5.0;
/// The most that labels grow with an enlarged diagram.
const ZOOM_MAX: f64 = 1.15;
/// The parts of a route at which a label is tried, the best first.
const PARTS: [f64; 7] = [0.5, 0.62, 0.38, 0.74, 0.26, 0.86, 0.14];
/// The directions from such a point in which it is tried.
const DIRECTIONS: [(f64, f64); 9] =
    [(0.0, -1.0), (1.0, 0.0), (-1.0, 0.0), (0.0, 1.0), (0.9, -0.8), (-0.9, -0.8), (0.9, 0.8), (-0.9, 0.8), (0.0, 0.0)];
/// The number of parts into which a route is divided to test what a label covers, during playback and while paused.
const SAMPLES: (u32, u32) = (8, 20);
/// The greatest number of a group's routes at which its label is tried.
const ROUTES_MAX: usize = 4;
/// The spacing of the places that are tried away from the routes, and their greatest distance, in unscaled CSS pixels.
const GRID: (f64, f64) = (12.0, 4.0);
const DISTANCE_MAX: f64 = 130.0;
/// The costs of covering a point of the group's own route, of another route, and a frame.
const OWN_COST: f64 = 6.0;
const OTHER_COST: f64 = 16.0;
const CONTENT_COST: f64 = 45.0;
/// The cost of seeming to name another route.
const CONFUSION_COST: f64 = 40.0;

/// The label of one message, or of several of one kind.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct MessageLabel {
    /// The translated text.
    pub text: String,
    /// Its box.
    pub rect: Rect,
    /// The messages that it names.
    pub messages: Vec<MessageId>,
    /// The point of a route to which a line leads from the label.
    anchor: Point,
    tone: Tone,
    is_response: bool,
    font: Font,
}

impl MessageLabel {
    /// Draws the label. Like its arrows, the border of a response is dashed.
    pub(super) fn item(&self) -> Item {
        let (mut item, ink) = (Item::new("label", self.rect), Ink::Tone(self.tone));
        let border = Shape::rounded(self.rect, self.rect.height / 3.0).filled(Ink::Paper).stroked(ink, 1.0);
        item.shapes.push(Shape::line(&[self.anchor, self.rect.nearest(self.anchor)], ink, 1.0));
        item.shapes.push(if self.is_response { border.dashed() } else { border });
        item.write(self.text.clone(), self.rect.centre, self.font, Align::Middle, ink);
        item
    }
}

/// The room that is left for labels.
struct Room<'a> {
    cx: &'a MessageContext<'a>,
    /// What a label must not cover.
    taken: Vec<Rect>,
    /// The greatest distance of a label from its routes, in unscaled CSS pixels.
    reach: f64,
    /// Points along the prominent routes, which a label covers as few of as it can.
    points: Vec<(MessageId, Point)>,
}

/// Returns the labels that have room. Earlier groups choose first. If a message in a still picture would go without,
/// all labels are brief.
pub(super) fn place(tracks: &[Track], texts: &[Rect], cx: &MessageContext<'_>) -> Vec<MessageLabel> {
    let (layout, prominent) = (cx.layout, || tracks.iter().filter(|track| !track.is_background));
    let mut taken = [texts, &layout.reserved.timelines, &[layout.buttons()]].concat();
    taken.extend(tracks.iter().filter_map(|track| track.glyph(cx.paused_at?)));
    taken.extend(prominent().map(|track| Rect::square(track.route.at(0.98), 5.0 * layout.scale)));
    let samples = if cx.paused_at.is_some() { SAMPLES.1 } else { SAMPLES.0 };
    let parts = || (1..samples).map(|sample| f64::from(sample) / f64::from(samples));
    let points = prominent().flat_map(|track| parts().map(|part| (track.message.flight.id, track.route.at(part))));
    let (fixed, mut room) = (taken.len(), Room { cx, taken, reach: DISTANCE_MAX, points: points.collect() });
    let mut labels = Vec::new();
    for group in groups::of(tracks, false, cx) {
        match room.take(&group) {
            None if cx.paused_at.is_some() && group.tracks[0].is_pending() => {
                room.taken.truncate(fixed);
                room.reach *= 2.0;
                // The longest labels have the fewest places.
                let mut brief = groups::of(tracks, true, cx);
                brief.sort_by_key(|group| (!group.tracks[0].is_pending(), core::cmp::Reverse(group.wordings[0].len())));
                return brief.iter().filter_map(|group| room.take(group)).collect();
            }
            label => labels.extend(label),
        }
    }
    labels
}

impl Room<'_> {
    fn take(&mut self, group: &Group<'_>) -> Option<MessageLabel> {
        let scale = self.cx.layout.scale;
        let unit = self.cx.diagram.scale.clamp(scale, ZOOM_MAX * scale);
        let font = Font::sized(Font::REGULAR.size * unit);
        let messages: Vec<MessageId> = group.tracks.iter().map(|track| track.message.flight.id).collect();
        let routes = group.tracks.iter().step_by(group.tracks.len().div_ceil(ROUTES_MAX));
        let anchors: Vec<Point> =
            PARTS.iter().flat_map(|part| routes.clone().map(|track| track.route.at(*part))).collect();
        let search = |find: &dyn Fn(Rect) -> Option<Rect>| {
            group.wordings.iter().find_map(|text| {
                let width = font.width(text) + 2.0 * PADDING * unit;
                Some((text.clone(), find(Rect { width, height: MESSAGE_LABEL_HEIGHT * unit, ..Rect::default() })?))
            })
        };
        let near =
            search(&|size| self.kept(size, &messages, &anchors).or_else(|| self.beside(size, &messages, &anchors)));
        // The wider search is too slow for every step of playback. Far from its arrow, the label of a past message misleads.
        let reach = if group.tracks[0].is_pending() { self.reach } else { DISTANCE_MAX / 3.0 };
        let (text, rect) =
            near.or_else(|| self.cx.paused_at.and_then(|_| search(&|size| self.apart(size, &anchors, reach * scale))))?;
        self.taken.push(rect);
        let (first, anchor) = (group.tracks[0], nearest(rect, &anchors).0);
        Some(MessageLabel {
            text,
            rect,
            messages,
            anchor,
            tone: first.tone(),
            is_response: !first.message.flight.filled,
            font,
        })
    }

    fn is_free(&self, rect: Rect) -> bool {
        let layout = self.cx.layout;
        Rect::from_top_left(0.0, 0.0, layout.width, layout.note_top).encloses(rect)
            && rect.is_clear_of(&self.taken, 1.0)
    }

    /// Returns the place that the label had, if it is still free and near a route.
    fn kept(&self, size: Rect, messages: &[MessageId], anchors: &[Point]) -> Option<Rect> {
        let last = self.cx.previous.iter().find(|label| label.messages.contains(&messages[0]))?;
        let rect = Rect { centre: last.rect.centre, ..size };
        (self.is_free(rect) && nearest(rect, anchors).1 <= 4.0 * self.cx.layout.glyph()).then_some(rect)
    }

    /// Returns the best place next to a route.
    fn beside(&self, size: Rect, messages: &[MessageId], anchors: &[Point]) -> Option<Rect> {
        let layout = self.cx.layout;
        let (middle, gap) = (Rect::around_points(anchors).centre, layout.glyph() + 2.0);
        let mut best = (None, f64::INFINITY);
        for (anchor, (x, y)) in anchors.iter().flat_map(|anchor| DIRECTIONS.map(|direction| (anchor, direction))) {
            let margin = size.width / 2.0 + 2.0;
            let x = (anchor.x + x * (size.width / 2.0 + gap)).min(layout.width - margin).max(margin);
            let rect = Rect { centre: Point { x, y: anchor.y + y * (size.height / 2.0 + gap) }, ..size };
            let distance = rect.distance(middle) / layout.scale / 5.0;
            if distance >= best.1 || !self.is_free(rect) {
                continue;
            }
            let covered = self.points.iter().filter(|(_, point)| rect.gap(Rect::square(*point, gap / 2.0)) < 0.0);
            let routes: f64 = covered.map(|(id, _)| if messages.contains(id) { OWN_COST } else { OTHER_COST }).sum();
            let cost = distance + routes + self.content_cost(rect) + self.confusion_cost(rect, messages);
            if cost < best.1 {
                best = (Some(rect), cost);
            }
        }
        best.0
    }

    /// Returns the nearest free place anywhere around the routes.
    fn apart(&self, size: Rect, anchors: &[Point], reach: f64) -> Option<Rect> {
        let layout = self.cx.layout;
        let steps = |first: f64, step: f64, end: f64| {
            (0..).map(move |index| first + f64::from(index) * step * layout.scale).take_while(move |at| *at < end)
        };
        let (mut best, around) = ((None, reach), Rect::around_points(anchors));
        for y in steps(around.top() - reach, GRID.1, around.bottom() + reach) {
            for x in steps(size.width / 2.0 + 2.0, GRID.0, layout.width) {
                let rect = Rect { centre: Point { x, y }, ..size };
                if rect.gap(around) < best.1 && self.is_free(rect) {
                    let cost = nearest(rect, anchors).1 + self.content_cost(rect);
                    best = if cost < best.1 { (Some(rect), cost) } else { best };
                }
            }
        }
        best.0
    }

    /// Returns the cost of a label in a still picture that is nearer to another route than to its own.
    fn confusion_cost(&self, rect: Rect, messages: &[MessageId]) -> f64 {
        let distance = |is_own: bool| {
            let points = self.points.iter().filter(|(id, _)| messages.contains(id) == is_own);
            points.map(|(_, point)| rect.distance(*point)).fold(f64::INFINITY, f64::min)
        };
        if self.cx.paused_at.is_some() && distance(false) < distance(true) { CONFUSION_COST } else { 0.0 }
    }

    fn content_cost(&self, rect: Rect) -> f64 {
        if self.cx.layout.overlaps_content(rect) { CONTENT_COST } else { 0.0 }
    }
}

/// Returns the point that is nearest to a box, and its distance.
fn nearest(rect: Rect, points: &[Point]) -> (Point, f64) {
    let distances = points.iter().map(|point| (*point, rect.distance(*point)));
    distances.min_by(|one, other| one.1.total_cmp(&other.1)).unwrap_or_default()
}
