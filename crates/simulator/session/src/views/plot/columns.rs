//! Arranges the names above the columns so that none overlap or leave the view.

use super::surface::Label;
use consistory_scene::as_length;
use consistory_scene::figure::{Align, Font, Ink};
use consistory_scene::layout::Point;

/// The minimum gap between two names on a line.
const GAP: f64 = 5.0;
/// The space above and below the names.
const PADDING: f64 = 4.0;
/// The distance between lines of names, and the minimum distance between rotated names.
const LINE: f64 = 14.0;
/// The maximum length of a rotated name.
const ROTATED_LENGTH_MAX: f64 = 96.0;

/// The names of the columns.
#[derive(Clone, Debug, Default)]
pub(super) struct Header {
    /// Each name, with the x coordinate of its column.
    pub(super) names: Vec<(f64, Label)>,
    pub(super) height: f64,
}

impl Header {
    /// Arranges names, each given with the x coordinate of its column, in a view of `width`: on one line, or else
    /// alternating between two, or else rotated.
    pub(super) fn new(names: &[(f64, String)], width: f64) -> Self {
        [(Font::bold(LINE), 1), (Font::REGULAR, 1), (Font::REGULAR, 2)]
            .into_iter()
            .find_map(|(font, lines)| Self::horizontal(names, width, font, lines))
            .unwrap_or_else(|| Self::rotated(names, width))
    }

    fn horizontal(names: &[(f64, String)], width: f64, font: Font, lines: usize) -> Option<Self> {
        let mut placed: Vec<(f64, Label)> = Vec::new();
        for (index, (x, name)) in names.iter().enumerate() {
            let half = font.width(name) / 2.0;
            let at = Point { x: x.min(width - half), y: PADDING + LINE * (as_length(index % lines) + 0.5) };
            let label = Label::new(name.clone(), at, Align::Middle, font, Ink::Text);
            let bounds = label.bounds();
            let previous = index.checked_sub(lines).map_or(-GAP, |previous| placed[previous].1.bounds().right());
            // The lines of the neighbouring columns pass a name on the lower line.
            let is_crossed =
                |neighbour: usize| names.get(neighbour).is_some_and(|(x, _)| (x - at.x).abs() < half + 1.0);
            let is_lower = index % lines > 0;
            if bounds.left() < previous + GAP || is_lower && (is_crossed(index - 1) || is_crossed(index + 1)) {
                return None;
            }
            placed.push((*x, label));
        }
        Some(Self { names: placed, height: 2.0 * PADDING + LINE * as_length(lines) })
    }

    /// Columns that are closer than a line of text are named at intervals, like the ticks of an axis.
    fn rotated(names: &[(f64, String)], width: f64) -> Self {
        let font = Font::REGULAR;
        let length = names.iter().map(|(_, name)| font.width(name)).fold(0.0, f64::max).min(ROTATED_LENGTH_MAX);
        let mut placed: Vec<(f64, Label)> = Vec::new();
        for (x, name) in names {
            let is_apart = placed.last().is_none_or(|(previous, _)| x - previous >= font.size);
            if is_apart && x + font.size / 2.0 <= width {
                let at = Point { x: *x, y: PADDING + length };
                let label = Label::new(font.truncate(name, length), at, Align::Start, font, Ink::Text);
                placed.push((*x, Label { is_rotated: true, ..label }));
            }
        }
        Self { names: placed, height: length + 2.5 * PADDING }
    }
}
