//! Builds archives and workbooks for tests, and grades them.

use super::{Upload, read};
use crate::gradebook::{Export, Platform};
use crate::report::Row;
use crate::spreadsheet::Options;
use crate::{Criteria, Grader, Note, english};
use std::fmt::Write as _;
use std::io::{Cursor, Write};

/// A link to a run that meets the expectation of [`grader`].
pub(crate) const PASS: &str = "https://c.example/#/p/raft/start?nodes=3";
/// A link to another passing run.
pub(crate) const OTHER: &str = "https://c.example/#/p/raft/start?nodes=4";
/// A link to a failing run.
pub(crate) const FAIL: &str = "https://c.example/#/p/raft/start?latency=const:9s";

pub(crate) struct Tab {
    pub(crate) name: &'static str,
    pub(crate) is_hidden: bool,
    pub(crate) xml: String,
}

impl Tab {
    pub(crate) fn new(name: &'static str, xml: impl Into<String>) -> Self {
        Self { name, is_hidden: false, xml: xml.into() }
    }
}

pub(crate) fn zip(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let options = zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    for (name, content) in files {
        writer.start_file(name.as_ref(), options).unwrap();
        writer.write_all(content.as_ref()).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

/// Returns the parts of an Excel workbook. Each part is a path and its XML.
///
/// The workbook defines these things for its cells to use:
///
/// - Style 1 pads numbers to six digits.
/// - Shared string 0 is `id`, and shared string 1 is `link`.
/// - The hyperlink with the id `site` leads to `https://c.example/`.
pub(crate) fn xlsx_parts(tabs: &[Tab]) -> Vec<(String, String)> {
    let mut parts = Vec::new();
    let mut sheets = String::new();
    let mut targets = String::new();
    for (index, Tab { name, is_hidden, xml }) in tabs.iter().enumerate() {
        let state = if *is_hidden { "veryHidden" } else { "visible" };
        write!(sheets, "<sheet name='{name}' sheetId='9' state='{state}' r:id='r{index}'/>").unwrap();
        write!(targets, "<Relationship Id='r{index}' Target='worksheets/{index}.xml'/>").unwrap();
        parts.push((format!("xl/worksheets/{index}.xml"), format!("<worksheet>{xml}</worksheet>")));
        let site = "<Relationships><Relationship Id='site' Target='https://c.example/'/></Relationships>";
        parts.push((format!("xl/worksheets/_rels/{index}.xml.rels"), site.to_owned()));
    }
    // In Excel, the ids of custom number formats start at 164.
    let styles = "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='000000'/></numFmts>
        <cellStyleXfs><xf/></cellStyleXfs><cellXfs><xf numFmtId='0'/><xf numFmtId='164'/></cellXfs></styleSheet>";
    // To exercise the reader, `link` is split in two, and followed by an escaped line break and a phonetic guide.
    let strings = "<x:sst><x:si><x:t>id</x:t></x:si>
        <x:si><x:r><x:t>li</x:t></x:r><x:r><x:t>nk_x000D_</x:t></x:r><x:rPh><x:t>x</x:t></x:rPh></x:si></x:sst>";
    let workbook_parts = [
        ("xl/workbook.xml", format!("<workbook><sheets>{sheets}</sheets></workbook>")),
        ("xl/_rels/workbook.xml.rels", format!("<Relationships>{targets}</Relationships>")),
        ("xl/styles.xml", styles.to_owned()),
        ("xl/sharedStrings.xml", strings.to_owned()),
    ];
    parts.extend(workbook_parts.map(|(path, xml)| (path.to_owned(), xml)));
    parts
}

pub(crate) fn xlsx(tabs: &[Tab]) -> Vec<u8> {
    zip(&xlsx_parts(tabs))
}

/// Returns the XML of an Excel sheet, from lines of comma-separated cells. A cell that starts with `<` is copied as
/// XML.
pub(crate) fn xlsx_rows(text: &str) -> String {
    let cell = |cell: &str| {
        if cell.starts_with('<') { cell.to_owned() } else { format!("<c t='inlineStr'><is><t>{cell}</t></is></c>") }
    };
    let row = |line: &str| line.split(',').map(cell).collect::<String>();
    let rows: Vec<String> = text.lines().map(row).collect();
    format!("<sheetData><row>{}</row></sheetData>", rows.join("</row><row>"))
}

/// Returns an `OpenDocument` workbook. The XML of a sheet may use abbreviations: `ROW` and `CELL` for the
/// elements, `DOWN` for the attribute that repeats a row, and `RIGHT` for the attribute that repeats a cell.
pub(crate) fn ods(tabs: &[Tab]) -> Vec<u8> {
    // `OpenDocument` hides a sheet through the sheet's style. This defines such a style, with the name "true".
    let mut xml =
        "<style:style style:name='true'><style:table-properties table:display='false'/></style:style>".to_owned();
    for Tab { name, is_hidden, xml: rows } in tabs {
        // The style "false" is not defined, so it leaves the sheet visible.
        let style_name = if *is_hidden { "true" } else { "false" };
        write!(xml, "<table:table table:name='{name}' table:style-name='{style_name}'>{rows}</table:table>").unwrap();
    }
    let abbreviations = [
        ("ROW", "table:table-row"),
        ("CELL", "table:table-cell"),
        ("DOWN", "table:number-rows-repeated"),
        ("RIGHT", "table:number-columns-repeated"),
    ];
    let content = abbreviations.iter().fold(xml, |xml, (short, long)| xml.replace(short, long));
    zip(&[("mimetype", ""), ("content.xml", &content)])
}

/// Returns the XML of an `OpenDocument` sheet. `text` has the same form as for [`xlsx_rows`].
pub(crate) fn ods_rows(text: &str) -> String {
    let cell = |cell: &str| if cell.starts_with('<') { cell.to_owned() } else { format!("<CELL>{cell}</CELL>") };
    let row = |line: &str| line.split(',').map(cell).collect::<String>();
    let rows: Vec<String> = text.lines().map(row).collect();
    format!("<ROW>{}</ROW>", rows.join("</ROW><ROW>"))
}

pub(crate) fn grader() -> Grader {
    Grader::new(Criteria { expected: vec!["leader".to_owned()], ..Criteria::default() }).unwrap()
}

pub(crate) fn upload(bytes: impl AsRef<[u8]>) -> Upload {
    read("file", bytes.as_ref(), Options::default()).unwrap()
}

pub(crate) fn grade(bytes: impl AsRef<[u8]>) -> Vec<Row> {
    grade_upload(&upload(bytes))
}

pub(crate) fn grade_upload(upload: &Upload) -> Vec<Row> {
    let grader = grader();
    let mut rows: Vec<Row> = upload.submissions.iter().map(|submission| grader.row(submission)).collect();
    grader.finish(&mut rows);
    rows
}

/// Returns each row's author, and whether it meets the expectation.
pub(crate) fn results(rows: &[Row]) -> Vec<(&str, Option<bool>)> {
    rows.iter().map(|row| (row.submission.name.as_str(), row.is_reached)).collect()
}

/// Returns the students' lines of a Canvas gradebook, or the error.
pub(crate) fn canvas(rows: &[Row]) -> Result<Vec<String>, String> {
    let file = Export::new(Platform::Canvas).write(rows, &english).map_err(|note| english(&note.text))?;
    // The titles and the line `Points Possible` come first.
    let header_lines = 2;
    Ok(file.csv.lines().skip(header_lines).map(str::to_owned).collect())
}

pub(crate) fn sentences(notes: &[Note]) -> String {
    notes.iter().map(|note| english(&note.text)).collect::<Vec<_>>().join("\n")
}
