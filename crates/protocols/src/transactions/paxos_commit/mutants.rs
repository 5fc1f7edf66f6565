//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "paxos-commit.mutant." {
    /// An RM proposes prepared before that is on disk.
    NoPreparedRecord = "no-prepared-record" breaks "atomicity",
    /// A leader that is free to choose takes silence for prepared.
    SilenceIsYes = "silence-is-yes" breaks "validity",
    /// An RM releases its locks when it is prepared.
    UnlockAtVote = "unlock-at-vote" breaks "strictness",
    /// An acceptor tells what it has accepted before that is on disk.
    ForgetAccepted = "forget-accepted" breaks "stable-decision",
    /// An acceptor does not write down what it promises.
    ForgetPromise = "forget-promise" breaks "promise-kept",
    /// A leader proposes aborted, whatever the promises report.
    IgnoreAccepted = "ignore-accepted" breaks "instance-agreement",
    /// A leader takes F acceptors for a majority.
    DecideOnMinority = "decide-on-minority" breaks "atomicity",
} }
