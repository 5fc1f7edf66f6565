//! The queries that each kind of session implements outside the vtable of `Session`.

use super::session::Answered;
use crate::link::codec::Codec;
use crate::link::payload::ViewState;
use crate::scenario::parameters::Dial;
use crate::scenario::rules::Rule;
use crate::views::diff::{Comparison, Instant, NodeState};
use crate::views::events::Happening;
use crate::views::history::{FaultTurn, Turn};
use crate::views::spacetime::Selection;
use consistory_kernel::{ProcessId, StepId, Time};
use consistory_scene::{Aspect, Board, Card, Check, Crowd, Curve, Figure, Inspection, Matrix, Subject, Why};

/// The queries that runs and comparisons implement. Each is documented on the method of `dyn Session` that calls it.
pub(crate) trait Asked {
    fn link(&self, view: ViewState, codec: Codec) -> String;
    fn whole(&self, view: ViewState, codec: Codec) -> Option<String>;
    fn scenario_text(&self) -> String;
    fn checks(&self) -> Vec<Check>;
    fn matrix(&self) -> Option<Matrix>;
    fn board(&self) -> Option<Board>;
    fn figures(&self) -> Vec<Figure>;
    fn card(&self, id: ProcessId) -> Option<Card>;
    fn curve(&self) -> Option<Curve>;
    fn thread(&self, id: ProcessId) -> Vec<(ProcessId, Time)>;
    fn aspects(&self) -> &'static [Aspect];
    fn crowd_by(&self, aspect: usize) -> Option<Crowd>;
    fn turns(&self) -> Vec<Turn>;
    fn happenings(&self) -> Vec<Happening>;
    fn fault_turns(&self) -> Vec<FaultTurn>;
    fn states(&self, at: Instant) -> Option<Vec<NodeState>>;
    fn compare(&self, one: u32, other: u32) -> Option<Comparison>;
    fn inspect(&self, selection: Selection) -> Option<Inspection>;
    fn why(&self, subject: Subject) -> Vec<Why>;
    fn why_broken(&self, step: StepId) -> Vec<Why>;
    fn answered(&self, step: StepId) -> Option<Answered>;
    fn dials(&self) -> Vec<Dial>;
    fn rules(&self) -> Vec<Rule>;
    fn trace(&self) -> String;
    fn transcript(&self) -> String;
}
