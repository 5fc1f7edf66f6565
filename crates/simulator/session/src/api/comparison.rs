//! The data of a protocol comparison.
//!
//! It is defined here because [`Session::as_contest`] returns it. Its behaviour is in [`crate::comparison`].

use super::session::Session;
use crate::SessionError;
use crate::scenario::{ClampedTimes, CustomText};
use consistory_kernel::Time;
use consistory_scene::Text;
use std::cell::RefCell;
use std::rc::Rc;

/// The definition of a comparison: its participants and its script. The runs are a function of this value and a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The comment lines at the top of the text.
    pub about: Vec<String>,
    /// The custom title, if any.
    pub title: Option<CustomText>,
    /// The participants, from 2 to 8.
    pub contestants: Vec<Participant>,
    /// Parameter names and values in the scenario language, applied to every participant that has the parameter.
    pub settings: Vec<(String, String)>,
    /// The actions and the narration, in time order.
    pub script: Vec<ScriptStep>,
    /// The end of the script, in microseconds. Never before its last step.
    pub until: Time,
    /// The initial cursor time, in microseconds, or `None` for the start.
    pub cursor: Option<Time>,
}

/// A protocol that takes part in a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Participant {
    /// The protocol's id.
    pub protocol: String,
    /// Its own parameters, which override the shared ones.
    pub settings: Vec<(String, String)>,
}

/// A timed statement that applies to all participants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptStep {
    /// The time, in microseconds. The statement runs after all simulated events of that time.
    pub at: Time,
    /// The statement in the scenario language, without a time.
    pub statement: String,
}

/// A running comparison.
///
/// As a [`Session`] it moves all its runs together and merges their output. The first run answers the queries that
/// apply to a single run, such as which nodes a form may name. Its step ids are times in microseconds.
pub struct ComparisonRun {
    pub(crate) comparison: Comparison,
    pub(crate) entries: Vec<ComparedRun>,
    pub(crate) origin: Option<Origin>,
    /// The time of the user's first action, and the definition before it.
    pub(crate) interruption: Option<(Time, Comparison)>,
    /// The times in its text that are beyond the longest run.
    pub(crate) clamped: ClampedTimes,
    /// Whether it consists of two existing runs. Its definition then only describes the first.
    pub(crate) is_pair: bool,
    /// The text that [`Session::prepare`] has simulated, with the result.
    pub(crate) prepared: Rc<RefCell<Option<(String, Replayed)>>>,
}

/// The runs of a script, and the indices of the steps that none of them could execute.
pub(crate) type Replayed = Result<(Vec<ComparedRun>, Vec<usize>), SessionError>;

/// A session that a comparison controls and that a view may display at the same time.
pub type SharedSession = Rc<RefCell<Box<dyn Session>>>;

/// A participant with its run.
pub struct ComparedRun {
    /// The display name: the protocol and its own parameters.
    pub name: Text,
    /// The participant's definition.
    pub contestant: Participant,
    /// Its run. Editing the comparison replaces the contents.
    pub session: SharedSession,
    /// The number of script steps that it skipped.
    pub left_out: usize,
}

/// The bundled comparison that a run started from.
pub(crate) struct Origin {
    pub(crate) id: &'static str,
    pub(crate) title: &'static str,
    pub(crate) summary: &'static str,
    /// The parameters that its URL overrides.
    pub(crate) settings: Vec<(String, String)>,
    /// The initial cursor time.
    pub(crate) cursor: Time,
}
