//! Node cards and clients.

use crate::chart::fraction;
use crate::{Text, Tone};
use consistory_kernel::{ProcessId, ProcessStatus, Time};

/// A node as shown in the cluster view.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Card {
    /// The node.
    pub id: ProcessId,
    /// Its name in scenarios, on screen and in text, for example `n1`.
    pub name: String,
    /// Whether it is running.
    pub status: ProcessStatus,
    /// Its role, for example "Leader".
    pub role: Text,
    /// The border style that indicates the role.
    pub emphasis: Emphasis,
    /// The tint of the card: its term.
    pub tone: Tone,
    /// The badge in the corner, for example "term 2".
    pub badge: Text,
    /// The timer shown as a countdown, if one is armed.
    pub timer: Option<TimerArc>,
    /// Progress of votes or acknowledgements toward a quorum.
    pub dots: Option<QuorumProgress>,
    /// Its load or utilisation.
    pub gauge: Option<Gauge>,
    /// Its log, its queue or its set.
    pub strip: Option<Strip>,
    /// Short facts below the log, for example the key-value state.
    pub fields: Vec<Field>,
    /// Queued work, drawn as blocks above the card. Each value is a duration in tenths of the normal one.
    pub pile: Vec<u32>,
    /// The peers that it knows. Lines are drawn to them while it is selected.
    pub ties: Vec<ProcessId>,
    /// Faults of its clock, processor and disk.
    pub health: Health,
}

impl Card {
    /// Returns its strip of cells, if that is a log.
    pub fn log(&self) -> Option<&Strip> {
        self.strip.as_ref().filter(|strip| strip.holds == StripKind::Log)
    }
}

/// The border style that indicates a node's role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Emphasis {
    /// Thin: a follower.
    #[default]
    Plain,
    /// Dashed: a candidate.
    Tentative,
    /// Thick: a leader.
    Strong,
}

/// A timer drawn as a shrinking arc. The fraction shown is `(fires_at - time) / (fires_at - armed_at)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimerArc {
    /// What happens when it fires.
    pub name: Text,
    /// When it was set.
    pub armed_at: Time,
    /// When it fires.
    pub fires_at: Time,
}

impl TimerArc {
    /// Returns the fraction that remains at `time`, from 1 down to 0.
    pub fn remaining(&self, time: Time) -> f64 {
        fraction(self.fires_at.saturating_sub(time), self.fires_at.saturating_sub(self.armed_at).max(1))
    }
}

/// Progress toward a quorum, drawn as dots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumProgress {
    /// The number of votes received.
    pub have: u16,
    /// The quorum size.
    pub quorum: u16,
    /// The maximum number of votes.
    pub total: u16,
}

/// Load or utilisation, drawn as a bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gauge {
    /// A description that includes the numbers.
    pub says: Text,
    /// The current value.
    pub have: u32,
    /// The threshold, drawn as a tick. The bar shows a warning above it.
    pub mark: u32,
    /// The value of a full bar.
    pub of: u32,
}

impl Gauge {
    /// Returns the fill level and the position of the tick, in percent.
    pub(crate) fn percents(&self) -> [u32; 2] {
        let percent = |part: u32| u64::from(part.min(self.of)) * 100 / u64::from(self.of.max(1));
        [self.have, self.mark].map(|part| u32::try_from(percent(part)).unwrap_or(100))
    }
}

/// The kind of collection that a [`Strip`] shows. Queues and sets carry the word key of their description.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StripKind {
    /// A log, whose newest entry is the last.
    #[default]
    Log,
    /// A queue, whose last cell is served next.
    Queue(&'static str),
    /// An unordered set.
    Set(&'static str),
}

impl StripKind {
    /// Returns the word key of the description; `None` for a log, whose cells always mean the same.
    pub fn description_key(self) -> Option<&'static str> {
        match self {
            Self::Log => None,
            Self::Queue(says) | Self::Set(says) => Some(says),
        }
    }
}

/// A row of cells. If space is short, the last cells are shown and the others are counted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Strip {
    /// The kind of collection.
    pub holds: StripKind,
    /// The number of earlier cells that are omitted.
    pub hidden: u32,
    /// The last cells.
    pub cells: Vec<Cell>,
}

impl Strip {
    /// The maximum number of listed cells.
    pub const CELLS_MAX: u32 = 8;

    /// Creates a queue from cells in service order.
    pub fn queue(says: &'static str, cells: impl ExactSizeIterator<Item = Cell>) -> Self {
        let mut strip = Self::set(says, cells);
        strip.cells.reverse();
        Self { holds: StripKind::Queue(says), ..strip }
    }

    /// Creates a set that lists the last of `cells` if there are too many.
    pub fn last(says: &'static str, cells: impl ExactSizeIterator<Item = Cell> + DoubleEndedIterator) -> Self {
        Self { holds: StripKind::Set(says), ..Self::queue(says, cells.rev()) }
    }

    /// Creates a set that lists the first of `cells` if there are too many.
    pub fn set(says: &'static str, cells: impl ExactSizeIterator<Item = Cell>) -> Self {
        let hidden = u32::try_from(cells.len()).unwrap_or(u32::MAX).saturating_sub(Self::CELLS_MAX);
        let cells = (1..=Self::CELLS_MAX).zip(cells).map(|(index, cell)| Cell { index, ..cell }).collect();
        Self { holds: StripKind::Set(says), hidden, cells }
    }
}

/// One item held by a node, such as a log entry, a queued request or a version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// Its index in its row, from 1.
    pub index: u32,
    /// What the cell shows: its term.
    pub label: String,
    /// The tint: its term.
    pub tone: Tone,
    /// Solid when committed, dashed when not, as far as its node knows.
    pub committed: bool,
    /// Ticked when applied to the state machine.
    pub applied: bool,
    /// What it holds, for example `x ← 1`.
    pub title: Text,
}

impl Cell {
    /// Creates a solid cell. The [`Strip`] constructors assign its index.
    pub fn new(label: String, tone: Tone, title: Text) -> Self {
        Self { index: 0, label, tone, committed: true, applied: false, title }
    }

    /// Returns this cell drawn dashed, as not yet committed.
    #[must_use]
    pub fn uncommitted(self) -> Self {
        Self { committed: false, ..self }
    }
}

/// A name and a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// The name.
    pub name: Text,
    /// The value.
    pub value: Text,
}

/// A client and its recent operations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    /// The client's id.
    pub id: ProcessId,
    /// Its name, for example `c1`.
    pub name: String,
    /// Whether it has left or not yet joined.
    pub is_absent: bool,
    /// The node that it contacts first.
    pub target: ProcessId,
    /// Its operations, oldest first; the last few only, and none while it is absent.
    pub operations: Vec<ClientOperation>,
}

/// One operation of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientOperation {
    /// The operation and, if known, its result: `x ← 1`, `x → 2`.
    pub label: Text,
    /// When it was invoked.
    pub invoked_at: Time,
    /// When it ended, unless it is pending.
    pub ended_at: Option<Time>,
    /// Its state.
    pub state: OperationState,
    /// The node that responded or is being contacted; `None` once the client has timed out.
    pub server: Option<ProcessId>,
}

/// The state of an operation, as observed by its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationState {
    /// No response yet.
    Pending,
    /// It took effect.
    Ok,
    /// It never took effect.
    Failed,
    /// It may have taken effect, or may still do so.
    Unknown,
}

/// The faults of a running process. The default is healthy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Health {
    /// Its clock drift, in parts per million relative to real time.
    pub skew_ppm: i32,
    /// The sum of all jumps of its clock, in microseconds.
    pub jumped: i64,
    /// Its service time per event, in microseconds.
    pub slow: Time,
    /// How long a forced write takes, in microseconds.
    pub slow_disk: Time,
}
