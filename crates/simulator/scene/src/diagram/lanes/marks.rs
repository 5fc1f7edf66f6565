//! Draws a timeline's *marks*, which belong to one instant on one lane: events, deadlines, writes to disk and the
//! present state.

use super::geometry::Geometry;
use super::{LanePoint, Lanes};
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::{Chip, Stroke};
use crate::graphics::scale::{line, space, symbol};
use crate::graphics::{Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Text, Tone};
use core::ops::RangeInclusive;

/// The distance between a label and what it names.
const GAP: f64 = space::M;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Mark {
    pub(super) at: LanePoint,
    pub(super) label: Option<Chip>,
    kind: Kind,
}

#[derive(Clone, Debug, PartialEq)]
enum Kind {
    Event(Tone),
    /// A second label of an event.
    Remark,
    Deadline {
        last_lane: usize,
        tone: Tone,
    },
    /// A label at an end of a bar.
    BarEnd,
    /// A write to disk, with its tooltip.
    Record(Text),
    /// A label that shows part of the present state.
    State,
}

impl Lanes {
    /// Adds an event. If labels compete for room, those of later events are shown.
    pub fn event(&mut self, at: LanePoint, tone: Tone, label: Option<Chip>) {
        self.marks.push(Mark { at, label, kind: Kind::Event(tone) });
    }

    /// Adds a second label to an event, opposite the first label. The second label is left out if there is no room.
    pub fn remark(&mut self, at: LanePoint, label: Chip) {
        // The list is painted in reverse. The remark goes to the front of the list, so it is painted after all other
        // labels and gets only the room that they leave.
        self.marks.insert(0, Mark { at, label: Some(label), kind: Kind::Remark });
    }

    /// Adds a dashed line across some lanes, with `label` above it. The line has the label's tone.
    pub fn deadline(&mut self, lanes: RangeInclusive<usize>, time: u64, label: Chip) {
        let kind = Kind::Deadline { last_lane: *lanes.end(), tone: label.tone };
        self.marks.push(Mark { at: (*lanes.start(), time), label: Some(label), kind });
    }

    /// Labels an end of a [bar](Self::bar), if there is room.
    pub fn label_bar(&mut self, at: LanePoint, label: Chip) {
        self.marks.push(Mark { at, label: Some(label), kind: Kind::BarEnd });
    }

    /// Marks a write to disk with the symbol of a disk. `title` is the symbol's tooltip.
    pub fn record(&mut self, at: LanePoint, title: Text) {
        self.marks.push(Mark { at, label: None, kind: Kind::Record(title) });
    }

    /// Shows a part of the present state on a lane, just after `at`, if there is room.
    pub fn state(&mut self, at: LanePoint, chip: Chip) {
        self.marks.push(Mark { at, label: Some(chip), kind: Kind::State });
    }

    pub(super) fn paint_marks(&self, canvas: &mut Canvas<'_>, geometry: &Geometry) {
        // Later marks are painted first, so that their labels get the first choice of room.
        for mark in self.marks.iter().rev().filter(|mark| mark.is_shown(geometry)) {
            let key = format!("{}/{}", self.key, mark.key());
            mark.paint(canvas, geometry, &key);
            if let Some(label) = &mark.label {
                let centres = self.label_centres(geometry, mark, label.natural_width(canvas));
                canvas.float(&format!("{key}/label"), label.clone(), centres);
            }
        }
    }

    /// Returns the possible centres of a mark's label, the best first. `width` is the label's width.
    fn label_centres(&self, geometry: &Geometry, mark: &Mark, width: f64) -> Vec<Point> {
        let at = geometry.at(mark.at);
        // The distance from the mark to the centre of a label beside the mark.
        let x_offset = width / 2.0 + GAP;
        // The distance from the mark to the centre of a label above or below the mark.
        let y_offset = geometry.label_offset();
        let leftmost = geometry.plot.left() + width / 2.0;
        let moved = |x: f64, y: f64| Point { x: (at.x + x).max(leftmost), y: at.y + y };
        // Returns three places at one height: centred on the mark, to its left, and to its right.
        let row_at = |y: f64| [0.0, -x_offset, x_offset].map(|x| moved(x, y));
        let (lane, _) = mark.at;
        match mark.kind {
            Kind::Deadline { .. } => {
                let is_just_after = |other: &Mark| {
                    let (other_lane, other_time) = other.at;
                    let distance = geometry.x(other_time) - at.x;
                    // A deadline that is less than a pixel away does not count, which excludes `mark` itself.
                    let is_within_label_width = (1.0..width).contains(&distance);
                    matches!(other.kind, Kind::Deadline { .. }) && other_lane == lane && is_within_label_width
                };
                let mut centres = Vec::new();
                // If another deadline follows closely, this label moves left until it ends just after its own line.
                // Both labels then fit.
                if self.marks.iter().any(is_just_after) {
                    // At `-x_offset`, the label would end one `GAP` before the line. Here it ends one `GAP` after it.
                    let shift = 2.0 * GAP - x_offset;
                    centres.push(moved(shift, -y_offset));
                }
                centres.extend(row_at(-y_offset));
                centres
            }
            // A bar is one `thickness` below its lane. The label goes below the bar, or else level with it.
            Kind::BarEnd => [row_at(geometry.thickness + y_offset), row_at(geometry.thickness)].concat(),
            Kind::State => {
                let to_present = self.present.map_or(0.0, |now| geometry.x(now) - at.x);
                // A vertical line marks the present. If the axis counts rounds and the label would cross that line, the
                // label moves to the right of the line.
                let crosses_present = self.has_rounds && (0.0..width).contains(&to_present);
                let preferred_shift = if crosses_present { x_offset + to_present } else { x_offset };
                let shift_to_right_edge = geometry.plot.right() - width / 2.0 - at.x;
                let shift = preferred_shift.min(shift_to_right_edge);
                [0.0, -y_offset, y_offset].map(|y| moved(shift, y)).to_vec()
            }
            Kind::Event(_) | Kind::Remark | Kind::Record(_) => {
                // If a message arrives from above, the label prefers to be below the lane, out of the arrow's way.
                // `from` and `to` are (lane, time) pairs, and lanes are numbered from the top. So `from < to` holds for
                // an arrow that points down, and also for an arrow that runs forward along one lane.
                let is_from_above = self.messages.iter().any(|trail| trail.to == mark.at && trail.from < trail.to);
                let preferred_y = if is_from_above { y_offset } else { -y_offset };
                let centres =
                    [moved(-x_offset, 0.0)].into_iter().chain(row_at(preferred_y)).chain(row_at(-preferred_y));
                centres.map(|centre| self.in_the_past(geometry, centre, width)).collect()
            }
        }
    }

    /// Moves a label's centre sideways, so that the label ends before the present. The label never moves past the left
    /// edge of the plot.
    pub(super) fn in_the_past(&self, geometry: &Geometry, centre: Point, width: f64) -> Point {
        let end = self.present.map_or(f64::INFINITY, |now| geometry.x(now) - space::XXS);
        Point { x: centre.x.min(end - width / 2.0).max(geometry.plot.left() + width / 2.0), ..centre }
    }
}

impl Mark {
    /// Returns whether the mark's time is in view. The present state is always shown.
    pub(super) fn is_shown(&self, geometry: &Geometry) -> bool {
        let (_, time) = self.at;
        self.kind == Kind::State || geometry.shows(time)
    }

    fn key(&self) -> String {
        let (lane, time) = self.at;
        match self.kind {
            Kind::Event(_) => format!("event/{lane}/{time}"),
            Kind::Remark => format!("remark/{lane}/{time}"),
            Kind::Deadline { last_lane, .. } => format!("deadline/{last_lane}"),
            Kind::BarEnd => format!("bar-end/{lane}"),
            Kind::Record(_) => format!("record/{lane}-{time}"),
            Kind::State => format!("state/{lane}"),
        }
    }

    fn paint(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, key: &str) {
        let at = geometry.at(self.at);
        let mut item = Item::new(key, Rect::square(at, symbol::DOT));
        match &self.kind {
            Kind::Event(tone) => {
                item.shapes
                    .push(Shape::circle(at, symbol::DOT).filled(Ink::Tone(*tone)).stroked(Ink::Paper, line::THIN));
                item.title = self.label.as_ref().map(|label| label.describe(canvas));
            }
            Kind::Record(title) => {
                item.shapes.extend(disk(at));
                item.title = Some(canvas.translate(title));
            }
            Kind::Deadline { last_lane, tone } => {
                // The line starts above the first lane, and ends below the bars under the last lane. Those bars reach
                // about 1.5 times `thickness` below the lane.
                let top = at.y - geometry.thickness / 2.0 - space::XS;
                let bottom = geometry.grid.across(*last_lane) + 1.5 * geometry.thickness + GAP;
                let line = [top, bottom].map(|y| Point { y: y.min(geometry.plot.bottom()), ..at });
                item.bounds = Rect::around_points(&line);
                canvas.routing.obstacles.add(&line);
                item.shapes.push(Stroke::thick(*tone).dashed().apply(Shape::polyline(&line)));
                canvas.add(Layer::Lines, item);
                return;
            }
            Kind::Remark | Kind::BarEnd | Kind::State => return,
        }
        canvas.add(Layer::Labels, item);
    }
}

/// Draws a cylinder.
fn disk(centre: Point) -> [Shape; 3] {
    let body = Rect::square(centre, symbol::CROSS);
    let cap_at = |y| Shape::ellipse(Rect { centre: Point { y, ..centre }, height: symbol::CROSS, ..body });
    let [bottom, top] = [cap_at(body.bottom()).filled(Ink::Soft), cap_at(body.top()).filled(Ink::Card)];
    [bottom, Shape::rounded(body, 0.0).filled(Ink::Soft), top].map(|part| part.stroked(Ink::Soft, line::THIN))
}
