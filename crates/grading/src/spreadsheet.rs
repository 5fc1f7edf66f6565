//! Reads a list of links as spreadsheets and learning platforms save it: bytes in, rows and the link column out.

use crate::links::evidence;
use crate::upload;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use consistory_scene::Text;
use consistory_session::words::args::{self, count, nested, plain};
use csv::StringRecord;
use encoding_rs::UTF_8;
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeMap;

pub use encoding_rs::Encoding;

/// The maximum size of a file, in bytes.
pub const BYTES_MAX: usize = 16 << 20;
/// The maximum number of rows that are not blank.
pub(crate) const ROWS_MAX: usize = 50_000;
/// The maximum number of columns, without the empty ones at the end.
pub(crate) const COLUMNS_MAX: usize = 500;

/// The delimiters, in order of preference. The first also reads one link per line, because no link contains a tab.
const DELIMITERS: [u8; 3] = *b"\t;,";
/// The number of rows with links from which the delimiter is detected.
const SAMPLE_ROWS: usize = 200;
/// Common column titles, in lower case.
const TITLES: [&str; 19] = [
    "link",
    "links",
    "url",
    "address",
    "id",
    "identifier",
    "name",
    "student",
    "email",
    "timestamp",
    "online text",
    "链接",
    "网址",
    "地址",
    "姓名",
    "学号",
    "邮箱",
    "序号",
    "班级",
];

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
#[non_exhaustive]
pub struct Options<'a> {
    /// The title or 1-based number of the link column.
    pub column: Option<&'a str>,
    /// The encoding of a file without a byte-order mark.
    pub encoding: Option<&'static Encoding>,
    /// Whether every row is a submission.
    pub has_no_header: bool,
}

/// A list of submissions.
#[derive(Debug)]
pub struct Sheet {
    /// The encoding, unless it is one of Unicode's.
    pub(crate) legacy_encoding: Option<&'static Encoding>,
    pub(crate) header: Option<Row>,
    /// Whether the header, or a row that is ignored above it, may be a submission.
    pub(crate) is_header_uncertain: bool,
    /// The rows below the header that are not blank.
    pub(crate) rows: Vec<Row>,
    /// The index of the link column.
    pub(crate) column: usize,
    /// The indices of all columns that contain links.
    pub(crate) link_columns: Vec<usize>,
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
    links: Vec<(usize, Evidence)>,
}

/// Why a file cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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
}

impl SheetError {
    /// Returns a sentence with the cause and the remedy.
    pub fn text(&self) -> Text {
        match self {
            Self::TooLarge => Text::key("grading.sheet.too-large").with("max", count(BYTES_MAX >> 20)),
            Self::TooManyRows => Text::key("grading.sheet.rows").with("max", count(ROWS_MAX)),
            Self::TooManyColumns(line) => {
                Text::key("grading.sheet.columns").with("line", count(*line)).with("max", count(COLUMNS_MAX))
            }
            Self::ArchiveTooLarge => Text::key("grading.sheet.archive")
                .with("files", count(upload::FILES_MAX))
                .with("packed", count(upload::BYTES_MAX >> 20))
                .with("unpacked", count(upload::UNPACKED_MAX >> 20)),
            Self::Damaged => Text::key("grading.sheet.damaged"),
            Self::Binary => Text::key("grading.sheet.binary"),
            Self::Malformed(name) => Text::key("grading.sheet.malformed").with("encoding", plain(name)),
            Self::NoColumn(found) => Text::key("grading.sheet.no-column").with("found", nested(found.clone())),
        }
    }
}

impl Sheet {
    /// Returns a column's title, if it has one.
    pub(crate) fn title(&self, column: usize) -> Option<&str> {
        self.header.as_ref()?.cells.get(column).filter(|title| !title.is_empty())
    }

    /// Names columns for a message: `column 2 (“Task 1”), column 3`. They are counted from 0.
    pub fn describe(&self, columns: &[usize]) -> Text {
        let describe = |column: &usize| {
            let text = match self.title(*column) {
                Some(title) => Text::key("grading.sheet.titled").with("title", plain(format!("{title:.60}"))),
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
        self.header.as_ref().filter(|_| self.is_header_uncertain).map(|header| header.line)
    }

    /// Returns the index of the column that is graded.
    pub fn column(&self) -> usize {
        self.column
    }

    /// Returns the indices of all columns that contain links.
    pub fn link_columns(&self) -> &[usize] {
        &self.link_columns
    }
}

impl Row {
    pub(crate) fn new(line: usize, cells: StringRecord, width: usize) -> Self {
        let links = cells.iter().map(evidence).enumerate().filter(|(_, found)| *found != Evidence::None).collect();
        Self { line, cells, width, links }
    }

    /// Returns the indices of the cells that certainly contain links.
    pub(crate) fn link_cells(&self) -> impl Iterator<Item = usize> {
        self.links.iter().filter(|(_, evidence)| *evidence == Evidence::Strong).map(|(column, _)| *column)
    }

    /// Returns the index of the cell to grade: the sheet's link column, or the row's only link if the list was typed
    /// without columns.
    pub(crate) fn graded_cell(&self, sheet: &Sheet) -> usize {
        let only = self.link_cells().next().filter(|_| self.link_cells().count() == 1);
        only.filter(|only| !sheet.link_columns.contains(only)).unwrap_or(sheet.column)
    }
}

/// Reads a list.
pub fn read(bytes: &[u8], options: Options<'_>) -> Result<Sheet, SheetError> {
    let (text, encoding) = decode(bytes, options.encoding)?;
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let (declared, body) = declared_delimiter(&text);
    let delimiter = declared.unwrap_or_else(|| detect_delimiter(body));
    from_rows(
        parse_rows(body, delimiter)?,
        Some(encoding).filter(|encoding| encoding.output_encoding() != UTF_8),
        options,
    )
}

/// Finds the header and the link column of a list.
pub(crate) fn from_rows(
    mut rows: Vec<Row>,
    legacy_encoding: Option<&'static Encoding>,
    options: Options<'_>,
) -> Result<Sheet, SheetError> {
    let best = rows.iter().flat_map(|row| &row.links).map(|(_, evidence)| *evidence).max();
    let is_link = |(_, evidence): &&(usize, Evidence)| Some(*evidence) == best;
    let mut counts = BTreeMap::<usize, usize>::new();
    for (column, _) in rows.iter().flat_map(|row| &row.links).filter(is_link) {
        *counts.entry(*column).or_default() += 1;
    }
    // A few links in a column of comments do not make it the link column.
    let most = counts.values().copied().max().unwrap_or(0);
    let column = counts.iter().find(|(_, count)| **count * 2 > most).map_or(0, |(column, _)| *column);

    let has_link = |row: &Row| row.links.iter().any(|link| is_link(&link) || link.0 == column);
    let first_link = rows.iter().position(has_link).filter(|_| !options.has_no_header);
    let found = first_link.and_then(|first_link| find_header(&rows, first_link, column, options.column));
    let header = found.and_then(|(index, _)| rows.drain(..=index).next_back());
    // Lists that were joined repeat their header.
    rows.retain(|row| header.as_ref().is_none_or(|header| header.cells != row.cells));

    let is_typed = header.is_none() && options.column.is_none() && is_ragged(&rows);
    let mut sheet = Sheet {
        legacy_encoding,
        header,
        is_header_uncertain: found.is_some_and(|(_, is_certain)| !is_certain),
        rows,
        column,
        link_columns: if is_typed { vec![column] } else { counts.into_keys().collect() },
    };
    if let Some(wanted) = options.column {
        let selected = select_column(&sheet, wanted.trim());
        sheet.column = selected.ok_or_else(|| SheetError::NoColumn(sheet.describe(&sheet.link_columns)))?;
    }
    Ok(sheet)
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

fn guess_encoding(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    // A few names are too little evidence to tell the two-byte encodings apart. Prefer that of the page's languages.
    let is_two_byte = bytes.split(u8::is_ascii).all(|run| run.len().is_multiple_of(2));
    detector.guess(is_two_byte.then_some(b"cn"), Utf8Detection::Deny)
}

/// Splits off Excel's first line `sep=;`. The rest keeps its line break, so that line numbers stay right.
fn declared_delimiter(text: &str) -> (Option<u8>, &str) {
    let (first, rest) = text.split_at(text.find('\n').unwrap_or(text.len()));
    match first.trim_start_matches('"').as_bytes().split_at_checked(4) {
        Some((key, [delimiter, padding @ ..]))
            if key.eq_ignore_ascii_case(b"sep=")
                && delimiter.is_ascii()
                && padding.iter().all(|byte| b"\" ".contains(byte) || DELIMITERS.contains(byte)) =>
        {
            (Some(*delimiter), rest)
        }
        _ => (None, text),
    }
}

/// Returns whether a quotation mark opens a cell that takes in later lines and does not end as a quoted cell does.
/// Such a mark was typed by hand, and a CSV parser would lose the rows after it.
fn has_stray_quote(text: &str, delimiter: u8) -> bool {
    let is_boundary = |byte: u8| byte == delimiter || byte == b'\n';
    let mut bytes = text.bytes().peekable();
    let mut is_cell_start = true;
    while let Some(byte) = bytes.next() {
        if is_cell_start && byte == b'"' {
            let mut has_line_break = false;
            loop {
                match bytes.next() {
                    None => return true,
                    Some(b'"') if bytes.next_if_eq(&b'"').is_none() => break,
                    Some(inner) => has_line_break |= inner == b'\n',
                }
            }
            while bytes.next_if_eq(&b' ').is_some() {}
            if has_line_break && bytes.peek().is_some_and(|next| !is_boundary(*next)) {
                return true;
            }
        }
        is_cell_start = is_boundary(byte);
    }
    false
}

fn records(text: &str, delimiter: u8) -> impl Iterator<Item = StringRecord> {
    let mut builder = csv::ReaderBuilder::new();
    builder.has_headers(false).flexible(true).delimiter(delimiter).quoting(!has_stray_quote(text, delimiter));
    let mut reader = builder.from_reader(text.as_bytes());
    // The library's iterator would allocate the size of the largest record so far for every record.
    std::iter::from_fn(move || {
        let mut record = StringRecord::new();
        // Valid UTF-8 with an ASCII delimiter and a flexible number of cells always parses.
        reader.read_record(&mut record).is_ok_and(|is_read| is_read).then_some(record)
    })
}

/// Picks the delimiter that best separates the links from the other cells. Links, names and HTML contain commas and
/// semicolons too, so counting them is not enough.
fn detect_delimiter(text: &str) -> u8 {
    let score = |delimiter: u8| {
        let (mut with_link, mut split, mut clean, mut is_after_cell) = (0, 0, 0, false);
        let mut widths = BTreeMap::<usize, usize>::new();
        for record in records(text, delimiter) {
            if with_link == SAMPLE_ROWS {
                break;
            }
            if record.len() > 1 {
                *widths.entry(record.len()).or_default() += 1;
            }
            let link = record.iter().enumerate().find(|(_, cell)| evidence(cell) != Evidence::None);
            let Some((column, cell)) = link else { continue };
            with_link += 1;
            // The semicolon of `&amp;` is part of the link.
            if record.len() > 1 && !cell.ends_with("&amp") {
                split += 1;
                clean += usize::from(["http", "#", "<"].iter().any(|start| cell.trim_start().starts_with(start)));
                // A link has no delimiter before its query.
                let mut path = cell.bytes().take_while(|byte| *byte != b'?');
                clean += usize::from(!path.any(|byte| DELIMITERS.contains(&byte)));
                is_after_cell |= column > 0;
            }
        }
        let regular = widths.into_values().max().unwrap_or(0);
        (split * 2 > with_link || is_after_cell).then_some((split, clean, regular))
    };
    let scored = DELIMITERS.into_iter().filter_map(|delimiter| Some((delimiter, score(delimiter)?)));
    scored.min_by_key(|(_, score)| Reverse(*score)).map_or(DELIMITERS[0], |(delimiter, _)| delimiter)
}

fn parse_rows(text: &str, delimiter: u8) -> Result<Vec<Row>, SheetError> {
    let mut rows = Vec::new();
    for record in records(text, delimiter) {
        let Some(last) = (0..record.len()).rfind(|column| !record[*column].trim().is_empty()) else { continue };
        let line = line_of(text, &record);
        if last >= COLUMNS_MAX {
            return Err(SheetError::TooManyColumns(line));
        }
        if rows.len() == ROWS_MAX {
            return Err(SheetError::TooManyRows);
        }
        rows.push(Row::new(line, record.iter().take(last + 1).map(str::trim).collect(), record.len()));
    }
    Ok(rows)
}

/// Returns the 1-based line on which a record starts.
fn line_of(text: &str, record: &StringRecord) -> usize {
    let Some(position) = record.position() else { return 1 };
    let [start, line] = [position.byte(), position.line()].map(|number| usize::try_from(number).unwrap_or(0));
    // The position is the end of the previous record, before any empty lines.
    line + text.as_bytes().iter().skip(start).take_while(|byte| **byte == b'\n').count()
}

/// Returns whether the rows differ in width and none has two links, as in a list that was typed by hand.
fn is_ragged(rows: &[Row]) -> bool {
    rows.windows(2).any(|pair| pair[0].width != pair[1].width) && rows.iter().all(|row| row.link_cells().count() < 2)
}

/// Finds the header, and returns its index and whether it is certainly the header.
///
/// The rows above the first link may also be titles, or submissions without a link. The row of the first link is the
/// header of a form whose question quotes the assignment's link.
fn find_header(rows: &[Row], first_link: usize, column: usize, wanted: Option<&str>) -> Option<(usize, bool)> {
    let wanted = wanted.map(|title| title.trim().to_lowercase()).filter(|title| title.parse::<usize>().is_err());
    let is_wanted = |cell: &str| wanted.as_ref() == Some(&cell.to_lowercase());
    let is_title = |cell: &str| TITLES.contains(&cell.to_lowercase().as_str()) || is_wanted(cell);
    let titles = |row: &Row| row.cells.iter().filter(|cell| is_title(cell)).count();
    let filled = |row: &Row| row.cells.iter().filter(|cell| !cell.is_empty()).count();

    let candidates = rows[..first_link].iter().enumerate().filter_map(|(index, row)| {
        // One common word is no evidence: a student may write "no link".
        let has_titles = titles(row) > 0 || row.cells.iter().filter(|cell| has_title_word(cell)).count() > 1;
        let has_text = row.cells.get(column).is_some_and(|cell| !cell.is_empty() && !cell.contains("://"));
        let score = (row.cells.iter().any(is_wanted), has_titles, filled(row), titles(row));
        (has_titles || has_text).then_some((index, score))
    });
    let best = candidates.min_by_key(|(_, score)| Reverse(*score)).map(|(index, _)| index);
    if let Some(index) = best.filter(|index| titles(&rows[*index]) > 0) {
        // Title rows have fewer cells than the table.
        return Some((index, rows[..index].iter().all(|row| filled(row) < filled(&rows[index]))));
    }
    // A value such as "student" in a column of roles recurs in the rows below.
    let (row, below) = (&rows[first_link], &rows[first_link + 1..]);
    let recurs = |column: usize, cell: &str| below.iter().any(|other| other.cells.get(column) == Some(cell));
    let is_prose = |(column, _): &(usize, Evidence)| {
        row.cells[*column].contains(|character: char| character == ' ' || !character.is_ascii())
    };
    let is_question = !below.is_empty()
        && best.is_none_or(|index| filled(&rows[index]) < filled(row))
        && row.links.iter().all(is_prose)
        && row.cells.iter().enumerate().any(|(column, cell)| is_title(cell) && !recurs(column, cell));
    is_question.then_some(first_link).or(best).map(|index| (index, false))
}

/// Returns whether a cell contains a common title, as `Student name` does. An email address or a URL is no title.
fn has_title_word(cell: &str) -> bool {
    let cell = cell.to_lowercase();
    let has_word = |title: &&str| {
        let mut words = cell.split(|character: char| !character.is_alphanumeric());
        if title.is_ascii() { words.any(|word| word == *title) } else { cell.contains(title) }
    };
    !cell.contains('@') && !cell.contains("://") && TITLES.iter().any(has_word)
}

/// Returns the index of the only column with this title, or else of the column with this number.
fn select_column(sheet: &Sheet, wanted: &str) -> Option<usize> {
    let width = sheet.rows.iter().chain(&sheet.header).map(|row| row.cells.len()).max().unwrap_or(0);
    let title = wanted.to_lowercase();
    let mut titled = (0..width).filter(|column| sheet.title(*column).is_some_and(|own| own.to_lowercase() == title));
    match (titled.next(), titled.next()) {
        (Some(column), None) => Some(column),
        _ => wanted.parse::<usize>().ok()?.checked_sub(1).filter(|column| *column < width),
    }
}
