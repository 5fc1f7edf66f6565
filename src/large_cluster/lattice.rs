//! Where the nodes of a crowd stand: row by row in a square, in tens with a gap between them, as much of it as is in view.

use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{Rect, crowd_row};

/// So many columns stand together.
const TEN: u32 = 10;
/// The gap after ten, as a part of a cell.
const GAP: f64 = 0.6;
/// At least so many nodes in a row are in view; in a small square fewer, so that each has the pixels of a card.
const LEAST: f64 = 3.2;
const CARD: f64 = 124.0;

/// The part of the crowd that is in view, in cells: its left top corner, and how many there are in a row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Lens {
    pub(crate) corner: Point,
    pub(crate) across: f64,
}

/// The square with its cells.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Lattice {
    nodes: u32,
    /// Nodes in a row.
    side: u32,
    /// The length of the square's side in pixels.
    pub(crate) length: f64,
    lens: Lens,
}

impl Lattice {
    /// A square of that length for so many nodes, of which the lens shows a part; `None` shows all.
    pub(crate) fn new(nodes: usize, length: f64, lens: Option<Lens>) -> Self {
        let nodes = u16::try_from(nodes).unwrap_or(u16::MAX);
        let side = u32::from(crowd_row(nodes));
        let whole = Lens { corner: Point::default(), across: extent(side) };
        Self { nodes: u32::from(nodes), side, length, lens: lens.unwrap_or(whole) }
    }

    /// How many nodes there are.
    pub(crate) fn nodes(&self) -> usize {
        self.nodes as usize
    }

    /// How many nodes stand in a row.
    pub(crate) fn row(&self) -> u32 {
        self.side
    }

    /// The middle of what is in view, in pixels.
    pub(crate) fn middle(&self) -> Point {
        Point { x: self.length / 2.0, y: self.length / 2.0 }
    }

    /// Whether everybody is in view.
    pub(crate) fn is_whole(&self) -> bool {
        self.lens.across >= extent(self.side)
    }

    /// The length of a cell in pixels.
    pub(crate) fn cell(&self) -> f64 {
        self.length / self.lens.across
    }

    /// The left top corner of a node's cell in pixels; it may be out of view.
    pub(crate) fn place(&self, node: ProcessId) -> Point {
        let node = u32::from(node.0);
        let at = |number: u32, from: f64| (offset(number) - from) * self.cell();
        Point { x: at(node % self.side, self.lens.corner.x), y: at(node / self.side, self.lens.corner.y) }
    }

    /// The middle of that cell.
    pub(crate) fn middle_of(&self, node: ProcessId) -> Point {
        let Point { x, y } = self.place(node);
        Point { x: x + self.cell() / 2.0, y: y + self.cell() / 2.0 }
    }

    /// So many times as near: to a node that is in view, which then stays where it is, else to the middle.
    pub(crate) fn zoomed_to(&self, factor: f64, node: Option<ProcessId>) -> Option<Lens> {
        let is_in_view = |at: &Point| [at.x, at.y].iter().all(|at| (0.0..self.length).contains(at));
        self.zoomed(factor, node.map(|node| self.middle_of(node)).filter(is_in_view).unwrap_or_else(|| self.middle()))
    }

    /// The square of everybody in pixels; from near most of it is out of view.
    pub(crate) fn whole(&self) -> Rect {
        let (Point { x, y }, side) = (self.place(ProcessId(0)), extent(self.side) * self.cell());
        Rect::of(x, y, side, side)
    }

    /// The nodes of which something is in view.
    pub(crate) fn in_view(&self) -> impl Iterator<Item = ProcessId> {
        let stretch = |from: f64| {
            number_at(from).unwrap_or(0)..=number_at(from + self.lens.across).unwrap_or(0).min(self.side - 1)
        };
        let row = move |row: u32| stretch(self.lens.corner.x).map(move |column| row * self.side + column);
        let nodes = stretch(self.lens.corner.y).flat_map(row).filter(|node| *node < self.nodes);
        nodes.filter_map(|node| u16::try_from(node).ok().map(ProcessId))
    }

    /// The node at a place in pixels.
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

    /// The lens after it has come nearer by a factor, or farther, with what is at a place staying there.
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

    /// The lens after it was moved by so many pixels.
    pub(crate) fn moved(&self, by: Point) -> Option<Lens> {
        let corner = Point { x: self.lens.corner.x - by.x / self.cell(), y: self.lens.corner.y - by.y / self.cell() };
        (!self.is_whole()).then(|| self.kept(Lens { corner, ..self.lens }))
    }

    /// The lens moved as little as is needed to have a node in view.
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

/// Where the cell of a number begins, in cells.
fn offset(number: u32) -> f64 {
    f64::from(number) + f64::from(number / TEN) * GAP
}

/// Where the last of so many cells ends.
fn extent(count: u32) -> f64 {
    offset(count.saturating_sub(1)) + 1.0
}

/// The number of the cell at an offset, in a gap the one before it; `None` before the first.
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
        // The last row of 65 nodes has two.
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
