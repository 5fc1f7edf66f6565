//! What every picture consists of: shapes, texts and their sizes.
//!
//! The elements of a [diagram](crate::diagram) draw themselves with these types. A [figure](crate::figure) then lays
//! the elements out.

pub(crate) mod card_parts;
mod font;
mod item;
mod lane_grid;
mod obstacles;
mod path;
pub(crate) mod pill;
pub(crate) mod scale;
mod shape;
mod stack;
mod timer;
pub(crate) mod variant;
mod vocabulary;

pub use font::Font;
pub use item::{Align, Ink, Item, TextLine};
pub(crate) use item::{DIMMED_LINE_OPACITY, DIMMED_OPACITY, Fill};
pub use lane_grid::LaneGrid;
pub(crate) use obstacles::Obstacles;
pub(crate) use path::Path;
pub use shape::Shape;
pub(crate) use stack::{Length, Stack, from_middle};
pub use timer::TimerMark;
pub use variant::Variant;
pub(crate) use vocabulary::mentions;
pub use vocabulary::{Link, Target, Vocabulary};

/// Converts a count or a time to `f64`.
#[expect(clippy::cast_precision_loss, reason = "counts and times stay far below 2^52")]
pub fn to_f64(number: u64) -> f64 {
    number as f64
}

/// Rounds to the nearest `u64`.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the cast saturates")]
pub fn round_to_u64(number: f64) -> u64 {
    (number + 0.5) as u64
}

/// Converts a count to a length.
#[expect(clippy::cast_precision_loss, reason = "counts are far below 2^52")]
pub fn as_length(count: usize) -> f64 {
    count as f64
}

/// Rounds a length down to a count.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "only a few items fit into a view")]
pub fn floor_count(number: f64) -> usize {
    number.max(0.0) as usize
}
