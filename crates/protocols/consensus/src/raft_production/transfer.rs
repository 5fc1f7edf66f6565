//! Leadership transfer (§3.10).

use super::message::Message;
use super::node::{Node, Role};
use super::properties::MonitorEvent;
use super::{Cx, Mutant, Timer};
use crate::raft::why::role;
use consistory_kernel::{Fact, MarkKind, ProcessId, trace};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

impl Node {
    /// Starts a transfer. The leader stops appending entries, so that the target can catch up.
    pub(super) fn begin_transfer(&mut self, cx: &mut Cx<'_>, to: ProcessId) {
        let (others, facts) = (self.members().voters.without(cx.me()), [("to", Fact::Process(to))]);
        let Role::Leader(state) = &mut self.role else {
            if self.leader.is_none() {
                cx.note("raft-production.handover.no_leader", &facts);
                because(cx, || Decision::step(text!("raft-production.handover.no_leader", to)));
            }
            return;
        };
        if !others.contains(to) {
            because(cx, || Decision::step(text!("raft-production.handover.refused", to)));
            return cx.note("raft-production.handover.refused", &facts);
        }
        if !cx.config().transfer {
            cx.mark(MarkKind::Milestone, "raft-production.handover.resigns", &[]);
            role(cx, || Decision::step(text!("raft-production.handover.resigns")));
            return self.become_follower(cx);
        }
        state.transferee = Some(to);
        cx.note("raft-production.handover.begins", &facts);
        role(cx, || Decision::step(text!("raft-production.why.transfers", to)).awaiting([to]));
        cx.set_timer_after(Timer::Transfer, cx.config().election_timeout.1);
        self.maybe_send_timeout_now(cx, to);
    }

    /// Sends `TimeoutNow` to `to` if it is the transfer target and has the whole log.
    pub(super) fn maybe_send_timeout_now(&mut self, cx: &mut Cx<'_>, to: ProcessId) {
        let Role::Leader(state) = &mut self.role else { return };
        if state.transferee != Some(to) {
            return;
        }
        let (matched, last) = (state.progress[to.index()].matched, self.durable.log.last_index());
        trace!(cx, "transfer", to);
        trace!(cx, "target-ready", matched, last);
        if matched == last || cx.has_mutant(Mutant::TransferAtOnce) {
            trace!(cx, "send-timeout-now");
            because(cx, || Decision::cause(text!("raft-production.why.timeout_now", to, matched, last)).for_peer(to));
            state.lease_revoked |= !cx.has_mutant(Mutant::KeepLease);
            self.events.0.push(MonitorEvent::TimeoutNowSent(to));
            cx.note("raft-production.handover.now", &[("to", Fact::Process(to))]);
            cx.send(to, Message::TimeoutNow(self.term()));
        }
    }

    pub(super) fn abandon_transfer(&mut self, cx: &mut Cx<'_>) {
        if let Role::Leader(state) = &mut self.role
            && let Some(to) = state.transferee.take()
        {
            cx.note("raft-production.handover.abandoned", &[("to", Fact::Process(to))]);
            role(cx, || Decision::step(text!("raft-production.handover.abandoned", to)).missing([to]));
        }
    }
}
