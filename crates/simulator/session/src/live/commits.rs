//! Finds the commit times of log entries in the run's notes.

use crate::registry;
use consistory_kernel::{Fact, Journal, MarkKind, NoteRecord, StepId, Time};
use consistory_protocol_api::Recording;
use consistory_scene::{Arg, Card, LogKind, Matrix, text};

/// The number of commits searched, backwards from the cursor. The visible columns are among the most recent.
const COMMITS_SEARCHED: usize = 256;

/// The log range that a note reports as committed.
enum Committed {
    /// Everything up to an index.
    UpTo(u32),
    /// The entry at one index.
    At(u32),
}

fn committed(journal: &Journal, note: &NoteRecord) -> Option<Committed> {
    journal.facts_of(note).iter().find_map(|(name, fact)| {
        let Fact::Number(number) = fact else { return None };
        let index = u32::try_from(*number).ok()?;
        match *name {
            "index" => Some(Committed::UpTo(index)),
            "slot" => Some(Committed::At(index)),
            _ => None,
        }
    })
}

/// Returns the step and time of the first commit before the cursor for each of `count` log indices from `first` on.
pub(super) fn commits(timeline: &Recording, first: u32, count: u32) -> Vec<Option<(StepId, Time)>> {
    let mut found = vec![None; count as usize];
    let (path, now) = (timeline.path(), timeline.world().steps());
    let notes = path.iter().rev().flat_map(|segment| {
        let commits = segment.journal.marks_before(MarkKind::Commit, segment.until.min(now));
        commits.iter().rev().map(|index| (segment.journal, &segment.journal.notes()[*index as usize]))
    });
    for (journal, note) in notes.take(COMMITS_SEARCHED) {
        let Some(record) = journal.step(note.step) else { continue };
        let (from, to) = match committed(journal, note) {
            Some(Committed::UpTo(index)) if index < first => break,
            Some(Committed::UpTo(index)) => (first, index),
            Some(Committed::At(index)) => (index.max(first), index),
            None => continue,
        };
        for index in from..=to {
            if let Some(slot) = found.get_mut((index - first) as usize) {
                *slot = Some((note.step, record.time));
            }
        }
    }
    found
}

/// Returns the log matrix with the commit time of each column.
pub(super) fn matrix(timeline: &Recording) -> Option<Matrix> {
    let mut matrix = registry::answers(timeline.spec.id)?.matrix(timeline.world())?;
    if matrix.kind == LogKind::Entries {
        let commits = commits(timeline, matrix.first, matrix.columns);
        matrix.committed_at = commits.into_iter().map(|commit| commit.map(|(_, time)| time)).collect();
    }
    Some(matrix)
}

/// Adds the commit time to the title of each committed log entry on the cards.
pub(super) fn add_commit_times(timeline: &Recording, cards: &mut [Card]) {
    let strips = cards.iter().filter_map(Card::log);
    let indices = || strips.clone().flat_map(|strip| &strip.cells).filter(|cell| cell.committed).map(|cell| cell.index);
    let (Some(first), Some(last)) = (indices().min(), indices().max()) else { return };
    let commits = commits(timeline, first, last - first + 1);
    let with_logs = cards.iter_mut().filter(|card| card.log().is_some());
    let cells = with_logs.filter_map(|card| card.strip.as_mut()).flat_map(|strip| &mut strip.cells);
    for cell in cells.filter(|cell| cell.committed) {
        if let Some((_, time)) = commits[(cell.index - first) as usize] {
            cell.title = text!("inspect.committed_cell", title = &cell.title, time = Arg::Time(time));
        }
    }
}
