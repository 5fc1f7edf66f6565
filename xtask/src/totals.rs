//! Counts the tests that have passed, over all runs of `cargo test`.

use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::Result;

use crate::process;

static PASSED: AtomicUsize = AtomicUsize::new(0);

/// Runs a `cargo test` command, and adds its tests to the total.
pub(crate) fn run_tests(command: &mut Command) -> Result<()> {
    process::run_and_read(command, add)
}

/// Reads the output of `cargo test`, and adds the number of passed tests to the total.
pub(crate) fn add(output: &str) {
    PASSED.fetch_add(output.lines().filter_map(passed_in).sum(), Ordering::Relaxed);
}

/// Returns the number of tests that have passed so far.
pub(crate) fn passed() -> usize {
    PASSED.load(Ordering::Relaxed)
}

/// Returns the number of passed tests, if this is the line with which a test binary ends.
fn passed_in(line: &str) -> Option<usize> {
    // The status between the prefix and the number may contain colour codes.
    let (before, _) = line.strip_prefix("test result: ")?.split_once(" passed;")?;
    before.rsplit(' ').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::passed_in;

    #[test]
    fn only_the_closing_line_of_a_binary_counts() {
        assert_eq!(passed_in("test result: ok. 103 passed; 0 failed; 1 ignored"), Some(103));
        assert_eq!(passed_in("test result: \x1b[32mok\x1b(B\x1b[m. 7 passed; 0 failed"), Some(7));
        assert_eq!(passed_in("test results::only_3 passed; ... ok"), None);
    }
}
