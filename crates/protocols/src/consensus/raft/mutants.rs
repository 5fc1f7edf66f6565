//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "raft.mutant." {
    /// "Each server will vote for at most one candidate in a given term" (§5.2) is off.
    VoteTwice = "vote-twice" breaks "election-safety",
    /// The vote is forgotten on restart: `votedFor` is not persistent (Figure 2).
    ForgetVote = "forget-vote" breaks "election-safety",
    /// The up-to-date check of votes is off (§5.4.1).
    SkipLogCheck = "skip-log-check" breaks "leader-completeness",
    /// Entries of earlier terms are committed by counting replicas (against §5.4.2).
    CountOldTerms = "count-old-terms" breaks "leader-completeness",
    /// A quorum is one server too small.
    SmallQuorum = "small-quorum" breaks "election-safety",
    /// A follower truncates its log on every `AppendEntries`, conflict or not (against step 3 of Figure 2).
    TruncateAlways = "truncate-always" breaks "leader-completeness",
    /// A follower acknowledges entries before they are on stable storage.
    AcknowledgeBeforePersisting = "acknowledge-before-persisting" breaks "leader-completeness",
    /// The consistency check of `AppendEntries` is off (step 2 of Figure 2).
    SkipConsistencyCheck = "skip-consistency-check" breaks "log-matching",
    /// A new leader drops the uncommitted entries of its log (against Leader Append-Only, §5.3).
    LeaderDropsUncommitted = "leader-drops-uncommitted" breaks "leader-append-only",
    /// A follower applies entries on receipt, without waiting for them to be committed.
    ApplyUncommitted = "apply-uncommitted" breaks "state-machine-safety",
    /// A new leader appends once more what its predecessors left uncommitted, each under the client's next number.
    RenumberAdopted = "renumber-adopted" breaks "validity",
    /// A server takes its whole log for committed when it restarts: `commitIndex` starts at the end, and not at 0
    /// (against Figure 2). What a leader then overwrites, it applies anew.
    TrustLogOnRestart = "trust-log-on-restart" breaks "integrity",
    /// A snapshot has the values, and not the clients' sessions (against §8).
    SnapshotWithoutSessions = "snapshot-without-sessions" breaks "faithful-snapshots",
} }
