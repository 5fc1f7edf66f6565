//! Divides a figure whose cards stay in place by one straight line, if there is room for one.

use super::{LabelEnd, Partition, PartitionLine};
use crate::Rect;
use crate::graphics::scale::{TOLERANCE, space};
use crate::layout::{Point, on_circle};

/// The number of directions in which a line is tried.
const DIRECTIONS: u32 = 72;
/// The width of a gap beyond which a wider one is no better, in unscaled CSS pixels.
const GAP_ENOUGH: f64 = 60.0;

/// The line of the points whose projection on `normal` is `offset`.
#[derive(Clone, Copy)]
struct Line {
    normal: Point,
    offset: f64,
}

impl Line {
    /// Returns the distance of a point from the line, which is negative on the first side.
    fn height(self, point: Point) -> f64 {
        self.normal.x * point.x + self.normal.y * point.y - self.offset
    }

    /// Returns the heights of the nearest and the farthest corner of a box.
    fn heights(self, rect: Rect) -> [f64; 2] {
        let reach = f64::midpoint((self.normal.x * rect.width).abs(), (self.normal.y * rect.height).abs());
        [-reach, reach].map(|reach| self.height(rect.centre) + reach)
    }

    /// Returns where it crosses the edge from one corner to the next.
    fn cut(self, from: Point, to: Point) -> Option<Point> {
        let [before, after] = [from, to].map(|corner| self.height(corner));
        ((before < 0.0) != (after < 0.0)).then(|| from.toward(to, before / (before - after)))
    }

    /// Returns the corners of the part of a box that is on side 0 or on side 1.
    fn part_of(self, rect: Rect, side: usize) -> Vec<Point> {
        let is_on_side = |corner: &Point| usize::from(self.height(*corner) >= 0.0) == side;
        edges(rect).flat_map(|[from, to]| [Some(from).filter(is_on_side), self.cut(from, to)]).flatten().collect()
    }
}

/// Returns the edges of a box, clockwise.
fn edges(rect: Rect) -> impl Iterator<Item = [Point; 2]> {
    let corners = rect.corners();
    (0..corners.len()).map(move |index| [corners[index], corners[(index + 1) % corners.len()]])
}

/// Returns the partition of an area by the line with the widest gap between two sides, or by a level or upright one that has
/// enough. It avoids the `open` clients, which are on no side.
pub(super) fn partition(sides: [&[Rect]; 2], open: &[Rect], area: Rect, scale: f64) -> Option<Partition> {
    let candidate = |direction: u32| {
        let axis = Line { normal: on_circle(f64::from(direction) / f64::from(DIRECTIONS)), offset: 0.0 };
        let first = sides[0].iter().map(|rect| axis.heights(*rect)[1]).reduce(f64::max)?;
        let second = sides[1].iter().map(|rect| axis.heights(*rect)[0]).reduce(f64::min)?;
        let line = Line { offset: first.midpoint(second), ..axis };
        let is_cut = |client: &Rect| client.gap(area) < 0.0 && line.heights(*client).iter().product::<f64>() < 0.0;
        let gap = (second - first) / scale;
        let is_square = direction.is_multiple_of(DIRECTIONS / 4);
        let score = gap.min(GAP_ENOUGH) * if is_square { 2.0 } else { 1.0 } + gap * TOLERANCE;
        (gap >= space::XS && !open.iter().any(is_cut)).then_some((line, score))
    };
    let (line, _) = (0..DIRECTIONS).filter_map(candidate).max_by(|(_, one), (_, other)| one.total_cmp(other))?;
    let mut cuts = edges(area).filter_map(|[from, to]| line.cut(from, to));
    let mut ends = [cuts.next()?, cuts.next()?];
    if ends[0].x + ends[0].y > ends[1].x + ends[1].y {
        ends.reverse();
    }
    let [start, end] = ends;
    let outline = |side: usize| {
        let members = sides[side].iter().copied().reduce(Rect::union).unwrap_or_default();
        // The tint lies along the whole line, so that the two are read as one boundary.
        let along = members.expanded(space::XXL * scale).union(Rect::around_points(&ends));
        vec![line.part_of(along.clipped(area), side)]
    };
    let sides = vec![outline(0), outline(1)];
    Some(Partition {
        sides,
        lines: vec![PartitionLine::straight(start, end)],
        is_straight: true,
        label_end: LabelEnd::Either,
        open: open.to_vec(),
    })
}

/// Returns the part of an area that has the `members` of all sides, but none of the `open` clients beyond their edges.
pub(super) fn without(mut area: Rect, members: Rect, open: &[Rect]) -> Rect {
    for client in open {
        if client.gap(area) >= 0.0 {
            continue;
        }
        if client.bottom() <= members.top() {
            area = area.with_top(client.bottom().midpoint(members.top()).min(client.bottom() + space::M));
        } else if client.top() >= members.bottom() {
            area = area.with_bottom(client.top().midpoint(members.bottom()).max(client.top() - space::M));
        } else if client.right() <= members.left() {
            area = area.with_left(client.right().midpoint(members.left()));
        } else if client.left() >= members.right() {
            area = area.with_right(client.left().midpoint(members.right()));
        }
    }
    area
}
