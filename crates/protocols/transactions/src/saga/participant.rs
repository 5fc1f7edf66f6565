//! A participant: executes each step as a local transaction, and holds no locks between steps.

use super::node::{Message, Node, StepEvent, Write};
use super::undo::{UndoLog, perform};
use super::{COORDINATOR, Cx, Mutant, Style, notes, why};
use crate::atomic_commit::op::Action;
use consistory_kernel::{Fact, Map, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, Weight, because};
use consistory_scene::text;

/// The status of a step at its participant.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum StepStatus {
    Reserved,
    Done,
    /// Rejected, undone, or undone before it arrived.
    #[default]
    Void,
}

/// A participant's record of a step, used to answer duplicates and to confirm the step.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Record {
    pub(super) status: StepStatus,
    pub(super) actions: Vec<Action>,
    /// The value of each action's key before the action.
    previous: Vec<Option<i64>>,
}

/// A participant's durable state.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct ParticipantState {
    pub(super) values: Map<Key, i64>,
    pub(super) records: Map<u32, Record>,
    /// All of this participant's transactions with a lower id have ended, and their records are discarded.
    pub(super) floor: u32,
    undo_log: UndoLog,
}

impl ParticipantState {
    /// Stores the result of a local transaction: a step's new record, and the new values.
    pub(super) fn store(&mut self, id: u32, record: &Record, values: &Map<Key, i64>, floor: u32) {
        match record.status {
            StepStatus::Done => self.undo_log.push(id, &record.actions, &record.previous),
            StepStatus::Void => self.undo_log.compensate(id, &mut self.values),
            StepStatus::Reserved => {}
        }
        self.values.clone_from(values);
        self.floor = self.floor.max(floor);
        self.undo_log.truncate(floor);
        self.records.retain(|id, _| *id >= floor);
        self.records.insert(id, record.clone());
    }

    /// Returns whether an action on the value `previous` respects all reservations and causes no overdraft.
    pub(super) fn permits(&self, action: Action, previous: Option<i64>, counts_reserved: bool) -> bool {
        let reserved = self.records.values().filter(|record| counts_reserved && record.status == StepStatus::Reserved);
        let mut free = i128::from(previous.unwrap_or(0));
        for other in reserved.flat_map(|record| &record.actions).filter(|other| other.key() == action.key()) {
            match (action, *other) {
                (Action::Read(_), _) | (_, Action::Read(_)) => {}
                (Action::Write(..), _) | (_, Action::Write(..)) => return false,
                (_, Action::Add(_, by)) => free += i128::from(by.min(0)),
            }
        }
        let Action::Add(_, by) = action else { return true };
        if by < 0 { free + i128::from(by) >= 0 } else { previous.unwrap_or(0).checked_add(by).is_some() }
    }
}

impl Node {
    pub(super) fn on_do(&mut self, cx: &mut Cx<'_>, id: u32, actions: Vec<Action>, floor: u32) {
        trace!(cx, "step", id);
        let participant = &self.durable.participant;
        if id < participant.floor && !cx.has_mutant(Mutant::AcceptLateStep) {
            return;
        }
        trace!(cx, "is-recorded");
        let runs_again = |record: &Record| record.status == StepStatus::Done && cx.has_mutant(Mutant::RepeatSteps);
        if participant.records.get(&id).is_none_or(runs_again) {
            let mut values = participant.values.clone();
            let previous: Vec<_> = actions.iter().map(|action| perform(&mut values, *action)).collect();
            let is_permitted = actions.iter().zip(&previous).all(|(action, previous)| {
                trace!(cx, "free", action.key().fact(), previous.unwrap_or(0));
                participant.permits(*action, *previous, !cx.has_mutant(Mutant::IgnoreReservations))
            });
            let (status, event, word) = match cx.config().style {
                _ if !is_permitted => {
                    trace!(cx, "reject");
                    (StepStatus::Void, None, notes::REFUSES)
                }
                Style::Saga => {
                    trace!(cx, "is-saga");
                    trace!(cx, "commit-step");
                    (StepStatus::Done, Some(StepEvent::Executed), notes::DOES)
                }
                Style::Tcc => {
                    trace!(cx, "is-saga");
                    trace!(cx, "reserve");
                    (StepStatus::Reserved, Some(StepEvent::Reserved), notes::RESERVES)
                }
            };
            if status != StepStatus::Done {
                values.clone_from(&participant.values);
            }
            cx.note(word, &[("id", Fact::count(id))]);
            because(cx, || match status {
                StepStatus::Void => why::rejects(participant, &actions, &previous),
                StepStatus::Reserved => why::step("saga.why.reserves", Weight::Cause, &actions, &values),
                StepStatus::Done => why::step("saga.why.does", Weight::Cause, &actions, &values),
            });
            let record = Record { status, actions, previous };
            cx.apply_and_persist(&mut self.durable, Write::Step(id, record, values, floor));
            self.event = Unhashed(event.map(|event| (id, event)));
        } else {
            because(cx, || match participant.records[&id].status {
                StepStatus::Void => why::step("saga.why.void", Weight::Step, &actions, &participant.values),
                StepStatus::Reserved | StepStatus::Done => {
                    why::step("saga.why.duplicate", Weight::Cause, &actions, &participant.values)
                }
            });
            trace!(cx, "repeat");
        }
        let Record { status, actions, previous } = &self.durable.participant.records[&id];
        let reads = actions.iter().zip(previous).filter(|(action, _)| !action.changes()).map(|(_, previous)| *previous);
        cx.send(COORDINATOR, Message::Done(id, (*status != StepStatus::Void).then(|| reads.collect())));
    }

    pub(super) fn on_confirm(&mut self, cx: &mut Cx<'_>, id: u32) {
        let participant = &self.durable.participant;
        if let Some(record) = participant.records.get(&id).filter(|record| record.status == StepStatus::Reserved) {
            let mut values = participant.values.clone();
            for action in &record.actions {
                perform(&mut values, *action);
            }
            cx.note(notes::CONFIRMS, &[("id", Fact::count(id))]);
            because(cx, || why::step("saga.why.confirms", Weight::Cause, &record.actions, &values));
            let record = Record { status: StepStatus::Done, ..record.clone() };
            cx.apply_and_persist(&mut self.durable, Write::Step(id, record, values, 0));
            self.event = Unhashed(Some((id, StepEvent::Confirmed)));
        }
        trace!(cx, "confirm", id);
        cx.send(COORDINATOR, Message::Settled(id, true));
    }

    /// Compensates or cancels a step. A compensation removes the step's effect and keeps that of every later step. It
    /// may fail, but it cannot be rejected.
    pub(super) fn on_undo(&mut self, cx: &mut Cx<'_>, id: u32) {
        let participant = &self.durable.participant;
        let facts = [("id", Fact::count(id))];
        let record = participant.records.get(&id);
        let mut values = participant.values.clone();
        let fails =
            record.is_some_and(|record| record.status != StepStatus::Void) && cx.random_bool(cx.config().undo_fails);
        let actions = record.map_or(&[][..], |record| &record.actions);
        cx.send(COORDINATOR, Message::Settled(id, !fails));
        trace!(cx, "undo", id);
        if fails {
            trace!(cx, "undo-fails");
            because(cx, || why::step("saga.why.fails", Weight::Attempt("saga.why.failed"), actions, &values));
            return cx.note(notes::FAILS, &facts);
        }
        trace!(cx, "is-early");
        let (event, word) = match record.map(|record| record.status) {
            None if id >= participant.floor => {
                trace!(cx, "bar");
                if cx.has_mutant(Mutant::ForgetEarlyUndo) {
                    return;
                }
                (None, notes::BARS)
            }
            None | Some(StepStatus::Void) => {
                trace!(cx, "in-effect");
                trace!(cx, "undone-before");
                return;
            }
            Some(StepStatus::Reserved) => {
                trace!(cx, "in-effect");
                trace!(cx, "take-back");
                (Some(StepEvent::Cancelled), notes::CANCELS)
            }
            Some(StepStatus::Done) => {
                trace!(cx, "in-effect");
                trace!(cx, "take-back");
                participant.undo_log.clone().compensate(id, &mut values);
                (Some(StepEvent::Compensated), notes::COMPENSATES)
            }
        };
        cx.note(word, &facts);
        because(cx, || match record.map(|record| record.status) {
            Some(StepStatus::Done) => why::step("saga.why.compensates", Weight::Step, actions, &values),
            Some(StepStatus::Reserved) => why::step("saga.why.cancels", Weight::Step, actions, &values),
            Some(StepStatus::Void) | None => Decision::step(text!("saga.why.bars")).on_card(),
        });
        cx.apply_and_persist(&mut self.durable, Write::Step(id, Record::default(), values, 0));
        self.event = Unhashed(event.map(|event| (id, event)));
    }
}
