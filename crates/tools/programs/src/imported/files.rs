//! [`LogFile`]: the text of a log, and its lines.

use consistory_protocol_api::blocks::labels::shortened;
use consistory_scene::text;
use consistory_session::SessionError;
use consistory_session::words::args::plain;
use consistory_words::{DecodeError, decode, decode_lossy};
use std::collections::BTreeSet;

/// A quoted line is cut to this many characters.
const SHOWN_MAX: usize = 600;
/// The size of the longest line that is read, in bytes.
pub(super) const LINE_BYTES_MAX: usize = 8 << 20;
/// How etcd's JSON lines begin. Pasting often removes the line breaks between them.
const ETCD_START: &str = "{\"level\":";
/// How the files of gzip, zip, zstd, xz and journald begin.
const BINARY_STARTS: [&[u8]; 5] = [b"\x1F\x8B", b"PK\x03\x04", b"\x28\xB5\x2F\xFD", b"\xFD7zXZ", b"LPKSHHRH"];
/// An invalid byte is kept as this private-use character plus the byte's value.
const ESCAPED_BYTES: u32 = 0x10_FF00;

/// A file of log lines.
pub struct LogFile {
    name: String,
    text: String,
}

/// A line of a log file, quoted verbatim.
#[derive(Clone, Debug, PartialEq, Eq)]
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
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
            return Err(SessionError::new(text!("imported.binary", name = plain(name))));
        }
        let mut text = match decode(&bytes) {
            Ok(text) => text.into_owned(),
            Err(DecodeError::Utf16) => decode_lossy(&bytes).into_owned(),
            Err(DecodeError::Utf8(_)) => escape_invalid(bytes).trim_start_matches('\u{FEFF}').to_owned(),
        };
        // Some files end their lines with only a carriage return.
        if !text.contains('\n') {
            text = text.replace('\r', "\n");
        }
        Ok(Self { name: name.to_owned(), text })
    }

    pub(super) fn size(&self) -> usize {
        self.text.len()
    }

    /// Iterates over the lines, without their line breaks. `file` is this file's index, for the places.
    pub(super) fn lines(&self, file: u32) -> impl Iterator<Item = (Place, &str)> {
        let mut offset = 0;
        let numbered = (1..).zip(self.text.split_inclusive('\n'));
        let pieces = numbered.flat_map(|(number, line)| messages(line).map(move |message| (number, message)));
        pieces.map(move |(number, message)| {
            let place = Place { file, number, offset };
            offset += message.len();
            (place, message.trim_end_matches(['\r', '\n']))
        })
    }
}

/// Splits a line in which several JSON lines of etcd follow each other.
fn messages(mut rest: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let follows_object = |start: &usize| rest[..*start].trim_end().ends_with('}');
        let next_start = rest.match_indices(ETCD_START).map(|(start, _)| start).find(follows_object);
        let (message, later) = rest.split_at(next_start.unwrap_or(rest.len()));
        rest = later;
        (!message.is_empty()).then_some(message)
    })
}

/// Decodes UTF-8 without losing the invalid bytes, because a tool may have split a line inside a character.
pub(super) fn escape_invalid(bytes: Vec<u8>) -> String {
    String::from_utf8(bytes).unwrap_or_else(|error| {
        let mut text = String::new();
        for chunk in error.as_bytes().utf8_chunks() {
            text += chunk.valid();
            text.extend(chunk.invalid().iter().filter_map(|byte| char::from_u32(ESCAPED_BYTES + u32::from(*byte))));
        }
        text
    })
}

/// Undoes [`escape_invalid`]. The bytes that still form no character are replaced.
pub(super) fn restore_invalid(text: String) -> String {
    if text.is_ascii() {
        return text;
    }
    let mut bytes = Vec::with_capacity(text.len());
    for character in text.chars() {
        match u32::from(character).checked_sub(ESCAPED_BYTES).and_then(|byte| u8::try_from(byte).ok()) {
            Some(byte) => bytes.push(byte),
            None => bytes.extend(character.encode_utf8(&mut [0; char::MAX_LEN_UTF8]).bytes()),
        }
    }
    String::from_utf8_lossy(&bytes).into()
}

/// Removes each file that has the same text as an earlier file.
pub(super) fn remove_copies(files: &mut Vec<LogFile>) {
    // `seen_texts` borrows from the files, so all decisions are made before any file is removed.
    let mut seen_texts = BTreeSet::new();
    let is_new_by_file: Vec<bool> = files.iter().map(|file| seen_texts.insert(&file.text)).collect();
    let mut should_keep = is_new_by_file.into_iter();
    files.retain(|_| should_keep.next() == Some(true));
}

impl Place {
    fn quote(self, files: &[LogFile], number: u32, text: &str) -> SourceLine {
        let text = restore_invalid(shortened(text.trim_end(), SHOWN_MAX));
        SourceLine { file: files[self.file as usize].name.clone(), number, text }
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
