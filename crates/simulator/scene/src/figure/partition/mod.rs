//! Divides a figure among a partition's groups.
//!
//! Diagrams move the sides apart where they can, so that a straight line runs between neighbouring sides. Where there
//! is no room for such lines, the processes that are cut off are shaded instead.

mod in_place;

use super::layout::Layout;
use crate::diagram::routing::Division;
use crate::graphics::scale::{TOLERANCE, breakpoint, space};
use crate::graphics::{as_length, floor_count};
use crate::layout::Point;
use crate::{Rect, Scene, Text, sort, text};
use consistory_kernel::ProcessId;

/// The greatest number of nodes for which groups that overlap are drawn as the links that they cut.
const LINKED_NODES_MAX: usize = 9;
/// A label names at most this many members of a side, and this many sides.
const NAMED_MAX: usize = 3;
/// The distance between the points of a straight line, in CSS pixels.
const POINT_DISTANCE: f64 = 4.0;
/// The least extent of what remains of a line between two frames or texts, in unscaled CSS pixels.
const PIECE_MIN: f64 = 16.0;

/// How far a label moves from the preferred end of a line before the other end is better, in CSS pixels.
const LABEL_END_COST: f64 = 60.0;
/// The position of the logs' headings along a line between their rows, as a fraction of its length.
const HEADINGS: f64 = 0.16;

/// One connected piece of a partition's boundary.
#[derive(Clone, Debug, PartialEq)]
pub struct PartitionLine {
    /// The points of the polyline.
    pub points: Vec<Point>,
}

/// The sides of a partition, and the lines between them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Partition {
    /// The areas of all sides but the largest, if lines divide them.
    pub tints: Vec<Rect>,
    /// The lines. They pass behind the cards and the diagram's content.
    pub lines: Vec<PartitionLine>,
    /// The members of all sides but the largest, if there are no lines.
    pub shaded: Vec<Vec<ProcessId>>,
    label_end: LabelEnd,
    /// The clients on no side, which the tint of a side leaves out.
    pub(super) neutral: Vec<Rect>,
}

/// The part of a partition's line that messages seldom cross, where its label goes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum LabelEnd {
    /// Either end of a straight line between cards: preferably the bottom of an upright one, or else the right.
    #[default]
    Either,
    /// The column of the headings of logs.
    Headings,
    /// The future on a time axis.
    Future,
}

impl Division {
    /// Returns the partition whose sides the diagram has moved apart. One without areas is on a time axis.
    fn partition(&self) -> Partition {
        let line = |line: &Rect| PartitionLine::straight(line.corner(), Point { x: line.right(), y: line.bottom() });
        let mut lines: Vec<PartitionLine> = self.lines.iter().map(line).collect();
        if self.areas.is_empty() {
            return Partition { lines, label_end: LabelEnd::Future, ..Partition::default() };
        }
        let label_end = if self.has_free_headings { LabelEnd::Headings } else { LabelEnd::Either };
        if lines.is_empty() {
            lines.extend(self.areas.windows(2).map(|pair| line_between(pair[0], pair[1])));
        }
        let mut tints = self.areas.clone();
        tints.remove(self.largest);
        Partition { tints, lines, label_end, ..Partition::default() }
    }
}

/// Returns the line between two neighbouring areas. It runs down or to the right.
fn line_between(one: Rect, other: Rect) -> PartitionLine {
    let [start, end] = if other.left() >= one.right() - TOLERANCE {
        [one.top(), one.bottom()].map(|y| Point { x: f64::midpoint(one.right(), other.left()), y })
    } else {
        [one.left(), one.right()].map(|x| Point { x, y: f64::midpoint(one.bottom(), other.top()) })
    };
    PartitionLine::straight(start, end)
}

impl Scene {
    /// Lists the first names of a side's members.
    pub(crate) fn few_names(&self, side: &[ProcessId]) -> String {
        let names = side.iter().take(NAMED_MAX).filter_map(|id| self.name(*id)).map(String::as_str);
        names.chain((side.len() > NAMED_MAX).then_some("…")).collect::<Vec<_>>().join(", ")
    }
}

impl PartitionLine {
    fn straight(start: Point, end: Point) -> Self {
        let steps = floor_count(start.distance(end) / POINT_DISTANCE).max(1);
        Self { points: (0..=steps).map(|step| start.toward(end, as_length(step) / as_length(steps))).collect() }
    }
}

impl Partition {
    /// Lays out a partition. It is empty if there are no groups, or if a few nodes are in groups that overlap: no line
    /// could divide those, so the links that are cut are drawn instead.
    pub fn new(layout: &Layout, groups: &[Vec<ProcessId>]) -> Self {
        if groups.is_empty() || is_drawn_as_links(layout, groups) {
            return Self::default();
        }
        match &layout.reserved.division {
            Some(division) if division.groups == groups => division.partition(),
            Some(_) | None => in_place::partition(layout, groups),
        }
    }

    /// Returns whether it is on a time axis. The diagram then names it, and there is room only for a short label.
    pub fn is_on_time_axis(&self) -> bool {
        self.label_end == LabelEnd::Future
    }

    /// Names the processes that are shaded, if there are any. A bar divides their sides.
    pub fn shaded_names(&self, scene: &Scene) -> Option<Text> {
        let sides: Vec<String> = self.shaded.iter().take(NAMED_MAX).map(|side| scene.few_names(side)).collect();
        (!sides.is_empty()).then(|| text!("figure.cut-off", members = sides.join(" | ")))
    }

    /// Iterates over the boxes of the processes that are shaded.
    pub(super) fn shaded_boxes(&self, layout: &Layout) -> impl Iterator<Item = Rect> {
        self.shaded.iter().flatten().filter_map(|id| layout.outline(*id))
    }

    /// Returns the points of its lines, the best place for a label first.
    fn label_points(&self) -> Vec<Point> {
        let mut points: Vec<Point> = self.lines.iter().flat_map(|line| &line.points).copied().collect();
        let (Some(&start), Some(&end)) = (points.first(), points.last()) else { return points };
        let cost = |point: &Point| match self.label_end {
            LabelEnd::Either => point.distance(end).min(point.distance(start) + LABEL_END_COST),
            LabelEnd::Headings => point.distance(start.toward(end, HEADINGS)),
            LabelEnd::Future => point.distance(end),
        };
        sort::by(&mut points, |one, other| cost(one).total_cmp(&cost(other)));
        points
    }

    /// Returns the lines that are drawn, interrupted where they would cross one of `texts`. A time axis has none.
    pub fn lines_between(&self, texts: &[Rect], layout: &Layout) -> Vec<PartitionLine> {
        if self.is_on_time_axis() {
            return Vec::new();
        }
        // A line that the diagram has made no room for is also interrupted at frames and tables.
        let content = if layout.reserved.division.is_none() { &layout.reserved.content[..] } else { &[] };
        // It may pass close to them.
        let content: Vec<Rect> = content.iter().map(|rect| rect.expanded(-space::S * layout.scale)).collect();
        outside(&[texts, &content, &self.neutral].concat(), space::S, layout, &self.lines)
    }

    /// Returns the place of a label of `size` that covers no process and none of `texts`: on a line or beside a
    /// shaded process if possible, and otherwise in a corner.
    pub fn label_place(&self, layout: &Layout, texts: &[Rect], size: Rect) -> Option<Rect> {
        let view = layout.above_note();
        let inside = view.inset(size.width / 2.0 + space::S, size.height / 2.0 + space::XXS);
        let on_lines = self.label_points();
        let corners =
            [(0.0, view.height), (view.width, view.height), (0.0, 0.0), (view.width, 0.0)].map(|(x, y)| Point { x, y });
        let shaded: Vec<Rect> = self.shaded_boxes(layout).map(|rect| rect.expanded(space::M * layout.scale)).collect();
        let beside_shaded = shaded.iter().flat_map(|rect| {
            let (x, y) = (rect.width.midpoint(size.width) + space::XXS, rect.height.midpoint(size.height) + space::XXS);
            [(0.0, -y), (0.0, y), (x, 0.0), (-x, 0.0)].map(|(x, y)| rect.centre.moved(x, y))
        });
        let is_free = |rect: &Rect| {
            let mut others = layout.boxes().map(|(_, card)| card).chain(texts).copied().chain([layout.buttons()]);
            others.all(|other| rect.gap(other) >= 1.0) && rect.is_clear_of(&shaded, 0.0)
        };
        // A place next to the line is better than a corner. The offsets are fractions of the label's size.
        let offsets = [(0.0, 0.0), (0.0, -0.5), (0.0, 0.5), (-0.5, 0.0), (0.5, 0.0), (0.0, -1.0), (0.0, 1.0)];
        let near = offsets
            .into_iter()
            .flat_map(|(x, y)| on_lines.iter().map(move |point| point.moved(x * size.width, y * size.height)));
        // A narrow time axis ends just after the present, where the crosses of lost messages are. The label of a level
        // line then goes above or below the line's end.
        let is_narrow_axis = self.is_on_time_axis() && layout.width < breakpoint::WIDE * layout.font_scale();
        let beside_end: &[Point] = match on_lines[..] {
            [end, next, ..] if is_narrow_axis && (end.x - next.x).abs() > (end.y - next.y).abs() => {
                &[end.moved(0.0, -size.height), end.moved(0.0, size.height)]
            }
            _ => &[],
        };
        let candidates = beside_end.iter().copied().chain(near).chain(beside_shaded).chain(corners);
        candidates.map(|point| Rect { centre: inside.nearest(point), ..size }).find(is_free)
    }
}

/// Returns whether a partition is drawn as its cut links, because its groups overlap and no line could divide them.
pub(super) fn is_drawn_as_links(layout: &Layout, groups: &[Vec<ProcessId>]) -> bool {
    layout.cards.len() <= LINKED_NODES_MAX && crate::groups_overlap(groups)
}

/// Returns the pieces of lines that are at least `gap` unscaled pixels away from all `boxes`.
fn outside(boxes: &[Rect], gap: f64, layout: &Layout, lines: &[PartitionLine]) -> Vec<PartitionLine> {
    let is_hidden = |point: &Point| !Rect::square(*point, 0.0).is_clear_of(boxes, gap * layout.scale);
    let pieces = lines.iter().flat_map(|line| line.points.split(is_hidden));
    let is_visible = |piece: &&[Point]| {
        let bounds = Rect::around_points(piece);
        bounds.width.max(bounds.height) >= PIECE_MIN * layout.scale
    };
    pieces.filter(is_visible).map(|piece| PartitionLine { points: piece.to_vec() }).collect()
}
