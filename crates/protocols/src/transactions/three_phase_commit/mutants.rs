//! Rules that can be switched off, each with the property that must then fail, although only sites fail.

use crate::api::metadata::mutants;

mutants! { "three-phase-commit.mutant." {
    /// The coordinator commits as soon as all have voted yes, without PRE-COMMITs.
    SkipPreCommit = "skip-pre-commit" breaks "atomicity",
    /// A participant that is uncertain when its patience ends commits by itself.
    CommitWhenUncertain = "commit-when-uncertain" breaks "validity",
    /// A new coordinator that finds somebody committable aborts.
    AbortWhenCommittable = "abort-when-committable" breaks "atomicity",
    /// The manager logs neither that it pre-commits nor what it decides.
    ForgetDecision = "forget-decision" breaks "stable-decision",
    /// A participant releases its locks when it votes.
    UnlockAtVote = "unlock-at-vote" in "transaction.mutant." breaks "strictness",
    /// The coordinator takes a vote that does not come for a yes.
    SilenceIsYes = "silence-is-yes" in "transaction.mutant." breaks "validity",
} }
