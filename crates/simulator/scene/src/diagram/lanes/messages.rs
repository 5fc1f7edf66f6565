//! Draws the arrows (*trails*) of past messages, and sets the routes of messages in flight along the time axis.

use super::geometry::Geometry;
use super::spans::{Span, SpanKind};
use super::{LanePoint, Lanes};
use crate::chart::fraction;
use crate::diagram::Chip;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::overlay::{LABEL_FRACTIONS, Stroke, label_positions};
use crate::diagram::routing::{Carried, Carrier, ROUTE_LENGTH_MIN};
use crate::graphics::scale::{height, opacity, space, symbol};
use crate::graphics::{Ink, Shape, as_length};
use crate::layout::Point;
use crate::route::straight;
use crate::{Loss, Rect, Tone};
use consistory_kernel::MessageId;

/// The arrow of a message.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Trail {
    pub(super) from: LanePoint,
    pub(super) to: LanePoint,
    stroke: Stroke,
    label: Option<Chip>,
    /// The message in flight that travels on this arrow.
    carried: Option<MessageId>,
}

/// A message that did not arrive.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Lost {
    id: MessageId,
    ends: [LanePoint; 2],
    loss: Loss,
}

impl Lanes {
    /// Adds an arrow from a send to its receipt.
    pub fn message(&mut self, from: LanePoint, to: LanePoint, stroke: Stroke, label: Option<Chip>) {
        self.messages.push(Trail { from, to, stroke, label, carried: None });
    }

    /// Makes a message in flight travel along the arrow that was added last. No second arrow is drawn for the message.
    pub fn carry(&mut self, id: MessageId) {
        if let Some(trail) = self.messages.last_mut() {
            trail.carried = Some(id);
        }
    }

    /// Makes a message in flight travel from its send to its future receipt. The figure draws the message's
    /// label and arrow, so the caller need not add them.
    pub fn flight(&mut self, id: MessageId, from: LanePoint, to: LanePoint) {
        self.flights.push((id, [from, to]));
    }

    /// Adds a lost message. Its arrow ends in a cross where the message was lost, such as at a partition. `toward`
    /// holds the receiver's lane and the time of the loss.
    pub fn lost_by(&mut self, loss: Loss, id: MessageId, from: LanePoint, toward: LanePoint) {
        self.lost.push(Lost { id, ends: [from, toward], loss });
    }

    /// Labels the trail of a message, if earlier labels leave room.
    pub fn label_trail(&mut self, from: LanePoint, to: LanePoint, label: Chip) {
        self.trail_labels.push(([from, to], label));
    }

    /// Returns the ends of an arrow. The arrow avoids the *intervals*, which are the boxes drawn on a lane. It stops
    /// at an interval's edge, and passes below the intervals if it runs along one lane.
    fn ends(&self, geometry: &Geometry, [from, to]: [LanePoint; 2]) -> [Point; 2] {
        let (from_lane, sent) = from;
        let (to_lane, received) = to;
        let is_in_the_way =
            |span: &Span| span.during.start < sent.max(received) && sent.min(received) < span.during.end;
        if from_lane == to_lane && self.intervals(from_lane).any(is_in_the_way) {
            return [from, to].map(|end| geometry.at(end).moved(0.0, geometry.thickness / 2.0 + space::M));
        }
        [self.end_facing(geometry, from, to_lane), self.end_facing(geometry, to, from_lane)]
    }

    /// Returns one end of an arrow whose other end is on `other_lane`.
    fn end_facing(&self, geometry: &Geometry, (lane, time): LanePoint, other_lane: usize) -> Point {
        let is_in_interval = self.intervals(lane).any(|span| (span.during.start..=span.during.end).contains(&time));
        // An arrow that would end inside an interval ends one pixel outside the interval's box instead.
        let distance_from_lane =
            if lane != other_lane && is_in_interval { geometry.thickness / 2.0 + 1.0 } else { 0.0 };
        let y_offset = if lane < other_lane { distance_from_lane } else { -distance_from_lane };
        Point { x: geometry.x(time), y: geometry.grid.across(lane) + y_offset }
    }

    /// Returns the intervals on a lane, without the bars below it.
    fn intervals(&self, lane: usize) -> impl Iterator<Item = &Span> {
        self.spans.iter().filter(move |span| span.lane == lane && span.kind != SpanKind::Bar)
    }

    pub(super) fn paint_messages(&self, canvas: &mut Canvas<'_>, geometry: &Geometry) {
        let line =
            |ends: [LanePoint; 2], points| self.lines.message(&geometry.grid, ends.map(|(lane, _)| lane), points);
        for (id, ends) in &self.flights {
            let mut points = self.ends(geometry, *ends);
            // If the route between the edges of the intervals is too short to read, it runs between the lanes' lines.
            if points[0].distance(points[1]) < ROUTE_LENGTH_MIN {
                points = ends.map(|end| geometry.at(end));
            }
            line(*ends, points).add_flight(canvas, *id);
        }
        for trail in &self.messages {
            // If the axis counts rounds, an arrow is drawn when its send is in view. If the axis shows time, an arrow
            // is drawn when its receipt is in view.
            let (_, time) = if self.has_rounds { trail.from } else { trail.to };
            if geometry.shows(time) {
                self.paint_trail(canvas, geometry, trail);
            }
        }
        // The arrow of a lost message is cut short. Each pair holds the ends of the whole route, and then the ends of
        // the arrow that was drawn.
        let mut lost_arrows = Vec::new();
        for Lost { id, ends, loss } in &self.lost {
            let [from, (to_lane, _)] = *ends;
            let (_, sent) = from;
            if !geometry.shows(sent) {
                continue;
            }
            let key = format!("{}/lost/{from:?}/{to_lane}", self.key);
            let drawn = line(*ends, self.ends(geometry, *ends)).paint_lost(canvas, &key, Some(*id), *loss);
            canvas.routing.obstacles.add(&drawn);
            lost_arrows.push((ends, drawn));
        }
        for (ends, label) in &self.trail_labels {
            let [from, (to_lane, _)] = *ends;
            let (from_lane, sent) = from;
            if !geometry.shows(sent) {
                continue;
            }
            // The label of a lost message stays on the part of the arrow that is drawn.
            let [start, end] = match lost_arrows.iter().find(|(route_ends, _)| *route_ends == ends) {
                Some((_, drawn_ends)) => *drawn_ends,
                None => self.ends(geometry, *ends),
            };
            // `max(1)` covers an arrow that starts and ends on the same lane.
            let lane_gaps_crossed = from_lane.abs_diff(to_lane).max(1);
            // The label prefers to be a third of the way across the first gap between lanes. A request and its response
            // start on different lanes, so their labels end up at different heights.
            let near_sender = 1.0 / as_length(3 * lane_gaps_crossed);
            let width = label.natural_width(canvas);
            let label_box = Rect { width, height: height::TEXT, ..Rect::default() };
            let fractions_of_arrow = [near_sender, 1.0 - near_sender].into_iter().chain(LABEL_FRACTIONS);
            let mut centres: Vec<Point> = fractions_of_arrow.map(|fraction| start.toward(end, fraction)).collect();
            if label.is_bare() {
                // A label without a box may also go beside the arrow, next to each of the centres on the arrow.
                let count_on_arrow = centres.len();
                for index in 0..count_on_arrow {
                    centres.extend(label_box.beside_line(centres[index], end, space::XXS));
                }
            }
            // The label is shifted left if it would extend past the present time.
            let centres = centres.into_iter().map(|centre| self.in_the_past(geometry, centre, width));
            canvas.float(&format!("{}/trail/{from:?}/{to_lane}", self.key), label.clone(), centres.collect());
        }
    }

    fn paint_trail(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, trail: &Trail) {
        let Trail { from, to, stroke, label, carried } = trail;
        let (from_lane, sent) = *from;
        let (to_lane, received) = *to;
        let [start, end] = self.ends(geometry, [*from, *to]);
        // A message that was sent before the visible time range enters at the left edge of the plot. `start.x` is
        // already at that edge. `start.y` moves to the height that the message had reached by then.
        let hidden_fraction = fraction(geometry.range.start.saturating_sub(sent), received.saturating_sub(sent));
        let start = Point { y: start.toward(end, hidden_fraction).y, ..start };
        let is_mostly_hidden = hidden_fraction > 0.0 && end.x - start.x < ROUTE_LENGTH_MIN;
        let is_shorter_than_head = start.distance(end) < symbol::ARROWHEAD;
        if is_mostly_hidden || is_shorter_than_head || carried.is_some_and(|id| canvas.is_stopped(id)) {
            return;
        }
        let key = format!("{}/message/{from:?}/{to_lane}", self.key);
        let message_line = self.lines.message(&geometry.grid, [from_lane, to_lane], [start, end]);
        // If the message had to wait for a partition to heal, its arrow starts where the partition ends.
        let start = message_line.paint_arrow_background(canvas, &key, *carried);
        let curve = straight(start, end);
        canvas.routing.obstacles.add(&[start, end]);
        let mut item = stroke.arrow(&key, curve);
        if geometry.shows(sent) {
            // The dot distinguishes the sender's lane from the lanes that the arrow only passes.
            item.shapes.push(Shape::circle(start, symbol::SMALL_DOT).filled(Ink::Tone(stroke.tone)));
        }
        if let Some(id) = *carried {
            canvas.routing.carriers.push(Carrier { carries: Carried::One(id), curve, is_labelled: label.is_some() });
        }
        let passes_lanes = from_lane.abs_diff(to_lane) > 1;
        let is_pale = (passes_lanes && !stroke.is_strong) || stroke.tone == Tone::Muted;
        if is_pale {
            let shaft = &mut item.shapes[0];
            shaft.stroke_opacity = opacity::HALF;
        }
        // An arrow that passes other lanes is drawn over their intervals. Behind an interval, it would seem to start
        // there.
        canvas.add(if self.has_rounds || passes_lanes { Layer::Content } else { Layer::Lines }, item);
        if let Some(label) = label {
            let width = label.natural_width(canvas);
            let middle = start.toward(end, 0.5);
            let y_offset = geometry.label_offset();
            let fallback_places =
                [middle.moved(0.0, y_offset), middle.moved(0.0, -y_offset), start.moved(width / 2.0 + space::XL, 0.0)];
            let places = label_positions(canvas, curve, label).into_iter().chain(fallback_places);
            let centres = places.map(|at| self.in_the_past(geometry, at, width)).collect();
            canvas.float_required(&format!("{key}/label"), label.clone(), centres);
        }
    }
}
