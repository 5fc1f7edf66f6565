//! Membership changes: one server at a time (§4.1) or by joint consensus (§4.3). New servers catch up as learners
//! (§4.2.1).

use super::members::Members;
use super::message::Change;
use super::node::{LeaderState, Node, Role};
use super::storage::Content;
use super::{Changes, Config, Cx, Mutant, Timer, why};
use crate::raft::why::role;
use consistory_kernel::{Fact, MarkKind, NodeSet, trace};
use consistory_protocol_api::blocks::raft::rules::number;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Arg, text};

/// The reason to wait while no entry of the leader's term is committed.
const WAITS_FOR_TERM: &str = "raft-production.waits.term";
/// The reason to wait while the previous change is not committed.
const WAITS_FOR_CHANGE: &str = "raft-production.waits.change";

/// The leader's next step in a membership change.
pub(super) enum Plan {
    /// Nothing is left to do.
    Done,
    /// The change must wait. Holds the translation key of the reason.
    Wait(&'static str),
    /// The change must wait until these learners have shown that they are available and up to date.
    CatchUp(NodeSet),
    /// The leader appends this configuration.
    Append(Members),
}

impl Plan {
    /// Returns the translation key of the reason why the change must wait, if it must.
    pub(super) fn obstacle(&self) -> Option<&'static str> {
        match self {
            Self::Wait(reason) => Some(reason),
            Self::CatchUp(_) => Some("raft-production.waits.learner"),
            Self::Done | Self::Append(_) => None,
        }
    }

    /// Marks the line of the pseudocode that this step executes, given the `current` configuration.
    fn trace(&self, cx: &Cx<'_>, current: Members) {
        if matches!(self, Self::Done) {
            return;
        }
        trace!(cx, "change");
        match *self {
            Self::Wait(WAITS_FOR_TERM) => trace!(cx, "await-term"),
            Self::Wait(WAITS_FOR_CHANGE) => trace!(cx, "await-change"),
            Self::CatchUp(learners) => trace!(cx, "await-learners", learners),
            Self::Append(next) if current.is_joint() => trace!(cx, "leave-joint", next.voters),
            Self::Append(next) if next.voters == current.voters => trace!(cx, "change-learners", next.learners),
            Self::Append(next) => trace!(cx, "change-voters", next.voters),
            Self::Wait(_) | Self::Done => {}
        }
    }
}

impl Change {
    /// Returns the configuration that results once this change is complete.
    fn target(self, Members { voters, learners, .. }: Members) -> Members {
        let (voters, learners) = match self {
            Self::Add(id) => (voters.with(id), learners),
            Self::Learner(id) => (voters.without(id), learners.with(id)),
            Self::Remove(id) => (voters.without(id), learners.without(id)),
            Self::Voters(set) => (set, learners),
            Self::Finish => (voters, learners),
        };
        Members { voters, outgoing: NodeSet::EMPTY, learners: learners - voters }
    }
}

impl Node {
    pub(super) fn on_change(&mut self, cx: &mut Cx<'_>, change: Change) {
        self.requested_change = Some(change);
        if let Role::Leader(state) = &mut self.role {
            (state.available, state.was_catching_up) = (NodeSet::EMPTY, false);
        }
        let Some(state) = self.leader_state() else { return };
        let plan = self.plan(state, cx.config(), &|rule| cx.has_mutant(rule));
        if let Some(reason) = plan.obstacle() {
            cx.note("raft-production.change.waits", &[("reason", Fact::Word(reason))]);
            because(cx, || Decision::step(text!("raft-production.change.waits", reason = Arg::Word(reason))));
        } else if matches!(plan, Plan::Done) {
            cx.note("raft-production.change.refused", &[]);
            because(cx, || Decision::step(text!("raft-production.change.refused")));
        }
    }

    /// Aborts the requested change if it has waited since the last quorum check for a learner that has not responded.
    /// "The leader should also abort the change if the new server is unavailable" (§4.2.1).
    pub(super) fn check_learners(&mut self, cx: &mut Cx<'_>) {
        let Some(state) = self.leader_state() else { return };
        let awaited = match self.plan(state, cx.config(), &|rule| cx.has_mutant(rule)) {
            Plan::CatchUp(learners) => learners,
            Plan::Done | Plan::Wait(_) | Plan::Append(_) => NodeSet::EMPTY,
        };
        let Role::Leader(state) = &mut self.role else { return };
        state.available = state.available & state.heard;
        let was_catching_up = core::mem::replace(&mut state.was_catching_up, !awaited.is_empty());
        if let Some(silent) = (awaited - state.heard).nodes().next().filter(|_| was_catching_up) {
            cx.mark(MarkKind::Milestone, "raft-production.change.aborted", &[("learner", Fact::Process(silent))]);
            because(cx, || Decision::step(text!("raft-production.change.aborted", learner = silent)).missing([silent]));
            self.requested_change = None;
        }
    }

    /// Advances the requested membership change as far as is currently safe.
    pub(super) fn advance_change(&mut self, cx: &mut Cx<'_>) {
        while let Some(state) = self.leader_state() {
            if !self.may_campaign(cx.me()) {
                trace!(cx, "retire");
                cx.mark(MarkKind::Milestone, "raft-production.change.retires", &[]);
                role(cx, || Decision::step(text!("raft-production.change.retires")));
                return self.become_follower(cx);
            }
            let plan = self.plan(state, cx.config(), &|rule| cx.has_mutant(rule));
            plan.trace(cx, self.members());
            match plan {
                Plan::Append(members) => self.append_members(cx, members),
                Plan::Wait(_) | Plan::CatchUp(_) => return,
                Plan::Done => {
                    self.requested_change = None;
                    return;
                }
            }
        }
    }

    fn append_members(&mut self, cx: &mut Cx<'_>, members: Members) {
        because(cx, || why::reconfigures(self, members));
        let Role::Leader(state) = &mut self.role else { return };
        state.catch_up_index = self.durable.log.last_index() + 1;
        let count = |set: NodeSet| Fact::count(set.count());
        let (key, others) = if members.is_joint() {
            ("raft-production.change.joint", ("outgoing", count(members.outgoing)))
        } else {
            ("raft-production.change.appends", ("learners", count(members.learners)))
        };
        let facts = [("index", number(state.catch_up_index)), ("voters", count(members.voters)), others];
        cx.mark(MarkKind::Milestone, key, &facts);
        // New voters get a full election timeout to respond.
        cx.set_timer_after(Timer::Check, cx.config().election_timeout.1);
        self.append_as_leader(cx, Content::Members(members));
    }

    pub(super) fn plan(&self, state: &LeaderState, config: &Config, is_off: &dyn Fn(Mutant) -> bool) -> Plan {
        let current = self.members();
        let target = self.requested_change.filter(|_| !current.is_joint()).unwrap_or(Change::Finish).target(current);
        if target == current || target.voters.is_empty() {
            return Plan::Done;
        }
        if state.transferee.is_some() {
            return Plan::Wait("raft-production.waits.transfer");
        }
        // An earlier leader may have appended a change that this one has never seen. Once an entry of this term is
        // committed, no server with that change can be elected.
        if !self.has_committed_in_term() && !is_off(Mutant::ChangeBeforeCommit) {
            return Plan::Wait(WAITS_FOR_TERM);
        }
        if self.uncommitted_change().is_some() && !is_off(Mutant::OverlapChanges) {
            return Plan::Wait(WAITS_FOR_CHANGE);
        }
        if current.is_joint() {
            let is_held = config.changes == Changes::Manual && self.requested_change != Some(Change::Finish);
            return if is_held { Plan::Wait("raft-production.waits.operator") } else { Plan::Append(target) };
        }
        let (joining, leaving) = (target.voters - current.voters, current.voters - target.voters);
        if config.catch_up && !(joining - current.learners).is_empty() {
            return Plan::Append(Members { learners: current.learners | joining, ..current });
        }
        let caught_up = state.available & state.nodes_where(&|replica| replica.matched >= state.catch_up_index);
        if config.catch_up && !(joining - caught_up).is_empty() {
            return Plan::CatchUp(joining - caught_up);
        }
        if target.voters == current.voters || is_off(Mutant::SwitchDirectly) {
            return Plan::Append(target);
        }
        if config.changes != Changes::Single {
            return Plan::Append(Members { outgoing: current.voters, ..target });
        }
        // Additions come first, so that no replica is dropped early. The leader is removed last, since it knows the
        // target.
        let removal = leaving.nodes().find(|id| leaving.count() > 1 && Some(*id) != self.leader);
        let step = joining.nodes().next().map(Change::Add).or(removal.map(Change::Remove));
        Plan::Append(step.map_or(target, |step| step.target(current)))
    }
}
