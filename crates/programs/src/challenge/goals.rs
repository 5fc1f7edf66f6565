//! The order in which to build a solution that is too large for one step. Goals guide, and do not affect a grade.

use super::Challenge;
use crate::testing::Test;

/// A part of a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The word key of what to build.
    pub text: &'static str,
    proof: Proof,
}

/// What shows that a goal is met.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Proof {
    /// The first run ends with one leader.
    Leader,
    /// This many stages pass.
    Stages(usize),
}

/// The skeleton's comments refer to these by their numbers.
pub(super) const RAFT: &[Goal] = &[
    Goal { text: "program.goal.elect", proof: Proof::Leader },
    Goal { text: "program.goal.replicate", proof: Proof::Stages(1) },
    Goal { text: "program.goal.repair", proof: Proof::Stages(2) },
    Goal { text: "program.goal.persist", proof: Proof::Stages(3) },
    Goal { text: "program.goal.fail-over", proof: Proof::Stages(5) },
];

impl Goal {
    /// Returns whether a test of its challenge has shown that it is met.
    pub fn is_met(&self, test: &Test) -> bool {
        match self.proof {
            // A program need not show its roles.
            Proof::Leader => test.has_elected() || test.has_passed_stages(1),
            Proof::Stages(count) => test.has_passed_stages(count),
        }
    }
}

impl Challenge {
    /// Returns its goals, in order. A small challenge has none.
    pub fn goals(&self) -> &'static [Goal] {
        self.goals
    }
}
