//! Draws the trails of past messages, and gives those in flight their ways along the time axis.

use super::geometry::Geometry;
use super::spans::{Span, SpanKind};
use super::{LanePoint, Lanes};
use crate::chart::fraction;
use crate::diagram::Chip;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::overlay::{LABEL_PARTS, Stroke, label_positions, straight};
use crate::diagram::process_lines::Leg;
use crate::diagram::routing::{Carried, Carrier, ROUTE_LENGTH_MIN};
use crate::graphics::scale::{height, opacity, space, symbol};
use crate::graphics::{Ink, Item, Shape, as_length};
use crate::layout::Point;
use crate::{Loss, Rect, Tone};
use consistory_kernel::MessageId;

/// The arrow of a message.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Trail {
    pub(super) from: LanePoint,
    pub(super) to: LanePoint,
    stroke: Stroke,
    label: Option<Chip>,
    carried: Option<MessageId>,
}

/// A message that did not arrive.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Lost {
    id: Option<MessageId>,
    ends: [LanePoint; 2],
    loss: Loss,
}

impl Lanes {
    /// Adds an arrow from a send to its receipt.
    pub fn message(&mut self, from: LanePoint, to: LanePoint, stroke: Stroke, label: Option<Chip>) {
        self.messages.push(Trail { from, to, stroke, label, carried: None });
    }

    /// Declares that the arrow that was added last is that of a message, which then gets no other.
    pub fn carry(&mut self, id: MessageId) {
        self.messages.last_mut().into_iter().for_each(|trail| trail.carried = Some(id));
    }

    /// Makes a message in flight travel from its send to its future receipt, as its own label and on its own arrow.
    pub fn flight(&mut self, id: MessageId, from: LanePoint, to: LanePoint) {
        self.flights.push((id, [from, to]));
    }

    /// Adds a message that ends in a cross just before it reaches `toward`.
    pub fn lost_message(&mut self, from: LanePoint, toward: LanePoint) {
        self.lost.push(Lost { id: None, ends: [from, toward], loss: Loss::Receiver });
    }

    /// Adds a message that ends in a cross at the cause of its loss. `toward` is the receiver's lane at the time of the loss.
    pub fn lost_by(&mut self, loss: Loss, id: MessageId, from: LanePoint, toward: LanePoint) {
        self.lost.push(Lost { id: Some(id), ends: [from, toward], loss });
    }

    /// Labels the trail of a message, if earlier labels leave room.
    pub fn label_trail(&mut self, from: LanePoint, to: LanePoint, label: Chip) {
        self.trail_labels.push(([from, to], label));
    }

    /// Returns the ends of an arrow. Where a lane has an interval, they are on the edge of that. An arrow along a lane
    /// passes below its intervals.
    fn ends(&self, geometry: &Geometry, [from, to]: [LanePoint; 2]) -> [Point; 2] {
        let is_passed = |span: &Span| {
            span.lane == from.0
                && span.kind != SpanKind::Bar
                && span.during.start < from.1.max(to.1)
                && from.1.min(to.1) < span.during.end
        };
        if from.0 == to.0 && self.spans.iter().any(is_passed) {
            return [from, to].map(|end| geometry.at(end).moved(0.0, geometry.thickness / 2.0 + space::M));
        }
        [[from, to], [to, from]].map(|[(lane, time), (other, _)]| {
            let is_there = |span: &Span| {
                span.lane == lane && span.kind != SpanKind::Bar && (span.during.start..=span.during.end).contains(&time)
            };
            let edge =
                if lane != other && self.spans.iter().any(is_there) { geometry.thickness / 2.0 + 1.0 } else { 0.0 };
            Point { x: geometry.x(time), y: geometry.y(lane) + if lane < other { edge } else { -edge } }
        })
    }

    pub(super) fn paint_messages(&self, canvas: &mut Canvas<'_>, geometry: &Geometry) {
        let leg = |message, [from, to]: [LanePoint; 2]| Leg {
            message,
            lanes: [from.0, to.0],
            ends: self.ends(geometry, [from, to]),
        };
        for (id, ends) in &self.flights {
            let mut leg = leg(Some(*id), *ends);
            if leg.ends[0].distance(leg.ends[1]) < ROUTE_LENGTH_MIN {
                leg.ends = ends.map(|end| geometry.at(end));
            }
            self.lines.add_flight(canvas, &geometry.grid, *id, leg);
        }
        let is_shown = |trail: &&Trail| geometry.shows(if self.has_rounds { trail.from.1 } else { trail.to.1 });
        for trail in self.messages.iter().filter(is_shown) {
            self.paint_trail(canvas, geometry, trail);
        }
        let mut lost_ends = Vec::new();
        for Lost { id, ends: ends @ [from, toward], loss } in
            self.lost.iter().filter(|lost| geometry.shows(lost.ends[0].1))
        {
            let key = format!("{}/lost/{from:?}/{}", self.key, toward.0);
            let drawn = self.lines.paint_lost(canvas, &geometry.grid, &key, leg(*id, *ends), *loss);
            canvas.routing.obstacles.add(&drawn);
            lost_ends.push((ends, drawn));
        }
        for (ends @ [from, to], label) in self.trail_labels.iter().filter(|([from, _], _)| geometry.shows(from.1)) {
            // The label of a lost message stays on the part of its way that it has covered.
            let lost = lost_ends.iter().find(|(own, _)| *own == ends);
            let [start, end] = lost.map_or(self.ends(geometry, *ends), |(_, drawn)| *drawn);
            // Near its sender, the label of a request is at another height than that of the response.
            let near = 1.0 / as_length(3 * from.0.abs_diff(to.0).max(1));
            let width = label.natural_width(canvas);
            let size = Rect { width, height: height::TEXT, ..Rect::default() };
            let on_line = [near, 1.0 - near].into_iter().chain(LABEL_PARTS).map(|part| start.toward(end, part));
            let mut centres: Vec<Point> = on_line.collect();
            for index in 0..if label.is_bare() { centres.len() } else { 0 } {
                centres.extend(size.beside_line(centres[index], end, space::XXS));
            }
            let centres = centres.into_iter().map(|centre| self.in_the_past(geometry, centre, width));
            canvas.float(&format!("{}/trail/{from:?}/{}", self.key, to.0), label.clone(), centres.collect(), false);
        }
    }

    fn paint_trail(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, trail: &Trail) {
        let Trail { from, to, stroke, label, carried } = trail;
        let [start, end] = self.ends(geometry, [*from, *to]);
        // A message that was sent before the visible time enters at its edge.
        let hidden = fraction(geometry.range.start.saturating_sub(from.1), to.1.saturating_sub(from.1));
        let start = Point { y: start.toward(end, hidden).y, ..start };
        let is_stub = hidden > 0.0 && end.x - start.x < ROUTE_LENGTH_MIN;
        if is_stub || start.distance(end) < symbol::ARROWHEAD || carried.is_some_and(|id| canvas.is_stopped(id)) {
            return;
        }
        let key = format!("{}/message/{from:?}/{}", self.key, to.0);
        let leg = Leg { message: *carried, lanes: [from.0, to.0], ends: [start, end] };
        let start = self.lines.delivered(canvas, &geometry.grid, &key, leg);
        let curve = straight(start, end);
        canvas.routing.obstacles.add(&[start, end]);
        let mut item = Item::new(&key, Rect::around_points(&curve));
        stroke.draw(&mut item, curve, true);
        if geometry.shows(from.1) {
            // The dot tells the sender from the lanes that the arrow only passes.
            item.shapes.push(Shape::circle(start, symbol::SMALL_DOT).filled(Ink::Tone(stroke.tone)));
        }
        let is_labelled = label.is_some();
        canvas.routing.carriers.extend(carried.map(|id| Carrier { carries: Carried::One(id), curve, is_labelled }));
        // Behind the interval of a lane that it only passes, an arrow would seem to start there.
        let passes_lanes = from.0.abs_diff(to.0) > 1;
        if passes_lanes && !stroke.is_strong || stroke.tone == Tone::Muted {
            item.shapes[0].stroke_opacity = opacity::HALF;
        }
        canvas.add(if self.has_rounds || passes_lanes { Layer::Content } else { Layer::Lines }, item);
        if let Some(label) = label {
            let width = label.natural_width(canvas);
            let middle = start.toward(end, 0.5);
            let below = geometry.label_offset();
            let further =
                [middle.moved(0.0, below), middle.moved(0.0, -below), start.moved(width / 2.0 + space::XL, 0.0)];
            let centres = label_positions(canvas, curve, label)
                .into_iter()
                .chain(further)
                .map(|at| self.in_the_past(geometry, at, width));
            canvas.float(&format!("{key}/label"), label.clone(), centres.collect(), true);
        }
    }
}
