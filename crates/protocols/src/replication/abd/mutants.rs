//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "abd.mutant." {
    /// A read returns without having written back what it returns.
    SkipWriteBack = "skip-write-back" breaks "atomicity",
    /// A quorum is one replica too small.
    SmallQuorum = "small-quorum" breaks "atomicity",
    /// A writer does not remember the numbers that it has used: a single writer not after a restart, one of several not
    /// while another of its writes is under way.
    ForgetNumber = "forget-number" breaks "unique-tags",
    /// A replica stores whatever arrives, even if its own copy has a greater tag.
    AcceptOlder = "accept-older" breaks "monotone-replicas",
} }
