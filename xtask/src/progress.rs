//! Progress output: one line before each step, and one with the elapsed time after it.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::Result;

/// The checks that this process has skipped.
static SKIPPED: Mutex<Vec<Skipped>> = Mutex::new(Vec::new());

/// A check that cannot run on this machine.
#[derive(Clone)]
pub(crate) struct Skipped {
    pub(crate) check: String,
    /// What is missing, and how to get it.
    pub(crate) reason: String,
}

/// Runs `action`, printing its title, outcome and duration.
pub(crate) fn step<T>(title: &str, action: impl FnOnce() -> Result<T>) -> Result<T> {
    println!("==> {title}");
    let started = Instant::now();
    let outcome = action();
    let status = if outcome.is_ok() { "done" } else { "FAILED" };
    println!("<== {title}: {status} in {}", seconds(started.elapsed()));
    outcome
}

pub(crate) fn note(text: &str) {
    println!("    {text}");
}

/// Reports a check that cannot run on this machine.
pub(crate) fn skipped(check: &str, reason: &str) {
    note(&format!("skipped {check}: {reason}"));
    let skipped = Skipped { check: check.to_owned(), reason: reason.to_owned() };
    SKIPPED.lock().unwrap_or_else(PoisonError::into_inner).push(skipped);
}

/// Returns the reports of [`skipped`], which are easily missed in a long log.
pub(crate) fn all_skipped() -> Vec<Skipped> {
    SKIPPED.lock().unwrap_or_else(PoisonError::into_inner).clone()
}

/// Formats a duration as `12.3 s`.
pub(crate) fn seconds(duration: Duration) -> String {
    format!("{:.1} s", duration.as_secs_f64())
}
