//! Reconstructs the master's recent tasks from the journal, for the diagram.
//!
//! In this file, a *step* is one of the numbered steps of the job's computation. A step of the simulation, which has
//! the type [`StepId`] or [`PastStep`], is called an *event*.

use super::node::Task;
use super::{Checkpoints, notes};
use consistory_kernel::{Set, StepId, StepKind, World};
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::diagram::PastStep;
use consistory_protocol_api::internal::timeline_diagram::History;

/// A task that the master gave to all workers.
pub(super) struct Phase {
    /// The event in which the master assigned the task.
    pub(super) start: StepId,
    pub(super) kind: Kind,
    /// The step that the computation had reached when the phase began, or `None` if the history does not reveal it.
    pub(super) step: Option<u32>,
    /// Whether all workers finished the task.
    pub(super) is_complete: bool,
    /// Whether a later rollback discarded the task's result.
    pub(super) is_lost: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Compute,
    Save,
    Restore,
}

impl Kind {
    /// Returns by how many steps a phase of this kind advances the computation.
    fn steps(self) -> u32 {
        match self {
            Self::Compute => 1,
            Self::Save | Self::Restore => 0,
        }
    }
}

/// Returns the step of the last complete checkpoint.
pub(super) fn saved(world: &World<Checkpoints>) -> u32 {
    world.disk(MASTER).map_or(0, |durable| durable.newest().0)
}

/// Finds the note with this key in `event`, and returns the step of the computation that the note names.
fn noted_step(event: &PastStep<'_>, key: &str) -> Option<u32> {
    let note = event.notes().find(|note| note.key == key)?;
    u32::try_from(note.number("step")?).ok()
}

/// Reconstructs the master's tasks, the oldest first. Only the notes about checkpoints and rollbacks name a step of the
/// computation, so the steps of the phases between them are found by counting.
pub(super) fn phases(world: &World<Checkpoints>, history: &History<'_>) -> Vec<Phase> {
    let mut phases = assigned_phases(world, history);
    // Take the step and the kind of the last phase from the master's current state.
    if let (Some(last), Some(master)) = (phases.last_mut(), world.node(MASTER)) {
        last.step = master.state.map(|(step, _)| step);
        if matches!(master.task, Some(Task::Save { .. })) {
            last.kind = Kind::Save;
        }
    }
    infer_backwards(world, &mut phases);
    phases
}

/// Returns a phase for each task that the master assigned. The master assigns a task when it boots, when it rolls back,
/// and when the last worker reports that the previous task is done.
fn assigned_phases(world: &World<Checkpoints>, history: &History<'_>) -> Vec<Phase> {
    let events = &history.steps;
    // Collect the events that sent messages. If an event receives a message, the `peer` in its record is the sender,
    // and the `cause` is the event that sent the message.
    let from_master = events.iter().filter(|event| event.record.peer == MASTER).map(|event| event.record.cause);
    let sending_events: Set<StepId> = from_master.chain(world.flights().map(|flight| flight.cause)).collect();
    let mut phases: Vec<Phase> = Vec::new();
    // Random faults are examined too, because a fault may restart the master, which then rolls back.
    for event in events.iter().filter(|event| event.record.actor == MASTER || event.record.kind == StepKind::Fault) {
        let rolled_back_to = noted_step(event, notes::BACK);
        let completed_checkpoint = noted_step(event, notes::COMPLETE);
        let is_rollback = rolled_back_to.is_some();
        let is_boot = event.record.kind == StepKind::Boot;
        let assigns_next_task = event.delivered().is_some() && sending_events.contains(&event.id);
        if !(is_rollback || is_boot || assigns_next_task) {
            continue;
        }
        let initial_step = is_boot.then_some(0);
        let mut reached = rolled_back_to.or(completed_checkpoint).or(initial_step);
        // Except in a rollback, a new task means that the workers have finished the previous task.
        if !is_rollback && let Some(last) = phases.last_mut() {
            last.is_complete = true;
            if completed_checkpoint.is_some() {
                last.kind = Kind::Save;
            }
            reached = reached.or(last.step.map(|step| step + last.kind.steps()));
        }
        // A phase counts as a computation until its end shows that it was a checkpoint.
        let kind = if is_rollback { Kind::Restore } else { Kind::Compute };
        phases.push(Phase { start: event.id, kind, step: reached, is_complete: false, is_lost: false });
    }
    phases
}

/// Goes through the phases from the latest to the oldest. Fills in unknown steps from the following phase, and marks
/// the phases that a rollback has discarded.
fn infer_backwards(world: &World<Checkpoints>, phases: &mut [Phase]) {
    // The step of the phase that follows the current phase in time.
    let mut next_step: Option<u32> = None;
    // The lowest step that a later rollback went back to.
    let mut lowest_rollback: Option<u32> = None;
    // The step that was restored by the first rollback after the current phase. If no rollback follows, this is the
    // step of the last complete checkpoint.
    let mut checkpoint = saved(world);
    for phase in phases.iter_mut().rev() {
        if phase.is_complete && phase.step.is_none() {
            phase.step = next_step.map(|step| step.saturating_sub(phase.kind.steps()));
        }
        let has_later_phase = next_step.is_some();
        let is_master_down = world.node(MASTER).is_none();
        let is_interrupted = !phase.is_complete && (has_later_phase || is_master_down);
        // An interrupted checkpoint leaves no note. If a checkpoint was due, assume that the phase was that checkpoint.
        let is_checkpoint_due = phase.step.is_some_and(|step| step >= checkpoint + world.config().every);
        if is_interrupted && phase.kind == Kind::Compute && is_checkpoint_due {
            phase.kind = Kind::Save;
        }
        // A rollback discards all phases from the restored step on. A phase with an unknown step counts as
        // discarded too. No checkpoint can have saved that phase, because a checkpoint's note reveals the step.
        let is_rolled_back = lowest_rollback.is_some_and(|restored| phase.step.is_none_or(|step| step >= restored));
        phase.is_lost = phase.kind == Kind::Compute && is_rolled_back;
        if let (Kind::Restore, Some(step)) = (phase.kind, phase.step) {
            lowest_rollback = Some(lowest_rollback.map_or(step, |lowest| lowest.min(step)));
            checkpoint = step;
        }
        next_step = phase.step;
    }
}
