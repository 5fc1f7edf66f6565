//! A node's storage: its own replicas, and hints for owners that missed a write.

use super::coordinator::{Completed, Operation};
use super::message::{Message, Round};
use super::op::Reply;
use super::version::{Actor, Version, VersionSet};
use super::{Cx, Mutant, QuorumStore, Timer, Versioning, value, why};
use consistory_kernel::{Event, Fact, Map, Never, ProcessId, Storage, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::because;
use std::rc::Rc;

/// The number of epochs from which a node draws one after it has lost its disk.
const EPOCHS: usize = 1 << 30;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    /// The node's own replica of each key that it owns, or for which it has numbered a write.
    pub copies: Map<Key, Rc<VersionSet>>,
    /// The hints: versions held for unresponsive owners, by key and owner.
    pub hints: Map<(Key, ProcessId), Rc<VersionSet>>,
    /// The node's incarnation (boot count).
    pub life: u32,
    /// The epoch, which distinguishes this disk from those that the node has lost: 0 for its first, and random
    /// afterwards.
    pub passed: u32,
    /// The sequence number of each client's last write coordinated here. Prevents a duplicate request from being
    /// executed after a restart.
    ///
    /// The entry of the node itself is its highest counter in the version vectors that it has purged.
    pub begun: Map<ProcessId, u32>,
}

/// A forced write.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Write {
    /// Starts a new incarnation.
    Boot,
    /// Records that the node coordinates a write or, if the client is the node itself, how it numbers writes.
    Begin {
        client: ProcessId,
        /// The client's entry in [`Durable::begun`].
        serial: u32,
        /// The node's epoch.
        passed: u32,
    },
    /// Replaces the node's replica of a key.
    Copy {
        key: Key,
        /// The new versions. If there are none, the key is removed.
        kept: Rc<VersionSet>,
    },
    /// Stores or deletes a hint.
    Hint {
        key: Key,
        /// The owner that the hint is for.
        owner: ProcessId,
        /// The versions that the owner missed, or `None` once they are delivered.
        kept: Option<Rc<VersionSet>>,
    },
}

impl Storage for Durable {
    type Write = Write;
    type Directive = Never;

    fn write(&mut self, write: &Write) {
        match write {
            Write::Boot => self.life += 1,
            Write::Begin { client, serial, passed } => {
                self.begun.insert(*client, *serial);
                self.passed = *passed;
            }
            Write::Copy { key, kept } if kept.versions.is_empty() => {
                self.copies.remove(key);
            }
            Write::Copy { key, kept } => {
                self.copies.insert(*key, Rc::clone(kept));
            }
            Write::Hint { key, owner, kept: Some(kept) } => {
                self.hints.insert((*key, *owner), Rc::clone(kept));
            }
            Write::Hint { key, owner, kept: None } => {
                self.hints.remove(&(*key, *owner));
            }
        }
    }
}

impl Durable {
    pub(crate) fn replica(&self, key: Key) -> Rc<VersionSet> {
        self.copies.get(&key).cloned().unwrap_or_default()
    }
}

/// A running node: an in-memory copy of its durable state, and its volatile state.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    /// The in-memory copy of the durable state.
    pub durable: Durable,
    /// The operations that this node coordinates, by number.
    pub running: Map<u32, Operation>,
    /// The sequence number and reply of each client's last completed operation.
    pub answered: Map<ProcessId, (u32, Reply)>,
    /// The number of operations started in this incarnation.
    pub(super) operations: u32,
    /// The number of anti-entropy rounds in this incarnation.
    pub(super) anti_entropy_rounds: u16,
    /// The effects of the last step.
    pub last: StepEffects,
}

/// The effects of a step, for the monitor.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct StepEffects {
    /// The operation that began.
    pub begun: Option<u32>,
    /// The operation that completed.
    pub done: Option<Completed>,
    /// The keys whose replicas changed or were purged.
    pub stored: Vec<Key>,
    /// The hint that was written or deleted.
    pub hinted: Option<(Key, ProcessId)>,
    /// Whether read repair changed a replica.
    pub repaired: bool,
}

impl Node {
    /// Boots from stable storage. Operations in progress before the crash are lost, and their clients get no reply.
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let mut node = Self { durable: durable.clone(), ..Self::default() };
        trace!(cx, "start");
        // Other replicas may hold dots from the lost disk, and would discard a write that reused one.
        if durable.life == 0 && !cx.is_initial_boot() && !Self::versioning(cx).are_numbered_by_clients() {
            let epoch = u32::try_from(1 + cx.random_index(EPOCHS)).unwrap_or(u32::MAX);
            trace!(cx, "new-actor");
            cx.note("quorum-store.new_actor", &[]);
            node.persist_numbering(cx, epoch, 0);
        }
        node.persist(cx, Write::Boot);
        node.schedule_handoff(cx);
        Self::schedule_anti_entropy(cx);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<QuorumStore>) {
        self.last = StepEffects::default();
        match event {
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(Timer::Patience(number)) => self.on_timeout(cx, number),
            Event::Timer(Timer::Handoff) => self.hand_off(cx),
            Event::Timer(Timer::Compare) => {
                trace!(cx, "anti-entropy");
                self.purge(cx);
                self.compare(cx);
            }
            Event::Client(request) => self.on_request(cx, &request),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        match message {
            Message::Write { round, key, owner, kept } => {
                trace!(cx, "on-write", from);
                trace!(cx, "is-owner", owner, cx.me());
                if owner == cx.me() {
                    trace!(cx, "store-write");
                    self.store(cx, key, &kept, (why::STORED, from));
                } else {
                    trace!(cx, "store-hint");
                    self.store_hint(cx, owner, key, &kept);
                }
                trace!(cx, "acknowledge");
                cx.send(from, Message::Ack { round, owner });
            }
            Message::Ack { round, owner } => self.on_response(cx, from, round, owner, None),
            Message::Read { round, key, owner } => {
                trace!(cx, "on-read", from);
                let kept = self.known(Self::versioning(cx), key);
                cx.send(from, Message::Response { round, key, owner, kept });
            }
            Message::Response { round, owner, kept, .. } => {
                self.on_response(cx, from, round, owner, Some(kept));
            }
            Message::Repair { key, kept } => {
                trace!(cx, "on-repair", from);
                self.last.repaired = self.store(cx, key, &kept, (why::REPAIRED, from));
            }
            Message::Handoff { key, kept } => {
                trace!(cx, "on-handoff", from);
                self.store(cx, key, &kept, (why::HANDED, from));
                cx.send(from, Message::Taken { key, kept });
            }
            Message::Taken { key, kept } => self.on_taken(cx, from, key, &kept),
            Message::Compare { hashes } => self.on_hashes(cx, from, &hashes),
            Message::Exchange { leaves, entries, is_answer } => {
                self.on_exchange(cx, from, leaves, &entries, is_answer);
            }
        }
    }

    /// Returns the effective versioning scheme, which the `ForgetDots` mutant changes.
    pub(super) fn versioning(cx: &Cx<'_>) -> Versioning {
        match cx.config().versions {
            Versioning::Dotted if cx.has_mutant(Mutant::ForgetDots) => Versioning::Server,
            versioning => versioning,
        }
    }

    /// Returns the merge of the node's replica of a key and its hints for that key.
    fn known(&self, versioning: Versioning, key: Key) -> Rc<VersionSet> {
        let mut known = self.durable.replica(key);
        for ((_, _), version_set) in self.durable.hints.iter().filter(|((hinted, _), _)| *hinted == key) {
            known = Rc::new(versioning.merge(&known, version_set));
        }
        known
    }

    /// Merges versions into the local replica. If that changes it, records the note `note_key` and returns `true`.
    pub(super) fn store(
        &mut self,
        cx: &mut Cx<'_>,
        key: Key,
        version_set: &Rc<VersionSet>,
        (note_key, from): (&'static str, ProcessId),
    ) -> bool {
        let versioning = Self::versioning(cx);
        let mine = self.durable.replica(key);
        let is_mutated = cx.has_mutant(Mutant::AcceptOlder) && **version_set != *mine;
        trace!(cx, "store", key.fact());
        if versioning.covers(&mine, version_set) && !is_mutated {
            trace!(cx, "keep");
            if let (Versioning::LastWriterWins, Some(kept), Some(write)) =
                (versioning, mine.newest(), version_set.newest())
                && note_key == why::STORED
                && write.at < kept.at
                && write.dot != kept.dot
            {
                because(cx, || why::discards(cx, key, kept, write));
            }
            return false;
        }
        let merged = if is_mutated { Rc::clone(version_set) } else { Rc::new(versioning.merge(&mine, version_set)) };
        trace!(cx, "merge", merged.versions.len());
        because(cx, || why::stores(cx, key, [&mine, &merged], (note_key, from)));
        cx.note(note_key, &about(("from", Fact::Process(from)), key, merged.newest()));
        self.last.stored.push(key);
        self.persist(cx, Write::Copy { key, kept: merged });
        true
    }

    /// Stores a hint for an unresponsive owner.
    fn store_hint(&mut self, cx: &mut Cx<'_>, owner: ProcessId, key: Key, version_set: &Rc<VersionSet>) {
        let versioning = Self::versioning(cx);
        let before = self.durable.hints.get(&(key, owner)).cloned().unwrap_or_default();
        if versioning.covers(&before, version_set) {
            return;
        }
        let merged = Rc::new(versioning.merge(&before, version_set));
        cx.note("quorum-store.stands_in", &about(("owner", Fact::Process(owner)), key, merged.newest()));
        because(cx, || why::keeps_hint(key, &merged, owner));
        self.last.hinted = Some((key, owner));
        let is_first = self.durable.hints.is_empty();
        self.persist(cx, Write::Hint { key, owner, kept: Some(merged) });
        if is_first {
            self.schedule_handoff(cx);
        }
    }

    fn schedule_handoff(&self, cx: &mut Cx<'_>) {
        if !self.durable.hints.is_empty() {
            cx.set_timer_after(Timer::Handoff, cx.config().patience);
        }
    }

    /// Sends each hint to its owner. Repeats until all are acknowledged.
    fn hand_off(&mut self, cx: &mut Cx<'_>) {
        let hints: Vec<_> = self.durable.hints.iter().map(|(id, version_set)| (*id, Rc::clone(version_set))).collect();
        trace!(cx, "hand-off", hints.len());
        for ((key, owner), version_set) in hints {
            cx.send(owner, Message::Handoff { key, kept: version_set });
            if cx.has_mutant(Mutant::DropHints) {
                self.last.hinted = Some((key, owner));
                self.persist(cx, Write::Hint { key, owner, kept: None });
                // The monitor tracks only one hint per step.
                break;
            }
        }
        self.schedule_handoff(cx);
    }

    /// Deletes a hint that its owner has acknowledged, unless newer versions were added in the meantime.
    fn on_taken(&mut self, cx: &mut Cx<'_>, owner: ProcessId, key: Key, version_set: &VersionSet) {
        trace!(cx, "on-taken", owner);
        let Some(hint) = self.durable.hints.get(&(key, owner)) else { return };
        trace!(cx, "covers-hint");
        if Self::versioning(cx).covers(version_set, hint) {
            trace!(cx, "delete-hint");
            because(cx, || why::deletes_hint(key, hint, owner));
            self.last.hinted = Some((key, owner));
            self.persist(cx, Write::Hint { key, owner, kept: None });
            if self.durable.hints.is_empty() {
                cx.cancel_timer(Timer::Handoff);
            }
        }
    }

    pub(super) fn persist(&mut self, cx: &mut Cx<'_>, write: Write) {
        cx.apply_and_persist(&mut self.durable, write);
    }

    /// Returns the id of the operation with this number in the current incarnation.
    pub(super) fn round(&self, number: u32) -> Round {
        Round { life: self.durable.life.wrapping_add(self.epoch()), number }
    }

    /// Returns the actor under which this node numbers writes.
    pub(super) fn actor(&self, cx: &Cx<'_>) -> Actor {
        Actor { process: cx.me(), life: self.epoch() }
    }

    pub(super) fn epoch(&self) -> u32 {
        self.durable.passed
    }

    /// Returns the counter above which this node numbers writes, whatever their key.
    pub(super) fn counter_floor(&self, cx: &Cx<'_>) -> u32 {
        self.durable.begun.get(&cx.me()).copied().unwrap_or(0)
    }

    /// Records the epoch in which this node numbers writes, and the counter above which it does.
    pub(super) fn persist_numbering(&mut self, cx: &mut Cx<'_>, epoch: u32, counter_floor: u32) {
        self.persist(cx, Write::Begin { client: cx.me(), serial: counter_floor, passed: epoch });
    }
}

/// Returns the facts of a note: `first`, followed by a key and the value of one of its versions.
pub(super) fn about(first: (&'static str, Fact), key: Key, version: Option<&Version>) -> [(&'static str, Fact); 3] {
    let value = match version.map(Version::value) {
        None => Fact::Word("quorum-store.nothing"),
        Some(None) => Fact::Word("quorum-store.tombstone"),
        Some(Some(value)) => value::fact(value),
    };
    [first, ("key", key.fact()), ("value", value)]
}
