//! Reads the sheets of an `OpenDocument` spreadsheet from its `content.xml`.

use super::budget::Budget;
use super::grid::{Area, Grid, Position, Target};
use super::number_format::shown_or_stored;
use super::xml::{self, Node, Tag};
use crate::spreadsheet::SheetError;
use std::collections::HashSet;
use std::ops::Range;

/// The elements whose text is not that of a cell: comments and drawings.
const SKIPPED: [&str; 4] = ["annotation", "shapes", "frame", "custom-shape"];

#[derive(Default)]
struct Reader {
    grids: Vec<Grid>,
    /// The name of the style that is being read.
    style: String,
    /// The styles that hide a sheet.
    hiding_styles: HashSet<String>,
    /// The cells that the current element stands for. One element can be repeated over several rows and columns.
    area: Area,
    is_row_hidden: bool,
    cell: Cell,
}

#[derive(Default)]
struct Cell {
    text: String,
    /// The stored value, if it is a number.
    number: Option<String>,
    targets: Vec<Target>,
    rows_spanned: usize,
}

pub(super) fn read(content: &[u8], budget: &mut Budget) -> Result<Vec<Grid>, SheetError> {
    let mut reader = Reader::default();
    xml::walk(content, &SKIPPED, |node| match node {
        Node::Start(name, tag) => reader.start(name, tag, budget),
        Node::Text(text) => {
            reader.cell.text.push_str(text);
            Ok(())
        }
        Node::End("table-cell") => reader.end_cell(budget),
        Node::End(_) => Ok(()),
    })?;
    Ok(reader.grids)
}

impl Reader {
    fn start(&mut self, name: &str, tag: Tag<'_>, budget: &mut Budget) -> Result<(), SheetError> {
        match name {
            "style" => self.style = tag.get("name").unwrap_or_default(),
            "table-properties" if tag.get("display").is_some_and(|display| display == "false") => {
                budget.add_items(1)?;
                self.hiding_styles.insert(std::mem::take(&mut self.style));
            }
            "table" => {
                let is_hidden = tag.get("style-name").is_some_and(|style| self.hiding_styles.contains(&style));
                self.grids.push(Grid::new(&tag.get("name").unwrap_or_default(), is_hidden, budget)?);
                self.area = Area::default();
            }
            "table-column" => {
                self.area.columns = following(&self.area.columns, tag.number("number-columns-repeated"));
                if is_hidden(tag) {
                    let grid = self.grids.last_mut().ok_or(SheetError::Damaged)?;
                    grid.hide_columns(self.area.columns.clone(), budget)?;
                }
            }
            "table-row" => {
                self.is_row_hidden = is_hidden(tag);
                self.area =
                    Area { rows: following(&self.area.rows, tag.number("number-rows-repeated")), columns: 0..0 };
            }
            "table-cell" | "covered-table-cell" => {
                self.area.columns = following(&self.area.columns, tag.number("number-columns-repeated"));
                let is_number = tag.get("value-type").is_some_and(|kind| kind == "float");
                self.cell = Cell {
                    text: String::new(),
                    number: if is_number { tag.get("value") } else { None },
                    targets: tag.get("formula").as_deref().and_then(Target::of_formula).into_iter().collect(),
                    rows_spanned: tag.number("number-rows-spanned").unwrap_or(1),
                };
            }
            "p" | "line-break" => self.cell.text.push('\n'),
            "s" | "tab" => self.cell.text.push(' '),
            "a" => {
                budget.add_items(1)?;
                self.cell.targets.extend(tag.get("href").map(Target::Url));
            }
            _ => {}
        }
        Ok(())
    }

    fn end_cell(&mut self, budget: &mut Budget) -> Result<(), SheetError> {
        let Cell { text, number, targets, rows_spanned } = std::mem::take(&mut self.cell);
        let text = number.map(|number| shown_or_stored(&text, &number)).unwrap_or(text);
        let grid = self.grids.last_mut().ok_or(SheetError::Damaged)?;
        let Area { rows, columns } = &self.area;
        let is_blank = text.trim().is_empty() && targets.is_empty();
        if grid.is_hidden || columns.is_empty() || is_blank {
            return Ok(());
        }
        for at in rows.clone().flat_map(|row| columns.clone().map(move |column| Position { row, column })) {
            grid.add(at, &text, budget)?;
            targets.iter().try_for_each(|target| grid.add_link(at, target, budget))?;
            if self.is_row_hidden {
                grid.hide_row(at.row);
            }
        }
        grid.merge(Area { rows: rows.start..rows.start.saturating_add(rows_spanned), columns: columns.clone() }, budget)
    }
}

/// Returns whether a row or a column is hidden, by hand or with a filter.
fn is_hidden(tag: Tag<'_>) -> bool {
    tag.get("visibility").is_some_and(|visibility| visibility != "visible")
}

/// Returns the rows or columns of the next element, which may be repeated.
fn following(previous: &Range<usize>, repeats: Option<usize>) -> Range<usize> {
    previous.end..previous.end.saturating_add(repeats.unwrap_or(1))
}
