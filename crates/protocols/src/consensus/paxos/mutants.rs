//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "paxos.mutant." {
    /// An acceptor does not write its promises to disk, and so forgets them when it restarts.
    ForgetPromise = "forget-promise" breaks "promise-kept",
    /// A proposer proposes its own value, whatever the promises report.
    IgnoreAccepted = "ignore-accepted" breaks "chosen-is-kept",
    /// An acceptor promises and accepts ballots below the one that it has promised.
    PromiseBelow = "promise-below" breaks "promise-kept",
    /// The quorums of both phases are one acceptor short of a majority.
    NonIntersectingQuorums = "non-intersecting-quorums" breaks "agreement",
    /// A learner counts acceptors that have accepted different ballots together.
    CountAcrossBallots = "count-across-ballots" breaks "learned-was-chosen",
    /// Proposers leave their own number out of their ballots, so that two of them use the same.
    SharedBallots = "shared-ballots" breaks "unique-ballots",
    /// A proposer that is free to choose proposes 0, which nobody asked for.
    InventValue = "invent-value" breaks "validity",
    /// A learner takes for chosen whatever was accepted last, by whomever.
    FollowTheLast = "follow-the-last" breaks "integrity",
} }
