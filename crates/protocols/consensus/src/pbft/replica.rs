//! A replica's state, and how it receives and executes requests (§4.1).

use super::log::{Log, Record};
use super::message::{Certificate, Checkpoint, Message, Phase, Proposal, Request, State, ViewChange, Votes};
use super::{Cx, Mutant, Pbft, notes, primary_of, quorum, tolerated, why};
use consistory_kernel::{Event, Fact, Map, MarkKind, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::{ReceivedRequest, Unhashed};
use consistory_protocol_api::blocks::kv::{Op, Reply};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    ViewChange,
    Status,
}

/// What one step did, for the monitor.
#[derive(Clone, Debug)]
pub(super) enum Effect {
    Requested(ReceivedRequest<Op>),
    SentVote,
    ReceivedVote(ProcessId, Phase, Proposal),
    Logged(Record),
    Executed(ReceivedRequest<Op>, Reply),
    Checkpointed(Checkpoint),
    Transferred,
}

/// The volatile state of a replica.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Replica {
    pub(super) log: Log,
    pub(super) state: State,
    /// The requests that it has not executed, the oldest first and one per client.
    pub(super) waiting: Vec<Request>,
    pub(super) prepares: Votes<Proposal>,
    pub(super) commits: Votes<Proposal>,
    pub(super) checkpoints: Votes<Checkpoint>,
    /// Its own checkpoints that are not stable yet.
    pub(super) unstable: Vec<(Checkpoint, Rc<State>)>,
    /// The number of times that it has asked for a state, which selects whom it asks next.
    pub(super) fetches: u32,
    /// Each replica's latest view change.
    pub(super) view_changes: Map<ProcessId, Rc<ViewChange>>,
    /// The number of view changes since it last executed a request.
    pub(super) failed_views: u32,
    pub(super) is_timer_running: bool,
    /// The end of the log at the last but one `Status`, and at the last.
    pub(super) log_ends: [u32; 2],
    pub(super) effects: Unhashed<Vec<Effect>>,
}

impl Replica {
    pub(super) fn start(cx: &mut Cx<'_>, log: &Log) -> Self {
        trace!(cx, "start", tolerated(cx.node_count()), quorum(cx.node_count()));
        let mut replica = Self { log: log.clone(), state: State::clone(&log.snapshot), ..Self::default() };
        if cx.is_initial_boot() && replica.primary(cx) == cx.me() {
            cx.mark(MarkKind::Leader, "pbft.first_primary", &[("node", Fact::Process(cx.me()))]);
        }
        because(cx, || why::starts(cx, &replica));
        for proposal in log.proposals() {
            replica.prepares.add(proposal, cx.me());
        }
        if log.is_changing() {
            replica.view_changes.insert(cx.me(), replica.view_change(cx));
        }
        replica.execute(cx);
        cx.set_timer_after(Timer::Status, cx.config().status_interval);
        replica
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Pbft>) {
        self.effects.0.clear();
        match event {
            Event::Client(request) => {
                let body = ReceivedRequest { client: request.client, serial: request.serial, op: request.op };
                self.effects.0.push(Effect::Requested(body));
                self.on_request(cx, body.client, Request { body, is_signed: true });
            }
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(Timer::ViewChange) => self.on_timeout(cx),
            Event::Timer(Timer::Status) => self.send_status(cx),
        }
        self.propose(cx);
        self.update_timer(cx);
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        self.effects.0.extend(message.vote().map(|(phase, proposal)| Effect::ReceivedVote(from, phase, proposal)));
        match message {
            Message::Relay(request) => self.on_request(cx, from, request),
            Message::PrePrepare(proposal) => self.on_pre_prepare(cx, from, proposal),
            Message::Prepare(proposal) => {
                self.collude(cx, from, proposal);
                self.on_vote(cx, from, Phase::Prepare, proposal);
            }
            Message::Commit(proposal) => self.on_vote(cx, from, Phase::Commit, proposal),
            Message::Checkpoint(checkpoint) => self.on_checkpoint(cx, from, checkpoint),
            Message::ViewChange(message) => self.on_view_change(cx, from, message),
            Message::NewView(message) => self.on_new_view(cx, from, &message),
            Message::Status(status) => self.on_status(cx, from, status),
            Message::Certificates(certificates) => self.on_certificates(cx, from, &certificates),
            Message::FetchState(sequence) => self.on_fetch_state(cx, from, sequence),
            Message::State(proof, state) => self.on_state(cx, from, proof, state),
        }
    }

    fn on_request(&mut self, cx: &mut Cx<'_>, from: ProcessId, request: Request) {
        let ReceivedRequest { client, serial, .. } = request.body;
        trace!(cx, "request", client, serial);
        if !is_authentic(cx, request) {
            trace!(cx, "request-unsigned");
            return reject(cx, notes::REJECTS_SIGNATURE, from);
        }
        trace!(cx, "request-executed");
        if let Some((last, reply)) = self.state.store.session(client).filter(|(last, _)| serial <= *last) {
            trace!(cx, "reply-again");
            because(cx, || why::repeats(request));
            return self.reply(cx, client, *last, reply.clone());
        }
        trace!(cx, "wait");
        self.wait_for(request);
        if from == client && self.primary(cx) != cx.me() {
            trace!(cx, "relay", self.primary(cx));
            because(cx, || why::relays(cx, self, request));
            self.send(cx, self.primary(cx), Message::Relay(request));
        }
    }

    pub(super) fn wait_for(&mut self, request: Request) {
        if is_executed(&self.state, request) {
            return;
        }
        match self.waiting.iter_mut().find(|known| known.body.client == request.body.client) {
            Some(known) if known.body.serial < request.body.serial => *known = request,
            Some(_) => {}
            None => self.waiting.push(request),
        }
    }

    /// Executes the committed requests that follow the last executed one.
    pub(super) fn execute(&mut self, cx: &mut Cx<'_>) {
        while let Some(Certificate { subject, .. }) = self.log.slot(self.state.executed + 1).committed {
            trace!(cx, "execute", subject.sequence);
            self.state.executed = subject.sequence;
            if let Some(Request { body, .. }) = subject.request.filter(|request| !is_executed(&self.state, *request))
                && let Some(reply) = self.state.store.apply(body.client, body.serial, body.op)
            {
                trace!(cx, "reply", body.client);
                self.failed_views = 0;
                self.effects.0.push(Effect::Executed(body, reply.clone()));
                self.reply(cx, body.client, body.serial, reply);
            }
            trace!(cx, "checkpoint-due", subject.sequence, cx.config().checkpoint_every);
            if subject.sequence.is_multiple_of(cx.config().checkpoint_every) {
                self.take_checkpoint(cx);
            }
        }
        // Only the oldest request restarts the timer, so that a primary cannot ignore one client.
        if !self.log.is_changing() && self.waiting.first().is_some_and(|oldest| is_executed(&self.state, *oldest)) {
            self.stop_timer(cx);
        }
        self.waiting.retain(|request| !is_executed(&self.state, *request));
    }

    pub(super) fn primary(&self, cx: &Cx<'_>) -> ProcessId {
        primary_of(self.log.view, cx.node_count())
    }

    pub(super) fn persist(&mut self, cx: &mut Cx<'_>, record: Record) {
        self.effects.0.push(Effect::Logged(record.clone()));
        cx.apply_and_persist(&mut self.log, record);
    }

    pub(super) fn multicast(&mut self, cx: &mut Cx<'_>, message: &Message) {
        for peer in cx.peers() {
            self.send(cx, peer, message.clone());
        }
    }
}

fn is_executed(state: &State, request: Request) -> bool {
    state.store.session(request.body.client).is_some_and(|(last, _)| request.body.serial <= *last)
}

pub(super) fn is_authentic(cx: &Cx<'_>, request: Request) -> bool {
    request.is_signed || cx.has_mutant(Mutant::UnsignedRequests)
}

/// Returns whether a certificate in a message has the signatures of a quorum.
pub(super) fn is_valid<T>(cx: &Cx<'_>, certificate: &Certificate<T>) -> bool {
    certificate.signers.count() >= quorum(cx.node_count()) || cx.has_mutant(Mutant::TrustCertificates)
}

/// Notes that a message is invalid, which proves that its sender is faulty.
pub(super) fn reject(cx: &mut Cx<'_>, key: &'static str, from: ProcessId) {
    cx.note(key, &[("node", Fact::Process(cx.me())), ("from", Fact::Process(from))]);
    because(cx, || Decision::step(text!(key, from)));
}

/// Returns the facts of a note about this replica and a sequence or view number.
pub(super) fn facts(cx: &Cx<'_>, name: &'static str, number: u32) -> [(&'static str, Fact); 2] {
    [("node", Fact::Process(cx.me())), (name, Fact::count(number))]
}
