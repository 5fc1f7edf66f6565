//! Reconstructs a transaction's progress from the journal, because the nodes forget a transaction once it has ended.

use super::coordinator::{Phase, split};
use super::participant::StepStatus;
use super::{COORDINATOR, Saga, notes};
use crate::atomic_commit::op::{Action, Reply, Transaction};
use consistory_kernel::{Map, ProcessId, World};
use consistory_protocol_api::diagram::DiagramContext;

/// The number of recent notes that are examined.
const NOTES_MAX: usize = 300;
/// The number of recent client operations that are examined.
const OPERATIONS_MAX: usize = 100;

#[derive(Clone, Copy)]
struct Event {
    txn: u32,
    node: ProcessId,
    /// The id of the note, from [`notes`].
    kind: &'static str,
}

/// A client's transaction, and its reply once the client has one.
#[derive(Clone, Copy)]
pub(super) struct Request<'a> {
    pub(super) client: ProcessId,
    pub(super) op: &'a Transaction,
    pub(super) reply: Option<&'a Reply>,
}

/// The progress of a step, or of its confirmation or undo.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Progress {
    Unreached,
    Requested,
    Failed,
    Done,
}

/// A step of the transaction that the diagram follows.
pub(super) struct Step {
    pub(super) node: ProcessId,
    pub(super) actions: Vec<Action>,
    pub(super) forward: Progress,
    pub(super) confirm: Progress,
    pub(super) undo: Progress,
}

/// Another transaction that used the keys of the followed transaction while the latter was open.
#[derive(Clone, Copy)]
pub(super) struct Bystander<'a> {
    pub(super) request: Request<'a>,
    /// Whether the bystander saw a step while the followed transaction was only partly applied, or a step that was
    /// later compensated.
    pub(super) is_dirty: bool,
}

/// The transaction that the diagram follows.
pub(super) struct Trace<'a> {
    pub(super) id: u32,
    pub(super) op: &'a Transaction,
    pub(super) phase: Phase,
    pub(super) has_ended: bool,
    pub(super) steps: Vec<Step>,
    /// The events of all transactions since this one began, the oldest first.
    events: Vec<Event>,
    requests: Map<u32, Request<'a>>,
}

impl<'a> Trace<'a> {
    /// Chooses a transaction and reconstructs its progress. The candidates are, by priority: the selected client's last
    /// transaction, the one that has violated a property, the oldest open one (or the newest, during a partition), and
    /// the one that ended last. Among the open and the ended ones, a transaction that changes a value is preferred to a
    /// read-only one.
    pub(super) fn new(cx: &DiagramContext<'a, Saga>) -> Option<Self> {
        let (mut events, mut requests) = journal(cx);
        let open = &cx.world.disk(COORDINATOR)?.txns;
        for (id, txn) in open {
            requests.insert(*id, Request { client: txn.client, op: &txn.op, reply: None });
        }
        let is_end = |event: &&Event| matches!(event.kind, notes::COMPLETES | notes::UNDONE);
        let mut unfinished: Vec<u32> = open.keys().copied().collect();
        // The oldest may be stuck for as long as a partition lasts.
        if !cx.world.network().groups().is_empty() {
            unfinished.reverse();
        }
        let candidates = unfinished.into_iter().chain(events.iter().rev().filter(is_end).map(|event| event.txn));
        let known = candidates.filter_map(|id| Some((id, requests.get(&id)?.op)));
        let default_choice = known.min_by_key(|(_, op)| !op.actions().iter().any(|action| action.changes()));
        let selected = requests.iter().rfind(|(_, request)| Some(request.client) == cx.selected_client());
        if cx.awaited().is_some_and(|awaited| selected.is_none_or(|(_, request)| request.op != awaited.op)) {
            return None;
        }
        let violated = || requests.iter().find(|(id, _)| Some(**id) == violated_txn(cx));
        let (id, op) = selected.or_else(violated).map(|(id, request)| (*id, request.op)).or(default_choice)?;
        let begin = events.iter().position(|event| event.txn == id && event.kind == notes::BEGINS);
        events.drain(..begin.unwrap_or(0));
        let is_rolled_back = events.iter().any(|event| event.txn == id && event.kind == notes::UNDONE);
        let ended = if is_rolled_back { Phase::Backward } else { Phase::Confirming };
        let (phase, has_ended) = open.get(&id).map_or((ended, true), |txn| (txn.phase, false));
        let mut trace = Self { id, op, phase, has_ended, steps: Vec::new(), events, requests };
        for (node, actions) in split(op, cx.world.node_count()) {
            let step = trace.next_step(cx.world, node, actions);
            trace.steps.push(step);
        }
        Some(trace)
    }

    pub(super) fn client(&self) -> Option<ProcessId> {
        Some(self.requests.get(&self.id)?.client)
    }

    /// Determines the progress of the step that follows those in `self.steps`.
    fn next_step(&self, world: &World<Saga>, node: ProcessId, actions: Vec<Action>) -> Step {
        let has = |kind| self.events.iter().any(|event| (event.txn, event.node, event.kind) == (self.id, node, kind));
        let open = world.disk(COORDINATOR).and_then(|disk| disk.txns.get(&self.id));
        let status =
            world.disk(node).and_then(|disk| disk.participant.records.get(&self.id)).map(|record| record.status);
        let is_awaited = open.is_some_and(|txn| txn.awaited(world.config().style).contains(&node));
        let is_acknowledged = open.is_some_and(|txn| self.steps.len() < txn.reads.len());
        let is_in_effect = status.is_some_and(|status| status != StepStatus::Void);
        let has_run = has(notes::DOES) || has(notes::RESERVES) || is_acknowledged || is_in_effect;
        let is_void = status == Some(StepStatus::Void);
        let is_next = self.steps.iter().all(|step| step.forward == Progress::Done);
        let progress = |is_done: bool, has_failed: bool, phase: Phase| match (is_done, has_failed) {
            (true, _) => Progress::Done,
            (false, true) => Progress::Failed,
            (false, false) if is_awaited && self.phase == phase => Progress::Requested,
            (false, false) => Progress::Unreached,
        };
        let is_undone = has(notes::COMPENSATES) || has(notes::CANCELS) || has(notes::BARS) || (has_run && is_void);
        Step {
            node,
            actions,
            forward: progress(has_run, is_void || (is_next && self.phase == Phase::Backward), Phase::Forward),
            confirm: progress(has(notes::CONFIRMS) || status == Some(StepStatus::Done), false, Phase::Confirming),
            undo: progress(is_undone, has(notes::FAILS), Phase::Backward),
        }
    }

    /// Returns the latest transaction that used a key which this one changes at `node`, preferring one that was not
    /// isolated.
    pub(super) fn bystander(&self, node: ProcessId) -> Option<Bystander<'a>> {
        let changing = || self.steps.iter().filter(|step| step.actions.iter().any(|action| action.changes()));
        let mut applied = Vec::new();
        let mut bystanders = Vec::new();
        for event in &self.events {
            match (event.txn == self.id, event.kind) {
                (true, notes::COMPLETES | notes::UNDONE) => break,
                (true, notes::DOES | notes::CONFIRMS) => applied.push(event.node),
                (true, notes::COMPENSATES) => applied.retain(|node| *node != event.node),
                (false, notes::DOES | notes::RESERVES | notes::REFUSES) if event.node == node => {
                    let step = changing().find(|step| step.node == event.node);
                    let Some((step, request)) = step.zip(self.requests.get(&event.txn)) else { continue };
                    let is_used =
                        |action: &Action| request.op.actions().iter().any(|other| other.key() == action.key());
                    if step.actions.iter().any(|action| action.changes() && is_used(action)) {
                        let is_partial = changing().any(|other| !applied.contains(&other.node));
                        let has_seen = event.kind != notes::REFUSES && applied.contains(&event.node);
                        let is_dirty = has_seen && (is_partial || step.undo == Progress::Done);
                        bystanders.push(Bystander { request: *request, is_dirty });
                    }
                }
                _ => {}
            }
        }
        bystanders.into_iter().max_by_key(|bystander| bystander.is_dirty)
    }
}

/// Returns the transaction that is mentioned in the step which violated a property.
fn violated_txn(cx: &DiagramContext<'_, Saga>) -> Option<u32> {
    cx.step(cx.violation()?.step)?.notes().find_map(|note| u32::try_from(note.number("id")?).ok())
}

/// Returns the recent events, the oldest first, and the requests of the transactions that began in them.
fn journal<'a>(cx: &DiagramContext<'a, Saga>) -> (Vec<Event>, Map<u32, Request<'a>>) {
    let operations: Vec<_> = cx.operations().take(OPERATIONS_MAX).collect();
    let mut events = Vec::new();
    let mut requests = Map::new();
    for note in cx.notes().take(NOTES_MAX) {
        let Some(txn) = note.number("id").and_then(|id| u32::try_from(id).ok()) else { continue };
        events.push(Event { txn, node: note.actor(), kind: note.key });
        if let (notes::BEGINS, Some(client)) = (note.key, note.process("client")) {
            let operation = operations.iter().find(|past| past.client == client && past.invoked_at <= note.time());
            requests.extend(operation.map(|past| (txn, Request { client, op: past.op, reply: past.reply })));
        }
    }
    events.reverse();
    (events, requests)
}
