//! Shared code for showing a log of [`Command`]s, as Raft and primary-backup replication have.

use super::kv::Op;
use super::raft::log::Command;
use consistory_scene::{Cell, Text, Tone};

impl Command {
    /// Returns the client's operation, or `None` for a no-op.
    pub fn op(self) -> Option<Op> {
        if let Self::Client { op, .. } = self { Some(op) } else { None }
    }

    /// Formats the command after the epoch of its entry, for the inspector.
    pub fn in_epoch(self, epoch: u32) -> String {
        self.op().map_or_else(|| format!("({epoch}) –"), |op| format!("({epoch}) {op}"))
    }
}

/// Returns the cell of the entry at `index`, in a log that is committed and applied up to the given indices.
pub fn entry_cell(index: u32, epoch: u32, title: Text, commit: u32, applied: u32) -> Cell {
    let cell = Cell::new(epoch.to_string(), Tone::nth(epoch.into()), title);
    Cell { index, committed: index <= commit, applied: index <= applied, ..cell }
}

/// Labels a message with the indices of its `count` entries, which follow `previous`. Returns `None` if it has none.
pub fn batch_label(name: &str, previous: u32, count: usize) -> Option<Text> {
    let first = previous as usize + 1;
    match count {
        0 => None,
        1 => Some(Text::plain(format!("{name} {first}"))),
        _ => Some(Text::plain(format!("{name} {first}–{}", first + count - 1))),
    }
}
