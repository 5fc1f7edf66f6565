//! Compares two instants or two branches of a run: the state of the nodes, and the outcome of each branch.
//!
//! The comparison works on plain values, because code that needs a protocol's types is compiled once per protocol.

use crate::registry;
use crate::views::history::{OperationEvent, Stage};
use crate::views::{feed, history, metrics};
use consistory_checks::Object;
use consistory_kernel::{AnyWorld, BranchId, Counters, Moment, ProcessId, ProcessStatus, Segment, StepId, Time};
use consistory_protocol_api::scene_builder;
use consistory_protocol_api::{AnySpec, Recording};
use consistory_scene::{Card, Cell, FeedLine, Field, Strip, StripKind, Text};
use std::collections::{BTreeMap, BTreeSet};

/// A position on a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Instant {
    /// The branch's number.
    pub branch: u32,
    /// The position among the branch's events.
    pub moment: Moment,
}

/// A node's state at an instant.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeState {
    /// The node.
    pub id: ProcessId,
    /// Whether it is up, paused, crashed or absent.
    pub status: ProcessStatus,
    /// Its role, unless it is down.
    pub role: Option<Text>,
    /// Its badge, for example "term 2", unless it is down.
    pub badge: Option<Text>,
    /// The part of its log that its card shows.
    pub log: Strip,
    /// Its inspector fields, followed by the fields of its card.
    pub fields: Vec<Field>,
}

impl NodeState {
    fn new(card: Card, inspector_fields: Vec<Field>) -> Self {
        let Card { id, status, role, badge, strip, fields, .. } = card;
        // The role and badge of a crashed node's card only repeat its status.
        let unless_down = |text: Text| (status != ProcessStatus::Crashed).then_some(text);
        let log = strip.filter(|strip| strip.holds == StripKind::Log).unwrap_or_default();
        let fields = inspector_fields.into_iter().chain(fields).collect();
        Self { id, status, role: unless_down(role), badge: unless_down(badge), log, fields }
    }
}

/// A value on each side of a comparison, or `None` on a side that lacks it.
#[derive(Clone, Debug, PartialEq)]
pub struct Change<T> {
    /// The value on the first side.
    pub one: Option<T>,
    /// The value on the second side.
    pub other: Option<T>,
}

impl<T: Clone + PartialEq> Change<T> {
    /// Returns both values if they differ.
    fn between(one: Option<&T>, other: Option<&T>) -> Option<Self> {
        (one != other).then(|| Self { one: one.cloned(), other: other.cloned() })
    }
}

/// The differences in one node's state.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeDiff {
    /// The node.
    pub id: ProcessId,
    /// Its status, if that differs.
    pub status: Option<Change<ProcessStatus>>,
    /// Its role, if that differs.
    pub role: Option<Change<Text>>,
    /// Its badge, if that differs.
    pub badge: Option<Change<Text>>,
    /// The log cells that differ, by index. Cells that one side no longer lists are left out.
    pub log: Vec<Change<Cell>>,
    /// The fields that differ, by name.
    pub fields: Vec<(Text, Change<Text>)>,
}

impl NodeDiff {
    fn between(one: &NodeState, other: &NodeState) -> Option<Self> {
        let diff = Self {
            id: one.id,
            status: Change::between(Some(&one.status), Some(&other.status)),
            role: Change::between(one.role.as_ref(), other.role.as_ref()),
            badge: Change::between(one.badge.as_ref(), other.badge.as_ref()),
            log: changed_cells(&one.log, &other.log),
            fields: changed_fields(&one.fields, &other.fields),
        };
        let is_same = diff.status.is_none()
            && diff.role.is_none()
            && diff.badge.is_none()
            && diff.log.is_empty()
            && diff.fields.is_empty();
        (!is_same).then_some(diff)
    }
}

/// Returns the differences between the nodes at two instants, omitting nodes that are equal.
pub fn diff(one: &[NodeState], other: &[NodeState]) -> Vec<NodeDiff> {
    let with_partner = |state: &NodeState| {
        let partner = other.iter().find(|partner| partner.id == state.id)?;
        NodeDiff::between(state, partner)
    };
    one.iter().filter_map(with_partner).collect()
}

fn changed_cells(one: &Strip, other: &Strip) -> Vec<Change<Cell>> {
    // A cell that a strip hides is unknown, not deleted.
    let hidden = one.hidden.max(other.hidden);
    // Offsets start at 0, and other indices at 1.
    let has_offsets = |strip: &Strip| {
        strip.holds == StripKind::Log && strip.cells.first().is_some_and(|cell| cell.index == strip.hidden)
    };
    let first = hidden + u32::from(!has_offsets(one) && !has_offsets(other));
    let listed = one.cells.iter().chain(&other.cells).map(|cell| cell.index);
    let indexes: BTreeSet<u32> = listed.filter(|index| *index >= first).collect();
    let at = |strip: &Strip, index: u32| strip.cells.iter().find(|cell| cell.index == index).cloned();
    let change = |index: u32| Change::between(at(one, index).as_ref(), at(other, index).as_ref());
    indexes.into_iter().filter_map(change).collect()
}

/// Returns the fields whose values differ. Fields with the same name are paired in order.
fn changed_fields(one: &[Field], other: &[Field]) -> Vec<(Text, Change<Text>)> {
    let mut unmatched: Vec<&Field> = other.iter().collect();
    let mut changes = Vec::new();
    for field in one {
        let index = unmatched.iter().position(|candidate| candidate.name == field.name);
        let partner = index.map(|index| unmatched.remove(index));
        let change = Change::between(Some(&field.value), partner.map(|partner| &partner.value));
        changes.extend(change.map(|change| (field.name.clone(), change)));
    }
    let added = |field: &Field| (field.name.clone(), Change { one: None, other: Some(field.value.clone()) });
    changes.extend(unmatched.into_iter().map(added));
    changes
}

/// Two branches, both cut at the end of the shorter one so that their counts are comparable.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchDiff {
    /// The time at which they diverge, or `None` if they are equal as far as both have been simulated.
    pub parts_at: Option<Time>,
    /// The type of the object that the clients share.
    pub object: Object,
    /// The first branch.
    pub one: BranchOutcome,
    /// The second branch.
    pub other: BranchOutcome,
}

/// The outcome of one branch of a [`BranchDiff`], up to the common end.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchOutcome {
    /// The common end, on this branch.
    pub end: Instant,
    /// The first event that differs from the other branch.
    pub parting: Option<FeedLine>,
    /// The invocations and completions of client operations. [`ClientHistory`] is built from them.
    ///
    /// [`ClientHistory`]: crate::views::history::ClientHistory
    pub turns: Vec<OperationEvent>,
    /// The counters since the start of the run.
    pub counters: Counters,
    /// The names of the properties that were violated.
    pub findings: Vec<Text>,
}

/// The number of operations with each outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OperationCounts {
    /// Operations that took effect.
    pub ok: u64,
    /// Operations that did not take effect.
    pub failed: u64,
    /// Operations whose outcome is unknown.
    pub unknown: u64,
    /// Operations still waiting for a response.
    pub pending: u64,
}

impl OperationCounts {
    /// Counts the operations in `events`.
    pub(crate) fn from_events(events: &[OperationEvent]) -> Self {
        let mut invoked: u64 = 0;
        let mut operations = Self::default();
        for event in events {
            match &event.stage {
                Stage::Invoked => invoked += 1,
                Stage::Ok(_) => operations.ok += 1,
                Stage::Failed => operations.failed += 1,
                Stage::Unknown => operations.unknown += 1,
            }
        }
        let ended = operations.ok + operations.failed + operations.unknown;
        Self { pending: invoked.saturating_sub(ended), ..operations }
    }
}

impl BranchOutcome {
    /// Counts the clients' operations by outcome.
    pub fn operations(&self) -> OperationCounts {
        OperationCounts::from_events(&self.turns)
    }

    /// Returns the time in microseconds during which an operation was overdue, as the metric `unavailable_ms` defines
    /// it. Returns `None` if there were no operations.
    pub fn unavailable(&self) -> Option<Time> {
        unavailable(&self.turns, self.end.moment.time)
    }
}

/// Returns the time before `until` during which an operation was overdue, or `None` if there were no operations.
pub(crate) fn unavailable(events: &[OperationEvent], until: Time) -> Option<Time> {
    let mut waits: Vec<(Time, Option<Time>)> = Vec::new();
    // A client has at most one operation in progress.
    let mut open: BTreeMap<ProcessId, usize> = BTreeMap::new();
    for event in events {
        if event.stage == Stage::Invoked {
            open.insert(event.client, waits.len());
            waits.push((event.time, None));
        } else if let Some(wait) = open.remove(&event.client).and_then(|index| waits.get_mut(index)) {
            wait.1 = Some(event.time);
        }
    }
    (!waits.is_empty()).then(|| metrics::unavailable(waits.into_iter(), until))
}

/// Returns the cursor's position.
pub fn cursor(timeline: &Recording) -> Instant {
    let world = timeline.world();
    // The world's own moment does not distinguish an event from an edit made right after it.
    let moment = Moment { time: world.time(), ties: world.ties_at(world.time()) };
    Instant { branch: timeline.current().0, moment }
}

/// Returns each node's state at an instant, or `None` if the branch does not exist or has not been simulated that far.
pub(crate) fn states(timeline: &Recording, at: Instant) -> Option<Vec<NodeState>> {
    if at == cursor(timeline) {
        return Some(states_of(timeline.spec, timeline.world()));
    }
    timeline.world_at(BranchId(at.branch), at.moment).map(|world| states_of(timeline.spec, &world))
}

fn states_of(spec: &'static AnySpec, world: &AnyWorld) -> Vec<NodeState> {
    let state = |card: Card| {
        let inspector_fields = registry::answers(spec.id).and_then(|inspector| inspector.node_fields(world, card.id));
        NodeState::new(card, inspector_fields.unwrap_or_default())
    };
    scene_builder::scene(spec, world).cards.into_iter().map(state).collect()
}

/// Compares two branches. Returns `None` if either does not exist.
pub(crate) fn diff_branches(timeline: &Recording, one: BranchId, other: BranchId) -> Option<BranchDiff> {
    let moment = Moment::after(timeline.tip_of(one)?.time().min(timeline.tip_of(other)?.time()));
    let divergence = first_difference(timeline, one, other);
    let outcome = |branch: BranchId| {
        let world = timeline.world_at(branch, moment)?;
        let violated =
            world.violations().iter().filter_map(|finding| timeline.spec.properties.get(usize::from(finding.property)));
        Some(BranchOutcome {
            end: Instant { branch: branch.0, moment },
            parting: divergence.and_then(|step| feed::summary_line(feed::of_step_on(timeline, branch, step))),
            turns: history::operation_events_on(timeline, branch, world.steps()),
            counters: world.counters(),
            findings: violated.map(|property| Text::key(property.name)).collect(),
        })
    };
    let (one, other) = (outcome(one)?, outcome(other)?);
    let parts_at = one.parting.iter().chain(&other.parting).map(|line| line.time).min();
    Some(BranchDiff { parts_at, object: timeline.spec.object, one, other })
}

/// Returns the first step whose feed lines differ between two branches. It may be later than the fork, because the same
/// edit may have been made on both.
fn first_difference(timeline: &Recording, one: BranchId, other: BranchId) -> Option<StepId> {
    let paths = [timeline.path_of(one), timeline.path_of(other)];
    let end = paths.iter().filter_map(|path| path.last()).map(|segment| segment.until.0).min()?;
    let lines_of = |branch: BranchId, step: StepId| feed::of_step_on(timeline, branch, step);
    (fork_step(&paths).0..end).map(StepId).find(|step| lines_of(one, *step) != lines_of(other, *step))
}

/// Returns the first step that two paths do not share.
fn fork_step([one, other]: &[Vec<Segment<'_>>; 2]) -> StepId {
    let common = one.iter().zip(other).take_while(|(one, other)| std::ptr::eq(one.journal, other.journal));
    common.last().map_or(StepId(0), |(one, other)| one.until.min(other.until))
}
