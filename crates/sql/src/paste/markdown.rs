//! Removes the Markdown and HTML markup around statements.

use super::prompts::Prompt;
use super::shape::{Progress, after_mark, is_outcome, is_wordy, may_begin_statement, mentions_wait};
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
    // The SQL `a<b and c>1` also has text between `<` and `>`. So text with spaces counts as a tag only if it looks
    // like `<span class="x">`, `<font color=red>` or `<br />`.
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
    let backtick_count = text.len() - inner.len();
    let delimiter = &text[..backtick_count];
    // Backticks around a single word are the quotes of a name in `MySQL`.
    let is_name = inner.split('`').next().is_some_and(|span| !span.contains(' ') && !may_begin_statement(span));
    // Code is enclosed in one to three backticks.
    if is_name || !(1..=3).contains(&backtick_count) {
        return text;
    }
    let Some((code, rest)) = inner.rsplit_once(delimiter) else { return text };
    // `code` may hold several code spans with a space between them. Put each span on a line of its own.
    format!("{}\n{rest}", code.replace(&format!("{delimiter} {delimiter}"), "\n"))
}

/// Turns a remark in brackets at the end of a statement, such as `(blocks)`, into a comment.
pub(super) fn with_comment(line: &str) -> String {
    let brackets = [('(', ')'), ('（', '）'), ('[', ']'), ('【', '】')];
    let parts = brackets.iter().find_map(|(open, close)| line.trim_end().strip_suffix(*close)?.rsplit_once(*open));
    match parts {
        Some((code, bracketed)) if is_remark(code, bracketed) => format!("{code} -- {bracketed}"),
        _ => line.to_owned(),
    }
}

/// Returns whether the bracketed text that follows `code` is a remark, and not a part of the statement.
fn is_remark(code: &str, bracketed: &str) -> bool {
    // Text outside ASCII is usually Chinese prose.
    let is_foreign = !bracketed.is_ascii();
    // A space before the bracket rules out a call such as `count(id)`. Chinese is written without that space.
    let is_apart = code.ends_with(' ') || is_foreign;
    // `(blocked)` is an outcome, but `(blocked = 1)` and `(block_id, k)` are SQL.
    let is_plain_outcome = is_outcome(bracketed) && !bracketed.contains(['=', '<', '>', '_', ',']);
    // Quotes suggest SQL, as in `IN ('waiting')`.
    let is_prose = (is_wordy(bracketed) || mentions_wait(bracketed) || is_foreign) && !bracketed.contains(['\'', '"']);
    // In `INSERT INTO t (blocked)`, the brackets hold a list of columns. To rule that out, the code must already have a
    // comparison, a `*` or a closing parenthesis.
    let is_complete = code.contains(['=', '<', '>', '*', ')']) && Progress::is_complete(code);
    let has_comment = code.contains("--");
    is_apart && (is_plain_outcome || is_prose) && is_complete && !has_comment
}

/// Returns a line outside the code fences without its bullet, and without the backticks if it is all code.
pub(super) fn prose_line(line: &str) -> String {
    let line = line.trim();
    let line = ["- ", "* ", "+ ", "> "].iter().find_map(|bullet| line.strip_prefix(bullet)).unwrap_or(line);
    let Some((before, code)) = line.strip_suffix('`').and_then(|line| line.split_once('`')) else {
        return line.to_owned();
    };
    // Only a step number such as `1.` or a session's name such as `T1:` may precede the code. `folded` converts
    // full-width punctuation to ASCII.
    let prefix = folded(before);
    let has_no_letters = !prefix.contains(char::is_alphabetic);
    let is_number_or_name = has_no_letters || after_mark(prefix.trim()) == Some("");
    let is_code = !code.contains('`') && (may_begin_statement(code) || Prompt::read(code).is_some());
    if is_number_or_name && is_code { format!("{before}{code}") } else { line.to_owned() }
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
