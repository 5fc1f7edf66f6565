//! A node's state, the dispatch of its events, and the work that continues after each of them.

use super::backoff::Backoff;
use super::clock::{self, Clock, Interval};
use super::layout::Shard;
use super::message::{Message, Part, Version};
use super::reads::Reads;
use super::replication::{Durable, Leader};
use super::stalls::Wait;
use super::store::Store;
use super::{Cx, MASTER, Spanner};
use consistory_kernel::{Event, Map, NodeSet, ProcessId, Request, Response, Time, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// The time master responds to its requests.
    Respond,
    Poll,
    Election,
    Heartbeat,
    /// Repeats or abandons the reads in progress.
    Reads,
    CommitWait,
}

/// What a transaction is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    Reading,
    Preparing,
    /// The transaction has this commit timestamp, which may still be in the future.
    CommitWait(Time),
    /// The commit timestamp has passed, but the commit record is not yet applied.
    Replicating,
    /// The transaction is read-only, and reads at this timestamp.
    Snapshot(Time),
    Ended,
}

/// What a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum Report {
    /// An exchange with the time master has set the clock. The second field is the interval that the server had before.
    Synchronised(Clock, Option<Interval>),
    /// A client's transaction has entered a phase.
    Entered(ProcessId, Phase),
    /// The record at this index has ended a transaction, with its commit timestamp if it has one.
    Finished(u32, Box<Part>, Option<Time>),
    Served(Key, Time, Version),
    Wounded,
    ReadWaits,
    /// The server has given up waiting.
    TimedOut(Wait),
    /// The server has received a response that it no longer waits for.
    LateResponse(Wait),
    /// The server has decided to commit a transaction, or has completed a read-only one.
    Succeeded {
        client: ProcessId,
        serial: u32,
    },
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    /// All that the time master keeps: the first two timestamps of each open request.
    pub(super) time_requests: Map<ProcessId, [Time; 2]>,
    pub(super) shard: Shard,
    /// A server does nothing else until its first exchange with the time master.
    pub(super) clock: Option<Clock>,
    /// `TT.now()` during the last step.
    pub(super) now: Interval,
    pub(super) durable: Durable,
    pub(super) commit: u32,
    /// The votes that the server has received as a candidate.
    pub(super) votes: NodeSet,
    pub(super) leader: Option<Leader>,
    /// The last known leader of each shard.
    pub(super) leaders: Map<Shard, ProcessId>,
    pub(super) store: Store,
    pub(super) reads: Reads,
    pub(super) backoff: Backoff,
    /// The messages that the server has sent to itself, which it handles within the same step.
    inbox: VecDeque<Message>,
    pub(super) reports: Unhashed<Vec<Report>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        trace!(cx, "start");
        if cx.me() != MASTER {
            because(cx, || Decision::cause(text!("spanner.why.starts")).awaiting([MASTER]).on_card());
            clock::poll(cx);
        }
        Self { shard: cx.config().layout.shard_of(cx.me()), durable: durable.clone(), ..Self::default() }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Spanner>) {
        self.reports.0.clear();
        self.now = self.clock.map(|clock| clock.at(clock::read(cx))).unwrap_or_default();
        match event {
            Event::Timer(timer) => self.on_timer(cx, timer),
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Client(request) if self.clock.is_none() => {
                trace!(cx, "unsynchronised");
                trace!(cx, "redirect-early");
                let Request { client, serial, .. } = request;
                because(cx, || {
                    Decision::cause(text!("spanner.why.no_time")).missing([MASTER]).for_request(client, serial)
                });
                cx.reply(client, serial, Response::Redirect(cx.peer_after(cx.me())));
            }
            Event::Client(request) if request.op.actions().iter().any(|action| action.changes()) => {
                self.on_read_write(cx, request);
            }
            Event::Client(request) => self.on_read_only(cx, request),
        }
        self.make_progress(cx);
    }

    /// Sends a message, or queues it if it is for this server.
    pub(super) fn send(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
        if to == cx.me() { self.inbox.push_back(message) } else { cx.send(to, message) }
    }

    /// Sends a message to all replicas of another shard, or to this server for its own.
    pub(super) fn send_to_shard(&mut self, cx: &mut Cx<'_>, shard: Shard, message: &Message) {
        for replica in cx.config().layout.replicas(shard) {
            if shard != self.shard || replica == cx.me() {
                self.send(cx, replica, message.clone());
            }
        }
    }

    pub(super) fn leader_of(&self, cx: &Cx<'_>, shard: Shard) -> ProcessId {
        self.leaders.get(&shard).copied().unwrap_or(cx.config().layout.first(shard))
    }

    fn on_timer(&mut self, cx: &mut Cx<'_>, timer: Timer) {
        match timer {
            Timer::Respond => self.send_time(cx),
            Timer::Poll => clock::poll(cx),
            Timer::Election => self.on_election_timeout(cx),
            Timer::Heartbeat => self.heartbeat(cx),
            Timer::Reads => self.retry_reads(cx),
            Timer::CommitWait => {
                trace!(cx, "wake");
                trace!(cx, "recheck");
            }
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        use Message::{Decision, Inquire, Prepare, Prepared, Read, Values, Wound};
        if let Read(..) | Values(..) | Prepare(..) | Prepared(..) | Wound(_) | Inquire(_) | Decision(..) = message {
            self.leaders.insert(cx.config().layout.shard_of(from), from);
        }
        match message {
            Message::GetTime(t1) => self.on_get_time(cx, from, t1),
            Message::Time(timestamps) => self.on_time(cx, timestamps),
            _ if self.clock.is_none() => {
                trace!(cx, "unsynchronised");
                trace!(cx, "ignore-early");
            }
            Message::RequestVote(term, last) => self.on_request_vote(cx, from, term, last),
            Message::Vote(term) => self.on_vote(cx, from, term),
            Message::Append(append) => self.on_append(cx, from, &append),
            Message::Appended(term, outcome, until) => self.on_appended(cx, from, term, outcome, until),
            Message::ReadAt(id, keys) => self.on_read_at(cx, from, id, keys),
            Message::Snapshot(id, versions) => self.on_snapshot(cx, id, versions),
            _ if !self.is_ready() => {
                trace!(cx, "not-leader");
                trace!(cx, "ignore-not-leader");
            }
            Read(txn, accesses) => self.on_lock_request(cx, txn, accesses, Phase::Reading),
            Prepare(txn, accesses) => self.on_lock_request(cx, txn, accesses, Phase::Preparing),
            Values(txn, versions) => self.on_values(cx, from, txn, versions),
            Prepared(txn, timestamp) => self.on_prepared(cx, from, txn, timestamp),
            Wound(txn) => self.on_wound(cx, txn),
            Inquire(txn) => self.on_inquire(cx, from, txn),
            Decision(txn, timestamp) => self.on_decision(cx, txn, timestamp),
        }
    }

    /// Does everything whose condition the event, or the passing of time, has made true.
    fn make_progress(&mut self, cx: &mut Cx<'_>) {
        loop {
            while let Some(message) = self.inbox.pop_front() {
                self.on_message(cx, cx.me(), message);
            }
            let commit = self.commit;
            self.apply(cx);
            if self.has_lease() {
                self.grant_locks(cx);
                self.decide(cx);
            }
            self.serve_reads(cx);
            if self.inbox.is_empty() && commit == self.commit {
                break;
            }
        }
        // In true time the wait may be longer. The timer is then set again.
        match self.end_commit_waits().into_iter().chain(self.awaited_timestamp()).min() {
            Some(timestamp) => cx.set_timer_after(Timer::CommitWait, timestamp.saturating_sub(self.now.earliest) + 10),
            None => cx.cancel_timer(Timer::CommitWait),
        }
    }
}
