//! A participant: executes each step as a local transaction, and holds no locks between steps.

use super::node::{Deed, Message, Node, Write};
use super::{COORDINATOR, Mutant, Saga, Style};
use crate::blocks::applied_log::Aside;
use crate::blocks::kv::Key;
use crate::transactions::atomic_commit::op::Action;
use consistory_kernel::{Cx, Fact, Map};

/// The status of a step at its participant.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum Stand {
    Reserved,
    Done,
    /// Rejected, undone, or undone before it arrived.
    #[default]
    Void,
}

/// A participant's record of a step, used to detect duplicates and to undo the step.
#[derive(Clone, Debug, Default, Hash)]
pub struct Record {
    pub(super) stand: Stand,
    pub(super) actions: Vec<Action>,
    /// The value of each action's key before the action.
    found: Vec<Option<i64>>,
}

/// A participant's durable state.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Ledger {
    pub(super) values: Map<Key, i64>,
    pub(super) records: Map<u32, Record>,
    /// All of this participant's transactions with a lower id have ended, and their records are discarded.
    pub(super) floor: u32,
}

impl Ledger {
    /// Returns whether an action on the value `found` respects all reservations and causes no overdraft.
    fn permits(&self, action: Action, found: Option<i64>, counts_reserved: bool) -> bool {
        let reserved = self.records.values().filter(|record| counts_reserved && record.stand == Stand::Reserved);
        let mut free = i128::from(found.unwrap_or(0));
        for other in reserved.flat_map(|record| &record.actions).filter(|other| other.key() == action.key()) {
            match (action, *other) {
                (Action::Read(_), _) | (_, Action::Read(_)) => {}
                (Action::Write(..), _) | (_, Action::Write(..)) => return false,
                (_, Action::Add(_, by)) => free += i128::from(by.min(0)),
            }
        }
        let Action::Add(_, by) = action else { return true };
        if by < 0 { free + i128::from(by) >= 0 } else { found.unwrap_or(0).checked_add(by).is_some() }
    }
}

/// Performs an action and returns the key's previous value.
fn perform(values: &mut Map<Key, i64>, action: Action) -> Option<i64> {
    let found = values.get(&action.key()).copied();
    match action {
        Action::Read(_) => found,
        Action::Write(key, value) => values.insert(key, value),
        Action::Add(key, by) => values.insert(key, found.unwrap_or(0).wrapping_add(by)),
    }
}

impl Node {
    pub(super) fn on_do(&mut self, cx: &mut Cx<'_, Saga>, id: u32, actions: Vec<Action>, floor: u32) {
        let ledger = &self.durable.ledger;
        if id < ledger.floor {
            return;
        }
        if ledger.records.get(&id).is_none_or(|record| record.stand == Stand::Done && cx.is_off(Mutant::RepeatSteps)) {
            let mut values = ledger.values.clone();
            let found: Vec<_> = actions.iter().map(|action| perform(&mut values, *action)).collect();
            let is_permitted = actions
                .iter()
                .zip(&found)
                .all(|(action, found)| ledger.permits(*action, *found, !cx.is_off(Mutant::IgnoreReservations)));
            let (stand, deed, word) = match cx.config().style {
                _ if !is_permitted => (Stand::Void, None, "saga.refuses"),
                Style::Saga => (Stand::Done, Some(Deed::Did), "saga.does"),
                Style::Tcc => (Stand::Reserved, Some(Deed::Reserved), "saga.reserves"),
            };
            if stand != Stand::Done {
                values.clone_from(&ledger.values);
            }
            cx.note(word, &[("id", Fact::count(id))]);
            cx.store(&mut self.durable, Write::Book(id, Record { stand, actions, found }, values, floor));
            self.deed = Aside(deed.map(|deed| (id, deed)));
        }
        let Record { stand, actions, found } = &self.durable.ledger.records[&id];
        let reads = actions.iter().zip(found).filter(|(action, _)| !action.changes()).map(|(_, found)| *found);
        cx.send(COORDINATOR, Message::Done(id, (*stand != Stand::Void).then(|| reads.collect())));
    }

    pub(super) fn on_confirm(&mut self, cx: &mut Cx<'_, Saga>, id: u32) {
        let ledger = &self.durable.ledger;
        if let Some(record) = ledger.records.get(&id).filter(|record| record.stand == Stand::Reserved).cloned() {
            let mut values = ledger.values.clone();
            for action in &record.actions {
                perform(&mut values, *action);
            }
            cx.note("saga.confirms", &[("id", Fact::count(id))]);
            cx.store(&mut self.durable, Write::Book(id, Record { stand: Stand::Done, ..record }, values, 0));
            self.deed = Aside(Some((id, Deed::Confirmed)));
        }
        cx.send(COORDINATOR, Message::Settled(id, true));
    }

    /// Compensates or cancels a step. A compensation is a semantic undo, applied whatever has happened since. It may
    /// fail, but it cannot be rejected.
    pub(super) fn on_undo(&mut self, cx: &mut Cx<'_, Saga>, id: u32) {
        let (ledger, facts) = (&self.durable.ledger, [("id", Fact::count(id))]);
        let (record, mut values) = (ledger.records.get(&id), ledger.values.clone());
        let fails = record.is_some_and(|record| record.stand != Stand::Void) && cx.happens(cx.config().undo_fails);
        cx.send(COORDINATOR, Message::Settled(id, !fails));
        let (deed, word) = match record {
            _ if fails => return cx.note("saga.fails", &facts),
            None if id < ledger.floor || cx.is_off(Mutant::ForgetEarlyUndo) => return,
            None => (None, "saga.bars"),
            Some(Record { stand: Stand::Void, .. }) => return,
            Some(Record { stand: Stand::Reserved, .. }) => (Some(Deed::Cancelled), "saga.cancels"),
            Some(Record { stand: Stand::Done, actions, found }) => {
                for (action, found) in actions.iter().zip(found).rev() {
                    match (*action, *found) {
                        (Action::Add(key, by), _) => perform(&mut values, Action::Add(key, by.wrapping_neg())),
                        // Keep a value that another transaction has written since.
                        (Action::Write(key, value), _) if values.get(&key) != Some(&value) => None,
                        (Action::Write(key, _), Some(old)) => values.insert(key, old),
                        (Action::Write(key, _), None) => values.remove(&key),
                        (Action::Read(_), _) => None,
                    };
                }
                (Some(Deed::Undid), "saga.compensates")
            }
        };
        cx.note(word, &facts);
        cx.store(&mut self.durable, Write::Book(id, Record::default(), values, 0));
        self.deed = Aside(deed.map(|deed| (id, deed)));
    }
}
