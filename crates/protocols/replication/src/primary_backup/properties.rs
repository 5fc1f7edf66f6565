//! The properties, checked after every step, and the counters behind the metrics.
//!
//! Each log entry carries a digest of its prefix, so each property costs a few comparisons per step. Whether an
//! acknowledged write must survive depends on the configuration at the time: how many backups stored it, and how many
//! nodes each later primary had to fence. If the two sets need not intersect, the protocol gives no guarantee.

use super::PrimaryBackup;
use super::log::{Epoch, Log};
use super::node::Node;
use consistory_kernel::{Chunks, Fingerprint, Map, MonitorReport, Observer, ProcessId, Time};
use consistory_protocol_api::blocks::acknowledged_writes::{AcknowledgedWrites as Writes, Effect};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::numbers::partition_point;
use consistory_protocol_api::blocks::raft::log::Command;
use consistory_protocol_api::properties;
use consistory_scene::Severity;
use core::ops::Bound;

type Observation<'a> = consistory_kernel::Observation<'a, PrimaryBackup>;

const ALSBERG_DAY: &str = "Alsberg, Day 1976";
const APPROACH: &str = "Budhiraja et al. 1993";
const LEASES: &str = "Gray, Cheriton 1989";

properties! { "primary-backup.property." {
    /// At most one node is ever the primary of an epoch.
    ONE_PRIMARY_PER_EPOCH = always "one-primary-per-epoch" from APPROACH;
    /// With fencing, an entry that was acknowledged after at least one backup stored it is in the log of every later
    /// primary. A node that stored it for the acknowledging primary never removes it once the node is in that primary's
    /// epoch or a later one.
    ACKNOWLEDGED_WRITES_SURVIVE = always "acknowledged-writes-survive" from ALSBERG_DAY;
    /// No node disagrees about an entry that it knows to be acknowledged.
    PREFIX = always "prefix" from ALSBERG_DAY;
    /// A read that a primary serves under a lease reflects every write acknowledged before it.
    FRESH_READS = always "fresh-reads" from LEASES;
    /// A backup becomes primary.
    FAILOVER = sometimes "failover" from APPROACH;
    /// A client's write is acknowledged.
    WRITE_ACKNOWLEDGED = sometimes "write-acknowledged" from ALSBERG_DAY;
    /// A node removes entries that conflict with its primary's.
    ROLLED_BACK = sometimes "rolled-back" from APPROACH;
    /// A node serves a read from a state that lacks an acknowledged write to any key.
    STALE_READ = sometimes "stale-read" from LEASES, harmful(Severity::Damage);
    /// A later primary lacks an acknowledged write. This can happen without breaking a guarantee, but the client saw a
    /// success.
    WRITE_LOST = sometimes "write-lost" from APPROACH, harmful(Severity::Damage);
    /// Split brain: two nodes believe that they are the primary at the same time.
    TWO_PRIMARIES = sometimes "two-primaries" from APPROACH, harmful(Severity::Setback);
    /// There is one primary, all nodes have its epoch and log, and the whole log is acknowledged.
    PROGRESS = eventually "progress" from APPROACH;
} }

/// Checks the properties over a run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    seen: Vec<NodeSnapshot>,
    terms: Map<Epoch, PrimaryTerm>,
    /// For each index, the entry most recently acknowledged there by a primary.
    acknowledged: Chunks<Acknowledged>,
    /// The acknowledged client writes, and how many of them are lost.
    pub writes: Writes,
    /// The index and prefix digest of the first lost entry that `acknowledged` does not show.
    lost: Unhashed<Option<(u32, u64)>>,
    /// The index of the write that the first stale read under a lease missed.
    pub(super) missed: Unhashed<Option<u32>>,
    /// Acknowledged entries up to this index are guaranteed to survive.
    guaranteed: u32,
    /// The last epoch in which fencing was off. Its primary's information about the backups may be out of date.
    unfenced: Epoch,
    /// For each node, the difference between its clock and the simulation time at its last step.
    clock_offsets: Vec<Time>,
    /// The highest epoch that had a primary when a clock drifted or jumped. Later epochs are not affected.
    drift_epoch: Epoch,
    /// The number of primary terms after the first.
    pub failovers: u64,
    /// The number of times that a node removed entries that conflicted with its primary's.
    pub rollbacks: u64,
    /// The number of reads served from a state that lacked an acknowledged write to any key.
    pub stale_reads: u64,
}

/// A snapshot of a node after its last step.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct NodeSnapshot {
    up: bool,
    epoch: Epoch,
    is_primary: bool,
    length: u32,
    chain: u64,
    acknowledged: u32,
    /// The length of the log prefix that matches the guaranteed entries acknowledged in the node's epoch or earlier. A
    /// node in an earlier epoch may still follow a primary that never had them.
    holds: u32,
    reads: u32,
}

#[derive(Clone, Copy, Debug, Hash)]
struct PrimaryTerm {
    holder: ProcessId,
    /// The fence quorum that the term required: all nodes for the boot epoch, and 0 without fencing.
    fenced: u16,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Acknowledged {
    chain: u64,
    /// The primary's epoch.
    epoch: Epoch,
    /// The number of backups that had to store the entry.
    backups: u16,
    /// Whether the entry changed a value, unlike a no-op or a failed compare-and-set.
    has_written: bool,
}

impl Observer<PrimaryBackup> for Monitor {
    /// Checks the node that has just taken a step.
    fn observe(&mut self, world: &Observation<'_>, report: &mut MonitorReport) {
        self.seen.resize(world.nodes.len(), NodeSnapshot::default());
        self.clock_offsets.resize(world.nodes.len(), 0);
        let me = world.changed;
        let before = self.seen[me.index()];
        let Some(node) = world.node() else {
            self.seen[me.index()] = NodeSnapshot::default();
            return;
        };
        let offset = node.clock.wrapping_sub(world.made_at);
        if core::mem::replace(&mut self.clock_offsets[me.index()], offset) != offset {
            self.drift_epoch = self.terms.last_key_value().map_or(Epoch::NONE, |(epoch, _)| *epoch);
        }
        if !world.config.fencing {
            self.limit_guarantee(0);
            self.unfenced = self.unfenced.max(node.epoch());
        }
        if node.is_primary() && !(before.is_primary && before.epoch == node.epoch()) {
            self.on_new_primary(world, node, report);
        }
        if before.up {
            self.on_log(world, node, before, report);
        }
        if node.acknowledged > before.acknowledged {
            if node.is_primary() {
                self.on_acknowledge(world, node, report);
            } else {
                self.on_learn(world, node, report);
            }
        }
        if before.up && node.reads != before.reads {
            self.on_read(world, node, report);
        }
        let log = &node.durable.log;
        self.seen[me.index()] = NodeSnapshot {
            up: true,
            epoch: node.epoch(),
            is_primary: node.is_primary(),
            length: log.last_index(),
            chain: log.prefix_digest(log.last_index()),
            acknowledged: node.acknowledged,
            holds: self.counted(log, self.agreed(log, self.guaranteed_in(node.epoch()))),
            reads: node.reads,
        };
    }

    fn fingerprint(&self, fingerprint: &mut Fingerprint) {
        fingerprint.add(&(self, self.lost.0));
    }
}

impl Monitor {
    /// Returns the last acknowledged index, with the digest of the log up to there.
    pub(super) fn last_acknowledged(&self) -> Option<(u32, u64)> {
        Some((self.length(), self.acknowledged.last()?.chain))
    }

    /// Returns the first acknowledged index that a log lacks, with the digest of the acknowledged log up to there.
    pub(super) fn first_lacking(&self, log: &Log) -> Option<(u32, u64)> {
        let known = (1..).zip(self.acknowledged.iter().map(|known| known.chain));
        self.lost.0.into_iter().chain(known).find(|(index, chain)| log.prefix_digest(*index) != *chain)
    }

    /// Checks a new primary: it must be the only one of its epoch, and must have every guaranteed entry.
    fn on_new_primary(&mut self, world: &Observation<'_>, node: &Node, report: &mut MonitorReport) {
        let me = world.changed;
        let epoch = node.epoch();
        if world.up().any(|(id, other)| id != me && other.is_primary()) {
            report.reach(TWO_PRIMARIES);
        }
        if let Some(term) = self.terms.get(&epoch) {
            report.check(ONE_PRIMARY_PER_EPOCH, term.holder == me, &[me.min(term.holder), me.max(term.holder)]);
            return;
        }
        let nodes = node_count(world);
        if self.terms.is_empty() {
            self.terms.insert(epoch, PrimaryTerm { holder: me, fenced: nodes });
            return;
        }
        report.evaluate(ONE_PRIMARY_PER_EPOCH);
        let fenced = if world.config.fencing { world.config.fence_quorum(nodes) } else { 0 };
        self.terms.insert(epoch, PrimaryTerm { holder: me, fenced });
        self.failovers += 1;
        report.reach(FAILOVER);
        // Entries that this fence quorum could have missed are no longer guaranteed.
        while let Some(last) = self.slot(self.guaranteed) {
            if last.epoch >= epoch || fenced + last.backups + 1 > nodes {
                break;
            }
            self.limit_guarantee(self.guaranteed - 1);
        }
        let lacks = |(index, known): (u32, Acknowledged)| node.durable.log.prefix_digest(index) != known.chain;
        if self.latest(self.length(), |known| known.has_written && known.epoch <= epoch).is_some_and(lacks) {
            report.reach(WRITE_LOST);
        }
        self.writes.compare(|index| node.durable.log.prefix_digest(index), report);
        if let Some(guaranteed) = self.latest(self.guaranteed, |known| known.epoch <= epoch) {
            report.check(ACKNOWLEDGED_WRITES_SURVIVE, !lacks(guaranteed), &[me]);
        }
        if self.guaranteed < self.length() {
            report.excuse(ACKNOWLEDGED_WRITES_SURVIVE);
        }
    }

    /// Checks that a rollback removes no guaranteed entry.
    fn on_log(&mut self, world: &Observation<'_>, node: &Node, before: NodeSnapshot, report: &mut MonitorReport) {
        let me = world.changed;
        let log = &node.durable.log;
        if log.last_index() >= before.length && log.prefix_digest(before.length) == before.chain {
            return;
        }
        self.rollbacks += 1;
        report.reach(ROLLED_BACK);
        // The guarantee may have been weakened in this same step.
        let expected = self.seen[me.index()].holds.min(self.guaranteed);
        if expected > 0 {
            report.check(ACKNOWLEDGED_WRITES_SURVIVE, self.agreed(log, self.guaranteed) >= expected, &[me]);
        }
    }

    /// Records the entries that a primary acknowledges, and checks that later primaries have them.
    fn on_acknowledge(&mut self, world: &Observation<'_>, node: &Node, report: &mut MonitorReport) {
        let acknowledged_before = self.seen[world.changed.index()].acknowledged;
        let epoch = node.epoch();
        let index = node.acknowledged;
        let log = &node.durable.log;
        let updates = || (acknowledged_before + 1..=index).filter_map(|index| Some((index, effect(node, index)?)));
        if updates().next().is_some() {
            report.reach(WRITE_ACKNOWLEDGED);
        }
        let backups = world.config.acks_needed(node_count(world));
        let is_guaranteed = self.is_guaranteed(world, epoch);
        let later = world.up().find(|(_, other)| {
            other.is_primary()
                && other.epoch() > epoch
                && other.durable.log.prefix_digest(index) != log.prefix_digest(index)
        });
        for (index, effect) in updates() {
            self.writes.record(index, log.prefix_digest(index), effect, report);
        }
        if let Some((_, later)) = later {
            self.writes.compare(|index| later.durable.log.prefix_digest(index), report);
        }
        let known = index.min(self.length());
        let agreed = self.agreed(log, known);
        let overruled = agreed < known && self.slot(known).is_some_and(|other| other.epoch > epoch);
        if later.is_some() || overruled {
            if updates().any(|(_, effect)| effect == Effect::Written) {
                report.reach(WRITE_LOST);
            }
            if is_guaranteed {
                let lacking = later.map_or(world.changed, |(id, _)| id);
                report.check(ACKNOWLEDGED_WRITES_SURVIVE, false, &[lacking]);
                self.lost.0.get_or_insert((index, log.prefix_digest(index)));
            } else {
                report.excuse(ACKNOWLEDGED_WRITES_SURVIVE);
            }
            return;
        }
        if agreed < known {
            // Entries acknowledged by an earlier primary are missing from this log, and so from its followers' logs.
            if agreed < self.guaranteed {
                report.violate(ACKNOWLEDGED_WRITES_SURVIVE, &[world.changed]);
                self.lost.0 = self.lost.0.or(self.slot(agreed + 1).map(|known| (agreed + 1, known.chain)));
            }
            self.acknowledged.truncate(agreed as usize);
            self.limit_guarantee(self.guaranteed.min(agreed));
        }
        let first = if is_guaranteed { self.guaranteed.min(index) } else { self.length() };
        for index in first + 1..=index {
            let chain = log.prefix_digest(index);
            // A primary's sessions may no longer show the effect of an entry that was acknowledged before.
            let has_written = self.slot(index).is_some_and(|known| known.chain == chain && known.has_written)
                || effect(node, index) == Some(Effect::Written);
            let entry = Acknowledged { chain, epoch, backups, has_written };
            match self.acknowledged.get_mut(index as usize - 1) {
                Some(slot) => *slot = entry,
                None => self.acknowledged.push(entry),
            }
        }
        if is_guaranteed {
            self.guaranteed = self.guaranteed.max(index);
        }
    }

    /// Checks that the entries that a backup learns to be acknowledged match those acknowledged in its epoch or
    /// earlier.
    fn on_learn(&self, world: &Observation<'_>, node: &Node, report: &mut MonitorReport) {
        let index = node.acknowledged.min(self.guaranteed);
        if index < node.acknowledged {
            report.excuse(PREFIX);
        }
        let Some(known) = self.slot(index).filter(|known| known.epoch <= node.epoch()) else { return };
        report.evaluate(PREFIX);
        if node.durable.log.prefix_digest(index) != known.chain {
            let me = world.changed;
            let holder = self.terms.get(&known.epoch).map_or(me, |term| term.holder);
            let mut both = vec![me.min(holder), me.max(holder)];
            both.dedup();
            report.violate(PREFIX, &both);
        }
    }

    /// Counts a read from outdated state, and reports a violation if a lease should have prevented it.
    fn on_read(&mut self, world: &Observation<'_>, node: &Node, report: &mut MonitorReport) {
        let log = &node.durable.log;
        let misses =
            |(index, known): (u32, Acknowledged)| node.applied < index || log.prefix_digest(index) != known.chain;
        let Some(latest) = self.latest(self.length(), |known| known.has_written) else { return };
        if misses(latest) {
            self.stale_reads += 1;
            report.reach(STALE_READ);
        }
        let is_leased =
            world.config.lease_length() > 0 && !world.config.reads_anywhere && node.epoch() > self.drift_epoch;
        let is_checked = is_leased && self.is_guaranteed(world, node.epoch());
        match self.latest(self.guaranteed, |known| known.has_written).filter(|_| is_checked) {
            Some(guaranteed) => {
                report.check(FRESH_READS, !misses(guaranteed), &[world.changed]);
                self.missed.0 = self.missed.0.or(misses(guaranteed).then_some(guaranteed.0));
            }
            None => report.excuse(FRESH_READS),
        }
    }

    /// Returns whether entries that a primary of `epoch` acknowledges now are guaranteed to survive. This requires
    /// fencing, and that every later fence quorum intersects every set of a primary and the backups that it waits for.
    fn is_guaranteed(&self, world: &Observation<'_>, epoch: Epoch) -> bool {
        let nodes = node_count(world);
        let backups = world.config.acks_needed(nodes);
        let mut later = self.terms.range((Bound::Excluded(epoch), Bound::Unbounded));
        world.config.fencing
            && epoch > self.unfenced
            && backups > 0
            && later.all(|(_, term)| term.fenced + backups + 1 > nodes)
    }

    /// Withdraws the guarantee from the entries after index `covered`.
    fn limit_guarantee(&mut self, guaranteed: u32) {
        if guaranteed < self.guaranteed {
            self.guaranteed = guaranteed;
            for seen in &mut self.seen {
                seen.holds = seen.holds.min(guaranteed);
            }
        }
    }

    /// Returns how many of the first `agreed` entries the node may have been counted for: those up to the last one that
    /// the acknowledging primary appended itself. A node with only older entries was not counted, and may still replace
    /// them with a more advanced log.
    fn counted(&self, log: &Log, agreed: u32) -> u32 {
        let is_own = |index: &u32| self.slot(*index).is_some_and(|known| log.epoch(*index) == Some(known.epoch));
        (1..=agreed).rev().find(is_own).unwrap_or(0)
    }

    fn length(&self) -> u32 {
        u32::try_from(self.acknowledged.len()).unwrap_or(u32::MAX)
    }

    /// Returns the acknowledged entry at the one-based `index`.
    fn slot(&self, index: u32) -> Option<Acknowledged> {
        self.acknowledged.get(index.checked_sub(1)? as usize).copied()
    }

    /// Returns the last of the first `limit` acknowledged entries that matches `filter`, with its index.
    fn latest(&self, limit: u32, filter: impl Fn(&Acknowledged) -> bool) -> Option<(u32, Acknowledged)> {
        let mut known = (1..=limit).rev().filter_map(|index| Some((index, self.slot(index)?)));
        known.find(|(_, known)| filter(known))
    }

    /// Returns the last guaranteed index that was acknowledged in `epoch` or earlier.
    fn guaranteed_in(&self, epoch: Epoch) -> u32 {
        last_matching(self.guaranteed, |index| self.slot(index).is_some_and(|known| known.epoch <= epoch))
    }

    /// Returns the length of the common prefix of a log and the first `limit` acknowledged entries.
    fn agreed(&self, log: &Log, limit: u32) -> u32 {
        let limit = limit.min(log.last_index()).min(self.length());
        last_matching(limit, |index| self.slot(index).is_some_and(|known| known.chain == log.prefix_digest(index)))
    }
}

/// Finds the last index in `1..=limit` that satisfies `predicate` by binary search, or 0 if none does. The predicate
/// must hold for a prefix of the range, as agreement of prefix digests does.
fn last_matching(limit: u32, predicate: impl Fn(u32) -> bool) -> u32 {
    if limit == 0 || predicate(limit) {
        return limit;
    }
    let highest = limit - 1;
    highest - partition_point(highest, |distance| !predicate(highest - distance))
}

fn node_count(world: &Observation<'_>) -> u16 {
    u16::try_from(world.nodes.len()).unwrap_or(u16::MAX)
}

/// Returns the effect of the entry that a primary has just acknowledged at `index`, or `None` for a no-op.
fn effect(node: &Node, index: u32) -> Option<Effect> {
    let Command::Client { client, serial, op } = node.durable.log.entry(index)?.command else { return None };
    Some(Effect::of(&node.store, client, serial, op))
}
