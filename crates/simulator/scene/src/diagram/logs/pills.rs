//! Places the processes that have no log, such as a controller and the clients, as pills in a band.
//!
//! A *pill* is a small box with round ends, and a *band* is a horizontal strip of the figure.

use super::Logs;
use crate::diagram::canvas::Canvas;
use crate::graphics::card_parts::{background, border};
use crate::graphics::pill::Pill;
use crate::graphics::scale::{breakpoint, client, space};
use crate::graphics::{as_length, floor_count};
use crate::{Card, Rect, Scene};
use consistory_kernel::ProcessId;

/// The gap between two pills, and between two lines of them.
const GAP: f64 = space::L;
/// The width of a pill that shows only a name, relative to its height.
const NAME_ASPECT: f64 = 1.4;
/// The greatest width of a node's pill, relative to its height.
const NODE_ASPECT: f64 = 4.6;
/// The greatest width of a client's pill, relative to its height.
const CLIENT_ASPECT: f64 = 5.6;
/// The width that a node's pill needs for its name and its role. Only a crowded band has narrower pills.
const NODE_WIDTH_MIN: f64 = 102.0;
/// The width that is kept free beside the clients for the status, which is a text about the whole cluster.
pub(super) const STATUS_WIDTH: f64 = 440.0;
/// The width below which pills wrap into another line.
const WIDTH_MIN: f64 = 68.0;

/// Returns the number of lines that `count` pills need in a width.
fn line_count(count: usize, width: f64) -> usize {
    // Even a very narrow line holds one pill.
    let pills_per_line = floor_count((width + GAP) / (WIDTH_MIN + GAP)).max(1);
    count.div_ceil(pills_per_line)
}

/// Returns the height of a band of `count` pills.
pub(super) fn height(count: usize, width: f64, pill_height: f64) -> f64 {
    (as_length(line_count(count, width)) * (pill_height + GAP) - GAP).max(0.0)
}

/// The widths of the three kinds of pills in one line.
struct PillWidths {
    node: f64,
    active_client: f64,
    /// An idle client never sends a request in the run, so its pill shows only its name.
    idle_client: f64,
}

impl PillWidths {
    /// Divides the width of a line among the pills of `ids`.
    fn new(scene: &Scene, logs: &Logs, ids: &[ProcessId], line_width: f64, pill_height: f64) -> Self {
        let count = as_length(ids.len());
        let idle_count = as_length(ids.iter().filter(|id| logs.idle.contains(id)).count());
        let node_count = as_length(ids.iter().filter(|id| scene.card(**id).is_some()).count());
        let active_client_count = count - idle_count - node_count;

        // The idle clients have a fixed width. The other pills start with equal shares of the remaining width.
        let idle_client = NAME_ASPECT * pill_height;
        // Each share includes the gap after its pill. The last pill needs no gap, so one `GAP` is added to the line.
        let remaining_width = line_width + GAP - idle_count * (idle_client + GAP);
        let share_with_gap = remaining_width / (count - idle_count).max(1.0);
        let equal_share = share_with_gap - GAP;

        let wide_width_max = (NODE_ASPECT * pill_height).max(NODE_WIDTH_MIN);
        let node_width_max = if line_width >= breakpoint::WIDE { wide_width_max } else { NODE_WIDTH_MIN };
        let node = node_width_max.min(equal_share);

        // A node has less text than a client, so the active clients get the width that the nodes do not need.
        let unused_by_nodes = (equal_share - node) * node_count;
        let client_share = equal_share + unused_by_nodes / active_client_count.max(1.0);
        let client_width_max = (CLIENT_ASPECT * pill_height).max(client::WIDTH + space::XL);
        Self { node, active_client: client_share.min(client_width_max), idle_client }
    }
}

/// Places the pills of `ids` in a band, with the nodes at the left and the clients at the right. If `clients_centre_x`
/// is given, the clients are centred on that coordinate instead.
///
/// Returns the width of the free space between the nodes and the clients, in the last line.
pub(super) fn paint(
    canvas: &mut Canvas<'_>,
    logs: &Logs,
    ids: &[ProcessId],
    band: Rect,
    pill_height: f64,
    clients_centre_x: Option<f64>,
) -> f64 {
    let scene = canvas.sizing.scene;
    let mut free_width = band.width;
    if ids.is_empty() {
        return free_width;
    }
    // The pills are spread evenly over the lines.
    let pills_per_line = ids.len().div_ceil(line_count(ids.len(), band.width));
    for (line, ids) in ids.chunks(pills_per_line).enumerate() {
        let widths = PillWidths::new(scene, logs, ids, band.width, pill_height);
        let width = |id: &ProcessId| {
            if scene.card(*id).is_some() {
                widths.node
            } else if logs.idle.contains(id) {
                widths.idle_client
            } else {
                widths.active_client
            }
        };
        free_width = band.width - ids.iter().map(|id| width(id) + GAP).sum::<f64>() + GAP;
        if let Some(centre_x) = clients_centre_x {
            let clients = ids.iter().filter(|id| scene.card(**id).is_none());
            let clients_width = clients.map(|id| width(id) + GAP).sum::<f64>() - GAP;
            let status_width = if logs.status.is_some() && band.width >= breakpoint::WIDE { STATUS_WIDTH } else { 0.0 };
            // The clients move left from the band's end toward `centre_x`, but leave room for the status.
            let shift_to_centre = band.right() - centre_x - clients_width / 2.0;
            let shift_max = free_width - status_width;
            let shift = shift_to_centre.min(shift_max).max(0.0);
            free_width -= shift;
        }
        let top = band.top() + as_length(line) * (pill_height + GAP);
        let mut left = band.left();
        let mut gap_before_clients = free_width;
        for id in ids {
            let card = scene.card(*id);
            // The free width goes before the first client only.
            if card.is_none() {
                left += gap_before_clients;
                gap_before_clients = 0.0;
            }
            let rect = Rect::from_top_left(left, top, width(id), pill_height);
            canvas.place(*id, rect);
            if let Some(card) = card {
                paint_node(canvas, card, rect);
            }
            left = rect.right() + GAP;
        }
    }
    free_width
}

fn paint_node(canvas: &mut Canvas<'_>, card: &Card, rect: Rect) {
    let radius = Pill::radius(rect);
    let mut shapes = background(card, rect.centred(), radius);
    shapes.push(border(card, rect.centred(), radius, canvas.mark(card.id)));
    let has_text_after_name = true;
    let mut pill = Pill::new(rect, shapes, &card.name, card.name_ink(), has_text_after_name);
    let role = canvas.translate(&card.shown_role());
    let font = pill.font.shrunk_to_fit(&role, pill.room.width);
    if font.fits(&role, pill.room.width) {
        pill.item.write_from_left(role, pill.room, font, card.role_ink());
    }
    canvas.add_to_face(card.id, pill.item);
    super::heading::paint_tags(canvas, card, None, rect);
}
