//! Message routes: curves from the edge of one card to the edge of another that avoid all other cards.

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

/// A quadratic Bézier curve, clipped at the cards' edges.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Route {
    start: Point,
    control: Point,
    end: Point,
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
        let (sender, receiver) = (rect(from)?, rect(to)?);
        if from == to {
            return Some(loop_above(sender, glyph));
        }
        let is_hidden = |point: &Point| {
            let mut others = boxes.clone().filter(|(id, _)| *id != from && *id != to);
            !stage.expanded(-glyph).contains(*point)
                || others.any(|(_, rect)| rect.distance(*point) <= glyph + CLEARANCE)
        };
        // There may be no free route in a dense layout. Keep the first of the least obstructed ones, which is the
        // straightest.
        let (mut best, mut fewest_hidden) = (None, usize::MAX);
        for bend in BENDS {
            let route = curve(sender, receiver, bend, glyph);
            let points = (0..=SAMPLES).map(|sample| route.at(f64::from(sample) / f64::from(SAMPLES)));
            let hidden = points.filter(is_hidden).take(fewest_hidden).count();
            if hidden == 0 {
                return Some(route);
            } else if hidden < fewest_hidden {
                (best, fewest_hidden) = (Some(route), hidden);
            }
        }
        best
    }

    /// Returns the route over a row, from the top of one box to the top of another. It stays low, to keep clear of
    /// what is above the row. Messages to the right fly higher.
    pub(crate) fn arch(sender: Rect, receiver: Rect, glyph: f64) -> Self {
        let y = sender.top() - glyph;
        let direction = (receiver.centre.x - sender.centre.x).signum();
        let start = Point { x: sender.centre.x + direction * sender.width / 6.0, y };
        let end = Point { x: receiver.centre.x - direction * receiver.width / 6.0, y };
        let rise =
            ((end.x - start.x).abs() / if direction > 0.0 { 12.0 } else { 120.0 }).min(glyph).min(y - glyph).max(0.0);
        Self {
            start,
            control: Point { x: f64::midpoint(start.x, end.x), y: y - 2.0 * rise },
            end,
            first: 0.0,
            last: 1.0,
        }
    }

    /// Returns the start, control and end points of the unclipped curve.
    pub fn control_points(&self) -> [Point; 3] {
        [self.start, self.control, self.end]
    }

    /// Returns the position at `progress`, from 0 to 1.
    pub fn at(&self, progress: f64) -> Point {
        self.on_curve(self.first + (self.last - self.first) * progress)
    }

    /// Returns the control point of the sub-curve between two progress values.
    pub fn control_between(&self, from: f64, to: f64) -> Point {
        let span = self.last - self.first;
        let (from, to) = (self.first + span * from, self.first + span * to);
        let near = self.start.toward(self.control, from);
        let far = self.control.toward(self.end, from);
        near.toward(far, to)
    }

    fn on_curve(&self, part: f64) -> Point {
        let near = self.start.toward(self.control, part);
        let far = self.control.toward(self.end, part);
        near.toward(far, part)
    }
}

fn curve(sender: Rect, receiver: Rect, bend: f64, glyph: f64) -> Route {
    let (start, end) = (sender.centre, receiver.centre);
    let (x, y) = (end.x - start.x, end.y - start.y);
    let length = length(x, y).max(1.0);
    let side = Point { x: -y / length, y: x / length };
    let shift = |point: Point, by: f64| Point { x: point.x + side.x * by, y: point.y + side.y * by };
    let control = shift(start.toward(end, 0.5), bend + LANE);
    let mut route = Route { start: shift(start, LANE), control, end: shift(end, LANE), first: 0.0, last: 1.0 };
    route.first = edge(&route, sender.expanded(glyph), 0.0, 1.0);
    route.last = edge(&route, receiver.expanded(glyph), 1.0, 0.0);
    if route.first >= route.last {
        // The cards touch, so the message is shown midway between them.
        (route.first, route.last) = (0.5, 0.5);
    }
    route
}

/// Finds by bisection the curve parameter at which the route leaves `rect`.
fn edge(route: &Route, rect: Rect, inside: f64, outside: f64) -> f64 {
    let (mut inside, mut outside) = (inside, outside);
    for _ in 0..20 {
        let middle = f64::midpoint(inside, outside);
        if rect.contains(route.on_curve(middle)) {
            inside = middle;
        } else {
            outside = middle;
        }
    }
    outside
}

/// Returns the route of a message from a process to itself: a small arch over its card.
fn loop_above(rect: Rect, glyph: f64) -> Route {
    let top = rect.top() - glyph;
    let reach = rect.width / 4.0;
    Route {
        start: Point { x: rect.centre.x - reach, y: top },
        control: Point { x: rect.centre.x, y: top - 2.0 * reach },
        end: Point { x: rect.centre.x + reach, y: top },
        first: 0.0,
        last: 1.0,
    }
}
