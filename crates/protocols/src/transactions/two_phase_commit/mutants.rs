//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "two-phase-commit.mutant." {
    /// A participant votes yes before that is on disk.
    NoPreparedRecord = "no-prepared-record" breaks "atomicity",
    /// The coordinator tells its decision before that is on disk.
    ForgetDecision = "forget-decision" breaks "stable-decision",
    /// A participant that has voted yes and hears nothing aborts by itself.
    AbortInDoubt = "abort-in-doubt" breaks "atomicity",
    /// A participant releases its locks when it votes.
    UnlockAtVote = "unlock-at-vote" in "transaction.mutant." breaks "strictness",
    /// The coordinator takes a vote that does not come for a yes.
    SilenceIsYes = "silence-is-yes" in "transaction.mutant." breaks "validity",
} }
