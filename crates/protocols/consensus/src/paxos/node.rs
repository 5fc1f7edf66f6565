//! A node: its persistent state, the state of each of its roles, and the event dispatch.

use super::learner::Learner;
use super::message::{Message, Vote};
use super::proposer::Proposer;
use super::roles::{Quorums, Roles};
use super::{Cx, Mutant, Paxos, Timer, why};
use crate::ballot::Ballot;
use crate::single_value::Proposal;
use consistory_kernel::{Event, Fact, Map, Never, ProcessId, Storage, Time, trace};
use consistory_protocol_api::decisions::because;

/// Persistent state, which survives a crash ("Paxos Made Simple", §2.5).
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    /// The highest round that this node has used as a proposer.
    pub round: u32,
    /// The highest ballot that it has promised as an acceptor.
    pub promised: Ballot,
    /// The proposal with the highest ballot that it has accepted.
    pub accepted: Option<Vote>,
    /// The number of boots. A learner that has restarted polls for what it missed.
    pub life: u32,
}

/// A forced write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Write {
    /// Increments the boot count.
    Boot,
    /// The proposer starts this round.
    Round(u32),
    /// The acceptor promises to accept no lower ballot.
    Promise(Ballot),
    /// The acceptor accepts a proposal, which also promises its ballot.
    Accept(Vote),
}

impl Storage for Durable {
    type Write = Write;
    type Directive = Never;

    fn write(&mut self, write: &Write) {
        match *write {
            Write::Boot => self.life += 1,
            Write::Round(round) => self.round = round,
            Write::Promise(ballot) => self.promised = ballot,
            Write::Accept(vote) => {
                self.promised = self.promised.max(vote.ballot);
                self.accepted = Some(vote);
            }
        }
    }
}

/// A running node: its copy of the persistent state, and the volatile state that a restart resets.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    /// The in-memory copy of the persistent state.
    pub durable: Durable,
    /// The roles of all nodes.
    pub roles: Roles,
    pub quorums: Quorums,
    pub proposer: Proposer,
    pub learner: Learner,
    /// For each other proposer, when its last heartbeat arrived, on this node's clock.
    pub(super) last_heartbeats: Map<ProcessId, Time>,
    /// The proposals of the clients that are waiting for a response from this node.
    pub waiting: Map<ProcessId, Proposal>,
    /// The events of the last step, for the monitor.
    pub did: Vec<MonitorEvent>,
}

/// An event of a step, reported to the monitor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum MonitorEvent {
    /// The node wrote to disk.
    Wrote,
    /// The node received a client's proposal.
    Heard(Proposal),
    /// The proposer started a ballot.
    Began,
    /// The proposer adopted a value from another ballot.
    Adopted,
    /// The acceptor rejected a proposal because it had promised a higher ballot.
    Preempted,
    /// The proposer received a `Nack` for its ballot.
    Nacked,
    /// The node learned the chosen value and responded to a waiting client, this many message delays after the request.
    Answered(u16),
}

impl Node {
    /// Boots from stable storage.
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        trace!(cx, "start");
        trace!(cx, "load", durable.promised.round, durable.promised.owner());
        let roles = Roles::new(cx.node_count(), cx.config());
        let quorums = if cx.has_mutant(Mutant::NonIntersectingQuorums) {
            Quorums::too_small(roles)
        } else {
            Quorums::new(roles, cx.config())
        };
        let mut node = Self {
            durable: durable.clone(),
            roles,
            quorums,
            proposer: Proposer::default(),
            learner: Learner::default(),
            last_heartbeats: Map::new(),
            waiting: Map::new(),
            did: Vec::new(),
        };
        node.proposer.highest = node.durable.promised.round;
        because(cx, || why::recovers(cx, &node));
        node.persist(cx, Write::Boot);
        cx.report_epoch(u64::from(node.durable.promised.round));
        node.start_failure_detector(cx);
        if let Some(vote) = node.durable.accepted {
            node.learner.record_accepted(cx.me(), vote);
        }
        if node.durable.life > 1 {
            if node.durable.promised > Ballot::NONE {
                let nothing = Fact::Word("paxos.nothing");
                let accepted = node.durable.accepted.map_or(nothing, |vote| Fact::Number(vote.value.value));
                let [round, proposer] = ballot_facts(node.durable.promised);
                cx.note("paxos.remembers", &[round, proposer, ("value", accepted)]);
            }
            node.schedule_poll(cx);
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Paxos>) {
        self.did.clear();
        match event {
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(Timer::Retry) => self.on_retry(cx),
            Event::Timer(Timer::Ask) => self.on_poll_timer(cx),
            Event::Timer(Timer::Tell) => self.on_announce_timer(cx),
            Event::Timer(Timer::Alive) => self.on_heartbeat_timer(cx),
            Event::Client(request) => self.on_request(cx, &request),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        match message {
            Message::Prepare { ballot } => self.on_prepare(cx, from, ballot),
            Message::Promise { ballot, accepted } => self.on_promise(cx, from, ballot, accepted),
            Message::Accept(vote) => self.on_accept(cx, from, vote),
            Message::Accepted(vote) => self.on_accepted(cx, from, vote),
            Message::Nack { ballot, promised } => self.on_nack(cx, from, ballot, promised),
            Message::Ask => self.on_ask(cx, from),
            Message::Nothing => {
                trace!(cx, "on-none", from);
                trace!(cx, "count-none");
                self.learner.on_nothing(from);
            }
            Message::Urge => self.on_urge(cx, from),
            Message::Chosen { value, known } => self.on_chosen(cx, from, value, known),
            Message::Forward { value } => self.on_forward(cx, from, value),
            Message::Alive => {
                trace!(cx, "on-heartbeat", from);
                trace!(cx, "distinguish");
                self.last_heartbeats.insert(from, cx.now());
            }
        }
    }

    /// Sends a message. A message to this node itself bypasses the network and is handled immediately.
    pub(super) fn deliver(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
        if to == cx.me() {
            self.on_message(cx, to, message);
        } else {
            cx.send(to, message);
        }
    }

    /// Applies a write, and persists it before this step's messages are sent.
    pub(super) fn persist(&mut self, cx: &mut Cx<'_>, write: Write) {
        self.durable.write(&write);
        let is_forgotten = matches!(write, Write::Promise(_)) && cx.has_mutant(Mutant::ForgetPromise);
        if !is_forgotten {
            cx.persist(write);
            self.did.push(MonitorEvent::Wrote);
        }
    }
}

/// Returns a ballot as a note's facts.
pub(super) fn ballot_facts(ballot: Ballot) -> [(&'static str, Fact); 2] {
    [("round", Fact::count(ballot.round)), ("proposer", Fact::Process(ballot.proposer))]
}

/// Returns the facts for a second ballot in the same note.
pub(super) fn other_ballot_facts(ballot: Ballot) -> [(&'static str, Fact); 2] {
    [("other_round", Fact::count(ballot.round)), ("other_proposer", Fact::Process(ballot.proposer))]
}

/// Returns a proposal as a note's facts.
pub(super) fn vote_facts(vote: Vote) -> [(&'static str, Fact); 3] {
    let [round, proposer] = ballot_facts(vote.ballot);
    [round, proposer, ("value", Fact::Number(vote.value.value))]
}
