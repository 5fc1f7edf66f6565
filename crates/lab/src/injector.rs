//! Seeded random fault injection with client load, and the healing that follows it.
//!
//! The injector is protocol-independent. It aims its faults using only generic state: which nodes are up, which
//! messages are in flight, and which node was last marked as leader. It records its actions as edits, so the result is
//! an ordinary [`Run`].

use crate::Run;
use crate::profile::{self, Act, Style, Temper};
use crate::rng::Dice;
use consistory_kernel::{
    AnyWorld, DiskFate, Edit, Fate, Journal, MS, MarkKind, MessageAct, Moment, OpKind, Opaque, ProcessId,
    ProcessStatus, StepId, Time,
};
use consistory_protocols::{AnySetup, AnySpec, Bears};
use consistory_session::scenario::edits_of_statement;

/// What crashes do to disks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disks {
    /// Persisted state survives every crash.
    Kept,
    /// Some crashes erase the disk, which is outside most protocols' failure model.
    SometimesLost,
}

/// How long the injector waits for a new leader before it acts anyway, in microseconds.
const LEADER_WAIT: Time = 400 * MS;

/// Drives a run with random faults and client operations.
pub struct Storm {
    setup: AnySetup,
    world: AnyWorld,
    journal: Journal,
    edits: Vec<(Moment, Edit)>,
    dice: Dice,
    temper: Temper,
    disks: Disks,
    /// The value of the last write. Each write has a unique value.
    value: i64,
    /// The last two nodes that were made to time out together.
    rivals: [ProcessId; 2],
}

impl Storm {
    /// Creates the injector for a seed, which determines both the cluster and the fault profile.
    pub fn new(spec: &'static AnySpec, seed: u64, mutants: u32, disks: Disks) -> Self {
        let mut dice = Dice::new(seed);
        let temper = Temper::draw(&mut dice);
        let setup = profile::cluster(spec, seed, mutants, temper.style, &mut dice);
        let mut journal = Journal::from_step(StepId(0));
        let world = setup.world(&mut journal).expect("the generated setup is valid");
        Self { setup, world, journal, edits: Vec::new(), dice, temper, disks, value: 0, rivals: [ProcessId(0); 2] }
    }

    /// Injects faults until all are spent or `stop` returns `true` after a step.
    pub fn rage(&mut self, stop: &impl Fn(&AnyWorld) -> bool) {
        for _ in 0..self.temper.acts {
            if !self.wait(stop) {
                return;
            }
            let act = self.temper.act(&mut self.dice);
            self.act(borne(self.setup.spec, act));
            if stop(&self.world) {
                return;
            }
        }
    }

    /// Clears every fault, and resets the network and the live parameters to the protocol's defaults.
    pub fn calm(&mut self) {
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
            self.apply(Edit::Message(message, MessageAct::Release));
        }
    }

    /// Runs until `condition` holds after a step. Returns `false` if it does not hold within `within` microseconds.
    pub fn run_until(&mut self, within: Time, so: impl Fn(&AnyWorld) -> bool) -> bool {
        let deadline = self.world.time() + within;
        loop {
            if so(&self.world) {
                return true;
            }
            let is_due = self.world.next_time().is_some_and(|next| next <= deadline);
            if !is_due || !self.world.step(&mut self.journal) {
                self.world.run_to(Moment::after(deadline), &mut self.journal);
                return so(&self.world);
            }
        }
    }

    /// Makes the first client invoke a write. Returns whether the invocation was accepted.
    pub fn write(&mut self) -> bool {
        self.value += 1;
        let Some(op) = self.world.operation(OpKind::Write, 0, self.value) else { return false };
        self.apply(Edit::Invoke { client: ProcessId(self.setup.nodes), op, target: None })
    }

    /// Partitions `nodes` from the other nodes. Clients can still reach every node.
    pub fn cut_off(&mut self, nodes: Vec<ProcessId>) {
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

    /// Returns the edits so far as a run that ends now.
    pub fn into_run(self) -> Run {
        Run { until: self.world.time(), setup: self.setup, edits: self.edits }
    }

    /// Advances time to the next action. Returns `false` if `stop` ended the run.
    fn wait(&mut self, stop: &impl Fn(&AnyWorld) -> bool) -> bool {
        if self.dice.percent(self.temper.patience) {
            let before = self.last_leader().map(|(step, _)| step);
            let deadline = self.world.time() + LEADER_WAIT;
            let is_new = |storm: &Self| storm.last_leader().map(|(step, _)| step) != before;
            if !self.pass(deadline, stop, is_new) {
                return false;
            }
            // How far a new leader gets before the next fault decides the outcome of its term.
            let gap =
                if self.dice.percent(50) { self.dice.magnitude(100, 60 * MS) } else { self.dice.between(0, 120 * MS) };
            return self.pass(self.world.time() + gap, stop, |_| false);
        }
        let gap = self.dice.magnitude(100, self.temper.gap);
        self.pass(self.world.time() + gap, stop, |_| false)
    }

    /// Advances to time `to`, or until `is_done` holds. Returns `false` if `stop` ended the run.
    fn pass(&mut self, to: Time, stop: &impl Fn(&AnyWorld) -> bool, enough: impl Fn(&Self) -> bool) -> bool {
        while self.world.next_time().is_some_and(|next| next <= to) && self.world.step(&mut self.journal) {
            if stop(&self.world) {
                return false;
            }
            if enough(self) {
                return true;
            }
        }
        self.world.run_to(Moment::after(to), &mut self.journal);
        true
    }

    fn act(&mut self, act: Act) {
        match act {
            Act::Invoke if !self.spec().tried.is_empty() && (self.setup.clients == 0 || self.dice.percent(50)) => {
                self.say();
            }
            Act::Invoke => self.invoke(),
            Act::Crash => self.crash(),
            Act::Restart => self.restart(),
            Act::Bounce => self.bounce(),
            Act::Blackout => self.blackout(),
            Act::Pause => self.pause(),
            Act::Resume => {
                let paused = self.nodes(ProcessStatus::Paused);
                let node = self.dice.pick_any(&paused);
                self.apply_any(node.map(Edit::Resume));
            }
            Act::TimeOut => {
                let node = self.any_node();
                self.apply(Edit::Rearm(node, 0));
            }
            Act::Rivals => self.rivals(),
            Act::Depose => self.depose(),
            Act::Cut => self.cut(),
            Act::Mend => {
                let cuts: Vec<_> = self.world.network().cuts().collect();
                let link = self.dice.pick_any(&cuts);
                self.apply_any(link.map(|(from, to)| Edit::Mend(from, to)));
            }
            Act::Partition => self.divide(),
            Act::Heal => {
                self.apply(Edit::Heal);
            }
            Act::Skew => {
                let (node, ppm) = (self.any_node(), self.dice.pick(&[-400_000, -50_000, 0, 50_000, 500_000]));
                self.apply(Edit::Skew(node, ppm));
            }
            Act::Loss => {
                let loss = self.dice.pick(&[0, 20_000, 200_000, 500_000]);
                self.apply(Edit::Loss(loss));
            }
            Act::Duplication => {
                let duplicate = self.dice.pick(&[0, 20_000, 300_000]);
                self.apply(Edit::Duplication(duplicate));
            }
            Act::Latency => {
                let latency = profile::latency(&mut self.dice);
                self.apply(Edit::Latency(latency));
            }
            Act::SlowLink => {
                let (from, to) = (self.victim(), self.any_node());
                let latency = profile::latency(&mut self.dice);
                self.apply(Edit::LinkLatency(from, to, latency));
            }
            Act::Message => self.meddle(),
            Act::Slow => {
                let (node, time) = (self.victim(), self.dice.pick(&[0, MS, 10 * MS, 40 * MS]));
                self.apply(Edit::Slow(node, time));
            }
            Act::SlowDisk => {
                let (node, time) = (self.victim(), self.dice.pick(&[0, MS, 20 * MS, 100 * MS]));
                self.apply(Edit::SlowDisk(node, time));
            }
            Act::Jump => {
                let (node, by) = (self.any_node(), self.dice.pick(&[-300_000, -20_000, 20_000, 300_000]));
                self.apply(Edit::Jump(node, by));
            }
            Act::Flap => {
                let (from, to) = (self.victim(), self.any_node());
                let (up, down) = (self.dice.magnitude(MS, 300 * MS), self.dice.magnitude(MS, 300 * MS));
                self.apply(Edit::Flap { from, to, up, down });
            }
            Act::Reordering => {
                let reorder = self.dice.pick(&[0, 20_000, 300_000]);
                self.apply(Edit::Reordering(reorder));
            }
        }
    }

    /// Makes an idle client invoke a random operation.
    fn invoke(&mut self) {
        let clients = (self.setup.nodes..self.setup.nodes + self.setup.clients).map(ProcessId);
        let idle = |id: &ProcessId| self.world.client(*id).is_some_and(|client| client.pending.is_none());
        let idle: Vec<_> = clients.filter(idle).collect();
        let Some(client) = self.dice.pick_any(&idle) else { return };
        self.value += 1;
        let (kind, key) = (self.dice.between(0, 3), self.dice.between(0, 3));
        let Some(op) = some_operation(&self.world, kind, key, self.value) else { return };
        // Target the leader or a random node.
        let target =
            if self.dice.percent(60) { self.last_leader().map(|(_, node)| node) } else { Some(self.any_node()) };
        self.apply(Edit::Invoke { client, op, target });
    }

    /// Runs one of the scenario statements that the protocol lists for fault injection.
    fn say(&mut self) {
        let mut text = self.dice.pick(self.setup.spec.tried).to_owned();
        while text.contains('?') {
            let node = self.any_node();
            text = text.replacen('?', &self.setup.names().name(node), 1);
        }
        for edit in edits_of_statement(&self.setup, &text).unwrap_or_default() {
            self.apply(edit);
        }
    }

    fn crash(&mut self) {
        let node = self.victim();
        if self.may_stop(node) {
            let disk = self.disk();
            self.apply(Edit::Crash(node, disk));
        }
    }

    fn pause(&mut self) {
        let node = self.victim();
        if self.may_stop(node) {
            self.apply(Edit::Pause(node));
        }
    }

    /// Cuts a link in one or both directions.
    fn cut(&mut self) {
        let (from, to) = (self.victim(), self.any_node());
        self.apply(Edit::Cut(from, to));
        if self.dice.percent(60) {
            self.apply(Edit::Cut(to, from));
        }
    }

    /// Restarts one crashed node, or all of them.
    fn restart(&mut self) {
        let crashed = self.nodes(ProcessStatus::Crashed);
        if self.dice.percent(25) {
            for node in crashed {
                self.apply(Edit::Restart(node));
            }
        } else if let Some(node) = self.dice.pick_any(&crashed) {
            self.apply(Edit::Restart(node));
        }
    }

    /// Crashes and immediately restarts a node. In contested elections it prefers a voter to a candidate.
    fn bounce(&mut self) {
        let voters: Vec<_> = self.all_nodes().into_iter().filter(|node| !self.rivals.contains(node)).collect();
        let voter = self.dice.pick_any(&voters).filter(|_| self.temper.style == Style::Rivalry);
        let node = voter.unwrap_or_else(|| self.victim());
        let disk = self.disk();
        if self.apply(Edit::Crash(node, disk)) {
            self.apply(Edit::Restart(node));
        }
    }

    fn blackout(&mut self) {
        if self.temper.spares_majority {
            return self.bounce();
        }
        let spared = self.any_node();
        for node in self.all_nodes() {
            self.apply(Edit::Crash(node, DiskFate::Kept));
        }
        let left_down = self.dice.percent(50);
        for node in self.all_nodes().into_iter().filter(|node| !left_down || *node != spared) {
            self.apply(Edit::Restart(node));
        }
    }

    fn rivals(&mut self) {
        let (one, other) = (self.any_node(), self.any_node());
        self.rivals = [one, other];
        self.apply(Edit::Rearm(one, 0));
        self.apply(Edit::Rearm(other, 0));
    }

    /// Crashes or isolates the leader and restarts earlier leaders. A series of short terms makes the logs diverge as
    /// in Figure 8 of the Raft paper.
    fn depose(&mut self) {
        let Some((_, leader)) = self.last_leader() else { return };
        for node in self.nodes(ProcessStatus::Crashed) {
            self.apply(Edit::Restart(node));
        }
        if self.dice.percent(50) {
            self.apply(Edit::Heal);
            self.apply(Edit::Crash(leader, DiskFate::Kept));
        } else {
            // Unlike a crash, this also loses the messages that the leader has just sent.
            let others = self.all_nodes().into_iter().filter(|node| *node != leader).collect();
            self.apply(Edit::Partition(vec![vec![leader], others]));
        }
        let others: Vec<_> = self.nodes(ProcessStatus::Up).into_iter().filter(|node| *node != leader).collect();
        let next = self.dice.pick_any(&others);
        let soon = self.dice.magnitude(100, 30 * MS);
        self.apply_any(next.map(|node| Edit::Rearm(node, soon)));
    }

    /// Partitions the nodes and some clients, either one node against the rest or at random, sometimes with a bridge
    /// node.
    fn divide(&mut self) {
        let mut groups = [Vec::new(), Vec::new()];
        let alone = self.victim();
        let at_random = self.dice.percent(50);
        for node in self.all_nodes() {
            let side = if at_random { self.dice.percent(50) } else { node == alone };
            groups[usize::from(side)].push(node);
        }
        for client in (self.setup.nodes..self.setup.nodes + self.setup.clients).map(ProcessId) {
            if self.dice.percent(50) {
                groups[usize::from(self.dice.percent(50))].push(client);
            }
        }
        if self.dice.percent(15) {
            let bridge = self.any_node();
            for group in groups.iter_mut().filter(|group| !group.contains(&bridge)) {
                group.push(bridge);
            }
        }
        let groups: Vec<_> = groups.into_iter().filter(|group| !group.is_empty()).collect();
        self.apply(Edit::Partition(groups));
    }

    /// Applies a random action to a message in flight.
    fn meddle(&mut self) {
        let flights: Vec<_> = self.world.flights().map(|flight| flight.id).collect();
        let Some(message) = self.dice.pick_any(&flights) else { return };
        let delay = self.dice.magnitude(MS, 500 * MS);
        let act = self.dice.pick(&[
            MessageAct::Drop,
            MessageAct::Delay(delay),
            MessageAct::Delay(delay),
            MessageAct::Deliver,
            MessageAct::Duplicate,
            MessageAct::Hold,
            MessageAct::Release,
        ]);
        self.apply(Edit::Message(message, act));
    }

    /// Applies and records an edit. Returns `false` and skips it if it is rejected.
    fn apply(&mut self, edit: Edit) -> bool {
        let moment = self.world.moment();
        let applied = self.world.apply(&edit, &mut self.journal).is_ok();
        if applied {
            self.edits.push((moment, edit));
        }
        applied
    }

    fn apply_any(&mut self, edit: Option<Edit>) {
        if let Some(edit) = edit {
            self.apply(edit);
        }
    }

    fn disk(&mut self) -> DiskFate {
        match self.disks {
            Disks::SometimesLost if self.dice.percent(20) => DiskFate::Lost,
            Disks::SometimesLost | Disks::Kept => DiskFate::Kept,
        }
    }

    /// Returns whether `node` is up and may be stopped, given the profile's majority rule.
    fn may_stop(&self, node: ProcessId) -> bool {
        let down = self.all_nodes().len() - self.nodes(ProcessStatus::Up).len();
        let is_up = self.world.process(node).is_some_and(|process| process.status == ProcessStatus::Up);
        is_up && (!self.temper.spares_majority || 2 * (down + 1) < self.all_nodes().len())
    }

    /// Returns the last leader with the profile's targeting probability, and otherwise a random node.
    fn victim(&mut self) -> ProcessId {
        let aimed = self.dice.percent(self.temper.aim);
        let leader = self.last_leader().map(|(_, node)| node).filter(|_| aimed);
        leader.unwrap_or_else(|| self.any_node())
    }

    fn any_node(&mut self) -> ProcessId {
        let nodes = self.all_nodes();
        self.dice.pick(&nodes)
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
        let mut marked = self.journal.marked().rev();
        marked.find(|note| note.mark == Some(MarkKind::Leader)).map(|note| (note.step, note.actor))
    }
}

/// Returns `action`, or its closest substitute within the protocol's failure model.
fn borne(spec: &'static AnySpec, act: Act) -> Act {
    match (spec.bears, act) {
        (Bears::Everything, _)
        | (_, Act::Invoke)
        | (Bears::Crashes, Act::Crash | Act::Restart | Act::Bounce | Act::Blackout) => act,
        (Bears::Crashes, Act::Pause | Act::Depose | Act::Cut | Act::Partition) => Act::Crash,
        (Bears::Crashes, Act::Resume | Act::Mend | Act::Heal) => Act::Restart,
        (Bears::Crashes | Bears::Nothing, _) => Act::Invoke,
    }
}

/// Creates an operation of one of four kinds on one of two objects. Falls back to a read or write if the protocol lacks
/// that kind.
fn some_operation(world: &AnyWorld, kind: u64, key: u64, value: i64) -> Option<Opaque> {
    let wanted = match kind {
        0 => OpKind::Write,
        1 if key < 2 => OpKind::Read,
        1 => OpKind::ReadList,
        2 => OpKind::CompareAndSet,
        _ => OpKind::Append,
    };
    let plain = if kind.is_multiple_of(2) { OpKind::Write } else { OpKind::Read };
    let number = u32::try_from(key % 2).unwrap_or(0);
    world.operation(wanted, number, value).or_else(|| world.operation(plain, number, value))
}
