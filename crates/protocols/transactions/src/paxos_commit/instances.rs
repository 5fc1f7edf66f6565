//! Checks the Paxos instances across all acceptors: that at most one value is chosen, and that promises are kept.
//!
//! A value is chosen in an instance once F + 1 acceptors have accepted it in one ballot, even if no node knows that.

use super::PaxosCommit;
use super::acceptor::{AcceptorEvent, evict_old};
use super::ballot::{Ballot, Value};
use super::properties::{INSTANCE_AGREEMENT, PROMISE_KEPT};
use crate::atomic_commit::TxnId;
use consistory_kernel::{Map, MonitorReport, NodeSet, Observation, ProcessId};
use consistory_protocol_api::blocks::applied_log::Unhashed;

/// The instances of each client's recent transactions.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Instances {
    /// The highest ballot promised or accepted, by acceptor and transaction.
    highest_ballots: Vec<Map<TxnId, Ballot>>,
    tallies: Map<TxnId, Vec<Tally>>,
    /// The first ballot that an acceptor took part in despite a promise, and the promised ballot.
    pub(super) broken_promise: Unhashed<Option<(Ballot, Ballot)>>,
    /// The RM of the first instance that chose both values, and the acceptors that chose prepared and aborted.
    pub(super) disagreement: Unhashed<Option<(ProcessId, NodeSet, NodeSet)>>,
}

/// The acceptors that have accepted one value in one ballot of an instance.
#[derive(Clone, Copy, Debug, Hash)]
struct Tally {
    rm: ProcessId,
    ballot: Ballot,
    value: Value,
    acceptors: NodeSet,
}

impl Instances {
    /// Checks the node that has just taken a step.
    pub(crate) fn observe(&mut self, world: &Observation<'_, PaxosCommit>, report: &mut MonitorReport) {
        if self.highest_ballots.len() < world.nodes.len() {
            self.highest_ballots.resize(world.nodes.len(), Map::new());
        }
        let me = world.changed;
        let Some(node) = world.node() else { return };
        let nodes = u16::try_from(world.nodes.len()).unwrap_or(u16::MAX);
        let quorum = world.config.roles(nodes).quorum();
        for event in &node.events {
            let (AcceptorEvent::Promised { txn, ballot } | AcceptorEvent::Accepted { txn, ballot, .. }) = *event;
            if let Some(highest) = self.highest_ballots[me.index()].get(&txn) {
                report.check(PROMISE_KEPT, ballot >= *highest, &[me]);
                self.broken_promise.0 = self.broken_promise.0.or((ballot < *highest).then_some((ballot, *highest)));
            }
            self.record_ballot(me, txn, ballot);
            self.tally_accepted(me, event, quorum, report);
        }
    }

    fn record_ballot(&mut self, me: ProcessId, txn: TxnId, ballot: Ballot) {
        let highest_ballots = &mut self.highest_ballots[me.index()];
        if !highest_ballots.contains_key(&txn) {
            evict_old(highest_ballots, txn);
        }
        let highest = highest_ballots.entry(txn).or_insert(Ballot::ZERO);
        *highest = (*highest).max(ballot);
    }

    /// Records an acceptor's accepted values, and checks agreement in their instances.
    fn tally_accepted(&mut self, me: ProcessId, event: &AcceptorEvent, quorum: u16, report: &mut MonitorReport) {
        let AcceptorEvent::Accepted { txn, ballot, ref votes } = *event else { return };
        if !self.tallies.contains_key(&txn) {
            evict_old(&mut self.tallies, txn);
        }
        let tallies = self.tallies.entry(txn).or_default();
        for (rm, value) in votes {
            let is_same = |tally: &Tally| tally.rm == *rm && tally.ballot == ballot && tally.value == *value;
            match tallies.iter_mut().find(|tally| is_same(tally)) {
                Some(tally) => tally.acceptors.insert(me),
                None => tallies.push(Tally { rm: *rm, ballot, value: *value, acceptors: NodeSet::single(me) }),
            }
            let is_chosen = |tally: &&Tally| tally.rm == *rm && tally.acceptors.count() >= quorum;
            let acceptors_of = |wanted: Value| {
                let chosen = tallies.iter().filter(is_chosen).filter(|tally| tally.value == wanted);
                chosen.fold(NodeSet::EMPTY, |set, tally| set | tally.acceptors)
            };
            let (prepared, aborted) = (acceptors_of(Value::Prepared), acceptors_of(Value::Aborted));
            if tallies.iter().filter(is_chosen).count() > 1 {
                let agrees = prepared.is_empty() || aborted.is_empty();
                report.check(INSTANCE_AGREEMENT, agrees, &(prepared | aborted).to_vec());
                self.disagreement.0 = self.disagreement.0.or((!agrees).then_some((*rm, prepared, aborted)));
            }
        }
    }
}
