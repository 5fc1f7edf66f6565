//! The clock against which the suite's time limits are measured.

use std::cell::Cell;
use std::pin::pin;
use std::time::{Duration, Instant};

use tokio::runtime::Runtime;

/// The most that the time between two readings counts for.
const GAP_MAX: Duration = Duration::from_secs(5);
/// How often the stopwatch is read while a future is pending.
const TICK: Duration = Duration::from_millis(500);

/// Measures elapsed time, leaving out long gaps: while the machine is suspended, the page cannot make progress either.
pub(crate) struct Stopwatch {
    elapsed: Cell<Duration>,
    last_reading: Cell<Instant>,
}

impl Stopwatch {
    pub(crate) fn start() -> Self {
        Self { elapsed: Cell::default(), last_reading: Cell::new(Instant::now()) }
    }

    /// Returns the time since the start.
    pub(crate) fn elapsed(&self) -> Duration {
        let now = Instant::now();
        let gap = now - self.last_reading.replace(now);
        self.elapsed.set(self.elapsed.get() + gap.min(GAP_MAX));
        self.elapsed.get()
    }

    /// Runs a future to completion, or returns `None` if that takes longer than `timeout`.
    pub(crate) fn block_on<F: Future>(&self, runtime: &Runtime, timeout: Duration, future: F) -> Option<F::Output> {
        let deadline = self.elapsed() + timeout;
        let mut future = pin!(future);
        runtime.block_on(async {
            loop {
                let remaining = deadline.checked_sub(self.elapsed())?;
                if let Ok(output) = tokio::time::timeout(remaining.min(TICK), &mut future).await {
                    return Some(output);
                }
            }
        })
    }

    /// Calls `poll` until it returns a value, or returns `None` after `timeout`.
    ///
    /// Most conditions hold within a few frames, so the interval starts short and then doubles.
    pub(crate) fn poll<T>(
        &self,
        runtime: &Runtime,
        timeout: Duration,
        mut poll: impl FnMut() -> Option<T>,
    ) -> Option<T> {
        let deadline = self.elapsed() + timeout;
        let mut interval = Duration::from_millis(10);
        loop {
            if let Some(value) = poll() {
                return Some(value);
            }
            if self.elapsed() > deadline {
                return None;
            }
            self.block_on(runtime, interval, std::future::pending::<()>());
            interval = (interval * 2).min(Duration::from_millis(40));
        }
    }
}
