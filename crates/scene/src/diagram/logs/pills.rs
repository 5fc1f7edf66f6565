//! Places the processes that have no log, such as a controller and the clients, as pills in a band.
//!
//! A *pill* is a small box with round ends, and a *band* is a horizontal strip of the figure.

use super::Logs;
use crate::diagram::canvas::Canvas;
use crate::graphics::card_parts::{background, border};
use crate::graphics::pill::Pill;
use crate::graphics::scale::{breakpoint, client, space};
use crate::graphics::{as_length, floor_count};
use crate::{Card, Rect};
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
    // A line holds at least one pill, however narrow it is.
    let pills_per_line = floor_count((width + GAP) / (WIDTH_MIN + GAP)).max(1);
    count.div_ceil(pills_per_line)
}

/// Returns the height of a band of `count` pills.
pub(super) fn height(count: usize, width: f64, pill_height: f64) -> f64 {
    (as_length(line_count(count, width)) * (pill_height + GAP) - GAP).max(0.0)
}

/// Places the pills of `ids` in a band, with the nodes at the left and the clients at the right. If `middle` is given,
/// the clients are centred on that x coordinate instead.
///
/// Returns the width of the free space between the nodes and the clients, in the last line.
pub(super) fn paint(
    canvas: &mut Canvas<'_>,
    logs: &Logs,
    ids: &[ProcessId],
    band: Rect,
    height: f64,
    middle: Option<f64>,
) -> f64 {
    let scene = canvas.sizing.scene;
    let mut free = band.width;
    // The pills are spread evenly over the lines. `max(1)` only matters if there are no pills.
    let pills_per_line = ids.len().div_ceil(line_count(ids.len(), band.width).max(1)).max(1);
    for (line, ids) in ids.chunks(pills_per_line).enumerate() {
        let is_idle = |id: &ProcessId| logs.idle.contains(id);
        let count = as_length(ids.len());
        let idle_count = as_length(ids.iter().filter(|id| is_idle(id)).count());
        // Only nodes have a card in the scene. A process without a card is a client.
        let node_count = as_length(ids.iter().filter(|id| scene.card(**id).is_some()).count());
        // Idle clients show only their names. The other pills share the remaining width.
        let idle_width = idle_count * (NAME_ASPECT * height + GAP);
        let equal_share = (band.width + GAP - idle_width) / (count - idle_count).max(1.0) - GAP;
        // A node has less text than a client, so the active clients get the width that the nodes do not need.
        let node_width_max =
            if band.width >= breakpoint::WIDE { (NODE_ASPECT * height).max(NODE_WIDTH_MIN) } else { NODE_WIDTH_MIN };
        let node_width = node_width_max.min(equal_share);
        let active_client_count = count - idle_count - node_count;
        let unused_by_nodes = (equal_share - node_width) * node_count;
        let client_share = equal_share + unused_by_nodes / active_client_count.max(1.0);
        let width = |id: &ProcessId| match scene.card(*id) {
            None if is_idle(id) => NAME_ASPECT * height,
            None => client_share.min((CLIENT_ASPECT * height).max(client::WIDTH + space::XL)),
            Some(_) => node_width,
        };
        free = band.width - ids.iter().map(|id| width(id) + GAP).sum::<f64>() + GAP;
        if let Some(middle) = middle {
            let clients = ids.iter().filter(|id| scene.card(**id).is_none());
            let clients_width = clients.map(|id| width(id) + GAP).sum::<f64>() - GAP;
            let status_width = if logs.status.is_some() && band.width >= breakpoint::WIDE { STATUS_WIDTH } else { 0.0 };
            // The clients move left from the band's end toward `middle`, but leave room for the status.
            let shift_to_middle = band.right() - middle - clients_width / 2.0;
            let shift_max = free - status_width;
            let shift = shift_to_middle.min(shift_max).max(0.0);
            free -= shift;
        }
        let top = band.top() + as_length(line) * (height + GAP);
        let mut left = band.left();
        let mut gap_before_clients = free;
        for id in ids {
            let card = scene.card(*id);
            // The free width goes before the first client only.
            if card.is_none() {
                left += gap_before_clients;
                gap_before_clients = 0.0;
            }
            let rect = Rect::from_top_left(left, top, width(id), height);
            canvas.place(*id, rect);
            if let Some(card) = card {
                paint_node(canvas, card, rect);
            }
            left = rect.right() + GAP;
        }
    }
    free
}

fn paint_node(canvas: &mut Canvas<'_>, card: &Card, rect: Rect) {
    let radius = Pill::radius(rect);
    let mut shapes = background(card, rect.centred(), radius);
    shapes.push(border(card, rect.centred(), radius, canvas.mark(card.id)));
    let has_text = true;
    let mut pill = Pill::new(rect, shapes, &card.name, card.name_ink(), has_text);
    let role = canvas.translate(&card.shown_role());
    let font = pill.font.shrunk_to_fit(&role, pill.room.width);
    if font.fits(&role, pill.room.width) {
        pill.item.write_from_left(role, pill.room, font, card.role_ink());
    }
    canvas.add_to_face(card.id, pill.item);
    super::heading::paint_tags(canvas, card, None, rect);
}
