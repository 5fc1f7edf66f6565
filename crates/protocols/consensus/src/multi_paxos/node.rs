//! A node's state, the record that each step persists, and the event dispatch.

use super::log::{Command, Log, Proposal, SlotEntry};
use super::message::Message;
use super::{Cx, Directive, InitialSlot, MultiPaxos, Mutant, Timer, why};
use crate::ballot::Ballot;
use consistory_kernel::{Chunks, Event, Fact, Map, MarkKind, NodeSet, ProcessId, Storage, Time, trace};
use consistory_protocol_api::blocks::applied_log::ReceivedRequest;
use consistory_protocol_api::blocks::kv::{Op, Store};
use consistory_protocol_api::decisions::because;
use std::collections::VecDeque;

/// Persistent state: the acceptor's promise and accepted proposals (Paxos Made Simple, §2.5), and whichever chosen
/// marks have been written to disk.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    /// The highest promised ballot.
    pub promised: Ballot,
    /// The accepted proposals.
    pub log: Log,
}

/// Everything that one step persists, in a single forced write.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Record {
    /// A higher promise.
    pub promised: Option<Ballot>,
    /// Newly accepted proposals.
    pub accepted: Vec<SlotEntry>,
    /// Entries known to be chosen. They can be learned again, so they do not force a write, but are added to the next
    /// one.
    pub chosen: Vec<SlotEntry>,
}

impl Storage for Durable {
    type Write = Record;
    type Directive = Directive;

    fn write(&mut self, record: &Record) {
        self.promised = record.promised.unwrap_or(self.promised);
        for entry in &record.accepted {
            self.log.accept(*entry);
        }
        for entry in &record.chosen {
            self.log.choose(*entry);
        }
    }

    fn prepare(&mut self, directive: &Directive) {
        match directive {
            Directive::Log(spans) => {
                for span in spans {
                    let Some(InitialSlot { round, chosen }) = span.given else { continue };
                    let ballot = Ballot { round, proposer: ProcessId(0) };
                    self.promised = self.promised.max(ballot);
                    for slot in span.first..=span.last {
                        let entry = SlotEntry { slot, ballot, command: Command::given(slot, round) };
                        if chosen {
                            self.log.choose(entry);
                        } else {
                            self.log.accept(entry);
                        }
                    }
                }
            }
            Directive::Promised(ballot) => self.promised = self.promised.max(*ballot),
        }
    }
}

/// A running node: its copy of the persistent state, and the volatile state that a restart resets.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    /// The highest promised ballot. For a candidate or leader, this is its own.
    pub promised: Ballot,
    /// The highest ballot seen, promised or not.
    pub highest: Ballot,
    /// The accepted proposals, and which of them are known to be chosen.
    pub log: Log,
    /// Follower, candidate or leader.
    pub role: Role,
    /// The leader of the promised ballot, if known. Clients are redirected to it.
    pub leader: Option<ProcessId>,
    /// The last slot applied to the store.
    pub applied: u32,
    /// By slot: the digest of the commands applied up to it.
    pub(super) chain: Chunks<u64>,
    /// The state machine.
    pub store: Store,
    /// The end of the longest chosen prefix that a leader has announced to this node.
    pub heard: u32,
    /// Whether a catch-up request is outstanding.
    pub fetching: bool,
    /// Whether this node has granted a lease that is still in effect, and so promises no new ballot.
    pub bound: bool,
    /// Whether the election timeout elapsed while `bound`. The node then campaigns when the grant expires, unless it
    /// hears from a leader first.
    pub eager: bool,
    /// The local clock reading in the last step.
    pub clock: Time,
    /// The events of the last step, for the monitor.
    pub happened: Vec<MonitorEvent>,
    /// The writes that have not been persisted yet.
    pub(super) record: Record,
}

/// An event of a step, reported to the monitor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum MonitorEvent {
    /// A client request arrived.
    Asked(ReceivedRequest<Op>),
    /// The node accepted a proposal.
    Accepted(SlotEntry),
    /// The node learned that a value is chosen.
    Learned(SlotEntry),
    /// As a new leader, the node re-proposed a value from another node's ballot.
    Adopted,
    /// The node received the chosen slots that it was missing.
    CaughtUp,
    /// The node served a read locally.
    Read,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum Role {
    /// Acts only as an acceptor and a learner.
    #[default]
    Follower,
    /// In phase 1.
    Candidate {
        /// The first slot that the ballot covers.
        from: u32,
        /// The nodes that have promised, including the candidate.
        promises: NodeSet,
        /// By slot, the highest-ballot proposal that those nodes have accepted.
        reported: Map<u32, Proposal>,
    },
    /// In phase 2: the distinguished proposer.
    Leader(LeaderState),
}

/// Volatile state on the leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct LeaderState {
    /// The next free slot.
    pub next: u32,
    /// The last slot in which a value may have been chosen before this ballot. Once that slot is applied, the store
    /// reflects every acknowledged write.
    pub recovered: u32,
    /// The slots that are proposed but not yet chosen, each with the nodes that have accepted the proposal.
    pub flight: Map<u32, NodeSet>,
    /// Commands waiting for room in the window.
    pub queue: VecDeque<Command>,
    /// For each node, when its lease grant expires, on the leader's clock. The leader's own entry is unused.
    pub granted: Vec<Time>,
    /// Whether the leader holds a lease whose timer has not fired yet.
    pub leased: bool,
    /// Slots below this one were proposed before the last heartbeat, so the next heartbeat retransmits them.
    pub(super) retransmit_below: u32,
    /// Holes that were left unfilled. Only [`Mutant::SkipGap`] leaves any.
    pub(super) holes: Vec<u32>,
}

impl Node {
    /// Boots as a follower from stable storage, and applies the entries known to be chosen.
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let promised = if cx.has_mutant(Mutant::ForgetPromise) { Ballot::NONE } else { durable.promised };
        trace!(cx, "start");
        trace!(cx, "load", promised.round, promised.owner());
        let mut node = Self {
            promised,
            highest: durable.promised,
            log: durable.log.clone(),
            heard: durable.log.prefix(),
            clock: cx.now(),
            ..Self::default()
        };
        cx.report_epoch(u64::from(promised.round));
        because(cx, || why::starts(promised));
        node.apply_chosen(cx);
        node.assume_lease_granted(cx, durable.promised);
        Self::reset_election_timer(cx);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<MultiPaxos>) {
        self.clock = cx.now();
        self.happened.clear();
        match event {
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(timer) => self.on_timer(cx, timer),
            Event::Client(request) => self.on_request(cx, &request),
        }
        if self.record.promised.is_some() || !self.record.accepted.is_empty() {
            cx.persist(core::mem::take(&mut self.record));
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        match message {
            Message::Prepare { ballot, from: first } => self.on_prepare(cx, from, ballot, first),
            Message::Promise { ballot, chosen, accepted } => self.on_promise(cx, from, ballot, chosen, &accepted),
            Message::Accept { entry, chosen } => self.on_accept(cx, from, entry, chosen),
            Message::Accepted { ballot, slot } => self.on_accepted(cx, from, ballot, slot),
            Message::Nack { refused, promised } => self.on_nack(cx, from, refused, promised),
            Message::Heartbeat { ballot, chosen, stamp } => self.on_heartbeat(cx, from, ballot, chosen, stamp),
            Message::HeartbeatReply { ballot, stamp } => self.on_heartbeat_reply(cx, from, ballot, stamp),
            Message::CatchUp { from: first, to } => self.on_catch_up(cx, from, first, to),
            Message::Chosen { entries } => self.on_chosen(cx, from, &entries),
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_>, timer: Timer) {
        match timer {
            Timer::Election => self.on_election_timeout(cx),
            Timer::Heartbeat => self.send_heartbeat(cx),
            Timer::PrepareRetry => {
                trace!(cx, "prepare-retry");
                self.send_prepares(cx);
            }
            Timer::Lease => self.on_lease_expired(cx),
            Timer::Grant => self.on_grant_expired(cx),
            Timer::CatchUp => self.on_catch_up_timer(cx),
        }
    }

    /// Restarts the election timer with a new random timeout.
    pub(super) fn reset_election_timer(cx: &mut Cx<'_>) {
        let (low, high) = cx.config().election_timeout;
        cx.set_timer(Timer::Election, low..=high);
    }

    /// Promises a ballot. The promise is persisted before this step's messages are sent.
    pub(super) fn promise(&mut self, cx: &mut Cx<'_>, ballot: Ballot) {
        self.promised = ballot;
        self.highest = self.highest.max(ballot);
        self.record.promised = Some(ballot);
        cx.report_epoch(u64::from(ballot.round));
    }

    /// Accepts a proposal. It is persisted before this step's messages are sent.
    pub(super) fn accept(&mut self, cx: &Cx<'_>, entry: SlotEntry) {
        self.log.accept(entry);
        self.happened.push(MonitorEvent::Accepted(entry));
        if !cx.has_mutant(Mutant::ForgetAccepted) {
            self.record.accepted.push(entry);
        }
    }

    /// Ends this node's candidacy or leadership, if any, because `sender` reported a higher ballot.
    pub(super) fn step_down(&mut self, cx: &mut Cx<'_>, sender: ProcessId, ballot: Ballot) {
        let [round, owner] = ballot_facts(ballot);
        let facts = [round, owner, ("because", Fact::Process(sender))];
        if self.role != Role::Follower {
            because(cx, || why::steps_down(self, sender, ballot));
        }
        match core::mem::replace(&mut self.role, Role::Follower) {
            Role::Follower => {}
            Role::Candidate { .. } => {
                cx.cancel_timer(Timer::PrepareRetry);
                cx.note("multi-paxos.pre_empted", &facts);
            }
            Role::Leader(_) => {
                cx.cancel_timer(Timer::Heartbeat);
                cx.cancel_timer(Timer::Lease);
                cx.mark(MarkKind::Milestone, "multi-paxos.stepped_down", &facts);
                Self::reset_election_timer(cx);
            }
        }
    }

    /// Returns how many nodes must promise or accept.
    pub(super) fn quorum(cx: &Cx<'_>) -> usize {
        Self::quorum_of(cx.node_count(), cx.has_mutant(Mutant::SmallQuorum))
    }

    /// Returns the quorum size among `nodes`, with or without [`Mutant::SmallQuorum`].
    pub(super) fn quorum_of(nodes: u16, is_small: bool) -> usize {
        usize::from(if is_small { (nodes / 2).max(1) } else { nodes / 2 + 1 })
    }

    pub(crate) fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Returns the leader's volatile state, or `None` if this node is not the leader.
    pub(crate) fn leader_state(&self) -> Option<&LeaderState> {
        if let Role::Leader(state) = &self.role { Some(state) } else { None }
    }

    pub(super) fn leader_state_mut(&mut self) -> Option<&mut LeaderState> {
        if let Role::Leader(state) = &mut self.role { Some(state) } else { None }
    }

    pub(crate) fn candidate_ballot(&self) -> Option<Ballot> {
        matches!(self.role, Role::Candidate { .. }).then_some(self.promised)
    }

    pub(crate) fn leader_ballot(&self) -> Option<Ballot> {
        self.is_leader().then_some(self.promised)
    }

    /// Returns the digest of the commands applied up to `slot`, or 0 at slot 0 and past the end.
    pub(crate) fn chain(&self, slot: u32) -> u64 {
        slot.checked_sub(1).and_then(|index| self.chain.get(index as usize)).copied().unwrap_or(0)
    }
}

/// Returns the known leader as a note's fact.
pub(super) fn leader_fact(leader: Option<ProcessId>) -> (&'static str, Fact) {
    ("leader", leader.map_or(Fact::Word("multi-paxos.nobody"), Fact::Process))
}

/// Returns a ballot's round and owner as a note's facts.
pub(super) fn ballot_facts(ballot: Ballot) -> [(&'static str, Fact); 2] {
    [("round", Fact::count(ballot.round)), ("owner", Fact::Process(ballot.proposer))]
}
