//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "quorum-store.mutant." {
    /// A coordinator is content with one answer fewer than the quorums say.
    SmallQuorum = "small-quorum" breaks "quorums-meet",
    /// A node stores whatever arrives, even if its own copy is newer.
    AcceptOlder = "accept-older" breaks "copies-grow",
    /// A node that stood in forgets what it keeps for an owner as soon as it has sent it.
    DropHints = "drop-hints" breaks "hints-arrive",
    /// Values that stand side by side share one vector, without dots that tell them apart.
    ForgetDots = "forget-dots" breaks "true-siblings",
} }
