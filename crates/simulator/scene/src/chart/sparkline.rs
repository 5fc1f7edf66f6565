//! [`Sparkline`]: values over time, without axes.

use super::Plane;
use crate::Rect;
use crate::graphics::Shape;
use crate::layout::Point;
use crate::to_f64;
use consistory_kernel::Time;

/// A small chart without axes. It produces the path data for an SVG element, which a page stretches to any size. Times
/// and values outside the chart are clamped to its edges.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sparkline {
    plane: Plane,
}

impl Sparkline {
    /// The element's `viewBox`.
    pub const VIEW_BOX: &str = "0 0 10000 100";

    /// Creates a chart of the times from 0 to `time_max` and the values from 0 to `value_max`.
    pub fn new(time_max: Time, value_max: f64) -> Self {
        // The same rectangle as `VIEW_BOX`.
        let view_box = Rect::from_top_left(0.0, 0.0, 10_000.0, 100.0);
        Self { plane: Plane::from_origin(view_box, (to_f64(time_max), value_max)) }
    }

    /// Returns the path that joins the samples by straight lines.
    pub fn line(&self, samples: impl IntoIterator<Item = (Time, impl Into<f64>)>) -> String {
        Shape::polyline(&self.points(samples)).path
    }

    /// Returns the path on which each value holds until the next sample.
    pub fn steps(&self, samples: impl IntoIterator<Item = (Time, impl Into<f64>)>) -> String {
        Shape::steps(&self.points(samples)).path
    }

    fn points(&self, samples: impl IntoIterator<Item = (Time, impl Into<f64>)>) -> Vec<Point> {
        samples.into_iter().map(|(time, value)| self.plane.at((to_f64(time), value.into()))).collect()
    }
}
