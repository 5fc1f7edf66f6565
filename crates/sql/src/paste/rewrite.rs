//! Rewrites unusual layouts into the few that the later stages understand. Each line keeps its original number, for
//! error messages.

use super::prompts::Prompt;
use super::{html, labels};
use crate::names::{Label, read_name};
use crate::typed::{folded, head};

/// The noun in a session's name counts as an abbreviation if it has at most this many bytes, like `conn` in `conn 2`.
const ABBREVIATION_BYTES_MAX: usize = 4;

/// A line, or a part of one.
pub(super) struct Numbered {
    /// The number of the pasted line, from 1.
    pub(super) number: usize,
    pub(super) text: String,
}

/// Splits a text into lines, and applies all rewrites.
pub(super) fn lines(text: &str) -> Vec<Numbered> {
    let pasted = (1..).zip(text.lines()).map(|(number, line)| Numbered { number, text: line.to_owned() });
    let mut lines = Vec::new();
    let without_html_tables = html::with_bars(pasted.collect());
    for Numbered { number, text } in without_html_tables {
        lines.extend(parts(without_frame(&text)).into_iter().map(|part| Numbered { number, text: part.to_owned() }));
    }
    labels::name_prefixes(&mut lines);
    labels::name_headings(&mut lines);
    for line in &mut lines {
        labels::uncomment_other_session(&mut line.text);
    }
    labels::name_columns(&mut lines);
    labels::name_indented(&mut lines);
    lines
}

/// Returns a line without the sides of a box that is drawn around it. A line with only a tag such as `<pre>` becomes
/// empty.
fn without_frame(line: &str) -> &str {
    let trimmed = line.trim();
    if ["<pre>", "</pre>", "<code>", "</code>", "<pre><code>", "</code></pre>"].contains(&trimmed) {
        return "";
    }
    match trimmed.strip_prefix('│').and_then(|rest| rest.strip_suffix('│')) {
        // A line with further bars is a row of a table, and keeps its borders.
        Some(inner) if !inner.contains('│') => inner,
        _ => line,
    }
}

/// Splits a line that has lost its line breaks, as text copied from a web page may have. It is split after the end of a
/// statement or sentence, if a session's title, a prompt or a client's output follows.
fn parts(line: &str) -> Vec<&str> {
    // Only the prompts of known clients count, such as `mysql>`. These are the prompts that reveal their `engine`.
    let has_prompt = Prompt::read(line).is_some_and(|prompt| prompt.engine.is_some());
    let mut parts = Vec::new();
    let mut start = 0;
    let mut is_quoted = false;
    for (offset, character) in line.char_indices() {
        // A `'` opens or closes a string literal, unless it is an apostrophe in prose, as in `it's`.
        let is_apostrophe = || !is_quoted && line[..offset].ends_with(char::is_alphabetic);
        if character == '\'' && !is_apostrophe() {
            is_quoted = !is_quoted;
        }
        if is_quoted || !";.)".contains(character) {
            continue;
        }
        let rest = &line[offset + 1..];
        // In a transcript, a prompt or output can follow a `;` or a `)`, but not a period.
        let is_transcript = has_prompt && character != '.' && follows_in_transcript(rest.trim_start());
        if is_transcript || (rest.starts_with(char::is_alphabetic) && is_attached_title(rest, character)) {
            parts.push(&line[start..=offset]);
            start = offset + 1;
        }
    }
    parts.push(&line[start..]);
    parts
}

/// Returns whether a text begins with a client's prompt or output.
fn follows_in_transcript(rest: &str) -> bool {
    let is_prompt =
        Prompt::read(head(rest)).is_some_and(|prompt| prompt.engine.is_some() && !prompt.title.contains(' '));
    is_prompt || rest.starts_with("Query OK")
}

/// Returns whether `rest` begins with a session's title. `previous` is the character directly before `rest`. For
/// `COMMIT;Session 2`, `previous` is `;` and `rest` is `Session 2`.
fn is_attached_title(rest: &str, previous: char) -> bool {
    // Take only the start of `rest`, and replace its typographic characters with ASCII.
    let text = folded(head(rest));
    let Some((name, after)) = read_name(&text) else { return false };
    // The title must be capitalised and unabbreviated: `Session 2` counts, but `session 2` and `Conn 2` do not.
    let is_spelled_out = name.style.noun.len() > ABBREVIATION_BYTES_MAX && !text.starts_with(char::is_lowercase);
    let has_space = text[..text.len() - after.len()].contains(' ');
    // A name without a space could be a column's name, as in `t.Session1`. We accept it only if it has a semicolon
    // before it and a colon after it, as in `COMMIT;Session1:`.
    let is_title = has_space || (previous == ';' && after.starts_with(':'));
    // `Label::certain` gives the name only if the text is certainly meant to name a session.
    is_spelled_out && is_title && Label::read(&text).and_then(Label::certain).is_some()
}
