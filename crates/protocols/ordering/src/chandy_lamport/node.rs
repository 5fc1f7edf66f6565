//! A bank branch: payments, the marker-sending and marker-receiving rules, and the collection of local snapshots.

use super::channel::Channel;
use super::{ChandyLamport, Config, Mutant, why};
use consistory_kernel::{Cx, Event, Fact, Map, MarkKind, NodeSet, ProcessId, Request, Response, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::counter::Op;
use consistory_protocol_api::blocks::deduplication::DedupTable;
use consistory_protocol_api::blocks::register::Reply;
use consistory_protocol_api::decisions::{Decision, Weight, because};
use consistory_scene::{Text, text};

/// The number of unacknowledged messages to a peer at which payments to it pause.
const WINDOW: usize = 4;

/// Identifies a snapshot by its initiator and the initiator's sequence number.
pub(super) type SnapshotId = (ProcessId, u32);

/// Messages between branches. The first field is the channel sequence number.
#[derive(Clone, Copy, Debug, Hash, Message)]
#[message(prefix = "chandy-lamport", bytes = 38)]
pub(crate) enum Message {
    #[message(filled('P', Circle), name = "Payment", alias = "Money")]
    Money(u32, i64),
    #[message(filled('M', Diamond))]
    Marker(u32, SnapshotId),
    /// Reports the sender's recorded total to the initiator.
    #[message(hollow('R', Square))]
    Report(u32, SnapshotId, i64),
    #[message(hollow('A', Circle), bytes = 24)]
    Ack(u32),
    #[message(filled('O', Hexagon))]
    Command(Command),
    /// Passes on the report of another branch, which has no channel to the initiator.
    #[message(hollow('F', Square))]
    Relay(u32, SnapshotId, ProcessId, i64),
}

/// A scenario statement, which a branch receives from itself.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) enum Command {
    Deposit(i64),
    Send(ProcessId, i64),
    Snapshot,
}

impl Message {
    pub(super) fn number(self) -> u32 {
        match self {
            Self::Money(number, _)
            | Self::Marker(number, _)
            | Self::Report(number, ..)
            | Self::Relay(number, ..)
            | Self::Ack(number) => number,
            Self::Command(_) => 0,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Pay,
    Retransmit,
}

/// A branch's part of a global snapshot.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct LocalSnapshot {
    pub(super) balance: i64,
    /// The channel state: money received after recording the balance and before each channel's marker.
    pub(super) in_flight: i64,
    /// The peers whose marker has not arrived yet.
    pub(super) open: NodeSet,
}

/// The initiator's state while it collects the reports of a snapshot.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Collection {
    /// The client and its serial number, or the initiator itself for a `snapshot` statement.
    pub(super) request: (ProcessId, u32),
    pub(super) sum: i64,
    pub(super) missing: NodeSet,
}

/// Durable state. Each write replaces all of it.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct State {
    pub(super) balance: i64,
    pub(super) channels: Map<ProcessId, Channel>,
    pub(super) records: Map<SnapshotId, LocalSnapshot>,
    pub(super) count: Option<Collection>,
    snapshots_started: u32,
    served: DedupTable,
}

/// An event that a step reports to the monitor.
#[derive(Clone, Copy, Debug)]
pub(super) enum MonitorEvent {
    Deposited(i64),
    /// The peer, and the sequence number and amount of the payment.
    Paid(ProcessId, u32, i64),
    Received(ProcessId, u32, i64),
    /// A payment from a peer was added to the state of its channel.
    Caught(SnapshotId, ProcessId, i64),
    /// A marker arrived, from the branch itself if it is the initiator. If it is the first, `Recorded` follows.
    Marked(SnapshotId, ProcessId),
    Recorded(SnapshotId),
    Closed(SnapshotId, LocalSnapshot),
    Counted(SnapshotId, i64),
}

/// The in-memory state of a branch.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    pub(super) state: State,
    last_peer: ProcessId,
    pub(super) monitor_events: Unhashed<Vec<MonitorEvent>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, ChandyLamport>, state: &State) -> Self {
        because(cx, || why::starts(state));
        Self::schedule(cx, Timer::Pay);
        Self::schedule(cx, Timer::Retransmit);
        Self { state: state.clone(), last_peer: cx.me(), monitor_events: Unhashed::default() }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, ChandyLamport>, event: Event<ChandyLamport>) {
        self.monitor_events.0.clear();
        match event {
            Event::Client(request) => self.on_request(cx, &request),
            Event::Timer(Timer::Pay) => {
                if !self.pay(cx) {
                    return;
                }
            }
            // The next two events are not persisted. Losing their changes only causes an extra retransmission.
            Event::Timer(Timer::Retransmit) => {
                trace!(cx, "retry");
                for peer in cx.peers() {
                    for message in self.channel(peer).overdue() {
                        trace!(cx, "resend");
                        cx.send(peer, message);
                    }
                }
                return Self::schedule(cx, Timer::Retransmit);
            }
            Event::Message { from, message: Message::Ack(last) } => {
                trace!(cx, "ack", from, last);
                trace!(cx, "acked");
                return self.channel(from).unacknowledged.retain(|number, _| *number > last);
            }
            Event::Message { message: Message::Command(command), .. } => match command {
                Command::Deposit(amount) => self.deposit(cx, amount),
                Command::Send(peer, _) if !cx.config().channels.has(cx.me(), peer) => {
                    cx.note("chandy-lamport.no_channel", &[("to", Fact::Process(peer))]);
                    because(cx, || Decision::step(text!("chandy-lamport.no_channel", to = peer)));
                }
                Command::Send(peer, amount) => self.transfer(cx, peer, amount),
                Command::Snapshot if self.state.count.is_some() => {
                    cx.note("chandy-lamport.busy", &[]);
                    because(cx, || why::busy(&self.state, Weight::Step));
                }
                Command::Snapshot => self.initiate(cx, (cx.me(), 0)),
            },
            Event::Message { from, message } => {
                let expected = self.channel(from).received + 1;
                let in_order = !cx.has_mutant(Mutant::NoFifo);
                trace!(cx, "arrival", from);
                trace!(cx, "is-early", message.number(), expected);
                if in_order && message.number() > expected {
                    trace!(cx, "hold-back");
                }
                let is_early = message.number() > expected && self.channel(from).is_new(message.number());
                let is_repeated = message.number() < expected && cx.has_mutant(Mutant::DeliverDuplicates);
                if is_repeated {
                    self.on_message(cx, from, message);
                }
                for message in self.channel(from).receive(message, in_order) {
                    self.on_message(cx, from, message);
                }
                if is_early || is_repeated {
                    because(cx, || why::out_of_order(cx, from, message, expected));
                }
                if !cx.config().scripted {
                    cx.send(from, Message::Ack(self.channel(from).received));
                }
            }
        }
        if cx.config().scripted {
            self.state.channels.values_mut().for_each(|channel| channel.unacknowledged.clear());
        }
        trace!(cx, "persist");
        cx.persist(self.state.clone().into());
    }

    fn on_request(&mut self, cx: &mut Cx<'_, ChandyLamport>, &Request { client, serial, op }: &Request<ChandyLamport>) {
        if serial <= self.state.served.last(client) {
            if self.state.count.is_none_or(|count| count.request != (client, serial)) {
                because(cx, || Decision::cause(Text::key("chandy-lamport.why.repeated")).for_request(client, serial));
            }
            return;
        }
        self.state.served.remember(client, serial);
        match op {
            Op::Add(amount) => {
                self.deposit(cx, amount.into());
                cx.reply(client, serial, Response::Done(Reply::Written));
            }
            Op::Read if self.state.count.is_some() => {
                cx.note("chandy-lamport.busy", &[]);
                because(cx, || why::busy(&self.state, Weight::Cause).for_request(client, serial));
                cx.reply(client, serial, Response::Failed);
            }
            Op::Read => self.initiate(cx, (client, serial)),
        }
    }

    fn deposit(&mut self, cx: &Cx<'_, ChandyLamport>, amount: i64) {
        trace!(cx, "deposit", self.state.balance, amount);
        self.state.balance += amount;
        because(cx, || why::balance(&self.state, text!("chandy-lamport.why.deposits", amount)));
        self.monitor_events.0.push(MonitorEvent::Deposited(amount));
    }

    fn initiate(&mut self, cx: &mut Cx<'_, ChandyLamport>, request: (ProcessId, u32)) {
        trace!(cx, "initiate");
        self.state.snapshots_started += 1;
        self.state.count = Some(Collection { request, sum: 0, missing: cx.peers().chain([cx.me()]).collect() });
        self.on_marker(cx, cx.me(), (cx.me(), self.state.snapshots_started));
    }

    /// Sends half of the balance to the next peer. Returns whether a payment was made.
    fn pay(&mut self, cx: &mut Cx<'_, ChandyLamport>) -> bool {
        trace!(cx, "may-pay");
        Self::schedule(cx, Timer::Pay);
        let in_turn = core::iter::successors(cx.peer_after(self.last_peer), |peer| cx.peer_after(*peer));
        let next = in_turn.take(cx.node_count().into()).find(|peer| cx.config().channels.has(cx.me(), *peer));
        let amount = (self.state.balance + 1) / 2;
        let Some(peer) = next else { return false };
        self.last_peer = peer;
        if amount <= 0 || self.channel(peer).unacknowledged.len() >= WINDOW {
            return false;
        }
        trace!(cx, "pay-half");
        self.transfer(cx, peer, amount);
        true
    }

    fn transfer(&mut self, cx: &mut Cx<'_, ChandyLamport>, peer: ProcessId, amount: i64) {
        trace!(cx, "pay", amount, peer);
        self.state.balance -= amount;
        because(cx, || why::balance(&self.state, text!("chandy-lamport.why.pays", amount, peer)));
        let money = self.channel(peer).enqueue(|number| Message::Money(number, amount));
        cx.send(peer, money);
        cx.note("chandy-lamport.pays", &[("amount", Fact::Number(amount)), ("to", Fact::Process(peer))]);
        self.monitor_events.0.push(MonitorEvent::Paid(peer, money.number(), amount));
    }

    fn on_message(&mut self, cx: &mut Cx<'_, ChandyLamport>, from: ProcessId, message: Message) {
        match message {
            Message::Money(number, amount) => {
                trace!(cx, "money", amount);
                trace!(cx, "is-recording", from, self.recorded_channels());
                self.state.balance += amount;
                self.monitor_events.0.push(MonitorEvent::Received(from, number, amount));
                because(cx, || why::balance(&self.state, text!("chandy-lamport.why.receives", amount, peer = from)));
                for (snapshot, record) in self.state.records.iter_mut() {
                    if record.open.contains(from) {
                        because(cx, || why::catches(cx, from, amount));
                    }
                    if record.open.contains(from) && !cx.has_mutant(Mutant::IgnoreChannels) {
                        record.in_flight += amount;
                        trace!(cx, "catch");
                        self.monitor_events.0.push(MonitorEvent::Caught(*snapshot, from, amount));
                        let facts = [("amount", Fact::Number(amount)), ("from", Fact::Process(from))];
                        cx.note("chandy-lamport.catches", &facts);
                    }
                }
            }
            Message::Marker(_, snapshot) => self.on_marker(cx, from, snapshot),
            Message::Report(_, snapshot, amount) => self.on_report(cx, from, snapshot, amount),
            Message::Relay(_, snapshot, origin, amount) => self.on_report(cx, origin, snapshot, amount),
            Message::Ack(_) | Message::Command(_) => {}
        }
    }

    /// Handles a marker. On the first one, the branch records its balance and sends markers before any other message.
    /// Each marker ends the recording of its channel.
    fn on_marker(&mut self, cx: &mut Cx<'_, ChandyLamport>, from: ProcessId, snapshot: SnapshotId) {
        self.monitor_events.0.push(MonitorEvent::Marked(snapshot, from));
        // The initiator starts its snapshot without a marker.
        let is_from_peer = from != cx.me();
        if is_from_peer {
            trace!(cx, "marker", from);
            trace!(cx, "is-first", self.state.records.contains_key(&snapshot));
        }
        let mut record = self.state.records.remove(&snapshot).unwrap_or_else(|| {
            if is_from_peer {
                trace!(cx, "first");
            }
            trace!(cx, "record", self.state.balance);
            because(cx, || why::records(cx, &self.state, from));
            cx.mark(MarkKind::Milestone, "chandy-lamport.records", &[("amount", Fact::Number(self.state.balance))]);
            self.monitor_events.0.push(MonitorEvent::Recorded(snapshot));
            let channels = cx.config().channels.clone();
            let me = cx.me();
            for peer in cx.peers().filter(|peer| channels.has(me, *peer)) {
                cx.send(peer, self.channel(peer).enqueue(|number| Message::Marker(number, snapshot)));
            }
            let open = cx.peers().filter(|peer| channels.has(*peer, me)).collect();
            LocalSnapshot { balance: self.state.balance, in_flight: 0, open }
        });
        record.open.remove(from);
        if is_from_peer {
            trace!(cx, "close", record.open);
        }
        if !record.open.is_empty() {
            because(cx, || why::for_initiator(cx, &self.state, snapshot, why::recording(&record)));
            self.state.records.insert(snapshot, record);
            return;
        }
        self.monitor_events.0.push(MonitorEvent::Closed(snapshot, record));
        let amount = record.balance + record.in_flight;
        trace!(cx, "complete", record.balance, record.in_flight);
        because(cx, || why::reports(cx, &record, snapshot));
        self.on_report(cx, cx.me(), snapshot, amount);
    }

    /// Counts the report of the branch `from`, or sends it toward the initiator.
    fn on_report(&mut self, cx: &mut Cx<'_, ChandyLamport>, from: ProcessId, snapshot: SnapshotId, amount: i64) {
        let me = cx.me();
        if snapshot.0 != me {
            let Some(next) = cx.config().channels.next_hop(me, snapshot.0) else { return };
            let report = |number| {
                if from == me {
                    Message::Report(number, snapshot, amount)
                } else {
                    Message::Relay(number, snapshot, from, amount)
                }
            };
            return cx.send(next, self.channel(next).enqueue(report));
        }
        let Some(count) = &mut self.state.count else { return };
        trace!(cx, "report", count.sum, amount);
        count.sum += amount;
        count.missing.remove(from);
        trace!(cx, "is-last", count.missing);
        if !count.missing.is_empty() && !count.missing.contains(me) {
            because(cx, || why::collecting(count));
        }
        if let Some(Collection { request: (client, serial), sum, .. }) =
            self.state.count.take_if(|count| count.missing.is_empty())
        {
            trace!(cx, "total", sum);
            because(cx, || why::counts(cx, snapshot, sum).for_request(client, serial));
            cx.mark(MarkKind::Commit, "chandy-lamport.counts", &[("amount", Fact::Number(sum))]);
            if client != cx.me() {
                cx.reply(client, serial, Response::Done(Reply::Read(Some(sum))));
            }
            self.monitor_events.0.push(MonitorEvent::Counted(snapshot, sum));
        }
    }

    /// Returns the peers whose channels are being recorded for any snapshot.
    fn recorded_channels(&self) -> NodeSet {
        self.state.records.values().fold(NodeSet::EMPTY, |all, record| all | record.open)
    }

    fn channel(&mut self, peer: ProcessId) -> &mut Channel {
        self.state.channels.entry(peer).or_default()
    }

    fn schedule(cx: &mut Cx<'_, ChandyLamport>, timer: Timer) {
        let Config { every, retry, scripted, .. } = *cx.config();
        match timer {
            _ if scripted => {}
            Timer::Pay => cx.set_timer(timer, every / 2..=every),
            Timer::Retransmit => cx.set_timer(timer, retry..=retry),
        }
    }
}
