//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "newcomer.mutant." {
    /// The primary answers without having forced the entry to its disk.
    AnswerBeforePersisting = "answer-before-persisting" breaks "copies-follow",
} }
