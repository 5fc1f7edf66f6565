//! Where the lanes and the time axis are.

use super::heads::STACKED_PITCH;
use super::{AXIS, LanePoint, Lanes};
use crate::Rect;
use crate::chart::fraction;
use crate::diagram::bracket::DEPTH_MIN;
use crate::diagram::canvas::{CHIP_HEIGHT, Canvas};
use crate::diagram::routing::{Division, ROUTE_LENGTH_MIN};
use crate::diagram::sizing::Sizing;
use crate::graphics::whole;
use crate::layout::Point;
use core::ops::Range;

/// The distance between two lanes as a last resort, and the most that spare height adds to it.
const ABRIDGED_PITCH: f64 = 40.0;
const STRETCH_MAX: f64 = 150.0;
/// The room above the first lane, which holds the labels of deadlines, and that below the last, which holds its bars.
const TOP: f64 = 30.0;
const BOTTOM: f64 = 42.0;
/// The number of rounds across a wide view, heads included.
const ROUNDS_ACROSS: f64 = 11.0;

/// Maps lanes and times to points.
pub(super) struct Geometry {
    /// The y coordinate of each lane.
    rows: Vec<f64>,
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
        let part = fraction(time.saturating_sub(self.range.start), self.range.end.saturating_sub(self.range.start));
        self.plot.left() + part * self.plot.width
    }

    pub(super) fn y(&self, lane: usize) -> f64 {
        self.rows.get(lane).copied().unwrap_or(self.plot.bottom())
    }

    pub(super) fn at(&self, (lane, time): LanePoint) -> Point {
        Point { x: self.x(time), y: self.y(lane) }
    }

    /// Returns the distance from a lane to the middle of a label above or below its intervals.
    pub(super) fn label_offset(&self) -> f64 {
        self.thickness / 2.0 + 12.0
    }
}

/// A vertical distance, and its share of the spare height.
#[derive(Clone, Copy)]
struct Gap {
    least: f64,
    weight: f64,
}

impl Lanes {
    /// Returns the least distance between lanes that are not close.
    fn least_pitch(&self, sizing: &Sizing<'_>) -> f64 {
        // The width of a round alone makes a route long enough.
        let route = if self.has_rounds { 0.0 } else { sizing.abridge((ROUTE_LENGTH_MIN, ABRIDGED_PITCH)) };
        route.max(sizing.card().1 + 1.0)
    }

    /// Returns the gap above each lane, and then that below the last.
    fn gaps(&self, sizing: &Sizing<'_>) -> Vec<Gap> {
        let regular = Gap { least: self.least_pitch(sizing), weight: 1.0 };
        // Cards that hold chips grow with the gaps.
        let close = Gap { least: sizing.card().1 + 1.0, weight: if self.holds_chips() { 0.5 } else { 0.2 } };
        let is_last_bare = self.has_rounds || self.rows.last().is_some_and(|row| row.is_close);
        let top = Gap { least: sizing.abridge((TOP, close.least / 2.0)), ..close };
        let bottom = Gap { least: if is_last_bare { close.least / 2.0 + 3.0 } else { BOTTOM }, ..close };
        let between = self.rows.iter().skip(1).map(|row| if row.is_close { close } else { regular });
        [top].into_iter().chain(between).chain([bottom]).collect()
    }

    pub(super) fn least_height(&self, sizing: &Sizing<'_>) -> f64 {
        let pitch = if self.holds_chips() { sizing.spacing((STACKED_PITCH, 0.0)) } else { 0.0 };
        height(&self.gaps(sizing), (pitch - self.least_pitch(sizing)).max(0.0))
    }

    pub(super) fn geometry(&self, sizing: &Sizing<'_>, rect: Rect) -> Geometry {
        let gaps = self.gaps(sizing);
        let weights: f64 = gaps.iter().map(|gap| gap.weight).sum();
        let stretch = ((rect.height - height(&gaps, 0.0)) / weights).min(STRETCH_MAX);
        let mut y = rect.centre.y - height(&gaps, stretch) / 2.0;
        let mut rows = Vec::new();
        for gap in gaps {
            y += gap.least + gap.weight * stretch;
            rows.push(y);
        }
        let pitch = self.least_pitch(sizing) + stretch;
        let margin = if self.quorum.is_some() { DEPTH_MIN } else { 0.0 };
        let head = self.head_size(sizing, rect.width, pitch).translated(Point { x: rect.left() + margin, y: 0.0 });
        let plot =
            Rect::around_points(&[Point { x: head.right() + 8.0, y: rows[0] }, Point { x: rect.right() - 6.0, y }]);
        let mut range = self.range.clone();
        if self.has_rounds {
            let rounds = plot.width / (rect.width / ROUNDS_ACROSS).max(ROUTE_LENGTH_MIN);
            let length = whole(rounds * f64::from(Self::ROUND)) as u64;
            range.start = range.end.saturating_sub(length);
            range.end = range.start + length;
        }
        let has_regular = self.rows.iter().skip(1).any(|row| !row.is_close);
        let thickness = if has_regular { 13.0 + pitch / 7.0 } else { CHIP_HEIGHT };
        Geometry { rows, head, plot, range, thickness }
    }

    /// Makes the sides of a partition bands across the timeline, if the lanes of each side are adjacent. Returns the y
    /// coordinates of the lines between them.
    pub(super) fn divide(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, rect: Rect) -> Vec<f64> {
        let scene = canvas.sizing.scene;
        let groups = scene.sides();
        let side = |(lane, id)| Some((lane, groups.iter().position(|group| group.contains(&id))?));
        let members: Vec<_> = self.cards().filter_map(side).collect();
        let bands: Vec<_> = members.chunk_by(|(_, one), (_, other)| one == other).collect();
        if bands.len() < 2 || bands.len() != groups.len() || members.len() != groups.iter().flatten().count() {
            return Vec::new();
        }
        let firsts = bands[1..].iter().filter_map(|band| band.first());
        let lines: Vec<f64> = firsts.map(|(lane, _)| geometry.y(lane - 1).midpoint(geometry.y(*lane))).collect();
        let edges = [&[geometry.plot.top() - TOP], &lines[..], &[geometry.plot.bottom()]].concat();
        let areas =
            edges.windows(2).map(|ends| Rect::from_top_left(rect.left(), ends[0], rect.width, ends[1] - ends[0]));
        let largest = (0..bands.len()).rev().max_by_key(|band| bands[*band].len()).unwrap_or(0);
        canvas.reserved.division = Some(Division::new(scene, areas.collect(), largest));
        lines
    }
}

fn height(gaps: &[Gap], stretch: f64) -> f64 {
    gaps.iter().map(|gap| gap.least + gap.weight * stretch).sum::<f64>() + AXIS
}
