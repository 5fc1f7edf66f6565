//! Whom clients ask, and who answers them, as the record of a run tells it.

use consistory_kernel::{Body, BranchId, Journal, ProcessId, StepId, StepKind, StepRecord};
use consistory_protocols::Recording;

/// At most so many events are searched for where a request went: it takes about as long as a message.
const SEARCHED: u32 = 5_000;

/// The process whose message was delivered in a step.
pub(crate) fn sender(journal: &Journal, step: StepId) -> Option<ProcessId> {
    journal.step(step).filter(|record| record.kind == StepKind::Deliver).map(|record| record.peer)
}

/// The node that a client asked in a step of a branch: the receiver of the request that the step sent.
pub(crate) fn asked_in(timeline: &Recording, branch: BranchId, step: StepId, client: ProcessId) -> Option<ProcessId> {
    let tip = timeline.tip_of(branch)?;
    if let Some(request) = tip.flights().find(|flight| flight.cause == step && flight.from == client) {
        return Some(request.to);
    }
    let is_request = |record: &&StepRecord| {
        let has_ended = matches!(record.kind, StepKind::Deliver | StepKind::Lose);
        has_ended && record.cause == step && record.peer == client && record.detail == Body::CLIENT_KIND
    };
    let after = (step.0 + 1..tip.steps().0).take(SEARCHED as usize).map(StepId);
    let mut records = after.filter_map(|step| timeline.journal_on(branch, step)?.step(step));
    records.find(is_request).map(|record| record.actor)
}
