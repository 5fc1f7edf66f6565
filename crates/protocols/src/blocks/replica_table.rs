//! A board for protocols that replicate keys: one row per node and one column per key.

use crate::blocks::kv::Key;
use consistory_kernel::{ProcessId, Set};
use consistory_scene::{Board, Cell, Strip, Text};

/// The translation key of the panel's title.
pub const HELD: Option<&str> = Some("copies.title");

/// The maximum numbers of rows and columns.
const ROWS: u16 = 12;
const COLUMNS: usize = 8;

/// Returns a board with one column per key. `says` is the translation key of its caption, and `cells_of` returns a
/// node's cells with their keys.
pub fn board(says: &'static str, nodes: u16, held: &dyn Fn(ProcessId) -> Vec<(Key, Cell)>) -> Board {
    let rows: Vec<_> = (0..nodes.min(ROWS)).map(ProcessId).map(|id| (id, held(id))).collect();
    let keys: Set<Key> = rows.iter().flat_map(|(_, cells)| cells).map(|(key, _)| *key).collect();
    let shown = || keys.iter().take(COLUMNS);
    let of = |cells: &[(Key, Cell)], key: &Key| {
        let cells: Vec<&Cell> = cells.iter().filter(|(of, _)| of == key).map(|(_, cell)| cell).collect();
        Strip::set(says, cells.into_iter().cloned())
    };
    Board {
        says,
        exhibits: Vec::new(),
        columns: shown().map(|key| Text::plain(key.to_string())).collect(),
        rows: rows.iter().map(|(id, cells)| (*id, shown().map(|key| of(cells, key)).collect())).collect(),
        left_out: [usize::from(nodes.saturating_sub(ROWS)), keys.len().saturating_sub(COLUMNS)],
    }
}

/// Returns a board with the given columns. `cells_of` returns a node's row.
pub fn table(says: &'static str, nodes: u16, columns: Vec<Text>, held: &dyn Fn(ProcessId) -> Vec<Strip>) -> Board {
    let rows = (0..nodes.min(ROWS)).map(ProcessId).map(|id| (id, held(id))).collect();
    Board { says, exhibits: Vec::new(), columns, rows, left_out: [usize::from(nodes.saturating_sub(ROWS)), 0] }
}
