//! The node layouts that a protocol can request.

use crate::Rect;
use crate::layout::{Point, on_circle};
use consistory_kernel::ProcessId;

/// How nodes are laid out.
#[derive(Clone, Debug, PartialEq)]
pub enum Placement {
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
pub struct KeyRingGeometry<'a> {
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
const DIAMETER_MIN: f64 = 64.0;
/// The inset of labels from the circle, and the minimum distance between them.
const LABEL_SPACING: f64 = 14.0;

impl KeyRing {
    /// Lays out the hash ring inside `ring`, a ring of cards the size of `card`. Returns `None` if there is not enough
    /// room.
    pub(crate) fn geometry(&self, ring: Rect, card: Rect) -> Option<KeyRingGeometry<'_>> {
        let diameter = 0.6 * (ring.width - card.width).min(ring.height - card.height);
        if diameter < DIAMETER_MIN {
            return None;
        }
        let circle = Rect { width: diameter, height: diameter, ..ring };
        let at = |position: u32, scale| circle.on_ring(on_circle(f64::from(position) / f64::from(u32::MAX)), scale);
        let mut names: Vec<(Point, &str)> = Vec::new();
        for (position, name) in &self.keys {
            let middle = at(*position, 1.0 - 2.0 * LABEL_SPACING / diameter);
            if names.iter().all(|(other, _)| middle.distance(*other) >= LABEL_SPACING) {
                names.push((middle, name));
            }
        }
        let nodes = (0..).map(ProcessId).zip(self.nodes.iter().map(|position| at(*position, 1.0))).collect();
        let keys = self.keys.iter().map(|(position, _)| at(*position, 1.0)).collect();
        Some(KeyRingGeometry { circle, nodes, keys, names })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markers_are_exact_and_labels_do_not_overlap() {
        let keys = vec![(1 << 31, "x".to_owned()), ((1 << 31) + 9, "y".to_owned())];
        let ring = KeyRing { nodes: vec![1 << 30], keys };
        let card = Rect::from_top_left(0.0, 0.0, 100.0, 100.0);
        let geometry = ring.geometry(Rect::from_top_left(0.0, 0.0, 600.0, 600.0), card).expect("there is room");
        let is_at = |point: Point, x: f64, y: f64| point.distance(Point { x, y }) < 0.01;
        let (_, node_marker) = geometry.nodes[0];
        assert!(is_at(node_marker, 450.0, 300.0) && is_at(geometry.keys[1], 300.0, 450.0), "{geometry:?}");
        assert_eq!(geometry.names.len(), 1);
        assert_eq!(ring.geometry(Rect::from_top_left(0.0, 0.0, 600.0, 200.0), card), None);
    }
}
