//! The guarantees that remain without atomic commit, and the anomalies that appear.

use super::Saga;
use super::coordinator::SagaTxn;
use super::node::StepEvent;
use crate::atomic_commit::op::Action;
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::properties;
use consistory_scene::Severity;
use std::rc::Rc;

const SAGAS: &str = "Garcia-Molina, Salem 1987";

properties! { "saga.property." {
    /// When a transaction ends, either every step is in effect exactly once or none is, and no step runs afterwards.
    /// A participant's values are always the result of the steps in effect, so a compensation erases no other step.
    ALL_OR_NOTHING = always "all-or-nothing" from SAGAS;
    /// No step or confirmation overdraws a value.
    COVERED = always "covered" from "Helland 2007";
    /// A transaction accesses a key changed by another that is partly applied or later compensated, or two transactions
    /// conflict in both orders.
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
    /// The actions that have been performed and not compensated.
    performed: Vec<Action>,
    /// The transactions that performed a conflicting action after this one, with all that they have performed.
    successors: Map<u32, Vec<Action>>,
}

/// The steps in effect at one participant.
#[derive(Clone, Debug, Default, Hash)]
struct Ledger {
    /// The values before the first of `steps`.
    settled: Map<Key, i64>,
    /// The steps in the order of execution, from the oldest of an open transaction.
    steps: Vec<(u32, Vec<Action>)>,
}

/// Checks the properties over a run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    open: Map<u32, OpenTxn>,
    ledgers: Map<ProcessId, Ledger>,
    /// The first participant whose step was in the wrong state when its transaction ended.
    pub(super) mismatched: Unhashed<Option<ProcessId>>,
    /// The participants at which one transaction adds to a value, in the order of its steps. It is the first
    /// transaction that had the most such steps. The diagram orders its columns like this.
    pub(super) longest_chain: Unhashed<Vec<ProcessId>>,
}

impl Observer<Saga> for Monitor {
    fn observe(&mut self, world: &Observation<'_, Saga>, report: &mut MonitorReport) {
        let (me, Some(node)) = (world.changed, world.node()) else { return };
        let Some((id, event)) = &node.event.0 else { return };
        let change = match event {
            StepEvent::Began(txn) => {
                self.open.insert(*id, OpenTxn::new(txn));
                let is_addition = |action: &Action| matches!(action, Action::Add(..));
                let adding = txn.steps.iter().filter(|(_, actions)| actions.iter().any(is_addition));
                if adding.clone().count() > self.longest_chain.0.len() {
                    self.longest_chain.0 = adding.map(|(node, _)| *node).collect();
                }
                return;
            }
            StepEvent::Ended { commits } => {
                let open = self.open.remove(id);
                let mut counts = open.iter().flat_map(|open| open.counts.iter());
                let mismatched = counts.find(|(_, count)| **count != [i32::from(*commits), 0]).map(|(node, _)| *node);
                self.mismatched.0 = self.mismatched.0.or(mismatched);
                return report.check(ALL_OR_NOTHING, open.is_some() && mismatched.is_none(), &[me]);
            }
            StepEvent::Executed => [1, 0],
            StepEvent::Compensated => [-1, 0],
            StepEvent::Reserved => [0, 1],
            StepEvent::Confirmed => [1, -1],
            StepEvent::Cancelled => [0, -1],
        };
        let Some(open) = self.open.get_mut(id) else { return report.check(ALL_OR_NOTHING, false, &[me]) };
        let count = open.counts.entry(me).or_default();
        *count = [count[0] + change[0], count[1] + change[1]];
        let steps = open.txn.steps.iter().filter(|(holder, _)| *holder == me);
        let step: Vec<Action> = steps.flat_map(|(_, actions)| actions).copied().collect();
        if self.breaks_isolation(*id, event, &step) {
            report.reach(HALF_SEEN);
        }
        let ledger = self.ledgers.entry(me).or_default();
        ledger.settle(|id| self.open.contains_key(&id));
        match change[0] {
            1 => ledger.apply(*id, step, me, report),
            -1 => ledger.compensate(*id, report),
            _ => {}
        }
        let actual = &node.durable.participant.values;
        let expected = ledger.values();
        let agrees = actual.keys().chain(expected.keys()).all(|key| value(actual, *key) == value(&expected, *key));
        report.check(ALL_OR_NOTHING, agrees, &[me]);
    }
}

impl Monitor {
    /// Returns whether a transaction has begun and not ended.
    pub(super) fn is_open(&self, id: u32) -> bool {
        self.open.contains_key(&id)
    }

    /// Records an event of a transaction's step, and returns whether it completes an isolation anomaly.
    fn breaks_isolation(&mut self, id: u32, event: &StepEvent, step: &[Action]) -> bool {
        // TCC reads when it reserves, and changes values when it confirms.
        let (reads, changes): (Vec<Action>, Vec<Action>) = step.iter().partition(|action| !action.changes());
        match event {
            StepEvent::Executed => self.perform(id, step) || self.meets_partial_txn(id, step),
            StepEvent::Reserved => self.perform(id, &reads) || self.meets_partial_txn(id, step),
            StepEvent::Confirmed => self.perform(id, &changes),
            StepEvent::Compensated | StepEvent::Cancelled => {
                for other in self.open.values_mut() {
                    other.successors.remove(&id);
                }
                let Some(open) = self.open.get_mut(&id) else { return false };
                open.performed.retain(|action| !step.contains(action));
                matches!(event, StepEvent::Compensated) && open.has_successor_on(&changes)
            }
            StepEvent::Began(_) | StepEvent::Ended { .. } => false,
        }
    }

    /// Records that a transaction performs `actions`. Returns whether this orders it after one of its successors.
    fn perform(&mut self, id: u32, actions: &[Action]) -> bool {
        let Some(open) = self.open.get_mut(&id) else { return false };
        open.performed.extend(actions);
        let performed = open.performed.clone();
        let closes_cycle = open.has_successor_on(actions);
        for (_, other) in self.open.iter_mut().filter(|(other, _)| **other != id) {
            if other.successors.contains_key(&id) || conflict(&other.performed, actions) {
                other.successors.insert(id, performed.clone());
            }
        }
        closes_cycle
    }

    /// Returns whether a step accesses a key that is changed by another, partly applied transaction.
    fn meets_partial_txn(&self, id: u32, step: &[Action]) -> bool {
        let is_accessed = |theirs: &Action| theirs.changes() && step.iter().any(|mine| mine.key() == theirs.key());
        let mut others = self.open.iter().filter(|(other, _)| **other != id);
        others.any(|(_, open)| open.is_partly_applied() && open.txn.op.actions().iter().any(is_accessed))
    }
}

impl OpenTxn {
    fn new(txn: &Rc<SagaTxn>) -> Self {
        let counts = txn.steps.iter().map(|(holder, _)| (*holder, [0, 0])).collect();
        Self { txn: Rc::clone(txn), counts, performed: Vec::new(), successors: Map::new() }
    }

    fn is_partly_applied(&self) -> bool {
        let changing = || self.txn.steps.iter().filter(|(_, actions)| actions.iter().any(|action| action.changes()));
        [0, 1].iter().all(|times| changing().any(|(holder, _)| self.counts[holder][0] == *times))
    }

    /// Returns whether a successor has performed an action that conflicts with one of `actions`.
    fn has_successor_on(&self, actions: &[Action]) -> bool {
        self.successors.values().any(|theirs| conflict(theirs, actions))
    }
}

impl Ledger {
    /// Folds the oldest steps into the settled values, up to the first of an open transaction.
    fn settle(&mut self, is_open: impl Fn(u32) -> bool) {
        let ended = self.steps.iter().take_while(|(id, _)| !is_open(*id)).count();
        for (_, step) in self.steps.drain(..ended) {
            execute(&mut self.settled, &step);
        }
    }

    /// Appends a step, and checks that the balances cover its debits.
    fn apply(&mut self, id: u32, step: Vec<Action>, me: ProcessId, report: &mut MonitorReport) {
        let mut values = self.values();
        for action in &step {
            execute(&mut values, &[*action]);
            if is_debit(*action) {
                report.check(COVERED, value(&values, action.key()) >= 0, &[me]);
            }
        }
        self.steps.push((id, step));
    }

    /// Removes a step, and reports an overdraft if a later debit relied on it.
    fn compensate(&mut self, id: u32, report: &mut MonitorReport) {
        let Some(index) = self.steps.iter().rposition(|(other, _)| *other == id) else { return };
        let before = self.values();
        self.steps.remove(index);
        let after = self.values();
        let mut debits = self.steps[index..].iter().flat_map(|(_, step)| step).filter(|action| is_debit(**action));
        if debits.any(|debit| value(&after, debit.key()) < value(&before, debit.key()).min(0)) {
            report.reach(OVERDRAWN);
        }
    }

    /// Returns the result of the steps in effect.
    fn values(&self) -> Map<Key, i64> {
        let mut values = self.settled.clone();
        for (_, step) in &self.steps {
            execute(&mut values, step);
        }
        values
    }
}

fn execute(values: &mut Map<Key, i64>, actions: &[Action]) {
    for action in actions {
        let new = match *action {
            Action::Read(_) => continue,
            Action::Write(_, new) => new,
            Action::Add(key, by) => value(values, key).wrapping_add(by),
        };
        values.insert(action.key(), new);
    }
}

fn value(values: &Map<Key, i64>, key: Key) -> i64 {
    values.get(&key).copied().unwrap_or(0)
}

fn is_debit(action: Action) -> bool {
    matches!(action, Action::Add(_, ..0))
}

/// Returns whether the order of two sequences of actions matters. Two reads commute, and so do two additions.
fn conflict(first: &[Action], second: &[Action]) -> bool {
    let commute = |one: &Action, other: &Action| {
        one.key() != other.key()
            || matches!((one, other), (Action::Read(_), Action::Read(_)) | (Action::Add(..), Action::Add(..)))
    };
    first.iter().any(|one| second.iter().any(|other| !commute(one, other)))
}
