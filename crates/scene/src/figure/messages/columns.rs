//! The ways of messages between logs that are drawn as rows: straight up or down, in the column that they are about.

use super::tracks::{Course, Span};
use crate::diagram::Slots;
use crate::figure::Layout;
use crate::figure::canvas::as_length;
use crate::layout::Point;
use crate::{Message, Rect, Route};
use consistory_kernel::ProcessId;

/// Half the distance between the two directions of a client's link, in unscaled CSS pixels.
const LANE: f64 = 9.0;

/// The least room beside the rows in which the messages of clients pass them, and the most that they use.
const SIDE_MIN: f64 = 14.0;
const SIDE_MAX: f64 = 84.0;
/// The least room in which they can also pass other clients.
const SIDE_TO_PASS: f64 = 40.0;

/// The geometry of the rows, in unscaled CSS pixels.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Columns {
    /// The nodes that have a row.
    pub(crate) rows: Vec<ProcessId>,
    /// The nodes that talk to all others: the leaders, and then the candidates.
    pub(crate) hubs: [Vec<ProcessId>; 2],
    /// The space between a row's edge and its slots, and that between two rows.
    pub(crate) inset: f64,
    pub(crate) gap: f64,
    pub(crate) slots: Slots,
    /// The lines after the committed entries.
    pub(crate) boundaries: Vec<Rect>,
}

impl Columns {
    /// Returns the way of a message to or from a row. It slows down in the gap beside the end that is not the hub, so the
    /// messages of a broadcast are read each at its own follower.
    pub(super) fn course(&self, message: &Message, is_routine: bool, layout: &Layout) -> Option<Course> {
        let flight = &message.flight;
        let ends = [flight.from, flight.to];
        let from = layout.rect(flight.from)?;
        let to = layout.rect(flight.to)?;
        let distance = to.centre.y - from.centre.y;
        if distance.abs() < 1.0 || !ends.iter().any(|id| self.rows.contains(id)) {
            return None;
        }
        let pill = ends.into_iter().find(|id| !self.rows.contains(id));
        let is_between = |row: &Rect| (row.centre.y - from.centre.y) * (row.centre.y - to.centre.y) < -1.0;
        let passes_rows = self.rows.iter().filter_map(|id| layout.rect(*id)).any(|row| is_between(&row));
        let client = pill.filter(|id| layout.clients.iter().any(|(client, _)| client == id));
        let row = if pill == Some(flight.from) { flight.to } else { flight.from };
        if let Some(course) =
            client.filter(|_| passes_rows).and_then(|client| side_course(client, row, row == flight.from, layout))
        {
            return Some(course);
        }
        let outer = if client.is_some() && passes_rows { row } else { self.outer(message, layout) };
        let x = match (pill, &message.content) {
            (Some(pill), _) => {
                let rect = layout.rect(pill)?.scaled(1.0 / layout.scale);
                let x = match client {
                    Some(_) if passes_rows => self.edge_below(rect) - distance.signum() * LANE / 4.0,
                    Some(_) => rect.centre.x - distance.signum() * LANE,
                    // A node is above the names of the rows, and its messages pass to their right.
                    None => {
                        rect.right()
                            - rect.height / 2.0
                            - self.position(row) * rect.width / 7.0
                            - distance.signum() * LANE / 4.0
                    }
                };
                x.max(rect.left() + LANE) * layout.scale
            }
            (None, _) if is_routine => layout.route(flight.from, flight.to)?.at(0.0).x,
            (None, Some(content)) => self.slots.middle(content.index) * layout.scale,
            (None, None) => (self.lane(ends) - distance.signum() * LANE / 2.0) * layout.scale,
        };
        let part = |length: f64| length / distance.abs();
        let edges = Span { start: part(from.height / 2.0), end: 1.0 - part(to.height / 2.0) };
        let beside = part(self.gap * layout.scale / 2.0).min((edges.end - edges.start) / 2.0);
        let has_entries = message.content.as_ref().is_some_and(|content| !content.entries.is_empty());
        let reach =
            if has_entries || message.content.is_some() && !is_routine { part(self.inset * layout.scale) } else { 0.0 };
        Some(Course {
            route: Route::straight(Point { x, ..from.centre }, Point { x, ..to.centre }),
            arrow: Span { start: edges.start - reach, end: edges.end + reach },
            travel: if has_entries { Span::WHOLE } else { edges },
            stop: edges.end,
            rest: (!is_routine).then_some(if outer == flight.from { edges.start + beside } else { edges.end - beside }),
        })
    }

    fn position(&self, row: ProcessId) -> f64 {
        as_length(self.rows.iter().position(|other| *other == row).unwrap_or(0))
    }

    /// Returns the last edge of a slot below a pill that is not a boundary, or else the middle of the pill.
    fn edge_below(&self, pill: Rect) -> f64 {
        let edges = (self.slots.indices.start..=self.slots.indices.end).map(|index| self.slots.edge(index));
        let mut below = edges.filter(|x| (x - pill.centre.x).abs() <= pill.width / 2.0 - LANE);
        let is_free = |x: &f64| self.boundaries.iter().all(|line| (line.centre.x - x).abs() > LANE);
        below.rfind(is_free).unwrap_or(pill.centre.x)
    }

    /// Returns the end of a message beside which it is read.
    fn outer(&self, message: &Message, layout: &Layout) -> ProcessId {
        let flight = &message.flight;
        let rank = |id: ProcessId| match self.hubs.iter().position(|hubs| hubs.contains(&id)) {
            _ if layout.clients.iter().any(|(client, _)| *client == id) => usize::MAX,
            _ if !self.rows.contains(&id) => 0,
            Some(position) => 1 + position,
            None => 1 + self.hubs.len(),
        };
        match rank(flight.from).cmp(&rank(flight.to)) {
            core::cmp::Ordering::Greater => flight.from,
            core::cmp::Ordering::Equal if !flight.filled => flight.from,
            core::cmp::Ordering::Equal | core::cmp::Ordering::Less => flight.to,
        }
    }

    /// Returns the x coordinate of the messages between two nodes that are about no index. It is between two columns, and
    /// differs for each link of a node.
    fn lane(&self, ends: [ProcessId; 2]) -> f64 {
        let position =
            ends.iter().filter_map(|id| self.rows.iter().position(|row| row == id)).sum::<usize>() % self.rows.len();
        let inner_edges = self.slots.indices.len().saturating_sub(1).max(1);
        let edge = 1 + (2 * position + 1) * inner_edges / (2 * self.rows.len());
        self.slots.left + as_length(edge) * self.slots.pitch
    }
}

/// Returns the way between a client and a row around the right ends of the other rows, if there is room for it.
fn side_course(client: ProcessId, row: ProcessId, is_response: bool, layout: &Layout) -> Option<Course> {
    let pill = layout.rect(client)?;
    let row = layout.rect(row)?;
    let room = layout.width - row.right();
    let indent = row.right() - pill.right();
    let is_last = indent < 1.0;
    if room < layout.scale * if is_last { SIDE_MIN } else { SIDE_TO_PASS } {
        return None;
    }
    let out = (room - 2.0).min(SIDE_MAX * layout.scale);
    // A client that has others to its right has the inner way, and is reached from below.
    let drop = if is_last { 0.15 } else { -0.25 } + if is_response { 0.0 } else { 0.12 };
    let start = Point { x: row.right() + 2.0, y: row.centre.y + drop * row.height };
    let mut curve = if is_last {
        let [near, end] = [out, 3.0].map(|x| Point { x: pill.right() + x, ..pill.centre });
        [start, Point { x: start.x + out, ..start }, near, end]
    } else {
        let end = Point { x: pill.right() - pill.height, y: pill.bottom() + 3.0 };
        let near = Point { x: row.right() + 0.5 * out + 0.4 * indent, y: end.y + 0.1 * pill.height };
        [start, Point { x: start.x + 0.1 * out, y: start.y - 0.5 * row.height }, near, end]
    };
    if !is_response {
        curve.reverse();
    }
    let travel = Span { start: 0.08, end: 0.92 };
    let rest = if is_last { 0.36 } else { 0.88 };
    Some(Course {
        route: Route::along(curve),
        arrow: Span::WHOLE,
        travel,
        stop: 1.0,
        rest: Some(if is_response { rest } else { 1.0 - rest }),
    })
}
