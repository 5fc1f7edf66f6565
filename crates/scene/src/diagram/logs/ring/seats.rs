//! Places the seats of a quorum next to their node's card, out of the way of its messages.
//!
//! *Seats* are a row of circles, one for each member that a quorum needs.

use super::{Log, Ring};
use crate::Rect;
use crate::diagram::canvas::{Canvas, Layer};
use crate::graphics::scale::{height, space, symbol};
use crate::layout::Point;

/// The number of steps in which the line between two processes is sampled, to see whether it passes the seats.
const SAMPLES: u32 = 16;
/// The width of seats that fit beside a card on a phone.
const NARROW_SEATS: f64 = 100.0;
/// The radius of a large seat, relative to the width of a card.
const RADIUS_PER_CARD_WIDTH: f64 = 0.07;
/// The weight of a line to a peer in [`Ring::traffic`]. A line to any other process has weight 1.
const PEER_WEIGHT: usize = 4;

impl Ring<'_> {
    /// Draws a node's seats next to its card and within `area`, where the fewest of its messages pass.
    pub(super) fn paint_seats(&self, canvas: &mut Canvas<'_>, log: &Log, card: Rect, area: Rect) {
        // The seats keep away from the area's left and right edges, but may reach a little beyond its top and bottom.
        let area = area.inset(space::M, -space::XS);
        for seats in &log.seats {
            let large_radius = (RADIUS_PER_CARD_WIDTH * self.size.width).max(space::XL);
            let is_free = |rect: &Rect| canvas.is_free(*rect) && area.encloses(*rect) && rect.gap(card) >= space::M;
            let mut places = Vec::new();
            let widest = (self.size.width + space::L).max(NARROW_SEATS);
            // The sizes to try, as (radius, greatest width, penalty). The best place has the least sum of traffic and
            // penalty.
            let sizes = [
                (large_radius, widest, 0),
                (large_radius, NARROW_SEATS + 2.0 * space::XL, 1),
                (space::XL, NARROW_SEATS, 4),
                (symbol::CROSS, NARROW_SEATS, 16),
            ];
            for (radius, width, penalty) in sizes {
                let size = seats.size(canvas, radius, width);
                let free = around(card, size, area).filter(|rect| is_free(rect) && self.is_on_side(*rect, card));
                places.extend(free.map(|rect| (self.traffic(canvas, card, rect) + penalty, rect)));
            }
            let best = places.into_iter().min_by_key(|(cost, _)| *cost).map(|(_, rect)| rect);
            // As a last resort, the seats shrink to the height of a line of text.
            let line = Rect { width: card.width, height: height::TEXT, ..card };
            let Some(place) = best.or_else(|| around(card, line, area).find(is_free)) else { continue };
            for mut item in seats.items(canvas, place) {
                item.owner = Some(log.id);
                canvas.add(Layer::Content, item);
            }
            canvas.cover(place);
        }
    }

    /// Estimates how much `rect` would be in the way of a card's messages.
    ///
    /// It samples the straight lines from the card to the other processes, and counts the points near `rect`. Most
    /// messages go to *peers*, which are the other nodes with a log, so those lines count more.
    fn traffic(&self, canvas: &Canvas<'_>, card: Rect, rect: Rect) -> usize {
        let passing = |other: &Rect| {
            let points =
                (1..SAMPLES).map(|sample| card.centre.toward(other.centre, f64::from(sample) / f64::from(SAMPLES)));
            let has_log = self.cards.iter().any(|(_, peer)| peer == other);
            // If a partition has moved the cards apart, only the nodes on the card's own side are peers.
            let is_peer = has_log && (self.is_in_place || self.is_on_side(*other, card));
            let reach = (self.size.height / 4.0).max(space::XXL);
            let count = points.filter(|point| !card.contains(*point) && rect.distance(*point) < reach).count();
            if is_peer { PEER_WEIGHT * count } else { count }
        };
        canvas.boxes.iter().map(passing).sum()
    }

    /// Returns whether `rect` is on the same side of the partition as `card`, which it always is without a partition.
    fn is_on_side(&self, rect: Rect, card: Rect) -> bool {
        !self.sides.is_divided() || self.areas.iter().any(|area| area.encloses(card) && area.encloses(rect))
    }
}

/// Returns the places next to a card for a box of `size`, the best first.
fn around(card: Rect, size: Rect, view: Rect) -> impl Iterator<Item = Rect> {
    let down = card.height / 2.0 + size.height / 2.0 + space::L;
    let across = card.width / 2.0 + size.width / 2.0 + space::L;
    let edge_aligned_x = (card.width - size.width).abs() / 2.0;
    let edge_aligned_y = (card.height - size.height).abs() / 2.0;
    // The box is first centred on the card, then aligned with its top or left edge, and then with the opposite edge.
    let alignments = [(0.0, 0.0), (-edge_aligned_x, -edge_aligned_y), (edge_aligned_x, edge_aligned_y)];
    // For each alignment, the box goes to the right of, left of, below and above the card.
    let offsets = alignments.into_iter().flat_map(move |(x, y)| [(across, y), (-across, y), (x, down), (x, -down)]);
    offsets.map(move |(x, y)| {
        // The box is moved sideways to stay one pixel inside the view.
        let x_min = view.left() + size.width / 2.0 + 1.0;
        let x_max = view.right() - size.width / 2.0 - 1.0;
        let x = (card.centre.x + x).min(x_max).max(x_min);
        Rect { centre: Point { x, y: card.centre.y + y }, ..size }
    })
}
