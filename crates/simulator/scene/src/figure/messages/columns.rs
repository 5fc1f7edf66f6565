//! The paths of messages in a diagram that draws each log as a row: straight up or down, in the column of the index
//! that the message is about.
//!
//! A *slot* is the place of one entry in a row. A *pill* is a process without a row, such as a client. A *hub* is a
//! node that talks to all others, such as a leader. A *detour* is a path with corners between a row and a pill.
//! Positions on a path are fractions of its length, from 0 at the sender to 1 at the receiver.
//!
//! A *routine* message, such as a heartbeat, is drawn less prominently and does not slow down to be read.

use super::tracks::{Motion, Span};
use crate::diagram::routing::Columns;
use crate::figure::Layout;
use crate::graphics::scale::{line, space};
use crate::graphics::{Ink, Path, Shape, as_length};
use crate::layout::Point;
use crate::message::Extent;
use crate::{Delivery, LogContent, Message, Rect, Route, Tone};
use consistory_kernel::ProcessId;

/// Messages to and from a client run on two parallel lines. This is the distance of each line from the middle of the
/// client's pill, in unscaled CSS pixels.
const LANE_OFFSET: f64 = 9.0;
/// The part of a detour along which a label travels. It stops short of both ends, so the label stays off the boxes.
const DETOUR_TRAVEL: Span = Span { start: 0.05, end: 0.95 };
/// The number of parallel routes that fit into the width of a node's pill.
const LANES_PER_PILL: f64 = 7.0;

/// Stands for the last visible slot, because an index beyond the visible slots is clamped to them.
const LAST_SLOT: u32 = u32::MAX;

/// The ends of a message between a pill and a row.
#[derive(Clone, Copy)]
struct PillLink {
    pill: ProcessId,
    row: ProcessId,
    /// Whether the pill is a client rather than a node.
    is_client: bool,
    /// Whether other rows lie between the two.
    passes_rows: bool,
}

impl Columns {
    /// Returns the motion of a message to or from a row. Returns `None` if neither end is a row, or if both ends are at
    /// the same height.
    ///
    /// The message slows down beside one of its ends, which [`Self::label_end`] chooses. For example, the labels of a
    /// leader's broadcast appear beside the followers.
    pub(super) fn motion(&self, message: &Message, is_routine: bool, layout: &Layout) -> Option<Motion> {
        let flight = &message.flight;
        let ends = [flight.from, flight.to];
        let from = layout.rect(flight.from)?;
        let to = layout.rect(flight.to)?;
        let distance = to.centre.y - from.centre.y;
        if distance.abs() < 1.0 || !ends.iter().any(|id| self.rows.contains(id)) {
            return None;
        }
        // This is 1 for a message that goes down, and -1 for one that goes up.
        let direction = distance.signum();
        // A row is between the two ends if one end is above the row and the other end is below it. The product of the
        // two distances is then negative. For the ends' own rows the product is about 0, so the threshold is -1.
        let is_between = |row: &Rect| (row.centre.y - from.centre.y) * (row.centre.y - to.centre.y) < -1.0;
        let passes_rows = layout.cards.iter().any(|(_, card)| is_between(card));
        let pill_link = ends.into_iter().find(|id| !self.rows.contains(id)).map(|pill| PillLink {
            pill,
            row: if pill == flight.from { flight.to } else { flight.from },
            is_client: layout.is_client(pill),
            passes_rows,
        });
        if let Some(link) = pill_link
            && let Some(motion) = self.detour(message, link, is_routine, layout)
        {
            return Some(motion);
        }
        let label_end = match pill_link {
            Some(link) if link.is_client && passes_rows => link.row,
            _ => self.label_end(message, layout),
        };
        let x = match (pill_link, &message.content) {
            (Some(link), _) => self.x_at_pill(link, direction, layout)?,
            // A routine message between two rows follows the layout's usual route.
            (None, _) if is_routine => layout.route(flight.from, flight.to)?.at(0.0).x,
            // A message about the log runs in the column of its index.
            (None, Some(content)) => self.middle(content) * layout.scale,
            // Any other message runs between two columns. The two directions are a little apart.
            (None, None) => (self.between_columns(ends) - direction * LANE_OFFSET / 2.0) * layout.scale,
        };
        // The path runs from centre to centre. `edges` is the span of it that is outside both boxes.
        let as_fraction = |length: f64| length / distance.abs();
        let edges = Span { start: as_fraction(from.height / 2.0), end: 1.0 - as_fraction(to.height / 2.0) };
        let half_gap = as_fraction(self.gap * layout.scale / 2.0).min((edges.end - edges.start) / 2.0);
        // The message slows down in the middle of the gap beside `label_end`.
        let slow_point = if label_end == flight.from { edges.start + half_gap } else { edges.end - half_gap };
        let has_entries = message.content.as_ref().is_some_and(|content| !content.entries.is_empty());
        let is_about_one_index = message.content.as_ref().is_some_and(|content| content.extent == Extent::Index);
        let points_at_slot = is_about_one_index && !is_routine;
        // An arrow that is about a slot reaches into the rows, up to their slots.
        let reach = if has_entries || points_at_slot { as_fraction(self.inset * layout.scale) } else { 0.0 };
        Some(Motion {
            path: Path::Curve(Route::straight(Point { x, ..from.centre }, Point { x, ..to.centre })),
            arrow: Span { start: edges.start - reach, end: edges.end + reach },
            travel: if has_entries { Span::WHOLE } else { edges },
            stop: edges.end,
            slowest_at: (!is_routine).then_some(slow_point),
        })
    }

    /// Returns the motion along a detour, or `None` if the message needs none or there is no room for one.
    fn detour(&self, message: &Message, link: PillLink, is_routine: bool, layout: &Layout) -> Option<Motion> {
        let row = layout.rect(link.row)?.scaled(1.0 / layout.scale);
        let pill = layout.rect(link.pill)?.scaled(1.0 / layout.scale);
        let is_from_row = link.row == message.flight.from;
        let is_first_row = row.contains(self.detours.first_row.centre);
        // Once a client's request has arrived, it is an entry in the log. The request's path then ends at that entry,
        // and the response's path starts there.
        let has_entry = is_from_row || message.delivery == Delivery::Arrived;
        let detour = match (link.is_client, link.passes_rows) {
            (true, true) => self.detours.right(row, pill)?,
            (true, false) if is_first_row && has_entry => {
                let (_, entry_x) = self.requests.iter().find(|(client, _)| *client == link.pill)?;
                self.detours.above(*entry_x, pill)?
            }
            // The client is above slots that are already filled. A request that went straight down would point at an
            // older entry, so the request heads for the next free slot instead.
            (true, false) if is_first_row && pill.centre.x < self.slots.edge(self.next_index) => {
                self.detours.above(self.slots.middle(self.next_index), pill)?
            }
            (false, true) if !is_routine => self.detours.left(row, pill)?,
            _ => return None,
        };
        let detour = if is_from_row { detour } else { detour.reversed() };

        let slowest_at = (!is_routine).then_some(detour.slowest_at);
        let path = detour.path(layout.scale);
        Some(Motion { travel: DETOUR_TRAVEL, slowest_at, ..Motion::steady(path) })
    }

    /// Returns the x coordinate of a straight message between a pill and a row. The two directions are a little apart.
    fn x_at_pill(&self, link: PillLink, direction: f64, layout: &Layout) -> Option<f64> {
        let pill = layout.rect(link.pill)?.scaled(1.0 / layout.scale);
        let x = if !link.is_client {
            // A node's pill is above the rows' names. The messages leave near the pill's right end, so that they miss
            // those names. Each row gets a separate lane.
            let lane_offset = self.row_index(link.row) * pill.width / LANES_PER_PILL;
            pill.right() - pill.height / 2.0 - lane_offset - direction * space::XXS
        } else if link.passes_rows {
            self.edge_below(pill) - direction * space::XXS
        } else {
            pill.centre.x - direction * LANE_OFFSET
        };
        Some(x.max(pill.left() + LANE_OFFSET) * layout.scale)
    }

    /// Returns the mark that a message puts on its receiver's row: a bracket over the slots that it is about, or the
    /// line at which it cuts the log.
    pub(super) fn extent(&self, message: &Message, layout: &Layout) -> Option<Shape> {
        let content = message.content.as_ref()?;
        let row = layout.rect(message.flight.to)?;
        let toward_sender = (layout.rect(message.flight.from)?.centre.y - row.centre.y).signum();
        // `depth` is measured into the row, from the edge that faces the sender.
        let point = |x: f64, depth: f64| Point {
            x: x * layout.scale,
            y: row.centre.y + toward_sender * (row.height / 2.0 - depth * layout.scale),
        };
        match content.extent {
            Extent::Index => None,
            Extent::Onward => {
                let left = self.slots.edge(content.index.min(self.slots.indices.end - 1)) + space::S;
                let right = self.slots.edge(LAST_SLOT);
                let corners = [(left, self.inset), (left, self.inset / 2.0), (right, self.inset / 2.0)];
                let bracket = Shape::rounded_polyline(&corners.map(|(x, depth)| point(x, depth)), self.inset / 2.0);
                Some(bracket.stroked(Ink::Tone(message.tone()), line::HEAVY * layout.scale))
            }
            Extent::Cut => {
                let ends = [0.0, row.height / layout.scale + space::M].map(|depth| point(self.middle(content), depth));
                Some(Shape::line(&ends, Ink::Tone(Tone::Bad), line::HEAVY * layout.scale))
            }
        }
    }

    /// Returns the x coordinate of the slots or the cut that a message is about.
    fn middle(&self, content: &LogContent) -> f64 {
        match content.extent {
            Extent::Index => self.slots.middle(content.index),
            Extent::Onward => f64::midpoint(self.slots.middle(content.index), self.slots.middle(LAST_SLOT)),
            Extent::Cut => self.slots.edge(content.index + 1),
        }
    }

    /// Returns the index of a row, from the top.
    fn row_index(&self, row: ProcessId) -> f64 {
        as_length(self.rows.iter().position(|other| *other == row).unwrap_or(0))
    }

    /// Returns the x coordinate at which a client's messages can pass the rows. That is the rightmost edge between two
    /// slots that lies below the client's pill. Edges near a line that ends the committed entries are skipped. If no
    /// edge qualifies, the pill's middle is used.
    fn edge_below(&self, pill: Rect) -> f64 {
        let edges = (self.slots.indices.start..=self.slots.indices.end).map(|index| self.slots.edge(index));
        let mut below = edges.filter(|x| (x - pill.centre.x).abs() <= pill.width / 2.0 - LANE_OFFSET);
        let is_free = |x: &f64| self.boundaries.iter().all(|line| (line.centre.x - x).abs() > LANE_OFFSET);
        below.rfind(is_free).unwrap_or(pill.centre.x)
    }

    /// Returns the end of a message beside which its label is shown. That is the end with the higher rank.
    ///
    /// From the lowest to the highest, the ranks are: nodes without a row, leaders, candidates, other rows, and
    /// clients. If the ranks are equal, the label is beside a request's receiver or a response's sender.
    fn label_end(&self, message: &Message, layout: &Layout) -> ProcessId {
        let flight = &message.flight;
        let rank = |id: ProcessId| {
            if layout.is_client(id) {
                usize::MAX
            } else if self.rows.contains(&id) {
                // `hubs` has the leaders and then the candidates. Other rows rank after both.
                1 + self.hubs.iter().position(|hubs| hubs.contains(&id)).unwrap_or(self.hubs.len())
            } else {
                0
            }
        };
        match rank(flight.from).cmp(&rank(flight.to)) {
            core::cmp::Ordering::Greater => flight.from,
            core::cmp::Ordering::Equal if flight.is_response() => flight.from,
            core::cmp::Ordering::Equal | core::cmp::Ordering::Less => flight.to,
        }
    }

    /// Returns the x coordinate for a message that concerns no particular log index, such as a vote. Such a message
    /// runs on the edge between two columns. A node's links are spread over the edges, so that they overlap less.
    fn between_columns(&self, ends: [ProcessId; 2]) -> f64 {
        // Each link between two rows gets a number: the sum of the two row indices, modulo the number of rows. With
        // three rows, the links 0-1, 0-2 and 1-2 get the numbers 1, 2 and 0. A node's links never share a number.
        let index_sum: usize = ends.iter().filter_map(|id| self.rows.iter().position(|row| row == id)).sum();
        let link = index_sum % self.rows.len();
        let inner_edges = self.slots.indices.len().saturating_sub(1).max(1);
        // The edges are divided evenly among the link numbers, starting at the right. A link takes the edge in the
        // middle of its share. This computes `(link + 0.5) * inner_edges / rows` in integers.
        let edges_from_right = (2 * link + 1) * inner_edges / (2 * self.rows.len());
        let edge = inner_edges - edges_from_right;
        self.slots.left + as_length(edge) * self.slots.pitch
    }
}
