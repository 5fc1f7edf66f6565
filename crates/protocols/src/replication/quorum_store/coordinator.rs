//! The life of an operation, at the node that its client asked: the owners are asked, or who stands in for them, and the client
//! is answered once as many have answered as the dials say.

use super::message::{Message, Round};
use super::mutants::Mutant;
use super::node::{Node, Write, about};
use super::op::{Op, Reply};
use super::version::{Actor, Context, Dot, Kept, New, Version};
use super::{Asks, Config, QuorumStore, Timer, ring};
use consistory_kernel::{Answer, Cx, Fact, MarkKind, ProcessId, Request};
use std::rc::Rc;

/// What a client asked.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Asked {
    /// Who.
    pub client: ProcessId,
    /// The number of the operation at its client.
    pub serial: u32,
    /// The operation.
    pub op: Op,
}

/// An operation under way at its coordinator.
#[derive(Clone, Debug, Hash)]
pub struct Operation {
    /// What it is.
    pub asked: Asked,
    /// What is written; of a read, the newest that was found.
    pub kept: Rc<Kept>,
    /// One for each owner of the key.
    pub places: Vec<Place>,
    /// Whether the client has its answer. The coordinator waits for the others all the same, to bring them what they lack.
    pub is_answered: bool,
    /// How often somebody was asked who had not answered.
    pub attempts: u16,
}

/// One of the copies of a key.
#[derive(Clone, Debug, Hash)]
pub struct Place {
    /// Whose it is.
    pub owner: ProcessId,
    /// Who was asked for it last.
    pub asked: ProcessId,
    /// Who has answered.
    pub answer: Option<ProcessId>,
    /// What that one had, if it was a read.
    pub told: Option<Rc<Kept>>,
}

/// An operation that its coordinator has just answered.
#[derive(Clone, Debug, Hash)]
pub struct Done {
    /// Its number.
    pub number: u32,
    /// What it was.
    pub asked: Asked,
    /// What was written, or found.
    pub kept: Rc<Kept>,
    /// How many owners had answered by then, other than those who stood in for some.
    pub owners: usize,
}

impl Operation {
    /// How many answers there are.
    pub fn answers(&self) -> usize {
        self.places.iter().filter(|place| place.answer.is_some()).count()
    }

    /// How many answers its client waits for.
    pub fn quorum(&self, config: &Config) -> usize {
        self.places.len().min(quorum(config, &self.asked.op))
    }

    /// What is asked of whoever has the copy of that owner.
    fn request(&self, round: Round, owner: ProcessId) -> Message {
        let key = self.asked.op.key();
        match self.asked.op {
            Op::Read(_) => Message::Read { round, key, owner },
            Op::Write(..) => Message::Write { round, key, owner, kept: Rc::clone(&self.kept) },
        }
    }
}

/// How many answers an operation needs.
fn quorum(config: &Config, op: &Op) -> usize {
    (if matches!(op, Op::Read(_)) { config.read_quorum } else { config.write_quorum }) as usize
}

impl Node {
    /// A client asks: this node coordinates the operation, or has done so already.
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_, QuorumStore>, request: &Request<QuorumStore>) {
        let Request { client, serial, .. } = *request;
        if let Some((last, reply)) = self.answered.get(&client).filter(|(last, _)| serial <= *last) {
            if serial == *last {
                cx.reply(client, serial, Answer::Done(reply.clone()));
            }
            return;
        }
        let is_late = |begun: &u32| serial <= *begun;
        let is_known = |operation: &Operation| operation.asked.client == client && operation.asked.serial >= serial;
        if self.durable.begun.get(&client).is_some_and(is_late) || self.running.values().any(is_known) {
            return;
        }
        self.abandon(cx, client);
        let asked = Asked { client, serial, op: request.op.clone() };
        let (facts, key) = ([("client", Fact::Process(client)), ("key", asked.op.key().fact())], asked.op.key());
        let copies = ring::copies(cx.config().replicas, cx.nodes());
        let owners: Vec<ProcessId> = ring::order(key, cx.nodes()).take(copies).collect();
        let is_owner = owners.contains(&cx.me());
        let place = |owner: ProcessId| Place { owner, asked: owner, answer: None, told: None };
        let places: Vec<Place> = Self::asked(cx, &asked.op, owners).into_iter().map(place).collect();
        let kept = match &asked.op {
            Op::Read(_) => {
                cx.note("quorum-store.read.begun", &facts);
                Rc::default()
            }
            Op::Write(_, value, context) => {
                cx.note("quorum-store.write.begun", &[facts[0], facts[1], ("value", Fact::Number(*value))]);
                self.new_version(cx, &asked, *value, context, is_owner)
            }
        };
        self.operations += 1;
        let number = self.operations;
        self.last.begun = Some(number);
        self.running.insert(number, Operation { asked, kept, places, is_answered: false, attempts: 0 });
        self.ask(cx, number);
    }

    /// Whom an operation is about: all owners, or as many as its client waits for.
    fn asked(cx: &mut Cx<'_, QuorumStore>, op: &Op, mut owners: Vec<ProcessId>) -> Vec<ProcessId> {
        if cx.config().asks == Asks::All {
            return owners;
        }
        let mut asked = Vec::new();
        for _ in 0..quorum(cx.config(), op).min(owners.len()) {
            let options = u32::try_from(owners.len()).unwrap_or(1);
            let chosen = cx.choose("quorum-store.which_owner", options);
            asked.push(owners.remove(chosen as usize));
        }
        asked
    }

    /// A client does one thing at a time: what it asked before and has no answer to, it has given up.
    fn abandon(&mut self, cx: &mut Cx<'_, QuorumStore>, client: ProcessId) {
        let is_his = |operation: &Operation| operation.asked.client == client && !operation.is_answered;
        let given_up: Vec<u32> =
            self.running.iter().filter(|(_, operation)| is_his(operation)).map(|(number, _)| *number).collect();
        for number in given_up {
            cx.note("quorum-store.abandoned", &[("client", Fact::Process(client))]);
            self.forget(cx, number);
        }
    }

    /// Numbers a write. Where nodes do that, an owner adds it to its own copy, and a node that owns nothing begins afresh.
    fn new_version(
        &mut self,
        cx: &mut Cx<'_, QuorumStore>,
        asked: &Asked,
        value: i64,
        context: &Context,
        is_owner: bool,
    ) -> Rc<Kept> {
        let versions = Self::versions(cx);
        let (key, me) = (asked.op.key(), cx.me());
        let mine = if is_owner { self.durable.copy(key) } else { Rc::default() };
        let mut passed = self.durable.passed;
        let dot = if versions.are_numbered_by_clients() {
            Dot { actor: Actor { process: asked.client, life: 0 }, number: asked.serial }
        } else if is_owner {
            let actor = Actor { process: me, life: 0 };
            Dot { actor, number: mine.seen.last(actor) + 1 }
        } else {
            passed += 1;
            Dot { actor: Actor { process: me, life: passed }, number: 1 }
        };
        self.persist(cx, Write::Begin { client: asked.client, serial: asked.serial, passed });
        let version = Version { at: cx.now(), dot, value };
        let kept = Rc::new(versions.write(&mine, New { version, context: context.clone() }));
        if is_owner && !versions.are_numbered_by_clients() {
            self.store(cx, key, &kept, ("quorum-store.stored", me));
        }
        kept
    }

    /// Asks for every copy that nobody has answered for.
    fn ask(&mut self, cx: &mut Cx<'_, QuorumStore>, number: u32) {
        let round = self.round(number);
        let Some(operation) = self.running.get(&number) else { return };
        for place in operation.places.iter().filter(|place| place.answer.is_none()) {
            cx.send(place.asked, operation.request(round, place.owner));
        }
        let patience = cx.config().patience;
        cx.set_timer(Timer::Patience(number), patience..=patience);
    }

    /// Somebody has answered for the copy of an owner.
    pub(super) fn on_answer(
        &mut self,
        cx: &mut Cx<'_, QuorumStore>,
        from: ProcessId,
        round: Round,
        owner: ProcessId,
        told: Option<Rc<Kept>>,
    ) {
        let versions = Self::versions(cx);
        let operation = self.running.get_mut(&round.number).filter(|_| round.life == self.durable.life);
        let Some(operation) = operation else { return };
        let place = operation.places.iter_mut().find(|place| place.owner == owner && place.answer.is_none());
        let Some(place) = place else { return };
        place.answer = Some(from);
        if let Some(told) = told {
            operation.kept = Rc::new(versions.merge(&operation.kept, &told));
            place.told = Some(told);
        }
        let is_complete = operation.places.iter().all(|place| place.answer.is_some());
        let missing = operation.quorum(cx.config()).saturating_sub(operation.answers());
        if !operation.is_answered && missing <= Self::missed(cx) {
            self.answer(cx, round.number);
        }
        if is_complete {
            self.end(cx, round.number);
        }
    }

    /// How many answers a coordinator does without.
    fn missed(cx: &Cx<'_, QuorumStore>) -> usize {
        usize::from(cx.is_off(Mutant::SmallQuorum))
    }

    /// As many have answered as the dials say.
    fn answer(&mut self, cx: &mut Cx<'_, QuorumStore>, number: u32) {
        let Some(operation) = self.running.get_mut(&number) else { return };
        operation.is_answered = true;
        let (asked, kept) = (operation.asked.clone(), Rc::clone(&operation.kept));
        let owners = operation.places.iter().filter(|place| place.answer == Some(place.owner)).count();
        let (client, serial) = (asked.client, asked.serial);
        let facts = about(("client", Fact::Process(client)), asked.op.key(), &kept);
        let reply = match &asked.op {
            Op::Read(_) if kept.versions.len() > 1 => {
                cx.mark(MarkKind::Milestone, "quorum-store.read.siblings", &facts);
                Reply::Read(Rc::clone(&kept))
            }
            Op::Read(_) => {
                cx.note("quorum-store.read.done", &facts);
                Reply::Read(Rc::clone(&kept))
            }
            Op::Write(_, value, context) => {
                let facts = [facts[0], facts[1], ("value", Fact::Number(*value))];
                cx.mark(MarkKind::Commit, "quorum-store.write.done", &facts);
                // Of values beside its own the client has seen nothing yet.
                Reply::Written(if kept.versions.len() == 1 { kept.seen.clone() } else { context.clone() })
            }
        };
        self.answered.insert(client, (serial, reply.clone()));
        self.last.done = Some(Done { number, asked, kept, owners: owners + Self::missed(cx) });
        cx.reply(client, serial, Answer::Done(reply));
    }

    /// Not everybody has answered in time. For an owner that is silent the next node on the ring stands in, one for each.
    pub(super) fn on_patience(&mut self, cx: &mut Cx<'_, QuorumStore>, number: u32) {
        let (nodes, stands_in) = (cx.nodes(), cx.config().hinted_handoff);
        let copies = ring::copies(cx.config().replicas, nodes);
        let Some(operation) = self.running.get_mut(&number) else { return };
        operation.attempts = operation.attempts.saturating_add(1);
        let is_read = matches!(operation.asked.op, Op::Read(_));
        let is_hopeless = !stands_in || is_read || operation.attempts > nodes;
        if operation.is_answered && is_hopeless {
            self.end(cx, number);
            return;
        }
        if stands_in {
            let others: Vec<ProcessId> = ring::order(operation.asked.op.key(), nodes).skip(copies).collect();
            for place in 0..operation.places.len() {
                if operation.places[place].answer.is_none() {
                    operation.places[place].asked = next_for(&operation.places, place, &others);
                }
            }
        }
        let missing = operation.places.len() - operation.answers();
        let missing = i64::try_from(missing).unwrap_or(i64::MAX);
        let client = ("client", Fact::Process(operation.asked.client));
        cx.note("quorum-store.waited", &[client, ("missing", Fact::Number(missing))]);
        self.ask(cx, number);
    }

    /// Nothing more is expected. A read brings what it has found to the owners that turned out not to have it.
    fn end(&mut self, cx: &mut Cx<'_, QuorumStore>, number: u32) {
        let versions = Self::versions(cx);
        if let Some(operation) = self.running.get(&number).filter(|_| cx.config().read_repair) {
            let (key, kept) = (operation.asked.op.key(), &operation.kept);
            for place in operation.places.iter().filter(|place| place.answer == Some(place.owner)) {
                if place.told.as_ref().is_some_and(|told| !versions.covers(told, kept)) {
                    cx.send(place.owner, Message::Repair { key, kept: Rc::clone(kept) });
                }
            }
        }
        self.forget(cx, number);
    }

    fn forget(&mut self, cx: &mut Cx<'_, QuorumStore>, number: u32) {
        self.running.remove(&number);
        cx.cancel_timer(Timer::Patience(number));
    }
}

/// Who is asked next for a copy: of the nodes that own none the one after the last, unless it stands in for somebody else
/// already; after all of them the owner again.
fn next_for(places: &[Place], place: usize, others: &[ProcessId]) -> ProcessId {
    let Place { owner, asked, .. } = places[place];
    let after = others.iter().position(|other| *other == asked).map_or(0, |position| position + 1);
    let is_free = |other: &&ProcessId| {
        !places.iter().any(|place| place.answer.map_or(place.asked == **other, |answer| answer == **other))
    };
    others.get(after..).and_then(|rest| rest.iter().find(is_free)).copied().unwrap_or(owner)
}
