//! Splits a text into statements, and assigns each to its session.

use crate::errors::{Engine, Result, at, limit};
use crate::lines::{self, Line, is_blank};
use crate::names::Mark;
use crate::typed::standard;
use consistory_session::SessionError;
use sqlparser::dialect::GenericDialect;
use sqlparser::tokenizer::{Location, Token, TokenWithSpan, Tokenizer};

const KIB_MAX: usize = 64;
const STATEMENTS_MAX: usize = 200;

/// A statement as it was written.
pub(crate) struct Source {
    /// Its tokens, without the semicolon. The first is not white space.
    pub(crate) tokens: Vec<TokenWithSpan>,
    pub(crate) mark: Option<Mark>,
    /// The session that a comment beside or above it names, without being its mark.
    pub(crate) remark: Option<Mark>,
}

impl Source {
    /// Returns it on one line, without comments.
    pub(crate) fn text(&self) -> String {
        let pieces = self.tokens.split(is_blank).filter(|piece| !piece.is_empty());
        let pieces: Vec<String> = pieces.map(|piece| piece.iter().map(ToString::to_string).collect()).collect();
        pieces.join(" ")
    }

    pub(crate) fn line(&self) -> u64 {
        self.tokens[0].span.start.line
    }

    /// Places an error at its start, unless that has a place.
    pub(crate) fn locate(&self, error: SessionError) -> SessionError {
        if error.line.is_some() { error } else { at(error, self.tokens[0].span.start) }
    }
}

pub(crate) fn split(typed: &str, engine: Engine) -> Result<Vec<Source>> {
    if typed.len() > KIB_MAX * 1024 {
        return Err(limit("sql.too_large", KIB_MAX));
    }
    let text = standard(typed, engine)?;
    let tokens = Tokenizer::new(&GenericDialect, &text).tokenize_with_location().map_err(|error| {
        let Location { line, column } = error.location;
        let line = (1..).zip(text.lines()).find(|(number, _)| *number == line).map_or("", |(_, line)| line);
        let rest: String =
            (1..).zip(line.chars()).filter(|(number, _)| *number >= column).map(|(_, next)| next).collect();
        at(engine.syntax_error(&rest), error.location)
    })?;
    let mut splitter = Splitter::default();
    for line in lines::read(&tokens)? {
        splitter.read_line(&line);
    }
    if let Some(source) = splitter.sources.get(STATEMENTS_MAX) {
        return Err(source.locate(limit("sql.too_many_statements", STATEMENTS_MAX)));
    }
    Ok(splitter.sources)
}

#[derive(Default)]
struct Splitter {
    sources: Vec<Source>,
    /// Whether the last statement continues.
    is_open: bool,
    /// The last mark that had a line to itself. It applies to the unmarked statements below it.
    heading: Option<Mark>,
    /// The number of headings before the first statement.
    early_headings: usize,
    /// A name that is no mark, and waits for the next statement.
    remark: Option<Mark>,
}

impl Splitter {
    fn read_line(&mut self, line: &Line<'_>) {
        self.is_open &= line.leading.is_none();
        self.remark = line.remark.or(self.remark);
        if line.code.is_empty() {
            self.heading = line.leading.or(self.heading);
            self.early_headings += usize::from(self.sources.is_empty() && line.leading.is_some());
            return;
        }
        // Several headings in a row at the top introduce the sessions.
        if self.sources.is_empty() && self.early_headings > 1 && self.heading != Some(Mark::Session(1)) {
            self.heading = None;
        }
        let mut trailing = line.trailing;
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
        let is_commented_line = line.leading.is_some() && line.mention.is_some();
        self.is_open &= trailing.is_none() && !is_commented_line;
    }

    fn push(&mut self, token: &TokenWithSpan, mark: Option<Mark>) {
        let is_end = token.token == Token::SemiColon;
        if !self.is_open && !is_end && !is_blank(token) {
            self.sources.push(Source { tokens: Vec::new(), mark: self.heading, remark: None });
            self.is_open = true;
        }
        if self.is_open
            && let Some(source) = self.sources.last_mut()
        {
            source.mark = mark.or(source.mark);
            source.tokens.extend((!is_end).then(|| token.clone()));
            self.is_open = !is_end;
        }
    }
}
