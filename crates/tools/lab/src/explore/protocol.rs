//! Bounded model checking of a protocol's implementation: every interleaving of deliveries, timeouts, crashes and
//! requests.
//!
//! No time passes. Messages stay in flight until they are picked for delivery, so one that is never picked models a
//! loss. Clocks stand still, so anything that a protocol infers from its clock, such as lease expiry, happens only as a
//! timeout. Each transition is an edit in the scenario language, which makes a counterexample a scenario.
//!
//! The search stays within the protocol's failure model: see [`restriction`].

use super::{Exploration, Kind, Progress, Property, Space, Violation, explore};
use crate::Run;
use consistory_kernel::{
    AnyWorld, ClientPolicy, DiskOutcome, Edit, Journal, Latency, MS, MessageAction, OpKind, ProcessId, ProcessStatus,
    Setting, Time,
};
use consistory_protocol_api::{AnySetup, AnySpec, FailureModel, Instruments};
use consistory_scene::Expectation;
use consistory_session::scenario;
use std::cell::Cell;

/// The message latency during exploration. It is longer than the playback of any counterexample.
const FOREVER: Time = 600_000 * MS;

/// The interval between the steps of a counterexample's scenario.
const STEP: Time = 10 * MS;

/// The maximum number of immediately due events that run with the step that caused them. More indicate a bug in the
/// protocol.
const IMMEDIATE_EVENTS_MAX: u32 = 10_000;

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
pub struct ProtocolExploration {
    /// The statistics and violations. Trace steps are statements of the scenario language.
    pub explored: Exploration,
    /// A scenario that reproduces the first violation, if there is one.
    pub scenario: Option<String>,
}

/// Describes, in English, the interleavings that are left out because they are outside a protocol's failure model.
pub fn restriction(spec: &AnySpec) -> Option<&'static str> {
    match spec.failure_model {
        FailureModel::Everything => None,
        FailureModel::Crashes => {
            Some("The protocol assumes a synchronous network, so a timeout fires only while no message is in flight.")
        }
        FailureModel::Nothing => Some(
            "The protocol tolerates no faults, so no node crashes, and a timeout fires only while no message is in flight.",
        ),
    }
}

/// Explores a protocol from `setup` within `bounds`. The other arguments are those of [`explore()`].
pub fn explore_protocol(
    setup: AnySetup,
    bounds: Bounds,
    max_states: u32,
    should_continue: &mut dyn FnMut(Progress) -> bool,
) -> ProtocolExploration {
    let space = Interleavings::new(setup, bounds);
    let mut explored = explore(&space, max_states, should_continue);
    space.merge_reached(&mut explored);
    let scenario = explored.findings.first().map(|violation| space.scenario(violation));
    ProtocolExploration { explored, scenario }
}

/// Scales all of the protocol's durations by the largest common factor that their ranges allow, so that no timer fires
/// on its own during the playback of a counterexample.
fn slow_timers(setup: &mut AnySetup) {
    use consistory_kernel::ParameterKind;
    let room = setup.spec.parameters().into_iter().filter_map(|parameter| {
        match (parameter.kind, parameter.get(&setup.config)) {
            (ParameterKind::Duration(_, max), Setting::Duration(time))
            | (ParameterKind::Range(_, max), Setting::Range(_, time)) => max.checked_div(time),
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
    fn initial(mut world: AnyWorld) -> Self {
        world.stop_counting_delays();
        Self { world, timeouts: 0, crashes: 0, operations: 0 }
    }

    fn copy(&self) -> Self {
        Self { world: self.world.clone(), ..*self }
    }
}

impl Interleavings {
    fn new(mut setup: AnySetup, bounds: Bounds) -> Self {
        setup.network.latency = Latency::Constant(FOREVER);
        setup.policy = ClientPolicy { retry_after: FOREVER, give_up_after: FOREVER };
        slow_timers(&mut setup);
        let property = |property: &consistory_protocol_api::Property| match property.expectation {
            Expectation::Always => Some(Property { id: property.id, kind: Kind::Always }),
            Expectation::Sometimes => Some(Property { id: property.id, kind: Kind::Reachable }),
            Expectation::Eventually => None,
        };
        let known = (0_u8..).zip(setup.spec.properties);
        let (numbers, properties) = known.filter_map(|(number, items)| Some((number, property(items)?))).unzip();
        Self { instruments: setup.spec.instruments(), setup, bounds, properties, numbers, reached: Cell::new(0) }
    }

    /// Applies an edit and runs all immediately due events. Returns `None` if the edit is rejected.
    fn after(&self, mut state: State, edit: &Edit) -> Option<State> {
        let mut journal = Journal::disabled();
        state.world.apply(edit, &mut journal).ok()?;
        let now = state.world.time();
        for _ in 0..IMMEDIATE_EVENTS_MAX {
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
            let fingerprint = world.flight_fingerprint(flight);
            if known.contains(&fingerprint) {
                continue;
            }
            known.push(fingerprint);
            let (from, to, kind) = (flight.from, flight.to, flight.body.kind());
            let mut same_kind =
                flights.iter().filter(|other| (other.from, other.to, other.body.kind()) == (from, to, kind));
            let is_oldest = same_kind.next().is_some_and(|oldest| oldest.id == flight.id);
            // Identify the message by kind if possible, which makes counterexamples easier to read.
            deliveries.push(if is_oldest {
                Edit::NextMessage { from, to, kind: Some(kind), act: MessageAction::Deliver }
            } else {
                Edit::Message(flight.id, MessageAction::Deliver)
            });
        }
        deliveries
    }

    /// Returns the possible next operations. Clients take turns.
    fn operations(&self, state: &State) -> Vec<Edit> {
        let clients = self.setup.clients;
        let number = state.operations;
        if number == self.bounds.operations || clients == 0 {
            return Vec::new();
        }
        let client = ProcessId(self.setup.nodes + u16::from(number) % clients);
        let value = i64::from(number) + 1;
        let invoke = |op| Edit::Invoke { client, op, target: None };
        let listed = self.instruments.explored_operations();
        if listed.is_empty() {
            let kind = if number % 3 == 2 { OpKind::Read } else { OpKind::Write };
            let op = state.world.operation(kind, 0, value).or_else(|| state.world.operation(OpKind::Write, 0, 1));
            return Vec::from_iter(op.map(invoke));
        }
        let parse = |text: &&str| self.setup.spec.parse_op(&text.replace('#', &value.to_string()));
        listed.iter().filter_map(parse).map(invoke).collect()
    }

    /// Replaces the engine's reachability results with those collected on all paths.
    fn merge_reached(&self, explored: &mut Exploration) {
        let is_reached = |index: usize| self.reached.get() >> self.numbers[index] & 1 == 1;
        let goals = self.properties.iter().enumerate().filter(|(_, property)| property.kind == Kind::Reachable);
        let (reached, unreached): (Vec<_>, Vec<_>) = goals.partition(|(index, _)| is_reached(*index));
        let ids = |items: Vec<(usize, &Property)>| items.into_iter().map(|(_, property)| property.id).collect();
        explored.reached = ids(reached);
        explored.unreached = ids(unreached);
    }

    /// Formats a counterexample as a scenario with evenly spaced steps.
    fn scenario(&self, violation: &Violation) -> String {
        let start = Run { setup: self.setup.clone(), edits: Vec::new(), until: 0 };
        let mut text = format!("# Found by model checking: a shortest counterexample.\n{}", start.text());
        let mut time = 0;
        text.extend(violation.trace.iter().skip(1).map(|step| {
            time += STEP;
            format!("at {}ms {step}\n", time / MS)
        }));
        format!("{text}run 10ms\nexpect {} violated\ncursor {}ms\n", violation.property, time / MS + 10)
    }
}

impl Space for Interleavings {
    type State = State;
    type Label = Edit;

    fn properties(&self) -> &[Property] {
        &self.properties
    }

    fn initial(&self, visit: &mut impl FnMut(State)) {
        let world = self.setup.world(&mut Journal::disabled()).expect("the explored setup is valid");
        visit(State::initial(world));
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
        let model = self.setup.spec.failure_model;
        let may_time_out = model == FailureModel::Everything || state.world.flights().next().is_none();
        for node in (0..self.setup.nodes).map(ProcessId) {
            match state.world.process(node).map(|process| process.status) {
                Some(ProcessStatus::Crashed) => go(Edit::Restart(node), |_| {}),
                Some(ProcessStatus::Up) => {
                    let waits = state.world.armed_timers(node).any(|armed| armed.times_out);
                    if waits && may_time_out && state.timeouts < self.bounds.timeouts {
                        go(Edit::Rearm(node, 0), |next| next.timeouts += 1);
                    }
                    if model != FailureModel::Nothing && state.crashes < self.bounds.crashes {
                        go(Edit::Crash(node, DiskOutcome::Kept), |next| next.crashes += 1);
                    }
                }
                Some(ProcessStatus::Paused | ProcessStatus::Absent) | None => {}
            }
        }
        for operation in self.operations(state) {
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
            Kind::Always => !state.world.violations().iter().any(|violation| violation.property == number),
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

#[cfg(test)]
mod tests {
    use super::*;
    use consistory_kernel::Chooser;
    use consistory_protocols::SPECS;
    use std::collections::{BTreeMap, BTreeSet, VecDeque};

    /// The number of states to expand for each protocol.
    const STATES: usize = 2_500;
    /// The fewest states to expand. With this many, every protocol reaches some state twice.
    const STATES_MIN: usize = 250;

    /// The search keeps one of the states with a fingerprint, so the others must not lead anywhere else.
    #[test]
    fn states_with_the_same_fingerprint_have_the_same_successors() {
        let states = consistory_sampling::count(STATES).max(STATES_MIN);
        let mut failures = Vec::new();
        for spec in SPECS {
            let setup =
                AnySetup { nodes: 3.max(spec.control_nodes + 2).min(spec.nodes_max), clients: 1, ..spec.defaults() };
            let space = Interleavings::new(setup, Bounds { crashes: 1, ..Bounds::default() });
            // A fingerprint leaves out the random streams. With this tape, every draw but a latency is out of range,
            // and gives its lowest value.
            let chooser = Chooser::tape(0, vec![FOREVER; 10_000].into());
            let world = spec.boot(&space.setup, chooser, &mut Journal::disabled()).unwrap();
            let mut queue = VecDeque::from([(State::initial(world), String::new())]);
            let mut known = BTreeMap::<u64, (BTreeSet<u64>, String)>::new();
            let mut repeated = 0;
            for _ in 0..states {
                let Some((state, path)) = queue.pop_front() else { break };
                let mut successors = Vec::new();
                space.successors(&state, &mut |edit, next| successors.push((edit, next)));
                let after: BTreeSet<_> = successors.iter().map(|(_, next)| space.fingerprint(next)).collect();
                if let Some((expected, other_path)) = known.get(&space.fingerprint(&state)) {
                    repeated += 1;
                    if *expected != after {
                        failures.push((spec.id, path, other_path.clone()));
                        break;
                    }
                    continue;
                }
                let successors = successors.into_iter().take(states.saturating_sub(queue.len()));
                queue.extend(successors.map(|(edit, next)| (next, format!("{path}{}; ", space.describe(&edit)))));
                known.insert(space.fingerprint(&state), (after, path));
            }
            assert!(repeated > 0, "{}: no two states were compared", spec.id);
        }
        assert!(failures.is_empty(), "these paths lead to one fingerprint: {failures:#?}");
    }
}
