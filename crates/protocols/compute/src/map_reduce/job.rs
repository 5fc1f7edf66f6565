//! The word count job: input splits and the map and reduce functions.

use consistory_kernel::Map;
use consistory_protocol_api::blocks::hashing::hash_of;
use consistory_protocol_api::blocks::numbers::index;
use std::rc::Rc;

/// The maximum length of an input text, in characters.
pub(super) const CHARS_MAX: usize = 20_000;

/// The number of occurrences of each word.
pub(super) type Counts = Map<Rc<str>, u32>;

/// The input text, split into words.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Job {
    pub(super) words: Vec<Rc<str>>,
}

impl Job {
    /// Tokenises a text. A word consists of letters, digits and inner apostrophes, and each Chinese character is a
    /// word.
    pub(super) fn tokenise(text: &str) -> Self {
        let mut spaced = String::new();
        for character in text.chars().flat_map(char::to_lowercase) {
            match character {
                '\u{3400}'..='\u{9fff}' | '\u{20000}'..='\u{323af}' => spaced.extend([' ', character, ' ']),
                '\'' | '’' => spaced.push('\''),
                // Combining diacritical marks.
                '\u{300}'..='\u{36f}' => spaced.push(character),
                _ => spaced.push(if character.is_alphanumeric() { character } else { ' ' }),
            }
        }
        let words = spaced.split(' ').map(|word| word.trim_matches('\''));
        Self { words: words.filter(|word| !word.is_empty()).map(Rc::from).collect() }
    }

    /// Returns the input split of map task `task` out of `tasks`.
    pub(super) fn split(&self, task: u32, tasks: u32) -> &[Rc<str>] {
        let at = |task: u32| self.words.len() * task as usize / tasks as usize;
        &self.words[at(task)..at(task + 1)]
    }
}

/// The map function, with a combiner (§4.3). Returns one partition of counts per reduce task.
pub(super) fn map(words: &[Rc<str>], reduces: u32) -> Vec<Counts> {
    let mut parts = vec![Counts::new(); reduces as usize];
    for word in words {
        let hash = word.bytes().fold(0, |hash, byte| hash_of(hash, byte.into(), 0));
        *parts[index(hash, reduces as usize)].entry(Rc::clone(word)).or_default() += 1;
    }
    parts
}

/// The reduce function: adds `counts` to `sum`.
pub(super) fn reduce(sum: &mut Counts, counts: &Counts) {
    for (word, count) in counts.iter() {
        *sum.entry(Rc::clone(word)).or_default() += count;
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn tokeniser_handles_punctuation_accents_and_chinese() {
        assert_eq!(
            super::Job::tokenise("\u{feff}Don’t—DON'T, 'Été' e\u{301}t 学而，a1").words.join(" "),
            "don't don't été e\u{301}t 学 而 a1"
        );
    }
}
