//! Collects the tokens of each statement line by line, and assigns each statement to its session.
//!
//! A *mark* is a name such as `T1` that assigns statements to a session, and a *heading* is a mark on a line of its
//! own. A *remark* names a session without assigning anything to it. A *mention* is a sentence about a session, which
//! serves as a mark only where there is no other. [`crate::lines`] tells these apart.
//!
//! A line's *leading* mark stands before its statements, as in `T1: BEGIN`. Its *trailing* mark is in a comment after
//! them, as in `BEGIN; -- T1`.

use crate::errors::{Result, about, at};
use crate::lines::{Line, is_blank};
use crate::marks;
use crate::names::{Label, Mark};
use crate::paste::{Answer, Hint, Switch, is_statement, mentions_wait};
use crate::sequence::Step;
use crate::source::Source;
use consistory_session::SessionError;
use sqlparser::tokenizer::{Token, TokenWithSpan};
use std::collections::BTreeSet;

#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(crate) struct Splitter {
    pub(crate) sources: Vec<Source>,
    /// Whether the last statement has not ended yet, so that further tokens belong to it.
    is_open: bool,
    /// The last heading. It applies to the unmarked statements below it.
    heading: Option<Mark>,
    /// Whether no statement has followed the heading yet.
    is_heading_unused: bool,
    /// Whether the text says to run the statements below the heading in both session 1 and session 2.
    is_for_both: bool,
    /// For each statement that is commented out: its session, and the error to report if that session runs nothing
    /// else.
    commented: Vec<(Mark, SessionError)>,
    /// Whether the script marks its sessions with `T1` and `T2`. Such a script must be read as in earlier releases, so
    /// the guesses for other scripts do not apply.
    has_standard_marks: bool,
    /// Whether the session of some statement was guessed from a mention.
    has_guess: bool,
    /// The number of headings before the first statement.
    early_headings: usize,
    /// The step number of the next statement.
    step: Option<Step>,
    /// Whether a comment above the next statement mentions waiting.
    is_next_said_to_wait: bool,
    /// A remark that will be attached to the next statement.
    remark: Option<Mark>,
    /// Whether `remark` comes from a title such as `Transaction 1`, on a line of its own.
    has_remark_above: bool,
    /// The indices of the statements that follow prose which does not say clearly which session sends them.
    unclear: BTreeSet<usize>,
}

impl Splitter {
    pub(crate) fn read_line(&mut self, line: &Line<'_>) {
        if line.piece.starts_statement {
            self.is_open = false;
        }
        if let Some(answer) = line.piece.answer {
            self.read_answer(answer);
            return;
        }
        self.has_standard_marks = line.is_standard;
        self.has_guess |= line.is_guess;
        let first_on_line = self.sources.len();
        if let Some(number) = line.piece.step {
            self.step = Some(Step { number, is_certain: true });
        }
        match line.piece.name {
            Some(name) => self.read_assigned(line, name.mark),
            None => self.read_unassigned(line),
        }
        if let Some(comment) = line.comment {
            self.read_comment(line, comment, first_on_line);
        }
    }

    /// Completes the marks, and refuses the statements whose session is not clear.
    pub(crate) fn finish(mut self) -> Result<Vec<Source>> {
        self.sources.iter_mut().for_each(Source::take_interruption);
        if !self.has_standard_marks {
            self.check_commented()?;
            marks::mark_first_transaction(&mut self.sources);
            if self.has_guess {
                marks::check_guesses(&self.sources)?;
            }
        }
        marks::count_from_one(&mut self.sources);
        self.check_unclear()?;
        Ok(marks::with_copies(&self.sources))
    }

    /// Applies what a comment says about step numbers and waiting. A comment after code is about the statements on its
    /// line, which begin at the index `first_on_line`. A comment on a line of its own is about the next statement.
    fn read_comment(&mut self, line: &Line<'_>, comment: &str, first_on_line: usize) {
        // `T1` can mean either session 1 or the step at time 1. In a trailing mark, it means the session.
        let step = if line.trailing.is_none() { Step::in_comment(comment) } else { None };
        // A script with the marks `T1` and `T2` runs as written, so `-- blocks` must not reorder it. This restriction
        // does not apply to a line whose session comes from a column or a prompt.
        let runs_as_written = line.is_standard && line.piece.name.is_none();
        let is_about_wait = !runs_as_written && mentions_wait(comment);
        let has_code = !line.code.iter().all(is_blank);
        if has_code && let Some(last) = self.sources.len().checked_sub(1) {
            // The step number belongs to the first statement that begins on this line. If the line only continues an
            // earlier statement, the number belongs to that statement.
            let first = &mut self.sources[first_on_line.min(last)];
            first.step = first.step.or(step);
            self.sources[last].is_said_to_wait |= is_about_wait;
        } else if let Some(mark) = self.heading
            && is_statement(comment.trim())
        {
            // The comment is a statement that has been commented out.
            let line_start = line.piece.place.locate(1);
            let error = at(about("sql.commented", comment.trim()), line_start);
            self.commented.push((mark, error));
        } else {
            // On a line of its own, `-- T1` names session 1. It must not be read as the step at time 1.
            if !comment.trim_start().starts_with(['t', 'T']) {
                self.step = step.or(self.step);
            }
            let is_heading = line.leading.is_some();
            self.is_next_said_to_wait |= is_about_wait && !is_heading;
        }
    }

    /// Reads a line whose session is not given by a column or a prompt.
    fn read_unassigned(&mut self, line: &Line<'_>) {
        // Prose such as "in another session" switches the session. It is ignored directly below a heading, because the
        // heading has already named the session.
        if let Some(switch) = line.switch
            && !self.is_heading_unused
        {
            self.switch(switch);
        }
        if line.piece.hint == Some(Hint::Unclear) {
            self.heading = None;
            self.unclear.insert(self.sources.len());
        }
        if line.leading.is_some() {
            self.is_open = false;
        }
        self.remark = line.remark.or(self.remark);
        if line.code.is_empty() {
            self.read_without_code(line);
            return;
        }
        // Several headings in a row at the top only introduce the sessions, so the last heading is dropped. The
        // exception is a last heading for session 1, which probably begins that session's statements.
        if self.sources.is_empty() && self.early_headings > 1 && self.heading != Some(Mark::Session(1)) {
            self.heading = None;
        }
        let mut trailing = line.trailing;
        // Suppose that `-- Transaction 1` stands above `BEGIN; -- T1`. The script's marks are written like `T1`, so the
        // upper line has been read as a mere remark. But both lines name the same session, so the upper line is really
        // a heading.
        if self.has_remark_above && trailing.is_some() && trailing == self.remark {
            self.heading = trailing;
        }
        self.has_remark_above = false;
        // A mention, as in `-- T2 blocks here`, serves as the trailing mark if nothing else names the session. Under a
        // heading or after a leading mark, the mention is only a remark.
        if line.leading.is_none() && self.heading.is_none() {
            trailing = trailing.or(line.mention);
        } else {
            self.remark = line.mention.or(self.remark);
        }
        for token in line.code {
            self.push(token, line.leading.or(trailing));
        }
        if let Some(source) = self.sources.last_mut() {
            source.remark = self.remark.take().or(source.remark);
        }
        // A comment about a session after the code ends the statement, even without a semicolon.
        let has_mark_and_mention = line.leading.is_some() && line.mention.is_some();
        if trailing.is_some() || has_mark_and_mention {
            self.is_open = false;
        }
    }

    /// Reads a line that has no statement, and so may be a heading.
    fn read_without_code(&mut self, line: &Line<'_>) {
        self.has_remark_above |= line.remark.is_some() && line.comment.is_some_and(is_title_in_words);
        if line.leading.is_some() {
            self.heading = line.leading;
            self.is_heading_unused = true;
            self.is_for_both = false;
            self.is_next_said_to_wait = false;
            if self.sources.is_empty() {
                self.early_headings += 1;
            }
        }
    }

    /// Attaches a client's output to the last statement of the session that printed it. If that session is unknown, the
    /// output belongs to the last statement of all. Only the first output that ends a statement counts.
    fn read_answer(&mut self, answer: Answer) {
        // Output directly below a heading comes from the heading's session.
        let new_heading = if self.is_heading_unused { self.heading } else { None };
        let mark = answer.name.map(|name| name.mark).or(new_heading);
        let Some(source) = self.sources.iter_mut().rfind(|source| mark.is_none() || source.mark == mark) else {
            return;
        };
        source.is_said_to_wait |= answer.has_waited;
        if answer.has_ended && !source.is_answered {
            source.is_answered = true;
            source.until = answer.interruption;
        }
    }

    /// Continues in the session that `switch` refers to. "The other session" is unclear if there are more than two.
    fn switch(&mut self, switch: Switch) {
        let number = |mark| if let Some(Mark::Session(number)) = mark { Some(number) } else { None };
        let current = self.sources.last().and_then(|source| number(source.mark)).unwrap_or(1);
        let highest = self.sources.iter().filter_map(|source| number(source.mark)).max().unwrap_or(1);
        self.heading = match switch {
            // The statements go to session 1, and are later copied for session 2.
            Switch::Both => Some(Mark::Session(1)),
            Switch::TheOther if current == 2 && highest == 2 => Some(Mark::Session(1)),
            Switch::TheOther | Switch::Another if current == 1 && highest <= 2 => Some(Mark::Session(2)),
            Switch::Another => Some(Mark::Session(highest.saturating_add(1))),
            Switch::TheOther => None,
        };
        self.is_for_both = switch == Switch::Both;
        if self.heading.is_none() {
            self.unclear.insert(self.sources.len());
        }
    }

    /// Refuses a session that has commented-out statements, but never reads or writes a row. That happens in a file
    /// meant for one terminal, which shows the other terminal's statements as comments.
    fn check_commented(&self) -> Result<()> {
        let is_idle = |mark: Mark| !self.sources.iter().any(|source| source.mark == Some(mark) && source.is_on_rows());
        match self.commented.iter().find(|(mark, _)| is_idle(*mark)) {
            Some((_, error)) => Err(error.clone()),
            None => Ok(()),
        }
    }

    /// Reads a line whose column or prompt names its session. A name in its comment is only a remark.
    fn read_assigned(&mut self, line: &Line<'_>, mark: Mark) {
        // A line of another session ends the scope of the heading.
        if self.heading != Some(mark) {
            self.heading = None;
        }
        self.remark = None;
        for token in line.code {
            self.push(token, Some(mark));
        }
        if let Some(source) = self.sources.last_mut() {
            source.remark = line.remark.or(line.trailing).or(line.mention).or(source.remark);
        }
    }

    /// Refuses the unmarked statements that follow prose which leaves their session unclear. Statements that could
    /// belong to the setup of the tables are accepted.
    fn check_unclear(&self) -> Result<()> {
        let mut is_unclear = false;
        let mut is_before_marks = true;
        let has_marks = self.sources.iter().any(|source| source.mark.is_some());
        for (index, source) in self.sources.iter().enumerate() {
            // Unclear prose affects all statements up to the next marked one.
            if source.mark.is_some() {
                is_unclear = false;
                is_before_marks = false;
            } else if self.unclear.contains(&index) {
                is_unclear = true;
            }
            let verb = source.verb();
            // A `SELECT` before the first mark only shows the initial rows.
            let shows_rows = has_marks && verb == "select";
            let is_setup = is_before_marks
                && (shows_rows || ["create", "drop", "alter", "insert", "set", "use", "show"].contains(&verb.as_str()));
            if is_unclear && !is_setup {
                return Err(source.locate(about("sql.unclear_session", source.text())));
            }
        }
        Ok(())
    }

    /// Adds a token to the open statement, or begins a statement with it. `mark` is the session that the token's line
    /// names.
    fn push(&mut self, token: &TokenWithSpan, mark: Option<Mark>) {
        let is_end = token.token == Token::SemiColon;
        if !self.is_open && !is_end && !is_blank(token) {
            self.sources.push(Source {
                mark: self.heading,
                is_for_both: self.is_for_both && mark.is_none(),
                step: self.step.take(),
                is_said_to_wait: core::mem::take(&mut self.is_next_said_to_wait),
                ..Source::default()
            });
            self.is_heading_unused = false;
            self.is_open = true;
        }
        if self.is_open
            && let Some(source) = self.sources.last_mut()
        {
            source.mark = mark.or(source.mark);
            if !is_end {
                source.tokens.push(token.clone());
            }
            self.is_open = !is_end;
        }
    }
}

/// Returns whether a comment names a session with a whole word, as in `Transaction 1`, and not as `T1`.
fn is_title_in_words(comment: &str) -> bool {
    let Some(name) = Label::read(comment).and_then(Label::certain) else { return false };
    // The noun is the part before the number: `transaction` or `t`.
    name.style.noun.len() > 1
}
