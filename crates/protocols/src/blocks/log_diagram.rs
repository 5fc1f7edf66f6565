//! The diagram of a replicated log: the cluster, and beside it all logs aligned by index.

use crate::blocks::why::{nodes, number};
use consistory_kernel::{AnyWorld, ProcessId};
use consistory_scene::diagram::{Block, Chip, Diagram, Label, Table};
use consistory_scene::{Arg, Cell, Matrix, MatrixRow, Subject, Text, Tone};

/// The width that the table reserves, in digits: enough for a phone.
const WIDTH: u16 = 47;
/// A ring of more nodes than this is too wide to have the table beside it in an embed, so a grid may replace it.
const RING_MAX: u16 = 6;

/// Returns the key of a log entry's chip, for alerts.
pub(crate) fn entry_key(id: ProcessId, index: u32) -> String {
    format!("log/{}/{index}", id.0)
}

/// Returns the table of the logs, with the leader's row highlighted. `headings` name the matrix's extra columns.
pub(crate) fn table(matrix: &Matrix, headings: &[&'static str], leader: Option<(ProcessId, Tone)>) -> Block {
    // A few empty columns show where entries will appear.
    let indices = matrix.first..matrix.first + matrix.columns.max(4);
    let numbers = indices.clone().map(|index| Text::plain(index.to_string()));
    let headings = [Text::plain("")].into_iter().chain(numbers).chain(headings.iter().copied().map(Text::key));
    let mut table = Table::new("logs", headings).elastic(1..1 + indices.len());
    for row in &matrix.rows {
        let entry = |index: u32| {
            let cell = row.cells.iter().find(|cell| cell.index == index);
            let chip = cell.map(|cell| Chip::from_cell(cell).subject(Subject::Entry(row.id, index.into())));
            chip.unwrap_or_else(|| Chip::plain("").faint()).key(entry_key(row.id, index))
        };
        let tone = leader.filter(|(id, _)| *id == row.id).map(|(_, tone)| tone);
        let name = Chip::from(row.id).subject(Subject::Node(row.id));
        let name = if tone.is_some() { name.strong() } else { name };
        let extra = row.extra.iter().map(|value| Chip::plain(value).bare());
        table.push([name].into_iter().chain(indices.clone().map(entry)).chain(extra));
        table.highlight_last(tone);
    }
    Block::of(table).width(WIDTH)
}

/// Returns the diagram of the cluster and its logs. `key` explains the table in one line.
pub(crate) fn diagram(world: &AnyWorld, table: Block, key: &'static str) -> Diagram {
    let logs = Block::column([table, Block::of(Label::new(Text::key(key)))]);
    let beside = |cards: Block| Block::row([Block::column([cards, Block::clients()]).weight(3), logs.clone()]);
    let mut narrow = Block::column([Block::cluster(), Block::clients(), logs.clone()]);
    if world.node_count() > RING_MAX {
        narrow = Block::either(beside(Block::processes(nodes(world)).width(WIDTH)), narrow);
    }
    Diagram::new(Block::either(beside(Block::cluster()), narrow))
}

/// Returns the names of the nodes whose logs have the same entry as `cell`.
pub(crate) fn holders(matrix: &Matrix, cell: &Cell) -> Vec<String> {
    let is_same = |other: &Cell| (other.index, &other.label, &other.title) == (cell.index, &cell.label, &cell.title);
    matrix.rows.iter().filter(|row| row.cells.iter().any(is_same)).map(|row| row.name.clone()).collect()
}

/// Says whether the leader's last entry is committed, and which nodes store it.
pub(crate) fn commit_note(matrix: &Matrix, leader: &MatrixRow, quorum: usize) -> Option<Text> {
    let cell = leader.cells.last()?;
    let holders = holders(matrix, cell);
    let key = if cell.committed { "diagram.log.committed" } else { "diagram.log.uncommitted" };
    Some(
        Text::key(key)
            .with("index", number(cell.index))
            .with("nodes", Arg::Plain(holders.join(", ")))
            .with("quorum", number(quorum)),
    )
}
