//! [`Edit`]: external inputs to a run, such as faults, client operations and parameter changes.

use core::hash::Hash;
use core::mem::discriminant;

use crate::{
    ClientPolicy, Digest, Latency, MessageId, Opaque, Ppm, ProcessId, RandomFaults, ScriptedChoice, Time, Workload,
};
use std::rc::Rc;

/// The key of the choice that [`Edit::reseed`] answers.
const SEED_CHOICE: &str = "kernel.reseeded";

/// An external input that is applied to a world at some moment of its run. Durations are in microseconds.
#[derive(Clone, Debug)]
pub enum Edit {
    /// Crashes a node. It loses all state that it has not persisted.
    Crash(ProcessId, DiskOutcome),
    /// Boots a crashed node from its disk.
    Restart(ProcessId),
    /// Pauses a node. Its messages and timers are queued until it resumes.
    Pause(ProcessId),
    /// Resumes a paused node.
    Resume(ProcessId),
    /// Sets a node's clock drift, in parts per million relative to real time.
    Skew(ProcessId, i32),
    /// Resets a node's next timeout to fire after the given duration. See [`crate::Protocol::times_out`].
    Rearm(ProcessId, Time),
    /// Cuts one direction of a link.
    Cut(ProcessId, ProcessId),
    /// Restores one direction of a link.
    Mend(ProcessId, ProcessId),
    /// Partitions the processes into groups that cannot reach each other.
    Partition(Vec<Vec<ProcessId>>),
    /// Heals the partition and restores every link.
    Heal,
    /// Sets the latency of every link that has none of its own.
    Latency(Latency),
    /// Sets the latency of one direction of a link.
    LinkLatency(ProcessId, ProcessId, Latency),
    /// Sets the probability of loss.
    Loss(Ppm),
    /// Sets the probability of duplication.
    Duplication(Ppm),
    /// Sets a protocol parameter, identified by its index.
    Tune(u8, Setting),
    /// Applies an action to one message in flight.
    Message(MessageId, MessageAction),
    /// Applies an action to the oldest matching message in flight or, if there is none, to the next one sent.
    /// [`MessageAction::Release`] applies to the oldest held message, and does nothing if there is none.
    NextMessage {
        /// Sender.
        from: ProcessId,
        /// Receiver.
        to: ProcessId,
        /// The [`crate::Payload::kind`] to match; `None` matches any.
        kind: Option<u8>,
        /// The action to apply.
        act: MessageAction,
    },
    /// Makes a client invoke an operation. It is queued if the client has one in progress.
    Invoke {
        /// The client.
        client: ProcessId,
        /// The operation.
        op: Opaque,
        /// The node to contact first; `None` for the one contacted last.
        target: Option<ProcessId>,
    },
    /// Scripts the result of a protocol choice, or the seed of all later draws: see [`Edit::reseed`].
    Answer(ScriptedChoice),
    /// Makes a node slow: its messages and timers queue up, and each takes the given service time. 0 ends the fault.
    Slow(ProcessId, Time),
    /// Sets the latency of a node's forced writes, which delays the messages of each step that writes. 0 ends the
    /// fault.
    SlowDisk(ProcessId, Time),
    /// Moves a node's clock forward or back. Armed timers measure durations and are unaffected.
    Jump(ProcessId, i64),
    /// Makes one direction of a link flap: it is cut now for `down`, then open for `up`, and so on until it is
    /// restored.
    Flap {
        /// Sender.
        from: ProcessId,
        /// Receiver.
        to: ProcessId,
        /// How long the link stays up.
        up: Time,
        /// How long the link stays down.
        down: Time,
    },
    /// Sets the probability of reordering. An affected message is delayed by a second latency sample.
    Reordering(Ppm),
    /// Clears every fault: random fault injection, partitions, cut and flapping links, crashes, pauses, slow nodes and
    /// disks, and clock drift.
    Calm,
    /// Starts random fault injection, or stops it with `None`.
    Storm(Option<RandomFaults>),
    /// Starts a client's workload, or stops it with `None`.
    Workload(ProcessId, Option<Rc<Workload>>),
    /// Sets a client's timeouts.
    Patience(ProcessId, ClientPolicy),
    /// Enables or disables the FLP adversary, which delays every node-to-node message whose delivery would lead to a
    /// decision. See [`crate::Protocol::DECIDED`].
    Adversary(bool),
    /// Disables or re-enables a protocol rule, identified by the index of its mutant.
    Rule(u8, RuleState),
    /// Removes a node and its state from the cluster (see [`crate::Protocol::MEMBERSHIP`]). Clients can leave in any
    /// protocol.
    Leave(ProcessId),
    /// Starts a new node under an absent node's id, or lets an absent client join.
    Join(ProcessId),
    /// Sends a protocol-specific command to nodes.
    Order(Rc<NodeCommand>),
    /// Sets who chooses the next event.
    Play(PlayMode),
    /// In a run that is played by hand, lets time pass until a [timer](crate::WaitingTimer) of a node or a client is
    /// due, and fires it.
    Fire(ProcessId, Rc<str>),
}

/// Who chooses the next event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PlayMode {
    /// Each event happens when it is due, as at the start of a run. What has become overdue happens now.
    Free,
    /// Messages are held and timers wait, until edits deliver and fire them. Workloads and random faults are suspended.
    ByHand,
}

/// A protocol-specific command. Each recipient gets it immediately, as a message from itself that is not counted as
/// sent.
#[derive(Clone, Debug)]
pub struct NodeCommand {
    /// The scenario statement that it was parsed from.
    pub text: String,
    /// The nodes that receive it.
    pub whom: Recipients,
    /// The message.
    pub body: crate::Body,
}

/// The recipients of a [`NodeCommand`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Recipients {
    /// One node, which must not be down.
    Node(ProcessId),
    /// This many random picks, with replacement, among the nodes that are not down.
    Any(u32),
    /// Every node that is not down.
    All,
}

/// Whether the nodes follow a protocol rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RuleState {
    /// The rule is followed.
    On,
    /// The rule is disabled: its mutant is active.
    Off,
}

/// What an [`Edit`] applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditScope {
    /// A single process.
    Process(ProcessId),
    /// More than this process, at which its step is recorded: for example, a link from it.
    Around(ProcessId),
    /// A message in flight.
    Message(MessageId),
    /// The whole run.
    World,
}

impl Edit {
    /// Returns what the edit applies to.
    pub fn scope(&self) -> EditScope {
        match self {
            Self::Crash(node, _)
            | Self::Restart(node)
            | Self::Leave(node)
            | Self::Join(node)
            | Self::Pause(node)
            | Self::Resume(node)
            | Self::Skew(node, _)
            | Self::Rearm(node, _)
            | Self::Slow(node, _)
            | Self::SlowDisk(node, _)
            | Self::Jump(node, _)
            | Self::Workload(node, _)
            | Self::Patience(node, _)
            | Self::Fire(node, _)
            | Self::Invoke { client: node, .. } => EditScope::Process(*node),
            Self::Flap { from, .. }
            | Self::Cut(from, _)
            | Self::Mend(from, _)
            | Self::LinkLatency(from, _, _)
            | Self::NextMessage { from, .. } => EditScope::Around(*from),
            Self::Answer(choice) if self.new_seed().is_some() => EditScope::Around(choice.process),
            Self::Answer(choice) => EditScope::Process(choice.process),
            Self::Order(command) if let Recipients::Node(node) = command.whom => EditScope::Around(node),
            Self::Message(id, _) => EditScope::Message(*id),
            Self::Partition(_)
            | Self::Heal
            | Self::Latency(_)
            | Self::Loss(_)
            | Self::Duplication(_)
            | Self::Reordering(_)
            | Self::Calm
            | Self::Storm(_)
            | Self::Adversary(_)
            | Self::Rule(..)
            | Self::Play(_)
            | Self::Order(_)
            | Self::Tune(..) => EditScope::World,
        }
    }

    /// Creates an [`Edit::Invoke`] from a typed operation.
    pub fn invoke<Op: Hash + 'static>(client: ProcessId, op: Op, target: Option<ProcessId>) -> Self {
        Self::Invoke { client, op: Opaque::new(op), target }
    }

    /// Creates the edit after which everything is drawn from another seed. Messages in flight and armed timers keep
    /// their times.
    pub fn reseed(seed: u32) -> Self {
        Self::Answer(ScriptedChoice { process: ProcessId(0), key: SEED_CHOICE, option: seed })
    }

    /// Returns the seed of an edit that [`Edit::reseed`] created.
    pub fn new_seed(&self) -> Option<u32> {
        match self {
            Self::Answer(ScriptedChoice { key: SEED_CHOICE, option, .. }) => Some(*option),
            _ => None,
        }
    }

    /// Returns the Byzantine fault that this edit is, if it is one.
    pub fn byzantine_fault(&self) -> Option<crate::ByzantineFault> {
        if let Self::Order(command) = self { command.body.message()?.try_get().copied() } else { None }
    }

    /// Returns a digest of this edit, by which edits can be compared.
    pub fn digest(&self) -> u64 {
        let mut state = Digest::default();
        self.hash_into(&mut state);
        state.value()
    }

    /// Folds this edit into the run's digest.
    pub(crate) fn hash_into(&self, state: &mut Digest) {
        discriminant(self).hash(state);
        match self {
            Self::Crash(node, disk) => (node, disk).hash(state),
            Self::Restart(node) | Self::Pause(node) | Self::Resume(node) | Self::Leave(node) | Self::Join(node) => {
                node.hash(state);
            }
            Self::Skew(node, ppm) => (node, ppm).hash(state),
            Self::Rearm(node, after) => (node, after).hash(state),
            Self::Cut(from, to) | Self::Mend(from, to) => (from, to).hash(state),
            Self::Partition(groups) => groups.hash(state),
            Self::Heal | Self::Calm => {}
            Self::Latency(latency) => latency.hash(state),
            Self::LinkLatency(from, to, latency) => (from, to, latency).hash(state),
            Self::Loss(ratio) | Self::Duplication(ratio) | Self::Reordering(ratio) => ratio.hash(state),
            Self::Tune(parameter, setting) => (parameter, setting).hash(state),
            Self::Message(id, act) => (id, act).hash(state),
            Self::NextMessage { from, to, kind, act } => (from, to, kind, act).hash(state),
            Self::Invoke { client, op, target } => {
                client.hash(state);
                op.hash_into(state);
                target.hash(state);
            }
            Self::Answer(choice) => choice.hash(state),
            Self::Slow(node, time) | Self::SlowDisk(node, time) => (node, time).hash(state),
            Self::Jump(node, by) => (node, by).hash(state),
            Self::Flap { from, to, up, down } => (from, to, up, down).hash(state),
            Self::Storm(config) => config.hash(state),
            Self::Order(command) => {
                command.whom.hash(state);
                command.body.hash_into(state);
            }
            Self::Adversary(on) => on.hash(state),
            Self::Rule(mutant, rule) => (mutant, rule).hash(state),
            Self::Workload(client, workload) => (client, workload).hash(state),
            Self::Patience(client, policy) => (client, policy).hash(state),
            Self::Play(mode) => mode.hash(state),
            Self::Fire(process, timer) => (process, timer.as_bytes()).hash(state),
        }
    }
}

/// What a crash does to stable storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DiskOutcome {
    /// Everything that was persisted survives.
    Kept,
    /// The node restarts with an empty disk.
    Lost,
    /// This many of the most recent writes are lost although the disk acknowledged them; at most
    /// [`DiskOutcome::TORN_MAX`]. Protocols that rely on forced writes do not tolerate this.
    Torn(u8),
}

impl DiskOutcome {
    /// The maximum number of writes that a crash can tear.
    pub const TORN_MAX: u8 = 16;
}

/// An action on one message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MessageAction {
    /// Drops it immediately.
    Drop,
    /// Holds it until it is released. This also rescues a message that would have been lost.
    Hold,
    /// Lets a held message continue.
    Release,
    /// Delays it by this many microseconds.
    Delay(Time),
    /// Delivers it now, unless a cut link or a partition blocks it. This also rescues it from random loss. By
    /// hand, time first passes until it is due.
    Deliver,
    /// Sends a duplicate.
    Duplicate,
}

/// The value of a protocol parameter.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Setting {
    /// An integer.
    Number(u32),
    /// A duration in microseconds.
    Duration(Time),
    /// An inclusive range of durations, in microseconds.
    Range(Time, Time),
    /// A probability in parts per million.
    Ratio(Ppm),
    /// A latency distribution; `None` uses the network's.
    Latency(Option<Latency>),
}
