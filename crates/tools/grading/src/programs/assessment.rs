//! [`Assessment`]: the verdict and the partial credit of one program.
//!
//! A challenge is tested in stages of rising difficulty. The "starter" is the code that students are given
//! to begin with.

use super::Load;
use consistory_programs::{Challenge, Script, Test};
use consistory_scene::{Arg, Text, text};
use consistory_session::SessionError;
use consistory_session::words::Language;
use consistory_session::words::args::plain;
use std::cell::Cell;

/// The partial credit of a program, measured in stages of its challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Credit {
    /// The number of stages before the first failure. A program that gets no further than the starter code earns 0.
    pub earned: usize,
    /// The number of all stages.
    pub stages: usize,
}

/// Tests one program, stage by stage, until a run fails or all stages have passed.
pub(super) struct Assessment {
    challenge: &'static Challenge,
    script: Script,
    test: Test,
    baseline: Baseline,
}

impl Assessment {
    pub(super) fn new(challenge: &'static Challenge, source: &str, load: Load<'_>) -> Result<Self, SessionError> {
        let script = load(source)?;
        let test = challenge.test_by_goals(&script, &challenge.stages());
        Ok(Self { challenge, script, test, baseline: Baseline::new(challenge, load)? })
    }

    /// Works until `is_due` says that time is up. Returns whether the assessment is finished.
    pub(super) fn advance(&mut self, is_due: &dyn Fn() -> bool) -> bool {
        if !advance_to_failure(&mut self.test, is_due) {
            return false;
        }
        // The starter is tested only if the credit depends on its result.
        if self.is_partial() { self.baseline.advance(is_due) } else { true }
    }

    pub(super) fn source(&self) -> &str {
        self.script.source()
    }

    pub(super) fn stages_passed(&self) -> usize {
        let all_stages = self.baseline.stages;
        self.test.stages_before_failure().unwrap_or(all_stages)
    }

    pub(super) fn credit(&self) -> Credit {
        self.baseline.credit(self.stages_passed())
    }

    /// Returns whether the test has stopped without a verdict, for example because the engine ran out of real time.
    pub(super) fn is_undecided(&self) -> bool {
        self.test.failed().and_then(|trial| trial.failure.as_ref()).is_some_and(|failure| failure.is_undecided)
    }

    /// Describes the run that has not passed, if there is one.
    pub(super) fn failure(&self) -> Option<Text> {
        let trial = self.test.failed()?;
        let stage = self.test.failed_stage()?;
        let key = if self.is_undecided() { "grading.program.no-verdict" } else { "grading.program.failed" };
        let stage = Arg::Word(self.challenge.stage_title(stage).expect("every stage has a title"));
        let (number, total) = (self.stages_passed() + 1, self.baseline.stages);
        let reason = &trial.failure.as_ref()?.text;
        Some(text!(key, number, total, stage, seed = plain(trial.options().seed()), reason))
    }

    /// Returns whether some stages have passed, but not all. Only then does the credit depend on the baseline.
    fn is_partial(&self) -> bool {
        self.test.stages_before_failure().is_some_and(|passed| passed > 0)
    }
}

/// Tests a challenge's starter. The starter may already pass some stages, but handing it in must earn nothing.
pub struct Baseline {
    test: Test,
    /// The number of the challenge's stages.
    stages: usize,
}

impl Baseline {
    /// Prepares the test.
    pub fn new(challenge: &Challenge, load: Load<'_>) -> Result<Self, SessionError> {
        let stages = challenge.stages();
        let starter = load(&challenge.starter(Language::English))?;
        Ok(Self { test: challenge.test_by_goals(&starter, &stages), stages: stages.len() })
    }

    /// Works until `is_due` says that time is up. Returns whether the test is finished.
    pub fn advance(&mut self, is_due: &dyn Fn() -> bool) -> bool {
        advance_to_failure(&mut self.test, is_due)
    }

    /// Returns the credit of a program that has passed `passed` stages.
    ///
    /// For a program that passes only some stages, first call [`Self::advance`] until the starter's test is finished.
    pub fn credit(&self, passed: usize) -> Credit {
        let is_no_better_than_starter =
            self.test.stages_before_failure().is_some_and(|starter_passed| passed <= starter_passed);
        Credit { earned: if is_no_better_than_starter { 0 } else { passed }, stages: self.stages }
    }
}

/// Advances a test until it fails or ends, and then returns `true`. Returns `false` if time is up first.
///
/// The test is advanced one event at a time, to stop it before it shrinks a failure. Shrinking takes long and changes
/// no grade.
fn advance_to_failure(test: &mut Test, is_due: &dyn Fn() -> bool) -> bool {
    while test.failed().is_none() {
        // The test calls this closure before each event, to ask whether time is up. `replace` returns the old value, so
        // the first call answers no and every later call answers yes. The test therefore runs exactly one event.
        let was_asked = Cell::new(false);
        let is_due_after_one_event = || was_asked.replace(true);
        let is_finished = test.advance(&is_due_after_one_event);
        if is_finished {
            break;
        }
        if is_due() {
            return false;
        }
    }
    true
}
