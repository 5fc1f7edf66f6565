//! The blocks that hold nothing but cards and clients.

use super::block::Element;
use super::canvas::Canvas;
use super::sizing::{MESSAGE_ROOM, Sizing};
use crate::graphics::{Variant, as_length, floor_count, from_middle};
use crate::layout::Point;
use crate::{Rect, Scene};
use consistory_kernel::ProcessId;

/// The least gap between processes in a row, and between rows.
const GAP_ACROSS: f64 = 10.0;
const GAP_DOWN: f64 = 8.0;
/// The gap that processes in a row get if there is room, so that messages between them are visible.
const GAP_MAX: f64 = 72.0;
/// The preferred and the greatest ratio of a cluster's horizontal radius to its vertical radius.
const STRETCH: f64 = 1.3;
const STRETCH_MAX: f64 = 2.4;

/// Nodes or clients in a row that wraps. A client shrinks to fit a narrow block.
#[derive(Debug, PartialEq)]
pub(super) enum Processes {
    Listed(Vec<ProcessId>),
    Clients,
}

impl Processes {
    fn ids(&self, scene: &Scene) -> Vec<ProcessId> {
        match self {
            Self::Listed(ids) => ids.clone(),
            Self::Clients => scene.client_ids().collect(),
        }
    }
}

/// Equal cells that hold processes.
struct Cells {
    width: f64,
    height: f64,
    columns: usize,
}

/// Returns cells of the size of the largest of these processes, divided evenly among rows of `row_width`.
fn cells(ids: &[ProcessId], sizing: &Sizing<'_>, row_width: f64) -> Cells {
    let Rect { width, height, .. } = ids.iter().map(|id| sizing.size_of(*id)).fold(Rect::default(), Rect::union);
    let rows = ids.len().div_ceil(floor_count((row_width + GAP_ACROSS + 0.5) / (width + GAP_ACROSS)).max(1));
    Cells { width, height, columns: ids.len().div_ceil(rows.max(1)).max(1) }
}

fn grid_height(ids: &[ProcessId], sizing: &Sizing<'_>, width: f64) -> f64 {
    let Cells { height, columns, .. } = cells(ids, sizing, width);
    (as_length(ids.len().div_ceil(columns)) * (height + GAP_DOWN) - GAP_DOWN).max(0.0)
}

fn place_in_grid(ids: &[ProcessId], canvas: &mut Canvas<'_>, rect: Rect) {
    let sizing = canvas.sizing;
    let Cells { width, height, columns } = cells(ids, &sizing, rect.width);
    let rows = as_length(ids.len().div_ceil(columns));
    let pitch = |space: f64, size: f64, cells: f64| ((space - size) / (cells - 1.0).max(1.0)).min(size + GAP_MAX);
    let across = pitch(rect.width, width, as_length(columns));
    let down = pitch(rect.height, height, rows);
    for (row, ids) in ids.chunks(columns).enumerate() {
        for (column, id) in ids.iter().enumerate() {
            let x = rect.centre.x + from_middle(column, ids.len(), across);
            let centre = Point { x, y: rect.centre.y + (as_length(row) - (rows - 1.0) / 2.0) * down };
            let Rect { width, height, .. } = sizing.size_of(*id);
            canvas.place(*id, Rect { centre, width: width.min(rect.width.max(sizing.card().width)), height });
        }
    }
}

impl Element for Processes {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        let ids = self.ids(sizing.scene);
        (as_length(ids.len()) * (cells(&ids, sizing, 0.0).width + GAP_ACROSS) - GAP_ACROSS).max(0.0)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        grid_height(&self.ids(sizing.scene), sizing, width)
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(self.ids(sizing.scene));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        place_in_grid(&self.ids(canvas.sizing.scene), canvas, rect);
    }
}

/// All nodes in the scene's own arrangement, or in a grid if that is too wide.
#[derive(Debug, PartialEq)]
pub(super) struct Cluster;

/// The scene's positions, and the distances that keep its cards apart.
struct Arrangement {
    points: Vec<Point>,
    bounds: Rect,
    card: Rect,
    gap: f64,
}

impl Arrangement {
    fn new(sizing: &Sizing<'_>) -> Self {
        let points = sizing.scene.positions();
        Self { bounds: Rect::around_points(&points), points, card: sizing.card(), gap: sizing.card_gap() }
    }

    /// Returns two radii for each pair of cards: the horizontal radius that puts them side by side, and the vertical
    /// radius that puts one above the other. Either is enough to separate them.
    fn separations(&self, gap_across: f64) -> impl Iterator<Item = (f64, f64)> {
        let radius = |size: f64, distance: f64| size / distance.abs().max(f64::EPSILON);
        let pairs_with_earlier = |(index, later)| self.points[..index].iter().map(move |earlier| (earlier, later));
        let width = self.card.width + gap_across;
        let height = self.card.height + self.gap;
        let pairs = self.points.iter().enumerate().flat_map(pairs_with_earlier);
        pairs.map(move |(one, other): (&Point, &Point)| {
            (radius(width, one.x - other.x), radius(height, one.y - other.y))
        })
    }

    fn radius_x(&self, width: f64) -> f64 {
        (width - self.card.width).max(0.0) / self.bounds.width.max(f64::EPSILON)
    }

    /// Returns the least vertical radius at a width, or `None` if the arrangement would be unrecognisably tall.
    fn radius_y(&self, width: f64) -> Option<f64> {
        let radius_x = self.radius_x(width) + 0.5;
        let least =
            self.separations(GAP_ACROSS / 2.0).filter(|(x, _)| *x > radius_x).map(|(_, y)| y).fold(0.0, f64::max);
        (least <= STRETCH_MAX * radius_x).then_some(least)
    }
}

impl Element for Cluster {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        let arrangement = Arrangement::new(sizing);
        let radius_x = arrangement.separations(arrangement.gap).map(|(x, y)| x.min(y * STRETCH)).fold(0.0, f64::max);
        arrangement.card.width + radius_x * arrangement.bounds.width
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        // More width does not flatten the arrangement further.
        let capped = width.min(self.width(sizing) * 1.15);
        let arrangement = Arrangement::new(sizing);
        // Small cards can be packed so closely that no label fits between them.
        let has_small_cards = sizing.variant == Variant::Heading || sizing.is_slim;
        let room = if has_small_cards { sizing.message_room.min(MESSAGE_ROOM) } else { 0.0 };
        room + match arrangement.radius_y(capped) {
            Some(radius_y) => arrangement.card.height + radius_y * arrangement.bounds.height,
            None => grid_height(&sizing.scene.node_ids().collect::<Vec<_>>(), sizing, width),
        }
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(sizing.scene.node_ids());
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let ids: Vec<ProcessId> = canvas.sizing.scene.node_ids().collect();
        let arrangement = Arrangement::new(&canvas.sizing);
        let Some(least_y) = arrangement.radius_y(rect.width) else { return place_in_grid(&ids, canvas, rect) };
        let Arrangement { bounds, card, .. } = arrangement;
        let widest = arrangement.radius_x(rect.width);
        // With no card at its lowest point, a ring reaches further down than the cards do.
        let has_ring = canvas.sizing.scene.is_ring() && ids.len() > 2;
        let tallest_ring = if has_ring { (rect.height - card.height / 2.0) / 2.0 } else { f64::INFINITY };
        let tallest = tallest_ring.min((rect.height - card.height).max(0.0) / bounds.height.max(f64::EPSILON));
        let radius_y = tallest.min(widest * STRETCH).max(least_y);
        let needed_x = arrangement.separations(arrangement.gap).filter(|(_, y)| *y > radius_y + 0.5).map(|(x, _)| x);
        let radius_x = widest.min(needed_x.fold(radius_y * STRETCH_MAX, f64::max));
        let overhang = if has_ring { ((1.0 - bounds.bottom()) * radius_y - card.height / 2.0).max(0.0) } else { 0.0 };
        let centre = Point {
            x: rect.centre.x - bounds.centre.x * radius_x,
            y: rect.centre.y - bounds.centre.y * radius_y - overhang / 2.0,
        };
        let ring = Rect { centre, width: 2.0 * radius_x, height: 2.0 * radius_y };
        for (id, point) in ids.into_iter().zip(&arrangement.points) {
            canvas.place_at(id, ring.on_ring(*point, 1.0));
        }
        canvas.cluster = Some(ring);
        canvas.traffic = Some(ring);
    }
}
