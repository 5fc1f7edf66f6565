//! Replays the edits of a link or a saved branch.

use super::baseline::Edits;
use crate::links::payload::TimedEdit;
use crate::scenario::slices;
use consistory_kernel::Moment;
use consistory_protocol_api::Recording;

/// What a replay did not apply.
#[derive(Default)]
pub(super) struct Replay {
    /// The number of edits that did not apply.
    pub(super) skipped: i64,
    /// The end of the run, if the edits mark it.
    pub(super) end: Option<Moment>,
    /// The edits after the end. The caller schedules them once the cursor is in place, because moving it to the end
    /// would apply those of the same time.
    pub(super) scheduled: Edits,
}

/// Applies edits at their moments, up to the end marker.
pub(super) async fn replay(timeline: &mut Recording, entries: Vec<TimedEdit>) -> Replay {
    let (mut replay, mut entries) = (Replay::default(), entries.into_iter());
    for (moment, edit) in entries.by_ref() {
        slices::seek(timeline, moment).await;
        let Some(edit) = edit else {
            replay.end = Some(moment);
            break;
        };
        replay.skipped += i64::from(!timeline.edit_or_skip(edit));
    }
    replay.scheduled = without_end(entries.as_slice());
    replay
}

/// Returns the edits without the end marker.
pub(super) fn without_end(entries: &[TimedEdit]) -> Edits {
    entries.iter().filter_map(|(moment, edit)| Some((*moment, edit.clone()?))).collect()
}
