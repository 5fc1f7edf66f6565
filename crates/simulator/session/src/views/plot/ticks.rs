//! Chooses the times that label the vertical axis.

use super::{Axis, Plot, microseconds, milliseconds};
use consistory_kernel::{MS, Time};
use consistory_scene::floor_count;

/// The minimum distance between labels in a view that scrolls.
const GAP: f64 = 44.0;
/// The minimum distance between labels on [`Axis::Spaced`].
const SPACED_GAP: f64 = 16.0;
/// The maximum number of labels in a view that scrolls.
const TICKS_MAX: u16 = 200;

/// Returns the round intervals 1, 2, 5, 10, 20, … ms.
fn intervals() -> impl Iterator<Item = Time> {
    (0..9).flat_map(|exponent| [1, 2, 5].map(|factor| factor * 10_u64.pow(exponent) * MS))
}

impl Plot {
    /// Returns the y coordinate and the time of each label.
    pub(super) fn ticks(&self) -> Vec<(f64, Time)> {
        let bottom = self.top + self.rows();
        match self.axis {
            Axis::Time => {
                let Some(step) = intervals().map(milliseconds).find(|step| step * self.scale >= GAP) else {
                    return Vec::new();
                };
                let first = (self.top / step).ceil();
                let rows = (0..TICKS_MAX).map(|number| (first + f64::from(number)) * step);
                rows.take_while(|row| *row <= bottom).map(|row| (self.y(row), microseconds(row))).collect()
            }
            Axis::Order => {
                let stride = floor_count((GAP / self.scale).ceil()).max(1);
                let first = self.first_below(self.top).next_multiple_of(stride);
                let indices = (first..self.shown.len()).step_by(stride).take(TICKS_MAX.into());
                let ticks = indices.map(|shown| (self.row(shown), self.shown_event(shown).time));
                ticks.take_while(|(row, _)| *row <= bottom).map(|(row, time)| (self.y(row), time)).collect()
            }
            Axis::Spaced => self.spaced_ticks(),
        }
    }

    /// Returns the time of the first event, followed by round times at about every third event.
    fn spaced_ticks(&self) -> Vec<(f64, Time)> {
        let (Some(first), Some(last)) = (self.events.first(), self.events.last()) else { return Vec::new() };
        let mut ticks = vec![(self.y(0.0), first.time)];
        let ticks_max = u64::try_from(self.events.len()).unwrap_or(u64::MAX) / 3 + 2;
        let span = last.time.saturating_sub(first.time);
        let Some(step) = intervals().find(|step| span / step <= ticks_max) else { return ticks };
        let mut next = (first.time / step + 1).saturating_mul(step);
        for (events, rows) in self.events.windows(2).zip(self.spaced_rows.windows(2)) {
            let (from, to) = (events[0].time, events[1].time);
            while (from..to.saturating_add(1)).contains(&next) {
                let part = milliseconds(next - from) / milliseconds((to - from).max(1));
                let y = self.y(rows[0] + (rows[1] - rows[0]) * part);
                if ticks.last().is_none_or(|(previous, _)| y - previous >= SPACED_GAP) {
                    ticks.push((y, next));
                }
                next = next.saturating_add(step);
            }
        }
        ticks
    }
}
