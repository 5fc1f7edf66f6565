//! The properties checked after every step: those of atomic commit, of the Paxos instances, and of Paxos Commit.

use super::instances::Instances;
use super::{MANAGER, PaxosCommit};
use crate::atomic_commit::checker::Checker;
use crate::atomic_commit::spec::commit_properties;
use consistory_kernel::{MonitorReport, Observation, Observer};
use consistory_scene::Severity;

const PAXOS: &str = "Gray, Lamport 2006, §4.1";
const PAXOS_COMMIT: &str = "Gray, Lamport 2006, §4.2";

commit_properties! { "paxos-commit.property.", doubt from PAXOS_COMMIT, atomic unless None; {
    /// No instance of Paxos chooses two values.
    INSTANCE_AGREEMENT = always "instance-agreement" from PAXOS;
    /// No acceptor accepts or promises a ballot below one that it has promised.
    PROMISE_KEPT = always "promise-kept" from PAXOS;
    /// A leader decides by a ballot above 0.
    BALLOT_RAISED = sometimes "ballot-raised" from PAXOS_COMMIT;
    /// A leader decides while the transaction manager is down.
    RESOLVED_WITHOUT_MANAGER = sometimes "resolved-without-tm" from PAXOS_COMMIT;
    /// An in-doubt RM has requested the decision from every candidate without getting it.
    BLOCKED = sometimes "blocked" from PAXOS_COMMIT, harmful(Severity::Setback);
} }

/// Checks the properties over a run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The checker of the atomic commit properties.
    pub judge: Checker,
    pub instances: Instances,
}

impl Observer<PaxosCommit> for Monitor {
    /// Checks the node that has just taken a step.
    fn observe(&mut self, world: &Observation<'_, PaxosCommit>, report: &mut MonitorReport) {
        self.judge.observe(world, report);
        self.instances.observe(world, report);
        let Some(node) = world.node() else { return };
        if node.has_raised {
            report.reach(BALLOT_RAISED);
            if world.nodes[MANAGER.index()].is_none() {
                report.reach(RESOLVED_WITHOUT_MANAGER);
            }
        }
        let nodes = u16::try_from(world.nodes.len()).unwrap_or(u16::MAX);
        let candidates = world.config.roles(nodes).candidate_count();
        if node.site.parts.values().any(|part| part.is_blocked(candidates)) {
            report.reach(BLOCKED);
        }
    }
}
