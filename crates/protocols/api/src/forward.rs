//! [`forward!`](crate::forward): lets a protocol delegate trait methods to functions in other modules.

/// Implements methods of [`Protocol`](consistory_kernel::Protocol), [`Render`](crate::Render) or [`Spec`](crate::Spec)
/// by calling functions.
///
/// Each function gets the method's arguments. If the method returns an `Option`, the function may return a plain value.
/// The methods are `start`, `step`, `diagram`, `message_label`, `log_content`, `violation` and `oracle`. The function
/// for `step` gets the node first, so that it can be a method of the node.
///
/// Functions that are named like their methods can be listed as in a `use` declaration.
///
/// ```text
/// impl Render for Raft {
///     forward!(diagram::{diagram, violation});
///     forward!(message_label => |_, message| diagram::message_label(message));
/// }
/// ```
#[macro_export]
macro_rules! forward {
    ($module:ident::{$($method:ident),+}) => {
        $($crate::forward!(@$method $module::$method);)+
    };
    ($($method:ident => $function:expr),+ $(,)?) => {
        $($crate::forward!(@$method $function);)+
    };
    (@start $function:expr) => {
        fn start(cx: &mut $crate::kernel::Cx<'_, Self>, durable: &Self::Durable) -> Self::Node {
            ($function)(cx, durable)
        }
    };
    (@step $function:expr) => {
        fn step(cx: &mut $crate::kernel::Cx<'_, Self>, node: &mut Self::Node, event: $crate::kernel::Event<Self>) {
            ($function)(node, cx, event);
        }
    };
    (@diagram $function:expr) => {
        fn diagram(cx: &$crate::diagram::DiagramContext<'_, Self>) -> Option<$crate::scene::diagram::Diagram> {
            ($function)(cx).into()
        }
    };
    (@message_label $function:expr) => {
        fn message_label(world: &$crate::kernel::World<Self>, message: &Self::Message) -> Option<$crate::scene::Text> {
            ($function)(world, message).into()
        }
    };
    (@log_content $function:expr) => {
        fn log_content(
            world: &$crate::kernel::World<Self>,
            ends: [$crate::kernel::ProcessId; 2],
            message: &Self::Message,
        ) -> Option<$crate::scene::LogContent> {
            ($function)(world, ends, message).into()
        }
    };
    (@violation $function:expr) => {
        fn violation(
            world: &$crate::kernel::World<Self>,
            violation: &$crate::kernel::Violation,
        ) -> Option<$crate::scene::diagram::Alert> {
            ($function)(world, violation).into()
        }
    };
    (@oracle $function:expr) => {
        fn oracle(state: &$crate::oracle::FinalState<'_, Self>) -> Result<(), $crate::oracle::OracleError> {
            ($function)(state)
        }
    };
}
