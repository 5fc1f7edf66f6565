//! Runs of random actions, which show whether a setting has an effect.

use crate::statements::{FAULTS, draw, execute, pick, protocol_statements};
use consistory_kernel::{AnyWorld, Chooser, Counters, Edit, Journal, MS, Moment, OpKind, ProcessId, Time};
use consistory_protocol_api::AnySetup;

/// The maximum number of events in a run.
const EVENTS_MAX: u32 = 4_000;
/// The maximum number of actions in a run.
const ACTIONS_MAX: i64 = 60;

/// A run of random actions. The seed determines the actions, whatever the parameters.
pub struct RandomRun<'a> {
    setup: &'a AnySetup,
    world: AnyWorld,
    rng: Chooser,
    /// A statement that is executed before each action.
    extra_statement: Option<&'a str>,
    /// The number of actions so far. A client's write uses this number as its value.
    actions: i64,
    /// The observation after each action so far. They are kept so that a run is simulated only once, however many
    /// other runs it is compared with.
    observations: Vec<Observation>,
    is_over: bool,
}

impl<'a> RandomRun<'a> {
    /// Starts a run, which executes `extra_statement` before each action.
    pub fn new(setup: &'a AnySetup, seed: u64, extra_statement: Option<&'a str>) -> Self {
        let world = AnySetup { seed, ..setup.clone() }.world(&mut Journal::disabled()).expect("the setup is valid");
        Self {
            setup,
            world,
            rng: Chooser::seeded(seed),
            extra_statement,
            actions: 0,
            observations: Vec::new(),
            is_over: false,
        }
    }

    /// Returns whether the counts of messages and operations ever differ from those of another run.
    pub fn differs_in_traffic(&mut self, other: Self) -> bool {
        self.differs_by(other, |one, other| one.counters != other.counters)
    }

    /// Returns whether anything ever differs from another run.
    pub(crate) fn differs(&mut self, other: RandomRun<'_>) -> bool {
        self.differs_by(other, |one, other| one != other)
    }

    /// Advances both runs in lockstep. Returns `true` once their observations differ, or `false` once either run is
    /// over.
    fn differs_by(&mut self, mut other: RandomRun<'_>, differ: fn(&Observation, &Observation) -> bool) -> bool {
        let mut action = 0;
        while let Some(observation) = self.observation_after(action)
            && let Some(other_observation) = other.observation_after(action)
        {
            if differ(observation, other_observation) {
                return true;
            }
            action += 1;
        }
        false
    }

    /// Returns the observation after the action with this index, or `None` if the run ends before it.
    fn observation_after(&mut self, action: usize) -> Option<&Observation> {
        while self.observations.len() <= action && !self.is_over {
            self.is_over = !self.advance();
            self.observations.push(self.observe());
        }
        self.observations.get(action)
    }

    fn observe(&self) -> Observation {
        let Self { setup, world, extra_statement, .. } = self;
        Observation {
            // The digest covers the executed statements themselves, so runs with different extra statements always have
            // different digests. The fingerprint covers only the resulting state.
            state: if extra_statement.is_some() { setup.spec.instruments().fingerprint(world) } else { world.digest() },
            counters: world.counters(),
            next_time: world.next_time(),
            reached: world.reached(),
            metrics: setup.spec.inspector().figures(world).iter().map(|metric| metric.value).collect(),
        }
    }

    /// Draws one of `count` processes whose ids start at `first`. The nodes come first, and then the clients.
    fn draw_process(&mut self, first: u16, count: u16) -> ProcessId {
        ProcessId(first + u16::try_from(draw(&mut self.rng, count.into())).expect("the index is below `count`"))
    }

    fn execute(&mut self, statement: &str) {
        let node = self.draw_process(0, self.setup.nodes);
        execute(self.setup, &mut self.world, statement, node);
    }

    fn execute_any(&mut self, statements: &[&str]) {
        let statement = *pick(&mut self.rng, statements);
        self.execute(statement);
    }

    /// Makes every client send one of the protocol's random scripts. If the protocol has no scripts, one random
    /// client sends a random operation.
    fn invoke(&mut self) {
        let random_client = self.draw_process(self.setup.nodes, self.setup.clients);
        let scripts = self.setup.spec.random_scripts();
        if !scripts.is_empty() {
            for client in 1..=self.setup.clients {
                // In a script, `#` stands for a unique value, and `; ` separates the operations.
                let script = pick(&mut self.rng, scripts).replace('#', &self.actions.to_string());
                for operation in script.split("; ") {
                    self.execute(&format!("client c{client} {operation}"));
                }
            }
            return;
        }
        let target = Some(self.draw_process(0, self.setup.nodes));
        let kinds = [OpKind::Write, OpKind::Read, OpKind::CompareAndSet, OpKind::Append, OpKind::ReadList];
        // Any key and value will do to find out whether the protocol supports a kind of operation.
        let is_supported = |kind: &OpKind| self.world.operation(*kind, 0, 1).is_some();
        let kinds: Vec<_> = kinds.into_iter().filter(is_supported).collect();
        if kinds.is_empty() {
            return;
        }
        let kind = *pick(&mut self.rng, &kinds);
        let key = *pick(&mut self.rng, &[0, 1]);
        if let Some(op) = self.world.operation(kind, key, self.actions) {
            let _ = self.world.apply(&Edit::Invoke { client: random_client, op, target }, &mut Journal::disabled());
        }
    }

    fn event_count(&self) -> u32 {
        self.world.steps().0
    }

    /// Performs an action and lets time pass. Returns `false` once the run is over.
    fn advance(&mut self) -> bool {
        self.actions += 1;
        if let Some(statement) = self.extra_statement {
            self.execute(statement);
        }
        // The `set` statements are left out, because they would change the configuration under test.
        let own: Vec<&str> =
            protocol_statements(self.setup.spec).filter(|statement| !statement.starts_with("set ")).collect();
        // Half of the actions are requests, a quarter are the protocol's own statements, and the rest are faults.
        match draw(&mut self.rng, 4) {
            0 | 1 if self.setup.clients > 0 => self.invoke(),
            2 if !own.is_empty() => self.execute_any(&own),
            _ => self.execute_any(FAULTS),
        }
        let wait = *pick(&mut self.rng, &[0, 10, 25, 60, 200, 1_000]) * MS;
        let end = Moment::after(self.world.time() + wait);
        while self.event_count() < EVENTS_MAX && self.world.is_due(end) {
            if !self.world.step(&mut Journal::disabled()) {
                break;
            }
        }
        let goes_on = self.event_count() < EVENTS_MAX && self.world.halted().is_none() && self.actions < ACTIONS_MAX;
        if goes_on {
            // No event is due before `end`, so this only advances the clock.
            self.world.run_to(end, &mut Journal::disabled());
        }
        goes_on
    }
}

/// What is compared after each action.
#[derive(PartialEq)]
struct Observation {
    /// The run's digest, or the fingerprint of its state if it has an extra statement.
    state: u64,
    counters: Counters,
    next_time: Option<Time>,
    /// A bit for each `Sometimes` property that the run has reached.
    reached: u64,
    metrics: Vec<Option<u64>>,
}
