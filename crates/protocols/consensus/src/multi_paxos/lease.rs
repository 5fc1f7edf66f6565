//! Master leases (Paxos Made Live, §5.2; Gray and Cheriton, "Leases", 1989), which let the leader serve reads locally.
//!
//! A node that receives a heartbeat promises no other ballot for the lease duration, measured from receipt. No other
//! node can then get a majority in phase 1, so no other node can choose a value. To tolerate clock drift, the leader's
//! timeout is shorter: it is measured from when the heartbeat was sent, and is only nine tenths as long. Clocks may run
//! up to 5 % fast or slow. With more drift, or if a clock is set back during the lease, a read may be stale.
//!
//! Expiry is checked with both a timer and the clock: the timer is unaffected when the clock is set, and the clock is
//! right when a pause delays the timer.

use super::message::Message;
use super::node::{LeaderState, Node};
use super::{Cx, Mutant, Timer, why};
use crate::ballot::Ballot;
use consistory_kernel::{Fact, ProcessId, Time, trace};
use consistory_protocol_api::decisions::because;
use core::cmp::Reverse;

/// Returns the part of a lease that the leader relies on: all but the margin ε, which is a tenth.
fn usable_lease(lease: Time) -> Time {
    lease - lease / 10
}

impl LeaderState {
    /// Returns the time, on the leader's clock, until which a quorum that includes the leader has granted the lease.
    /// Returns `Time::MAX` if the leader alone is a quorum.
    pub(crate) fn lease_until(&self, quorum: usize) -> Time {
        let mut granted = self.granted.clone();
        granted.sort_unstable_by_key(|until| Reverse(*until));
        // The leader's own entry is unused and sorts last.
        quorum.checked_sub(2).map_or(Time::MAX, |index| granted.get(index).copied().unwrap_or(0))
    }
}

impl Node {
    /// Treats a restarted node as having granted a lease, unless it has never promised a ballot.
    pub(super) fn assume_lease_granted(&mut self, cx: &mut Cx<'_>, promised: Ballot) {
        let lease = cx.config().lease;
        if lease > 0 && promised > Ballot::NONE {
            self.bound = true;
            cx.set_timer_after(Timer::Grant, lease);
        }
    }

    /// Grants or renews the leader's lease.
    pub(super) fn grant_lease(&mut self, cx: &mut Cx<'_>, leader: ProcessId, ballot: Ballot, stamp: Time) {
        let lease = cx.config().lease;
        if lease == 0 {
            return;
        }
        self.bound = true;
        cx.set_timer_after(Timer::Grant, lease);
        cx.send(leader, Message::HeartbeatReply { ballot, stamp });
    }

    /// Handles the expiry of the granted lease, and starts any campaign that it postponed.
    pub(super) fn on_grant_expired(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "lease-timeout");
        self.bound = false;
        trace!(cx, "lease-over");
        if self.eager && !self.is_leader() {
            self.campaign(cx);
        }
    }

    /// Records a follower's grant. The leader holds the lease as long as a quorum's grants are valid.
    pub(super) fn on_heartbeat_reply(&mut self, cx: &mut Cx<'_>, from: ProcessId, ballot: Ballot, stamp: Time) {
        trace!(cx, "lease");
        let (clock, current, quorum) = (self.clock, self.promised, Self::quorum(cx));
        let granted = stamp.saturating_add(usable_lease(cx.config().lease));
        let Some(state) = self.leader_state_mut().filter(|_| ballot == current) else { return };
        let known = &mut state.granted[from.index()];
        *known = granted.max(*known);
        let until = state.lease_until(quorum);
        if until <= clock || until == Time::MAX {
            return;
        }
        if !core::mem::replace(&mut state.leased, true) {
            cx.note("multi-paxos.lease.held", &[("until", Fact::Time(until))]);
        }
        trace!(cx, "extend-lease", Fact::Time(until));
        let left = until - clock;
        cx.set_timer_after(Timer::Lease, left);
    }

    /// Handles the expiry of a lease that was not renewed in time.
    pub(super) fn on_lease_expired(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "lease-timeout");
        if let Some(state) = self.leader_state_mut() {
            state.leased = false;
            trace!(cx, "lease-over");
            cx.note("multi-paxos.lease.over", &[]);
            because(cx, || why::loses_lease(cx, self));
        }
    }

    /// Returns whether this node must not promise a new ballot, because it holds the lease or has granted one.
    pub(super) fn is_lease_active(&self, cx: &Cx<'_>) -> bool {
        self.bound || cx.config().lease > 0 && self.holds_lease(Self::quorum(cx), self.clock)
    }

    /// Returns whether this node is a leader that may serve reads locally.
    pub(super) fn has_lease(&self, cx: &Cx<'_>) -> bool {
        let ignores_expiry = self.is_leader() && cx.has_mutant(Mutant::IgnoreLeaseExpiry);
        cx.config().lease > 0 && (ignores_expiry || self.holds_lease(Self::quorum(cx), self.clock))
    }

    /// Returns whether this node holds the lease when its clock reads `clock`.
    pub(crate) fn holds_lease(&self, quorum: usize, clock: Time) -> bool {
        self.leader_state().is_some_and(|state| state.leased && clock < state.lease_until(quorum))
    }
}
