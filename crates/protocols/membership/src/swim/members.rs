//! Piggybacked dissemination (§4.1), and suspicion with incarnation numbers (§4.2).

use super::node::{MonitorEvent, Node};
use super::{Config, Mutant, Swim, notes, why};
use crate::detection::Status;
use consistory_kernel::{Cx, Fact, MarkKind, ProcessId, Time, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::numbers::{round_to_u64, to_f64};
use consistory_protocol_api::decisions::because;
use core::hash::{Hash, Hasher};
use std::rc::Rc;

/// The maximum number of updates piggybacked on one message.
const PIGGYBACK_MAX: usize = 6;
/// Each update is retransmitted this many times log₂ n.
const RETRANSMIT_MULTIPLIER: u32 = 3;
/// Lifeguard: a suspicion timeout starts at β times the minimum, and falls to the minimum after K independent
/// confirmations.
const SUSPICION_MAX_MULTIPLIER: f64 = 6.0;
const CONFIRMATIONS: u16 = 3;

/// A member's incarnation number and status. The greater value overrides the lesser.
pub(super) type MemberState = (u32, Status);

/// A membership update and the node that originated it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Update {
    pub(super) subject: ProcessId,
    pub(super) state: MemberState,
    pub(super) source: ProcessId,
}

/// An entry in the membership list.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Member {
    pub(super) state: MemberState,
    pub(super) since: Time,
    /// The nodes that independently suspect this member.
    suspecters: Suspecters,
    /// How often `state` has changed, each time as an event that an application would see. No decision depends on it.
    pub(super) changes: Unhashed<u32>,
}

impl Member {
    /// Returns for how long the member may be suspected before it is declared dead.
    pub(super) fn timeout(&self, config: &Config, nodes: u16) -> Time {
        let least = to_f64(config.period * u64::from(config.suspicion)) * libm::log10(nodes.into()).max(1.0);
        let wanted = CONFIRMATIONS.min(nodes.saturating_sub(2));
        if !config.lifeguard || wanted == 0 {
            return round_to_u64(least);
        }
        let suspecters = to_f64(self.suspecters.len() as u64);
        let reduction = (SUSPICION_MAX_MULTIPLIER - 1.0) * libm::log(suspecters) / libm::log(f64::from(wanted + 1));
        round_to_u64(least * (SUSPICION_MAX_MULTIPLIER - reduction).max(1.0))
    }
}

/// The first node that suspects a member, and up to [`CONFIRMATIONS`] others. They are stored inline, because a cluster
/// of n nodes has up to n² entries.
#[derive(Clone, Copy, Debug)]
struct Suspecters {
    ids: [ProcessId; CONFIRMATIONS as usize + 1],
    count: u8,
}

impl Default for Suspecters {
    fn default() -> Self {
        Self { ids: [ProcessId(0); CONFIRMATIONS as usize + 1], count: 0 }
    }
}

impl Hash for Suspecters {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.count.hash(state);
        ProcessId::hash_slice(&self.ids[..self.len()], state);
    }
}

impl Suspecters {
    fn len(&self) -> usize {
        self.count.into()
    }

    /// Adds a node, unless it is present or there are enough. Returns whether it was added.
    fn insert(&mut self, id: ProcessId) -> bool {
        let is_added = self.len() < self.ids.len() && !self.ids[..self.len()].contains(&id);
        if is_added {
            self.ids[self.len()] = id;
            self.count += 1;
        }
        is_added
    }
}

impl Node {
    pub(super) fn state(&self, subject: ProcessId) -> MemberState {
        self.members.get(&subject).map(|member| member.state).unwrap_or_default()
    }

    /// Advances this node's incarnation number past `above` and announces that the node is alive.
    pub(super) fn bump_incarnation(&mut self, cx: &mut Cx<'_, Swim>, above: u32) {
        self.incarnation = above + 1;
        cx.persist(Rc::new(self.incarnation));
        self.enqueue_update(Update { subject: cx.me(), state: (self.incarnation, Status::Alive), source: cx.me() });
    }

    pub(super) fn apply_update(&mut self, cx: &mut Cx<'_, Swim>, update: Update) {
        let Update { subject, state, source } = update;
        trace!(cx, "update", subject);
        if subject == cx.me() {
            trace!(cx, "is-accused", state.0, symbol(state.1), self.incarnation);
            if state > (self.incarnation, Status::Alive) {
                self.bump_incarnation(cx, state.0);
                trace!(cx, "refute", self.incarnation);
                if state.1 != Status::Alive {
                    because(cx, || why::refutes(cx, update));
                }
                self.degrade_health(cx, 1);
                self.monitor_events.0.push(MonitorEvent::Refuted);
                cx.mark(MarkKind::Milestone, notes::REFUTES, &[("count", Fact::count(self.incarnation))]);
            }
            return;
        }
        let before = self.state(subject);
        trace!(cx, "is-older", state.0, symbol(state.1), before.0, symbol(before.1));
        if state < before && !cx.has_mutant(Mutant::NoIncarnations) {
            trace!(cx, "outdated");
            return;
        }
        trace!(cx, "is-news", state.0, symbol(state.1), before.0, symbol(before.1));
        if state != before {
            trace!(cx, "accept", subject, state.0, symbol(state.1));
            let mut suspecters = Suspecters::default();
            if state.1 == Status::Suspect {
                suspecters.insert(source);
            }
            self.members.reserve_one();
            let member = self.members.entry(subject).or_default();
            *member = Member { state, since: cx.now(), suspecters, changes: Unhashed(member.changes.0 + 1) };
            self.monitor_events.0.push(MonitorEvent::Applied { before, update });
            self.enqueue_update(update);
        } else if state.1 == Status::Suspect && cx.config().lifeguard {
            let suspecters = &mut self.members.entry(subject).or_default().suspecters;
            if suspecters.insert(source) {
                trace!(cx, "confirm", subject);
                self.enqueue_update(update);
            }
        }
    }

    fn enqueue_update(&mut self, update: Update) {
        self.pending_updates.retain(|(_, old)| old.subject != update.subject);
        if self.pending_updates.len() == self.pending_updates.capacity() {
            self.pending_updates.reserve_exact(4 + self.pending_updates.len() / 8);
        }
        self.pending_updates.push_front((0, update));
    }

    /// Selects the least often sent updates for a message. If the recipient is considered dead, or under Lifeguard
    /// suspected, that update comes first.
    pub(super) fn piggyback(&mut self, cx: &Cx<'_, Swim>, to: ProcessId) -> Vec<Update> {
        let least = if cx.config().lifeguard { Status::Suspect } else { Status::Dead };
        let about_recipient = Update { subject: to, state: self.state(to), source: cx.me() };
        let mut piggybacked = Vec::from_iter((about_recipient.state.1 >= least).then_some(about_recipient));
        let count = self.pending_updates.len().min(PIGGYBACK_MAX - piggybacked.len());
        let taken: Vec<_> = self.pending_updates.drain(..count).collect();
        for (sent, update) in taken {
            piggybacked.push(update);
            if sent + 1 < RETRANSMIT_MULTIPLIER * (cx.node_count().ilog2() + 1) {
                let index = self.pending_updates.partition_point(|(other, _)| *other <= sent + 1);
                self.pending_updates.insert(index, (sent + 1, update));
            }
        }
        trace!(cx, "piggyback", piggybacked.len());
        piggybacked
    }

    pub(super) fn expire_suspicions(&mut self, cx: &mut Cx<'_, Swim>) {
        let timeout = |member: &Member| member.timeout(cx.config(), cx.node_count());
        let suspects = self.members.iter().filter(|(_, member)| member.state.1 == Status::Suspect);
        let over = suspects.filter(|(_, member)| cx.now() >= member.since + timeout(member));
        let over: Vec<_> = over.map(|(id, member)| (*id, member.state.0, timeout(member))).collect();
        for (subject, incarnation, timeout) in over {
            trace!(cx, "declare", subject);
            because(cx, || why::declares(cx, subject, incarnation, timeout));
            cx.note("swim.declares", &[("other", Fact::Process(subject))]);
            self.apply_update(cx, Update { subject, state: (incarnation, Status::Dead), source: cx.me() });
        }
    }
}

/// Returns the name of a status in the pseudocode.
pub(super) fn symbol(status: Status) -> &'static str {
    match status {
        Status::Alive => "alive",
        Status::Suspect => "suspect",
        Status::Dead => "dead",
    }
}
