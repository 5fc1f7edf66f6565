//! Decides whether a line is a statement, or output or prose. The answer depends on the kind of text around the line.

use crate::names::{Label, Name};
use crate::paste::output;
use crate::paste::shape::{self, begins_with, has_sql, is_sentence, may_begin_statement};
use crate::typed::folded;

/// The kind of text around a line. It decides which lines may be dropped as output or prose.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::paste) enum Context {
    /// A plain script. A line is kept even if it only resembles SQL, for example if it has a misspelled verb or a `--`.
    Script,
    /// The lines after a prompt, after output, or at the top of a code fence. Most lines that do not look like SQL are
    /// output here, so they are dropped.
    Transcript,
    /// A table's column that belongs to the named session. The column is read like a transcript.
    Column(Name),
    /// The lines outside the code fences. A line is prose unless it is clearly a statement.
    Prose,
}

impl Context {
    /// Returns whether a line is the first line of a statement.
    pub(super) fn begins_statement(self, text: &str) -> bool {
        // In a column, even a sentence such as `Commit the transaction.` is meant to run, so the parser must see it.
        let controls_transaction = ["begin", "start", "commit", "rollback"].iter().any(|verb| begins_with(text, verb));
        match self {
            Self::Prose => shape::begins_among_prose(text),
            Self::Column(_) if controls_transaction => true,
            _ => may_begin_statement(text) && !is_sentence(text),
        }
    }

    /// Given a line that begins no statement, returns whether the line is clearly output or prose.
    pub(super) fn may_drop(self, text: &str) -> bool {
        let is_code_like = match self {
            Self::Script => {
                let names_several_sessions = Label::read(text) == Some(Label::Columns);
                may_begin_statement(text) || shape::is_misspelled(text) || text.contains("--") || names_several_sessions
            }
            Self::Transcript | Self::Column(_) => may_begin_statement(text),
            Self::Prose => return true,
        };
        let is_prose_like = !is_code_like || is_sentence(text);
        is_prose_like && !has_sql(text)
    }

    /// Given a line that begins no statement, returns whether the line may hide a statement or a part of one. Such a
    /// line gets its own error, because a syntax error would mislead.
    pub(super) fn must_refuse(self, text: &str) -> bool {
        let may_be_code = || !self.may_drop(text);
        match self {
            // A statement begins somewhere within the line.
            Self::Script | Self::Transcript => may_be_code() && shape::find_statement(text).is_some(),
            // A table's cell may also describe a statement in words.
            Self::Column(_) => may_be_code() || shape::is_paraphrase(text),
            // Prose is dropped, unless the line is a clause that has been separated from its statement.
            Self::Prose => shape::is_clause(text),
        }
    }

    /// Returns whether the rest of a line after a semicolon is prose or output, as in `DELETE FROM t; (blocked)`.
    /// An SQL comment does not count, because comments are read later for the names of sessions.
    pub(super) fn is_remark(self, rest: &str) -> bool {
        // Another semicolon means that a statement follows. A backslash starts a client's command, such as `\G`.
        if rest.contains([';', '；', '\\']) {
            return false;
        }
        let text = folded(rest);
        let text = text.trim();
        // A typographic dash stands for `--`.
        let is_comment = ["--", "#", "/*", "–", "—"].iter().any(|start| text.starts_with(start));
        if text.is_empty() || is_comment || may_begin_statement(text) || shape::find_statement(text).is_some() {
            return false;
        }
        // An aside looks like `(blocked)`, `<- waits` or `=> 5`, or begins with a word such as `succeeds`.
        let is_aside = text.starts_with(['(', '<', '/', '-', '=']) || shape::is_outcome(text) || self.may_drop(text);
        is_aside || output::is_message(text)
    }
}
