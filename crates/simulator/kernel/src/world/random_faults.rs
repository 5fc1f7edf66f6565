//! Faults that the kernel schedules itself: random fault injection and flapping links.

use super::AnyWorld;
use crate::journal::{Journal, MarkKind, StepKind};
use crate::network::UNSCHEDULED;
use crate::queue::EventKind;
use crate::random_faults::{ActiveFault, InjectionState};
use crate::{
    Behaviour, ByzantineFault, DiskOutcome, Fact, MS, ProcessId, ProcessStatus, Purpose, RandomFaults, StepId, Time,
    notes,
};
use std::rc::Rc;

/// The number of kinds of random faults.
const KINDS: u64 = 7;

/// The further kinds for a protocol with Byzantine faults.
const BEHAVIOURS: [Behaviour; 3] = [Behaviour::Silent, Behaviour::Equivocate, Behaviour::WrongResult];

/// The range of an injected slow node's service time.
const SERVICE_TIME: (Time, Time) = (5 * MS, 40 * MS);

/// The range of injected clock drift, in parts per million. Either sign is equally likely.
const SKEW: (u64, u64) = (20_000, 200_000);

/// The range of an injected loss rate, in parts per million.
const LOSS_RATE: (u64, u64) = (100_000, 500_000);

impl AnyWorld {
    /// Makes a link flap, starting with its down phase.
    pub(super) fn flap(&mut self, from: ProcessId, to: ProcessId, up: Time, down: Time, journal: &mut Journal) {
        let network = Rc::make_mut(&mut self.core.network);
        let index = network.flap(from, to, up, down);
        let sequence = self.core.queue.push(self.core.time + down, EventKind::Flap(index));
        network.set_flap(index, sequence);
        self.note_link(journal, notes::CUT, from, to);
    }

    /// Toggles a flapping link.
    pub(super) fn toggle_flap(&mut self, index: u32, journal: &mut Journal) {
        let Some(flap) = self.core.network.flap_at(index).copied() else { return };
        self.begin(journal, StepKind::Fault, StepId::NONE, flap.from, flap.to, index, 0);
        let network = Rc::make_mut(&mut self.core.network);
        let cut = network.toggle(flap.from, flap.to);
        let next = self.core.time + if cut { flap.down } else { flap.up };
        let sequence = self.core.queue.push(next, EventKind::Flap(index));
        network.set_flap(index, sequence);
        // Not marked, because a flapping link would flood the timeline.
        let key = if cut { notes::CUT } else { notes::CUT_ENDED };
        let facts = [("from", Fact::Process(flap.from)), ("to", Fact::Process(flap.to))];
        journal.note(self.core.current(), flap.from, None, key, &facts);
    }

    pub(super) fn note_link(&self, journal: &mut Journal, key: &'static str, from: ProcessId, to: ProcessId) {
        let facts = [("from", Fact::Process(from)), ("to", Fact::Process(to))];
        journal.note(self.core.current(), from, Some(MarkKind::Network), key, &facts);
    }

    /// Starts or stops random fault injection. Either clears the faults that are still active.
    pub(super) fn set_random_faults(&mut self, config: Option<RandomFaults>, journal: &mut Journal) {
        for (_, fault) in core::mem::take(&mut self.core.injection.active) {
            self.clear_fault(fault, journal);
        }
        let was_active = self.core.injection.left > 0;
        self.core.injection = InjectionState::default();
        match config {
            Some(config) => {
                let since = Some(self.core.current());
                let next = self.schedule_fault(config);
                self.core.injection = InjectionState { config, since, left: config.faults, next, active: Vec::new() };
                let facts = [("faults", Fact::Number(i64::from(config.faults)))];
                journal.note(self.core.current(), ProcessId(0), Some(MarkKind::Fault), "kernel.storm", &facts);
            }
            None if was_active => self.note_process(journal, MarkKind::Fault, "kernel.storm.ended", ProcessId(0)),
            None => {}
        }
    }

    fn schedule_fault(&mut self, config: RandomFaults) -> u32 {
        let gap = self.core.chooser.range(Purpose::Faults, config.every.0, config.every.1);
        self.core.queue.push(self.core.time + gap, EventKind::Fault)
    }

    /// Injects the next random fault. It consumes the same draws whether or not the fault is possible.
    pub(super) fn next_fault(&mut self, journal: &mut Journal) {
        let InjectionState { config, since, left, .. } = self.core.injection;
        let nodes = u64::from(self.core.nodes);
        let kinds = KINDS + self.constants.byzantine.map_or(0, |_| BEHAVIOURS.len() as u64);
        let mut draw = |low, high| self.core.chooser.range(Purpose::Faults, low, high);
        let kind = draw(0, kinds - 1);
        let one = draw(0, nodes - 1);
        let other = draw(0, nodes - 1);
        let severity = draw(0, 1_000);
        let fault_duration = draw(config.lasting.0, config.lasting.1);
        let [one, other] = [one, other].map(|number| ProcessId(u16::try_from(number).unwrap_or(0)));
        self.begin(journal, StepKind::Fault, since.unwrap_or(StepId::NONE), one, other, config.faults - left, 0);
        // If a kind is impossible now or would break the majority, try the next one.
        let fault =
            (kind..kind + kinds).find_map(|kind| self.inject_fault(kind % kinds, (one, other), severity, journal));
        if let Some(fault) = fault {
            let sequence = self.core.queue.push(self.core.time + fault_duration, EventKind::ClearFault);
            self.core.injection.active.push((sequence, fault));
        }
        self.core.injection.left = left - 1;
        self.core.injection.next = if left > 1 { self.schedule_fault(config) } else { UNSCHEDULED };
    }

    /// Injects a fault of the given kind, or returns `None` if that is not possible now. `severity` is from 0 to 1,000.
    fn inject_fault(
        &mut self,
        kind: u64,
        (one, other): (ProcessId, ProcessId),
        severity: u64,
        journal: &mut Journal,
    ) -> Option<ActiveFault> {
        let scale = |(low, high): (u64, u64)| low + (high - low) * severity / 1_000;
        let process = &self.core.processes[one];
        let is_up = process.status == ProcessStatus::Up;
        match kind {
            0 if is_up && self.may_fail(one) => {
                self.crash(one, DiskOutcome::Kept, journal);
                Some(ActiveFault::Crash(one))
            }
            1 if is_up && self.may_fail(one) => {
                self.pause(one, journal);
                Some(ActiveFault::Pause(one))
            }
            2 if self.core.network.groups().is_empty() => self.partition_at_random(one, severity, journal),
            3 if one != other && self.core.network.can_reach(one, other) && self.may_fail(one) => {
                Rc::make_mut(&mut self.core.network).cut(one, other);
                self.note_link(journal, notes::CUT, one, other);
                Some(ActiveFault::Cut(one, other))
            }
            4 if process.slow == 0 => {
                self.slow(one, scale(SERVICE_TIME), journal);
                Some(ActiveFault::Slow(one))
            }
            5 if process.skew_ppm == 0 => {
                let ppm = i32::try_from(scale(SKEW)).unwrap_or(0);
                self.skew(one, if severity.is_multiple_of(2) { ppm } else { -ppm }, journal);
                Some(ActiveFault::Skew(one))
            }
            6 if !self.core.injection.active.iter().any(|(_, fault)| matches!(fault, ActiveFault::Loss(_))) => {
                let before = self.core.network.loss;
                let ratio = u32::try_from(scale(LOSS_RATE)).unwrap_or(0);
                self.set_loss_rate(ratio, journal);
                Some(ActiveFault::Loss(before))
            }
            KINDS.. => {
                let node = if self.may_be_byzantine(one) { one } else { self.byzantine_nodes().nodes().next()? };
                let behaviour = *BEHAVIOURS.get(usize::try_from(kind - KINDS).ok()?)?;
                (self.follows_protocol(node) && self.may_fail(node)).then(|| {
                    self.apply_byzantine(ByzantineFault::Behave(node, behaviour), journal);
                    ActiveFault::Byzantine(node)
                })
            }
            _ => None,
        }
    }

    fn set_loss_rate(&mut self, ratio: u32, journal: &mut Journal) {
        Rc::make_mut(&mut self.core.network).loss = ratio;
        let facts = [("ppm", Fact::Number(i64::from(ratio)))];
        journal.note(self.core.current(), ProcessId(0), Some(MarkKind::Network), notes::LOSS_RATE, &facts);
    }

    /// Isolates one node, or a minority that starts with it.
    fn partition_at_random(&mut self, one: ProcessId, severity: u64, journal: &mut Journal) -> Option<ActiveFault> {
        let nodes = u64::from(self.core.nodes);
        let minority_max = (nodes - 1) / 2;
        if nodes < 2 || self.core.injection.config.spares_majority && !self.may_fail(one) {
            return None;
        }
        let isolated_count =
            if self.core.injection.config.spares_majority { 1 } else { 1 + severity * minority_max / 1_001 };
        let is_isolated = |node: ProcessId| {
            let distance = (u64::from(node.0) + nodes - u64::from(one.0)) % nodes;
            distance < isolated_count
        };
        let (isolated, rest): (Vec<_>, Vec<_>) =
            (0..self.core.nodes).map(ProcessId).partition(|node| is_isolated(*node));
        let processes = self.core.processes.len();
        let nodes = self.core.nodes;
        Rc::make_mut(&mut self.core.network).partition(&[isolated, rest], nodes, processes);
        self.note_link(journal, notes::PARTITIONED, one, one);
        self.record_outstanding_requests(journal);
        Some(ActiveFault::Partition)
    }

    /// Returns whether `node` may fail: no majority is required, or a majority of the nodes stays running and connected
    /// without it. With Byzantine faults, that is a majority large enough for two of them to share a correct node.
    fn may_fail(&self, node: ProcessId) -> bool {
        if !self.core.injection.config.spares_majority {
            return true;
        }
        let nodes = usize::from(self.core.nodes);
        let network = &self.core.network;
        let largest = network.groups().iter().max_by_key(|group| group.len());
        let is_healthy = |id: ProcessId| {
            let up = self.core.processes[id].status == ProcessStatus::Up;
            let is_connected = !network.cuts().any(|(from, _)| from == id);
            up && is_connected
                && self.follows_protocol(id)
                && id != node
                && largest.is_none_or(|group| group.contains(&id))
        };
        2 * (0..self.core.nodes).map(ProcessId).filter(|id| is_healthy(*id)).count()
            > nodes + self.constants.byzantine.map_or(0, |model| model.faulty_max(self.core.nodes, 0).into())
    }

    /// Handles the scheduled end of an injected fault.
    pub(super) fn on_fault_end(&mut self, sequence: u32, journal: &mut Journal) {
        let active = &mut self.core.injection.active;
        let Some(index) = active.iter().position(|(entry, _)| *entry == sequence) else { return };
        let (_, fault) = active.swap_remove(index);
        let actor = match fault {
            ActiveFault::Crash(node)
            | ActiveFault::Pause(node)
            | ActiveFault::Slow(node)
            | ActiveFault::Skew(node)
            | ActiveFault::Byzantine(node) => node,
            ActiveFault::Cut(from, _) => from,
            ActiveFault::Partition | ActiveFault::Loss(_) => ProcessId(0),
        };
        let since = self.core.injection.since.unwrap_or(StepId::NONE);
        self.begin(journal, StepKind::Fault, since, actor, actor, 0, 1);
        self.clear_fault(fault, journal);
    }

    /// Clears an injected fault, unless an edit has already done so.
    fn clear_fault(&mut self, fault: ActiveFault, journal: &mut Journal) {
        let status = |world: &Self, node: ProcessId| world.core.processes[node].status;
        match fault {
            ActiveFault::Crash(node) if status(self, node) == ProcessStatus::Crashed => self.restart(node, journal),
            ActiveFault::Pause(node) if status(self, node) == ProcessStatus::Paused => self.resume(node, journal),
            ActiveFault::Crash(_) | ActiveFault::Pause(_) => {}
            ActiveFault::Byzantine(node) => self.make_dormant(node, journal),
            ActiveFault::Slow(node) => self.slow(node, 0, journal),
            ActiveFault::Skew(node) => self.skew(node, 0, journal),
            ActiveFault::Cut(from, to) => {
                Rc::make_mut(&mut self.core.network).restore_link(from, to);
                self.note_link(journal, notes::CUT_ENDED, from, to);
            }
            ActiveFault::Partition => {
                Rc::make_mut(&mut self.core.network).heal_partition();
                self.note_process(journal, MarkKind::Network, notes::PARTITION_ENDED, ProcessId(0));
            }
            ActiveFault::Loss(before) => self.set_loss_rate(before, journal),
        }
    }
}
