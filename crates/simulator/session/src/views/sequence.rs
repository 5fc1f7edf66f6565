//! A run as a sequence diagram.

use super::feed::note_text;
use crate::Session;
use crate::causes::Past;
use crate::live::{LiveRun, describe_message};
use consistory_kernel::{StepId, StepKind, Timeline, notes};
use consistory_protocol_api::decisions::Topic;
use consistory_scene::Text;
use consistory_scene::diagram::Sequence;

/// The most rows of [`of_run`], which fit a printed page.
const ROWS_MAX: usize = 48;
/// The most events that [`of_run`] reads.
const EVENTS_MAX: u32 = 1_500;

/// Returns the latest messages, faults and deciding changes of state before the cursor, and whether earlier ones are left
/// out. Routine messages, such as heartbeats, are always left out, unless they were delivered by hand.
pub fn of_run(run: &LiveRun) -> Option<(Sequence, bool)> {
    let (past, timeline) = (Past::at_cursor(run)?, run.timeline());
    let first = run.step().0.saturating_sub(EVENTS_MAX);
    let mut sequence = Sequence::default();
    for event in (first..run.step().0).map(StepId) {
        let record = timeline.record(event)?;
        if let Some(flight) = past.flight_ended_in(event) {
            let message = describe_message(timeline, timeline.world(), flight, event);
            let previous = || timeline.record(StepId(event.0.checked_sub(1)?));
            let is_chosen = || previous().is_some_and(|record| record.kind == StepKind::Edit);
            if !message.is_routine || is_chosen() {
                sequence.add_message(&message, record.time, record.kind == StepKind::Lose);
            }
        }
        add_fault(&mut sequence, timeline, event);
        let is_deciding = past.decisions_of(event).any(|decided| {
            past.is_step(decided)
                || decided.decision.topics.iter().any(|topic| matches!(topic, Topic::Card | Topic::Entry(_)))
        });
        // A note is shorter than the decision's sentence, which also gives the reason.
        let journal = timeline.journal_of(event);
        let own_notes = journal.notes_of(event).iter().filter(|note| !notes::is_from_kernel(note.key));
        if let Some(note) =
            own_notes.max_by_key(|note| note.mark.is_some()).filter(|note| is_deciding || note.mark.is_some())
        {
            sequence.add_outcome(record.time, note.actor, note_text(timeline.spec, journal, note));
        }
    }
    let is_partial = sequence.keep_last(ROWS_MAX) || first > 0;
    Some((sequence.with_columns(run.setup().nodes, &|id| run.names().name(id)), is_partial))
}

/// Appends an event if it is a crash, restart, pause, resumption, partition or healing.
pub fn add_fault(sequence: &mut Sequence, timeline: &Timeline, event: StepId) {
    let Some(record) = timeline.record(event) else { return };
    let actor = Some(record.actor);
    let fault = timeline.journal_of(event).notes_of(event).iter().find_map(|note| match note.key {
        key if notes::is_crash(key) => Some((actor, "sequence.crash")),
        notes::RESTARTED => Some((actor, "sequence.restart")),
        notes::PAUSED => Some((actor, "sequence.pause")),
        notes::RESUMED => Some((actor, "sequence.resume")),
        notes::PARTITIONED => Some((None, "sequence.partition")),
        notes::HEALED | notes::PARTITION_ENDED => Some((None, "sequence.healing")),
        _ => None,
    });
    if let Some((node, key)) = fault {
        sequence.add_fault(record.time, node, Text::key(key));
    }
}
