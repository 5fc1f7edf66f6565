//! Draws the nodes as a pipeline from the service to the consumer.
//!
//! A node's card shows the node's events in one or more lines. Each event is a "chip", which is a small label.

use super::event::Event;
use super::message::Message;
use super::node::Node;
use super::spec::findings;
use super::storage::Durable;
use super::view::{event_text, id_text, tone};
use super::{BROKER, CONSUMER, DATABASE, Outbox, RELAY, SERVICE, properties, why};
use consistory_kernel::{Body, Chunks, ProcessId, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, fact, worded};
use consistory_protocol_api::blocks::why::number;
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Arrow, CardDetail, Chip, Diagram, Pipeline, PipelineLine, Stroke};
use consistory_scene::{Arg, Text, Tone, text};

/// A view that is narrower than this number of characters uses the most compact layout.
const SLIM_WIDTH: u16 = 60;
/// The relay's name. A view can hide the relay's card by this name.
pub(super) const RELAY_NAME: &str = "relay";
/// The number of clients that have an arrow to the service.
const LINKED_CLIENTS_MAX: usize = 2;
/// The greatest number of messages in flight that are drawn with the event that they carry.
const PAYLOADS_MAX: usize = 16;

/// The key of the line with the database's rows. Violations refer to lines by their keys.
const DATABASE_ROWS: &str = "rows";
/// The key of the line with the consumer's copy of the rows.
const CONSUMER_ROWS: &str = "copy";
/// The key of the line with a partition of the broker.
const LOG: &str = "log";
/// The key of the line with the events that the consumer has applied.
const APPLIED: &str = "applied";

pub(super) fn diagram(world: &World<Outbox>, has_relay: bool) -> Diagram {
    let empty = Durable::default();
    let disk = |id| world.disk(id).unwrap_or(&empty);
    let has_outbox = world.config().has_outbox();
    let relay_heading = if has_outbox { "outbox.line.memory" } else { "outbox.line.unused" };
    let pipeline = Pipeline::default()
        .stage(SERVICE, vec![memory_line(world, SERVICE, "outbox.line.memory")])
        .stage(DATABASE, vec![rows_line(DATABASE_ROWS, disk(DATABASE)), changes_line(world, disk(DATABASE))]);
    let pipeline =
        if has_relay { pipeline.stage(RELAY, vec![memory_line(world, RELAY, relay_heading)]) } else { pipeline.gap() };
    let logs = (0..world.config().partitions).map(|partition| log_line(world, disk(BROKER), partition));
    let pipeline = pipeline
        .stage(BROKER, logs.collect())
        .stage(CONSUMER, vec![rows_line(CONSUMER_ROWS, disk(CONSUMER)), applied_line(world, disk(CONSUMER))]);
    let to_broker: &[_] = if has_outbox { &[(DATABASE, RELAY), (RELAY, BROKER)] } else { &[(SERVICE, BROKER)] };
    // The ids of the clients follow the ids of the nodes.
    let clients = world.process_ids().skip(world.node_count().into()).take(LINKED_CLIENTS_MAX);
    let has_sent_request = |id: &ProcessId| world.client(*id).is_some_and(|client| client.serial > 0);
    let active_clients = clients.filter(has_sent_request);
    let links = [(SERVICE, DATABASE), (BROKER, CONSUMER)]
        .into_iter()
        .chain(to_broker.iter().copied())
        .chain(active_clients.map(|client| (client, SERVICE)));
    let payloads = in_flight(world).filter_map(|(flight, message)| {
        Some((flight.id, vec![chip(message.event()?).tag(Text::plain(message.look().name))]))
    });
    // Responses to clients and routine confirmations matter less, so they are drawn as small dots ("receding").
    let responses = world.flights().filter(|flight| matches!(flight.body, Body::Response { .. }));
    let confirmations = in_flight(world).filter_map(|(flight, message)| {
        let is_minor =
            matches!(message, Message::Consumed(_)) || (has_outbox && matches!(message, Message::Committed(..)));
        is_minor.then_some(flight)
    });
    let (note, note_tone) = why::describe(world);
    Diagram::new(pipeline)
        .cards(CardDetail::Name)
        .slim_below(SLIM_WIDTH)
        .arrows(links.map(|(from, to)| Arrow::new(from, to, Stroke::FAINT).carrying(from, to)))
        .payloads(payloads.take(PAYLOADS_MAX))
        .receding(responses.chain(confirmations).map(|flight| flight.id))
        .toned_note(note, note_tone)
}

/// Returns the alert for a violation.
///
/// Each alert shows two facts that contradict each other. The method `between` joins the facts with "≠", and the method
/// `despite` joins them with "but".
pub(super) fn violation(world: &World<Outbox>, violation: &Violation) -> Option<Alert> {
    const IN_DATABASE: &str = "outbox.conflict.database";
    const AT_BROKER: &str = "outbox.conflict.broker";
    const AT_CONSUMER: &str = "outbox.conflict.consumer";
    let findings = findings(world);
    let event_fact = |heading, event: Event| fact(heading, Arg::Plain(event.to_string()));
    Some(match violation.property {
        properties::NO_LOST_EVENT => {
            let event = findings.last_lost?;
            let is_discarded = world.monitor().is_discarded(event);
            let (sentence_key, missing_fact) = if is_discarded {
                ("outbox.violation.discarded", worded(AT_CONSUMER, "outbox.conflict.unapplied").shown_by(CONSUMER))
            } else {
                ("outbox.violation.lost", worded(AT_BROKER, "outbox.conflict.unpublished").shown_by(BROKER))
            };
            let alert = Alert::new(event_text(sentence_key, event)).contrasting([anchor(DATABASE_ROWS, event)]);
            alert.despite("outbox.conflict.lost", event_fact(IN_DATABASE, event), missing_fact)
        }
        properties::NO_PHANTOM_EVENT => {
            let event = findings.last_phantom?;
            Alert::new(event_text("outbox.violation.phantom", event))
                .marking([LOG, APPLIED].map(|line| anchor(line, event)))
                .despite(
                    "outbox.conflict.phantom",
                    worded(IN_DATABASE, "outbox.conflict.uncommitted").shown_by(DATABASE),
                    event_fact(AT_BROKER, event).shown_by(BROKER),
                )
        }
        properties::APPLIED_ONCE => {
            let event = findings.last_reapplied?;
            let both_applications = [anchor_of_copy(APPLIED, event, 0), anchor_of_copy(APPLIED, event, 1)];
            Alert::new(event_text("outbox.violation.reapplied", event))
                .marking(both_applications)
                .contrasting([anchor(DATABASE_ROWS, event)])
                .between(
                    "outbox.conflict.reapplied",
                    worded("outbox.conflict.committed", "conflict.once"),
                    worded("outbox.conflict.applied", "conflict.twice").shown_by(CONSUMER),
                )
        }
        // The remaining safety property is `ORDER_PER_KEY`.
        _ => {
            let properties::Reversal { older, newer } = findings.last_reversal?;
            Alert::new(event_text("outbox.violation.reversed", older).with("newer", Arg::Plain(newer.to_string())))
                .marking([anchor(CONSUMER_ROWS, older)])
                .contrasting([anchor(DATABASE_ROWS, newer)])
                .between("outbox.conflict.reversed", event_fact(IN_DATABASE, newer), event_fact(AT_CONSUMER, older))
        }
    })
}

/// Returns the diagram key of an event's first chip in a line.
fn anchor(line: &str, event: Event) -> String {
    anchor_of_copy(line, event, 0)
}

/// Returns the diagram key of an event's chip. A line may have the same event several times, so `copy` says which
/// occurrence is meant, counting from 0.
fn anchor_of_copy(line: &str, event: Event, copy: usize) -> String {
    format!("{line}/{}.{}/copy{copy}", event.id.client.0, event.id.serial)
}

fn chip(event: Event) -> Chip {
    Chip::plain(event).tone(tone(event)).solid()
}

fn heading(key: &'static str) -> Chip {
    Text::key(key).into()
}

/// The last events of a sequence, as many as a line can show, and the number of earlier ones that are omitted.
struct Tail {
    events: Vec<Event>,
    omitted: usize,
}

impl Tail {
    fn of<'a>(events: impl ExactSizeIterator<Item = &'a Event>) -> Self {
        let omitted = events.len().saturating_sub(PipelineLine::ITEMS_MAX);
        Self { events: events.skip(omitted).copied().collect(), omitted }
    }

    fn of_log(log: &Chunks<Event>) -> Self {
        let omitted = log.len().saturating_sub(PipelineLine::ITEMS_MAX);
        Self { events: log.iter_from(omitted).copied().collect(), omitted }
    }

    fn chips(&self, line: &str) -> impl Iterator<Item = Chip> {
        self.events.iter().enumerate().map(move |(index, event)| {
            let earlier_copies = self.events[..index].iter().filter(|other| *other == event).count();
            // A caption may mention the event as `x=1` or as `x = 1`. `|` separates these alternatives.
            let names = format!("{event}|{} = {}", event.key, event.value);
            chip(*event).key(anchor_of_copy(line, *event, earlier_copies)).title(id_text(*event)).mentioned_as(names)
        })
    }

    fn line(&self, key: &str, heading: Chip) -> PipelineLine {
        PipelineLine::new(key, heading, self.chips(key).collect(), self.omitted)
    }
}

fn memory_line(world: &World<Outbox>, id: ProcessId, heading_key: &'static str) -> PipelineLine {
    let key = format!("memory{}", id.0);
    let tail = Tail::of(world.node(id).map(Node::pending).unwrap_or_default().iter());
    PipelineLine::new(&key, heading(heading_key), tail.chips(&key).map(Chip::dashed).collect(), tail.omitted)
}

fn rows_line(key: &str, disk: &Durable) -> PipelineLine {
    Tail::of(disk.rows.values()).line(key, heading("outbox.line.rows"))
}

/// Returns the line with the database's outbox or, if there is no outbox, with its commits in order.
fn changes_line(world: &World<Outbox>, disk: &Durable) -> PipelineLine {
    if world.config().has_outbox() {
        // `named` links the heading to any mention of the outbox in a caption.
        Tail::of(disk.outbox.iter())
            .line("outbox", heading("outbox.line.outbox").named(Text::key("outbox.line.outbox")))
    } else {
        Tail::of_log(&disk.history).line("history", heading("outbox.line.history"))
    }
}

fn log_line(world: &World<Outbox>, disk: &Durable, partition: u32) -> PipelineLine {
    let heading = match world.config().partitions {
        1 => Text::key("outbox.line.log"),
        _ => text!("outbox.line.partition", number = number(partition)),
    };
    let tail = Tail::of_log(disk.partitions.get(&partition).map_or(&Chunks::default(), |stored| &stored.log));
    // If the whole log is in view, show a placeholder for an event that never reached the broker.
    let is_whole_log = world.config().partitions == 1 && tail.omitted == 0;
    let is_missing =
        |event: &Event| is_whole_log && !world.monitor().is_discarded(*event) && !tail.events.contains(event);
    let lost = findings(world).last_lost.filter(is_missing).map(|event| Chip::plain(event).missing());
    PipelineLine::new(LOG, heading, tail.chips(LOG).chain(lost).collect(), tail.omitted)
}

/// Returns the line with the events that the consumer has applied. A duplicate that it has just skipped is struck out.
fn applied_line(world: &World<Outbox>, disk: &Durable) -> PipelineLine {
    let tail = Tail::of_log(&disk.history);
    let skipped = world.node(CONSUMER).and_then(Node::skipped);
    let skipped =
        skipped.map(|event| Chip::plain(event).tone(Tone::Muted).struck().title(Text::key("outbox.line.skipped")));
    let chips = tail.chips(APPLIED).chain(skipped).collect();
    PipelineLine::new(APPLIED, heading("outbox.line.applied"), chips, tail.omitted)
}
