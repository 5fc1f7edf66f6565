//! Separates the statements from prompts, output and prose, in the lines of a text or of one column.
//!
//! A *tag* is the line with which `psql` confirms a statement, such as `COMMIT`. A *listing* is output of several
//! lines, such as a deadlock's log. A *mark* is a session's name before a statement, and a *title* is a session's name
//! on a line of its own.
//!
//! The results are collected in a [`Sheet`], where the lines of one statement form a *group*. An *answer* records that
//! a statement has produced output, or that it waits.

mod context;

pub(super) use context::Context;

use super::line_kinds::{Listing, after_step, check_command, is_title, without_start};
use super::markdown::with_comment;
use super::prompts::{Prompt, after_continuation};
use super::prose::{Hint, ends_transaction, hint_after};
use super::shape::{self, Progress, after_mark, begins_with, has_sql, is_sentence, may_begin_statement};
use super::sheet::is_single_statement;
use super::{Answer, Piece, Place, Sheet, output};
use crate::errors::{Engine, Result};
use crate::names::{Label, Name};
use crate::typed::{Scanner, folded, head};

/// A line may have several statements. Tags are recognised for at most this many of them.
const TAGS_MAX: usize = 8;

/// A statement that has no semicolon yet.
struct OpenStatement {
    /// Tracks the statement's words, to tell whether the statement could end here.
    progress: Progress,
    /// Whether a session's name precedes it.
    is_marked: bool,
    /// The number of its lines so far, or `None` if it shares its first line with an earlier statement.
    lines: Option<usize>,
}

/// Reads consecutive lines, and adds the statements among them to a [`Sheet`].
pub(super) struct Stream {
    pub(super) context: Context,
    scanner: Scanner,
    open: Option<OpenStatement>,
    /// The index of the sheet's group to which lines are being added.
    group: usize,
    /// The session of that group.
    group_name: Option<Name>,
    /// The last line that began outside quotes and comments, with its place. The error for an unclosed quote cites it.
    last_unquoted_line: (Place, String),
    /// The text of the last prompt without its closing signs, such as `shop` for `shop=#`.
    prompt_text: Option<String>,
    /// The session that the last prompt named. An empty line or a mark clears it.
    prompt_session: Option<Name>,
    /// The verb, such as `commit`, of each recent statement whose tag has not appeared yet.
    unanswered: Vec<String>,
    listing: Option<Listing>,
    /// What the prose since the last statement says about the session of the next one.
    hint: Option<Hint>,
    /// A sentence such as `Now commit session 1.` with its place, if there was one since the last statement.
    instruction: Option<(Place, String)>,
    /// The step number before the next statement.
    step: Option<u32>,
}

impl Stream {
    pub(super) fn new(engine: Engine, context: Context) -> Self {
        Self {
            context,
            scanner: Scanner::new(engine),
            open: None,
            group: 0,
            group_name: None,
            last_unquoted_line: Default::default(),
            prompt_text: None,
            prompt_session: None,
            unanswered: Vec::new(),
            listing: None,
            hint: None,
            instruction: None,
            step: None,
        }
    }

    /// Returns whether the next line is within a statement or a comment, whatever it looks like.
    pub(super) fn expects_more(&self) -> bool {
        self.scanner.is_in_quote_or_comment() || self.open.as_ref().is_some_and(|open| open.progress.is_unfinished())
    }

    pub(super) fn has_prompt(&self) -> bool {
        self.prompt_text.is_some()
    }

    /// Ends the open statement, because output or the end of its block follows.
    pub(super) fn close(&mut self) -> Result<()> {
        if self.scanner.is_in_quote_or_comment() {
            let (place, line) = &self.last_unquoted_line;
            return Err(place.error("sql.unclosed", line));
        }
        self.open = None;
        self.listing = None;
        if self.context == Context::Script {
            self.context = Context::Transcript;
        }
        Ok(())
    }

    /// Ends a block at a code fence, and continues in the context `next`.
    pub(super) fn leave_block(&mut self, next: Context) -> Result<()> {
        self.close()?;
        self.context = next;
        self.prompt_text = None;
        self.prompt_session = None;
        Ok(())
    }

    pub(super) fn read(&mut self, line: &str, place: Place, sheet: &mut Sheet) -> Result<()> {
        let is_open = self.open.is_some() || self.scanner.is_in_quote_or_comment();
        if is_open
            && let Some(prompt_text) = &self.prompt_text
            && let Some(input) = after_continuation(line, prompt_text)
        {
            self.append(input, place.after(line, input), sheet);
            return Ok(());
        }
        if self.scanner.is_in_quote_or_comment() {
            self.append(line, place, sheet);
            return Ok(());
        }
        if let Some(prompt) = Prompt::read(line).filter(|prompt| self.is_real_prompt(prompt)) {
            return self.read_prompted(&prompt, place.after(line, prompt.input), sheet);
        }
        let text = folded(line);
        let text = text.trim();
        if text.is_empty() {
            self.listing = None;
            self.prompt_session = None;
            return if self.context == Context::Prose { self.close() } else { Ok(()) };
        }
        self.advance_listing(text);
        if self.listing.is_some() {
            return Ok(());
        }
        let is_comment = ["--", "#", "/*"].iter().any(|start| text.starts_with(start)) && !output::begins_listing(text);
        // In prose, `#` and `--` are more likely a Markdown heading or a dash.
        if is_comment && (self.context != Context::Prose || text.starts_with("/*")) {
            self.read_comment(line, text, place, sheet);
            return Ok(());
        }
        if self.is_continuation(text) {
            self.append(line, place, sheet);
            return Ok(());
        }
        self.open = None;
        self.read_new_line(line, text, place, sheet)
    }

    /// Returns whether what looks like a prompt really is one. After all, `c1>` may begin a comparison, and `=>` may
    /// point to a result.
    fn is_real_prompt(&self, prompt: &Prompt<'_>) -> bool {
        let is_of_known_client = prompt.engine.is_some();
        if (is_of_known_client && self.has_prompt()) || may_begin_statement(prompt.input) {
            return true;
        }
        // Weaker evidence counts only between statements.
        !self.expects_more() && (is_of_known_client || prompt.name.is_some() || has_sql(prompt.input))
    }

    /// Reads a line that begins with a comment. `text` is the line, trimmed and with ASCII punctuation.
    fn read_comment(&mut self, line: &str, text: &str, place: Place, sheet: &mut Sheet) {
        let names_session = Label::read(text).and_then(Label::certain).is_some();
        if names_session && !text.starts_with("/*") {
            self.note_title();
        }
        // The comment may change the session without naming one, as in `-- in another session`.
        if let Some(Hint::Switch(switch)) = hint_after(None, text) {
            self.hint = Some(Hint::Switch(switch));
        }
        // The comment may be the mark of a statement, as in `/* T1 */ BEGIN`.
        let has_statement = after_mark(text).is_some_and(may_begin_statement) && !self.expects_more();
        if has_statement {
            self.begin_statement(None, place, sheet);
        } else if self.open.is_none() {
            self.begin_group(None, sheet);
        }
        self.append(line, place, sheet);
    }

    /// Passes a line to the current listing. The listing becomes `None` if the line is not part of it.
    fn advance_listing(&mut self, text: &str) {
        self.listing = self.listing.and_then(|previous| previous.after_line(text));
    }

    /// Returns whether a line belongs to the open statement.
    fn is_continuation(&self, text: &str) -> bool {
        let Some(OpenStatement { progress, is_marked, .. }) = &self.open else { return false };
        // A mark begins a new statement. In the middle of a statement, only a mark with a colon counts, because `t1 >`
        // may be part of a comparison.
        let accepts_mark = !progress.is_unfinished() || head(text).contains(':');
        if accepts_mark && after_mark(text).is_some() {
            return false;
        }
        if progress.is_unfinished() {
            return true;
        }
        if output::is_message(text) || is_title(text) || after_step(text).is_some() {
            return false;
        }
        if progress.is_ended_by(text) {
            // The line looks like a new statement. If the open statement has a mark, it is unclear whether that mark
            // covers the new statement too. To avoid a guess, the line is then treated as a continuation, so that the
            // parser reports an error.
            let is_session_unclear = *is_marked;
            return is_session_unclear;
        }
        progress.is_continued_by(text) || !self.context.may_drop(text)
    }

    /// Reads a line that has no prompt, and continues no statement. `text` is the line, trimmed and with ASCII
    /// punctuation.
    fn read_new_line(&mut self, line: &str, text: &str, place: Place, sheet: &mut Sheet) -> Result<()> {
        if let Some(index) = self.unanswered.iter().position(|verb| output::is_tag(text, verb)) {
            self.unanswered.drain(..=index);
            self.note_answer(text, place, sheet);
            return self.close();
        }
        let code = after_mark(text).unwrap_or(text);
        // `INSERT 0 1` is a tag even if no `INSERT` is waiting for one. The exception is a plain script, where these
        // words are the scenario language's shorthand for inserting the key 0.
        let is_insert_tag = self.context != Context::Script && output::is_tag(text, "insert");
        if output::is_message(code) || output::begins_listing(text) || is_insert_tag {
            self.close()?;
            self.listing = output::begins_listing(text).then_some(Listing::Fields);
            if self.listing.is_none() {
                self.note_answer(text, place, sheet);
            }
            // Process the listing's first line too, because that line may announce a quoted statement.
            self.advance_listing(text);
            return Ok(());
        }
        if text.starts_with('\\') {
            return check_command(text, place);
        }
        let is_column = matches!(self.context, Context::Column(_));
        if is_title(text) && self.context != Context::Prose && !is_column {
            self.note_title();
            self.begin_group(None, sheet);
            sheet.push(self.group, Piece { text: text.to_owned(), place, ..Piece::default() });
            return Ok(());
        }
        // In a column, a step number may be written as a time, such as `t3`.
        let numbered = if is_column { text.strip_prefix(['t', 'T']).unwrap_or(text) } else { text };
        let step = after_step(numbered);
        let statement = step.map_or(text, |(_, rest)| rest);
        let code = after_mark(statement).unwrap_or(statement);
        let has_mark = code != statement;
        if !self.context.begins_statement(code) {
            if self.context.must_refuse(code) {
                return Err(place.error("sql.unread_line", text));
            }
            let may_be_typo = self.context == Context::Script && looks_mistyped(code, has_mark, sheet.is_post);
            if self.context.may_drop(code) && !may_be_typo {
                return self.read_prose(text, place, sheet);
            }
        }
        let mut input = line;
        if let Some((number, rest)) = step {
            self.step = Some(number);
            input = without_start(line, &text[..text.len() - rest.len()]);
        }
        // A statement that follows no prompt shows that this block is a plain script.
        if self.context == Context::Transcript && !self.has_prompt() {
            self.context = Context::Script;
        }
        // A client prints only one prompt for several pasted lines, so a line without a prompt keeps the last prompt's
        // session. That does not apply if the line has a mark, or a comment that may hold one.
        let may_have_own_mark = has_mark || code.contains("--") || code.contains("/*") || code.contains('#');
        if may_have_own_mark {
            self.prompt_session = None;
        }
        self.check_instruction(code)?;
        self.begin_statement(self.prompt_session, place, sheet);
        self.append(&with_comment(input), place.after(line, input), sheet);
        Ok(())
    }

    /// Reads a line that is dropped as prose, and remembers what it says about the sessions.
    fn read_prose(&mut self, text: &str, place: Place, sheet: &mut Sheet) -> Result<()> {
        // A remark such as `(blocked)` says that the last statement is still waiting.
        let without_bracket = text.trim_start_matches(['(', '[']);
        if shape::is_outcome(without_bracket) && shape::mentions_wait(text) {
            let still_waiting = Answer { name: None, interruption: None, has_ended: false, has_waited: true };
            self.push_answer(still_waiting, place, sheet);
        }
        if ends_transaction(text) {
            self.instruction = Some((place, text.to_owned()));
        }
        self.hint = hint_after(self.hint, text);
        if self.hint.is_some() {
            self.prompt_session = None;
        }
        sheet.note_prose(text, place)
    }

    /// Refuses prose such as `Now commit session 1.` if the next statement does not end a transaction.
    fn check_instruction(&mut self, statement: &str) -> Result<()> {
        let is_end = ["commit", "rollback", "end", "abort"].iter().any(|verb| begins_with(statement, verb));
        match self.instruction.take() {
            Some((place, text)) if !is_end => Err(place.error("sql.step_in_words", &text)),
            _ => Ok(()),
        }
    }

    fn read_prompted(&mut self, prompt: &Prompt<'_>, place: Place, sheet: &mut Sheet) -> Result<()> {
        self.close()?;
        self.prompt_text = Some(prompt.title.to_owned());
        let name = sheet.session_of(prompt, place)?;
        self.prompt_session = name;
        let text = folded(prompt.input);
        let text = text.trim();
        // A bare `T1>` acts as a title.
        if text.is_empty() && prompt.engine.is_none() {
            self.hint = name.map(Hint::Title).or(self.hint);
        }
        let is_command =
            is_single_statement(text) && ["use", "exit", "quit"].iter().any(|command| begins_with(text, command));
        if text.is_empty() || is_command || text.starts_with('\\') || text.starts_with("^C") {
            // The input is not SQL. It is dropped, unless it is a command that would affect the results.
            return check_command(text, place);
        }
        self.check_instruction(text)?;
        self.begin_statement(name, place, sheet);
        self.append(prompt.input, place, sheet);
        Ok(())
    }

    /// Records the output of a statement.
    pub(super) fn note_answer(&self, text: &str, place: Place, sheet: &mut Sheet) {
        let interruption = output::interruption(text);
        let answer = Answer { name: None, interruption, has_ended: true, has_waited: output::has_waited(text) };
        self.push_answer(answer, place, sheet);
    }

    /// Adds an answer with its session, unless the prose above it leaves the session unclear.
    fn push_answer(&self, answer: Answer, place: Place, sheet: &mut Sheet) {
        let name = match (self.context, self.hint) {
            (Context::Column(name), _) | (_, Some(Hint::Title(name) | Hint::Subject(name))) => Some(name),
            (_, Some(Hint::Switch(_) | Hint::Unclear)) => return,
            (_, None) => self.prompt_session,
        };
        sheet.push_answer(Answer { name, ..answer }, place);
    }

    /// Handles a line that names the next session: earlier prose, prompts and statements no longer apply.
    pub(super) fn note_title(&mut self) {
        self.hint = None;
        self.prompt_session = None;
        self.unanswered.clear();
    }

    /// Starts the group of lines for a statement of the session `name`. If the session is unknown, an empty piece with
    /// the hint from the preceding prose is added first.
    fn begin_statement(&mut self, name: Option<Name>, place: Place, sheet: &mut Sheet) {
        self.unanswered.clear();
        let is_session_known = name.is_some() || matches!(self.context, Context::Column(_));
        if let Some(hint) = self.hint.take()
            && !is_session_known
        {
            let group = sheet.add_group();
            sheet.push(group, Piece { place, hint: Some(hint), ..Piece::default() });
        }
        self.begin_group(name, sheet);
    }

    /// Starts a group of lines. In a table's column, its session is that of the column, and otherwise `name`.
    fn begin_group(&mut self, name: Option<Name>, sheet: &mut Sheet) {
        self.open = None;
        self.group = sheet.add_group();
        self.group_name = if let Context::Column(column_name) = self.context { Some(column_name) } else { name };
    }

    /// Adds a line of SQL to the group. Prose or output after the last semicolon, as in `COMMIT; (blocked)`, becomes a
    /// comment.
    fn append(&mut self, line: &str, place: Place, sheet: &mut Sheet) {
        if !self.scanner.is_in_quote_or_comment() {
            self.last_unquoted_line = (place, line.trim().to_owned());
        }
        let mut text = String::new();
        let mut server_message = None;
        let mut rest = line;
        loop {
            let (scanned, after) = self.scanner.scan(rest);
            text.push_str(&scanned.text);
            let code = scanned.code.trim();
            if !code.is_empty() {
                let unmarked_code = if self.open.is_none() { after_mark(code).unwrap_or(code) } else { code };
                let is_marked = after_mark(scanned.text.trim_start()).is_some();
                let is_first_on_line = rest.len() == line.len();
                let open = self.open.get_or_insert_with(|| OpenStatement {
                    progress: Progress::default(),
                    is_marked,
                    lines: is_first_on_line.then_some(0),
                });
                open.progress.add(unmarked_code);
            }
            // At a prompt, `\c` or Ctrl-C discards the statement that is being typed.
            let is_cancelled = self.has_prompt() && (code.ends_with("\\c") || code.ends_with("^C"));
            if is_cancelled && let Some(OpenStatement { lines: Some(lines), .. }) = self.open {
                sheet.cancel(self.group, lines);
                self.open = None;
                return;
            }
            if code.ends_with(';')
                && let Some(open) = self.open.take()
            {
                self.unanswered.push(open.progress.first);
                self.unanswered.truncate(TAGS_MAX);
            }
            rest = after;
            if rest.is_empty() {
                break;
            }
            if self.context.is_remark(rest) {
                text.push_str(" -- ");
                text.push_str(&folded(rest));
                if output::is_message(rest.trim()) {
                    server_message = Some(rest.trim());
                }
                break;
            }
        }
        if let Some(OpenStatement { lines: Some(lines), .. }) = &mut self.open {
            *lines += 1;
        }
        sheet
            .push(self.group, Piece { text, place, name: self.group_name, step: self.step.take(), ..Piece::default() });
        if let Some(message) = server_message {
            self.note_answer(message, place, sheet);
        }
    }
}

/// Returns whether a script's line that begins no statement may be a mistyped statement. Such a line is passed on, so
/// that the parser reports an error.
fn looks_mistyped(code: &str, has_mark: bool, is_post: bool) -> bool {
    let is_code_like = code.is_ascii() && code.starts_with(char::is_alphanumeric) && !shape::is_capitalised(code);
    let is_marked_with_number = has_mark && code.contains(char::is_numeric);
    // A blog post has too much prose that looks like code.
    let is_suspicious = (is_code_like && !is_post) || is_marked_with_number;
    is_suspicious && !is_sentence(code)
}
