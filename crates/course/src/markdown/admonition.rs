//! Reads the first line and the options of an admonition (a call-out box such as a note), in the dialects of several
//! tools.

/// How the lines of an admonition's body are delimited.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Body {
    /// The lines are indented four spaces more than `!!! note "Title"`, as in `MkDocs`.
    Indented,
    /// The lines lie between `:::note Title` and `:::`, as in Docusaurus, `MyST`, Pandoc and Quarto.
    Fenced,
    /// The lines form a quote that begins with `> [!NOTE] Title`, as on GitHub and in Obsidian.
    Quoted,
}

/// The first line of an admonition. Its options, such as icons and collapsing, have no effect here.
pub(super) struct Opening<'a> {
    pub(super) body: Body,
    /// The admonition's kind, such as `note`, followed by any other classes.
    classes: Vec<&'a str>,
    /// The title that the author has written. With `None`, the kind serves as the title. An empty string, as from
    /// `!!! note ""`, means that no title is shown.
    title: Option<String>,
    /// Whether the admonition is a `MyST` directive, such as `:::{note}`.
    is_directive: bool,
}

/// The state of the parser for a `MyST` directive's options, which are on the lines directly below its first line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Options {
    /// The next line may begin the options.
    Expected,
    /// Lines such as `:class: dropdown`.
    Colons,
    /// Lines such as `class: dropdown`, between two `---` lines.
    Yaml,
    Ended,
}

/// A line that belongs to a directive's options.
pub(super) struct OptionLine {
    /// Whether the line gives the admonition the class `solution`.
    pub(super) marks_solution: bool,
}

impl Options {
    /// Reads the next line. Returns `None` if the options have ended before this line.
    pub(super) fn read(&mut self, line: &str) -> Option<OptionLine> {
        // Every early return below leaves the state at `Ended`.
        let state = std::mem::replace(self, Self::Ended);
        let (next, option) = match (state, line.trim()) {
            (Self::Expected, "---") => (Self::Yaml, None),
            (Self::Yaml, "---") => (Self::Ended, None),
            (Self::Expected | Self::Colons, text) => {
                let without_colon = text.strip_prefix(':')?;
                (Self::Colons, Some(parse_option(without_colon)?))
            }
            // A blank or indented line may continue a YAML value, so it need not be an option itself.
            (Self::Yaml, text) if text.is_empty() || line.starts_with(' ') => (Self::Yaml, parse_option(text)),
            (Self::Yaml, text) => (Self::Yaml, Some(parse_option(text)?)),
            (Self::Ended, _) => return None,
        };
        *self = next;
        let marks_solution = match option {
            Some(("class", classes)) => classes.split(|character| !is_in_name(character)).any(is_solution),
            _ => false,
        };
        Some(OptionLine { marks_solution })
    }
}

impl<'a> Opening<'a> {
    /// Parses a line without its indentation.
    pub(super) fn parse(line: &'a str) -> Option<Self> {
        let (body, rest) = match line.split_at_checked(3)? {
            ("!!!" | "???", rest) => (Body::Indented, rest),
            (":::", rest) => (Body::Fenced, rest),
            _ => (Body::Quoted, line.strip_prefix('>')?.trim_start().strip_prefix("[!")?),
        };
        // Skip the punctuation that may precede the kind, as in `::::note`, `???+ note` or `::: .note`.
        let rest = rest.trim_start_matches([' ', ':', '+', '.']).trim_end();
        let (kind, rest) = rest.split_at(rest.find(|character| !is_in_name(character)).unwrap_or(rest.len()));
        let classes = if kind.is_empty() { Vec::new() } else { vec![kind] };
        let mut opening = Self { body, classes, title: None, is_directive: false };
        let title = match body {
            Body::Indented => opening.read_classes(rest.trim_start_matches(':').trim()),
            // Pandoc allows colons at the end too.
            Body::Fenced => opening.read_label_and_attributes(rest.trim_end_matches(':').trim()),
            // Obsidian allows `[!note|options]-`.
            Body::Quoted => rest.split_once(']').map_or(rest, |(_, title)| title).trim_start_matches(['+', '-']).trim(),
        };
        if !title.is_empty() {
            opening.title = Some(unquoted(title).to_owned());
        }
        let has_valid_kind = opening.classes.first()?.starts_with(char::is_alphanumeric);
        has_valid_kind.then_some(opening)
    }

    /// Reads what follows the kind in `MkDocs`: further classes and a quoted title, as in `inline end "Title"`. Returns
    /// the title. Text that does not have this form is taken as an unquoted title.
    fn read_classes(&mut self, text: &'a str) -> &'a str {
        let (classes, title) = text.split_at(text.find('"').unwrap_or(text.len()));
        let are_names = classes.chars().all(|character| is_in_name(character) || character == ' ');
        let has_quoted_title = are_names && title.ends_with('"');
        let is_only_placement = matches!(text, "inline" | "inline end");
        if !has_quoted_title && !is_only_placement {
            return text;
        }
        self.classes.extend(classes.split_whitespace());
        title
    }

    /// Reads `[Label]{attributes} Title`, of which each part is optional, and returns the title.
    fn read_label_and_attributes(&mut self, text: &'a str) -> &'a str {
        let label_and_rest = text.strip_prefix('[').and_then(|rest| rest.rsplit_once(']'));
        // Brackets enclose a label only if the line ends after them, or continues with attributes.
        let label_and_rest = label_and_rest.filter(|(_, rest)| rest.is_empty() || rest.starts_with('{'));
        let (label, rest) = label_and_rest.unwrap_or(("", text));
        let Some(mut rest) = rest.strip_prefix('{') else {
            // There are no attributes.
            return if label_and_rest.is_some() { label } else { rest };
        };
        // In a directive such as `:::{note}`, the braces come first and contain a single name.
        self.is_directive =
            self.classes.is_empty() && rest.split_once('}').is_some_and(|(name, _)| name.chars().all(is_in_name));
        loop {
            rest = rest.trim_start();
            let (name, after) = rest.split_at(rest.find([' ', '\t', '=', '}']).unwrap_or(rest.len()));
            if let Some(value) = after.strip_prefix('=') {
                let (value, after) = attribute_value(value);
                if name == "title" && !value.is_empty() {
                    self.title = Some(value);
                }
                rest = after;
            } else if name.is_empty() {
                // The attributes end here.
                let title = after.trim_start_matches('}').trim();
                return if title.is_empty() { label } else { title };
            } else {
                // `#name` is an id. Any other word is a class, with or without its leading dot.
                if !name.starts_with('#') {
                    self.classes.push(name.trim_start_matches('.'));
                }
                rest = after;
            }
        }
    }

    /// Returns whether the admonition contains a solution, which must be hidden from students.
    pub(super) fn is_secret(&self) -> bool {
        self.kinds().any(is_solution)
    }

    /// Returns the initial state of the parser for the admonition's options. Only a directive can have options.
    pub(super) fn options(&self) -> Options {
        if self.is_directive { Options::Expected } else { Options::Ended }
    }

    /// Returns whether a heading at the start of the body becomes the admonition's title, as in Quarto and `MyST`.
    pub(super) fn takes_heading(&self) -> bool {
        self.title.is_none() && (self.is_directive || self.classes.iter().any(|class| class.starts_with("callout")))
    }

    /// Returns the admonition's own title, or else its kind with a capital letter.
    pub(super) fn title(&self) -> String {
        if let Some(title) = &self.title {
            return title.clone();
        }
        let callout = self.classes.iter().find_map(|class| class.strip_prefix("callout-"));
        // The kind `seealso` is two words in a title.
        let kind =
            callout.or(self.kinds().next()).unwrap_or_default().replace(['-', '_'], " ").replace("seealso", "see also");
        let mut letters = kind.chars();
        let first = letters.next().into_iter().flat_map(char::to_uppercase);
        first.chain(letters.flat_map(char::to_lowercase)).collect()
    }

    /// Returns the classes without Quarto's prefix `callout-`.
    fn kinds(&self) -> impl Iterator<Item = &str> {
        self.classes.iter().map(|class| class.trim_start_matches("callout-"))
    }
}

/// Returns whether the first word of a class is `solution`.
fn is_solution(class: &str) -> bool {
    class
        .split(|character: char| !character.is_alphanumeric())
        .next()
        .is_some_and(|word| word.eq_ignore_ascii_case("solution"))
}

/// Splits `name: value`.
fn parse_option(text: &str) -> Option<(&str, &str)> {
    let (name, value) = text.split_once(':')?;
    let is_name = !name.is_empty() && name.chars().all(is_in_name);
    (is_name && value.chars().next().is_none_or(char::is_whitespace)).then_some((name, value))
}

fn is_in_name(character: char) -> bool {
    character.is_alphanumeric() || "-_".contains(character)
}

fn unquoted(title: &str) -> &str {
    title.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(title)
}

/// Splits `text` into the attribute value at its start and the rest. A quoted value may contain spaces, braces and
/// escaped quotation marks.
fn attribute_value(text: &str) -> (String, &str) {
    let Some(quote) = text.chars().next().filter(|first| ['"', '\''].contains(first)) else {
        let (value, rest) = text.split_at(text.find([' ', '\t', '}']).unwrap_or(text.len()));
        return (value.to_owned(), rest);
    };
    let inner = &text[1..];
    let mut ends = inner.match_indices(quote).map(|(offset, _)| offset);
    let end = ends.find(|offset| !inner[..*offset].ends_with('\\')).unwrap_or(inner.len());
    let escaped_quote = format!("\\{quote}");
    let bare_quote = &text[..1];
    let value = inner[..end].replace(&escaped_quote, bare_quote);
    let rest = inner.get(end + 1..).unwrap_or_default();
    (value, rest)
}
