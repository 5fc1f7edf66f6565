//! Grades programs by running the tests of their challenges. Students hand in source code, not test results.
//!
//! To grade a class:
//!
//! 1. Read the submissions with [`Options::has_programs`](crate::spreadsheet::Options::has_programs), and pass
//!    them to [`completed`].
//! 2. Create a [`Grading`] for each submission, and advance it until it returns a row of results.
//! 3. Pass the rows to [`Grader::finish`](crate::Grader::finish).

mod assessment;
mod fingerprint;
mod submitted;
#[cfg(test)]
mod tests;

pub use assessment::{Baseline, Credit};
pub use submitted::completed;
pub(crate) use submitted::{Submitted, is_program_file, without_challenge};

use crate::report::Row;
use crate::{GoalResult, GradedRun, Submission};
use assessment::Assessment;
use consistory_programs::{Challenge, Script};
use consistory_scene::{Arg, Text, text};
use consistory_session::SessionError;
use consistory_session::words::args::plain;
use std::time::Duration;

/// The real time allowed for the test of one program. A correct solution needs far less, even in a browser.
const TIME_PER_PROGRAM: Duration = Duration::from_mins(5);

/// Loads source code into a JavaScript engine, and returns the runnable script.
pub type Load<'a> = &'a dyn Fn(&str) -> Result<Script, SessionError>;

/// A program that was graded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Program {
    /// The challenge for which it was tested.
    pub challenge: &'static Challenge,
    /// The URL fragment that opens it in the editor.
    pub link: String,
}

/// The grading of one submission, which can be done in slices of time. The result does not depend on those slices.
pub struct Grading<'a> {
    submission: &'a Submission,
    parts: Result<Vec<Part>, SessionError>,
}

/// One of the assigned challenges.
struct Part {
    challenge: &'static Challenge,
    /// `None` if no program was handed in for it.
    assessment: Option<Assessment>,
}

impl<'a> Grading<'a> {
    /// Finds the submission's program for each challenge, but does not run the programs yet.
    pub fn new(challenges: &[&'static Challenge], submission: &'a Submission, load: Load<'_>) -> Self {
        let part = |(challenge, source): (&'static Challenge, Option<String>)| {
            let assessment = source.map(|source| Assessment::new(challenge, &source, load)).transpose()?;
            Ok(Part { challenge, assessment })
        };
        let sources = submitted::sources(challenges, submission);
        let parts = sources.and_then(|sources| challenges.iter().copied().zip(sources).map(part).collect());
        Self { submission, parts }
    }

    /// Works until `is_due` says that time is up. Returns the row once all programs have been tested.
    pub fn advance(&mut self, is_due: &dyn Fn() -> bool) -> Option<Row> {
        let parts = match &mut self.parts {
            Ok(parts) => parts,
            Err(problem) => return Some(Row::new(self.submission, Err(problem.clone()))),
        };
        for assessment in parts.iter_mut().filter_map(|part| part.assessment.as_mut()) {
            if !assessment.advance(is_due) {
                return None;
            }
        }
        let is_undecided = parts.iter().filter_map(|part| part.assessment.as_ref()).any(Assessment::is_undecided);
        let outcome = if is_undecided { Err(undecided(parts)) } else { Ok(outcome(parts)) };
        Some(Row {
            is_reached: outcome.as_ref().ok().map(GradedRun::is_met),
            is_undecided,
            programs: parts.iter().filter_map(Part::program).collect(),
            ..Row::new(self.submission, outcome)
        })
    }

    /// Returns the real time after which the caller should give up and use [`Self::out_of_time`].
    ///
    /// The JavaScript engine only limits the work that a program does for a single event. A test has many thousands of
    /// events, so it needs this overall limit too.
    pub fn time_allowed(&self) -> Duration {
        let Ok(parts) = &self.parts else { return Duration::ZERO };
        let handed_in = parts.iter().filter(|part| part.assessment.is_some());
        handed_in.map(|_| TIME_PER_PROGRAM).sum()
    }

    /// Returns the row of a submission whose tests were not finished. The row is undecided: it has no grade.
    pub fn out_of_time(&self) -> Row {
        let seconds = plain(self.time_allowed().as_secs());
        let problem = SessionError::new(text!("grading.program.out-of-time", seconds));
        let parts = self.parts.as_deref().unwrap_or_default();
        let programs = parts.iter().filter_map(Part::program).collect();
        Row { is_undecided: true, programs, ..Row::new(self.submission, Err(problem)) }
    }
}

impl Part {
    fn program(&self) -> Option<Program> {
        let source = self.assessment.as_ref()?.source();
        let link = self.challenge.submission(source);
        Some(Program { challenge: self.challenge, link })
    }

    /// Returns the reason why this challenge is not passed, or `None` if it is.
    fn failure(&self) -> Option<Text> {
        let reason = match &self.assessment {
            Some(assessment) => assessment.failure()?,
            None => Text::key("grading.program.missing"),
        };
        Some(in_challenge(self.challenge.title, reason))
    }
}

/// Combines the results of all challenges. Each stage of a challenge counts as one goal.
fn outcome(parts: &[Part]) -> GradedRun {
    let mut outcome = GradedRun::default();
    for part in parts {
        let Part { challenge, assessment } = part;
        let stages_passed = assessment.as_ref().map_or(0, Assessment::stages_passed);
        let goal =
            |stage| GoalResult { expected: format!("{} stage {stage}", challenge.id), is_met: stage <= stages_passed };
        let no_credit = || Credit { earned: 0, stages: challenge.stages().len() };
        let credit = assessment.as_ref().map_or_else(no_credit, Assessment::credit);
        outcome.goals.extend((1..=credit.stages).map(goal));
        outcome.earned += credit.earned;
        outcome.program_credits.push(credit);
        outcome.unmet.extend(part.failure());
        if let Some(assessment) = assessment {
            outcome.fingerprints.extend(fingerprint::of(challenge, assessment.source()));
        }
    }
    outcome
}

/// Returns the error for a submission without a verdict. It lists the result of each challenge, so that the teacher can
/// work out the grade.
fn undecided(parts: &[Part]) -> SessionError {
    let passed = |part: &Part| in_challenge(part.challenge.title, Text::key("grading.program.passed"));
    let results = parts.iter().map(|part| part.failure().unwrap_or_else(|| passed(part)));
    let join_sentences = |all, next| text!("grading.sentences", one = all, other = next);
    SessionError::new(results.fold(Text::key("grading.program.undecided"), join_sentences))
}

/// Prefixes a reason with a challenge's title, as in "Echo: no program was handed in". `title` is a translation key.
pub(crate) fn in_challenge(title: &'static str, reason: Text) -> Text {
    text!("grading.reason", subject = Arg::Word(title), reason)
}
