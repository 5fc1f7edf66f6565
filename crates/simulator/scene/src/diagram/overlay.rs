//! [`Arrow`]s between the elements of different blocks, and the strokes and labels of curves.

use super::canvas::{Canvas, Layer};
use super::chip::Chip;
use super::routing::{Carried, Carrier};
use crate::graphics::scale::{height, line, space, symbol};
use crate::graphics::{Ink, Item, Shape};
use crate::layout::Point;
use crate::route::{on_curve, quadratic, straight};
use crate::{Rect, Tone, length};
use consistory_kernel::ProcessId;

/// The fractions of a line's length at which its label may be, the best first.
pub(super) const LABEL_FRACTIONS: [f64; 7] = [0.5, 0.38, 0.62, 0.26, 0.74, 0.15, 0.85];

/// A reference to a process or to an element of the diagram.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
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
    pub(super) is_strong: bool,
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
        let shape = shape.stroked(Ink::Tone(self.tone), if self.is_strong { line::THICK } else { line::THIN });
        if self.is_dashed { shape.dashed() } else { shape }
    }

    /// Returns the shaft and the head of an arrow along a cubic Bézier curve.
    pub(super) fn arrow_shapes(self, curve: [Point; 4]) -> [Shape; 2] {
        let size = if self.is_strong { symbol::LARGE_ARROWHEAD } else { symbol::ARROWHEAD };
        let head = Shape::arrowhead(on_curve(curve, 0.95), curve[3], size).filled(Ink::Tone(self.tone));
        [self.apply(Shape::curve(curve)), head]
    }

    pub(super) fn arrow(self, key: &str, curve: [Point; 4]) -> Item {
        Item { shapes: self.arrow_shapes(curve).into(), ..Item::around(key, &curve) }
    }
}

/// Adds a curve that ends in a cross at the line of the partition, with a label near its start if there is room.
pub(super) fn stop(canvas: &mut Canvas<'_>, curve: [Point; 4], label: Option<&Chip>) {
    canvas.routing.stopped.push(curve);
    if let Some(label) = label {
        let size = label.rect_at(canvas, curve[0], f64::MAX);
        let centres = size.beside_line(on_curve(curve, 0.2), curve[3], space::XXS);
        canvas.describe(label.describe(canvas));
        canvas.float("stopped/label", label.clone(), centres.into());
    }
}

/// Returns the positions for the label of a curve, the best first.
pub(super) fn label_positions(canvas: &Canvas<'_>, curve: [Point; 4], label: &Chip) -> Vec<Point> {
    let size = label.rect_at(canvas, Point::default(), f64::MAX);
    let right = size.width / 2.0 + space::S;
    let down = size.height / 2.0 + space::XXS;
    let on_or_beside = [(0.0, 0.0), (0.0, -down), (right, 0.0), (0.0, down), (-right, 0.0)];
    // Only a label with a box can be on the curve itself.
    let offsets = if label.is_bare() { &on_or_beside[1..] } else { &on_or_beside[..] };
    let along = LABEL_FRACTIONS.map(|t| on_curve(curve, t));
    offsets.iter().flat_map(|(x, y)| along.map(|point| Point { x: point.x + x, y: point.y + y })).collect()
}

/// An arrow from one element to another. It is left out while either is not shown.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    from: Anchor,
    to: Anchor,
    stroke: Stroke,
    label: Option<Chip>,
    curve: Curve,
    has_head: bool,
    carries: Option<Carried>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Curve {
    /// Curved to the left by this many steps; straight for 0.
    Bent(i8),
    Flow,
}

impl Arrow {
    /// Creates a straight arrow.
    pub fn new(from: impl Into<Anchor>, to: impl Into<Anchor>, stroke: Stroke) -> Self {
        let [from, to] = [from.into(), to.into()];
        Self { from, to, stroke, label: None, curve: Curve::Bent(0), has_head: true, carries: None }
    }

    /// Adds a label. A text is written beside the arrow, and a chip on it.
    #[must_use]
    pub fn label(self, label: impl Into<Chip>) -> Self {
        Self { label: Some(label.into()), ..self }
    }

    /// Curves the arrow to the left of its direction by a number of lines, or to the right if that is negative.
    #[must_use]
    pub fn bent(self, lines: i8) -> Self {
        Self { curve: Curve::Bent(lines), ..self }
    }

    /// Makes the arrow an S-curve between facing sides, as in a data flow: to the right, or downward once
    /// [`super::Block::either`] has chosen a narrow arrangement.
    #[must_use]
    pub fn flowing(self) -> Self {
        Self { curve: Curve::Flow, ..self }
    }

    /// Makes the messages from one process to another travel on this arrow, instead of getting arrows of their own. If
    /// the arrow has a label, the messages get no labels either.
    #[must_use]
    pub fn carrying(self, from: ProcessId, to: ProcessId) -> Self {
        Self { carries: Some(Carried::Link(from, to)), ..self }
    }

    /// Removes the arrowhead.
    #[must_use]
    pub fn headless(self) -> Self {
        Self { has_head: false, ..self }
    }

    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>) {
        let (Some(from), Some(to)) = (canvas.find(&self.from), canvas.find(&self.to)) else { return };
        let curve = match self.curve {
            Curve::Bent(lines) => bent(from, to, f64::from(lines) * height::ROW),
            Curve::Flow => flowing(from, to, !canvas.is_narrow),
        };
        // An arrow that shows a single transfer, rather than a lasting link, ends in a cross at a partition.
        let transfer = match (&self.from, &self.to, self.carries) {
            (Anchor::Key(_), _, Some(Carried::Link(from, to))) if self.curve != Curve::Flow => Some([from, to]),
            (Anchor::Process(from), Anchor::Process(to), None) if self.stroke.tone == Tone::Bad => Some([*from, *to]),
            _ => None,
        };
        if transfer.is_some_and(|[from, to]| canvas.routing.separates(from, to)) {
            return stop(canvas, curve, self.label.as_ref());
        }
        // A message between two elements travels from centre to centre, since the gap between neighbours is too short.
        let moves_content =
            matches!((&self.from, &self.to, self.curve), (Anchor::Key(_), Anchor::Key(_), Curve::Bent(0)));
        canvas.routing.carriers.extend(self.carries.map(|carries| Carrier {
            carries,
            curve: if moves_content { straight(from.centre, to.centre) } else { curve },
            is_labelled: self.label.is_some(),
        }));
        let from = canvas.name_of(&self.from);
        let to = canvas.name_of(&self.to);
        let key = format!("arrow/{:?}/{:?}", self.from, self.to);
        // A link that a partition interrupts leads nowhere.
        let is_cut = match (&self.from, &self.to) {
            (Anchor::Process(from), Anchor::Process(to)) => canvas.routing.separates(*from, *to),
            _ => false,
        };
        let stroke = if is_cut { Stroke::thin(Tone::Bad).dashed() } else { self.stroke };
        let line = || Item::around(&key, &curve).with(stroke.apply(Shape::curve(curve)));
        let item = if self.has_head && !is_cut { stroke.arrow(&key, curve) } else { line() };
        canvas.routing.obstacles.add_curve(curve);
        canvas.add(Layer::Lines, item);
        let label = self.label.as_ref().map(|label| format!(": {}", label.describe(canvas)));
        // Faint arrows are structure, which would drown the state in the text alternative.
        if self.has_head && (self.stroke.tone != Tone::Muted || label.is_some()) {
            canvas.describe(format!("{from} → {to}{}", label.unwrap_or_default()));
        }
        if let Some(label) = &self.label {
            canvas.float_required(&format!("{key}/label"), label.clone(), label_positions(canvas, curve, label));
        }
    }
}

/// Returns the curve between the edges of two boxes whose control point is `bend` to the left of the straight line.
fn bent(from: Rect, to: Rect, bend: f64) -> [Point; 4] {
    let x = to.centre.x - from.centre.x;
    let y = to.centre.y - from.centre.y;
    let middle = from.centre.toward(to.centre, 0.5);
    let distance = length(x, y).max(1.0);
    let control = Point { x: middle.x + y / distance * bend, y: middle.y - x / distance * bend };
    if bend == 0.0 {
        return straight(from.expanded(1.0).edge_toward(to.centre), to.expanded(space::XXS).edge_toward(from.centre));
    }
    quadratic(from.expanded(1.0).edge_toward(control), control, to.expanded(space::XXS).edge_toward(control))
}

/// Returns an S-curve between the facing sides of two boxes.
fn flowing(from: Rect, to: Rect, is_sideways: bool) -> [Point; 4] {
    if to.left() > from.right() && is_sideways {
        let start = Point { x: from.right(), ..from.centre };
        let end = Point { x: to.left() - 1.0, ..to.centre };
        let x = f64::midpoint(start.x, end.x);
        return [start, Point { x, ..start }, Point { x, ..end }, end];
    }
    let is_downward = to.centre.y > from.centre.y;
    let start = Point { y: if is_downward { from.bottom() } else { from.top() }, ..from.centre };
    let end = Point { y: if is_downward { to.top() } else { to.bottom() }, ..to.centre };
    let y = f64::midpoint(start.y, end.y);
    [start, Point { y, ..start }, Point { y, ..end }, end]
}
