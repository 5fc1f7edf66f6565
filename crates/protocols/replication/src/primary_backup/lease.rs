//! Leases (Gray and Cheriton 1989): how long a primary can be sure that it has not been replaced.
//!
//! A backup that receives a message from the primary promises not to be fenced for the lease length, measured on its
//! own clock from receipt. The primary measures from the earlier send time. It holds a lease while every fence quorum
//! would include itself or a backup with such a promise. Clocks must run at the same rate: the lease can fail if the
//! primary's clock is slow, or a backup's is fast, by more than the message latency.

use super::message::Replicate;
use super::node::{Node, Role, Write};
use super::shipping::nth_largest;
use super::{Config, Cx};
use consistory_kernel::{Fact, Time, trace};

impl Node {
    /// Grants the lease that the primary requests. Returns its expiry on the primary's clock, or 0 if none is granted.
    pub(super) fn grant_lease(&mut self, cx: &mut Cx<'_>, shipped: &Replicate) -> Time {
        if shipped.lease == 0 || !cx.config().fencing {
            return 0;
        }
        let until = self.clock.saturating_add(shipped.lease);
        // Persist a longer lease length before granting it, and a shorter one only when no longer lease is valid.
        let longest = self.durable.lease.unwrap_or(0);
        if shipped.lease > longest || shipped.lease < longest && self.promised_until <= until {
            self.persist_lease(cx, shipped.lease);
        }
        self.promised_until = self.promised_until.max(until);
        trace!(cx, "grant-lease", Fact::Time(self.promised_until));
        shipped.stamp.saturating_add(shipped.lease)
    }

    /// Persists the lease length that this node must wait out after a restart, before this step sends anything.
    pub(super) fn persist_lease(&mut self, cx: &mut Cx<'_>, lease: Time) {
        cx.apply_and_persist(&mut self.durable, Write::Lease(lease));
    }

    /// Returns whether a lease that this node granted still prevents it from being fenced.
    pub(super) fn has_granted_lease(&self) -> bool {
        self.clock < self.promised_until
    }

    /// Returns when the primary's lease expires on its own clock: `Time::MAX` if it needs no grant from another node,
    /// and `None` if this node is not a primary.
    pub(crate) fn lease_until(&self, config: &Config) -> Option<Time> {
        let Role::Primary { peers, .. } = &self.role else { return None };
        let nodes = u16::try_from(peers.len()).unwrap_or(u16::MAX);
        let grantors = nodes.saturating_sub(config.fence_quorum(nodes));
        let granted = |rank| nth_largest(peers.iter().map(|progress| progress.granted), rank);
        Some(grantors.checked_sub(1).map_or(Time::MAX, granted))
    }

    /// Returns the expiry of the lease as the value of a marker, or `None` if the primary needs no lease.
    pub(super) fn lease_end(&self, cx: &Cx<'_>) -> Option<Fact> {
        let config = cx.config();
        self.lease_until(config).filter(|until| config.lease_length() > 0 && *until < Time::MAX).map(Fact::Time)
    }

    /// Returns whether a primary may reply from local state: it holds a valid lease, or leases are disabled.
    pub(super) fn has_lease(&self, cx: &Cx<'_>) -> bool {
        cx.config().lease_length() == 0 || self.lease_until(cx.config()).is_some_and(|until| self.clock < until)
    }
}
