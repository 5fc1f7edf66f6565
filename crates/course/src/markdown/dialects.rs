//! Rewrites the front matter and admonitions of other tools as `CommonMark`. Every line keeps its number.

use super::admonition::{Body, Opening, Options};

/// The heading with which the quote of an admonition begins.
const TITLE: &str = "######";
/// The maximum depth of nested admonitions.
const DEPTH_MAX: usize = 8;

/// An admonition whose end has not been reached.
struct Open {
    /// The index of its first line.
    start: usize,
    /// The indentation of that line.
    indent: usize,
    body: Body,
    /// Whether it holds a solution, and is therefore left out.
    is_secret: bool,
    /// Whether a heading on the next line that is not blank would be its title.
    takes_heading: bool,
    options: Options,
}

/// A text in `CommonMark`.
pub(super) struct Common {
    pub(super) text: String,
    /// The 1-based lines of the admonitions that lack their closing `:::`.
    pub(super) unclosed: Vec<usize>,
}

/// Rewrites a text with LF line endings. Admonitions become quotes, and front matter becomes blank lines. If the body
/// has no title, the front matter's title becomes the first line.
pub(super) fn common(text: &str) -> Common {
    let (front, body) = text.split_at(front_matter_length(text));
    let first = body.lines().find(|line| line.starts_with(['#', '=']));
    let has_title = first.is_some_and(|line| !line.starts_with("##")) && !begins_with_code(body);
    let title = front.lines().find_map(|line| line.strip_prefix("title")?.trim_start().strip_prefix([':', '=']));
    let mut common = admonitions(&("\n".repeat(front.matches('\n').count()) + body));
    if !has_title && let Some(title) = title {
        common.text.insert_str(0, &format!("# {}", title.trim().trim_matches(['"', '\''])));
    }
    common
}

/// Returns the length of the YAML or TOML block at the start of a text.
fn front_matter_length(text: &str) -> usize {
    let mut lines = text.split_inclusive('\n').scan(0, |end, line| {
        *end += line.len();
        Some((line.trim_end(), *end))
    });
    let Some((opening @ ("---" | "+++"), _)) = lines.find(|(line, _)| !line.is_empty()) else { return 0 };
    lines.find(|(line, _)| *line == opening || *line == "...").map_or(0, |(_, end)| end)
}

/// Returns whether a code block, whose comments look like titles, comes before any heading.
fn begins_with_code(text: &str) -> bool {
    text.lines().take_while(|line| !line.starts_with(['#', '='])).any(|line| fence(line).is_some())
}

/// Splits a line that opens or closes a code block into its backticks or tildes and the rest.
pub(super) fn fence(line: &str) -> Option<(&str, &str)> {
    let line = line.trim_start_matches(|character: char| character.is_ascii_digit() || " \t>-*+.)".contains(character));
    let sign = line.chars().next().filter(|sign| matches!(sign, '`' | '~'))?;
    let (signs, rest) = line.split_at(line.len() - line.trim_start_matches(sign).len());
    (signs.len() >= 3 && !rest.contains('`')).then_some((signs, rest.trim()))
}

/// Rewrites each admonition as a quote, and blanks the prose of those that hold a solution.
fn admonitions(text: &str) -> Common {
    let mut open: Vec<Open> = Vec::new();
    // The opening fence of the code block that the current line is in.
    let mut code: Option<&str> = None;
    let mut lines: Vec<String> = Vec::new();
    let mut unclosed = Vec::new();
    let mut previous = "";
    for line in text.split('\n') {
        let mut rest = line;
        let mut depth = 0;
        while let Some(inner) = open.get(depth).and_then(|admonition| admonition.content(rest)) {
            rest = inner;
            depth += 1;
        }
        if depth < open.len() {
            unclosed.extend(open.drain(depth..).filter_map(Open::unclosed_line));
            code = None;
            // A quoted blank line would join this admonition to the next.
            if previous.trim().is_empty()
                && let Some(last) = lines.last_mut()
            {
                *last = quoted(&open, "");
            }
        }
        previous = line;
        if let Some(last) = open.last_mut()
            && let Some(is_secret) = last.options.read(rest).map(|line| line.marks_solution)
        {
            last.is_secret |= is_secret;
            let start = last.start;
            if is_secret {
                lines[start] = quoted(&open, "");
            }
            lines.push(quoted(&open, ""));
            continue;
        }
        let mut content = rest.to_owned();
        if !rest.trim().is_empty()
            && let Some(last) = open.last_mut()
            && std::mem::take(&mut last.takes_heading)
            && let Some(title) = heading(rest)
        {
            content = format!("{TITLE} {title}");
            let start = last.start;
            lines[start] = quoted(&open, "");
        }
        match (code, fence(rest)) {
            (Some(opening), Some((signs, ""))) if signs.starts_with(opening) => code = None,
            (Some(_), _) => {}
            (None, Some((signs, _))) => code = Some(signs),
            (None, None) if rest.contains(":::") && rest.trim().bytes().all(|byte| byte == b':') => {
                if open.pop_if(|last| last.body == Body::Fenced).is_some() {
                    content.clear();
                }
            }
            (None, None) => {
                if depth < DEPTH_MAX
                    && let Some((admonition, title)) = Open::parse(rest, lines.len())
                {
                    open.push(admonition);
                    content = if title.is_empty() { title } else { format!("{TITLE} {title}") };
                }
            }
        }
        // The checker still needs the code blocks of a solution.
        let is_prose = code.is_none() && fence(rest).is_none();
        let is_secret = open.iter().any(|admonition| admonition.is_secret);
        if is_secret && is_prose {
            content.clear();
        } else if is_secret
            && let Some((signs, label)) = fence(rest)
            && code == Some(signs)
        {
            // The label makes sure that the block is removed before students get the text.
            content = format!("{signs}{}", if super::secrets::is_secret(label) { label } else { "solution" });
        }
        lines.push(quoted(&open, &content));
    }
    unclosed.extend(open.into_iter().filter_map(Open::unclosed_line));
    Common { text: lines.join("\n"), unclosed }
}

/// Returns the text of a line such as `## Title`.
fn heading(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix('#')?.trim_start_matches('#').strip_prefix(' ')
}

/// Prefixes `content` with a quote marker for each open admonition.
fn quoted(open: &[Open], content: &str) -> String {
    open.iter().map(|admonition| " ".repeat(admonition.indent) + "> ").chain([content.to_owned()]).collect()
}

impl Open {
    /// Reads the first line of an admonition, which has the index `start`, and returns its title too.
    fn parse(line: &str, start: usize) -> Option<(Self, String)> {
        let unindented = line.trim_start_matches(' ');
        let opening = Opening::parse(unindented)?;
        let indent = Some(line.len() - unindented.len()).filter(|indent| *indent <= 4 * DEPTH_MAX)?;
        let open = Self {
            start,
            indent,
            body: opening.body,
            is_secret: opening.is_secret(),
            takes_heading: opening.takes_heading(),
            options: opening.options(),
        };
        Some((open, opening.title()))
    }

    /// Returns the 1-based number of the admonition's first line, if it is of the kind that needs a closing `:::`.
    fn unclosed_line(self) -> Option<usize> {
        (self.body == Body::Fenced).then_some(self.start + 1)
    }

    /// Returns a line without the marks that make it part of the admonition, or `None` if it is not.
    fn content<'a>(&self, line: &'a str) -> Option<&'a str> {
        let line = &line[line.bytes().take(self.indent).take_while(|byte| *byte == b' ').count()..];
        match self.body {
            Body::Fenced => Some(line),
            Body::Indented if line.trim().is_empty() => Some(""),
            Body::Indented => line.strip_prefix("    ").or(line.strip_prefix('\t')),
            Body::Quoted => line.strip_prefix("> ").or(line.strip_prefix('>')),
        }
    }
}
