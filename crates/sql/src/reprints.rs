//! Finds the statements that a transcript prints twice: once as they block, and again with their output. The second
//! copy is called a *reprint*.

use crate::source::Source;
use std::collections::VecDeque;

/// A statement together with its text, which is computed only once.
struct Printed {
    source: Source,
    text: String,
}

/// Removes each reprint, and gives its output to the original statement. Besides the blocked statement, a
/// reprint may also repeat the statements that its session sent before it.
pub(crate) fn merge(sources: Vec<Source>) -> Vec<Source> {
    let mut remaining: VecDeque<Printed> =
        sources.into_iter().map(|source| Printed { text: source.text(), source }).collect();
    let mut merged: Vec<Printed> = Vec::new();
    while let Some(next) = remaining.front() {
        let session = next.source.mark;
        // The indices in `merged` of the statements that this session has sent so far.
        let sent: Vec<usize> = (0..merged.len()).filter(|index| merged[*index].source.mark == session).collect();
        // The number of statements that this session sends next, before another session takes over.
        let upcoming = remaining.iter().take_while(|printed| printed.source.mark == session).count();
        let length_max = upcoming.min(sent.len());
        // The next `length` statements are a reprint if they equal the session's last `length` statements, and the
        // final one has output.
        let is_reprint = |length: &usize| {
            let originals = sent[sent.len() - length..].iter().map(|index| &merged[*index].text);
            let copies = remaining.range(..*length).map(|printed| &printed.text);
            let ends_with_output = remaining[length - 1].source.is_answered;
            ends_with_output && originals.eq(copies)
        };
        // If the session's last statement may be blocked, look for the longest reprint.
        if let Some(&last_sent) = sent.last()
            && may_be_blocked(&merged[last_sent].source, &merged[last_sent].text)
            && let Some(length) = (1..=length_max).rfind(is_reprint)
        {
            // The reprint's last statement says whether the wait was interrupted, for example by a timeout.
            let interruption = remaining[length - 1].source.until;
            remaining.drain(..length);
            let blocked = &mut merged[last_sent].source;
            blocked.until = interruption;
            blocked.is_answered = true;
            blocked.is_reprinted = true;
        } else if let Some(ordinary) = remaining.pop_front() {
            merged.push(ordinary);
        }
    }
    merged.into_iter().map(|printed| printed.source).collect()
}

/// Returns whether a statement takes locks and has no output yet. A plain read without output does not count, because
/// the prose probably gives its result.
fn may_be_blocked(source: &Source, text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let is_change = ["insert", "replace", "update", "delete"].iter().any(|verb| text.starts_with(verb));
    // A locking read has a clause such as `FOR UPDATE` or `LOCK IN SHARE MODE`.
    let is_locking = [" for ", " lock in "].iter().any(|clause| text.contains(clause));
    source.mark.is_some() && !source.is_answered && (is_change || is_locking)
}
