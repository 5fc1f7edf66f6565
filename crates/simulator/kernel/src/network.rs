//! The network model: latency, loss, duplication, bandwidth, cut links, partitions and message interception.

use crate::{Latency, LossCause, MS, MessageAction, Ppm, ProcessId, Time};
use crate::{Map, Set};

/// The configuration and fault state of the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Network {
    /// The one-way latency of links that have none of their own.
    pub latency: Latency,
    /// The latency of individual links, keyed by `(from, to)`.
    pub link_latency: Map<(ProcessId, ProcessId), Latency>,
    /// The probability that a message is lost.
    pub loss: Ppm,
    /// The probability that a message is duplicated.
    pub duplicate: Ppm,
    /// The probability that a message is delayed by a second latency sample.
    pub reorder: Ppm,
    /// Each process's outgoing bandwidth in bytes per second; 0 means unlimited.
    pub bandwidth: u64,
    cut: Set<(ProcessId, ProcessId)>,
    groups: Vec<Vec<ProcessId>>,
    /// For each process, a bit mask of its groups; empty without a partition.
    masks: Vec<u32>,
    interceptors: Vec<Interceptor>,
    flaps: Vec<Flap>,
}

/// One direction of a flapping link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Flap {
    pub(crate) from: ProcessId,
    pub(crate) to: ProcessId,
    pub(crate) up: Time,
    pub(crate) down: Time,
    /// The queue sequence number of its next toggle, or `UNSCHEDULED` once it has stopped flapping.
    pub(crate) sequence: u32,
}

/// A sequence number that no queue entry has.
pub(crate) const UNSCHEDULED: u32 = u32::MAX;

/// An action to apply to the next matching message on a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Interceptor {
    pub(crate) from: ProcessId,
    pub(crate) to: ProcessId,
    pub(crate) kind: Option<u8>,
    pub(crate) act: MessageAction,
}

/// The maximum number of groups in a partition. Each takes one bit.
pub(crate) const GROUPS_MAX: usize = 31;

impl Default for Network {
    fn default() -> Self {
        Self {
            latency: Latency::Uniform(10 * MS, 20 * MS),
            link_latency: Map::new(),
            loss: 0,
            duplicate: 0,
            reorder: 0,
            bandwidth: 0,
            cut: Set::new(),
            groups: Vec::new(),
            masks: Vec::new(),
            interceptors: Vec::new(),
            flaps: Vec::new(),
        }
    }
}

impl Network {
    pub(crate) fn cut(&mut self, from: ProcessId, to: ProcessId) {
        self.cut.insert((from, to));
    }

    pub(crate) fn restore_link(&mut self, from: ProcessId, to: ProcessId) {
        self.cut.remove(&(from, to));
        self.end_flap(from, to);
    }

    fn end_flap(&mut self, from: ProcessId, to: ProcessId) {
        for flap in self.flaps.iter_mut().filter(|flap| flap.from == from && flap.to == to) {
            flap.sequence = UNSCHEDULED;
        }
    }

    /// Cuts a link and registers it as flapping. Returns its index; the caller schedules the first toggle.
    pub(crate) fn flap(&mut self, from: ProcessId, to: ProcessId, up: Time, down: Time) -> u32 {
        self.end_flap(from, to);
        self.cut.insert((from, to));
        let flap = Flap { from, to, up, down, sequence: UNSCHEDULED };
        let index = self.flaps.iter().position(|flap| flap.sequence == UNSCHEDULED).unwrap_or(self.flaps.len());
        match self.flaps.get_mut(index) {
            Some(over) => *over = flap,
            None => self.flaps.push(flap),
        }
        u32::try_from(index).unwrap_or(UNSCHEDULED)
    }

    pub(crate) fn flap_at(&self, index: u32) -> Option<&Flap> {
        self.flaps.get(index as usize)
    }

    pub(crate) fn set_flap(&mut self, index: u32, sequence: u32) {
        if let Some(flap) = self.flaps.get_mut(index as usize) {
            flap.sequence = sequence;
        }
    }

    /// Cuts an open link or restores a cut one. Returns whether it is now cut.
    pub(crate) fn toggle(&mut self, from: ProcessId, to: ProcessId) -> bool {
        let cut = !self.cut.remove(&(from, to));
        if cut {
            self.cut.insert((from, to));
        }
        cut
    }

    /// Iterates over the flapping links as `(from, to)`.
    pub fn flapping(&self) -> impl Iterator<Item = (ProcessId, ProcessId)> {
        self.flaps.iter().filter(|flap| flap.sequence != UNSCHEDULED).map(|flap| (flap.from, flap.to))
    }

    /// Partitions the network. Unlisted nodes form one extra group, and unlisted clients can reach every process. A
    /// process in several groups bridges them.
    pub(crate) fn partition(&mut self, groups: &[Vec<ProcessId>], nodes: u16, processes: usize) {
        let mut masks = vec![0_u32; processes];
        for (number, group) in groups.iter().take(GROUPS_MAX).enumerate() {
            for process in group {
                if let Some(mask) = masks.get_mut(process.index()) {
                    *mask |= 1 << number;
                }
            }
        }
        let rest = 1 << groups.len().min(GROUPS_MAX);
        for (index, mask) in masks.iter_mut().enumerate().filter(|(_, mask)| **mask == 0) {
            *mask = if index < usize::from(nodes) { rest } else { u32::MAX };
        }
        self.groups = groups.to_vec();
        let unnamed: Vec<ProcessId> =
            (0..nodes).map(ProcessId).filter(|process| masks[process.index()] == rest).collect();
        if !unnamed.is_empty() {
            self.groups.push(unnamed);
        }
        self.masks = masks;
    }

    /// Heals the partition and restores every link.
    pub(crate) fn heal(&mut self) {
        self.cut.clear();
        for flap in &mut self.flaps {
            flap.sequence = UNSCHEDULED;
        }
        self.heal_partition();
    }

    /// Heals the partition, but leaves cut links cut.
    pub(crate) fn heal_partition(&mut self) {
        self.groups.clear();
        self.masks.clear();
    }

    pub(crate) fn add_interceptor(&mut self, interceptor: Interceptor) {
        self.interceptors.push(interceptor);
    }

    /// Removes the first interceptor that matches a message, and returns its action.
    pub(crate) fn take_interceptor(&mut self, from: ProcessId, to: ProcessId, kind: u8) -> Option<MessageAction> {
        let position = self.find_interceptor(from, to, kind)?;
        Some(self.interceptors.remove(position).act)
    }

    #[inline]
    pub(crate) fn find_interceptor(&self, from: ProcessId, to: ProcessId, kind: u8) -> Option<usize> {
        self.interceptors.iter().position(|interceptor| {
            interceptor.from == from && interceptor.to == to && interceptor.kind.is_none_or(|expected| expected == kind)
        })
    }

    /// Returns whether `from` can reach `to`: the link is not cut and no partition separates them.
    #[inline]
    pub fn can_reach(&self, from: ProcessId, to: ProcessId) -> bool {
        self.blockage(from, to).is_none()
    }

    /// Returns what stops the messages from `from` to `to`: a partition, or else a cut link.
    #[inline]
    pub fn blockage(&self, from: ProcessId, to: ProcessId) -> Option<LossCause> {
        let divided = match (self.masks.get(from.index()), self.masks.get(to.index())) {
            (Some(one), Some(other)) => one & other == 0,
            _ => false,
        };
        if divided {
            return Some(LossCause::Partition);
        }
        (!self.cut.is_empty() && self.cut.contains(&(from, to))).then_some(LossCause::Cut)
    }

    /// Returns the bit mask of a process's groups, or `None` if there is no partition.
    #[inline]
    pub(crate) fn group_mask(&self, process: ProcessId) -> Option<u32> {
        self.masks.get(process.index()).copied()
    }

    /// Iterates over the individually cut links as `(from, to)`.
    pub fn cuts(&self) -> impl Iterator<Item = (ProcessId, ProcessId)> {
        self.cut.iter().copied()
    }

    /// Returns the groups of the current partition; empty if there is none.
    pub fn groups(&self) -> &[Vec<ProcessId>] {
        &self.groups
    }

    /// Returns the latency distribution of a message: its link's, or else the protocol's `own`, or else the network's.
    #[inline]
    pub(crate) fn latency_of_message<'a>(
        &'a self,
        from: ProcessId,
        to: ProcessId,
        own: Option<&'a Latency>,
    ) -> &'a Latency {
        self.link_latency.get(&(from, to)).or(own).unwrap_or(&self.latency)
    }

    /// Returns how long the sender's interface takes to transmit `bytes`, in microseconds.
    #[inline]
    pub(crate) fn transmission(&self, bytes: u32) -> Time {
        (u64::from(bytes) * 1_000_000).checked_div(self.bandwidth).unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::Network;
    use crate::ProcessId;

    fn id(number: u16) -> ProcessId {
        ProcessId(number)
    }

    #[test]
    fn a_partition_separates_groups_and_a_bridge_joins_them() {
        let mut network = Network::default();
        network.partition(&[vec![id(0), id(1), id(2)], vec![id(2), id(3)]], 5, 7);
        assert!(network.can_reach(id(0), id(1)));
        assert!(!network.can_reach(id(0), id(3)));
        assert!(network.can_reach(id(2), id(0)) && network.can_reach(id(2), id(3)));
        assert!(!network.can_reach(id(4), id(0)), "an unnamed node is in a group of its own");
        assert!(network.can_reach(id(5), id(0)) && network.can_reach(id(6), id(4)), "unnamed clients reach everyone");
        assert_eq!(network.groups().len(), 3);
        network.heal();
        assert!(network.can_reach(id(0), id(3)));
    }

    #[test]
    fn a_cut_is_one_way() {
        let mut network = Network::default();
        network.cut(id(0), id(1));
        assert!(!network.can_reach(id(0), id(1)));
        assert!(network.can_reach(id(1), id(0)));
        network.restore_link(id(0), id(1));
        assert!(network.can_reach(id(0), id(1)));
    }
}
