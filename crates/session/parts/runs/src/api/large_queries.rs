//! The queries for links, panels and downloads. Their code is large, and the page's first screen does not use them.
//!
//! The queries are ordinarily methods of [`Session`](super::Session). But every method of a trait object is in its
//! vtable, so the queries would all be part of the page's first load. With the feature `static-queries` they are
//! inherent methods instead, with the same names. The code splitter then sees who calls each query, and puts the
//! query's code in the same download as the caller.

use super::{ResponseOrigin, WalkthroughLine};
use consistory_analysis::availability::PartitionAvailability;
use consistory_kernel::StepId;
use consistory_links::codec::Codec;
use consistory_links::payload::ViewState;
use consistory_scenario::lists::ListInfo;
use consistory_scenario::parameters::ParameterInfo;
use consistory_scene::{BarChart, Board, Curve, Explanation, FeaturedPath, Inspection, LargeCluster, Matrix};
use consistory_views::diff::{BranchDiff, Instant, NodeState};
use consistory_views::events::Event;
use consistory_views::history::{FaultEvent, OperationEvent};
use consistory_views::spacetime::Selection;

/// The implementation of the queries for a run or a comparison. The public [`methods`] of the same names forward to it.
pub(crate) trait LargeQueries {
    fn all_steps(&self) -> Vec<WalkthroughLine>;
    fn availability(&self) -> Option<PartitionAvailability>;
    fn bar_chart(&self) -> Option<BarChart>;
    fn board(&self) -> Option<Board>;
    fn curve(&self) -> Option<Curve>;
    fn diff_branches(&self, one: u32, other: u32) -> Option<BranchDiff>;
    fn events(&self) -> Vec<Event>;
    fn explain_violations(&self, step: StepId) -> Vec<Explanation>;
    fn fault_events(&self) -> Vec<FaultEvent>;
    fn featured_path(&self) -> Option<FeaturedPath>;
    fn inspect(&self, selection: Selection) -> Option<Inspection>;
    fn large_cluster_by(&self, aspect: usize) -> Option<LargeCluster>;
    fn link(&self, view: ViewState, codec: Codec) -> String;
    fn lists(&self) -> Vec<ListInfo>;
    fn matrix(&self) -> Option<Matrix>;
    fn operation_events(&self) -> Vec<OperationEvent>;
    fn parameters(&self) -> Vec<ParameterInfo>;
    fn response_origin(&self, step: StepId) -> Option<ResponseOrigin>;
    fn save(&self, view: ViewState, codec: Codec) -> Option<String>;
    fn scenario_text(&self) -> String;
    fn states(&self, at: Instant) -> Option<Vec<NodeState>>;
    fn trace(&self) -> String;
    fn transcript(&self) -> String;
}

/// Defines the public query methods. `methods!()` defines them inside the trait `Session`, and `methods!(pub)` defines
/// them as inherent methods.
macro_rules! methods {
    ($($visibility:ident)?) => {
        /// Returns the steps of the walkthrough in time order. Unlike [`Session::story`], the result also includes
        /// the violations that occur after the cursor.
        $($visibility)? fn all_steps(&self) -> Vec<WalkthroughLine> {
            $crate::wrapped::large_queries(self).all_steps()
        }
        /// Returns the availability during the partitions before the cursor. Returns `None` if there was no partition,
        /// or if the protocol runs transactions.
        $($visibility)? fn availability(&self) -> Option<PartitionAvailability> {
            $crate::wrapped::large_queries(self).availability()
        }
        /// Returns the chart that the large-cluster view draws at the cursor, such as the servers' queue lengths.
        $($visibility)? fn bar_chart(&self) -> Option<BarChart> {
            $crate::wrapped::large_queries(self).bar_chart()
        }
        /// Returns the table of the nodes' states at the cursor. The table is shown beside the logs, or instead of
        /// them.
        $($visibility)? fn board(&self) -> Option<Board> {
            $crate::wrapped::large_queries(self).board()
        }
        /// Returns the protocol's time series over the simulated part of the branch, if it has one. A long series is
        /// thinned, but its value at the cursor is exact.
        $($visibility)? fn curve(&self) -> Option<Curve> {
            $crate::wrapped::large_queries(self).curve()
        }
        /// Compares two branches up to the end of the shorter one. Returns `None` if either does not exist.
        $($visibility)? fn diff_branches(&self, one: u32, other: u32) -> Option<BranchDiff> {
            $crate::wrapped::large_queries(self).diff_branches(one, other)
        }
        /// Returns the events of the current branch with their causes.
        $($visibility)? fn events(&self) -> Vec<Event> {
            $crate::wrapped::large_queries(self).events()
        }
        /// Explains each property violation that `step` caused.
        $($visibility)? fn explain_violations(&self, step: StepId) -> Vec<Explanation> {
            $crate::wrapped::large_queries(self).explain_violations(step)
        }
        /// Returns the starts and ends of faults before the cursor.
        $($visibility)? fn fault_events(&self) -> Vec<FaultEvent> {
            $crate::wrapped::large_queries(self).fault_events()
        }
        /// Returns the route that the large-cluster view draws at the cursor, such as the current lookup's route.
        $($visibility)? fn featured_path(&self) -> Option<FeaturedPath> {
            $crate::wrapped::large_queries(self).featured_path()
        }
        /// Returns the details of a selection, or `None` if it no longer exists.
        $($visibility)? fn inspect(&self, selection: Selection) -> Option<Inspection> {
            $crate::wrapped::large_queries(self).inspect(selection)
        }
        /// Returns the large-cluster view at the cursor. `aspect` is the index of the attribute to display.
        $($visibility)? fn large_cluster_by(&self, aspect: usize) -> Option<LargeCluster> {
            $crate::wrapped::large_queries(self).large_cluster_by(aspect)
        }
        /// Returns a URL fragment for sharing the current branch: `#/s/…`, or `#/v/…` for a comparison. The fragment
        /// encodes the edits, the cursor and the digest.
        ///
        /// The link of a very large run cannot be opened, so use `checked_link` for any link that is handed to the
        /// user.
        $($visibility)? fn link(&self, view: ViewState, codec: Codec) -> String {
            $crate::wrapped::large_queries(self).link(view, codec)
        }
        /// Returns the parameters whose value is a list, which `parameters` leaves out. Empty for a comparison.
        $($visibility)? fn lists(&self) -> Vec<ListInfo> {
            $crate::wrapped::large_queries(self).lists()
        }
        /// Returns the log matrix at the cursor, or `None` for a protocol without logs.
        $($visibility)? fn matrix(&self) -> Option<Matrix> {
            $crate::wrapped::large_queries(self).matrix()
        }
        /// Returns the invocations and completions of client operations up to the cursor. [`ClientHistory`] is built
        /// from them.
        ///
        /// [`ClientHistory`]: consistory_views::history::ClientHistory
        $($visibility)? fn operation_events(&self) -> Vec<OperationEvent> {
            $crate::wrapped::large_queries(self).operation_events()
        }
        /// Returns every parameter with its value at the cursor, even a parameter that cannot change during a run.
        $($visibility)? fn parameters(&self) -> Vec<ParameterInfo> {
            $crate::wrapped::large_queries(self).parameters()
        }
        /// Returns the origin of the response that `step` delivered to a client, if it delivered one.
        $($visibility)? fn response_origin(&self, step: StepId) -> Option<ResponseOrigin> {
            $crate::wrapped::large_queries(self).response_origin(step)
        }
        /// Serialises the run with all its branches, for [`open_saved`](crate::open_saved). Returns `None` for a
        /// comparison, whose link is already complete, and for a run that is too large to be opened again.
        $($visibility)? fn save(&self, view: ViewState, codec: Codec) -> Option<String> {
            $crate::wrapped::large_queries(self).save(view, codec)
        }
        /// Returns the current branch in the scenario language.
        $($visibility)? fn scenario_text(&self) -> String {
            $crate::wrapped::large_queries(self).scenario_text()
        }
        /// Returns each node's state at an instant, or `None` if the branch does not exist or has not been simulated
        /// that far.
        $($visibility)? fn states(&self, at: Instant) -> Option<Vec<NodeState>> {
            $crate::wrapped::large_queries(self).states(at)
        }
        /// Returns the events of the current branch as JSON Lines.
        $($visibility)? fn trace(&self) -> String {
            $crate::wrapped::large_queries(self).trace()
        }
        /// Returns the transcript of the current branch, one fact per line.
        $($visibility)? fn transcript(&self) -> String {
            $crate::wrapped::large_queries(self).transcript()
        }
    };
}
#[cfg(not(feature = "static-queries"))]
pub(super) use methods;

#[cfg(feature = "static-queries")]
impl dyn super::Session + '_ {
    methods!(pub);
}

#[cfg(feature = "static-queries")]
impl crate::LiveRun {
    methods!(pub);
}

#[cfg(feature = "static-queries")]
impl super::ComparisonRun {
    methods!(pub);
}
