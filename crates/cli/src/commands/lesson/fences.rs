//! Finds the code blocks in the Markdown of any site generator.
//!
//! A fence is a line of backticks, tildes or colons that opens or closes a block. A directive is a block with a name in
//! braces, such as `{note}`. Liquid is Jekyll's template language.
//!
//! Site generators indent the bodies of notes and tabs. A standard parser would take such a body for code, and miss the
//! blocks in it. So here a fence counts at any indentation, unless it is inside another code block or an HTML comment.

use html_escape::decode_html_entities;
use std::iter::Peekable;

const DELIMITER_LENGTH_MIN: usize = 3;
/// In Markdown, a fence does not close a block if it is indented this much further than the opening fence.
const CODE_INDENT: usize = 4;
const HTML_END: &str = "</code>";
/// The directives that contain code, as in `{code-block} python`. Any other directive, such as `{note}`, contains
/// Markdown, which may have blocks of its own.
const CODE_DIRECTIVES: [&str; 4] = ["code", "code-block", "code-cell", "sourcecode"];

/// A code block.
pub(super) struct Block<'a> {
    /// Its language.
    pub(super) label: &'a str,
    /// The 1-based number of the line just above the code. That line is usually the opening fence.
    pub(super) line: u32,
    /// Its lines. Each `>` that marks a block quote is replaced by a space, so that the columns match the file.
    pub(super) code: String,
}

/// Returns the blocks of a text, in order.
pub(super) fn blocks(text: &str) -> Vec<Block<'_>> {
    let mut blocks = Vec::new();
    // The open directives that contain Markdown, such as `{note}`, innermost last.
    let mut directives: Vec<Fence<'_>> = Vec::new();
    let mut is_in_comment = false;
    let mut lines = text.lines().zip(1..).peekable();
    while let Some((line, number)) = lines.next() {
        if is_in_comment || strip_line_prefix(line).starts_with("<!--") {
            is_in_comment = !line.contains("-->");
            continue;
        }
        let Some(fence) = Fence::parse(line) else {
            blocks.extend(unfenced_block(line, number, &mut lines));
            continue;
        };
        let closed_directive = directives.pop_if(|directive| directive.is_closed_by(line));
        if closed_directive.is_some() {
            continue;
        }
        let Some(label) = fence.label() else {
            // The fence opens a directive that contains Markdown instead of code.
            directives.push(fence);
            continue;
        };
        let mut code = String::new();
        // A directive may begin with options such as `:caption: Raft`. They become blank lines, to keep the line
        // numbers.
        let mut is_in_options = fence.directive().is_some();
        while let Some(&(next, _)) = lines.peek() {
            // If the code is inside a block quote (`> `), the code ends where the quote ends. Leave the first line
            // after the quote for the outer loop.
            let Some(content) = fence.unquoted(next) else { break };
            lines.next();
            if fence.is_closed_by(next) {
                break;
            }
            is_in_options = is_in_options && content.trim_start().starts_with(':');
            if !is_in_options {
                code.push_str(&content);
            }
            code.push('\n');
        }
        blocks.push(Block { label, line: number, code });
    }
    blocks
}

/// Reads a code block that is written in the syntax of Liquid, HTML or reStructuredText. Returns `None` if no such
/// block starts on this line.
fn unfenced_block<'a>(
    line: &'a str,
    number: u32,
    lines: &mut Peekable<impl Iterator<Item = (&'a str, u32)>>,
) -> Option<Block<'a>> {
    let content = strip_line_prefix(line);
    if let Some(label) = CODE_DIRECTIVES.iter().find_map(|name| content.strip_prefix(&format!(".. {name}::"))) {
        // In reStructuredText, a block continues as long as its lines are blank or indented further.
        let indent = |line: &str| line.len() - line.trim_start().len();
        let is_inside = |(next, _): &(&str, u32)| next.trim().is_empty() || indent(next) > indent(line);
        let mut code = String::new();
        while let Some((next, _)) = lines.next_if(is_inside) {
            let is_option = next.trim_start().starts_with(':');
            if !is_option {
                code.push_str(next);
            }
            code.push('\n');
        }
        return Some(Block { label: label.trim(), line: number, code });
    }
    let OpeningTag { label, rest_of_line, end } = liquid_start(content).or_else(|| html_start(content))?;
    let mut code = String::new();
    for part in [rest_of_line].into_iter().chain(lines.map(|(next, _)| next)) {
        if let Some(position) = part.find(end) {
            // In Liquid's `{%- endhighlight %}`, the characters before `endhighlight` are not code either.
            code.extend([part[..position].trim_end_matches(['{', '%', '-', ' ']), "\n"]);
            break;
        }
        code.extend([part, "\n"]);
    }
    if end == HTML_END {
        code = decode_html_entities(&code).into_owned();
    }
    // Callers expect the code to start one line below `Block::line`. Here the code starts on the tag's own line, so
    // subtract one.
    Some(Block { label, line: number - 1, code })
}

/// The tag that starts a block of Liquid or HTML.
struct OpeningTag<'a> {
    /// The block's language.
    label: &'a str,
    rest_of_line: &'a str,
    /// The text that ends the block.
    end: &'static str,
}

/// Parses `{% highlight LANGUAGE %}`.
fn liquid_start(line: &str) -> Option<OpeningTag<'_>> {
    let (tag, rest) = line.strip_prefix("{%")?.split_once("%}")?;
    let arguments = tag.trim_start_matches(['-', ' ']).strip_prefix("highlight ")?;
    Some(OpeningTag { label: arguments.split_whitespace().next()?, rest_of_line: rest, end: "endhighlight" })
}

/// Parses `<pre><code class="language-LANGUAGE">`. Also accepts `class="consistory"`, without `language-`.
fn html_start(line: &str) -> Option<OpeningTag<'_>> {
    let (_, inside) = line.strip_prefix("<pre")?.split_once("<code")?;
    let (_, rest) = inside.split_once('>')?;
    let tags = &line[..line.len() - rest.len()];
    let mut words = tags.split(['"', '\'', ' ', '=', '>']);
    let label = words.find_map(|word| if word == "consistory" { Some(word) } else { word.strip_prefix("language-") });
    Some(OpeningTag { label: label.unwrap_or_default(), rest_of_line: rest, end: HTML_END })
}

/// A line that opens or closes a block.
struct Fence<'a> {
    /// The number of bytes before its delimiter.
    indent: usize,
    /// The number of block quotes around it.
    quotes: usize,
    /// Its backticks, tildes or colons.
    delimiter: &'a str,
    /// The text after the delimiter.
    info: &'a str,
}

impl<'a> Fence<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let rest = strip_line_prefix(line);
        let character = rest.chars().next().filter(|first| ['`', '~', ':'].contains(first))?;
        let info = rest.trim_start_matches(character);
        let delimiter = &rest[..rest.len() - info.len()];
        let is_inline_code = character == '`' && info.contains('`');
        if delimiter.len() < DELIMITER_LENGTH_MIN || is_inline_code {
            return None;
        }
        let indent = line.len() - rest.len();
        Some(Self { indent, quotes: line[..indent].matches('>').count(), delimiter, info: info.trim() })
    }

    fn is_closed_by(&self, line: &str) -> bool {
        Fence::parse(line).is_some_and(|other| {
            let is_aligned = other.quotes == self.quotes && other.indent < self.indent + CODE_INDENT;
            is_aligned && other.info.is_empty() && other.delimiter.starts_with(self.delimiter)
        })
    }

    /// If this fence opens a directive, as `{code-block} python` does, returns the directive's name and argument.
    fn directive(&self) -> Option<(&'a str, &'a str)> {
        let (name, argument) = self.info.strip_prefix('{')?.split_once('}')?;
        let is_name = name.chars().all(|character| character.is_alphanumeric() || "-_:".contains(character));
        is_name.then_some((name, argument.trim()))
    }

    /// Returns the language, which may be empty, or `None` for a directive that contains Markdown.
    fn label(&self) -> Option<&'a str> {
        if let Some((name, argument)) = self.directive() {
            return CODE_DIRECTIVES.contains(&name).then_some(argument);
        }
        // Any other block between colons, such as `::: tip`, contains Markdown.
        if self.delimiter.starts_with(':') {
            return None;
        }
        let mut words = self.info.split([' ', '\t', ',', '{', '}']);
        // In an attribute list such as `{#id .python}`, the language is the first class.
        let is_attribute_list = self.info.starts_with('{');
        let label = if is_attribute_list { words.find_map(|word| word.strip_prefix('.')) } else { words.next() };
        Some(label.unwrap_or_default())
    }

    /// Replaces a line's leading `>` with spaces, once for each block quote around this fence. Returns `None` if the
    /// line has too few `>`, which means that a quote has ended.
    fn unquoted(&self, line: &str) -> Option<String> {
        let mut rest = line;
        for _ in 0..self.quotes {
            rest = rest.trim_start().strip_prefix('>')?;
        }
        Some(" ".repeat(line.len() - rest.len()) + rest)
    }
}

/// Removes the indentation, and the markers of block quotes, list items and definitions.
fn strip_line_prefix(mut line: &str) -> &str {
    loop {
        line = line.trim_start_matches([' ', '\t', '>']);
        let Some((marker, rest)) = line.split_once([' ', '\t']) else { return line };
        let is_number = marker.strip_suffix(['.', ')']).is_some_and(|digits| digits.parse::<u32>().is_ok());
        if !is_number && !["-", "+", "*", ":"].contains(&marker) {
            return line;
        }
        line = rest;
    }
}
