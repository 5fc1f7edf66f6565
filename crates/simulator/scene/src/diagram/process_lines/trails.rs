//! Decides where the line of a message starts and ends on a time axis. That depends on the partitions at the time and,
//! for a lost message, on the cause of the loss.
//!
//! A *trail* is the line that a message leaves behind. A lost message's trail ends in a cross (✗). A *band* is the
//! border of a partition between two lanes. "Along" is the direction of time, and "across" is the direction from
//! lane to lane.

use super::{DrawnPartition, ProcessLines};
use crate::diagram::Stroke;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::routing::TimedFlight;
use crate::graphics::card_parts::cross;
use crate::graphics::scale::{TOLERANCE, dashes, line, symbol};
use crate::graphics::{Ink, Item, LaneGrid, Shape};
use crate::layout::Point;
use crate::{Loss, Rect, Tone, separates};
use consistory_kernel::{MessageId, ProcessId};

/// What a time axis shows of the past.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DrawnPast {
    /// The processes that have lanes, in their order.
    pub lanes: Vec<ProcessId>,
    /// Whether the axis shows the phases of one operation instead of times. Such an axis shows no past partitions.
    pub has_phases: bool,
    /// The bands of the partitions.
    pub partitions: Vec<DrawnPartition>,
    /// The trails of the messages between processes.
    pub trails: Vec<DrawnTrail>,
}

/// The trail of a message on a time axis. Its coordinates are in the drawing's units.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawnTrail {
    /// The key of its item.
    pub key: String,
    /// The message, if the diagram knows its id.
    pub message: Option<MessageId>,
    /// Its sender and its receiver.
    pub processes: [ProcessId; 2],
    /// The point at which the trail starts, and the point of its arrowhead or its cross.
    pub ends: [Point; 2],
    /// Why the message was lost, or `None` if it was delivered.
    pub loss: Option<Loss>,
}

/// The straight line of a message from one lane to another.
#[derive(Clone, Copy)]
pub(crate) struct MessageLine<'a> {
    grid: &'a LaneGrid,
    lanes: [usize; 2],
    /// The sender and the receiver, if both lanes belong to processes.
    processes: Option<[ProcessId; 2]>,
    ends: [Point; 2],
}

impl DrawnPartition {
    /// Returns where a segment crosses the band's centre line, as a fraction of the segment's length. Returns `None` if
    /// the segment misses the line or ends on it.
    fn crossing(&self, grid: &LaneGrid, [start, end]: [Point; 2]) -> Option<f64> {
        let fraction = (self.across - grid.across_of(start)) / (grid.across_of(end) - grid.across_of(start));
        let is_crossing = (0.0..1.0).contains(&fraction) && (grid.across_of(end) - self.across).abs() > TOLERANCE;
        (is_crossing && self.along.contains(&grid.along_of(start.toward(end, fraction)))).then_some(fraction)
    }

    /// Returns new ends for a lost message's trail, so that the trail does not cross the band.
    fn without_crossing(&self, grid: &LaneGrid, ends @ [start, end]: [Point; 2]) -> [Point; 2] {
        let Some(fraction) = self.crossing(grid, ends) else { return ends };
        if grid.along_of(start) < self.along.start {
            // The message was sent before the partition, so its trail is made to end where the band starts.
            [start, grid.point(self.along.start, grid.across_of(end))]
        } else if grid.along_of(end) > self.along.end {
            // The trail ends after the partition, so it is made to start where the band ends.
            [grid.point(self.along.end, grid.across_of(start)), end]
        } else {
            // The whole trail is within the partition's time, so it stops halfway to the band.
            [start, start.toward(end, fraction / 2.0)]
        }
    }
}

impl ProcessLines {
    /// Returns the line of a message between two lanes.
    pub(crate) fn message<'a>(&self, grid: &'a LaneGrid, lanes: [usize; 2], ends: [Point; 2]) -> MessageLine<'a> {
        let processes = self.process(lanes[0]).zip(self.process(lanes[1])).map(Into::into);
        MessageLine { grid, lanes, processes, ends }
    }
}

impl MessageLine<'_> {
    /// Returns the bands that lie between the lanes of a message and separate its sender from its receiver.
    fn separating<'c>(self, canvas: &'c Canvas<'_>) -> impl Iterator<Item = &'c DrawnPartition> {
        let Self { grid, processes, .. } = self;
        let [from, to] = self.lanes.map(|lane| grid.across(lane));
        canvas.routing.past.partitions.iter().filter(move |band| {
            // The product is negative if the two lanes are on opposite sides of the band.
            let is_between_lanes = (band.across - from) * (band.across - to) < 0.0;
            is_between_lanes && processes.is_some_and(|[sender, receiver]| separates(&band.sides, sender, receiver))
        })
    }

    /// Returns the point on a band at which a partition stops a message. The point is as near as possible to the time
    /// coordinate `along`. Returns `None` if no band separates the sender from the receiver.
    ///
    /// If several bands separate the two, one band is chosen by these criteria, in this order:
    ///
    /// 1. For a message in flight, the band of the current partition.
    /// 2. The band that is nearest in time.
    /// 3. The band that is nearest to the sender.
    fn stopping_point(self, canvas: &Canvas<'_>, along: f64, is_in_flight: bool) -> Option<Point> {
        // Returns the time coordinate on a band that is nearest to `along` and leaves room for the cross.
        let on_band = |band: &DrawnPartition| {
            let margin = symbol::CROSS.min((band.along.end - band.along.start) / 2.0);
            along.min(band.along.end - margin).max(band.along.start + margin)
        };
        let sender = self.grid.across(self.lanes[0]);
        let rank = |band: &DrawnPartition| {
            let is_outdated = is_in_flight && !band.is_current;
            let distance_in_time = (on_band(band) - along).abs();
            let distance_from_sender = (band.across - sender).abs();
            (is_outdated, distance_in_time, distance_from_sender)
        };
        let bands = self.separating(canvas);
        let band =
            bands.min_by(|one, other| rank(one).partial_cmp(&rank(other)).unwrap_or(core::cmp::Ordering::Equal))?;
        Some(self.grid.point(on_band(band), band.across))
    }

    /// Registers the line along which a message in flight is animated, and the point at which a partition would stop
    /// the message.
    pub(crate) fn add_flight(self, canvas: &mut Canvas<'_>, id: MessageId) {
        let [sent, due] = self.ends.map(|end| self.grid.along_of(end));
        let is_in_flight = true;
        let at_partition = self.stopping_point(canvas, sent.midpoint(due), is_in_flight);
        canvas.routing.along_time.push(TimedFlight { id, ends: self.ends, at_partition });
    }

    /// Draws the trail of a lost message, and returns the trail's ends. The trail stops where the loss happened: at a
    /// partition, at the receiver, or on the way.
    pub(crate) fn paint_lost(
        self,
        canvas: &mut Canvas<'_>,
        key: &str,
        id: Option<MessageId>,
        loss: Loss,
    ) -> [Point; 2] {
        let Self { grid, ends: [start, destination], .. } = self;
        let is_in_flight = false;
        // `None` means that the trail ends on the way, between the lanes.
        let end = match loss {
            Loss::Partition => self.stopping_point(canvas, grid.along_of(destination), is_in_flight),
            Loss::Receiver => Some(grid.lost_end(start, destination)),
            Loss::Network => None,
        };
        let mut ends = [start, end.unwrap_or_else(|| LaneGrid::lost_on_way(start, destination))];
        // The trail must not pass through a band that separates the sender from the receiver.
        for band in self.separating(canvas) {
            let [from, to] = ends;
            ends = match band.crossing(grid, ends) {
                // A partition has stopped the message, so the trail ends on the band.
                Some(fraction) if loss == Loss::Partition => [from, from.toward(to, fraction)],
                // The network has lost the message. A cross on the band would blame the partition, so the trail is
                // shortened.
                _ if loss == Loss::Network && band.line.distance(to) < symbol::CROSS => {
                    [from, LaneGrid::lost_on_way(from, to)]
                }
                Some(_) | None => band.without_crossing(grid, ends),
            };
        }
        let line = Stroke::thin(Tone::Bad).apply(Shape::polyline(&ends));
        canvas.cover(Rect::square(ends[1], symbol::SMALL_DOT));
        canvas.add(Layer::Lines, Item::around(key, &ends).with(line).with(cross(ends[1])));
        Self { ends, ..self }.record(canvas, key, id, Some(loss));
        ends
    }

    /// Draws the background of a delivered message's arrow, and returns the point at which the arrow must start.
    ///
    /// A message may be delivered after a partition between its sender and its receiver, for example because it was
    /// sent again. A dotted line then shows the message waiting on the sender's lane until the partition has ended.
    pub(crate) fn paint_arrow_background(self, canvas: &mut Canvas<'_>, key: &str, id: Option<MessageId>) -> Point {
        let Self { grid, ends: [sent, received], .. } = self;
        let crosses = |band: &DrawnPartition, start: Point| band.crossing(grid, [start, received]).is_some();
        let ended_before_receipt = self.separating(canvas).filter(|band| band.along.end <= grid.along_of(received));
        let mut start = sent;
        for band in ended_before_receipt {
            if crosses(band, start) {
                start = grid.point(band.along.end, grid.across_of(sent));
            }
        }
        if start != sent {
            let wait = Shape::line(&[sent, start], Ink::Soft, line::REGULAR).patterned(dashes::DOTTED);
            canvas.add(Layer::Regions, Item::around(&format!("{key}/wait"), &[sent, start]).with(wait));
        }
        Self { ends: [start, received], ..self }.record(canvas, key, id, None);
        start
    }

    /// Adds a trail to the [`DrawnPast`], if both of its lanes belong to processes.
    fn record(self, canvas: &mut Canvas<'_>, key: &str, message: Option<MessageId>, loss: Option<Loss>) {
        let Some(processes) = self.processes else { return };
        canvas.routing.past.trails.push(DrawnTrail { key: key.to_owned(), message, processes, ends: self.ends, loss });
    }
}
