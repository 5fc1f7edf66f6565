//! [`Stack`]: lays out the parts of a diagram's element in a row or a column, like a CSS flexbox.
//!
//! An element uses the same stack to compute its minimum size and to place its parts.

use super::as_length;
use crate::Rect;

/// The minimum length of a part, and how the part grows into spare space.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Length {
    least: f64,
    /// The part's share of the spare space, relative to the weights of the other parts.
    weight: f64,
    /// The most spare space that the part takes.
    growth_max: f64,
}

impl Length {
    /// Creates a length that takes spare space in proportion to its weight.
    pub(crate) fn growing(least: f64, weight: f64) -> Self {
        Self { least, weight, growth_max: f64::INFINITY }
    }

    /// Limits the spare space that the part takes. Other parts get the rest.
    pub(crate) fn by_at_most(self, growth_max: f64) -> Self {
        Self { growth_max, ..self }
    }

    /// Returns the part's length after it has grown by `per_weight` for each unit of its weight, up to its limit.
    fn grown(self, per_weight: f64) -> f64 {
        self.least + if self.weight > 0.0 { (self.weight * per_weight).min(self.growth_max) } else { 0.0 }
    }
}

impl From<f64> for Length {
    /// Creates a length that does not grow.
    fn from(least: f64) -> Self {
        Self::growing(least, 0.0)
    }
}

/// Parts and gaps in one direction. Space that none of them takes is divided equally between the two ends.
pub(crate) struct Stack<T> {
    /// The content of each part, or `None` for a gap.
    contents: Vec<Option<T>>,
    lengths: Vec<Length>,
}

impl<T> Stack<T> {
    pub(crate) fn new() -> Self {
        Self { contents: Vec::new(), lengths: Vec::new() }
    }

    /// Creates a stack with the same gap between all parts.
    pub(crate) fn with_gaps(parts: impl IntoIterator<Item = (T, Length)>, gap: Length) -> Self {
        let mut stack = Self::new();
        for (content, length) in parts {
            if !stack.contents.is_empty() {
                stack.gap(gap);
            }
            stack.add(content, length);
        }
        stack
    }

    pub(crate) fn add(&mut self, content: T, length: impl Into<Length>) {
        self.contents.push(Some(content));
        self.lengths.push(length.into());
    }

    pub(crate) fn gap(&mut self, length: impl Into<Length>) {
        self.contents.push(None);
        self.lengths.push(length.into());
    }

    /// Returns the least length of the whole stack.
    pub(crate) fn least(&self) -> f64 {
        least(&self.lengths)
    }

    /// Places the parts from the top of an area.
    pub(crate) fn down(self, area: Rect) -> Vec<(T, Rect)> {
        self.placed(area.height, &|start, size| Rect::from_top_left(area.left(), area.top() + start, area.width, size))
    }

    /// Places the parts from the left of an area.
    pub(crate) fn across(self, area: Rect) -> Vec<(T, Rect)> {
        self.placed(area.width, &|start, size| Rect::from_top_left(area.left() + start, area.top(), size, area.height))
    }

    fn placed(self, available: f64, part: &dyn Fn(f64, f64) -> Rect) -> Vec<(T, Rect)> {
        let boxes = place(&self.lengths, available, part);
        self.contents.into_iter().zip(boxes).filter_map(|(content, rect)| Some((content?, rect))).collect()
    }
}

fn least(lengths: &[Length]) -> f64 {
    lengths.iter().map(|length| length.least).sum()
}

/// Shares the `spare` space among the parts, and returns the growth per unit of weight. For example, two parts with the
/// weights 1 and 3 share a space of 40 with a growth of 10. Space is left over if all parts reach their limits.
fn growth_per_weight(lengths: &[Length], spare: f64) -> f64 {
    let mut per_weight = 0.0;
    // Each round shares the remaining space among the parts that can still grow. A further round is needed only if a
    // part has reached its limit, so one round per part is enough.
    for _round in 0..lengths.len() {
        let is_growing = |length: &&Length| length.weight * per_weight < length.growth_max;
        let weights: f64 = lengths.iter().filter(is_growing).map(|length| length.weight).sum();
        let taken: f64 = lengths.iter().map(|length| length.grown(per_weight) - length.least).sum();
        if weights <= 0.0 || spare - taken < super::scale::TOLERANCE {
            break;
        }
        per_weight += (spare - taken) / weights;
    }
    per_weight
}

/// Shares the `available` length. `part` returns the box of a part, given its start and its size.
fn place(lengths: &[Length], available: f64, part: &dyn Fn(f64, f64) -> Rect) -> Vec<Rect> {
    let per_weight = growth_per_weight(lengths, available - least(lengths));
    let total: f64 = lengths.iter().map(|length| length.grown(per_weight)).sum();
    let mut start = (available - total).max(0.0) / 2.0;
    let next = |length: &Length| {
        let size = length.grown(per_weight);
        let rect = part(start, size);
        start += size;
        rect
    };
    lengths.iter().map(next).collect()
}

impl Rect {
    /// Returns a box for each line of text, given the lines' heights. The block of lines is centred in the rectangle.
    pub(crate) fn lines<const N: usize>(self, heights: [f64; N]) -> [Self; N] {
        // The bottom of the previous line. At first, it is the top of the block.
        let mut bottom = self.centre.y - heights.iter().sum::<f64>() / 2.0;
        heights.map(|height| {
            bottom += height;
            Self::from_top_left(self.left(), bottom - height, self.width, height)
        })
    }

    /// Divides the rectangle into columns of equal width.
    pub(crate) fn columns(self, count: usize, gap: f64) -> impl Iterator<Item = Self> {
        let pitch = (self.width + gap) / as_length(count);
        (0..count).map(move |index| self.with_left(self.left() + as_length(index) * pitch).left_part(pitch - gap))
    }

    /// Divides the rectangle into rows of equal height.
    pub(crate) fn rows(self, count: usize, gap: f64) -> impl Iterator<Item = Self> {
        let pitch = (self.height + gap) / as_length(count);
        (0..count).map(move |index| self.with_top(self.top() + as_length(index) * pitch).top_part(pitch - gap))
    }
}

/// Returns the offset of item `index` from the middle of a row of `count` items. Neighbours are `pitch` apart, so three
/// items are at `-pitch`, 0 and `pitch`.
pub(crate) fn from_middle(index: usize, count: usize, pitch: f64) -> f64 {
    (as_length(index) + 0.5 - as_length(count) / 2.0) * pitch
}

#[cfg(test)]
mod tests {
    use super::{Length, Stack};
    use crate::Rect;

    /// Stacks parts with gaps of 10 in an area of the given height, and returns the top and the height of each.
    fn placed(lengths: &[Length], height: f64) -> Vec<[f64; 2]> {
        let stack = Stack::with_gaps(lengths.iter().map(|length| ((), *length)), 10.0.into());
        let parts = stack.down(Rect::from_top_left(0.0, 0.0, 50.0, height));
        parts.into_iter().map(|((), rect)| [rect.top().round(), rect.height.round()]).collect()
    }

    #[test]
    fn spare_space_is_shared_by_weight() {
        // The parts and gaps need 80, and the spare 40 is shared as 10 and 30.
        let lengths = [Length::growing(20.0, 1.0), 20.0.into(), Length::growing(20.0, 3.0)];
        assert_eq!(placed(&lengths, 120.0), [[0.0, 30.0], [40.0, 20.0], [70.0, 50.0]]);
    }

    #[test]
    fn space_beyond_a_limit_goes_to_other_parts_and_then_to_the_margins() {
        let lengths = [Length::growing(20.0, 1.0).by_at_most(4.0), Length::growing(20.0, 1.0).by_at_most(36.0)];
        // Of the spare 30, the first part takes its limit of 4, and the second takes the rest.
        assert_eq!(placed(&lengths, 80.0), [[0.0, 24.0], [34.0, 46.0]]);
        // Of the spare 60, the parts take their limits, and 10 is left at each end.
        assert_eq!(placed(&lengths, 110.0), [[10.0, 24.0], [44.0, 56.0]]);
    }

    #[test]
    fn parts_keep_their_least_length_in_an_area_that_is_too_small() {
        assert_eq!(placed(&[Length::growing(20.0, 1.0), 20.0.into()], 30.0), [[0.0, 20.0], [30.0, 20.0]]);
    }
}
