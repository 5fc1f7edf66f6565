//! Builds the texts, tables and options of exercises.

use super::{Choice, Table};
use consistory_scene::{Arg, IntoArg, Text, text};
use consistory_session::words::args;

/// Returns a text that consists of one value.
pub(super) fn shown(value: impl IntoArg) -> Text {
    text!("plain", text = value)
}

/// Lists values in a sentence: "a, b and c".
pub(super) fn list(values: impl IntoIterator<Item = impl IntoArg>) -> Text {
    let mut texts: Vec<Text> = values.into_iter().map(shown).collect();
    match (texts.pop(), args::list(texts)) {
        (Some(last), Some(others)) => text!("exercise.and", others = others, last = last),
        (Some(only), None) => only,
        (None, _) => text!("exercise.none"),
    }
}

/// The key of two sentences in a row.
const SENTENCES: &str = "exercise.sentences";

/// Joins sentences into a paragraph.
pub(super) fn paragraph(sentences: impl IntoIterator<Item = Text>) -> Text {
    let pair = |first, second| text!(SENTENCES, first = first, second = second);
    sentences.into_iter().reduce(pair).unwrap_or_else(|| Text::plain(""))
}

/// Splits a [`paragraph`] into its sentences.
pub(super) fn sentences(text: &Text) -> Vec<&Text> {
    match text.args.as_slice() {
        [(_, Arg::Text(first)), (_, Arg::Text(second))] if text.key == SENTENCES => {
            [sentences(first), sentences(second)].concat()
        }
        _ => vec![text],
    }
}

/// Returns the letter of the item with this index, counted from `first`.
pub(super) fn letter(first: char, index: usize) -> char {
    (first..).nth(index).unwrap_or(first)
}

/// Creates a table from the keys of its column titles, and its rows.
pub(super) fn table<const N: usize>(header: [&'static str; N], rows: impl IntoIterator<Item = [Text; N]>) -> Table {
    Table { header: header.map(Text::key).into(), rows: rows.into_iter().map(Vec::from).collect() }
}

pub(super) fn choice(label: Text, is_correct: bool, explanation: Text) -> Choice {
    Choice { label, is_correct, explanation, mistake: None }
}
