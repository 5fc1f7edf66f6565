//! Connects each waiting client to the entry that it waits for.
//!
//! The connection is a *detour*, which is a path with corners. A detour reaches the first row of logs from above, and
//! any other row from the right.

use super::Detours;
use super::{DrawnEntry, Log, Logs, Slots};
use crate::diagram::canvas::{Canvas, Layer};
use crate::graphics::scale::{dashes, line, opacity};
use crate::graphics::{Ink, Item};
use crate::{Client, OperationState, Tone};
use consistory_kernel::ProcessId;

/// Draws a dotted line from each client to the leader that has its uncommitted entry. Returns the clients whose entry
/// is in the first row, each with the x coordinate of that entry.
pub(super) fn paint(canvas: &mut Canvas<'_>, logs: &Logs, slots: &Slots, detours: Detours) -> Vec<(ProcessId, f64)> {
    let mut in_first_row = Vec::new();
    for client in &canvas.sizing.scene.clients {
        let Some((log, entry)) = awaited_entry(canvas, logs, client) else { continue };
        let (Some(client_box), Some(row)) = (canvas.card(client.id), canvas.card(log.id)) else { continue };
        let is_above_rows = client_box.bottom() <= detours.first_row.top();
        if !is_above_rows || !slots.indices.contains(&entry.index) {
            continue;
        }
        let detour = if row == detours.first_row {
            in_first_row.push((client.id, slots.middle(entry.index)));
            detours.above(slots.middle(entry.index), client_box)
        } else {
            detours.right(row, client_box)
        };
        // Once the entry is committed, the response takes the line's place.
        if let Some(detour) = detour
            && logs.committed(entry.index).is_none()
        {
            let path = detour.path(1.0);
            let line = path.shape(0.0, 1.0).stroked(Ink::Tone(Tone::Client), line::THICK).patterned(dashes::DOTTED);
            let item = Item::new(&format!("request/{}", client.id.0), path.bounds()).with(line.faded(opacity::STRONG));
            canvas.add(Layer::Lines, Item { owner: Some(client.id), ..item });
        }
    }
    in_first_row
}

/// Finds the command of a client's pending operation in a leader's log. Returns that log and its last matching entry.
fn awaited_entry<'a>(canvas: &Canvas<'_>, logs: &'a Logs, client: &Client) -> Option<(&'a Log, &'a DrawnEntry)> {
    let operation = client.operations.last().filter(|last| last.state == OperationState::Pending)?;
    let command = canvas.translate(&operation.label);
    // `words` returns the entry's texts, and the command comes first.
    let has_command = |entry: &&DrawnEntry| entry.words(canvas.translator()).first() == Some(&command);
    let mut leaders = logs.logs.iter().filter(|log| log.leads(canvas));
    leaders.find_map(|log| Some((log, log.entries.iter().rfind(has_command)?)))
}
