//! A node's storage: its own replicas, and hints for owners that missed a write.

use super::coordinator::{Done, Operation};
use super::message::{Message, Round};
use super::mutants::Mutant;
use super::op::Reply;
use super::version::Kept;
use super::{QuorumStore, Timer, Versions};
use crate::blocks::kv::Key;
use consistory_kernel::{Cx, Event, Fact, Map, Never, ProcessId, Storage};
use std::rc::Rc;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub struct Durable {
    /// The node's own replica of each key.
    pub copies: Map<Key, Rc<Kept>>,
    /// The hints: versions held for unresponsive owners, by key and owner.
    pub hints: Map<(Key, ProcessId), Rc<Kept>>,
    /// The node's incarnation (boot count).
    pub life: u32,
    /// The number of writes to which this node assigned a dot without owning the key.
    pub passed: u32,
    /// The sequence number of each client's last write coordinated here. Prevents a duplicate request from being
    /// executed after a restart.
    pub begun: Map<ProcessId, u32>,
}

/// A forced write.
#[derive(Clone, Debug, Hash)]
pub enum Write {
    /// Starts a new incarnation.
    Boot,
    /// Records that the node coordinates a write.
    Begin {
        /// The client.
        client: ProcessId,
        /// The client's sequence number for the operation.
        serial: u32,
        /// The number of writes to which this node assigned a dot without owning the key.
        passed: u32,
    },
    /// Replaces the node's replica of a key.
    Copy {
        /// The key.
        key: Key,
        /// The new versions.
        kept: Rc<Kept>,
    },
    /// Stores or deletes a hint.
    Hint {
        /// The key.
        key: Key,
        /// The owner that the hint is for.
        owner: ProcessId,
        /// The versions that the owner missed, or `None` once they are delivered.
        kept: Option<Rc<Kept>>,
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
    /// Returns the node's replica of a key.
    pub fn copy(&self, key: Key) -> Rc<Kept> {
        self.copies.get(&key).cloned().unwrap_or_default()
    }
}

/// A running node: an in-memory copy of its durable state, and its volatile state.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The in-memory copy of the durable state.
    pub durable: Durable,
    /// The operations that this node coordinates, by number.
    pub running: Map<u32, Operation>,
    /// The sequence number and reply of each client's last completed operation.
    pub answered: Map<ProcessId, (u32, Reply)>,
    /// The number of operations started in this incarnation.
    pub(super) operations: u32,
    /// The number of anti-entropy rounds in this incarnation.
    pub(super) compared: u16,
    /// The effects of the last step.
    pub last: Last,
}

/// The effects of a step, for the monitor.
#[derive(Clone, Debug, Default, Hash)]
pub struct Last {
    /// The operation that began.
    pub begun: Option<u32>,
    /// The operation that completed.
    pub done: Option<Done>,
    /// The keys whose replicas changed.
    pub stored: Vec<Key>,
    /// The hint that was written or deleted.
    pub hinted: Option<(Key, ProcessId)>,
    /// Whether read repair changed a replica.
    pub repaired: bool,
}

impl Node {
    /// Boots from stable storage. Operations in progress before the crash are lost, and their clients get no reply.
    pub(super) fn start(cx: &mut Cx<'_, QuorumStore>, durable: &Durable) -> Self {
        let mut node = Self {
            durable: durable.clone(),
            running: Map::new(),
            answered: Map::new(),
            operations: 0,
            compared: 0,
            last: Last::default(),
        };
        node.persist(cx, Write::Boot);
        node.plan_handoff(cx);
        Self::plan_comparison(cx);
        node
    }

    /// Handles one event.
    pub(super) fn step(&mut self, cx: &mut Cx<'_, QuorumStore>, event: Event<QuorumStore>) {
        self.last = Last::default();
        match event {
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(Timer::Patience(number)) => self.on_patience(cx, number),
            Event::Timer(Timer::Handoff) => self.hand_off(cx),
            Event::Timer(Timer::Compare) => self.compare(cx),
            Event::Client(request) => self.on_request(cx, &request),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_, QuorumStore>, from: ProcessId, message: Message) {
        match message {
            Message::Write { round, key, owner, kept } => {
                if owner == cx.me() {
                    self.store(cx, key, &kept, ("quorum-store.stored", from));
                } else {
                    self.keep_for(cx, owner, key, &kept);
                }
                cx.send(from, Message::Ack { round, owner });
            }
            Message::Ack { round, owner } => self.on_answer(cx, from, round, owner, None),
            Message::Read { round, key, owner } => {
                let kept = self.known(Self::versions(cx), key);
                cx.send(from, Message::Response { round, key, owner, kept });
            }
            Message::Response { round, owner, kept, .. } => self.on_answer(cx, from, round, owner, Some(kept)),
            Message::Repair { key, kept } => {
                self.last.repaired = self.store(cx, key, &kept, ("quorum-store.repaired", from));
            }
            Message::Handoff { key, kept } => {
                self.store(cx, key, &kept, ("quorum-store.handed", from));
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
    pub(super) fn versions(cx: &Cx<'_, QuorumStore>) -> Versions {
        match cx.config().versions {
            Versions::Dotted if cx.is_off(Mutant::ForgetDots) => Versions::Server,
            versions => versions,
        }
    }

    /// Returns the merge of the node's replica of a key and its hints for that key.
    fn known(&self, versions: Versions, key: Key) -> Rc<Kept> {
        let mut known = self.durable.copy(key);
        for ((_, _), kept) in self.durable.hints.iter().filter(|((hinted, _), _)| *hinted == key) {
            known = Rc::new(versions.merge(&known, kept));
        }
        known
    }

    /// Merges versions into the local replica. If that changes it, records the note `note_key` and returns `true`.
    pub(super) fn store(
        &mut self,
        cx: &mut Cx<'_, QuorumStore>,
        key: Key,
        kept: &Rc<Kept>,
        (words, from): (&'static str, ProcessId),
    ) -> bool {
        let versions = Self::versions(cx);
        let mine = self.durable.copy(key);
        let is_mutated = cx.is_off(Mutant::AcceptOlder) && **kept != *mine;
        if versions.covers(&mine, kept) && !is_mutated {
            return false;
        }
        let merged = if is_mutated { Rc::clone(kept) } else { Rc::new(versions.merge(&mine, kept)) };
        cx.note(words, &about(("from", Fact::Process(from)), key, &merged));
        self.last.stored.push(key);
        self.persist(cx, Write::Copy { key, kept: merged });
        true
    }

    /// Stores a hint for an unresponsive owner.
    fn keep_for(&mut self, cx: &mut Cx<'_, QuorumStore>, owner: ProcessId, key: Key, kept: &Rc<Kept>) {
        let versions = Self::versions(cx);
        let before = self.durable.hints.get(&(key, owner)).cloned().unwrap_or_default();
        if versions.covers(&before, kept) {
            return;
        }
        let merged = Rc::new(versions.merge(&before, kept));
        cx.note("quorum-store.stands_in", &about(("owner", Fact::Process(owner)), key, &merged));
        self.last.hinted = Some((key, owner));
        let is_first = self.durable.hints.is_empty();
        self.persist(cx, Write::Hint { key, owner, kept: Some(merged) });
        if is_first {
            self.plan_handoff(cx);
        }
    }

    fn plan_handoff(&self, cx: &mut Cx<'_, QuorumStore>) {
        if !self.durable.hints.is_empty() {
            let patience = cx.config().patience;
            cx.set_timer(Timer::Handoff, patience..=patience);
        }
    }

    /// Sends each hint to its owner. Repeats until all are acknowledged.
    fn hand_off(&mut self, cx: &mut Cx<'_, QuorumStore>) {
        let hints: Vec<_> = self.durable.hints.iter().map(|(place, kept)| (*place, Rc::clone(kept))).collect();
        for ((key, owner), kept) in hints {
            cx.send(owner, Message::Handoff { key, kept });
            if cx.is_off(Mutant::DropHints) {
                self.last.hinted = Some((key, owner));
                self.persist(cx, Write::Hint { key, owner, kept: None });
                // The monitor tracks only one hint per step.
                break;
            }
        }
        self.plan_handoff(cx);
    }

    /// Deletes a hint that its owner has acknowledged, unless newer versions were added in the meantime.
    fn on_taken(&mut self, cx: &mut Cx<'_, QuorumStore>, owner: ProcessId, key: Key, kept: &Kept) {
        let Some(hint) = self.durable.hints.get(&(key, owner)) else { return };
        if Self::versions(cx).covers(kept, hint) {
            self.last.hinted = Some((key, owner));
            self.persist(cx, Write::Hint { key, owner, kept: None });
            if self.durable.hints.is_empty() {
                cx.cancel_timer(Timer::Handoff);
            }
        }
    }

    pub(super) fn persist(&mut self, cx: &mut Cx<'_, QuorumStore>, write: Write) {
        self.durable.write(&write);
        cx.persist(write);
    }

    /// Returns the id of the operation with this number in the current incarnation.
    pub(super) fn round(&self, number: u32) -> Round {
        Round { life: self.durable.life, number }
    }
}

/// Returns the facts of a note: `first`, followed by the key and its newest value.
pub(super) fn about(first: (&'static str, Fact), key: Key, kept: &Kept) -> [(&'static str, Fact); 3] {
    let value = kept.newest().map_or(Fact::Word("quorum-store.nothing"), |version| Fact::Number(version.value));
    [first, ("key", key.fact()), ("value", value)]
}
