//! The figure of quorum intersection: nodes in a row, with two quorums as overlapping regions.
//!
//! A coordinator forgets its quorum once an operation ends, so [`Phase`] recovers it from the journal.

use crate::api::diagram::{DiagramContext, PastNote, PastStep};
use crate::blocks::kv::Key;
use crate::blocks::why::number;
use consistory_kernel::{Fact, NodeSet, Protocol, StepId, StepKind};
use consistory_scene::diagram::{Block, CardDetail, Diagram, Frame, Label, Region};
use consistory_scene::{Arg, Text, Tone};

/// The width of a node's frame, in digits, if there are so few that they need not share the row's width.
const ROOMY_WIDTH: u16 = 18;
/// The width that a node takes in a row, in digits, and that of a slim frame. Five of those fit on a phone.
const REGULAR_WIDTH: u16 = 16;
const SLIM_WIDTH: u16 = 8;
/// The greatest number of regular frames that fit on a phone.
pub(crate) const ABREAST_MAX: u16 = 3;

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

/// Returns the diagram of `root`, which contains a [`row`] of `count` nodes, with one quorum labelled above the row and
/// one below it. Frames become slim before they wrap, because messages between two rows are hard to follow.
pub(crate) fn diagram(root: Block, count: u16, upper: Option<Quorum>, lower: Option<Quorum>) -> Diagram {
    Diagram::new(root)
        .cards(CardDetail::Heading)
        .slim_below(if count > ABREAST_MAX { count.saturating_mul(REGULAR_WIDTH) } else { 0 })
        .region(upper.map(|quorum| quorum.region(Tone::Client).banded_above()))
        .region(lower.map(|quorum| quorum.region(Tone::Good).banded_below()))
}

/// Places the nodes' frames in one row, or in several if the view is narrow. Each row has room for the quorums,
/// and above it for messages.
pub(crate) fn row(frames: impl IntoIterator<Item = Frame>) -> Block {
    let frames: Vec<Block> = frames.into_iter().map(Block::of).collect();
    let line = |frames: &[Block], weight: u16| {
        let row = Block::row(frames.iter().map(|frame| frame.clone().weight(weight))).padded();
        Block::column([Block::message_room(1).or_abridged(Block::message_room(0)), row])
    };
    let sized = |width| frames.iter().map(|frame| frame.clone().width(width)).collect::<Vec<_>>();
    if frames.len() <= ABREAST_MAX.into() {
        // Without a weight, the frames of a short row are not stretched.
        return Block::either(line(&sized(ROOMY_WIDTH), 0), line(&frames, 1));
    }
    let slim = sized(SLIM_WIDTH);
    let rows_of = |most: usize| {
        let length = slim.len().div_ceil(slim.len().div_ceil(most));
        Block::column(slim.chunks(length).map(|frames| line(frames, 1)))
    };
    let wrapped = [5, 9, slim.len()].into_iter().fold(rows_of(3), |narrow, most| Block::either(rows_of(most), narrow));
    line(&frames, 1).or_slim(wrapped)
}

/// Returns the value that a node stores, with its key if there is one and room for it.
pub(crate) fn value(key: Option<Key>, value: String, tone: Tone) -> Block {
    let full = key.map_or_else(|| value.clone(), |key| format!("{key} = {value}"));
    Label::large(Text::plain(full)).or_shorter(Text::plain(value)).tone(tone).into()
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
