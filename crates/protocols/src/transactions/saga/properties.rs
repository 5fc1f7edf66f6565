//! The guarantees that remain without atomic commit, and the anomalies that appear.

use super::Saga;
use super::coordinator::SagaTxn;
use super::node::StepEvent;
use crate::api::metadata::properties;
use crate::blocks::kv::Key;
use crate::transactions::atomic_commit::op::Action;
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId};
use consistory_scene::Severity;
use std::rc::Rc;

const SAGAS: &str = "Garcia-Molina, Salem 1987";

properties! { "saga.property." {
    /// When a transaction ends, either every step is in effect exactly once or none is, and no step runs afterwards.
    ALL_OR_NOTHING = always "all-or-nothing" from SAGAS;
    /// No step or confirmation overdraws a value.
    COVERED = always "covered" from "Helland 2007";
    /// A transaction accesses a key written by another that is in effect at only some of its participants.
    HALF_SEEN = sometimes "half-seen" from SAGAS, harmful(Severity::Damage);
    /// A compensation withdraws an amount that has already been spent.
    OVERDRAWN = sometimes "overdrawn" from SAGAS, harmful(Severity::Damage);
    /// No transaction is open.
    SETTLED = eventually "settled" from SAGAS;
} }

/// A transaction that has not ended.
#[derive(Clone, Debug, Hash)]
struct OpenTxn {
    txn: Rc<SagaTxn>,
    /// For each participant, how many times the step is in effect and how many times it is reserved.
    counts: Map<ProcessId, [i32; 2]>,
    /// The transaction's net change to the sum of all values.
    added: i64,
}

/// Checks the properties over a run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    open: Map<u32, OpenTxn>,
    values: Map<ProcessId, Map<Key, i64>>,
}

impl Observer<Saga> for Monitor {
    fn observe(&mut self, world: &Observation<'_, Saga>, report: &mut MonitorReport) {
        let (me, Some(node)) = (world.changed, world.node()) else { return };
        let Some((id, event)) = &node.event.0 else { return };
        let change = match event {
            StepEvent::Began(txn) => {
                let counts = txn.steps.iter().map(|(holder, _)| (*holder, [0, 0])).collect();
                self.open.insert(*id, OpenTxn { txn: Rc::clone(txn), counts, added: 0 });
                return;
            }
            StepEvent::Ended { commits } => {
                if !self.open.remove(id).is_some_and(|open| open.is_all_or_nothing(*commits)) {
                    report.violate(ALL_OR_NOTHING, &[me]);
                }
                return;
            }
            StepEvent::Executed => [1, 0],
            StepEvent::Compensated => [-1, 0],
            StepEvent::Reserved => [0, 1],
            StepEvent::Confirmed => [1, -1],
            StepEvent::Cancelled => [0, -1],
        };
        let values = &node.durable.participant.values;
        let before = self.values.insert(me, values.clone()).unwrap_or_default();
        let Some(open) = self.open.get_mut(id) else { return report.violate(ALL_OR_NOTHING, &[me]) };
        let status = open.counts.entry(me).or_default();
        *status = [status[0] + change[0], status[1] + change[1]];
        open.added = open.added.wrapping_add(sum(values.values().copied())).wrapping_sub(sum(before.values().copied()));
        let txn = Rc::clone(&open.txn);
        let here = || txn.steps.iter().filter(|(holder, _)| *holder == me).flat_map(|(_, actions)| actions);
        let is_overdrawn =
            |key: &Key| values.get(key).is_some_and(|now| *now < before.get(key).map_or(0, |then| (*then).min(0)));
        let is_set = |key: &Key| here().any(|action| matches!(action, Action::Write(set, _) if set == key));
        let overdraws = |action: &Action| {
            matches!(action, Action::Add(key, by)
                if by.signum() * i64::from(change[0]) < 0 && is_overdrawn(key) && !is_set(key))
        };
        if here().any(overdraws) {
            if change[0] < 0 {
                report.reach(OVERDRAWN);
            } else {
                report.violate(COVERED, &[me]);
            }
        }
        let conflicts = |other: &OpenTxn| {
            other
                .txn
                .op
                .actions()
                .iter()
                .any(|theirs| theirs.changes() && here().any(|mine| mine.key() == theirs.key()))
        };
        if matches!(event, StepEvent::Executed | StepEvent::Reserved)
            && self.open.iter().any(|(other, open)| other != id && open.is_partly_applied() && conflicts(open))
        {
            report.reach(HALF_SEEN);
        }
    }
}

impl OpenTxn {
    fn is_partly_applied(&self) -> bool {
        let changing = || self.txn.steps.iter().filter(|(_, actions)| actions.iter().any(|action| action.changes()));
        [0, 1].iter().all(|times| changing().any(|(holder, _)| self.counts[holder][0] == *times))
    }

    /// Returns whether all steps are in effect once if `commits`, and none otherwise. For a transaction without writes,
    /// the sum of the values must confirm this.
    fn is_all_or_nothing(&self, commits: bool) -> bool {
        let amount = |action: &Action| match action {
            Action::Add(_, by) if commits => Some(*by),
            Action::Add(..) | Action::Read(_) => Some(0),
            Action::Write(..) => None,
        };
        let amounts: Option<Vec<i64>> = self.txn.op.actions().iter().map(amount).collect();
        self.counts.values().all(|status| *status == [i32::from(commits), 0])
            && amounts.is_none_or(|amounts| sum(amounts.into_iter()) == self.added)
    }
}

pub(super) fn sum(values: impl Iterator<Item = i64>) -> i64 {
    values.fold(0, i64::wrapping_add)
}
