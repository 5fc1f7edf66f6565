//! Splits a text into statements, and finds the session that each is marked with.

use crate::errors::{Engine, Result, limit};
use consistory_session::SessionError;
use sqlparser::dialect::GenericDialect;
use sqlparser::tokenizer::{Location, Token, TokenWithSpan, Tokenizer, Whitespace};

const KIB_MAX: usize = 64;
const STATEMENTS_MAX: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    /// `T1`, `T2`, ….
    Session(u8),
    Either,
}

impl Mark {
    fn parse(word: &str) -> Option<Self> {
        if word.eq_ignore_ascii_case("either") {
            return Some(Self::Either);
        }
        word.strip_prefix(['T', 't'])?.parse().ok().map(Self::Session)
    }
}

/// A statement as it was written.
pub(crate) struct Source {
    /// Its tokens, without the semicolon. The first is not white space.
    pub(crate) tokens: Vec<TokenWithSpan>,
    pub(crate) mark: Option<Mark>,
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

pub(crate) fn at(error: SessionError, Location { line, column }: Location) -> SessionError {
    error.at(line.try_into().unwrap_or(u32::MAX), column.try_into().unwrap_or(u32::MAX))
}

pub(crate) fn is_blank(token: &TokenWithSpan) -> bool {
    matches!(token.token, Token::Whitespace(_))
}

pub(crate) fn split(typed: &str, engine: Engine) -> Result<Vec<Source>> {
    if typed.len() > KIB_MAX * 1024 {
        return Err(limit("sql.too_large", KIB_MAX));
    }
    let text = standard(typed);
    let tokens = Tokenizer::new(&GenericDialect, &text).tokenize_with_location().map_err(|error| {
        let Location { line, column } = error.location;
        let line = (1..).zip(text.lines()).find(|(number, _)| *number == line).map_or("", |(_, line)| line);
        let rest: String =
            (1..).zip(line.chars()).filter(|(number, _)| *number >= column).map(|(_, next)| next).collect();
        at(engine.syntax_error(&rest), error.location)
    })?;
    let mut splitter = Splitter::default();
    for line in tokens.chunk_by(|one, other| one.span.start.line == other.span.start.line) {
        splitter.read_line(line);
    }
    if let Some(source) = splitter.sources.get(STATEMENTS_MAX) {
        return Err(source.locate(limit("sql.too_many_statements", STATEMENTS_MAX)));
    }
    Ok(splitter.sources)
}

/// Undoes what editors, input methods and phones do to SQL, and empties the lines of Markdown's code fences.
fn standard(typed: &str) -> String {
    /// The distance from ASCII to the full-width forms in Unicode.
    const FULL_WIDTH: u32 = 0xFEE0;
    let ascii = |character| match character {
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        '−' => '-',
        '\r' | '\u{2028}' | '\u{2029}' => '\n',
        '！'..='～' => char::from_u32(u32::from(character) - FULL_WIDTH).unwrap_or(character),
        _ => character,
    };
    // A dash before a session's name was typed as `--`. Elsewhere that would turn a subtraction into a comment.
    let comment = |line: &str| match line.split_once(['–', '—']) {
        _ if line.trim_start().starts_with("```") => String::new(),
        Some((code, rest)) if Mark::parse(first_word(rest)).is_some() => format!("{code}--{rest}"),
        _ => line.to_owned(),
    };
    let text: String = typed.replace("\r\n", "\n").replace(['\u{FEFF}', '\u{200B}'], "").chars().map(ascii).collect();
    text.lines().map(|line| comment(line) + "\n").collect()
}

fn first_word(comment: &str) -> &str {
    comment.trim_start().split(|next: char| !next.is_ascii_alphanumeric()).next().unwrap_or_default()
}

#[derive(Default)]
struct Splitter {
    sources: Vec<Source>,
    /// Whether the last statement continues.
    is_open: bool,
    /// The last mark that had a line to itself. It applies to the unmarked statements below it.
    heading: Option<Mark>,
}

impl Splitter {
    fn read_line(&mut self, line: &[TokenWithSpan]) {
        let (leading, code) = leading_mark(line).map_or((None, line), |(mark, code)| (Some(mark), code));
        let comment = line.iter().find_map(|token| match &token.token {
            Token::Whitespace(Whitespace::SingleLineComment { comment, .. }) => Some(comment.trim()),
            _ => None,
        });
        self.is_open &= leading.is_none();
        if code.iter().all(is_blank) {
            if let Some(heading) = leading.or_else(|| Mark::parse(comment?.trim_end_matches(':'))) {
                self.heading = Some(heading);
                self.is_open = false;
            }
            return;
        }
        let trailing = comment.map(first_word).and_then(Mark::parse);
        for token in code {
            self.push(token, leading.or(trailing));
        }
        self.is_open &= trailing.is_none();
    }

    fn push(&mut self, token: &TokenWithSpan, mark: Option<Mark>) {
        let is_end = token.token == Token::SemiColon;
        if !self.is_open && !is_end && !is_blank(token) {
            self.sources.push(Source { tokens: Vec::new(), mark: self.heading });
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

/// Splits a line after a `T1:` at its start.
fn leading_mark(line: &[TokenWithSpan]) -> Option<(Mark, &[TokenWithSpan])> {
    let mut tokens = line.iter().enumerate().filter(|(_, token)| !is_blank(token));
    let (_, name) = tokens.next()?;
    let (colon, _) = tokens.next().filter(|(_, next)| next.token == Token::Colon)?;
    Some((Mark::parse(&name.to_string())?, &line[colon + 1..]))
}
