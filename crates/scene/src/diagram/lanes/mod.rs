//! [`Lanes`]: one line per process along a time axis, as in a space-time diagram or a timeline of leases.

mod geometry;
mod labels;

use super::block::{Element, into_block};
use super::chart::fraction;
use super::chip::Chip;
use super::gestures::Gestures;
use super::overlay::{Stroke, label_positions};
use crate::figure::canvas::{CHARACTER, CHIP_HEIGHT, Canvas, Layer, Sizing, as_length};
use crate::figure::drawing::{Align, Font, Ink, Item, Shape};
use crate::figure::messages::{Carried, Carrier};
use crate::figure::router::RIGHT;
use crate::layout::Point;
use crate::route::quadratic;
use crate::{Rect, Text, Tone, length};
use consistory_kernel::{MessageId, ProcessId};
use core::ops::Range;
use geometry::Geometry;

/// The least and the greatest distance between consecutive positions of a space-time diagram.
const STEP: (f64, f64) = (22.0, 52.0);
/// The least and the greatest distance between the lanes of a timeline.
const LANE: (f64, f64) = (44.0, 84.0);
/// The height of a timeline's axis labels.
const AXIS: f64 = 18.0;
/// The thickness of an interval in a space-time diagram, and in a timeline.
const SPAN: (f64, f64) = (10.0, CHIP_HEIGHT - 2.0);
/// The part of its way that a lost message covers.
const LOST_AFTER: f64 = 0.85;
/// The width of the area around a lane in which a gesture starts.
const CONTROL_WIDTH: f64 = 36.0;

/// A lane's index, and a position on the time axis.
pub type LanePoint = (usize, u64);

/// The ends, stroke and label of a message's arrow, and the message in flight that travels on it.
type MessageArrow = ([LanePoint; 2], Stroke, Option<Chip>, Option<MessageId>);

/// Lanes with events, intervals and messages. What lies outside the visible time is left out or clipped.
///
/// Messages in flight travel between the lanes that are headed by cards: in a space-time diagram at their latest ends,
/// and in a timeline beside the cards, where their position does not read as a time.
#[derive(Clone, Debug, PartialEq)]
pub struct Lanes {
    key: String,
    is_downward: bool,
    is_linked_at_cards: bool,
    range: Range<u64>,
    characters: u16,
    heads: Vec<Head>,
    ticks: Vec<(u64, Text)>,
    events: Vec<(LanePoint, Tone, Option<Chip>)>,
    remarks: Vec<(LanePoint, Chip)>,
    spans: Vec<(usize, Range<u64>, Chip)>,
    messages: Vec<MessageArrow>,
    lost: Vec<[LanePoint; 2]>,
    cuts: Vec<(Vec<LanePoint>, Stroke, Option<Chip>)>,
    gestures: Option<Gestures>,
    gutter_caption: Option<Text>,
    present: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
enum Head {
    Card(ProcessId),
    Chip(Chip),
}

impl Lanes {
    /// Creates a space-time diagram: a column per process, with time running downward through the positions `0..=last`.
    /// If not all fit, the latest are shown. `characters` is the room for the labels beside each line.
    pub fn space_time(key: impl Into<String>, last: u64, characters: u16) -> Self {
        Self { is_downward: true, ..Self::timeline(key, 0..last, characters) }
    }

    /// Creates a timeline: a row per lane, with time running to the right through `range`. `characters` is the width of
    /// the heads that are not cards.
    pub fn timeline(key: impl Into<String>, range: Range<u64>, characters: u16) -> Self {
        let (heads, ticks, events, remarks, spans, messages, lost, cuts, gestures) = Default::default();
        let (key, is_downward, is_linked_at_cards) = (key.into(), false, false);
        Self {
            key,
            is_downward,
            is_linked_at_cards,
            range,
            characters,
            heads,
            ticks,
            events,
            remarks,
            spans,
            messages,
            lost,
            cuts,
            gestures,
            gutter_caption: None,
            present: None,
        }
    }

    /// Makes messages in flight start and end at the cards, which suits a timeline whose peer is to its left.
    #[must_use]
    pub fn linked_at_cards(self) -> Self {
        Self { is_linked_at_cards: true, ..self }
    }

    /// Adds a lane headed by a process's card, and returns its index.
    pub fn card_lane(&mut self, id: ProcessId) -> usize {
        self.heads.push(Head::Card(id));
        self.heads.len() - 1
    }

    /// Adds a lane headed by a label, and returns its index.
    pub fn lane(&mut self, head: impl Into<Chip>) -> usize {
        self.heads.push(Head::Chip(head.into()));
        self.heads.len() - 1
    }

    /// Labels a position on a timeline's axis, if there is room.
    pub fn tick(&mut self, position: u64, label: Text) {
        self.ticks.push((position, label));
    }

    /// Names the gutter of a timeline, in which messages travel, if there is room.
    pub fn caption_gutter(&mut self, caption: Text) {
        self.gutter_caption = Some(caption);
    }

    /// Keeps the labels of a timeline's events and messages before `now`, so that they do not read as future events.
    pub fn set_present(&mut self, now: u64) {
        self.present = Some(now);
    }

    /// Adds an event. If labels compete for room, those of later events are shown.
    pub fn event(&mut self, at: LanePoint, tone: Tone, label: Option<Chip>) {
        self.events.push((at, tone, label));
    }

    /// Adds a second label to an event, on its other side. It is left out if there is no room.
    pub fn remark(&mut self, at: LanePoint, label: Chip) {
        self.remarks.push((at, label));
    }

    /// Adds an interval, drawn as the chip stretched over it. Its text is shown if it fits.
    pub fn span(&mut self, lane: usize, during: Range<u64>, chip: Chip) {
        self.spans.push((lane, during, chip));
    }

    /// Adds an arrow from a send to its receipt.
    pub fn message(&mut self, from: LanePoint, to: LanePoint, stroke: Stroke, label: Option<Chip>) {
        self.messages.push(([from, to], stroke, label, None));
    }

    /// Makes a message in flight travel on the arrow that was added last.
    pub fn carry(&mut self, id: MessageId) {
        self.messages.last_mut().into_iter().for_each(|(.., carried)| *carried = Some(id));
    }

    /// Adds a message that ends in a cross before it reaches `toward`.
    pub fn lost_message(&mut self, from: LanePoint, toward: LanePoint) {
        self.lost.push([from, toward]);
    }

    /// Adds a line across the lanes, such as a cut, a recovery line or the present. In a space-time diagram it crosses
    /// each lane at a right angle, which distinguishes it from messages, and its past is tinted.
    pub fn cut(&mut self, points: impl IntoIterator<Item = LanePoint>, stroke: Stroke, label: Option<Chip>) {
        self.cuts.push((points.into_iter().collect(), stroke, label));
    }

    /// Lets the user issue statements with gestures on the lanes of a space-time diagram that are headed by cards.
    pub fn accept(&mut self, gestures: Gestures) {
        self.gestures = Some(gestures);
    }

    fn add_controls(&self, canvas: &mut Canvas<'_>, geometry: &Geometry) {
        let Some(gestures) = self.gestures.as_ref().filter(|_| self.is_downward) else { return };
        let area = |(lane, head): (usize, &Head)| {
            let Head::Card(id) = head else { return None };
            let line =
                Rect::around_points(&[geometry.range.start, geometry.range.end].map(|time| geometry.at((lane, time))));
            Some((*id, line.expanded(CONTROL_WIDTH / 2.0)))
        };
        gestures.add_controls(canvas, &self.heads.iter().enumerate().filter_map(area).collect::<Vec<_>>());
    }

    fn head_size(&self, sizing: &Sizing<'_>) -> (f64, f64) {
        let size = |head: &Head| match head {
            Head::Card(id) => sizing.size_of(*id),
            Head::Chip(_) => (f64::from(self.characters) * CHARACTER, CHIP_HEIGHT),
        };
        self.heads.iter().map(size).fold((0.0, 0.0), |one, other| (one.0.max(other.0), one.1.max(other.1)))
    }

    fn paint_lanes(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, rect: Rect) {
        let (size, mut item) = (self.head_size(&canvas.sizing), Item::new(&self.key, rect));
        for (lane, head) in self.heads.iter().enumerate() {
            let [start, end] = [geometry.range.start, geometry.range.end].map(|time| geometry.at((lane, time)));
            let centre = if self.is_downward {
                Point { y: rect.top() + size.1 / 2.0, ..start }
            } else {
                Point { x: rect.left() + size.0 / 2.0, ..start }
            };
            let head_rect = match head {
                Head::Card(id) => {
                    let card = canvas.place_at(*id, centre);
                    if self.is_downward && !self.is_linked_at_cards {
                        canvas.set_port(*id, end);
                        canvas.paths.lanes.push(*id);
                    } else if !self.is_linked_at_cards {
                        canvas.set_side(RIGHT);
                    }
                    card
                }
                Head::Chip(chip) => {
                    let own = chip.rect_at(canvas, centre, if self.is_downward { geometry.pitch } else { size.0 });
                    chip.paint(canvas, &format!("{}/head/{lane}", self.key), own, Align::Middle);
                    own.expanded(3.0)
                }
            };
            item.shapes.push(Shape::line(&[head_rect.edge_toward(end), end], Ink::LineStrong, 1.5));
            if self.is_downward {
                item.shapes.push(Shape::arrowhead(end, Point { y: end.y + 8.0, ..end }, 8.0).filled(Ink::LineStrong));
            }
        }
        let mut free = if self.is_downward { rect.left() } else { self.paint_gutter(canvas, geometry, &mut item) };
        for (position, label) in self.ticks.iter().filter(|(position, _)| geometry.shows(*position)) {
            let (top, text) = (geometry.at((0, *position)), canvas.translate(label));
            let [top, foot] =
                [-0.5, as_length(self.heads.len()) - 0.5].map(|lane| Point { y: top.y + lane * geometry.pitch, ..top });
            let half = Font::REGULAR.width(&text) / 2.0;
            let x = foot.x.min(rect.right() - half);
            if !self.is_downward && x - half >= free {
                item.shapes.push(Shape::line(&[top, foot], Ink::Line, 1.0));
                item.write(text, Point { x, y: foot.y + AXIS / 2.0 }, Font::REGULAR, Align::Middle, Ink::Faint);
                free = x + half + 10.0;
            }
        }
        canvas.add(Layer::Frames, item);
    }

    /// Sets a timeline's gutter apart from its time axis, and returns the x coordinate from which ticks have room.
    fn paint_gutter(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, item: &mut Item) -> f64 {
        let plot = geometry.plot(self.heads.len());
        canvas.reserved.timelines.push(plot);
        if geometry.gutter <= 0.0 {
            return item.bounds.left();
        }
        let centre = Point { x: plot.left() - geometry.gutter / 2.0, ..plot.centre };
        let gutter = Rect { centre, width: geometry.gutter - 6.0, ..plot };
        item.shapes.push(Shape::rounded(gutter, 6.0).filled(Ink::Panel));
        let caption = self.gutter_caption.as_ref().map(|caption| canvas.translate(caption)).unwrap_or_default();
        let width = Font::REGULAR.width(&caption);
        if width > gutter.width {
            return item.bounds.left();
        }
        item.write(
            caption,
            Point { y: plot.bottom() + AXIS / 2.0, ..centre },
            Font::REGULAR,
            Align::Middle,
            Ink::Faint,
        );
        centre.x + width / 2.0 + 10.0
    }

    fn paint_spans(&self, canvas: &mut Canvas<'_>, geometry: &Geometry) {
        for (lane, during, chip) in &self.spans {
            if during.end <= geometry.range.start || during.start > geometry.range.end {
                continue;
            }
            let rect = Rect::around_points(&[during.start, during.end].map(|time| geometry.at((*lane, time))));
            let rect = if self.is_downward {
                Rect { width: SPAN.0, height: rect.height.max(2.0), ..rect }
            } else {
                Rect { width: rect.width.max(2.0), height: SPAN.1, ..rect }
            };
            let key = format!("{}/span/{lane}/{}", self.key, during.start);
            if chip.least_width(canvas) <= rect.width {
                chip.paint(canvas, &key, rect, Align::Middle);
            } else {
                chip.without_text().paint(canvas, &key, rect, Align::Middle);
            }
        }
    }

    fn paint_events(&self, canvas: &mut Canvas<'_>, geometry: &Geometry) {
        let events = self.events.iter().rev().filter(|((_, time), ..)| geometry.shows(*time));
        // On a phone, the labels of the outer columns have room on one side only, so they choose first.
        let is_inner = |lane: usize| self.is_downward && lane > 0 && lane + 1 < self.heads.len();
        let outer = events.clone().filter(|((lane, _), ..)| !is_inner(*lane));
        for ((lane, time), tone, label) in outer.chain(events.filter(|((lane, _), ..)| is_inner(*lane))) {
            let (at, key) = (geometry.at((*lane, *time)), format!("{}/event/{lane}/{time}", self.key));
            let mut item = Item::new(&key, Rect { centre: at, width: 9.0, height: 9.0 });
            item.shapes.push(Shape::circle(at, 4.0).filled(Ink::Tone(*tone)).stroked(Ink::Paper, 1.0));
            item.title = label.as_ref().map(|label| label.describe(canvas));
            canvas.add(Layer::Labels, item);
            let Some(label) = label else { continue };
            let centres = self.label_centres(geometry, (*lane, *time), label.natural_width(canvas));
            canvas.float(&format!("{key}/label"), label.clone(), centres, self.is_downward);
        }
        for ((lane, time), label) in self.remarks.iter().rev().filter(|((_, time), _)| geometry.shows(*time)) {
            let mut centres = self.label_centres(geometry, (*lane, *time), label.natural_width(canvas));
            if self.is_downward {
                // Above or below its event, a remark would seem to belong to another.
                centres.truncate(2);
            }
            canvas.float(&format!("{}/remark/{lane}/{time}", self.key), label.clone(), centres, false);
        }
    }

    /// Returns whether a straight message would touch an event of a lane that it only crosses.
    fn passes_through_event(&self, from: LanePoint, to: LanePoint) -> bool {
        self.events.iter().any(|((lane, time), ..)| {
            let is_between = from.0.min(to.0) < *lane && *lane < from.0.max(to.0) && (from.1..=to.1).contains(time);
            is_between
                && (time - from.1) * to.0.abs_diff(from.0) as u64 == (to.1 - from.1) * lane.abs_diff(from.0) as u64
        })
    }

    /// Returns how far before its lane an arrow ends, so that neither an event nor an interval hides its head.
    fn clearance(&self, (lane, time): LanePoint, start: Point, end: Point) -> f64 {
        if !self.spans.iter().any(|(own, during, _)| *own == lane && (during.start..=during.end).contains(&time)) {
            return 5.0;
        }
        let (x, y) = (end.x - start.x, end.y - start.y);
        let (thickness, across) = if self.is_downward { (SPAN.0, x) } else { (SPAN.1, y) };
        if 2.0 * across.abs() < thickness { 5.0 } else { thickness / 2.0 * length(x, y) / across.abs() }
    }

    fn paint_messages(&self, canvas: &mut Canvas<'_>, geometry: &Geometry) {
        for ([from, to], stroke, label, id) in self.messages.iter().filter(|([_, to], ..)| geometry.shows(to.1)) {
            let end = geometry.at(*to);
            // A message that was sent before the visible time enters at its edge.
            let hidden = fraction(geometry.range.start.saturating_sub(from.1), to.1.saturating_sub(from.1));
            let start = geometry.at(*from).toward(geometry.at((to.0, geometry.range.start)), hidden);
            let distance = length(end.x - start.x, end.y - start.y);
            if distance < 8.0 {
                continue;
            }
            let mut control = start.toward(end, 0.5);
            if self.is_downward && self.passes_through_event(*from, *to) {
                control.y += geometry.at((0, to.1)).y - geometry.at((0, to.1.saturating_sub(1))).y;
            }
            let last_leg = length(end.x - control.x, end.y - control.y).max(1.0);
            let tip = end.toward(control, (self.clearance(*to, control, end) / last_leg).min(0.9));
            let curve = quadratic(start, control, tip);
            let key = format!("{}/message/{from:?}/{}", self.key, to.0);
            let mut item = Item::new(&key, Rect::around_points(&curve));
            stroke.draw(&mut item, curve, true);
            canvas.paths.carriers.extend(id.map(|id| Carrier {
                carries: Carried::One(id),
                curve,
                is_labelled: label.is_some(),
            }));
            canvas.add(Layer::Lines, item);
            if let Some(label) = label {
                let (width, centres) = (label.natural_width(canvas), label_positions(canvas, curve, label));
                let centres = centres.into_iter().map(|centre| self.in_the_past(geometry, centre, width)).collect();
                canvas.float(&format!("{key}/label"), label.clone(), centres, true);
            }
        }
        for [from, toward] in self.lost.iter().filter(|[from, _]| geometry.shows(from.1)) {
            let start = geometry.at(*from);
            let end = start.toward(geometry.at(*toward), LOST_AFTER);
            let key = format!("{}/lost/{from:?}/{}", self.key, toward.0);
            let mut item = Item::new(&key, Rect::around_points(&[start, end]));
            let diagonal = |slope: f64| [-4.0, 4.0].map(|by| Point { x: end.x + by, y: end.y + slope * by });
            item.shapes.push(Stroke::thin(Tone::Bad).apply(Shape::polyline(&[start, end])));
            item.shapes.push(Stroke::thick(Tone::Bad).apply(Shape::segments([1.0, -1.0].into_iter().map(diagonal))));
            canvas.add(Layer::Lines, item);
        }
    }

    fn paint_cuts(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, rect: Rect) {
        for (index, (points, stroke, label)) in self.cuts.iter().enumerate() {
            if !points.iter().any(|(_, time)| geometry.shows(*time)) {
                continue;
            }
            let mut line: Vec<Point> = points.iter().map(|point| geometry.at(*point)).collect();
            let overhang = |point: Point, by: f64| {
                if self.is_downward { Point { x: point.x + by, ..point } } else { Point { y: point.y + by, ..point } }
            };
            let key = format!("{}/cut/{index}", self.key);
            let (mut first, mut last) = (overhang(line[0], -16.0), overhang(line[line.len() - 1], 16.0));
            if self.is_downward {
                (first.x, last.x) = (rect.left(), rect.right());
                line = line.iter().flat_map(|at| [-0.4, 0.4].map(|by| overhang(*at, by * geometry.pitch))).collect();
            }
            line.insert(0, first);
            line.push(last);
            if self.is_downward {
                let top = [last, first].map(|end| Point { y: geometry.along[0] - 14.0, ..end });
                let past: Vec<Point> = line.iter().copied().chain(top).collect();
                let mut item = Item::new(&format!("{key}/past"), Rect::around_points(&past));
                item.shapes.push(Shape::polygon(&past).tinted(stroke.tone));
                canvas.add(Layer::Regions, item);
            }
            let mut item = Item::new(&key, Rect::around_points(&line));
            item.shapes.push(stroke.apply(Shape::polyline(&line)));
            // A line at one instant, such as the present, passes below the intervals and their texts.
            let is_instant = points.iter().all(|(_, time)| *time == points[0].1);
            canvas.add(if self.is_downward || is_instant { Layer::Lines } else { Layer::Labels }, item);
            if let Some(label) = label {
                let half = label.natural_width(canvas) / 2.0 + 4.0;
                let between = line.windows(2).map(|pair| pair[0].toward(pair[1], 0.5));
                let around = |at: Point| {
                    [(half, 0.0), (-half, 0.0), (0.0, -12.0), (0.0, 12.0)]
                        .map(|(x, y)| Point { x: at.x + x, y: at.y + y })
                };
                let corners = [(first, half), (last, -half)].into_iter().filter(|_| self.is_downward);
                let corners = corners.flat_map(|(at, x)| [-20.0, 20.0].map(|y| Point { x: at.x + x, y: at.y + y }));
                let mut centres: Vec<Point> =
                    corners.chain([first, last].into_iter().chain(between).flat_map(around)).collect();
                // The view's buttons may be just above the lanes.
                centres.sort_by_key(|centre| centre.y < rect.top());
                canvas.float(&format!("{key}/label"), label.clone(), centres, true);
            }
        }
    }

    fn describe(&self, canvas: &mut Canvas<'_>, geometry: &Geometry) {
        for (lane, head) in self.heads.iter().enumerate() {
            let events = self.events.iter().filter_map(|(at, _, label)| Some((*at, label.as_ref()?)));
            let events = events.chain(self.remarks.iter().map(|(at, label)| (*at, label)));
            let spans = self.spans.iter().filter(|(_, during, _)| during.end > geometry.range.start);
            let spans = spans.map(|(lane, during, chip)| ((*lane, during.start.max(geometry.range.start)), chip));
            let mut entries: Vec<_> =
                events.chain(spans).filter(|(at, _)| at.0 == lane && geometry.shows(at.1)).collect();
            entries.sort_by_key(|(at, _)| *at);
            let entries: Vec<String> = entries.into_iter().map(|(_, chip)| chip.describe(canvas)).collect();
            let name = match head {
                Head::Card(id) => canvas.name_of(&(*id).into()),
                Head::Chip(chip) => chip.describe(canvas),
            };
            canvas.describe(format!("{name}: {}", entries.join(", ")));
        }
    }
}

impl Element for Lanes {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        let head = self.head_size(sizing).0;
        if self.is_downward {
            as_length(self.heads.len()) * (head + 6.0).max(f64::from(self.characters) * CHARACTER + 20.0)
        } else {
            head + 32.0 * CHARACTER
        }
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        let head = self.head_size(sizing).1;
        if self.is_downward {
            head + 28.0 + sizing.abridge((8.0, 5.0)) * STEP.0
        } else {
            as_length(self.heads.len()) * LANE.0.max(head + 6.0) + AXIS
        }
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, _: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(self.heads.iter().filter_map(|head| if let Head::Card(id) = head { Some(*id) } else { None }));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let geometry = self.geometry(&canvas.sizing, rect);
        self.paint_lanes(canvas, &geometry, rect);
        self.paint_spans(canvas, &geometry);
        self.paint_events(canvas, &geometry);
        self.paint_messages(canvas, &geometry);
        self.paint_cuts(canvas, &geometry, rect);
        self.add_controls(canvas, &geometry);
        self.describe(canvas, &geometry);
    }
}

into_block!(Lanes);
