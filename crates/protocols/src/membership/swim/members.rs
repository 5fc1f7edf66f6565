//! Piggybacked dissemination (§4.1), and suspicion with incarnation numbers (§4.2).

use super::node::{Deed, Node};
use super::{Config, Mutant, Swim};
use crate::blocks::numbers::{real, whole};
use crate::membership::detection::Opinion;
use consistory_kernel::{Cx, Fact, MarkKind, ProcessId, Time};
use std::rc::Rc;

/// The maximum number of updates piggybacked on one message.
const RIDERS: usize = 6;
/// Each update is retransmitted this many times log₂ n.
const REPEATS: u32 = 3;
/// Lifeguard: a suspicion timeout starts at β times the minimum, and falls to the minimum after K independent
/// confirmations.
const LONGER: f64 = 6.0;
const CONFIRMATIONS: u16 = 3;

/// A member's incarnation number and status. The greater value overrides the lesser.
pub(super) type Belief = (u32, Opinion);

/// A membership update and the node that originated it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct News {
    pub(super) about: ProcessId,
    pub(super) belief: Belief,
    pub(super) source: ProcessId,
}

/// An entry in the membership list.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Member {
    pub(super) belief: Belief,
    since: Time,
    /// The nodes that independently suspect this member.
    accusers: Vec<ProcessId>,
}

impl Node {
    pub(super) fn belief(&self, about: ProcessId) -> Belief {
        self.members.get(&about).map(|member| member.belief).unwrap_or_default()
    }

    /// Advances this node's incarnation number past `above` and announces that the node is alive.
    pub(super) fn rise(&mut self, cx: &mut Cx<'_, Swim>, above: u32) {
        self.incarnation = above + 1;
        cx.persist(Rc::new(self.incarnation));
        self.spread(News { about: cx.me(), belief: (self.incarnation, Opinion::Alive), source: cx.me() });
    }

    pub(super) fn learn(&mut self, cx: &mut Cx<'_, Swim>, news: News) {
        let News { about, belief, source } = news;
        if about == cx.me() {
            if belief > (self.incarnation, Opinion::Alive) {
                self.rise(cx, belief.0);
                self.sicken(cx, 1);
                self.deeds.0.push(Deed::Refuted);
                cx.mark(MarkKind::Milestone, "swim.refutes", &[("count", Fact::count(self.incarnation))]);
            }
            return;
        }
        let before = self.belief(about);
        if belief > before || belief != before && cx.is_off(Mutant::NoIncarnations) {
            let accusers = if belief.1 == Opinion::Suspect { vec![source] } else { Vec::new() };
            self.members.insert(about, Member { belief, since: cx.now(), accusers });
            self.deeds.0.push(Deed::Learnt { before, news });
            self.spread(news);
        } else if belief == before && belief.1 == Opinion::Suspect && cx.config().lifeguard {
            let accusers = &mut self.members.entry(about).or_default().accusers;
            if !accusers.contains(&source) && accusers.len() <= CONFIRMATIONS.into() {
                accusers.push(source);
                self.spread(news);
            }
        }
    }

    fn spread(&mut self, news: News) {
        self.rumours.retain(|(_, old)| old.about != news.about);
        self.rumours.push_front((0, news));
    }

    /// Selects the least often sent updates for a message. If the recipient is considered dead, or under Lifeguard
    /// suspected, that update comes first.
    pub(super) fn piggyback(&mut self, cx: &Cx<'_, Swim>, to: ProcessId) -> Vec<News> {
        let least = if cx.config().lifeguard { Opinion::Suspect } else { Opinion::Dead };
        let mut riders = Vec::from_iter(
            Some(News { about: to, belief: self.belief(to), source: cx.me() }).filter(|news| news.belief.1 >= least),
        );
        let taken: Vec<_> = self.rumours.drain(..self.rumours.len().min(RIDERS - riders.len())).collect();
        for (told, news) in taken {
            riders.push(news);
            if told + 1 < REPEATS * (cx.nodes().ilog2() + 1) {
                self.rumours.insert(self.rumours.partition_point(|(other, _)| *other <= told + 1), (told + 1, news));
            }
        }
        riders
    }

    pub(super) fn end_suspicions(&mut self, cx: &mut Cx<'_, Swim>) {
        let is_over = |member: &Member| {
            member.belief.1 == Opinion::Suspect
                && cx.now() >= member.since + suspicion(cx.config(), cx.nodes(), member.accusers.len())
        };
        let over: Vec<_> = self
            .members
            .iter()
            .filter(|(_, member)| is_over(member))
            .map(|(id, member)| (*id, member.belief.0))
            .collect();
        for (about, incarnation) in over {
            cx.note("swim.declares", &[("other", Fact::Process(about))]);
            self.learn(cx, News { about, belief: (incarnation, Opinion::Dead), source: cx.me() });
        }
    }
}

/// Returns the suspicion timeout for a member that `suspecters` nodes suspect independently.
fn suspicion(config: &Config, nodes: u16, accusers: usize) -> Time {
    let least = real(config.period * u64::from(config.suspicion)) * libm::log10(nodes.into()).max(1.0);
    let wanted = CONFIRMATIONS.min(nodes.saturating_sub(2));
    if !config.lifeguard || wanted == 0 {
        return whole(least);
    }
    whole(
        least
            * (LONGER - (LONGER - 1.0) * libm::log(real(accusers as u64)) / libm::log(f64::from(wanted + 1))).max(1.0),
    )
}
