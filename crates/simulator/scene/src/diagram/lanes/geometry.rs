//! Computes where the lanes and the time axis are. A lane's *head* is the card or label at its start, and the *pitch*
//! is the distance between two lanes.

use super::heads::STACKED_PITCH;
use super::{AXIS_HEIGHT, LanePoint, Lanes};
use crate::Rect;
use crate::chart::fraction;
use crate::diagram::bracket::DEPTH_MIN;
use crate::diagram::canvas::CHIP_HEIGHT;
use crate::diagram::routing::ROUTE_LENGTH_MIN;
use crate::diagram::sizing::Sizing;
use crate::graphics::scale::{font_size, space};
use crate::graphics::{LaneGrid, Length, Stack, as_length, floor_count};
use crate::layout::Point;
use core::ops::Range;

/// The distance between two lanes as a last resort, and the most that spare height adds to it.
const ABRIDGED_PITCH: f64 = 40.0;
const STRETCH_MAX: f64 = 150.0;
/// The room above the first lane, which holds the labels of deadlines, and the room below the last lane, for its bars.
const TOP: f64 = 30.0;
const BOTTOM: f64 = 42.0;
/// The number of rounds across a wide view, heads included.
const ROUNDS_ACROSS: f64 = 11.0;

/// Maps lanes and times to points.
pub(super) struct Geometry {
    pub(super) grid: LaneGrid,
    /// The size and the x coordinate of the heads.
    pub(super) head: Rect,
    /// The area from the first lane to the axis, and from the start to the end of `range`.
    pub(super) plot: Rect,
    pub(super) range: Range<u64>,
    /// The thickness of an interval.
    pub(super) thickness: f64,
}

impl Geometry {
    pub(super) fn shows(&self, time: u64) -> bool {
        (self.range.start..=self.range.end).contains(&time)
    }

    pub(super) fn x(&self, time: u64) -> f64 {
        let elapsed = fraction(time.saturating_sub(self.range.start), self.range.end.saturating_sub(self.range.start));
        self.plot.left() + elapsed * self.plot.width
    }

    pub(super) fn at(&self, (lane, time): LanePoint) -> Point {
        self.grid.at(lane, self.x(time))
    }

    /// Returns the distance from a lane to the middle of a label above or below its intervals.
    pub(super) fn label_offset(&self) -> f64 {
        self.thickness / 2.0 + space::XL
    }
}

/// Returns the least distance between [close](Lanes::close_up) lanes, at which their cards almost touch.
fn close_pitch(sizing: &Sizing<'_>) -> f64 {
    sizing.card().height + 1.0
}

impl Lanes {
    /// Returns the least distance between lanes that are not [close](Self::close_up).
    fn least_pitch(&self, sizing: &Sizing<'_>) -> f64 {
        // With rounds, the horizontal length of a round already makes a message's route long enough.
        let route = if self.has_rounds { 0.0 } else { sizing.abridge((ROUTE_LENGTH_MIN, ABRIDGED_PITCH)) };
        route.max(close_pitch(sizing))
    }

    /// Returns the weight with which the gap between close lanes grows. Cards that hold chips grow with the gaps.
    fn close_weight(&self) -> f64 {
        if self.holds_chips() { 0.5 } else { 0.2 }
    }

    /// Stacks the lanes, which have no height, with the gaps around them and the axis.
    pub(super) fn stack(&self, sizing: &Sizing<'_>) -> Stack<()> {
        let gap = |least: f64, weight: f64| Length::growing(least, weight).by_at_most(weight * STRETCH_MAX);
        let close = close_pitch(sizing);
        let mut stack = Stack::new();
        // A gap with a partition line gets more of the spare height, unless the cards need the height for their chips.
        let borders = if self.holds_chips() { Vec::new() } else { self.lines.border_lanes(&sizing.scene.sides()) };
        for (lane, row) in self.rows.iter().enumerate() {
            let extra_weight = if borders.contains(&lane) { 1.0 } else { 0.0 };
            stack.gap(match lane {
                0 => gap(sizing.abridge((TOP, close / 2.0)), self.close_weight()),
                _ if row.is_close => gap(close, self.close_weight() + extra_weight),
                _ => gap(self.least_pitch(sizing), 1.0 + extra_weight),
            });
            stack.add((), 0.0);
        }
        let is_last_bare = self.has_rounds || self.rows.last().is_some_and(|row| row.is_close);
        stack.gap(gap(if is_last_bare { close / 2.0 + space::XS } else { BOTTOM }, self.close_weight()));
        stack.add((), AXIS_HEIGHT);
        stack
    }

    /// Returns the sum of the weights of all gaps.
    fn weights(&self) -> f64 {
        let regular = self.rows.iter().skip(1).filter(|row| !row.is_close).count();
        as_length(regular) + as_length(self.rows.len() + 1 - regular) * self.close_weight()
    }

    /// Returns the extra height that is needed for cards to have their chips below their names.
    pub(super) fn chips_growth(&self, sizing: &Sizing<'_>) -> f64 {
        let pitch = if self.holds_chips() { sizing.spacing((STACKED_PITCH, 0.0)) } else { 0.0 };
        (pitch - self.least_pitch(sizing)).max(0.0) * self.weights()
    }

    pub(super) fn geometry(&self, sizing: &Sizing<'_>, rect: Rect) -> Geometry {
        let stack = self.stack(sizing);
        let pitch = self.least_pitch(sizing) + ((rect.height - stack.least()) / self.weights()).min(STRETCH_MAX);
        let mut rows: Vec<f64> = stack.down(rect).into_iter().map(|((), part)| part.top()).collect();
        let axis = rows.pop().unwrap_or_default();
        let margin = if self.quorum.is_some() { DEPTH_MIN } else { 0.0 };
        let head = self.head_size(sizing, rect.width, pitch).translated(Point { x: rect.left() + margin, y: 0.0 });
        let top = rows.first().copied().unwrap_or(axis);
        let plot = Rect::from_edges(head.right() + space::L, top, rect.right() - space::M, axis);
        let mut range = self.range.clone();
        if self.has_rounds {
            let rounds = plot.width / (rect.width / ROUNDS_ACROSS).max(ROUTE_LENGTH_MIN);
            let length = floor_count(rounds * f64::from(Self::ROUND)) as u64;
            let length = if self.fits_rounds { length.min(range.end.max(length / 2)) } else { length };
            range.start = range.end.saturating_sub(length);
            range.end = range.start + length;
        }
        let has_regular = self.rows.iter().skip(1).any(|row| !row.is_close);
        let thickness = if has_regular { font_size::SMALL + 1.0 + pitch / 7.0 } else { CHIP_HEIGHT };
        Geometry { grid: LaneGrid::listed(plot.left()..plot.right(), rows), head, plot, range, thickness }
    }
}
