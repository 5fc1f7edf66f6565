//! Parses pseudocode, and rejects any in which the markers do not determine which lines were executed.

use super::{Line, LineKind, Listing};

/// The number of spaces per level of indentation.
const INDENT: usize = 2;

/// A line of pseudocode is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{code}`: {remedy}")]
pub struct ListingError {
    /// The code of the line.
    pub code: String,
    /// What to change.
    pub remedy: &'static str,
}

fn error(code: &str, remedy: &'static str) -> ListingError {
    ListingError { code: code.to_owned(), remedy }
}

impl<'a> Listing<'a> {
    /// Parses pseudocode.
    pub fn parse(text: &'a str) -> Result<Self, ListingError> {
        let mut lines: Vec<Line<'a>> = Vec::new();
        for source in text.lines().filter(|source| !source.trim().is_empty()) {
            let mut line = parse_line(source)?;
            check_depth(lines.last(), &line)?;
            if line.marker.is_empty() {
                line.marker = shared_marker(lines.last(), &line)?;
            } else if lines.iter().any(|earlier| earlier.marker == line.marker) {
                return Err(error(line.code, "give each line a different marker"));
            }
            if let Some(previous) = lines.last_mut().filter(|previous| previous.kind == LineKind::Else) {
                previous.marker = line.marker;
            }
            lines.push(line);
        }
        match lines.last() {
            Some(last) if last.kind != LineKind::Statement => Err(error(last.code, "add the body of this block")),
            _ => Ok(Self { lines }),
        }
    }
}

fn parse_line(source: &str) -> Result<Line<'_>, ListingError> {
    let (indented, mut annotation) = source.split_once(" # ").unwrap_or((source, ""));
    let code = indented.trim();
    let spaces = indented.len() - indented.trim_start_matches(' ').len();
    if spaces % INDENT != 0 {
        return Err(error(code, "indent by two spaces per level"));
    }
    let is_condition = code.starts_with("if ") || code.starts_with("else if ");
    let kind = match (spaces, code.ends_with(':')) {
        (0, true) => LineKind::Procedure,
        (0, false) => return Err(error(code, "end the first line of a procedure with a colon")),
        (_, true) if is_condition => LineKind::Condition,
        (_, false) if is_condition => return Err(error(code, "end a condition with a colon, and put its body below")),
        _ if code == "else:" => LineKind::Else,
        (_, true) => LineKind::Block,
        (_, false) => LineKind::Statement,
    };
    let marker = take_word(&mut annotation, '@').unwrap_or_default();
    let mutants = std::iter::from_fn(|| take_word(&mut annotation, '!')).collect();
    let template = annotation.trim();
    if kind == LineKind::Else && !marker.is_empty() {
        return Err(error(code, "put the marker on the first line of the body"));
    }
    if marker.is_empty() && !template.is_empty() {
        return Err(error(code, "start the annotation with the marker that reports its values"));
    }
    Ok(Line { code, depth: spaces / INDENT, kind, marker, template, mutants })
}

/// Removes the first word of `text` if it starts with `prefix`, and returns it without the prefix.
fn take_word<'a>(text: &mut &'a str, prefix: char) -> Option<&'a str> {
    let rest = text.trim_start().strip_prefix(prefix)?;
    let (word, rest) = rest.split_once(' ').unwrap_or((rest, ""));
    *text = rest;
    Some(word)
}

fn check_depth(previous: Option<&Line<'_>>, line: &Line<'_>) -> Result<(), ListingError> {
    let is_valid = match previous {
        None => line.depth == 0,
        Some(previous) if previous.kind == LineKind::Statement => line.depth <= previous.depth,
        Some(previous) => line.depth == previous.depth + 1,
    };
    if is_valid { Ok(()) } else { Err(error(line.code, "indent by one more level after a colon, and only there")) }
}

/// Returns the marker for a line that has none: that of the previous line, if the two always execute together.
fn shared_marker<'a>(previous: Option<&Line<'a>>, line: &Line<'a>) -> Result<&'a str, ListingError> {
    let always_precedes = |previous: &&Line<'a>| match previous.kind {
        LineKind::Procedure => true,
        LineKind::Statement => previous.depth == line.depth,
        LineKind::Condition | LineKind::Else | LineKind::Block => false,
    };
    match (line.kind, previous.filter(always_precedes)) {
        (LineKind::Else, _) => Ok(""),
        (LineKind::Statement | LineKind::Block | LineKind::Condition, Some(previous)) => Ok(previous.marker),
        _ => Err(error(line.code, "add a marker: this line does not always follow the previous one")),
    }
}
