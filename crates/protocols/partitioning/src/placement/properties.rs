//! The properties of key migration.

use super::Placement;
use super::node::{MonitorEvent, Transfer};
use consistory_kernel::{MonitorReport, NodeSet, Observation, Observer, ProcessId, Time};
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::properties;
use consistory_scene::Severity;

properties! { "placement.property." {
    /// Neither a migration nor a graceful leave loses a key, unless a crash or a lost hand-off destroys a copy.
    MOVED_SAFELY = always "moved-safely" from "";
    /// No node holds a key, and no message carries it.
    KEY_LOST = sometimes "key-lost" from "", harmful(Severity::Damage);
    /// Every surviving key is on its owners and on no other node.
    PLACED = eventually "placed" from "";
} }

/// The number of heartbeat intervals after which a transfer counts as lost. A monitor does not see the network drop it.
const TRANSFER_TIMEOUT: u64 = 20;

/// Where the copies of a key are.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Copies {
    pub(super) holders: NodeSet,
    /// The number of transfers in flight that carry the key.
    transfers: u32,
    /// The number of hand-offs among them.
    handoffs: u32,
    /// The latest epoch at the time when a fault last destroyed a copy. Only a receipt from that epoch or an earlier one
    /// can refer to that copy.
    destroyed_in: Option<u32>,
}

impl Copies {
    /// Checks that the key survives when `node` gives up a copy on the basis of what it knew in `epoch`.
    fn check_survival(&self, node: ProcessId, epoch: u32, report: &mut MonitorReport) {
        let survives = !self.holders.is_empty() || self.handoffs > 0;
        if !survives && self.destroyed_in.is_some_and(|destroyed| epoch <= destroyed) {
            report.excuse(MOVED_SAFELY);
        } else {
            report.check(MOVED_SAFELY, survives, &[node]);
        }
    }

    /// Returns whether no node holds the key and no message carries it.
    pub(super) fn is_lost(&self) -> bool {
        self.holders.is_empty() && self.transfers == 0
    }

    fn report_loss(&self, report: &mut MonitorReport) {
        if self.is_lost() {
            report.reach(KEY_LOST);
        }
    }
}

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The copies of each key.
    pub(super) keys: Vec<Copies>,
    /// The number of replicas that servers have received.
    pub(super) moved: u64,
    /// The transfers that have not arrived, each with the time at which it was sent.
    in_flight: Vec<(Time, Transfer)>,
    /// The latest epoch of any node.
    epoch: u32,
    /// The node that has just handed off its keys, with its epoch.
    leaving: Option<(ProcessId, u32)>,
}

impl Observer<Placement> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Placement>, report: &mut MonitorReport) {
        let me = observation.changed;
        if self.keys.is_empty() {
            let owners = observation.config.first.iter().flat_map(|view| &view.owners.0);
            self.keys = owners.map(|owners| Copies { holders: owners.all, ..Copies::default() }).collect();
        }
        self.expire(observation.time.saturating_sub(TRANSFER_TIMEOUT * observation.config.heartbeat), report);
        let Some(node) = observation.node() else {
            return match self.leaving.take_if(|(node, _)| *node == me) {
                Some((_, epoch)) => self.on_leave(me, epoch, report),
                None => self.on_crash(me, report),
            };
        };
        let epoch = node.store().epoch();
        self.epoch = self.epoch.max(epoch);
        for event in &node.store().monitor_events.0 {
            match event {
                MonitorEvent::Stored(key) => {
                    self.keys[*key as usize].holders.insert(me);
                    self.moved += u64::from(me != MASTER);
                }
                MonitorEvent::Deleted(key) => {
                    let copies = &mut self.keys[*key as usize];
                    copies.holders.remove(me);
                    copies.check_survival(me, epoch, report);
                    copies.report_loss(report);
                }
                MonitorEvent::Sent(transfer) if observation.is_member(transfer.to) => {
                    for key in &transfer.keys {
                        let copies = &mut self.keys[*key as usize];
                        copies.transfers += 1;
                        copies.handoffs += u32::from(transfer.handoff.is_some());
                    }
                    self.in_flight.push((observation.time, transfer.clone()));
                }
                MonitorEvent::Sent(_) => {}
                MonitorEvent::Received(transfer) => {
                    if let Some(position) = self.in_flight.iter().position(|(_, sent)| sent == transfer) {
                        self.end_transfer(position, report);
                    }
                }
                MonitorEvent::Leaving => self.leaving = Some((me, epoch)),
            }
        }
    }
}

impl Monitor {
    /// Treats the transfers that were sent before `time` as lost by the network.
    fn expire(&mut self, time: Time, report: &mut MonitorReport) {
        while self.in_flight.first().is_some_and(|(sent_at, _)| *sent_at < time) {
            let transfer = self.end_transfer(0, report);
            if transfer.handoff.is_some() {
                for key in transfer.keys {
                    self.keys[key as usize].destroyed_in = Some(self.epoch);
                }
            }
        }
    }

    /// Handles a node that stops without handing off its keys.
    fn on_crash(&mut self, node: ProcessId, report: &mut MonitorReport) {
        for copies in self.keys.iter_mut().filter(|copies| copies.holders.contains(node)) {
            copies.holders.remove(node);
            copies.destroyed_in = Some(self.epoch);
            copies.report_loss(report);
        }
    }

    /// Checks that a graceful leave loses neither the node's keys nor those that are being handed off to it.
    fn on_leave(&mut self, node: ProcessId, epoch: u32, report: &mut MonitorReport) {
        for copies in self.keys.iter_mut().filter(|copies| copies.holders.contains(node)) {
            copies.holders.remove(node);
            copies.check_survival(node, epoch, report);
            copies.report_loss(report);
        }
        while let Some(position) = self.in_flight.iter().position(|(_, transfer)| transfer.to == node) {
            let transfer = self.end_transfer(position, report);
            let Some(epoch) = transfer.handoff else { continue };
            for key in transfer.keys {
                self.keys[key as usize].check_survival(node, epoch, report);
            }
        }
    }

    fn end_transfer(&mut self, position: usize, report: &mut MonitorReport) -> Transfer {
        let (_, transfer) = self.in_flight.remove(position);
        for key in &transfer.keys {
            let copies = &mut self.keys[*key as usize];
            copies.transfers -= 1;
            copies.handoffs -= u32::from(transfer.handoff.is_some());
            copies.report_loss(report);
        }
        transfer
    }
}
