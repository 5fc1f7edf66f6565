//! Floating labels, which are queued while a diagram is drawn, and placed at the end wherever there is room.
//!
//! A "leader" is a line from a label to the point that the label describes.

use super::Canvas;
use crate::diagram::Chip;
use crate::graphics::scale::{height, space};
use crate::layout::Point;
use crate::{Rect, sort};

/// A label that is placed after everything else has been drawn. The label avoids arrows if possible.
pub(super) struct Floating {
    key: String,
    chip: Chip,
    /// The candidate positions, the best first.
    centres: Vec<Point>,
    is_required: bool,
    /// The point at which the label's leader ends, or `None` if the label has no leader.
    leader_end: Option<Point>,
}

impl Canvas<'_> {
    /// Queues a label, which [`Self::finish`] places at one of `centres`. If none of them is free, the label is left
    /// out.
    pub(crate) fn float(&mut self, key: &str, chip: Chip, centres: Vec<Point>) {
        self.floating.push(Floating { key: key.to_owned(), chip, centres, is_required: false, leader_end: None });
    }

    /// Queues a label that is recorded as an omission if it is left out.
    pub(crate) fn float_required(&mut self, key: &str, chip: Chip, centres: Vec<Point>) {
        self.floating.push(Floating { key: key.to_owned(), chip, centres, is_required: true, leader_end: None });
    }

    /// Queues an optional label with a line to the point that it labels.
    pub(crate) fn float_with_leader(&mut self, key: &str, chip: Chip, centres: Vec<Point>, end: Point) {
        self.floating.push(Floating { key: key.to_owned(), chip, centres, is_required: false, leader_end: Some(end) });
    }

    /// Places and draws all queued labels.
    pub(super) fn place_floating_labels(&mut self) {
        let mut floating = core::mem::take(&mut self.floating);
        // Required labels and labels with a leader choose their places first.
        let can_wait = |label: &Floating| !label.is_required && label.leader_end.is_none();
        sort::by_key(&mut floating, can_wait);
        for label in &floating {
            self.place_floating(label);
        }
    }

    fn place_floating(&mut self, label: &Floating) {
        // Measure the chip. Only the size of the box matters here, not its position.
        let width_max = self.view.width - space::S;
        let chip_box = label.chip.rect_at(self, Point::default(), width_max);
        let width = chip_box.width;
        // A label is a little flatter than an ordinary chip. A bare chip has no border, and is only as tall as its
        // text.
        let height = if label.chip.is_bare() { height::TEXT } else { chip_box.height - space::XXS };
        // How far the label's centre can move sideways from the view's centre before the label leaves the view.
        let offset_max = (self.view.width - width) / 2.0 - space::XXS;
        let moved_into_view = |centre: &Point| {
            let offset = centre.x - self.view.centre.x;
            let x = self.view.centre.x + offset.min(offset_max).max(-offset_max);
            Rect { centre: Point { x, ..*centre }, width, height }
        };
        // A place is "free" if the label covers no text or card there. It is "clear" if no line gets in the way either.
        // Take the first clear place, or else the first free place.
        let mut free = label.centres.iter().map(moved_into_view).filter(|rect| self.is_free(*rect)).peekable();
        let first_free = free.peek().copied();
        // A bare chip must not cover any line. Any other chip may cover one line, namely the line that it labels.
        let lines_under = |rect: &Rect| self.routing.obstacles.crossing(*rect);
        let is_clear = |rect: &Rect| if label.chip.is_bare() { lines_under(rect) == 0 } else { lines_under(rect) <= 1 };
        match free.find(is_clear).or(first_free) {
            Some(rect) => self.paint_label(&label.key, &label.chip, rect, label.leader_end),
            None if label.is_required => self.omit(&label.key),
            None => {}
        }
    }
}
