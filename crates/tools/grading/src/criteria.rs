//! What a grader requires of a submission.

use crate::kind::Kind;
use consistory_kernel::Time;
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use consistory_session::{SessionError, Source};
use std::collections::BTreeMap;

/// A run that has not been opened yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunSource {
    /// The URL fragment of a share link.
    Address(String),
    /// A text in the scenario language.
    Text(String),
}

impl RunSource {
    /// Borrows the source for [`open_run`](consistory_session::open_run).
    pub(crate) fn as_source(&self) -> Source<'_> {
        match self {
            Self::Address(fragment) => Source::Address(fragment),
            Self::Text(text) => Source::Text(text),
        }
    }
}

/// The requirements. By default there are none, and runs are only listed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Criteria {
    /// The scenario whose settings, steps and expectations every submission must have.
    pub assignment: Option<RunSource>,
    /// What must hold at the end of a run, in the syntax of [`expect`](crate::expect).
    pub expected: Vec<String>,
    /// For each expectation, the sentence with which the goal was given to students. The reasons for a failure quote
    /// it.
    pub goals: BTreeMap<String, String>,
    /// The time at which every run ends.
    pub until: Option<Time>,
    /// The limits on the actions that a run adds to the assignment.
    pub limits: Limits,
    /// The number of actions of a good solution. If it is set, a note gives each run's number.
    pub par: Option<usize>,
    /// Makes the assignment a design task, in which a submission chooses parameters instead of acting.
    pub design: Option<Design>,
    /// Whether a submission needs the assignment's seed even if its text sets none.
    pub has_fixed_seed: bool,
    /// Whether flagged runs fail.
    pub is_strict: bool,
    /// Whether a run fails once it is many times as long as the assignment, so that no submission takes long to grade.
    pub is_bounded: bool,
}

/// The limits on the actions that a run adds to the assignment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Limits {
    /// The permitted kinds. If there are none, all but disk loss, parameters and mutants are permitted.
    pub allow: Vec<Kind>,
    /// The maximum number of actions.
    pub max_actions: Option<usize>,
}

impl Limits {
    /// Returns whether a run may add actions of this kind.
    pub fn allows(&self, kind: Kind) -> bool {
        match self.allow.as_slice() {
            [] => !matches!(kind, Kind::DiskLoss | Kind::Parameter | Kind::Mutant),
            allowed => allowed.contains(&kind),
        }
    }
}

/// A design task: the assignment must meet the expectations on every seed, with the submission's parameters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Design {
    /// The parameters that a submission chooses, each with its permitted values.
    pub parameters: Vec<(String, Vec<String>)>,
    /// The seeds.
    pub seeds: Vec<u64>,
}

/// Why criteria cannot be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CriteriaError {
    /// The assignment does not open.
    Assignment(SessionError),
    /// The assignment stops at a limit, which the text names.
    Halted(Text),
    /// The protocol does not support this expectation.
    Expectation(String, SessionError),
    /// A design task offers a value that its parameter cannot have.
    Parameter(SessionError),
}

impl From<CriteriaError> for SessionError {
    fn from(error: CriteriaError) -> Self {
        match error {
            CriteriaError::Assignment(problem) | CriteriaError::Parameter(problem) => problem,
            CriteriaError::Halted(limit) => Self::new(text!("grading.too-long", limit)),
            CriteriaError::Expectation(expected, problem) => unsupported(&expected, problem),
        }
    }
}

/// Returns the error for an expectation that the protocol does not support.
pub(crate) fn unsupported(expected: &str, problem: SessionError) -> SessionError {
    SessionError::new(text!("grading.unsupported", expected = plain(expected), problem = problem.text))
}
