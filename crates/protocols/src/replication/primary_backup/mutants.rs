//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "primary-backup.mutant." {
    /// The primary acknowledges a write before any backup has stored it.
    AcknowledgeEarly = "acknowledge-early" breaks "acknowledged-writes-survive",
    /// A candidate takes office with nobody's promise but its own.
    SkipFenceQuorum = "skip-fence-quorum" breaks "acknowledged-writes-survive",
    /// A candidate keeps its own log although a fenced node has a more advanced one.
    IgnoreLongerLog = "ignore-longer-log" breaks "acknowledged-writes-survive",
    /// A backup takes entries from a primary whose epoch is over.
    AcceptOldEpoch = "accept-old-epoch" breaks "acknowledged-writes-survive",
    /// A candidate's epoch does not carry its own name.
    ReuseEpoch = "reuse-epoch" breaks "one-primary-per-epoch",
    /// A backup appends entries without looking at the entry before them.
    NoConsistencyCheck = "no-consistency-check" breaks "prefix",
    /// The primary answers reads after its lease has ended.
    IgnoreLease = "ignore-lease" breaks "fresh-reads",
} }
