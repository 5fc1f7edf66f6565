//! The decisions that explain a run, and the summary of its data.

use super::coordinator::{Phase, SagaTxn};
use super::node::Durable;
use super::participant::ParticipantState;
use super::{COORDINATOR, Saga, Style};
use crate::atomic_commit::op::{Action, Transaction};
use crate::atomic_commit::why::first_values;
use consistory_kernel::{Map, ProcessId, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::key_value;
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::decisions::{Decision, Weight, listed};
use consistory_scene::{Arg, Text, text};

impl SagaTxn {
    /// Returns a decision of the coordinator about this transaction. Its sentence gets the argument `client`.
    pub(super) fn decision(&self, weight: Weight, text: Text) -> Decision {
        let text = text.with("client", Arg::Process(self.client));
        Decision::new(text, weight).for_request(self.client, self.serial).on_card()
    }

    pub(super) fn explain_requests(&self, style: Style, awaited: &[ProcessId]) -> Decision {
        let key = match (self.phase, style) {
            (Phase::Forward, _) => "saga.why.forward",
            (Phase::Confirming, _) => "saga.why.confirming",
            (Phase::Backward, Style::Saga) => "saga.why.compensating",
            (Phase::Backward, Style::Tcc) => "saga.why.cancelling",
        };
        let text = text!(key, nodes = listed(awaited.to_vec()), index = self.reads.len() + 1, count = self.steps.len());
        self.decision(Weight::Cause, text).awaiting(awaited.to_vec())
    }

    /// Explains an abort after `attempts` unanswered requests or, without any, after a restart.
    pub(super) fn explain_abort(&self, id: u32, attempts: Option<u32>) -> Decision {
        let (holder, _) = self.steps[self.reads.len()];
        let decision = match attempts {
            Some(count) => self.decision(Weight::Step, text!("saga.why.timeout", holder, count)).missing([holder]),
            None => self.decision(Weight::Step, text!("saga.why.restart", holder)),
        };
        decision.sets(id)
    }

    /// Explains the result, and names an unfinished saga whose change this transaction may have used.
    pub(super) fn explain_end(&self, id: u32, style: Style, durable: &Durable) -> Decision {
        let shared_key = |other: &SagaTxn| {
            let done = other.steps.iter().take(other.reads.len());
            let in_effect = done.filter(|(holder, _)| other.phase == Phase::Forward || other.pending.contains(holder));
            let changed = in_effect.flat_map(|(_, actions)| actions).filter(|action| action.changes());
            let mut keys = changed.map(|action| action.key());
            let key = keys.find(|key| self.op.actions().iter().any(|own| own.key() == *key))?;
            Some(text!("saga.why.not_isolated", key = key.to_string(), other = other.client))
        };
        let mut others = durable.txns.iter().filter(|(other, _)| **other != id);
        let text = match (self.phase, style) {
            (Phase::Backward, _) => text!("saga.why.undone"),
            (_, Style::Tcc) => text!("saga.why.confirmed"),
            (_, Style::Saga) => others.find_map(|(_, other)| shared_key(other)).unwrap_or(text!("saga.why.completes")),
        };
        self.decision(Weight::Cause, text).uses(id)
    }
}

/// Returns a participant's decision about a step. Its sentence can name the step, and the values of the step's keys. A
/// step that only reads is always routine.
pub(super) fn step(key: &'static str, weight: Weight, actions: &[Action], values: &Map<Key, i64>) -> Decision {
    let step = Transaction::new(actions).map_or(Text::plain(""), |step| step.caption());
    let keys = values.iter().filter(|(key, _)| actions.iter().any(|action| action.key() == **key));
    let mut values: Vec<_> = keys.map(|(key, value)| Text::plain(key_value(key, Some(value)))).collect();
    if values.is_empty() {
        values.extend(actions.first().map(|action| Text::plain(key_value(action.key(), None::<i64>))));
    }
    let weight = if actions.iter().any(|action| action.changes()) { weight } else { Weight::Cause };
    Decision::new(text!(key, step, values = first_values(values)), weight).on_card()
}

/// Explains why a participant rejects a step. `previous` has the value before each action.
pub(super) fn rejects(state: &ParticipantState, actions: &[Action], previous: &[Option<i64>]) -> Decision {
    let forbidden = |counts_reserved| {
        actions.iter().zip(previous).find(|(action, previous)| !state.permits(**action, **previous, counts_reserved))
    };
    let (key, (action, previous)) = match forbidden(false) {
        Some(found @ (Action::Add(_, ..0), _)) => ("saga.why.overdraft", found),
        Some(found) => ("saga.why.overflow", found),
        None => ("saga.why.reserved", forbidden(true).expect("an action is forbidden")),
    };
    let step = Transaction::new(actions).map_or(Text::plain(""), |step| step.caption());
    Decision::step(text!(key, step, key = action.key().to_string(), value = previous.unwrap_or(0))).on_card()
}

/// Lists the participants' values, and counts the unfinished transactions.
pub(super) fn data(world: &World<Saga>) -> Option<Text> {
    let values = nodes(world).filter_map(|id| world.disk(id)).flat_map(|disk| &disk.participant.values);
    let values: Vec<_> = values.map(|(key, value)| Text::plain(key_value(key, Some(value)))).collect();
    let count = world.disk(COORDINATOR)?.txns.len();
    let key = if count == 0 { "saga.why.data" } else { "saga.why.data_unfinished" };
    (!values.is_empty()).then(|| text!(key, values = first_values(values), count))
}
