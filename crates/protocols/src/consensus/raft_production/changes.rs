//! Membership changes: one server at a time (§4.1) or by joint consensus (§4.3). New servers catch up as learners
//! (§4.2.1).

use super::disk::Content;
use super::members::Members;
use super::message::Change;
use super::node::{Node, Office, Role};
use super::{Changes, Config, Mutant, RaftProduction, Timer};
use crate::consensus::raft::rules::number;
use consistory_kernel::{Cx, Fact, MarkKind, NodeSet};

/// The leader's next step in a membership change.
pub(super) enum Plan {
    /// Nothing is left to do.
    Rest,
    /// The change must wait. Holds the translation key of the reason.
    Wait(&'static str),
    Append(Members),
}

impl Change {
    /// Returns the configuration that results once this change is complete.
    fn goal(self, Members { voters, learners, .. }: Members) -> Members {
        let (voters, learners) = match self {
            Self::Add(id) => (voters.with(id), learners),
            Self::Learner(id) => (voters.without(id), learners.with(id)),
            Self::Remove(id) => (voters.without(id), learners.without(id)),
            Self::Voters(these) => (these, learners),
            Self::Finish => (voters, learners),
        };
        Members { voters, outgoing: NodeSet::EMPTY, learners: learners - voters }
    }
}

impl Node {
    pub(super) fn on_change(&mut self, cx: &mut Cx<'_, RaftProduction>, change: Change) {
        self.wanted = Some(change);
        let Some(office) = self.office() else { return };
        match self.plan(office, cx.config(), &|rule| cx.is_off(rule)) {
            Plan::Rest => cx.note("raft-production.change.refused", &[]),
            Plan::Wait(reason) => cx.note("raft-production.change.waits", &[("reason", Fact::Word(reason))]),
            Plan::Append(_) => {}
        }
    }

    /// Advances the requested membership change as far as is currently safe.
    pub(super) fn pursue_change(&mut self, cx: &mut Cx<'_, RaftProduction>) {
        while let Some(office) = self.office() {
            if !self.may_stand(cx.me()) {
                cx.mark(MarkKind::Milestone, "raft-production.change.retires", &[]);
                return self.become_follower(cx);
            }
            match self.plan(office, cx.config(), &|rule| cx.is_off(rule)) {
                Plan::Append(members) => self.append_members(cx, members),
                Plan::Wait(_) => return,
                Plan::Rest => {
                    self.wanted = None;
                    return;
                }
            }
        }
    }

    fn append_members(&mut self, cx: &mut Cx<'_, RaftProduction>, members: Members) {
        let Role::Leader(office) = &mut self.role else { return };
        office.recent = self.durable.log.last_index() + 1;
        let count = |these: NodeSet| Fact::count(these.count());
        let (key, others) = if members.is_joint() {
            ("raft-production.change.joint", ("outgoing", count(members.outgoing)))
        } else {
            ("raft-production.change.appends", ("learners", count(members.learners)))
        };
        cx.mark(
            MarkKind::Milestone,
            key,
            &[("index", number(office.recent)), ("voters", count(members.voters)), others],
        );
        // New voters get a full election timeout to respond.
        cx.wake_in(Timer::Check, cx.config().election_timeout.1);
        self.append_as_leader(cx, Content::Members(members));
    }

    pub(super) fn plan(&self, office: &Office, config: &Config, is_off: &dyn Fn(Mutant) -> bool) -> Plan {
        let now = self.members();
        let goal = self.wanted.filter(|_| !now.is_joint()).unwrap_or(Change::Finish).goal(now);
        if goal == now || goal.voters.is_empty() {
            return Plan::Rest;
        }
        if office.successor.is_some() {
            return Plan::Wait("raft-production.waits.transfer");
        }
        // An earlier leader may have appended a change that this one has never seen. Once an entry of this term is
        // committed, no server with that change can be elected.
        if !self.is_established() && !is_off(Mutant::ChangeBeforeCommit) {
            return Plan::Wait("raft-production.waits.term");
        }
        if self.open_change().is_some() && !is_off(Mutant::OverlapChanges) {
            return Plan::Wait("raft-production.waits.change");
        }
        if now.is_joint() {
            let is_held = config.changes == Changes::Manual && self.wanted != Some(Change::Finish);
            return if is_held { Plan::Wait("raft-production.waits.operator") } else { Plan::Append(goal) };
        }
        let (joining, leaving) = (goal.voters - now.voters, now.voters - goal.voters);
        if config.catch_up && !(joining - now.learners).is_empty() {
            return Plan::Append(Members { learners: now.learners | joining, ..now });
        }
        if config.catch_up && !(joining - office.those(&|about| about.matched >= office.recent)).is_empty() {
            return Plan::Wait("raft-production.waits.learner");
        }
        if goal.voters == now.voters || is_off(Mutant::SwitchDirectly) {
            return Plan::Append(goal);
        }
        if config.changes != Changes::Single {
            return Plan::Append(Members { outgoing: now.voters, ..goal });
        }
        // Additions come first, so that no replica is dropped early. The leader is removed last, since it knows the
        // target.
        let removal = leaving.nodes().find(|id| leaving.count() > 1 && Some(*id) != self.leader);
        let step = joining.nodes().next().map(Change::Add).or(removal.map(Change::Remove));
        Plan::Append(step.map_or(goal, |step| step.goal(now)))
    }
}
