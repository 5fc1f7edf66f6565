//! The figure of quorum intersection: nodes in a row, with two quorums as brackets below it.
//!
//! A coordinator forgets its quorum once an operation ends, so [`Phase`] reconstructs the quorum from the journal.

use crate::blocks::kv::Key;
use crate::blocks::why::{names, node_text, number};
use crate::diagram::{DiagramContext, PastNote, PastStep};
use crate::message_style::StyledMessage;
use crate::spec::Spec;
use consistory_kernel::{Body, Fact, MessageId, NodeSet, ProcessId, Protocol, StepId, StepKind, World};
use consistory_scene::diagram::{Bracket, CardDetail, Chip, Coordinator, Diagram, Replicas};
use consistory_scene::{Arg, Message, Text, Tone, text};

/// The greatest number of operations that are shown at once.
const OPERATIONS_MAX: usize = 2;

/// The names of the messages that a coordinator sends and receives.
#[derive(Clone, Copy)]
pub struct Exchange {
    /// Those that it sends.
    pub requests: &'static [&'static str],
    /// Those that it receives.
    pub responses: &'static [&'static str],
}

impl Exchange {
    /// Returns the coordinator of a message, if the message is part of this exchange.
    pub(crate) fn coordinator(self, sent: Sent) -> Option<ProcessId> {
        if self.requests.contains(&sent.name) {
            Some(sent.from)
        } else if self.responses.contains(&sent.name) {
            Some(sent.to)
        } else {
            None
        }
    }
}

/// A message between nodes that is in flight, or has recently been delivered or lost.
#[derive(Clone, Copy)]
pub struct Sent {
    /// Its id.
    pub id: MessageId,
    /// Its sender.
    pub from: ProcessId,
    /// Its receiver.
    pub to: ProcessId,
    /// The name of its kind.
    pub name: &'static str,
}

/// Returns the messages that a figure may draw: the messages in flight, and then the recently delivered or lost ones.
/// Both lists are limited by [`Message::DESCRIBED_MAX`].
pub fn messages<P: Protocol<Message: StyledMessage>>(cx: &DiagramContext<'_, P>) -> impl Iterator<Item = Sent> {
    let name = |kind: u8| P::Message::LOOKS.get(usize::from(kind)).map(|style| style.name);
    let pending = cx.world.flights().filter_map(move |flight| {
        let Body::Peer { kind, .. } = flight.body else { return None };
        Some(Sent { id: flight.id, from: flight.from, to: flight.to, name: name(kind)? })
    });
    let records = cx.steps().map(|step| step.record).take(Message::DESCRIBED_MAX);
    let deliveries_and_losses = records.filter(|record| matches!(record.kind, StepKind::Deliver | StepKind::Lose));
    let ended = deliveries_and_losses.filter_map(move |record| {
        let message_kind = record.detail;
        Some(Sent { id: MessageId(record.item), from: record.peer, to: record.actor, name: name(message_kind)? })
    });
    pending.take(Message::DESCRIBED_MAX).chain(ended)
}

/// An operation, which is drawn with its coordinator above the row of replicas.
pub struct Operation {
    /// The coordinator.
    pub node: ProcessId,
    /// How it is drawn.
    pub figure: Coordinator,
    /// The messages of its current phase.
    pub phase: Exchange,
}

/// Returns the diagram of a row of replicas and their operations.
///
/// `all` names the requests and responses of every phase. Such a message is drawn only as a small dot, unless it
/// belongs to the current phase of one of the `operations`.
pub fn diagram(
    row: Replicas,
    operations: &[Operation],
    all: Exchange,
    messages: impl Iterator<Item = Sent>,
) -> Diagram {
    let is_current =
        |sent| operations.iter().any(|operation| operation.phase.coordinator(sent) == Some(operation.node));
    let drawn_as_dots = messages.filter(|sent| all.coordinator(*sent).is_some() && !is_current(*sent));
    let roles =
        operations.iter().map(|operation| operation.figure.role().sending(all.requests).receiving(all.responses));
    Diagram::new(row.coordinators(operations.iter().map(|operation| operation.figure.clone())))
        .cards(CardDetail::Name)
        .roles(roles)
        .receding(drawn_as_dots.map(|sent| sent.id))
}

/// Selects the operations to show. `starts` are the notes that begin operations, in order of preference. `busy` holds
/// the nodes that are still coordinating an operation.
///
/// The first operation in `starts` is always selected. A further operation is selected only if its coordinator is busy.
/// At most one operation is selected for each coordinator.
pub fn current<'a>(starts: impl Iterator<Item = PastNote<'a>>, mut busy: NodeSet) -> Vec<PastNote<'a>> {
    let mut current = Vec::new();
    for start in starts {
        if current.is_empty() || busy.contains(start.actor()) {
            busy.remove(start.actor());
            current.push(start);
        }
        if busy.is_empty() || current.len() == OPERATIONS_MAX {
            break;
        }
    }
    current
}

/// Like [`current`], but all selected operations access the same key.
///
/// The key is taken from the first of these operations that exists:
///
/// 1. The latest operation of the selected client. If its request has not reached a node, there are no operations.
/// 2. The latest operation on the `preferred` key.
/// 3. The latest operation of all.
pub fn current_of_one_key<'a, P: Protocol>(
    cx: &DiagramContext<'a, P>,
    is_start: &dyn Fn(&PastNote<'_>) -> bool,
    preferred: Option<Key>,
    busy: NodeSet,
) -> Vec<PastNote<'a>> {
    let starts = || cx.notes().filter(is_start);
    let selected = cx.selected_client().and_then(|id| starts().find(|note| note.process("client") == Some(id)));
    if cx.awaited().is_some_and(|awaited| selected.is_none_or(|start| start.time() < awaited.invoked_at)) {
        return Vec::new();
    }
    let latest_on_key = |key| starts().find(|note| key_of(note) == Some(key));
    let first = selected.or_else(|| preferred.and_then(latest_on_key));
    let candidates = first.into_iter().chain(starts());
    let mut operations = current(candidates, busy);
    let key = operations.first().and_then(key_of);
    operations.retain(|start| key_of(start) == key);
    operations
}

/// Returns the chip of a replica that has no value for the key that is shown, if there is one.
pub fn absent(key: Option<Key>) -> Chip {
    Chip::plain(key.map_or("∅".to_owned(), |key| format!("{key} = ∅"))).or_shorter(Text::plain("∅")).faint()
}

/// Returns the bracket of a quorum. While the quorum is incomplete, its label says how many members it has so far.
pub fn bracket(members: NodeSet, needed: usize, name: Text, tone: Tone) -> Bracket {
    let so_far = text!("diagram.quorum.so_far", quorum = &name, count = members.count(), needed);
    let label = if usize::from(members.count()) < needed { so_far } else { name.clone() };
    Bracket::new(members.nodes(), label, tone).mentioned_as(name)
}

/// Names the nodes that two complete quorums share.
pub fn overlap<P: Spec>(world: &World<P>, shared: NodeSet) -> Chip {
    let text = match shared.count() {
        0 => Text::key("diagram.quorum.disjoint"),
        1 => Text::key("diagram.quorum.one_shared"),
        2 => Text::key("diagram.quorum.two_shared"),
        count => text!("diagram.quorum.many_shared", count = number(count)),
    };
    let tone = if shared.is_empty() { Tone::Bad } else { Tone::Good };
    Chip::from(text.with("nodes", names(world, &shared.to_vec()))).tone(tone).strong()
}

/// Returns the chip of a stored value: "x = 1", or only "1" if there is little room.
pub fn value(key: Key, value: &str, tone: Tone) -> Chip {
    let full = Text::plain(format!("{key} = {value}"));
    Chip::new(full.clone()).tone(tone).or_shorter(Text::plain(value)).named(full).solid()
}

/// Returns the placeholder for a value that a node does not have.
pub fn no_value(text: Text) -> Chip {
    Chip::new(text).tone(Tone::Muted).or_shorter(Text::plain("–")).bare()
}

/// Returns a text such as "read x via N1".
pub fn reads(node: ProcessId, key: Key) -> Text {
    node_text("diagram.quorum.reads", node).with("key", Arg::Plain(key.to_string()))
}

/// Wraps a text as the argument of another.
pub fn nested(text: Text) -> Arg {
    Arg::Text(Box::new(text))
}

/// Returns the key that a note is about.
pub fn key_of(note: &PastNote<'_>) -> Option<Key> {
    if let Fact::Name(name) = note.fact("key")? { Some(Key(name)) } else { None }
}

/// The message kind and the notes by which [`Phase::follow`] recognises a phase in the journal.
#[derive(Clone, Copy)]
pub struct Trace {
    /// The message kind of the responses.
    pub response: u8,
    /// The key of the note that the coordinator records when it repeats its requests, if it ever does.
    pub retry: Option<&'static str>,
    /// The keys of the notes that end the phase.
    pub ends: &'static [&'static str],
}

/// One round trip from a coordinator to the other nodes.
pub struct Phase<'a> {
    /// The note that the coordinator recorded when it sent the requests.
    pub start: PastNote<'a>,
    /// The nodes whose responses arrived before the phase ended.
    pub members: NodeSet,
    /// The steps in which those nodes sent their responses.
    pub responses: Vec<PastStep<'a>>,
    /// The note that ended the phase.
    pub end: Option<PastNote<'a>>,
}

impl<'a> Phase<'a> {
    /// Reconstructs the phase that begins with the note `start`, by searching the journal for the phase's responses.
    pub fn follow<P: Protocol>(cx: &DiagramContext<'a, P>, start: PastNote<'a>, trace: Trace) -> Self {
        let end_in = |step: PastStep<'a>| step.notes().find(|note| trace.ends.contains(&note.key));
        let mut phase = Self { start, members: NodeSet::EMPTY, responses: Vec::new(), end: end_in(start.step) };
        // The steps that sent the requests or repeated them, in ascending order.
        let mut request_steps = vec![start.step.id];
        let later = (start.step.id.0 + 1..cx.world.steps().0).filter_map(|id| cx.step(StepId(id)));
        for step in later.filter(|step| step.record.actor == start.actor()) {
            if phase.end.is_some() {
                break;
            }
            let is_request_step = |cause: StepId| request_steps.binary_search(&cause).is_ok();
            if step.record.kind == StepKind::Timer {
                // A retry is a timer that was armed together with the requests, and that records the retry note.
                if is_request_step(step.record.cause) && step.notes().any(|note| Some(note.key) == trace.retry) {
                    request_steps.push(step.id);
                }
                continue;
            }
            // Skip every step that does not deliver an answer to this phase's requests. An answer has this chain of
            // causes: a request step sends a request, `responding_step` receives it and answers, and `step` receives
            // the answer.
            let Some(kind) = step.delivered() else { continue };
            let Some(responding_step) = cx.step(step.record.cause) else { continue };
            if responding_step.delivered().is_none() || !is_request_step(responding_step.record.cause) {
                continue;
            }
            if kind == trace.response && !phase.members.contains(step.record.peer) {
                phase.members.insert(step.record.peer);
                phase.responses.push(responding_step);
            }
            phase.end = end_in(step);
        }
        phase
    }

    /// Says how many of the `needed` responses have arrived.
    pub fn progress(&self, needed: usize) -> Text {
        let ended_without_quorum = self.end.is_some() && usize::from(self.members.count()) < needed;
        let key = if ended_without_quorum { "diagram.quorum.ended_short" } else { "diagram.quorum.replies" };
        text!(key, count = self.members.count(), needed)
    }

    /// Returns the operation's client, or `None` if the phase has ended.
    pub fn waiting_client(&self) -> Option<ProcessId> {
        if self.end.is_none() { self.start.process("client") } else { None }
    }

    /// Returns whether this phase had ended when `other` began.
    pub fn precedes(&self, other: &Self) -> bool {
        self.end.is_some_and(|end| end.step.id < other.start.step.id)
    }
}

/// Why a read did or did not return a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Freshness {
    /// The read returned the write, and the quorums intersect.
    Fresh,
    /// The read returned the write, although the quorums are disjoint.
    Lucky,
    /// The read missed the write, and the quorums are disjoint.
    Stale,
    /// The read missed the write, although the quorums intersect.
    Lost,
    /// The read returned the write, although the write had no quorum when the read began.
    Early,
    /// The read missed the write, which had no quorum when the read began.
    Concurrent,
}

impl Freshness {
    /// Classifies a read that has ended. `is_returned` says whether the read returned the write's value.
    pub fn of(write: &Phase<'_>, read: &Phase<'_>, is_returned: bool) -> Self {
        let are_disjoint = (write.members & read.members).is_empty();
        let (when_returned, when_missed) = match (write.precedes(read), are_disjoint) {
            (false, _) => (Self::Early, Self::Concurrent),
            (true, true) => (Self::Lucky, Self::Stale),
            (true, false) => (Self::Fresh, Self::Lost),
        };
        if is_returned { when_returned } else { when_missed }
    }

    /// Returns the tone of the sentence that explains the read's result.
    pub fn tone(self) -> Tone {
        match self {
            Self::Fresh => Tone::Good,
            Self::Stale | Self::Lost => Tone::Bad,
            Self::Lucky => Tone::Warning,
            Self::Early | Self::Concurrent => Tone::Neutral,
        }
    }
}
