//! Interprets drags: a card onto another card, across a partition or out of the ring, and a line or a loop over the
//! background.

use consistory_kernel::ProcessId;
use consistory_scene::figure::Layout;
use consistory_scene::layout::Point;
use consistory_scene::{Scene, sort};
use consistory_session::Selection;

/// Groups of processes.
pub(crate) type Groups = Vec<Vec<ProcessId>>;

/// The distance after which a press becomes a drag, in CSS pixels.
const DRAG_THRESHOLD: f64 = 7.0;
/// The minimum length of a line that creates a partition, in CSS pixels.
const LINE_MIN: f64 = 60.0;
/// How far from its position a card must be dropped to leave its group, in CSS pixels.
const LEAVE_MIN: f64 = 40.0;
/// The least length of a loop, and the least distance between two recorded points, in CSS pixels.
const LOOP_MIN: f64 = 120.0;
const STEP_MIN: f64 = 4.0;
/// A line is a loop if the gap between its ends is at most this part of its length.
const GAP_MAX: f64 = 0.3;

/// The gesture in progress.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) enum Gesture {
    /// No pointer is down.
    #[default]
    None,
    /// A finger is down. Moving it early scrolls the page; after a long press it grabs what is under it.
    Finger {
        /// The card or message under the finger.
        on: Option<Selection>,
        /// Where the finger went down.
        start: Point,
        /// Whether the press has become a long press.
        holds: bool,
    },
    /// A card is pressed or dragged.
    Card {
        /// The card's node.
        id: ProcessId,
        /// Where the pointer went down.
        start: Point,
        /// The pointer's current position.
        now: Point,
    },
    /// A line is drawn over the background.
    Line {
        /// Where the pointer went down.
        start: Point,
        /// The pointer's current position.
        now: Point,
    },
}

/// The effect of releasing the pointer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum GestureOutcome {
    /// The gesture is cancelled.
    Nothing,
    /// A card was clicked, which selects it.
    Click(ProcessId),
    /// A message or the background was clicked.
    Select(Option<Selection>),
    /// One card was dropped on another, which cuts their link both ways, or restores it.
    Link(ProcessId, ProcessId),
    /// Partitions the network into these groups. A single group heals it.
    Partition(Groups),
}

impl Gesture {
    /// Returns the gesture after the pointer has moved.
    #[must_use]
    pub(crate) fn moved(self, to: Point) -> Self {
        match self {
            Self::Finger { start, .. } if distance(start, to) < DRAG_THRESHOLD => self,
            Self::Finger { on: Some(Selection::Process(id)), start, holds: true } | Self::Card { id, start, .. } => {
                Self::Card { id, start, now: to }
            }
            Self::Finger { on: None, start, holds: true } | Self::Line { start, .. } => Self::Line { start, now: to },
            Self::None | Self::Finger { .. } => Self::None,
        }
    }

    /// Returns the gesture after the long-press delay.
    #[must_use]
    pub(crate) fn long_pressed(self) -> Self {
        match self {
            Self::Finger { on, start, .. } => Self::Finger { on, start, holds: true },
            Self::None | Self::Card { .. } | Self::Line { .. } => self,
        }
    }

    /// Returns whether something is held, in which case the page must not scroll.
    pub(crate) fn holds(self) -> bool {
        !matches!(self, Self::None | Self::Finger { holds: false, .. })
    }

    /// Returns whether the pointer has moved far enough to count as a drag.
    pub(crate) fn is_drag(self) -> bool {
        match self {
            Self::None | Self::Finger { .. } => false,
            Self::Card { start, now, .. } | Self::Line { start, now } => distance(start, now) >= DRAG_THRESHOLD,
        }
    }

    /// Returns the dragged card and its offset.
    pub(crate) fn dragged(self) -> Option<(ProcessId, Point)> {
        match self {
            Self::Card { id, start, now } if self.is_drag() => {
                Some((id, Point { x: now.x - start.x, y: now.y - start.y }))
            }
            Self::Finger { on: Some(Selection::Process(id)), holds: true, .. } => Some((id, Point::default())),
            Self::None | Self::Finger { .. } | Self::Card { .. } | Self::Line { .. } => None,
        }
    }

    /// Returns the effect of releasing the pointer now.
    pub(crate) fn outcome(self, layout: &Layout, scene: &Scene) -> GestureOutcome {
        match self {
            Self::None => GestureOutcome::Nothing,
            Self::Finger { on: Some(Selection::Process(id)), .. } => GestureOutcome::Click(id),
            Self::Finger { on, .. } => GestureOutcome::Select(on),
            Self::Card { id, .. } if !self.is_drag() => GestureOutcome::Click(id),
            Self::Line { .. } if !self.is_drag() => GestureOutcome::Select(None),
            Self::Card { id, now, .. } => drop_card(layout, scene, id, now),
            Self::Line { start, now } => draw_line(layout, start, now),
        }
    }
}

/// The path of the pointer while it draws a line. If it returns to its start, it isolates the processes in the loop.
#[derive(Debug, Default)]
pub(crate) struct Lasso(Vec<Point>);

impl Lasso {
    /// Extends the path that began at `start` to a point.
    pub(crate) fn extend(&mut self, start: Point, point: Point) {
        self.0.extend(self.0.is_empty().then_some(start));
        if self.0.last().is_none_or(|last| distance(*last, point) >= STEP_MIN) {
            self.0.push(point);
        }
    }

    /// Returns the path as the `points` of an SVG polyline.
    pub(crate) fn points(&self) -> String {
        self.0.iter().map(|point| format!("{:.0},{:.0}", point.x, point.y)).collect::<Vec<_>>().join(" ")
    }

    /// Returns the effect of releasing the pointer now, or `None` if the path is no loop.
    pub(crate) fn outcome(&self, layout: &Layout) -> Option<GestureOutcome> {
        let length: f64 = self.0.windows(2).map(|ends| distance(ends[0], ends[1])).sum();
        if length < LOOP_MIN || distance(*self.0.first()?, *self.0.last()?) > GAP_MAX * length {
            return None;
        }
        Some(split(layout, &|centre| centre.is_inside(&self.0)))
    }
}

pub(crate) fn distance(a: Point, b: Point) -> f64 {
    (a.x - b.x).hypot(a.y - b.y)
}

fn drop_card(layout: &Layout, scene: &Scene, id: ProcessId, now: Point) -> GestureOutcome {
    if let Some(other) = layout.cards.iter().find(|(other, rect)| *other != id && rect.contains(now)) {
        return GestureOutcome::Link(id, other.0);
    }
    let Some(home) = layout.rect(id) else { return GestureOutcome::Nothing };
    if home.expanded(LEAVE_MIN / 2.0).contains(now) && distance(home.centre, now) < home.width / 2.0 {
        return GestureOutcome::Nothing;
    }
    if scene.groups.is_empty() {
        return if is_outside(layout, now) { isolate(layout, id) } else { GestureOutcome::Nothing };
    }
    let groups = scene.sides();
    let nearest = |group: &&Vec<ProcessId>| {
        let others = group.iter().filter(|other| **other != id);
        let distances = others.filter_map(|other| layout.rect(*other)).map(|rect| rect.distance(now));
        distances.fold(f64::INFINITY, f64::min)
    };
    let Some(target) = groups.iter().min_by(|a, b| nearest(a).total_cmp(&nearest(b))).cloned() else {
        return GestureOutcome::Nothing;
    };
    if target.contains(&id) {
        return GestureOutcome::Nothing;
    }
    let without = |group: &[ProcessId]| group.iter().copied().filter(|other| *other != id).collect::<Vec<_>>();
    let is_node = |id: &ProcessId| layout.cards.iter().any(|(card, _)| card == id);
    // When its last node leaves, a group dissolves and its clients follow the node.
    let ends = |group: &&Vec<ProcessId>| group.contains(&id) && !without(group).iter().any(is_node);
    let mut joined = [target.clone(), vec![id]].concat();
    joined.extend(groups.iter().filter(ends).flat_map(|group| without(group)));
    sort::ascending(&mut joined);
    let stays = groups.iter().filter(|group| !ends(group));
    let groups = stays.map(|group| if *group == target { joined.clone() } else { without(group) });
    GestureOutcome::Partition(groups.collect())
}

fn is_outside(layout: &Layout, point: Point) -> bool {
    let x = (point.x - layout.ring.centre.x) / (layout.ring.width / 2.0).max(1.0);
    let y = (point.y - layout.ring.centre.y) / (layout.ring.height / 2.0).max(1.0);
    if layout.is_ring { x.hypot(y) > 1.04 } else { x.abs().max(y.abs()) > 1.1 }
}

fn isolate(layout: &Layout, id: ProcessId) -> GestureOutcome {
    if layout.boxes().count() < 2 {
        return GestureOutcome::Nothing;
    }
    // The node is fully isolated: the clients stay with the other nodes.
    let others: Vec<_> = layout.boxes().map(|(other, _)| *other).filter(|other| *other != id).collect();
    GestureOutcome::Partition(vec![vec![id], others])
}

fn draw_line(layout: &Layout, start: Point, end: Point) -> GestureOutcome {
    if distance(start, end) < LINE_MIN {
        return GestureOutcome::Nothing;
    }
    let side = |point: Point| (end.x - start.x) * (point.y - start.y) - (end.y - start.y) * (point.x - start.x);
    split(layout, &|centre| side(centre) < 0.0)
}

/// Splits the nodes and the clients into two groups by the centres of their boxes, unless one group would be empty.
fn split(layout: &Layout, is_in_first: &dyn Fn(Point) -> bool) -> GestureOutcome {
    let ids = |first: bool| layout.boxes().filter(move |(_, rect)| is_in_first(rect.centre) == first);
    let groups: Groups = [true, false].map(|first| ids(first).map(|(id, _)| *id).collect()).into();
    if groups.iter().any(Vec::is_empty) { GestureOutcome::Nothing } else { GestureOutcome::Partition(groups) }
}
