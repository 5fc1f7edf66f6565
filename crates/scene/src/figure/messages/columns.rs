//! The ways of messages between logs that are drawn as rows: straight up or down, in the column that they are about.

use super::tracks::{Course, Span};
use crate::diagram::Slots;
use crate::figure::Layout;
use crate::figure::canvas::as_length;
use crate::layout::Point;
use crate::{Message, Route};
use consistory_kernel::ProcessId;

/// Half the distance between the two directions of a client's link, in unscaled CSS pixels.
const LANE: f64 = 9.0;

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
        let outer = self.outer(message, layout);
        let x = match (ends.into_iter().find(|id| !self.rows.contains(id)), &message.content) {
            (Some(pill), _) => {
                let rect = layout.rect(pill)?;
                // A node is above the names of the rows, and its messages pass to their right.
                let is_node = layout.cards.iter().any(|(id, _)| *id == pill);
                let x = if is_node { (rect.right() - rect.height).max(rect.centre.x) } else { rect.centre.x };
                x - distance.signum() * LANE * layout.scale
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
            rest: (!is_routine).then_some(if outer == flight.from { edges.start + beside } else { edges.end - beside }),
        })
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
