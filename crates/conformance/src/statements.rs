//! Statements and draws for random runs, which need not stay within a protocol's failure model.

use consistory_kernel::{AnyWorld, Chooser, Journal, ProcessId, Purpose};
use consistory_protocol_api::{AnySetup, AnySpec};
use consistory_session::scenario::edits_of_statement;

/// Ordinary faults and their repairs. `?` stands for a node.
pub(crate) const FAULTS: &[&str] = &[
    "crash ?",
    "crash ?",
    "restart ?",
    "heal all",
    "heal all",
    "pause ?",
    "timeout ?",
    "partition {?}",
    "slow ? 30ms",
    "jump ? +300ms",
    "set loss=20%",
    "set loss=0%",
    "set duplicate=20%",
    "leave ?",
    "join ?",
];

/// Executes a statement with `node` in place of `?`. A statement that is rejected changes nothing.
pub(crate) fn execute(setup: &AnySetup, world: &mut AnyWorld, statement: &str, node: ProcessId) {
    let statement = statement.replace('?', &setup.names().name(node));
    for edit in edits_of_statement(setup, &statement).unwrap_or_default() {
        let _ = world.apply(&edit, &mut Journal::disabled());
    }
}

/// Returns an example of each scenario statement that a protocol defines itself, and its random commands.
pub(crate) fn protocol_statements(spec: &AnySpec) -> impl Iterator<Item = &str> {
    spec.orders.iter().map(|(example, _)| *example).chain(spec.random_commands.iter().copied())
}

/// Draws a random index in `0..count`.
pub(crate) fn draw(rng: &mut Chooser, count: usize) -> usize {
    // `range` includes both bounds.
    usize::try_from(rng.range(Purpose::Faults, 1, count as u64)).expect("the number is at most `count`") - 1
}

pub(crate) fn pick<'a, T>(rng: &mut Chooser, items: &'a [T]) -> &'a T {
    &items[draw(rng, items.len())]
}
