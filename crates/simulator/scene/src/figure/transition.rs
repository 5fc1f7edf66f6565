//! Shows how a figure has changed: an entry lands in its slot, a commit sweeps along the logs, a removed entry falls
//! away.
//!
//! A figure always shows the new state, and a transition is only drawn on top of the figure. A transition is a pure
//! function of the old figure, the new figure and a *phase*, which runs from 0 to 1.

use super::Figure;
use crate::Rect;
use crate::graphics::scale::space;
use crate::graphics::{Fill, Item};
use crate::layout::Point;

/// The size at which a landing item starts, relative to its final size.
const LANDING_SCALE: f64 = 1.3;
/// How far a removed item falls, relative to its height.
const FALL: f64 = 1.1;

/// An item as a transition draws it in one frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sprite<'a> {
    /// The item, whose own origin is ignored.
    pub item: &'a Item,
    /// Where its origin is, in CSS pixels.
    pub origin: Point,
    /// The factor that converts the item's coordinates to CSS pixels.
    pub scale: f64,
    /// Its opacity.
    pub opacity: f64,
    /// The part that is drawn, in the item's own units and relative to its origin.
    pub visible: Rect,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Motion {
    /// The new item shrinks into its place.
    Land,
    /// The old item is wiped away from the left.
    Sweep,
    /// The old item falls and fades.
    Fall,
}

/// The motion of a slot (the place of a log entry) or a seat (the place of a quorum's member).
#[derive(Clone, Debug, PartialEq)]
struct Change {
    motion: Motion,
    item: Item,
    /// The factor that converts the item's coordinates to CSS pixels.
    scale: f64,
}

/// The changes from one figure to the next.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Transition {
    changes: Vec<Change>,
}

impl Transition {
    /// The duration in milliseconds of real time, whatever the speed of playback.
    pub const DURATION_MS: f64 = 420.0;

    /// Finds the slots and seats that two figures fill differently.
    pub fn between(before: &Figure, after: &Figure) -> Self {
        let mut changes = Vec::new();
        let earlier: Vec<(&Item, f64)> = places(before).collect();
        for (new, scale) in places(after) {
            // An item whose width has changed is not animated.
            let is_same_place = |old: &&Item| old.key == new.key && (old.bounds.width - new.bounds.width).abs() < 1.0;
            let Some(old) = earlier.iter().map(|(item, _)| *item).find(is_same_place) else { continue };
            let mut add = |motion, item: &Item| {
                changes.push(Change { motion, item: Item { origin: new.origin, ..item.clone() }, scale });
            };
            let was_filled = old.fill != Some(Fill::Empty);
            let is_filled = new.fill != Some(Fill::Empty);
            let has_same_content = was_filled && is_filled && old.title == new.title;
            if has_same_content {
                if (old.fill, new.fill) == (Some(Fill::Pending), Some(Fill::Settled)) {
                    add(Motion::Sweep, old);
                }
                continue;
            }
            if is_filled {
                add(Motion::Land, new);
            }
            // Only log entries fall away. A seat does not, because it merely becomes empty when its quorum is no
            // longer needed. Entries are clickable and seats are not, so only an entry has a `subject`.
            let was_entry = was_filled && old.subject.is_some();
            if was_entry {
                add(Motion::Fall, old);
            }
        }
        Self { changes }
    }

    /// Returns whether nothing has changed.
    pub fn is_empty(&self) -> bool {
        self.changes.is_empty()
    }

    /// Returns what is drawn over the later figure at a phase from 0 to 1, always in the same order. From phase 1 on,
    /// nothing is drawn.
    pub fn sprites(&self, phase: f64) -> impl Iterator<Item = Sprite<'_>> {
        // A sweep is one front that moves from left to right across all swept items.
        let swept =
            self.changes.iter().filter(|change| change.motion == Motion::Sweep).map(|change| change.item.bounds);
        let front = swept.reduce(Rect::union).map_or(0.0, |all| all.left() + phase * all.width);
        let shown = if phase < 1.0 { &self.changes[..] } else { &[] };
        shown.iter().map(move |Change { motion, item, scale }| {
            let origin = Point { x: item.origin.x * scale, y: item.origin.y * scale };
            let whole = item.bounds.centred().expanded(space::XXS);
            let resting = Sprite { item, origin, scale: *scale, opacity: 1.0, visible: whole };
            let remaining = 1.0 - phase;
            match motion {
                // The excess size shrinks with the cube of the remaining time, so the item slows down as it lands.
                Motion::Land => Sprite {
                    scale: scale * (1.0 + (LANDING_SCALE - 1.0) * remaining * remaining * remaining),
                    ..resting
                },
                Motion::Sweep => {
                    let left = (front - item.origin.x).clamp(whole.left(), whole.right());
                    let visible = Rect::from_top_left(left, whole.top(), whole.right() - left, whole.height);
                    Sprite { visible, ..resting }
                }
                // The item accelerates as under gravity, so the distance grows with the square of the time.
                Motion::Fall => {
                    let y = origin.y + FALL * phase * phase * item.bounds.height * scale;
                    Sprite { origin: Point { y, ..origin }, opacity: 1.0 - phase * phase, ..resting }
                }
            }
        })
    }
}

/// Returns a figure's slots and seats, each with the scale of its drawing.
fn places(figure: &Figure) -> impl Iterator<Item = (&Item, f64)> {
    figure
        .drawings()
        .flat_map(|drawing| drawing.items.iter().filter(|item| item.fill.is_some()).map(|item| (item, drawing.scale)))
}
