//! Measures the cost of committing a transaction, for comparison with the papers' formulas.
//!
//! Messages of the execution phase and replies to the client are not counted. As in the papers, counting stops when
//! every participant has learned the outcome; acknowledgements, which only let a coordinator forget, are counted
//! separately. Message delays are the length of the longest causal chain of messages, from the step that starts the
//! commit to the last participant that learns the outcome (Gray and Lamport, "Consensus on Transaction Commit", 2006,
//! §2 and §3).

use super::{TxnId, TxnOutcome};
use consistory_kernel::{Chunks, Map, NodeSet, ProcessId};

/// The number of completed transactions that are searched when a late cost is recorded.
const RECENT_MAX: usize = 64;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Costs {
    pub members: NodeSet,
    pub read_only: NodeSet,
    pub learned: NodeSet,
    /// The decision, once there is one.
    pub outcome: Option<TxnOutcome>,
    /// Messages of the commit protocol.
    pub messages: u32,
    pub forced: u32,
    /// Message delays from the start of the commit protocol.
    pub delays: u16,
    /// Message delays from the client's request to the beginning of the commit protocol.
    pub began: u16,
    pub acknowledgements: u32,
    /// Messages and forced writes after every participant had learned the outcome.
    pub later: u32,
}

impl Costs {
    /// Returns the number of participants.
    pub(crate) fn count(&self) -> u16 {
        self.members.count()
    }

    /// Returns whether every participant that needs the outcome has learned it.
    pub(crate) fn is_complete(&self) -> bool {
        self.outcome.is_some() && (self.members - self.read_only - self.learned).is_empty()
    }
}

/// The costs of all transactions of a run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct CostTracker {
    open: Map<TxnId, Costs>,
    complete: Chunks<(TxnId, Costs)>,
}

impl CostTracker {
    /// Starts counting for a transaction whose commit begins `delays` message delays after the client's request.
    pub(crate) fn begin(&mut self, txn: TxnId, members: NodeSet, delays: u16) {
        self.open.insert(txn, Costs { members, began: delays, ..Costs::default() });
    }

    pub(crate) fn read_only(&mut self, txn: TxnId, id: ProcessId) {
        if let Some(costs) = self.open.get_mut(&txn) {
            costs.read_only.insert(id);
        }
    }

    /// Counts a message of the commit protocol.
    pub(crate) fn message(&mut self, txn: TxnId) {
        match self.open.get_mut(&txn) {
            Some(costs) => costs.messages += 1,
            None => self.update_recent(txn, |costs| costs.later += 1),
        }
    }

    pub(crate) fn forced(&mut self, txn: TxnId) {
        match self.open.get_mut(&txn) {
            Some(costs) => costs.forced += 1,
            None => self.update_recent(txn, |costs| costs.later += 1),
        }
    }

    pub(crate) fn acknowledged(&mut self, txn: TxnId) {
        match self.open.get_mut(&txn) {
            Some(costs) => costs.acknowledgements += 1,
            None => self.update_recent(txn, |costs| costs.acknowledgements += 1),
        }
    }

    /// Records a coordinator's decision.
    pub(crate) fn decided(&mut self, txn: TxnId, outcome: TxnOutcome) {
        if let Some(costs) = self.open.get_mut(&txn) {
            costs.outcome.get_or_insert(outcome);
            self.maybe_close(txn);
        }
    }

    /// Records that a participant learned the outcome, `delays` message delays after the client's request.
    pub(crate) fn learned(&mut self, txn: TxnId, id: ProcessId, outcome: TxnOutcome, delays: u16) {
        if let Some(costs) = self.open.get_mut(&txn) {
            costs.outcome.get_or_insert(outcome);
            costs.learned.insert(id);
            costs.delays = costs.delays.max(delays.saturating_sub(costs.began));
            self.maybe_close(txn);
        }
    }

    fn maybe_close(&mut self, txn: TxnId) {
        if self.open.get(&txn).is_some_and(Costs::is_complete)
            && let Some(costs) = self.open.remove(&txn)
        {
            self.complete.push((txn, costs));
        }
    }

    fn update_recent(&mut self, txn: TxnId, change: impl FnOnce(&mut Costs)) {
        let mut indexes = (self.complete.len().saturating_sub(RECENT_MAX)..self.complete.len()).rev();
        let found = indexes.find(|index| self.complete.get(*index).is_some_and(|(other, _)| *other == txn));
        if let Some((_, costs)) = found.and_then(|index| self.complete.get_mut(index)) {
            change(costs);
        }
    }

    /// Returns a transaction's cost so far, or `None` if its commit never began or completed long ago.
    pub(crate) fn costs(&self, txn: TxnId) -> Option<Costs> {
        let first = self.complete.len().saturating_sub(RECENT_MAX);
        let recent = || self.complete.iter_from(first).find(|(other, _)| *other == txn).map(|(_, costs)| *costs);
        self.open.get(&txn).copied().or_else(recent)
    }

    /// Returns the most recent transaction whose outcome all participants know, with its cost.
    pub(crate) fn last(&self) -> Option<(TxnId, Costs)> {
        self.complete.last().copied()
    }

    /// Returns the costs of the committed transactions whose outcome all participants know, in order of completion.
    pub(crate) fn committed(&self) -> impl Iterator<Item = &Costs> {
        self.complete.iter().map(|(_, costs)| costs).filter(|costs| costs.outcome == Some(TxnOutcome::Commit))
    }
}

/// A formula and its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Term {
    /// The formula as printed in the paper, where N is the number of participants: `3N − 1`.
    pub text: String,
    pub value: u32,
}

impl Term {
    /// Returns `per` × N + `plus`, for N = `count` participants.
    pub(crate) fn linear(per: u32, plus: i32, count: u16) -> Self {
        let value = i64::from(per) * i64::from(count) + i64::from(plus);
        let size = plus.unsigned_abs();
        let per_each = match per {
            0 => String::new(),
            1 => "N".to_owned(),
            per => format!("{per}N"),
        };
        let text = match (per_each.is_empty(), plus) {
            (true, _) => plus.to_string(),
            (false, 0) => per_each,
            (false, 1..) => format!("{per_each} + {size}"),
            (false, _) => format!("{per_each} − {size}"),
        };
        Self { text, value: u32::try_from(value).unwrap_or(0) }
    }

    /// Returns a term that does not depend on the number of participants.
    pub(crate) fn constant(value: u32) -> Self {
        Self { text: value.to_string(), value }
    }
}

/// The cost of a failure-free commit, according to a paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Formula {
    /// Messages until every participant has learned the outcome.
    pub messages: Term,
    /// Forced writes until every participant has learned the outcome.
    pub forced: Term,
    /// Message delays until every participant has learned the outcome.
    pub delays: Term,
}
