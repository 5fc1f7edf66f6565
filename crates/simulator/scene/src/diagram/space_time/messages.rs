//! [`LaneMessage`]: an arrow from one event to another. It is either the route of a message in flight, or the *trail*
//! that a past message has left.
//!
//! A *position* is an event's number in the order of time. A *bend* is the distance of a curve's control point from the
//! straight line. Some diagrams divide their axis into the named *phases* of a protocol instead of showing time.

use super::grid::Grid;
use super::{Chip, LanePoint, SpaceTime};
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::overlay::{LABEL_FRACTIONS, Stroke};
use crate::diagram::routing::{Carried, Carrier};
use crate::graphics::Item;
use crate::graphics::scale::{line, opacity, space};
use crate::layout::Point;
use crate::route::{on_curve, quadratic, straight};
use crate::{Loss, Rect, length};
use consistory_kernel::MessageId;

/// The bends that are tried for an arrow, in this order.
const BENDS: [f64; 9] = [0.0, 40.0, -40.0, 70.0, -70.0, 100.0, -100.0, 140.0, -140.0];
/// The number of points at which an arrow is tested against the boxes of events.
const SAMPLES: u32 = 24;
/// The distance that an arrow keeps from those boxes.
const CLEARANCE: f64 = 5.0;
/// The assumed half size of a planned event, which is an event that has not happened yet.
const PLANNED_RADIUS: f64 = 23.0;

/// A message of a [`SpaceTime`].
#[derive(Clone, Debug, PartialEq)]
pub struct LaneMessage {
    from: LanePoint,
    to: LanePoint,
    stroke: Stroke,
    label: Option<Chip>,
    flight: Option<MessageId>,
    loss: Option<Loss>,
    /// The id of the message that has ended and left this trail, if it is known.
    ended: Option<MessageId>,
}

impl LaneMessage {
    /// Creates the trail of a message. Unless the stroke is strong, the trail is drawn paler than a message in flight.
    pub fn new(from: LanePoint, to: LanePoint, stroke: Stroke) -> Self {
        Self { from, to, stroke, label: None, flight: None, loss: None, ended: None }
    }

    /// Labels the trail, if there is room.
    #[must_use]
    pub fn label(self, label: impl Into<Option<Chip>>) -> Self {
        Self { label: label.into(), ..self }
    }

    /// Makes this the route of a message in flight, whose label travels along it.
    #[must_use]
    pub fn in_flight(self, id: impl Into<Option<MessageId>>) -> Self {
        Self { flight: id.into(), ..self }
    }

    /// Makes the trail of a message end in a cross at the cause of its loss.
    #[must_use]
    pub fn lost_by(self, loss: Loss, id: MessageId) -> Self {
        Self { loss: Some(loss), ended: Some(id), ..self }
    }

    fn lanes(&self) -> [usize; 2] {
        [self.from, self.to].map(|(lane, _)| lane)
    }

    /// Returns the position of the send.
    fn sent_at(&self) -> u64 {
        let (_, position) = self.from;
        position
    }

    /// Returns the position of the receipt.
    fn received_at(&self) -> u64 {
        let (_, position) = self.to;
        position
    }

    /// Returns the boxes of the send and the receipt. A send that is out of view is put at the start of its lane, so
    /// that no other lane seems to be the sender's. A receipt that is out of view is put where the arrow leaves the
    /// plot.
    fn ends(&self, grid: &Grid) -> [Rect; 2] {
        let [from_lane, _] = self.lanes();
        // These two coordinates are measured along the time axis. The send is clamped to the plot, but the receipt is
        // not.
        let send_coordinate = grid.clipped(grid.place(self.sent_at()));
        let receipt_coordinate = grid.place(self.received_at());
        let start = grid.at(from_lane, send_coordinate);
        let visible_length = grid.clipped(receipt_coordinate) - send_coordinate;
        let full_length = (receipt_coordinate - send_coordinate).max(1.0);
        let visible_fraction = visible_length / full_length;
        let exit = start.toward(grid.centre(self.to), visible_fraction.clamp(0.0, 1.0));
        let end = |at: LanePoint, edge: Point| {
            if grid.shows(at) { grid.event_box(at).expanded(space::XXS) } else { Rect::square(edge, 1.0) }
        };
        [end(self.from, start), end(self.to, exit)]
    }

    /// Returns the line from just after the send to just before the receipt, which stays within the message's phase.
    fn line_in_phase(&self, grid: &Grid) -> [Point; 4] {
        let [from, to] = self.ends(grid);
        // Returns a box's centre, moved along the lane by a fraction of the box's length.
        let moved_along =
            |rect: Rect, fraction: f64| rect.translated(grid.point(fraction * grid.length_of(rect), 0.0)).centre;
        let end_of_send = moved_along(from, 0.5);
        let start_of_receipt = moved_along(to, -0.5);
        straight(end_of_send, start_of_receipt)
    }

    fn curve(&self, grid: &Grid, bend: f64) -> [Point; 4] {
        let [from, to] = self.ends(grid);
        let dx = to.centre.x - from.centre.x;
        let dy = to.centre.y - from.centre.y;
        // The control point moves away from the middle, along the perpendicular (dy, -dx). `sign` makes a positive
        // bend point toward the past.
        let sign = if grid.is_downward { dx.signum() } else { -dy.signum() };
        let factor = sign * bend / length(dx, dy).max(1.0);
        let middle = from.centre.toward(to.centre, 0.5);
        let control = Point { x: middle.x + factor * dy, y: middle.y - factor * dx };
        quadratic(from.edge_toward(control), control, to.edge_toward(control))
    }

    /// Returns the least bend with which the arrow avoids all other events and does not turn back in time. Returns 0 if
    /// there is no such bend.
    fn bend(&self, grid: &Grid, planned: &[LanePoint]) -> f64 {
        let is_between = |at: LanePoint| {
            let (_, position) = at;
            at != self.from && at != self.to && (self.sent_at()..=self.received_at()).contains(&position)
        };
        let mut others: Vec<Rect> =
            grid.boxes.iter().filter(|(at, _)| is_between(**at)).map(|(_, rect)| *rect).collect();
        let planned = planned.iter().filter(|at| is_between(**at) && grid.shows(**at) && !grid.boxes.contains_key(at));
        others.extend(planned.map(|at| Rect::square(grid.centre(*at), PLANNED_RADIUS * grid.zoom)));
        let [from, to] = self.ends(grid);
        let allowed_area = from.union(to);
        let is_clear = |at: Point| allowed_area.contains(at) && Rect::square(at, 0.0).is_clear_of(&others, CLEARANCE);
        BENDS.into_iter().find(|bend| samples(self.curve(grid, *bend)).all(is_clear)).unwrap_or(0.0)
    }

    fn key(&self) -> String {
        let kind = if self.loss.is_some() { "lost" } else { "message" };
        let [_, to_lane] = self.lanes();
        format!("lanes/{kind}/{:?}/{to_lane}", self.from)
    }

    fn draw(&self, curve: [Point; 4], opacity: f64) -> Item {
        let mut item = self.stroke.arrow(&self.key(), curve);
        if self.flight.is_some() {
            item.shapes = item.shapes.into_iter().map(|shape| shape.thickened(line::REGULAR)).collect();
        } else if !self.stroke.is_strong {
            for shape in &mut item.shapes {
                shape.stroke_opacity = opacity;
                shape.fill = shape.fill.map(|(ink, _)| (ink, opacity));
            }
        }
        item
    }
}

fn samples(curve: [Point; 4]) -> impl Iterator<Item = Point> {
    (1..SAMPLES).map(move |index| on_curve(curve, f64::from(index) / f64::from(SAMPLES)))
}

impl SpaceTime {
    /// Returns the phase from which the current partition is drawn. Phases are not times, so the partition may really
    /// have started within a phase. It is drawn only after the last message that got from one side to the other.
    pub(super) fn first_partitioned_phase(&self, canvas: &Canvas<'_>) -> u64 {
        let got_through = |message: &&LaneMessage| message.flight.is_none() && message.loss != Some(Loss::Partition);
        let between_sides =
            self.messages.iter().filter(got_through).filter(|message| self.is_separated(canvas, message));
        between_sides.map(LaneMessage::received_at).max().unwrap_or(0)
    }

    fn is_separated(&self, canvas: &Canvas<'_>, message: &LaneMessage) -> bool {
        let [Some(from), Some(to)] = message.lanes().map(|lane| self.lines.process(lane)) else { return false };
        canvas.routing.separates(from, to)
    }

    /// Returns whether the diagram shows the partition that stopped a message. A diagram without phases shows every
    /// partition in the visible time range. A diagram with phases shows only the current partition.
    fn shows_partition_that_stopped(&self, canvas: &Canvas<'_>, message: &LaneMessage) -> bool {
        if self.phases.is_empty() {
            return !self.lines.were_separated_out_of_view(canvas, message.lanes());
        }
        self.is_separated(canvas, message) && message.sent_at() >= self.first_partitioned_phase(canvas)
    }

    pub(super) fn paint_messages(&self, canvas: &mut Canvas<'_>, grid: &mut Grid) {
        let mut labelled = Vec::new();
        for message in &self.messages {
            if message.received_at() < grid.shown.start || message.sent_at() >= grid.shown.end {
                continue;
            }
            // A receding message is drawn in the background.
            let is_receding = message.flight.is_some_and(|id| canvas.routing.receding.contains(&id));
            // A message that a partition or a crash stops goes straight to its cross.
            let is_stopped = message.flight.is_some_and(|id| canvas.is_stopped(id));
            let may_bend = self.phases.is_empty() && !is_receding && !is_stopped && message.loss.is_none();
            let bend = if may_bend { message.bend(grid, &self.planned) } else { 0.0 };
            let curve = if self.phases.is_empty() { message.curve(grid, bend) } else { message.line_in_phase(grid) };
            if !is_receding {
                grid.arrows.extend(samples(curve));
            }
            // In a diagram with phases, `present` is the index of the current phase.
            let has_current_phase = self.present < self.phases.len() as u64;
            let is_in_past_phase = has_current_phase && message.received_at() <= self.present;
            let opacity = if is_in_past_phase { opacity::PALE } else { opacity::HALF };
            let [send_point, _, _, receipt_point] = curve;
            let message_line = self.lines.message(grid, message.lanes(), [send_point, receipt_point]);
            let drawn = match (message.flight, message.loss) {
                // The figure draws the straight arrow of a message in flight. A bent one is drawn here.
                (Some(id), _) if bend == 0.0 => {
                    message_line.add_flight(canvas, id);
                    continue;
                }
                (Some(id), _) => {
                    canvas.routing.carriers.push(Carrier { carries: Carried::One(id), curve, is_labelled: false });
                    canvas.add(Layer::Lines, message.draw(curve, opacity));
                    continue;
                }
                (None, Some(Loss::Partition)) if !self.shows_partition_that_stopped(canvas, message) => continue,
                (None, Some(loss)) => {
                    let [start, end] = message_line.paint_lost(canvas, &message.key(), message.ended, loss);
                    straight(start, end)
                }
                (None, None) => {
                    // A receipt after the present means that the message is still waiting in its channel. Such a
                    // message has not crossed any partition yet.
                    let has_arrived = message.received_at() <= self.present || !self.phases.is_empty();
                    let start = if has_arrived {
                        message_line.paint_arrow_background(canvas, &message.key(), message.ended)
                    } else {
                        send_point
                    };
                    // If the message had to wait for a partition to heal, its arrow starts later than its send.
                    let curve = if start == send_point { curve } else { straight(start, receipt_point) };
                    canvas.add(Layer::Lines, message.draw(curve, opacity));
                    curve
                }
            };
            canvas.routing.obstacles.add_curve(drawn);
            if let Some(label) = &message.label {
                labelled.push((message.key(), label, drawn));
            }
        }
        // The labels of later messages get the first choice of places.
        for (key, label, curve) in labelled.into_iter().rev() {
            let centres = LABEL_FRACTIONS.map(|fraction| on_curve(curve, fraction));
            grid.label(canvas, &format!("{key}/label"), label, centres.into());
        }
    }
}
