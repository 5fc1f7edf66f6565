//! The workers' timelines with their steps and checkpoints, the recovery line, and the work that a rollback loses.
//!
//! A [`Phase`] is one task that the master gave to all workers. The recovery line joins the checkpoints that the
//! workers would restore after a crash. A step given as `u32` is a step of the computation, whereas a [`StepId`] or a
//! [`PastStep`] is a step of the simulation.

use super::chart::efficiency_chart;
use super::node::{Message, Task, Timer};
use super::phases::{Kind, Phase, phases, saved};
use super::{Checkpoints, Mutant, notes, properties};
use consistory_kernel::{MS, ProcessId, StepId, StepKind, Time, Violation, World};
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::conflict::{Contradiction, worded};
use consistory_protocol_api::blocks::control_nodes::{MASTER, servers};
use consistory_protocol_api::blocks::labels::named;
use consistory_protocol_api::blocks::why::{has_mutant, node_text, number};
use consistory_protocol_api::diagram::{DiagramContext, PastNote, PastStep};
use consistory_protocol_api::internal::timeline_diagram::{
    History, TimeAxis, duration, minor_messages, timeline_diagram,
};
use consistory_scene::diagram::{Alert, Block, Chip, Diagram, Lanes, Stroke};
use consistory_scene::{Arg, Text, Tone, text};
use core::ops::Range;

/// The greatest number of workers that get a lane.
const WORKERS_MAX: usize = 12;
/// The visible time, in durations of one step of the job.
const VISIBLE_STEPS: u64 = 20;
/// The greatest factor by which the visible time is extended to include the recovery line.
const WIDENING_MAX: u64 = 2;
/// The colour of the tasks that compute a step.
pub(super) const COMPUTED: Tone = Tone::Epoch(1);
/// The id by which the chart of useful time can be hidden.
pub(super) const CHART: &str = "chart";

/// One worker's part of a phase.
struct WorkerTask<'a> {
    during: Range<Time>,
    phase: &'a Phase,
    is_finished: bool,
}

/// The recent history of the job.
struct Job<'a> {
    world: &'a World<Checkpoints>,
    history: History<'a>,
    phases: Vec<Phase>,
    /// The step of the last complete checkpoint.
    saved: u32,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Checkpoints>) -> Diagram {
    let job = Job::new(cx);
    let config = cx.world.config();
    let draw = |length| {
        let lanes = Block::of(job.lanes(length));
        match efficiency_chart(cx.world) {
            Some(chart) if !cx.hides(CHART) => Block::row([lanes.weight(2), Block::of(chart)]),
            _ => lanes,
        }
    };
    let is_routine = |message: &Message| matches!(message, Message::Done(..) | Message::Assign(_, Task::Compute(_)));
    // The timeline normally shows the time of `VISIBLE_STEPS` steps. If a checkpoint takes longer than three steps, the
    // timeline shows more time, so that one checkpoint does not fill it.
    let step_duration = config.work.max(config.cost / 3).max(10 * MS);
    timeline_diagram(VISIBLE_STEPS * step_duration, &draw).receding(minor_messages(cx, &is_routine)).note(job.note())
}

/// Finds a worker whose newest checkpoint is ahead of the last complete checkpoint. Returns the worker and the step of
/// its newest checkpoint.
fn worker_ahead(world: &World<Checkpoints>) -> Option<(ProcessId, u32)> {
    let newest = |worker| Some((worker, world.disk(worker)?.newest().0));
    servers(world.node_count()).filter_map(newest).find(|(_, step)| *step > saved(world))
}

/// Adds a lane for the master and for each worker. Returns the index of the master's lane, and the indices of the
/// workers' lanes. Lanes are numbered from the top, starting at 0.
fn add_lanes(axis: &mut TimeAxis, workers: Vec<ProcessId>) -> (usize, Vec<usize>) {
    // With exactly two workers, the master's lane lies between theirs, so that its messages cross no lane. Otherwise
    // the master has the top lane.
    let master_lane = usize::from(workers.len() == 2);
    let mut top_to_bottom = workers;
    top_to_bottom.insert(master_lane, MASTER);
    let all_lanes = top_to_bottom.iter().map(|id| axis.lanes.card_lane(*id));
    let worker_lanes = all_lanes.filter(|lane| *lane != master_lane).collect();
    (master_lane, worker_lanes)
}

impl WorkerTask<'_> {
    /// Returns the task's chip, or `None` for a restore. `is_superseded` says whether the task precedes the recovery
    /// line.
    fn chip(&self, is_lost: bool, is_superseded: bool) -> Option<Chip> {
        let Phase { kind, step, is_complete, .. } = *self.phase;
        let numbered = |key, step: Option<u32>| {
            let Some(step) = step else { return Chip::plain("") };
            Chip::new(count_badge(key, step)).or_shorter(Text::plain(step.to_string()))
        };
        let chip = match kind {
            Kind::Restore => return None,
            Kind::Save => numbered("checkpoints.diagram.checkpoint", step)
                .or_shorter(Text::key("checkpoints.diagram.save"))
                .tone(Tone::Good),
            // `step` is the last step that was completed before the task.
            Kind::Compute => numbered("checkpoints.step", step.map(|step| step + 1)).tone(COMPUTED),
        };
        if is_lost && kind == Kind::Save {
            return Some(chip.tone(Tone::Neutral).struck());
        }
        let chip = if is_lost { chip.tone(Tone::Bad) } else { chip };
        Some(if !self.is_finished {
            chip.dashed()
        } else if is_lost || is_superseded || !is_complete {
            chip.pale()
        } else {
            chip.solid()
        })
    }
}

impl<'a> Job<'a> {
    fn new(cx: &DiagramContext<'a, Checkpoints>) -> Self {
        let world = cx.world;
        let history = History::new(cx);
        Self { world, phases: phases(world, &history), history, saved: saved(world) }
    }

    /// Returns the phase of the task that this step delivered to a worker.
    fn phase_of(&self, delivery: StepId) -> Option<&Phase> {
        let step = self.history.step(delivery).filter(|step| step.delivered().is_some())?;
        // The task belongs to the last phase that had begun when the master sent the task.
        let sending_step = step.record.cause;
        let phases_begun = self.phases.partition_point(|phase| phase.start <= sending_step);
        self.phases[..phases_begun].last()
    }

    /// Returns the tasks that a worker has finished or is working on.
    fn tasks(&self, worker: ProcessId) -> Vec<WorkerTask<'_>> {
        let mut tasks = Vec::new();
        // A task that began before the worker's last failure was never finished.
        let mut last_failure = StepId(0);
        // A timer ends each task, so the step that armed the timer is the task's start.
        let is_own_timer = |step: &&PastStep<'_>| (step.record.actor, step.record.kind) == (worker, StepKind::Timer);
        for step in self.history.steps.iter().filter(is_own_timer) {
            if step.notes().any(|note| note.key == notes::FAILS) {
                last_failure = step.id;
            } else if let Some(start) = self.history.cause_of(step)
                && start.id > last_failure
                && let Some(phase) = self.phase_of(start.id)
            {
                tasks.push(WorkerTask { during: start.record.time..step.record.time, phase, is_finished: true });
            }
        }
        let is_working = self.world.node(worker).is_some_and(|node| node.task.is_some());
        if is_working
            && let Some(armed) = self.world.timers(worker).iter().find(|armed| armed.timer == Timer::Finish)
            && let Some(phase) = self.phase_of(armed.cause)
        {
            tasks.push(WorkerTask { during: armed.armed_at..armed.fires_at, phase, is_finished: false });
        }
        tasks
    }

    /// Returns whether a task has written a checkpoint that its worker would restore.
    fn is_restorable(&self, task: &WorkerTask<'_>) -> bool {
        let takes_newest = has_mutant(self.world, Mutant::RestoreNewest);
        task.phase.kind == Kind::Save && (task.phase.is_complete || (takes_newest && task.is_finished))
    }

    /// Returns whether a task wrote the last complete checkpoint, but the worker has since overwritten it on its disk.
    fn is_overwritten(&self, worker: ProcessId, task: &WorkerTask<'_>) -> bool {
        let is_last_complete = task.phase.kind == Kind::Save && task.is_finished && task.phase.step == Some(self.saved);
        is_last_complete && self.world.disk(worker).is_some_and(|disk| !disk.states.contains_key(&self.saved))
    }

    /// Returns whether a rollback discarded the result of one of a worker's tasks.
    fn is_lost(&self, tasks: &[WorkerTask<'_>], index: usize) -> bool {
        // The result survives if the worker wrote a restorable checkpoint after the task and before the rollback.
        let mut until_rollback = tasks[index..].iter().take_while(|task| task.phase.kind != Kind::Restore);
        tasks[index].phase.is_lost && !until_rollback.any(|task| self.is_restorable(task))
    }

    /// Returns the time at which the recovery line crosses the lane of a worker with these tasks.
    fn recovery_time(&self, tasks: &[WorkerTask<'_>]) -> Option<Time> {
        match tasks.iter().rfind(|task| self.is_restorable(task)) {
            Some(checkpoint) => Some(checkpoint.during.end),
            // Without a checkpoint, the job restarts from its beginning.
            None if self.saved == 0 => Some(0),
            None => None,
        }
    }

    /// Returns the visible period. It is normally `length` long, but is extended to the left, within a limit, to show
    /// the checkpoints on the recovery line.
    fn window(&self, length: Time, earliest_recovery: Option<Time>) -> Range<Time> {
        let margin_after_present = length / 12;
        let window = self.history.window(length, margin_after_present);
        let checkpoint_duration = self.world.config().cost;
        let checkpoint_start = earliest_recovery.map_or(window.start, |time| time.saturating_sub(checkpoint_duration));
        let earliest_start = window.end.saturating_sub(WIDENING_MAX * length);
        let start = window.start.min(checkpoint_start).max(earliest_start);
        start..window.end
    }

    fn lanes(&self, length: Time) -> Lanes {
        let workers = servers(self.world.node_count()).take(WORKERS_MAX);
        let workers: Vec<_> = workers.map(|worker| (worker, self.tasks(worker))).collect();
        let earliest_recovery = workers.iter().filter_map(|(_, tasks)| self.recovery_time(tasks)).min();
        let window = self.window(length, earliest_recovery);
        // All lanes are headed by cards, so no width is needed for labels.
        let label_width = 0;
        let mut axis = TimeAxis::new("job", window.clone(), label_width);
        let (master_lane, worker_lanes) = add_lanes(&mut axis, workers.iter().map(|(worker, _)| *worker).collect());

        let master_recovery_point = (master_lane, earliest_recovery.unwrap_or(0).max(window.start));
        // The points of the recovery line, one for each lane from top to bottom.
        let mut recovery = Vec::new();
        for ((worker, tasks), lane) in workers.iter().zip(worker_lanes) {
            let saved_at = self.recovery_time(tasks).unwrap_or(0);
            self.draw_tasks(&mut axis, lane, *worker, tasks);
            self.draw_failures(&mut axis, lane, *worker);
            recovery.push((lane, saved_at.max(window.start)));
        }
        recovery.insert(master_lane, master_recovery_point);

        let is_before_window = earliest_recovery.is_none_or(|time| time < window.start);
        let key =
            if is_before_window { "checkpoints.diagram.earlier_line" } else { "checkpoints.diagram.recovery_line" };
        let label = Chip::from(Text::key(key)).named(Text::key("checkpoints.diagram.recovery_line"));
        axis.lanes.cut(recovery, Stroke::thick(Tone::Good), Some(label.tone(Tone::Good).strong()));

        // The losses are drawn only once, below the bottom lane, from the tasks of that lane's worker.
        if let Some((_, tasks)) = workers.last() {
            // Together with the master's, there is one more lane than there are workers.
            let bottom_lane = workers.len();
            self.draw_losses(&mut axis, bottom_lane, tasks);
        }
        self.draw_rollback(&mut axis, master_recovery_point);
        self.draw_command(&mut axis);
        axis.finish(&self.history, self.world)
    }

    /// Draws a worker's visible tasks on its lane.
    fn draw_tasks(&self, axis: &mut TimeAxis, lane: usize, worker: ProcessId, tasks: &[WorkerTask<'_>]) {
        // The time at which the recovery line crosses the lane.
        let saved_at = self.recovery_time(tasks).unwrap_or(0);
        let window_start = axis.window.start;
        let has_no_state = self.world.node(worker).is_none_or(|node| node.state.is_none());
        for (index, task) in tasks.iter().enumerate().filter(|(_, task)| task.during.end > window_start) {
            // A worker that has lost its memory has also lost everything that it computed since its checkpoint.
            let is_erased = has_no_state && task.phase.kind == Kind::Compute && task.during.end > saved_at;
            // A checkpoint is abandoned if the worker went on to another task before the checkpoint became restorable.
            let is_latest = index + 1 == tasks.len();
            let is_abandoned = task.phase.kind == Kind::Save && !self.is_restorable(task) && !is_latest;
            let is_lost = is_erased || is_abandoned || self.is_overwritten(worker, task) || self.is_lost(tasks, index);
            let is_superseded = task.during.end < saved_at;
            let Some(chip) = task.chip(is_lost, is_superseded) else { continue };
            let is_on_recovery_line = task.phase.kind == Kind::Save && task.during.end >= saved_at;
            if is_on_recovery_line {
                axis.lanes.labelled_span(lane, task.during.clone(), chip);
            } else {
                axis.lanes.span(lane, task.during.clone(), chip);
            }
        }
    }

    /// Marks a worker's random failures on its lane.
    fn draw_failures(&self, axis: &mut TimeAxis, lane: usize, worker: ProcessId) {
        for note in self.history.noted(notes::FAILS).filter(|note| note.actor() == worker) {
            let label = Chip::from(Text::key("checkpoints.diagram.crash")).tone(Tone::Bad);
            axis.lanes.event((lane, note.time()), Tone::Bad, Some(label));
        }
    }

    /// Draws a bar under the completed steps that each rollback has lost. Another bar marks the steps that are at risk,
    /// because no checkpoint has saved them yet.
    fn draw_losses(&self, axis: &mut TimeAxis, lane: usize, tasks: &[WorkerTask<'_>]) {
        let saved_at = self.recovery_time(tasks).unwrap_or(0);
        let is_completed_step = |task: &WorkerTask<'_>| task.phase.kind == Kind::Compute && task.phase.is_complete;
        // Consecutive completed steps form a streak, which gets one bar. `chunk_by` also yields each of the other tasks
        // as a streak of its own, and the loop skips those.
        let mut first_task_index = 0;
        for streak in tasks.chunk_by(|one, next| is_completed_step(one) && is_completed_step(next)) {
            let is_lost = self.is_lost(tasks, first_task_index);
            first_task_index += streak.len();
            let Some((first, last)) = streak.first().zip(streak.last()) else { continue };
            let is_saved = !is_lost && first.during.start < saved_at;
            if !is_completed_step(first) || is_saved {
                continue;
            }
            if is_lost {
                let time = duration(streak.len() as u64 * self.world.config().work);
                let chip = Chip::new(text!("checkpoints.diagram.lost", time))
                    .or_shorter(Text::key("checkpoints.diagram.lost_briefly"));
                axis.lanes.bar(lane, first.during.start..last.during.end, chip.tone(Tone::Bad).solid());
            } else {
                let chip = Chip::new(Text::key("checkpoints.diagram.at_risk")).tone(Tone::Warning).pale();
                axis.lanes.bar(lane, first.during.start..self.history.now, chip);
            }
        }
    }

    /// Draws an arrow from the latest rollback back to the recovery line, unless a checkpoint has been completed since.
    fn draw_rollback(&self, axis: &mut TimeAxis, recovery_point: (usize, Time)) {
        let (lane, _) = recovery_point;
        let is_checkpoint_or_rollback = |note: &&PastNote<'_>| matches!(note.key, notes::COMPLETE | notes::BACK);
        if let Some(note) = self.history.notes.iter().rfind(is_checkpoint_or_rollback)
            && note.key == notes::BACK
        {
            let label = Chip::from(count_badge("checkpoints.diagram.rollback", note.number("step").unwrap_or(0)));
            let label = label.tone(Tone::Bad).strong();
            axis.lanes.message((lane, note.time()), recovery_point, Stroke::thick(Tone::Bad), Some(label));
        }
    }

    /// Draws the arrows of the master's latest command to save a checkpoint or to roll back.
    fn draw_command(&self, axis: &mut TimeAxis) {
        let Some(phase) = self.phases.iter().rfind(|phase| phase.kind != Kind::Compute) else { return };
        let (name, tone) = if phase.kind == Kind::Save { ("Checkpoint", Tone::Good) } else { ("Restore", Tone::Bad) };
        let is_command = |step: &PastStep<'_>| step.record.cause == phase.start;
        axis.add_trails(&self.history, &|step| is_command(step).then_some(Stroke::thin(tone)));
        if let Some(step) = self.history.steps.iter().find(|step| is_command(step) && step.delivered().is_some()) {
            axis.label_trail(&self.history, step, Chip::plain(name).tone(tone));
        }
    }

    /// Returns the sentence below the diagram, which says how much work is lost or at risk.
    fn note(&self) -> Text {
        let world = self.world;
        let monitor = world.monitor();
        if has_mutant(world, Mutant::RestoreNewest)
            && let Some((worker, step)) = worker_ahead(world)
        {
            return text!("checkpoints.diagram.note.ahead", node = worker, step, count = self.saved);
        }
        let with_loss = |text: Text, lost_steps: u32| {
            let time = Arg::Text(Box::new(duration(u64::from(lost_steps) * world.config().work)));
            let unfinished_step = self.saved + lost_steps + 1;
            text.with("step", number(self.saved)).with("next", number(unfinished_step)).with("time", time)
        };
        let at_risk = monitor.step.saturating_sub(self.saved);
        let is_restoring = self.phases.last().is_some_and(|phase| phase.kind == Kind::Restore);
        let has_no_state = |id: &ProcessId| world.node(*id).is_none_or(|node| node.state.is_none());
        if !is_restoring && let Some(failed) = servers(world.node_count()).chain([MASTER]).find(has_no_state) {
            return with_loss(node_text("checkpoints.diagram.note.failed", failed), at_risk);
        }
        let begins_rollback =
            |[before, after]: &&[Phase; 2]| before.kind != Kind::Restore && after.kind == Kind::Restore;
        // The history may not reveal from which step to which step the latest rollback went.
        if let Some([before, restore]) = self.phases.array_windows().rfind(begins_rollback)
            && let (Some(from), Some(to)) = (before.step, restore.step)
        {
            let is_catching_up = is_restoring || monitor.step < from;
            if to == self.saved && is_catching_up {
                return with_loss(Text::key("checkpoints.diagram.note.rolled_back"), from.saturating_sub(to));
            }
        }
        if at_risk == 0 {
            count_badge("checkpoints.diagram.note.safe", self.saved)
        } else {
            with_loss(Text::key("checkpoints.diagram.note.at_risk"), at_risk)
        }
    }
}

pub(super) fn message_label(message: &Message) -> Option<Text> {
    let Message::Assign(_, task) = message else { return None };
    Some(match *task {
        Task::Compute((previous_step, _)) => named("Compute", previous_step + 1),
        Task::Save { step, .. } => named("Checkpoint", step),
        Task::Restore(step) => named("Restore", step),
    })
}

pub(super) fn violation(world: &World<Checkpoints>, violation: &Violation) -> Option<Alert> {
    // Each alert contrasts two facts. `worded` makes a fact from the translation keys of its heading and its value.
    let complete = worded("checkpoints.conflict.complete", "checkpoints.conflict.saved");
    let worker_text = |key, worker| node_text(key, worker).with("count", number(saved(world)));
    Some(match (violation.property, &violation.nodes[..], worker_ahead(world)) {
        (properties::RECOVERABLE, &[worker], _) => {
            Alert::new(worker_text("checkpoints.diagram.violation.missing", worker)).despite(
                "checkpoints.conflict.missing",
                complete,
                worded("conflict.log.at", "checkpoints.conflict.overwritten"),
            )
        }
        (properties::SAME_RESULT, _, Some((worker, step))) => {
            let sentence = worker_text("checkpoints.diagram.violation.ahead", worker).with("step", number(step));
            Alert::new(sentence).marking([worker]).between(
                "checkpoints.conflict.ahead",
                complete,
                worded("checkpoints.conflict.restored", "checkpoints.conflict.step"),
            )
        }
        (properties::SAME_RESULT, _, None) => {
            Alert::new(count_badge("checkpoints.diagram.violation.result", world.monitor().step)).between(
                "checkpoints.conflict.result",
                worded("checkpoints.conflict.without", "checkpoints.conflict.one_result"),
                worded("checkpoints.conflict.with", "checkpoints.conflict.other_result"),
            )
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use consistory_kernel::{DiskOutcome, Edit, Latency, Timeline};
    use consistory_protocol_api::Spec;
    use consistory_protocol_api::testing::assert_translated;

    const WORKERS: [ProcessId; 3] = [ProcessId(1), ProcessId(2), ProcessId(3)];

    /// Returns a run just after a rollback. The second worker crashed while the others wrote the checkpoint of step 6.
    /// `mutants` is a bit mask with one bit for each mutant.
    fn rolled_back(mutants: u32) -> Timeline {
        let mut setup = Checkpoints::defaults();
        setup.config.every = 3;
        setup.network.latency = Latency::Constant(10 * MS);
        setup.mutants = mutants;
        let mut timeline = Timeline::new(&setup).expect("the setup is valid");
        timeline.advance(450 * MS);
        timeline.edit(Edit::Crash(WORKERS[1], DiskOutcome::Kept)).expect("the worker is up");
        timeline.advance(480 * MS);
        timeline.edit(Edit::Restart(WORKERS[1])).expect("the worker is down");
        timeline.advance(600 * MS);
        timeline
    }

    /// Returns, for each worker, the step of the checkpoint on the recovery line and the number of lost steps.
    fn recovery(job: &Job<'_>) -> [(Option<u32>, usize); 3] {
        WORKERS.map(|worker| {
            let tasks = job.tasks(worker);
            let checkpoint = tasks.iter().find(|task| Some(task.during.end) == job.recovery_time(&tasks));
            let lost = (0..tasks.len()).filter(|index| job.is_lost(&tasks, *index)).count();
            (checkpoint.and_then(|task| task.phase.step), lost)
        })
    }

    #[test]
    fn all_workers_roll_back_to_the_last_complete_checkpoint() {
        let no_mutants = 0;
        let timeline = rolled_back(no_mutants);
        let job = Job::new(&DiagramContext::new(&timeline, None));
        let checkpoint_step = Some(3);
        let lost_steps = 3;
        assert_eq!(recovery(&job), [(checkpoint_step, lost_steps); 3]);
        assert_eq!(job.note().key, "checkpoints.diagram.note.rolled_back");
    }

    #[test]
    fn workers_that_restore_their_newest_checkpoint_keep_its_steps() {
        let mutant_bit = 1 << u8::from(Mutant::RestoreNewest);
        let timeline = rolled_back(mutant_bit);
        let job = Job::new(&DiagramContext::new(&timeline, None));
        assert_eq!(recovery(&job), [(Some(6), 0), (Some(3), 3), (Some(6), 0)]);
        assert_eq!(job.note().key, "checkpoints.diagram.note.ahead");
        assert_translated(crate::checkpoints::SPEC.words, &job.note());
    }
}
