//! Finds the glossary's terms in a plain text, so that they can be linked.

use super::Term;
use std::ops::Range;

/// An occurrence of a term in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mention<'a> {
    /// The bytes of the text that name the term.
    pub range: Range<usize>,
    /// The term.
    pub term: &'a Term,
}

/// Returns the first mention of each term in `text`, in order and without overlaps.
///
/// Of the names and aliases that start at the same place, the longest wins. English ones match whole words and their plurals,
/// with a hyphen or a space between words, and in any case unless they are abbreviations.
///
/// ```
/// use consistory_catalog::{ENGLISH_GLOSSARY, find_terms};
///
/// let text = "Sloppy quorums survive a network partition.";
/// let mentions = find_terms(ENGLISH_GLOSSARY, text);
/// let linked: Vec<&str> = mentions.into_iter().map(|mention| &text[mention.range]).collect();
/// assert_eq!(linked, ["Sloppy quorums", "network partition"]);
/// ```
pub fn find_terms<'a>(terms: impl IntoIterator<Item = &'a Term>, text: &str) -> Vec<Mention<'a>> {
    let with_initials = |term: &'a Term| term.names().map(move |name| (name.chars().next().map(fold), name, term));
    let names: Vec<_> = terms.into_iter().flat_map(with_initials).collect();
    let mut mentions: Vec<Mention<'a>> = Vec::new();
    let mut end = 0;
    for (start, character) in text.char_indices() {
        // A prefix such as `non-` or `pre-` changes the meaning of a word.
        let follows_word = text[..start].ends_with(|before| is_word_character(before) || before == '-');
        if start < end || (follows_word && is_word_character(character)) {
            continue;
        }
        let initial = Some(fold(character));
        let candidates = names.iter().filter(|(first, ..)| *first == initial);
        let matches = candidates.filter_map(|(_, name, term)| Some((matched_length(name, &text[start..])?, *term)));
        if let Some((length, term)) = matches.max_by_key(|(length, _)| *length) {
            end = start + length;
            if mentions.iter().all(|mention| mention.term.id != term.id) {
                mentions.push(Mention { range: start..end, term });
            }
        }
    }
    mentions
}

/// Returns the length in bytes of `name` or its plural, if `text` starts with it.
fn matched_length(name: &str, text: &str) -> Option<usize> {
    let mut rest = text;
    for expected in name.chars() {
        rest = rest.strip_prefix(|found| fold(found) == fold(expected))?;
    }
    let is_abbreviation = name.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
    if is_abbreviation && !text.starts_with(name) {
        return None;
    }
    if name.ends_with(is_word_character) {
        let mut endings = ["", "s", "es"].into_iter().filter_map(|ending| rest.strip_prefix(ending));
        rest = endings.find(|after| !after.starts_with(is_word_character))?;
    }
    Some(text.len() - rest.len())
}

fn fold(character: char) -> char {
    if matches!(character, '-' | '–') { ' ' } else { character.to_ascii_lowercase() }
}

fn is_word_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}

#[cfg(test)]
mod tests {
    use super::{Term, find_terms};

    fn check(text: &str, expected: &[&str]) {
        let term = |name, aliases| Term { id: name, name, definition: "", address: "", aliases, only: "" };
        let glossary = [
            term("Quorum", "法定人数"),
            term("Quorum read", "法定人数读"),
            term("Read", ""),
            term("CAP theorem", "CAP"),
        ];
        let found: Vec<&str> = find_terms(&glossary, text).into_iter().map(|mention| &text[mention.range]).collect();
        assert_eq!(found, expected, "{text}");
    }

    #[test]
    fn the_longest_name_wins_and_only_its_first_mention_counts() {
        check("A quorum read, a QUORUM-READ, then a quorum.", &["quorum read", "quorum"]);
        check("法定人数读需要法定人数，法定人数是多数。", &["法定人数读", "法定人数"]);
    }

    #[test]
    fn english_names_match_whole_words_and_plurals() {
        check("The thread is ready for a non-quorum read_repair.", &[]);
        check("Quorums serve reads", &["Quorums", "reads"]);
        check("由quorum决定", &["quorum"]);
        check("", &[]);
    }

    #[test]
    fn abbreviations_keep_their_case() {
        check("a cap, and CAP", &["CAP"]);
        check("the cap theorem", &["cap theorem"]);
    }
}
