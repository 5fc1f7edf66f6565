//! Rewrites the HTML tables that Markdown may contain into tables with `|` between their cells.

use super::rewrite::Numbered;

/// A table that is being read.
#[derive(Default)]
struct Table {
    /// The number of the line on which the current row begins.
    row_line: usize,
    /// The cells of the current row so far.
    cells: Vec<String>,
    is_in_cell: bool,
}

impl Table {
    /// Appends text to the current cell. Text outside any cell is dropped. A `|` is escaped, so that it does not end
    /// the cell.
    fn add_text(&mut self, text: &str) {
        if self.is_in_cell
            && let Some(cell) = self.cells.last_mut()
        {
            cell.push_str(&text.replace('|', "\\|"));
        }
    }

    fn begin_cell(&mut self, line_number: usize) {
        if self.cells.is_empty() {
            self.row_line = line_number;
        }
        self.cells.push(String::new());
        self.is_in_cell = true;
    }

    /// Returns the current row as a line with bars, unless it has no cells, and starts a new row.
    fn end_row(&mut self) -> Option<Numbered> {
        // Take the row's contents, and leave an empty row behind.
        let Self { row_line, cells, .. } = core::mem::take(self);
        (!cells.is_empty()).then(|| Numbered { number: row_line, text: format!("| {} |", cells.join(" | ")) })
    }
}

/// Returns the offset of a `<table` tag. A tag after a quote is ignored, because it may be inside an SQL literal.
fn table_start(line: &str) -> Option<usize> {
    line.find("<table").filter(|start| !line[..*start].contains('\''))
}

/// Replaces each HTML table with one line for each of its rows. Other lines are unchanged.
pub(super) fn with_bars(lines: Vec<Numbered>) -> Vec<Numbered> {
    let mut rewritten = Vec::new();
    let mut open: Option<Table> = None;
    for line in lines {
        // Find where the table starts in this line. A table that is already open continues from the first character.
        let start = if open.is_some() { Some(0) } else { table_start(&line.text) };
        let Some(start) = start else {
            rewritten.push(line);
            continue;
        };
        let mut table = open.take().unwrap_or_default();
        let mut has_ended = false;
        // Split at each `<`. Every part after the first is then a tag followed by text, such as `td class=x>BEGIN`.
        let mut parts = line.text[start..].split('<');
        table.add_text(parts.next().unwrap_or_default());
        for part in parts {
            let (tag, rest) = part.split_once('>').unwrap_or_default();
            let tag_name = tag.split(' ').next().unwrap_or_default();
            match tag_name {
                "td" | "th" => table.begin_cell(line.number),
                "/td" | "/th" => table.is_in_cell = false,
                "tr" | "/tr" | "/table" => rewritten.extend(table.end_row()),
                // Any other tag, or a `<` that is an operator, stays in the cell's text.
                _ => {
                    table.add_text(&format!("<{part}"));
                    continue;
                }
            }
            has_ended |= tag == "/table";
            table.add_text(rest);
        }
        // A cell that continues on the next line keeps its line break.
        table.add_text("<br>");
        if has_ended {
            // An empty line separates the table from what follows.
            rewritten.push(Numbered { number: line.number, text: String::new() });
        } else {
            open = Some(table);
        }
    }
    if let Some(mut unclosed) = open {
        rewritten.extend(unclosed.end_row());
    }
    rewritten
}
