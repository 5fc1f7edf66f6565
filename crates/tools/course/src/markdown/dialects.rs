//! Rewrites the front matter and admonitions of other tools as `CommonMark`. Every line keeps its number.

use super::admonition::{Body, Opening};

/// The heading with which the quote of an admonition begins.
const TITLE: &str = "######";
/// The class of that heading if the admonition is collapsed.
pub(super) const COLLAPSED: &str = "collapsed";
const DEPTH_MAX: usize = 8;

/// An admonition whose end has not been reached.
struct Open<'a> {
    /// The index of its first line.
    start: usize,
    /// The indentation and the markers of lists and quotes with which that line begins.
    margin: &'a str,
    opening: Opening<'a>,
    /// Whether its body has had no text yet, so that options or a heading may follow.
    is_empty: bool,
    /// The number of open `:::` blocks in it that are not admonitions.
    divisions: usize,
}

/// A text in `CommonMark`.
pub(super) struct Common {
    pub(super) text: String,
    /// The 1-based lines of the admonitions that lack their closing `:::`.
    pub(super) unclosed: Vec<usize>,
    /// For each line, whether it is part of a solution.
    pub(super) is_secret: Vec<bool>,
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

/// Rewrites each admonition as a quote, and blanks those that hold a solution.
fn admonitions(text: &str) -> Common {
    let is_challenge = text.lines().filter_map(fence).any(|(_, label)| label.to_lowercase().starts_with("challenge"));
    let mut open: Vec<Open<'_>> = Vec::new();
    // The opening fence of the code block that the current line is in, and the block's label.
    let mut code: Option<(&str, &str)> = None;
    let mut lines: Vec<String> = Vec::new();
    let mut is_secret = Vec::new();
    let mut unclosed = Vec::new();
    let mut is_between_directives = false;
    let mut previous = "";
    for line in text.split('\n') {
        let mut rest = line;
        let mut depth = 0;
        while let Some(inner) = open.get(depth).and_then(|admonition| admonition.content(rest)) {
            rest = inner;
            depth += 1;
        }
        if code.is_none() && has_secret(&open[depth..]) && continues_paragraph(previous, rest) {
            depth = open.len();
        }
        if depth < open.len() {
            unclosed.extend(open.drain(depth..).filter_map(|admonition| admonition.unclosed_line()));
            code = None;
            // A quoted blank line would join this admonition to the next.
            if previous.trim().is_empty()
                && let Some(last) = lines.last_mut()
            {
                *last = quoted(&open, "");
            }
        }
        previous = rest;
        if let Some(last) = open.last_mut()
            && last.is_empty
        {
            let is_option = last.opening.read(rest);
            last.is_empty = is_option || rest.trim().is_empty();
            if is_option {
                let start = last.start;
                is_secret[start] = is_between_directives || has_secret(&open);
                lines[start] = first_line(&open, is_secret[start]);
                is_secret.push(is_secret[start]);
                lines.push(quoted(&open, ""));
                continue;
            }
        }
        let mut is_hidden = is_between_directives || has_secret(&open);
        let mut content = if is_hidden { String::new() } else { rest.to_owned() };
        let enclosing = code;
        match (code, fence(rest)) {
            (Some((opening, _)), Some((signs, ""))) if signs.starts_with(opening) => code = None,
            (Some(_), _) => {}
            (None, Some(opening)) => code = Some(opening),
            (None, None) if rest.contains(":::") && rest.trim().bytes().all(|byte| byte == b':') => {
                match open.last_mut().filter(|last| last.opening.body == Body::Fenced) {
                    Some(Open { divisions: divisions @ 1.., .. }) => *divisions -= 1,
                    Some(_) => {
                        open.pop();
                        content.clear();
                    }
                    None => {}
                }
            }
            (None, None) => {
                // A solution is read at any depth, because it would otherwise be displayed.
                let has_room = |new: &Open<'_>| depth < DEPTH_MAX || (!is_hidden && new.opening.is_secret());
                if let Some(admonition) = Open::parse(rest, lines.len()).filter(has_room) {
                    is_between_directives = admonition.opening.starts_solution().unwrap_or(is_between_directives);
                    is_hidden |= admonition.opening.is_secret();
                    open.push(admonition);
                    is_secret.push(is_hidden);
                    lines.push(first_line(&open, is_hidden));
                    previous = "";
                    continue;
                }
                if rest.trim_start().starts_with(":::")
                    && let Some(last) = open.last_mut()
                {
                    last.divisions += 1;
                }
            }
        }
        // The checker still needs the actions in the solution of a challenge.
        if is_hidden
            && is_challenge
            && let Some((signs, label)) = enclosing.or(code)
            && let Some(label) = solution_label(label)
        {
            // The label makes sure that the block is removed before students get the text.
            content = if enclosing.is_none() { format!("{signs}{label}") } else { rest.to_owned() };
        }
        is_secret.push(is_hidden);
        lines.push(quoted(&open, &content));
    }
    unclosed.extend(open.iter().filter_map(Open::unclosed_line));
    Common { text: lines.join("\n"), unclosed, is_secret }
}

fn has_secret(open: &[Open<'_>]) -> bool {
    open.iter().any(|admonition| admonition.opening.is_secret())
}

/// Returns the label that a code block in a solution gets, if the block holds actions.
fn solution_label(label: &str) -> Option<&str> {
    match label.split_whitespace().next() {
        None | Some("scenario") => Some("solution"),
        Some(_) => super::secrets::is_secret(label).then_some(label),
    }
}

/// Returns whether a line belongs to the paragraph above it, although it lacks that paragraph's quote marker or
/// indentation.
fn continues_paragraph(previous: &str, line: &str) -> bool {
    let is_text = |line: &str| !line.trim().is_empty() && fence(line).is_none();
    let starts_block = line.trim_start().starts_with(['#', '>', ':']) || Open::parse(line, 0).is_some();
    is_text(previous) && is_text(line) && !starts_block && margin(line).trim().is_empty()
}

/// Returns the first line of the innermost admonition, which has its title.
fn first_line(open: &[Open<'_>], is_hidden: bool) -> String {
    let Some((last, outer)) = open.split_last() else { return String::new() };
    let title = last.opening.title();
    let heading = if is_hidden || title.is_empty() {
        String::new()
    } else if last.opening.is_collapsed() {
        format!("{TITLE} {title} {{.{COLLAPSED}}}")
    } else {
        format!("{TITLE} {title}")
    };
    quoted(outer, &format!("{}> {heading}", last.margin))
}

/// Prefixes `content` with a quote marker for each open admonition.
fn quoted(open: &[Open<'_>], content: &str) -> String {
    // Only the first line of a list item has its marker.
    let continued = |margin: &str| margin.replace(|character| !matches!(character, '>' | '\t'), " ");
    open.iter().map(|admonition| continued(admonition.margin) + "> ").chain([content.to_owned()]).collect()
}

/// Returns the indentation and the markers of lists and quotes at the start of a line. They end before `> [!NOTE]`.
fn margin(line: &str) -> &str {
    let mut rest = line;
    loop {
        rest = rest.trim_start_matches([' ', '\t']);
        let after_number = rest.trim_start_matches(|character: char| character.is_ascii_digit());
        let signs: &[char] = if after_number.len() < rest.len() { &['.', ')'] } else { &['-', '*', '+'] };
        let item = after_number.strip_prefix(signs).filter(|item| item.starts_with([' ', '\t']));
        let quote = rest.strip_prefix('>').filter(|quote| !quote.trim_start().starts_with("[!"));
        let Some(inner) = item.or(quote) else { return &line[..line.len() - rest.len()] };
        rest = inner;
    }
}

impl<'a> Open<'a> {
    /// Reads the first line of an admonition, which has the index `start`.
    fn parse(line: &'a str, start: usize) -> Option<Self> {
        let margin = margin(line);
        let opening = Opening::parse(&line[margin.len()..])?;
        (margin.len() <= 4 * DEPTH_MAX).then_some(Self { start, margin, opening, is_empty: true, divisions: 0 })
    }

    /// Returns the 1-based number of the admonition's first line, if it is of the kind that needs a closing `:::`.
    fn unclosed_line(&self) -> Option<usize> {
        (self.opening.body == Body::Fenced).then_some(self.start + 1)
    }

    /// Returns a line without the marks that make it part of the admonition, or `None` if it is not.
    fn content<'l>(&self, mut line: &'l str) -> Option<&'l str> {
        for mark in self.margin.chars() {
            line = match mark {
                '>' => line.trim_start_matches(' ').strip_prefix('>')?,
                '\t' => line.strip_prefix('\t').or(line.strip_prefix("    ")).unwrap_or(line),
                _ => line.strip_prefix(' ').unwrap_or(line),
            };
        }
        match self.opening.body {
            Body::Fenced => Some(line),
            Body::Indented if line.trim().is_empty() => Some(""),
            Body::Indented => line.strip_prefix("    ").or(line.trim_start_matches(' ').strip_prefix('\t')),
            Body::Quoted => {
                line.trim_start_matches(' ').strip_prefix('>').map(|rest| rest.strip_prefix(' ').unwrap_or(rest))
            }
        }
    }
}
