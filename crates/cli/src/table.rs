//! Text tables for the terminal.

use unicode_width::UnicodeWidthStr;

/// A row: its label and its cells.
pub(crate) type Line = (String, Vec<String>);

/// Formats a table in which each column is as wide as its widest cell.
pub(crate) fn aligned(lines: &[Line]) -> String {
    let columns = lines.first().map_or(0, |(_, cells)| cells.len());
    let first = lines.iter().map(|(name, _)| name.width()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..columns)
        .map(|column| {
            lines.iter().filter_map(|(_, cells)| cells.get(column)).map(|cell| cell.width()).max().unwrap_or(0)
        })
        .collect();
    let mut output = String::new();
    for (name, cells) in lines {
        let mut line = padded(name, first);
        for (cell, width) in cells.iter().zip(&widths) {
            line.push_str("  ");
            line.push_str(&padded(cell, *width));
        }
        output.push_str(line.trim_end());
        output.push('\n');
    }
    output
}

/// Pads a cell to a display width. A Chinese character takes two columns.
fn padded(cell: &str, width: usize) -> String {
    format!("{cell}{}", " ".repeat(width.saturating_sub(cell.width())))
}

#[cfg(test)]
mod tests {
    use super::aligned;

    #[test]
    fn columns_are_as_wide_as_their_cells() {
        let line = |name: &str, cells: [&str; 2]| (name.to_owned(), cells.map(str::to_owned).to_vec());
        let lines = [line("", ["raft", "abd"]), line("messages", ["1", "–"]), line("安", ["丁", ""])];
        assert_eq!(aligned(&lines), "          raft  abd\nmessages  1     –\n安        丁\n");
    }
}
