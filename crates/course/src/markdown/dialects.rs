//! Rewrites the front matter and admonitions of other tools as `CommonMark`. Every line keeps its number.

/// The heading with which the quote of an admonition begins.
const TITLE: &str = "######";
/// The maximum depth of nested admonitions.
const DEPTH_MAX: usize = 8;

/// An admonition whose end has not been reached.
struct Open {
    /// The indentation of its first line.
    indent: usize,
    body: Body,
    /// Whether it holds a solution, and is therefore left out.
    is_secret: bool,
}

/// What marks the lines of an admonition.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Body {
    /// Four more spaces than `!!! note "Title"`, as in `MkDocs`.
    Indented,
    /// They lie between `:::note Title` and `:::`, as in Docusaurus and Pandoc.
    Fenced,
    /// The quote that begins with `> [!NOTE] Title`, as on GitHub and in Obsidian.
    Quoted,
}

/// Returns a text with LF line endings in which admonitions are quotes, and front matter is blank or the title.
pub(crate) fn common(text: &str) -> String {
    let (front, body) = text.split_at(front_matter_length(text));
    let first = body.lines().find(|line| line.starts_with(['#', '=']));
    let has_title = first.is_some_and(|line| !line.starts_with("##")) && !begins_with_code(body);
    let title = front.lines().find_map(|line| line.strip_prefix("title")?.trim_start().strip_prefix([':', '=']));
    let title = title.filter(|_| !has_title).map(|title| format!("# {}", title.trim().trim_matches(['"', '\''])));
    title.unwrap_or_default() + &"\n".repeat(front.matches('\n').count()) + &admonitions(body)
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
    let line = line.trim_start_matches(|one: char| one.is_ascii_digit() || " \t>-*+.)".contains(one));
    let sign = line.chars().next().filter(|sign| matches!(sign, '`' | '~'))?;
    let (signs, rest) = line.split_at(line.len() - line.trim_start_matches(sign).len());
    (signs.len() >= 3 && !rest.contains('`')).then_some((signs, rest.trim()))
}

fn admonitions(text: &str) -> String {
    let (mut open, mut code) = (Vec::<Open>::new(), None::<&str>);
    let mut lines: Vec<String> = Vec::new();
    let mut previous = "";
    for line in text.split('\n') {
        let (mut rest, mut depth) = (line, 0);
        while let Some(inner) = open.get(depth).and_then(|admonition| admonition.content(rest)) {
            (rest, depth) = (inner, depth + 1);
        }
        if depth < open.len() {
            open.truncate(depth);
            code = None;
            // A quoted blank line would join this admonition to the next.
            if let Some(last) = lines.last_mut().filter(|_| previous.trim().is_empty()) {
                *last = quoted(&open, "");
            }
        }
        let mut content = rest.to_owned();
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
                if let Some((admonition, title)) = Open::parse(rest).filter(|_| depth < DEPTH_MAX) {
                    open.push(admonition);
                    content = format!("{TITLE} {title}");
                }
            }
        }
        // The checker still needs the code blocks of a solution.
        let is_prose = code.is_none() && fence(rest).is_none();
        let is_secret = open.iter().any(|admonition| admonition.is_secret);
        if is_secret && is_prose {
            content.clear();
        } else if let Some((signs, label)) = fence(rest).filter(|(signs, _)| is_secret && code == Some(signs)) {
            content = format!("{signs}{}", if super::secrets::is_secret(label) { label } else { "solution" });
        }
        lines.push(quoted(&open, &content));
        previous = line;
    }
    lines.join("\n")
}

fn quoted(open: &[Open], content: &str) -> String {
    open.iter().map(|admonition| " ".repeat(admonition.indent) + "> ").chain([content.to_owned()]).collect()
}

impl Open {
    /// Reads the first line of an admonition, and returns its title too.
    fn parse(line: &str) -> Option<(Self, String)> {
        let start = line.trim_start_matches(' ');
        let (body, rest) = match start.split_at_checked(3)? {
            ("!!!" | "???", rest) => (Body::Indented, rest),
            (":::", rest) => (Body::Fenced, rest),
            _ => (Body::Quoted, start.strip_prefix('>')?.trim_start().strip_prefix("[!")?),
        };
        let rest = rest.trim_start_matches([' ', ':', '+', '{', '.']).trim_start_matches("callout-");
        let (kind, title) = rest.split_at(rest.find(|one: char| !one.is_alphanumeric()).unwrap_or(rest.len()));
        let mut letters = kind.chars();
        let kind = letters.next()?.to_uppercase().chain(letters.flat_map(char::to_lowercase)).collect::<String>();
        let title = title.trim_start_matches([']', '}', '+', '-']).trim();
        let title =
            title.strip_prefix('[').and_then(|title| title.strip_suffix(']')).unwrap_or(title).trim_matches('"');
        let indent = Some(line.len() - start.len()).filter(|indent| *indent <= 4 * DEPTH_MAX)?;
        let is_secret = kind == "Solution";
        Some((Self { indent, body, is_secret }, if title.is_empty() { kind } else { title.to_owned() }))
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
