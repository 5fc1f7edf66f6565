//! The queries that the page's first screen does not need: those of links, panels, explanations and downloads.
//!
//! Every method of `Session` is in its vtable, and so in the page's first load. These are called through a table instead,
//! which is absent with the feature `lazy-queries` until [`register_queries`] is called.

use super::run::LiveRun;
use super::{evidence, panels};
use crate::api::{ResponseOrigin, WalkthroughLine};
use crate::trace;
use consistory_analysis::availability::PartitionAvailability;
use consistory_kernel::{AnyWorld, BranchId, StepId};
use consistory_links::codec::Codec;
use consistory_links::payload::ViewState;
use consistory_protocol_api::scene_builder;
use consistory_protocol_api::{AnyInspector, AnySetup, Recording};
use consistory_scenario::lists::{self, ListInfo};
use consistory_scenario::parameters::{self, ParameterInfo};
use consistory_scene::{BarChart, Board, Curve, Explanation, FeaturedPath, Inspection, LargeCluster, Matrix};
use consistory_views::diff::{self, BranchDiff, Instant, NodeState};
use consistory_views::events::Event;
use consistory_views::history::{self, FaultEvent, OperationEvent};
use consistory_views::spacetime::Selection;
use std::cell::Cell;

/// The implementations of the methods of `Session` that have these names.
pub(super) struct LazyQueries {
    pub(super) all_steps: fn(&LiveRun) -> Vec<WalkthroughLine>,
    pub(super) availability: fn(&Recording) -> Option<PartitionAvailability>,
    pub(super) bar_chart: fn(&LiveRun) -> Option<BarChart>,
    pub(super) board: fn(&LiveRun) -> Option<Board>,
    pub(super) curve: fn(&LiveRun) -> Option<Curve>,
    pub(super) diff_branches: fn(&Recording, BranchId, BranchId) -> Option<BranchDiff>,
    pub(super) events: fn(&LiveRun) -> Vec<Event>,
    pub(super) explain_violations: fn(&Recording, StepId) -> Vec<Explanation>,
    pub(super) fault_events: fn(&Recording) -> Vec<FaultEvent>,
    pub(super) featured_path: fn(&LiveRun) -> Option<FeaturedPath>,
    pub(super) inspect: fn(&Recording, Selection) -> Option<Inspection>,
    pub(super) large_cluster_by: fn(&AnyInspector, &AnyWorld, usize) -> Option<LargeCluster>,
    pub(super) link: fn(&LiveRun, ViewState, Codec) -> String,
    pub(super) lists: fn(&AnySetup) -> Vec<ListInfo>,
    pub(super) matrix: fn(&LiveRun) -> Option<Matrix>,
    pub(super) operation_events: fn(&Recording, StepId) -> Vec<OperationEvent>,
    pub(super) parameters: fn(&AnySetup, &AnyWorld) -> Vec<ParameterInfo>,
    pub(super) response_origin: fn(&Recording, StepId) -> Option<ResponseOrigin>,
    pub(super) save: fn(&LiveRun, ViewState, Codec) -> Option<String>,
    pub(super) scenario_text: fn(&LiveRun) -> String,
    pub(super) states: fn(&Recording, Instant) -> Option<Vec<NodeState>>,
    pub(super) trace: fn(&AnySetup, &Recording) -> String,
    pub(super) transcript: fn(&AnySetup, &Recording) -> String,
}

static LINKED: LazyQueries = LazyQueries {
    all_steps: LiveRun::steps_to_tip,
    availability: PartitionAvailability::measure,
    bar_chart: LiveRun::cached_bar_chart,
    board: LiveRun::cached_board,
    curve: LiveRun::cached_curve,
    diff_branches: diff::diff_branches,
    events: LiveRun::narrated_events,
    explain_violations: evidence::explain_violations,
    fault_events: history::fault_events,
    featured_path: LiveRun::cached_featured_path,
    inspect: panels::inspect,
    large_cluster_by: scene_builder::large_cluster_by,
    link: LiveRun::share_link,
    lists: lists::describe,
    matrix: LiveRun::cached_matrix,
    operation_events: history::operation_events,
    parameters: parameters::describe,
    response_origin: evidence::response_origin,
    save: |run, view, codec| codec.encode_saved(&run.to_saved(view)),
    scenario_text: LiveRun::printed_scenario,
    states: diff::states,
    trace: trace::lines,
    transcript: consistory_scenario::transcript,
};

const AT_START: Option<&LazyQueries> = if cfg!(feature = "lazy-queries") { None } else { Some(&LINKED) };

thread_local! {
    static REGISTERED: Cell<Option<&'static LazyQueries>> = const { Cell::new(AT_START) };
}

/// Links the queries that the feature `lazy-queries` leaves out. With that feature, each thread must call this before any of
/// them.
pub fn register_queries() {
    REGISTERED.set(Some(&LINKED));
}

/// Returns the table.
///
/// # Panics
///
/// If it is absent. An empty answer would pass for a fact about the run, or be saved in its place.
pub(super) fn lazy() -> &'static LazyQueries {
    REGISTERED.get().expect("`register_queries` is called before a lazily loaded query")
}
