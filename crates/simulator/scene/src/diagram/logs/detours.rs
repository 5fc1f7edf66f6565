//! The routes of messages between the rows of logs and the pills above the rows. A *pill* is the small box of a client
//! or of a node without a log.
//!
//! A *detour* is a route of horizontal and vertical lines. It reaches the first row from above, and any other row from
//! the side. A detour starts and ends one pixel outside a box's border, except at the top of the first row.

use crate::Rect;
use crate::diagram::routing::ROUTE_LENGTH_MIN;
use crate::graphics::Path;
use crate::layout::Point;

/// The least room beside the rows for a detour.
const ROOM_MIN: f64 = 14.0;
/// The greatest distance of a detour from the rows.
const DISTANCE_MAX: f64 = 40.0;
/// The least height of the gap between a pill and the first row, if a detour is to run through that gap.
const PASSAGE_MIN: f64 = 40.0;
/// The least length of a horizontal line that has room for a label.
const LABELLED_MIN: f64 = 80.0;

/// The room around the rows, in unscaled CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Detours {
    pub(crate) first_row: Rect,
    /// The y coordinate at which the nodes begin, below the clients. The topmost node may be a row or a pill.
    pub(crate) nodes_top: f64,
    /// The x coordinate of the left edge of the brackets, which mark sets of nodes at the left of the rows.
    pub(crate) brackets_left: f64,
    /// The x coordinate of the right edge of the rightmost client.
    pub(crate) clients_right: f64,
    /// The x coordinate of the right edge of the view.
    pub(crate) view_right: f64,
}

/// A detour from a row to a pill.
#[derive(Clone, Copy)]
pub(crate) struct Detour {
    /// The start, the corners and the end. A detour with only two corners repeats its end.
    points: [Point; 5],
    /// Where a travelling message slows down so that its label can be read, as a fraction of the detour's length.
    pub(crate) slowest_at: f64,
}

impl Detours {
    /// Returns the detour from the first row's top edge at `x` up to a pill, if there is room for it.
    pub(crate) fn above(&self, x: f64, pill: Rect) -> Option<Detour> {
        // A pill has round ends. The route must end on the straight part of the pill's bottom edge.
        let half_straight_width = (pill.width - pill.height).max(0.0) / 2.0;
        let start = Point { x, y: self.first_row.top() };
        let end_x = x.clamp(pill.centre.x - half_straight_width, pill.centre.x + half_straight_width);
        let end = Point { x: end_x, y: pill.bottom() + 1.0 };
        let y = f64::midpoint(start.y, end.y);
        let points = [start, Point { y, ..start }, Point { y, ..end }, end, end];
        (start.y - end.y >= ROUTE_LENGTH_MIN).then_some(Detour { points, slowest_at: 0.5 })
    }

    /// Returns the detour from the right end of a row to a client, if there is room for it.
    pub(crate) fn right(&self, row: Rect, pill: Rect) -> Option<Detour> {
        let room = self.view_right - row.right();
        // The passage is the gap between the client and the first row.
        let passage = self.first_row.top() - pill.bottom();
        let is_rightmost = pill.right() >= self.clients_right - 1.0;
        // The rightmost client can be entered from the side, so it needs no passage.
        let passage_min = if is_rightmost { 0.0 } else { PASSAGE_MIN };
        if room < ROOM_MIN || passage < passage_min {
            return None;
        }
        let start = Point { x: row.right() + 1.0, ..row.centre };
        let first_corner = Point { x: row.right() + (room / 2.0).min(DISTANCE_MAX), ..start };
        // The detour enters the rightmost client from the side, if that leaves room for a label or there is no passage
        // below the client. Otherwise it enters from below.
        let enters_side = is_rightmost && (first_corner.x - pill.right() >= LABELLED_MIN || passage < PASSAGE_MIN);
        let end = if enters_side {
            Point { x: pill.right() + 1.0, ..pill.centre }
        } else {
            // The detour aims at the client's middle, but moves left if the horizontal line would be too short for a
            // label. It stays clear of the pill's round left end.
            let x_for_label = first_corner.x - LABELLED_MIN;
            let x_min = pill.left() + pill.height;
            Point { x: pill.centre.x.min(x_for_label).max(x_min), y: pill.bottom() + 1.0 }
        };
        // A horizontal line leads to the client at `y`. The line is either level with the client, or halfway between
        // the client and the nodes.
        let y = if enters_side { end.y } else { pill.bottom() + (self.nodes_top - pill.bottom()).max(0.0) / 2.0 };
        let points = [start, first_corner, Point { y, ..first_corner }, Point { y, ..end }, end];
        // The detour runs right, then up to a corner, and then left toward the client. `to_corner` and `to_label` are
        // distances along the detour from its start.
        let rightward = first_corner.x - start.x;
        let to_corner = rightward + start.y - y;
        let horizontal_length = first_corner.x - end.x;
        // The comparison allows one pixel of tolerance.
        let to_label = if horizontal_length >= LABELLED_MIN - 1.0 {
            // The label rests in the middle of the horizontal line. On a long line, it rests nearer to the client.
            let middle = horizontal_length / 2.0;
            let near_client = horizontal_length - LABELLED_MIN;
            to_corner + middle.max(near_client)
        } else {
            // The horizontal line is too short, so the label rests halfway to the corner.
            to_corner / 2.0
        };
        Some(Detour::with_label_at(points, to_label))
    }

    /// Returns the detour from the left end of a row to the left end of a pill. Returns `None` unless the pill is above
    /// the rows' left edge and the left margin has room for the detour and its label.
    pub(crate) fn left(&self, row: Rect, pill: Rect) -> Option<Detour> {
        let is_margin_narrow = self.brackets_left < 2.0 * DISTANCE_MAX;
        let is_pill_indented = pill.left() > row.left() + 1.0;
        let is_pill_above_rows = pill.bottom() <= self.first_row.top();
        if is_margin_narrow || is_pill_indented || !is_pill_above_rows {
            return None;
        }
        let start = Point { x: row.left() - 1.0, ..row.centre };
        let first_corner = Point { x: self.brackets_left - DISTANCE_MAX, ..start };
        let end = Point { x: pill.left() - 1.0, ..pill.centre };
        // The label rests on the vertical line, level with the gap between the pill and the first row.
        let label_y = f64::midpoint(pill.bottom(), self.first_row.top());
        let leftward = start.x - first_corner.x;
        let to_label = leftward + start.y - label_y;
        Some(Detour::with_label_at([start, first_corner, Point { x: first_corner.x, ..end }, end, end], to_label))
    }
}

impl Detour {
    /// Creates a detour on which a message slows down after travelling `distance`, so that its label can be read.
    fn with_label_at(points: [Point; 5], distance: f64) -> Self {
        Self { points, slowest_at: distance / Path::Detour(points).length() }
    }

    /// Returns the detour from the pill to the row.
    pub(crate) fn reversed(mut self) -> Self {
        self.points.reverse();
        Self { slowest_at: 1.0 - self.slowest_at, ..self }
    }

    /// Returns the detour's line, with its coordinates multiplied by `scale`.
    pub(crate) fn path(self, scale: f64) -> Path {
        Path::Detour(self.points.map(|Point { x, y }| Point { x: x * scale, y: y * scale }))
    }
}
