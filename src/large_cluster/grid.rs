//! The geometry of a large cluster: a square grid in blocks of ten rows and columns, and its visible part.

use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{Rect, grid_width};

/// The number of rows or columns in a block.
const BLOCK: u32 = 10;
/// The gap between blocks, as a fraction of a cell.
const GAP: f64 = 0.6;
/// The limit of zooming in, as the number of visible cells per row. A small view may show fewer, so that a cell fits a
/// card.
const VISIBLE_CELLS_MIN: f64 = 3.2;
const CARD_CELL_SIZE: f64 = 124.0;

/// The visible part of the grid: its top left corner and its width, in cells.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Region {
    pub(crate) corner: Point,
    pub(crate) width: f64,
}

/// The grid of nodes as shown on screen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Grid {
    pub(crate) nodes: u32,
    /// The number of nodes per row.
    pub(crate) side: u32,
    /// The side length of the view, in pixels.
    pub(crate) length: f64,
    region: Region,
}

impl Grid {
    /// Creates a grid of `nodes` cells in a view of side `length`. Without a `region`, the whole grid is visible.
    pub(crate) fn new(nodes: usize, length: f64, region: Option<Region>) -> Self {
        let nodes = u16::try_from(nodes).unwrap_or(u16::MAX);
        let side = u32::from(grid_width(nodes));
        let whole = Region { corner: Point::default(), width: extent(side) };
        Self { nodes: u32::from(nodes), side, length, region: region.unwrap_or(whole) }
    }

    /// Returns whether the whole grid is visible.
    pub(crate) fn shows_all(&self) -> bool {
        self.region.width >= extent(self.side)
    }

    /// Returns the side length of a cell, in pixels.
    pub(crate) fn cell(&self) -> f64 {
        self.length / self.region.width
    }

    /// Returns the top left corner of a node's cell, in pixels. It may be outside the view.
    pub(crate) fn place(&self, node: ProcessId) -> Point {
        let node = u32::from(node.0);
        let at = |index: u32, from: f64| (offset(index) - from) * self.cell();
        Point { x: at(node % self.side, self.region.corner.x), y: at(node / self.side, self.region.corner.y) }
    }

    /// Returns the centre of a node's cell, in pixels.
    pub(crate) fn centre_of(&self, node: ProcessId) -> Point {
        let Point { x, y } = self.place(node);
        Point { x: x + self.cell() / 2.0, y: y + self.cell() / 2.0 }
    }

    /// Zooms by `factor` around `node` if it is visible, and otherwise around the centre.
    pub(crate) fn zoomed_at_node(&self, factor: f64, node: Option<ProcessId>) -> Option<Region> {
        let is_in_view = |at: &Point| [at.x, at.y].iter().all(|at| (0.0..self.length).contains(at));
        let centre = Point { x: self.length / 2.0, y: self.length / 2.0 };
        self.zoomed(factor, node.map(|node| self.centre_of(node)).filter(is_in_view).unwrap_or(centre))
    }

    /// Returns the bounds of the whole grid in pixels, which exceed the view when zoomed in.
    pub(crate) fn bounds(&self) -> Rect {
        let (Point { x, y }, side) = (self.place(ProcessId(0)), extent(self.side) * self.cell());
        Rect::from_top_left(x, y, side, side)
    }

    /// Returns the nodes that are at least partly visible.
    pub(crate) fn in_view(&self) -> impl Iterator<Item = ProcessId> {
        let stretch = |from: f64| {
            index_at(from).unwrap_or(0)..=index_at(from + self.region.width).unwrap_or(0).min(self.side - 1)
        };
        let row = move |row: u32| stretch(self.region.corner.x).map(move |column| row * self.side + column);
        let nodes = stretch(self.region.corner.y).flat_map(row).filter(|node| *node < self.nodes);
        nodes.filter_map(|node| u16::try_from(node).ok().map(ProcessId))
    }

    /// Returns the node at a position in pixels.
    pub(crate) fn node_at(&self, place: Point) -> Option<ProcessId> {
        if place.x.max(place.y) >= self.length {
            return None;
        }
        let column = index_at(place.x / self.cell() + self.region.corner.x)?;
        let row = index_at(place.y / self.cell() + self.region.corner.y)?;
        let node = row.checked_mul(self.side)?.checked_add(column)?;
        (column < self.side && node < self.nodes).then_some(())?;
        u16::try_from(node).ok().map(ProcessId)
    }

    /// Returns the visible region after zooming by `factor` around a fixed point, or `None` if that is the whole grid.
    pub(crate) fn zoomed(&self, factor: f64, at: Point) -> Option<Region> {
        let width = (self.region.width / factor).max(VISIBLE_CELLS_MIN.min(self.length / CARD_CELL_SIZE));
        if width >= extent(self.side) {
            return None;
        }
        let still = |corner: f64, place: f64| corner + place / self.length * (self.region.width - width);
        let corner = Point { x: still(self.region.corner.x, at.x), y: still(self.region.corner.y, at.y) };
        Some(self.clamped(Region { corner, width }))
    }

    /// Returns the visible region after panning by an offset in pixels.
    pub(crate) fn panned(&self, by: Point) -> Option<Region> {
        let corner =
            Point { x: self.region.corner.x - by.x / self.cell(), y: self.region.corner.y - by.y / self.cell() };
        (!self.shows_all()).then(|| self.clamped(Region { corner, ..self.region }))
    }

    /// Returns the visible region after the smallest pan that reveals a node.
    pub(crate) fn revealing(&self, node: ProcessId) -> Option<Region> {
        let (place, cell) = (self.place(node), self.cell());
        let beyond = |at: f64| if at < 0.0 { -at } else { (self.length - cell - at).min(0.0) };
        self.panned(Point { x: beyond(place.x), y: beyond(place.y) })
    }

    fn clamped(&self, region: Region) -> Region {
        let corner_max = extent(self.side) - region.width;
        let clamp = |at: f64| at.min(corner_max).max(0.0);
        Region { corner: Point { x: clamp(region.corner.x), y: clamp(region.corner.y) }, ..region }
    }
}

/// Returns the start of a row or column, in cells.
fn offset(index: u32) -> f64 {
    f64::from(index) + f64::from(index / BLOCK) * GAP
}

/// Returns the length of `count` rows or columns with their gaps, in cells.
fn extent(count: u32) -> f64 {
    offset(count.saturating_sub(1)) + 1.0
}

/// Returns the row or column at an offset. A gap belongs to the preceding one, and a negative offset gives `None`.
fn index_at(offset: f64) -> Option<u32> {
    if offset < 0.0 {
        return None;
    }
    let block = f64::from(BLOCK) + GAP;
    let blocks = (offset / block).floor();
    let rest = (offset - blocks * block).floor().min(f64::from(BLOCK - 1));
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the grid has few rows")]
    let index = blocks as u32 * BLOCK + rest as u32;
    Some(index)
}

#[cfg(test)]
mod tests {
    use super::{Grid, Region};
    use consistory_kernel::ProcessId;
    use consistory_scene::layout::Point;

    #[test]
    fn hit_testing_finds_every_node() {
        for (nodes, region) in
            [(10_000, None), (65, None), (1_000, Some(Region { corner: Point { x: 3.0, y: 5.5 }, width: 8.0 }))]
        {
            let grid = Grid::new(nodes, 560.0, region);
            let half = grid.cell() / 2.0;
            for node in (0..).map(ProcessId).take(nodes) {
                let Point { x, y } = grid.place(node);
                let is_in_view = x.max(y) + half < grid.length;
                let expected = is_in_view.then_some(node);
                assert_eq!(grid.node_at(Point { x: x + half, y: y + half }), expected, "{node} of {nodes}");
            }
        }
    }

    #[test]
    fn partly_visible_nodes_are_in_view() {
        let near = Grid::new(10_000, 560.0, Some(Region { corner: Point { x: 3.5, y: 5.2 }, width: 1.6 }));
        assert_eq!(near.in_view().map(|id| id.0).collect::<Vec<_>>(), [503, 504, 505, 603, 604, 605]);
        assert_eq!(Grid::new(65, 90.0, None).in_view().count(), 65);
    }

    #[test]
    fn the_grid_fills_the_view_exactly() {
        let grid = Grid::new(10_000, 560.0, None);
        let last = grid.place(ProcessId(9_999));
        assert!((last.x + grid.cell() - 560.0).abs() < 1e-6 && (last.y + grid.cell() - 560.0).abs() < 1e-6);
        for outside in [(-1.0, 5.0), (561.0, 5.0), (5.0, 561.0)] {
            assert_eq!(grid.node_at(Point { x: outside.0, y: outside.1 }), None);
        }
        // With 65 nodes, the last row has two.
        let few = Grid::new(65, 90.0, None);
        let Point { x, y } = few.place(ProcessId(64));
        assert_eq!(few.node_at(Point { x: x + few.cell() * 1.5, y: y + 1.0 }), None);
    }

    #[test]
    fn zooming_keeps_the_node_under_the_pointer() {
        let whole = Grid::new(10_000, 560.0, None);
        let at = Point { x: 200.0, y: 300.0 };
        let before = whole.node_at(at);
        let near = Grid::new(10_000, 560.0, whole.zoomed(8.0, at));
        assert_eq!(near.node_at(at), before);
        assert!(near.cell() > 7.9 * whole.cell());
        assert_eq!(near.zoomed(0.01, at), None, "zooming far out shows the whole grid");
        let corner = Grid::new(10_000, 560.0, near.panned(Point { x: 1e6, y: 1e6 }));
        assert_eq!(corner.node_at(Point { x: 1.0, y: 1.0 }), Some(ProcessId(0)), "panning stops at the edge");
        let shown = Grid::new(10_000, 560.0, corner.revealing(ProcessId(9_999)));
        let Point { x, y } = shown.place(ProcessId(9_999));
        assert!(x >= -1e-6 && x + shown.cell() <= 560.0 + 1e-6 && y >= -1e-6 && y + shown.cell() <= 560.0 + 1e-6);
    }
}
