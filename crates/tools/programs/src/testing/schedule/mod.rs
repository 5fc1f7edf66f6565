//! Schedules: scripts of faults that react to a run, in order to reach a state that random faults rarely reach.
//!
//! A schedule sees only who sends a message to whom, and which requests succeed. It produces ordinary requests and
//! faults, and never judges the program itself. So its run is judged, recorded, shrunk and shared like any other, and a
//! correct program passes under every schedule.

mod cluster;
mod raft;

use super::Plan;
use crate::host::Config;
use cluster::Cluster;
use consistory_kernel::{AnyWorld, Journal, Moment, Time};
use std::pin::Pin;
use std::task::{Context, Waker};

/// A script of requests and faults for a replicated log with a leader.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Schedule {
    TwoCandidates,
    VoterRestart,
    LateAppend,
    Figure8,
    SecondTerm,
    ShorterLog,
    SplitVote,
    CatchUp,
}

impl Schedule {
    /// Returns the number of nodes that the schedule is written for.
    pub(crate) fn nodes(self) -> u16 {
        if self == Self::SecondTerm { 5 } else { 3 }
    }

    async fn run(self, cluster: Cluster) {
        match self {
            Self::TwoCandidates => raft::two_candidates(&cluster, raft::Voter::StaysUp).await,
            Self::VoterRestart => raft::two_candidates(&cluster, raft::Voter::Restarts).await,
            Self::LateAppend => raft::late_append(&cluster).await,
            Self::Figure8 => raft::figure_8(&cluster).await,
            Self::SecondTerm => raft::second_term(&cluster).await,
            Self::ShorterLog => raft::shorter_log(&cluster).await,
            Self::SplitVote => raft::split_vote(&cluster).await,
            Self::CatchUp => raft::catch_up(&cluster).await,
        }
    }
}

/// A schedule in progress.
pub(super) struct Driver {
    cluster: Cluster,
    task: Pin<Box<dyn Future<Output = ()>>>,
    /// The time at which the schedule is given up. The program may never do what the schedule is waiting for.
    deadline: Time,
}

impl Driver {
    pub(super) fn new(schedule: Schedule, config: &Config, now: Time) -> Self {
        let cluster = Cluster::new(config.clone());
        Self { task: Box::pin(schedule.run(cluster.clone())), cluster, deadline: now + config.options.time_limit }
    }

    /// Lets the schedule react to the latest step, and adds the schedule's new edits to the plan. If the schedule is
    /// waiting, the end of the plan moves to the end of that wait. Returns whether the schedule is over.
    pub(super) fn react(&mut self, world: &AnyWorld, journal: &Journal, plan: &mut Plan) -> bool {
        let now = world.time();
        self.cluster.observe(world, journal);
        plan.is_given_up = now >= self.deadline;
        // The task is polled after every step, so it needs no waker.
        let mut context = Context::from_waker(Waker::noop());
        let is_over = plan.is_given_up || self.task.as_mut().poll(&mut context).is_ready();
        plan.edits.extend(self.cluster.take_edits().into_iter().map(|edit| (Moment::after(now), edit)));
        plan.until = if is_over { now } else { self.cluster.wakes_at().min(self.deadline) };
        is_over
    }
}
