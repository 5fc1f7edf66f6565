//! The trait members that are identical in all commit protocols. Each macro is called inside an `impl` block.
//!
//! These members cannot be default methods. `Spec` and `Render` serve all protocols, not only commit protocols, and the
//! members of `CommitProtocol` name variants of each protocol's own enums.

/// Defines the members of [`CommitProtocol`](super::site::CommitProtocol) that connect a protocol to the shared
/// execution phase. They give access to the shared state, and convert the phase's timers and messages to the
/// protocol's own types.
///
/// The protocol's node type needs a field `site`, and its monitor a field `judge`. Its timers must include `Work`,
/// `Request` and `Lock`, and its messages `Work`, `Worked` and `Decision`.
macro_rules! execution_members {
    () => {
        fn site(node: &Self::Node) -> &$crate::atomic_commit::site::Site<Self::Record, Self::Part, Self::Ended> {
            &node.site
        }

        fn site_mut(
            node: &mut Self::Node,
        ) -> &mut $crate::atomic_commit::site::Site<Self::Record, Self::Part, Self::Ended> {
            &mut node.site
        }

        fn judge(monitor: &Self::Monitor) -> &$crate::atomic_commit::checker::Checker {
            &monitor.judge
        }

        fn timer(wait: $crate::atomic_commit::site::Wait, txn: $crate::atomic_commit::TxnId) -> Self::Timer {
            use $crate::atomic_commit::site::Wait;
            match wait {
                Wait::Work => Self::Timer::Work(txn),
                Wait::Request => Self::Timer::Request(txn),
                Wait::Lock => Self::Timer::Lock(txn),
            }
        }

        fn work(txn: $crate::atomic_commit::TxnId, actions: Vec<$crate::atomic_commit::op::Action>) -> Self::Message {
            Self::Message::Work { txn, actions }
        }

        fn worked(txn: $crate::atomic_commit::TxnId, life: u32, reads: Option<Vec<Option<i64>>>) -> Self::Message {
            Self::Message::Worked { txn, life, reads }
        }

        fn undo(txn: $crate::atomic_commit::TxnId) -> Self::Message {
            Self::Message::Decision { txn, outcome: $crate::atomic_commit::TxnOutcome::Abort }
        }
    };
}
pub(crate) use execution_members;

/// Defines the members of [`Spec`](consistory_protocol_api::Spec) for the metrics, the `vote` directive, liveness and
/// the oracle. The argument is the index of the protocol's termination property.
macro_rules! spec_members {
    ($termination:expr) => {
        const DIRECTIVES: consistory_protocol_api::capabilities::Directives<Self> =
            $crate::atomic_commit::spec::directives();
        const SETTING_RESULTS: consistory_protocol_api::capabilities::SettingResults<Self> =
            consistory_protocol_api::capabilities::SettingResults::metrics(&["blocked_ms"]);
        const METRICS: &'static [consistory_protocol_api::metrics::SampledMetric<Self>] =
            &$crate::atomic_commit::spec::metrics();
        // The live metrics, which the page shows above the diagram.
        const FIGURES: &'static [consistory_protocol_api::metrics::LiveMetric<Self>] =
            &[$crate::atomic_commit::spec::blocked()];

        // Says whether a liveness property holds now. Only termination is checked.
        fn eventually(world: &consistory_kernel::World<Self>, property: usize) -> bool {
            property == usize::from($termination) && $crate::atomic_commit::spec::is_quiet(world)
        }

        consistory_protocol_api::forward!(oracle => $crate::atomic_commit::oracle::check);
    };
}
pub(crate) use spec_members;

/// Defines the members of [`Render`](consistory_protocol_api::Render) for the logs and the diagram, from the
/// protocol's [`CommitView`](super::view::CommitView) and [`CommitDiagram`](super::diagram::CommitDiagram).
macro_rules! render_members {
    () => {
        const DIAGRAM_OPTIONS: consistory_protocol_api::capabilities::DiagramOptions<Self> =
            consistory_protocol_api::capabilities::DiagramOptions {
                redraw_interval: consistory_protocol_api::internal::timeline_diagram::REDRAW_INTERVAL,
                ..consistory_protocol_api::capabilities::DiagramOptions::DEFAULT
            };

        fn stored(disk: &Self::Durable) -> Option<consistory_scene::Strip> {
            Some($crate::atomic_commit::view::stored::<Self>(disk))
        }

        fn matrix(world: &consistory_kernel::World<Self>) -> Option<consistory_scene::Matrix> {
            Some($crate::atomic_commit::view::matrix(world))
        }

        fn diagram(
            cx: &consistory_protocol_api::diagram::DiagramContext<'_, Self>,
        ) -> Option<consistory_scene::diagram::Diagram> {
            Some($crate::atomic_commit::diagram::Focus::new(cx).diagram(cx))
        }
    };
}
pub(crate) use render_members;
