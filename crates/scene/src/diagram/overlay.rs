//! What is drawn across blocks: [`Arrow`]s between elements and [`Region`]s around them.

use super::chip::Chip;
use crate::figure::canvas::{Canvas, Layer, as_length};
use crate::figure::drawing::{Align, Font, Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Text, Tone, length};
use consistory_kernel::ProcessId;

/// A reference to a process or to an element of the diagram.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Anchor {
    /// A node or client, including the frame that extends its card.
    Process(ProcessId),
    /// The element with this key.
    Key(String),
}

impl From<ProcessId> for Anchor {
    fn from(id: ProcessId) -> Self {
        Self::Process(id)
    }
}

impl From<String> for Anchor {
    fn from(key: String) -> Self {
        Self::Key(key)
    }
}

impl From<&str> for Anchor {
    fn from(key: &str) -> Self {
        Self::Key(key.to_owned())
    }
}

/// The appearance of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stroke {
    pub(super) tone: Tone,
    is_strong: bool,
    is_dashed: bool,
}

impl Stroke {
    /// A thin grey line, for structure.
    pub const FAINT: Self = Self::thin(Tone::Muted);

    /// Creates a thin line.
    pub const fn thin(tone: Tone) -> Self {
        Self { tone, is_strong: false, is_dashed: false }
    }

    /// Creates a thick line, for the path that was taken.
    pub const fn thick(tone: Tone) -> Self {
        Self { tone, is_strong: true, is_dashed: false }
    }

    /// Dashes the line: possible, pending or theoretical.
    #[must_use]
    pub const fn dashed(self) -> Self {
        Self { is_dashed: true, ..self }
    }

    /// Strokes a shape.
    pub(super) fn apply(self, shape: Shape) -> Shape {
        let shape = shape.stroked(Ink::Tone(self.tone), if self.is_strong { 2.2 } else { 1.0 });
        if self.is_dashed { shape.dashed() } else { shape }
    }

    /// Draws a cubic Bézier curve, with an arrowhead if `has_head`.
    pub(super) fn draw(self, item: &mut Item, curve: [Point; 4], has_head: bool) {
        item.shapes.push(self.apply(Shape::curve(curve)));
        if has_head {
            let size = if self.is_strong { 9.0 } else { 7.0 };
            item.shapes.push(Shape::arrowhead(on_curve(curve, 0.95), curve[3], size).filled(Ink::Tone(self.tone)));
        }
    }
}

/// Returns the point at parameter `t` of a cubic Bézier curve.
pub(super) fn on_curve(curve: [Point; 4], t: f64) -> Point {
    let [first, second, third] = [0, 1, 2].map(|index| curve[index].toward(curve[index + 1], t));
    first.toward(second, t).toward(second.toward(third, t), t)
}

/// Returns the cubic form of the quadratic curve with these control points.
pub(super) fn quadratic(start: Point, control: Point, end: Point) -> [Point; 4] {
    [start, start.toward(control, 2.0 / 3.0), end.toward(control, 2.0 / 3.0), end]
}

/// Returns the cubic form of a straight line.
pub(super) fn straight(start: Point, end: Point) -> [Point; 4] {
    quadratic(start, start.toward(end, 0.5), end)
}

/// Queues a label on a curve, or beside it where the curve is covered.
pub(super) fn label_curve(canvas: &mut Canvas<'_>, key: &str, curve: [Point; 4], label: &Chip) {
    canvas.float(&format!("{key}/label"), label.clone(), label_positions(canvas, curve, label), true);
}

/// Returns the positions for the label of a curve, the best first.
pub(super) fn label_positions(canvas: &Canvas<'_>, curve: [Point; 4], label: &Chip) -> Vec<Point> {
    let size = label.rect_at(canvas, Point::default(), f64::MAX);
    let (right, down) = (size.width / 2.0 + 5.0, size.height / 2.0 + 2.0);
    let beside = [(0.0, -down), (right, 0.0), (0.0, down), (-right, 0.0)];
    let offsets = (!label.is_bare()).then_some((0.0, 0.0)).into_iter().chain(beside);
    let along = [0.5, 0.38, 0.62, 0.26, 0.74].map(|t| on_curve(curve, t));
    offsets.flat_map(|(x, y)| along.map(|point| Point { x: point.x + x, y: point.y + y })).collect()
}

/// An arrow from one element to another. It is left out while either is not shown.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    from: Anchor,
    to: Anchor,
    stroke: Stroke,
    label: Option<Chip>,
    course: Course,
    has_head: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Course {
    /// Curved to the left by this many steps; straight for 0.
    Bent(i8),
    Flow,
}

impl Arrow {
    /// Creates a straight arrow.
    pub fn new(from: impl Into<Anchor>, to: impl Into<Anchor>, stroke: Stroke) -> Self {
        Self { from: from.into(), to: to.into(), stroke, label: None, course: Course::Bent(0), has_head: true }
    }

    /// Adds a label. A text is written beside the arrow, and a chip on it.
    #[must_use]
    pub fn label(self, label: impl Into<Chip>) -> Self {
        Self { label: Some(label.into()), ..self }
    }

    /// Curves the arrow to the left of its direction by a number of lines, or to the right if that is negative.
    #[must_use]
    pub fn bent(self, lines: i8) -> Self {
        Self { course: Course::Bent(lines), ..self }
    }

    /// Makes the arrow an S-curve between facing sides, as in a data flow: to the right, or downward once
    /// [`super::Block::either`] has chosen a narrow arrangement.
    #[must_use]
    pub fn flowing(self) -> Self {
        Self { course: Course::Flow, ..self }
    }

    /// Removes the arrowhead.
    #[must_use]
    pub fn headless(self) -> Self {
        Self { has_head: false, ..self }
    }

    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>) {
        let (Some(from), Some(to)) = (canvas.find(&self.from), canvas.find(&self.to)) else { return };
        let curve = match self.course {
            Course::Bent(lines) => bent(from, to, f64::from(lines) * 28.0),
            Course::Flow => flowing(from, to, !canvas.is_narrow),
        };
        let (from, to) = (canvas.name_of(&self.from), canvas.name_of(&self.to));
        let key = format!("arrow/{:?}/{:?}", self.from, self.to);
        let mut item = Item::new(&key, Rect::around_points(&curve));
        self.stroke.draw(&mut item, curve, self.has_head);
        canvas.add(Layer::Lines, item);
        let label = self.label.as_ref().map(|label| format!(": {}", label.describe(canvas)));
        // Faint arrows are structure, which would drown the state in the text alternative.
        if self.has_head && (self.stroke.tone != Tone::Muted || label.is_some()) {
            canvas.describe(format!("{from} → {to}{}", label.unwrap_or_default()));
        }
        if let Some(label) = &self.label {
            label_curve(canvas, &key, curve, label);
        }
    }
}

fn bent(from: Rect, to: Rect, bend: f64) -> [Point; 4] {
    let (x, y) = (to.centre.x - from.centre.x, to.centre.y - from.centre.y);
    let (middle, distance) = (from.centre.toward(to.centre, 0.5), length(x, y).max(1.0));
    let control = Point { x: middle.x + y / distance * bend, y: middle.y - x / distance * bend };
    if bend == 0.0 {
        return straight(from.expanded(1.0).edge_toward(to.centre), to.expanded(2.0).edge_toward(from.centre));
    }
    quadratic(from.expanded(1.0).edge_toward(control), control, to.expanded(2.0).edge_toward(control))
}

fn flowing(from: Rect, to: Rect, is_sideways: bool) -> [Point; 4] {
    if to.left() > from.right() && is_sideways {
        let (start, end) = (Point { x: from.right(), ..from.centre }, Point { x: to.left() - 1.0, ..to.centre });
        let x = f64::midpoint(start.x, end.x);
        return [start, Point { x, ..start }, Point { x, ..end }, end];
    }
    let (start, end) = if to.centre.y > from.centre.y { (from.bottom(), to.top()) } else { (from.top(), to.bottom()) };
    let (start, end) = (Point { y: start, ..from.centre }, Point { y: end, ..to.centre });
    let y = f64::midpoint(start.y, end.y);
    [start, Point { y, ..start }, Point { y, ..end }, end]
}

/// A labelled outline around processes or elements, such as a quorum. Members that are not adjacent get an outline each.
///
/// The first region's label is above its members and the second's below, in the room that [`super::Block::padded`]
/// leaves.
#[derive(Clone, Debug, PartialEq)]
pub struct Region {
    members: Vec<Anchor>,
    label: Text,
    stroke: Stroke,
    band: Option<Side>,
}

/// The side of a row on which a region has its band.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Side {
    Above,
    Below,
}

/// The distance of a band from the members, and the height of its label.
const BAND_GAP: f64 = 8.0;
const BAND_HEIGHT: f64 = 18.0;
/// The additional height of a band above a row, where messages between the members pass below the label.
const MESSAGE_LANE: f64 = 22.0;
/// The space between the end of a band and its label.
const BAND_INSET: f64 = 9.0;
/// How far a banded outline reaches past its members on the side opposite the band.
const OVERHANG: f64 = 4.0;

impl Region {
    /// Creates a region with a solid outline.
    pub fn new(members: impl IntoIterator<Item = impl Into<Anchor>>, label: Text, tone: Tone) -> Self {
        Self { members: members.into_iter().map(Into::into).collect(), label, stroke: Stroke::thick(tone), band: None }
    }

    /// Dashes the outline, which distinguishes it from another region without relying on colour.
    #[must_use]
    pub fn dashed(self) -> Self {
        Self { stroke: self.stroke.dashed(), ..self }
    }

    /// Joins the members in each row by a band above them, which holds the label. They then have one outline even if
    /// they are not adjacent. Each row must be [padded](super::Block::padded), and have an empty line above it,
    /// because the band is tall enough for messages to pass below the label.
    #[must_use]
    pub fn banded_above(self) -> Self {
        Self { band: Some(Side::Above), ..self }
    }

    /// Like [`Self::banded_above`], with the band in the padding below. One region of each kind makes a Venn diagram.
    #[must_use]
    pub fn banded_below(self) -> Self {
        Self { band: Some(Side::Below), ..self }
    }

    /// Draws the region with this index. Later regions are wider, so that outlines do not coincide.
    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, index: usize) {
        let members: Vec<Rect> = self.members.iter().filter_map(|member| canvas.find(member)).collect();
        let is_outsider = |rect: &&Rect| members.iter().all(|member| member.gap(**rect) >= 0.0);
        let outsiders: Vec<Rect> = canvas.boxes.iter().filter(is_outsider).copied().collect();
        if let Some(side) = self.band {
            return self.paint_banded(canvas, side, members, &outsiders);
        }
        let margin = 3.0 + 3.0 * as_length(index.min(2));
        let mut parts: Vec<Rect> = merged(members, &outsiders).into_iter().map(|part| part.expanded(margin)).collect();
        let (label, is_above) = (canvas.translate(&self.label), index.is_multiple_of(2));
        let Some(first) = parts.first().copied() else { return };
        let key = format!("region/{index}");
        let chip = Chip::from(self.label.clone()).tone(self.stroke.tone).strong();
        let half = Font::BOLD.width(&label) / 2.0 + 4.0;
        if !is_above {
            parts.reverse();
        }
        let centres = |is_above: bool| {
            parts.iter().flat_map(move |part| {
                let y = if is_above { part.top() - 10.0 } else { part.bottom() + 10.0 };
                let (start, end) = (part.left() + half, part.right() - half);
                if is_above { [start, part.centre.x, end] } else { [end, part.centre.x, start] }.map(|x| Point { x, y })
            })
        };
        let beside = parts
            .iter()
            .flat_map(|part| [part.right() + half, part.left() - half].map(|x| Point { x, y: part.centre.y }));
        if !label.is_empty() {
            let centres = centres(is_above).chain(centres(!is_above)).chain(beside).collect();
            canvas.float(&format!("{key}/label"), chip, centres, true);
        }
        let mut item = Item::new(&key, first);
        let outline = |part: &Rect| self.stroke.apply(Shape::rounded(*part, 8.0 + margin).tinted(self.stroke.tone));
        item.shapes.extend(parts.iter().map(outline));
        canvas.add(Layer::Regions, item);
        self.describe(canvas, &label);
    }

    fn paint_banded(&self, canvas: &mut Canvas<'_>, side: Side, mut members: Vec<Rect>, outsiders: &[Rect]) {
        let Some(first) = members.first().copied() else { return };
        let is_level = |one: &Rect, other: &Rect| (one.top() - other.top()).abs() < 1.0;
        let gaps = canvas.boxes.iter().filter(|other| is_level(&first, other)).map(|other| first.gap(*other));
        let gap = gaps.filter(|gap| *gap > 0.0).fold(22.0, f64::min);
        // The two sides differ in width, so that their outlines neither coincide nor touch in a gap.
        let margin = gap * if side == Side::Above { 0.22 } else { 0.48 };
        let room = canvas.boxes.iter().fold(first, |all, other| all.union(*other)).expanded(OVERHANG);
        let label = canvas.translate(&self.label);
        let fitted = canvas.fitted(&label, Font::BOLD, room.width - 2.0 * BAND_INSET);
        let width = Font::BOLD.width(&fitted) + 2.0 * BAND_INSET;
        members.sort_by(|one, other| one.top().total_cmp(&other.top()));
        for (index, row) in members.chunk_by(is_level).enumerate() {
            let mut parts = merged(row.to_vec(), outsiders);
            parts.sort_by(|one, other| other.left().total_cmp(&one.left()));
            let all = row.iter().fold(row[0], |all, member| all.union(*member));
            let (near, far, outward, height) = match side {
                Side::Above => (all.top(), all.bottom(), -1.0, BAND_HEIGHT + MESSAGE_LANE),
                Side::Below => (all.bottom(), all.top(), 1.0, BAND_HEIGHT),
            };
            let (inner, tip) = (near + outward * BAND_GAP, far - outward * OVERHANG);
            let outer = inner + outward * height;
            // A band that is too short for its label grows to the right, and then to the left.
            let right = (all.right() + margin).max((all.left() - margin + width).min(room.right()));
            let left = (all.left() - margin).min(right - width);
            let mut corners = vec![(left, inner), (left, outer), (right, outer), (right, inner)];
            for part in &parts {
                let (start, end) = (part.right() + margin, part.left() - margin);
                corners.extend([(start, inner), (start, tip), (end, tip), (end, inner)]);
            }
            let corners: Vec<Point> = corners.into_iter().map(|(x, y)| Point { x, y }).collect();
            let mut item = Item::new(&format!("region/{side:?}/{index}"), Rect::around_points(&corners));
            item.shapes.push(self.stroke.apply(rounded_polygon(corners).tinted(self.stroke.tone)).thickened(0.8));
            let x = if side == Side::Above { left + BAND_INSET } else { right - width + BAND_INSET };
            let at = Point { x, y: outer - outward * (BAND_HEIGHT / 2.0 + 0.5) };
            item.write(fitted.clone(), at, Font::BOLD, Align::Start, Ink::of_text(self.stroke.tone));
            canvas.add(Layer::Regions, item);
        }
        self.describe(canvas, &label);
    }

    fn describe(&self, canvas: &mut Canvas<'_>, label: &str) {
        let names: Vec<String> = self.members.iter().map(|member| canvas.name_of(member)).collect();
        canvas.describe(format!("{label}: {}", names.join(", ")));
    }
}

/// Returns a polygon with rounded corners.
fn rounded_polygon(mut corners: Vec<Point>) -> Shape {
    const RADIUS: f64 = 11.0;
    let distance = |one: Point, other: Point| length(one.x - other.x, one.y - other.y);
    corners.dedup_by(|one, other| distance(*one, *other) < 0.1);
    let count = corners.len();
    let rounded = |(index, corner): (usize, &Point)| {
        let toward = |other: Point| corner.toward(other, (RADIUS / distance(*corner, other).max(0.1)).min(0.5));
        let (before, after) = (corners[(index + count - 1) % count], corners[(index + 1) % count]);
        let curve = quadratic(toward(before), *corner, toward(after));
        [0.0, 0.2, 0.4, 0.6, 0.8, 1.0].map(|t| on_curve(curve, t))
    };
    Shape::polygon(&corners.iter().enumerate().flat_map(rounded).collect::<Vec<_>>())
}

/// Merges boxes into their bounding boxes, as far as those cover no outsider.
fn merged(members: Vec<Rect>, outsiders: &[Rect]) -> Vec<Rect> {
    let mut parts: Vec<Rect> = Vec::new();
    for mut member in members {
        let is_free = |rect: Rect| outsiders.iter().all(|outsider| outsider.gap(rect) > 0.0);
        while let Some(index) = parts.iter().position(|part| is_free(part.union(member))) {
            member = parts.remove(index).union(member);
        }
        parts.push(member);
    }
    parts
}
