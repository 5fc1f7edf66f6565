//! Selects the distinguished proposer: the one with the lowest id among those that appear to be up ("Paxos Made
//! Simple", §2.4).
//!
//! As Fischer, Lynch and Paterson imply, a reliable election needs real time: proposers exchange heartbeats, and
//! suspect one that is silent. Two proposers may both consider themselves distinguished, which affects liveness but
//! never safety.

use super::message::Message;
use super::node::Node;
use super::{Cx, Timer};
use consistory_kernel::{ProcessId, Time, trace};

impl Node {
    /// Starts the heartbeats. The other proposers are initially assumed to be up.
    pub(super) fn start_failure_detector(&mut self, cx: &mut Cx<'_>) {
        let me = cx.me();
        if !cx.config().distinguished || !self.roles.is_proposer(me) {
            return;
        }
        let now = cx.now();
        let others = self.roles.proposers().filter(|proposer| *proposer != me);
        self.last_heartbeats = others.map(|proposer| (proposer, now)).collect();
        Self::set_heartbeat_timer(cx);
    }

    fn set_heartbeat_timer(cx: &mut Cx<'_>) {
        cx.set_timer_after(Timer::Alive, cx.config().heartbeat);
    }

    pub(super) fn on_heartbeat_timer(&self, cx: &mut Cx<'_>) {
        trace!(cx, "heartbeat");
        for proposer in self.last_heartbeats.keys() {
            cx.send(*proposer, Message::Alive);
        }
        Self::set_heartbeat_timer(cx);
    }

    /// Returns the node that should issue proposals. Without a distinguished proposer, that is this node.
    pub(super) fn distinguished_proposer(&self, cx: &Cx<'_>) -> ProcessId {
        let (me, now) = (cx.me(), cx.now());
        let seems_up = |last_heartbeat: Time| now.saturating_sub(last_heartbeat) < cx.config().suspect_after;
        let up = self.last_heartbeats.iter().filter(|(_, arrival)| seems_up(**arrival)).map(|(id, _)| *id);
        up.chain([me]).min().unwrap_or(me)
    }
}
