//! [`Coordinator`]: a node that coordinates an operation on the replicas, such as a quorum read.
//!
//! The replicas' cards form a *row*. Each operation is a box in a horizontal *strip* above that row.

use super::card::Values;
use super::{GAP, Grid, PITCH_MAX, Replica, separated};
use crate::diagram::block::Element;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::{Chip, Role};
use crate::graphics::scale::{client, dashes, line};
use crate::graphics::{Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Tone};
use consistory_kernel::ProcessId;

/// The height of an operation.
pub(super) const HEIGHT: f64 = 46.0;
/// The least width to which an operation shrinks in order to stay on its side of a partition.
const WIDTH_MIN: f64 = 112.0;
/// The greatest fraction of the strip's width that one operation takes. A wider operation would block the route from
/// the outermost card to the clients.
const SHARE_MAX: f64 = 0.38;

/// An operation in [`super::Replicas`], drawn above the card of the node that coordinates it. If that node has no card
/// in the row, the operation is drawn as a card with the node's name.
#[derive(Clone, Debug, PartialEq)]
pub struct Coordinator {
    pub(super) node: ProcessId,
    chip: Chip,
    client: Option<ProcessId>,
}

impl Coordinator {
    /// Creates an operation that `node` coordinates. `client` is the client that waits for it, if any. A node may
    /// coordinate only one operation at a time.
    pub fn new(node: ProcessId, chip: Chip, client: Option<ProcessId>) -> Self {
        Self { node, chip, client }
    }

    /// Returns the node's [`Role`] as a coordinator. The messages of that role start and end at the operation's box
    /// instead of the node's card.
    pub fn role(&self) -> Role {
        Role { process: self.node, key: self.key(), sends: &[], receives: &[] }
    }

    /// Returns the key by which arrows refer to the operation.
    pub fn key(&self) -> String {
        Self::key_of(self.node)
    }

    /// Returns the key of the operation that a node coordinates.
    pub fn key_of(node: ProcessId) -> String {
        format!("coordinator/{}", node.0)
    }

    /// Returns the operation as a card, for a node that is not in the row.
    pub(super) fn card(&self) -> Replica {
        Replica::new(self.node).values([self.chip.clone()])
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        // A dotted line joins the operation to its waiting client. The line is left out if a property has just been
        // violated.
        if let Some(client) = self.client.and_then(|client| canvas.card(client))
            && !canvas.routing.is_at_violation
        {
            let ends = [Point { y: client.bottom(), ..client.centre }, Point { y: rect.top(), ..rect.centre }];
            let link = Shape::line(&ends, Ink::Tone(Tone::Client), line::THIN).patterned(dashes::DOTTED);
            canvas.add(Layer::Lines, Item::around(&format!("{}/client", self.key()), &ends).with(link));
        }
        let Some(card) = canvas.find(&self.node.into()) else {
            // The node has no card in the row, so the operation gets a card of its own.
            return self.card().paint(canvas, rect);
        };
        let is_down = canvas.is_down(self.node);
        let chip = if is_down { self.chip.clone().tone(Tone::Muted).faint() } else { self.chip.clone().tinted() };
        canvas.owner = Some(self.node);
        Values { key: self.key(), chips: vec![chip] }.paint(canvas, rect);
        // Another dotted line joins the operation to its node's card. It starts on the operation's bottom edge, as
        // near to the card as it can without touching a corner.
        let start = Point { y: rect.bottom(), ..rect.inset(HEIGHT / 2.0, 0.0).nearest(card.centre) };
        let ends = [start, Point { y: card.top(), ..card.centre }];
        let link = Shape::line(&ends, Ink::LineStrong, line::REGULAR).patterned(dashes::DOTTED);
        canvas.add(Layer::Lines, Item::around(&format!("{}/node", self.key()), &ends).with(link));
        canvas.owner = None;
        // No partition line may pass between the operation and its node. The operation and the space between the two
        // are therefore reserved as parts of the node.
        let centre_line = rect.expanded(-HEIGHT / 2.0);
        let between = Rect::around_points(&[centre_line.nearest(card.centre), card.centre]);
        canvas.reserved.content.push(rect);
        canvas.reserved.parts.extend([(self.node, rect), (self.node, between)]);
    }
}

/// Returns the part of `strip` that is on the node's side of the network partition. That part extends from the node's
/// card to the nearest cards of other sides.
fn own_side(canvas: &Canvas<'_>, node: ProcessId, card: Rect, mut strip: Rect) -> Rect {
    let others = canvas.sizing.scene.cards.iter().filter(|other| canvas.routing.separates(node, other.id));
    for other in others.filter_map(|other| canvas.card(other.id)) {
        // The part stops a little before the other card, but always includes the node's own card.
        strip = if other.centre.x < card.centre.x {
            let limit = card.left().min(other.right() + 2.0 * GAP);
            strip.with_left(strip.left().max(limit))
        } else {
            let limit = card.right().max(other.left() - 2.0 * GAP);
            strip.with_right(strip.right().min(limit))
        };
    }
    strip
}

/// Draws the operations in a strip. Each operation is as near to its node's card as the other operations allow.
/// Operations whose nodes have no card are evenly spaced.
pub(super) fn paint_all(canvas: &mut Canvas<'_>, coordinators: &[Coordinator], strip: Rect) {
    let grid = Grid::new(coordinators.len(), strip.width, GAP, 2.0 * PITCH_MAX);
    let preferred_box = |(index, coordinator): (usize, &Coordinator)| {
        let card = canvas.card(coordinator.node);
        let x = card.map_or(strip.centre.x + grid.offset(index), |card| card.centre.x);
        let width = client::WIDTH.min(SHARE_MAX * strip.width).min(grid.pitch - GAP);
        let side = card.map_or(strip, |card| own_side(canvas, coordinator.node, card, strip));
        // If its side of the partition is too narrow, the operation may use the whole strip.
        let side = if side.width >= width.min(WIDTH_MIN) { side } else { strip };
        let width = width.min(side.width);
        // The operation stays within `side` if its centre is at least half its width away from both ends.
        let allowed_centres = side.inset(width / 2.0, 0.0);
        Rect { centre: allowed_centres.nearest(Point { x, ..strip.centre }), width, ..strip }
    };
    let preferred_boxes = coordinators.iter().enumerate().map(preferred_box);
    let boxes = preferred_boxes.zip(coordinators).collect();
    for (rect, coordinator) in separated(boxes, strip) {
        coordinator.paint(canvas, rect);
    }
}
