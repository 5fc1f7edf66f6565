//! The node, with the bully algorithm and the parts that both algorithms share: campaigning, winning, and following a
//! leader while its heartbeats arrive.

use super::{Algorithm, Election, Mutant, notes, why};
use consistory_kernel::{Cx, Event, Fact, Map, MarkKind, ProcessId, Time, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::cards::process_text;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "election", bytes = 24)]
pub(crate) enum Message {
    #[message(filled('E', Square), name = "Election")]
    Call,
    #[message(hollow('E', Square), name = "Answer")]
    Reply,
    #[message(filled('L', Diamond))]
    Coordinator,
    /// A candidate's id travelling around the ring, with the start time of its election.
    #[message(filled('N', Square), name = "Candidate")]
    Token {
        #[field(key = "election.says.candidate", text = process_text(*candidate))]
        candidate: ProcessId,
        started_at: Time,
        hop: u32,
    },
    #[message(filled('W', Diamond))]
    Elected {
        #[field(key = "election.says.candidate", text = process_text(*leader))]
        leader: ProcessId,
        hop: u32,
    },
    #[message(hollow('T', Circle), alias = "Taken", says = "election.says.taken")]
    Ack(u32),
    #[message(filled('H', Circle), says = "election.says.beat", periodic)]
    Heartbeat,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// No leader was heard from in time, so the node starts an election.
    Campaign,
    /// No higher node responded in time, so the node wins.
    Win,
    Heartbeat,
    Hop(u32),
}

/// What a node has done since it booted, by its own clock. No decision depends on it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Record {
    pub(super) booted_at: Time,
    /// The start time of the last election that the node won.
    pub(super) last_won: Option<Time>,
}

/// What a step reports to the monitor. Times are by the node's own clock.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct StepReport {
    /// The start time of the election that the step started.
    pub(super) started: Option<Time>,
    /// The start time of the election that the step won.
    pub(super) won: Option<Time>,
    /// The number of election messages that the step sent.
    pub(super) sent: u64,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    pub(super) leader: Option<ProcessId>,
    /// The time at which the node joined the current election.
    pub(super) started_at: Option<Time>,
    /// Forwarded ring messages and their recipients, until they are acknowledged.
    pub(super) hops: Map<u32, (ProcessId, Message)>,
    pub(super) hop: u32,
    settled_until: Time,
    pub(super) record: Unhashed<Record>,
    pub(super) step_report: Unhashed<StepReport>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Election>) -> Self {
        let mut node = Self { hop: saturating_u32(cx.random_index(1 << 30)), ..Self::default() };
        node.record.0.booted_at = cx.now();
        let initiators = &cx.config().initiators;
        if initiators.is_empty() || initiators.contains(&cx.me()) || !cx.is_initial_boot() {
            because(cx, || Decision::cause(text!("election.why.boots")).on_card());
            node.on_no_leader(cx);
        } else {
            because(cx, || Decision::cause(text!("election.why.idle")).on_card());
            Self::await_winner(cx);
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Election>, event: Event<Election>) {
        self.step_report = Unhashed::default();
        match event {
            Event::Timer(Timer::Campaign) => {
                because(cx, || why::times_out(cx, self));
                self.on_no_leader(cx);
            }
            Event::Timer(Timer::Win) => {
                trace!(cx, "unanswered");
                trace!(cx, "win-unanswered");
                because(cx, || why::wins_unanswered(cx, self));
                self.win(cx, self.started_at.unwrap_or(0));
            }
            Event::Timer(Timer::Heartbeat) => {
                trace!(cx, "heartbeat");
                for peer in cx.peers() {
                    cx.send(peer, Message::Heartbeat);
                }
                cx.set_timer_after(Timer::Heartbeat, cx.config().heartbeat);
            }
            Event::Timer(Timer::Hop(hop)) => {
                if let Some((unresponsive, message)) = self.hops.remove(&hop) {
                    trace!(cx, "skip", unresponsive);
                    self.forward_after(cx, unresponsive, message);
                }
            }
            Event::Message { from, message } => match message {
                Message::Call => self.on_call(cx, from),
                Message::Reply => {
                    trace!(cx, "answered", from);
                    trace!(cx, "await-winner");
                    if self.started_at.is_some() {
                        because(cx, || Decision::cause(why::comparison(cx, "election.why.yields", from)).on_card());
                    }
                    cx.cancel_timer(Timer::Win);
                }
                Message::Coordinator => {
                    trace!(cx, "announcement", from);
                    self.settled_until = cx.now() + cx.config().timeout;
                    self.follow(cx, from);
                }
                Message::Heartbeat => {
                    trace!(cx, "announcement", from);
                    self.follow(cx, from);
                }
                Message::Ack(hop) => {
                    trace!(cx, "ack");
                    trace!(cx, "acked");
                    self.hops.remove(&hop);
                    cx.cancel_timer(Timer::Hop(hop));
                }
                Message::Token { hop, .. } | Message::Elected { hop, .. } => {
                    cx.send(from, Message::Ack(hop));
                    self.on_ring_message(cx, message);
                }
            },
        }
    }

    /// Answers a lower node's Election message, and takes over the election.
    fn on_call(&mut self, cx: &mut Cx<'_, Election>, from: ProcessId) {
        trace!(cx, "election", from);
        if cx.has_mutant(Mutant::NoAnswer) {
            return because(cx, || Decision::cause(why::comparison(cx, "election.why.ignores", from)));
        }
        trace!(cx, "answer");
        self.send(cx, from, if self.leads(cx.me()) { Message::Coordinator } else { Message::Reply });
        // An election message that crossed the winner's announcement must not restart the election.
        trace!(cx, "is-unsettled", Fact::Time(cx.now()), Fact::Time(self.settled_until));
        if cx.now() >= self.settled_until {
            trace!(cx, "take-over");
            self.challenge(cx, from);
        }
    }

    pub(super) fn leads(&self, me: ProcessId) -> bool {
        self.leader == Some(me)
    }

    pub(super) fn send(&mut self, cx: &mut Cx<'_, Election>, to: ProcessId, message: Message) {
        self.step_report.0.sent += 1;
        cx.send(to, message);
    }

    /// Starts an election in response to a lower node, unless this node is already a participant or the leader.
    pub(super) fn challenge(&mut self, cx: &mut Cx<'_, Election>, lower: ProcessId) {
        trace!(cx, "challenge");
        trace!(cx, "is-idle", self.started_at.is_some(), self.leader);
        if self.started_at.is_none() && !self.leads(cx.me()) {
            trace!(cx, "join");
            because(cx, || Decision::cause(why::comparison(cx, "election.why.challenges", lower)).on_card());
            self.campaign(cx);
        }
    }

    /// Becomes a participant, and schedules a new election in case this one exceeds its maximum duration.
    pub(super) fn participate(&mut self, cx: &mut Cx<'_, Election>) {
        self.leader = None;
        self.started_at = Some(cx.now());
        cx.cancel_timer(Timer::Heartbeat);
        Self::await_winner(cx);
    }

    fn await_winner(cx: &mut Cx<'_, Election>) {
        let timeouts = match cx.config().algorithm {
            Algorithm::Bully => 4,
            Algorithm::Ring => 2 * u64::from(cx.node_count()),
        };
        cx.set_timer_after(Timer::Campaign, timeouts * cx.config().timeout);
    }

    fn on_no_leader(&mut self, cx: &mut Cx<'_, Election>) {
        trace!(cx, "no-leader");
        trace!(cx, "campaign");
        self.campaign(cx);
    }

    fn campaign(&mut self, cx: &mut Cx<'_, Election>) {
        let me = cx.me();
        self.participate(cx);
        self.step_report.0.started = self.started_at;
        cx.note(notes::STANDS, &[]);
        match cx.config().algorithm {
            Algorithm::Ring => {
                trace!(cx, "ring-start");
                self.forward_after(cx, me, Message::Token { candidate: me, started_at: cx.now(), hop: 0 });
            }
            Algorithm::Bully => {
                trace!(cx, "bully-start");
                trace!(cx, "is-highest", cx.config().id(me), cx.config().highest_id());
                if cx.config().is_highest(me) {
                    trace!(cx, "highest");
                    let wins = || text!("election.why.wins_highest", id = cx.config().id(me));
                    because(cx, || Decision::milestone(wins()).on_card());
                    return self.win(cx, cx.now());
                }
                trace!(cx, "call-higher");
                because(cx, || why::calls(cx));
                let config = cx.config().clone();
                for higher in cx.peers().filter(|peer| config.is_higher(*peer, me)) {
                    self.send(cx, higher, Message::Call);
                }
                cx.set_timer_after(Timer::Win, cx.config().timeout);
            }
        }
    }

    pub(super) fn win(&mut self, cx: &mut Cx<'_, Election>, started_at: Time) {
        let me = cx.me();
        self.leader = Some(me);
        self.started_at = None;
        self.record.0.last_won = Some(started_at);
        self.step_report.0.won = Some(started_at);
        cx.mark(MarkKind::Leader, notes::WINS, &[]);
        cx.cancel_timer(Timer::Campaign);
        cx.set_timer_after(Timer::Heartbeat, cx.config().heartbeat);
        match cx.config().algorithm {
            Algorithm::Ring => {
                trace!(cx, "ring-win");
                self.forward_after(cx, me, Message::Elected { leader: me, hop: 0 });
            }
            Algorithm::Bully => {
                trace!(cx, "bully-win");
                let config = cx.config().clone();
                for lower in (0..cx.node_count()).map(ProcessId).filter(|node| config.is_higher(me, *node)) {
                    self.send(cx, lower, Message::Coordinator);
                }
            }
        }
    }

    pub(super) fn follow(&mut self, cx: &mut Cx<'_, Election>, leader: ProcessId) {
        trace!(cx, "follow");
        trace!(cx, "is-lower-leader", cx.config().id(leader), cx.config().id(cx.me()));
        if cx.config().is_higher(cx.me(), leader) {
            trace!(cx, "lower-leader");
            return self.challenge(cx, leader);
        }
        trace!(cx, "accept-leader");
        if self.leader != Some(leader) {
            because(cx, || why::follows(cx, self, leader));
            self.leader = Some(leader);
            cx.note(notes::FOLLOWS, &[("leader", Fact::Process(leader))]);
        }
        self.started_at = None;
        if !cx.has_mutant(Mutant::KeepResponseTimer) {
            cx.cancel_timer(Timer::Win);
        }
        cx.cancel_timer(Timer::Heartbeat);
        cx.set_timer_after(Timer::Campaign, 2 * cx.config().heartbeat + cx.config().timeout);
    }
}
