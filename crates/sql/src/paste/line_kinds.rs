//! Recognises the lines around statements that a [`Stream`](super::stream::Stream) treats specially: listings, the
//! titles of sessions, step numbers, and the commands of `psql`.
//!
//! A *listing* is output of several lines: a row that is printed with one field per line, or the log of a deadlock.
//! A *mark* is a session's name before a statement, as in `T1: BEGIN`.

use super::shape::{self, after_mark, begins_with, may_begin_statement};
use super::{Place, output};
use crate::errors::Result;
use crate::names::Label;
use crate::typed::INVISIBLE;

/// The part of a listing that a line is in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Listing {
    /// Any part that does not quote a statement.
    Fields,
    /// The line of a deadlock's log that identifies a thread. The thread's statement is quoted below it.
    Thread,
    /// The quoted statement.
    Statement,
}

impl Listing {
    /// Returns the part that the next line, `text`, is in. Returns `None` if that line is no longer in the listing.
    pub(super) fn after_line(self, text: &str) -> Option<Self> {
        // A deadlock's log quotes each thread's statement. A quoted statement must not be run again, so it does not end
        // the listing. A line that ends with `;` is taken for real input, unless it directly follows the thread's line.
        let is_quoted_in_log = self == Self::Thread || (self == Self::Statement && !text.ends_with(';'));
        let without_mark = after_mark(text).unwrap_or(text);
        let is_new_statement = may_begin_statement(without_mark) && !is_quoted_in_log;
        // An empty field of a row, such as `c1:`, looks like the title of a session.
        let is_empty_field = text.len() <= "c1:".len() && text.ends_with(':');
        let is_new_session = is_title(text) && !is_empty_field;
        // A row count such as `2 rows in set` follows the last row.
        if is_new_statement || is_new_session || text.starts_with("-- ") || output::is_count(text) {
            return None;
        }
        if text.contains(" thread id ") || text.contains(") TRANSACTION:") {
            return Some(Self::Thread);
        }
        // The quotation starts below the thread's line, and lasts until the next section of the log begins.
        let is_in_quotation = matches!(self, Self::Thread | Self::Statement) && !output::begins_listing(text);
        Some(if is_in_quotation { Self::Statement } else { Self::Fields })
    }
}

/// Returns whether a line is only a session's name. A lower-case `t1` is taken for a table's alias instead.
pub(super) fn is_title(text: &str) -> bool {
    let is_alias = text.len() == 2 && text.starts_with(char::is_lowercase);
    matches!(Label::read(text), Some(Label::Bare(_))) && !text.contains(['(', ')']) && !is_alias
}

/// Splits a line such as `3. COMMIT` into the step's number and the statement. The number may also be written `(3)` or
/// `Step 3:`.
pub(super) fn after_step(text: &str) -> Option<(u32, &str)> {
    let start = ["Step ", "step ", "步骤", "(", "["].iter().find_map(|word| text.strip_prefix(word)).unwrap_or(text);
    let rest = start.trim_start_matches(|character: char| character.is_ascii_digit());
    let number = start[..start.len() - rest.len()].parse().ok()?;
    let code = rest.strip_prefix(['.', ')', ']', ':', '、', ' ', '\t'])?.trim_start();
    let without_mark = after_mark(code).unwrap_or(code);
    may_begin_statement(without_mark).then_some((number, code))
}

/// Removes the prefix `start` from a line as it was pasted.
///
/// `start` comes from a normalised copy of the line, which has ASCII punctuation, no indentation and no invisible
/// characters. Its bytes may therefore differ from those in `line`, so this function counts visible characters.
pub(super) fn without_start<'a>(line: &'a str, start: &str) -> &'a str {
    let mut visible = line
        .char_indices()
        .filter(|(_, character)| !INVISIBLE.contains(character))
        .skip_while(|(_, character)| character.is_whitespace());
    visible.nth(start.chars().count()).map_or("", |(offset, _)| &line[offset..])
}

/// Refuses the commands of `psql` that run statements, or change how they run.
pub(super) fn check_command(text: &str, place: Place) -> Result<()> {
    // `begins_with` treats a backslash as a word of its own, so the command `\i` is written `\ i` here.
    let has_effect = ["\\ i", "\\ ir", "\\ include", "\\ copy", "\\ set autocommit"]
        .iter()
        .any(|command| begins_with(text, command));
    if has_effect || shape::find_statement(text).is_some() {
        Err(place.error("sql.client_command", text))
    } else {
        Ok(())
    }
}
