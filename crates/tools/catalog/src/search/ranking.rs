//! An inverted index of the entries' texts, and the scores that order the results.
//!
//! Each word of a query is weighted by its rarity. An entry scores for the words that it has in any of its texts, and again
//! for the one name that is most like the whole query.
//!
//! If a query is a few keywords, an entry must match nearly all of them. If it is a sentence, the best entry will lack
//! many of its words, so a smaller share must match, and each word also matches its synonyms.

use super::HitKind;
use super::entries::{IndexEntry, Role};
use super::lexicon::{is_filler, synonyms};
use super::words::{Word, fold, is_chinese, joined, split};
use consistory_session::scenario::slices::after_item;
use std::collections::{BTreeMap, HashMap};

/// The weight of a filler word, relative to another word.
const FILLER_WEIGHT: f64 = 0.04;
/// The similarity of a word to its synonyms.
const SYNONYM_SIMILARITY: f64 = 0.8;
/// The number of words from which a query is a sentence.
const SENTENCE_WORDS: usize = 4;
/// The number of words, besides filler, from which a query asks for more than a definition.
const SPECIFIC_WORDS: usize = 3;
/// The factor on the scores of questions for such a query.
const QUESTION_WEIGHT: f64 = 1.15;

/// How closely a result must match a query.
struct Tolerance {
    /// The share of the query's weight that an entry must match, unless the query contains one of its names.
    matched_min: f64,
    /// The share of the query's weight that such a name must have.
    named_min: f64,
    /// The share of the best score that a result must reach.
    score_min: f64,
    /// The length from which an unknown word may be a typo. In a sentence, a short unknown word is usually correct but
    /// not indexed.
    typo_length_min: usize,
    /// The factor by which a word counts less if no entry has it.
    unknown_weight: f64,
    /// The factor by which a word counts less if only descriptions have it. However rare it is, it is no technical term.
    incidental_weight: f64,
    /// The factor on the scores of lessons and parameters. The many keywords of a lesson match by accident, and a
    /// parameter answers no question.
    indirect_weight: f64,
    has_synonyms: bool,
}

impl Tolerance {
    const KEYWORDS: Self = Self {
        matched_min: 0.55,
        named_min: 0.25,
        score_min: 0.05,
        typo_length_min: 4,
        unknown_weight: 1.0,
        incidental_weight: 1.0,
        indirect_weight: 1.0,
        has_synonyms: false,
    };
    const SENTENCE: Self = Self {
        matched_min: 0.3,
        named_min: 0.08,
        score_min: 0.15,
        typo_length_min: 6,
        unknown_weight: 0.2,
        incidental_weight: 0.4,
        indirect_weight: 0.6,
        has_synonyms: true,
    };
}

/// A text, and the entries that have it in the same role.
#[derive(Debug)]
struct Field {
    entries: Vec<usize>,
    role: Role,
    /// For a name, its number of distinct words, in which filler counts less. For other texts, `None`.
    name_length: Option<f64>,
}

/// The words and names of all entries.
#[derive(Debug)]
pub(super) struct Ranking {
    kinds: Vec<HitKind>,
    fields: Vec<Field>,
    /// Each word, and the fields that have it.
    vocabulary: Vec<(Word, Vec<usize>)>,
    /// Each [`joined`] name, and the fields that equal it.
    names: HashMap<String, Vec<usize>>,
}

/// How much of a query something matches.
#[derive(Clone, Copy, Default)]
struct Tally {
    /// The weight of the query's words that it has.
    matched: f64,
    /// The same, reduced for inexact matches.
    score: f64,
    /// The number of those words, in which filler counts less.
    length: f64,
}

impl Tally {
    fn add(&mut self, weight: f64, quality: f64, length: f64) {
        self.matched += weight;
        self.score += weight * quality;
        self.length += length;
    }
}

impl Ranking {
    pub(super) async fn new(entries: &[IndexEntry]) -> Self {
        let mut owners = BTreeMap::<(Role, &str), Vec<usize>>::new();
        for (position, entry) in entries.iter().enumerate() {
            for text in &entry.texts {
                owners.entry(*text).or_default().push(position);
            }
        }
        let mut fields = Vec::new();
        let mut names = HashMap::<String, Vec<usize>>::new();
        let mut postings = HashMap::<String, Vec<usize>>::new();
        for (field, ((role, text), entries)) in owners.into_iter().enumerate() {
            let text = fold(text);
            let words = split(&text);
            let is_name = matches!(role, Role::Title | Role::Alias | Role::Keyword | Role::System);
            let mut name_length = is_name.then_some(0.0);
            for &word in &words {
                match postings.get_mut(word) {
                    Some(list) if list.last() == Some(&field) => continue,
                    Some(list) => list.push(field),
                    None => _ = postings.insert(word.to_owned(), vec![field]),
                }
                name_length = name_length.map(|length| length + length_of(word));
            }
            if is_name {
                names.entry(joined(&words)).or_default().push(field);
            }
            fields.push(Field { entries, role, name_length });
            after_item(field).await;
        }
        let vocabulary = postings.into_iter().map(|(word, fields)| (Word::new(&word), fields)).collect();
        Self { kinds: entries.iter().map(|entry| entry.kind).collect(), fields, vocabulary, names }
    }

    /// Returns the positions of the entries that match a query, best first.
    pub(super) fn rank(&self, query: &str) -> Vec<usize> {
        let query = fold(query);
        let words = split(&query);
        if words.is_empty() {
            return Vec::new();
        }
        let tolerance = if words.len() < SENTENCE_WORDS { Tolerance::KEYWORDS } else { Tolerance::SENTENCE };
        let mut scores = self.score_words(&words, &tolerance);
        let is_specific = words.iter().filter(|word| !is_filler(word)).count() >= SPECIFIC_WORDS;
        for (score, kind) in scores.iter_mut().zip(&self.kinds) {
            *score *= match kind {
                HitKind::Lesson | HitKind::Parameter => tolerance.indirect_weight,
                HitKind::Question if is_specific => QUESTION_WEIGHT,
                _ => 1.0,
            };
        }
        // A name that equals the query gets the highest score of its role, however either is divided into words.
        for field in self.names.get(&joined(&words)).into_iter().flatten().map(|field| &self.fields[*field]) {
            for &entry in &field.entries {
                scores[entry] = scores[entry].max(2.0 * role_weight(field.role) * role_weight(field.role));
            }
        }
        let mut scores: Vec<_> =
            scores.iter().zip(&self.kinds).map(|(score, kind)| score * kind_weight(*kind)).enumerate().collect();
        let best = scores.iter().map(|(_, score)| *score).fold(0.0, f64::max);
        scores.retain(|(_, score)| *score > best * tolerance.score_min);
        scores.sort_by(|(_, one), (_, other)| other.total_cmp(one));
        scores.into_iter().map(|(entry, _)| entry).collect()
    }

    /// Returns the score of each entry, from 0 to 2.
    fn score_words(&self, words: &[&str], tolerance: &Tolerance) -> Vec<f64> {
        let matches: Vec<_> =
            (1..).zip(words).map(|(count, word)| self.fields_with(word, count == words.len(), tolerance)).collect();
        let mut entries = vec![Tally::default(); self.kinds.len()];
        let mut fields = BTreeMap::<usize, Tally>::new();
        let mut total = 0.0;
        for (position, (word, found)) in words.iter().zip(&matches).enumerate() {
            if words[..position].contains(word) {
                continue;
            }
            let mut qualities = BTreeMap::<usize, f64>::new();
            for (field, similarity) in found {
                let field = &self.fields[*field];
                for entry in &field.entries {
                    raise(&mut qualities, *entry, similarity * role_weight(field.role));
                }
            }
            let length = length_of(word);
            let weight = length * rarity(qualities.len(), entries.len()) * pair_weight(word, &matches, position);
            let is_incidental =
                !found.is_empty() && found.keys().all(|field| self.fields[*field].role == Role::Description);
            let weight = if is_incidental { weight * tolerance.incidental_weight } else { weight };
            total += if found.is_empty() { weight * tolerance.unknown_weight } else { weight };
            for (entry, quality) in qualities {
                entries[entry].add(weight, quality, length);
            }
            for (field, similarity) in found {
                fields.entry(*field).or_default().add(weight, *similarity, length);
            }
        }
        let mut names = vec![0.0_f64; entries.len()];
        let mut is_relevant: Vec<bool> =
            entries.iter().map(|tally| tally.matched >= tolerance.matched_min * total).collect();
        for (field, tally) in fields {
            let field = &self.fields[field];
            let Some(length) = field.name_length else { continue };
            let share_of_name = (tally.length / length).min(1.0);
            let share_of_query = tally.score / total;
            let likeness = role_weight(field.role) * share_of_name * share_of_query * share_of_query;
            for &entry in &field.entries {
                names[entry] = names[entry].max(likeness);
                is_relevant[entry] |= share_of_name > 0.9 && share_of_query >= tolerance.named_min;
            }
        }
        // The product puts an entry that has all the words before one that is named after some of them.
        let scores =
            entries.iter().map(|tally| tally.score / total).zip(names).map(|(words, name)| words * (words + name));
        scores.zip(is_relevant).map(|(score, is_relevant)| if is_relevant { score } else { 0.0 }).collect()
    }

    /// Returns the fields that have a word, each with its similarity. Only a word that no field has can be a typo.
    fn fields_with(&self, word: &str, is_last: bool, tolerance: &Tolerance) -> BTreeMap<usize, f64> {
        let typed = Word::new(word);
        let synonyms: Vec<Word> =
            if tolerance.has_synonyms { synonyms(word).map(Word::new).collect() } else { Vec::new() };
        let found = self.fields_where(|indexed| {
            let is_synonym = synonyms.iter().any(|synonym| synonym.is_form_of(indexed));
            typed.similarity(indexed, is_last).max(if is_synonym { SYNONYM_SIMILARITY } else { 0.0 })
        });
        let is_known = !found.is_empty() || is_filler(word) || word.len() < tolerance.typo_length_min;
        if is_known { found } else { self.fields_where(|indexed| typed.similarity_with_typos(indexed)) }
    }

    fn fields_where(&self, similarity: impl Fn(&Word) -> f64) -> BTreeMap<usize, f64> {
        let mut found = BTreeMap::new();
        for (word, fields) in &self.vocabulary {
            let similarity = similarity(word);
            if similarity > 0.0 {
                for field in fields {
                    raise(&mut found, *field, similarity);
                }
            }
        }
        found
    }
}

/// Returns the factor by which a word of a query counts less if it is an unknown pair of Chinese characters. Such a pair
/// usually just spans two words, so only its characters that belong to no known pair count.
fn pair_weight(word: &str, matches: &[BTreeMap<usize, f64>], position: usize) -> f64 {
    let is_known = |position: usize| matches.get(position).is_some_and(|fields| !fields.is_empty());
    if !word.starts_with(is_chinese) || is_known(position) {
        return 1.0;
    }
    match (position.checked_sub(1).is_some_and(is_known), is_known(position + 1)) {
        (true, true) => 0.0,
        (true, false) | (false, true) => 0.25,
        (false, false) => 1.0,
    }
}

fn raise(values: &mut BTreeMap<usize, f64>, key: usize, value: f64) {
    let highest = values.entry(key).or_default();
    *highest = highest.max(value);
}

fn length_of(word: &str) -> f64 {
    if is_filler(word) { FILLER_WEIGHT } else { 1.0 }
}

/// Returns the inverse document frequency of a word that `count` entries have. An integer logarithm gives the same order of
/// results on every platform.
fn rarity(count: usize, entries: usize) -> f64 {
    f64::from((entries / (count + 1)).max(1).ilog2() + 2)
}

fn role_weight(role: Role) -> f64 {
    match role {
        Role::Title => 1.0,
        Role::Alias => 0.97,
        Role::Keyword => 0.9,
        Role::System | Role::Context => 0.85,
        Role::Description => 0.35,
    }
}

fn kind_weight(kind: HitKind) -> f64 {
    match kind {
        HitKind::Protocol | HitKind::Term | HitKind::Tool | HitKind::Question => 1.0,
        HitKind::Lesson | HitKind::Challenge | HitKind::Comparison | HitKind::Scenario => 0.92,
        HitKind::Parameter => 0.75,
    }
}
