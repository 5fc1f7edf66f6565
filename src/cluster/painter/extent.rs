//! Makes the canvas only as wide as the things that are painted on it. A smaller canvas is faster, because a browser
//! without a GPU clears and copies the whole canvas in each frame.

use super::{Frame, Painter};
use consistory_scene::Rect;

/// The canvas's left and right edges are rounded to multiples of this many CSS pixels. At the usual zoom levels, the
/// edges then fall exactly on device pixels.
const GRID: f64 = 32.0;
/// The margin on each side of what is painted, in radii of a message's glyph.
const MARGIN_IN_GLYPH_RADII: f64 = 3.0;

/// A range of x coordinates, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Extent {
    pub(super) left: f64,
    pub(super) right: f64,
}

impl Extent {
    /// The range that contains nothing.
    pub(super) const NONE: Self = Self { left: f64::INFINITY, right: f64::NEG_INFINITY };

    pub(super) fn width(self) -> f64 {
        (self.right - self.left).max(0.0)
    }

    fn of(rect: Rect) -> Self {
        Self { left: rect.left(), right: rect.right() }
    }

    fn union(self, other: Self) -> Self {
        Self { left: self.left.min(other.left), right: self.right.max(other.right) }
    }

    /// Returns the range with a margin on both sides, rounded outwards to the grid.
    fn padded(self, margin: f64) -> Self {
        let left = ((self.left - margin) / GRID).floor() * GRID;
        let right = ((self.right + margin) / GRID).ceil() * GRID;
        Self { left, right }
    }

    fn within(self, view_width: f64) -> Self {
        Self { left: self.left.max(0.0).min(view_width), right: self.right.min(view_width) }
    }
}

impl Painter {
    /// Returns the extent that the canvas needs for a frame. The frame's messages must already have their positions.
    ///
    /// Resizing a canvas is slow. The canvas therefore grows as needed, but shrinks only when the view's width changes.
    pub(super) fn extent_for(&self, frame: &Frame<'_>) -> Extent {
        let layout = frame.layout;
        // A dragged card, or a message without a laid-out route, can be anywhere in the view.
        let has_unrouted_messages = self.layer.tracks.len() < frame.scene.flights.len();
        if frame.dragged.is_some() || has_unrouted_messages {
            return Extent { left: 0.0, right: layout.width };
        }
        // Comparing the bits tests the two floats for exact equality.
        let is_same_width = self.view_width.to_bits() == layout.width.to_bits();
        let previous = if is_same_width { self.extent } else { Extent::NONE };
        let needed = self.painted_extent(frame).padded(MARGIN_IN_GLYPH_RADII * layout.glyph());
        needed.union(previous).within(layout.width)
    }

    fn painted_extent(&self, frame: &Frame<'_>) -> Extent {
        // The timers, and the arrows between rows, lie within the width of the cards.
        let cards = frame.layout.cards.iter().map(|(_, rect)| *rect);
        // A track holds the route of one message. `piece(0.0, 1.0)` returns the points of the route from start to end.
        let routes = self.layer.tracks.iter().map(|track| Rect::around_points(&track.route.piece(0.0, 1.0)));
        let drawn_items = self.layer.drawing.items.iter().map(|item| item.bounds).filter(|bounds| bounds.width > 0.0);
        // A mark is a message at its current position.
        let messages = self.marks.iter().map(|mark| mark.rect);
        // A sprite is an item that is animated while the figure changes. `sprites(0.0)` returns the sprites at the
        // start of the animation, when they are widest.
        let sprites = self.transitions.iter().flat_map(|running| running.transition.sprites(0.0));
        let sprites = sprites.map(|sprite| sprite.visible.scaled(sprite.scale).translated(sprite.origin));
        let rects = cards.chain(routes).chain(drawn_items).chain(messages).chain(sprites);
        rects.map(Extent::of).fold(Extent::NONE, Extent::union)
    }
}
