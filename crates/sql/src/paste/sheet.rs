//! Collects the lines of SQL in the order in which they run, and makes the checks that need the whole text.

use super::output::table_name;
use super::prompts::Prompt;
use super::prose::{Hint, hint_after};
use super::shape::{begins_with, find_statement, is_statement, words};
use super::{Answer, Piece, Place};
use crate::errors::{Engine, Result};
use crate::names::{Label, Name};
use crate::typed::folded;
use std::collections::BTreeSet;

/// The words that suggest that a text is a blog or forum post about concurrent sessions. The Chinese words
/// mean transaction, session and window.
const POST_WORDS: [&str; 9] = ["session", "terminal", "connection", "client", "thread", "txn", "事务", "会话", "窗口"];

/// How often the database in the prompts of `psql` may change for no visible reason.
const DATABASE_CHANGES_MAX: usize = 1;

/// The SQL that has been found in a pasted text so far.
#[derive(Default)]
pub(super) struct Sheet {
    /// The lines of each statement. A statement that spans several rows of a table runs at its first row.
    groups: Vec<Vec<Piece>>,
    /// Whether the prompts name several sessions.
    has_named_prompts: bool,
    /// Whether the text has one of the [`POST_WORDS`], and so probably contains prose.
    pub(super) is_post: bool,
    /// The databases that recent `psql` prompts have shown, such as `shop` in `shop=#`. Each change of database adds an
    /// entry. A session's name, a comment or the command `\c` could explain a change, so each of these clears the list.
    databases: Vec<String>,
    /// The names of the tables that the text has created so far.
    tables: BTreeSet<String>,
    /// The statements that are quoted within prose, each with its place.
    quotations: Vec<(Place, String)>,
}

impl Sheet {
    pub(super) fn new(lines: &[&str]) -> Self {
        let prompts = lines.iter().filter_map(|line| Prompt::read(line));
        let mut sessions = prompts.filter_map(|prompt| prompt.name).map(|name| name.mark);
        let first_session = sessions.next();
        let has_named_prompts = sessions.any(|session| Some(session) != first_session);
        let has_post_word = |line: &&str| POST_WORDS.iter().any(|word| line.to_lowercase().contains(word));
        Self { has_named_prompts, is_post: lines.iter().any(has_post_word), ..Self::default() }
    }

    /// Starts the group of lines for a new statement, and returns its index.
    pub(super) fn add_group(&mut self) -> usize {
        self.groups.push(Vec::new());
        self.groups.len() - 1
    }

    pub(super) fn push(&mut self, group: usize, piece: Piece) {
        if begins_with(&piece.text, "create table") {
            self.tables.extend(table_name(&piece.text).map(str::to_owned));
        }
        // Prose about sessions (`hint`), a comment or a session's name could explain why the next prompt is different.
        if piece.hint.is_some() || piece.text.contains("--") || Label::read(&piece.text).is_some() {
            self.databases.clear();
        }
        let starts_statement = self.groups[group].is_empty();
        self.groups[group].push(Piece { starts_statement, ..piece });
    }

    pub(super) fn push_answer(&mut self, answer: Answer, place: Place) {
        self.groups.push(vec![Piece { place, starts_statement: true, answer: Some(answer), ..Piece::default() }]);
    }

    /// Removes the last `lines` lines of a group, because their statement was cancelled before it was sent.
    pub(super) fn cancel(&mut self, group: usize, lines: usize) {
        let pieces = &mut self.groups[group];
        pieces.truncate(pieces.len().saturating_sub(lines));
    }

    /// Handles the output of `SHOW CREATE TABLE`. `statement` is the `CREATE TABLE` that the server has printed. The
    /// `SHOW` itself is removed from the sheet.
    ///
    /// Returns whether `statement` should run, which is the case if the text has not created the table yet.
    pub(super) fn accept_shown_table(&mut self, statement: &str) -> bool {
        let is_show =
            |piece: &Piece| begins_with(&piece.text, "show create table") && is_single_statement(piece.text.trim_end());
        if let Some(group) = self.groups.last_mut().filter(|group| group.len() == 1 && is_show(&group[0])) {
            group.clear();
        }
        table_name(statement).is_none_or(|name| !self.tables.contains(name))
    }

    /// Returns the session that a prompt names.
    ///
    /// Fails if the database in the prompts of `psql` changes twice for no visible reason, as in `alice=>`, `bob=>`,
    /// `alice=>`. These prompts probably belong to several sessions, whose names were not recognised.
    pub(super) fn session_of(&mut self, prompt: &Prompt<'_>, place: Place) -> Result<Option<Name>> {
        let is_psql = prompt.engine == Some(Engine::Postgres);
        // What looks like a session's name may be a database (`t1=#`), a host (`root@s1>`) or a version (`mysql8>`).
        // Such a name counts only if the text's prompts name several sessions.
        let is_ambiguous = |name: &Name| is_psql || prompt.title.contains('@') || name.style.noun == "mysql";
        let name = prompt.name.filter(|name| self.has_named_prompts || !is_ambiguous(name));
        if name.is_some() || !is_psql {
            return Ok(name);
        }
        if prompt.input.trim_start().starts_with("\\c") {
            self.databases.clear();
        } else if self.databases.last().is_none_or(|last| last != prompt.title) {
            self.databases.push(prompt.title.to_owned());
        }
        let change_count = self.databases.len().saturating_sub(1);
        if change_count > DATABASE_CHANGES_MAX {
            Err(place.error("sql.unnamed_prompt", prompt.title))
        } else {
            Ok(None)
        }
    }

    /// Refuses an instruction such as ``In session 2, run `COMMIT`.``, and remembers any other statement in prose.
    pub(super) fn note_prose(&mut self, text: &str, place: Place) -> Result<()> {
        // A line is an instruction if it names a session (`Hint::Title`). A line that ends with a colon is not an
        // instruction, because it only introduces the code below it.
        let is_instruction = matches!(hint_after(None, text), Some(Hint::Title(_))) && !text.ends_with(':');
        // The texts between pairs of backticks.
        let spans = text.split('`').skip(1).step_by(2);
        for statement in spans.filter(|span| is_instruction && is_statement(span) && is_runnable(span)) {
            // Normally `finish` decides: it accepts a quoted statement that also occurs as code. But a single word such
            // as `COMMIT` may occur in the code of any session, so a single word is refused here.
            if !statement.contains(' ') {
                return Err(place.error("sql.within_prose", statement));
            }
            self.quotations.push((place, statement.trim_end_matches(';').to_owned()));
        }
        // A statement without backticks counts only if it ends with a semicolon.
        let statement = find_statement(text).and_then(|start| text[start..].split_once(';'));
        if let Some((statement, _)) = statement.filter(|(statement, _)| is_runnable(statement)) {
            self.quotations.push((place, statement.to_owned()));
        }
        Ok(())
    }

    /// Returns all lines. Refuses a statement that occurs only within prose, because it may be meant to run.
    pub(super) fn finish(self) -> Result<Vec<Piece>> {
        if !self.quotations.is_empty() {
            let known = self.normalised_statements();
            if let Some((place, statement)) =
                self.quotations.iter().find(|(_, statement)| !known.contains(&normalised(statement)))
            {
                return Err(place.error("sql.within_prose", statement));
            }
        }
        Ok(self.groups.into_iter().flatten().collect())
    }

    /// Returns the [`normalised`] form of each statement that will run.
    fn normalised_statements(&self) -> BTreeSet<String> {
        let mut statements = BTreeSet::new();
        for group in &self.groups {
            let lines: Vec<&str> = group.iter().map(|piece| piece.text.as_str()).collect();
            let text = folded(&lines.join(" "));
            for statement in text.split(';').map(str::trim_end) {
                let start = find_statement(statement).unwrap_or(0);
                statements.insert(normalised(&statement[start..]));
            }
        }
        statements
    }
}

/// Returns whether a line has no semicolon, other than at its very end.
pub(super) fn is_single_statement(line: &str) -> bool {
    !line.trim_end_matches(';').contains(';')
}

/// Returns whether a quoted statement could be meant to run. This excludes queries of the system catalog, and patterns
/// such as `SELECT … FOR UPDATE`.
fn is_runnable(statement: &str) -> bool {
    // These texts occur in `information_schema.…`, `performance_schema.…` and names such as `pg_locks`.
    let is_diagnostic = ["_schema.", " pg_"].iter().any(|catalog| statement.contains(catalog));
    // A character outside ASCII is taken to be `…` or a placeholder, such as the Chinese for "table name". But if the
    // statement has a string literal, the character may be ordinary data.
    let has_placeholder = !statement.is_ascii() && !statement.contains('\'');
    let is_pattern = statement.contains("..") || has_placeholder;
    !is_diagnostic && !is_pattern
}

/// Returns a statement without spaces, backticks and capitals, for comparing it with others.
fn normalised(statement: &str) -> String {
    words(statement).map(|(_, word)| word.to_ascii_lowercase()).filter(|word| word != "`").collect()
}
