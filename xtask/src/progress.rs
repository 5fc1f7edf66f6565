//! Progress output: one line before each step, and one with the elapsed time after it.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::Result;

/// The checks that this process has skipped, each with its reason.
static SKIPPED: Mutex<Vec<String>> = Mutex::new(Vec::new());

/// Runs `action`, printing its title, outcome and duration.
pub(crate) fn step<T>(title: &str, action: impl FnOnce() -> Result<T>) -> Result<T> {
    println!("==> {title}");
    let started = Instant::now();
    let outcome = action();
    let status = if outcome.is_ok() { "done" } else { "FAILED" };
    println!("<== {title}: {status} in {}", seconds(started.elapsed()));
    outcome
}

/// Prints an informational message.
pub(crate) fn note(text: &str) {
    println!("    {text}");
}

/// Reports a check that cannot run on this machine.
pub(crate) fn skipped(what_and_why: &str) {
    note(&format!("skipped {what_and_why}"));
    SKIPPED.lock().unwrap_or_else(PoisonError::into_inner).push(what_and_why.to_owned());
}

/// Repeats the reports of [`skipped`], which are easily missed in a long log.
pub(crate) fn repeat_skipped() {
    for what_and_why in SKIPPED.lock().unwrap_or_else(PoisonError::into_inner).iter() {
        println!("skipped {what_and_why}");
    }
}

/// Formats a duration as `12.3 s`.
pub(crate) fn seconds(duration: Duration) -> String {
    format!("{:.1} s", duration.as_secs_f64())
}
