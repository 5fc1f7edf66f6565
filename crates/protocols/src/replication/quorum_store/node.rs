//! What a node keeps: its copies, and in the place of other owners what they have missed.

use super::coordinator::{Done, Operation};
use super::message::{Message, Round};
use super::mutants::Mutant;
use super::op::Reply;
use super::version::Kept;
use super::{QuorumStore, Timer, Versions};
use crate::blocks::kv::Key;
use consistory_kernel::{Cx, Event, Fact, Map, Never, ProcessId, Storage};
use std::rc::Rc;

/// What survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub struct Durable {
    /// Its own copies.
    pub copies: Map<Key, Rc<Kept>>,
    /// What it keeps for owners that did not answer: their hints.
    pub hints: Map<(Key, ProcessId), Rc<Kept>>,
    /// How often it has booted.
    pub life: u32,
    /// How many writes it has numbered that it only passed on.
    pub passed: u32,
    /// For each client, the last write that it has coordinated: a copy of the request that comes after a restart is not done
    /// again.
    pub begun: Map<ProcessId, u32>,
}

/// A forced write.
#[derive(Clone, Debug, Hash)]
pub enum Write {
    /// Another life begins.
    Boot,
    /// It coordinates a write.
    Begin {
        /// Whose.
        client: ProcessId,
        /// Which of that client's operations.
        serial: u32,
        /// How many writes it has numbered that it only passed on.
        passed: u32,
    },
    /// Its copy of a key.
    Copy {
        /// Which key.
        key: Key,
        /// What it holds from now on.
        kept: Rc<Kept>,
    },
    /// What it keeps for an owner.
    Hint {
        /// Which key.
        key: Key,
        /// Who owns it.
        owner: ProcessId,
        /// What that owner has missed; none once it has it.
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
    /// Its copy of a key.
    pub fn copy(&self, key: Key) -> Rc<Kept> {
        self.copies.get(&key).cloned().unwrap_or_default()
    }
}

/// A running node: its copy of what is on disk, and what a crash ends.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// What is on disk, as this node works with it.
    pub durable: Durable,
    /// The operations that it coordinates, by their numbers.
    pub running: Map<u32, Operation>,
    /// For each client, the serial number and the reply of the last operation that it answered.
    pub answered: Map<ProcessId, (u32, Reply)>,
    /// Operations begun in this life.
    pub(super) operations: u32,
    /// Comparisons with other nodes in this life.
    pub(super) compared: u16,
    /// What its last step did.
    pub last: Last,
}

/// What a step did, for whoever judges it.
#[derive(Clone, Debug, Default, Hash)]
pub struct Last {
    /// The operation that began.
    pub begun: Option<u32>,
    /// The operation that was answered.
    pub done: Option<Done>,
    /// The keys whose copies have changed.
    pub stored: Vec<Key>,
    /// The hint that was written or forgotten.
    pub hinted: Option<(Key, ProcessId)>,
    /// Whether a read had to bring what was stored.
    pub repaired: bool,
}

impl Node {
    /// Boots from stable storage. The operations that it coordinated before are forgotten; their clients hear no more.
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

    /// How versions are told apart.
    pub(super) fn versions(cx: &Cx<'_, QuorumStore>) -> Versions {
        match cx.config().versions {
            Versions::Dotted if cx.is_off(Mutant::ForgetDots) => Versions::Server,
            versions => versions,
        }
    }

    /// All that it knows of a key, be it for itself or for others.
    fn known(&self, versions: Versions, key: Key) -> Rc<Kept> {
        let mut known = self.durable.copy(key);
        for ((_, _), kept) in self.durable.hints.iter().filter(|((hinted, _), _)| *hinted == key) {
            known = Rc::new(versions.merge(&known, kept));
        }
        known
    }

    /// Adds to its copy what somebody sends; says whether that was news, and in the words of that key.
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

    /// Keeps something in the place of an owner that did not answer.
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

    /// Brings the owners what they have missed, again and again until they have it.
    fn hand_off(&mut self, cx: &mut Cx<'_, QuorumStore>) {
        let hints: Vec<_> = self.durable.hints.iter().map(|(place, kept)| (*place, Rc::clone(kept))).collect();
        for ((key, owner), kept) in hints {
            cx.send(owner, Message::Handoff { key, kept });
            if cx.is_off(Mutant::DropHints) {
                self.last.hinted = Some((key, owner));
                self.persist(cx, Write::Hint { key, owner, kept: None });
                // One a step, as far as it is judged.
                break;
            }
        }
        self.plan_handoff(cx);
    }

    /// An owner has what was kept for it; unless more has come meanwhile, that can go.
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

    /// The present operation of that number in this life.
    pub(super) fn round(&self, number: u32) -> Round {
        Round { life: self.durable.life, number }
    }
}

/// A copy as facts of a note, after one fact about it.
pub(super) fn about(first: (&'static str, Fact), key: Key, kept: &Kept) -> [(&'static str, Fact); 3] {
    let value = kept.newest().map_or(Fact::Word("quorum-store.nothing"), |version| Fact::Number(version.value));
    [first, ("key", key.fact()), ("value", value)]
}
