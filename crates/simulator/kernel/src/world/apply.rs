//! Validation and application of edits. An edit is applied entirely or not at all.

use super::{AnyWorld, EditError};
use crate::journal::{Journal, MarkKind, StepKind};
use crate::network::{GROUPS_MAX, Interceptor, Network};
use crate::{
    ClientState, DiskOutcome, Edit, EditScope, Fact, Fate, Latency, MessageAction, MessageId, OpKind, PPM, Ppm,
    ProcessId, ProcessStatus, Recipients, RuleState, StepId, Target, Time, Workload, notes,
};
use std::rc::Rc;

/// The maximum clock drift in parts per million: a clock runs at 0.5 to 1.5 times real time.
const SKEW_MAX: i32 = 500_000;

/// The maximum service time of a slow node or disk: ten seconds.
const SLOW_MAX: Time = 10_000_000;

/// The maximum clock jump: one hour.
const JUMP_MAX: i64 = 3_600_000_000;

/// The maximum delay or timeout.
const DURATION_MAX: Time = Latency::MAX;

/// The maximum number of faults in one random fault injection.
const FAULTS_MAX: u32 = 10_000;

impl AnyWorld {
    /// Applies an edit at the current instant, as a step of its own.
    pub fn apply(&mut self, edit: &Edit, journal: &mut Journal) -> Result<(), EditError> {
        self.check(edit)?;
        self.undo_early_deferrals();
        self.release_withheld();
        if self.is_by_hand() {
            self.record_lateness();
        }
        let actor = self.actor(edit);
        let number = self.core.edits;
        self.core.edits += 1;
        self.begin(journal, StepKind::Edit, StepId::NONE, actor, actor, number, 0);
        edit.hash_into(&mut self.core.digest);
        self.perform(edit, journal);
        self.finish_step(journal);
        Ok(())
    }

    /// Checks whether an edit can be applied now.
    pub fn check(&self, edit: &Edit) -> Result<(), EditError> {
        if self.core.halted.is_some() {
            return Err(EditError::Halted);
        }
        match edit {
            Edit::Crash(node, DiskOutcome::Torn(writes)) => {
                self.check_alive(*node)?;
                in_range((1..=DiskOutcome::TORN_MAX).contains(writes))
            }
            Edit::Crash(node, DiskOutcome::Kept | DiskOutcome::Lost) | Edit::Pause(node) => self.check_alive(*node),
            Edit::Restart(node) => match self.status_of(*node)? {
                ProcessStatus::Crashed => Ok(()),
                ProcessStatus::Up | ProcessStatus::Paused => Err(EditError::IsUp(*node)),
                ProcessStatus::Absent => Err(EditError::IsAbsent(*node)),
            },
            Edit::Leave(process) => {
                let is_present = self.is_present(*process)?;
                is_present.then_some(()).ok_or(EditError::IsAbsent(*process))
            }
            Edit::Join(process) => {
                let is_present = self.is_present(*process)?;
                (!is_present).then_some(()).ok_or(EditError::IsMember(*process))
            }
            Edit::Resume(node) => match self.status_of(*node)? {
                ProcessStatus::Paused => Ok(()),
                ProcessStatus::Up | ProcessStatus::Crashed | ProcessStatus::Absent => Err(EditError::NotPaused(*node)),
            },
            Edit::Skew(node, ppm) => {
                self.status_of(*node)?;
                in_range((-SKEW_MAX..=SKEW_MAX).contains(ppm))
            }
            Edit::Rearm(node, after) => {
                self.check_alive(*node)?;
                self.leading_timer(*node).ok_or(EditError::NoTimer(*node))?;
                check_duration(*after)
            }
            Edit::Cut(from, to) | Edit::Mend(from, to) => self.check_exists(*from).and(self.check_exists(*to)),
            Edit::Partition(groups) => {
                in_range((1..GROUPS_MAX).contains(&groups.len()))?;
                groups.iter().flatten().try_for_each(|process| self.check_exists(*process))
            }
            Edit::Heal | Edit::Calm | Edit::Storm(None) | Edit::Adversary(_) | Edit::Play(_) => Ok(()),
            Edit::Fire(process, name) => self.check_waiting(*process, name),
            Edit::Order(_) if let Some(fault) = edit.byzantine_fault() => self.check_byzantine(fault),
            Edit::Order(command) => match command.whom {
                Recipients::Node(node) => self.check_alive(node),
                Recipients::Any(_) | Recipients::All => Ok(()),
            },
            Edit::Rule(mutant, _) => in_range(u32::from(*mutant) < u32::BITS),
            Edit::Answer(choice) => self.status_of(choice.process).map(|_| ()),
            Edit::Latency(latency) => check_latency(latency),
            Edit::LinkLatency(from, to, latency) => {
                self.check_exists(*from).and(self.check_exists(*to)).and(check_latency(latency))
            }
            Edit::Loss(ratio) | Edit::Duplication(ratio) | Edit::Reordering(ratio) => check_probability(*ratio),
            Edit::Tune(parameter, setting) => {
                let known = self.machines.parameter(*parameter).filter(|kind| kind.accepts(setting));
                known.map(|_| ()).ok_or(EditError::NoSuchParameter(*parameter))
            }
            Edit::Message(id, act) => self.check_message(*id, *act),
            Edit::NextMessage { from, to, act, .. } => {
                self.check_exists(*from).and(self.check_exists(*to))?;
                if let MessageAction::Delay(by) = act { check_duration(*by) } else { Ok(()) }
            }
            Edit::Invoke { client, target, .. } => {
                target.map_or(Ok(()), |node| self.status_of(node).map(|_| ()))?;
                let state = self.present_client(*client)?;
                let has_room = state.queue.len() < self.core.limits.waiting as usize;
                has_room.then_some(()).ok_or(EditError::TooManyWaiting(*client))
            }
            Edit::Slow(node, time) | Edit::SlowDisk(node, time) => {
                self.status_of(*node)?;
                in_range(*time <= SLOW_MAX)
            }
            Edit::Jump(node, by) => {
                self.status_of(*node)?;
                in_range((-JUMP_MAX..=JUMP_MAX).contains(by))
            }
            Edit::Flap { from, to, up, down } => {
                self.check_exists(*from).and(self.check_exists(*to))?;
                in_range((1..=DURATION_MAX).contains(up) && (1..=DURATION_MAX).contains(down))
            }
            Edit::Storm(Some(config)) => {
                in_range((1..=FAULTS_MAX).contains(&config.faults))?;
                let range = |(low, high): (Time, Time)| in_range(0 < low && low <= high && high <= DURATION_MAX);
                range(config.every).and(range(config.lasting))
            }
            Edit::Workload(client, workload) => {
                self.present_client(*client)?;
                workload.as_deref().map_or(Ok(()), |workload| self.check_workload(workload))
            }
            Edit::Patience(client, policy) => {
                self.client(*client).ok_or(EditError::NotAClient(*client))?;
                check_duration(policy.retry_after.max(1)).and(check_duration(policy.give_up_after.max(1)))
            }
        }
    }

    fn check_workload(&self, workload: &Workload) -> Result<(), EditError> {
        in_range((1..=Workload::KEYS_MAX).contains(&workload.keys))?;
        check_latency(workload.pace.gap())?;
        if let Target::Node(node) = workload.target {
            self.status_of(node)?;
        }
        let drawn = |(weight, kind): (&u8, OpKind)| (*weight > 0).then_some(kind);
        let mut kinds = workload.weights.iter().zip(OpKind::MIXED).filter_map(drawn).peekable();
        kinds.peek().ok_or(EditError::OutOfRange)?;
        let missing = kinds.find(|kind| self.operation(*kind, 0, 1).is_none());
        missing.map_or(Ok(()), |kind| Err(EditError::NoSuchOperation(kind)))
    }

    fn check_message(&self, id: MessageId, act: MessageAction) -> Result<(), EditError> {
        let slot = self.flights.find(|flight| flight.id == id).ok_or(EditError::NoSuchMessage(id))?;
        let held = matches!(self.flights.get(slot).map(|flight| flight.fate), Some(Fate::Held { .. }));
        match act {
            MessageAction::Hold if held => Err(EditError::WrongHold(id)),
            MessageAction::Release if !held => Err(EditError::WrongHold(id)),
            MessageAction::Delay(by) => check_duration(by),
            MessageAction::Hold
            | MessageAction::Release
            | MessageAction::Drop
            | MessageAction::Deliver
            | MessageAction::Duplicate => Ok(()),
        }
    }

    /// Returns whether a process is present. Fails for a node if the protocol has static membership.
    fn is_present(&self, id: ProcessId) -> Result<bool, EditError> {
        let process = self.process(id).ok_or(EditError::NoSuchProcess(id))?;
        let is_dynamic = self.is_open() || id.0 >= self.core.nodes;
        is_dynamic.then_some(process.status != ProcessStatus::Absent).ok_or(EditError::IsClosed)
    }

    /// Returns the state of a client that is present.
    fn present_client(&self, id: ProcessId) -> Result<&ClientState, EditError> {
        let client = self.client(id).ok_or(EditError::NotAClient(id))?;
        let is_present = self.core.processes[id].status != ProcessStatus::Absent;
        is_present.then_some(client).ok_or(EditError::IsAbsent(id))
    }

    fn check_exists(&self, process: ProcessId) -> Result<(), EditError> {
        self.process(process).map(|_| ()).ok_or(EditError::NoSuchProcess(process))
    }

    fn check_waiting(&self, process: ProcessId, timer: &str) -> Result<(), EditError> {
        self.check_exists(process)?;
        self.waiting_timer(process, timer).map(|_| ()).ok_or(EditError::NotWaiting(process))
    }

    pub(super) fn status_of(&self, node: ProcessId) -> Result<ProcessStatus, EditError> {
        let process = self.process(node).ok_or(EditError::NoSuchProcess(node))?;
        if node.0 >= self.core.nodes { Err(EditError::NotANode(node)) } else { Ok(process.status) }
    }

    /// Checks that `node` is up or paused.
    pub(super) fn check_alive(&self, node: ProcessId) -> Result<(), EditError> {
        match self.status_of(node)? {
            ProcessStatus::Crashed => Err(EditError::IsDown(node)),
            ProcessStatus::Absent => Err(EditError::IsAbsent(node)),
            ProcessStatus::Up | ProcessStatus::Paused => Ok(()),
        }
    }

    fn actor(&self, edit: &Edit) -> ProcessId {
        match edit.scope() {
            EditScope::Process(process) | EditScope::Around(process) => process,
            EditScope::Message(id) => {
                let slot = self.flights.find(|flight| flight.id == id);
                slot.and_then(|slot| self.flights.get(slot)).map_or(ProcessId(0), |flight| flight.from)
            }
            EditScope::World => ProcessId(0),
        }
    }

    fn perform(&mut self, edit: &Edit, journal: &mut Journal) {
        match edit {
            Edit::Crash(node, disk) => self.crash(*node, *disk, journal),
            Edit::Restart(node) => self.restart(*node, journal),
            Edit::Leave(client) if client.0 >= self.core.nodes => self.remove_client(*client, journal),
            Edit::Join(client) if client.0 >= self.core.nodes => self.add_client(*client, journal),
            Edit::Leave(node) => self.leave(*node, journal),
            Edit::Join(node) => self.join(*node, journal),
            Edit::Pause(node) => self.pause(*node, journal),
            Edit::Slow(node, time) => self.slow(*node, *time, journal),
            Edit::SlowDisk(node, time) => self.slow_disk(*node, *time, journal),
            Edit::Jump(node, by) => self.jump(*node, *by, journal),
            Edit::Flap { from, to, up, down } => self.flap(*from, *to, *up, *down, journal),
            Edit::Calm => self.clear_all_faults(journal),
            Edit::Storm(config) => self.set_random_faults(*config, journal),
            Edit::Order(_) if let Some(fault) = edit.byzantine_fault() => self.apply_byzantine(fault, journal),
            Edit::Order(command) => {
                self.note_process(journal, MarkKind::Client, "kernel.ordered", self.actor(edit));
                self.send_command(command);
            }
            Edit::Adversary(on) => {
                self.core.adversary = *on;
                let key = if *on { "kernel.adversary" } else { "kernel.adversary.ended" };
                self.note_process(journal, MarkKind::Fault, key, ProcessId(0));
            }
            Edit::Rule(mutant, rule) => {
                let bit = 1 << mutant;
                let key = if *rule == RuleState::Off { "kernel.rule.off" } else { "kernel.rule.on" };
                self.core.mutants =
                    if *rule == RuleState::Off { self.core.mutants | bit } else { self.core.mutants & !bit };
                self.note_process(journal, MarkKind::Fault, key, ProcessId(0));
            }
            Edit::Workload(client, workload) => {
                self.note_process(journal, MarkKind::Client, "kernel.workload", *client);
                self.set_workload(*client, workload.clone());
            }
            Edit::Patience(client, policy) => {
                self.note_process(journal, MarkKind::Client, "kernel.patience", *client);
                let slot = self.slot(*client);
                self.clients[slot].policy = *policy;
            }
            Edit::Play(mode) => self.set_play_mode(*mode),
            Edit::Fire(process, name) => {
                if let Some(entry) = self.waiting_timer(*process, name) {
                    self.fire_when_due(entry);
                }
            }
            Edit::Resume(node) => self.resume(*node, journal),
            Edit::Skew(node, ppm) => self.skew(*node, *ppm, journal),
            Edit::Rearm(node, after) => self.rearm(*node, *after, journal),
            Edit::Invoke { client, op, target } => {
                self.note_process(journal, MarkKind::Client, "kernel.invoked", *client);
                self.invoke(*client, op.clone(), *target, journal);
            }
            Edit::Tune(parameter, setting) => {
                self.machines.tune(*parameter, setting);
                self.note_process(journal, MarkKind::Network, "kernel.tuned", ProcessId(0));
            }
            Edit::Message(id, act) => {
                if let Some(slot) = self.flights.find(|flight| flight.id == *id) {
                    self.apply_action(slot, *act);
                }
                // By hand, a delivery is the usual fate of a message.
                if *act != MessageAction::Deliver || !self.is_by_hand() {
                    self.note_message_action(journal, *act, *id);
                }
            }
            &Edit::NextMessage { from, to, kind, act } => {
                self.apply_action_to_next(Interceptor { from, to, kind, act });
            }
            Edit::Answer(_) if let Some(seed) = edit.new_seed() => {
                self.core.chooser.reseed(seed.into());
                self.note_process(journal, MarkKind::Network, "kernel.reseeded", ProcessId(0));
            }
            Edit::Answer(choice) => self.core.chooser.answer(*choice),
            Edit::Partition(_) => {
                self.change_network(edit, journal);
                self.record_outstanding_requests(journal);
            }
            Edit::Cut(..)
            | Edit::Mend(..)
            | Edit::Heal
            | Edit::Latency(_)
            | Edit::LinkLatency(..)
            | Edit::Loss(_)
            | Edit::Duplication(_)
            | Edit::Reordering(_) => self.change_network(edit, journal),
        }
    }

    fn change_network(&mut self, edit: &Edit, journal: &mut Journal) {
        let nodes = self.core.nodes;
        let processes = self.core.processes.len();
        let network: &mut Network = Rc::make_mut(&mut self.core.network);
        match edit {
            Edit::Cut(from, to) => network.cut(*from, *to),
            Edit::Mend(from, to) => network.restore_link(*from, *to),
            Edit::Partition(groups) => network.partition(groups, nodes, processes),
            Edit::Heal => network.heal(),
            Edit::LinkLatency(from, to, latency) => drop(network.link_latency.insert((*from, *to), latency.clone())),
            Edit::Latency(latency) => network.latency = latency.clone(),
            Edit::Loss(ratio) => network.loss = *ratio,
            Edit::Duplication(ratio) => network.duplicate = *ratio,
            Edit::Reordering(ratio) => network.reorder = *ratio,
            _ => return,
        }
        let (key, from, to) = match *edit {
            Edit::Cut(from, to) => (notes::CUT, from, to),
            Edit::Mend(from, to) => (notes::CUT_ENDED, from, to),
            Edit::LinkLatency(from, to, _) => ("kernel.tuned", from, to),
            Edit::Partition(_) => (notes::PARTITIONED, ProcessId(0), ProcessId(0)),
            Edit::Heal => (notes::HEALED, ProcessId(0), ProcessId(0)),
            _ => ("kernel.tuned", ProcessId(0), ProcessId(0)),
        };
        self.note_link(journal, key, from, to);
    }

    pub(super) fn note_process(&self, journal: &mut Journal, mark: MarkKind, key: &'static str, process: ProcessId) {
        journal.note(self.core.current(), process, Some(mark), key, &[("node", Fact::Process(process))]);
    }

    fn note_message_action(&self, journal: &mut Journal, act: MessageAction, id: MessageId) {
        let key = match act {
            MessageAction::Drop => "kernel.message.dropped",
            MessageAction::Hold => "kernel.message.held",
            MessageAction::Release => "kernel.message.released",
            MessageAction::Delay(_) => "kernel.message.delayed",
            MessageAction::Deliver => "kernel.message.delivered",
            MessageAction::Duplicate => "kernel.message.duplicated",
        };
        let facts = [("message", Fact::Number(i64::from(id.0)))];
        journal.note(self.core.current(), ProcessId(0), Some(MarkKind::Network), key, &facts);
    }
}

fn in_range(is_in_range: bool) -> Result<(), EditError> {
    if is_in_range { Ok(()) } else { Err(EditError::OutOfRange) }
}

pub(super) fn check_duration(value: Time) -> Result<(), EditError> {
    in_range(value <= DURATION_MAX)
}

pub(super) fn check_probability(value: Ppm) -> Result<(), EditError> {
    in_range(value <= PPM)
}

pub(super) fn check_latency(latency: &Latency) -> Result<(), EditError> {
    in_range(latency.is_valid())
}
