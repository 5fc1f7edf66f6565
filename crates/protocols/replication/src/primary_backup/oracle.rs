//! The end-to-end check of a run: all nodes hold the result of executing one log of client requests.

use super::PrimaryBackup;
use super::log::Epoch;
use consistory_protocol_api::blocks::kv::Store;
use consistory_protocol_api::blocks::oracle::{converged, require_linearizable, require_linearizable_updates};
use consistory_protocol_api::blocks::raft::log::Command;
use consistory_protocol_api::oracle::{FinalState, OracleError, require};

/// Requires that the nodes have converged on the state that their logs produce, and that the writes and reads are
/// linearizable if the parameters guarantee that.
pub(super) fn check(state: &FinalState<'_, PrimaryBackup>) -> Result<(), OracleError> {
    let store = converged(state.nodes().map(|(_, node)| &node.store))?;
    let operations = state.operations();
    for (_, node) in state.nodes() {
        let mut replayed = Store::default();
        for entry in node.durable.log.entries_from(1, u32::MAX) {
            let Command::Client { client, serial, op } = entry.command else { continue };
            let mut requests = (1..).zip(operations.iter().filter(|operation| operation.client == client));
            let is_requested = requests.any(|(number, request)| (number, request.op) == (serial, op));
            require(is_requested, "validity of the log entries")?;
            replayed.apply(client, serial, op);
        }
        require(replayed == *store, "agreement between log and store")?;
    }
    match require_linearizable(state, store) {
        Err(OracleError::Violated(_)) => {}
        verdict => return verdict,
    }
    let configs = [state.initial_config(), state.config()];
    let node_count = state.node_count();
    let acks = state.config().acks_needed(node_count);
    let keeps_writes =
        acks > 0 && configs.iter().all(|config| config.fencing && config.acks_needed(node_count) == acks);
    let has_failed_over = state.nodes().any(|(_, node)| node.epoch() != Epoch::BOOT);
    match require_linearizable_updates(state, store) {
        Err(OracleError::Violated(_)) if has_failed_over && !keeps_writes => {
            return Err(OracleError::Excused("a failover has lost a write, which the parameters allow"));
        }
        verdict => verdict?,
    }
    let has_leased_reads = configs.iter().all(|config| config.lease_length() > 0 && !config.reads_anywhere);
    require(!keeps_writes || !has_leased_reads || state.had_clock_faults(), "linearizability of the reads")?;
    Err(OracleError::Excused("a read is not linearizable, which the parameters or clock faults allow"))
}
