//! Recovers the lines that a program has printed from the formats in which other tools store them.
//!
//! These tools split a long line into pieces. The pieces of one stream are in order, but other streams come between.
//!
//! | tool | size of a piece | a piece is continued if |
//! |---|---|---|
//! | `go test -json` | 1 KiB | `Output` does not end with a line break |
//! | Docker's `json-file` | 16 KiB | `log` does not end with a line break |
//! | Kubernetes (CRI) | 16 KiB | its tag is `P` |
//! | journald | 48 KiB | `_LINE_BREAK` is `line-max`, or `CONTAINER_PARTIAL_MESSAGE` is `true` |

use super::files::{LogFile, Place, escape_invalid, restore_invalid};
use super::timestamps::{self, Timestamp};
use crate::raft::{Printed, first_key};
use consistory_session::scenario::slices::after_item;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

/// The greatest number of formats around one line, such as `go test -json` inside a container.
const DEPTH_MAX: usize = 4;
/// journald's default `LineMax`.
const JOURNAL_PIECE_BYTES: usize = 48 * 1_024;
/// The greatest number of spaces that journald is assumed to have removed from the end of a piece.
const JOURNAL_SPACES_MAX: usize = 16;

/// A line as the program has printed it.
#[derive(Clone, Copy)]
pub(super) struct Line<'a> {
    /// The location of the line's first piece.
    pub(super) place: Place,
    pub(super) text: &'a str,
    /// The Go package whose tests have printed the line. The output of several packages can be interleaved.
    pub(super) package: &'a str,
    /// The part of the wrapper that contains its time.
    clock: &'a str,
    pub(super) loss: Option<Loss>,
}

/// How a tool has damaged a line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Loss {
    /// `journalctl` has left out the text, because it has 4,096 bytes or more, or is not printable.
    Omitted,
    /// The wrapper is cut off, or journald says that it has dropped lines.
    Missing,
    /// Docker has split the line inside a character, and has replaced that character's bytes.
    Character,
}

impl Line<'_> {
    pub(super) fn time(&self) -> Option<Timestamp> {
        timestamps::find(self.clock).or_else(|| timestamps::find(self.text))
    }

    fn lost(self, loss: Loss) -> Self {
        Self { text: "", loss: Some(loss), ..self }
    }
}

/// What one line of a wrapping format contains.
#[derive(Default)]
struct Piece {
    text: String,
    stream: String,
    package: String,
    clock: String,
    is_continued: bool,
}

/// The pieces of a line so far.
struct Unfinished {
    place: Place,
    joined: Piece,
    loss: Option<Loss>,
}

struct Unwrapper<'a, E> {
    /// The unfinished line of each stream, by the stream's depth and name.
    unfinished: BTreeMap<(usize, String), Unfinished>,
    visit: &'a mut dyn FnMut(Line<'_>) -> Result<(), E>,
}

/// Calls `visit` with each line that is not blank, until it fails. `index` is the file's index, for the places.
pub(super) async fn for_each_line<E>(
    file: &LogFile,
    index: u32,
    visit: &mut dyn FnMut(Line<'_>) -> Result<(), E>,
) -> Result<(), E> {
    let mut unwrapper = Unwrapper { unfinished: BTreeMap::new(), visit };
    for (place, text) in file.lines(index) {
        unwrapper.read(Line { place, text, package: "", clock: "", loss: None }, 0)?;
        after_item(place.number as usize).await;
    }
    while let Some(((depth, _), line)) = unwrapper.unfinished.pop_first() {
        unwrapper.finish(&line, depth)?;
    }
    Ok(())
}

impl<E> Unwrapper<'_, E> {
    fn read(&mut self, line: Line<'_>, depth: usize) -> Result<(), E> {
        let text = line.text.trim();
        if text.is_empty() {
            return Ok(());
        }
        if depth > DEPTH_MAX {
            return (self.visit)(line.lost(Loss::Missing));
        }
        if let Some(piece) = cri_piece(line.text) {
            return self.join(line, piece, depth);
        }
        if !Printed::is_marked(text) {
            match json_piece(text) {
                Ok(Some(piece)) => return self.join(line, piece, depth),
                Ok(None) => {}
                Err(loss) => return (self.visit)(line.lost(loss)),
            }
            if quoted_record(text).is_some() {
                return self.read_quoted(line, depth);
            }
            if let Some(loss) = journal_notice(text) {
                return (self.visit)(line.lost(loss));
            }
        }
        (self.visit)(Line { text, ..line })
    }

    fn join(&mut self, outer: Line<'_>, mut piece: Piece, depth: usize) -> Result<(), E> {
        let key = (depth, std::mem::take(&mut piece.stream));
        let is_continued = piece.is_continued;
        let mut line = if let Some(mut line) = self.unfinished.remove(&key) {
            if piece.text.starts_with(char::REPLACEMENT_CHARACTER) {
                line.loss = Some(Loss::Character);
            }
            line.joined.text += &piece.text;
            line
        } else {
            if piece.clock.is_empty() {
                outer.clock.clone_into(&mut piece.clock);
            }
            Unfinished { place: outer.place, joined: piece, loss: outer.loss }
        };
        if is_continued {
            self.unfinished.insert(key, line);
            return Ok(());
        }
        line.joined.text = restore_invalid(line.joined.text);
        self.finish(&line, depth)
    }

    fn finish(&mut self, line: &Unfinished, depth: usize) -> Result<(), E> {
        let Piece { text, package, clock, .. } = &line.joined;
        text.lines().try_for_each(|text| {
            self.read(Line { place: line.place, text, package, clock, loss: line.loss }, depth + 1)
        })
    }

    /// Reads the records that a logging library has put into quoted strings, as in `msg="{\"raft\":1}"`.
    fn read_quoted(&mut self, line: Line<'_>, depth: usize) -> Result<(), E> {
        let mut rest = line.text;
        while let Some(start) = quoted_record(rest) {
            let mut strings = serde_json::Deserializer::from_str(&rest[start..]).into_iter::<String>();
            let Some(Ok(text)) = strings.next() else { return (self.visit)(line.lost(Loss::Missing)) };
            let clock = if line.clock.is_empty() { &rest[..start] } else { line.clock };
            self.read(Line { text: &text, clock, ..line }, depth + 1)?;
            rest = &rest[start + strings.byte_offset()..];
        }
        Ok(())
    }
}

/// Returns the start of the first quoted string that contains a record.
fn quoted_record(line: &str) -> Option<usize> {
    let is_key = |(start, name): &(usize, &str)| line[start + name.len()..].trim_start_matches('\\').starts_with("\":");
    let (marker, _) = line.match_indices("\\\"raft\\").find(is_key)?;
    let mut quotes = line[..marker].rmatch_indices('"').map(|(quote, _)| quote);
    Some(quotes.find(|quote| !line[..*quote].ends_with('\\')).unwrap_or(marker))
}

/// Recognises the lines that `journalctl` prints in the place of lost ones.
fn journal_notice(line: &str) -> Option<Loss> {
    if line.ends_with(" blob data]") {
        return Some(Loss::Omitted);
    }
    (line.contains("Suppressed ") && line.contains(" messages from ")).then_some(Loss::Missing)
}

/// Reads `TIME STREAM TAGS TEXT`, the format of the files in `/var/log/pods`.
fn cri_piece(line: &str) -> Option<Piece> {
    let mut words = line.splitn(4, ' ');
    let clock = words.next()?;
    let stream = words.next().filter(|stream| ["stdout", "stderr"].contains(stream))?;
    let tag = words.next()?.split(':').next().filter(|tag| ["P", "F"].contains(tag))?;
    let text = words.next().unwrap_or_default().to_owned();
    Some(Piece { text, stream: stream.into(), clock: clock.into(), is_continued: tag == "P", ..Piece::default() })
}

/// The fields of a line of `go test -json`, Docker, `journalctl -o json` or a log collector.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Wrapper {
    #[serde(rename = "Output")]
    output: Value,
    #[serde(rename = "Package")]
    package: Value,
    log: Value,
    stream: Value,
    message: Value,
    #[serde(rename = "MESSAGE", deserialize_with = "crate::raft::present")]
    journal_message: Option<Value>,
    /// In microseconds since 1970.
    #[serde(rename = "__REALTIME_TIMESTAMP")]
    journal_time: Value,
    #[serde(rename = "_STREAM_ID", alias = "CONTAINER_ID")]
    journal_stream: Value,
    #[serde(rename = "PRIORITY")]
    priority: Value,
    #[serde(rename = "_LINE_BREAK")]
    line_break: Value,
    #[serde(rename = "CONTAINER_PARTIAL_MESSAGE")]
    is_partial: Value,
}

/// Reads a JSON wrapper, which may follow a prefix such as a CI server's timestamp.
fn json_piece(line: &str) -> Result<Option<Piece>, Loss> {
    let Some((start, key)) = first_key(line) else { return Ok(None) };
    let wrapper: Wrapper = match serde_json::from_str(&line[start..]) {
        Ok(wrapper) => wrapper,
        Err(error) => {
            let is_of_journal = key.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_');
            let is_wrapper = is_of_journal || ["Time", "Action", "log"].contains(&key);
            return if error.is_eof() && is_wrapper { Err(Loss::Missing) } else { Ok(None) };
        }
    };
    Ok(match wrapper {
        Wrapper { journal_message: Some(_), .. } => Some(journal_piece(wrapper).ok_or(Loss::Omitted)?),
        Wrapper { output: Value::String(text), package, .. } => {
            let package = package.as_str().unwrap_or_default().to_owned();
            let is_continued = !text.ends_with('\n');
            Some(Piece { text, stream: package.clone(), package, is_continued, ..Piece::default() })
        }
        Wrapper { log: Value::String(text), stream: Value::String(stream), .. } => {
            Some(Piece { is_continued: !text.ends_with('\n'), text, stream, ..Piece::default() })
        }
        Wrapper { log: Value::String(text), .. } | Wrapper { message: Value::String(text), .. }
            if start == 0 && quoted_record(line).is_none() =>
        {
            Some(Piece { text, ..Piece::default() })
        }
        _ => None,
    })
}

/// Returns `None` if `journalctl` has omitted the message.
fn journal_piece(entry: Wrapper) -> Option<Piece> {
    // A message that is not printable, such as one with colours, is an array of bytes.
    let mut bytes = match entry.journal_message? {
        Value::String(text) => text.into_bytes(),
        other => serde_json::from_value(other).ok()?,
    };
    let is_split_by_journal = entry.line_break == "line-max";
    // journald removes the spaces at the end of a piece, but the piece's fixed size tells their number.
    if is_split_by_journal && (JOURNAL_PIECE_BYTES - JOURNAL_SPACES_MAX..JOURNAL_PIECE_BYTES).contains(&bytes.len()) {
        bytes.resize(JOURNAL_PIECE_BYTES, b' ');
    }
    Some(Piece {
        text: escape_invalid(bytes),
        stream: format!("{} {}", entry.journal_stream, entry.priority),
        // `timestamps::find` reads the field `ts`, which is in seconds.
        clock: entry.journal_time.as_str().map(|time| format!("\"ts\":{time}e-6")).unwrap_or_default(),
        is_continued: is_split_by_journal || entry.is_partial == "true",
        ..Piece::default()
    })
}
