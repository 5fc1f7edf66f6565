//! The protocol's properties, checked after every step.

use super::MajorityVote;
use super::node::{Node, majority};
use crate::single_value;
use crate::single_value::{Consensus, DecisionStatus};
use consistory_kernel::{Chunks, Map, MonitorReport, Observation, Observer, ProcessId, Time};
use consistory_protocol_api::properties;
use consistory_scene::Severity;

const FLP: &str = "Fischer, Lynch, Paterson 1985";
/// Without durable votes, a process is expected to vote twice.
const UNLESS_VOLATILE: Option<&str> = Some("majority-vote.beyond.durable");

properties! { "majority-vote.property." {
    /// See [`crate::single_value::agreement`].
    AGREEMENT = (single_value::agreement(UNLESS_VOLATILE));
    /// See [`crate::single_value::validity`].
    VALIDITY = (single_value::validity(None));
    /// See [`crate::single_value::integrity`].
    INTEGRITY = (single_value::integrity(UNLESS_VOLATILE));
    /// No process votes for two values, even after a restart.
    ONE_VOTE = always "one-vote" from "Gifford 1979", unless(UNLESS_VOLATILE);
    /// A process decides.
    DECIDED = sometimes "decided" from FLP;
    /// All processes have voted, and no value has a majority.
    SPLIT = sometimes "split" from FLP, harmful(Severity::Setback);
    /// A process has decided, but no running process knows the decision or could infer it from the running processes'
    /// votes.
    IN_DOUBT = sometimes "in-doubt" from FLP, harmful(Severity::Setback);
    /// See [`crate::single_value::termination`].
    TERMINATION = (single_value::termination(Some("majority-vote.beyond.termination")));
} }

/// Checks the properties during a run, and collects the metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The decision of each process.
    pub consensus: Consensus,
    /// For each request that waited for the decision, the message delays until the process that received it decided.
    pub delays: Chunks<u64>,
    /// When the first decision was made.
    pub decided_at: Option<Time>,
    /// The first vote of each process.
    votes: Map<ProcessId, i64>,
    /// Votes whose write may still be in progress, which a crash would undo: see [`Consensus`].
    pending: Map<ProcessId, i64>,
}

impl Observer<MajorityVote> for Monitor {
    /// Checks the process that has just taken a step.
    fn observe(&mut self, world: &Observation<'_, MajorityVote>, report: &mut MonitorReport) {
        let me = world.changed;
        let pending = self.pending.remove(&me);
        let Some(node) = world.node() else {
            self.consensus.observe(me, None, world.time, report);
            self.on_crash(world, report);
            return;
        };
        if let Some(asked) = node.asked {
            self.consensus.propose(asked.value, world.time);
        }
        let status =
            DecisionStatus { decided: node.decision.map(|decision| decision.value), has_written: node.has_written };
        self.consensus.observe(me, Some(status), world.time, report);
        if node.decision.is_some() {
            self.decided_at.get_or_insert(world.time);
            report.reach(DECIDED);
        }
        if let Some(delays) = node.answered_after {
            self.delays.push(u64::from(delays));
        }
        self.on_votes(me, node, pending, report);
        if self.votes.len() == world.nodes.len() && !self.has_majority(world, |_| true) {
            report.reach(SPLIT);
        }
    }
}

impl Monitor {
    /// Returns the first vote of a process, even if it has forgotten it.
    pub(super) fn first_vote(&self, id: ProcessId) -> Option<i64> {
        self.votes.get(&id).copied()
    }

    /// Checks One Vote for the process's own vote and for the votes it has received.
    fn on_votes(&mut self, me: ProcessId, node: &Node, pending: Option<i64>, report: &mut MonitorReport) {
        let others = node.votes.iter().filter(|(id, _)| **id != me).map(|(id, vote)| (*id, vote.value));
        let own = node.vote.map(|vote| vote.value);
        let is_durable = !node.has_written;
        let durable = pending.into_iter().chain(own.filter(|_| is_durable)).map(|value| (me, value));
        for (id, value) in others.chain(durable) {
            if let Some(first) = self.votes.get(&id) {
                report.check(ONE_VOTE, *first == value, &[id]);
            } else {
                self.votes.insert(id, value);
            }
        }
        if let Some(value) = own.filter(|_| !is_durable) {
            self.pending.insert(me, value);
        }
    }

    /// Checks whether the running processes can still determine the decision.
    fn on_crash(&self, world: &Observation<'_, MajorityVote>, report: &mut MonitorReport) {
        let is_up = |id: ProcessId| world.nodes.get(id.index()).is_some_and(Option::is_some);
        let is_known = world.up().any(|(_, node)| node.decision.is_some());
        let was_decided = self.consensus.decisions().next().is_some();
        if was_decided && !is_known && !self.has_majority(world, is_up) {
            report.reach(IN_DOUBT);
        }
    }

    /// Returns whether a majority has voted for the same value, counting only the processes for which `counts` is true.
    fn has_majority(&self, world: &Observation<'_, MajorityVote>, counts: impl Fn(ProcessId) -> bool) -> bool {
        let nodes = u16::try_from(world.nodes.len()).unwrap_or(u16::MAX);
        let mut tally: Map<i64, u16> = Map::new();
        for (_, value) in self.votes.iter().filter(|(id, _)| counts(**id)) {
            *tally.entry(*value).or_insert(0) += 1;
        }
        tally.values().any(|count| *count >= majority(nodes))
    }
}
