//! Recognises copies of a program that differ only in comments and spacing.

use crate::originality::Fingerprint;
use consistory_programs::Challenge;
use consistory_session::words::Language;
use std::collections::HashSet;

/// The number of bytes that a program must add to the starter to be compared. Students write the same few lines
/// independently.
const OWN_BYTES_MIN: usize = 300;

/// Returns what the copies of a program have in common, unless too little of it is the student's.
pub(super) fn of(challenge: &'static Challenge, source: &str) -> Option<Fingerprint> {
    let starter = code(&challenge.starter(Language::English));
    let given: HashSet<&str> = starter.lines().collect();
    let program = code(source);
    let own: usize = program.lines().filter(|line| !given.contains(line)).map(str::len).sum();
    (own >= OWN_BYTES_MIN).then(|| Fingerprint::new(Some(challenge.title), &program.replace('\n', "")))
}

/// Removes comments, and all spacing but line breaks. What looks like a comment in a string goes too, in every copy alike.
fn code(source: &str) -> String {
    let mut kept = String::new();
    let mut characters = source.chars();
    while let Some(character) = characters.next() {
        let rest = characters.as_str();
        let comment_end = match (character, rest.chars().next()) {
            ('/', Some('/')) => "\n",
            ('/', Some('*')) => "*/",
            _ => {
                kept.extend((character == '\n' || !character.is_whitespace()).then_some(character));
                continue;
            }
        };
        characters = rest.split_once(comment_end).map_or("", |(_, after)| after).chars();
        kept.push('\n');
    }
    kept
}
