//! Reads the cells of an `OpenDocument` spreadsheet from its `content.xml`.
//!
//! calamine's reader drops hyperlinks, and expands repeated cells before a caller can limit them.

use super::workbook::Cells;
use crate::spreadsheet::SheetError;
use html_escape::decode_html_entities;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};

pub(super) fn read(content: &[u8], cells: &mut Cells) -> Result<(), SheetError> {
    let mut reader = Reader::from_str(str::from_utf8(content).or(Err(SheetError::Damaged))?);
    reader.config_mut().expand_empty_elements = true;
    // The rows and the columns that the current cell stands for.
    let (mut sheet, mut rows, mut columns) = (0, 0..0, 0..0);
    let (mut text, mut url) = (String::new(), None);
    loop {
        match reader.read_event().or(Err(SheetError::Damaged))? {
            Event::Start(tag) => match tag.name().0 {
                "table:table" => (sheet, rows) = (sheet + 1, 0..0),
                "table:table-row" => (rows, columns) = (repeated(rows.end, &tag, "table:number-rows-repeated"), 0..0),
                "table:table-cell" | "table:covered-table-cell" => {
                    columns = repeated(columns.end, &tag, "table:number-columns-repeated");
                    (text, url) = (String::new(), None);
                }
                "text:p" | "text:line-break" => text.push('\n'),
                "text:s" | "text:tab" => text.push(' '),
                "text:a" => url = attribute(&tag, "xlink:href"),
                "office:annotation" => _ = reader.read_to_end(tag.name()).or(Err(SheetError::Damaged))?,
                _ => {}
            },
            Event::Text(part) => text.push_str(&part.xml10_content()),
            Event::GeneralRef(name) => text.push_str(&decode_html_entities(&["&", name.as_ref(), ";"].concat())),
            Event::End(tag) if tag.name().0 == "table:table-cell" => {
                let text = std::mem::take(&mut text);
                if text.trim().is_empty() || columns.is_empty() {
                    continue;
                }
                for position in rows.clone().flat_map(|row| columns.clone().map(move |column| [sheet, row, column])) {
                    cells.add(position, &text)?;
                    url.iter().try_for_each(|url| cells.add_link(position, url))?;
                }
            }
            Event::Eof => return Ok(()),
            _ => {}
        }
    }
}

fn repeated(start: usize, tag: &BytesStart<'_>, name: &str) -> std::ops::Range<usize> {
    start..start.saturating_add(attribute(tag, name).and_then(|count| count.parse().ok()).unwrap_or(1))
}

fn attribute(tag: &BytesStart<'_>, name: &str) -> Option<String> {
    Some(decode_html_entities(&tag.try_get_attribute(name).ok()??.value).into_owned())
}
