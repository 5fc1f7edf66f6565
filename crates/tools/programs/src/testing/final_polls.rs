//! Repeats the final polls of `kafka` while they lack acknowledged messages, as Jepsen's `FinalPolls` does.
//!
//! A scan polls a list of keys to the ends of their logs. A plan ends with one last scan per node, on which the verdict
//! is based.

use super::Execution;
use super::history::{Call, calls};
use super::plan::operation;
use crate::contract::{LogOp, Offsets, Op, Scan, records};
use consistory_checks::Value;
use consistory_kernel::{Edit, MS, Moment, Time};

/// The time between two rounds of polls.
const INTERVAL: Time = 200 * MS;
/// The greatest number of extra rounds. Together they take ten seconds, as in Maelstrom.
pub(super) const ROUNDS_MAX: u32 = 50;

impl Execution {
    /// Inserts an extra round of polls if some acknowledged message has not been polled yet. The extra round scans only
    /// the affected keys, and the last scans are postponed until after it. Returns whether a round was inserted.
    ///
    /// `position` is the index of the plan's next edit. Nothing happens unless the last scans begin there.
    pub(super) fn repeat_polls(&mut self, position: usize) -> bool {
        let is_last_scan = |edit| matches!(operation(edit), Some(Op::Log(LogOp::Scan(scan))) if scan.is_last);
        let remaining = &self.plan.edits[position..];
        let is_at_last_scans = remaining.first().is_some_and(|(_, edit)| is_last_scan(edit));
        let has_rounds_left = self.plan.final_poll_rounds_left > 0;
        if !has_rounds_left || !is_at_last_scans {
            return false;
        }
        let calls_so_far = calls(self.journal.operations().iter(), |step| self.journal.step(step));
        let keys = keys_behind(&calls_so_far);
        if keys.is_empty() {
            self.plan.final_poll_rounds_left = 0;
            return false;
        }
        self.plan.final_poll_rounds_left -= 1;
        let last_scans = self.plan.edits.split_off(position);
        // Each idle client gets an extra scan, at the time and the node for which its last scan was planned.
        for (moment, edit) in &last_scans {
            if let Edit::Invoke { client, target, .. } = *edit
                && self.is_idle(client)
            {
                let is_last = false;
                let scan = Op::Log(LogOp::Scan(Scan::new(&keys, is_last)));
                self.plan.edits.push((*moment, Edit::invoke(client, scan, target)));
            }
        }
        let postponed = last_scans.into_iter().map(|(moment, edit)| (Moment::after(moment.time + INTERVAL), edit));
        self.plan.edits.extend(postponed);
        true
    }
}

/// Returns the keys for which the polls are behind: no poll has reached the key's highest acknowledged offset.
fn keys_behind(calls: &[Call]) -> Vec<u32> {
    let mut acknowledged = Offsets::new();
    let mut polled = Offsets::new();
    let keep_highest = |offsets: &mut Offsets, key, offset: i64| {
        let highest = offsets.entry(key).or_insert(offset);
        *highest = offset.max(*highest);
    };
    for call in calls {
        match (&call.op, call.result()) {
            (Op::Log(LogOp::Send { key, .. }), Some((_, Value::Number(offset)))) => {
                keep_highest(&mut acknowledged, *key, *offset);
            }
            (Op::Log(LogOp::Poll(..)), Some((_, result))) => {
                records(result).for_each(|record| keep_highest(&mut polled, record.key, record.offset));
            }
            _ => {}
        }
    }
    // `None` is less than any offset.
    acknowledged.into_iter().filter(|(key, highest)| polled.get(key) < Some(highest)).map(|(key, _)| key).collect()
}
