//! Splits a file into records, which either follow one another or are wrapped in one vector, list or array.

use crate::cursor::{Cursor, Mark};
use crate::form::Form;
use crate::history::nanoseconds;
use crate::passed::SkipLog;
use crate::record::{Actor, Kind, Origin, Record, Time};
use crate::{Format, Message, ParseError, Position, table};
use clojure_reader::error::{Code, Error};

/// The maximum nesting depth of forms.
const DEPTH_MAX: usize = 100;

/// The records parsed so far, and the state needed to continue.
pub(crate) struct Document {
    pub(crate) records: Vec<Record>,
    /// The lines that are not records.
    pub(crate) skipped: SkipLog,
    /// The position up to which the text has been parsed.
    mark: Mark,
    /// The closing bracket of the list that wraps the records, if there is one.
    closing: Option<char>,
    invoked: usize,
    operations_max: usize,
}

impl Document {
    /// Starts parsing a text that may contain at most `operations_max` operations.
    pub(crate) fn new(text: &str, format: Format, operations_max: usize) -> Result<Self, ParseError> {
        let mut cursor = Cursor::new(text);
        if format == Format::Edn {
            check_depth(cursor, text)?;
        }
        let closing = if format == Format::Table { None } else { opening(&mut cursor) };
        let (records, skipped) = (Vec::new(), SkipLog::default());
        Ok(Self { records, skipped, mark: cursor.mark(), closing, invoked: 0, operations_max })
    }

    /// Parses the next record or line. Returns `false` at the end of the text.
    pub(crate) fn read_next(&mut self, text: &str, format: Format) -> Result<bool, ParseError> {
        let mut cursor = Cursor::at(text, self.mark);
        let has_more = match format {
            Format::Table => self.read_line(&mut cursor)?,
            Format::Edn | Format::Json => self.read_form(&mut cursor, format)?,
        };
        self.mark = cursor.mark();
        Ok(has_more)
    }

    fn read_line(&mut self, cursor: &mut Cursor<'_>) -> Result<bool, ParseError> {
        if cursor.rest().is_empty() {
            return Ok(false);
        }
        let start = *cursor;
        let length = cursor.rest().find('\n').map_or(cursor.rest().len(), |end| end + 1);
        let line = cursor.advance(length);
        match table::record(line, start)? {
            Some(record) => self.push(record)?,
            None if line.trim().is_empty() => {}
            None => self.skipped.add("passed.no-operation", start.position()),
        }
        Ok(true)
    }

    fn read_form(&mut self, cursor: &mut Cursor<'_>, format: Format) -> Result<bool, ParseError> {
        skip(cursor);
        match cursor.rest().chars().next() {
            None if self.closing.is_some() => Err(ParseError::at(cursor.position(), Message::new("document.open"))),
            None => Ok(false),
            Some(character) if Some(character) == self.closing => {
                cursor.advance(1);
                skip(cursor);
                if cursor.rest().is_empty() {
                    // The list is closed, so the end of the text is no longer an error.
                    self.closing = None;
                    return Ok(false);
                }
                Err(ParseError::at(cursor.position(), Message::new("document.follows")))
            }
            Some(_) => {
                let start = *cursor;
                let (form, length) = if format == Format::Edn { edn(cursor)? } else { json(cursor)? };
                let names_processes = self.records.first().is_some_and(|first| first.actor != Actor::Anonymous);
                let origin = Origin { start, text: cursor.advance(length), format, names_processes };
                self.push(Record::parse(&form, &origin)?)?;
                Ok(true)
            }
        }
    }

    /// Sorts the records by time, if all client records have one.
    pub(crate) fn sort_by_time(&mut self) {
        let is_client = |record: &&Record| record.actor != Actor::Nemesis;
        let times = || self.records.iter().filter(is_client).map(|record| record.time);
        if times().all(|time| time.is_some()) {
            let is_in_seconds = times().any(|time| matches!(time, Some(Time::Seconds(_))));
            self.records.sort_by_key(|record| record.time.map(|time| nanoseconds(time, is_in_seconds)));
        }
    }

    fn push(&mut self, record: Record) -> Result<(), ParseError> {
        self.invoked += usize::from(record.kind == Kind::Invoke);
        if self.invoked > self.operations_max {
            let message = Message::new("document.too-long").with("limit", self.operations_max);
            return Err(ParseError::at(record.position, message));
        }
        self.records.push(record);
        Ok(())
    }
}

/// Consumes the opening bracket of a list of records, if there is one, and returns the matching closing bracket.
fn opening(cursor: &mut Cursor<'_>) -> Option<char> {
    skip(cursor);
    let closing = match cursor.rest().chars().next() {
        Some('[') => ']',
        Some('(') => ')',
        _ => return None,
    };
    let mut inside = *cursor;
    inside.advance(1);
    skip(&mut inside);
    // The list does not contain records, so let it fail as an invalid record itself.
    if !inside.rest().starts_with(['{', '#', '[', '(', closing]) && !inside.rest().is_empty() {
        return None;
    }
    *cursor = inside;
    Some(closing)
}

/// Skips whitespace, commas and comments.
fn skip(cursor: &mut Cursor<'_>) {
    loop {
        let rest = cursor.rest();
        let is_space = |character: char| character.is_whitespace() || character == ',' || character == '\u{feff}';
        let trimmed = rest.trim_start_matches(is_space);
        let comment = if trimmed.starts_with(';') { trimmed.find('\n').unwrap_or(trimmed.len()) } else { 0 };
        cursor.advance(rest.len() - trimmed.len() + comment);
        if comment == 0 {
            return;
        }
    }
}

fn json<'t>(cursor: &Cursor<'t>) -> Result<(Form<'t>, usize), ParseError> {
    let mut stream = serde_json::Deserializer::from_str(cursor.rest()).into_iter::<Form<'t>>();
    match stream.next() {
        Some(Ok(form)) => Ok((form, stream.byte_offset())),
        Some(Err(error)) => Err(json_error(cursor.position(), &error)),
        None => Err(ParseError::at(cursor.position(), Message::new("document.open"))),
    }
}

fn json_error(start: Position, error: &serde_json::Error) -> ParseError {
    let description = error.to_string();
    let why = description.split_once(" at line ").map_or(description.as_str(), |(what, _)| what);
    let (line, column) = (error.line().max(1), error.column().max(1));
    let column = if line == 1 { start.column + column - 1 } else { column };
    let position = Position { line: start.line + line - 1, column };
    ParseError::at(position, Message::new("document.json").with("why", why))
}

/// Parses the next EDN form, and returns it with its length in bytes.
pub(crate) fn edn<'t>(cursor: &Cursor<'t>) -> Result<(Form<'t>, usize), ParseError> {
    let rest = cursor.rest();
    match clojure_reader::edn::read(rest) {
        Ok((form, after)) => Ok((form.into(), rest.len() - after.len())),
        Err(error) => Err(edn_error(cursor, &error)),
    }
}

fn edn_error(cursor: &Cursor<'_>, error: &Error) -> ParseError {
    let message = match &error.code {
        Code::UnexpectedEOF => Message::new("edn.end"),
        Code::UnmatchedDelimiter(character) => Message::new("edn.unmatched").with("letter", character),
        Code::InvalidNumber => Message::new("edn.number"),
        Code::InvalidKeyword => Message::new("edn.keyword"),
        Code::HashMapDuplicateKey => Message::new("edn.key-twice"),
        Code::SetDuplicateKey => Message::new("edn.member-twice"),
        other => Message::new("edn.other").with("why", format!("{other:?}")),
    };
    ParseError::at(cursor.position_after(error.ptr.unwrap_or(0)), message)
}

/// Rejects nesting deep enough to overflow the stack of a recursive parser.
pub(crate) fn check_depth(cursor: Cursor<'_>, text: &str) -> Result<(), ParseError> {
    let (mut depth, mut is_in_string, mut is_in_comment, mut is_escaped) = (0_usize, false, false, false);
    for (offset, byte) in text.bytes().enumerate() {
        match byte {
            _ if is_escaped => is_escaped = false,
            _ if is_in_comment => is_in_comment = byte != b'\n',
            b'\\' => is_escaped = true,
            b'"' => is_in_string = !is_in_string,
            b';' if !is_in_string => is_in_comment = true,
            b'[' | b'(' | b'{' if !is_in_string => depth += 1,
            b']' | b')' | b'}' if !is_in_string => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth > DEPTH_MAX {
            let message = Message::new("document.deep").with("limit", DEPTH_MAX);
            return Err(ParseError::at(cursor.position_after(offset), message));
        }
    }
    Ok(())
}
