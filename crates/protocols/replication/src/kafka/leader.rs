//! The leader: it serves fetches, advances the high watermark, and proposes changes of the ISR.

use super::broker::Replica;
use super::log::EpochEnd;
use super::message::{Fetch, FetchId, Fetched, IsrChange, Message};
use super::node::{Timer, at_offset};
use super::requests::Clients;
use super::{CONTROLLER, Cx, Mutant, why};
use consistory_kernel::{Fact, Map, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::decisions::{Decision, because};

/// The maximum number of records in a response.
const BATCH: usize = 32;

/// What the leader knows of a follower from its fetches in this epoch.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Progress {
    id: FetchId,
    /// Its log end offset.
    pub(super) end: Option<u32>,
    /// The leader's log end offset at the last fetch, unless the lag timer has fired since.
    leader_end: Option<u32>,
    /// Whether it has caught up within `replica_lag_time_max`.
    is_caught_up: bool,
    /// Whether its fetch is waiting for records.
    is_held: bool,
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Leader {
    /// The log end offset when it became leader.
    pub(super) epoch_start: u32,
    pub(super) followers: Map<ProcessId, Progress>,
    /// The change that the controller has not decided yet.
    pub(super) proposed: Option<IsrChange>,
    pub(super) clients: Clients,
}

impl Leader {
    pub(super) fn new(cx: &mut Cx<'_>, replica: &Replica) -> Self {
        let metadata = &replica.metadata;
        let epoch_start = replica.log().end();
        trace!(cx, "lead", epoch_start);
        let facts = [("node", Fact::Process(cx.me())), ("epoch", Fact::count(metadata.leader_epoch))];
        cx.mark(MarkKind::Leader, "kafka.leader", &facts);
        cx.report_epoch(metadata.leader_epoch.into());
        let progress = |id| Progress {
            end: replica.former_ends.get(&id).copied(),
            is_caught_up: metadata.isr.contains(id),
            ..Progress::default()
        };
        let followers = cx.peers().filter(|id| *id != CONTROLLER).map(|id| (id, progress(id))).collect();
        for id in metadata.isr.without(cx.me()).nodes() {
            cx.set_timer_after(Timer::Lag(id), cx.config().replica_lag_time_max);
        }
        Self { epoch_start, followers, proposed: None, clients: Clients::new(cx, replica.log()) }
    }

    pub(super) fn resign(&self, cx: &mut Cx<'_>, replica: &mut Replica) {
        for id in self.followers.keys() {
            cx.cancel_timer(Timer::Lag(*id));
            cx.cancel_timer(Timer::FetchWait(*id));
        }
        self.clients.redirect(cx, replica.metadata.leader);
        if cx.has_mutant(Mutant::KeepFollowerOffsets) {
            replica.former_ends =
                self.followers.iter().filter_map(|(id, progress)| Some((*id, progress.end?))).collect();
        }
    }

    pub(super) fn on_fetch(&mut self, cx: &mut Cx<'_>, replica: &Replica, from: ProcessId, fetch: Fetch) {
        let log = replica.log();
        let progress = self.followers.entry(from).or_default();
        trace!(cx, "fetch-order");
        if fetch.id < progress.id {
            trace!(cx, "fetch-overtaken");
            return;
        }
        let whole = EpochEnd { epoch: u32::MAX, offset: log.end() };
        let end = fetch.last_epoch.map_or(whole, |epoch| log.end_of_epoch(epoch));
        trace!(cx, "epoch-end", fetch.last_epoch.map(|_| end.epoch), end.offset);
        if end.offset < fetch.offset || fetch.last_epoch.is_some_and(|epoch| end.epoch < epoch) {
            trace!(cx, "diverging");
            return cx.send(from, Message::FetchResponse(fetch.id, Fetched::Diverging(end)));
        }
        trace!(cx, "record-fetch");
        let target = progress.leader_end.unwrap_or(log.end());
        trace!(cx, "is-caught-up", fetch.offset, target);
        if fetch.offset >= target {
            trace!(cx, "caught-up");
            progress.is_caught_up = true;
            cx.set_timer_after(Timer::Lag(from), cx.config().replica_lag_time_max);
        }
        *progress =
            Progress { id: fetch.id, end: Some(fetch.offset), leader_end: Some(log.end()), is_held: true, ..*progress };
        cx.set_timer_after(Timer::FetchWait(from), cx.config().replica_fetch_wait_max);
        self.expand_isr(cx, replica, from, fetch);
    }

    fn expand_isr(&mut self, cx: &mut Cx<'_>, replica: &Replica, id: ProcessId, fetch: Fetch) {
        let metadata = &replica.metadata;
        trace!(cx, "may-join");
        let is_live = metadata.live_epoch(id) == Some(fetch.id.broker_epoch);
        if self.proposed.is_some() || metadata.isr.contains(id) || !is_live {
            return;
        }
        // A new leader's high watermark may be behind its predecessor's, but its log was not.
        let needed = replica.high_watermark.max(self.epoch_start);
        trace!(cx, "is-in-sync", fetch.offset, needed);
        if fetch.offset >= needed || cx.has_mutant(Mutant::ExpandEarly) {
            trace!(cx, "expand");
            cx.note("kafka.expands", &[("node", Fact::Process(cx.me())), ("broker", Fact::Process(id))]);
            self.propose(cx, replica, metadata.isr.with(id), Some((id, fetch.id.broker_epoch)));
        }
    }

    fn propose(&mut self, cx: &mut Cx<'_>, replica: &Replica, isr: NodeSet, added: Option<(ProcessId, u32)>) {
        let change = IsrChange { partition_epoch: replica.metadata.partition_epoch, isr, added };
        self.proposed = Some(change);
        cx.send(CONTROLLER, Message::AlterPartition(change));
    }

    pub(super) fn on_lag(&mut self, cx: &mut Cx<'_>, id: ProcessId) {
        trace!(cx, "lag", id);
        trace!(cx, "lagging");
        let progress = self.followers.entry(id).or_default();
        progress.is_caught_up = false;
        progress.leader_end = None;
    }

    pub(super) fn respond_to_fetch(&mut self, cx: &mut Cx<'_>, replica: &Replica, id: ProcessId) {
        let progress = self.followers.entry(id).or_default();
        let records: Vec<_> = replica.log().records_from(progress.end.unwrap_or(0)).take(BATCH).collect();
        trace!(cx, "respond", id, records.len());
        progress.is_held = false;
        cx.cancel_timer(Timer::FetchWait(id));
        let fetched = Fetched::Records { records, high_watermark: replica.high_watermark };
        cx.send(id, Message::FetchResponse(progress.id, fetched));
    }

    /// Does what has become possible after any event.
    pub(super) fn update(&mut self, cx: &mut Cx<'_>, replica: &mut Replica) {
        let end = replica.log().end();
        self.proposed.take_if(|change| change.partition_epoch < replica.metadata.partition_epoch);
        self.shrink_isr(cx, replica);
        let awaited = self.awaited(replica, cx.has_mutant(Mutant::ShrinkAlone));
        let reached = awaited.map(|(_, progress)| progress.end.unwrap_or(0)).fold(end, u32::min);
        if reached > replica.high_watermark {
            advance_high_watermark(cx, self, replica, reached);
        }
        let in_sync = self.maximal_isr(replica).count();
        self.clients.complete(cx, replica, in_sync);
        let ready = self.followers.iter().filter(|(_, progress)| progress.is_held && progress.end < Some(end));
        for id in ready.map(|(id, _)| *id).collect::<NodeSet>().nodes() {
            self.respond_to_fetch(cx, replica, id);
        }
    }

    fn shrink_isr(&mut self, cx: &mut Cx<'_>, replica: &Replica) {
        let is_in_sync = |progress: &Progress| progress.is_caught_up || progress.end == Some(replica.log().end());
        let isr: NodeSet =
            replica.metadata.isr.nodes().filter(|id| self.followers.get(id).is_none_or(is_in_sync)).collect();
        if self.proposed.is_none() && isr != replica.metadata.isr {
            trace!(cx, "shrink", isr);
            because(cx, || why::shrinks(cx, replica.metadata.isr - isr));
            cx.note("kafka.shrinks", &[("node", Fact::Process(cx.me()))]);
            self.propose(cx, replica, isr, None);
        }
    }

    /// Returns every replica that the controller may have in the ISR, whatever it decides about the proposal.
    fn maximal_isr(&self, replica: &Replica) -> NodeSet {
        replica.metadata.isr.nodes().chain(self.proposed.into_iter().flat_map(|change| change.isr.nodes())).collect()
    }

    /// Returns the followers that the high watermark waits for. It includes those that are about to join the ISR, which
    /// could otherwise never reach it under load.
    pub(super) fn awaited(
        &self,
        replica: &Replica,
        shrinks_alone: bool,
    ) -> impl Iterator<Item = (&ProcessId, &Progress)> {
        let isr = self.maximal_isr(replica);
        self.followers.iter().filter(move |(id, progress)| {
            isr.contains(**id) && (progress.is_caught_up || !shrinks_alone)
                || (progress.is_caught_up && replica.metadata.live_epoch(**id) == Some(progress.id.broker_epoch))
        })
    }
}

/// Commits the records below an offset that all awaited replicas have reached, unless KIP-966 forbids that.
fn advance_high_watermark(cx: &mut Cx<'_>, leader: &Leader, replica: &mut Replica, reached: u32) {
    trace!(cx, "advance");
    // A proposed member does not count: the controller keeps the ELR until it has accepted that member.
    if !replica.metadata.eligibility.allows_commits(replica.metadata.isr) && !cx.has_mutant(Mutant::CommitBelowMinIsr) {
        because(cx, || why::on_record(cx, replica, replica.high_watermark, "kafka.why.stops", Decision::step));
        return;
    }
    trace!(cx, "raise-watermark", reached);
    because(cx, || why::commits(cx, leader, replica, reached));
    replica.high_watermark = reached;
    // The views take the commit times of records from `index`.
    let [node, offset] = at_offset(cx, reached);
    cx.mark(MarkKind::Commit, "kafka.commits", &[node, offset, ("index", Fact::count(reached - 1))]);
}
