//! Draws each network partition along the time axis, from its start to its healing.
//!
//! A *side* is a group of processes that can still reach each other. The lanes of all sides but the largest are shaded.
//! A *border* lies between two neighbouring lanes that are on different sides. It is not drawn, but stopped messages
//! end on it. "Along" is the direction of time, and "across" is the direction from lane to lane. A *position* is a time
//! in the diagram's own units, such as the number of an event.

use super::ProcessLines;
use crate::diagram::Chip;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::routing::Division;
use crate::graphics::scale::{height, opacity, radius, space};
use crate::graphics::{Ink, Item, LaneGrid, Shape, Target};
use crate::layout::Point;
use crate::{Rect, Text, Tone, separates, text};
use consistory_kernel::ProcessId;
use core::cmp::Reverse;
use core::ops::Range;

/// The greatest distance from a lane to the edge of its shade.
const SHADE_REACH: f64 = 40.0;

/// A network partition, with the positions on a time axis at which it starts and ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LanePartition {
    sides: Vec<Vec<ProcessId>>,
    start: u64,
    /// The position at which the partition ends, and a text that says how long it lasted.
    pub(in crate::diagram) end: Option<(u64, Text)>,
}

impl LanePartition {
    /// Creates a partition that starts at a position and has not ended. Every node is on one of its
    /// [sides](crate::Scene::sides).
    pub fn new(sides: Vec<Vec<ProcessId>>, start: u64) -> Self {
        Self { sides, start, end: None }
    }

    /// Ends the partition at a position. `duration` says how long it lasted.
    #[must_use]
    pub fn until(self, end: u64, duration: Text) -> Self {
        Self { end: Some((end, duration)), ..self }
    }
}

/// The border of a partition between two lanes. It is given in the drawing's coordinates, not in positions.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawnPartition {
    /// The sides of the partition.
    pub sides: Vec<Vec<ProcessId>>,
    /// The border, as a box without thickness.
    pub line: Rect,
    /// Whether the partition is still in effect.
    pub is_current: bool,
    /// The coordinates along the axis that the border covers.
    pub(super) along: Range<f64>,
    /// The coordinate of the border across the lanes.
    pub(super) across: f64,
}

impl ProcessLines {
    /// Draws the partitions. `place` maps a position to a coordinate along the axis.
    ///
    /// If the scene has a partition that is not in `self.partitions`, it is drawn from `present` on.
    pub(in crate::diagram) fn paint_partitions(
        &self,
        canvas: &mut Canvas<'_>,
        grid: &LaneGrid,
        place: &dyn Fn(u64) -> f64,
        present: u64,
    ) {
        let scene = canvas.sizing.scene;
        let is_current_unlisted =
            !scene.groups.is_empty() && self.partitions.iter().all(|partition| partition.end.is_some());
        let unlisted = is_current_unlisted.then(|| LanePartition::new(scene.sides(), present));
        for (index, partition) in self.partitions.iter().chain(&unlisted).enumerate() {
            let start = grid.clipped(place(partition.start));
            let along = match &partition.end {
                // The partition ended before the visible part of the axis.
                Some((end, _)) if place(*end) <= grid.along.start => continue,
                // A partition that starts and ends at the same position still gets a short shade.
                Some((end, _)) if *end == partition.start => start..grid.clipped(start + space::S),
                Some((end, _)) => start..grid.clipped(place(*end).max(start)),
                // The current partition lasts to the end of the axis. Its shade has a minimum length.
                None => start.min(grid.along.end - space::XL)..grid.along.end,
            };
            self.shade(canvas, grid, &format!("partition/{index}"), partition, &along);
            let borders = self.borders(grid, &partition.sides).into_iter().map(|(_, across)| DrawnPartition {
                sides: partition.sides.clone(),
                line: grid.strip(across, along.clone(), 0.0),
                is_current: partition.end.is_none(),
                along: along.clone(),
                across,
            });
            canvas.routing.past.partitions.extend(borders);
        }
        if !scene.groups.is_empty() {
            let current = canvas.routing.past.partitions.iter().filter(|drawn| drawn.is_current);
            let lines = current.map(|drawn| drawn.line).collect();
            // On a time axis, the sides are marked only by lines and have no areas.
            canvas.reserved.division = Some(Division { lines, ..Division::new(scene, Vec::new(), 0) });
        }
    }

    /// Returns whether some partition has separated two lanes, but no partition in view separates them. A partition is
    /// out of view if it ended before the visible part of the axis.
    pub(in crate::diagram) fn were_separated_out_of_view(&self, canvas: &Canvas<'_>, lanes: [usize; 2]) -> bool {
        let [Some(from), Some(to)] = lanes.map(|lane| self.process(lane)) else { return false };
        self.partitions.iter().any(|partition| separates(&partition.sides, from, to))
            && canvas.routing.past.partitions.iter().all(|drawn| !separates(&drawn.sides, from, to))
    }

    /// Returns the borders of a partition. Each border is a pair: the index of the lane after the border, and the
    /// border's coordinate across the lanes.
    pub(in crate::diagram) fn borders(&self, grid: &LaneGrid, sides: &[Vec<ProcessId>]) -> Vec<(usize, f64)> {
        let lanes = self.border_lanes(sides).into_iter();
        lanes.map(|lane| (lane, grid.across(lane - 1).midpoint(grid.across(lane)))).collect()
    }

    /// Returns the lanes at which the side changes, going from the first lane to the last. Lanes that are on no side
    /// are skipped.
    pub(in crate::diagram) fn border_lanes(&self, sides: &[Vec<ProcessId>]) -> Vec<usize> {
        let members: Vec<_> = self.cards().filter(|(_, id)| sides.iter().any(|side| side.contains(id))).collect();
        let neighbours = members.iter().zip(members.iter().skip(1));
        let borders = neighbours.filter(|((_, previous), (_, process))| separates(sides, *previous, *process));
        borders.map(|(_, (lane, _))| *lane).collect()
    }

    /// Shades the lanes that a partition cuts off, and names each of their sides.
    fn shade(
        &self,
        canvas: &mut Canvas<'_>,
        grid: &LaneGrid,
        key: &str,
        partition: &LanePartition,
        along: &Range<f64>,
    ) {
        let lanes_of = |side: &[ProcessId]| -> Vec<usize> {
            self.cards().filter(|(_, id)| side.contains(id)).map(|(lane, _)| lane).collect()
        };
        let largest = partition.sides.iter().min_by_key(|side| Reverse(lanes_of(side).len()));
        let last_lane = self.heads.len().saturating_sub(1);
        // A shade ends halfway to the next lane. At the first and the last lane, it is as wide on both sides.
        let reach = |lane: usize, next: Option<usize>| {
            let next = next.filter(|next| *next <= last_lane);
            let distance = |other| (grid.across(other) - grid.across(lane)).abs() / 2.0;
            let inward = if lane == 0 { 1 } else { lane - 1 };
            next.map_or_else(|| distance(inward).min(SHADE_REACH), distance)
        };
        for side in partition.sides.iter().filter(|side| Some(*side) != largest) {
            let mut areas = Vec::new();
            for run in lanes_of(side).chunk_by(|lane, next| lane + 1 == *next) {
                let (first, last) = (run[0], run[run.len() - 1]);
                let from = grid.across(first) - reach(first, first.checked_sub(1));
                let to = grid.across(last) + reach(last, Some(last + 1));
                let area = grid.strip(from.midpoint(to), along.clone(), to - from).clipped(canvas.view());
                let shade = Shape::rounded(area, radius::CARD).shaded(Ink::Tone(Tone::Bad), opacity::TINT);
                let key = format!("{key}/lane-{first}");
                if partition.end.is_some() {
                    let words = canvas.translate(&Text::key("figure.words.partition"));
                    canvas.vocabulary.add_all(&words, Tone::Bad, &Target::Item(key.clone()));
                }
                canvas.add(Layer::Regions, Item::new(&key, area).with(shade));
                areas.push(area);
            }
            let members = canvas.sizing.scene.few_names(side);
            let text = match &partition.end {
                Some((_, duration)) => text!("figure.partition-lasted", members, duration),
                None => text!("figure.cut-off", members),
            };
            label(canvas, &format!("{key}/label"), Chip::from(text).tone(Tone::Bad).strong(), &areas);
        }
    }
}

/// Queues the label of shaded areas: in a corner of one, or else just outside it.
fn label(canvas: &mut Canvas<'_>, key: &str, label: Chip, areas: &[Rect]) {
    if areas.is_empty() {
        return;
    }
    let (x, y) = (label.natural_width(canvas) / 2.0 + space::M, height::TEXT / 2.0 + space::XS);
    let middle = canvas.view().centre;
    let around = |area: &Rect| {
        let (left, right, top, bottom) = (area.left() + x, area.right() - x, area.top() + y, area.bottom() - y);
        let start = left.min(area.centre.x);
        // The crosses of stopped messages are on the edge that faces the other lanes.
        let (top, bottom) = if area.centre.y > middle.y { (bottom, top) } else { (top, bottom) };
        let inside = [start, area.centre.x, right].into_iter().flat_map(move |x| [(x, top), (x, bottom)]);
        let outside = [(start, area.top() - y), (start, area.bottom() + y), (area.left() - x, top)];
        inside.chain(outside).map(|(x, y)| Point { x, y })
    };
    canvas.describe(label.describe(canvas));
    canvas.float(key, label, areas.iter().flat_map(around).collect());
}
