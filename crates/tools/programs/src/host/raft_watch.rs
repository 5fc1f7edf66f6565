//! [`RaftWatch`]: passes the nodes' records to the Raft monitor, and keeps a history of the nodes' changes.
//!
//! A record is a snapshot of one node's Raft state. A program can ask to be checked as Raft, by calling
//! `node.reportRaft` or by printing records. Otherwise, records are inferred from what it displays with `node.show`.

use super::reporter::{Issued, Trigger};
use super::{Host, Server};
use crate::raft::figure::Reporting;
use crate::raft::{Change, Finding, Monitor, Replica};
use crate::script::RaftReport;
use consistory_kernel::{Chunks, Map, MonitorReport, Observation, ProcessId, Time, World};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// Each of Raft's rules is one property of a program's run. This is the first rule's index in the list of properties.
pub(crate) const FIRST_RULE: u8 = 1;

#[derive(Clone, Default)]
pub(crate) struct RaftWatch {
    pub(crate) monitor: Monitor,
    /// The steps that have changed a node's Raft state, up to the first violation.
    pub(crate) history: Chunks<Rc<RaftStep>>,
    /// For each running node, its step count when it was last observed. This prevents observing a step twice.
    observed: Map<ProcessId, u64>,
    /// Whether checking has stopped, because the program turned out to show something other than Raft's state.
    is_abandoned: bool,
}

/// What a node has changed in one step.
pub(crate) struct RaftStep {
    pub(crate) time: Time,
    pub(crate) node: ProcessId,
    pub(crate) changes: Vec<Change>,
    pub(crate) trigger: Trigger,
    pub(crate) report: Option<Rc<RaftReport>>,
}

/// This hash serves only to estimate memory use, so it need not cover every field.
impl Hash for RaftWatch {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.observed.hash(hasher);
    }
}

impl RaftWatch {
    pub(super) fn observe(&mut self, observation: &Observation<'_, Host>, server: &Server, checks: &mut MonitorReport) {
        let node = observation.changed;
        let reporter = &server.reporter;
        // A program is unintelligible if it displays something other than a complete Raft state. Stop checking it,
        // unless a violation has already been found or the program has asked to be checked as Raft.
        let is_optional = self.monitor.finding.is_none() && !self.monitor.coverage.is_raft_check_requested();
        if reporter.is_unintelligible && is_optional {
            *self = Self { is_abandoned: true, ..Self::default() };
        }
        if self.is_abandoned || self.observed.insert(node, reporter.steps) == Some(reporter.steps) {
            return;
        }
        // The monitor starts when the first record arrives. If the script is known to report Raft state, the monitor
        // starts earlier, before the node's first step.
        let has_records = !reporter.issued.is_empty();
        let starts_raft_script = || reporter.steps == 0 && observation.config.declares_raft();
        if !self.is_active() && (has_records || starts_raft_script()) {
            self.monitor = Monitor::new(observation.config.options.nodes);
        }
        // A program that only calls `node.show` may send messages without showing its new state. `unsettle` tells the
        // monitor that the node may have acted since its last record.
        if !self.monitor.coverage.is_raft_check_requested() && server.has_sent {
            self.monitor.unsettle(node);
        }
        for Issued { record, report } in &reporter.issued {
            let had_finding = self.monitor.finding.is_some();
            let changes = self.monitor.observe(node, record).changes;
            // Only the first violation (a finding) is reported, and the history ends there.
            if had_finding {
                continue;
            }
            if let Some(finding) = &self.monitor.finding {
                checks.violate(FIRST_RULE + finding.rule() as u8, &finding.nodes());
            }
            if self.monitor.finding.is_some() || !changes.is_empty() {
                let (trigger, report) = (reporter.trigger.clone(), report.clone());
                self.history.push(Rc::new(RaftStep { time: observation.time, node, changes, trigger, report }));
            }
        }
    }

    /// Returns whether the Raft monitor has started. It has no replicas until then.
    pub(crate) fn is_active(&self) -> bool {
        self.monitor.replica(ProcessId(0)).is_some()
    }
}

impl Reporting for Host {
    fn replica(world: &World<Self>, id: ProcessId) -> Option<&Replica> {
        world.monitor().raft.monitor.replica(id)
    }

    fn majority(world: &World<Self>) -> Option<usize> {
        world.monitor().raft.monitor.majority()
    }

    fn finding(world: &World<Self>) -> Option<&Finding> {
        world.monitor().raft.monitor.finding.as_deref()
    }
}
