//! What the diagrams and metrics show of the past: the phases of transactions, and the exchanges with the time master.

use super::Spanner;
use super::clock::{Clock, Interval};
use super::node::{Phase, Report};
use consistory_kernel::{Map, Observation, ProcessId, Time};
use consistory_protocol_api::blocks::statistics::push_bounded;
use std::collections::VecDeque;

/// The number of phases that are kept for each client, and of exchanges for each server.
const KEPT: usize = 24;

#[derive(Clone, Copy, Debug)]
pub(super) struct Change {
    pub(super) time: Time,
    pub(super) server: ProcessId,
    pub(super) phase: Phase,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Synchronisation {
    pub(super) time: Time,
    pub(super) clock: Clock,
    pub(super) before: Option<Interval>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Statistics {
    pub(super) phases: Map<ProcessId, VecDeque<Change>>,
    pub(super) exchanges: Map<ProcessId, VecDeque<Synchronisation>>,
    /// The sum and the number of commit waits.
    pub(super) commit_waits: (Time, u64),
    pub(super) wounds: u64,
}

impl Statistics {
    pub(super) fn observe(&mut self, observation: &Observation<'_, Spanner>) {
        let server = observation.changed;
        let time = observation.made_at;
        let node = observation.node();
        for report in node.iter().flat_map(|node| &node.reports.0) {
            match *report {
                Report::Entered(client, phase) => {
                    let phases = self.phases.entry(client).or_default();
                    let is_waiting =
                        |last: &&Change| last.server == server && matches!(last.phase, Phase::CommitWait(_));
                    if let Some(wait) = phases.back().filter(is_waiting) {
                        let (sum, count) = &mut self.commit_waits;
                        *sum += time.saturating_sub(wait.time);
                        *count += 1;
                    }
                    push_bounded(phases, KEPT, Change { time, server, phase });
                }
                Report::Synchronised(clock, before) => {
                    push_bounded(
                        self.exchanges.entry(server).or_default(),
                        KEPT,
                        Synchronisation { time, clock, before },
                    );
                }
                Report::Wounded => self.wounds += 1,
                Report::Finished(..)
                | Report::Served(..)
                | Report::ReadWaits
                | Report::TimedOut(_)
                | Report::LateResponse(_)
                | Report::Succeeded { .. } => {}
            }
        }
        let is_interrupted = |last: &Change| match last.phase {
            Phase::Ended => false,
            Phase::Snapshot(_) => node.is_none(),
            Phase::Reading | Phase::Preparing | Phase::CommitWait(_) | Phase::Replicating => {
                node.is_none_or(|node| node.leader.is_none())
            }
        };
        for phases in self.phases.values_mut() {
            if phases.back().is_some_and(|last| last.server == server && is_interrupted(last)) {
                push_bounded(phases, KEPT, Change { time, server, phase: Phase::Ended });
            }
        }
    }
}
