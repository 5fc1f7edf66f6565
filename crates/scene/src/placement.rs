//! The node layouts that a protocol can request.

use crate::layout::{Point, around};
use crate::{Rect, length};
use consistory_kernel::ProcessId;

/// How nodes are laid out.
#[derive(Clone, Debug, PartialEq)]
pub enum Place {
    /// In rows of these lengths, from the top. A single row is drawn as a ring.
    Rows(Vec<u16>),
    /// On a hash ring.
    Ring(KeyRing),
    /// At explicit positions, such as those from [`crate::layout::tree`].
    At(Vec<Point>),
}

/// A hash ring with 2³² positions, clockwise from 12 o'clock.
///
/// Markers are drawn at their exact positions on a circle in the centre of the view. Cards surround it in the same
/// order, evenly spaced so that they do not overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyRing {
    /// The position of each node, in id order.
    pub nodes: Vec<u32>,
    /// The positions and names of the keys.
    pub keys: Vec<(u32, String)>,
}

/// The geometry of a drawn [`KeyRing`].
#[derive(Clone, Debug, PartialEq)]
pub struct KeyFigure<'a> {
    /// The bounding box of the circle.
    pub circle: Rect,
    /// The marker of each node.
    pub nodes: Vec<(ProcessId, Point)>,
    /// The marker of each key.
    pub keys: Vec<Point>,
    /// The key labels that fit, each with its centre.
    pub names: Vec<(Point, &'a str)>,
}

/// The smallest legible diameter.
const ACROSS_LEAST: f64 = 64.0;
/// The inset of labels from the circle, and the minimum distance between them.
const NAME: f64 = 14.0;

impl KeyRing {
    /// Lays out the hash ring inside `ring`, a ring of cards the size of `card`. Returns `None` if there is not enough
    /// room.
    pub fn figure(&self, ring: Rect, card: Rect) -> Option<KeyFigure<'_>> {
        let across = 0.6 * (ring.width - card.width).min(ring.height - card.height);
        if across < ACROSS_LEAST {
            return None;
        }
        let circle = Rect { width: across, height: across, ..ring };
        let at = |place: u32, reach| circle.on_ring(around(f64::from(place) / f64::from(u32::MAX)), reach);
        let mut names: Vec<(Point, &str)> = Vec::new();
        for (place, name) in &self.keys {
            let middle = at(*place, 1.0 - 2.0 * NAME / across);
            if names.iter().all(|(other, _)| length(other.x - middle.x, other.y - middle.y) >= NAME) {
                names.push((middle, name));
            }
        }
        let nodes = (0..).map(ProcessId).zip(self.nodes.iter().map(|place| at(*place, 1.0))).collect();
        Some(KeyFigure { circle, nodes, keys: self.keys.iter().map(|(place, _)| at(*place, 1.0)).collect(), names })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_stand_at_their_places_and_names_keep_apart() {
        let keys = vec![(1 << 31, "x".to_owned()), ((1 << 31) + 9, "y".to_owned())];
        let (ring, card) = (KeyRing { nodes: vec![1 << 30], keys }, Rect::of(0.0, 0.0, 100.0, 100.0));
        let figure = ring.figure(Rect::of(0.0, 0.0, 600.0, 600.0), card).expect("there is room");
        let is_at = |point: Point, x: f64, y: f64| length(point.x - x, point.y - y) < 0.01;
        assert!(is_at(figure.nodes[0].1, 450.0, 300.0) && is_at(figure.keys[1], 300.0, 450.0), "{figure:?}");
        assert_eq!(figure.names.len(), 1);
        assert_eq!(ring.figure(Rect::of(0.0, 0.0, 600.0, 200.0), card), None);
    }
}
