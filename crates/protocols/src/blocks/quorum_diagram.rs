//! The figure of quorum intersection: nodes in a row, with two quorums as overlapping regions.
//!
//! A coordinator forgets its quorum once an operation ends, so [`Phase`] recovers it from the journal.

use crate::api::diagram::{DiagramContext, PastNote, PastStep};
use crate::blocks::kv::Key;
use crate::blocks::why::number;
use consistory_kernel::{Fact, NodeSet, Protocol, StepId, StepKind};
use consistory_scene::diagram::{Block, CardDetail, Diagram, Frame, Label, Region};
use consistory_scene::{Arg, Text, Tone};

/// The most characters of a value that fit a node's frame in large type.
const LARGE_VALUE_MAX: usize = 9;
/// The width of a node's frame, in digits, if there are so few that they need not share the row's width.
const ROOMY_WIDTH: u16 = 18;

/// The nodes that have responded to a request.
pub(crate) struct Quorum {
    pub(crate) members: NodeSet,
    pub(crate) label: Text,
    /// Whether there are enough of them. The outline is dashed until then.
    pub(crate) is_reached: bool,
    /// Replaces the tone that tells the upper quorum from the lower one.
    pub(crate) tone: Option<Tone>,
}

impl Quorum {
    fn region(self, tone: Tone) -> Region {
        let region = Region::new(self.members.nodes(), self.label, self.tone.unwrap_or(tone));
        if self.is_reached { region } else { region.dashed() }
    }
}

/// Returns the diagram of `root`, which contains [`row`], with one quorum labelled above the row and one below it.
pub(crate) fn diagram(root: Block, upper: Option<Quorum>, lower: Option<Quorum>) -> Diagram {
    Diagram::new(root)
        .cards(CardDetail::Heading)
        .region(upper.map(|quorum| quorum.region(Tone::Client).banded_above()))
        .region(lower.map(|quorum| quorum.region(Tone::Good).banded_below()))
}

/// Places the nodes' frames in one row, or in several if the view is narrow. Each row has room for the quorums,
/// and above it for messages.
pub(crate) fn row(frames: impl IntoIterator<Item = Frame>) -> Block {
    let frames: Vec<Block> = frames.into_iter().map(Block::of).collect();
    let line = |frames: &[Block], weight: u16| {
        let row = Block::row(frames.iter().map(|frame| frame.clone().weight(weight))).padded();
        Block::column([Block::message_room(0), row])
    };
    // Without a weight, the frames of a short row are not stretched.
    let rows_of = |most: usize| {
        let length = frames.len().div_ceil(frames.len().div_ceil(most).max(1)).max(1);
        Block::column(frames.chunks(length).map(|frames| line(frames, 0)))
    };
    let wide = if frames.len() > 3 {
        line(&frames, 1)
    } else {
        line(&frames.iter().map(|frame| frame.clone().width(ROOMY_WIDTH)).collect::<Vec<_>>(), 0)
    };
    Block::either(wide, Block::either(rows_of(5), Block::either(rows_of(3), rows_of(2))))
}

/// Returns the value that a node stores, in large type if it is short.
pub(crate) fn value(text: String, tone: Tone) -> Block {
    let label = if text.chars().count() <= LARGE_VALUE_MAX { Label::large } else { Label::heading };
    Block::of(label(Text::plain(text)).tone(tone)).height(1)
}

/// Counts the responses to a request. A complete quorum is "the first three", because other nodes may respond later.
pub(crate) fn responses(members: NodeSet, needed: usize) -> Arg {
    let count = usize::from(members.count());
    let key = if count >= needed && count > 1 { "diagram.quorum.first" } else { "diagram.quorum.so_far" };
    nested(Text::key(key).with("count", number(count)).with("needed", number(needed)))
}

/// Wraps a text as the argument of another.
pub(crate) fn nested(text: Text) -> Arg {
    Arg::Text(Box::new(text))
}

/// Returns the key that a note is about.
pub(crate) fn key_of(note: &PastNote<'_>) -> Option<Key> {
    if let Fact::Name(name) = note.fact("key")? { Some(Key(name)) } else { None }
}

/// How a phase appears in the journal.
#[derive(Clone, Copy)]
pub(crate) struct Trace {
    /// The kind of the responses.
    pub(crate) response: u8,
    /// The note of a step that repeats the requests, if they are repeated.
    pub(crate) retry: Option<&'static str>,
    /// The notes that end the phase.
    pub(crate) ends: &'static [&'static str],
}

/// One round trip from a coordinator to the other nodes.
pub(crate) struct Phase<'a> {
    /// The note of the step that sent the requests.
    pub(crate) start: PastNote<'a>,
    /// The nodes whose responses arrived before the phase ended.
    pub(crate) members: NodeSet,
    /// The steps in which they responded.
    pub(crate) responses: Vec<PastStep<'a>>,
    /// The note that ended the phase.
    pub(crate) end: Option<PastNote<'a>>,
}

impl<'a> Phase<'a> {
    /// Follows the requests that were sent with the note `start` to their responses.
    pub(crate) fn follow<P: Protocol>(cx: &DiagramContext<'a, P>, start: PastNote<'a>, trace: Trace) -> Self {
        let end_in = |step: PastStep<'a>| step.notes().find(|note| trace.ends.contains(&note.key));
        let mut phase = Self { start, members: NodeSet::EMPTY, responses: Vec::new(), end: end_in(start.step) };
        let mut senders = vec![start.step.id];
        let later = (start.step.id.0 + 1..cx.world.steps().0).filter_map(|id| cx.step(StepId(id)));
        for step in later.filter(|step| step.record.actor == start.actor()) {
            if phase.end.is_some() {
                break;
            }
            let is_sent = |cause: StepId| senders.binary_search(&cause).is_ok();
            if step.record.kind == StepKind::Timer {
                if is_sent(step.record.cause) && step.notes().any(|note| Some(note.key) == trace.retry) {
                    senders.push(step.id);
                }
                continue;
            }
            let response = step.delivered().and_then(|_| cx.step(step.record.cause));
            let Some(response) = response.filter(|it| it.delivered().is_some() && is_sent(it.record.cause)) else {
                continue;
            };
            if step.delivered() == Some(trace.response) && !phase.members.contains(step.record.peer) {
                phase.members.insert(step.record.peer);
                phase.responses.push(response);
            }
            phase.end = end_in(step);
        }
        phase
    }

    /// Returns whether this phase had ended when `other` began.
    pub(crate) fn precedes(&self, other: &Self) -> bool {
        self.end.is_some_and(|end| end.step.id < other.start.step.id)
    }

    /// Returns the phase's responders as a quorum.
    pub(crate) fn quorum(&self, label: Text) -> Quorum {
        Quorum { members: self.members, label, is_reached: self.end.is_some(), tone: None }
    }
}

/// Why a read did or did not return a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Freshness {
    /// It did, and the quorums intersect.
    Fresh,
    /// It did, although the quorums are disjoint.
    Lucky,
    /// It did not, and the quorums are disjoint.
    Stale,
    /// It did not, although the quorums intersect.
    Lost,
    /// It did, although the write had no quorum when the read began.
    Early,
    /// It did not, and the write had no quorum when the read began.
    Concurrent,
}

impl Freshness {
    /// Compares the quorums of a write and of a read that has ended.
    pub(crate) fn of(write: &Phase<'_>, read: &Phase<'_>, is_returned: bool) -> Self {
        match (write.precedes(read), (write.members & read.members).is_empty(), is_returned) {
            (true, false, true) => Self::Fresh,
            (true, true, true) => Self::Lucky,
            (true, true, false) => Self::Stale,
            (true, false, false) => Self::Lost,
            (false, _, true) => Self::Early,
            (false, _, false) => Self::Concurrent,
        }
    }

    /// Returns the tone of the sentence that explains it.
    pub(crate) fn tone(self) -> Tone {
        match self {
            Self::Fresh => Tone::Good,
            Self::Stale | Self::Lost => Tone::Bad,
            Self::Lucky => Tone::Warning,
            Self::Early | Self::Concurrent => Tone::Neutral,
        }
    }
}
