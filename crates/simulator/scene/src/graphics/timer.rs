//! [`TimerMark`]: where the remaining time of a timer is drawn.

use super::{Ink, Shape};
use crate::layout::{Point, on_circle};
use crate::{Rect, Tone};

/// A mark is an arc if the ratio of its width to its height is below this, and otherwise a bar.
const ARC_ASPECT_MAX: f64 = 1.5;
/// The width of an arc's line, relative to its diameter.
const ARC_THICKNESS_PER_DIAMETER: f64 = 0.09;
/// The least width of an arc's line.
const ARC_THICKNESS_MIN: f64 = 2.4;

/// An arc or a bar that empties as a timer runs out. The faint track behind it does not change, and is drawn with the
/// rest of the card's [`Face`](crate::figure::Face).
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimerMark {
    /// The square around the arc, or the full bar, in CSS pixels.
    pub rect: Rect,
    /// The colour of the remaining time.
    pub tone: Tone,
}

impl TimerMark {
    /// Returns whether it is an arc, which runs clockwise from 12 o'clock. A bar runs from its left end.
    pub fn is_arc(self) -> bool {
        self.rect.width < ARC_ASPECT_MAX * self.rect.height
    }

    /// Returns the width of its line.
    pub fn thickness(self) -> f64 {
        if self.is_arc() {
            (ARC_THICKNESS_PER_DIAMETER * self.rect.width).max(ARC_THICKNESS_MIN)
        } else {
            self.rect.height
        }
    }

    /// Returns the length of its line when the timer has just been set.
    pub fn length(self) -> f64 {
        if self.is_arc() { core::f64::consts::PI * self.rect.width } else { self.rect.width }
    }

    /// Returns the line for the fraction of the time that remains.
    pub fn shape(self, remaining: f64) -> Shape {
        let rect = self.rect;
        let line = if self.is_arc() {
            // The directions of the arc's start, middle and end. The end stops just short, because SVG does not draw an
            // arc that ends where it starts.
            let directions = [0.0, 0.5, 0.999].map(|fraction| on_circle(fraction * remaining));
            Shape::arc(directions.map(|direction| rect.on_ring(direction, 1.0)), rect.width / 2.0)
        } else {
            let at = |fraction: f64| Point { x: rect.left() + fraction * rect.width, ..rect.centre };
            Shape::polyline(&[at(0.0), at(remaining)])
        };
        line.stroked(Ink::Tone(self.tone), self.thickness())
    }

    /// Returns the faint line of the whole duration, relative to `origin`.
    pub(crate) fn track(self, origin: Point) -> Shape {
        let rect = self.rect.translated(Point { x: -origin.x, y: -origin.y });
        Self { rect, ..self }.shape(1.0).stroked(Ink::Line, self.thickness())
    }

    /// Creates an arc in a square, or a bar in any wider box.
    pub fn new(rect: Rect, tone: Tone) -> Self {
        Self { rect, tone }
    }
}
