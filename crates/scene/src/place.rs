//! Where a protocol wants its nodes to stand.

use crate::layout::{Point, around};
use crate::{Rect, length};
use consistory_kernel::ProcessId;

/// Where nodes stand.
#[derive(Clone, Debug, PartialEq)]
pub enum Place {
    /// In rows of so many, from the top; a single row is a ring.
    Rows(Vec<u16>),
    /// On a ring on which places mean something.
    Ring(KeyRing),
    /// Each at a point of its own, as [`crate::layout::tree`] gives them.
    At(Vec<Point>),
}

/// A ring of hashes: 2³² places, clockwise from 12 o'clock. Marks stand at their very places, on a circle in the middle of the
/// stage; cards stand around it in the same order and at equal distances, so that none covers another.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyRing {
    /// The place of each node, in the order of their ids.
    pub nodes: Vec<u32>,
    /// Keys with their places.
    pub keys: Vec<(u32, String)>,
}

/// A [`KeyRing`] as it is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyFigure<'a> {
    /// The box of the circle.
    pub circle: Rect,
    /// The mark of each node.
    pub nodes: Vec<(ProcessId, Point)>,
    /// The mark of each key.
    pub keys: Vec<Point>,
    /// The names of those that have room, each with its middle.
    pub names: Vec<(Point, &'a str)>,
}

/// A smaller circle could not be read.
const ACROSS_LEAST: f64 = 64.0;
/// How far inside the circle names stand, and how far from each other at least.
const NAME: f64 = 14.0;

impl KeyRing {
    /// The figure inside a ring of cards like that one; none where they leave no room.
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
