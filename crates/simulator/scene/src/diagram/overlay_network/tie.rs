//! [`Tie`]: what connects two nodes of an overlay network.
//!
//! A *trail* is the arrow that a past message leaves behind.

use super::peer::is_disc;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::overlay::{LABEL_FRACTIONS, label_positions, stop};
use crate::diagram::{Chip, Stroke};
use crate::graphics::card_parts::cross;
use crate::graphics::scale::{TOLERANCE, line, opacity, space, symbol};
use crate::graphics::{Ink, Item, Shape};
use crate::layout::Point;
use crate::route::quadratic;
use crate::{Rect, Route, Tone, length};
use consistory_kernel::ProcessId;

/// The fraction of the route after which the trail of a lost message ends.
const LOST_AT: f64 = 0.8;
/// The gap between a line and the nodes at its ends.
const GAP: f64 = space::XS;
/// The number of points at which a curve is tested against a node.
const SAMPLES: u32 = 100;

/// A line from one node to another. The element that places the nodes chooses its curve.
#[derive(Clone, Debug, PartialEq)]
pub struct Tie {
    pub(crate) from: ProcessId,
    pub(crate) to: ProcessId,
    kind: Kind,
    label: Option<Chip>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    /// A line between two neighbours.
    Link,
    /// An arrow to a node that the first node knows.
    Pointer(Tone),
    /// The trail of a message that has arrived.
    Trail(Tone),
    /// The trail of a lost message.
    Lost,
    /// The invisible curve that messages in flight follow.
    Live,
}

impl Tie {
    /// Creates a thin line without a head, for a neighbour.
    pub fn link(from: ProcessId, to: ProcessId) -> Self {
        Self { from, to, kind: Kind::Link, label: None }
    }

    /// Creates a thin arrow, which shows that `from` knows `to`.
    pub fn pointer(from: ProcessId, to: ProcessId, tone: Tone) -> Self {
        Self { from, to, kind: Kind::Pointer(tone), label: None }
    }

    /// Creates the pale arrow of a message that has arrived.
    pub fn trail(from: ProcessId, to: ProcessId, tone: Tone) -> Self {
        Self { from, to, kind: Kind::Trail(tone), label: None }
    }

    /// Creates the trail of a lost message, which ends in a cross.
    pub fn lost(from: ProcessId, to: ProcessId) -> Self {
        Self { from, to, kind: Kind::Lost, label: None }
    }

    /// Creates an invisible tie, which makes messages in flight follow the curve that their trail will have. Messages
    /// on this tie are drawn in full, unlike routine messages such as heartbeats.
    pub fn live(from: ProcessId, to: ProcessId) -> Self {
        Self { from, to, kind: Kind::Live, label: None }
    }

    /// Adds a label, which is shown if there is room. A plain text goes beside the line, and a label with a box goes on
    /// the line.
    #[must_use]
    pub fn label(self, label: Chip) -> Self {
        Self { label: Some(label), ..self }
    }

    fn is_message(&self) -> bool {
        !matches!(self.kind, Kind::Link | Kind::Pointer(_))
    }

    /// Returns whether messages go both ways between the tie's nodes.
    pub(crate) fn is_opposed(&self, ties: &[Self]) -> bool {
        self.is_message()
            && ties.iter().any(|other| other.from == self.to && other.to == self.from && other.is_message())
    }

    /// Returns whether a live tie between the same nodes takes this tie's place.
    pub(super) fn is_superseded(&self, ties: &[Self]) -> bool {
        self.kind != Kind::Live
            && ties.iter().any(|other| other.kind == Kind::Live && other.from == self.from && other.to == self.to)
    }

    /// Draws the tie along the curve that `curve` returns for the boxes of its nodes.
    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, curve: impl Fn(Rect, Rect) -> [Point; 4]) {
        if self.from != self.to
            && let Some(from) = canvas.card(self.from)
            && let Some(to) = canvas.card(self.to)
        {
            self.paint_along(canvas, curve(from, to));
        }
    }

    pub(crate) fn paint_along(&self, canvas: &mut Canvas<'_>, curve: [Point; 4]) {
        let route = Route::along(curve);
        let pale_shaft =
            |tone, end| Shape::curve(route.piece(0.0, end)).stroked(Ink::Tone(tone), line::THICK).faded(opacity::HALF);
        if self.is_message() {
            // Messages in flight between the two nodes will follow this curve.
            canvas.routing.featured.push(([self.from, self.to], curve));
        }
        let [from, to] = [self.from, self.to].map(|id| canvas.name(id));
        let key = format!("{}/{from}-{to}", if self.is_message() { "trail" } else { "structure" });
        let mut item = Item::around(&key, &curve);
        let is_separated = canvas.routing.separates(self.from, self.to);
        match self.kind {
            Kind::Live => return,
            // A trail from before the partition is hidden. Without a time axis, it would seem to cross the partition.
            Kind::Trail(_) if is_separated => return,
            Kind::Lost if is_separated => {
                if !canvas.is_down(self.to) {
                    // The trail ends in a cross at the partition line.
                    stop(canvas, curve, self.label.as_ref());
                }
                return;
            }
            Kind::Link => item.shapes.push(Shape::curve(curve).stroked(Ink::LineStrong, line::THIN)),
            Kind::Pointer(tone) => item = Stroke::thin(tone).arrow(&key, curve),
            // An old trail is faint, so that it does not distract from the messages in flight.
            Kind::Trail(Tone::Muted) if self.label.is_none() => {
                item = Stroke::FAINT.arrow(&key, curve);
                item.fade();
            }
            Kind::Trail(tone) => {
                // The line ends where the arrowhead starts.
                let shaft_end = route.fraction_before_end(symbol::LARGE_ARROWHEAD);
                let head = Shape::arrowhead(route.at(shaft_end), curve[3], symbol::LARGE_ARROWHEAD);
                item.shapes = vec![pale_shaft(tone, shaft_end), head.filled(Ink::Tone(tone))];
            }
            Kind::Lost => item.shapes = vec![pale_shaft(Tone::Bad, LOST_AT), cross(route.at(LOST_AT))],
        }
        canvas.routing.obstacles.add_curve(curve);
        canvas.add(Layer::Lines, item);
        if let Some(label) = &self.label {
            canvas.describe(format!("{from} → {to}: {}", label.describe(canvas)));
            let label_box = label.rect_at(canvas, curve[0], f64::MAX);
            let places =
                if label.is_bare() { places_beside(&route, label_box) } else { label_positions(canvas, curve, label) };
            canvas.float(&format!("{key}/label"), label.clone(), places);
        } else if self.kind != Kind::Link {
            canvas.describe(format!("{from} → {to}"));
        }
    }
}

/// Returns possible centres for a label beside a route. The centres on the route's left come first, because a tie in
/// the opposite direction runs on the right.
fn places_beside(route: &Route, label: Rect) -> Vec<Point> {
    // A point just ahead on the route gives the route's direction.
    let places =
        LABEL_FRACTIONS.map(|fraction| label.beside_line(route.at(fraction), route.at(fraction + TOLERANCE), GAP));
    [places.map(|[left, _]| left), places.map(|[_, right]| right)].concat()
}

/// Returns a quadratic curve between the edges of two nodes. Its control point is `control`, moved to the left of the
/// direction of travel by the distance `aside`.
pub(crate) fn between(from: Rect, to: Rect, control: Point, aside: f64) -> [Point; 4] {
    let across = to.centre.x - from.centre.x;
    let down = to.centre.y - from.centre.y;
    // The vector (down, -across) points to the left of the direction of travel, and is scaled to the length `aside`.
    // `max(1.0)` avoids a division by zero if the nodes coincide.
    let scale = aside / length(across, down).max(1.0);
    let control = Point { x: control.x + down * scale, y: control.y - across * scale };
    let route = Route::along(quadratic(from.centre, control, to.centre));
    let is_clear = |node: Rect, fraction: f64| {
        let at = route.at(fraction);
        if is_disc(node) {
            let radius = node.width / 2.0;
            node.centre.distance(at) > radius + GAP
        } else {
            node.distance(at) > GAP
        }
    };
    // The curve runs from centre to centre, so the parts inside the two nodes are cut off.
    let mut fractions = (0..=SAMPLES).map(|step| f64::from(step) / f64::from(SAMPLES));
    // If the whole curve lies inside the first node, the result starts at the middle of the curve.
    let start = fractions.find(|fraction| is_clear(from, *fraction)).unwrap_or(0.5);
    // `fractions` now holds only the samples after `start`, so `end` cannot precede `start`.
    let end = fractions.rfind(|fraction| is_clear(to, *fraction)).unwrap_or(start);
    route.piece(start, end)
}
