//! Finds the SQL in text as people paste it: transcripts of clients, sessions side by side, and posts in Markdown.
//!
//! Only what is clearly output or prose is dropped. Any other line is passed to the parser, or refused.
//!
//! The text passes three stages. [`rewrite`] turns unusual layouts into known ones. A [`Stream`] then separates the
//! statements from prompts, output and prose; each column of a table has its own stream. The [`Sheet`] collects the
//! resulting [`Piece`]s in the order in which they run.

mod aligned;
mod html;
mod labels;
mod line_kinds;
mod markdown;
mod output;
mod prompts;
mod prose;
mod rewrite;
mod shape;
mod sheet;
mod signs;
mod stream;
mod tables;

use crate::errors::{Engine, Result, about, at};
use crate::names::Name;
use crate::typed::folded;
use consistory_protocols::transactions::isolation::language::Interruption;
use consistory_session::SessionError;
use markdown::{fence, prose_line};
use prompts::Prompt;
use sheet::Sheet;
use sqlparser::tokenizer::Location;
use stream::{Context, Stream};

pub(crate) use prose::{Hint, Switch, hint_after};
pub(crate) use shape::{is_statement, mentions_wait};
pub(crate) use signs::{engine_of, has_mysql_prompt_or_upsert};

/// Where a part of the pasted text begins.
#[derive(Clone, Copy, Default)]
pub(crate) struct Place {
    /// The first line has the number 1.
    line: usize,
    /// The number of characters that precede this place on its line.
    column: usize,
}

impl Place {
    fn of(line: usize) -> Self {
        Self { line, column: 0 }
    }

    /// Returns the place of `rest`, a suffix of the `text` that begins here.
    fn after(self, text: &str, rest: &str) -> Self {
        Self { column: self.column + text.chars().count() - rest.chars().count(), ..self }
    }

    /// Converts a column that is relative to this place into a location in the pasted text. Column 1 is this place.
    pub(crate) fn locate(self, column: u64) -> Location {
        Location::new(self.line as u64, self.column as u64 + column)
    }

    fn error(self, key: &'static str, text: &str) -> SessionError {
        at(about(key, text), self.locate(1))
    }
}

/// A line of SQL for the tokenizer, or an empty line that stands in for dropped prose or output.
#[derive(Default)]
pub(crate) struct Piece {
    pub(crate) text: String,
    pub(crate) place: Place,
    /// Whether this line certainly does not continue the statement of the previous line.
    pub(crate) starts_statement: bool,
    /// The session of its column or its prompt.
    pub(crate) name: Option<Name>,
    /// What the dropped prose says about the next statement.
    pub(crate) hint: Option<Hint>,
    /// The dropped output of a client.
    pub(crate) answer: Option<Answer>,
    /// The step number before its statement, as in `3. COMMIT`.
    pub(crate) step: Option<u32>,
}

/// The output with which a statement has ended, or a remark that it waits.
#[derive(Clone, Copy)]
pub(crate) struct Answer {
    /// The session of its column, its prompt, or the prose above it.
    pub(crate) name: Option<Name>,
    /// The timeout or cancellation that has ended the statement's wait, if any.
    pub(crate) interruption: Option<Interruption>,
    /// Whether the statement has ended. This is false for a mere remark that it waits.
    pub(crate) has_ended: bool,
    /// Whether the statement has waited for a lock.
    pub(crate) has_waited: bool,
}

impl Answer {
    /// The answer of a statement that has waited and then ended. It names no session.
    const AFTER_WAIT: Self = Self { name: None, interruption: None, has_ended: true, has_waited: true };
}

/// Removes a byte order mark, and converts all line endings to line feeds.
fn normalize_line_endings(pasted: &str) -> String {
    pasted.trim_start_matches('\u{FEFF}').replace("\r\n", "\n").replace(['\r', '\u{2028}', '\u{2029}'], "\n")
}

/// Returns the statements and their comments, in the order in which they run.
pub(crate) fn read(pasted: &str, engine: Engine) -> Result<Vec<Piece>> {
    let numbered = rewrite::lines(&normalize_line_endings(pasted));
    // Maps the number of a rewritten line (from 1) back to its number in the pasted text.
    let original_number = |line: usize| {
        let rewritten = line.checked_sub(1).and_then(|index| numbered.get(index));
        rewritten.map_or(line, |rewritten| rewritten.number)
    };
    let lines: Vec<&str> = numbered.iter().map(|line| line.text.as_str()).collect();
    let mut pieces = read_lines(&lines, engine).map_err(|mut error| {
        error.line = error.line.and_then(|line| original_number(line as usize).try_into().ok());
        error
    })?;
    for piece in &mut pieces {
        piece.place.line = original_number(piece.place.line);
    }
    Ok(pieces)
}

fn read_lines(lines: &[&str], engine: Engine) -> Result<Vec<Piece>> {
    // A post has at least two code fences. A single fence only means that the copied text began or ended within a
    // block.
    let is_post = lines.iter().filter_map(|line| fence(line)).count() > 1;
    // A fence with a language opens a block. If an odd number of fences precede the first such fence, the text began
    // within a block.
    let first_opening = lines.iter().filter_map(|line| fence(line)).position(|language| !language.is_empty());
    let starts_in_block = first_opening.is_some_and(|fences_before| fences_before % 2 == 1);
    let context = if is_post && !starts_in_block { Context::Prose } else { Context::Script };
    let mut reader = Reader { engine, is_post, stream: Stream::new(engine, context), sheet: Sheet::new(lines) };
    let mut index = 0;
    while index < lines.len() {
        index += reader.read_part(&lines[index..], index + 1)?;
    }
    reader.sheet.finish()
}

/// Returns whether a line in a code block looks like SQL, and not like a program in another language. The SQL may
/// follow a prompt or be in a table.
fn looks_like_sql(line: &str) -> bool {
    let text = folded(line);
    let code = shape::after_mark(text.trim()).unwrap_or(&text);
    let has_prompt = Prompt::read(line).is_some_and(|prompt| shape::may_begin_statement(prompt.input));
    let is_show_create_table_result = || output::shown_table(line).is_some();
    let is_row = line.split('|').any(tables::has_statement) || is_show_create_table_result();
    tables::has_statement(code) || has_prompt || is_row || aligned::is_title_line(line)
}

struct Reader {
    engine: Engine,
    /// Whether the text has prose around code fences.
    is_post: bool,
    /// The stream for all lines outside the tables.
    stream: Stream,
    sheet: Sheet,
}

impl Reader {
    /// Reads the line, table or block that these lines begin with, and returns how many lines it has. `line_number`
    /// is the number of `lines[0]` in the text.
    fn read_part(&mut self, lines: &[&str], line_number: usize) -> Result<usize> {
        let line = lines[0];
        let is_prose = self.stream.context == Context::Prose;
        if let Some(language) = fence(line) {
            return self.read_fence(language, lines);
        }
        if !self.stream.expects_more()
            && let Some(length) = self.read_table(lines, line_number)?
        {
            return Ok(length);
        }
        if is_prose && !self.stream.expects_more() {
            self.stream.read(&prose_line(line), Place::of(line_number), &mut self.sheet)?;
        } else {
            self.stream.read(line, Place::of(line_number), &mut self.sheet)?;
        }
        Ok(1)
    }

    /// Reads the code fence that `lines` begin with. Returns the number of lines to skip: just the fence, or also its
    /// block if that is a program in another language.
    fn read_fence(&mut self, language: &str, lines: &[&str]) -> Result<usize> {
        let is_opening = self.stream.context == Context::Prose || !language.is_empty();
        // In a post, prose follows a closing fence. The lines after any other fence are read as a client's transcript.
        let closes_block_in_post = self.is_post && !is_opening;
        let next_context = if closes_block_in_post { Context::Prose } else { Context::Transcript };
        self.stream.leave_block(next_context)?;
        // The block extends up to the next fence, or else to the end of the text.
        let length = (1..lines.len()).find(|index| fence(lines[*index]).is_some()).unwrap_or(lines.len());
        // People often label SQL with another language, so the content must be checked too.
        let is_program = !language.is_empty() && !language.to_ascii_lowercase().contains("sql");
        let skips_block = is_program && !lines[1..length].iter().any(|line| looks_like_sql(line));
        Ok(if skips_block { length } else { 1 })
    }

    /// Reads a result or a table of sessions, if `lines` begin with one, and returns the number of its lines.
    fn read_table(&mut self, lines: &[&str], line_number: usize) -> Result<Option<usize>> {
        if let Some(statement) = output::shown_table(lines[0]) {
            return self.read_shown_table(statement, lines, line_number).map(Some);
        }
        if let Some(length) = output::result_length(lines) {
            self.stream.close()?;
            // The result's rows do not matter, so the answer is recorded with an empty text.
            self.stream.note_answer("", Place::of(line_number), &mut self.sheet);
            return Ok(Some(length));
        }
        let mut table = tables::with_bars(lines, line_number, self.stream.has_prompt())?;
        if table.is_none() {
            table = tables::with_tabs(lines, line_number)?;
        }
        if table.is_none() {
            table = aligned::table(lines, line_number)?;
        }
        let Some(table) = table else { return Ok(None) };
        self.stream.close()?;
        if tables::has_sessions(&table.titles) {
            // The table names its own sessions, so earlier prose and prompts no longer apply.
            self.stream.note_title();
        }
        table.read(self.engine, &mut self.sheet)?;
        Ok(Some(table.length))
    }

    /// Reads the result of `SHOW CREATE TABLE`, which ends with the line that closes its parenthesis.
    fn read_shown_table(&mut self, statement: &str, lines: &[&str], line_number: usize) -> Result<usize> {
        self.stream.close()?;
        let is_new_table = self.sheet.accept_shown_table(statement);
        // If the text has already created this table, the result is read only to find its end, and then discarded.
        let mut discarded = Sheet::default();
        let sheet = if is_new_table { &mut self.sheet } else { &mut discarded };
        let mut stream = Stream::new(self.engine, Context::Script);
        let mut length = 0;
        for line in std::iter::once(&statement).chain(&lines[1..]).take_while(|line| fence(line).is_none()) {
            // Remove the result's right border, and the `\n` that some clients print in place of line breaks.
            let code = line.trim_end().trim_end_matches('|').replace("\\n ", " ").replace("\\n)", ")");
            stream.read(&code, Place::of(line_number + length), sheet)?;
            length += 1;
            if !stream.expects_more() {
                break;
            }
        }
        stream.close()?;
        Ok(length)
    }
}
