//! Links the words of a text to what they name in a figure.
//!
//! Texts need no markup for this. The elements of a diagram declare their names, and any text can be searched for those
//! names: a walkthrough's step, a user's own narration, or a lesson.

use crate::{Emphasis, Message, Scene, Text, Tone, Translate, sort};
use consistory_kernel::{MessageId, ProcessId, ProcessStatus};
use core::ops::Range;

/// The lowest rank. If several targets share a name, the target with the highest rank determines the name's colour.
const ORDINARY_RANK: u32 = 0;
/// The least length of a phrase that is also recognised with a plural "s".
const PLURAL_LENGTH_MIN: usize = 4;

/// Something in a figure that a caption can name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A node or a client.
    Process(ProcessId),
    /// The item with this key.
    Item(String),
    /// A message.
    Message(MessageId),
    /// The line of a partition.
    Partition,
}

/// The names of the things in a figure, in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Vocabulary {
    phrases: Vec<Phrase>,
}

/// A name, with all the things that it refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Phrase {
    /// The name in lower case.
    text: String,
    /// The name's colour in a text. It is `None` for a common word, such as "follower". A common word is not coloured.
    /// It still counts as a mention, so its targets are not dimmed with the rest of the figure.
    tone: Option<Tone>,
    /// The highest rank among the targets. The target with that rank determines the tone.
    rank: u32,
    pub(crate) targets: Vec<Target>,
}

/// Words of a text that name something in a figure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The byte range of the words in the text.
    pub range: Range<usize>,
    /// The colour of the things that the words name.
    pub tone: Tone,
    /// The things that the words name.
    pub targets: Vec<Target>,
}

impl Vocabulary {
    /// Returns the mentions of names in a text, in the order of the text.
    pub fn links(&self, text: &str) -> Vec<Link> {
        let link = |(range, phrase): (Range<usize>, &Phrase)| {
            Some(Link { range, tone: phrase.tone?, targets: phrase.targets.clone() })
        };
        self.mentions(text).into_iter().filter_map(link).collect()
    }

    /// Adds the names and the labels of messages.
    pub fn add_messages(&mut self, messages: &[Message], translate: Translate<'_>) {
        // Client messages are left out. A command such as "x = 1" labels both a request and log entries, and should get
        // the colour of the log entries.
        for message in messages.iter().filter(|message| message.flight.tone != Tone::Client) {
            for name in [&message.flight.name, &message.label] {
                self.add(&translate(name), message.tone(), Target::Message(message.flight.id));
            }
        }
    }

    /// Adds the names, roles and epochs of the processes, and the word for a partition.
    pub(crate) fn add_scene(&mut self, scene: &Scene, translate: Translate<'_>) {
        for card in &scene.cards {
            let target = Target::Process(card.id);
            self.add(&card.name, Tone::Neutral, target.clone());
            if matches!(card.status, ProcessStatus::Up | ProcessStatus::Paused) {
                let tone = (card.emphasis != Emphasis::Plain).then_some(card.tone);
                self.add_ranked(&translate(&card.role), tone, ORDINARY_RANK, target.clone());
                // The badge is the node's epoch, such as "term 2". A badge without a translation key may be a bare
                // number. Such a badge is left out, because it would match unrelated numbers in the text.
                if !card.badge.is_plain() {
                    self.add(&translate(&card.badge), card.tone, target);
                }
            }
        }
        for client in &scene.clients {
            self.add(&client.name, Tone::Client, Target::Process(client.id));
        }
        if !scene.groups.is_empty() {
            self.add_all(&translate(&Text::key("figure.words.partition")), Tone::Bad, &Target::Partition);
        }
    }

    /// Adds a name. If targets of different colours share the name, the name gets the neutral colour.
    pub(crate) fn add(&mut self, name: &str, tone: Tone, target: Target) {
        self.add_ranked(name, Some(tone), ORDINARY_RANK, target);
    }

    /// Adds names that are separated by `|`.
    pub(crate) fn add_all(&mut self, names: &str, tone: Tone, target: &Target) {
        for name in names.split('|') {
            self.add(name, tone, target.clone());
        }
    }

    /// Adds a name. If several targets share it, the one with the highest rank determines its colour.
    pub(crate) fn add_ranked(&mut self, name: &str, tone: Option<Tone>, rank: u32, target: Target) {
        match self.phrases.iter_mut().find(|phrase| phrase.text.eq_ignore_ascii_case(name)) {
            Some(phrase) => {
                if rank > phrase.rank {
                    phrase.tone = tone;
                    phrase.rank = rank;
                } else if rank == phrase.rank && phrase.tone != tone {
                    phrase.tone = Some(Tone::Neutral);
                }
                if !phrase.targets.contains(&target) {
                    phrase.targets.push(target);
                }
            }
            None if name.is_empty() => {}
            None => self.phrases.push(Phrase { text: name.to_ascii_lowercase(), tone, rank, targets: vec![target] }),
        }
    }

    /// Returns every mention in the order of the text. If two mentions overlap, only the longer mention is kept.
    pub(crate) fn mentions(&self, text: &str) -> Vec<(Range<usize>, &Phrase)> {
        let text = text.to_ascii_lowercase();
        let mut matches = Vec::new();
        for phrase in &self.phrases {
            matches.extend(occurrences(&text, &phrase.text).map(|range| (range, phrase)));
        }
        sort::by_key(&mut matches, |(range, _)| core::cmp::Reverse(range.len()));
        let mut disjoint: Vec<(Range<usize>, &Phrase)> = Vec::new();
        for (range, phrase) in matches {
            // `disjoint` is in the order of the text. A match is inserted if it ends before the next one starts.
            let index = disjoint.partition_point(|(other, _)| other.end <= range.start);
            if disjoint.get(index).is_none_or(|(next, _)| range.end <= next.start) {
                disjoint.insert(index, (range, phrase));
            }
        }
        disjoint
    }
}

/// Returns the byte ranges at which a phrase or its plural occurs in a text. A match inside a longer word or number is
/// skipped.
fn occurrences<'t>(text: &'t str, phrase: &'t str) -> impl Iterator<Item = Range<usize>> + 't {
    let has_plural = phrase.len() >= PLURAL_LENGTH_MIN && phrase.ends_with(|last: char| last.is_ascii_alphabetic());
    text.match_indices(phrase).filter_map(move |(start, _)| {
        let mut end = start + phrase.len();
        if has_plural && text[end..].starts_with('s') {
            end += 1;
        }
        let is_within_word = word_continues(phrase.chars().next(), &mut text[..start].chars().rev())
            || word_continues(phrase.chars().next_back(), &mut text[end..].chars());
        (!is_within_word).then_some(start..end)
    })
}

/// Returns whether a word goes on beyond one end of a match. `edge` is the match's character at that end, and `beyond`
/// yields the text's characters from there outward. A single `.` or `-` does not end a word, as in "2.n1" or
/// "pre-vote".
fn word_continues(edge: Option<char>, beyond: &mut dyn Iterator<Item = char>) -> bool {
    let next = match beyond.next() {
        Some('.' | '-') => beyond.next(),
        next => next,
    };
    let is_alphanumeric = |character: char| character.is_ascii_alphanumeric();
    edge.is_some_and(is_alphanumeric) && next.is_some_and(is_alphanumeric)
}

/// Returns whether a caption contains a name, ignoring upper and lower case.
pub(crate) fn mentions(caption: &str, name: &str) -> bool {
    !name.is_empty() && occurrences(&caption.to_ascii_lowercase(), &name.to_ascii_lowercase()).next().is_some()
}

#[cfg(test)]
mod tests {
    use super::{Target, Vocabulary};
    use crate::Tone;

    /// Returns the parts of `text` that are linked by a vocabulary with these names.
    fn linked_words<'t>(names: &[&str], text: &'t str) -> Vec<&'t str> {
        let mut vocabulary = Vocabulary::default();
        for name in names {
            vocabulary.add(name, Tone::Good, Target::Item((*name).to_owned()));
        }
        vocabulary.links(text).into_iter().map(|link| &text[link.range]).collect()
    }

    #[test]
    fn only_whole_words_and_numbers_are_linked() {
        let nothing: [&str; 0] = [];
        assert_eq!(linked_words(&["n1", "term 1"], "n12 is in term 10, with ballot 2.n1."), nothing);
        assert_eq!(linked_words(&["1.1", "vote"], "1.10 has a pre-vote"), nothing);
        assert_eq!(linked_words(&["n1", "term 1"], "Term 1 is n1's."), ["Term 1", "n1"]);
        assert_eq!(linked_words(&["k1", "领导者"], "领导者把k1移走"), ["领导者", "k1"]);
    }

    #[test]
    fn a_name_is_linked_in_its_longest_form() {
        assert_eq!(
            linked_words(&["vote", "n1"], "n1 has two votes, and n1 needs one vote more"),
            ["n1", "votes", "n1", "vote"]
        );
        assert_eq!(linked_words(&["index", "commit index"], "the commit index"), ["commit index"]);
    }
}
