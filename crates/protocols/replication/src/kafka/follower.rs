//! A follower: it fetches from the leader, and truncates its log where that has diverged.

use super::broker::{Effect, Replica};
use super::message::{Fetch, FetchId, Fetched, Message};
use super::node::{Timer, Write, at_offset};
use super::{Cx, Mutant, why};
use consistory_kernel::{MarkKind, ProcessId, trace};
use consistory_protocol_api::decisions::because;

#[derive(Clone, Debug, Hash)]
pub(super) struct Follower {
    pub(super) leader: ProcessId,
    /// The fetch in progress.
    pub(super) id: FetchId,
    /// Whether its fetches carry the epoch of its last record. The versions that the historical mutants stand for
    /// compared logs only when the leader changed.
    compares_logs: bool,
}

impl Follower {
    pub(super) fn new(cx: &mut Cx<'_>, replica: &mut Replica, broker_epoch: u32, leader: ProcessId) -> Self {
        trace!(cx, "follow", leader);
        let compares_logs = !cx.has_mutant(Mutant::TruncateToHighWatermark);
        if !compares_logs {
            truncate(cx, replica, replica.high_watermark, "kafka.why.truncates.blindly");
        }
        let mut follower = Self { leader, id: FetchId { broker_epoch, number: 0 }, compares_logs };
        follower.fetch_next(cx, replica);
        follower
    }

    fn fetch_next(&mut self, cx: &mut Cx<'_>, replica: &mut Replica) {
        replica.fetches += 1;
        self.id.number = replica.fetches;
        self.fetch(cx, replica);
    }

    pub(super) fn fetch(&self, cx: &mut Cx<'_>, replica: &Replica) {
        let (offset, last_epoch) = (replica.log().end(), replica.log().last_epoch().filter(|_| self.compares_logs));
        trace!(cx, "fetch", offset, last_epoch);
        let fetch = Fetch { id: self.id, leader_epoch: replica.metadata.leader_epoch, offset, last_epoch };
        cx.send(self.leader, Message::Fetch(fetch));
        cx.set_timer_after(Timer::Refetch, 2 * cx.config().replica_fetch_wait_max);
    }

    pub(super) fn on_response(&mut self, cx: &mut Cx<'_>, replica: &mut Replica, fetched: Fetched) {
        trace!(cx, "fetched-kind");
        match fetched {
            Fetched::Error(_) => {
                trace!(cx, "back-off");
                return cx.set_timer_after(Timer::Refetch, cx.config().replica_fetch_wait_max / 2);
            }
            Fetched::Diverging(end) => {
                trace!(cx, "is-diverging");
                let offset = if cx.has_mutant(Mutant::BeforeKip279) {
                    self.compares_logs = false;
                    end.offset
                } else {
                    end.offset.min(replica.log().end_of_epoch(end.epoch).offset)
                };
                trace!(cx, "truncate", offset);
                truncate(cx, replica, offset, "kafka.why.truncates");
            }
            Fetched::Records { records, high_watermark } => {
                trace!(cx, "is-diverging");
                trace!(cx, "append-fetched", records.len());
                if !records.is_empty() {
                    let first = replica.log().end();
                    cx.apply_and_persist(&mut replica.disk, Write::Append(records));
                    because(cx, || why::replicates(replica, self.leader, first));
                    cx.note("kafka.replicates", &at_offset(cx, replica.log().end() - 1));
                }
                replica.high_watermark = high_watermark.min(replica.log().end());
                trace!(cx, "learn-watermark", replica.high_watermark);
                self.compares_logs &= !cx.has_mutant(Mutant::BeforeKip320);
            }
        }
        self.fetch_next(cx, replica);
    }
}

fn truncate(cx: &mut Cx<'_>, replica: &mut Replica, end: u32, reason: &'static str) {
    if end < replica.log().end() {
        for (offset, record) in (end..).zip(replica.log().records_from(end)) {
            because(cx, || why::truncates(reason, record, offset, end));
        }
        cx.mark(MarkKind::Milestone, "kafka.truncates", &at_offset(cx, end));
        cx.apply_and_persist(&mut replica.disk, Write::Truncate(end));
        replica.high_watermark = replica.high_watermark.min(end);
        replica.effects.0.push(Effect::Truncated);
    }
}
