//! Draws the time axis: its ticks, its named periods and the present.
//!
//! The axis of a *timeline* shows time. An axis of *rounds* shows a protocol's rounds instead.

use super::geometry::Geometry;
use super::{AXIS_HEIGHT, Lanes};
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::{Bracket, Chip};
use crate::graphics::scale::{line, space};
use crate::graphics::{Align, Font, Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Text};
use core::ops::Range;

/// The space on each side of a tick's label, which keeps it from being read together with its neighbour.
const TICK_MARGIN: f64 = space::XXL + space::XXS;

impl Lanes {
    /// Labels a position on a timeline's axis, if there is room.
    pub fn tick(&mut self, position: u64, label: Text) {
        self.ticks.push((position, label));
    }

    /// Names a part of the axis, such as a phase or a wait. Consecutive parts with the same name are merged.
    pub fn period(&mut self, during: Range<u64>, name: Chip) {
        match self.periods.last_mut() {
            Some((previous, previous_name)) if *previous_name == name => previous.end = during.end,
            _ => self.periods.push((during, name)),
        }
    }

    /// Sets the present time, and marks it with a vertical line that is labelled `name`. The labels of events and
    /// messages then stay to the left of `now`, so that they do not look like future events.
    pub fn follow(&mut self, now: u64, name: Text) {
        self.present = Some(now);
        self.present_name = Some(name);
    }

    pub(super) fn paint_axis(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, rect: Rect) {
        self.paint_present(canvas, geometry, rect);
        // Returns a point near the axis. `below_axis` is negative for a point above the axis.
        let point = |x, below_axis| Point { x, y: geometry.plot.bottom() + below_axis };
        for (position, label) in self.ticks.iter().filter(|(position, _)| geometry.shows(*position)) {
            let text = canvas.translate(label);
            let width = Font::REGULAR.width(&text);
            let x = geometry.x(*position);
            let room = Rect { centre: point(x, AXIS_HEIGHT / 2.0), width: width + 2.0 * TICK_MARGIN, height: 0.0 };
            if canvas.is_free(room) {
                let mut item = Item::new(&format!("{}/tick/{position}", self.key), room);
                item.shapes.push(Shape::line(&[point(x, -space::S), point(x, 0.0)], Ink::LineStrong, line::THIN));
                item.write_centred(text, room.centre, Font::REGULAR, Ink::Faint);
                canvas.add(Layer::Frames, item);
            }
        }
        for (index, (during, name)) in self.periods.iter().enumerate() {
            let start = geometry.x(during.start);
            // The last period may not have ended yet, so it is widened to fit its name.
            let is_last = index + 1 == self.periods.len();
            let width_min = if is_last { name.short_width(canvas) + space::XS } else { 0.0 };
            let end = geometry.x(during.end).max(start + width_min).min(geometry.plot.right());
            let room = Rect::around_points(&[point(start, 1.0), point(end, AXIS_HEIGHT)]);
            if name.short_width(canvas) + space::XXS <= room.width {
                let mut item = Item::new(&format!("period/{index}/bracket"), room);
                let bracket = Bracket::new([], name.text.clone(), name.tone);
                let bracket_ends = [room.left() + space::XXS, room.right() - space::XXS];
                // A bracket is normally drawn at the distance `depth` from what it encloses. This bracket must lie on
                // the axis, so every point is moved up by `depth`.
                let depth = space::L;
                let onto_axis = |x: f64, y: f64| point(x, y - depth);
                item.shapes = bracket.lines(&[bracket_ends], depth, &onto_axis);
                canvas.add(Layer::Lines, item);
                name.paint_from(canvas, &format!("period/{index}"), room, Align::Middle, Point::default());
            }
        }
    }

    fn paint_present(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, rect: Rect) {
        let (Some(now), Some(name)) = (self.present, &self.present_name) else { return };
        if !geometry.shows(now) {
            return;
        }
        let top = Point { x: geometry.x(now), y: geometry.plot.top() - geometry.thickness / 2.0 - space::XS };
        let ends = [top, Point { y: geometry.plot.bottom(), ..top }];
        let mut item = Item::around(&format!("{}/present", self.key), &ends);
        item.shapes.push(Shape::line(&ends, Ink::LineStrong, line::THIN));
        // An axis of rounds is filled with the names of periods, so the name of the present goes above the lanes.
        let y = if self.has_rounds { top.y - AXIS_HEIGHT / 2.0 } else { geometry.plot.bottom() + AXIS_HEIGHT / 2.0 };
        let has_room_for_name = y - AXIS_HEIGHT / 2.0 >= rect.top();
        if has_room_for_name {
            let name = canvas.translate(name);
            let x = top.x.min(rect.right() - Font::BOLD.width(&name) / 2.0);
            item.write_centred(name, Point { x, y }, Font::BOLD, Ink::Text);
        }
        canvas.add(Layer::Lines, item);
    }
}
