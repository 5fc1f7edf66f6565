//! Reads the name of a session, such as `T1`, `Session A` or `事务一`.

use super::words::{head, is_among, words};
use crate::typed::folded;

/// The words that precede a session's number or letter, with spaces between them. The first match wins, so a long word
/// such as `transaction` must be listed before its abbreviations.
const NOUNS: &str = "transaction connection terminal session console process client thread window worker trans tran \
                     term conn sess user con tab trx txn tx t s c 事务 会话 终端 窗口 连接 客户端 线程 交易 會話";
/// The words that may precede a name, as in `In the second session`.
const INTRODUCTIONS: [&str; 5] = ["back ", "in ", "on ", "the ", "在"];
/// The numbers 1 to 4 in English and in Chinese.
const CARDINALS: [[&str; 4]; 2] = [["one", "two", "three", "four"], ["一", "二", "三", "四"]];
/// The first four ordinal numbers, as in `second session`.
const ORDINALS: [[&str; 4]; 2] = [["first ", "second ", "third ", "fourth "], ["第一个", "第二个", "第三个", "第四个"]];
/// The characters that people draw around a name, as in `=== T1 ===`.
const DECORATION: &str = "-=*#/|_~<>[]()【】";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Name {
    /// The session's number. This is `None` for `either`, which says that any session may send the statement.
    pub(super) session: Option<u8>,
    /// The word before the number or letter. `Session 1` and `Transaction 1` need not denote the same session.
    pub(super) noun: &'static str,
}

/// How a text begins with a session's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Label {
    /// Only the name: `T1`.
    Bare(Name),
    /// Punctuation separates the name from a remark: `T1, blocks`.
    Remarked(Name),
    /// The name begins a sentence or a list of names, and assigns nothing: `T2 cannot see this`, `T1    T2`.
    Mention(Name),
}

impl Label {
    /// Reads a text that has been [`folded`]. The number of a step may precede the name.
    pub(super) fn read(text: &str) -> Option<Self> {
        let (name, rest) = read_introduced(read_step(text).map_or(text, |(_, rest)| rest))?;
        // In Chinese, the word for "in" comes after the name: `事务一中` means "in transaction 1".
        let rest = rest.strip_prefix('中').unwrap_or(rest).trim_start();
        if undecorated(rest).trim_matches([':', '.', '。', '*']).is_empty() {
            return Some(Self::Bare(name));
        }
        // A lone letter is a name only before a colon.
        if name.noun.is_empty() {
            return rest.starts_with(':').then_some(Self::Remarked(name));
        }
        // A further name makes a list, the titles of columns, or a point in time with its session: `T1: Session A`.
        // But in `T1: T2 waits`, it only begins the remark.
        let next_name = read_introduced(rest.trim_start_matches([':', ',', '&', '、']));
        let is_list = next_name.is_some_and(|(other, after)| {
            !other.noun.is_empty() && other != name && !after.trim_start().starts_with(char::is_alphabetic)
        });
        let is_sentence = rest.starts_with(|next: char| next.is_alphanumeric() || next == '\'');
        let is_mention = is_list || (is_sentence && read_step(rest).is_none());
        Some(if is_mention { Self::Mention(name) } else { Self::Remarked(name) })
    }

    pub(super) fn name(self) -> Name {
        let (Self::Bare(name) | Self::Remarked(name) | Self::Mention(name)) = self;
        name
    }
}

/// Returns the name that a text consists of.
pub(super) fn bare_name(text: &str) -> Option<Name> {
    if let Label::Bare(name) = Label::read(text)? { Some(name) } else { None }
}

/// Returns whether a text, as it was typed, begins with a session's name.
pub(crate) fn begins_with_name(text: &str) -> bool {
    Label::read(&folded(head(text))).is_some()
}

/// Returns whether a text is only some word with a number or letter, as in `Box 2`, and so may name a session.
fn resembles_name(text: &str) -> bool {
    let text = undecorated(text);
    let rest = text.trim_start_matches(char::is_alphabetic);
    let is_last = |(_, after): (u8, &str)| undecorated(after).trim_matches(':').is_empty();
    rest.len() < text.len() && read_step(text).is_none() && read_id("word", rest).is_some_and(is_last)
}

/// Returns whether a text speaks of a session other than `own`: by a name, by a noun such as `terminal`, or as `another`.
pub(super) fn speaks_of_other(text: &str, own: Option<Name>) -> bool {
    if resembles_name(text) && bare_name(text).is_none() {
        return true;
    }
    words(text).any(|(offset, word)| match read_introduced(head(&text[offset..])) {
        // `user 1` is usually a row of a table.
        Some((name, _)) if !["", "user"].contains(&name.noun) => own.is_none_or(|own| own.session != name.session),
        _ if word.is_ascii() => {
            (is_noun(word) && !is_among(word, "user transaction"))
                || is_among(word, "another other both meanwhile shell")
        }
        // Chinese has no spaces between its words.
        _ => word.char_indices().any(|(inner, _)| {
            let rest = head(&text[offset + inner..]);
            let is_name = read_introduced(rest).is_some_and(|(name, _)| Some(name) != own);
            is_name || ["另", "会话", "终端", "窗口"].iter().any(|sign| rest.starts_with(sign))
        }),
    })
}

/// Returns whether a word is one of the long [`NOUNS`], such as `session`.
pub(super) fn is_noun(word: &str) -> bool {
    word.len() > 3 && is_among(word, NOUNS)
}

/// Reads `step 3` at the start of a text, and returns the number and the rest.
pub(super) fn read_step(text: &str) -> Option<(u32, &str)> {
    let text = undecorated(text);
    let from_number = strip(text, "step").or_else(|| strip(text, "步骤"))?.trim_start();
    let (digits, rest) = split_digits(from_number);
    Some((digits.parse().ok()?, rest.trim_start_matches([':', ',', '.', '、'])))
}

/// Returns the step that a comment gives, before or directly after any name: `step 3`, `T1, step 3`.
pub(super) fn step_in(comment: &str) -> Option<u32> {
    let after_name = || read_step(read_introduced(comment)?.1.trim_start_matches([':', ',']));
    read_step(comment).or_else(after_name).map(|(step, _)| step)
}

pub(super) fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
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

/// Returns the name that a text begins with, after any decoration and [`INTRODUCTIONS`], and the rest.
fn read_introduced(text: &str) -> Option<(Name, &str)> {
    let mut text = undecorated(text);
    while let Some(rest) = INTRODUCTIONS.iter().find_map(|word| strip(text, word)) {
        text = rest.trim_start();
    }
    let (name, rest) = if let Some(rest) = strip(text, "either") {
        (Name { session: None, noun: "either" }, rest)
    } else if let Some((number, rest)) = strip_number(text, &ORDINALS) {
        NOUNS.split(' ').find_map(|noun| Some((Name { session: Some(number), noun }, strip(rest, noun)?)))?
    } else {
        // The empty noun matches a letter that stands alone, as in `A:`.
        NOUNS.split(' ').chain([""]).find_map(|noun| {
            let (number, rest) = read_id(noun, strip(text, noun)?)?;
            Some((Name { session: Some(number), noun }, rest))
        })?
    };
    // A version or a section, as in `client 8.0`, is no name.
    let has_fraction = rest.strip_prefix('.').is_some_and(|after| !split_digits(after).0.is_empty());
    let ends_word = !rest.starts_with(|next: char| next.is_ascii_alphanumeric() || next == '_');
    (ends_word && !has_fraction).then_some((name, rest))
}

/// Reads the number or the letter after a noun.
pub(super) fn read_id<'a>(noun: &str, after: &'a str) -> Option<(u8, &'a str)> {
    // Only a noun of several letters may be followed by a separator, as in `session #1`.
    let is_word = noun.len() > 1;
    let text = if is_word { after.trim_start_matches([' ', '#', '_', '-']) } else { after };
    // In `Transaction T1`, skip the `T` before the number.
    let text = match text.strip_prefix('T') {
        Some(number) if is_word && number.starts_with(char::is_numeric) => number,
        _ => text,
    };
    let (digits, rest) = split_digits(text);
    if !digits.is_empty() && !noun.is_empty() {
        return Some((digits.parse().ok()?, rest));
    }
    if is_word && let Some(spelled) = strip_number(text, &CARDINALS) {
        return Some(spelled);
    }
    let letter = *text.as_bytes().first()?;
    // A lower-case letter must be set apart from the noun, so that `cond` is not read as connection D. A Chinese noun
    // needs no separator, as in `事务a`.
    let is_apart = text.len() < after.len() || !noun.is_ascii();
    let letter = if is_apart { letter.to_ascii_uppercase() } else { letter };
    // The letters A to F denote the sessions 1 to 6. They cannot follow a one-letter noun: otherwise an abbreviation
    // such as `SE` would be read as session E.
    let is_session_letter = noun.len() != 1 && (b'A'..=b'F').contains(&letter);
    is_session_letter.then(|| (letter - b'A' + 1, &text[1..]))
}
