//! Custom text in a scenario: the `en "…" zh "…"` after `title` and `say`.
//!
//! The text is untrusted. Code that displays it must escape it for its output format.

use super::token::{Token, Tokens};
use crate::error::Problem;
use consistory_kernel::Time;
use consistory_protocols::script::{is_control, quoted};
use consistory_scene::{Arg, Text};
use core::fmt;

/// The maximum length of a title, in characters.
pub(super) const TITLE_MAX: usize = 100;
/// The maximum length of a line of narration, in characters.
pub(super) const SAID_MAX: usize = 400;

/// The translation key that renders custom text.
const KEY: &str = "own.text";

/// A text written by the scenario's author, in one language or both.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Own {
    en: Option<String>,
    zh: Option<String>,
}

/// One line of narration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Said {
    /// The translation key of a gallery scenario's line.
    Key(String),
    /// Custom text.
    Own(Own),
}

/// A run's captions with their times.
pub type Narration = Vec<(Time, Said)>;

impl Own {
    /// Parses the rest of a line, allowing at most `max_chars` characters per language.
    pub(super) fn read(tokens: &mut Tokens<'_>, most: usize) -> Result<Self, Problem> {
        let mut own = Self::default();
        loop {
            let language = tokens.need("expected.own")?;
            let place = match language.text {
                "en" => &mut own.en,
                "zh" => &mut own.zh,
                _ => return Err(language.unexpected("expected.own")),
            };
            if place.is_some() {
                return Err(language.unexpected("expected.own_once"));
            }
            *place = Some(unquoted(tokens.need("expected.quoted")?, most)?);
            if tokens.is_empty() {
                return Ok(own);
            }
        }
    }

    /// Returns whether `text` is custom text.
    pub fn is(text: &Text) -> bool {
        text.key == KEY
    }

    /// Returns a text that renders in the user's language, falling back to the other one.
    pub fn text(&self) -> Text {
        let either = |one: &Option<String>, other: &Option<String>| {
            Arg::Plain(one.as_ref().or(other.as_ref()).cloned().unwrap_or_default())
        };
        Text::key(KEY).with("en", either(&self.en, &self.zh)).with("zh", either(&self.zh, &self.en))
    }
}

/// Formats the text as it is written after `title` or `say`.
impl fmt::Display for Own {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [("en", &self.en), ("zh", &self.zh)];
        let parts = parts.into_iter().filter_map(|(language, text)| Some((language, text.as_ref()?)));
        for (place, (language, text)) in parts.enumerate() {
            formatter.write_str(if place == 0 { "" } else { " " })?;
            formatter.write_str(language)?;
            write!(formatter, " {}", quoted(text))?;
        }
        Ok(())
    }
}

impl fmt::Display for Said {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Key(key) => formatter.write_str(key),
            Self::Own(own) => own.fmt(formatter),
        }
    }
}

/// Returns the unescaped contents of a quoted token.
fn unquoted(token: Token<'_>, most: usize) -> Result<String, Problem> {
    let inner = token.text.strip_prefix('"').ok_or_else(|| token.unexpected("expected.quoted"))?;
    let mut text = String::new();
    let mut letters = (token.column + 1..).zip(inner.chars());
    while let Some((column, letter)) = letters.next() {
        let at = Token { column, ..token };
        let letter = match letter {
            '"' if text.trim().is_empty() => return Err(token.problem(Text::key("problem.own.empty"))),
            '"' if text.chars().count() > most => {
                let most = Arg::Number(i64::try_from(most).unwrap_or(i64::MAX));
                return Err(token.problem(Text::key("problem.own.long").with("most", most)));
            }
            '"' => return Ok(text),
            '\\' => match letters.next() {
                Some((_, letter @ ('"' | '\\'))) => letter,
                Some(_) | None => return Err(at.problem(Text::key("problem.own.backslash"))),
            },
            letter if is_control(letter) => return Err(at.problem(Text::key("problem.own.control"))),
            letter => letter,
        };
        text.push(letter);
    }
    Err(token.problem(Text::key("problem.own.open")))
}
