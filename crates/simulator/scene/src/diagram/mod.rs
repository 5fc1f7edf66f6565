//! A protocol's textbook figure as plain data: nested blocks with the node cards placed in them, and arrows
//! on top.
//!
//! A [`Diagram`] has no pixels. Sizes are given in characters and lines, and never depend on a text, so the cards stay
//! in place while the content changes. [`crate::figure::Figure`] lays it out for a viewport.
//!
//! # Example
//!
//! Three replicas in a row, each with its value, and a sentence below them.
//!
//! ```
//! use consistory_kernel::ProcessId;
//! use consistory_scene::diagram::{Block, CardDetail, Diagram, Frame, Label};
//! use consistory_scene::Text;
//!
//! let replica = |(id, value): (u16, &str)| Frame::card(ProcessId(id), Label::large(Text::plain(value)));
//! let replicas = Block::row([(0, "x = 7"), (1, "x = 7"), (2, "x = 3")].map(replica));
//! let diagram = Diagram::new(replicas).cards(CardDetail::Heading).note(Text::plain("n3 is out of date."));
//! ```

mod amount;
mod block;
pub(crate) mod bracket;
mod callout;
pub(crate) mod canvas;
mod cells;
mod chart;
mod chip;
mod chips;
mod client_names;
pub(crate) mod conflict;
mod containers;
mod evidence;
mod fan;
mod frame;
mod index_line;
mod label;
mod lanes;
mod logs;
mod note;
mod open_clients;
mod overlay;
mod overlay_network;
mod payload;
mod peers;
mod pipeline;
pub(crate) mod process_lines;
mod processes;
mod queue;
mod replicas;
mod ring;
pub(crate) mod routing;
mod schedule;
mod seats;
mod sequence;
mod sides;
pub(crate) mod sizing;
mod space_time;
mod table;
mod tiles;
mod tree;

pub use amount::Amount;
pub use block::{Block, Priority};
pub use bracket::Bracket;
pub use callout::Callout;
pub use chart::Chart;
pub use chip::Chip;
pub use chips::Chips;
pub use conflict::{Conflict, ConflictFact, SkippedRule};
pub use fan::{Fan, FanRow};
pub use frame::Frame;
pub use index_line::{IndexLane, IndexLine, IndexMark, IndexRequest};
pub use label::{Input, Label};
pub use lanes::{LanePoint, Lanes};
pub(crate) use logs::Slots;
pub use logs::{Arrangement, Boundary, DrawnEntry, EntryLabel, Log, Logs, Remark};
pub use note::Note;
pub use overlay::{Anchor, Arrow, Stroke};
pub use overlay_network::{Leaf, Mesh, Peer, Tie, Trie};
pub use pipeline::{Pipeline, PipelineLine};
pub use process_lines::{DrawnPartition, DrawnPast, DrawnTrail, Gestures, LanePartition};
pub use queue::ClientQueue;
pub use replicas::{Coordinator, Replica, Replicas};
pub use ring::Ring;
pub(crate) use routing::Role;
pub use schedule::{Schedule, ScheduleLine};
pub use seats::Seats;
pub use sequence::Sequence;
pub use space_time::{Cut, LaneEvent, LaneMessage, SpaceTime};
pub use table::Table;
pub use tiles::Tiles;
pub use tree::Tree;

use crate::{Text, Tone};
use consistory_kernel::{MessageId, ProcessId};

/// The figure of a protocol at one instant. Nodes and clients that no block places are added below it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Diagram {
    pub(crate) root: Block,
    pub(crate) cards: CardDetail,
    /// See [`Self::slim_below`].
    pub(crate) slim_width: u16,
    /// See [`Self::narrowest`].
    pub(crate) least_width: Option<u16>,
    /// See [`Self::compared_as`].
    compared: Option<Box<Self>>,
    has_progress_curve: bool,
    pub(crate) has_badges: bool,
    pub(crate) receding: Vec<MessageId>,
    pub(crate) arrangement: Arrangement,
    pub(crate) callouts: Vec<Callout>,
    pub(crate) arrows: Vec<Arrow>,
    pub(crate) roles: Vec<Role>,
    pub(crate) note: Option<(Text, Tone)>,
    pub(crate) alert: Option<Alert>,
    pub(crate) queues: Vec<ClientQueue>,
    /// The messages of other operations.
    pub(crate) unrelated: Vec<MessageId>,
}

/// How much a diagram's cards show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CardDetail {
    /// As much as fits: at best the log and the fields, at least what [`Self::Heading`] shows.
    #[default]
    Full,
    /// The name, badge, role and timer. The diagram shows the node's state.
    Heading,
    /// The name and a badge of up to five characters.
    Name,
}

/// A property violation as the diagram shows it: one sentence, and the elements that it is about.
#[derive(Clone, Debug, PartialEq)]
pub struct Alert {
    pub(crate) sentence: Text,
    pub(crate) marked: Vec<(Anchor, Tone)>,
    conflict: Option<Box<Conflict>>,
    pub(crate) age: AlertAge,
    /// Whether its facts and their places have numbers.
    is_numbered: bool,
    /// See [`Self::about_only`].
    pub(crate) shown: Vec<ProcessId>,
}

/// What has happened since a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AlertAge {
    /// Nothing has happened that concerns the violation. A paused figure leaves out the messages in flight.
    Current,
    /// No time has passed, but one of the nodes involved has taken another step.
    Superseded,
    /// Time has passed, so the conflict is labelled as an earlier one.
    Earlier,
    /// The run has been acted on since. Only a step of a walkthrough still shows the alert's marks.
    Outdated,
}

impl Alert {
    /// Creates an alert that marks nothing.
    pub fn new(sentence: Text) -> Self {
        let age = AlertAge::Earlier;
        Self { sentence, marked: Vec::new(), conflict: None, age, is_numbered: true, shown: Vec::new() }
    }

    /// Also marks these processes or elements. Those that the diagram no longer has are ignored.
    #[must_use]
    pub fn marking(mut self, anchors: impl IntoIterator<Item = impl Into<Anchor>>) -> Self {
        self.marked.extend(anchors.into_iter().map(|anchor| (anchor.into(), Tone::Bad)));
        self
    }

    /// Also marks correct elements with which the wrong ones should agree, in another colour and with a thinner
    /// outline.
    #[must_use]
    pub fn contrasting(mut self, anchors: impl IntoIterator<Item = impl Into<Anchor>>) -> Self {
        self.marked.extend(anchors.into_iter().map(|anchor| (anchor.into(), Tone::Good)));
        self
    }

    /// Shows the two facts that conflict above the diagram, for a violation that no part of the diagram shows.
    #[must_use]
    pub fn conflict(self, conflict: Conflict) -> Self {
        Self { conflict: Some(Box::new(conflict)), ..self }
    }

    /// Replaces the first fact of its conflict. The simulator does so with a protocol's `Render::earlier_fact`.
    #[must_use]
    pub fn with_first_fact(mut self, fact: ConflictFact) -> Self {
        if let Some(conflict) = &mut self.conflict {
            conflict.facts[0] = fact;
        }
        self
    }

    /// Says what has happened since the violation. The simulator does so for every protocol.
    #[must_use]
    pub fn aged(self, age: AlertAge) -> Self {
        let conflict = if age == AlertAge::Outdated { None } else { self.conflict };
        Self { conflict, age, ..self }
    }

    /// Returns the marked processes and elements, and the places of the conflict's facts and of its rule.
    pub(crate) fn evidence(&self) -> impl Iterator<Item = Anchor> {
        let facts = self.conflict.iter().flat_map(|conflict| &conflict.facts);
        let rule = self.conflict.iter().flat_map(|conflict| &conflict.rule).map(|rule| rule.process);
        let processes = rule.chain(self.shown.iter().copied()).map(Anchor::Process);
        let marked = self.marked.iter().map(|(anchor, _)| anchor);
        marked.chain(facts.flat_map(|fact| &fact.evidence)).cloned().chain(processes)
    }

    /// Returns whether an element of the diagram shows the first fact. An alert without a conflict marks both facts.
    pub fn shows_first_fact(&self) -> bool {
        let Some(conflict) = &self.conflict else { return true };
        let contrasted = self.marked.iter().filter(|(_, tone)| *tone == Tone::Good).map(|(anchor, _)| anchor);
        conflict.facts[0].evidence.iter().chain(contrasted).any(|anchor| matches!(anchor, Anchor::Key(_)))
    }

    /// Prepares the alert for another diagram, which is about these processes and ends with the conflict.
    #[must_use]
    pub fn about_only(mut self, processes: impl IntoIterator<Item = ProcessId>) -> Self {
        self.marked.retain(|(anchor, _)| matches!(anchor, Anchor::Process(_)));
        self.shown = processes.into_iter().collect();
        self
    }

    /// Returns the sentence that names the evidence.
    pub fn sentence(&self) -> &Text {
        &self.sentence
    }

    /// Replaces the sentence by the result of `reword`, which should embed the old sentence.
    #[must_use]
    pub fn reworded(self, reword: impl FnOnce(Text) -> Text) -> Self {
        Self { sentence: reword(self.sentence), ..self }
    }
}

impl Diagram {
    /// Returns the sentence below the diagram.
    pub fn conclusion(&self) -> Option<&Text> {
        self.recent_alert().map(|alert| &alert.sentence).or(self.note.as_ref().map(|(note, _)| note))
    }

    /// Returns the diagram's alert, unless the alert is outdated.
    pub fn recent_alert(&self) -> Option<&Alert> {
        self.alert.as_ref().filter(|alert| alert.age != AlertAge::Outdated)
    }

    /// Creates a diagram from its outermost block.
    pub fn new(root: impl Into<Block>) -> Self {
        Self { root: root.into(), has_badges: true, ..Self::default() }
    }

    /// Returns the arrangement that suits the run, or `None` if the diagram has only one.
    pub fn arrangement(&self) -> Option<Arrangement> {
        self.root.fills_view().then_some(self.arrangement)
    }

    /// Sets the arrangement that suits the run. A [`crate::figure::Viewport`] can ask for another.
    #[must_use]
    pub fn arranged(self, arrangement: Arrangement) -> Self {
        Self { arrangement, ..self }
    }

    /// Uses the [slim forms](Block::or_slim) in any view that is narrower than this many digits.
    #[must_use]
    pub fn slim_below(self, characters: u16) -> Self {
        Self { slim_width: characters, ..self }
    }

    /// Declares that the diagram is legible in a view of this many digits, such as a column of a comparison. The
    /// default is the width of a small phone.
    #[must_use]
    pub fn narrowest(self, characters: u16) -> Self {
        Self { least_width: Some(characters), ..self }
    }

    /// Sets the rows that a comparison shows instead of this diagram. Replicas, clients and the sides of a partition
    /// are then in the same places as in the figure of a replicated log.
    #[must_use]
    pub fn compared_as(self, rows: Logs) -> Self {
        self.compared_as_diagram(Self::new(rows))
    }

    /// Sets the diagram that a comparison shows instead.
    #[must_use]
    pub fn compared_as_diagram(self, other: Self) -> Self {
        Self { compared: Some(Box::new(other)), ..self }
    }

    /// Returns the diagram that a comparison shows, or `None` if it shows this one.
    pub(crate) fn for_comparison(&self) -> Option<Self> {
        let compared = self.compared.clone()?;
        Some(compared.alert(self.alert.clone()).queues(self.queues.clone()).receding(self.receding.iter().copied()))
    }

    /// Declares that the diagram plots the run's [`crate::Curve`], so that the timeline does not repeat it.
    #[must_use]
    pub fn with_progress_curve(self) -> Self {
        Self { has_progress_curve: true, ..self }
    }

    /// See [`Self::with_progress_curve`].
    pub fn has_progress_curve(&self) -> bool {
        self.has_progress_curve
    }

    /// Adds events at nodes.
    #[must_use]
    pub fn callouts(mut self, callouts: impl IntoIterator<Item = Callout>) -> Self {
        self.callouts.extend(callouts);
        self
    }

    /// Sets how much the cards show.
    #[must_use]
    pub fn cards(self, cards: CardDetail) -> Self {
        Self { cards, ..self }
    }

    /// Leaves the badges off the cards, because the diagram shows the same.
    #[must_use]
    pub fn without_badges(self) -> Self {
        Self { has_badges: false, ..self }
    }

    /// Makes messages small dots without arrows, because they belong to another phase or operation than the one that is
    /// shown.
    #[must_use]
    pub fn receding(mut self, messages: impl IntoIterator<Item = MessageId>) -> Self {
        self.receding.extend(messages);
        self
    }

    /// Adds arrows between elements.
    #[must_use]
    pub fn arrows(mut self, arrows: impl IntoIterator<Item = Arrow>) -> Self {
        self.arrows.extend(arrows);
        self
    }

    /// Adds roles that are drawn apart from their nodes' cards.
    #[must_use]
    pub fn roles(mut self, roles: impl IntoIterator<Item = Role>) -> Self {
        self.roles.extend(roles);
        self
    }

    /// Sets the sentence below the diagram, which says what to read from it. It has room for about 130 characters.
    #[must_use]
    pub fn note(self, sentence: Text) -> Self {
        self.toned_note(sentence, Tone::Neutral)
    }

    /// Sets the sentence below the diagram and its tone, such as [`Tone::Bad`] for a stale read.
    #[must_use]
    pub fn toned_note(self, sentence: Text, tone: Tone) -> Self {
        Self { note: Some((sentence, tone)), ..self }
    }

    /// Shows a violation. Its sentence replaces the note.
    #[must_use]
    pub fn alert(self, alert: Option<Alert>) -> Self {
        Self { alert, ..self }
    }

    /// Shows the disabled rule that would have prevented the violation, with the facts of its conflict if it has one.
    #[must_use]
    pub fn with_rule(mut self, rule: SkippedRule) -> Self {
        let is_contrasted = self.alert.iter().flat_map(|alert| &alert.marked).any(|(_, tone)| *tone == Tone::Good);
        if let Some(conflict) = self.alert.as_mut().and_then(|alert| alert.conflict.as_mut()) {
            conflict.rule = Some(rule);
            conflict.is_small = !is_contrasted && conflict.facts[0].evidence.is_empty();
        } else if !self.root.fills_view() {
            self.root = Block::column([Block::of(rule.note).weight(0), self.root]);
        }
        self
    }

    /// Leaves out the numbers of a violation, because other numbers are drawn over the diagram.
    #[must_use]
    pub fn unnumbered(self) -> Self {
        Self { alert: self.alert.map(|alert| Alert { is_numbered: false, ..alert }), ..self }
    }

    /// Returns whether its conflict is below it, as the outcome of what it shows.
    pub(crate) fn ends_with_conflict(&self) -> bool {
        self.alert.as_ref().is_some_and(|alert| !alert.shown.is_empty())
    }

    /// Returns the conflict that is shown above or below the diagram.
    pub(crate) fn conflict(&self) -> Option<&Conflict> {
        self.alert.as_ref()?.conflict.as_deref()
    }

    /// Returns whether the diagram shows a [`Conflict`], for which the cards make room.
    pub fn has_conflict(&self) -> bool {
        self.conflict().is_some()
    }

    /// Sets what waits at the clients. The simulator does so for every protocol.
    #[must_use]
    pub fn queues(self, queues: Vec<ClientQueue>) -> Self {
        Self { queues, ..self }
    }

    /// Makes the messages of other operations [recede](Self::receding), even while no other message is in flight.
    #[must_use]
    pub fn unrelated(self, messages: impl IntoIterator<Item = MessageId>) -> Self {
        let unrelated: Vec<MessageId> = messages.into_iter().collect();
        Self { unrelated: unrelated.clone(), ..self.receding(unrelated) }
    }

    /// Returns the sentence of the violation that the diagram shows, if any.
    pub fn alert_sentence(&self) -> Option<&Text> {
        self.alert.as_ref().map(|alert| &alert.sentence)
    }
}
