//! Splits a line into tokens with their positions.

use super::keyword::Keyword;
use super::scanner::{Punctuation, Quotation, scan, straight_end};
use crate::{ErrorMessage, SessionError};
use consistory_scene::{Arg, Text};

/// A token of a scenario text, with its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Token<'a> {
    /// The token's text.
    pub text: &'a str,
    /// Its 1-based line.
    pub line: u32,
    /// Its 1-based column, in characters.
    pub column: u32,
}

/// The remaining tokens of a line.
pub struct Tokens<'a> {
    words: Vec<Token<'a>>,
    next: usize,
    /// The position at which a missing token is reported.
    end: (u32, u32),
}

/// The punctuation of the standard spelling.
struct Standard {
    /// Whether a quoted text may follow an equals sign.
    has_quoted_values: bool,
}

impl Punctuation for Standard {
    const COMMENT_SIGNS: &[char] = &['#'];
    const JOINS_QUOTED_VALUE: bool = true;

    fn is_ignored(_: char) -> bool {
        false
    }

    fn quotation(&mut self, token: &str, rest: &str) -> Option<Quotation> {
        let is_quoted = rest.starts_with('"') && (token.is_empty() || self.has_quoted_values && token.ends_with('='));
        is_quoted.then(|| straight_end(rest).map_or(Quotation::Open, Quotation::Closed))
    }
}

impl<'a> Tokens<'a> {
    /// Splits a line at whitespace and braces, and drops its comment. A quoted string is one token, or the
    /// value in a setting such as `steps="book flight"`.
    pub fn new(text: &'a str, line: u32) -> Self {
        let first = text.split_whitespace().next().and_then(Keyword::find);
        let punctuation = Standard { has_quoted_values: matches!(first, Some(Keyword::Set | Keyword::Versus)) };
        // Offsets only grow, so each character is counted once.
        let mut counted = 0;
        let mut column = 1;
        let mut column_at = |offset: usize| {
            column = text[counted..offset].chars().fold(column, |column, _| column + 1);
            counted = offset;
            column
        };
        let mut words = Vec::new();
        let end = scan(text, punctuation, |bytes, _| {
            words.push(Token { column: column_at(bytes.start), text: &text[bytes], line });
        });
        Self { words, next: 0, end: (line, column_at(end)) }
    }

    /// Returns whether no token remains.
    pub fn is_empty(&self) -> bool {
        self.next >= self.words.len()
    }

    /// Returns the next token without consuming it.
    pub(crate) fn peek(&self) -> Option<Token<'a>> {
        self.words.get(self.next).copied()
    }

    pub(crate) fn take(&mut self) -> Option<Token<'a>> {
        let token = self.peek()?;
        self.next += 1;
        Some(token)
    }

    /// Consumes the next token if its text meets a condition.
    pub(super) fn next_if(&mut self, is_wanted: impl FnOnce(&str) -> bool) -> Option<Token<'a>> {
        self.peek().filter(|token| is_wanted(token.text)).and_then(|_| self.take())
    }

    /// Consumes the next token if it equals `wanted`, and returns whether it did.
    pub(crate) fn take_if(&mut self, wanted: &str) -> bool {
        self.next_if(|text| text == wanted).is_some()
    }

    /// Consumes the next token. If there is none, the error names what was `expected`.
    pub fn require(&mut self, expected: &'static str) -> Result<Token<'a>, SessionError> {
        self.take().ok_or_else(|| {
            let text = ErrorMessage::MissingWord.text().with("expected", Arg::Word(expected));
            let (line, column) = self.end;
            SessionError::new(text).at(line, column)
        })
    }

    /// Consumes the next token and reads it. If that fails, the error names what was `expected`.
    pub(super) fn read<T>(&mut self, expected: &'static str, read: fn(&str) -> Option<T>) -> Result<T, SessionError> {
        let token = self.require(expected)?;
        read(token.text).ok_or_else(|| token.unexpected(expected))
    }

    /// Consumes the next token, which must be `word`.
    pub(crate) fn require_word(&mut self, word: &str, expected: &'static str) -> Result<Token<'a>, SessionError> {
        let token = self.require(expected)?;
        if token.text == word { Ok(token) } else { Err(token.unexpected(expected)) }
    }

    /// Consumes all remaining tokens, of which there must be at least one.
    pub(super) fn require_rest(&mut self, expected: &'static str) -> Result<Vec<Token<'a>>, SessionError> {
        Ok(std::iter::once(self.require(expected)?).chain(self.rest()).collect())
    }

    /// Consumes all remaining tokens.
    pub fn rest(&mut self) -> Vec<Token<'a>> {
        let rest = self.words.split_off(self.next);
        self.next = self.words.len();
        rest
    }

    /// Returns an error if any tokens remain.
    pub(crate) fn finish(&self) -> Result<(), SessionError> {
        let Some(token) = self.peek() else { return Ok(()) };
        Err(token.error(ErrorMessage::SurplusWord.with("found", token.text)))
    }
}

impl Token<'_> {
    /// Returns an error saying that this token is not what was `expected`.
    pub(crate) fn unexpected(self, expected: &'static str) -> SessionError {
        self.error(ErrorMessage::UnexpectedWord.with("found", self.text).with("expected", Arg::Word(expected)))
    }

    /// Returns an error at this token's position.
    pub fn error(self, text: Text) -> SessionError {
        SessionError::new(text).at(self.line, self.column)
    }
}

#[cfg(test)]
mod tests {
    use super::Tokens;

    fn check(line: &str, expect: &[(&str, u32)], end: u32) {
        let mut tokens = Tokens::new(line, 1);
        let found: Vec<_> = tokens.rest().iter().map(|token| (token.text, token.column)).collect();
        assert_eq!((found.as_slice(), tokens.end.1), (expect, end), "{line}");
    }

    #[test]
    fn columns_count_characters_up_to_the_comment() {
        check("{苹果 a#b}# c", &[("{", 1), ("苹果", 2), ("a#b", 5), ("}", 8)], 9);
        check(" a ", &[("a", 2)], 4);
    }

    #[test]
    fn a_quoted_text_is_one_token_or_the_value_of_a_setting() {
        check(r#""a \" {#"b "c d"#, &[(r#""a \" {#""#, 1), ("b", 10), (r#""c d"#, 12)], 16);
        check(r#"set a="b c"d"#, &[("set", 1), (r#"a="b c"d"#, 5)], 13);
        check(r#"say a="b c""#, &[("say", 1), (r#"a="b"#, 5), (r#"c""#, 10)], 12);
    }
}
