//! Divides the view's space between the clients and the cards, and arranges cards in rows or a grid.

use crate::graphics::scale::space;
use crate::graphics::variant::{CLIENT_SIZE_MIN, Metrics};
use crate::graphics::{Variant, as_length, floor_count};
use crate::layout::Point;
use crate::{Rect, Scene};
use consistory_kernel::ProcessId;

/// The margin at the edges of the view.
pub(super) const MARGIN: f64 = 18.0;
/// The gap between two clients.
const CLIENT_GAP: f64 = space::XL;
/// The maximum fraction of the view that the clients may take.
const CLIENTS_FRACTION_MAX: f64 = 0.4;
/// The minimum width of a card that fits a name.
const NAMED_WIDTH_MIN: f64 = 46.0;
/// The gaps between cards in a grid, which leave room for messages.
const GRID_GAP: Point = Point { x: 16.0, y: 10.0 };

/// Returns the number of cards in each row from the top, wrapping rows that are too wide. Empty for a ring.
pub(super) fn rows(scene: &Scene, variant: Variant, area: &Area) -> Vec<u16> {
    if scene.is_ring() {
        return Vec::new();
    }
    // Prefer smaller cards to wrapping, and never wrap a topology with links, so that neighbours stay adjacent.
    let Metrics { width, gap, .. } = variant.metrics();
    let cards_per_line_max = match variant {
        _ if !scene.links.is_empty() => usize::MAX,
        Variant::Mini | Variant::Tiny => floor_count((area.right - area.left + gap) / (width + gap)).max(1),
        Variant::Full | Variant::Medium | Variant::Compact | Variant::Heading | Variant::Name => usize::MAX,
    };
    // Divides a row into lines whose lengths differ by at most one, the longer ones first.
    let wrap = |count: &u16| {
        let count = usize::from(*count);
        let lines = count.div_ceil(cards_per_line_max).max(1);
        (0..lines).map(move |line| (count + lines - 1 - line) / lines)
    };
    scene.rows.iter().flat_map(wrap).filter_map(|count| u16::try_from(count).ok()).collect()
}

/// Returns the width of a [`Variant::Mini`] card. In rows, cards grow into the spare space so that roles are legible.
pub(super) fn mini_width(rows: &[u16], area: &Area) -> f64 {
    let (default_width, _) = Variant::Mini.card_size();
    let Some(longest) = rows.iter().copied().max().map(f64::from) else { return default_width };
    let room = area.right - area.left - Variant::Compact.gap() * (longest - 1.0);
    (room / longest).clamp(default_width, Variant::Compact.metrics().width)
}

/// Returns the width of a [`Variant::Tiny`] card. In a topology with links, the cards of a row share its width.
pub(super) fn tiny_width(scene: &Scene, rows: &[u16], area: &Area) -> f64 {
    let longest = if scene.links.is_empty() { 1.0 } else { rows.iter().copied().max().map_or(1.0, f64::from) };
    let room = area.right - area.left - GRID_GAP.x * (longest - 1.0);
    (room / longest).clamp(NAMED_WIDTH_MIN, Variant::Tiny.metrics().width)
}

/// The remaining free area of the view.
pub(super) struct Area {
    pub(super) left: f64,
    pub(super) top: f64,
    pub(super) right: f64,
    pub(super) bottom: f64,
}

/// Places the clients and removes their space from `area`.
///
/// They go in columns beside the nodes if `beside` is set and the rows of nodes leave room, and otherwise in rows
/// below. They wrap into as many rows or columns as needed.
pub(super) fn clients(scene: &Scene, variant: Variant, beside: bool, area: &mut Area) -> Vec<(ProcessId, Rect)> {
    let count = scene.clients.len();
    if count == 0 {
        return Vec::new();
    }
    let (width, height) = variant.client_size();
    let space_x = area.right - area.left;
    let space_y = area.bottom - area.top;
    // Rows of nodes take priority.
    let longest = scene.rows.iter().copied().max().map_or(0.0, f64::from);
    let nodes_width = if scene.is_ring() { 0.0 } else { longest * (variant.metrics().width + variant.gap()) };
    let as_column = beside && space_x - width - 2.0 * MARGIN >= nodes_width;
    let (width_min, height_min) = CLIENT_SIZE_MIN;
    // A line is one row or column of clients. These lengths are measured along it.
    let (space, size, size_min) = if as_column { (space_y, height, height_min) } else { (space_x, width, width_min) };
    let in_line_max = floor_count((space + CLIENT_GAP) / (size_min + CLIENT_GAP)).max(1);
    let lines = count.div_ceil(in_line_max);
    let in_line = count.div_ceil(lines);
    let gap = if lines > 1 { CLIENT_GAP / 2.0 } else { CLIENT_GAP };
    let size = size.min((space - gap * (as_length(in_line) - 1.0)) / as_length(in_line));
    // The size of a client across its line.
    let across = match (lines, as_column) {
        (1, true) => width,
        (1, false) => height,
        (_, true) => width_min,
        (_, false) => height_min,
    };
    let space_across = if as_column { space_x } else { space_y };
    let room_across = CLIENTS_FRACTION_MAX * space_across - gap * (as_length(lines) - 1.0);
    let across = across.min(room_across.max(1.0) / as_length(lines));
    let line_length = size * as_length(in_line) + gap * (as_length(in_line) - 1.0);
    let total_depth = across * as_length(lines) + gap * (as_length(lines) - 1.0);
    let rect = |index: usize| {
        let along = size / 2.0 + as_length(index % in_line) * (size + gap) - line_length / 2.0;
        let depth = total_depth - across / 2.0 - as_length(index / in_line) * (across + gap);
        if as_column {
            let centre = Point { x: area.right - depth, y: f64::midpoint(area.top, area.bottom) + along };
            Rect { centre, width: across, height: size }
        } else {
            let centre = Point { x: f64::midpoint(area.left, area.right) + along, y: area.bottom - depth };
            Rect { centre, width: size, height: across }
        }
    };
    let boxes = scene.clients.iter().enumerate().map(|(index, client)| (client.id, rect(index))).collect();
    if as_column {
        area.right -= total_depth + 2.0 * MARGIN;
    } else {
        area.bottom -= total_depth + 2.0 * MARGIN;
    }
    boxes
}

/// Returns `count` non-overlapping boxes in a grid that fills `area`.
pub(super) fn grid(count: usize, area: &Area) -> Vec<Rect> {
    let space_x = area.right - area.left;
    let space_y = area.bottom - area.top;
    let (width_max, height_max) = Variant::Mini.card_size();
    let cell = |space: f64, gap: f64, cells: usize| ((space + gap) / as_length(cells) - gap).max(1.0);
    let size = |columns: usize| {
        let width = cell(space_x, GRID_GAP.x, columns);
        let height = cell(space_y, GRID_GAP.y, count.div_ceil(columns));
        (width.min(width_max), height.min(height_max))
    };
    // Choose the number of columns that gives the largest cards, measured by the more constrained side.
    let score = |columns: &usize| {
        let (width, height) = size(*columns);
        (width / width_max).min(height / height_max)
    };
    let columns = (1..=count.max(1)).max_by(|a, b| score(a).total_cmp(&score(b))).unwrap_or(1);
    let (width, height) = size(columns);
    let place =
        |index: usize, cells: usize, from: f64, space: f64| from + space * (as_length(index) + 0.5) / as_length(cells);
    let rows = count.div_ceil(columns);
    let rect = |index: usize| {
        let row = index / columns;
        let in_row = if row + 1 == rows { count - row * columns } else { columns };
        let x = place(index % columns, in_row, area.left, space_x);
        Rect { centre: Point { x, y: place(row, rows, area.top, space_y) }, width, height }
    };
    (0..count).map(rect).collect()
}
