//! Removes the Markdown and HTML markup around statements.

use super::prompts::Prompt;
use super::shape::{Progress, after_mark, is_outcome, is_wordy, may_begin, mentions_wait};
use crate::typed::folded;

/// The escape sequences of HTML and Markdown, each with the text that it stands for.
const ESCAPES: [(&str, &str); 9] = [
    ("&nbsp;", " "),
    ("&emsp;", " "),
    ("&lt;", "<"),
    ("&gt;", ">"),
    ("&#124;", "|"),
    ("\\*", "*"),
    ("\\_", "_"),
    ("\\<", "<"),
    ("\\>", ">"),
];
/// The HTML tags that are replaced by a line break.
const BREAKING_TAGS: [&str; 4] = ["br", "p", "div", "pre"];
/// The HTML tags that are removed.
const INLINE_TAGS: [&str; 8] = ["code", "font", "span", "b", "strong", "center", "i", "em"];

/// Returns the lines of a table's cell, without HTML, emphasis and the backticks around code.
pub(super) fn cell_lines(cell: &str) -> Vec<String> {
    let text = ESCAPES.iter().fold(without_tags(cell), |text, (escape, plain)| text.replace(escape, plain));
    let text = text.trim();
    // One pair of backticks may enclose several lines. The first line then has an odd number of backticks.
    let is_one_span =
        text.starts_with('`') && text.lines().next().is_some_and(|line| line.matches('`').count() % 2 == 1);
    let text = if is_one_span {
        without_code_markup(text)
    } else {
        text.lines().map(without_code_markup).collect::<Vec<_>>().join("\n")
    };
    text.lines().map(|line| with_comment(line.trim())).collect()
}

fn without_tags(cell: &str) -> String {
    // A tag with spaces must look like HTML, because the SQL `a<b and c>1` also has text between `<` and `>`.
    let is_tag = |tag: &str| !tag.contains(' ') || tag.contains("=\"") || tag.contains("color") || tag.ends_with('/');
    let mut parts = cell.split('<');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let Some((tag, rest)) = part.split_once('>').filter(|(tag, _)| is_tag(tag)) else {
            text.extend(["<", part]);
            continue;
        };
        let name = tag.trim_start_matches('/').split([' ', '/']).next().unwrap_or_default().to_ascii_lowercase();
        if BREAKING_TAGS.contains(&name.as_str()) {
            text.extend(["\n", rest]);
        } else if INLINE_TAGS.contains(&name.as_str()) {
            text.push_str(rest);
        } else {
            text.extend(["<", part]);
        }
    }
    text
}

/// Removes the emphasis and the backticks around the code that a text begins with. Any text after the code moves to
/// a line of its own.
fn without_code_markup(text: &str) -> String {
    let text = text.trim();
    // Remove the opening `**` of bold text, and replace the closing `**` with a space.
    let text = text.strip_prefix("**").map_or(text.to_owned(), |rest| rest.replacen("**", " ", 1));
    let inner = text.trim_start_matches('`');
    let delimiter = &text[..text.len() - inner.len()];
    // Backticks around a single word are the quotes of a name in `MySQL`.
    let is_name = inner.split('`').next().is_some_and(|span| !span.contains(' ') && !may_begin(span));
    // Code is enclosed in one to three backticks.
    if is_name || !(1..=3).contains(&delimiter.len()) {
        return text;
    }
    let Some((code, rest)) = inner.rsplit_once(delimiter) else { return text };
    // Adjacent code spans become separate lines.
    format!("{}\n{rest}", code.replace(&format!("{delimiter} {delimiter}"), "\n"))
}

/// Turns a remark in brackets at the end of a statement, such as `(blocks)`, into a comment.
pub(super) fn with_comment(line: &str) -> String {
    let brackets = [('(', ')'), ('（', '）'), ('[', ']'), ('【', '】')];
    let parts = brackets.iter().find_map(|(open, close)| line.trim_end().strip_suffix(*close)?.rsplit_once(*open));
    let is_remark = |(code, remark): &(&str, &str)| {
        // Text outside ASCII is usually Chinese, which is prose and has no space before a bracket.
        let is_foreign = !remark.is_ascii();
        // The space rules out a call such as `count(id)`.
        let is_apart = code.ends_with(' ') || is_foreign;
        // The brackets must hold a short outcome such as `blocked`, or prose, and not a part of the statement.
        let is_short = is_outcome(remark) && !remark.contains(['=', '<', '>', '_', ',']);
        let is_prose = (is_wordy(remark) || mentions_wait(remark) || is_foreign) && !remark.contains(['\'', '"']);
        // Require an operator or a `)` before the brackets, to rule out the column list in `INSERT INTO t (blocked)`.
        let is_complete = code.contains(['=', '<', '>', '*', ')']) && Progress::is_complete(code);
        is_apart && (is_short || is_prose) && is_complete && !code.contains("--")
    };
    match parts.filter(is_remark) {
        Some((code, remark)) => format!("{code} -- {remark}"),
        None => line.to_owned(),
    }
}

/// Returns a line outside the code fences without its bullet, and without the backticks if it is all code.
pub(super) fn prose_line(line: &str) -> String {
    let line = line.trim();
    let line = ["- ", "* ", "+ ", "> "].iter().find_map(|bullet| line.strip_prefix(bullet)).unwrap_or(line);
    let Some((before, code)) = line.strip_suffix('`').and_then(|line| line.split_once('`')) else {
        return line.to_owned();
    };
    let start = folded(before);
    // Only a step number or a session's name may precede the code.
    let is_number_or_mark = !start.contains(char::is_alphabetic) || after_mark(start.trim()).is_some_and(str::is_empty);
    let is_code = !code.contains('`') && (may_begin(code) || Prompt::read(code).is_some());
    if is_number_or_mark && is_code { format!("{before}{code}") } else { line.to_owned() }
}

/// If a line is a code fence, returns its language, which may be empty.
pub(super) fn fence(line: &str) -> Option<&str> {
    let line = line.trim();
    // Five or more tildes are a horizontal line, and not a fence.
    let rest = line.strip_prefix("```").or_else(|| line.strip_prefix("~~~").filter(|rest| !rest.starts_with("~~")))?;
    let language = rest.trim_start_matches(['`', '~']).trim();
    // Further backticks or a semicolon show that the line is inline code.
    (!language.contains(['`', ';'])).then_some(language)
}
