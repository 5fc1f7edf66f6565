//! The clients' operations of a run, as a list and as a history for the checkers.

use crate::contract::Op;
use consistory_checks::{History, RecordError, Recorder, Value};
use consistory_kernel::{OperationEvent, OperationStage, Outcome, ProcessId, StepId, StepRecord, Time};
use consistory_protocols::ClientOp;
use std::collections::BTreeMap;

/// An operation that a client has invoked.
pub(super) struct Call {
    pub(super) client: ProcessId,
    pub(super) op: Op,
    pub(super) invoked_at: Time,
    /// Its position among all invocations and ends.
    position: usize,
    pub(super) end: Option<End>,
}

pub(super) struct End {
    pub(super) step: StepId,
    pub(super) time: Time,
    /// The node that responded, or the client after a timeout.
    pub(super) from: ProcessId,
    pub(super) outcome: Outcome<Value>,
    position: usize,
}

impl Call {
    /// Returns its end and its result, if it has succeeded.
    pub(super) fn result(&self) -> Option<(&End, &Value)> {
        let end = self.end.as_ref()?;
        if let Outcome::Ok(value) = &end.outcome { Some((end, value)) } else { None }
    }
}

/// Returns the operations in order of invocation.
pub(super) fn calls<'a>(
    events: impl Iterator<Item = &'a OperationEvent>,
    record: impl Fn(StepId) -> Option<&'a StepRecord>,
) -> Vec<Call> {
    let (mut calls, mut open) = (Vec::new(), BTreeMap::new());
    for (position, &OperationEvent { step, time, client, ref stage, .. }) in events.enumerate() {
        match stage {
            OperationStage::Invoked(op) => {
                open.insert(client, calls.len());
                calls.push(Call { client, op: op.get::<Op>().clone(), invoked_at: time, position, end: None });
            }
            OperationStage::Ended(outcome) => {
                let from = record(step).map_or(client, |record| record.peer);
                calls[open[&client]].end = Some(End { step, time, from, outcome: outcome.typed(), position });
            }
        }
    }
    calls
}

/// Returns the history in which each operation's process is its index. Neither model depends on sessions.
pub(super) fn history(calls: &[&Call]) -> Result<History, RecordError> {
    let mut events = BTreeMap::new();
    for (index, call) in (0..).zip(calls) {
        events.insert(call.position, (index, call, None));
        events.extend(call.end.as_ref().map(|end| (end.position, (index, call, Some(end)))));
    }
    let mut recorder = Recorder::default();
    for (process, call, end) in events.into_values() {
        match end.map(|end| (&end.outcome, end.time)) {
            Some((Outcome::Ok(value), time)) => recorder.succeed(process, value.clone(), time)?,
            Some((Outcome::Failed, time)) => recorder.fail(process, time)?,
            Some((Outcome::Unknown, time)) => recorder.mark_unknown(process, time)?,
            None => {
                let (key, invocation) = call.op.call();
                recorder.invoke(process, key, invocation, call.invoked_at)?;
                if call.op.is_final() {
                    recorder.mark_final(process)?;
                }
            }
        }
    }
    Ok(recorder.history())
}
