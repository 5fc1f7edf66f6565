//! Draws the areas behind the events: phases, waits, and the past of a cut.
//!
//! "Along" is the direction of time, and "across" is the direction from lane to lane. A *position* is an event's number
//! in the order of time.

use super::grid::{Grid, HEADINGS_HEIGHT};
use super::{Chip, SpaceTime};
use crate::diagram::Stroke;
use crate::diagram::canvas::{Canvas, Layer};
use crate::graphics::scale::{height, line, opacity, radius, space};
use crate::graphics::{Ink, Item, Shape, Target};
use crate::layout::Point;
use crate::{Rect, Text, Tone};
use core::ops::Range;

/// The margin of an area around events.
const MARGIN: f64 = space::S;
/// A cut's line crosses each lane at a right angle, so that the line does not run into the lane's events. The line may
/// bend only at this distance from the lane.
const EVENT_CLEARANCE: f64 = 20.0;

/// A division of every lane into a past, which is shaded, and a future.
#[derive(Clone, Debug, PartialEq)]
pub struct Cut {
    /// The first position of each lane that is not in the past.
    ends: Vec<u64>,
    label: Chip,
    line: Option<Stroke>,
}

impl Cut {
    /// Creates a cut. `ends` has one position for each lane, and the cut passes just before that position. The label
    /// names the shaded past.
    pub fn before(ends: impl IntoIterator<Item = u64>, label: Chip) -> Self {
        Self { ends: ends.into_iter().collect(), label, line: None }
    }

    /// Draws the cut as a line that runs straight from lane to lane. The label then names the line.
    #[must_use]
    pub fn line(self, line: Stroke) -> Self {
        Self { line: Some(line), ..self }
    }

    pub(super) fn paint(&self, canvas: &mut Canvas<'_>, grid: &Grid) {
        let key = "lanes/cut";
        // Each lane is the middle of a strip that is `grid.pitch` wide. This returns two points, one on each edge of
        // the strip. `inset` moves both points from the edges toward the lane.
        let beside_lane = |lane: usize, along: f64, inset: f64| {
            [-1.0, 1.0].map(|side| grid.point(along, grid.across(lane) + side * (grid.pitch / 2.0 - inset)))
        };
        // A *crossing* is a lane's index, and the coordinate at which the cut crosses that lane.
        let crossings = || self.ends.iter().map(|end| grid.before(*end)).enumerate();
        let is_in_view = |(_, along): &(usize, f64)| *along > grid.along.start + MARGIN;
        // A lane is normally shaded only if its crossing is in view. In a scrolled diagram, that could break the cut's
        // line into pieces. There, all lanes are shaded as soon as one crossing is in view.
        let has_scrolled = grid.shown.start > 0;
        let shades_all_lanes = self.line.is_some() && has_scrolled && crossings().any(|crossing| is_in_view(&crossing));
        let shaded = || crossings().filter(|crossing| shades_all_lanes || is_in_view(crossing));
        let Some((first_lane, first_along)) = shaded().next() else { return };
        let Some((last_lane, last_along)) = shaded().next_back() else { return };
        // A line slants from one lane to the next, so its corners are near the lanes. Without a line, the edge of the
        // shading is a staircase, whose corners are midway between the lanes.
        let corner_inset = if self.line.is_some() { (grid.pitch / 2.0 - EVENT_CLEARANCE).max(0.0) } else { 0.0 };
        let [edge_start, _] = beside_lane(first_lane, first_along, 0.0);
        let [_, edge_end] = beside_lane(last_lane, last_along, 0.0);
        let mut edge = vec![edge_start];
        for (lane, along) in crossings().take(last_lane + 1).skip(first_lane) {
            edge.extend(beside_lane(lane, along, corner_inset));
        }
        edge.push(edge_end);
        // Consecutive points within half a pixel of each other are merged.
        edge.dedup_by(|one, other| Rect::square(*one, 0.5).contains(*other));
        // The shaded past reaches from the cut's edge back to the start of the lanes.
        let [first_corner, _] = beside_lane(first_lane, grid.along.start, 0.0);
        let [_, last_corner] = beside_lane(last_lane, grid.along.start, 0.0);
        let outline = [&[first_corner], &edge[..], &[last_corner]].concat();
        let mut item = Item::around(key, &outline);
        item.shapes.push(shade(Shape::rounded_polyline(&outline, radius::AREA), self.label.tone));
        if let Some(line) = self.line {
            canvas.routing.obstacles.add(&edge);
            item.shapes.push(line.apply(Shape::rounded_polyline(&edge, radius::AREA)));
        }
        canvas.add(Layer::Regions, item);
        canvas.vocabulary.add(&canvas.translate(&self.label.text), self.label.tone, Target::Item(key.to_owned()));

        let label_box = self.label.rect_at(canvas, Point::default(), f64::MAX).expanded(MARGIN);
        let half_label_length = grid.length_of(label_box) / 2.0;
        let label_breadth = if grid.is_downward { label_box.width } else { label_box.height };
        let inset = label_breadth / 2.0;
        let mut centres = Vec::new();
        for (lane, along) in shaded() {
            // If the cut has a line, the label goes just after or just before the line. Otherwise the label goes at the
            // start or the end of the shaded past.
            let first_place = if self.line.is_some() { along } else { grid.along.start } + half_label_length;
            let places = [first_place, along - half_label_length];
            centres.extend(places.into_iter().flat_map(|along| beside_lane(lane, along, inset)));
        }
        // As a last resort, the label goes on a lane, just after the cut.
        centres.extend(shaded().map(|(lane, along)| grid.point(along + half_label_length - MARGIN, grid.across(lane))));
        grid.label(canvas, "lanes/cut/label", &self.label, centres);
    }
}

/// See [`SpaceTime::wait`].
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Wait {
    pub(super) lane: usize,
    pub(super) during: Range<u64>,
    pub(super) label: Chip,
}

impl Wait {
    pub(super) fn paint(&self, canvas: &mut Canvas<'_>, grid: &Grid) {
        let shown = self.during.start.max(grid.shown.start)..self.during.end.min(grid.shown.end);
        let Some(events) = shown.map(|position| grid.event_box((self.lane, position))).reduce(Rect::union) else {
            return;
        };
        // A wait that began out of view reaches back to the start of its lane.
        let start = Rect::square(grid.at(self.lane, grid.along.start), 0.0);
        let events = if self.during.start < grid.shown.start { events.union(start) } else { events };
        let rect = events.expanded(MARGIN);
        let key = format!("lanes/wait/{}/{}", self.lane, self.during.start);
        let shade = Shape::rounded(rect, radius::AREA).shaded(Ink::Tone(self.label.tone), 2.0 * opacity::SHADE);
        canvas.add(Layer::Regions, Item::new(&key, rect).with(shade));
        canvas.reserved.content.push(rect);
        grid.label_beside(canvas, &format!("{key}/label"), &self.label, rect);
    }
}

/// See [`SpaceTime::phase`].
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Phase {
    pub(super) name: Text,
    pub(super) weight: u8,
}

impl SpaceTime {
    /// Draws each phase as a band, from just after the events at its start to just after the events at its end.
    pub(super) fn paint_phases(&self, canvas: &mut Canvas<'_>, grid: &Grid) {
        // Returns the coordinate just after the longest event at a position.
        let after_events = |position: u64| {
            let lengths = (0..self.lines.heads.len()).map(|lane| grid.length_of(grid.event_box((lane, position))));
            grid.place(position) + lengths.fold(0.0, f64::max) / 2.0 + MARGIN
        };
        // A band spans all lanes, from `first_edge` to `last_edge`. If the lanes run to the right, the band also covers
        // the headings above them.
        let first_edge = grid.across(0) - grid.pitch / 2.0 - if grid.is_downward { 0.0 } else { HEADINGS_HEIGHT };
        let lane_after_last = self.lines.heads.len();
        let last_edge = grid.across(lane_after_last) - grid.pitch / 2.0;
        // Phase 0 lasts from position 0 to position 1, and so on.
        for (position, Phase { name, .. }) in (0..).zip(&self.phases) {
            let key = format!("lanes/phase/{position}");
            canvas.vocabulary.add(&canvas.translate(name), Tone::Neutral, Target::Item(key.clone()));
            let boundary = [first_edge, last_edge].map(|across| grid.point(after_events(position), across));
            let band = Rect::around_points(&[boundary[0], grid.point(after_events(position + 1), last_edge)]);
            let mut item = Item::new(&key, band);
            let mut label = Chip::from(name.clone()).strong();
            item.shapes.push(Shape::line(&boundary, Ink::Line, line::THIN).dashed());
            if position == self.present {
                item.shapes.push(shade(Shape::rounded(band, 0.0), Tone::Muted));
            } else {
                label = label.tone(Tone::Muted);
            }
            canvas.add(Layer::Regions, item);
            let centre = if grid.is_downward {
                Point { x: first_edge + label.natural_width(canvas) / 2.0 + MARGIN, ..band.centre }
            } else {
                Point { y: first_edge + HEADINGS_HEIGHT / 2.0, ..band.centre }
            };
            // If the label's usual place is taken, it moves up or down.
            let lower_edge = if grid.is_downward { band.bottom() } else { first_edge + HEADINGS_HEIGHT + height::LINE };
            let lower = Point { y: lower_edge - HEADINGS_HEIGHT / 2.0, ..centre };
            let higher = Point { y: band.top() + MARGIN, ..centre };
            grid.label(canvas, &format!("{key}/label"), &label, vec![centre, higher, lower]);
        }
    }
}

fn shade(shape: Shape, tone: Tone) -> Shape {
    shape.shaded(Ink::Tone(tone), opacity::SHADE)
}
