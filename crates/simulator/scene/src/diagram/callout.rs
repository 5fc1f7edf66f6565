//! [`Callout`]: a label that points at the node where something important has just happened.

use super::Chip;
use super::canvas::{CHIP_HEIGHT, Canvas};
use super::sizing::Verdicts;
use crate::layout::Point;
use crate::{Rect, Text, Tone, length};
use consistory_kernel::ProcessId;

/// The height of a label that fits between two rows of a small figure.
const LOW_HEIGHT: f64 = 15.0;
/// The least distance of the label from the card.
const MARGIN: f64 = 3.5;
/// The horizontal and the vertical distance between the places that are tried for the label.
const STEP_ACROSS: f64 = 10.0;
const STEP_DOWN: f64 = 6.0;
/// The number of steps that are tried in each direction from the card.
const STEPS_MAX: i32 = 24;
/// The greatest distance of the full text from the card.
const NEAR: f64 = 16.0;
/// How much farther a label goes to keep off frames, tables and the space between the cards, where messages travel.
const DETOUR: f64 = 40.0;
/// The part of a ring's radius within which messages travel.
const TRAFFIC_RADIUS: f64 = 0.9;

/// An event at a node, such as its election. It takes no space of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Callout {
    node: ProcessId,
    text: Text,
    short: Text,
    tone: Tone,
}

impl Callout {
    /// Creates a callout of a few words, with a symbol or a `short` text for when the words have no room.
    pub fn new(node: ProcessId, text: Text, short: Text, tone: Tone) -> Self {
        Self { node, text, short, tone }
    }

    /// Places the label at the nearest free place within `area`.
    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, area: Rect) {
        if self.tone == Tone::Bad && canvas.sizing.verdicts == Verdicts::Hidden {
            return;
        }
        let Some(card) = canvas.card(self.node).map(|card| card.expanded(MARGIN)) else { return };
        // Above a slot of a log's row, the label would seem to be about that entry.
        let slots = canvas.routing.columns.as_ref().filter(|columns| columns.rows.contains(&self.node));
        let card = slots.map_or(card, |columns| card.with_right(columns.slots.left));
        let key = format!("callout/{}/{}", self.text.key, self.node.0);
        canvas.describe(format!("{}: {}", canvas.name(self.node), canvas.translate(&self.text)));
        // A partition line and its lost messages need the space more than routine progress does.
        let near = if self.tone == Tone::Good && !canvas.sizing.scene.groups.is_empty() { 0.0 } else { NEAR };
        let forms = [
            (&self.text, near, CHIP_HEIGHT),
            (&self.short, f64::INFINITY, CHIP_HEIGHT),
            (&self.short, f64::INFINITY, LOW_HEIGHT),
        ];
        for (text, cost_max, height) in forms {
            let chip = Chip::new(text.clone()).title(self.text.clone()).tone(self.tone).solid();
            let size = Rect { height, ..chip.rect_at(canvas, card.centre, area.width) };
            if let Some(rect) = place(canvas, size, card, area, cost_max) {
                return canvas.paint_label(&key, &chip, rect, Some(card.nearest(rect.centre)));
            }
        }
        canvas.omit(&key);
    }
}

/// Returns the free place for a box of `size` that has the lowest cost, if that is below `cost_max`. The cost is mainly
/// the distance from the card.
fn place(canvas: &Canvas<'_>, size: Rect, card: Rect, area: Rect, cost_max: f64) -> Option<Rect> {
    let left = area.left() + size.width / 2.0 + 1.0;
    let right = area.right() - size.width / 2.0 - 1.0;
    let is_in_traffic = |rect: Rect| {
        canvas.traffic.is_some_and(|ring| {
            let at = rect.nearest(ring.centre);
            length((at.x - ring.centre.x) / ring.width, (at.y - ring.centre.y) / ring.height) < TRAFFIC_RADIUS / 2.0
        })
    };
    let mut best_place = None;
    let mut best_cost = cost_max;
    for (column, row) in outward(STEPS_MAX).flat_map(|column| outward(STEPS_MAX).map(move |row| (column, row))) {
        let x = (card.centre.x + column * STEP_ACROSS).min(right).max(left);
        let rect = Rect { centre: Point { x, y: card.centre.y + row * STEP_DOWN }, ..size };
        let gap = rect.gap(card);
        if (0.0..best_cost).contains(&gap) && area.encloses(rect) && canvas.is_free(rect) {
            let is_quiet = rect.is_clear_of(&canvas.reserved.content, 0.0) && !is_in_traffic(rect);
            // Among places with the same gap, the one nearest to the card's centre wins.
            let cost = gap + rect.distance(card.centre) / 20.0 + if is_quiet { 0.0 } else { DETOUR };
            if cost < best_cost {
                best_place = Some(rect);
                best_cost = cost;
            }
        }
    }
    best_place
}

/// Returns 0, −1, 1, −2, 2 and so on, up to `reach`.
fn outward(reach: i32) -> impl Iterator<Item = f64> {
    (0..=reach).flat_map(|step| [-step, step]).skip(1).map(f64::from)
}
