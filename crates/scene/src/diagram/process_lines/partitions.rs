//! Draws each partition along the time axis, from its start to its healing.

use super::ProcessLines;
use crate::diagram::Chip;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::routing::Division;
use crate::graphics::scale::{height, line, opacity, space};
use crate::graphics::{Ink, Item, LaneGrid, Shape, Target};
use crate::{Arg, Rect, Text, Tone, separates};
use consistory_kernel::ProcessId;
use core::ops::Range;

/// A partition during a part of a time axis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LanePartition {
    sides: Vec<Vec<ProcessId>>,
    start: u64,
    /// The position of its end, and how long it lasted.
    end: Option<(u64, Text)>,
}

impl LanePartition {
    /// Creates a partition that starts at a position and has not ended. Every node is on one of its [sides](crate::Scene::sides).
    pub fn new(sides: Vec<Vec<ProcessId>>, start: u64) -> Self {
        Self { sides, start, end: None }
    }

    /// Ends it at a position. `duration` says how long it lasted.
    #[must_use]
    pub fn until(self, end: u64, duration: Text) -> Self {
        Self { end: Some((end, duration)), ..self }
    }
}

/// The band of a partition between two lanes, in the units of its drawing.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct DrawnPartition {
    /// The sides of the partition.
    pub sides: Vec<Vec<ProcessId>>,
    /// Its line, as a box without thickness.
    pub line: Rect,
    /// Whether it has not ended.
    pub is_current: bool,
    pub(super) along: Range<f64>,
    pub(super) across: f64,
}

impl ProcessLines {
    /// Draws the partitions. `place` maps a position to the axis. A current partition that has not been added starts at
    /// `present`, since it did not separate anything that is drawn before.
    pub(in crate::diagram) fn paint_partitions(
        &self,
        canvas: &mut Canvas<'_>,
        grid: &LaneGrid,
        place: &dyn Fn(u64) -> f64,
        present: u64,
    ) {
        let scene = canvas.sizing.scene;
        let is_missing = !scene.groups.is_empty() && self.partitions.iter().all(|partition| partition.end.is_some());
        let missing = is_missing.then(|| LanePartition::new(scene.sides(), present));
        for (index, partition) in self.partitions.iter().chain(&missing).enumerate() {
            let start = grid.clipped(place(partition.start));
            let along = match &partition.end {
                Some((end, _)) if place(*end) <= grid.along.start => continue,
                Some((end, _)) => start..grid.clipped(place(*end).max(start + space::S)),
                None => start.min(grid.along.end - space::XL)..grid.along.end,
            };
            for (lane, across) in self.borders(grid, &partition.sides) {
                let drawn = DrawnPartition {
                    sides: partition.sides.clone(),
                    line: grid.strip(across, along.clone(), 0.0),
                    is_current: partition.end.is_none(),
                    along: along.clone(),
                    across,
                };
                let thickness = ((grid.across(lane) - across) / 2.0).min(height::CHIP);
                drawn.paint(canvas, grid, &format!("partition/{index}/{lane}"), thickness, partition);
                canvas.routing.past.partitions.push(drawn);
            }
        }
        if !scene.groups.is_empty() {
            let current = canvas.routing.past.partitions.iter().filter(|drawn| drawn.is_current);
            let lines = current.map(|drawn| drawn.line).collect();
            canvas.reserved.division = Some(Division { lines, ..Division::new(scene, Vec::new(), 0) });
        }
    }

    /// Returns each lane that is on another side than the previous lane with a side, and the place of the line before it.
    pub(in crate::diagram) fn borders(&self, grid: &LaneGrid, sides: &[Vec<ProcessId>]) -> Vec<(usize, f64)> {
        let members: Vec<_> = self.cards().filter(|(_, id)| sides.iter().any(|side| side.contains(id))).collect();
        let separated = members.windows(2).filter(|pair| separates(sides, pair[0].1, pair[1].1));
        separated.map(|pair| pair[1].0).map(|lane| (lane, grid.across(lane - 1).midpoint(grid.across(lane)))).collect()
    }
}

impl DrawnPartition {
    /// Draws the band with a bar at its start. One that has ended also has its line, a bar at its end and a label. The figure
    /// draws the line of the current partition, with the button that heals it.
    fn paint(&self, canvas: &mut Canvas<'_>, grid: &LaneGrid, key: &str, thickness: f64, partition: &LanePartition) {
        let red = Ink::Tone(Tone::Bad);
        let band = grid.strip(self.across, self.along.clone(), thickness);
        let bar = |along: f64| [-0.5, 0.5].map(|side| grid.point(along, self.across + side * (thickness + space::S)));
        let has_start = self.along.start > grid.along.start;
        let bars = [has_start.then(|| bar(self.along.start)), (!self.is_current).then(|| bar(self.along.end))];
        let mut item = Item::new(key, band).with(Shape::rounded(band, 0.0).shaded(red, opacity::SHADE));
        item.shapes.push(Shape::segments(bars.into_iter().flatten()).stroked(red, line::THICK));
        if let Some((_, duration)) = &partition.end {
            let ends = [self.along.start, self.along.end].map(|along| grid.point(along, self.across));
            item.shapes.push(Shape::line(&ends, red, line::THICK).dashed());
            let text = Text::key("figure.partition-lasted").with("duration", Arg::Text(Box::new(duration.clone())));
            let label = Chip::from(text).tone(Tone::Bad);
            let size = label.rect_at(canvas, band.centre, f64::MAX);
            let beside = thickness.midpoint(if grid.is_downward { size.width } else { height::TEXT }) + space::XXS;
            let behind = grid.length_of(band).midpoint(grid.length_of(size)) + space::S;
            let offsets = [(0.0, -beside), (0.0, beside), (behind, 0.0), (-behind, 0.0)];
            let centres = offsets.map(|(along, across)| band.translated(grid.point(along, across)).centre);
            let words = canvas.translate(&Text::key("figure.words.partition"));
            canvas.vocabulary.add_all(&words, Tone::Bad, &Target::Item(key.to_owned()));
            canvas.describe(label.describe(canvas));
            canvas.float(&format!("{key}/label"), label, centres.into(), false);
        }
        canvas.add(Layer::Regions, item);
    }
}
