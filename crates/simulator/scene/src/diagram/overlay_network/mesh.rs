//! [`Mesh`]: all nodes at the positions that the scene gives them, on a ring, a grid or a tree.
//!
//! A [`Peer`] is what is shown on a node, and a [`Tie`] is a line or an arrow between two nodes. A *link* is a
//! connection in the scene's network, and is drawn as a tie.

use super::{Peer, Tie, between};
use crate::diagram::block::{Element, into_block};
use crate::diagram::canvas::Canvas;
use crate::diagram::sizing::Sizing;
use crate::graphics::scale::{TOLERANCE, breakpoint, height, space};
use crate::graphics::{as_length, from_middle};
use crate::layout::{Point, on_circle};
use crate::{Card, Rect, Scene};
use consistory_kernel::ProcessId;

const CARD_WIDTH: f64 = 86.0;
const WIDE_CARD_WIDTH: f64 = 108.0;
/// The diameters of the discs that replace cards which do not fit.
const DIAMETERS: [f64; 3] = [42.0, 36.0, 26.0];
/// The least gap between two cards. Discs of the smallest size need none.
const GAP: f64 = 7.0;
/// The gap that a message needs to travel along a link of a grid or a tree.
const LINK_LENGTH: f64 = 56.0;
/// The greatest ratio between the horizontal and the vertical scale of the arrangement, either way round.
const STRETCH_MAX: f64 = 1.8;
/// The least height of a ring.
const RING_HEIGHT: f64 = 290.0;
/// The least height of a grid or a tree.
const LINKED_HEIGHT: f64 = 356.0;
/// The least height of any arrangement in an abridged diagram, which is used where the regular one does not fit.
const ABRIDGED_HEIGHT: f64 = 220.0;
/// How far the sides of a partition move apart, in radii of their ring.
const SIDE_SHIFT: f64 = 0.45;
/// How far an arrow bends sideways if another arrow runs in the opposite direction.
const OPPOSED_BEND: f64 = 36.0;
/// With more nodes than this on a ring, a straight tie would touch the nodes that it passes.
const STRAIGHT_NODES_MAX: usize = 6;
/// A tie between neighbours on a ring bends by this fraction of [`outward_bend`], so that it follows the ring closely.
const OUTWARD_BEND_SHARE: f64 = 0.85;
/// The fraction of the way toward the centre by which a tie bends in a crowded ring.
const INWARD_BEND: f64 = 0.6;

/// Nodes on an ellipse, a grid or a tree, as large as the space allows. It also draws the scene's links.
#[derive(Clone, Debug, PartialEq)]
pub struct Mesh {
    peers: Vec<Peer>,
    ties: Vec<Tie>,
    is_circular: bool,
    /// `None` if the nodes are always drawn as discs.
    card_width: Option<f64>,
}

impl Mesh {
    /// Creates a mesh, with one peer per node. All cards get the size of the first peer's card, so the peers should
    /// have the same kinds of content throughout the run.
    pub fn new(peers: impl IntoIterator<Item = Peer>, ties: impl IntoIterator<Item = Tie>) -> Self {
        let peers = peers.into_iter().collect();
        Self { peers, ties: ties.into_iter().collect(), is_circular: false, card_width: Some(CARD_WIDTH) }
    }

    /// Makes the ties between neighbours curve along the ellipse.
    #[must_use]
    pub fn circular(self) -> Self {
        Self { is_circular: true, ..self }
    }

    /// Widens the cards, for states of several words.
    #[must_use]
    pub fn wide(self) -> Self {
        Self { card_width: Some(WIDE_CARD_WIDTH), ..self }
    }

    /// Draws the nodes as discs even where cards would fit. A disc's size does not depend on its content, so the
    /// content may change during the run.
    #[must_use]
    pub fn discs(self) -> Self {
        Self { card_width: None, ..self }
    }

    /// Returns the largest boxes around `points` that are `gap` apart: cards if possible, and otherwise discs. If even
    /// the smallest discs overlap, they are placed on a grid instead.
    fn boxes(&self, points: &[Point], area: Rect, gap: f64) -> Vec<Rect> {
        let discs = DIAMETERS.map(|diameter| Rect::square(Point::default(), diameter / 2.0));
        let [.., smallest] = discs;
        let card = self.peers.first().zip(self.card_width).map(|(peer, width)| peer.card_box(width));
        for size in card.into_iter().chain(discs) {
            let boxes = spread(points, size, area);
            let gap = if size == smallest { TOLERANCE } else { gap };
            if Rect::are_apart(&boxes, gap) {
                return boxes;
            }
        }
        let columns = points.len().isqrt() + 1;
        let cell = |index| Point { x: as_length(index % columns), y: as_length(index / columns) };
        spread(&(0..points.len()).map(cell).collect::<Vec<_>>(), smallest, area)
    }
}

fn has_straight_links(scene: &Scene) -> bool {
    !scene.links.is_empty() && !scene.is_ring()
}

/// Returns places on a ring at which each of a partition's two sides is an arc, one on the left and one on the right.
/// The right one has the clients, or else the fewer nodes. It is moved away by `shift`, in radii of the ring.
fn places_by_side(scene: &Scene, shift: f64) -> Option<Vec<Point>> {
    let sides = scene.sides();
    let is_node = |id: &&ProcessId| scene.card(**id).is_some();
    let with_nodes: Vec<_> = sides.iter().filter(|side| side.iter().any(|id| is_node(&id))).collect();
    let [one, other] = with_nodes[..] else { return None };
    if !scene.is_ring() || !scene.links.is_empty() || crate::groups_overlap(&scene.groups) {
        return None;
    }
    let rank = |side: &[ProcessId]| (side.iter().all(|id| is_node(&id)), side.iter().filter(is_node).count());
    let right = if rank(one) < rank(other) { one } else { other };
    let place = |(index, card): (usize, &Card)| {
        let is_right = right.contains(&card.id);
        let is_fellow = |other: &&Card| right.contains(&other.id) == is_right;
        let [before, count] = [&scene.cards[..index], &scene.cards].map(|cards| cards.iter().filter(is_fellow).count());
        // A quarter of a turn is at 3 o'clock. Both arcs are in order from the top.
        let point = on_circle(0.25 + from_middle(before, count, as_length(scene.cards.len()).recip()));
        if is_right { point.moved(shift, 0.0) } else { Point { x: -point.x, ..point } }
    };
    Some(scene.cards.iter().enumerate().map(place).collect())
}

/// Returns how far a tie between two neighbours on a ring of `count` nodes bends, as a fraction of the way from the
/// tie's midpoint to the ring's centre. The fraction is negative, because the tie bends away from the centre.
fn outward_bend(count: usize) -> f64 {
    // The tie bends toward the point where the ring's tangents at the two nodes meet. Let `a` be half the angle between
    // the nodes. That point is then 1 / cos²(a) times as far from the centre as the tie's midpoint.
    // With fewer than four nodes the point would be very far away, so such a ring is treated as having four.
    let half_angle_in_turns = 0.5 / as_length(count.max(4));
    // `on_circle` returns the point (sin a, -cos a).
    let cosine = -on_circle(half_angle_in_turns).y;
    1.0 - cosine.powi(2).recip()
}

/// Returns a box of the given size for each point. The points are scaled so that the boxes fill `area`.
fn spread(points: &[Point], size: Rect, area: Rect) -> Vec<Rect> {
    let bounds = Rect::around_points(points);
    let x_scale = (area.width - size.width) / bounds.width.max(TOLERANCE);
    let y_scale = (area.height - size.height) / bounds.height.max(TOLERANCE);
    let at = |point: &Point| Point {
        x: area.centre.x + (point.x - bounds.centre.x) * x_scale.min(STRETCH_MAX * y_scale),
        y: area.centre.y + (point.y - bounds.centre.y) * y_scale.min(STRETCH_MAX * x_scale),
    };
    points.iter().map(|point| size.translated(at(point))).collect()
}

impl Element for Mesh {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        breakpoint::PHONE + space::M
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        let regular_height = if has_straight_links(sizing.scene) { LINKED_HEIGHT } else { RING_HEIGHT };
        sizing.abridge((regular_height, ABRIDGED_HEIGHT))
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, _: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(self.peers.iter().map(|peer| peer.id));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let scene = canvas.sizing.scene;
        let mut points = scene.positions();
        if scene.is_ring() && points.len() <= STRAIGHT_NODES_MAX && rect.width < breakpoint::ROOMY {
            // In a narrow view, the cards move toward the left and right edges to make room for messages between them.
            // x lies between -1 and 1, so its fourth root is nearer to an edge: 0.5 becomes 0.84.
            for point in points.iter_mut().filter(|point| point.x.abs() > TOLERANCE) {
                point.x = point.x.signum() * point.x.abs().sqrt().sqrt();
            }
        }
        let gap = if has_straight_links(scene) { LINK_LENGTH } else { GAP };
        let place = |points: &[Point]| self.boxes(points, rect.expanded(-space::XXS), gap);
        let usual = place(&points);
        let keeps_size = |boxes: &Vec<Rect>| boxes[0].centred() == usual[0].centred();
        // The nodes move to the sides of a partition only if that changes neither their size nor the order of a ring.
        let shifts = [SIDE_SHIFT, 0.0].into_iter().filter(|_| !self.is_circular);
        let by_side =
            shifts.filter_map(|shift| places_by_side(scene, shift)).map(|points| place(&points)).find(keeps_size);
        let boxes = by_side.unwrap_or(usual);
        let mut centre = Point::default();
        for (index, (card, rect)) in scene.cards.iter().zip(&boxes).enumerate() {
            // Updates the mean incrementally. After the loop, `centre` is the mean of all boxes' centres.
            centre = centre.toward(rect.centre, 1.0 / as_length(index + 1));
            if let Some(peer) = self.peers.iter().find(|peer| peer.id == card.id) {
                peer.paint(canvas, *rect);
            }
        }
        let count = boxes.len();
        let neighbour_bend = outward_bend(count);
        let links: Vec<Tie> = scene.links.iter().map(|(one, other)| Tie::link(*one, *other)).collect();
        for tie in links.iter().chain(&self.ties).filter(|tie| !tie.is_superseded(&self.ties)) {
            let [from, to] = [tie.from, tie.to].map(|id| scene.cards.iter().position(|card| card.id == id));
            let is_to_successor = from.map(|index| (index + 1) % count) == to;
            // The curve's control point moves from the middle of the tie toward the centre by this fraction of the way.
            // A negative fraction moves it away from the centre.
            let inward = if self.is_circular && is_to_successor {
                OUTWARD_BEND_SHARE * neighbour_bend
            } else if scene.is_ring() && links.is_empty() && count > STRAIGHT_NODES_MAX {
                INWARD_BEND
            } else {
                0.0
            };
            let sideways_bend = if tie.is_opposed(&self.ties) { OPPOSED_BEND } else { 0.0 };
            tie.paint(canvas, |from, to| {
                let control = from.centre.toward(to.centre, 0.5).toward(centre, inward);
                between(from, to, control, sideways_bend)
            });
        }
        canvas.routing.label_height = Some(height::ROW);
    }
}

into_block!(Mesh);
