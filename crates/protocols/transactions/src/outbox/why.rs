//! The decisions that explain a run, the summary of its data, and the sentence below the diagram.

use super::event::Event;
use super::message::{Message, Tables};
use super::spec::findings;
use super::storage::Partition;
use super::view::event_text;
use super::{BROKER, CONSUMER, Cx, DATABASE, Outbox, Strategy};
use crate::atomic_commit::why::first_values;
use consistory_kernel::{Chunks, ProcessId, World};
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::labels::key_value;
use consistory_protocol_api::decisions::{Decision, Weight, because};
use consistory_scene::{Text, Tone, text};

/// A duplicate is recognised among this many latest events.
const RECENT_MAX: usize = 64;

impl Event {
    pub(super) fn decision(self, key: &'static str, weight: Weight) -> Decision {
        let text = text!(key, event = key_value(self.key, Some(self.value)));
        Decision::new(text, weight).on_card()
    }

    pub(super) fn cause(self, key: &'static str) -> Decision {
        self.decision(key, Weight::Cause)
    }

    pub(super) fn step(self, key: &'static str) -> Decision {
        self.decision(key, Weight::Step)
    }

    pub(super) fn is_recent_in(self, events: &Chunks<Self>) -> bool {
        events.iter_from(events.len().saturating_sub(RECENT_MAX)).any(|other| *other == self)
    }
}

/// Explains that a node sends an event again, because `peer` has not confirmed it.
pub(super) fn retries(cx: &Cx<'_>, key: &'static str, event: Option<Event>, peer: ProcessId) {
    if let Some(event) = event {
        let weight = if cx.me() == DATABASE { Weight::Cause } else { Weight::Attempt("outbox.why.retried") };
        because(cx, || event.decision(key, weight).missing([peer]).awaiting([peer]).sets(event));
    }
}

/// Explains a request of the service. `next` is the second half of a dual write.
pub(super) fn requests(request: Message, next: Option<Message>) -> Decision {
    let Some(event) = request.event() else { return Decision::cause(text!("outbox.why.queries")) };
    event.cause(match (request, next) {
        (Message::Commit(_, Tables::Both), _) => "outbox.why.writes_both",
        (Message::Commit(_, Tables::Row), Some(_)) => "outbox.why.row_first",
        (Message::Commit(_, Tables::Row), None) => "outbox.why.row_second",
        (_, Some(_)) => "outbox.why.event_first",
        (_, None) => "outbox.why.event_second",
    })
}

/// Explains the service's response, given its last request.
pub(super) fn responds(request: Message) -> Decision {
    let Some(event) = request.event() else { return Decision::cause(text!("outbox.why.reads")) };
    let is_atomic = matches!(request, Message::Commit(_, Tables::Both));
    event.cause(if is_atomic { "outbox.why.done" } else { "outbox.why.done_twice" })
}

/// Compares the rows of the database with those of the consumer.
pub(super) fn data(world: &World<Outbox>) -> Option<Text> {
    let [stored, applied] = [&world.disk(DATABASE)?.rows, &world.disk(CONSUMER)?.rows];
    let (mut equal, mut own, mut copied) = (Vec::new(), Vec::new(), Vec::new());
    for key in stored.keys().chain(applied.keys().filter(|key| !stored.contains_key(key))) {
        let [one, other] =
            [stored, applied].map(|rows| Text::plain(key_value(key, rows.get(key).map(|row| row.value))));
        if one == other {
            equal.push(one);
        } else {
            own.push(one);
            copied.push(other);
        }
    }
    let text = match (equal.is_empty(), own.is_empty()) {
        (true, true) => return None,
        (false, true) => text!("outbox.why.equal", values = first_values(equal)),
        (_, false) => text!("outbox.why.different", own = first_values(own), copied = first_values(copied)),
    };
    let count = findings(world).reapplied;
    Some(if count == 0 { text } else { text!("outbox.why.reapplied", text, count) })
}

/// Returns the sentence below the diagram. While events are under way, the sentence describes the event that has made
/// the least progress. Otherwise it says whether the consumer has caught up with the database.
pub(super) fn describe(world: &World<Outbox>) -> (Text, Tone) {
    // An event is at risk if it is committed but neither published nor in the outbox, or if it is published but not
    // committed.
    if let Some(event) = world.monitor().at_risk.first().copied() {
        let key =
            if world.monitor().is_committed(event) { "outbox.state.unpublished" } else { "outbox.state.uncommitted" };
        return (event_text(key, event), Tone::Warning);
    }
    let sentence = if let Some(event) = oldest_in_outbox(world) {
        event_text("outbox.state.stored", event)
    } else if let Some(event) = undelivered(world) {
        event_text("outbox.state.undelivered", event)
    } else if findings(world).unapplied > 0 {
        count_badge("outbox.state.behind", findings(world).unapplied)
    } else if world.disk(DATABASE).is_some_and(|disk| disk.rows.is_empty()) {
        // Nothing has been written yet, so describe the service's strategy.
        Text::key(match world.config().strategy {
            Strategy::CommitPublish => "outbox.why.rule.commit_publish",
            Strategy::PublishCommit => "outbox.why.rule.publish_commit",
            Strategy::Outbox | Strategy::OutboxIdempotent => "outbox.why.rule.outbox",
        })
    } else {
        Text::key("outbox.state.applied")
    };
    (sentence, Tone::Neutral)
}

fn oldest_in_outbox(world: &World<Outbox>) -> Option<Event> {
    world.disk(DATABASE)?.outbox.front().copied()
}

fn undelivered(world: &World<Outbox>) -> Option<Event> {
    world.disk(BROKER)?.partitions.values().find_map(Partition::next_event)
}
