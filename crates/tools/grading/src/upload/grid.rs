//! The cells of one sheet of a workbook, with the targets of their hyperlinks.
//!
//! A share link is a link to a run or a program of the simulator. [`is_certain`] says whether a text clearly contains
//! a share link.
//!
//! Memory and work are charged to a [`Budget`], so that a small file cannot expand without limit.

use super::budget::Budget;
use crate::links::{fragments, is_certain};
use crate::spreadsheet::{COLUMNS_MAX, Flaw, Row, SheetError, Table};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The most characters of a sheet's name that are kept. The name is copied into every submission's location, as in
/// `file[Sheet]:3`.
const NAME_CHARS_MAX: usize = 60;

/// A sheet of a workbook. The cells of a hidden sheet are not read.
#[derive(Default)]
pub(super) struct Grid {
    pub(super) name: String,
    pub(super) is_hidden: bool,
    /// The number of the first row that is wider than [`COLUMNS_MAX`], counted from 1. The excess cells are dropped.
    pub(super) first_too_wide_line: Option<usize>,
    /// Whether a cell that was dropped for being beyond [`COLUMNS_MAX`] has a share link.
    pub(super) has_dropped_link: bool,
    /// The rows that are not blank, by index.
    lines: BTreeMap<usize, Line>,
    merges: Vec<Area>,
    hidden_columns: BTreeSet<usize>,
}

#[derive(Default)]
struct Line {
    cells: Vec<String>,
    /// The problems with the cells' hyperlinks, by column.
    flaws: BTreeMap<usize, Flaw>,
    is_hidden: bool,
}

/// The indices of a cell, from 0.
#[derive(Clone, Copy, Default)]
pub(super) struct Position {
    pub(super) row: usize,
    pub(super) column: usize,
}

/// A rectangle of cells. Neither range ends before its start.
#[derive(Clone, Default)]
pub(super) struct Area {
    pub(super) rows: Range<usize>,
    pub(super) columns: Range<usize>,
}

/// Where a hyperlink leads.
#[derive(Clone)]
pub(super) enum Target {
    Url(String),
    /// A formula computes the target from other cells.
    Computed,
}

impl Grid {
    pub(super) fn new(name: &str, is_hidden: bool, budget: &mut Budget) -> Result<Self, SheetError> {
        budget.add_sheet()?;
        Ok(Self { name: format!("{name:.NAME_CHARS_MAX$}"), is_hidden, ..Self::default() })
    }

    /// Appends a text to a cell.
    pub(super) fn add(&mut self, at: Position, text: &str, budget: &mut Budget) -> Result<(), SheetError> {
        budget.add_text(text.len())?;
        if text.trim().is_empty() {
            return Ok(());
        }
        if at.column >= COLUMNS_MAX {
            self.first_too_wide_line.get_or_insert(at.row.saturating_add(1));
            self.has_dropped_link |= is_certain(text);
            return budget.add_items(1);
        }
        if !self.lines.contains_key(&at.row) {
            budget.add_rows(1)?;
        }
        let cells = &mut self.lines.entry(at.row).or_default().cells;
        let width = cells.len().max(at.column + 1);
        budget.add_items(width - cells.len())?;
        cells.resize(width, String::new());
        let separator = if cells[at.column].is_empty() { "" } else { " " };
        cells[at.column].extend([separator, text.trim()]);
        Ok(())
    }

    /// Appends a hyperlink's target to the text of its cell. Nothing is appended if the target is not a share link, or
    /// if the cell already shows the whole target.
    pub(super) fn add_link(&mut self, at: Position, target: &Target, budget: &mut Budget) -> Result<(), SheetError> {
        let Target::Url(url) = target else {
            self.mark(at, Flaw::Computed);
            return budget.add_items(1);
        };
        let shown = self.text(at);
        // Both texts are searched for links below. That work is charged to the budget, because a file can repeat a
        // hyperlink any number of times. Even empty texts cost 1.
        budget.add_text(shown.len().max(url.len()).max(1))?;
        if !is_certain(url) {
            return Ok(());
        }
        if is_certain(shown) {
            // The cell's text has a share link too. To compare it with the target, search the text alone, and then
            // the text together with the target. Without the `<p>`, the target could be taken for the continuation of
            // a link that was wrapped onto a second line.
            let shown_links = fragments(shown);
            let all_links = fragments(&format!("{shown}<p>{url}"));
            if all_links == shown_links {
                // The target adds nothing to the text.
                return Ok(());
            }
            let is_another_link = all_links.len() > shown_links.len();
            let has_ellipsis = shown.contains('…') || shown.contains("...");
            if is_another_link && !has_ellipsis {
                // The cell shows one link but opens a different link.
                self.mark(at, Flaw::Mismatch);
            } else if shown_links.len() == 1
                && let Some(line) = self.lines.get_mut(&at.row)
            {
                // The cell shows a shortened form of the target, which the full target replaces.
                line.cells[at.column].clear();
            }
        }
        self.add(at, url, budget)
    }

    /// Adds a hyperlink to the first cell of an area, and to every other cell of the area that is not empty.
    pub(super) fn add_links(&mut self, area: &Area, target: &Target, budget: &mut Budget) -> Result<(), SheetError> {
        let mut positions = vec![Position { row: area.rows.start, column: area.columns.start }];
        for (row, line) in self.lines.range(area.rows.clone()) {
            let columns = area.columns.start..area.columns.end.min(line.cells.len());
            // Charge the budget for scanning the row: 1 for each cell, and at least 1.
            budget.add_text(columns.len().max(1))?;
            let filled = columns.filter(|column| !line.cells[*column].is_empty());
            let others = filled.filter(|column| (*row, *column) != (area.rows.start, area.columns.start));
            positions.extend(others.map(|column| Position { row: *row, column }));
        }
        positions.into_iter().try_for_each(|at| self.add_link(at, target, budget))
    }

    /// Records that the cells of an area are merged. Only merges across rows matter.
    pub(super) fn merge(&mut self, area: Area, budget: &mut Budget) -> Result<(), SheetError> {
        if area.rows.len() > 1 {
            budget.add_items(1)?;
            self.merges.push(area);
        }
        Ok(())
    }

    /// Records that a row is hidden, after its cells have been added.
    pub(super) fn hide_row(&mut self, row: usize) {
        if let Some(line) = self.lines.get_mut(&row) {
            line.is_hidden = true;
        }
    }

    pub(super) fn hide_columns(&mut self, columns: Range<usize>, budget: &mut Budget) -> Result<(), SheetError> {
        let columns = columns.start..columns.end.min(COLUMNS_MAX);
        budget.add_items(columns.len())?;
        self.hidden_columns.extend(columns);
        Ok(())
    }

    /// Returns the rows that are not blank. A cell that is merged across several rows is repeated in each of them.
    pub(super) fn into_table(mut self, budget: &mut Budget) -> Result<Table, SheetError> {
        for Area { rows, columns } in std::mem::take(&mut self.merges) {
            let first = Position { row: rows.start, column: columns.start };
            let text = self.text(first).to_owned();
            let covered: Vec<usize> = self.lines.range(rows.start + 1..rows.end).map(|(row, _)| *row).collect();
            budget.add_text(text.len())?;
            budget.add_items(covered.len())?;
            for at in covered.into_iter().map(|row| Position { row, ..first }) {
                // A cell under the merged cell may still hold an old, invisible value. Discard that value.
                if let Some(old_value) = self.lines.get_mut(&at.row).and_then(|line| line.cells.get_mut(at.column)) {
                    old_value.clear();
                }
                self.add(at, &text, budget)?;
            }
        }
        let rows = self.lines.into_iter().map(|(index, Line { cells, flaws, is_hidden })| {
            let mut row = Row::new(index.saturating_add(1), cells.into(), COLUMNS_MAX);
            row.flaws = flaws;
            row.is_hidden = is_hidden;
            row
        });
        Ok(Table { rows: rows.collect(), hidden_columns: self.hidden_columns })
    }

    fn mark(&mut self, at: Position, flaw: Flaw) {
        if let Some(line) = self.lines.get_mut(&at.row) {
            line.flaws.insert(at.column, flaw);
        }
    }

    fn text(&self, at: Position) -> &str {
        self.lines.get(&at.row).and_then(|line| line.cells.get(at.column)).map_or("", String::as_str)
    }
}

impl Target {
    /// Returns the target of a formula that calls `HYPERLINK`. Excel limits a string literal to 255 characters, so a
    /// long link consists of several literals joined by `&`.
    pub(super) fn of_formula(formula: &str) -> Option<Self> {
        const CALL: &str = "HYPERLINK(";
        let start = formula.to_ascii_uppercase().find(CALL)?;
        // The target is known only if the formula starts with the call. In `=IF(…, HYPERLINK(…), …)`, it depends on a
        // condition. `OpenDocument` writes `of:=` instead of `=`.
        let starts_with_call = formula[..start].trim().trim_start_matches("of:").trim_start_matches('=').is_empty();
        let url = if starts_with_call { joined_strings(&formula[start + CALL.len()..]) } else { None };
        Some(url.map_or(Self::Computed, Self::Url))
    }
}

/// Evaluates a function's first argument, such as `"a" & "b"`. Returns `None` unless it consists of string literals.
fn joined_strings(mut arguments: &str) -> Option<String> {
    let mut joined = String::new();
    loop {
        let (literal, rest) = arguments.trim_start().strip_prefix('"')?.split_once('"')?;
        joined.push_str(literal);
        match rest.trim_start().split_at_checked(1)? {
            ("&", next) => arguments = next,
            ("," | ";" | ")", _) => return Some(joined),
            _ => return None,
        }
    }
}
