//! Draws the *heading* of a node's card in a diagram of logs. The heading is everything except the log: the border, and
//! the node's name, role, epoch and timer.
//!
//! - The *badge* is the epoch in words, such as "term 2".
//! - The *dial* is the epoch's number inside a circular timer. Cards have a dial if they are arranged in a ring.
//! - A *fact* is a short remark on the node's state.
//! - A *tag* is a small rounded label on the top edge of the card.

use super::{Logs, Remark};
use crate::diagram::canvas::Canvas;
use crate::graphics::card_parts::{background, border, cross, cross_in, tag};
use crate::graphics::scale::{client, font_size, height, line, opacity, radius, space};
use crate::graphics::{Align, Font, Ink, Item, Shape, TimerMark};
use crate::layout::Point;
use crate::{Arg, Card, Emphasis, Rect, Text, TimerArc, Tone};
use consistory_kernel::ProcessStatus;

/// The length of a timer's bar.
const BAR_LENGTH: f64 = 52.0;
/// A small heading shows the role beside the name if the heading is at least this wide.
const ONE_LINE_WIDTH: f64 = 140.0;
/// From this width on, a heading on a ring gets a larger dial, and shows the role beside the name.
const LARGE_RING_HEADING_WIDTH: f64 = 160.0;
/// From this width on, a heading on a ring uses the largest fonts.
const LARGEST_RING_HEADING_WIDTH: f64 = 200.0;
/// From this height on, a heading has more space between its lines.
const TALL_HEADING: f64 = 3.0 * height::LINE;

/// A card whose heading is being drawn. Coordinates are relative to its centre.
pub(super) struct Heading<'c, 'a> {
    canvas: &'c mut Canvas<'a>,
    card: &'c Card,
    item: Item,
}

impl<'c, 'a> Heading<'c, 'a> {
    /// Places a card, and draws its background and border.
    pub(super) fn new(canvas: &'c mut Canvas<'a>, card: &'c Card, rect: Rect) -> Self {
        let radius = if rect.height >= TALL_HEADING { radius::AREA } else { radius::CARD };
        canvas.place(card.id, rect);
        canvas.describe(canvas.name(card.id));
        let mut item = Item::at("card", rect);
        item.shapes = background(card, rect.centred(), radius);
        item.shapes.push(border(card, rect.centred(), radius, canvas.mark(card.id)));
        Self { canvas, card, item }
    }

    /// Draws a large heading of two lines in `area`: name and role, then epoch and timer. A `remark` takes the place of
    /// the epoch and of the timer's name.
    pub(super) fn large(mut self, area: Rect, remark: Option<&Remark>) {
        let is_largest = area.height >= 2.0 * height::TALL;
        let heights = if is_largest { [height::TALL, height::ROW] } else { [height::ROW, height::LINE] };
        let [first, mut rest] = area.lines(heights);
        self.write_name_and_role(first, is_largest);
        if self.card.status == ProcessStatus::Crashed {
            self.draw_cross(rest);
            return self.finish();
        }
        if remark.is_none() {
            rest = self.write_badge(rest, Font::HEADING);
        }
        // A heading with a remark always shows the timer, even if the walkthrough's step hides timers.
        let timer = if remark.is_some() { self.card.timer.as_ref() } else { self.shown_timer() };
        if timer.is_some() {
            self.draw_timer(Rect { height: space::M, ..rest.left_part(BAR_LENGTH.min(rest.width)) });
            rest = rest.with_left(rest.left() + BAR_LENGTH + space::M);
        }
        if let Some(remark) = remark {
            let (text, font) = remark.fitted(self.canvas, Font::sized(font_size::BODY), rest.width);
            self.item.write_from_left(text, rest, font, remark.ink());
        } else if let Some(name) = timer.map(|timer| self.canvas.translate(&timer.name))
            && Font::REGULAR.fits(&name, rest.width)
        {
            self.item.write_from_left(name, rest, Font::REGULAR, Ink::Faint);
        }
        self.finish();
    }

    /// Draws a small heading in `area`: name and epoch, with the role between or below them if there is room.
    pub(super) fn small(mut self, area: Rect) {
        let is_role_beside_name = area.width >= ONE_LINE_WIDTH;
        let is_role_below_name = !is_role_beside_name && area.height >= 2.0 * height::LINE;
        // The heading has up to three lines: the name, the role and the timer's bar. An unused line has height 0.
        let role_height = if is_role_below_name { font_size::NAME } else { 0.0 };
        let has_bar = area.height >= height::ROW + role_height && self.shown_timer().is_some();
        let bar_height = if area.height >= TALL_HEADING { space::XL } else { space::M };
        let [name_line, role_line, bar] =
            area.lines([height::LINE, role_height, if has_bar { bar_height } else { 0.0 }]);
        let size = if area.height >= client::HEIGHT { font_size::NAME } else { font_size::BODY };
        let mut rest = self.write_name(name_line.with_right(area.right() + space::XS), size, space::S);
        if is_role_below_name {
            self.write_role(role_line.with_right(area.right() + space::M), font_size::SMALL);
        } else if is_role_beside_name {
            // The role goes between the name and the badge.
            let badge_width = Font::REGULAR.width(&self.canvas.translate(&self.card.badge));
            let role_limit = rest.right() - badge_width - space::XL;
            let room = Rect { height: area.height - space::S, ..rest }.with_right(role_limit);
            let role_end = self.write_role(room.translated(Point { x: space::XS, y: 0.0 }), font_size::BODY);
            rest = rest.with_left(role_end + space::L);
        }
        if self.card.status == ProcessStatus::Crashed {
            self.draw_cross(rest);
        } else if !is_role_below_name && !is_role_beside_name && self.card.has_notable_role() {
            self.squeeze_in_role(rest);
        } else {
            self.write_badge(rest, Font::REGULAR);
        }
        if has_bar {
            self.draw_timer(Rect { height: space::XS, ..bar.left_part(BAR_LENGTH.min(area.width - space::L)) });
        }
        self.finish();
    }

    /// Writes an important role, such as leader, in a heading that has no place reserved for it. `rest` is the part
    /// of the line after the name. The role replaces the badge there if it fits, and otherwise becomes a tag.
    fn squeeze_in_role(&mut self, rest: Rect) {
        let line = rest.with_right(rest.right() + space::XS);
        if !Font::REGULAR.fits(&self.brief_role(), line.width) {
            self.write_badge(rest, Font::REGULAR);
            self.draw_role_tag();
            return;
        }
        let after_role = line.with_left(self.write_role(line, font_size::SMALL) + space::XS);
        if let Some(epoch) = self.epoch()
            && Font::REGULAR.fits(&epoch, after_role.width)
        {
            self.item.write_from_left(epoch, after_role, Font::REGULAR, Ink::of_text(self.card.tone));
        }
    }

    /// Draws the heading of a card on a ring in `area`: name and role, with `fact` below them and the dial at the
    /// right. If `area` has room for only one line, the role goes into `role_line` instead.
    ///
    /// Returns `fact` if it did not fit, so that the caller can show it as a tag.
    pub(super) fn paint_with_dial<'f>(
        mut self,
        logs: &Logs,
        area: Rect,
        role_line: Option<Rect>,
        fact: Option<&'f Remark>,
    ) -> Option<&'f Remark> {
        let is_large = area.width >= LARGE_RING_HEADING_WIDTH;
        let diameter = if is_large { height::TALL } else { (area.height - space::S).min(height::CHIP + space::XXS) };
        // The dial is in the top right corner, one pixel away from the edges.
        let dial = area.expanded(-1.0).right_part(diameter).top_part(diameter);
        let left_of_dial = area.with_right(dial.left() - space::S);
        let line_height = if area.height >= TALL_HEADING { height::LINE + 1.0 } else { font_size::NAME };
        let has_two_lines = !is_large && area.height >= 2.0 * height::TEXT;
        // If the name's line is the only line of text, it is about as tall as the dial.
        let name_line = left_of_dial.top_part(if has_two_lines { line_height } else { diameter + space::XXS });
        // The fact will go into `below`. This area shrinks if the role takes a second line.
        let mut below = area.with_top(name_line.bottom());
        // A word such as "term" may go into `after_name`. Only a heading with two lines has room there.
        let mut after_name = name_line.right_part(0.0);
        if is_large {
            self.write_name_and_role(name_line, area.width >= LARGEST_RING_HEADING_WIDTH);
            below = below.with_right(left_of_dial.right());
        } else if has_two_lines {
            after_name = self.write_name(name_line, font_size::NAME, space::M);
            self.write_role(below.top_part(line_height).with_right(dial.left()), font_size::SMALL);
            below = below.with_top(below.top() + line_height);
        } else {
            self.write_name(name_line, font_size::BODY, 0.0);
            if let Some(line) = role_line {
                // A long role may reach into the padding.
                self.write_role(line.with_right(self.item.bounds.centred().right() - line::REGULAR), font_size::SMALL);
            } else if self.card.has_notable_role() {
                self.draw_role_tag();
            }
        }
        let is_fact_written = match fact {
            Some(fact) if below.height >= height::TEXT => self.write_fact(fact, below.top_part(font_size::NAME)),
            _ => false,
        };
        let unwritten_fact = if is_fact_written { None } else { fact };
        if self.card.status == ProcessStatus::Crashed {
            // A cross replaces the dial.
            let cross_margin = diameter / 5.0;
            self.item.shapes.push(cross_in(dial.expanded(-cross_margin), line::HEAVY));
            self.finish();
            return unwritten_fact;
        }
        self.draw_timer(dial);
        if let Some(text) = self.epoch() {
            let has_few_digits = text.len() < 3;
            let font = Font::bold(if is_large && has_few_digits { font_size::NAME } else { font_size::SMALL });
            self.item.write_centred(text, dial.centre, font, Ink::of_text(self.card.tone));
            let word = self.canvas.translate(&Text::key(logs.epoch_word));
            if is_large {
                let below_dial = Point { y: dial.bottom() + space::L, ..dial.centre };
                self.item.write_centred(word, below_dial, Font::REGULAR, Ink::Faint);
            } else if Font::REGULAR.fits(&word, after_name.width) {
                self.item.write(word, after_name.right_middle(), Font::REGULAR, Align::End, Ink::Faint);
            }
        }
        self.finish();
        unwritten_fact
    }

    /// Returns the number of the epoch, which is the first argument of the badge.
    fn epoch(&self) -> Option<String> {
        let (_, Arg::Number(epoch)) = self.card.badge.args.first()? else { return None };
        Some(epoch.to_string())
    }

    /// Returns the role without any detail in parentheses.
    fn brief_role(&self) -> String {
        let text = self.canvas.translate(&self.card.shown_role());
        text.split(['(', '（']).next().unwrap_or_default().trim_end().to_owned()
    }

    /// Draws the role on the top edge of a card that has no room for it.
    fn draw_role_tag(&mut self) {
        let card = self.item.bounds;
        let tag = tag(self.brief_role(), self.card.running_tone(), card.left(), card.top() - space::M);
        self.canvas.cover(tag.bounds);
        self.canvas.add_to_face(self.card.id, Item { key: "role".to_owned(), ..tag });
    }

    /// Writes a fact in a line, and returns `true`. Returns `false` without writing if the fact is too long. A fact
    /// with a countdown is not written either, because only a tag can show the countdown's bar.
    fn write_fact(&mut self, fact: &Remark, line: Rect) -> bool {
        let text = self.canvas.translate(&fact.text);
        let size = if line.width >= LARGEST_RING_HEADING_WIDTH { font_size::BODY } else { font_size::SMALL };
        let font = Font { size, is_bold: fact.tone == Tone::Bad };
        let fits = font.fits(&text, line.width) && fact.remaining().is_none();
        if fits {
            self.item.write_from_left(text.clone(), line, font, fact.ink());
            self.canvas.describe(text);
        }
        fits
    }

    /// Returns the node's timer, unless the current step of the walkthrough hides timers.
    fn shown_timer(&self) -> Option<&'c TimerArc> {
        if self.canvas.step.keeps("timers") { self.card.timer.as_ref() } else { None }
    }

    fn write_name_and_role(&mut self, line: Rect, is_largest: bool) {
        let rest = self.write_name(line, if is_largest { font_size::HEADLINE } else { font_size::TITLE }, space::L);
        self.write_role(rest, font_size::BODY);
    }

    /// Writes the name, and returns the rest of the line after a gap.
    fn write_name(&mut self, line: Rect, size: f64, gap: f64) -> Rect {
        let rest = self.item.write_from_left(self.card.name.clone(), line, Font::bold(size), self.card.name_ink());
        rest.with_left(rest.left() + gap)
    }

    /// Writes the role, and returns the x coordinate at which it ends. A leader's role is highlighted by a
    /// filled pill. The pill is left out if it does not fit, or if `size` is the smallest font size.
    fn write_role(&mut self, line: Rect, size: f64) -> f64 {
        let card = self.card;
        let text = self.canvas.translate(&card.shown_role());
        let is_leading = card.emphasis == Emphasis::Strong && card.status == ProcessStatus::Up;
        let padding = 2.0 * space::L;
        if is_leading && size > font_size::SMALL && Font::BOLD.fits(&text, line.width - padding) {
            let font = Font::bold(size).shrunk_to_fit(&text, line.width - padding);
            let height = (font.size + space::XL).min(line.height - space::XXS);
            let pill = Rect { height, ..line.left_part(font.width(&text) + padding) };
            self.item.shapes.push(Shape::rounded(pill, height / 2.0).filled(Ink::Tone(card.tone)));
            self.item.write_centred(text, pill.centre, font, Ink::Upon(card.tone));
            return pill.right();
        }
        let wording = if Font::REGULAR.fits(&text, line.width) { text } else { self.brief_role() };
        let is_plain = card.emphasis == Emphasis::Plain && card.status == ProcessStatus::Up;
        let font = Font { size, is_bold: !is_plain }.shrunk_to_fit(&wording, line.width);
        let text = self.canvas.fitted(&wording, font, line.width);
        let after_role = self.item.write_from_left(text, line, font, card.role_ink());
        after_role.left()
    }

    /// Writes the epoch if it fits, and returns the rest of the line.
    fn write_badge(&mut self, line: Rect, font: Font) -> Rect {
        let text = self.canvas.translate(&self.card.badge);
        if text.is_empty() || !font.fits(&text, line.width) {
            return line;
        }
        let rest = self.item.write_from_left(text, line, font, Ink::of_text(self.card.tone));
        rest.with_left(rest.left() + space::L)
    }

    fn draw_cross(&mut self, line: Rect) {
        self.item.shapes.push(cross(line.left_middle().moved(space::M, 0.0)));
    }

    fn draw_timer(&mut self, rect: Rect) {
        if self.card.timer.is_some() {
            let timer = TimerMark::new(rect.translated(self.item.origin), self.card.running_tone());
            self.item.shapes.push(timer.track(self.item.origin));
            self.canvas.set_timer(self.card.id, timer);
        }
    }

    fn finish(self) {
        self.canvas.add_to_face(self.card.id, self.item);
    }
}

/// Draws a node's faults, and a fact, as tags on the top edge of its card. Returns the x coordinate after the last tag.
pub(super) fn paint_tags(canvas: &mut Canvas<'_>, card: &Card, fact: Option<&Remark>, rect: Rect) -> f64 {
    let faults = card.health.labels().into_iter().map(|fault| Remark::new(fault.text, Tone::Bad));
    let mut next_tag_left = rect.left() + space::L;
    let mut tags_end = rect.left();
    for remark in faults.chain(fact.cloned()) {
        let text = canvas.translate(&remark.text);
        let mut item = tag(text.clone(), remark.tone, next_tag_left, rect.top() - space::XS);
        if let Some(remaining_fraction) = remark.remaining() {
            let inner = item.bounds.centred().expanded(-1.0);
            let bar = Shape::rounded(inner.left_part(remaining_fraction * inner.width), inner.height / 2.0);
            item.shapes.push(bar.shaded(Ink::Tone(remark.tone), opacity::PALE));
        }
        next_tag_left = item.bounds.right() + space::XS;
        // A tag that would stick out of the view is only described, not drawn.
        if item.bounds.right() <= canvas.view().right() {
            tags_end = next_tag_left + space::XS;
            canvas.cover(item.bounds);
            canvas.add_to_face(card.id, Item { key: format!("tag/{}", remark.text.key), ..item });
        }
        canvas.describe(text);
    }
    tags_end
}

/// Returns the fact that a card shows if it has room for only one. Muted facts are details, and are skipped.
pub(super) fn main_fact(facts: &[Remark]) -> Option<&Remark> {
    facts.iter().find(|fact| fact.tone != Tone::Muted)
}
