//! Computes where the lanes and the events of a space-time diagram are. A *position* is an event's number in the order
//! of time, and its *place* is its coordinate along the lanes.
//!
//! "Along" is the direction of time, which is downward or to the right. A *length* is measured along the lanes, and a
//! *breadth* across them.

use super::{Chip, LanePoint, SpaceTime};
use crate::Rect;
use crate::diagram::canvas::Canvas;
use crate::graphics::scale::{height, space};
use crate::graphics::{LaneGrid, as_length, floor_count};
use crate::layout::Point;
use core::ops::{Deref, Range};
use std::collections::BTreeMap;

/// The height of the line with the names of phases.
pub(super) const HEADINGS_HEIGHT: f64 = 24.0;
/// The greatest distance between two lanes.
const PITCH_MAX: f64 = 190.0;
/// The greatest width of an event.
const EVENT_WIDTH_MAX: f64 = 150.0;
/// The greatest width of a card.
pub(super) const CARD_WIDTH_MAX: f64 = 90.0;
/// Events are enlarged if each has more room than this width and height.
const ZOOM_THRESHOLD: Point = Point { x: 100.0, y: 68.0 };
/// The greatest factor by which events are enlarged.
const ZOOM_MAX: f64 = 1.4;
/// The least gap between two events or cards.
const GAP: f64 = space::S;
/// The least distance between two positions.
const STEP_MIN: f64 = 36.0;

pub(super) struct Grid {
    lanes: LaneGrid,
    /// The area of the lanes.
    pub(super) plot: Rect,
    /// The distance between two lanes.
    pub(super) pitch: f64,
    /// The distance between two positions.
    step: f64,
    /// The positions that are in view.
    pub(super) shown: Range<u64>,
    /// The greatest size of an event.
    pub(super) event_size_max: Rect,
    /// The factor by which events and their texts are enlarged.
    pub(super) zoom: f64,
    /// The boxes of the events that have been drawn.
    pub(super) boxes: BTreeMap<LanePoint, Rect>,
    /// Sample points on the arrows, which labels avoid.
    pub(super) arrows: Vec<Point>,
    /// The place of the first position in view.
    origin: f64,
    /// The place of every position if the diagram has phases, and otherwise empty.
    places: Vec<f64>,
    /// The size of a card.
    card: Rect,
}

impl Deref for Grid {
    type Target = LaneGrid;

    fn deref(&self) -> &LaneGrid {
        &self.lanes
    }
}

impl Grid {
    pub(super) fn new(diagram: &SpaceTime, canvas: &Canvas<'_>, rect: Rect) -> Self {
        let is_downward = diagram.is_downward(rect.width);
        let lane_count = as_length(diagram.lines.heads.len().max(1));
        let headings = if diagram.phases.is_empty() { 0.0 } else { HEADINGS_HEIGHT };
        let breadth_max = if is_downward { rect.width } else { rect.height - headings };
        let pitch = (breadth_max / lane_count).min(PITCH_MAX);
        let Rect { width, height, .. } = canvas.sizing.card();
        let width = width.min(CARD_WIDTH_MAX);
        let mut card = Rect::from_top_left(rect.left(), rect.top(), width, height);
        let mut event_size_max = Rect { width: EVENT_WIDTH_MAX, height: pitch - GAP, ..rect };
        let breadth = lane_count * pitch;
        let plot = if is_downward {
            card.width = width.min(pitch - GAP);
            event_size_max.width = pitch - GAP;
            Rect::from_top_left(rect.centre.x - breadth / 2.0, card.bottom() + GAP, breadth, rect.height - height - GAP)
        } else {
            let top = rect.centre.y + (headings - breadth) / 2.0;
            Rect::from_top_left(card.right() + GAP, top, rect.width - width - GAP, breadth)
        };
        let along = if is_downward { plot.top()..plot.bottom() } else { plot.left()..plot.right() };
        let first_edge = if is_downward { plot.left() } else { plot.top() };
        let mut grid = Self {
            lanes: LaneGrid::even(is_downward, along, first_edge + pitch / 2.0, pitch),
            plot,
            pitch,
            step: 0.0,
            shown: 0..0,
            event_size_max,
            boxes: BTreeMap::new(),
            arrows: Vec::new(),
            origin: 0.0,
            places: Vec::new(),
            zoom: 1.0,
            card,
        };
        if diagram.phases.is_empty() {
            grid.spread(diagram, canvas);
        } else {
            grid.spread_phases(diagram, canvas);
        }
        grid
    }

    /// Chooses the zoom and the positions that are in view, for a diagram without phases. As many positions are shown
    /// as fit without their events overlapping.
    fn spread(&mut self, diagram: &SpaceTime, canvas: &Canvas<'_>) {
        let length = self.along.end - self.along.start;
        // `cell` is the width (x) and height (y) that one event would get if all positions were in view.
        let cell = self.point(length / to_f64(diagram.last + 1), self.pitch);
        self.zoom = (cell.x / ZOOM_THRESHOLD.x).min(cell.y / ZOOM_THRESHOLD.y).clamp(1.0, ZOOM_MAX);
        // The positions must be far enough apart for the longest event. Events that are too old to be in view, even at
        // the least distance between positions, are ignored.
        let positions_max = floor_count(length / STEP_MIN) as u64;
        let oldest_position = diagram.present.saturating_sub(positions_max);
        let recent = diagram.events.iter().filter(|event| event.position() >= oldest_position);
        let longest = recent.map(|event| self.length_of(event.size(canvas, self))).fold(STEP_MIN, f64::max);
        let positions_that_fit = floor_count(length / (longest + GAP)).max(2) as u64;
        let count = positions_that_fit.min(diagram.last + 1);
        // The view scrolls just far enough to include the position after the present.
        let next_position = (diagram.present + 1).min(diagram.last);
        let first = (next_position + 1).saturating_sub(count);
        self.shown = first..first + count;
        self.step = length / to_f64(count);
        self.origin = self.along.start + self.step / 2.0;
    }

    /// Divides the lanes among the phases.
    fn spread_phases(&mut self, diagram: &SpaceTime, canvas: &Canvas<'_>) {
        self.shown = 0..diagram.last + 1;
        let length = self.along.end - self.along.start;
        let length_per_position = length / to_f64(self.shown.end);
        if self.is_downward {
            self.event_size_max.height = length_per_position - space::XL;
        } else {
            self.event_size_max.width = self.event_size_max.width.min(length_per_position);
        }
        // The first and the last position need a margin, so that their events do not stick out beyond the lanes. The
        // margin is half the length of the longest event at the position, plus a gap.
        let margin = |position: u64| {
            let events = diagram.events.iter().filter(|event| event.position() == position);
            events.map(|event| self.length_of(event.size(canvas, self))).fold(0.0, f64::max) / 2.0 + GAP
        };
        let mut place = self.along.start + margin(0);
        let total_weight: f64 = diagram.phases.iter().map(|phase| f64::from(phase.weight)).sum();
        // The phases share the length from the first place to the last place, in proportion to their weights.
        let last_place = self.along.end - margin(diagram.last) - GAP;
        let length_per_weight = (last_place - place) / total_weight.max(1.0);
        self.places.push(place);
        for phase in &diagram.phases {
            place += length_per_weight * f64::from(phase.weight);
            self.places.push(place);
        }
    }

    pub(super) fn shows(&self, (_, position): LanePoint) -> bool {
        self.shown.contains(&position)
    }

    /// Returns a position's coordinate along the lanes. For a position that is out of view, it is outside the plot.
    pub(super) fn place(&self, position: u64) -> f64 {
        let place = usize::try_from(position).ok().and_then(|index| self.places.get(index).copied());
        place.unwrap_or(self.origin + (to_f64(position) - to_f64(self.shown.start)) * self.step)
    }

    /// Returns the coordinate halfway between a position and the previous position. The result is limited to the plot.
    pub(super) fn before(&self, position: u64) -> f64 {
        self.clipped(self.place(position) - self.step / 2.0)
    }

    pub(super) fn centre(&self, (lane, position): LanePoint) -> Point {
        self.at(lane, self.place(position))
    }

    /// Returns the box of the event at a point, which is empty if there is none.
    pub(super) fn event_box(&self, at: LanePoint) -> Rect {
        self.boxes.get(&at).copied().unwrap_or(Rect::square(self.centre(at), 0.0))
    }

    /// Returns the box of the card or label at the start of a lane.
    pub(super) fn head(&self, lane: usize) -> Rect {
        let along = self.along.start - GAP - self.length_of(self.card) / 2.0;
        Rect { centre: self.at(lane, along), ..self.card }
    }

    /// Queues a label to be placed at one of `centres`. A centre is preferred if the label would cover less of the
    /// arrows there.
    pub(super) fn label(&self, canvas: &mut Canvas<'_>, key: &str, label: &Chip, mut centres: Vec<Point>) {
        let label_box = label.rect_at(canvas, Point::default(), f64::MAX);
        centres.sort_by_cached_key(|centre| {
            self.arrows.iter().filter(|point| label_box.translated(*centre).contains(**point)).count()
        });
        canvas.float(key, label.clone(), centres);
    }

    /// Queues a label beside a box, preferably on the side that faces away from the other lanes.
    pub(super) fn label_beside(&self, canvas: &mut Canvas<'_>, key: &str, label: &Chip, rect: Rect) {
        let label_height = if label.is_bare() { height::TEXT } else { height::CHIP };
        let x = rect.width / 2.0 + label.natural_width(canvas) / 2.0 + GAP;
        let y = rect.height / 2.0 + label_height / 2.0 + space::XS;
        // Both offsets point away from the middle of the plot. One pixel is subtracted so that a box in the exact
        // middle gets its label above it.
        let x = x.copysign(rect.centre.x - self.plot.centre.x);
        let y = y.copysign(rect.centre.y - self.plot.centre.y - 1.0);
        let offsets = if self.is_downward {
            [(0.0, y.abs()), (0.0, -y.abs()), (x, 0.0), (-x, 0.0), (-x, y / 2.0), (-x, -y / 2.0)]
        } else {
            [(0.0, y), (0.0, -y), (x / 2.0, y), (-x / 2.0, y), (x / 2.0, -y), (-x / 2.0, -y)]
        };
        self.label(canvas, key, label, offsets.map(|(x, y)| rect.translated(Point { x, y }).centre).into());
    }
}

fn to_f64(count: u64) -> f64 {
    f64::from(u32::try_from(count).unwrap_or(u32::MAX))
}
