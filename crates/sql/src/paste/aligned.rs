//! Splits the lines below titles such as `Session 1      Session 2` into cells, by their positions.
//!
//! A *segment* is a stretch of text on one line that is set apart from its neighbours by a tab or several spaces.

use super::Place;
use super::markdown::fence;
use super::output::is_rule;
use super::prompts::Prompt;
use super::shape::{after_mark, begins_transaction, ends_transaction, may_begin_statement};
use super::tables::{Cell, Table, has_sessions, has_statement, session};
use crate::errors::Result;
use crate::names::{Label, Name};
use crate::typed::folded;
use unicode_width::UnicodeWidthChar;

/// How many characters to the left or right of its column's start a text may begin.
const TOLERANCE: usize = 2;
/// The number of spaces that always separates two segments.
const SEPARATING_GAP: usize = 2;
/// The tab widths that are tried, in this order.
const TAB_WIDTHS: [usize; 2] = [8, 4];
/// The greatest number of columns in a table of sessions.
pub(super) const COLUMNS_MAX: usize = 8;

/// A stretch of a line that has a tab or several spaces on both sides.
struct Segment {
    /// The position on the screen at which it starts.
    position: usize,
    /// The byte offset of its start in the line.
    start: usize,
    /// The byte offset of its end in the line.
    end: usize,
}

/// Splits a line into segments. A single space separates two segments only if it follows a semicolon and the
/// second segment starts exactly below a title.
fn segments(line: &str, tab_width: usize, title_positions: &[usize]) -> Vec<Segment> {
    let mut segments: Vec<Segment> = Vec::new();
    let mut position = 0;
    // The width of the whitespace before the current character. The start of the line counts as a separating gap.
    let mut gap = SEPARATING_GAP;
    for (offset, character) in line.char_indices() {
        let width = if character == '\t' { tab_width - position % tab_width } else { character.width().unwrap_or(0) };
        if character.is_whitespace() {
            gap += if character == '\t' { SEPARATING_GAP } else { width };
        } else {
            let is_apart = |segment: &Segment| {
                gap >= SEPARATING_GAP
                    || (gap == 1 && line[..segment.end].ends_with(';') && title_positions.contains(&position))
            };
            match segments.last_mut().filter(|segment| !is_apart(segment)) {
                Some(segment) => segment.end = offset + character.len_utf8(),
                None => segments.push(Segment { position, start: offset, end: offset + character.len_utf8() }),
            }
            gap = 0;
        }
        position += width;
    }
    // Ignore a time axis that is drawn as an arrow down the left side.
    let first_text = segments.first().map(|first| &line[first.start..first.end]);
    if matches!(first_text, Some("|" | "v" | "V" | "↓")) {
        segments.remove(0);
    }
    segments
}

/// Returns the screen positions and the texts of the titles in a line.
fn titles_of(line: &str, tab_width: usize) -> (Vec<usize>, Vec<String>) {
    let all = segments(line, tab_width, &[])
        .into_iter()
        .map(|segment| (segment.position, line[segment.start..segment.end].to_owned()));
    all.filter(|(_, title)| title.contains(char::is_alphanumeric)).unzip()
}

pub(super) fn is_title_line(line: &str) -> bool {
    let (_, titles) = titles_of(line, TAB_WIDTHS[0]);
    (2..=COLUMNS_MAX).contains(&titles.len())
        && has_sessions(&titles)
        && !titles.iter().any(|title| has_statement(title))
}

/// Returns the table that `lines` begin with, if any. `line_number` is the number of the first line.
pub(super) fn table(lines: &[&str], line_number: usize) -> Result<Option<Table>> {
    if !is_title_line(lines[0]) {
        return Ok(None);
    }
    let rows = lines[1..].iter().take_while(|line| !ends_table(line)).count();
    let lines = &lines[..=rows];
    // If the columns are unclear with the first tab width, try the second.
    with_tab_width(lines, line_number, TAB_WIDTHS[0]).or_else(|_| with_tab_width(lines, line_number, TAB_WIDTHS[1]))
}

/// Returns whether a line cannot be a row: it is a code fence, or names a session in another way.
fn ends_table(line: &str) -> bool {
    let text = folded(line);
    // A *mark* is a session's name before a statement, as in `S1: BEGIN`.
    let is_marked_statement = after_mark(&text).is_some_and(may_begin_statement) && Prompt::read(line).is_none();
    // A table may have a column of times, so a leading `t1:` does not count as a mark.
    let has_mark = is_marked_statement && !text.starts_with('t');
    // A bare `T1` may be a time as well. A name counts only with a whole word (`Session 1`) or in a comment (`-- T1`).
    let is_comment = text.starts_with(['-', '#']);
    let has_whole_word = |name: Name| name.style.noun.len() > 1;
    let is_name = matches!(Label::read(&text), Some(Label::Bare(name)) if has_whole_word(name) || is_comment);
    let is_title = is_name && !text.starts_with(char::is_whitespace);
    fence(line).is_some() || has_mark || is_title || is_title_line(line)
}

/// Reads the table with one tab width. Returns `None` if fewer than two columns have statements.
fn with_tab_width(lines: &[&str], line_number: usize, tab_width: usize) -> Result<Option<Table>> {
    let (positions, titles) = titles_of(lines[0], tab_width);
    let segments_by_line: Vec<Vec<Segment>> = lines.iter().map(|line| segments(line, tab_width, &positions)).collect();
    // The rows below the titles, without borders, each with the index of its line.
    let rows = || segments_by_line.iter().enumerate().skip(1).filter(|(index, _)| !is_rule(lines[*index]));

    // First find where each column starts. A title may be centred, so a column starts where its statements do.
    let mut starts: Vec<Option<usize>> = vec![None; titles.len()];
    // The same loop finds the last row that is certainly in the table. Ordinary SQL below the table looks like a
    // statement in the leftmost column. So a statement in that column is certain only if it is indented, or if it is
    // part of a transaction.
    let mut last_row = 0;
    // Whether the session of the leftmost column has an open transaction.
    let mut is_first_in_transaction = false;
    // The columns before that of the first session hold times or step numbers.
    let first_session_column = titles.iter().position(|title| session(title).is_some()).unwrap_or(0);
    for (index, segment) in rows().flat_map(|(index, row)| row.iter().map(move |segment| (index, segment))) {
        let text = &lines[index][segment.start..segment.end];
        if !has_statement(text) && !may_begin_statement(text) {
            continue;
        }
        let nearest_column = (first_session_column..titles.len())
            .min_by_key(|column| positions[*column].abs_diff(segment.position))
            .unwrap_or(0);
        let start = starts[nearest_column].unwrap_or(segment.position);
        let leftmost = start.min(segment.position);
        let is_left_of_title = leftmost + TOLERANCE < positions[nearest_column];
        let is_out_of_line = start.abs_diff(segment.position) > 2 * TOLERANCE;
        // If a column's statements start left of its title and are not aligned with each other, one of them may belong
        // to the previous column.
        if nearest_column > first_session_column && is_left_of_title && is_out_of_line {
            return Err(Place::of(line_number + index).error("sql.unclear_column", text));
        }
        starts[nearest_column] = Some(leftmost);
        // Indentation proves nothing if a column of times comes first, since every statement is then indented.
        let is_indented = segment.position > TOLERANCE && first_session_column == 0;
        let is_part_of_transaction = || is_first_in_transaction || ends_transaction(text);
        if nearest_column > first_session_column || is_indented || is_part_of_transaction() {
            last_row = index;
        }
        if nearest_column == first_session_column {
            is_first_in_transaction = begins_transaction(text) || (is_first_in_transaction && !ends_transaction(text));
        }
    }
    if starts.iter().flatten().count() < 2 {
        return Ok(None);
    }

    // The table ends at the first empty line after `last_row`.
    let length = (last_row..lines.len()).find(|index| lines[*index].trim().is_empty()).unwrap_or(lines.len());

    // A column starts at its title or at its leftmost statement, whichever is further left.
    let column_start = |column: usize| starts[column].map_or(positions[column], |start| start.min(positions[column]));
    let column_of = |segment: &Segment| {
        (0..titles.len()).rfind(|column| column_start(*column) <= segment.position + TOLERANCE).unwrap_or(0)
    };

    // Neighbouring segments in the same column form one cell.
    let mut cells = Vec::new();
    for (index, row) in rows().take_while(|(index, _)| *index < length) {
        for part in row.chunk_by(|one, other| column_of(one) == column_of(other)) {
            let text = lines[index][part[0].start..part[part.len() - 1].end].to_owned();
            let place = Place { line: line_number + index, column: lines[index][..part[0].start].chars().count() };
            cells.push(Cell { column: column_of(&part[0]), place, text });
        }
    }
    Ok(Some(Table { titles, cells, length }))
}
