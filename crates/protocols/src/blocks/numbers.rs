//! Conversions between kinds of numbers. What does not fit becomes the nearest that does.

/// A count or a time for a formula.
#[expect(clippy::cast_precision_loss, reason = "counts and times stay far below 2^52")]
pub fn real(number: u64) -> f64 {
    number as f64
}

/// The result of a formula, rounded.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the cast saturates")]
pub fn whole(number: f64) -> u64 {
    (number + 0.5) as u64
}

/// A count as states and messages keep it.
pub fn small(number: impl TryInto<u32>) -> u32 {
    number.try_into().unwrap_or(u32::MAX)
}

/// The remainder of a number, as a place among so many.
pub fn index(number: u64, among: usize) -> usize {
    usize::try_from(number % among.max(1) as u64).unwrap_or(0)
}

/// A share in thousandths; none of nothing.
pub fn permille(part: u64, all: u64) -> Option<u64> {
    part.saturating_mul(1_000).saturating_add(all / 2).checked_div(all)
}
