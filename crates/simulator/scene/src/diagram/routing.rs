//! What a diagram decides about the messages and the partition lines that are drawn over it.
//!
//! A diagram is painted first, and records here where things are. The figure then draws messages and partition lines
//! around them. A *trail* is the line that a past message leaves, and a *slot* is the place of a log entry.

use super::logs::Detours;
use super::process_lines::DrawnPast;
use super::{DrawnEntry, Slots};
use crate::graphics::{Item, Obstacles};
use crate::layout::Point;
use crate::{Rect, Scene};
use consistory_kernel::{MessageId, ProcessId, ProcessStatus};

/// The least length of a route on which a message's direction can be read, in unscaled CSS pixels.
pub const ROUTE_LENGTH_MIN: f64 = 48.0;
/// The greatest height of the arch on which a message passes over a row of cards.
pub(crate) const ARCH_HEIGHT_MAX: f64 = 130.0;
/// The upward direction. As a [`Port::side`], it stands for the top side of a box.
pub(crate) const UP: Point = Point { x: 0.0, y: -1.0 };

/// What a diagram decides about the routes of messages. Coordinates are in the diagram's units, before scaling.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Routing {
    /// The diagram's own arrows on which messages travel.
    pub(crate) carriers: Vec<Carrier>,
    /// The arrows and brackets that the diagram has drawn.
    pub(crate) obstacles: Obstacles,
    /// The messages in flight along a time axis.
    pub(crate) along_time: Vec<TimedFlight>,
    /// What a time axis shows of the past.
    pub(crate) past: DrawnPast,
    /// The curves of lost messages' trails. Each is cut short at the partition line once that line has been placed.
    pub(crate) stopped: Vec<[Point; 4]>,
    /// The sides of the current partition.
    pub(crate) sides: Vec<Vec<ProcessId>>,
    /// The messages that are drawn in the background. See [`crate::diagram::Diagram::receding`].
    pub(crate) receding: Vec<MessageId>,
    /// The messages that belong to other operations than the one that is shown. They are always drawn in the
    /// background. See [`crate::diagram::Diagram::unrelated`].
    pub(crate) unrelated: Vec<MessageId>,
    /// Whether a property has just been violated.
    pub(crate) is_at_violation: bool,
    /// The processes that the violation marks.
    pub(crate) violators: Vec<ProcessId>,
    /// The links for which the diagram has chosen a curve, such as the trails in an overlay network. Each element holds
    /// the sender and the receiver, and then the curve that their messages follow.
    pub(crate) featured: Vec<([ProcessId; 2], [Point; 4])>,
    /// The drawn items of each message that has [payloads](crate::diagram::Diagram::payloads).
    pub(crate) payloads: Vec<(MessageId, Vec<Item>)>,
    /// The roles and their boxes. A *role* is a part of a node that is drawn separately, such as a coordinator. Its
    /// messages start and end at the role's box instead of the node's card.
    pub(crate) roles: Vec<(Role, Rect)>,
    /// The processes of a space-time diagram. That diagram draws the important messages between them itself.
    pub(crate) lanes: Vec<ProcessId>,
    /// The rows of logs between which messages travel.
    pub(crate) columns: Option<Columns>,
    /// The slots of the logs. An entry in a message has the size of a slot.
    pub(crate) entries: Option<Slots>,
    /// The height of a message's label, if it is not the usual one.
    pub(crate) label_height: Option<f64>,
    /// Overrides the usual limit on the number of labels. If more messages than this need a label, equal messages share
    /// one label.
    pub(crate) labels_max: Option<usize>,
    /// The last committed entries. A copy of such an entry in a message is drawn as committed.
    pub(crate) committed: Vec<DrawnEntry>,
    /// The nodes that have crashed, at which messages are lost.
    pub(crate) crashed: Vec<ProcessId>,
    /// The nodes that are paused, at which messages wait.
    pub(crate) paused: Vec<ProcessId>,
    /// The nodes whose cards do not have their role or status in words.
    pub(crate) wordless: Vec<ProcessId>,
}

impl Routing {
    pub(crate) fn of(scene: &Scene) -> Self {
        let with = |status| scene.cards.iter().filter(|card| card.status == status).map(|card| card.id).collect();
        Self {
            crashed: with(ProcessStatus::Crashed),
            paused: with(ProcessStatus::Paused),
            sides: scene.sides(),
            ..Self::default()
        }
    }

    /// Returns whether the current partition separates two processes.
    pub(crate) fn separates(&self, one: ProcessId, other: ProcessId) -> bool {
        crate::separates(&self.sides, one, other)
    }
}

/// One of a node's roles, drawn apart from its card, such as the proposer of a node that is also an acceptor.
///
/// The role's messages, and those between the node and its clients, start and end at its element.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Role {
    pub(crate) process: ProcessId,
    pub(crate) key: String,
    pub(crate) sends: &'static [&'static str],
    pub(crate) receives: &'static [&'static str],
}

impl Role {
    /// Sets the names of the messages that the role sends.
    #[must_use]
    pub fn sending(self, sends: &'static [&'static str]) -> Self {
        Self { sends, ..self }
    }

    /// Sets the names of the messages that the role receives.
    #[must_use]
    pub fn receiving(self, receives: &'static [&'static str]) -> Self {
        Self { receives, ..self }
    }
}

/// A message in flight along a time axis.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct TimedFlight {
    pub(crate) id: MessageId,
    /// The points at which the message is sent and received.
    pub(crate) ends: [Point; 2],
    /// The point at which the message ends if a partition stops it.
    pub(crate) at_partition: Option<Point>,
}

/// An arrow of the diagram on which messages travel.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Carrier {
    pub(crate) carries: Carried,
    pub(crate) curve: [Point; 4],
    /// Whether the arrow's own label says what the message is.
    pub(crate) is_labelled: bool,
}

/// The messages that travel on a [`Carrier`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Carried {
    One(MessageId),
    /// All messages from the first process to the second.
    Link(ProcessId, ProcessId),
}

/// The geometry of logs that are drawn as rows, in unscaled CSS pixels. The slots with the same index form a column,
/// and messages travel in these columns.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Columns {
    /// The nodes that have a row.
    pub(crate) rows: Vec<ProcessId>,
    /// The nodes that talk to all others. The first list has the leaders, and the second has the candidates.
    pub(crate) hubs: [Vec<ProcessId>; 2],
    /// The space between a row's edge and its slots.
    pub(crate) inset: f64,
    /// The space between two rows.
    pub(crate) gap: f64,
    pub(crate) slots: Slots,
    /// The lines that mark where the committed entries of the logs end.
    pub(crate) boundaries: Vec<Rect>,
    pub(crate) detours: Detours,
    /// The waiting clients whose requests have become entries in the first row. Each client is stored with the x
    /// coordinate of its entry.
    pub(crate) requests: Vec<(ProcessId, f64)>,
    /// The index after the last entry of the first row.
    pub(crate) next_index: u32,
}

/// Where the messages of a process start and end.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Port {
    /// A card, a frame, or a point.
    pub(crate) rect: Rect,
    /// The outward direction of the only side of `rect` that messages may use, or `None` if they may use any side.
    pub(crate) side: Option<Point>,
}

impl From<Rect> for Port {
    fn from(rect: Rect) -> Self {
        Self { rect, side: None }
    }
}

/// The areas of a diagram that messages and partition lines must respect.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Reserved {
    /// Frames, tables and other content, which partition lines do not enter.
    pub(crate) content: Vec<Rect>,
    /// The areas that show a time axis. Routes between cards avoid these areas.
    pub(crate) timelines: Vec<Rect>,
    /// The areas that are left empty for messages.
    pub(crate) rooms: Vec<Rect>,
    /// The areas that belong to a node besides its card. They stay on the node's side of a partition.
    pub(crate) parts: Vec<(ProcessId, Rect)>,
    /// The sides of the current partition, if the diagram has moved them apart.
    pub(crate) division: Option<Division>,
    /// Whether the place of a node says something, as on a hash ring. A partition then gets no line.
    pub(crate) has_meaningful_places: bool,
    /// Whether the diagram shades groups of nodes. If so, the sides of a partition are not tinted, because the two
    /// kinds of colouring would be confused.
    pub(crate) has_shaded_groups: bool,
    /// If the cards are drawn as rows, their links are parallel vertical lines near the rows' right ends. This is the
    /// distance between those lines. It is `None` in other diagrams.
    pub(crate) row_link_spacing: Option<f64>,
}

/// The areas into which a diagram has moved the sides of a partition.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Division {
    /// Whether no messages travel between the rows' headings. If so, the partition line's label can go there.
    pub(crate) has_free_headings: bool,
    /// The processes on each side of the partition.
    pub(crate) groups: Vec<Vec<ProcessId>>,
    /// The area of each side, from the left or from the top. This is empty in a diagram with a time axis.
    pub(crate) areas: Vec<Rect>,
    /// The index in `areas` of the largest side, which is not tinted.
    pub(crate) largest: usize,
    /// The partition lines, as boxes without thickness. If this is empty, the lines run between the areas.
    pub(crate) lines: Vec<Rect>,
}

impl Division {
    pub(crate) fn new(scene: &Scene, areas: Vec<Rect>, largest: usize) -> Self {
        Self { has_free_headings: false, groups: scene.groups.clone(), areas, largest, lines: Vec::new() }
    }
}
