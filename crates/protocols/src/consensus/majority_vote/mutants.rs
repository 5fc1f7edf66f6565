//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "majority-vote.mutant." {
    /// A process that hears of another value than the one that it has voted for votes for that one as well; but only
    /// once, or two such processes would never come to rest.
    VoteTwice = "vote-twice" breaks "one-vote",
    /// A process decides as soon as a majority has voted, on whatever has most of these votes.
    DecideOnPlurality = "decide-on-plurality" breaks "agreement",
    /// A process decides as soon as a majority has voted; where the votes differ, on their sum.
    AddUp = "add-up" breaks "validity",
    /// A process decides on its own vote, and again on what a majority has voted for.
    DecideEarly = "decide-early" breaks "integrity",
} }
