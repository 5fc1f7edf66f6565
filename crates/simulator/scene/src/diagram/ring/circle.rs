//! The geometry of a ring: where its positions, nodes, lines and labels are. A *position* is an identifier from 0 to
//! 2³² − 1. Angles are measured in *turns*, clockwise from the top: 0.25 is at 3 o'clock, and 1 is the full circle.

use crate::Rect;
use crate::diagram::overlay_network::between;
use crate::graphics::scale::{height, space};
use crate::graphics::{Shape, as_length, floor_count};
use crate::layout::{Point, on_circle};
use core::f64::consts::TAU;

/// The least distance between the centres of two nodes, in diameters. It is above √2, so that even the squares around
/// their discs do not overlap.
pub(super) const SEPARATION: f64 = 1.45;
/// How far a line between two nodes bends toward the centre, so that a message between neighbours can be followed.
const BEND: f64 = 105.0;
/// The number of straight segments that approximate the full circle.
const SEGMENTS_PER_TURN: f64 = 160.0;
/// The greatest number of times that close nodes push each other apart.
const PASSES_MAX: usize = 1_000;
/// The pushing stops once a pass hardly moves the nodes. The threshold is the least allowed angle between two nodes,
/// divided by this number.
const SETTLED_DIVISOR: f64 = 1_000.0;
/// The greatest fraction of the way toward the centre by which a line bends.
const BEND_FRACTION_MAX: f64 = 0.9;
/// The number of positions on the ring, which is 2³².
const POSITION_COUNT: f64 = 4_294_967_296.0;

pub(super) struct Circle {
    pub(super) centre: Point,
    pub(super) radius: f64,
    /// The diameter of a node.
    pub(super) diameter: f64,
    /// Whether there is room for labels outside the circle.
    pub(super) is_wide: bool,
    /// The nodes' discs, in clockwise order. This is empty if there are so many nodes that they are drawn as dots.
    pub(super) discs: Vec<Disc>,
}

/// A node's position, and the angle at which the node is drawn.
#[derive(Clone, Copy)]
pub(super) struct Disc {
    position: u32,
    turn: f64,
}

fn exact_turn(position: u32) -> f64 {
    f64::from(position) / POSITION_COUNT
}

impl Circle {
    /// Places nodes at ascending positions, and pushes them along the circle until none overlap.
    pub(super) fn separate(&mut self, positions: impl Iterator<Item = u32>) {
        self.discs = positions.map(|position| Disc { position, turn: exact_turn(position) }).collect();
        // The least allowed angle between two nodes.
        let span_min = SEPARATION * self.diameter / (TAU * self.radius);
        for _ in 0..PASSES_MAX {
            let mut pushed = 0.0;
            for index in 0..self.discs.len() {
                let push = (span_min - self.span_after(index)).max(0.0) / 2.0;
                let next = (index + 1) % self.discs.len();
                self.discs[index].turn -= push;
                self.discs[next].turn += push;
                pushed += push;
            }
            if pushed < span_min / SETTLED_DIVISOR {
                break;
            }
        }
    }

    /// Returns the angle between the node with this index and the next node.
    fn span_after(&self, index: usize) -> f64 {
        // The last node is followed by the first, one full turn later.
        let next_turn = self.discs.get(index + 1).map_or(self.discs[0].turn + 1.0, |next| next.turn);
        next_turn - self.discs[index].turn
    }

    /// Returns the angle at which a position is drawn. A node's position is at the centre of the node's disc. All other
    /// positions are spread over the arcs between the discs, so that no disc hides them.
    pub(super) fn turn(&self, position: u32) -> f64 {
        let Some(last) = self.discs.len().checked_sub(1) else { return exact_turn(position) };
        // Finds the nearest node at or before the position, wrapping around to the last node.
        let index = self.discs.iter().rposition(|disc| disc.position <= position).unwrap_or(last);
        let before = self.discs[index];
        if position == before.position {
            return before.turn;
        }
        let next = self.discs[(index + 1) % self.discs.len()];
        let distance_to_next = match next.position.wrapping_sub(before.position) {
            // A lone node is its own successor, a full circle away.
            0 => POSITION_COUNT,
            distance => f64::from(distance),
        };
        let fraction = f64::from(position.wrapping_sub(before.position)) / distance_to_next;
        // The free arc starts at the edge of one disc, and ends at the edge of the next.
        // `disc_span` is the angle that one disc covers.
        let disc_span = self.diameter / (TAU * self.radius);
        before.turn + disc_span / 2.0 + fraction * (self.span_after(index) - disc_span)
    }

    /// Returns the point at an angle, at the distance `outward` outside the circle. A negative distance is inside.
    pub(super) fn at_turn(&self, turn: f64, outward: f64) -> Point {
        self.bounds().expanded(outward).on_ring(on_circle(turn), 1.0)
    }

    pub(super) fn at(&self, position: u32, outward: f64) -> Point {
        self.at_turn(self.turn(position), outward)
    }

    /// Returns the arc that starts at the angle `start` and covers the angle `span`.
    pub(super) fn arc(&self, start: f64, span: f64) -> Shape {
        let pieces = floor_count(span * SEGMENTS_PER_TURN) + 1;
        let point = |piece| self.at_turn(start + span * as_length(piece) / as_length(pieces), 0.0);
        Shape::polyline(&(0..=pieces).map(point).collect::<Vec<_>>())
    }

    /// Returns the box of the node with this index and position.
    pub(super) fn node(&self, index: usize, position: u32) -> Rect {
        let turn = self.discs.get(index).map_or(exact_turn(position), |disc| disc.turn);
        Rect::square(self.at_turn(turn, 0.0), self.diameter / 2.0)
    }

    /// Returns the curve between two nodes, which bends toward the centre. The curve also bends to the left of its
    /// direction, by the distance `aside`.
    pub(super) fn chord(&self, from: Rect, to: Rect, aside: f64) -> [Point; 4] {
        let control =
            from.centre.toward(to.centre, 0.5).toward(self.centre, (BEND / self.radius).min(BEND_FRACTION_MAX));
        between(from, to, control, aside)
    }

    /// Returns possible centres for a position's label, the best first. At each centre, the label is at least
    /// `clearance` away from the circle.
    pub(super) fn places(&self, position: u32, label: Rect, clearance: f64) -> Vec<Point> {
        let turn = self.turn(position);
        let direction = on_circle(turn);
        // Half the size of the label, measured along the circle's radius.
        let half_extent = (direction.x * label.width).abs() / 2.0 + (direction.y * label.height).abs() / 2.0;
        let least_distance = half_extent + clearance;
        let are_nodes_discs = !self.discs.is_empty();
        // Even a narrow view has room above and below the circle.
        let is_near_top_or_bottom = direction.y.abs() > 0.5;
        let prefers_outside = self.is_wide || (are_nodes_discs && is_near_top_or_bottom);
        let mut places = Vec::new();
        let [outside, inside] = [1.0, -1.0];
        let sides = if prefers_outside { [outside, inside] } else { [inside, outside] };
        for side in sides {
            for further in [0.0, space::L, height::ROW, 2.0 * height::ROW] {
                // At each distance, the label may also slide along the circle by up to two lines of text.
                let at =
                    |slide: f64| self.at_turn(turn + slide / (TAU * self.radius), side * (least_distance + further));
                places.extend([0.0, 1.0, -1.0, 2.0, -2.0].map(|lines| at(lines * height::TEXT)));
            }
        }
        places
    }

    pub(super) fn bounds(&self) -> Rect {
        Rect::square(self.centre, self.radius)
    }
}
