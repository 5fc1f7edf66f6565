//! [`Boundary`]: the line across the logs after the committed entries.

use super::Slots;
use crate::diagram::canvas::{Canvas, Layer};
use crate::graphics::scale::{font_size, line, space};
use crate::graphics::{Align, Font, Ink, Item, Shape, Target};
use crate::layout::Point;
use crate::{Rect, Text, Tone};
use consistory_kernel::ProcessId;

/// The space between the line and its labels.
const GAP: f64 = 7.0;

/// The line between the entries that a node has committed and the later ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Boundary {
    /// The node whose committed entries end here.
    pub(super) owner: ProcessId,
    end: u32,
    /// What the entries before the line are called, such as "committed".
    before: Text,
    name: Option<Text>,
    /// See [`Self::mentioned_as`].
    mention: Option<Text>,
}

impl Boundary {
    /// Creates the line before the index `end`. `before` says what the earlier entries are, such as "committed".
    pub fn new(owner: ProcessId, end: u32, before: Text) -> Self {
        Self { owner, end, before, name: None, mention: None }
    }

    /// Gives the line a name, such as "high watermark". A line without a name is drawn only if an entry precedes it.
    #[must_use]
    pub fn named(self, name: Text) -> Self {
        Self { name: Some(name), ..self }
    }

    /// Sets synonyms for the line, separated by `|`. A caption that uses a synonym is linked to the line.
    #[must_use]
    pub fn mentioned_as(self, words: Text) -> Self {
        Self { mention: Some(words), ..self }
    }

    /// Draws the line from the top to the bottom of `extent`, and returns its box, or `None` if it is not drawn.
    ///
    /// The labels have the font size `size`. They go into `labels`, a strip at the top or the bottom of `extent`.
    ///
    /// During a partition, each side has a title that says whether it has a majority. `labels` then starts to the right
    /// of that title, and so may start to the right of the line.
    pub(super) fn paint(
        &self,
        canvas: &mut Canvas<'_>,
        slots: &Slots,
        first_index: u32,
        extent: Rect,
        labels: Rect,
        size: f64,
    ) -> Option<Rect> {
        let is_after_entry = self.end > first_index;
        if self.name.is_none() && !is_after_entry {
            return None;
        }
        let x = slots.edge(self.end);
        let ink = Ink::Tone(Tone::Good);
        let key = format!("boundary/{}", self.owner.0);
        let mut item = Item::at(&key, Rect { centre: Point { x, ..extent.centre }, width: line::HEAVY, ..extent });
        let name = self.name.as_ref().map(|name| canvas.translate(name)).unwrap_or_default();
        let before = canvas.translate(&self.before);
        let bold = Font::bold(size);
        let is_below = labels.centre.y > extent.centre.y;
        let label_y = if is_below { labels.centre.y } else { labels.top() + size / 2.0 + space::XXS };
        // The item's coordinates are relative to the middle of the line.
        let y = label_y - extent.centre.y;
        let has_room_before = |width: f64| x - width - GAP >= labels.left();
        // If the side's title reaches beyond the line, the name starts after that title.
        let name_offset = (labels.left() - x).max(GAP);
        let name_fits_after_line = x + name_offset + bold.width(&name) <= labels.right();
        if name_fits_after_line {
            let before_label = format!("← {before}");
            let font = if name.is_empty() { bold } else { Font::sized(size) };
            if is_after_entry && has_room_before(font.width(&before_label)) {
                item.write(before_label, Point { x: -GAP, y }, font, Align::End, ink);
            }
            item.write(name.clone(), Point { x: name_offset, y }, bold, Align::Start, ink);
        } else if has_room_before(bold.width(&name)) {
            item.write(name.clone(), Point { x: -GAP, y }, bold, Align::End, ink);
        }
        // If the side's title reaches beyond the line, the line starts below the title.
        let title_height = if x < labels.left() { size + space::S } else { 0.0 };
        let top = title_height - extent.height / 2.0;
        let ends = [top, extent.height / 2.0].map(|y| Point { x: 0.0, y });
        let thickness = if size > font_size::SMALL { line::HEAVY } else { line::THICK };
        item.shapes.push(Shape::line(&ends, ink, thickness));
        let bounds = item.bounds;
        canvas.add(Layer::Above, item);
        canvas.describe(name.clone());
        let words: Vec<String> =
            self.mention.iter().map(|words| canvas.translate(words)).chain([name, before]).collect();
        canvas.vocabulary.add_all(&words.join("|"), Tone::Good, &Target::Item(key));
        Some(bounds)
    }
}
