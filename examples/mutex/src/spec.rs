//! Describes the protocol to scenarios, tests and tools.

use crate::node::Node;
use crate::properties;
use crate::protocol::{Config, Mutant, Mutex};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::kernel::{Setup, World};
use consistory_protocol_api::oracle::{FinalState, OracleError, require};
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Property, Spec, default_setup, folder, names_of};

impl Spec for Mutex {
    folder!("mutex");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const NODES_MAX: u16 = 7;

    fn defaults() -> Setup<Self> {
        default_setup(3, Config::default())
    }

    /// `holds n1`: the node is in the critical section.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let ["holds", name] = words else { return None };
        let client_count = 0;
        let id = names_of(world).parse(client_count, name)?;
        Some(world.node(id).is_some_and(Node::holds_lock))
    }

    /// If no node waits, every request so far has been granted.
    fn eventually(world: &World<Self>, _property: usize) -> bool {
        alive(world).all(|(_, node)| node.missing.is_empty())
    }

    /// Each entry into the critical section adds 1 to the counter, so its highest copy must equal the number of
    /// entries. If two nodes hold the lock at once, both write the same value, and the counter falls behind.
    fn oracle(state: &FinalState<'_, Self>) -> Result<(), OracleError> {
        let entries: u32 = state.nodes().map(|(_, node)| node.durable.entries).sum();
        let counter = state.nodes().map(|(_, node)| node.durable.counter).max();
        require(counter == Some(entries), "the counter equals the number of entries")
    }

    fn setting_notes(node_count: u16, _config: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
        // A single node waits for no reply, so `retry` has no effect. The note names `nodes` as the cause.
        notes.ignore_if(node_count == 1, &["retry"], "nodes");
    }
}
