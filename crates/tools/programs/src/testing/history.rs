//! The clients' operations of a run, as a list and as a history for the checkers.

use crate::contract::Op;
use consistory_checks::{History, RecordError, Recorder, TransactionId, Value};
use consistory_kernel::{
    Journal, OperationEvent, OperationStage, Outcome, ProcessId, StepId, StepKind, StepRecord, Time,
};
use consistory_protocol_api::ClientOp;
use std::collections::BTreeMap;

/// An operation that a client has invoked.
#[derive(Clone)]
pub(super) struct Call {
    pub(super) client: ProcessId,
    pub(super) op: Op,
    pub(super) invoked_at: Time,
    /// The step that invoked it.
    step: StepId,
    serial: u32,
    /// Its position among all invocations and ends.
    pub(super) position: usize,
    pub(super) end: Option<End>,
}

/// Identifies an operation in a run and in its replay, where steps may have other numbers.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub(super) struct CallId {
    client: ProcessId,
    /// The `msg_id` of its request.
    pub(super) serial: u32,
}

#[derive(Clone)]
pub(super) struct End {
    pub(super) step: StepId,
    pub(super) time: Time,
    /// The node that responded, or the client after a timeout.
    pub(super) from: ProcessId,
    pub(super) outcome: Outcome<Value>,
    pub(super) position: usize,
}

impl Call {
    pub(super) fn id(&self) -> CallId {
        CallId { client: self.client, serial: self.serial }
    }

    /// Returns the step in which its request was delivered or lost.
    pub(super) fn arrival(&self, journal: &Journal) -> Option<StepId> {
        let is_arrival = |record: &StepRecord| {
            record.cause == self.step && matches!(record.kind, StepKind::Deliver | StepKind::Lose)
        };
        (self.step.0..journal.end_step().0).map(StepId).find(|step| journal.step(*step).is_some_and(is_arrival))
    }

    /// Returns its end and its result, if it has succeeded.
    pub(super) fn result(&self) -> Option<(&End, &Value)> {
        let end = self.end.as_ref()?;
        if let Outcome::Ok(value) = &end.outcome { Some((end, value)) } else { None }
    }

    /// Returns the time at which its client got the result, if it has succeeded.
    pub(super) fn succeeded_at(&self) -> Option<Time> {
        self.result().map(|(end, _)| end.time)
    }
}

/// Returns the operations in order of invocation.
pub(super) fn calls<'a>(
    events: impl Iterator<Item = &'a OperationEvent>,
    record: impl Fn(StepId) -> Option<&'a StepRecord>,
) -> Vec<Call> {
    let mut calls = Vec::new();
    // The index of each client's latest call.
    let mut open = BTreeMap::new();
    for (position, &OperationEvent { step, time, client, serial, ref stage, .. }) in events.enumerate() {
        match stage {
            OperationStage::Invoked(op) => {
                open.insert(client, calls.len());
                let op = op.get::<Op>().clone();
                calls.push(Call { client, op, invoked_at: time, step, serial, position, end: None });
            }
            OperationStage::Ended(outcome) => {
                let from = record(step).map_or(client, |record| record.peer);
                calls[open[&client]].end = Some(End { step, time, from, outcome: outcome.typed(), position });
            }
        }
    }
    calls
}

/// A history whose processes are the clients' sessions. As in Jepsen, an unknown outcome ends a session.
pub(super) struct Sessions<'a> {
    pub(super) history: History,
    operations: Vec<&'a Call>,
    aborted: Vec<&'a Call>,
}

impl<'a> Sessions<'a> {
    pub(super) fn new(calls: &[&'a Call]) -> Self {
        let mut calls = calls.to_vec();
        calls.sort_by_key(|call| call.position);
        let has_outcome = |call: &Call, outcome| call.end.as_ref().is_some_and(|end| end.outcome == outcome);
        // Each client's current session, which is named after the index of its first call.
        let mut sessions = BTreeMap::new();
        let processes = (0..).zip(&calls).map(|(index, call)| {
            let session = *sessions.entry(call.client).or_insert(index);
            if has_outcome(call, Outcome::Unknown) {
                sessions.remove(&call.client);
            }
            session
        });
        let history = history(&calls, processes).expect("a client has one operation at a time");
        let (aborted, operations) = calls.into_iter().partition(|call| has_outcome(call, Outcome::Failed));
        Self { history, operations, aborted }
    }

    pub(super) fn call(&self, id: TransactionId) -> &'a Call {
        match id {
            TransactionId::Committed(index) => self.operations[index],
            TransactionId::Aborted(index) => self.aborted[index],
        }
    }
}

/// Builds a history from calls. `processes` gives the process of each call.
pub(super) fn history(calls: &[&Call], processes: impl Iterator<Item = u64>) -> Result<History, RecordError> {
    let mut events = BTreeMap::new();
    for (process, call) in processes.zip(calls) {
        events.insert(call.position, (process, call, None));
        events.extend(call.end.as_ref().map(|end| (end.position, (process, call, Some(end)))));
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
