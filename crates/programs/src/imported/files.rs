//! [`LogFile`]: the text of a log, and its lines.
//!
//! A record is a JSON object in which a program has printed its Raft state. [`Printed`] recognises records by a marker.

use crate::contract::abridged;
use crate::raft::Printed;
use consistory_scene::Text;
use consistory_session::words::args::plain;
use consistory_session::{SessionError, decode_utf16};
use serde::Deserialize;
use std::borrow::Cow;
use std::collections::BTreeSet;

/// A quoted line is cut to this many characters.
const SHOWN_MAX: usize = 600;
/// The size of the longest line that is read, in bytes.
pub(super) const LINE_BYTES_MAX: usize = 8 << 20;
/// How etcd's JSON lines begin. Pasting often removes the line breaks between them.
const ETCD_START: &str = "{\"level\":";
/// How the files of gzip, zip, zstd, xz and journald begin.
const BINARY_STARTS: [&[u8]; 5] = [b"\x1F\x8B", b"PK\x03\x04", b"\x28\xB5\x2F\xFD", b"\xFD7zXZ", b"LPKSHHRH"];

/// A file of log lines.
pub struct LogFile {
    name: String,
    text: String,
}

/// A line of a log file, quoted verbatim.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SourceLine {
    /// The name of the file.
    pub file: String,
    /// The line's number, from 1.
    pub number: u32,
    /// The line's text. A long line is shortened.
    pub text: String,
}

impl SourceLine {
    /// Returns its file and number, as in `test.log:12`.
    pub fn place(&self) -> String {
        format!("{}:{}", self.file, self.number)
    }
}

/// The location of a line: the index of its file, and its line number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Place {
    pub(super) file: u32,
    pub(super) number: u32,
    /// The position of the line in its file, in bytes.
    offset: usize,
}

impl LogFile {
    /// Takes a file in UTF-8 or UTF-16. Invalid bytes are replaced.
    pub fn new(name: &str, bytes: Vec<u8>) -> Result<Self, SessionError> {
        if BINARY_STARTS.iter().any(|start| bytes.starts_with(start)) {
            return Err(SessionError::new(Text::key("imported.binary").with("name", plain(name))));
        }
        let mut text = match decode_utf16(&bytes) {
            // Even invalid UTF-16 gives a text, in which the invalid characters are replaced.
            Some(Ok(text) | Err(text)) => text,
            None => String::from_utf8(bytes).unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into()),
        };
        if text.starts_with('\u{FEFF}') {
            text.remove(0);
        }
        // Some files end their lines with only a carriage return.
        if !text.contains('\n') {
            text = text.replace('\r', "\n");
        }
        Ok(Self { name: name.to_owned(), text })
    }

    pub(super) fn size(&self) -> usize {
        self.text.len()
    }

    /// Iterates over the lines that are not blank. `file` is this file's index, for the places.
    pub(super) fn lines(&self, file: u32) -> impl Iterator<Item = (Place, &str)> {
        let mut offset = 0;
        let numbered = (1..).zip(self.text.split_inclusive('\n'));
        let pieces = numbered.flat_map(|(number, line)| messages(line).map(move |message| (number, message)));
        pieces.filter_map(move |(number, message)| {
            let place = Place { file, number, offset };
            offset += message.len();
            let trimmed = message.trim();
            (!trimmed.is_empty()).then_some((place, trimmed))
        })
    }
}

/// Splits a line in which several records, or several JSON lines of etcd, follow each other without a line break.
fn messages(mut rest: &str) -> impl Iterator<Item = &str> {
    let may_have_several = rest.contains(ETCD_START) || Printed::are_several_in(rest);
    std::iter::from_fn(move || {
        // The next message starts at the first `{"` that comes right after a `}`.
        let follows_object = |start: &usize| rest[..*start].trim_end().ends_with('}');
        let mut object_starts = rest.match_indices("{\"").map(|(start, _)| start);
        let next_start = if may_have_several { object_starts.find(follows_object) } else { None };
        let (message, later) = rest.split_at(next_start.unwrap_or(rest.len()));
        rest = later;
        (!message.is_empty()).then_some(message)
    })
}

/// Removes each file that has the same text as an earlier file.
pub(super) fn remove_copies(files: &mut Vec<LogFile>) {
    // `seen_texts` borrows from the files, so all decisions are made before any file is removed.
    let mut seen_texts = BTreeSet::new();
    let is_new_by_file: Vec<bool> = files.iter().map(|file| seen_texts.insert(&file.text)).collect();
    let mut should_keep = is_new_by_file.into_iter();
    files.retain(|_| should_keep.next() == Some(true));
}

/// A line in the JSON of `go test -json`, Docker, journald or a logging library.
#[derive(Deserialize)]
struct Wrapper {
    #[serde(alias = "Output", alias = "log", alias = "MESSAGE")]
    message: Option<String>,
    /// The message of a logging library. The line is unwrapped only if this message is a record. That leaves etcd's
    /// lines whole: they also have a `msg`, but their other fields are needed too.
    msg: Option<String>,
    /// In microseconds since 1970.
    #[serde(rename = "__REALTIME_TIMESTAMP")]
    time: Option<String>,
}

/// Returns what a program has printed, if a tool has put that into a JSON string, or else the line itself.
pub(super) fn without_json_wrapper(line: &str) -> Cow<'_, str> {
    let may_be_wrapped = line.starts_with('{') && !Printed::is_marked(line);
    if !may_be_wrapped {
        return line.into();
    }
    match serde_json::from_str(line).ok() {
        Some(Wrapper { message: Some(text), time: Some(time), .. }) => {
            // Append journald's time as the field `ts`, which `timestamps::find` reads. journald counts microseconds,
            // but `ts` is in seconds. The exponent `e-6` divides the number by a million.
            format!("{},\"ts\":{time}e-6", text.trim()).into()
        }
        Some(Wrapper { message: Some(text), .. }) => text.trim().to_owned().into(),
        Some(Wrapper { msg: Some(text), .. }) if Printed::is_marked(&text) => text.into(),
        _ => line.into(),
    }
}

impl Place {
    fn quote(self, files: &[LogFile], number: u32, text: &str) -> SourceLine {
        SourceLine { file: files[self.file as usize].name.clone(), number, text: abridged(text.trim_end(), SHOWN_MAX) }
    }

    pub(super) fn line(self, files: &[LogFile]) -> SourceLine {
        let rest = &files[self.file as usize].text[self.offset..];
        // A quote has at most `SHOWN_MAX` characters, so there is no need to look further for the end of the line.
        let start = &rest[..rest.floor_char_boundary(SHOWN_MAX * char::MAX_LEN_UTF8)];
        self.quote(files, self.number, start.lines().flat_map(messages).next().unwrap_or_default())
    }

    /// Returns the whole lines before this place in its file, the nearest first.
    pub(super) fn lines_before(self, files: &[LogFile]) -> impl Iterator<Item = SourceLine> {
        // Going backwards, the first piece belongs to this place's own line, so skip that piece.
        let earlier = files[self.file as usize].text[..self.offset].rsplit('\n').skip(1);
        (1..self.number).rev().zip(earlier).map(move |(number, text)| self.quote(files, number, text))
    }
}
