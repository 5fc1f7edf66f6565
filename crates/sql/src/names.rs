//! Reads the name of a session, such as `T1`, `Session A` or `事务一`.

/// The words that precede a session's number or letter. The first match wins, so a long word such as `transaction` must
/// be listed before its abbreviations.
const NOUNS: [&str; 33] = [
    "transaction",
    "connection",
    "terminal",
    "session",
    "console",
    "process",
    "client",
    "thread",
    "window",
    "worker",
    "mysql",
    "trans",
    "tran",
    "conn",
    "sess",
    "user",
    "con",
    "tab",
    "trx",
    "txn",
    "tx",
    "t",
    "s",
    "c",
    "事务",
    "会话",
    "终端",
    "窗口",
    "连接",
    "客户端",
    "线程",
    "交易",
    "會話",
];
/// The words that may precede a name.
const INTRODUCTIONS: [&str; 13] =
    ["meanwhile, ", "back ", "now ", "then ", "switch ", "in ", "on ", "to ", "from ", "the ", "在", "回到", "切换到"];
/// The numbers 1 to 4 in English and in Chinese.
const CARDINALS: [[&str; 4]; 2] = [["one", "two", "three", "four"], ["一", "二", "三", "四"]];
/// The first four ordinal numbers, as in `second session`.
const ORDINALS: [[&str; 4]; 4] = [
    ["第一個", "第二個", "第三個", "第四個"],
    ["first ", "second ", "third ", "fourth "],
    ["1st ", "2nd ", "3rd ", "4th "],
    ["第一个", "第二个", "第三个", "第四个"],
];
/// The characters that people draw around a name, as in `=== T1 ===`.
const DECORATION: &str = "-=*#/|_~<>[]()【】";

/// The session that a statement is assigned to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Mark {
    /// `T1`, `T2`, ….
    Session(u8),
    /// `either`: it does not matter which session.
    Either,
}

/// The form of a session's name. Styles are told apart because `Session 1` and `Transaction 1` in one script need not
/// denote the same session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Style {
    /// The word before the number or letter. It is empty if a letter stands alone, as in `A:`.
    pub(crate) noun: &'static str,
    /// Whether a letter identifies the session, and not a number.
    is_lettered: bool,
}

impl Style {
    /// The style of `T1` and of `either`.
    pub(crate) const STANDARD: Self = Self { noun: "t", is_lettered: false };
}

/// The name of a session: which session it denotes, and how it is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Name {
    pub(crate) mark: Mark,
    pub(crate) style: Style,
}

/// The classification of a text that begins with a session's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Label {
    /// Only the name: `T1`.
    Bare(Name),
    /// Punctuation separates the name from a remark: `T1, blocks`.
    Remarked(Name),
    /// The name is the subject of a sentence: `T2 cannot see this yet`.
    Mention(Name),
    /// The titles of columns: `T1    T2`.
    Columns,
}

impl Label {
    pub(crate) fn read(text: &str) -> Option<Self> {
        // A step number and a point in time may precede the name, as in `Step 1, t3: Session A`. Try skipping two such
        // prefixes, then one, and finally none.
        let after_one_prefix = after_step(text);
        let after_two_prefixes = after_one_prefix.and_then(after_step);
        for rest in [after_two_prefixes, after_one_prefix].into_iter().flatten() {
            if let Some(label) = Self::read_at_start(rest)
                && label.may_follow_step()
            {
                return Some(label);
            }
        }
        Self::read_at_start(text)
    }

    fn read_at_start(text: &str) -> Option<Self> {
        let (name, rest) = read_introduced(text)?;
        // Column titles are sometimes written as two comments on one line, as in `-- T1      -- T2`.
        let has_second_comment = rest.starts_with("  ") && rest.trim_start().starts_with("-- ");
        // In Chinese, the word for "in" comes after the name: `事务一中` means "in transaction 1".
        let rest = rest.strip_prefix('中').unwrap_or(rest).trim_start();
        let is_only_decoration = |text: &str| undecorated(text).trim_matches([':', '.', '。']).is_empty();
        if is_only_decoration(rest) {
            return Some(Self::Bare(name));
        }
        // A lone letter is a name only before a colon.
        if name.style.noun.is_empty() {
            return rest.starts_with(':').then_some(Self::Remarked(name));
        }
        // A list such as `T1, T2` is about several sessions.
        if rest.strip_prefix([',', '/', '&', '、']).and_then(read_introduced).is_some() {
            return Some(Self::Mention(name));
        }
        // Several names in the same style, with no other words, are column titles: `T1    T2`.
        let next_name = read_introduced(rest.trim_start_matches(':'));
        let is_column_title = |(other, after): (Name, &str)| {
            other.style == name.style && (is_only_decoration(after) || read_introduced(after).is_some())
        };
        // Names that are joined by an arrow or a parenthesis, as in `T1 -> T2`, are not column titles.
        let may_be_columns = has_second_comment || !rest.starts_with(['-', '=', '<', '>', '(']);
        if may_be_columns && next_name.is_some_and(is_column_title) {
            return Some(Self::Columns);
        }
        let is_sentence = rest.starts_with(|next: char| next.is_alphanumeric() || next == '\'');
        Some(if is_sentence { Self::Mention(name) } else { Self::Remarked(name) })
    }

    /// Returns whether this label can be the mark that follows a step number, as `Session A` does in `t3: Session A`.
    ///
    /// Names like `A`, `T2` and `user 2` are too ambiguous for that. For example, `T1: user 2` is the mark `T1` with a
    /// remark about a user.
    fn may_follow_step(self) -> bool {
        self.certain().is_some_and(|name| !["", "t", "user"].contains(&name.style.noun))
    }

    /// Returns the name, if it is certainly meant as a mark.
    pub(crate) fn certain(self) -> Option<Name> {
        match self {
            Self::Bare(name) | Self::Remarked(name) => Some(name),
            Self::Mention(_) | Self::Columns => None,
        }
    }
}

/// Returns the text after the number of a step or of a point in time: `Step 1`, `(1)`, `1.`, `t1:` or `T1 时刻`.
fn after_step(text: &str) -> Option<&str> {
    let text = undecorated(text);
    // The Chinese words `步骤` and `时刻` mean "step" and "instant". The empty word matches a bare number.
    let numbered = ["step", "time", "t", "步骤", ""].into_iter().find_map(|word| {
        strip(text, word).map(str::trim_start).filter(|rest| rest.starts_with(|next: char| next.is_ascii_digit()))
    })?;
    let rest = numbered.trim_start_matches(|next: char| next.is_ascii_digit()).trim_start();
    Some(rest.strip_prefix("时刻").unwrap_or(rest).trim_start_matches([':', ',', '.', '：', '，', '、']))
}

fn undecorated(text: &str) -> &str {
    text.trim_start_matches(|next: char| next.is_whitespace() || DECORATION.contains(next))
}

/// Like `str::strip_prefix`, in any letter case.
fn strip<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    let (start, rest) = text.split_at_checked(prefix.len())?;
    start.eq_ignore_ascii_case(prefix).then_some(rest)
}

/// Reads a spelled-out number at the start of a text, and returns it with the remaining text. Each row of `spellings`
/// has the words for 1, 2, 3 and 4.
fn strip_number<'a>(text: &'a str, spellings: &[[&str; 4]]) -> Option<(u8, &'a str)> {
    let mut words = spellings.iter().flat_map(|words| (1..).zip(words));
    words.find_map(|(number, word)| Some((number, strip(text, word)?)))
}

/// Like [`read_name`], but first skips any decoration and introductory words such as `in`.
fn read_introduced(text: &str) -> Option<(Name, &str)> {
    let mut text = undecorated(text);
    while let Some(rest) = INTRODUCTIONS.iter().find_map(|word| strip(text, word)) {
        text = rest.trim_start();
    }
    read_name(text)
}

/// Returns the name that a text begins with, and the rest.
pub(crate) fn read_name(text: &str) -> Option<(Name, &str)> {
    let (name, rest) = if let Some(rest) = strip(text, "either") {
        (Name { mark: Mark::Either, style: Style::STANDARD }, rest)
    } else if let Some((number, rest)) = strip_number(text, &ORDINALS) {
        let (noun, rest) = NOUNS.into_iter().find_map(|noun| Some((noun, strip(rest, noun)?)))?;
        (Name { mark: Mark::Session(number), style: Style { noun, is_lettered: false } }, rest)
    } else {
        // The empty noun matches a letter that stands alone, as in `A:`.
        NOUNS.into_iter().chain([""]).find_map(|noun| read_id(noun, strip(text, noun)?))?
    };
    let ends_at_word_boundary = !rest.starts_with(|next: char| next.is_ascii_alphanumeric());
    ends_at_word_boundary.then_some((name, rest))
}

/// Reads the number or the letter after a noun.
fn read_id<'a>(noun: &'static str, after: &'a str) -> Option<(Name, &'a str)> {
    // Only a noun of several letters may be followed by a separator, as in `session #1`.
    let is_word = noun.len() > 1;
    let text = if is_word { after.trim_start_matches([' ', '#', '_', '-']) } else { after };
    // In `Transaction T1`, skip the `T` before the number.
    let text = match text.strip_prefix('T') {
        Some(number) if is_word && number.starts_with(char::is_numeric) => number,
        _ => text,
    };
    let numbered = |number| Name { mark: Mark::Session(number), style: Style { noun, is_lettered: false } };
    let lettered = |number| Name { mark: Mark::Session(number), style: Style { noun, is_lettered: true } };
    let digit_count = text.find(|next: char| !next.is_ascii_digit()).unwrap_or(text.len());
    let (digits, rest) = text.split_at(digit_count);
    if !digits.is_empty() && !noun.is_empty() {
        return Some((numbered(digits.parse().ok()?), rest));
    }
    if is_word && let Some((number, rest)) = strip_number(text, &CARDINALS) {
        return Some((numbered(number), rest));
    }
    let letter = *text.as_bytes().first()?;
    // A lower-case letter must be set apart from the noun, so that `cond` is not read as connection D. A Chinese noun
    // needs no separator, as in `事务a`.
    let has_separator = text.len() < after.len();
    let is_apart = has_separator || !noun.is_ascii();
    let letter = if is_apart { letter.to_ascii_uppercase() } else { letter };
    // The letters A to F denote the sessions 1 to 6. They cannot follow a one-letter noun: otherwise an abbreviation
    // such as `SE` would be read as session E.
    let is_session_letter = noun.len() != 1 && (b'A'..=b'F').contains(&letter);
    is_session_letter.then(|| (lettered(letter - b'A' + 1), &text[1..]))
}
