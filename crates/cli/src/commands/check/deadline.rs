//! Keeps `--budget`. The checkers poll the clock, but some of their work cannot be interrupted, such as freeing
//! gigabytes of states. If they overrun, a second thread prints what is known by then and ends the process.

use crate::output::{EXIT_INVALID_INPUT, Status, print, report_error};
use crate::progress::Progress;
use consistory_checks::Budget;
use std::cell::OnceCell;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};
use std::{process, thread};

/// The checkers may overrun by the budget divided by this, and by at least [`GRACE_MIN`].
const GRACE_DIVISOR: u32 = 10;
const GRACE_MIN: Duration = Duration::from_millis(50);

/// A complete result of the command.
pub(super) struct Output {
    pub(super) text: String,
    pub(super) status: Status,
}

/// Runs `check` with a time limit, and shows the elapsed time on a terminal. If `check` overruns, the process ends with
/// the last output that `check` passed to its second argument, or else with `undecided`.
pub(super) fn run_within<T>(
    allowed: Duration,
    undecided: Output,
    check: impl FnOnce(&mut Budget<'_>, &dyn Fn(Output)) -> T,
) -> T {
    let started = Instant::now();
    let (sender, receiver) = channel();
    thread::scope(|scope| {
        scope.spawn(move || {
            let progress = Progress::spinner(format!("checking for up to {allowed:?}"));
            let overrun = watch(started, allowed, undecided, &receiver);
            drop(progress);
            let Some(Output { text, status }) = overrun else { return };
            if let Err(error) = print(&text) {
                report_error(&error);
                process::exit(i32::from(EXIT_INVALID_INPUT));
            }
            process::exit(i32::from(status as u8));
        });
        let has_time = || started.elapsed() < allowed;
        // A conflict gets half of the remaining time, which leaves the rest for the first unexplained operation.
        let halfway = OnceCell::new();
        let has_conflict_time = || started.elapsed() < *halfway.get_or_init(|| (started.elapsed() + allowed) / 2);
        // The receiver is gone only while the process is ending.
        let update = move |output| drop(sender.send(output));
        let mut budget = Budget::new(u64::MAX).with_time_limit(&has_time).with_conflict_time_limit(&has_conflict_time);
        check(&mut budget, &update)
    })
}

/// Waits until `updates` is closed. Returns the latest output if that takes too long.
fn watch(started: Instant, allowed: Duration, mut latest: Output, updates: &Receiver<Output>) -> Option<Output> {
    let limit = allowed + GRACE_MIN.max(allowed / GRACE_DIVISOR);
    loop {
        match updates.recv_timeout(limit.saturating_sub(started.elapsed())) {
            Ok(output) => latest = output,
            Err(RecvTimeoutError::Disconnected) => return None,
            Err(RecvTimeoutError::Timeout) => return Some(latest),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Output, run_within, watch};
    use crate::output::Status;
    use std::process::Command;
    use std::sync::mpsc::channel;
    use std::time::{Duration, Instant};
    use std::{env, thread};

    /// The deadline ends the process, so this test runs a copy of itself, whose check ignores the clock.
    #[test]
    fn a_check_that_ignores_the_clock_ends_the_process_with_what_is_known() {
        const KNOWN: &str = "CONSISTORY_TEST_KNOWN";
        if let Ok(known) = env::var(KNOWN) {
            let undecided = Output { text: "undecided\n".to_owned(), status: Status::Undecided };
            return run_within(Duration::from_millis(500), undecided, |_, update| {
                if known == "invalid" {
                    update(Output { text: "invalid\n".to_owned(), status: Status::Violated });
                }
                // Nothing unparks it, so only the deadline can end the check.
                loop {
                    thread::park();
                }
            });
        }
        let name = "a_check_that_ignores_the_clock";
        for (known, status) in [("undecided", 3), ("invalid", 1)] {
            let mut copy = Command::new(env::current_exe().expect("the test binary"));
            let output = copy.arg(name).env(KNOWN, known).output().expect("the copy starts");
            let text = String::from_utf8_lossy(&output.stdout);
            assert!(text.ends_with(&format!("{known}\n")), "{text}");
            assert_eq!(output.status.code(), Some(status));
        }
    }

    #[test]
    fn only_a_check_that_overruns_ends_with_its_latest_output() {
        let output = |status| Output { text: String::new(), status };
        let (sender, receiver) = channel();
        let status =
            || watch(Instant::now(), Duration::ZERO, output(Status::Undecided), &receiver).map(|last| last.status);
        assert_eq!(status(), Some(Status::Undecided));
        sender.send(output(Status::Violated)).expect("the receiver exists");
        assert_eq!(status(), Some(Status::Violated));
        drop(sender);
        assert_eq!(status(), None);
    }
}
