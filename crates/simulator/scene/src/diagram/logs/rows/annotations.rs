//! Draws what surrounds the rows of logs: indices, brackets, the arrows of a replication chain, seats and facts.
//!
//! A quorum is drawn as a row of circles, called *seats*. Each node that joins the quorum fills one seat. A *fact* is a
//! short remark on a node's state.

use super::{MEDIUM_ROW, Rows, SEATS_GAP};
use crate::diagram::bracket;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::logs::{Log, Remark, Slots};
use crate::graphics::scale::{font_size, height, line, space, symbol};
use crate::graphics::{Align, Font, Ink, Item, Shape, from_middle};
use crate::layout::Point;
use crate::{Rect, Text};
use consistory_kernel::ProcessId;

impl Rows<'_> {
    /// Draws the seats of the first two quorums below the logs.
    pub(super) fn paint_seats_below(&self, canvas: &mut Canvas<'_>, band: Rect) {
        let quorums: Vec<_> = self.logs.logs.iter().flat_map(|log| &log.seats).take(2).collect();
        let line = band.bottom_part(band.height.min(height::ROW));
        for (seats, place) in quorums.iter().zip(line.columns(quorums.len(), 0.0)) {
            for item in seats.items(canvas, place) {
                canvas.add(Layer::Content, item);
            }
        }
    }

    /// Draws the seats of each node's first quorum in the gap below the node's heading. The last node has no gap below
    /// it, so its seats go above its heading.
    pub(super) fn paint_seats_in_gaps(&self, canvas: &mut Canvas<'_>) {
        for (position, log) in self.logs.logs.iter().enumerate() {
            let (Some(seats), Some(card)) = (log.seats.first(), canvas.card(log.id)) else { continue };
            let height = SEATS_GAP - space::L;
            let is_last = position + 1 == self.logs.logs.len();
            let top = if is_last { card.top() - height - space::M } else { card.bottom() + space::XXS };
            // The seats may be somewhat wider than the heading.
            let width_max = self.heading_width + SEATS_GAP;
            let place = Rect::from_top_left(card.left() + space::XXS, top, width_max, height);
            if canvas.is_free(place) {
                let seat_radius = space::XL;
                let seats_width = seats.size(canvas, seat_radius, place.width).width;
                let place = place.left_part(seats_width.max(self.heading_width));
                for item in seats.items(canvas, place) {
                    canvas.add(Layer::Content, Item { owner: Some(log.id), ..item });
                }
                canvas.cover(place.expanded(-space::XXS));
            }
        }
    }

    pub(super) fn paint_indices(&self, canvas: &mut Canvas<'_>, slots: &Slots, line: Rect) {
        let font = Font::sized(self.font_size());
        let mut item = Item::new("axis", line);
        let word = canvas.translate(&Text::key(self.logs.index_word));
        item.write(word, Point { x: slots.left - space::L, ..line.centre }, font, Align::End, Ink::Faint);
        let widest = font.width(&slots.indices.end.to_string());
        // If the numbers would touch, only every second one is written.
        let step = if widest + space::XS > slots.pitch { 2 } else { 1 };
        for index in slots.indices.clone().step_by(step) {
            item.write_centred(index.to_string(), Point { x: slots.middle(index), ..line.centre }, font, Ink::Faint);
        }
        canvas.add(Layer::Content, item);
    }

    /// Draws the brackets and the chain at the left of the cards.
    pub(super) fn paint_margin(&self, canvas: &mut Canvas<'_>) {
        let depth = if self.is_wide { bracket::DEPTH } else { bracket::DEPTH_MIN };
        let ids: Vec<ProcessId> = self.logs.logs.iter().map(|log| log.id).collect();
        for (level, bracket) in self.logs.brackets.iter().enumerate() {
            bracket.paint(canvas, &ids, level, depth);
        }
        for link in self.logs.chain.iter().flat_map(|chain| chain.windows(2)) {
            let (Some(from), Some(to)) = (canvas.card(link[0]), canvas.card(link[1])) else { continue };
            // The arrow leaves one card to the left, runs along the margin, and enters the next card. Arrows that go
            // down are nearer to the cards than those that go up, so that they do not overlap.
            let direction = (to.centre.y - from.centre.y).signum();
            // Each end is moved from its card's middle by a fifth of the card's height. This keeps a card's incoming
            // and outgoing arrows apart.
            let start = Point { x: from.left() - 1.0, y: from.centre.y + direction * from.height / 5.0 };
            let end = Point { x: to.left() - space::XXS, y: to.centre.y - direction * to.height / 5.0 };
            let margin_left = from.left() - depth;
            let goes_down = direction > 0.0;
            let indent = if goes_down { depth / 3.0 } else { space::XXS };
            let margin_x = margin_left + indent;
            let corner = Point { x: margin_x, ..end };
            let shaft_end = Point { x: end.x - space::S, ..end };
            let shaft =
                Shape::line(&[start, Point { x: margin_x, ..start }, corner, shaft_end], Ink::Soft, line::THICK);
            let head = Shape::arrowhead(corner, end, if self.is_wide { space::XL } else { symbol::ARROWHEAD });
            let item = Item::around(&format!("chain/{}/{}", link[0].0, link[1].0), &[start, corner]);
            canvas.add(Layer::Lines, item.with(shaft).with(head.filled(Ink::Soft)));
            canvas.describe(format!("{} → {}", canvas.name(link[0]), canvas.name(link[1])));
        }
    }
}

pub(super) fn paint_facts(canvas: &mut Canvas<'_>, log: &Log, area: Rect) {
    let font = Font::sized(if area.height >= MEDIUM_ROW { font_size::BODY } else { font_size::SMALL });
    // A fact may belong to an optional detail of the figure. A step of the walkthrough can hide such details.
    let visible = log.facts.iter().filter(|fact| fact.detail.is_none_or(|detail| canvas.step.keeps(detail)));
    if let Some((fact, filled_fraction)) = visible.clone().find_map(|fact| Some((fact, fact.remaining()?))) {
        return paint_countdown(canvas, log, fact, filled_fraction, area);
    }
    let line_count = if area.height >= 2.0 * height::TEXT + space::XXS { 2 } else { 1 };
    let facts: Vec<_> = visible.take(line_count).collect();
    // The item's coordinates are relative to the centre of `area`.
    let mut item = Item::at("facts", area);
    for (index, fact) in facts.iter().enumerate() {
        let (text, font) = fact.fitted(canvas, font, area.width);
        let y = from_middle(index, facts.len(), font.line_height());
        item.write(text, Point { x: text_left(area), y }, font, Align::Start, fact.ink());
    }
    canvas.add_to_face(log.id, item);
}

/// Returns the x coordinate at which a fact's text starts, relative to the centre of `area`.
fn text_left(area: Rect) -> f64 {
    space::L - area.width / 2.0
}

/// Draws a fact above a bar that is filled to `filled_fraction`.
fn paint_countdown(canvas: &mut Canvas<'_>, log: &Log, fact: &Remark, filled_fraction: f64, area: Rect) {
    let mut item = Item::at("facts", area);
    let thickness = (area.height - height::LINE).clamp(space::XS, space::XL);
    let [line, bar] = area.centred().with_left(text_left(area)).lines([height::TEXT + space::XXS, thickness]);
    let (text, font) = fact.fitted(canvas, Font::BOLD, line.width);
    item.write_from_left(text, line, font, fact.ink());
    let track = Shape::rounded(bar, thickness / 2.0).filled(Ink::Line);
    let filled = Shape::rounded(bar.left_part(filled_fraction * bar.width), thickness / 2.0);
    canvas.add_to_face(log.id, item.with(track).with(filled.filled(Ink::Tone(fact.tone))));
}
