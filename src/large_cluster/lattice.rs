//! The geometry of a large cluster: a square grid in blocks of ten rows and columns, and its visible part.

use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{Rect, crowd_row};

/// The number of rows or columns in a block.
const TEN: u32 = 10;
/// The gap between blocks, as a fraction of a cell.
const GAP: f64 = 0.6;
/// The limit of zooming in, as the number of visible cells per row. A small view may show fewer, so that a cell fits a
/// card.
const LEAST: f64 = 3.2;
const CARD: f64 = 124.0;

/// The visible part of the grid: its top left corner and its width, in cells.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Lens {
    pub(crate) corner: Point,
    pub(crate) across: f64,
}

/// The grid of nodes as shown on screen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Lattice {
    nodes: u32,
    /// The number of nodes per row.
    side: u32,
    /// The side length of the view, in pixels.
    pub(crate) length: f64,
    lens: Lens,
}

impl Lattice {
    /// Creates a grid of `nodes` cells in a view of side `length`. Without a `region`, the whole grid is visible.
    pub(crate) fn new(nodes: usize, length: f64, lens: Option<Lens>) -> Self {
        let nodes = u16::try_from(nodes).unwrap_or(u16::MAX);
        let side = u32::from(crowd_row(nodes));
        let whole = Lens { corner: Point::default(), across: extent(side) };
        Self { nodes: u32::from(nodes), side, length, lens: lens.unwrap_or(whole) }
    }

    /// Returns the number of nodes.
    pub(crate) fn nodes(&self) -> usize {
        self.nodes as usize
    }

    /// Returns the number of nodes per row.
    pub(crate) fn row(&self) -> u32 {
        self.side
    }

    /// Returns the centre of the view, in pixels.
    pub(crate) fn middle(&self) -> Point {
        Point { x: self.length / 2.0, y: self.length / 2.0 }
    }

    /// Returns whether the whole grid is visible.
    pub(crate) fn is_whole(&self) -> bool {
        self.lens.across >= extent(self.side)
    }

    /// Returns the side length of a cell, in pixels.
    pub(crate) fn cell(&self) -> f64 {
        self.length / self.lens.across
    }

    /// Returns the top left corner of a node's cell, in pixels. It may be outside the view.
    pub(crate) fn place(&self, node: ProcessId) -> Point {
        let node = u32::from(node.0);
        let at = |number: u32, from: f64| (offset(number) - from) * self.cell();
        Point { x: at(node % self.side, self.lens.corner.x), y: at(node / self.side, self.lens.corner.y) }
    }

    /// Returns the centre of a node's cell, in pixels.
    pub(crate) fn middle_of(&self, node: ProcessId) -> Point {
        let Point { x, y } = self.place(node);
        Point { x: x + self.cell() / 2.0, y: y + self.cell() / 2.0 }
    }

    /// Zooms by `factor` around `node` if it is visible, and otherwise around the centre.
    pub(crate) fn zoomed_to(&self, factor: f64, node: Option<ProcessId>) -> Option<Lens> {
        let is_in_view = |at: &Point| [at.x, at.y].iter().all(|at| (0.0..self.length).contains(at));
        self.zoomed(factor, node.map(|node| self.middle_of(node)).filter(is_in_view).unwrap_or_else(|| self.middle()))
    }

    /// Returns the bounds of the whole grid in pixels, which exceed the view when zoomed in.
    pub(crate) fn whole(&self) -> Rect {
        let (Point { x, y }, side) = (self.place(ProcessId(0)), extent(self.side) * self.cell());
        Rect::of(x, y, side, side)
    }

    /// Returns the nodes that are at least partly visible.
    pub(crate) fn in_view(&self) -> impl Iterator<Item = ProcessId> {
        let stretch = |from: f64| {
            number_at(from).unwrap_or(0)..=number_at(from + self.lens.across).unwrap_or(0).min(self.side - 1)
        };
        let row = move |row: u32| stretch(self.lens.corner.x).map(move |column| row * self.side + column);
        let nodes = stretch(self.lens.corner.y).flat_map(row).filter(|node| *node < self.nodes);
        nodes.filter_map(|node| u16::try_from(node).ok().map(ProcessId))
    }

    /// Returns the node at a position in pixels.
    pub(crate) fn node_at(&self, place: Point) -> Option<ProcessId> {
        if place.x.max(place.y) >= self.length {
            return None;
        }
        let column = number_at(place.x / self.cell() + self.lens.corner.x)?;
        let row = number_at(place.y / self.cell() + self.lens.corner.y)?;
        let node = row.checked_mul(self.side)?.checked_add(column)?;
        (column < self.side && node < self.nodes).then_some(())?;
        u16::try_from(node).ok().map(ProcessId)
    }

    /// Returns the visible region after zooming by `factor` around a fixed point, or `None` if that is the whole grid.
    pub(crate) fn zoomed(&self, factor: f64, at: Point) -> Option<Lens> {
        let across = (self.lens.across / factor).max(LEAST.min(self.length / CARD));
        if across >= extent(self.side) {
            return None;
        }
        let still = |corner: f64, place: f64| corner + place / self.length * (self.lens.across - across);
        Some(self.kept(Lens {
            corner: Point { x: still(self.lens.corner.x, at.x), y: still(self.lens.corner.y, at.y) },
            across,
        }))
    }

    /// Returns the visible region after panning by an offset in pixels.
    pub(crate) fn moved(&self, by: Point) -> Option<Lens> {
        let corner = Point { x: self.lens.corner.x - by.x / self.cell(), y: self.lens.corner.y - by.y / self.cell() };
        (!self.is_whole()).then(|| self.kept(Lens { corner, ..self.lens }))
    }

    /// Returns the visible region after the smallest pan that reveals a node.
    pub(crate) fn showing(&self, node: ProcessId) -> Option<Lens> {
        let (place, cell) = (self.place(node), self.cell());
        let beyond = |at: f64| if at < 0.0 { -at } else { (self.length - cell - at).min(0.0) };
        self.moved(Point { x: beyond(place.x), y: beyond(place.y) })
    }

    fn kept(&self, lens: Lens) -> Lens {
        let most = extent(self.side) - lens.across;
        let keep = |at: f64| at.min(most).max(0.0);
        Lens { corner: Point { x: keep(lens.corner.x), y: keep(lens.corner.y) }, ..lens }
    }
}

/// Returns the start of a row or column, in cells.
fn offset(number: u32) -> f64 {
    f64::from(number) + f64::from(number / TEN) * GAP
}

/// Returns the length of `count` rows or columns with their gaps, in cells.
fn extent(count: u32) -> f64 {
    offset(count.saturating_sub(1)) + 1.0
}

/// Returns the row or column at an offset. A gap belongs to the preceding one, and a negative offset gives `None`.
fn number_at(offset: f64) -> Option<u32> {
    if offset < 0.0 {
        return None;
    }
    let ten = f64::from(TEN) + GAP;
    let tens = (offset / ten).floor();
    let rest = (offset - tens * ten).floor().min(f64::from(TEN - 1));
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a crowd has few rows")]
    let number = tens as u32 * TEN + rest as u32;
    Some(number)
}

#[cfg(test)]
mod tests {
    use super::{Lattice, Lens};
    use consistory_kernel::ProcessId;
    use consistory_scene::layout::Point;

    #[test]
    fn every_node_is_found_where_it_stands() {
        for (nodes, lens) in
            [(10_000, None), (65, None), (1_000, Some(Lens { corner: Point { x: 3.0, y: 5.5 }, across: 8.0 }))]
        {
            let lattice = Lattice::new(nodes, 560.0, lens);
            let half = lattice.cell() / 2.0;
            for node in (0..).map(ProcessId).take(nodes) {
                let Point { x, y } = lattice.place(node);
                let is_in_view = x.max(y) + half < lattice.length;
                let expected = is_in_view.then_some(node);
                assert_eq!(lattice.node_at(Point { x: x + half, y: y + half }), expected, "{node} of {nodes}");
            }
        }
    }

    #[test]
    fn who_is_partly_in_view_is_in_view() {
        let near = Lattice::new(10_000, 560.0, Some(Lens { corner: Point { x: 3.5, y: 5.2 }, across: 1.6 }));
        assert_eq!(near.in_view().map(|id| id.0).collect::<Vec<_>>(), [503, 504, 505, 603, 604, 605]);
        assert_eq!(Lattice::new(65, 90.0, None).in_view().count(), 65);
    }

    #[test]
    fn everybody_is_inside_and_nobody_is_beyond() {
        let lattice = Lattice::new(10_000, 560.0, None);
        let last = lattice.place(ProcessId(9_999));
        assert!((last.x + lattice.cell() - 560.0).abs() < 1e-6 && (last.y + lattice.cell() - 560.0).abs() < 1e-6);
        for outside in [(-1.0, 5.0), (561.0, 5.0), (5.0, 561.0)] {
            assert_eq!(lattice.node_at(Point { x: outside.0, y: outside.1 }), None);
        }
        // With 65 nodes, the last row has two.
        let few = Lattice::new(65, 90.0, None);
        let Point { x, y } = few.place(ProcessId(64));
        assert_eq!(few.node_at(Point { x: x + few.cell() * 1.5, y: y + 1.0 }), None);
    }

    #[test]
    fn what_is_under_the_pointer_stays_there() {
        let whole = Lattice::new(10_000, 560.0, None);
        let at = Point { x: 200.0, y: 300.0 };
        let before = whole.node_at(at);
        let near = Lattice::new(10_000, 560.0, whole.zoomed(8.0, at));
        assert_eq!(near.node_at(at), before);
        assert!(near.cell() > 7.9 * whole.cell());
        assert_eq!(near.zoomed(0.01, at), None, "far away everybody is in view");
        let corner = Lattice::new(10_000, 560.0, near.moved(Point { x: 1e6, y: 1e6 }));
        assert_eq!(corner.node_at(Point { x: 1.0, y: 1.0 }), Some(ProcessId(0)), "nobody moves past the edge");
        let shown = Lattice::new(10_000, 560.0, corner.showing(ProcessId(9_999)));
        let Point { x, y } = shown.place(ProcessId(9_999));
        assert!(x >= -1e-6 && x + shown.cell() <= 560.0 + 1e-6 && y >= -1e-6 && y + shown.cell() <= 560.0 + 1e-6);
    }
}
