//! Finds the statements that a transcript prints twice: once as they block, and again with their output. The second
//! copy is called a *reprint*.

use crate::source::Source;

/// Removes each reprint, and gives its output to the original statement. Besides the blocked statement, a
/// reprint may also repeat the statements that its session sent before it.
pub(crate) fn merge(sources: Vec<Source>) -> Vec<Source> {
    let texts: Vec<String> = sources.iter().map(Source::text).collect();
    let mut merged: Vec<Source> = Vec::new();
    let mut merged_texts: Vec<&str> = Vec::new();
    let mut rest = sources.into_iter();
    while let Some(next) = rest.as_slice().first() {
        let consumed = texts.len() - rest.len();
        let rest_texts = &texts[consumed..];
        // The session that sends the next statement.
        let session = next.mark;
        // The indices in `merged` of the statements that this session has sent so far.
        let earlier: Vec<usize> = (0..merged.len()).filter(|index| merged[*index].mark == session).collect();
        // The number of statements that this session sends next, before another session takes over.
        let upcoming = rest.as_slice().iter().take_while(|source| source.mark == session).count();
        let length_max = upcoming.min(earlier.len());
        // The next `length` statements are a reprint if they equal the session's last `length` statements, and the
        // final one has output.
        let is_reprint = |length: &usize| {
            let first_original = earlier.len() - length;
            let originals = earlier[first_original..].iter().map(|index| merged_texts[*index]);
            let ends_with_output = rest.as_slice()[length - 1].is_answered;
            ends_with_output && originals.eq(&rest_texts[..*length])
        };
        // Look for the longest reprint of a blocked statement.
        if let Some(&blocked) = earlier.last()
            && may_be_blocked(&merged[blocked], merged_texts[blocked])
            && let Some(length) = (1..=length_max).rfind(is_reprint)
        {
            // Skip the reprint, whose last statement has the output.
            let last_reprinted = rest.nth(length - 1);
            merged[blocked].until = last_reprinted.and_then(|reprint| reprint.until);
            merged[blocked].is_answered = true;
            merged[blocked].is_reprinted = true;
        } else {
            merged_texts.push(&rest_texts[0]);
            merged.extend(rest.next());
        }
    }
    merged
}

/// Returns whether a statement takes locks and has no output yet. A plain read without output does not count, because
/// the prose probably gives its result.
fn may_be_blocked(source: &Source, text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let is_change = ["insert", "replace", "update", "delete"].iter().any(|verb| text.starts_with(verb));
    let is_locking = [" for ", " lock in "].iter().any(|clause| text.contains(clause));
    source.mark.is_some() && !source.is_answered && (is_change || is_locking)
}
