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

    pub(crate) fn from_edges(left: f64, top: f64, right: f64, bottom: f64) -> Self {
        Self::from_top_left(left, top, right - left, bottom - top)
    }

    /// Returns the rectangle with its left edge moved to `left`.
    pub(crate) fn with_left(self, left: f64) -> Self {
        Self::from_edges(left, self.top(), self.right(), self.bottom())
    }

    pub(crate) fn with_right(self, right: f64) -> Self {
        Self::from_edges(self.left(), self.top(), right, self.bottom())
    }

    pub(crate) fn with_top(self, top: f64) -> Self {
        Self::from_edges(self.left(), top, self.right(), self.bottom())
    }

    pub(crate) fn with_bottom(self, bottom: f64) -> Self {
        Self::from_edges(self.left(), self.top(), self.right(), bottom)
    }

    /// Returns the strip of a width that starts at the left edge.
    pub(crate) fn left_part(self, width: f64) -> Self {
        Self::from_top_left(self.left(), self.top(), width, self.height)
    }

    pub(crate) fn right_part(self, width: f64) -> Self {
        Self::from_top_left(self.right() - width, self.top(), width, self.height)
    }

    pub(crate) fn top_part(self, height: f64) -> Self {
        Self::from_top_left(self.left(), self.top(), self.width, height)
    }

    pub(crate) fn bottom_part(self, height: f64) -> Self {
        Self::from_top_left(self.left(), self.bottom() - height, self.width, height)
    }

    /// Returns the rectangle shrunk by `across` on the left and on the right, and by `down` at the top and at the
    /// bottom.
    pub(crate) fn inset(self, across: f64, down: f64) -> Self {
        Self { width: self.width - 2.0 * across, height: self.height - 2.0 * down, ..self }
    }

    /// Returns the middle of the left edge.
    pub(crate) fn left_middle(self) -> Point {
        Point { x: self.left(), ..self.centre }
    }

    pub(crate) fn right_middle(self) -> Point {
        Point { x: self.right(), ..self.centre }
    }

    /// Creates the square around a circle.
    pub(crate) fn square(centre: Point, radius: f64) -> Self {
        Self { centre, width: 2.0 * radius, height: 2.0 * radius }
    }

    /// Returns the rectangle of the same size around the origin.
    pub(crate) fn centred(self) -> Self {
        Self { centre: Point::default(), ..self }
    }

    /// Returns whether all of `others` are at least `gap` away.
    pub(crate) fn is_clear_of(self, others: &[Self], gap: f64) -> bool {
        others.iter().all(|other| self.gap(*other) >= gap)
    }

    /// Returns whether any two of `rects` are at least `gap` apart.
    pub(crate) fn are_apart(rects: &[Self], gap: f64) -> bool {
        rects.iter().enumerate().all(|(index, rect)| rect.is_clear_of(&rects[..index], gap))
    }

    /// Returns the rectangle's point that is nearest to `point`.
    pub(crate) fn nearest(self, point: Point) -> Point {
        Point { x: point.x.max(self.left()).min(self.right()), y: point.y.max(self.top()).min(self.bottom()) }
    }

    /// Returns the part that lies within `area`.
    pub(crate) fn clipped(self, area: Self) -> Self {
        let corners = [Point { x: self.left(), y: self.top() }, Point { x: self.right(), y: self.bottom() }];
        Self::around_points(&corners.map(|corner| area.nearest(corner)))
    }

    /// Returns the corners, clockwise from the top left.
    pub(crate) fn corners(self) -> [Point; 4] {
        let first = self.corner();
        [first, first.moved(self.width, 0.0), first.moved(self.width, self.height), first.moved(0.0, self.height)]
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

    /// Returns the x coordinate of the right edge.
    pub fn right(self) -> f64 {
        self.centre.x + self.width / 2.0
    }

    /// Returns the y coordinate of the bottom edge.
    pub fn bottom(self) -> f64 {
        self.centre.y + self.height / 2.0
    }

    /// Returns the bounding box of points; an empty rectangle at the origin if there are none.
    pub fn around_points(points: &[Point]) -> Self {
        points.iter().map(|point| Self { centre: *point, ..Self::default() }).reduce(Self::union).unwrap_or_default()
    }

    /// Returns the bounding box of both rectangles.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        let left = self.left().min(other.left());
        let top = self.top().min(other.top());
        Self::from_edges(left, top, self.right().max(other.right()), self.bottom().max(other.bottom()))
    }

    /// Returns whether all of `other` is inside or on the edge.
    pub fn encloses(self, other: Self) -> bool {
        self.contains(other.corner()) && self.contains(Point { x: other.right(), y: other.bottom() })
    }

    /// Returns where the line from the centre to `point` crosses the edge, or `point` if it is inside.
    pub(crate) fn edge_toward(self, point: Point) -> Point {
        let reach = |size: f64, distance: f64| size / 2.0 / distance.abs().max(1e-9);
        let fraction = reach(self.width, point.x - self.centre.x).min(reach(self.height, point.y - self.centre.y));
        self.centre.toward(point, fraction.min(1.0))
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
