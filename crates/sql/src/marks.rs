//! Completes and checks the marks of a script, once all its statements are known.
//!
//! A *mark* is a name such as `T1` that assigns a statement to a session. The unmarked statements before the first
//! mark are normally the *setup*, which creates and fills the tables.

use crate::errors::{Result, about};
use crate::names::Mark;
use crate::source::Source;

/// Handles a text whose first transaction has no mark, such as `BEGIN; UPDATE …; T2: BEGIN`. If that transaction seems
/// to belong to session 1 and not to the setup, its statements are marked as session 1.
pub(crate) fn mark_first_transaction(sources: &mut [Source]) {
    let Some(first_marked) = sources.iter().position(|source| source.mark.is_some()) else { return };
    let verbs: Vec<String> = sources[..first_marked].iter().map(Source::verb).collect();
    let has_session_one = sources.iter().any(|source| source.mark == Some(Mark::Session(1)));

    // Look for the transaction's `BEGIN` between the last `CREATE` and the first mark.
    let mut search_start = verbs.iter().rposition(|verb| verb == "create").map_or(0, |last| last + 1);
    // If the text does use a mark for session 1, complete transactions without marks belong to the setup. Skip them.
    if has_session_one && let Some(last_end) = sources[..first_marked].iter().rposition(Source::ends_transaction) {
        search_start = search_start.max(last_end + 1);
    }
    let Some(begin) = (search_start..first_marked).find(|index| sources[*index].is_begin()) else { return };
    let belongs_to_session_one = match sources[first_marked].mark {
        // If insertions follow the `BEGIN`, it may be part of a setup that lacks its `COMMIT`.
        Some(Mark::Session(1)) => !verbs[begin..].iter().any(|verb| verb == "insert"),
        // The text switches to session 2, so it was in session 1 before.
        Some(Mark::Session(2)) => true,
        _ => false,
    };
    if !belongs_to_session_one {
        return;
    }

    // The `SET` statements directly before the `BEGIN` belong to the same session.
    let setting_count = verbs[..begin].iter().rev().take_while(|verb| *verb == "set").count();
    // If session 1 has no marks at all, its transaction lasts until the next unmarked commit or rollback.
    let is_unmarked_end = |source: &Source| source.mark.is_none() && source.ends_transaction();
    let end = match sources[first_marked..].iter().position(is_unmarked_end) {
        Some(distance) if !has_session_one => first_marked + distance + 1,
        _ => first_marked,
    };
    for source in &mut sources[begin - setting_count..end] {
        source.mark.get_or_insert(Mark::Session(1));
    }
}

/// Refuses a `BEGIN` in a session whose open transaction has already read or written rows. Such a `BEGIN` shows that
/// the sessions have been guessed wrongly from the comments.
pub(crate) fn check_guesses(sources: &[Source]) -> Result<()> {
    // The sessions that have an open transaction.
    let mut open: Vec<Option<Mark>> = Vec::new();
    // The sessions whose open transaction has read or written rows.
    let mut active: Vec<Option<Mark>> = Vec::new();
    for source in sources {
        if source.is_begin() && active.contains(&source.mark) {
            return Err(source.locate(about("sql.unclear_session", source.text())));
        }
        if source.is_begin() {
            open.push(source.mark);
        }
        if source.is_on_rows() && open.contains(&source.mark) {
            active.push(source.mark);
        }
        if source.ends_transaction() {
            open.retain(|mark| *mark != source.mark);
            active.retain(|mark| *mark != source.mark);
        }
    }
    Ok(())
}

/// Renumbers sessions that are counted from 0.
pub(crate) fn count_from_one(sources: &mut [Source]) {
    if sources.iter().any(|source| source.mark == Some(Mark::Session(0))) {
        for source in sources {
            if let Some(Mark::Session(number)) = &mut source.mark {
                *number = number.saturating_add(1);
            }
        }
    }
}

/// Expands the blocks of statements that the text says to run in both sessions. Each block is already marked as
/// session 1. This function inserts a copy for session 2 after it.
pub(crate) fn with_copies(sources: &[Source]) -> Vec<Source> {
    let mut all = Vec::new();
    // Any statement that is not for both sessions forms a block of its own, and is not copied.
    for block in sources.chunk_by(|one, other| one.is_for_both && other.is_for_both) {
        all.extend_from_slice(block);
        let copies = block.iter().filter(|source| source.is_for_both);
        all.extend(copies.map(|source| Source { mark: Some(Mark::Session(2)), ..source.clone() }));
    }
    all
}
