//! Numeric conversions, which saturate instead of overflowing.

pub use consistory_scene::{round_to_u64, to_f64};

/// Converts a count to `u32`, or returns `u32::MAX` if it does not fit.
pub fn saturating_u32(number: impl TryInto<u32>) -> u32 {
    number.try_into().unwrap_or(u32::MAX)
}

/// Returns `number` modulo `len`, or 0 if `len` is 0.
pub fn index(number: u64, len: usize) -> usize {
    usize::try_from(number % len.max(1) as u64).unwrap_or(0)
}

/// Returns `part / total` in thousandths, rounded, or `None` if `total` is 0.
pub fn permille(part: u64, total: u64) -> Option<u64> {
    part.saturating_mul(1_000).saturating_add(total / 2).checked_div(total)
}

/// Returns the first number below `end` that is not `is_before`, or `end`. Those that are must come first.
pub fn partition_point(end: u32, is_before: impl Fn(u32) -> bool) -> u32 {
    let (mut low, mut high) = (0, end);
    while low < high {
        let middle = low.midpoint(high);
        (low, high) = if is_before(middle) { (middle + 1, high) } else { (low, middle) };
    }
    low
}
