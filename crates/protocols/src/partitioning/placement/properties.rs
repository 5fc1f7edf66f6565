//! The properties of key migration.

use super::Placement;
use super::node::MonitorEvent;
use crate::api::metadata::properties;
use consistory_kernel::{MonitorReport, NodeSet, Observation, Observer};
use consistory_scene::Severity;

properties! { "placement.property." {
    /// A server deletes a key only after another server has stored it.
    MOVED_SAFELY = always "moved-safely" from "Karger et al. 1997";
    /// The only server that had a key has crashed.
    KEY_LOST = sometimes "key-lost" from "Karger et al. 1997", harmful(Severity::Damage);
    /// Every surviving key is on its owners and on no other server.
    PLACED = eventually "placed" from "Karger et al. 1997";
} }

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// For each key, the servers that hold it, and whether a replica was lost with its server.
    pub(super) holders: Vec<(NodeSet, bool)>,
    pub(super) moved: u64,
}

impl Observer<Placement> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Placement>, report: &mut MonitorReport) {
        let me = observation.changed;
        if self.holders.is_empty() {
            self.holders = observation
                .config
                .first
                .iter()
                .flat_map(|view| &view.owners.0)
                .map(|owners| (owners.all, false))
                .collect();
        }
        let Some(node) = observation.node() else {
            for (holders, lost_replica) in self.holders.iter_mut().filter(|(holders, _)| holders.contains(me)) {
                (*holders, *lost_replica) = (holders.without(me), true);
                if holders.is_empty() && observation.is_member(me) {
                    report.reach(KEY_LOST);
                }
            }
            return;
        };
        for event in &node.monitor_events.0 {
            match *event {
                MonitorEvent::Stored(key) => {
                    self.holders[key as usize].0.insert(me);
                    self.moved += 1;
                }
                MonitorEvent::Deleted(key) => {
                    let (holders, lost_replica) = &mut self.holders[key as usize];
                    holders.remove(me);
                    match (holders.is_empty(), lost_replica) {
                        (true, true) => report.reach(KEY_LOST),
                        (true, false) => report.violate(MOVED_SAFELY, &[me]),
                        (false, _) => {}
                    }
                }
            }
        }
    }
}
