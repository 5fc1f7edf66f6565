//! Reads the rows of a workbook's sheets that contain links.

use super::archive::Archive;
use super::ods;
use crate::links::evidence;
use crate::spreadsheet::{BYTES_MAX, COLUMNS_MAX, Evidence, ROWS_MAX, Row, SheetError};
use calamine::{Data, Reader, Xlsx};
use std::collections::BTreeMap;
use std::io::Cursor;

/// The maximum number of sheets.
const SHEETS_MAX: usize = 100;

/// The cells of a workbook, within the limits of a list.
#[derive(Default)]
pub(super) struct Cells {
    /// The rows that are not blank, by sheet and row.
    rows: BTreeMap<(usize, usize), Vec<String>>,
    /// The memory that they take.
    bytes: usize,
}

/// Returns the rows of a workbook, or `None` if the archive is none.
pub(super) fn read(bytes: &[u8], archive: &mut Archive<'_>) -> Result<Option<Vec<Row>>, SheetError> {
    let mut cells = Cells::default();
    if archive.find("xl/workbook.xml").is_some() {
        archive.verify()?;
        read_xlsx(bytes, &mut cells)?;
    } else if let Some(content) = archive.find("mimetype").and(archive.find("content.xml")) {
        ods::read(&archive.unpack(content)?, &mut cells)?;
    } else if archive.find("[Content_Types].xml").is_some() {
        return Err(SheetError::Binary);
    } else {
        return Ok(None);
    }
    let mut sheets = BTreeMap::<usize, Vec<Row>>::new();
    for ((sheet, row), cells) in cells.rows {
        sheets.entry(sheet).or_default().push(Row::new(row.saturating_add(1), cells.into(), COLUMNS_MAX));
    }
    let has_links = |rows: &[Row]| rows.iter().any(|row| row.link_cells().next().is_some());
    let is_selective = sheets.values().any(|rows| has_links(rows));
    Ok(Some(sheets.into_values().filter(|rows| !is_selective || has_links(rows)).flatten().collect()))
}

fn read_xlsx(bytes: &[u8], cells: &mut Cells) -> Result<(), SheetError> {
    let mut workbook = Xlsx::new(Cursor::new(bytes)).or(Err(SheetError::Damaged))?;
    let names = workbook.sheet_names();
    if names.len() > SHEETS_MAX {
        return Err(SheetError::TooLarge);
    }
    for (sheet, name) in names.iter().enumerate() {
        let mut reader = match workbook.worksheet_cells_reader(name) {
            Err(calamine::XlsxError::NotAWorksheet(_)) => continue,
            reader => reader.or(Err(SheetError::Damaged))?,
        };
        while let Some(cell) = reader.next_cell().or(Err(SheetError::Damaged))? {
            let text = match Data::from(cell.get_value().clone()) {
                Data::DateTime(time) if (0.0..1e6).contains(&time.as_f64()) => {
                    let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
                    format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
                }
                other => other.to_string(),
            };
            let (row, column) = cell.get_position();
            cells.add([sheet, row as usize, column as usize], &text)?;
        }
        drop(reader);
        for link in workbook.hyperlinks_by_sheet_name(name).or(Err(SheetError::Damaged))? {
            // Excel stores the fragment of a URL apart from it.
            let url = [link.target, link.location].into_iter().flatten().collect::<Vec<_>>().join("#");
            cells.add_link([sheet, link.range.start.0 as usize, link.range.start.1 as usize], &url)?;
        }
    }
    Ok(())
}

impl Cells {
    /// Appends a text to the cell at a sheet, a row and a column.
    pub(super) fn add(&mut self, [sheet, row, column]: [usize; 3], text: &str) -> Result<(), SheetError> {
        self.bytes += text.len();
        if !text.trim().is_empty() {
            if column >= COLUMNS_MAX {
                return Err(SheetError::TooManyColumns(row.saturating_add(1)));
            }
            let cells = self.rows.entry((sheet, row)).or_default();
            let width = cells.len().max(column + 1);
            // A fixed cost for each cell gives every machine the same limit.
            self.bytes += 8 * (width - cells.len());
            cells.resize(width, String::new());
            let separator = if cells[column].is_empty() { "" } else { " " };
            cells[column].extend([separator, text.trim()]);
        }
        match (self.rows.len() > ROWS_MAX, self.bytes > BYTES_MAX) {
            (true, _) => Err(SheetError::TooManyRows),
            (_, true) => Err(SheetError::TooLarge),
            _ => Ok(()),
        }
    }

    /// Adds the target of a hyperlink to a cell that does not show a link itself.
    pub(super) fn add_link(
        &mut self,
        position @ [sheet, row, column]: [usize; 3],
        url: &str,
    ) -> Result<(), SheetError> {
        let shown = self.rows.get(&(sheet, row)).and_then(|cells| cells.get(column)).map_or("", String::as_str);
        let is_new = evidence(url) == Evidence::Strong && evidence(shown) != Evidence::Strong;
        // Searching the cell counts too, since any number of hyperlinks may name it.
        self.bytes += shown.len().max(url.len());
        self.add(position, if is_new { url } else { "" })
    }
}
