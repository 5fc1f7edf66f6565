//! Leases (Gray and Cheriton 1989): for how long a primary may be sure that nobody has taken its place.
//!
//! A backup that hears the primary promises to take part in no fence for a while, on its own clock, from when it hears.
//! The primary counts from when it sent, which was earlier. It holds a lease while so many backups are bound that every
//! fence would need one of them. This relies on clocks that run at the same rate: a primary whose clock is slow, or a
//! backup whose clock is fast, by more than a message travels may break it.

use super::message::Replicate;
use super::node::{Node, Role, Write};
use super::shipping::nth_largest;
use super::{Config, PrimaryBackup};
use consistory_kernel::{Cx, Storage, Time};

impl Node {
    /// A backup promises the primary what it asks for; returns the end of the promise as the primary's clock will show it.
    pub(super) fn promise(&mut self, cx: &mut Cx<'_, PrimaryBackup>, shipped: &Replicate) -> Time {
        if shipped.lease == 0 || !cx.config().fencing {
            return 0;
        }
        let until = self.clock.saturating_add(shipped.lease);
        // A longer lease is on disk before it is granted; a shorter one once no longer one is in force.
        let longest = self.durable.lease.unwrap_or(0);
        if shipped.lease > longest || shipped.lease < longest && self.promised_until <= until {
            self.remember_lease(cx, shipped.lease);
        }
        self.promised_until = self.promised_until.max(until);
        shipped.stamp.saturating_add(shipped.lease)
    }

    /// Writes down how long a restart has to wait, on disk before this step answers anybody.
    pub(super) fn remember_lease(&mut self, cx: &mut Cx<'_, PrimaryBackup>, lease: Time) {
        let write = Write::Lease(lease);
        self.durable.write(&write);
        cx.persist(write);
    }

    /// Whether it may still not take part in a fence.
    pub(super) fn is_bound(&self) -> bool {
        self.clock < self.promised_until
    }

    /// Until when the lease of a primary runs, on its own clock; without end where no other node is needed for it, and
    /// `None` for a node that is no primary.
    pub fn lease_until(&self, config: &Config) -> Option<Time> {
        let Role::Primary { peers, .. } = &self.role else { return None };
        let nodes = u16::try_from(peers.len()).unwrap_or(u16::MAX);
        let grantors = nodes.saturating_sub(config.fence_quorum(nodes));
        let granted = |place| nth_largest(peers.iter().map(|about| about.granted), place);
        Some(grantors.checked_sub(1).map_or(Time::MAX, granted))
    }

    /// Whether a primary may answer from its own state, because no other can have been made in the meantime.
    pub(super) fn has_lease(&self, cx: &Cx<'_, PrimaryBackup>) -> bool {
        cx.config().lease_length() == 0 || self.lease_until(cx.config()).is_some_and(|until| self.clock < until)
    }
}
