//! Message routes: curves from the edge of one card to the edge of another that avoid all other cards.

use crate::graphics::scale::TOLERANCE;
use crate::layout::Point;
use crate::{Rect, length};
use consistory_kernel::ProcessId;

/// Half the distance between the two lanes of a link. Each direction keeps to one side.
const LANE: f64 = 8.0;
/// The clearance between a route and the cards that it passes.
const CLEARANCE: f64 = 5.0;
/// The sideways offsets to try, smallest first.
const BENDS: [f64; 23] = [
    0.0, 20.0, -20.0, 40.0, -40.0, 60.0, -60.0, 80.0, -80.0, 105.0, -105.0, 130.0, -130.0, 160.0, -160.0, 190.0,
    -190.0, 260.0, -260.0, 340.0, -340.0, 430.0, -430.0,
];
/// The number of intervals at which a route is tested for collisions.
const SAMPLES: u32 = 32;

/// A cubic Bézier curve, clipped at the cards' edges.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Route {
    curve: [Point; 4],
    /// The curve's parameters at which the visible route starts and ends.
    first: f64,
    last: f64,
}

impl Route {
    /// Finds a route inside `stage` between two of the `boxes`, for a message glyph of radius `glyph`. Returns `None`
    /// if either box is missing.
    pub fn between<'a>(
        stage: Rect,
        boxes: &(impl Iterator<Item = &'a (ProcessId, Rect)> + Clone),
        (from, to): (ProcessId, ProcessId),
        glyph: f64,
    ) -> Option<Self> {
        let rect = |process: ProcessId| boxes.clone().find(|(id, _)| *id == process).map(|(_, rect)| *rect);
        let sender = rect(from)?;
        let receiver = rect(to)?;
        if from == to {
            return Some(Self::loop_above(sender, glyph));
        }
        let is_hidden = |point: &Point| {
            let mut others = boxes.clone().filter(|(id, _)| *id != from && *id != to);
            !stage.expanded(-glyph).contains(*point)
                || others.any(|(_, rect)| rect.distance(*point) <= glyph + CLEARANCE)
        };
        // There may be no free route in a dense layout. Keep the first of the least obstructed ones, which is the
        // straightest.
        let mut best = None;
        let mut fewest_hidden = usize::MAX;
        for bend in BENDS {
            let route = Self::bent(sender, receiver, bend, glyph);
            let points = (0..=SAMPLES).map(|sample| route.at(f64::from(sample) / f64::from(SAMPLES)));
            let hidden = points.filter(is_hidden).take(fewest_hidden).count();
            if hidden == 0 {
                return Some(route);
            } else if hidden < fewest_hidden {
                best = Some(route);
                fewest_hidden = hidden;
            }
        }
        best
    }

    /// Creates the route along the whole of a cubic curve.
    pub(crate) fn along(curve: [Point; 4]) -> Self {
        Self { curve, first: 0.0, last: 1.0 }
    }

    pub(crate) fn straight(start: Point, end: Point) -> Self {
        Self::along(straight(start, end))
    }

    /// Creates a curve from centre to centre that bends sideways, and ends `gap` from each box.
    pub(crate) fn bent(sender: Rect, receiver: Rect, bend: f64, gap: f64) -> Self {
        let start = sender.centre;
        let end = receiver.centre;
        let x = end.x - start.x;
        let y = end.y - start.y;
        let length = length(x, y).max(1.0);
        let side = Point { x: -y / length, y: x / length };
        let shift = |point: Point, by: f64| Point { x: point.x + side.x * by, y: point.y + side.y * by };
        // A box without a width is a point, at which the route ends exactly instead of keeping to its lane.
        let lane = |rect: Rect| if rect.width > 0.0 { LANE } else { 0.0 };
        let control = shift(start.toward(end, 0.5), bend + 3.0 * LANE - lane(sender) - lane(receiver));
        let mut route = Self::along(quadratic(shift(start, lane(sender)), control, shift(end, lane(receiver))));
        route.first = edge(&route, sender.expanded(gap), 0.0, 1.0);
        route.last = edge(&route, receiver.expanded(gap), 1.0, 0.0);
        if route.first >= route.last {
            // The cards touch, so the message is shown midway between them.
            route.first = 0.5;
            route.last = 0.5;
        }
        route
    }

    /// Creates the route of a message from a process to itself: a small arch that ends `gap` above its card.
    pub(crate) fn loop_above(rect: Rect, gap: f64) -> Self {
        let reach = (rect.width / 4.0).clamp(14.0, 28.0);
        let point = |x: f64, y: f64| Point { x: rect.centre.x + x * reach, y: rect.top() - gap - y * reach };
        Self::along(quadratic(point(-1.0, 0.0), point(0.0, 2.0), point(1.0, 0.0)))
    }

    pub(crate) fn scaled(self, by: f64) -> Self {
        Self { curve: self.curve.map(|Point { x, y }| Point { x: x * by, y: y * by }), ..self }
    }

    /// Returns the position at `progress`, from 0 to 1.
    pub fn at(&self, progress: f64) -> Point {
        on_curve(self.curve, self.parameter(progress))
    }

    /// Returns the control point of the quadratic curve with the same ends and middle as a [piece](Self::piece).
    pub fn control_between(&self, from: f64, to: f64) -> Point {
        // This inverts `quadratic`.
        let [a, b, c, d] = self.piece(from, to);
        a.toward(d, 0.5).toward(b.toward(c, 0.5), 1.5)
    }

    /// Returns the cubic curve between two progress values.
    pub fn piece(&self, from: f64, to: f64) -> [Point; 4] {
        let a = self.parameter(from);
        let b = self.parameter(to);
        // The control points of a piece of a Bézier curve are these values of its blossom.
        [[a, a, a], [a, a, b], [a, b, b], [b, b, b]].map(|parameters| blossom(self.curve, parameters))
    }

    /// Returns the length, measured along a dozen chords.
    pub fn length(&self) -> f64 {
        let mut total = 0.0;
        let mut last = self.at(0.0);
        for next in (1..=12).map(|chord| self.at(f64::from(chord) / 12.0)) {
            total += last.distance(next);
            last = next;
        }
        total
    }

    /// Returns the distance from the start by way of the middle to the end. Unlike the length, it does not count a part
    /// on which the curve doubles back.
    pub fn extent(&self) -> f64 {
        let middle = self.at(0.5);
        middle.distance(self.at(0.0)) + middle.distance(self.at(1.0))
    }

    /// Returns the progress at roughly `distance` before the end, but at least 0.5. It extrapolates from the last
    /// twentieth of the route, so the distance should be short.
    pub(crate) fn fraction_before_end(&self, distance: f64) -> f64 {
        let near = self.at(0.95);
        let end = self.at(1.0);
        (1.0 - 0.05 * distance / near.distance(end).max(TOLERANCE)).max(0.5)
    }

    fn parameter(&self, progress: f64) -> f64 {
        self.first + (self.last - self.first) * progress
    }
}

/// Evaluates a cubic curve by De Casteljau's algorithm, with a parameter of its own for each round.
fn blossom([a, b, c, d]: [Point; 4], [first, second, third]: [f64; 3]) -> Point {
    let ab = a.toward(b, first);
    let bc = b.toward(c, first);
    let cd = c.toward(d, first);
    ab.toward(bc, second).toward(bc.toward(cd, second), third)
}

/// Returns the point at parameter `t` of a cubic Bézier curve.
pub(crate) fn on_curve(curve: [Point; 4], t: f64) -> Point {
    blossom(curve, [t; 3])
}

/// Returns the cubic form of the quadratic curve with these control points.
pub(crate) fn quadratic(start: Point, control: Point, end: Point) -> [Point; 4] {
    [start, start.toward(control, 2.0 / 3.0), end.toward(control, 2.0 / 3.0), end]
}

/// Returns the cubic form of a straight line.
pub(crate) fn straight(start: Point, end: Point) -> [Point; 4] {
    quadratic(start, start.toward(end, 0.5), end)
}

/// Finds by bisection the curve parameter at which the route leaves `rect`.
fn edge(route: &Route, rect: Rect, mut inside: f64, mut outside: f64) -> f64 {
    for _ in 0..20 {
        let middle = f64::midpoint(inside, outside);
        if rect.contains(on_curve(route.curve, middle)) {
            inside = middle;
        } else {
            outside = middle;
        }
    }
    outside
}
