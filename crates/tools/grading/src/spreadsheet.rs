//! Reads a list of links as spreadsheets and learning platforms save it: bytes in, rows and the link column out.

use crate::delimited;
use crate::header::{self, HeaderRow};
use crate::link_column::{self, LinkCounts};
use crate::links::{evidence, fragments};
use crate::upload;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use consistory_scene::{Text, text};
use consistory_session::words::args::{self, count, plain};
use csv::StringRecord;
use encoding_rs::UTF_8;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

pub use encoding_rs::Encoding;

/// The maximum size of a file, in bytes.
pub(crate) const BYTES_MAX: usize = 16 << 20;
/// The maximum number of rows that are not blank.
pub(crate) const ROWS_MAX: usize = 50_000;
/// The maximum number of columns, without the empty ones at the end.
pub(crate) const COLUMNS_MAX: usize = 500;

/// How likely a cell is to contain a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Evidence {
    /// It contains none.
    None,
    /// It may be a link, but may also be an id or the URL of another site.
    Weak,
    /// It contains the path of a share link.
    Strong,
}

/// What the user has said about a file. The rest is detected.
#[derive(Clone, Copy, Debug, Default)]
pub struct Options<'a> {
    /// The title or 1-based number of the link column.
    pub column: Option<&'a str>,
    /// The encoding of a file without a byte-order mark, and of the names in an archive that are not UTF-8.
    pub encoding: Option<&'static Encoding>,
    /// Whether every row is a submission.
    pub has_no_header: bool,
    /// The title or 1-based number of the only column that identifies students.
    pub student_column: Option<&'a str>,
    /// Where the paths of students' files name them, such as `{id}_*` or `*/{name}/`.
    pub student_pattern: Option<&'a str>,
    /// Whether students hand in [programs](crate::programs), as links or files, instead of runs.
    pub has_programs: bool,
}

/// A list of submissions.
#[derive(Debug)]
pub struct Sheet {
    /// The name that distinguishes the list from the others in its workbook or archive, if there are any.
    pub(crate) name: Option<String>,
    /// The encoding, unless it is one of Unicode's.
    pub(crate) legacy_encoding: Option<&'static Encoding>,
    pub(crate) header: Option<Row>,
    /// Whether the header, or a row that is ignored above it, may be a submission.
    pub(crate) is_header_uncertain: bool,
    /// The rows below the header that are not blank.
    pub(crate) rows: Vec<Row>,
    /// The index of the link column.
    pub(crate) column: usize,
    /// Whether another column, which has other links, is as likely to be the one to grade.
    is_column_uncertain: bool,
    /// The indices of all columns that contain links, except feedback.
    pub(crate) link_columns: Vec<usize>,
    /// The indices of the columns whose links are a teacher's feedback.
    pub(crate) feedback_columns: Vec<usize>,
    /// The indices of the columns that its workbook hides.
    pub(crate) hidden_columns: BTreeSet<usize>,
    /// The index of the column that the user has chosen to identify students.
    pub(crate) student_column: Option<usize>,
    /// The lines above the header that have links.
    pub(crate) skipped_lines: Vec<usize>,
    /// Whether all visible link columns are graded, since a form may ask for each program separately.
    has_joined_columns: bool,
}

/// A row that is not blank.
#[derive(Clone, Debug)]
pub(crate) struct Row {
    /// The 1-based line on which it starts.
    pub(crate) line: usize,
    /// Its trimmed cells, without the empty ones at the end.
    pub(crate) cells: StringRecord,
    /// The number of cells as saved.
    width: usize,
    /// The indices of the cells that may contain links.
    pub(crate) links: Vec<(usize, Evidence)>,
    /// What is wrong with the hyperlinks of its cells, by column.
    pub(crate) flaws: BTreeMap<usize, Flaw>,
    /// Whether its workbook hides it, by hand or with a filter.
    pub(crate) is_hidden: bool,
}

/// The cells of a list, before its header is known.
pub(crate) struct Table {
    pub(crate) rows: Vec<Row>,
    pub(crate) hidden_columns: BTreeSet<usize>,
}

/// Why the hyperlink of a workbook's cell cannot be graded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Flaw {
    /// The cell shows one link and opens another.
    Mismatch,
    /// A formula computes the target, which the file does not store.
    Computed,
}

/// Why a file cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SheetError {
    /// More than [`BYTES_MAX`] bytes.
    TooLarge,
    /// Too many rows that are not blank.
    TooManyRows,
    /// The line of a row with too many columns.
    TooManyColumns(usize),
    /// A workbook, or another file that is not text.
    Binary,
    /// The name of the encoding that the file does not conform to.
    Malformed(&'static str),
    /// The requested column is missing or ambiguous. Holds a description of those with links.
    NoColumn(Text),
    /// An archive or a folder with too many files or bytes.
    ArchiveTooLarge,
    /// An archive or a workbook that is incomplete or encrypted.
    Damaged,
    /// A workbook with too many sheets.
    TooManySheets,
    /// A workbook whose cells, hyperlinks or styles take too much memory once they are expanded.
    WorkbookTooLarge,
    /// An archive that is compressed with another method than Deflate.
    Compression,
    /// An archive in which two files have the same path.
    RepeatedPath,
    /// The place of a second header, whose columns are in another order.
    SecondHeader(Text),
    /// The column that should identify students is missing or ambiguous. Holds a description of the candidates.
    NoStudentColumn(Text),
    /// The pattern of file names is malformed.
    Pattern,
    /// The pattern matches no file. Holds the path of one.
    NoMatch(String),
    /// The path of a list in an archive or a folder, and why it cannot be read.
    InFile(String, Box<Self>),
    /// A workbook whose XML has more levels than a spreadsheet program writes.
    TooDeep,
    /// A table in HTML or XML, which some platforms export under the name of a workbook.
    Markup,
}

impl SheetError {
    /// Returns a sentence with the cause and the remedy.
    pub fn text(&self) -> Text {
        match self {
            Self::TooLarge => text!("grading.sheet.too-large", max = BYTES_MAX >> 20),
            Self::TooManyRows => text!("grading.sheet.rows", max = ROWS_MAX),
            Self::TooManyColumns(line) => text!("grading.sheet.columns", line, max = COLUMNS_MAX),
            Self::ArchiveTooLarge => {
                let (packed, unpacked) = (upload::BYTES_MAX >> 20, upload::UNPACKED_MAX >> 20);
                text!("grading.sheet.archive", files = upload::FILES_MAX, packed, unpacked)
            }
            Self::Damaged => Text::key("grading.sheet.damaged"),
            Self::TooManySheets => text!("grading.sheet.sheets", max = upload::SHEETS_MAX),
            Self::WorkbookTooLarge => text!("grading.sheet.workbook", max = BYTES_MAX >> 20),
            Self::Compression => Text::key("grading.sheet.compression"),
            Self::RepeatedPath => Text::key("grading.sheet.repeated-path"),
            Self::SecondHeader(place) => text!("grading.sheet.second-header", place = place.clone()),
            Self::NoStudentColumn(found) => text!("grading.sheet.no-student-column", found),
            Self::Pattern => Text::key("grading.files.pattern"),
            Self::NoMatch(path) => text!("grading.files.no-match", path = plain(path)),
            Self::InFile(path, error) => text!("grading.reason", subject = path, reason = error.text()),
            Self::TooDeep => Text::key("grading.sheet.too-deep"),
            Self::Markup => Text::key("grading.sheet.markup"),
            Self::Binary => Text::key("grading.sheet.binary"),
            Self::Malformed(name) => text!("grading.sheet.malformed", encoding = plain(name)),
            Self::NoColumn(found) => text!("grading.sheet.no-column", found = found.clone()),
        }
    }
}

impl Sheet {
    /// Uses the column that the user has chosen to identify students, if there is one.
    pub(crate) fn choose_students(&mut self, options: Options<'_>) -> Result<(), SheetError> {
        let Some(selector) = options.student_column else { return Ok(()) };
        let candidates = self.plain_columns();
        self.student_column = select_column(self, selector.trim()).filter(|column| candidates.contains(column));
        match self.student_column {
            Some(_) => Ok(()),
            None => Err(SheetError::NoStudentColumn(self.locate(self.describe(&candidates)))),
        }
    }

    /// Returns its place in `file`, which includes the name of its sheet if it is one of several lists.
    pub fn place(&self, file: &str) -> String {
        self.name.as_ref().map_or_else(|| file.to_owned(), |name| format!("{file}[{name}]"))
    }

    /// Adds the list's name, if it has one, to a phrase about its columns or lines.
    pub(crate) fn locate(&self, part: Text) -> Text {
        match &self.name {
            Some(name) => text!("grading.sheet.part", part, name = plain(name)),
            None => part,
        }
    }

    pub(crate) fn width(&self) -> usize {
        self.rows.iter().chain(&self.header).map(|row| row.cells.len()).max().unwrap_or(0)
    }

    /// Returns the indices of the columns that could identify students: all but those with links.
    pub fn plain_columns(&self) -> Vec<usize> {
        (0..self.width()).filter(|column| !self.link_columns.contains(column)).collect()
    }

    /// Returns the text that selects a column in [`Options`]: its title if that is unique, and otherwise its number. A
    /// title is preferred because it also works in sheets with another column order.
    pub fn selector(&self, column: usize) -> String {
        match self.title(column) {
            Some(title) if column_titled(self, title) == Some(column) => title.to_owned(),
            _ => (column + 1).to_string(),
        }
    }

    pub(crate) fn title(&self, column: usize) -> Option<&str> {
        self.header.as_ref()?.cells.get(column).filter(|title| !title.is_empty())
    }

    /// Names columns for a message: `column 2 (“Task 1”), column 3`. The indices in `columns` start at 0.
    pub fn describe(&self, columns: &[usize]) -> Text {
        let describe = |column: &usize| {
            let text = match self.title(*column) {
                Some(title) => text!("grading.sheet.titled", title = plain(format!("{title:.60}"))),
                None => Text::key("grading.sheet.column"),
            };
            text.with("number", count(column + 1))
        };
        args::list(columns.iter().map(describe)).unwrap_or_else(|| Text::key("grading.sheet.none"))
    }

    /// Returns the name of the file's encoding, unless it is one of Unicode's.
    pub fn legacy_encoding(&self) -> Option<&'static str> {
        self.legacy_encoding.map(Encoding::name)
    }

    /// Returns the line that is read as the header, if it or a line above it may be a submission.
    pub fn uncertain_header(&self) -> Option<usize> {
        if self.is_header_uncertain { self.header.as_ref().map(|header| header.line) } else { None }
    }

    /// Returns the index of the column that is graded.
    pub fn column(&self) -> usize {
        self.column
    }

    /// Returns whether all visible link columns are graded together, as they are for programs unless one is chosen.
    pub fn has_joined_columns(&self) -> bool {
        self.has_joined_columns
    }

    /// Returns whether the user must choose the link column before a gradebook is written.
    pub fn is_column_uncertain(&self) -> bool {
        self.is_column_uncertain
    }

    /// Returns the indices of all columns that contain links.
    pub fn link_columns(&self) -> &[usize] {
        &self.link_columns
    }
}

impl Row {
    pub(crate) fn new(line: usize, cells: StringRecord, width: usize) -> Self {
        let links =
            cells.iter().map(evidence).enumerate().filter(|(_, evidence)| *evidence != Evidence::None).collect();
        Self { line, cells, width, links, flaws: BTreeMap::new(), is_hidden: false }
    }

    /// Returns whether a cell certainly contains a link.
    pub(crate) fn has_link(&self) -> bool {
        self.link_cells().next().is_some()
    }

    /// Returns the indices of the cells that certainly contain links.
    pub(crate) fn link_cells(&self) -> impl Iterator<Item = usize> {
        self.links.iter().filter(|(_, evidence)| *evidence == Evidence::Strong).map(|(column, _)| *column)
    }

    /// Returns the indices of the cells that contain the student's links.
    pub(crate) fn answer_cells(&self, sheet: &Sheet) -> Vec<usize> {
        self.link_cells().filter(|column| !sheet.feedback_columns.contains(column)).collect()
    }

    /// Returns the index of the cell to grade: the sheet's link column, or the row's only link if the list was typed
    /// without columns.
    pub(crate) fn graded_cell(&self, sheet: &Sheet) -> usize {
        match self.answer_cells(sheet)[..] {
            [only] if !sheet.link_columns.contains(&only) => only,
            _ => sheet.column,
        }
    }

    /// Returns a cell, unless it is empty, graded or a link.
    pub(crate) fn plain_cell(&self, sheet: &Sheet, column: usize) -> Option<&str> {
        let cell = self.cells.get(column)?;
        let is_link = self.links.binary_search(&(column, Evidence::Strong)).is_ok();
        let is_graded = column == sheet.column && column == self.graded_cell(sheet);
        (!cell.is_empty() && !is_link && !is_graded).then_some(cell)
    }

    /// Returns the [plain cells](Self::plain_cell) with their indices.
    pub(crate) fn plain_cells(&self, sheet: &Sheet) -> impl Iterator<Item = (usize, &str)> {
        (0..self.cells.len()).filter_map(move |column| Some((column, self.plain_cell(sheet, column)?)))
    }
}

/// Reads a list.
pub fn read(bytes: &[u8], options: Options<'_>) -> Result<Sheet, SheetError> {
    let mut sheet = from_text(bytes, None, options)?;
    sheet.choose_students(options)?;
    Ok(sheet)
}

/// Does the same as [`from_table`] for CSV or tab-separated text.
pub(crate) fn from_text(bytes: &[u8], name: Option<String>, options: Options<'_>) -> Result<Sheet, SheetError> {
    let (text, encoding) = decode(bytes, options.encoding)?;
    if is_markup_table(&text) {
        return Err(SheetError::Markup);
    }
    let sheet = from_table(Table { rows: delimited::rows(&text)?, hidden_columns: BTreeSet::new() }, name, options)?;
    Ok(Sheet { legacy_encoding: (encoding.output_encoding() != UTF_8).then_some(encoding), ..sheet })
}

/// Returns whether a text is a table in HTML, in a web archive, or in the XML of Excel 2003 or `OpenDocument`.
fn is_markup_table(text: &str) -> bool {
    let text = text.trim_start();
    let rows = ["</tr>", "</TR>", "</Row>", "</ss:Row>", "</table:table-row>"];
    (text.starts_with('<') || text.starts_with("MIME-Version:")) && rows.iter().any(|end| text.contains(end))
}

/// Finds the header and the link column of a list.
pub(crate) fn from_table(table: Table, name: Option<String>, options: Options<'_>) -> Result<Sheet, SheetError> {
    let Table { mut rows, hidden_columns } = table;
    if options.has_programs {
        link_column::accept_programs(&mut rows);
    }
    let title_rows = if options.has_no_header { 0 } else { header::below_link(&rows).unwrap_or(0) };
    let skipped_lines = rows.drain(..title_rows).filter(Row::has_link).map(|row| row.line).collect();
    let links = LinkCounts::of(&rows, &[]);
    let column = links.candidates(None, &rows, &hidden_columns).first().copied();

    let header_row = if options.has_no_header { None } else { find_header(&rows, column, links.evidence, options) };
    // The rows above the header are dropped with it.
    let header = header_row.and_then(|header_row| rows.drain(..=header_row.index).next_back());
    // Lists that were joined repeat their header.
    rows.retain(|row| header.as_ref().is_none_or(|header| header.cells != row.cells));

    // The link column is chosen again, now that the titles are known and the header is no longer among the rows.
    let feedback_columns = match (&header, options.column) {
        (Some(header), None) => link_column::feedback(header, &rows),
        _ => Vec::new(),
    };
    let links = LinkCounts::of(&rows, &feedback_columns);
    let candidates = links.candidates(header.as_ref(), &rows, &hidden_columns);
    let column = candidates.first().copied().or(column.filter(|column| !feedback_columns.contains(column)));
    // A table may have no links, as in the worksheet of an assignment with files. The link column is then an empty one
    // after the last, so that every real column describes the student.
    let column = column.or(header.as_ref().map(|header| header.cells.len())).unwrap_or(0);
    let is_typed_by_hand = header.is_none() && options.column.is_none() && is_ragged(&rows);
    let links_in = |row: &Row, column: usize| fragments(row.cells.get(column).unwrap_or_default());
    let differs = |other: &usize| rows.iter().any(|row| links_in(row, *other) != links_in(row, column));
    let is_decided = is_typed_by_hand || options.has_programs || options.column.is_some();
    let mut sheet = Sheet {
        is_column_uncertain: !is_decided && candidates.iter().skip(1).any(differs),
        name,
        legacy_encoding: None,
        header,
        is_header_uncertain: header_row.is_some_and(|header_row| !header_row.is_certain),
        rows,
        column,
        link_columns: if is_typed_by_hand { vec![column] } else { links.columns() },
        feedback_columns,
        hidden_columns,
        student_column: None,
        skipped_lines,
        has_joined_columns: options.has_programs && options.column.is_none(),
    };
    if let Some(row) = sheet.header.as_ref().and_then(|header| header::reordered(header, &sheet.rows)) {
        return Err(SheetError::SecondHeader(sheet.locate(text!("grading.sheet.line", line = plain(row.line)))));
    }
    if let Some(selector) = options.column {
        let selected = select_column(&sheet, selector.trim());
        sheet.column =
            selected.ok_or_else(|| SheetError::NoColumn(sheet.locate(sheet.describe(&sheet.link_columns))))?;
    }
    Ok(sheet)
}

/// Finds the header, given the likely link column and the best evidence of a link in any cell.
fn find_header(
    rows: &[Row],
    link_column: Option<usize>,
    best_evidence: Option<Evidence>,
    options: Options<'_>,
) -> Option<HeaderRow> {
    let Some(link_column) = link_column else {
        return header::without_links(rows).map(|index| HeaderRow { index, is_certain: index == 0 });
    };
    let counts_as_link =
        |&(column, evidence): &(usize, Evidence)| Some(evidence) == best_evidence || column == link_column;
    let first_link = rows.iter().position(|row| row.links.iter().any(counts_as_link))?;
    header::find(rows, first_link, link_column, options.column)
}

/// Decodes a file, and returns its encoding: that of its byte-order mark, the given one, UTF-8, or else a guess.
pub fn decode<'a>(
    bytes: &'a [u8],
    given: Option<&'static Encoding>,
) -> Result<(Cow<'a, str>, &'static Encoding), SheetError> {
    if bytes.len() > BYTES_MAX {
        return Err(SheetError::TooLarge);
    }
    let (marked, start) = Encoding::for_bom(bytes).map_or((None, 0), |(encoding, length)| (Some(encoding), length));
    let known = marked.or(given);
    // Every workbook format contains zero bytes, and no text does unless it is UTF-16.
    if known.is_none_or(Encoding::is_ascii_compatible) && bytes.contains(&0) {
        return Err(SheetError::Binary);
    }
    let encoding = known.unwrap_or_else(|| if str::from_utf8(bytes).is_ok() { UTF_8 } else { guess_encoding(bytes) });
    let text = encoding.decode_without_bom_handling_and_without_replacement(&bytes[start..]);
    text.map(|text| (text, encoding)).ok_or(SheetError::Malformed(encoding.name()))
}

pub(crate) fn guess_encoding(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    // A few names are too little evidence to tell the two-byte encodings apart. Chinese is preferred, because the page
    // is offered in that language.
    let is_two_byte = bytes.split(u8::is_ascii).all(|run| run.len().is_multiple_of(2));
    detector.guess(is_two_byte.then_some(b"cn"), Utf8Detection::Deny)
}

/// Returns whether the rows differ in width and none has two links, as in a list that was typed by hand.
fn is_ragged(rows: &[Row]) -> bool {
    rows.windows(2).any(|pair| pair[0].width != pair[1].width) && rows.iter().all(|row| row.link_cells().count() < 2)
}

/// Returns the index of the only column with this title, or else of the column with this number.
fn select_column(sheet: &Sheet, selector: &str) -> Option<usize> {
    let numbered = || selector.parse::<usize>().ok()?.checked_sub(1).filter(|column| *column < sheet.width());
    column_titled(sheet, selector).or_else(numbered)
}

fn column_titled(sheet: &Sheet, title: &str) -> Option<usize> {
    let title = title.to_lowercase();
    let titles = sheet.header.as_ref()?.cells.iter().enumerate();
    let mut columns =
        titles.filter(|(_, cell)| !cell.is_empty() && cell.to_lowercase() == title).map(|(column, _)| column);
    let column = columns.next()?;
    columns.next().is_none().then_some(column)
}
