//! [`Scale`]: the values along an axis, and the round values that get ticks.

use crate::graphics::{as_length, floor_count};
use crate::to_f64;

/// The room beyond the extreme values, relative to the distance between them.
const MARGIN: f64 = 0.03;
/// Ticks are computed in whole millionths, so that 0.3 is not 0.30000000000000004.
const MILLION: f64 = 1e6;

/// A linear scale.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Scale {
    /// The value at the left or the bottom.
    pub(super) start: f64,
    /// The value at the right or the top.
    pub(super) end: f64,
}

impl Scale {
    /// Creates a scale that contains `values`, with a margin at both ends.
    pub(super) fn covering(values: impl Iterator<Item = f64>) -> Self {
        let mut finite = values.filter(|value| value.is_finite());
        let first = finite.next().unwrap_or_default();
        let (min, max) = finite.fold((first, first), |(min, max), value| (min.min(value), max.max(value)));
        // If all values are equal, a fixed margin keeps the scale from being empty.
        let margin = if min < max { MARGIN * (max - min) } else { 1.0 };
        // A scale with negative values has no lower margin. On any other scale, the margin stops at zero.
        let start = if min < 0.0 { min } else { (min - margin).max(0.0) };
        Self { start, end: max + margin }
    }

    /// Creates a scale of `count` equal bands, whose centres are at 0, 1 and so on.
    pub(super) fn bands(count: usize) -> Self {
        Self { start: -0.5, end: as_length(count) - 0.5 }
    }

    pub(super) fn reversed(self) -> Self {
        Self { start: self.end, end: self.start }
    }

    /// Returns the position of a value: 0 at the start of the scale, and 1 at its end. A value outside the scale is
    /// clamped. The result is 0 if the scale is empty or the value is not finite.
    pub(super) fn fraction(self, value: f64) -> f64 {
        let fraction = (value - self.start) / (self.end - self.start);
        if fraction.is_finite() { fraction.clamp(0.0, 1.0) } else { 0.0 }
    }

    /// Returns the value and the label of each tick. The ticks are the multiples of the smallest round step that gives
    /// at most `count_max` of them.
    pub(super) fn ticks(self, count_max: usize) -> Vec<(f64, String)> {
        // `step` is in millionths.
        for step in round_numbers() {
            // The lowest tick is at `first * step`, and the highest tick is at `last * step`.
            let first = (self.start * MILLION / step).ceil();
            let last = (self.end * MILLION / step).floor();
            let count = floor_count(last - first + 1.0);
            if count <= count_max {
                let values = (0..count).map(|index| (first + as_length(index)) * step / MILLION);
                return values.map(|value| (value, value.to_string())).collect();
            }
        }
        Vec::new()
    }
}

/// Returns 1, 2, 5, 10, 20, 50 and so on up to 5 × 10²¹: the steps between ticks, and the widths of a histogram's bins.
pub fn round_numbers() -> impl Iterator<Item = f64> {
    let powers = core::iter::successors(Some(1.0), |power| Some(power * 10.0));
    // The powers from 10⁰ to 10²¹.
    let power_count = 22;
    powers.take(power_count).flat_map(|power| [power, 2.0 * power, 5.0 * power])
}

/// Returns the position of `number` on a scale from 0 to `end`.
pub(crate) fn fraction(number: u64, end: u64) -> f64 {
    Scale { start: 0.0, end: to_f64(end) }.fraction(to_f64(number))
}
