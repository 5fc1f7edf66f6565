//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "epidemics.mutant." {
    /// A node takes whatever it is told, even if it has something newer.
    TakeAny = "take-any" breaks "never-older",
    /// A node that has an item already takes the newer time stamp, but keeps its value.
    HalfMerge = "half-merge" breaks "only-written",
} }
