//! [`History`]: the events of one node on the current branch of a run. An event is notable if it is more than routine
//! traffic, such as heartbeats.
//!
//! The cursor is the moment that the user sees, and the tip is the end of what has been simulated. An edit forks a run
//! into branches.
//!
//! An event is a step in which the node gets an input, such as a message or a timeout. To find the events, a history
//! executes each step of the run again. This is called observing the step.

use crate::node_view::event::{Event, Input, Observer};
use crate::{LiveRun, Session};
use consistory_kernel::{AnyWorld, BranchId, Flight, MS, Map, MarkKind, ProcessId, ProcessStatus, StepId, Time};
use consistory_scene::{Text, TimelineMark, TimelineView};

/// Limits the size of a history. It keeps at most `WINDOW` events after the cursor, and `2 * WINDOW` events before the
/// cursor. Older events are dropped, `WINDOW` at a time.
const WINDOW: usize = 4_096;
/// The search for the next notable event looks at most this far past the last observed step.
const SEARCH_TIME: Time = 10_000 * MS;
/// The greatest number of steps in that search.
const SEARCH_STEPS: u32 = 50_000;

/// The place of an event in its run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// Its step.
    pub step: StepId,
    /// Its time, in microseconds.
    pub time: Time,
}

/// A message, and when the node received or sent it.
#[derive(Clone)]
pub(crate) struct Contact {
    pub(crate) flight: Flight,
    pub(crate) position: Position,
}

/// The last message from and to each peer since the node last started.
#[derive(Clone, Default)]
pub(crate) struct Contacts {
    pub(crate) received: Map<ProcessId, Contact>,
    pub(crate) sent: Map<ProcessId, Contact>,
}

impl Contacts {
    fn add(&mut self, event: &Event) {
        self.add_input(event);
        for flight in &event.sent {
            self.sent.insert(flight.to, event.contact(flight));
        }
    }

    pub(crate) fn add_input(&mut self, event: &Event) {
        match &event.input {
            Input::Message(flight) => {
                self.received.insert(flight.from, event.contact(flight));
            }
            Input::Status(ProcessStatus::Crashed | ProcessStatus::Absent) => *self = Self::default(),
            Input::Start | Input::Timer(_) | Input::Status(_) | Input::Disturbance | Input::Setting => {}
        }
    }
}

impl Event {
    pub(crate) fn position(&self) -> Position {
        Position { step: self.step, time: self.time }
    }

    fn contact(&self, flight: &Flight) -> Contact {
        Contact { flight: flight.clone(), position: self.position() }
    }
}

/// Identifies the first steps of a run, by their number and their digest.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Prefix {
    /// The number of steps, which is also the id of the next step.
    steps: StepId,
    digest: u64,
}

impl Prefix {
    fn of(world: &AnyWorld) -> Self {
        Self { steps: world.steps(), digest: world.digest() }
    }
}

/// The events of one node around the cursor of a run. Call [`History::update`] whenever the run or its cursor has
/// changed.
pub struct History {
    pub(crate) node: ProcessId,
    /// The world after the initial boots.
    pub(crate) initial: AnyWorld,
    observer: Observer,
    /// The events in order. In a long run, the oldest are dropped.
    pub(crate) events: Vec<Event>,
    /// The number of dropped events.
    pub(crate) dropped: usize,
    /// The node's contacts after the last dropped event.
    earlier: Contacts,
    /// The steps that have been observed.
    observed: Prefix,
    /// The branch and its tip at the last update.
    last_tip: Option<(BranchId, Prefix)>,
}

impl History {
    /// Returns the history of a node, or `None` if the run has no such node.
    pub fn of(run: &LiveRun, node: ProcessId) -> Option<Self> {
        let mut history = Self::at_start(run, node)?;
        history.update(run);
        Some(history)
    }

    /// Returns a history that has observed nothing yet.
    pub fn at_start(run: &LiveRun, node: ProcessId) -> Option<Self> {
        // A rerun never starts earlier than the end of the initial boots.
        let initial = run.timeline().rerun_from(StepId(0))?.world().clone();
        if node.0 >= initial.node_count() {
            return None;
        }
        let (observer, boot) = Observer::start(&initial, node);
        let (events, earlier) = (vec![boot], Contacts::default());
        let prefix = Prefix::of(&initial);
        Some(Self { node, initial, observer, events, dropped: 0, earlier, observed: prefix, last_tip: None })
    }

    /// Follows the run to its current branch and cursor. It executes only the steps that it has not seen.
    pub fn update(&mut self, run: &LiveRun) {
        self.update_by(run, u32::MAX);
    }

    /// Returns the number of the run's steps that it has observed.
    pub fn observed_steps(&self) -> StepId {
        self.observed.steps
    }

    /// Works like [`Self::update`], but executes at most `steps` steps. Returns whether it has done all its work.
    pub fn update_by(&mut self, run: &LiveRun, steps: u32) -> bool {
        let timeline = run.timeline();
        let tip = timeline.tip();
        let current_tip = Some((timeline.current(), Prefix::of(tip)));
        // If the cursor has moved back before the oldest kept event, the history must be rebuilt from the start.
        let needs_dropped_events = self.dropped > 0 && self.count_before_cursor(run) == 0;
        // More steps are observed only when at least half of the window after the cursor has been used up.
        let events_ahead = self.events.len() - self.count_before_cursor(run);
        let has_enough_ahead = self.observed.steps == tip.steps() || events_ahead > WINDOW / 2;
        if self.last_tip == current_tip && !needs_dropped_events && has_enough_ahead {
            return true;
        }
        let mut rerun = timeline.rerun_from(self.observed.steps);
        // After an edit or a switch of branches, the observed steps may no longer be part of the run.
        let can_continue =
            !needs_dropped_events && rerun.as_ref().is_some_and(|rerun| Prefix::of(rerun.world()) == self.observed);
        if !can_continue {
            let Some(start) = Self::at_start(run, self.node) else { return true };
            *self = start;
            rerun = timeline.rerun_from(self.observed.steps);
        }
        let Some(mut rerun) = rerun else { return true };
        let end = StepId(self.observed.steps.0.saturating_add(steps));
        while rerun.world().steps() < tip.steps().min(end) {
            let event = match self.observer.step(timeline, &mut rerun) {
                Ok(Some(event)) => event,
                // The node has no input in this step.
                Ok(None) => continue,
                Err(_ended) => break,
            };
            self.events.push(event);
            let events_behind = self.count_before_cursor(run);
            if events_behind > 2 * WINDOW {
                self.drop_oldest(WINDOW);
            } else if self.events.len() - events_behind >= WINDOW {
                break;
            }
        }
        self.observed = Prefix::of(rerun.world());
        self.last_tip = current_tip;
        self.observed.steps < end
    }

    fn drop_oldest(&mut self, count: usize) {
        for event in self.events.drain(..count) {
            self.earlier.add(&event);
        }
        self.dropped += count;
    }

    /// Returns the number of kept events before the cursor.
    fn count_before_cursor(&self, run: &LiveRun) -> usize {
        self.events.partition_point(|event| event.step < run.step())
    }

    /// Returns the kept events before the cursor.
    pub(crate) fn past(&self, run: &LiveRun) -> &[Event] {
        &self.events[..self.count_before_cursor(run)]
    }

    /// Returns the node's next event, if it is about to happen. The event must be the very next step of the run. It may
    /// be one microsecond away, because an exercise stops that long before the event that it asks about.
    pub(crate) fn imminent(&self, run: &LiveRun) -> Option<&Event> {
        self.events
            .get(self.count_before_cursor(run))
            .filter(|event| event.step == run.step() && event.time <= run.now() + 1)
    }

    pub(crate) fn contacts(&self, run: &LiveRun) -> Contacts {
        let mut contacts = self.earlier.clone();
        for event in self.past(run) {
            contacts.add(event);
        }
        contacts
    }

    /// Returns a digest of the node's inputs up to the cursor: messages, timers, its own faults and its random draws.
    pub fn input_digest(&self, run: &LiveRun) -> u64 {
        self.past(run).last().map_or(0, |event| event.digest)
    }

    /// Returns the last notable event before the cursor. An event that has just happened is skipped.
    pub fn previous(&self, run: &LiveRun) -> Option<Position> {
        let StepId(next_step) = run.step();
        let has_just_happened = |event: &Event| event.time == run.now() && event.step.0 + 1 == next_step;
        self.past(run).iter().rfind(|event| event.is_notable && !has_just_happened(event)).map(Event::position)
    }

    /// Returns the first notable event after the cursor. It may be past the simulated part of the run.
    pub fn next(&self, run: &LiveRun) -> Option<Position> {
        if let Some(event) = self.events[self.count_before_cursor(run)..].iter().find(|event| event.is_notable) {
            return Some(event.position());
        }
        let mut observer = self.observer.clone();
        let mut rerun = run.timeline().rerun_from(self.observed.steps)?;
        let until = rerun.world().time().saturating_add(SEARCH_TIME);
        for _ in 0..SEARCH_STEPS {
            let event = observer.step(run.timeline(), &mut rerun).ok()?;
            if rerun.world().time() > until {
                return None;
            }
            if let Some(event) = event.filter(|event| event.is_notable) {
                return Some(event.position());
            }
        }
        None
    }

    /// Returns the times of the notable events, in order.
    pub fn notable_times(&self) -> Vec<Time> {
        let mut times: Vec<Time> =
            self.events.iter().filter(|event| event.is_notable).map(|event| event.time).collect();
        times.dedup();
        times
    }

    /// Returns the run's timeline, on which only the node's own faults are marked.
    pub fn timeline(&self, run: &LiveRun) -> TimelineView {
        let faults = self.events.iter().filter(|event| matches!(event.input, Input::Status(_)));
        let mark = |event: &Event| TimelineMark {
            step: event.step,
            time: event.time,
            kind: MarkKind::Fault,
            label: Text::plain(run.names().name(self.node)),
            says: self.input_text(run, event),
            // No other marks are merged into this mark.
            more: 0,
        };
        let marks = faults.map(mark).collect();
        TimelineView { until: run.timeline().tip().time(), marks, ..TimelineView::default() }
    }
}
