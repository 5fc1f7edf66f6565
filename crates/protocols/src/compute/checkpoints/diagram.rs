//! The workers' timelines with their steps and checkpoints, the recovery line, and the work that a rollback loses.

use super::node::{Message, Task, Timer};
use super::{Checkpoints, Mutant, properties, view};
use crate::api::diagram::{DiagramContext, PastStep};
use crate::blocks::cards::{count_badge, percent_text};
use crate::blocks::control_nodes::{MASTER, servers};
use crate::blocks::labels::named;
use crate::blocks::timeline_diagram::{History, TimeAxis, duration};
use crate::blocks::why::{has_mutant, node_text, number};
use consistory_kernel::{MS, ProcessId, Set, StepId, StepKind, Time, Violation, World};
use consistory_scene::diagram::{Alert, Block, CardDetail, Chart, Chip, Chips, Diagram, Lanes, Priority, Stroke};
use consistory_scene::{Arg, Text, Tone};
use core::ops::Range;

/// The greatest number of workers that get a lane.
const WORKERS_MAX: usize = 12;
/// The width of a wide timeline in digits, and the visible time of a wide and a narrow one in step durations.
const WIDE: u16 = 68;
const VISIBLE_STEPS: (u64, u64) = (19, 11);
const COMPUTED: Tone = Tone::Epoch(1);

/// A task that the master gave to all workers.
struct Phase {
    /// The master's step that assigned it.
    start: StepId,
    time: Time,
    kind: Kind,
    /// The step that the job had reached, if the history tells.
    step: Option<u32>,
    /// Whether all workers finished it.
    is_complete: bool,
    /// Whether a later rollback discarded its result.
    is_lost: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Compute,
    Save,
    Restore,
}

/// One worker's part of a phase.
struct WorkerTask<'a> {
    during: Range<Time>,
    phase: &'a Phase,
    is_finished: bool,
}

/// What has happened recently.
struct Job<'a> {
    world: &'a World<Checkpoints>,
    history: History<'a>,
    phases: Vec<Phase>,
    /// The step of the last complete checkpoint.
    saved: u32,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Checkpoints>) -> Diagram {
    let job = Job::new(cx);
    let legend = [
        Chip::new(Text::key("checkpoints.diagram.step")).tone(COMPUTED).tinted(),
        Chip::new(Text::key("checkpoints.diagram.checkpoint")).tone(Tone::Good).solid(),
        Chip::new(Text::key("checkpoints.diagram.incomplete")).tone(Tone::Good).dashed(),
        Chip::new(Text::key("checkpoints.diagram.lost")).tone(Tone::Bad).struck(),
        Chip::new(Text::key("checkpoints.diagram.down")).faint(),
    ];
    let lanes = Block::either(Block::of(job.lanes(VISIBLE_STEPS.0)).width(WIDE), job.lanes(VISIBLE_STEPS.1));
    let timelines = Block::column([lanes, Block::of(Chips::new("legend", legend)).priority(Priority::Legend)]);
    let root = match efficiency_chart(cx.world) {
        Some(chart) => Block::row([timelines.width(48).weight(2), Block::of(chart).priority(Priority::Detail)]),
        None => timelines,
    };
    Diagram::new(root).cards(CardDetail::Name).note(job.note())
}

fn saved(world: &World<Checkpoints>) -> u32 {
    world.disk(MASTER).map_or(0, |durable| durable.newest().0)
}

/// Returns a worker whose newest checkpoint is not complete, and that checkpoint's step.
fn worker_ahead(world: &World<Checkpoints>) -> Option<(ProcessId, u32)> {
    let newest = |worker| Some((worker, world.disk(worker)?.newest().0));
    servers(world.node_count()).filter_map(newest).find(|(_, step)| *step > saved(world))
}

/// Returns the step in a note of this key, if a step of the run recorded one.
fn noted_step(step: &PastStep<'_>, key: &str) -> Option<u32> {
    u32::try_from(step.notes().find(|note| note.key == key)?.number("step")?).ok()
}

/// Reconstructs the master's tasks, the oldest first. The journal names only checkpoints and rollbacks, so the steps
/// between them are counted.
fn phases(world: &World<Checkpoints>, history: &History<'_>) -> Vec<Phase> {
    let effects = history.steps.iter().filter(|step| step.record.peer == MASTER).map(|step| step.record.cause);
    let causes: Set<StepId> = effects.chain(world.flights().map(|flight| flight.cause)).collect();
    let mut phases: Vec<Phase> = Vec::new();
    for step in history.steps.iter().filter(|step| step.record.actor == MASTER || step.record.kind == StepKind::Fault) {
        let (back, completed) = (noted_step(step, "checkpoints.back"), noted_step(step, "checkpoints.complete"));
        let is_boot = step.record.kind == StepKind::Boot;
        if back.is_none() && !is_boot && (step.delivered().is_none() || !causes.contains(&step.id)) {
            continue;
        }
        let mut reached = back.or(completed).or(is_boot.then_some(0));
        if let Some(last) = phases.last_mut().filter(|_| back.is_none()) {
            last.is_complete = true;
            last.kind = if completed.is_some() { Kind::Save } else { last.kind };
            reached = reached.or(last.step.map(|step| step + u32::from(last.kind == Kind::Compute)));
        }
        let kind = if back.is_some() { Kind::Restore } else { Kind::Compute };
        let (start, time) = (step.id, step.record.time);
        phases.push(Phase { start, time, kind, step: reached, is_complete: false, is_lost: false });
    }
    if let (Some(last), Some(master)) = (phases.last_mut(), world.node(MASTER)) {
        last.step = master.state.map(|(step, _)| step);
        last.kind = if matches!(master.task, Some(Task::Save { .. })) { Kind::Save } else { last.kind };
    }
    // Backwards, each phase learns its step from the next one, and whether a rollback went below it.
    let (mut next, mut floor, mut checkpoint) = (None, u32::MAX, saved(world));
    for phase in phases.iter_mut().rev() {
        if phase.is_complete {
            let before = next.map(|step: u32| step.saturating_sub(u32::from(phase.kind == Kind::Compute)));
            phase.step = phase.step.or(before);
        }
        let is_interrupted = !phase.is_complete && (next.is_some() || world.node(MASTER).is_none());
        if is_interrupted && phase.kind == Kind::Compute && phase.step >= Some(checkpoint + world.config().every) {
            phase.kind = Kind::Save;
        }
        // A step stays unknown only if no checkpoint lies between it and the next rollback.
        phase.is_lost = phase.kind == Kind::Compute && phase.step.map_or(floor < u32::MAX, |step| step >= floor);
        if let (Kind::Restore, Some(step)) = (phase.kind, phase.step) {
            (floor, checkpoint) = (floor.min(step), step);
        }
        next = phase.step;
    }
    phases
}

impl WorkerTask<'_> {
    fn chip(&self, is_lost: bool) -> Option<Chip> {
        let Phase { kind, step, is_complete, .. } = *self.phase;
        let step = step.map_or(String::new(), |step| (step + u32::from(kind == Kind::Compute)).to_string());
        let titled = |key, tone| Chip::plain(&step).tone(tone).title(Text::key(key));
        Some(match kind {
            Kind::Restore => return None,
            Kind::Save if is_complete => titled("checkpoints.diagram.checkpoint", Tone::Good).solid(),
            Kind::Save => titled("checkpoints.diagram.incomplete", Tone::Good).dashed(),
            Kind::Compute if is_lost => titled("checkpoints.diagram.lost", Tone::Bad).struck(),
            Kind::Compute if self.is_finished => titled("checkpoints.diagram.step", COMPUTED).tinted(),
            Kind::Compute => titled("checkpoints.role.computes", COMPUTED).dashed(),
        })
    }
}

impl<'a> Job<'a> {
    fn new(cx: &DiagramContext<'a, Checkpoints>) -> Self {
        let (world, history) = (cx.world, History::new(cx));
        Self { world, phases: phases(world, &history), history, saved: saved(world) }
    }

    /// Returns the phase of the task that this step delivered to a worker.
    fn phase_of(&self, delivery: StepId) -> Option<&Phase> {
        let sent = self.history.step(delivery).filter(|step| step.delivered().is_some())?.record.cause;
        self.phases[..self.phases.partition_point(|phase| phase.start <= sent)].last()
    }

    /// Returns the tasks that a worker has finished or is working on.
    fn tasks(&self, worker: ProcessId) -> Vec<WorkerTask<'_>> {
        let (mut tasks, mut failed) = (Vec::new(), StepId(0));
        let is_own_timer = |step: &&PastStep<'_>| (step.record.actor, step.record.kind) == (worker, StepKind::Timer);
        for step in self.history.steps.iter().filter(is_own_timer) {
            if step.notes().any(|note| note.key == "checkpoints.fails") {
                failed = step.id;
            } else if let Some(start) = self.history.cause_of(step).filter(|start| start.id > failed) {
                let during = start.record.time..step.record.time;
                tasks.extend(self.phase_of(start.id).map(|phase| WorkerTask { during, phase, is_finished: true }));
            }
        }
        let is_working = self.world.node(worker).is_some_and(|node| node.task.is_some());
        let running = self.world.timers(worker).iter().find(|armed| is_working && armed.timer == Timer::Finish);
        tasks.extend(running.and_then(|armed| {
            let phase = self.phase_of(armed.cause)?;
            Some(WorkerTask { during: armed.armed_at..armed.fires_at, phase, is_finished: false })
        }));
        tasks
    }

    /// Returns whether a task has written a checkpoint that its worker would restore.
    fn is_restorable(&self, task: &WorkerTask<'_>) -> bool {
        let takes_newest = has_mutant(self.world, Mutant::RestoreNewest);
        task.phase.kind == Kind::Save && (task.phase.is_complete || takes_newest && task.is_finished)
    }

    /// Returns whether a rollback discarded the result of one of a worker's tasks.
    fn is_lost(&self, tasks: &[WorkerTask<'_>], index: usize) -> bool {
        let mut until_rollback = tasks[index..].iter().take_while(|task| task.phase.kind != Kind::Restore);
        tasks[index].phase.is_lost && !until_rollback.any(|task| self.is_restorable(task))
    }

    /// Returns the time at which the recovery line crosses the lane of a worker with these tasks.
    fn recovery_time(&self, tasks: &[WorkerTask<'_>]) -> Option<Time> {
        let checkpoint = tasks.iter().rfind(|task| self.is_restorable(task));
        checkpoint.map(|task| task.during.end).or((self.saved == 0).then_some(0))
    }

    fn lanes(&self, visible_steps: u64) -> Lanes {
        let config = self.world.config();
        let unit = config.work.max(config.cost / 3).max(10 * MS);
        // The tasks in progress end after the present.
        let window = self.history.window(visible_steps * unit, visible_steps / 6 * unit);
        let mut axis = TimeAxis::new("job", window.clone(), 0);
        let master = axis.lanes.card_lane(MASTER);
        self.draw_failures(&mut axis, master, MASTER);
        for (before, rollback) in self.phases.iter().zip(self.phases.iter().skip(1)) {
            if let (Kind::Restore, Some(step)) = (rollback.kind, rollback.step) {
                let label = Chip::from(count_badge("checkpoints.diagram.rollback", step)).tone(Tone::Bad).strong();
                axis.lanes.event((master, rollback.time), Tone::Bad, (before.kind != Kind::Restore).then_some(label));
            }
        }
        if let Some(note) = self.history.noted("checkpoints.complete").next_back() {
            let label = Chip::from(count_badge("checkpoints.diagram.complete", note.number("step").unwrap_or(0)));
            axis.lanes.event((master, note.time()), Tone::Good, Some(label.tone(Tone::Good)));
        }
        let mut recovery = Vec::new();
        for worker in servers(self.world.node_count()).take(WORKERS_MAX) {
            let (lane, tasks) = (axis.lanes.card_lane(worker), self.tasks(worker));
            self.draw_failures(&mut axis, lane, worker);
            for (index, task) in tasks.iter().enumerate().filter(|(_, task)| task.during.end > window.start) {
                if let Some(chip) = task.chip(self.is_lost(&tasks, index)) {
                    axis.span(lane, task.during.clone(), chip);
                } else {
                    let (from, to) = ((master, task.phase.time), (lane, task.during.end));
                    axis.lanes.message(from, to, Stroke::thin(Tone::Bad), None);
                }
            }
            recovery.extend(self.recovery_time(&tasks).map(|time| (lane, time)));
        }
        let label = Chip::from(Text::key("checkpoints.diagram.recovery_line")).tone(Tone::Good).strong();
        axis.lanes.cut(recovery, Stroke::thick(Tone::Good), Some(label));
        axis.lanes
    }

    fn draw_failures(&self, axis: &mut TimeAxis, lane: usize, id: ProcessId) {
        let label = || Some(Chip::from(Text::key("checkpoints.diagram.crash")).tone(Tone::Bad).strong());
        for outage in self.history.outages(self.world, id) {
            if outage.is_pause {
                axis.span(lane, outage.during, Chip::new(Text::key("checkpoints.diagram.paused")).faint());
            } else {
                axis.lanes.event((lane, outage.during.start), Tone::Bad, label());
                axis.span(lane, outage.during, Chip::new(Text::key("checkpoints.diagram.down")).faint());
            }
        }
        for note in self.history.noted("checkpoints.fails").filter(|note| note.actor() == id) {
            axis.lanes.event((lane, note.time()), Tone::Bad, label());
        }
    }

    fn note(&self) -> Text {
        let (world, monitor) = (self.world, self.world.monitor());
        if let Some((worker, step)) = worker_ahead(world).filter(|_| has_mutant(world, Mutant::RestoreNewest)) {
            let text = node_text("checkpoints.diagram.note.ahead", worker).with("step", number(step));
            return text.with("count", number(self.saved));
        }
        let losing = |text: Text, steps: u32| {
            let time = Arg::Text(Box::new(duration(u64::from(steps) * world.config().work)));
            text.with("step", number(self.saved)).with("next", number(self.saved + steps + 1)).with("time", time)
        };
        let at_risk = monitor.step.saturating_sub(self.saved);
        let is_restoring = self.phases.last().is_some_and(|phase| phase.kind == Kind::Restore);
        let has_no_state = |id: &ProcessId| world.node(*id).is_none_or(|node| node.state.is_none());
        if let Some(failed) = servers(world.node_count()).chain([MASTER]).find(has_no_state).filter(|_| !is_restoring) {
            return losing(node_text("checkpoints.diagram.note.failed", failed), at_risk);
        }
        let before =
            self.phases.windows(2).rfind(|pair| pair[0].kind != Kind::Restore && pair[1].kind == Kind::Restore);
        match before.and_then(|pair| pair[0].step.zip(pair[1].step)) {
            Some((from, to)) if to == self.saved && (is_restoring || monitor.step < from) => {
                losing(Text::key("checkpoints.diagram.note.rolled_back"), from.saturating_sub(to))
            }
            _ if at_risk == 0 => count_badge("checkpoints.diagram.note.safe", self.saved),
            _ => losing(Text::key("checkpoints.diagram.note.at_risk"), at_risk),
        }
    }
}

/// Returns the share of useful time against the checkpoint interval, if workers fail at random.
fn efficiency_chart(world: &World<Checkpoints>) -> Option<Chart> {
    let (young, every) = (view::young_interval(world)?, u64::from(world.config().every));
    let ends = ((4 * young).max(every), 1_000);
    let formats: [fn(u64) -> Text; 2] =
        [|steps| count_badge("checkpoints.diagram.steps", steps), crate::blocks::axes::share];
    let mut chart = Chart::new("efficiency", Text::key("checkpoints.diagram.chart"), ends, formats);
    let expected = |steps| Some((steps, view::expected_useful_fraction(world, steps)?));
    chart
        .line(Stroke::thin(Tone::Neutral).dashed(), (1..=40).filter_map(|part| expected((ends.0 * part).div_ceil(40))));
    let optimum = expected(young)?;
    chart.dot(Tone::Good, optimum);
    chart.label(optimum, Chip::from(count_badge("checkpoints.diagram.young", young)).tone(Tone::Good));
    if let Some(useful) = view::useful_fraction(world) {
        chart.dot(COMPUTED, (every, useful));
        let label = percent_text("checkpoints.diagram.this_run", (useful + 5) / 10);
        chart.label((every, useful), Chip::from(label).tone(COMPUTED));
    }
    Some(chart)
}

pub(super) fn message_label(message: &Message) -> Option<Text> {
    let Message::Assign(_, task) = message else { return None };
    Some(match *task {
        Task::Compute((after, _)) => named("Compute", after + 1),
        Task::Save { step, .. } => named("Checkpoint", step),
        Task::Restore(step) => named("Restore", step),
    })
}

pub(super) fn violation(world: &World<Checkpoints>, violation: &Violation) -> Option<Alert> {
    let sentence = match (violation.property, &violation.nodes[..]) {
        (properties::RECOVERABLE, &[worker]) => {
            node_text("checkpoints.diagram.violation.missing", worker).with("count", number(saved(world)))
        }
        (properties::SAME_RESULT, _) => {
            let Some((worker, step)) = worker_ahead(world) else {
                return Some(Alert::new(count_badge("checkpoints.diagram.violation.result", world.monitor().step)));
            };
            let sentence = node_text("checkpoints.diagram.violation.ahead", worker).with("step", number(step));
            return Some(Alert::new(sentence.with("count", number(saved(world)))).marking([worker]));
        }
        _ => return None,
    };
    Some(Alert::new(sentence))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::spec::Spec;
    use crate::blocks::testing::assert_translated;
    use consistory_kernel::{DiskOutcome, Edit, Latency, Timeline};

    const WORKERS: [ProcessId; 3] = [ProcessId(1), ProcessId(2), ProcessId(3)];

    /// Returns a run just after a rollback. The second worker crashed while the others wrote the checkpoint of step 6.
    fn rolled_back(mutants: u32) -> Timeline {
        let mut setup = Checkpoints::defaults();
        (setup.config.every, setup.network.latency, setup.mutants) = (3, Latency::Constant(10 * MS), mutants);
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
        let timeline = rolled_back(0);
        let job = Job::new(&DiagramContext::new(&timeline, None));
        assert_eq!(recovery(&job), [(Some(3), 3); 3]);
        assert_eq!(job.note().key, "checkpoints.diagram.note.rolled_back");
    }

    #[test]
    fn workers_that_restore_their_newest_checkpoint_keep_its_steps() {
        let timeline = rolled_back(1 << u8::from(Mutant::RestoreNewest));
        let job = Job::new(&DiagramContext::new(&timeline, None));
        assert_eq!(recovery(&job), [(Some(6), 0), (Some(3), 3), (Some(6), 0)]);
        assert_eq!(job.note().key, "checkpoints.diagram.note.ahead");
        assert_translated(&job.note());
    }
}
