//! Splits a file into records, which either follow one another or are wrapped in one vector, list or array.

use crate::cursor::{Cursor, Mark};
use crate::form::Form;
use crate::history::nanoseconds;
use crate::passed::Passed;
use crate::record::{Actor, Kind, Origin, Record, Time};
use crate::{Format, Mistake, Place, Sentence, table};
use clojure_reader::error::{Code, Error};

/// The maximum nesting depth of forms.
const DEPTH_MAX: usize = 100;

/// The records parsed so far, and the state needed to continue.
pub(crate) struct Document {
    pub(crate) records: Vec<Record>,
    /// The lines that are not records.
    pub(crate) passed: Passed,
    /// The position up to which the text has been parsed.
    mark: Mark,
    /// The closing bracket of the list that wraps the records, if there is one.
    closing: Option<char>,
    invoked: usize,
    most: usize,
}

impl Document {
    /// Starts parsing a text that may contain at most `operations_max` operations.
    pub(crate) fn new(text: &str, format: Format, most: usize) -> Result<Self, Mistake> {
        let mut cursor = Cursor::new(text);
        if format == Format::Edn {
            refuse_too_deep(cursor, text)?;
        }
        let closing = if format == Format::Table { None } else { opening(&mut cursor) };
        let (records, passed) = (Vec::new(), Passed::default());
        Ok(Self { records, passed, mark: cursor.mark(), closing, invoked: 0, most })
    }

    /// Parses the next record or line. Returns `false` at the end of the text.
    pub(crate) fn read_next(&mut self, text: &str, format: Format) -> Result<bool, Mistake> {
        let mut cursor = Cursor::at(text, self.mark);
        let is_there = match format {
            Format::Table => self.read_line(&mut cursor)?,
            Format::Edn | Format::Json => self.read_form(&mut cursor, format)?,
        };
        self.mark = cursor.mark();
        Ok(is_there)
    }

    fn read_line(&mut self, cursor: &mut Cursor<'_>) -> Result<bool, Mistake> {
        if cursor.rest().is_empty() {
            return Ok(false);
        }
        let start = *cursor;
        let length = cursor.rest().find('\n').map_or(cursor.rest().len(), |end| end + 1);
        let line = cursor.pass(length);
        match table::record(line, start)? {
            Some(record) => self.push(record)?,
            None if line.trim().is_empty() => {}
            None => self.passed.add("passed.no-operation", start.place()),
        }
        Ok(true)
    }

    fn read_form(&mut self, cursor: &mut Cursor<'_>, format: Format) -> Result<bool, Mistake> {
        skip(cursor);
        match cursor.rest().chars().next() {
            None if self.closing.is_some() => Err(Mistake::at(cursor.place(), Sentence::new("document.open"))),
            None => Ok(false),
            Some(letter) if Some(letter) == self.closing => {
                cursor.pass(1);
                skip(cursor);
                if cursor.rest().is_empty() {
                    // The list is closed, so the end of the text is no longer an error.
                    self.closing = None;
                    return Ok(false);
                }
                Err(Mistake::at(cursor.place(), Sentence::new("document.follows")))
            }
            Some(_) => {
                let start = *cursor;
                let (form, length) = if format == Format::Edn { edn(cursor)? } else { json(cursor)? };
                let names_processes = self.records.first().is_some_and(|first| first.actor != Actor::Nobody);
                let origin = Origin { start, text: cursor.pass(length), format, names_processes };
                self.push(Record::of(&form, &origin)?)?;
                Ok(true)
            }
        }
    }

    /// Sorts the records by time, if all client records have one.
    pub(crate) fn sort_by_time(&mut self) {
        let is_of_client = |record: &&Record| record.actor != Actor::Nemesis;
        let times = || self.records.iter().filter(is_of_client).map(|record| record.time);
        if times().all(|time| time.is_some()) {
            let is_in_seconds = times().any(|time| matches!(time, Some(Time::Seconds(_))));
            self.records.sort_by_key(|record| record.time.map(|time| nanoseconds(time, is_in_seconds)));
        }
    }

    fn push(&mut self, record: Record) -> Result<(), Mistake> {
        self.invoked += usize::from(record.kind == Kind::Invoke);
        if self.invoked > self.most {
            let sentence = Sentence::new("document.too-long").with("limit", self.most);
            return Err(Mistake::at(record.place, sentence));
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
    inside.pass(1);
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
        let is_space = |letter: char| letter.is_whitespace() || letter == ',' || letter == '\u{feff}';
        let trimmed = rest.trim_start_matches(is_space);
        let comment = if trimmed.starts_with(';') { trimmed.find('\n').unwrap_or(trimmed.len()) } else { 0 };
        cursor.pass(rest.len() - trimmed.len() + comment);
        if comment == 0 {
            return;
        }
    }
}

fn json<'t>(cursor: &Cursor<'t>) -> Result<(Form<'t>, usize), Mistake> {
    let mut stream = serde_json::Deserializer::from_str(cursor.rest()).into_iter::<Form<'t>>();
    match stream.next() {
        Some(Ok(form)) => Ok((form, stream.byte_offset())),
        Some(Err(error)) => Err(json_mistake(cursor.place(), &error)),
        None => Err(Mistake::at(cursor.place(), Sentence::new("document.open"))),
    }
}

fn json_mistake(start: Place, error: &serde_json::Error) -> Mistake {
    let told = error.to_string();
    let why = told.split_once(" at line ").map_or(told.as_str(), |(what, _)| what);
    let (line, column) = (error.line().max(1), error.column().max(1));
    let column = if line == 1 { start.column + column - 1 } else { column };
    let place = Place { line: start.line + line - 1, column };
    Mistake::at(place, Sentence::new("document.json").with("why", why))
}

/// Parses the next EDN form, and returns it with its length in bytes.
pub(crate) fn edn<'t>(cursor: &Cursor<'t>) -> Result<(Form<'t>, usize), Mistake> {
    let rest = cursor.rest();
    match clojure_reader::edn::read(rest) {
        Ok((form, after)) => Ok((form.into(), rest.len() - after.len())),
        Err(error) => Err(edn_mistake(cursor, &error)),
    }
}

fn edn_mistake(cursor: &Cursor<'_>, error: &Error) -> Mistake {
    let sentence = match &error.code {
        Code::UnexpectedEOF => Sentence::new("edn.end"),
        Code::UnmatchedDelimiter(letter) => Sentence::new("edn.unmatched").with("letter", letter),
        Code::InvalidNumber => Sentence::new("edn.number"),
        Code::InvalidKeyword => Sentence::new("edn.keyword"),
        Code::HashMapDuplicateKey => Sentence::new("edn.key-twice"),
        Code::SetDuplicateKey => Sentence::new("edn.member-twice"),
        other => Sentence::new("edn.other").with("why", format!("{other:?}")),
    };
    Mistake::at(cursor.place_after(error.ptr.unwrap_or(0)), sentence)
}

/// Rejects nesting deep enough to overflow the stack of a recursive parser.
pub(crate) fn refuse_too_deep(cursor: Cursor<'_>, text: &str) -> Result<(), Mistake> {
    let (mut depth, mut is_in_text, mut is_in_comment, mut is_hidden) = (0_usize, false, false, false);
    for (position, byte) in text.bytes().enumerate() {
        match byte {
            _ if is_hidden => is_hidden = false,
            _ if is_in_comment => is_in_comment = byte != b'\n',
            b'\\' => is_hidden = true,
            b'"' => is_in_text = !is_in_text,
            b';' if !is_in_text => is_in_comment = true,
            b'[' | b'(' | b'{' if !is_in_text => depth += 1,
            b']' | b')' | b'}' if !is_in_text => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth > DEPTH_MAX {
            let sentence = Sentence::new("document.deep").with("limit", DEPTH_MAX);
            return Err(Mistake::at(cursor.place_after(position), sentence));
        }
    }
    Ok(())
}
