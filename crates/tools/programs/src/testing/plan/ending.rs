//! The end of a plan: the recovery from all faults, and the final reads.

use super::{Plan, operation};
use crate::contract::{LogOp, Op, Scan, Transaction, Workload};
use crate::host::Config;
use crate::options::{Nemesis, Options, SECOND, Version};
use crate::testing::final_polls;
use consistory_kernel::{DiskOutcome, Edit, MS, ProcessId, Time};
use std::collections::BTreeSet;

/// The time from the last request or fault until the recovery. The same pause precedes the write that ends a
/// failover test.
pub(super) const PAUSE: Time = 100 * MS;
/// The time between the rounds of final reads.
const ROUND_INTERVAL: Time = SECOND;

impl Plan {
    /// Appends the ending, if the options call for final reads: all faults end, the nodes get time to recover, and
    /// every node is read.
    pub(crate) fn with_ending(mut self, config: &Config) -> Self {
        let options = &config.options;
        let rounds = self.final_reads(options);
        if rounds.is_empty() {
            return self;
        }
        let start = self.edits.last().map_or(0, |(moment, _)| moment.time) + PAUSE;
        self.ending = Some(start);
        // The final reads of `kafka` are polls. Since version 4 of the test rules, these polls are repeated if their
        // results lack acknowledged messages.
        if options.workload == Workload::Kafka && options.version >= Version::Fourth {
            self.final_poll_rounds_left = final_polls::ROUNDS_MAX;
        }
        // Every edit of a plan is either an operation or a fault.
        let has_faults = self.edits.iter().any(|(_, edit)| operation(edit).is_none());
        if has_faults {
            // `Calm` ends all faults.
            self.push(start, Edit::Calm);
        }
        let down = self.failing_node(config);
        if let Some(node) = down {
            self.push(start, Edit::Crash(node, DiskOutcome::Kept));
        }
        let survivors = || config.servers().filter(|node| Some(*node) != down);
        // Each node is read by the client with the same index.
        let request = |node: ProcessId, op| Edit::invoke(config.client(node.0), op, Some(node));
        for (round, read) in (0..).zip(&rounds) {
            for node in survivors() {
                self.push(start + options.recovery + round * ROUND_INTERVAL, request(node, read.clone()));
            }
        }
        // In a failover test, one node stays down, and the surviving nodes must also accept a write. Only a failover
        // test ends with a read of a single key.
        if let [Op::Read { key: Some(key), .. }] = rounds[..]
            && let Some(node) = survivors().next()
        {
            let after_final_read = start + options.recovery + options.client_timeout + PAUSE;
            self.push(after_final_read, request(node, Op::Write { key, value: 0 }));
        }
        self
    }

    /// Returns the final read of each round. In a round, the same read is sent to every node.
    fn final_reads(&self, options: &Options) -> Vec<Op> {
        let mut written_keys = self.edits.iter().filter_map(|(_, edit)| match operation(edit)? {
            Op::Write { key, .. } | Op::Log(LogOp::Send { key, .. }) => Some(*key),
            _ => None,
        });
        if options.workload == Workload::Kafka {
            scans(written_keys.collect())
        } else if options.nemeses.contains(&Nemesis::Failover) {
            vec![Op::Read { key: Some(written_keys.next_back().unwrap_or(0)), is_final: true }]
        } else if options.has_final_reads && options.workload.is_transactional() {
            let ops = self.edits.iter().filter_map(|(_, edit)| operation(edit));
            let transactions = ops.filter_map(|op| if let Op::Txn(txn) = op { Some(txn) } else { None });
            Transaction::final_read(transactions).map(Op::Txn).into_iter().collect()
        } else if options.workload.is_eventual() {
            vec![Op::Read { key: None, is_final: true }]
        } else {
            Vec::new()
        }
    }

    /// Returns the node that stays down during the final reads, or `None` if this is not a failover test.
    fn failing_node(&self, config: &Config) -> Option<ProcessId> {
        let options = &config.options;
        if !options.nemeses.contains(&Nemesis::Failover) {
            return None;
        }
        // For `kafka`, choose a node that the last partition has cut off, because that node may hold the only copy of a
        // message. The first side of a partition has the nodes that are cut off.
        let partitioned = self.edits.iter().rev().find_map(|(_, edit)| match edit {
            Edit::Partition(sides) if options.workload == Workload::Kafka => sides.first()?.first().copied(),
            _ => None,
        });
        let index_by_seed = || (options.seed % u32::from(options.nodes)) as usize;
        partitioned.or_else(|| config.servers().nth(index_by_seed()))
    }
}

/// Returns two scans, each of which polls all these keys. The first is a warm-up, because a node may fetch a log from
/// its peers only once a client has asked for it.
fn scans(keys: BTreeSet<u32>) -> Vec<Op> {
    if keys.is_empty() {
        return Vec::new();
    }
    let keys = Vec::from_iter(keys);
    [false, true].map(|is_last| Op::Log(LogOp::Scan(Scan::new(&keys, is_last)))).into()
}
