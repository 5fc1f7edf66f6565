//! [`Test`]: runs a script with many seeds until one fails, and shrinks that run.

use super::plan::{Plan, operation};
use super::{Execution, Figures, Trial};
use crate::host::Config;
use crate::options::Options;
use crate::script::Script;
use consistory_lab::{EditShrinker, Run};
use consistory_scene::{Text, text};
use consistory_session::words::args::count;

/// The number of events after which shrinking stops. A limit in time would make the result depend on the machine.
const SHRINKING_EVENTS: u64 = 120_000;
/// What it costs to start a node, in events.
const START_EVENTS: u64 = 50;

/// A test of a script. Its result does not depend on how the work is sliced.
#[derive(Default)]
pub struct Test {
    runs: Vec<StagedRun>,
    passed: usize,
    figures: Vec<Figures>,
    execution: Option<Execution>,
    failed: Option<Trial>,
    /// The number of requests and faults up to the failure, before shrinking.
    original_edits: usize,
    /// Whether the first run has ended with one leader.
    pub(crate) has_elected: bool,
    shrinker: Option<EditShrinker>,
    /// What remains of the budget for shrinking.
    events_left: u64,
}

/// A run of the test, with the index of its stage.
struct StagedRun {
    stage: usize,
    config: Config,
}

impl Test {
    /// Prepares the runs of several stages.
    pub fn new(script: &Script, stages: &[Options]) -> Self {
        Self::in_order(script, stages.iter().enumerate())
    }

    /// Prepares the runs of stages that come with their indices.
    pub(crate) fn in_order<'a>(script: &Script, stages: impl Iterator<Item = (usize, &'a Options)>) -> Self {
        let runs = stages.flat_map(|(stage, options)| {
            options.runs().map(move |run| StagedRun { stage, config: Config::of_script(script, run) })
        });
        let mut test = Self { runs: runs.collect(), events_left: SHRINKING_EVENTS, ..Self::default() };
        test.execution = test.next_seed();
        test
    }

    /// Works until `is_due` returns `true`. Returns whether the test is finished.
    pub fn advance(&mut self, is_due: &dyn Fn() -> bool) -> bool {
        while let Some(execution) = &mut self.execution {
            if is_due() {
                return false;
            }
            if !execution.step()
                && let Some(trial) = self.execution.take().map(Execution::finish)
            {
                self.execution =
                    if self.failed.is_some() { self.after_candidate(trial) } else { self.after_seed(trial) };
            }
        }
        true
    }

    /// Returns the number of runs that have passed, and the number of all runs.
    pub fn progress(&self) -> (usize, usize) {
        (self.passed, self.runs.len())
    }

    /// Returns the totals of each stage so far, without the runs of the shrinker. A stage that has not begun is
    /// missing, or has no events.
    pub fn figures(&self) -> &[Figures] {
        &self.figures
    }

    /// Returns the smallest run so far that does not pass.
    pub fn failed(&self) -> Option<&Trial> {
        self.failed.as_ref()
    }

    /// Returns the index of the stage in which a run has not passed.
    pub fn failed_stage(&self) -> Option<usize> {
        self.failed.as_ref().map(|_| self.runs[self.passed].stage)
    }

    /// Returns the number of stages that had passed when a run did not.
    pub fn stages_before_failure(&self) -> Option<usize> {
        self.failed.as_ref()?;
        Some(self.runs[..=self.passed].chunk_by(|one, next| one.stage == next.stage).count() - 1)
    }

    /// Says how the [failed](Self::failed) run was chosen.
    pub fn origin(&self) -> Option<Text> {
        let edits = self.failed.as_ref()?.edits_until_failure().count();
        let text = if edits < self.original_edits {
            text!("program.origin.shrunk", before = self.original_edits, after = edits)
        } else {
            Text::key("program.origin")
        };
        Some(text.with("number", count(self.passed + 1)).with("total", count(self.runs.len())))
    }

    /// Returns whether all runs of a stage have passed.
    pub(crate) fn has_passed_stage(&self, stage: usize) -> bool {
        self.runs[self.passed..].iter().all(|remaining| remaining.stage != stage)
    }

    fn next_seed(&self) -> Option<Execution> {
        let config = &self.runs.get(self.passed)?.config;
        Some(Execution::new(config.clone(), Plan::new(config, 0)))
    }

    /// Takes in a finished run of the test. Returns the next run, or after a failure the first attempt to shrink it.
    fn after_seed(&mut self, mut trial: Trial) -> Option<Execution> {
        let stage = self.runs[self.passed].stage;
        self.figures.resize_with(self.figures.len().max(stage + 1), Figures::default);
        self.figures[stage].add(&trial.figures);
        if self.runs.get(self.passed + 1).is_none_or(|next| next.stage != stage) {
            trial.conclude_stage(&mut self.figures[stage]);
        }
        self.has_elected |= self.passed == 0 && trial.has_leader;
        if trial.failure.is_none() {
            self.passed += 1;
            return self.next_seed();
        }
        self.original_edits = trial.edits_until_failure().count();
        // As a first attempt, keep only the faults and the operations that the checker has named. They often suffice.
        let trial = self.failed.insert(trial);
        let mut guess = trial.shrinkable_run()?;
        let involved = &trial.failure.as_ref()?.involved_call_times;
        guess.edits.retain(|(moment, edit)| operation(edit).is_none() || involved.contains(&moment.time));
        Some(trial.variant(guess))
    }

    /// Takes in a finished attempt to shrink the failed run. Returns the next attempt, if there is one.
    fn after_candidate(&mut self, trial: Trial) -> Option<Execution> {
        let best = self.failed.as_mut()?;
        // Stop shrinking: a run that exceeds the limit on real time takes seconds, and each further attempt might too.
        if trial.has_stalled {
            return None;
        }
        let cost = trial.figures.events + START_EVENTS * u64::from(trial.config.options.nodes);
        let kind = |trial: &Trial| trial.failure.as_ref().map(|failure| (failure.cause_id, failure.line));
        let executed = if kind(&trial) == kind(best) { trial.shrinkable_run() } else { None };
        let is_better = match &mut self.shrinker {
            Some(shrinker) => shrinker.report(executed),
            None => executed.is_some(),
        };
        if is_better {
            *best = trial;
        }
        self.events_left = self.events_left.checked_sub(cost)?;
        let start = best.shrinkable_run()?;
        Some(best.variant(self.shrinker.get_or_insert_with(|| EditShrinker::new(start)).candidate()?))
    }
}

impl Trial {
    /// Returns the requests and faults that may have caused its failure, for the shrinker. The recovery and the final
    /// reads are left out, so that the shrinker cannot remove them: without the recovery, any program would fail.
    fn shrinkable_run(&self) -> Option<Run> {
        let failure = self.failure.as_ref().filter(|failure| failure.cause_id.is_some())?;
        let (_, time) = failure.at?;
        let until = time.max(failure.explaining_message_at.unwrap_or(0));
        let mut edits = self.executed.edits.clone();
        edits.retain(|(moment, _)| {
            moment.time <= until && self.executed.ending.is_none_or(|ending| moment.time < ending)
        });
        Some(Run { setup: self.config.setup(), edits, until })
    }

    /// Prepares a run with other requests and faults. It gets a recovery and final reads if the failure needs them.
    fn variant(&self, run: Run) -> Execution {
        let plan = Plan { edits: run.edits, until: run.until, ..Plan::default() };
        let needs_ending = self.executed.ending.is_some_and(|ending| run.until >= ending);
        Execution::new(self.config.clone(), if needs_ending { plan.with_ending(&self.config) } else { plan })
    }
}
