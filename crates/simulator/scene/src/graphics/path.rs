//! [`Path`]: the line along which a message travels, which is a curve or a detour with corners.

use super::Shape;
use super::scale::{TOLERANCE, radius};
use crate::layout::Point;
use crate::{Rect, Route};

/// The line of a message. A position on the line is given as a fraction of the way, from 0 at the start to 1 at the
/// end.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Path {
    Curve(Route),
    /// Straight lines through these points. A detour with fewer corners repeats a point.
    Detour([Point; 5]),
}

impl Path {
    /// Returns the point at a fraction of the way.
    pub(crate) fn at(&self, fraction: f64) -> Point {
        match self {
            Self::Curve(route) => route.at(fraction),
            Self::Detour(points) => {
                let mut remaining = fraction * self.length();
                for pair in points.windows(2) {
                    let segment_length = length_of_segment(pair);
                    if remaining < segment_length {
                        return pair[0].toward(pair[1], remaining / segment_length.max(f64::EPSILON));
                    }
                    remaining -= segment_length;
                }
                points[points.len() - 1]
            }
        }
    }

    pub(crate) fn length(&self) -> f64 {
        match self {
            Self::Curve(route) => route.length(),
            Self::Detour(points) => points.windows(2).map(length_of_segment).sum(),
        }
    }

    /// Returns the position that is about `distance` before the end, as a fraction. The distance should be short.
    pub(crate) fn fraction_before_end(&self, distance: f64) -> f64 {
        match self {
            Self::Curve(route) => route.fraction_before_end(distance),
            Self::Detour(_) => 1.0 - distance / self.length(),
        }
    }

    /// Returns a box that contains the path.
    pub(crate) fn bounds(&self) -> Rect {
        match self {
            Self::Curve(route) => Rect::around_points(&route.piece(0.0, 1.0)),
            Self::Detour(points) => Rect::around_points(points),
        }
    }

    /// Returns the path as a curve. A detour is approximated by a curve with the same ends.
    pub(crate) fn route(&self) -> Route {
        match *self {
            Self::Curve(route) => route,
            Self::Detour([start, first, second, _, end]) => Route::along([start, first, second, end]),
        }
    }

    /// Returns the piece of the path between the fractions `from` and `to`. The caller gives the shape a stroke.
    pub(crate) fn shape(&self, from: f64, to: f64) -> Shape {
        let points = match self {
            Self::Curve(route) => return Shape::curve(route.piece(from, to)),
            Self::Detour(points) => points,
        };
        let mut corners = vec![self.at(from)];
        let mut fraction = 0.0;
        for pair in points.windows(2) {
            fraction += length_of_segment(pair) / self.length();
            if from < fraction && fraction < to {
                corners.push(pair[1]);
            }
        }
        corners.push(self.at(to));
        corners.dedup_by(|one, other| one.distance(*other) < TOLERANCE);
        Shape::rounded_polyline(&corners, radius::AREA)
    }
}

fn length_of_segment(pair: &[Point]) -> f64 {
    pair[0].distance(pair[1])
}
