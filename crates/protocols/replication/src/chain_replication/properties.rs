//! The guarantees of chain replication with fail-stop servers.

use super::node::{History, ServerEvent};
use super::{ChainReplication, node};
use consistory_kernel::{Chunks, MonitorReport, Observation, Observer, ProcessId, Time};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::properties;
use std::collections::BTreeSet;

const BEYOND: Option<&str> = Some("chain-replication.beyond");

properties! { "chain-replication.property." {
    /// Every reply reflects all updates that any earlier reply reflected.
    STRONG_CONSISTENCY = always "strong-consistency" from "§2", unless(BEYOND);
    /// A server's history is a prefix of its predecessor's.
    UPDATE_PROPAGATION = always "update-propagation" from "§3", unless(BEYOND);
    /// All servers that are up are in the chain, and have the same history.
    WHOLE = eventually "whole" from "§3";
} }

/// Checks the properties over a run, and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The longest history that a reply has reflected.
    pub(super) longest_reply: History,
    /// Whether two replies have reflected histories of which neither is a prefix of the other.
    has_forked: bool,
    /// The client and serial number of each acknowledged write. A retry repeats them.
    acknowledged: Unhashed<Chunks<(ProcessId, u32)>>,
    /// The epochs in which a head has served, in ascending order.
    heads: Unhashed<Vec<HeadEpoch>>,
    /// When a server in the chain crashed, if the chain is not repaired yet.
    broken_at: Option<Time>,
    /// How long the last repair of the chain took, in microseconds.
    pub(super) recovery: Option<Time>,
}

/// An epoch, and the length of its head's history when it began.
#[derive(Clone, Copy, Debug)]
struct HeadEpoch {
    epoch: u32,
    length: u32,
}

impl Monitor {
    /// Returns the epoch in which the head appended the update with this number. Servers do not store it.
    pub(super) fn epoch_of(&self, index: u32) -> u32 {
        self.heads.0.iter().rfind(|head| head.length < index).map_or(1, |head| head.epoch)
    }

    /// Returns the number of acknowledged writes that `history` lacks.
    pub(super) fn lost_writes(&self, history: &History) -> u64 {
        if !self.has_forked && is_prefix(&self.longest_reply, history) {
            return 0;
        }
        let mut lost: BTreeSet<_> = self.acknowledged.0.iter().copied().collect();
        for (update, _) in history.iter() {
            lost.remove(&(update.client, update.serial));
        }
        lost.len() as u64
    }

    /// Records a reply from `history`, and returns whether it is consistent with all earlier replies.
    fn record_reply(&mut self, history: &History, is_read: bool) -> bool {
        let is_current = is_prefix(&self.longest_reply, history);
        // The reply to a write may be overtaken, because the write has its place in the longer history too.
        let is_overtaken = is_prefix(history, &self.longest_reply);
        self.has_forked |= !is_current && !is_overtaken;
        if history.len() > self.longest_reply.len() {
            self.longest_reply = history.clone();
        }
        is_current || (is_overtaken && !is_read)
    }
}

impl Observer<ChainReplication> for Monitor {
    fn observe(&mut self, world: &Observation<'_, ChainReplication>, report: &mut MonitorReport) {
        let me = world.changed;
        let at = |id: ProcessId| world.nodes[id.index()].as_deref()?.server().filter(|server| server.is_linked(id));
        if world.node().is_none()
            && world.up().any(|(id, _)| at(id).is_some_and(|other| other.chain.links.contains(&me)))
        {
            self.broken_at.get_or_insert(world.time);
        }
        let (Some(node), Some(server)) = (world.node(), at(me)) else { return };
        let same_epoch = |id| at(id).filter(|other| other.chain.epoch == server.chain.epoch);
        if let Some(since) = self.broken_at.take_if(|_| server.chain.links.iter().all(|id| same_epoch(*id).is_some())) {
            self.recovery = Some(world.time - since);
        }
        let epoch = server.chain.epoch;
        if server.chain.links.first() == Some(&me) && self.heads.0.last().is_none_or(|head| head.epoch < epoch) {
            self.heads.0.push(HeadEpoch { epoch, length: server.length() });
        }
        let history = &server.disk.history;
        if let Some(previous) = server.chain.neighbour(me, -1)
            && let Some(other) = same_epoch(previous)
            && !history.is_empty()
        {
            report.check(UPDATE_PROPAGATION, is_prefix(history, &other.disk.history), &[previous, me]);
        }
        for event in &node.events.0 {
            match *event {
                ServerEvent::Acknowledged { client, serial } => self.acknowledged.0.push((client, serial)),
                ServerEvent::Replied { is_read } => {
                    let has_precedent = !self.longest_reply.is_empty();
                    let is_consistent = self.record_reply(history, is_read);
                    if has_precedent {
                        report.check(STRONG_CONSISTENCY, is_consistent, &[me]);
                    }
                }
            }
        }
    }
}

fn is_prefix(prefix: &History, history: &History) -> bool {
    node::digest(prefix, prefix.len()) == node::digest(history, prefix.len())
}
