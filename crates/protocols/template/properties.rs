//! The protocol's properties, which are checked after every step.

use super::{Newcomer, PRIMARY};
use crate::api::metadata::properties;
use consistory_kernel::{MonitorReport, Observation, Observer, ProcessId};

properties! { "newcomer.property." {
    /// No backup has an entry that the primary lacks: the primary never loses an acknowledged write.
    COPIES_FOLLOW = always "copies-follow" from "a sketch";
} }

/// Checks the properties. A monitor can keep state between steps; this one needs none.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor;

impl Observer<Newcomer> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Newcomer>, report: &mut MonitorReport) {
        let Some(primary) = observation.nodes.get(PRIMARY.index()).and_then(Option::as_deref) else { return };
        let ahead = observation.up().filter(|(_, node)| node.log_len() > primary.log_len());
        let ahead: Vec<ProcessId> = ahead.map(|(id, _)| id).collect();
        if !ahead.is_empty() {
            report.violate(COPIES_FOLLOW, &ahead);
        }
    }
}
