//! [`Lags`]: the periods in which the simulator was behind the real time.
//!
//! Programs that run as real processes use the real clock. If the machine is overloaded, the simulator handles events
//! late. Such a delay is a lag, and is not the program's fault.

use consistory_kernel::{MS, Time};
use std::ops::Range;

/// Shorter lags are ignored, since they occur on any machine.
const LAG_MIN: Time = 5 * MS;
/// [`Lags::within`] sums the lags in a period, such as the time for which a request has waited. It ignores any lag
/// shorter than the period divided by this number. A request meets only a few lags, so short lags cannot have delayed
/// the request much.
const PERIOD_DIVISOR: Time = 100;

/// Each lag lasts from when something was due until it was done. The list is sorted by start, and also by end.
#[derive(Default)]
pub(crate) struct Lags {
    lags: Vec<Range<Time>>,
}

impl Lags {
    /// Adds a lag that has just ended. The lag is ignored if it is short, or if the previous lag nearly covers it.
    pub(crate) fn add(&mut self, now: Time, length: Time) {
        let lag = now.saturating_sub(length)..now;
        // Never add a lag that ends before the previous lag, because the list must stay sorted by end.
        let is_nearly_covered_by = |previous: &Range<Time>| {
            lag.end < previous.end || (previous.start < lag.start && lag.end - previous.end < LAG_MIN)
        };
        if length < LAG_MIN || self.lags.last().is_some_and(is_nearly_covered_by) {
            return;
        }
        // Remove the earlier lags that the new lag contains.
        let first_contained = self.lags.partition_point(|earlier| earlier.start < lag.start);
        self.lags.truncate(first_contained);
        self.lags.push(lag);
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Range<Time>> {
        self.lags.iter()
    }

    pub(crate) fn longest(&self) -> Time {
        self.iter().map(|lag| lag.end - lag.start).max().unwrap_or(0)
    }

    /// Returns how much of a period is taken up by lags. Very short lags are left out; see [`PERIOD_DIVISOR`].
    pub(crate) fn within(&self, period: &Range<Time>) -> Time {
        let shortest = period.end.saturating_sub(period.start) / PERIOD_DIVISOR;
        let first = self.lags.partition_point(|lag| lag.end <= period.start);
        let overlapping = self.lags[first..].iter().take_while(|lag| lag.start < period.end);
        let mut counted_until = period.start;
        let mut total = 0;
        for lag in overlapping.filter(|lag| lag.end - lag.start >= shortest) {
            // Lags may overlap, and no time must be counted twice.
            let from = lag.start.max(counted_until);
            let to = lag.end.min(period.end);
            total += to.saturating_sub(from);
            counted_until = lag.end;
        }
        total
    }

    /// Returns whether lags take up more than half of a period.
    pub(crate) fn dominate(&self, period: &Range<Time>) -> bool {
        2 * self.within(period) > period.end - period.start
    }
}
