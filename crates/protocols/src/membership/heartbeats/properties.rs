//! The properties of a failure detector in a network with unbounded delays.

use super::Heartbeats;
use super::node::Deed;
use crate::api::metadata::properties;
use crate::membership::detection;
use consistory_kernel::{Observation, Observer, Ruling};
use consistory_scene::Harm;

properties! { "heartbeats.property." {
    /// A node whose heartbeat has just arrived is considered alive.
    FORGIVES = always "forgives" from "Chandra, Toueg 1996";
    /// False positive: a live node is declared dead.
    FALSE_ALARM = sometimes "false-alarm" from "Chandra, Toueg 1996", harmful(Harm::Setback);
    /// Every live node has declared exactly the crashed nodes dead.
    EXACT = eventually "exact" from "Chandra, Toueg 1996";
} }

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    pub(super) score: detection::Score,
}

impl Observer<Heartbeats> for Monitor {
    fn observe(&mut self, seen: &Observation<'_, Heartbeats>, ruling: &mut Ruling) {
        self.score.see(seen);
        let Some(node) = seen.node() else { return };
        match node.deed.0 {
            Some(Deed::Heard(peer)) if node.watches.get(&peer).is_some_and(|watch| watch.is_dead) => {
                ruling.violate(FORGIVES, &[seen.changed, peer]);
            }
            Some(Deed::Declared(peer)) if !self.score.declare(peer, seen.time) => ruling.reach(FALSE_ALARM),
            _ => {}
        }
    }
}
