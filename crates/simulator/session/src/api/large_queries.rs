//! The queries for links, panels and downloads. Their code is large, and the page's first screen does not use them.
//!
//! Every method of a trait object is in its vtable, so as methods of [`Session`] they would all be part of the page's
//! first load. They are inherent methods instead. The code splitter then sees who calls each query, and puts the query's
//! code in the same download as the caller.

use super::{Session, WalkthroughLine};
use crate::analysis::availability::PartitionAvailability;
use crate::link_check::check_link;
use crate::links::codec::Codec;
use crate::links::payload::ViewState;
use crate::scenario::lists::ListInfo;
use crate::scenario::parameters::ParameterInfo;
use crate::scenario::rules::Rule;
use crate::views::diff::{BranchDiff, Instant, NodeState};
use crate::views::events::Event;
use crate::views::history::{FaultEvent, OperationEvent};
use crate::views::spacetime::{EventPoints, Selection};
use crate::{LiveRun, SessionError};
use consistory_checks::Object;
use consistory_kernel::{Behaviour, Counters, MessageId, ProcessId, RuleState, StepId, Time};
use consistory_protocol_api::Names;
use consistory_scene::{
    BarChart, Board, Card, ColourScheme, Curve, FeaturedPath, Inspection, LargeCluster, Matrix, Metric, Text,
};

/// Gives `dyn Session` a method for each of these queries of a [`LiveRun`]. The braces hold the answer of a comparison.
macro_rules! large_queries {
    ($(fn $name:ident($($argument:ident: $kind:ty),*) -> $result:ty { $comparison:pat => $answer:expr })+) => {
        impl dyn Session + '_ {$(
            #[doc = concat!("See [`LiveRun::", stringify!($name), "`].")]
            pub fn $name(&self $(, $argument: $kind)*) -> $result {
                match self.as_contest() {
                    Some($comparison) => $answer,
                    None => LiveRun::$name(self.as_run().expect("a session is a run or a comparison") $(, $argument)*),
                }
            }
        )+}
    };
}

large_queries! {
    fn all_steps() -> Vec<WalkthroughLine> { comparison => comparison.story().lines }
    fn aspects() -> &'static [ColourScheme] { _ => &[] }
    fn availability() -> Option<PartitionAvailability> { comparison => comparison.first().availability() }
    fn bar_chart() -> Option<BarChart> { _ => None }
    fn behaviour(id: ProcessId) -> Option<Behaviour> { _ => None }
    fn board() -> Option<Board> { _ => None }
    fn card(id: ProcessId) -> Option<Card> { _ => None }
    fn counters() -> Counters { comparison => comparison.first().counters() }
    fn curve() -> Option<Curve> { _ => None }
    fn diff_branches(one: u32, other: u32) -> Option<BranchDiff> { _ => None }
    fn epoch_text(epoch: u64) -> Option<Text> { _ => None }
    fn events() -> Vec<Event> { comparison => comparison.first().events() }
    fn fault_events() -> Vec<FaultEvent> { comparison => comparison.first().fault_events() }
    fn featured_path() -> Option<FeaturedPath> { _ => None }
    fn figures() -> Vec<Metric> { _ => Vec::new() }
    fn forms() -> &'static [&'static str] { comparison => comparison.first().forms() }
    fn has_byzantine_faults() -> bool { _ => false }
    fn here() -> Instant { comparison => comparison.first().here() }
    fn inspect(selection: Selection) -> Option<Inspection> { _ => None }
    fn large_cluster_by(aspect: usize) -> Option<LargeCluster> { _ => None }
    fn link(view: ViewState, codec: Codec) -> String { comparison => comparison.link(view, codec) }
    fn lists() -> Vec<ListInfo> { _ => Vec::new() }
    fn lost_writes() -> Option<u64> { comparison => comparison.first().lost_writes() }
    fn matrix() -> Option<Matrix> { _ => None }
    fn message_labels() -> Vec<(MessageId, Text)> { _ => Vec::new() }
    fn names() -> Names { _ => Names::default() }
    fn object() -> Object { comparison => comparison.first().object() }
    fn operation_events() -> Vec<OperationEvent> { comparison => comparison.first().operation_events() }
    fn parameters() -> Vec<ParameterInfo> { comparison => comparison.first().parameters() }
    fn propagation_path(id: ProcessId) -> Vec<(ProcessId, Time)> { _ => Vec::new() }
    fn rules() -> Vec<Rule> { comparison => comparison.first().rules() }
    // A comparison's link is already complete.
    fn save(view: ViewState, codec: Codec) -> Option<String> { _ => None }
    fn scenario_text() -> String { comparison => comparison.scenario_text() }
    fn seed() -> u64 { comparison => comparison.first().seed() }
    fn spots(from: StepId) -> EventPoints { _ => EventPoints { branch: 0, list: Vec::new() } }
    fn states(at: Instant) -> Option<Vec<NodeState>> { comparison => comparison.first().states(at) }
    fn step_of(selection: Selection) -> Option<StepId> { _ => None }
    fn trace() -> String { comparison => comparison.trace() }
    fn transcript() -> String { comparison => comparison.transcript() }
}

/// The queries that follow from other methods, so that no implementation has to provide them.
impl dyn Session + '_ {
    /// Returns the URL fragment that shares the current branch, after checking that it can be opened.
    ///
    /// # Errors
    ///
    /// As for [`check_link`].
    pub fn checked_link(&self, view: ViewState, codec: Codec) -> Result<String, SessionError> {
        let link = self.link(view, codec);
        check_link(&link).map(|()| link)
    }

    /// Returns how many speed levels faster than usual the protocol plays by default.
    pub fn speed_offset(&self) -> u8 {
        crate::registry::runnable_spec(self.protocol()).map_or(0, |spec| spec.speed_steps)
    }

    /// Returns the translation key that labels the nodes' state, for a protocol whose state is not a log.
    pub fn state_label(&self) -> Option<&'static str> {
        crate::registry::runnable_spec(self.protocol()).ok()?.board_title
    }

    /// Returns the protocol rules that are disabled at the cursor.
    pub fn disabled_rules(&self) -> Vec<Rule> {
        let mut rules = self.rules();
        rules.retain(|rule| rule.now == RuleState::Off);
        rules
    }
}
