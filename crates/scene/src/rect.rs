//! [`Rect`]: the bounding box of a card, on the page and in SVG exports.

use crate::layout::Point;

/// An axis-aligned rectangle, defined by its centre and size.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// The centre.
    pub centre: Point,
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
}

impl Rect {
    /// Creates a rectangle from its top left corner and its size.
    pub fn from_top_left(left: f64, top: f64, width: f64, height: f64) -> Self {
        Self { centre: Point { x: left + width / 2.0, y: top + height / 2.0 }, width, height }
    }

    /// Returns the top left corner.
    pub fn corner(self) -> Point {
        Point { x: self.left(), y: self.top() }
    }

    /// Maps a point of the unit circle onto the inscribed ellipse, with its distance from the centre multiplied by
    /// `scale`.
    pub fn on_ring(self, point: Point, scale: f64) -> Point {
        let Self { centre, width, height } = self;
        Point { x: centre.x + point.x * scale * width / 2.0, y: centre.y + point.y * scale * height / 2.0 }
    }

    /// Returns the x coordinate of the left edge.
    pub fn left(self) -> f64 {
        self.centre.x - self.width / 2.0
    }

    /// Returns the y coordinate of the top edge.
    pub fn top(self) -> f64 {
        self.centre.y - self.height / 2.0
    }

    /// Returns the distance to `point`; 0 if it is inside.
    pub fn distance(self, point: Point) -> f64 {
        let x = ((point.x - self.centre.x).abs() - self.width / 2.0).max(0.0);
        let y = ((point.y - self.centre.y).abs() - self.height / 2.0).max(0.0);
        length(x, y)
    }

    /// Returns whether `point` is inside or on the edge.
    pub fn contains(self, point: Point) -> bool {
        self.distance(point) <= 0.0
    }

    /// Returns this rectangle expanded by `margin` on every side.
    #[must_use]
    pub fn expanded(self, margin: f64) -> Self {
        Self { width: self.width + 2.0 * margin, height: self.height + 2.0 * margin, ..self }
    }

    /// Returns this rectangle translated by `by`.
    #[must_use]
    pub fn translated(self, by: Point) -> Self {
        Self { centre: Point { x: self.centre.x + by.x, y: self.centre.y + by.y }, ..self }
    }

    /// Returns this rectangle scaled about the origin by the factor `by`.
    #[must_use]
    pub fn scaled(self, by: f64) -> Self {
        let centre = Point { x: self.centre.x * by, y: self.centre.y * by };
        Self { centre, width: self.width * by, height: self.height * by }
    }

    /// Returns the larger of the horizontal and vertical gaps to `other`; negative if they overlap.
    pub fn gap(self, other: Self) -> f64 {
        let x = (self.centre.x - other.centre.x).abs() - f64::midpoint(self.width, other.width);
        let y = (self.centre.y - other.centre.y).abs() - f64::midpoint(self.height, other.height);
        x.max(y)
    }
}

/// Returns the length of a vector. Unlike `f64::hypot`, it gives the same bits on every target.
pub fn length(x: f64, y: f64) -> f64 {
    (x * x + y * y).sqrt()
}
