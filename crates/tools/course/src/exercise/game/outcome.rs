//! Describes the outcome of a node's step in words, for the options of a game's question.
//!
//! An outcome is what the node itself can observe: the messages that it sends, its new state, and whether it writes to
//! disk. The label of an option consists of clauses, one for each effect.

use super::decision::Step;
use super::question::{joined, listed};
use crate::exercise::wording::list;
use consistory_kernel::{AnyWorld, Edit, Flight, Journal, MessageId, ProcessId, StepId, StepKind, StepRecord, Trace};
use consistory_scene::{Field, Text, text};
use consistory_session::message_label;
use consistory_session::node_view::{NodeState, StateEntry, message_fields, sent_by};

/// The effects of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct GameOutcome {
    sent: Vec<Message>,
    /// The node's state afterwards, without its log.
    state: Vec<Field>,
    /// The log entries that the step has removed or overwritten.
    removed: Vec<StateEntry>,
    added: Vec<StateEntry>,
    has_forced_write: bool,
}

/// The description of one message, with all its receivers.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Message {
    /// The name of the message's type. It is set only if the game calls messages by their types.
    kind: Option<String>,
    /// The short text that the page shows on the message.
    label: Text,
    fields: Vec<Field>,
    receivers: Vec<ProcessId>,
}

/// A step that has been executed in a copy of its world.
pub(super) struct Executed {
    world: AnyWorld,
    step: StepId,
    pub(super) traces: Vec<Trace>,
}

/// The description of the event that starts a step: a message's arrival or a timeout.
pub(super) struct Input {
    /// Names the message or the timer, as in "your timer “election” expires".
    pub(super) clause: Text,
    /// A sentence that lists the message's fields. `None` for a timer, or for a message without fields.
    pub(super) contents: Option<Text>,
}

/// The descriptions of the outcomes that are the options of one question.
pub(super) struct Labels {
    /// The effects that all outcomes have in common.
    pub(super) shared: Option<Text>,
    /// The remaining effects of each outcome.
    pub(super) own: Vec<Text>,
}

impl Step<'_> {
    pub(super) fn state_in(&self, world: &AnyWorld) -> NodeState {
        NodeState::of(self.timeline.spec, world, self.initial, self.record.actor)
    }

    /// Returns the message that the step delivers.
    pub(super) fn arriving(&self) -> Option<&Flight> {
        if self.record.kind != StepKind::Deliver {
            return None;
        }
        // For a delivery, the record's `item` is the id of the message.
        let id = MessageId(self.record.item);
        self.world.flights().find(|flight| flight.id == id)
    }

    /// Describes the step's message or timer.
    pub(super) fn input(&self, state: &NodeState) -> Option<Input> {
        if self.record.kind == StepKind::Timer {
            let clause = text!("game.timer", timer = state.timer_armed_in(self.record.cause)?);
            return Some(Input { clause, contents: None });
        }
        let flight = self.arriving()?;
        let described = self.describe(flight);
        let is_from_itself = flight.from == flight.to;
        let key = if is_from_itself {
            "game.handles"
        } else if self.is_repeated {
            "game.receives-again"
        } else {
            "game.receives"
        };
        let contents =
            joined(field_texts(described.fields.iter())).map(|fields| text!("game.contents", fields = fields));
        Some(Input { clause: text!(key, message = described.name(), from = flight.from), contents })
    }

    /// Applies `edit`, if any, to a copy of the world, and then executes the step in that copy. Returns `None` if the
    /// copy executes a different event instead.
    pub(super) fn execute(&self, edit: Option<Edit>) -> Option<Executed> {
        let mut world = self.world.clone();
        if let Some(edit) = edit {
            world.apply(&edit, &mut Journal::disabled()).ok()?;
        }
        // The number of steps so far is also the id of the next step.
        let step = world.steps();
        let mut journal = Journal::from_step(step).with_tracing();
        world.step(&mut journal);
        let identity = |record: &StepRecord| (record.kind, record.actor, record.item, record.time);
        if identity(journal.step(step)?) != identity(&self.record) {
            return None;
        }
        Some(Executed { world, step, traces: journal.take_traces() })
    }

    pub(super) fn outcome(&self, executed: &Executed) -> GameOutcome {
        let world = &executed.world;
        let mut sent: Vec<Message> = Vec::new();
        for flight in sent_by(world, self.record.actor, executed.step) {
            let message = self.describe(&flight);
            let is_same_message = |other: &&mut Message| {
                other.kind == message.kind && other.label == message.label && other.fields == message.fields
            };
            let Some(same_message) = sent.iter_mut().find(is_same_message) else {
                sent.push(message);
                continue;
            };
            if !same_message.receivers.contains(&flight.to) {
                same_message.receivers.push(flight.to);
            }
        }
        let old_state = self.state_in(&self.world);
        let old_log = old_state.entries();
        let new_state = self.state_in(world);
        let new_log = new_state.entries();
        // Only the end of a long log is visible. Entries that have merely moved out of view do not count as removed.
        let first_visible = new_log.first().map_or(0, |entry| entry.index);
        let removed =
            old_log.iter().filter(|entry| entry.index >= first_visible && !new_log.contains(entry)).cloned().collect();
        let added = new_log.iter().filter(|entry| !old_log.contains(entry)).cloned().collect();
        let has_forced_write = world.counters().forced_writes > self.world.counters().forced_writes;
        GameOutcome { sent, state: new_state.facts(), removed, added, has_forced_write }
    }

    fn describe(&self, flight: &Flight) -> Message {
        // The label must not reveal the state of other nodes.
        let own_world = self.world.with_only_node(self.record.actor, self.initial);
        let label = message_label(self.timeline, &own_world, flight);
        let is_named_by_type = self.game.calls_messages_by_type && flight.body.message().is_some();
        let kind = if is_named_by_type { self.timeline.spec.body_name(&flight.body) } else { None };
        Message { kind, label, fields: message_fields(self.timeline.spec, flight), receivers: vec![flight.to] }
    }
}

/// An option lists up to this many added log entries. If there are more, the option gives only their number.
const ENTRIES_LISTED_MAX: usize = 2;

/// The effects that the options of a question mention. The messages that a step sends are always mentioned too.
#[derive(Default)]
struct Mentioned<'a> {
    /// The names of fields of the node's state.
    fields: Vec<&'a Text>,
    /// Whether the options mention changes to the log.
    log: bool,
    /// Whether the options say if the node writes to disk.
    disk_writes: bool,
}

/// Returns a label for each outcome. `before` has the fields of the node's state before the step.
///
/// A label always names the messages that are sent. It mentions state fields, the log and disk writes only as far as is
/// needed to tell the outcomes apart. Returns `None` if two outcomes cannot be told apart.
pub(super) fn labels(before: &[Field], outcomes: &[&GameOutcome]) -> Option<Labels> {
    let mut unmentioned_fields = differing_fields(before, outcomes).into_iter();
    let logs_differ = differ_in(outcomes, |outcome| (&outcome.added, &outcome.removed));
    // The first field of the state is the node's role, such as leader or follower.
    let roles_differ = || differ_in(outcomes, |outcome| outcome.state.first());
    let writes_differ = differ_in(outcomes, |outcome| outcome.has_forced_write);
    // Start with one difference: the log if it differs, and otherwise the first state field that differs. A differing
    // role is important, so it is mentioned even in addition to the log.
    let mut mentioned = Mentioned { log: logs_differ, ..Mentioned::default() };
    if !logs_differ || roles_differ() {
        mentioned.fields.extend(unmentioned_fields.next());
    }
    // Mention more and more effects, until no two labels are the same.
    loop {
        let clauses: Vec<Vec<Text>> =
            outcomes.iter().map(|outcome| outcome.clauses(before, outcomes, &mentioned)).collect();
        let repeats_earlier_label = |index: usize| clauses[..index].contains(&clauses[index]);
        if !(0..clauses.len()).any(repeats_earlier_label) {
            return Some(Labels::of(&clauses));
        }
        if writes_differ && !mentioned.disk_writes {
            // The log is mentioned along with the disk write, to show which entries the step writes.
            mentioned.disk_writes = true;
            mentioned.log = true;
        } else {
            mentioned.fields.push(unmentioned_fields.next()?);
        }
    }
}

/// Returns whether some of the outcomes differ in an `aspect`.
fn differ_in<'a, T: PartialEq>(outcomes: &[&'a GameOutcome], aspect: impl Fn(&'a GameOutcome) -> T) -> bool {
    outcomes.windows(2).any(|pair| aspect(pair[0]) != aspect(pair[1]))
}

/// Returns the names of the state fields that can tell the outcomes apart. A field qualifies if some outcome gives it a
/// new value, and not all outcomes agree on that value. The names are in display order.
fn differing_fields<'a>(before: &[Field], outcomes: &[&'a GameOutcome]) -> Vec<&'a Text> {
    let mut names: Vec<&Text> = Vec::new();
    let field_count = outcomes.iter().map(|outcome| outcome.state.len()).max().unwrap_or(0);
    for position in 0..field_count {
        for field in outcomes.iter().filter_map(|outcome| outcome.state.get(position)) {
            let is_shared = outcomes.iter().all(|outcome| outcome.state.contains(field));
            let is_changed = !before.contains(field);
            if !is_shared && is_changed && !names.contains(&&field.name) {
                names.push(&field.name);
            }
        }
    }
    names
}

impl Labels {
    /// Separates the clauses that all outcomes share from the rest. `clauses` has one list for each outcome.
    fn of(clauses: &[Vec<Text>]) -> Self {
        let is_shared = |clause: &Text| clauses.iter().all(|other| other.contains(clause));
        // A shared clause is in every list, so it is enough to search the first.
        let first_list = clauses.first().into_iter().flatten();
        let shared = joined(first_list.filter(|clause| is_shared(clause)).cloned());
        let nothing = Text::key(if shared.is_some() { "game.nothing-else" } else { "game.nothing" });
        let unshared = |list: &Vec<Text>| joined(list.iter().filter(|clause| !is_shared(clause)).cloned());
        let own = clauses.iter().map(|list| unshared(list).unwrap_or_else(|| nothing.clone())).collect();
        Self { shared, own }
    }
}

impl GameOutcome {
    /// Describes the `mentioned` effects of this outcome, and its messages. `outcomes` are all options of the question.
    fn clauses(&self, before: &[Field], outcomes: &[&Self], mentioned: &Mentioned<'_>) -> Vec<Text> {
        let mut clauses = Vec::new();
        for field in self.state.iter().filter(|field| mentioned.fields.contains(&&field.name)) {
            let key = if before.contains(field) { "game.unchanged" } else { "game.change" };
            clauses.push(text!(key, name = &field.name, value = &field.value));
        }
        if mentioned.log {
            clauses.extend(self.removed.first().map(|entry| text!("game.remove", index = u64::from(entry.index))));
            clauses.extend(self.append_clause());
        }
        if mentioned.disk_writes {
            clauses.push(text!(if self.has_forced_write { "game.write" } else { "game.no-write" }));
        }
        let mut sends: Vec<Text> = Vec::new();
        for sent in &self.sent {
            // Messages with the same description share one clause.
            let alike = self.sent.iter().filter(|other| sent.text(outcomes) == other.text(outcomes));
            let mut receivers: Vec<ProcessId> = alike.flat_map(|other| other.receivers.iter().copied()).collect();
            receivers.sort_unstable();
            receivers.dedup();
            let clause = text!("game.send", message = sent.text(outcomes), to = list(receivers));
            if !sends.contains(&clause) {
                sends.push(clause);
            }
        }
        if sends.is_empty() && outcomes.iter().any(|other| !other.sent.is_empty()) {
            sends.push(text!("game.no-send"));
        }
        clauses.append(&mut sends);
        clauses
    }

    fn append_clause(&self) -> Option<Text> {
        if self.added.len() > ENTRIES_LISTED_MAX {
            return Some(text!("game.append-many", count = self.added.len()));
        }
        let entries = listed(self.added.iter().map(|entry| text!("game.quoted", text = &entry.title)))?;
        Some(text!("game.append", entries = entries))
    }
}

impl Message {
    /// Returns the message's name, followed by the fields that distinguish it from its counterparts. A counterpart is a
    /// message that another outcome sends with the same name and to the same receiver.
    fn text(&self, outcomes: &[&GameOutcome]) -> Text {
        let has_same_name = |other: &Self| match self.kind {
            Some(_) => other.kind == self.kind,
            None => other.kind.is_none() && other.label == self.label,
        };
        let is_counterpart = |other: &&Self| has_same_name(other) && other.receivers.first() == self.receivers.first();
        let counterparts: Vec<&Self> =
            outcomes.iter().filter_map(|outcome| outcome.sent.iter().find(is_counterpart)).collect();
        let differing =
            self.fields.iter().filter(|field| counterparts.iter().any(|other| !other.fields.contains(field)));
        match listed(field_texts(differing)) {
            Some(fields) => text!("game.detailed", subject = self.name(), details = fields),
            None => self.name(),
        }
    }

    fn name(&self) -> Text {
        match &self.kind {
            Some(kind) => text!("game.type", name = kind),
            None => text!("game.quoted", text = &self.label),
        }
    }
}

/// Names each field that is not empty, with its value.
fn field_texts<'a>(fields: impl Iterator<Item = &'a Field>) -> impl Iterator<Item = Text> {
    let filled = fields.filter(|field| field.value != Text::plain(""));
    filled.map(|field| text!("game.field", name = &field.name, value = &field.value))
}
