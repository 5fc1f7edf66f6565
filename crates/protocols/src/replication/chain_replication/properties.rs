//! The guarantees of chain replication with fail-stop servers.

use super::node::ServerEvent;
use super::{ChainReplication, node};
use crate::api::metadata::properties;
use consistory_kernel::{MonitorReport, Observation, Observer, ProcessId, Time};

const BEYOND: Option<&str> = Some("chain-replication.beyond");

properties! { "chain-replication.property." {
    /// Every reply reflects all updates that any earlier reply reflected.
    STRONG_CONSISTENCY = always "strong-consistency" from "§2", unless(BEYOND);
    /// A server's history is a prefix of its predecessor's.
    UPDATE_PROPAGATION = always "update-propagation" from "§3.1", unless(BEYOND);
    /// All servers that are up are in the chain, and have the same history.
    WHOLE = eventually "whole" from "§3.1";
} }

/// Checks the properties over a run, and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// The length and digest of the longest history that a reply has reflected.
    pub(super) longest_reply: (u32, u64),
    /// When a server in the chain crashed, if the chain is not repaired yet.
    broken_at: Option<Time>,
    /// How long the last repair of the chain took, in microseconds.
    pub(super) recovery: Option<Time>,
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
        let history = &server.disk.history;
        if let Some(previous) = server.chain.neighbour(me, -1)
            && same_epoch(previous).is_some_and(|other| {
                node::digest(&other.disk.history, history.len()) != node::digest(history, history.len())
            })
        {
            report.violate(UPDATE_PROPAGATION, &[previous, me]);
        }
        for &ServerEvent::Replied { length, is_read } in &node.events.0 {
            if (is_read || length >= self.longest_reply.0)
                && node::digest(history, self.longest_reply.0 as usize) != Some(self.longest_reply.1)
            {
                report.violate(STRONG_CONSISTENCY, &[me]);
            }
            self.longest_reply = self.longest_reply.max((length, node::digest(history, length as usize).unwrap_or(0)));
        }
    }
}
