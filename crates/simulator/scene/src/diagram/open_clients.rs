//! The label that explains *open* clients, which are on no side of a partition and so reach every node.

use super::Chip;
use super::canvas::Canvas;
use crate::graphics::scale::{breakpoint, space};
use crate::layout::Point;
use crate::{Card, Text, Tone};
use consistory_kernel::ProcessId;

/// Adds the label beside a client, if all clients are open and there is room. A diagram with a time axis gets no label,
/// and neither does a step of a walkthrough.
pub(super) fn explain(canvas: &mut Canvas<'_>) {
    let scene = canvas.sizing.scene;
    let view_width = canvas.view().width;
    let is_open = |id: &ProcessId| scene.groups.iter().all(|group| !group.contains(id));
    let open: Vec<ProcessId> = scene.client_ids().filter(is_open).collect();
    let has_time_axis = !canvas.routing.past.lanes.is_empty();
    let is_partitioned = !scene.groups.is_empty();
    let are_all_open = open.len() == scene.clients.len();
    let is_walkthrough_step = !canvas.step.caption().is_empty();
    if !is_partitioned || !are_all_open || has_time_axis || is_walkthrough_step {
        return;
    }
    // In a narrow view, a client's messages need the space beside it, unless the diagram draws logs as rows.
    let has_log_rows = canvas.routing.columns.is_some();
    if view_width < breakpoint::WIDE && !has_log_rows {
        return;
    }
    let label = Chip::from(Text::key("figure.open-clients")).tone(Tone::Muted);
    let label_width = label.rect_at(canvas, Point::default(), view_width).width;
    let mut centres = Vec::new();
    for client in open.iter().filter_map(|id| canvas.card(*id)) {
        let is_at_same_height = |node: &Card| {
            canvas.card(node.id).is_some_and(|card| (card.centre.y - client.centre.y).abs() < client.height)
        };
        // If a node is level with the client, the messages between the two need the space beside the client.
        if !scene.cards.iter().any(is_at_same_height) {
            let offset = client.width / 2.0 + label_width / 2.0 + space::M;
            centres.extend([client.centre.moved(-offset, 0.0), client.centre.moved(offset, 0.0)]);
        }
    }
    canvas.float("open-clients", label, centres);
}
