//! Rewrites unusual layouts into the few that the later stages understand. Each line keeps its original number, for
//! error messages.

use super::prompts::Prompt;
use super::{html, labels};
use crate::names::{Label, read_name};
use crate::typed::{folded, head};

/// A noun for a session of up to this length, such as `conn`, is an abbreviation.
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
    for Numbered { number, text } in html::with_bars(pasted.collect()) {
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
    let has_prompt = Prompt::read(line).is_some_and(|prompt| prompt.engine.is_some());
    let mut parts = Vec::new();
    let mut start = 0;
    let mut is_quoted = false;
    for (offset, character) in line.char_indices() {
        // Outside a literal, a quote after a letter is an apostrophe.
        if character == '\'' && (is_quoted || !line[..offset].ends_with(char::is_alphabetic)) {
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

/// Returns whether `rest` begins with a session's title that is attached to the `previous` character, as in
/// `COMMIT;Session 2`. A name without a space could be a column, as in `t.Session1`, so it counts only between a
/// semicolon and a colon.
fn is_attached_title(rest: &str, previous: char) -> bool {
    let text = folded(head(rest));
    let Some((name, after)) = read_name(&text) else { return false };
    // The title must be capitalised and unabbreviated: `Session 2` counts, but `session 2` and `Conn 2` do not.
    let is_spelled_out = name.style.noun.len() > ABBREVIATION_BYTES_MAX && !text.starts_with(char::is_lowercase);
    let has_space = text[..text.len() - after.len()].contains(' ');
    let is_title = if previous == ';' { after.starts_with(':') || has_space } else { has_space };
    is_spelled_out && is_title && Label::read(&text).and_then(Label::certain).is_some()
}
