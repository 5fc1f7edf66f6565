//! Splits a text into words, and measures how well a typed word matches an indexed one.
//!
//! Chinese has no spaces, so each pair of adjacent characters counts as a word.

use super::lexicon::chinese_filler;

/// Endings that derive one English word from another, longest first. They are in the spelling of [`standard`].
const SUFFIXES: [&str; 14] =
    ["ability", "ation", "ating", "able", "ated", "ency", "ate", "ent", "ing", "ion", "ed", "ly", "e", "y"];

/// Returns a text in lower case, with full-width characters as ASCII and without the endings `'s` and `'t`.
pub(super) fn fold(text: &str) -> String {
    let fold_character = |character: char| match character {
        '\u{FF01}'..='\u{FF5E}' => char::from_u32(u32::from(character) - 0xFEE0).unwrap_or(character),
        '’' => '\'',
        // Most other characters are Chinese, and the tables of cases are slow to search.
        _ if character.is_ascii() || is_chinese(character) => character,
        _ => character.to_lowercase().next().unwrap_or(character),
    };
    let folded: String = text.chars().map(|character| fold_character(character).to_ascii_lowercase()).collect();
    folded.replace("'s", "").replace("'t", "")
}

/// Returns the words of a [folded](fold) text.
pub(super) fn split(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let length = if let Some(filler) = chinese_filler(rest) {
            words.push(filler);
            filler.len()
        } else if is_chinese(first) {
            push_pairs(rest, &mut words)
        } else if first.is_alphanumeric() {
            let end = rest.find(|next: char| is_chinese(next) || !next.is_alphanumeric()).unwrap_or(rest.len());
            words.push(&rest[..end]);
            end
        } else {
            first.len_utf8()
        };
        rest = &rest[length..];
    }
    words
}

/// Adds the pairs of the Chinese characters that start `text`, or the only such character. Returns their length in bytes.
fn push_pairs<'a>(text: &'a str, words: &mut Vec<&'a str>) -> usize {
    let mut previous = None;
    let mut end = 0;
    for (start, character) in text.char_indices() {
        if !is_chinese(character) || chinese_filler(&text[start..]).is_some() {
            break;
        }
        end = start + character.len_utf8();
        words.extend(previous.replace(start).map(|previous| &text[previous..end]));
    }
    if previous == Some(0) {
        words.push(&text[..end]);
    }
    end
}

pub(super) fn is_chinese(character: char) -> bool {
    matches!(character, '\u{3400}'..='\u{9FFF}')
}

/// Returns a phrase without separators, so that "Map-Reduce" equals `MapReduce`, and "2 phase commits" "two-phase commit".
pub(super) fn joined(words: &[&str]) -> String {
    standard(&words.iter().map(|word| spell_digit(word)).collect::<String>())
}

fn spell_digit(word: &str) -> &str {
    match word {
        "1" => "one",
        "2" => "two",
        "3" => "three",
        other => other,
    }
}

/// Returns one form for the singular and plural of a word in US and UK spelling. It need not be a correct spelling.
fn standard(word: &str) -> String {
    if !word.is_ascii() || word.len() <= 3 {
        return spell_digit(word).to_owned();
    }
    let singular = match word.as_bytes() {
        [.., b'i', b'e', b's'] => format!("{}y", &word[..word.len() - 3]),
        [.., b's', b's' | b'h', b'e', b's'] | [.., b'x', b'e', b's'] => word[..word.len() - 2].to_owned(),
        [.., before, b's'] if !b"su".contains(before) => word[..word.len() - 1].to_owned(),
        _ => word.to_owned(),
    };
    respell(&singular)
}

/// Removes the differences between US and UK spelling from an ASCII word.
fn respell(word: &str) -> String {
    // The start is kept, so that "four" stays distinct from "for".
    let (start, rest) = word.split_at(word.len().min(2));
    [start, &rest.replace('z', "s").replace("our", "or").replace("ll", "l").replace("tre", "ter")].concat()
}

/// A word, with the forms in which it is compared.
#[derive(Debug)]
pub(super) struct Word {
    text: String,
    standard: String,
    /// The length of `standard` without a suffix.
    stem: usize,
}

impl Word {
    pub(super) fn new(text: &str) -> Self {
        let standard = standard(text);
        let suffixes = if text.is_ascii() { &SUFFIXES[..] } else { &[] };
        let stem = suffixes.iter().filter_map(|suffix| standard.strip_suffix(suffix)).find(|stem| stem.len() >= 4);
        Self { text: text.to_owned(), stem: stem.map_or(standard.len(), str::len), standard }
    }

    /// Returns whether another word differs at most in number and spelling.
    pub(super) fn is_form_of(&self, other: &Self) -> bool {
        self.standard == other.standard
    }

    /// Returns how well this typed word matches an indexed one, from 0 to 1. An unfinished word also matches as a prefix.
    pub(super) fn similarity(&self, indexed: &Self, is_unfinished: bool) -> f64 {
        let is_prefix = || indexed.text.starts_with(&self.text) || indexed.standard.starts_with(&self.standard);
        let is_one_chinese_character = || self.text.strip_prefix(is_chinese) == Some("");
        if self.is_form_of(indexed) {
            1.0
        } else if self.standard[..self.stem] == indexed.standard[..indexed.stem] {
            0.8
        } else if (is_unfinished && is_prefix()) || (is_one_chinese_character() && indexed.text.contains(&self.text)) {
            0.65
        } else {
            0.0
        }
    }

    /// Returns how well this word matches an indexed one if it has typos: one from four letters on, and two from eight.
    pub(super) fn similarity_with_typos(&self, indexed: &Self) -> f64 {
        let allowed = (self.text.len() / 4).min(2);
        let is_near = |typed: &str, known: &str| typed.len().abs_diff(known.len()) <= allowed && known.is_ascii();
        if !self.text.is_ascii() || !is_near(&self.standard, &indexed.standard) {
            return 0.0;
        }
        // A typo can hide the ending or the spelling that the standard form would remove.
        let forms = [(&self.text, &indexed.text), (&self.standard, &indexed.standard)];
        match forms.into_iter().map(|(typed, known)| strsim::osa_distance(typed, known)).min() {
            Some(1) if allowed >= 1 => 0.9,
            Some(2) if allowed >= 2 => 0.7,
            _ => 0.0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Word, fold, joined, split, standard};

    #[test]
    fn texts_are_split_into_words_and_chinese_pairs() {
        assert_eq!(split(&fold("Brewer’s ２ＰＣ, read_repair")), ["brewer", "2pc", "read", "repair"]);
        assert_eq!(split("raft的向量时钟算法，锁"), ["raft", "的", "向量", "量时", "时钟", "算法", "锁"]);
        assert!(split(" ？—").is_empty());
    }

    #[test]
    fn spellings_and_plurals_have_one_standard_form() {
        let pairs = [
            ("rumours", "rumor"),
            ("linearisable", "linearizable"),
            ("duelling", "dueling"),
            ("centres", "center"),
            ("retries", "retry"),
            ("crashes", "crash"),
            ("processes", "process"),
            ("leases", "lease"),
            ("2", "two"),
        ];
        for (one, other) in pairs {
            assert_eq!(standard(one), standard(other));
        }
        assert_ne!(standard("four"), standard("for"));
        assert_eq!(joined(&["2", "phase", "commits"]), joined(&["twophase", "commit"]));
    }

    #[test]
    fn the_same_word_matches_better_than_a_derived_or_longer_one() {
        let similarity = |indexed, is_unfinished| Word::new("replicate").similarity(&Word::new(indexed), is_unfinished);
        assert!(similarity("replicates", true) > similarity("replication", true));
        assert!(similarity("replication", true) > similarity("replicatedlog", true));
        assert!(similarity("replicatedlog", true) > similarity("replicatedlog", false));
    }

    #[test]
    fn longer_words_may_have_more_typos() {
        let matches = |typed, indexed| Word::new(typed).similarity_with_typos(&Word::new(indexed)) > 0.0;
        assert!(matches("rfat", "raft") && matches("kadmelya", "kademlia"));
        assert!(!matches("cat", "cap") && !matches("markel", "merkle") && !matches("向量", "向上"));
    }
}
