//! The part of a log's card that is not the log: its border, name, role, epoch and timer.

use super::{Logs, Remark};
use crate::diagram::canvas::Canvas;
use crate::graphics::card_parts::{background, border, cross, tag};
use crate::graphics::{Align, Font, Ink, Item, Shape, TimerMark};
use crate::layout::Point;
use crate::{Arg, Card, Emphasis, Rect, Status, Text, TimerArc, Tone};

/// The length of a timer's bar on a large card.
const BAR: f64 = 52.0;

/// A card whose heading is being drawn. Coordinates are relative to its centre.
pub(super) struct Heading<'c, 'a> {
    canvas: &'c mut Canvas<'a>,
    card: &'c Card,
    item: Item,
}

impl<'c, 'a> Heading<'c, 'a> {
    /// Places a card, and draws its background and border.
    pub(super) fn new(canvas: &'c mut Canvas<'a>, card: &'c Card, rect: Rect) -> Self {
        let radius = (rect.height / 5.5).clamp(6.0, 14.0);
        canvas.place(card.id, rect);
        canvas.describe_process(card.id);
        let mut item = Item::at("card", rect);
        item.shapes = background(card, rect.centred(), radius);
        item.shapes.push(border(card, rect.centred(), radius, canvas.mark(card.id)));
        Self { canvas, card, item }
    }

    /// Draws a large heading of two lines in `area`: name and role, then epoch and timer. A `remark` takes the place of the
    /// epoch and of the timer's name.
    pub(super) fn large(mut self, area: Rect, remark: Option<&Remark>) {
        let size = if area.height >= 70.0 { 24.0 } else { 20.0 };
        let spacing = (0.19 * area.height).min(16.0);
        let first = Point { x: area.left(), y: -spacing + 2.0 };
        let after_name = self.name(first, size) + 0.45 * size;
        self.role(Point { x: after_name, ..first }, area.right(), size * 0.65);
        let mut at = Point { y: spacing + 3.0, ..first };
        if self.card.status == Status::Crashed {
            self.item.shapes.push(cross(Rect::square(Point { x: at.x + 7.0, ..at }, 6.0), 2.5));
            return self.finish();
        }
        if remark.is_none() {
            at.x = self.badge(at, area.right(), Font::bold(14.0)).map_or(at.x, |end| end + 10.0);
        }
        let timer = if remark.is_some() { self.card.timer.as_ref() } else { self.discussed_timer() };
        if timer.is_some() {
            self.timer(Rect::from_top_left(at.x, at.y - 3.0, BAR.min(area.right() - at.x), 6.0));
            at.x += BAR + 7.0;
        }
        if let Some(remark) = remark {
            let (text, font) = remark.fitted(self.canvas, Font::sized(14.0), area.right() - at.x);
            self.item.write(text, at, font, Align::Start, remark.ink());
        } else if let Some(timer) = timer {
            let name = self.canvas.translate(&timer.name);
            if Font::REGULAR.width(&name) <= area.right() - at.x {
                self.item.write(name, at, Font::REGULAR, Align::Start, Ink::Faint);
            }
        }
        self.finish();
    }

    /// Draws a small heading in `area`: name and epoch, with the role between or below them if there is room.
    pub(super) fn small(mut self, area: Rect) {
        let has_two_lines = area.height >= 36.0 && area.width < 140.0;
        let has_bar = area.height >= if has_two_lines { 42.0 } else { 26.0 } && self.discussed_timer().is_some();
        let is_tall = area.height >= 56.0;
        let raised = match (has_bar, is_tall) {
            (true, true) => 7.0,
            (true, false) => 2.0,
            (false, _) => 0.0,
        };
        let first = Point { x: area.left(), y: if has_two_lines { -8.0 } else { 0.0 } - raised };
        let mut left = self.name(first, if area.height >= 30.0 { 16.0 } else { 14.0 }) + 5.0;
        let badge_width = Font::REGULAR.width(&self.canvas.translate(&self.card.badge));
        if has_two_lines {
            self.role(Point { y: 9.0 - raised, ..first }, area.right() + 5.0, 12.0);
        } else if area.width >= 140.0 {
            left = self.role(Point { x: left + 2.0, ..first }, area.right() - badge_width - 6.0, 13.0) + 8.0;
        }
        if self.card.status == Status::Crashed {
            self.item.shapes.push(cross(Rect::square(Point { x: left + 7.0, ..first }, 5.0), 2.2));
        } else {
            self.badge(Point { x: left, ..first }, area.right() + 3.0, Font::REGULAR);
        }
        if has_bar {
            let top = if has_two_lines { 16.0 } else { 8.0 };
            self.timer(Rect::from_top_left(
                area.left(),
                top,
                BAR.min(area.width - 8.0),
                if is_tall { 4.0 } else { 2.5 },
            ));
        }
        self.finish();
    }

    /// Draws the heading of a card on a ring in `area`: name and role, and at the right the epoch inside the timer. Returns `fact` if there is no room for it below them.
    pub(super) fn with_dial<'f>(mut self, logs: &Logs, area: Rect, fact: Option<&'f Remark>) -> Option<&'f Remark> {
        let is_large = area.width >= 160.0;
        let is_tall = !is_large && area.height >= 54.0;
        let radius = if area.width >= 300.0 {
            19.0
        } else if is_large {
            16.0
        } else {
            (area.height / 2.0 - 2.0).min(12.0)
        };
        let dial = Rect::square(Point { x: area.right() - radius - 1.0, y: area.top() + radius + 1.0 }, radius);
        let right = dial.left() - 4.0;
        if is_large {
            let first = Point { x: area.left(), y: dial.centre.y };
            let size = if area.width >= 200.0 { 24.0 } else { 20.0 };
            let left = self.name(first, size) + 0.35 * size;
            self.role(Point { x: left, ..first }, right, size * 0.65);
        } else if area.height >= 30.0 {
            self.name(Point { x: area.left(), y: area.top() + if is_tall { 10.0 } else { 8.0 } }, 16.0);
            self.role(Point { x: area.left(), y: area.top() + if is_tall { 30.0 } else { 24.0 } }, right + 4.0, 12.0);
        } else {
            self.name(Point { x: area.left(), y: dial.centre.y }, 15.0);
        }
        let line = Rect::from_top_left(
            area.left(),
            area.top() + (2.0 * radius).max(if is_tall { 36.0 } else { 32.0 }) + 2.0,
            if is_large { right - area.left() } else { area.width },
            16.0,
        );
        let fact = fact.filter(|fact| line.bottom() > area.bottom() + 0.5 || !self.fact(fact, line));
        if self.card.status == Status::Crashed {
            self.item.shapes.push(cross(dial.expanded(-0.4 * radius), 0.2 * radius));
            self.finish();
            return fact;
        }
        self.timer(dial);
        // The first number of a badge is its epoch.
        if let Some((_, Arg::Number(epoch))) = self.card.badge.args.first() {
            let ink = Ink::of_text(self.card.tone);
            let text = epoch.to_string();
            let font = Font::bold(if is_large && text.len() < 3 { 17.0 } else { 12.0 });
            self.item.write(text, dial.centre, font, Align::Middle, ink);
            let word = self.canvas.translate(&Text::key(logs.epoch_word));
            if is_large {
                self.item.write(
                    word,
                    Point { y: dial.bottom() + 9.0, ..dial.centre },
                    Font::REGULAR,
                    Align::Middle,
                    Ink::Faint,
                );
            } else if area.height >= 30.0
                && right - Font::REGULAR.width(&word) >= area.left() + Font::bold(16.0).width(&self.card.name) + 6.0
            {
                self.item.write(word, Point { x: right, y: area.top() + 9.0 }, Font::REGULAR, Align::End, Ink::Faint);
            }
        }
        self.finish();
        fact
    }

    /// Writes a fact in a line, and returns whether it fits.
    fn fact(&mut self, fact: &Remark, line: Rect) -> bool {
        let text = self.canvas.translate(&fact.text);
        let font = Font { size: if line.width >= 200.0 { 15.0 } else { 12.0 }, is_bold: fact.tone == Tone::Bad };
        let fits = font.width(&text) <= line.width;
        if fits {
            self.item.write(text.clone(), Point { x: line.left(), ..line.centre }, font, Align::Start, fact.ink());
            self.canvas.describe(text);
        }
        fits
    }

    /// Returns the timer of a row, unless a step of the walkthrough is about something else.
    fn discussed_timer(&self) -> Option<&'c TimerArc> {
        self.card.timer.as_ref().filter(|_| self.canvas.is_discussed("figure.words.timers"))
    }

    /// Writes the name, and returns where it ends.
    fn name(&mut self, at: Point, size: f64) -> f64 {
        let font = Font::bold(size);
        self.item.write(self.card.name.clone(), at, font, Align::Start, self.card.name_ink());
        at.x + font.width(&self.card.name)
    }

    /// Writes the role up to `right`, and returns where it ends. A large card has a leader's in a filled pill.
    fn role(&mut self, at: Point, right: f64, size: f64) -> f64 {
        let card = self.card;
        let text = self.canvas.translate(&card.shown_role());
        let is_plain = card.emphasis == Emphasis::Plain && card.status == Status::Up;
        let font = Font { size: size.floor().max(12.0), is_bold: !is_plain };
        let bold = Font::bold(font.size - 1.0);
        let pill = Rect::from_top_left(at.x, at.y - 0.85 * size, bold.width(&text) + 1.4 * size, 1.7 * size);
        if card.emphasis == Emphasis::Strong && card.status == Status::Up && size >= 13.0 && pill.right() <= right {
            self.item.shapes.push(Shape::rounded(pill, pill.height / 2.0).filled(Ink::Tone(card.tone)));
            self.item.write(text, pill.centre, bold, Align::Middle, Ink::Upon(card.tone));
            return pill.right();
        }
        let room = right - at.x;
        // What a role has in parentheses is a detail.
        let shown = if Font::REGULAR.width(&text) <= room {
            &text
        } else {
            text.split(['(', '（']).next().unwrap_or_default().trim_end()
        };
        let fonts = [font, Font { size: 12.0, ..font }];
        let font = fonts.into_iter().find(|font| font.width(shown) <= room).unwrap_or(Font::REGULAR);
        let text = self.canvas.fitted(shown, font, room);
        let end = at.x + font.width(&text);
        self.item.write(text, at, font, Align::Start, card.role_ink());
        end
    }

    /// Writes the epoch if it fits up to `right`, and returns where it ends.
    fn badge(&mut self, at: Point, right: f64, font: Font) -> Option<f64> {
        let text = self.canvas.translate(&self.card.badge);
        let end = at.x + font.width(&text);
        if text.is_empty() || end > right {
            return None;
        }
        self.item.write(text, at, font, Align::Start, Ink::of_text(self.card.tone));
        Some(end)
    }

    fn timer(&mut self, rect: Rect) {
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

/// Draws a node's faults, and a fact, as tags on the top edge of its card. Returns where that edge is free again.
pub(super) fn paint_tags(canvas: &mut Canvas<'_>, card: &Card, fact: Option<&Remark>, rect: Rect) -> f64 {
    let faults = card.health.labels().into_iter().map(|fault| Remark::new(fault.text, Tone::Bad));
    let mut left = rect.left() + 8.0;
    let mut free = rect.left();
    for remark in faults.chain(fact.cloned()) {
        let text = canvas.translate(&remark.text);
        let item = tag(text.clone(), remark.tone, left, rect.top() - 3.0);
        left = item.bounds.right() + 3.0;
        if item.bounds.right() <= canvas.view().right() {
            free = left + 3.0;
            canvas.cover(item.bounds);
            canvas.add_to_face(card.id, Item { key: format!("tag/{}", remark.text.key), ..item });
        }
        canvas.describe(text);
    }
    free
}

/// Returns the fact that a card shows if it has room for only one.
pub(super) fn main_fact(facts: &[Remark]) -> Option<&Remark> {
    facts.iter().find(|fact| fact.tone != Tone::Muted)
}
