//! Bounded model checking of a protocol's implementation: every interleaving of deliveries, timeouts, crashes and
//! requests.
//!
//! No time passes. Messages stay in flight until they are picked for delivery, so one that is never picked models a
//! loss. Clocks stand still, so anything that a protocol infers from its clock, such as lease expiry, happens only as a
//! timeout. Each transition is an edit in the scenario language, which makes a counterexample a scenario.

use super::{Explored, Finding, Kind, Progress, Property, Space, explore};
use crate::Run;
use consistory_kernel::{
    AnyWorld, ClientPolicy, DiskFate, Edit, Journal, Latency, MS, MessageAct, OpKind, ProcessId, ProcessStatus,
    Setting, Time,
};
use consistory_protocols::{AnySetup, Instruments};
use consistory_scene::Expectation;
use consistory_session::scenario;
use std::cell::Cell;
use std::fmt::Write;

/// The message latency during exploration. It is longer than the playback of any counterexample.
const FOR_EVER: Time = 600_000 * MS;

/// The interval between the steps of a counterexample's scenario.
const STEP: Time = 10 * MS;

/// The maximum number of immediately due events that run with the step that caused them. More indicate a bug in the
/// protocol.
const AT_ONCE_MAX: u32 = 10_000;

/// The bounds of an exploration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The maximum number of timeouts in a run.
    pub timeouts: u8,
    /// The maximum number of crashes in a run. A crashed node may restart at any time.
    pub crashes: u8,
    /// The maximum number of client operations in a run.
    pub operations: u8,
    /// States with more messages in flight than this are not expanded.
    pub messages: u16,
}

impl Default for Bounds {
    fn default() -> Self {
        Self { timeouts: 2, crashes: 0, operations: 1, messages: 12 }
    }
}

/// The result of exploring a protocol.
pub struct Worlds {
    /// The statistics and violations. Trace steps are statements of the scenario language.
    pub explored: Explored,
    /// A scenario that reproduces the first violation, if there is one.
    pub scenario: Option<String>,
}

/// Explores a protocol from `setup` within `bounds`. The other arguments are those of [`explore()`].
pub fn explore_worlds(
    mut setup: AnySetup,
    bounds: Bounds,
    max_states: u32,
    go_on: &mut dyn FnMut(Progress) -> bool,
) -> Worlds {
    setup.network.latency = Latency::Constant(FOR_EVER);
    setup.policy = ClientPolicy { retry_after: FOR_EVER, give_up_after: FOR_EVER };
    slow_timers(&mut setup);
    let property = |property: &consistory_protocols::Property| match property.expectation {
        Expectation::Always => Some(Property { id: property.id, kind: Kind::Always }),
        Expectation::Sometimes => Some(Property { id: property.id, kind: Kind::Reachable }),
        Expectation::Eventually => None,
    };
    let known = (0_u8..).zip(setup.spec.properties);
    let (numbers, properties) = known.filter_map(|(number, of)| Some((number, property(of)?))).unzip();
    let space = Interleavings {
        instruments: setup.spec.instruments(),
        setup,
        bounds,
        properties,
        numbers,
        reached: Cell::new(0),
    };
    let mut explored = explore(&space, max_states, go_on);
    space.correct(&mut explored);
    let scenario = explored.findings.first().map(|finding| space.scenario(finding));
    Worlds { explored, scenario }
}

/// Scales all of the protocol's durations by the largest common factor that their ranges allow, so that no timer fires
/// on its own during the playback of a counterexample.
fn slow_timers(setup: &mut AnySetup) {
    use consistory_kernel::ParameterKind;
    let room = setup.spec.parameters().into_iter().filter_map(|parameter| {
        match (parameter.kind, parameter.get(&setup.config)) {
            (ParameterKind::Duration(_, most), Setting::Duration(time))
            | (ParameterKind::Range(_, most), Setting::Range(_, time)) => most.checked_div(time),
            _ => None,
        }
    });
    let factor = room.min().unwrap_or(1).max(1);
    for parameter in setup.spec.parameters() {
        let slowed = match parameter.get(&setup.config) {
            Setting::Duration(time) => Setting::Duration(time * factor),
            Setting::Range(low, high) => Setting::Range(low * factor, high * factor),
            Setting::Number(_) | Setting::Ratio(_) | Setting::Latency(_) => continue,
        };
        parameter.set(&mut setup.config, &slowed);
    }
}

struct Interleavings {
    setup: AnySetup,
    instruments: &'static dyn Instruments,
    bounds: Bounds,
    properties: Vec<Property>,
    /// The protocol's index of each of those properties.
    numbers: Vec<u8>,
    /// The `Sometimes` properties reached on any path. The engine checks a state only on the first path that reaches
    /// it.
    reached: Cell<u64>,
}

/// A world, and how much of each bound it has used.
struct State {
    world: AnyWorld,
    timeouts: u8,
    crashes: u8,
    operations: u8,
}

impl State {
    fn copy(&self) -> Self {
        Self { world: self.world.clone(), ..*self }
    }
}

impl Interleavings {
    /// Applies an edit and runs all immediately due events. Returns `None` if the edit is rejected.
    fn after(&self, mut state: State, edit: &Edit) -> Option<State> {
        let mut journal = Journal::off();
        state.world.apply(edit, &mut journal).ok()?;
        let now = state.world.time();
        for _ in 0..AT_ONCE_MAX {
            if state.world.next_time() != Some(now) || !state.world.step(&mut journal) {
                break;
            }
        }
        self.reached.set(self.reached.get() | state.world.reached());
        Some(state)
    }

    /// Returns one delivery for each distinguishable message in flight. Among identical messages it picks the oldest.
    fn deliveries(world: &AnyWorld) -> Vec<Edit> {
        let mut flights: Vec<_> = world.flights().collect();
        flights.sort_by_key(|flight| flight.id);
        let mut known = Vec::new();
        let mut deliveries = Vec::new();
        for flight in &flights {
            let fingerprint = flight.fingerprint();
            if known.contains(&fingerprint) {
                continue;
            }
            known.push(fingerprint);
            let (from, to, kind) = (flight.from, flight.to, flight.body.kind());
            let mut alike =
                flights.iter().filter(|other| (other.from, other.to, other.body.kind()) == (from, to, kind));
            let is_oldest = alike.next().is_some_and(|oldest| oldest.id == flight.id);
            // Identify the message by kind if possible, which makes counterexamples easier to read.
            deliveries.push(if is_oldest {
                Edit::NextMessage { from, to, kind: Some(kind), act: MessageAct::Deliver }
            } else {
                Edit::Message(flight.id, MessageAct::Deliver)
            });
        }
        deliveries
    }

    /// Returns the next operation. Clients take turns, and every third operation is a read.
    fn operation(&self, state: &State) -> Option<Edit> {
        let clients = self.setup.clients;
        if state.operations == self.bounds.operations || clients == 0 {
            return None;
        }
        let number = state.operations;
        let kind = if number % 3 == 2 { OpKind::Read } else { OpKind::Write };
        let op = state
            .world
            .operation(kind, 0, i64::from(number) + 1)
            .or_else(|| state.world.operation(OpKind::Write, 0, 1))?;
        Some(Edit::Invoke { client: ProcessId(self.setup.nodes + u16::from(number) % clients), op, target: None })
    }

    /// Replaces the engine's reachability results with those collected on all paths.
    fn correct(&self, explored: &mut Explored) {
        let is_reached = |place: usize| self.reached.get() >> self.numbers[place] & 1 == 1;
        let goals = self.properties.iter().enumerate().filter(|(_, property)| property.kind == Kind::Reachable);
        let (reached, unreached): (Vec<_>, Vec<_>) = goals.partition(|(place, _)| is_reached(*place));
        let ids = |of: Vec<(usize, &Property)>| of.into_iter().map(|(_, property)| property.id).collect();
        (explored.reached, explored.unreached) = (ids(reached), ids(unreached));
    }

    /// Formats a counterexample as a scenario with evenly spaced steps.
    fn scenario(&self, finding: &Finding) -> String {
        let start = Run { setup: self.setup.clone(), edits: Vec::new(), until: 0 };
        let mut text = format!("# Found by exploration: no shorter way breaks it.\n{}", start.text());
        let mut time = 0;
        for step in finding.trace.iter().skip(1) {
            time += STEP;
            // Writing to a string cannot fail.
            let _ = writeln!(text, "at {}ms {step}", time / MS);
        }
        let _ = writeln!(text, "run 10ms\nexpect {} violated\ncursor {}ms", finding.property, time / MS + 10);
        text
    }
}

impl Space for Interleavings {
    type State = State;
    type Label = Edit;

    fn properties(&self) -> &[Property] {
        &self.properties
    }

    fn initial(&self, visit: &mut impl FnMut(State)) {
        let world = self.setup.world(&mut Journal::off()).expect("the explored setup is valid");
        visit(State { world, timeouts: 0, crashes: 0, operations: 0 });
    }

    fn successors(&self, state: &State, visit: &mut impl FnMut(Edit, State)) {
        let mut go = |edit: Edit, spent: fn(&mut State)| {
            let mut next = state.copy();
            spent(&mut next);
            if let Some(next) = self.after(next, &edit) {
                visit(edit, next);
            }
        };
        for delivery in Self::deliveries(&state.world) {
            go(delivery, |_| {});
        }
        for node in (0..self.setup.nodes).map(ProcessId) {
            match state.world.process(node).map(|process| process.status) {
                Some(ProcessStatus::Crashed) => go(Edit::Restart(node), |_| {}),
                Some(ProcessStatus::Up) => {
                    let waits = state.world.alarms(node).any(|armed| armed.times_out);
                    if waits && state.timeouts < self.bounds.timeouts {
                        go(Edit::Rearm(node, 0), |next| next.timeouts += 1);
                    }
                    if state.crashes < self.bounds.crashes {
                        go(Edit::Crash(node, DiskFate::Kept), |next| next.crashes += 1);
                    }
                }
                Some(ProcessStatus::Paused | ProcessStatus::Absent) | None => {}
            }
        }
        if let Some(operation) = self.operation(state) {
            go(operation, |next| next.operations += 1);
        }
    }

    fn fingerprint(&self, state: &State) -> u64 {
        let spent = u64::from(state.timeouts) | u64::from(state.crashes) << 8 | u64::from(state.operations) << 16;
        super::fingerprint(&[self.instruments.fingerprint(&state.world), spent])
    }

    fn holds(&self, state: &State, property: usize) -> bool {
        let number = self.numbers[property];
        match self.properties[property].kind {
            Kind::Always => !state.world.findings().iter().any(|finding| finding.property == number),
            Kind::Reachable => state.world.reached() >> number & 1 == 1,
        }
    }

    fn within(&self, state: &State) -> bool {
        state.world.flights().count() <= usize::from(self.bounds.messages)
    }

    fn text(&self, state: &State) -> String {
        format!("{} messages in flight", state.world.flights().count())
    }

    fn describe(&self, edit: &Edit) -> String {
        scenario::statement(&self.setup, edit)
    }
}
