//! The notations of textbooks: one line per process, `P1: W(x)1 R(x)2`, and schedules, `r1[x] w2[x] c1 c2`.

mod processes;
mod schedule;

use super::cursor::Cursor;
use super::form::Form;
use super::record::{Origin, Record};
use crate::{Format, Message, ParseError};
use consistory_checks::Value;

/// The maximum size of a text in bytes, and its number of steps. Each read of a schedule lists the writes before it.
const BYTES_MAX: usize = 64 << 10;
const STEPS_MAX: usize = 1_000;

/// A history in one of these notations.
#[derive(Default)]
pub(crate) struct Textbook {
    pub(crate) records: Vec<Record>,
    /// The initial value that its reads imply.
    pub(crate) initial: Option<Value>,
    /// How it was interpreted.
    pub(crate) note: Option<Message>,
}

/// One operation, such as `W(x)1`, `r2[x=5]` or `c1`.
struct Step<'t> {
    start: Cursor<'t>,
    text: &'t str,
    /// `r`, `w`, `c` or `a`.
    letter: char,
    /// The digits after the letter.
    number: &'t str,
    item: &'t str,
    value: &'t str,
}

/// Reads a text. Returns `None` if it does not begin in one of these notations.
pub(crate) fn read(text: &str) -> Option<Result<Textbook, ParseError>> {
    let standard: String = text.chars().take(BYTES_MAX).map(standard).collect();
    let mut lines = standard.lines().filter(|line| !is_blank(line));
    let (label, rest) = split_label(lines.next()?);
    let first = Step::parse(Cursor::new(rest.trim_start_matches(is_separator))).filter(|step| !step.item.is_empty())?;
    // Some books number the operations of a process too: `P1: W1(x)a`.
    let is_process = first.number.is_empty()
        || !label.is_empty() && !first.text.ends_with([')', ']'])
        || lines.any(|line| !split_label(line).0.is_empty());
    Some(if text.len() > BYTES_MAX {
        Err(too_long())
    } else {
        steps(&standard).and_then(|steps| if is_process { processes::read(&steps) } else { schedule::read(&steps) })
    })
}

/// Replaces full-width characters and subscripts.
fn standard(character: char) -> char {
    let offset = match character {
        '！'..='～' => 0xFEE0,
        '₀'..='₉' => 0x2050,
        _ => 0,
    };
    char::from_u32(u32::from(character) - offset).unwrap_or(character)
}

fn is_blank(line: &str) -> bool {
    line.trim().is_empty() || line.trim_start().starts_with('#')
}

fn is_separator(character: char) -> bool {
    character.is_whitespace() || ",;.…、|->→".contains(character)
}

/// Splits off the name of a process or a schedule: `P1:` or `H =`.
fn split_label(line: &str) -> (&str, &str) {
    let is_name =
        |label: &str| label.chars().all(|one| one.is_alphanumeric() || one.is_whitespace() || "_.'".contains(one));
    line.split_once([':', '='])
        .filter(|(label, _)| is_name(label))
        .map_or(("", line), |(label, rest)| (label.trim(), rest))
}

fn too_long() -> ParseError {
    ParseError::whole_file(Message::new("textbook.too-long").with("steps", STEPS_MAX).with("size", BYTES_MAX >> 10))
}

/// Returns each step, with the part of its line before it.
fn steps(text: &str) -> Result<Vec<(&str, Step<'_>)>, ParseError> {
    let (mut steps, mut next) = (Vec::new(), Cursor::new(text));
    for line in text.split_inclusive('\n') {
        let start = next;
        next.advance(line.len());
        let mut rest = split_label(line).1.trim_start_matches(is_separator);
        while !is_blank(rest) {
            let mut cursor = start;
            let before = cursor.advance(line.len() - rest.len());
            let step = Step::parse(cursor).ok_or_else(|| malformed(cursor))?;
            if steps.len() == STEPS_MAX {
                return Err(too_long());
            }
            rest = rest[step.text.len()..].trim_start_matches(is_separator);
            steps.push((before, step));
        }
    }
    Ok(steps)
}

fn malformed(start: Cursor<'_>) -> ParseError {
    let found = start.rest().split_whitespace().next().unwrap_or_default();
    ParseError::at(start.position(), Message::new("textbook.step").with("found", found))
}

/// Splits a text after its first characters of some kind.
fn take(text: &str, is_taken: impl Fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.len() - text.trim_start_matches(is_taken).len())
}

impl<'t> Step<'t> {
    fn parse(start: Cursor<'t>) -> Option<Self> {
        let line = start.rest().lines().next()?;
        let (letter, number, mut rest) = Self::operator(line)?;
        let (mut item, mut value) = ("", "");
        if matches!(letter, 'r' | 'w') {
            (item, rest) = rest.strip_prefix(['(', '['])?.split_once([')', ']'])?;
            if let Some(pair) = item.split_once([',', '=']) {
                (item, value) = pair;
            } else {
                let signed = ["=", ":", "->", "→"].iter().find_map(|sign| rest.trim_start().strip_prefix(sign));
                let after = signed.map_or(rest, str::trim_start);
                // The steps of a schedule need no spaces between them.
                if number.is_empty() || Self::operator(after).is_none_or(|(_, number, _)| number.is_empty()) {
                    let (word, end) =
                        take(after.strip_prefix('-').unwrap_or(after), |one| one.is_alphanumeric() || one == '⊥');
                    (value, rest) = if word.is_empty() { ("", rest) } else { after.split_at(after.len() - end.len()) };
                }
            }
            (!item.trim().is_empty()).then_some(())?;
        }
        Some(Self {
            start,
            text: &line[..line.len() - rest.len()],
            letter,
            number,
            item: item.trim(),
            value: value.trim(),
        })
    }

    /// Splits off the letter and the number of a step.
    fn operator(text: &str) -> Option<(char, &str, &str)> {
        let (name, rest) = take(text, |one| one.is_ascii_alphabetic());
        let is_named = |known: &&str| known.eq_ignore_ascii_case(name) || known[..1].eq_ignore_ascii_case(name);
        let letter = ["read", "write", "commit", "abort"].into_iter().find(is_named)?.chars().next()?;
        let (number, rest) = take(rest.strip_prefix('_').unwrap_or(rest), |one| one.is_ascii_digit());
        Some((letter, number, rest))
    }

    /// Returns a record at this step's position, with a process, a type, a function and further fields.
    fn record(&self, words: [&str; 3], more: Vec<(&str, Form<'static>)>) -> Result<Record, ParseError> {
        let fields = ["process", "type", "f"].into_iter().zip(words.map(text)).chain(more);
        let origin = Origin { start: self.start, text: self.text, format: Format::Table, names_processes: true };
        Record::parse(&Form::Map(fields.map(|(name, value)| (text(name), value)).collect()), &origin)
    }
}

fn text(text: &str) -> Form<'static> {
    Form::Text(text.to_owned().into())
}
