//! [`Choices`]: what the user can make happen next in a run that is played by hand.

use crate::inspector;
use crate::live::{LiveRun, describe_message, message_label};
use crate::node_view::timers;
use crate::scenario::TIME_MAX;
use consistory_kernel::{AnyWorld, ArmedTimer, Edit, Fate, Flight, MessageAction, MessageId, ProcessId, WaitingTimer};
use consistory_protocol_api::AnySpec;
use consistory_protocol_api::scene_builder::{draw_card, draw_flight};
use consistory_scene::{Message, Text, sort, text};
use std::any::Any;

/// The waiting messages and timers, and the ways to decide about several at once.
#[derive(Clone, Debug, Default)]
pub struct Choices {
    /// A stack for each link with messages, the one with the oldest first, and then for each process with timers.
    pub stacks: Vec<Stack>,
    /// The first message of each link, as the figure draws it.
    pub first_messages: Vec<Message>,
    /// Delivers the oldest message or, if none waits, lets time pass to the next timer.
    pub next: Option<Shortcut>,
    /// Delivers all messages that wait now, if there are several.
    pub all: Option<Shortcut>,
    /// The other shortcuts.
    pub shortcuts: Vec<Shortcut>,
}

/// The messages of one link, or the timers of one process.
#[derive(Clone, Debug)]
pub struct Stack {
    /// The sender, or the process whose timers these are.
    pub from: ProcessId,
    /// The receiver. Timers have none.
    pub to: Option<ProcessId>,
    /// The oldest message, or the timeout that is due first, comes first.
    pub choices: Vec<Choice>,
}

/// A message or a timer.
#[derive(Clone, Debug)]
pub struct Choice {
    /// The message's label, or the timer's name.
    pub label: Text,
    /// Delivers the message, or fires the timer.
    pub edit: Edit,
    /// The message.
    pub flight: Option<consistory_scene::Flight>,
}

/// Several decisions that are one action.
#[derive(Clone, Debug)]
pub struct Shortcut {
    /// What they do.
    pub label: Text,
    /// The decisions, in order.
    pub edits: Vec<Edit>,
}

impl LiveRun {
    /// Returns the choices at the cursor. There are none unless the run is played by hand there.
    pub fn choices(&self) -> Choices {
        let (spec, world) = (self.setup.spec, self.timeline.world());
        if !world.is_by_hand() {
            return Choices::default();
        }
        let mut flights: Vec<&Flight> =
            world.flights().filter(|flight| matches!(flight.fate, Fate::Held { .. })).collect();
        flights.retain(|flight| flight.arrives_at <= TIME_MAX);
        sort::by_key(&mut flights, |flight| flight.id);
        let mut timers = world.waiting_timers();
        timers.retain(|timer| timer.fires_at <= TIME_MAX);

        let mut stacks: Vec<Stack> = Vec::new();
        let mut add = |from, to, choice| match stacks.iter_mut().find(|stack| (stack.from, stack.to) == (from, to)) {
            // A client's retry and its timeout would be two buttons for every request. Only the next is offered.
            Some(_) if to.is_none() && world.client(from).is_some() => {}
            Some(stack) => stack.choices.push(choice),
            None => stacks.push(Stack { from, to, choices: vec![choice] }),
        };
        for flight in &flights {
            let (label, edit) = (message_label(&self.timeline, world, flight), deliver(flight.id));
            add(flight.from, Some(flight.to), Choice { label, edit, flight: Some(draw_flight(spec, flight)) });
        }
        // A timeout is more interesting than a routine timer.
        let is_timeout = |timer: &&WaitingTimer| armed(world, timer).is_none_or(|armed| armed.times_out);
        for timer in timers.iter().filter(is_timeout).chain(timers.iter().filter(|timer| !is_timeout(timer))) {
            let label = timer_label(spec, world, timer);
            add(timer.process, None, Choice { label, edit: fire(timer), flight: None });
        }

        let shortcut = |label, edits| Shortcut { label, edits };
        let oldest = flights.first().map(|flight| shortcut(Text::key("hand.oldest"), vec![deliver(flight.id)]));
        let mut wait = timers.first().map(|timer| shortcut(Text::key("hand.wait"), vec![fire(timer)]));
        let next = oldest.or_else(|| wait.take());
        let deliveries = flights.iter().map(|flight| deliver(flight.id)).collect();
        let all = (flights.len() > 1).then(|| shortcut(text!("hand.all", count = flights.len()), deliveries));
        let shortcuts = wait.into_iter().chain(self.broadcasts(&flights)).chain(drops(world, &flights)).collect();
        let is_first = |flight: &&&Flight| {
            flights.iter().all(|other| (other.from, other.to) != (flight.from, flight.to) || other.id >= flight.id)
        };
        let describe = |flight: &&Flight| describe_message(&self.timeline, world, flight, flight.cause);
        let first_messages = flights.iter().filter(is_first).map(describe).collect();
        Choices { stacks, first_messages, next, all, shortcuts }
    }

    /// Returns a shortcut for each group of messages of one kind that were sent in one step.
    fn broadcasts(&self, flights: &[&Flight]) -> Vec<Shortcut> {
        let groups = flights.chunk_by(|one, other| (one.cause, one.body.kind()) == (other.cause, other.body.kind()));
        let shortcut = |group: &[&Flight]| {
            // The label tells two broadcasts of one kind apart, if all their messages have the same.
            let label = |flight: &&Flight| message_label(&self.timeline, self.timeline.world(), flight);
            let common = Some(label(&group[0])).filter(|first| group.iter().all(|flight| label(flight) == *first));
            let kind = common.unwrap_or_else(|| draw_flight(self.setup.spec, group[0]).name);
            Shortcut {
                label: text!("hand.broadcast", node = group[0].from, kind, count = group.len()),
                edits: group.iter().map(|flight| deliver(flight.id)).collect(),
            }
        };
        groups.filter(|group| group.len() > 1).map(shortcut).collect()
    }
}

fn deliver(id: MessageId) -> Edit {
    Edit::Message(id, MessageAction::Deliver)
}

fn fire(timer: &WaitingTimer) -> Edit {
    Edit::Fire(timer.process, timer.name.as_str().into())
}

/// Returns a node's timer. A client's timeouts have none.
fn armed<'a>(world: &'a AnyWorld, timer: &WaitingTimer) -> Option<&'a ArmedTimer<dyn Any>> {
    world.armed_timers(timer.process).nth(timer.index?)
}

/// Returns the shortcuts that drop all messages, and all those from or to each process.
fn drops(world: &AnyWorld, flights: &[&Flight]) -> Vec<Shortcut> {
    let shortcut = |key, node: Option<ProcessId>| {
        let concerned =
            flights.iter().filter(|flight| node.is_none_or(|node| flight.from == node || flight.to == node));
        let edits: Vec<Edit> = concerned.map(|flight| Edit::Message(flight.id, MessageAction::Drop)).collect();
        let count = edits.len();
        let label = node.map_or_else(|| text!(key, count), |node| text!(key, node, count));
        (count > 1).then_some(Shortcut { label, edits })
    };
    let of_processes = world.process_ids().filter_map(|id| shortcut("hand.drop_of", Some(id)));
    shortcut("hand.drop_all", None).into_iter().chain(of_processes).collect()
}

/// Returns the name that users see for a timer.
pub fn timer_label(spec: &'static AnySpec, world: &AnyWorld, timer: &WaitingTimer) -> Text {
    let Some(armed) = armed(world, timer) else {
        return Text::key(if timer.name == WaitingTimer::RETRY { "hand.retry" } else { "hand.give_up" });
    };
    let card = draw_card(spec, world, timer.process);
    let mut fields = inspector(spec.id).and_then(|inspector| inspector.node_fields(world, card.id)).unwrap_or_default();
    fields.extend(card.fields.iter().cloned());
    let declared = inspector(spec.id).and_then(|inspector| inspector.timer_name(&armed.timer));
    let shown = || {
        let mut named = timers::extract(spec.id, world, &card, &mut fields).into_iter();
        Some(named.find(|other| (other.arc.fires_at, other.cause) == (armed.fires_at, armed.cause))?.arc.name)
    };
    declared.or_else(shown).unwrap_or_else(|| Text::key("hand.timer"))
}
