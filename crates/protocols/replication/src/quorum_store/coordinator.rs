//! The coordinator role: the node that receives a client request contacts the key's owners or their fallback nodes, and
//! replies once it has a read or write quorum.

use super::message::{Message, Round};
use super::node::{Node, Write, about};
use super::op::{Op, Reply};
use super::version::{Actor, Context, Dot, NewVersion, RETURNING, Version, VersionSet};
use super::{Config, Cx, Fanout, Mutant, QuorumStore, Timer, Versioning, notes, ring, value, why};
use consistory_kernel::{Fact, MarkKind, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::applied_log::ReceivedRequest;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::decisions::because;
use std::rc::Rc;

pub(crate) type ClientRequest = ReceivedRequest<Op>;

/// An operation in progress at its coordinator.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Operation {
    pub asked: ClientRequest,
    /// The versions being written or, for a read, the merge of the responses so far.
    pub kept: Rc<VersionSet>,
    /// One request for each owner that is contacted.
    pub places: Vec<ReplicaRequest>,
    /// Whether the client has been sent its reply. The coordinator still waits for the other replicas, for read repair
    /// and hinted handoff.
    pub is_answered: bool,
    /// The number of request timeouts so far.
    pub attempts: u16,
    /// The version that a write created.
    pub(super) version: Option<Version>,
}

/// The coordinator's request to one replica in the key's preference list.
#[derive(Clone, Debug, Hash)]
pub(crate) struct ReplicaRequest {
    pub owner: ProcessId,
    /// The node to which the request was last sent: the owner or a fallback node.
    pub asked: ProcessId,
    /// The node that responded.
    pub answer: Option<ProcessId>,
    /// The versions that the replica returned. `None` for a write, or until it responds.
    pub told: Option<Rc<VersionSet>>,
}

/// An operation that its coordinator has just completed.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Completed {
    /// The operation's number at its coordinator.
    pub number: u32,
    pub asked: ClientRequest,
    /// The versions written or read.
    pub kept: Rc<VersionSet>,
    /// The number of owners that had responded by then, excluding fallback nodes.
    pub owners: usize,
    /// The number of replicas contacted. It is less than the quorum if the quorum was raised after they were selected.
    pub(super) contacted: usize,
}

impl Operation {
    /// Returns the number of responses so far.
    pub(crate) fn answers(&self) -> usize {
        self.places.iter().filter(|replica| replica.answer.is_some()).count()
    }

    /// Returns the number of responses needed to reply to the client.
    pub(crate) fn quorum(&self, config: &Config) -> usize {
        self.places.len().min(quorum(config, &self.asked.op))
    }

    /// Returns the request for the replica of `owner`.
    fn request(&self, round: Round, owner: ProcessId) -> Message {
        let key = self.asked.op.key();
        match self.asked.op {
            Op::Read(_) => Message::Read { round, key, owner },
            Op::Write(..) => Message::Write { round, key, owner, kept: Rc::clone(&self.kept) },
        }
    }
}

/// Returns the configured quorum size for an operation.
fn quorum(config: &Config, op: &Op) -> usize {
    (if matches!(op, Op::Read(_)) { config.read_quorum } else { config.write_quorum }) as usize
}

impl Node {
    /// Starts coordinating a client request, or repeats the reply to a duplicate.
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<QuorumStore>) {
        let Request { client, serial, .. } = *request;
        if let Some((last, reply)) = self.answered.get(&client).filter(|(last, _)| serial <= *last) {
            if serial == *last {
                cx.reply(client, serial, Response::Done(reply.clone()));
            }
            return;
        }
        let is_late = |begun: &u32| serial <= *begun;
        let is_known = |operation: &Operation| operation.asked.client == client && operation.asked.serial >= serial;
        if self.durable.begun.get(&client).is_some_and(is_late) || self.running.values().any(is_known) {
            return;
        }
        self.abandon(cx, client);
        let asked = ClientRequest { client, serial, op: request.op.clone() };
        let facts = [("client", Fact::Process(client)), ("key", asked.op.key().fact())];
        let key = asked.op.key();
        let owners = ring::owners(key, cx.config().replicas, cx.node_count()).collect();
        let replica = |owner: ProcessId| ReplicaRequest { owner, asked: owner, answer: None, told: None };
        let places = Self::select_owners(cx, &asked.op, owners).into_iter().map(replica).collect();
        let (version, kept) = match &asked.op {
            Op::Read(_) => {
                trace!(cx, "read", client, key.fact());
                cx.note(notes::READ_BEGUN, &facts);
                (None, Rc::default())
            }
            Op::Write(_, value, context) => {
                trace!(cx, "write", client, key.fact());
                if asked.op.is_delete() {
                    cx.note(notes::DELETE_BEGUN, &facts);
                } else {
                    cx.note(notes::WRITE_BEGUN, &[facts[0], facts[1], ("value", value::fact(*value))]);
                }
                let value = (!asked.op.is_delete()).then_some(*value);
                let (version, version_set) = self.new_version(cx, &asked, value, context.clone().unmarked());
                trace!(cx, "send-write");
                (Some(version), version_set)
            }
        };
        self.operations += 1;
        let number = self.operations;
        self.last.begun = Some(number);
        let operation = Operation { asked, kept, places, is_answered: false, attempts: 0, version };
        because(cx, || why::coordinates(cx, &operation));
        self.running.insert(number, operation);
        self.send_requests(cx, number);
    }

    /// Selects the owners to contact: all of them, or a random quorum.
    fn select_owners(cx: &mut Cx<'_>, op: &Op, mut owners: Vec<ProcessId>) -> Vec<ProcessId> {
        if cx.config().asks == Fanout::All {
            return owners;
        }
        let mut selected = Vec::new();
        for _ in 0..quorum(cx.config(), op).min(owners.len()) {
            let options = u32::try_from(owners.len()).unwrap_or(1);
            let chosen = cx.choose("quorum-store.which_owner", options);
            selected.push(owners.remove(chosen as usize));
        }
        selected
    }

    /// Drops a client's earlier unanswered operations. A client has one outstanding operation, so it has abandoned
    /// them.
    fn abandon(&mut self, cx: &mut Cx<'_>, client: ProcessId) {
        let is_unanswered = |operation: &Operation| operation.asked.client == client && !operation.is_answered;
        let given_up: Vec<u32> =
            self.running.iter().filter(|(_, operation)| is_unanswered(operation)).map(|(number, _)| *number).collect();
        for number in given_up {
            cx.note("quorum-store.abandoned", &[("client", Fact::Process(client))]);
            self.forget(cx, number);
        }
    }

    /// Creates the version of a write, and returns it with the versions to replicate.
    ///
    /// A server's counter also covers its earlier writes of the key. It therefore adds the write to its own copy, even
    /// if it is not an owner, and sends the result, so that the earlier writes that are not superseded travel with it.
    fn new_version(
        &mut self,
        cx: &mut Cx<'_>,
        request: &ClientRequest,
        value: Option<i64>,
        context: Context,
    ) -> (Version, Rc<VersionSet>) {
        let versioning = Self::versioning(cx);
        let key = request.op.key();
        let mine = self.durable.replica(key);
        let dot = if versioning.are_numbered_by_clients() {
            Dot { actor: Actor { process: request.client, life: 0 }, number: request.serial }
        } else {
            let actor = self.actor(cx);
            Dot { actor, number: mine.seen.last(actor).max(self.counter_floor(cx)) + 1 }
        };
        self.persist(cx, Write::Begin { client: request.client, serial: request.serial, passed: self.epoch() });
        let version = Version::new(cx.now(), dot, value);
        let new = NewVersion { version: version.clone(), context };
        trace_versioning(cx, versioning, &mine, &new);
        let version_set = Rc::new(versioning.write(&mine, new));
        if !versioning.are_numbered_by_clients() {
            trace!(cx, "store-own");
            self.store(cx, key, &version_set, (why::STORED, cx.me()));
        }
        (version, version_set)
    }

    /// Sends the request for every replica that has no response yet, and arms the timeout.
    fn send_requests(&mut self, cx: &mut Cx<'_>, number: u32) {
        let round = self.round(number);
        let Some(operation) = self.running.get(&number) else { return };
        for replica in operation.places.iter().filter(|replica| replica.answer.is_none()) {
            cx.send(replica.asked, operation.request(round, replica.owner));
        }
        cx.set_timer_after(Timer::Patience(number), cx.config().patience);
    }

    /// Handles a response for the replica of `owner`.
    pub(super) fn on_response(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        round: Round,
        owner: ProcessId,
        returned: Option<Rc<VersionSet>>,
    ) {
        trace!(cx, "response", from);
        let versioning = Self::versioning(cx);
        let is_current = round == self.round(round.number);
        let Some(operation) = self.running.get_mut(&round.number).filter(|_| is_current) else { return };
        // After a timeout, a slow fallback node may be asked to stand in for a second owner. It counts only once.
        let is_repeated = operation.places.iter().any(|replica| replica.answer == Some(from));
        if is_repeated && !cx.has_mutant(Mutant::CountRepeatedResponses) {
            return;
        }
        let is_open =
            |replica: &&mut ReplicaRequest| (replica.owner == owner || is_repeated) && replica.answer.is_none();
        let Some(replica) = operation.places.iter_mut().find(is_open) else { return };
        trace!(cx, "merge-response");
        replica.answer = Some(from);
        if let Some(returned) = returned {
            operation.kept = Rc::new(versioning.merge(&operation.kept, &returned));
            replica.told = Some(returned);
        }
        let is_complete = operation.places.iter().all(|replica| replica.answer.is_some());
        let missing = operation.quorum(cx.config()).saturating_sub(operation.answers());
        trace!(cx, "count-responses", operation.answers(), operation.quorum(cx.config()));
        if !operation.is_answered && missing <= Self::quorum_shortfall(cx) {
            trace!(cx, "respond");
            self.answer(cx, round.number);
        }
        trace!(cx, "is-complete");
        if is_complete {
            trace!(cx, "complete");
            self.end(cx, round.number);
        }
    }

    /// Returns how many responses the `SmallQuorum` mutant omits: 1 if it is enabled, otherwise 0.
    fn quorum_shortfall(cx: &Cx<'_>) -> usize {
        usize::from(cx.has_mutant(Mutant::SmallQuorum))
    }

    /// Replies to the client after a quorum has responded.
    fn answer(&mut self, cx: &mut Cx<'_>, number: u32) {
        let Some(operation) = self.running.get_mut(&number) else { return };
        because(cx, || why::responds(cx, operation));
        operation.is_answered = true;
        let request = operation.asked.clone();
        let version_set = Rc::clone(&operation.kept);
        let owners = operation.places.iter().filter(|replica| replica.answer == Some(replica.owner)).count();
        let ClientRequest { client, serial, .. } = request;
        let contacted = operation.places.len();
        let version = operation.version.as_ref().or_else(|| version_set.live().next_back());
        let facts = about(("client", Fact::Process(client)), request.op.key(), version);
        let reply = match &request.op {
            Op::Read(_) => {
                if version_set.live().count() > 1 {
                    cx.mark(MarkKind::Milestone, notes::READ_SIBLINGS, &facts);
                } else {
                    cx.note(notes::READ_DONE, &facts);
                }
                Reply::Read(Rc::clone(&version_set))
            }
            Op::Write(_, _, context) => {
                if request.op.is_delete() {
                    cx.mark(MarkKind::Commit, notes::DELETE_DONE, &facts[..2]);
                } else {
                    cx.mark(MarkKind::Commit, notes::WRITE_DONE, &facts);
                }
                if context.has_mark(RETURNING) {
                    Reply::Read(Rc::clone(&version_set))
                } else {
                    // The client has not seen any siblings, so its context must not cover them.
                    let seen = if version_set.versions.len() == 1 { &version_set.seen } else { context };
                    Reply::Written(seen.clone().unmarked())
                }
            }
        };
        self.answered.insert(client, (serial, reply.clone()));
        let owners = owners + Self::quorum_shortfall(cx);
        self.last.done = Some(Completed { number, asked: request, kept: version_set, owners, contacted });
        cx.reply(client, serial, Response::Done(reply));
    }

    /// Handles a request timeout by retrying. With hinted handoff, each unresponsive owner is replaced by the next
    /// unused node on the ring.
    pub(super) fn on_timeout(&mut self, cx: &mut Cx<'_>, number: u32) {
        let nodes = cx.node_count();
        let is_sloppy = cx.config().hinted_handoff;
        let copies = ring::owner_count(cx.config().replicas, nodes);
        let Some(operation) = self.running.get_mut(&number) else { return };
        operation.attempts = operation.attempts.saturating_add(1);
        let is_read = matches!(operation.asked.op, Op::Read(_));
        let is_finished = !is_sloppy || is_read || operation.attempts > nodes;
        trace!(cx, "timeout");
        if operation.is_answered && is_finished {
            trace!(cx, "stop-waiting");
            self.end(cx, number);
            return;
        }
        trace!(cx, "is-sloppy");
        if is_sloppy {
            trace!(cx, "fall-back");
            let others: Vec<ProcessId> = ring::preference_list(operation.asked.op.key(), nodes).skip(copies).collect();
            for index in 0..operation.places.len() {
                if operation.places[index].answer.is_none() {
                    operation.places[index].asked = next_fallback(&operation.places, index, &others);
                }
            }
        }
        because(cx, || why::times_out(cx, operation));
        let missing = saturating_u32(operation.places.len() - operation.answers());
        let client = ("client", Fact::Process(operation.asked.client));
        trace!(cx, "resend", missing);
        cx.note(notes::WAITED, &[client, ("missing", Fact::count(missing))]);
        self.send_requests(cx, number);
    }

    /// Finishes an operation. A read repairs the owners that returned stale versions.
    fn end(&mut self, cx: &mut Cx<'_>, number: u32) {
        let versioning = Self::versioning(cx);
        trace!(cx, "finish");
        if let Some(operation) = self.running.get(&number).filter(|_| cx.config().read_repair) {
            trace!(cx, "find-stale");
            let key = operation.asked.op.key();
            let version_set = &operation.kept;
            for replica in operation.places.iter().filter(|replica| replica.answer == Some(replica.owner)) {
                if replica.told.as_ref().is_some_and(|returned| !versioning.covers(returned, version_set)) {
                    trace!(cx, "send-repair", replica.owner);
                    cx.send(replica.owner, Message::Repair { key, kept: Rc::clone(version_set) });
                }
            }
        }
        self.forget(cx, number);
    }

    fn forget(&mut self, cx: &mut Cx<'_>, number: u32) {
        self.running.remove(&number);
        cx.cancel_timer(Timer::Patience(number));
    }
}

/// Passes the markers of [`Versioning::write`], which has no access to the step.
fn trace_versioning(cx: &Cx<'_>, versioning: Versioning, mine: &VersionSet, new: &NewVersion) {
    let Version { at, dot, .. } = new.version;
    match versioning {
        Versioning::LastWriterWins => trace!(cx, "timestamp-version", Fact::Time(at)),
        Versioning::Client => trace!(cx, "client-version", dot.actor.process, dot.number),
        Versioning::Server | Versioning::Dotted => {
            trace!(cx, "server-version", dot.actor.process, dot.number);
            if versioning == Versioning::Dotted {
                trace!(cx, "drop-covered");
            } else {
                trace!(cx, "covers-vector");
                if new.context.includes(&mine.seen) {
                    trace!(cx, "drop-all");
                }
            }
        }
    }
}

/// Returns the node to try next for a replica: the next fallback node that is not in use for another replica, or the
/// owner again after the last one.
fn next_fallback(replicas: &[ReplicaRequest], index: usize, others: &[ProcessId]) -> ProcessId {
    let ReplicaRequest { owner, asked, .. } = replicas[index];
    let after = others.iter().position(|other| *other == asked).map_or(0, |position| position + 1);
    let is_free = |other: &&ProcessId| {
        !replicas.iter().any(|replica| replica.answer.map_or(replica.asked == **other, |answer| answer == **other))
    };
    others.get(after..).and_then(|rest| rest.iter().find(is_free)).copied().unwrap_or(owner)
}
