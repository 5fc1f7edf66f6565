//! [`Rect`]: the box of a card, on the page and in a still.

use crate::layout::Point;

/// A rectangle, by its centre.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// The centre.
    pub centre: Point,
    /// From left to right.
    pub width: f64,
    /// From top to bottom.
    pub height: f64,
}

impl Rect {
    /// The rectangle of that size with its left top corner there.
    pub fn of(left: f64, top: f64, width: f64, height: f64) -> Self {
        Self { centre: Point { x: left + width / 2.0, y: top + height / 2.0 }, width, height }
    }

    /// The left top corner.
    pub fn corner(self) -> Point {
        Point { x: self.left(), y: self.top() }
    }

    /// A point of the unit ring on the ellipse that fills it, or so many times as far from the centre.
    pub fn on_ring(self, point: Point, reach: f64) -> Point {
        let Self { centre, width, height } = self;
        Point { x: centre.x + point.x * reach * width / 2.0, y: centre.y + point.y * reach * height / 2.0 }
    }

    /// The left edge.
    pub fn left(self) -> f64 {
        self.centre.x - self.width / 2.0
    }

    /// The top edge.
    pub fn top(self) -> f64 {
        self.centre.y - self.height / 2.0
    }

    /// The distance of a point from the rectangle; 0 inside.
    pub fn distance(self, point: Point) -> f64 {
        let x = ((point.x - self.centre.x).abs() - self.width / 2.0).max(0.0);
        let y = ((point.y - self.centre.y).abs() - self.height / 2.0).max(0.0);
        length(x, y)
    }

    /// Whether a point lies inside or on the edge.
    pub fn contains(self, point: Point) -> bool {
        self.distance(point) <= 0.0
    }

    /// The same rectangle with a margin all around.
    #[must_use]
    pub fn grown(self, margin: f64) -> Self {
        Self { width: self.width + 2.0 * margin, height: self.height + 2.0 * margin, ..self }
    }

    /// The same rectangle elsewhere.
    #[must_use]
    pub fn moved(self, by: Point) -> Self {
        Self { centre: Point { x: self.centre.x + by.x, y: self.centre.y + by.y }, ..self }
    }

    /// The same rectangle on a stage so many times as large.
    #[must_use]
    pub fn magnified(self, by: f64) -> Self {
        let centre = Point { x: self.centre.x * by, y: self.centre.y * by };
        Self { centre, width: self.width * by, height: self.height * by }
    }

    /// The room between two rectangles: the larger of the horizontal and the vertical one; negative where they overlap.
    pub fn gap(self, other: Self) -> f64 {
        let x = (self.centre.x - other.centre.x).abs() - f64::midpoint(self.width, other.width);
        let y = (self.centre.y - other.centre.y).abs() - f64::midpoint(self.height, other.height);
        x.max(y)
    }
}

/// The length of a vector. Unlike a hypotenuse of the standard library it is the same on every target.
pub fn length(x: f64, y: f64) -> f64 {
    (x * x + y * y).sqrt()
}
