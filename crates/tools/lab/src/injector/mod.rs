//! Seeded random fault injection with client load, and the healing that follows it.
//!
//! The injector is protocol-independent. It aims its faults using only generic state: which nodes are up, which
//! messages are in flight, and which node was last marked as leader. It records its actions as edits, so the result is
//! an ordinary [`Run`].

mod actions;
mod continuation;

use crate::profile::FaultProfile;
use crate::rng::Rng;
use crate::{Run, profile};
use consistory_kernel::{
    AnyWorld, Edit, Fate, Journal, MS, MarkKind, MessageAction, Moment, OpKind, ProcessId, ProcessStatus, StepId, Time,
};
use consistory_protocol_api::oracle::RunRecord;
use consistory_protocol_api::{AnySetup, AnySpec};
use consistory_session::views::halt::Halt;
use continuation::Continuation;

/// What crashes do to disks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskFaults {
    /// Persisted state survives every crash.
    Kept,
    /// Some crashes erase the disk, which is outside most protocols' failure model.
    SometimesLost,
}

/// The number of objects that clients operate on.
pub(crate) const OBJECTS: u32 = 2;

/// How long the injector waits for a new leader before it acts anyway, in microseconds.
const LEADER_WAIT: Time = 400 * MS;

/// Drives a run with random faults and client operations.
pub struct FaultInjector {
    setup: AnySetup,
    world: AnyWorld,
    journal: Journal,
    edits: Vec<(Moment, Edit)>,
    rng: Rng,
    profile: FaultProfile,
    disks: DiskFaults,
    /// The value of the last write. Each write has a unique value.
    value: i64,
    /// The last two nodes that were made to time out together.
    candidates: [ProcessId; 2],
    continuation: Continuation,
}

impl FaultInjector {
    /// Creates the injector for a seed, which determines both the cluster and the fault profile.
    pub fn new(spec: &'static AnySpec, seed: u64, mutants: u32, disks: DiskFaults) -> Self {
        let mut rng = Rng::new(seed);
        let profile = FaultProfile::draw(&mut rng);
        let setup = profile::cluster(spec, seed, mutants, profile.strategy, &mut rng);
        let mut journal = Journal::from_step(StepId(0));
        let mut world = setup.world(&mut journal).expect("the generated setup is valid");
        world.count_evaluations(spec.properties.len());
        Self {
            setup,
            world,
            journal,
            edits: Vec::new(),
            rng,
            profile,
            disks,
            value: 0,
            candidates: [ProcessId(0); 2],
            continuation: Continuation::default(),
        }
    }

    /// Restarts the run with lower resource limits, which the generated clusters do not otherwise reach.
    #[cfg(test)]
    pub(crate) fn with_limits(mut self, limits: consistory_kernel::Limits) -> Self {
        self.setup.limits = limits;
        self.journal = Journal::from_step(StepId(0));
        self.world = self.setup.world(&mut self.journal).expect("the generated setup is valid");
        self.world.count_evaluations(self.setup.spec.properties.len());
        self
    }

    /// Injects faults until all are spent or `stop` returns `true` after a step.
    pub fn inject(&mut self, stop: &impl Fn(&AnyWorld) -> bool) {
        for _ in 0..self.profile.actions {
            if !self.wait(stop) {
                return;
            }
            let act = self.profile.act(&mut self.rng);
            self.act(act);
            if stop(&self.world) {
                return;
            }
        }
    }

    /// Clears every fault, and resets the network and the live parameters to the protocol's defaults.
    pub fn heal(&mut self) {
        let defaults = self.setup.spec.defaults();
        self.apply(Edit::Calm);
        for node in self.nodes(ProcessStatus::Absent) {
            self.apply(Edit::Join(node));
        }
        let latency = defaults.network.latency.clone();
        let slow: Vec<_> = self.world.network().link_latency.keys().copied().collect();
        for (from, to) in slow {
            self.apply(Edit::LinkLatency(from, to, latency.clone()));
        }
        self.apply(Edit::Latency(latency));
        self.apply(Edit::Loss(defaults.network.loss));
        self.apply(Edit::Duplication(defaults.network.duplicate));
        self.apply(Edit::Reordering(defaults.network.reorder));
        for (number, parameter) in (0_u8..).zip(self.setup.spec.parameters()) {
            let setting = parameter.get(&defaults.config);
            if parameter.live && parameter.get(&self.world.any_config()) != setting {
                self.apply(Edit::Tune(number, setting));
            }
        }
        let held = |fate| matches!(fate, Fate::Held { .. });
        let held: Vec<_> = self.world.flights().filter(|flight| held(flight.fate)).map(|flight| flight.id).collect();
        for message in held {
            self.apply(Edit::Message(message, MessageAction::Release));
        }
    }

    /// Runs until `condition` holds after a step. Returns `false` if it does not hold within `within` microseconds.
    pub fn run_until(&mut self, within: Time, condition: impl Fn(&AnyWorld) -> bool) -> bool {
        let deadline = self.world.time() + within;
        loop {
            if condition(&self.world) {
                return true;
            }
            let is_due = self.world.next_time().is_some_and(|next| next <= deadline);
            if !is_due || !self.world.step(&mut self.journal) {
                self.world.run_to(Moment::after(deadline), &mut self.journal);
                return condition(&self.world);
            }
        }
    }

    /// Makes the first client invoke a write. Returns whether the invocation was accepted.
    pub fn write(&mut self) -> bool {
        self.value += 1;
        let Some(op) = self.world.operation(OpKind::Write, 0, self.value) else { return false };
        self.apply(Edit::Invoke { client: ProcessId(self.setup.nodes), op, target: None })
    }

    /// Makes the first client read an object. Returns whether the protocol has this kind of read.
    pub(crate) fn read(&mut self, kind: OpKind, key: u32) -> bool {
        let Some(op) = self.world.operation(kind, key, 0) else { return false };
        self.apply(Edit::Invoke { client: ProcessId(self.setup.nodes), op, target: None })
    }

    /// Ends the partition that [`FaultInjector::isolate`] created.
    pub(crate) fn reconnect(&mut self) {
        self.apply(Edit::Heal);
    }

    /// Returns the run so far for an oracle, given the step at which the final reads began.
    pub(crate) fn record(&self, recovered: StepId) -> RunRecord<'_> {
        RunRecord::new(&self.setup, &self.edits, self.journal.operations(), recovered)
    }

    /// Partitions `nodes` from the other nodes. Clients can still reach every node.
    pub(crate) fn isolate(&mut self, nodes: Vec<ProcessId>) {
        let others = self.all_nodes().into_iter().filter(|node| !nodes.contains(node)).collect();
        self.apply(Edit::Partition(vec![nodes, others]));
    }

    /// Returns the protocol.
    pub fn spec(&self) -> &'static AnySpec {
        self.setup.spec
    }

    /// Returns the current world.
    pub fn world(&self) -> &AnyWorld {
        &self.world
    }

    /// Returns when and why the run stopped, if it has reached a limit.
    pub(crate) fn halt(&self) -> Option<Halt> {
        Halt::recorded(&self.world, &self.journal)
    }

    /// Returns the edits so far as a run that ends now, or where it reached a limit.
    pub fn into_run(self) -> Run {
        let until = self.halt().map_or(self.world.time(), |halt| halt.time);
        Run { until, setup: self.setup, edits: self.edits }
    }

    /// Advances time to the next action. Returns `false` if `stop` ended the run.
    fn wait(&mut self, stop: &impl Fn(&AnyWorld) -> bool) -> bool {
        let gap = if self.rng.percent(self.profile.leader_wait_percent) {
            let before = self.last_leader().map(|(step, _)| step);
            let is_new = |injector: &Self| injector.last_leader().map(|(step, _)| step) != before;
            if !self.advance_to(self.world.time() + LEADER_WAIT, stop, is_new) {
                return false;
            }
            // How far a new leader gets before the next fault decides the outcome of its term.
            if self.rng.percent(50) { self.rng.magnitude(100, 60 * MS) } else { self.rng.between(0, 120 * MS) }
        } else {
            self.rng.magnitude(100, self.profile.gap)
        };
        self.advance_to(self.world.time() + gap, stop, |_| false)
    }

    /// Processes the events up to time `to`, or until `is_done` holds. Returns `false` if `stop` ended the run.
    fn step_to(&mut self, to: Time, stop: &impl Fn(&AnyWorld) -> bool, is_done: impl Fn(&Self) -> bool) -> bool {
        while self.world.next_time().is_some_and(|next| next <= to) && self.world.step(&mut self.journal) {
            if stop(&self.world) {
                return false;
            }
            if is_done(self) {
                return true;
            }
        }
        self.world.run_to(Moment::after(to), &mut self.journal);
        true
    }

    /// Applies and records an edit. Returns `false` and skips it if it is rejected.
    fn apply(&mut self, edit: Edit) -> bool {
        let moment = self.world.moment();
        let applied = self.continuation.allows(&edit) && self.world.apply(&edit, &mut self.journal).is_ok();
        if applied {
            self.continuation.count(&edit);
            self.edits.push((moment, edit));
        }
        applied
    }

    fn any_node(&mut self) -> ProcessId {
        let nodes = self.all_nodes();
        self.rng.pick(&nodes)
    }

    fn all_nodes(&self) -> Vec<ProcessId> {
        (0..self.setup.nodes).map(ProcessId).collect()
    }

    fn nodes(&self, status: ProcessStatus) -> Vec<ProcessId> {
        let is = |id: &ProcessId| self.world.process(*id).is_some_and(|process| process.status == status);
        self.all_nodes().into_iter().filter(is).collect()
    }

    /// Returns the node that was last marked as leader, with the step of that mark.
    fn last_leader(&self) -> Option<(StepId, ProcessId)> {
        let mark = self.journal.marked().rev().find(|note| note.mark == Some(MarkKind::Leader));
        mark.map(|note| (note.step, note.actor)).or(self.continuation.leader)
    }
}
