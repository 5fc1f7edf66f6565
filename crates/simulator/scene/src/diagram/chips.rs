//! [`Chips`]: a list of chips (small labels) that wraps into lines.

use super::Chip;
use super::block::{Element, into_block};
use super::canvas::{CHARACTER, CHIP_HEIGHT, Canvas, ROW};
use super::sizing::Sizing;
use crate::graphics::scale::space;
use crate::graphics::{Align, as_length, floor_count};
use crate::{Rect, Text, Tone};

/// The gap between two chips in a list.
const GAP: f64 = space::S;
/// The width that a list asks for.
const PREFERRED_WIDTH: f64 = 12.0 * CHARACTER;
/// A line still counts as fitting if it is too tall by this much, which allows for rounding errors.
const HEIGHT_TOLERANCE: f64 = 0.5;

/// A list of chips that wraps. It reserves one line, and uses more if it gets the space. Chips that do not fit are
/// replaced by their number, as in `+3`.
#[derive(Clone, Debug, PartialEq)]
pub struct Chips {
    key: String,
    items: Vec<Chip>,
    heading: Option<Text>,
    omitted: usize,
    keeps_last: bool,
}

impl Chips {
    /// Creates a list. The chip at index `i` has the key `{key}/{i}` unless it has its own.
    pub fn new(key: impl Into<String>, chips: impl IntoIterator<Item = Chip>) -> Self {
        Self { key: key.into(), items: chips.into_iter().collect(), heading: None, omitted: 0, keeps_last: false }
    }

    /// Puts a short text before the first chip, and aligns the list to the left.
    #[must_use]
    pub fn heading(self, heading: Text) -> Self {
        Self { heading: Some(heading), ..self }
    }

    /// Sets the number of chips that the caller has already left out. The list adds this number to the count of hidden
    /// chips that it displays.
    #[must_use]
    pub fn omitted(self, omitted: usize) -> Self {
        Self { omitted, ..self }
    }

    /// Shows the last chips instead of the first if not all fit, as for a log.
    #[must_use]
    pub fn keeping_last(self) -> Self {
        Self { keeps_last: true, ..self }
    }

    /// Breaks the list into lines that fit into `width`. `shown` is the number of chips to include.
    fn wrapped(&self, canvas: &Canvas<'_>, shown: usize, width: f64) -> Wrapped {
        let entries = self.entries(shown);
        let widths: Vec<f64> = entries.iter().map(|(_, chip)| chip.natural_width(canvas).min(width)).collect();
        Wrapped { ends: line_ends(&widths, width), entries, widths }
    }

    /// Returns the entries to draw when `shown` chips fit, each with its key.
    fn entries(&self, shown: usize) -> Vec<(String, Chip)> {
        let muted_entry =
            |name: &str, text: Text| (format!("{}/{name}", self.key), Chip::new(text).bare().tone(Tone::Muted));
        let hidden = self.items.len() - shown;
        let skipped = if self.keeps_last { hidden } else { 0 };
        let chips = self.items.iter().enumerate().skip(skipped).take(shown);
        let mut entries: Vec<_> = chips.map(|(index, chip)| (format!("{}/{index}", self.key), chip.clone())).collect();
        if hidden + self.omitted > 0 {
            let more = muted_entry("more", Text::plain(format!("+{}", hidden + self.omitted)));
            if self.keeps_last {
                entries.insert(0, more);
            } else {
                entries.push(more);
            }
        }
        if let Some(heading) = &self.heading {
            entries.insert(0, muted_entry("heading", heading.clone()));
        }
        entries
    }
}

/// The entries of a list, broken into lines.
struct Wrapped {
    /// Each chip with its key.
    entries: Vec<(String, Chip)>,
    widths: Vec<f64>,
    /// Where each line ends in `entries`. For example, `[3, 5]` means that the lines are `0..3` and `3..5`.
    ends: Vec<usize>,
}

/// Breaks a sequence of boxes into lines that are at most `width` wide. Returns the exclusive end index of each line.
fn line_ends(widths: &[f64], width: f64) -> Vec<usize> {
    let mut ends = Vec::new();
    let mut used = 0.0;
    for (index, box_width) in widths.iter().enumerate() {
        let is_line_started = used > 0.0;
        if is_line_started && used + box_width > width {
            ends.push(index);
            used = 0.0;
        }
        used += box_width + GAP;
    }
    ends.push(widths.len());
    ends
}

impl Element for Chips {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        PREFERRED_WIDTH
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        CHIP_HEIGHT
    }

    fn height_of(&self, _: &Sizing<'_>, lines: f64) -> f64 {
        lines * ROW - GAP
    }

    fn is_content(&self) -> bool {
        true
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        // `ROW` includes the gap below a line, but the last line needs no gap.
        let line_count_max = floor_count((rect.height + GAP + HEIGHT_TOLERANCE) / ROW).max(1);
        // An upper bound on the number of chips that fit, since no chip is narrower than a digit.
        let count_max = self.items.len().min(line_count_max * floor_count(rect.width / CHARACTER));
        let mut wrapped = self.wrapped(canvas, count_max, rect.width);
        if wrapped.ends.len() > line_count_max {
            // Find the greatest count that fits, by binary search. If none does, show no chip.
            let counts: Vec<usize> = (1..=count_max).collect();
            let fits = |count: &usize| self.wrapped(canvas, *count, rect.width).ends.len() <= line_count_max;
            // `partition_point` returns how many counts fit. They start at 1, so that is also the greatest of them.
            let shown = counts.partition_point(fits);
            wrapped = self.wrapped(canvas, shown, rect.width);
        }
        let Wrapped { entries, widths, mut ends } = wrapped;
        // The index of the next entry to draw.
        let mut start = 0;
        if ends.len() > line_count_max && self.heading.is_some() {
            // Even with every chip hidden, the heading and the count of hidden chips need too many lines. Leave out the
            // heading, which is entry 0, and wrap the remaining entries again.
            start = 1;
            ends = line_ends(&widths[start..], rect.width).into_iter().map(|end| start + end).collect();
        }
        for (line, end) in ends.into_iter().enumerate() {
            let total = widths[start..end].iter().map(|width| width + GAP).sum::<f64>() - GAP;
            let mut left = if self.heading.is_some() { rect.left() } else { rect.centre.x - total / 2.0 };
            for ((key, chip), width) in entries[start..end].iter().zip(&widths[start..end]) {
                let place = Rect::from_top_left(left, rect.top() + as_length(line) * ROW, *width, CHIP_HEIGHT);
                chip.paint(canvas, key, place, Align::Middle);
                left += width + GAP;
            }
            start = end;
        }
        canvas.anchor(&self.key, rect);
        canvas.describe(canvas.list(entries.iter().map(|(_, chip)| chip)));
    }
}

into_block!(Chips);
