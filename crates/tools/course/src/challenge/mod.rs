//! A challenge: a run, goals, and the actions or parameters with which the learner may reach them.

mod attempt;
mod check;
mod feedback;
mod finding;
mod parse;
mod quantity;
mod template;

use crate::markdown::{Html, Remarks};
use consistory_grading::{Criteria, Design, Grader, Limits, RunSource};
use consistory_session::{LiveRun, Overrides, SessionError, Source, open_run};

pub use attempt::Assessment;
pub use feedback::Feedback;
pub(crate) use feedback::without_feedback_comment;
pub use finding::Finding;
pub(crate) use finding::holds;

/// A challenge.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Challenge {
    /// The title.
    pub title: String,
    /// The task.
    pub text: Html,
    /// How hard it is.
    pub level: Level,
    /// What must hold at the end of the scenario.
    pub goals: Vec<Goal>,
    /// The hints, from the vaguest to the most specific.
    pub hints: Vec<Html>,
    /// The limits on the learner's actions.
    pub limits: Limits,
    /// The number of actions of a good solution.
    pub par: Option<usize>,
    /// The parameters to choose and the seeds, if it is a design task.
    pub design: Option<Design>,
    /// Whether the protocol's diagram is left out, so that only the cards and messages are shown.
    pub has_cards_only: bool,
    /// The scenario, at its lines in the document.
    script: String,
    /// The line of the `challenge` block.
    line: u32,
    examples: Vec<Example>,
    mistakes: Vec<feedback::Mistake>,
    pub(crate) remarks: Remarks,
}

/// How hard a challenge is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// One idea, at any time that makes sense.
    Easy,
    /// A few actions, or one at the right moment.
    #[default]
    Medium,
    /// Several actions in the right order.
    Hard,
}

impl Level {
    pub(crate) fn named(name: &str) -> Option<Self> {
        match name {
            "easy" => Some(Self::Easy),
            "medium" => Some(Self::Medium),
            "hard" => Some(Self::Hard),
            _ => None,
        }
    }
}

/// A goal of a challenge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The goal in words.
    pub label: Html,
    /// The goal as an expectation.
    pub expectation: String,
    line: u32,
}

/// A solution or a near miss.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Example {
    /// The line of its opening fence.
    line: u32,
    /// Its timed actions, or for a design task its `set` statement.
    code: String,
    is_solution: bool,
}

impl Challenge {
    /// Returns the scenario, with its statements at their lines in the document.
    pub fn script(&self) -> &str {
        &self.script
    }

    /// Returns the texts of the solutions, or of the near misses.
    pub fn examples(&self, is_solution: bool) -> impl Iterator<Item = &str> {
        self.examples.iter().filter(move |example| example.is_solution == is_solution).map(|example| &*example.code)
    }

    /// Returns the grader's criteria. The goals are checked at the end of the scenario, however long a run was played.
    pub fn criteria(&self) -> Result<Criteria, SessionError> {
        let worded = self.goals.iter().filter(|goal| !goal.label.is_empty());
        Ok(Criteria {
            until: Some(self.start()?.timeline().tip().time()),
            assignment: Some(RunSource::Text(self.script.clone())),
            expected: self.goals.iter().map(|goal| goal.expectation.clone()).collect(),
            goals: worded.map(|goal| (goal.expectation.clone(), goal.label.to_plain())).collect(),
            limits: self.limits.clone(),
            design: self.design.clone(),
            par: self.par,
            has_fixed_seed: true,
            ..Criteria::default()
        })
    }

    /// Returns the grader of its submissions. It limits the length of a run, so that none takes long to grade.
    pub fn grader(&self) -> Result<Grader, SessionError> {
        Ok(Grader::new(Criteria { is_bounded: true, ..self.criteria()? })?)
    }

    /// Opens the run before the learner has acted.
    pub fn start(&self) -> Result<LiveRun, SessionError> {
        Ok(open_run(Source::Text(&self.script), &Overrides::default())?.session)
    }
}
