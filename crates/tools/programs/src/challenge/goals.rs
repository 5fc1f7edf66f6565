//! The goals of a challenge. They split a large solution into parts, in the order in which a student should build them.
//! Goals only guide the student, and do not affect a grade.
//!
//! A challenge's test consists of stages. Each stage has one or more runs.

use super::Challenge;
use crate::options::Options;
use crate::script::Script;
use crate::testing::Test;

/// A part of a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The translation key of the text that says what to build.
    pub text: &'static str,
    proof: Proof,
}

/// What shows that a goal is met.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Proof {
    /// The test's first run ends with one leader.
    Leader,
    /// The stages with these indices pass.
    Stages(&'static [usize]),
}

/// The goals of the Raft challenge. The comments in its skeleton, `raft.js`, refer to them by number.
pub(super) const RAFT: &[Goal] = &[
    Goal { text: "program.goal.elect", proof: Proof::Leader },
    // The stage `calm`.
    Goal { text: "program.goal.replicate", proof: Proof::Stages(&[0]) },
    // The stages `partitions`, `isolation`, `two-candidates` and `repair`.
    Goal { text: "program.goal.repair", proof: Proof::Stages(&[1, 3, 5, 9]) },
    // The stages `restarts`, `crashes` and `voter-restart`.
    Goal { text: "program.goal.persist", proof: Proof::Stages(&[2, 4, 6]) },
    // All remaining stages.
    Goal { text: "program.goal.fail-over", proof: Proof::Stages(&[7, 8, 10, 11, 12, 13, 14, 15]) },
];

impl Goal {
    /// Returns whether a test of the challenge has shown that this goal is met.
    pub fn is_met(&self, test: &Test) -> bool {
        match self.proof {
            // `has_elected` sees a leader only if the program reports its nodes' roles, which is optional. Passing the
            // first stage therefore counts as proof too.
            Proof::Leader => test.has_elected || test.has_passed_stage(0),
            Proof::Stages(stages) => stages.iter().all(|stage| test.has_passed_stage(*stage)),
        }
    }

    fn needs(&self, stage: usize) -> bool {
        matches!(self.proof, Proof::Stages(stages) if stages.contains(&stage))
    }
}

impl Challenge {
    /// Returns the challenge's goals, in order. A small challenge has none.
    pub fn goals(&self) -> &'static [Goal] {
        self.goals
    }

    /// Prepares a test that runs the challenge's [stages](Self::stages) goal by goal. The first stage that fails then
    /// shows which goal to work on next. The verdict does not depend on the order.
    pub fn test_by_goals(&self, script: &Script, stages: &[Options]) -> Test {
        let mut stages: Vec<_> = stages.iter().enumerate().collect();
        // Sort the stages by the first goal that needs them. A stage that no goal needs has the key `None`, which
        // sorts first.
        stages.sort_by_key(|(stage, _)| self.goals.iter().position(|goal| goal.needs(*stage)));
        Test::in_order(script, stages.into_iter())
    }
}
