//! Draws intervals of time, as boxes on a lane or as bars below a lane.
//!
//! Each interval is drawn as a stretched *chip*, which is a small box with a text.

use super::Lanes;
use super::geometry::Geometry;
use crate::diagram::Chip;
use crate::diagram::canvas::{Canvas, Layer};
use crate::graphics::scale::{TOLERANCE, line, radius, space};
use crate::graphics::{Align, Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, sort};
use core::ops::Range;

/// An interval whose start is out of view is drawn only if the rest of it has at least this width.
const CUT_OFF_WIDTH_MIN: f64 = 12.0;
/// The least width of any interval, which keeps a very short one visible.
const WIDTH_MIN: f64 = 2.0;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Span {
    pub(super) lane: usize,
    pub(super) during: Range<u64>,
    pub(super) chip: Chip,
    pub(super) kind: SpanKind,
}

/// See [`Lanes::span`], [`Lanes::labelled_span`] and [`Lanes::bar`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SpanKind {
    Plain,
    Labelled,
    Bar,
}

impl Lanes {
    /// Adds an interval, drawn as the chip stretched over it. Its text is shown if it fits.
    pub fn span(&mut self, lane: usize, during: Range<u64>, chip: Chip) {
        self.spans.push(Span { lane, during, chip, kind: SpanKind::Plain });
    }

    /// Adds an interval whose text goes beside it if it does not fit.
    pub fn labelled_span(&mut self, lane: usize, during: Range<u64>, chip: Chip) {
        self.spans.push(Span { lane, during, chip, kind: SpanKind::Labelled });
    }

    /// Adds an interval, drawn as a bar below the lane. A text that does not fit goes beside it.
    pub fn bar(&mut self, lane: usize, during: Range<u64>, chip: Chip) {
        self.spans.push(Span { lane, during, chip, kind: SpanKind::Bar });
    }

    pub(super) fn paint_spans(&self, canvas: &mut Canvas<'_>, geometry: &Geometry) {
        let mut drawn = Vec::new();
        for (index, span) in self.spans.iter().enumerate() {
            let mut rect = span.rect(geometry);
            let is_start_visible = geometry.shows(span.during.start);
            if !is_start_visible && rect.width < CUT_OFF_WIDTH_MIN {
                continue;
            }
            let key = format!("{}/span/{}/{}", self.key, span.lane, span.during.start);
            // Later intervals, such as outages, may hide parts of this one. The text goes into the longest visible part.
            let hiding = self.spans[index + 1..].iter().filter(|later| later.overlaps(span));
            let mut parts = hiding.fold(vec![rect], |parts, later| without(&parts, later.rect(geometry)));
            sort::by(&mut parts, |one, other| one.width.total_cmp(&other.width));
            let is_end_visible = parts.iter().any(|part| part.right() >= rect.right() - TOLERANCE);
            if span.during.end > geometry.range.end && is_end_visible {
                span.paint_continuation(canvas, &key, rect);
            }
            let Some(longest) = parts.pop() else {
                span.chip.without_text().paint_from(canvas, &key, rect, Align::Middle, Point::default());
                continue;
            };
            drawn.extend(parts.iter().map(|part| Rect { height: part.height - space::XXS, ..*part }));
            for part in parts {
                let blank = span.chip.without_text().key(format!("{key}/rest"));
                blank.paint_from(canvas, &key, part, Align::Middle, Point::default());
            }
            rect = longest;
            let has_text_inside = span.paint(canvas, &key, rect);
            if !has_text_inside && span.kind != SpanKind::Plain && is_start_visible {
                span.label(canvas, geometry, &key, rect, self.present.is_some_and(|now| span.during.end < now));
            }
            drawn.push(Rect { height: rect.height - space::XXS, ..rect });
        }
        // The intervals' boxes are reserved, so that no label covers them. This happens only after all intervals are
        // drawn, because intervals are allowed to overlap each other.
        for rect in drawn {
            canvas.cover(rect);
            canvas.reserved.content.push(rect);
        }
    }
}

/// Returns what remains of the boxes in a row to the left and the right of another box.
fn without(parts: &[Rect], hiding: Rect) -> Vec<Rect> {
    let sides = |part: &Rect| {
        [(part.left(), part.right().min(hiding.left())), (part.left().max(hiding.right()), part.right())]
            .map(|(left, right)| (right > left).then(|| Rect::from_edges(left, part.top(), right, part.bottom())))
    };
    parts.iter().flat_map(sides).flatten().collect()
}

impl Span {
    fn is_bar(&self) -> bool {
        self.kind == SpanKind::Bar
    }

    fn overlaps(&self, other: &Self) -> bool {
        // Bars have a row of their own below the lane.
        let is_on_same_row = self.lane == other.lane && self.is_bar() == other.is_bar();
        is_on_same_row && self.during.start < other.during.end && other.during.start < self.during.end
    }

    fn rect(&self, geometry: &Geometry) -> Rect {
        let extent =
            Rect::around_points(&[self.during.start, self.during.end].map(|time| geometry.at((self.lane, time))));
        let y = if self.is_bar() { geometry.thickness + space::XXS } else { 0.0 };
        let centre = extent.centre.moved(0.0, y);
        Rect { centre, width: extent.width.max(WIDTH_MIN), height: geometry.thickness }
    }

    /// Draws the chip, and returns whether its text had room. The chip is not animated, since its edges stand for
    /// times.
    fn paint(&self, canvas: &mut Canvas<'_>, key: &str, rect: Rect) -> bool {
        // The chip can show its full text or a shorter text. These are the widths that the two texts need.
        let width_for_full_text = self.chip.natural_width(canvas) - space::S;
        let width_for_short_text = self.chip.least_width(canvas);
        let used_width = if width_for_full_text <= rect.width { width_for_full_text } else { width_for_short_text };
        // The text itself, without the padding around it, must not overlap anything that is already drawn.
        let text_box = Rect { width: used_width - space::S, height: rect.height / 2.0, ..rect };
        let is_empty = canvas.translate(&self.chip.text).is_empty();
        let has_room = is_empty || (width_for_short_text <= rect.width && canvas.is_free(text_box));
        let chip = if has_room { &self.chip } else { &self.chip.without_text() };
        if chip.mention.is_some() {
            // A chip that a caption can refer to is dimmed while the caption is about something else. Without a
            // background, the lane's line would then show through its text.
            let background = Shape::rounded(rect, radius::CHIP).filled(Ink::Paper);
            canvas.add(Layer::Frames, Item::new("span-background", rect).with(background));
        }
        chip.paint_from(canvas, key, rect, Align::Middle, Point::default());
        has_room
    }

    /// Draws an arrowhead after an interval that ends beyond the axis.
    fn paint_continuation(&self, canvas: &mut Canvas<'_>, key: &str, rect: Rect) {
        let base = Point { x: rect.right() + line::THIN, ..rect.centre };
        let points = [base.moved(0.0, -space::M), base.moved(space::S, 0.0), base.moved(0.0, space::M)];
        let head = Shape::line(&points, Ink::Tone(self.chip.tone), line::THICK);
        canvas.add(Layer::Lines, Item::around(&format!("{key}/continued"), &points).with(head));
    }

    /// Writes the text beside the interval.
    fn label(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, key: &str, rect: Rect, is_over: bool) {
        let chip = &self.chip;
        // A text that is wider than a third of the plot is replaced by its shorter form.
        let is_long = chip.natural_width(canvas) > geometry.plot.width / 3.0;
        let text = if is_long { chip.shorter.as_ref().unwrap_or(&chip.text) } else { &chip.text };
        let label = Chip::from(text.clone()).tone(chip.tone).strong();
        // The label can go beside, above or below the interval. These offsets are measured from the interval's centre.
        let sideways = rect.width / 2.0 + label.natural_width(canvas) / 2.0 + space::L;
        let vertical = geometry.label_offset() - space::XS;
        // This offset aligns the label's right edge with the interval's end. The label then stays clear of a vertical
        // line there, such as a deadline.
        let right_aligned = (rect.width - label.natural_width(canvas)) / 2.0 - space::XS;
        let mut offsets = [
            (sideways, 0.0),
            (-sideways, 0.0),
            (0.0, -vertical),
            (0.0, vertical),
            (right_aligned, -vertical),
            (sideways, -vertical),
            (-sideways, -vertical),
        ];
        // After an interval that is over, the label would seem to name what has followed it.
        offsets.rotate_left(if is_over { 2 } else { 0 });
        let centres = offsets.map(|(x, y)| rect.translated(Point { x, y }).centre);
        let within_plot = centres.into_iter().filter(|centre| centre.x > geometry.plot.left());
        canvas.float(&format!("{}/label", chip.key.as_deref().unwrap_or(key)), label, within_plot.collect());
    }
}
