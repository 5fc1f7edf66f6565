//! Node layouts in normalised coordinates: x and y range from -1 to 1, and y points down.

use crate::graphics::as_length;
use core::f64::consts::TAU;

/// A position in the cluster view.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// From -1 (left) to 1 (right).
    pub x: f64,
    /// From -1 (top) to 1 (bottom).
    pub y: f64,
}

impl Point {
    /// Interpolates linearly between this point (`fraction` 0) and `other` (`fraction` 1).
    #[must_use]
    pub fn toward(self, other: Self, fraction: f64) -> Self {
        Self { x: self.x + (other.x - self.x) * fraction, y: self.y + (other.y - self.y) * fraction }
    }

    /// Returns the point that is this far to the right and down.
    #[must_use]
    pub fn moved(self, x: f64, y: f64) -> Self {
        Self { x: self.x + x, y: self.y + y }
    }

    pub(crate) fn distance(self, other: Self) -> f64 {
        crate::length(other.x - self.x, other.y - self.y)
    }

    /// Returns whether a closed path winds around the point, however many times.
    pub fn is_inside(self, path: &[Self]) -> bool {
        // The winding number counts the edges that cross the ray to the right of the point, by their direction.
        let mut winding = 0_i32;
        for (from, to) in path.iter().zip(path.iter().cycle().skip(1)) {
            let spans_ray = (from.y > self.y) != (to.y > self.y);
            if spans_ray && from.toward(*to, (self.y - from.y) / (to.y - from.y)).x > self.x {
                winding += if from.y < to.y { 1 } else { -1 };
            }
        }
        winding != 0
    }
}

/// Returns the position of card `index` of `count` on a ring, clockwise from 12 o'clock. Two cards are placed side by
/// side, like their clients.
pub fn ring(index: usize, count: usize) -> Point {
    if count <= 1 {
        return Point::default();
    }
    if count == 2 {
        return Point { x: if index == 0 { -1.0 } else { 1.0 }, y: 0.0 };
    }
    on_circle(as_length(index) / as_length(count))
}

/// Returns the point on the unit circle at a fraction of a full turn, clockwise from 12 o'clock.
pub fn on_circle(turn: f64) -> Point {
    // Unlike `f64::sin_cos`, `libm` gives the same bits on every target.
    let (sin, cos) = libm::sincos(turn * TAU);
    Point { x: sin, y: -cos }
}

/// Returns the positions of a binary tree that is filled level by level, with each node below its parent.
pub fn tree(nodes: u16) -> Vec<Point> {
    let levels: Vec<u16> = (0..u16::BITS - nodes.leading_zeros()).map(|level| 1 << level).collect();
    rows(&levels).into_iter().take(usize::from(nodes)).collect()
}

/// Returns the positions of cards in rows of the given lengths, top to bottom and left to right.
pub fn rows(counts: &[u16]) -> Vec<Point> {
    let last = counts.len().saturating_sub(1).max(1);
    // Maps the fraction `index / total` to the range from -1 to 1.
    let coordinate = |index: usize, total: usize| as_length(index) / as_length(total) * 2.0 - 1.0;
    let row = |(number, count): (usize, &u16)| {
        let y = coordinate(number, last);
        let count = usize::from(*count);
        (0..count).map(move |index| Point { x: coordinate(2 * index + 1, 2 * count), y })
    };
    counts.iter().enumerate().flat_map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::{Point, on_circle, ring, rows, tree};
    use core::f64::consts::TAU;

    #[test]
    fn points_on_the_circle_are_accurate_to_a_hundredth_of_a_pixel() {
        for step in -200..=200 {
            let turn = f64::from(step) / 100.0;
            let Point { x, y } = on_circle(turn);
            assert!((x - (turn * TAU).sin()).abs() < 1e-6 && (y + (turn * TAU).cos()).abs() < 1e-6, "{turn}");
        }
    }

    #[test]
    fn rows_go_from_the_top_and_from_the_left() {
        let at = |x: f64, y: f64| Point { x, y };
        assert_eq!(rows(&[1, 2]), [at(0.0, -1.0), at(-0.5, 1.0), at(0.5, 1.0)]);
        assert_eq!(rows(&[1, 1, 4])[5], at(0.75, 1.0));
    }

    #[test]
    fn children_are_below_their_parent_in_an_incomplete_tree() {
        let at = |x: f64, y: f64| Point { x, y };
        assert_eq!(tree(5), [at(0.0, -1.0), at(-0.5, 0.0), at(0.5, 0.0), at(-0.75, 1.0), at(-0.25, 1.0)]);
    }

    #[test]
    fn a_ring_begins_at_12_o_clock_and_goes_clockwise() {
        let [top, right, bottom, left] = [0, 1, 2, 3].map(|index| ring(index, 4));
        assert!(top.y < -0.999 && right.x > 0.999 && bottom.y > 0.999 && left.x < -0.999);
    }
}
