//! Tests that apply to every registered protocol, and sweeps that reproduce published results.

mod chains;
mod convergence;
mod elections;
mod epidemics;
mod extremes;
#[path = "../../../session/tests/figures/mod.rs"]
mod figures;
mod futures;
mod goals;
mod load;
mod oracles;
mod quorums;
mod random_faults;
mod recovery;
mod replays;
mod settings;
mod statements;
mod systems;
mod violations;

use consistory_protocols::{AnySpec, SPECS, spec_of};

/// Returns all protocols, or only those that the environment variable `PROTOCOL` lists, separated by commas.
fn specs() -> Vec<&'static AnySpec> {
    match std::env::var("PROTOCOL") {
        Ok(ids) => {
            let spec = |id| spec_of(id).unwrap_or_else(|| panic!("PROTOCOL={id} is not the id of a protocol"));
            ids.split(',').map(spec).collect()
        }
        Err(_) => SPECS.to_vec(),
    }
}
