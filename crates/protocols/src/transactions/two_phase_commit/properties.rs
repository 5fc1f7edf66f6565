//! The properties, judged after every step: those of all atomic commit protocols, and what this one is known for.

use super::TwoPhaseCommit;
use super::node::Joined;
use crate::transactions::atomic_commit::judge::Judge;
use crate::transactions::atomic_commit::spec::commit_properties;
use consistory_kernel::{Observation, Observer, Ruling};
use consistory_scene::Harm;

const BHG_2PC: &str = "Bernstein, Hadzilacos, Goodman 1987, §7.4";

commit_properties! { "two-phase-commit.property.", doubt from BHG_2PC, atomic unless None; {
    /// A participant in doubt has asked, and nobody could tell.
    BLOCKED = sometimes "blocked" from BHG_2PC, harmful(Harm::Setback);
    /// Another participant tells one in doubt what is decided.
    RESOLVED_BY_PEER = sometimes "resolved-by-peer" from BHG_2PC;
} }

/// What judges the properties along a run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// What all atomic commit protocols are judged by.
    pub judge: Judge,
}

impl Observer<TwoPhaseCommit> for Monitor {
    /// Judges the node that has just made a step.
    fn observe(&mut self, world: &Observation<'_, TwoPhaseCommit>, ruling: &mut Ruling) {
        self.judge.observe(world, ruling);
        let Some(node) = world.node() else { return };
        if node.site.parts.values().any(Joined::is_blocked) {
            ruling.reach(BLOCKED);
        }
        if node.is_helped {
            ruling.reach(RESOLVED_BY_PEER);
        }
    }
}
