//! The error for a file that cannot be parsed.

use crate::Sentence;
use std::fmt;

/// A position in a file. Lines and columns start at 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The line.
    pub line: usize,
    /// The column, in characters.
    pub column: usize,
}

impl fmt::Display for Place {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.line, self.column)
    }
}

/// A history file could not be parsed. Holds the position and a message with a suggested fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The position, or `None` if the error concerns the whole file.
    pub place: Option<Place>,
    /// The message, including the suggested fix.
    pub sentence: Sentence,
}

impl Mistake {
    pub(crate) fn at(place: Place, sentence: Sentence) -> Self {
        Self { place: Some(place), sentence }
    }

    pub(crate) fn of_file(sentence: Sentence) -> Self {
        Self { place: None, sentence }
    }
}

/// Formats the error in English, as a suffix for the file name: `:line:column: message`.
impl fmt::Display for Mistake {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sentence = self.sentence.to_string();
        let mut letters = sentence.chars();
        let first = letters.next().map(|first| first.to_ascii_lowercase()).into_iter();
        let told: String = first.chain(letters).collect();
        match self.place {
            Some(place) => write!(formatter, ":{place}: {told}"),
            None => write!(formatter, ": {told}"),
        }
    }
}
