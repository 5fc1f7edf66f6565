//! Chooses the route between two boxes: long enough to follow, and clear of cards and content.

use crate::diagram::routing::{ARCH_HEIGHT_MAX, Port, ROUTE_LENGTH_MIN, UP};
use crate::layout::Point;
use crate::route::quadratic;
use crate::{Rect, Route, length};

/// The gap between a box and the end of a route.
const END_GAP: f64 = 5.5;
/// Half the distance between the two directions of a link.
const LANE: f64 = 7.0;
/// The sideways offsets of the curves from centre to centre.
const BENDS: [f64; 11] = [0.0, 30.0, -45.0, 60.0, -75.0, 100.0, -115.0, 160.0, -175.0, 260.0, -275.0];
/// How far a curve from side to side reaches out, relative to the usual, with the cost of each choice. 0 is straight.
const REACHES: [(f64, f64); 7] =
    [(0.0, 20.0), (1.0, 40.0), (0.7, 70.0), (1.5, 70.0), (2.0, 80.0), (0.45, 100.0), (0.25, 130.0)];
/// The cost of a pixel outside the view, behind a card, behind other content, and too near to either for a glyph.
const OUTSIDE_COST: f64 = 30.0;
const CARD_COST: f64 = 9.0;
const CONTENT_COST: f64 = 3.0;
const NEAR_COST: f64 = 0.8;
/// The cost of each pixel by which the visible part of a route is too short.
const SHORT_COST: f64 = 40.0;
/// The cost of not using a room for messages, in a diagram that has one.
const ASTRAY_COST: f64 = 170.0;
/// The distance within which an end seems to belong to a card, and the cost of one that seems to belong to two.
const AMBIGUOUS: (f64, f64) = (18.0, 90.0);
/// The cost of ends that do not lean toward each other.
const LEAN_COST: f64 = 25.0;
/// The number of points at which a route is tested.
const SAMPLES: u32 = 24;
/// The number of points that replace one of those near a card.
const FINE_SAMPLES: u32 = 8;

const SIDES: [Point; 4] = [UP, Point { x: 1.0, y: 0.0 }, Point { x: 0.0, y: 1.0 }, Point { x: -1.0, y: 0.0 }];

impl Port {
    fn sides(self) -> impl Iterator<Item = Point> {
        SIDES.into_iter().filter(move |side| self.side.is_none_or(|only| only == *side))
    }
}

/// What routes keep inside and out of, in CSS pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Router {
    pub(super) area: Rect,
    /// The clients, and the cards with their frames.
    pub(super) cards: Vec<Rect>,
    /// Frames, tables, texts and time axes.
    pub(super) content: Vec<Rect>,
    /// The areas that are left empty for messages.
    pub(super) rooms: Vec<Rect>,
    pub(super) glyph: f64,
    pub(super) scale: f64,
}

impl Router {
    /// Returns the cheapest of a fixed set of curves.
    pub(super) fn route(&self, from: Port, to: Port) -> Route {
        if let Some(route) = self.fanned(from, to).or_else(|| self.nested(from, to)) {
            return route;
        }
        let is_open = from.side.is_none() && to.side.is_none();
        let centred = BENDS
            .into_iter()
            .filter(|_| is_open)
            .map(|bend| (Route::bent(from.rect, to.rect, bend * self.scale, END_GAP * self.scale), 0.7 * bend.abs()));
        let sides = from.sides().flat_map(|out| to.sides().map(move |into| (out, into)));
        // Between close boxes, a route is long enough only if its ends lean away from each other.
        let leans: &[f64] =
            if from.rect.gap(to.rect) < ROUTE_LENGTH_MIN * self.scale { &[1.0, 0.0, -1.0] } else { &[1.0] };
        let square = sides.flat_map(|(out, into)| {
            REACHES.into_iter().flat_map(move |reach| leans.iter().map(move |lean| (reach, *lean))).filter_map(
                move |((reach, cost), lean)| {
                    Some((
                        self.between_sides((from.rect, out), (to.rect, into), reach, lean)?,
                        cost + LEAN_COST * (1.0 - lean),
                    ))
                },
            )
        });
        let mut best = (Route::loop_above(from.rect, END_GAP), f64::INFINITY);
        for (index, (route, own)) in centred.chain(square).enumerate() {
            // A detour costs less than its length, because a longer route is also easier to follow.
            let length = route.length();
            let is_astray = !self.rooms.is_empty() && Rect::square(route.at(0.5), 0.0).is_clear_of(&self.rooms, 0.0);
            let near = |part| {
                self.cards.iter().filter(|card| card.distance(route.at(part)) < AMBIGUOUS.0 * self.scale).count()
            };
            let own = own + if near(0.0) > 1 || near(1.0) > 1 { AMBIGUOUS.1 } else { 0.0 };
            let base = (own + if is_astray { ASTRAY_COST } else { 0.0 }) * self.scale + length / 2.0;
            let obstruction = self.obstruction(&route, length, best.1 - base);
            if index == 0 && is_open && obstruction <= 0.0 {
                return route;
            } else if base + obstruction < best.1 {
                best = (route, base + obstruction);
            }
        }
        best.0
    }

    /// Returns the straight line between the only side of a port and a box in front of it, unless something is in the way.
    fn fanned(&self, from: Port, to: Port) -> Option<Route> {
        let opposite = |side: Point| Point { x: -side.x, y: -side.y };
        let out = from.side.xor(to.side.map(opposite))?;
        let start = self.on_side(from.rect, out, to.rect.centre, 1.0, false);
        let end = self.on_side(to.rect, opposite(out), from.rect.centre, -1.0, false);
        let ahead = (end.x - start.x) * out.x + (end.y - start.y) * out.y;
        let mut points = (0..SAMPLES).map(|sample| start.toward(end, f64::from(sample) / f64::from(SAMPLES)));
        let is_clear = points.all(|point| Rect::square(point, 0.0).is_clear_of(&self.content, 0.0));
        (is_clear && ahead >= ROUTE_LENGTH_MIN * self.scale).then(|| Route::straight(start, end))
    }

    /// Returns the arch between two cards of a row that are open only at the top. The longest takes all the room above them.
    fn nested(&self, from: Port, to: Port) -> Option<Route> {
        let start = self.on_side(from.rect, UP, to.rect.centre, 1.0, true);
        let end = self.on_side(to.rect, UP, from.rect.centre, -1.0, true);
        if from.side != Some(UP) || to.side != Some(UP) || (start.y - end.y).abs() > 1.0 {
            return None;
        }
        let above = self.cards.iter().chain(&self.content).map(|rect| start.y - rect.bottom());
        let room = above.filter(|gap| *gap > 0.0).fold(ARCH_HEIGHT_MAX * self.scale, f64::min);
        // A cubic curve rises to three quarters of its control points.
        let y = start.y - room / 0.75 * ((end.x - start.x).abs() / self.area.width).sqrt();
        let route = Route::along([start, Point { y, ..start }, Point { y, ..end }, end]);
        (route.extent() >= ROUTE_LENGTH_MIN * self.scale).then_some(route)
    }

    /// Returns the curve that leaves one side and enters another at right angles, or a straight line unless that
    /// would run along a side. Its ends move toward the other box if `lean` is positive, and else away.
    fn between_sides(
        &self,
        (from, out): (Rect, Point),
        (to, into): (Rect, Point),
        reach: f64,
        lean: f64,
    ) -> Option<Route> {
        let is_arch = out == into;
        let start = self.on_side(from, out, from.centre.toward(to.centre, lean), 1.0, is_arch);
        let end = self.on_side(to, into, to.centre.toward(from.centre, lean), -1.0, is_arch);
        let (x, y) = (end.x - start.x, end.y - start.y);
        let (distance, ahead) = (length(x, y), f64::min(x * out.x + y * out.y, -x * into.x - y * into.y));
        if reach <= 0.0 {
            return (ahead > 0.3 * distance).then(|| Route::along(quadratic(start, start.toward(end, 0.5), end)));
        }
        // Longer arches are higher, so that those of a broadcast nest. The outer direction of a link is higher too.
        let is_outer = x * out.y - y * out.x < 0.0;
        let least = if is_outer && is_arch { 48.0 } else { 30.0 };
        let reach = reach * (least * self.scale + 0.2 * distance);
        // Between sides that face each other, more would make the curve double back.
        let is_facing = out.x * into.x + out.y * into.y < 0.0;
        let reach = if is_facing { reach.min(ahead.max(END_GAP)) } else { reach };
        let control = |at: Point, side: Point| Point { x: at.x + side.x * reach, y: at.y + side.y * reach };
        Some(Route::along([start, control(start, out), control(end, into), end]))
    }

    /// Returns the point of a side from which a route goes toward `other`. `lane` is 1 to leave and -1 to enter.
    fn on_side(&self, rect: Rect, side: Point, other: Point, lane: f64, is_arch: bool) -> Point {
        let along = Point { x: side.y, y: -side.x };
        let extent = |axis: Point| f64::midpoint(axis.x.abs() * rect.width, axis.y.abs() * rect.height);
        let away = (other.x - rect.centre.x) * along.x + (other.y - rect.centre.y) * along.y;
        // Routes to different boxes get different points, in an order in which they do not cross.
        let spread = away / (away.abs() + 250.0 * self.scale);
        let spread = if is_arch { away.signum() * 0.8 - 1.4 * spread } else { spread };
        let room = (extent(along) - 2.0 * LANE * self.scale).max(0.0);
        let (across, out) = (spread * room + lane * LANE * self.scale, extent(side) + END_GAP * self.scale);
        Point { x: rect.centre.x + side.x * out + along.x * across, y: rect.centre.y + side.y * out + along.y * across }
    }

    /// Returns the cost of what hides a route or makes it too short, or any cost of at least `limit`.
    fn obstruction(&self, route: &Route, total: f64, limit: f64) -> f64 {
        let (mut cost, mut visible, mut covered, mut last) = (0.0, 0.0, 0.0, route.at(0.0));
        for sample in 1..=SAMPLES {
            if cost >= limit {
                break;
            }
            let next = route.at(f64::from(sample) / f64::from(SAMPLES));
            let (step, point) = (last.distance(next), Rect::square(last.toward(next, 0.5), 0.0));
            let nearest = |boxes: &[Rect]| boxes.iter().map(|rect| rect.gap(point)).fold(f64::INFINITY, f64::min);
            let (card, content) = (nearest(&self.cards), nearest(&self.content));
            // A corner of a card can lie between two samples.
            let cuts_corner = (2.0..step / 2.0).contains(&card)
                && (0..FINE_SAMPLES).any(|fine| {
                    let at = route.at(f64::from(sample * FINE_SAMPLES - fine) / f64::from(SAMPLES * FINE_SAMPLES));
                    self.cards.iter().any(|rect| rect.gap(Rect::square(at, 0.0)) < 0.0)
                });
            let is_end = f64::min(covered, total - covered - step) < 1.5 * self.glyph;
            cost += step
                * if self.area.gap(point) > 0.0 {
                    OUTSIDE_COST
                } else if card < 2.0 || cuts_corner {
                    CARD_COST
                } else if content < 0.0 {
                    CONTENT_COST
                } else if card.min(content) < self.glyph && !is_end {
                    NEAR_COST
                } else {
                    0.0
                };
            visible += if card < 2.0 { 0.0 } else { step };
            (covered, last) = (covered + step, next);
        }
        let shortest = ROUTE_LENGTH_MIN * self.scale;
        if route.extent() < shortest { f64::INFINITY } else { cost + SHORT_COST * (shortest - visible).max(0.0) }
    }
}
