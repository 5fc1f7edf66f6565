//! Progress output: one line before each step, and one with the elapsed time after it.

use std::time::{Duration, Instant};

use anyhow::Result;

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

/// Formats a duration as `12.3 s`.
pub(crate) fn seconds(duration: Duration) -> String {
    format!("{:.1} s", duration.as_secs_f64())
}
