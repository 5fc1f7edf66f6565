//! Shows the harm of a wrong answer in a game: executes the node's step with a rule disabled, and searches for a
//! continuation of the run in which that step leads to a violation.

use crate::clip::{Clip, End};
use consistory_kernel::{AnyWorld, Edit, Journal, MS, RuleState, StepId, Time};
use consistory_lab::{Continuations, Run};
use consistory_scene::{Arg, Text, text};
use consistory_session::scenario::TIME_MAX;
use consistory_session::{LiveRun, SessionError};

/// For how long a continuation runs after the mistake.
const HORIZON: Time = 2_000 * MS;
/// The maximum number of random continuations that are tried.
const TRIES_MAX: u32 = 400;
/// The maximum total number of steps in those continuations.
const STEPS_MAX: u32 = 400_000;

/// A wrong answer that can be executed: one step of the node without one rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// A clip of the correct step, which the mistake replaces.
    pub(super) step: Clip,
    /// The index of the mutant.
    pub(crate) mutant: u8,
}

/// The result of the search for a run in which a [`Mistake`] violates a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Harm {
    /// The run from the mistake to the violation, if the search has found one. The same run without the mistake
    /// violates no property.
    pub clip: Option<Clip>,
    /// A sentence that says which property is violated, and when. If the search has found no violation, the sentence
    /// says how many continuations were tried.
    pub summary: Text,
}

/// A run in which the node has made the mistake.
struct RunWithMistake {
    /// The run up to and including the wrong step.
    past: Run,
    /// The game's whole run, with the wrong step in place of the right one.
    whole: Run,
    /// The point at which the wrong step begins. An [`End`] is either end of a clip: a time and a number of steps.
    start: End,
}

impl Mistake {
    /// Searches for a run in which the mistake violates a property: first the rest of the game's own run, and then
    /// continuations with random requests and faults. This takes up to about a second.
    ///
    /// # Errors
    ///
    /// If the protocol is not loaded.
    pub fn harm(&self) -> Result<Harm, SessionError> {
        let (run_before_step, _) = self.step.open()?;
        let RunWithMistake { past, whole, start } = self.execute_in(&run_before_step);
        let end = (past.until + HORIZON).min(TIME_MAX);
        let continuations = Continuations::of(&past);
        // The game's own run counts as the first try.
        let mut tries = 1;
        let mut steps = 0;
        let mut harmful_run = violating_prefix(&whole);
        while harmful_run.is_none() && tries < TRIES_MAX && steps < STEPS_MAX {
            let seed = tries;
            let (world, run) = continuations.execute(seed, end, &is_violated);
            if is_violated(&world) {
                harmful_run = violating_prefix(&run);
            }
            steps += world.steps().0.saturating_sub(start.steps.0);
            tries += 1;
        }
        let Some(harmful_run) = harmful_run else {
            return Ok(Harm { clip: None, summary: text!("game.harmless", count = u64::from(tries)) });
        };
        let run = continuations.shrink(harmful_run, STEPS_MAX, &violating_prefix);
        let (world, _) = run.execute(is_violated);
        let violated =
            world.violations().first().and_then(|first| run.setup.spec.properties.get(usize::from(first.property)));
        let property = Text::key(violated.map_or("", |property| property.name));
        let summary = match world.time() - past.until {
            0 => text!("game.harm.at-once", property = property),
            later => text!("game.harm", property = property).with("time", Arg::Time(later)),
        };
        let end = End { time: world.time(), steps: world.steps() };
        Ok(Harm { clip: Some(Clip::between(run.text().into(), start, end)), summary })
    }

    /// Executes the step at a run's cursor with the rule disabled, and enables the rule again.
    fn execute_in(&self, run: &LiveRun) -> RunWithMistake {
        let timeline = run.timeline();
        let mut world = timeline.world().clone();
        let mut edits: Vec<_> = timeline.edits().map(|(_, moment, edit)| (moment, edit.clone())).collect();
        // An edit is a scripted action. Set aside the edits that come after the cursor.
        let applied_edit_count = world.edits() as usize;
        let later_edits = edits.split_off(applied_edit_count);
        // Advance the clock to the time of the step.
        let next_step = timeline.record(world.steps());
        world.idle_until(next_step.map_or(world.time(), |record| record.time));
        // Disabling the rule takes a step of its own, after which the wrong step begins.
        let start = End { time: world.time(), steps: StepId(world.steps().0 + 1) };
        let mut journal = Journal::disabled();
        let disable = Edit::Rule(self.mutant, RuleState::Off);
        edits.push((world.moment(), disable.clone()));
        if world.apply(&disable, &mut journal).is_ok() {
            world.step(&mut journal);
        }
        let enable = Edit::Rule(self.mutant, RuleState::On);
        edits.push((world.moment(), enable.clone()));
        let _ = world.apply(&enable, &mut journal);
        let past = Run { setup: run.setup().clone(), edits, until: world.time() };
        let mut whole = past.clone();
        whole.edits.extend(later_edits);
        whole.until = timeline.tip().time().max(past.until);
        RunWithMistake { past, whole, start }
    }
}

fn is_violated(world: &AnyWorld) -> bool {
    !world.violations().is_empty()
}

/// Returns `run` up to its first violation, provided that the same run without the mistake violates nothing.
fn violating_prefix(run: &Run) -> Option<Run> {
    let (world, executed) = run.execute(is_violated);
    let is_mistake_to_blame = || {
        let mut without_mistake = executed.clone();
        without_mistake.edits.retain(|(_, edit)| !matches!(edit, Edit::Rule(..)));
        // Run for longer, so that a violation that merely comes later without the mistake is noticed too.
        without_mistake.until = (without_mistake.until + HORIZON).min(TIME_MAX);
        let (correct_world, _) = without_mistake.execute(is_violated);
        !is_violated(&correct_world)
    };
    (is_violated(&world) && is_mistake_to_blame()).then_some(executed)
}
