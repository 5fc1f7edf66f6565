//! The properties, judged after every step: those of all atomic commit protocols, and what this one is known for.

use super::ThreePhaseCommit;
use crate::transactions::atomic_commit::judge::Judge;
use crate::transactions::atomic_commit::spec::commit_properties;
use consistory_kernel::{Observation, Observer, Ruling};

const BHG_3PC: &str = "Bernstein, Hadzilacos, Goodman 1987, §7.5";

commit_properties! { "three-phase-commit.property.", doubt from BHG_3PC, atomic unless Some("three-phase-commit.beyond"); {
    /// A participant takes over as the coordinator of a transaction.
    NEW_COORDINATOR = sometimes "new-coordinator" from BHG_3PC;
    /// Processes that have all failed decide once the last to fail is back.
    TOTAL_FAILURE = sometimes "total-failure" from BHG_3PC;
} }

/// What judges the properties along a run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// What all atomic commit protocols are judged by.
    pub judge: Judge,
}

impl Observer<ThreePhaseCommit> for Monitor {
    /// Judges the node that has just made a step.
    fn observe(&mut self, world: &Observation<'_, ThreePhaseCommit>, ruling: &mut Ruling) {
        self.judge.observe(world, ruling);
        let Some(node) = world.node() else { return };
        if node.has_taken_over {
            ruling.reach(NEW_COORDINATOR);
        }
        if node.has_resolved {
            ruling.reach(TOTAL_FAILURE);
        }
    }
}
