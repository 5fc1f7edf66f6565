//! [`Face`]: what is drawn on a node's card or on a client. The page and exported pictures both draw the same face.
//!
//! Unless the diagram draws on a card itself, the card shows the node's name, role and badge, and whatever else its
//! [`Variant`] has room for.
//!
//! The *strip* is the row of cells that shows the end of the node's log.
//!
//! The *badge* is a short text such as the node's term. A *frame* is a larger box that a diagram draws around a card.

use super::Drawing;
use crate::figure::heading::TIMER_ROOM;
use crate::figure::{BadgePlace, CardHeading};
use crate::graphics::card_parts::{background, border, cross, fault_tags, fault_tags_start};
use crate::graphics::scale::{height, line, radius, space, symbol};
use crate::graphics::variant::{CellMetrics, Metrics};
use crate::graphics::{Align, Font, Ink, Item, Shape, TimerMark, Variant, as_length};
use crate::layout::Point;
use crate::{Card, Cell, Gauge, QuorumProgress, Rect, Strip, StripKind, Text, Tone, Translate};
use consistory_kernel::{ProcessId, ProcessStatus};

/// The distance between two dots of a quorum.
const DOT_PITCH: f64 = 11.0;
/// The least space between the strip and the bottom of the card.
const MARGIN_MIN: f64 = 1.0;
/// The greatest quorum that is drawn as dots.
const DOTS_MAX: u16 = 9;

/// The picture of one process.
#[derive(Clone, Debug, PartialEq)]
pub struct Face {
    /// The process.
    pub id: ProcessId,
    /// The border and the content. Within each item, the shapes' coordinates are relative to the item's origin.
    pub drawing: Drawing,
    /// Where the remaining time of [`Card::timer`] is drawn.
    pub timer: Option<TimerMark>,
}

impl Face {
    /// Draws a single card that is not part of a figure. `rect` is in unscaled CSS pixels.
    pub fn of_card(card: &Card, rect: Rect, variant: Variant, translate: Translate<'_>) -> Self {
        let scale = 1.0;
        Boxed { card, rect, outline: rect, variant, mark: None }.face(scale, translate)
    }

    pub(super) fn new(id: ProcessId, items: Vec<Item>, timer: Option<TimerMark>, scale: f64) -> Self {
        let timer = timer.map(|timer| TimerMark { rect: timer.rect.scaled(scale), ..timer });
        Self { id, drawing: Drawing { items, scale, ..Drawing::default() }, timer }
    }
}

/// A node's card together with its box, in unscaled CSS pixels.
pub(super) struct Boxed<'a> {
    pub(super) card: &'a Card,
    pub(super) rect: Rect,
    /// The box of the card's border. If a frame extends the card, this box includes the frame.
    pub(super) outline: Rect,
    pub(super) variant: Variant,
    /// The colour of the border if a violated property marks the node.
    pub(super) mark: Option<Tone>,
}

impl Boxed<'_> {
    pub(super) fn face(&self, scale: f64, translate: Translate<'_>) -> Face {
        let fields = self.card.fields.iter().filter(|_| self.variant.is_roomy());
        let fields: Vec<_> = fields.map(|field| [&field.name, &field.value].map(translate)).collect();
        // A badge that only stands in for the fields would take the role's room.
        let listed = fields.iter().map(|field| field.join("=")).collect::<Vec<_>>().join(" ");
        let badge = Some(translate(&self.card.badge)).filter(|badge| *badge != listed).unwrap_or_default();
        let role = translate(&self.card.shown_role());
        let heading = CardHeading::fit(self.card, &role, &badge, self.variant, self.rect.width);
        let mut item = Item::at("card", self.rect);
        let outline = self.outline.translated(Point { x: -self.rect.centre.x, y: -self.rect.centre.y });
        // A card in a frame has no background of its own, except for the hatching of a paused node.
        if self.outline == self.rect || self.card.status == ProcessStatus::Paused {
            item.shapes = background(self.card, self.rect.centred(), radius::CARD);
        }
        item.shapes.push(border(self.card, outline, radius::CARD, self.mark));
        let timer = self.heading(&mut item, &heading);
        if self.variant.is_roomy() {
            self.footer(&mut item, &fields);
        }
        let mut items = vec![item];
        if !matches!(self.variant, Variant::Heading | Variant::Name)
            && let Some(strip) = &self.card.strip
        {
            items.extend(self.strip(strip, &heading, translate));
        }
        if self.variant != Variant::Name
            && let Some(gauge) = &self.card.gauge
        {
            items.push(self.gauge(gauge, translate));
        }
        let start = fault_tags_start(self.rect, self.outline, self.variant);
        items.extend(fault_tags(self.card, start, translate));
        Face::new(self.card.id, items, timer, scale)
    }

    /// Draws the name, role and badge. The name is preceded by a cross if the node has crashed, or by an empty dial if
    /// a timer is running. Returns the dial, so that the caller can draw the timer's remaining time in it.
    fn heading(&self, item: &mut Item, heading: &CardHeading) -> Option<TimerMark> {
        let card = self.card;
        let inner = self.rect.centred().expanded(-self.variant.inset());
        let Metrics { name_size, name_line: name_y_from_top, line_pitch, .. } = self.variant.metrics();
        let font = Font::bold(name_size);
        // `line_pitch` is the distance between two lines of text. It is `None` if the card has a single, centred line.
        let has_several_lines = line_pitch.is_some();
        let first_line_y = name_y_from_top - self.rect.height / 2.0;
        let line_y = |line: usize| line_pitch.map_or(0.0, |pitch| first_line_y + as_length(line) * pitch);
        let icon_box = Rect::square(Point { x: inner.left() + symbol::CROSS, y: line_y(0) }, symbol::CROSS);
        let mut left = inner.left();
        let mut timer = None;
        if card.status == ProcessStatus::Crashed {
            item.shapes.push(cross(icon_box.centre));
            left += TIMER_ROOM;
        } else if card.timer.is_some() && has_several_lines {
            let mark = TimerMark::new(icon_box.translated(self.rect.centre), card.running_tone());
            item.shapes.push(mark.track(self.rect.centre));
            timer = Some(mark);
            left += TIMER_ROOM;
        }
        let card_right = inner.right() + self.variant.inset();
        let name = font.truncate(&card.name, card_right - left);
        if self.variant == Variant::Name && heading.badge.is_empty() {
            // A name that stands alone is centred.
            left = left.max(-font.width(&name) / 2.0);
        }
        let name_end = left + font.width(&name);
        item.write(name, Point { x: left, y: line_y(0) }, font, Align::Start, card.name_ink());

        let badge_ink = Ink::of_text(if card.is_down() { Tone::Muted } else { card.tone });
        let write_badge = |item: &mut Item, y| {
            item.write(heading.badge.clone(), Point { x: inner.right(), y }, Font::REGULAR, Align::End, badge_ink);
        };
        if !has_several_lines {
            if name_end + space::XS + Font::REGULAR.width(&heading.badge) <= inner.right() {
                write_badge(item, line_y(0));
            }
            return None;
        }
        for (index, line) in heading.role.iter().enumerate() {
            // A raised role starts beside the name, aligned right. Any other role starts below the name.
            if heading.is_role_raised {
                let end = Point { x: inner.right(), y: line_y(index) };
                item.write(line.clone(), end, Font::REGULAR, Align::End, card.role_ink());
            } else {
                let start = Point { x: inner.left(), y: line_y(index + 1) };
                item.write(line.clone(), start, Font::REGULAR, Align::Start, card.role_ink());
            }
        }
        match heading.badge_place {
            BadgePlace::Name => write_badge(item, line_y(0)),
            BadgePlace::Role | BadgePlace::Below => write_badge(item, line_y(heading.lines() - 1)),
            BadgePlace::Edge => {
                // The badge lies on the card's top border, and its halo hides the border behind the text.
                write_badge(item, -self.rect.height / 2.0 - space::XXS);
                if let Some(line) = item.texts.last_mut() {
                    line.has_halo = true;
                }
            }
        }
        timer
    }

    /// Draws the strip: the last cells of the log, preceded by a count such as "+3" if earlier cells are hidden. If the
    /// card has no line of text to spare, the cells are thin stripes.
    fn strip(&self, strip: &Strip, heading: &CardHeading, translate: Translate<'_>) -> Vec<Item> {
        // The height of a cell with text. It is 0 for a variant of card that only has room for stripes.
        let text_cell_height = self.variant.metrics().cell_height;
        let is_filled_by_heading = self.variant == Variant::Mini && heading.lines() > 2;
        let has_room_for_text = text_cell_height > 0.0 && !is_filled_by_heading;
        let height = if has_room_for_text { text_cell_height } else { space::S };
        // A roomy card has its footer below the strip. Other cards have only a margin there. The margin is about a
        // quarter of a text cell's height. If the cells are stripes, the margin is also thinner than a stripe.
        let margin = ((text_cell_height / 4.0).min(height) - 1.0).max(MARGIN_MIN);
        let space_below = if self.variant.is_roomy() { height::ROW } else { margin };
        let top = self.rect.bottom() - space_below - height;
        let CellMetrics { row, cell_min, character, padding, gap } = self.variant.cells();
        // The metrics give the width of a digit in the card's font.
        let width = |text: &str| Font::BOLD.width(text) / Font::BOLD.width("0") * character;
        let mut cells: Vec<_> =
            strip.cells.iter().map(|cell| (cell, cell_min.max(padding + width(&cell.label)))).collect();
        let mut hidden = strip.hidden as usize;
        let count_width = |hidden: usize| if hidden > 0 { width(&format!("+{hidden}")) } else { -gap };
        while !cells.is_empty() && count_width(hidden) + cells.iter().map(|(_, width)| width + gap).sum::<f64>() > row {
            cells.remove(0);
            hidden += 1;
        }
        let mut left = self.rect.left() + self.variant.inset();
        let mut items = Vec::new();
        // The strip starts with the number of hidden cells, or else with a placeholder if it is an empty log.
        let count = (hidden > 0).then(|| format!("+{hidden}"));
        let is_empty_log = strip.holds == StripKind::Log && strip.cells.is_empty();
        let placeholder = || is_empty_log.then(|| translate(&Text::key("stage.empty-log")));
        if has_room_for_text && let Some(text) = count.or_else(placeholder) {
            let mut item = Item::at("earlier", Rect::from_top_left(left, top, Font::REGULAR.width(&text), height));
            item.write_centred(text, Point::default(), Font::REGULAR, Ink::Faint);
            left = item.bounds.right() + gap;
            items.push(item);
        }
        for (cell, width) in cells {
            let mut item = self.cell(cell, Rect::from_top_left(left, top, width, height));
            item.title = Some(format!("{}: {}", cell.index, translate(&cell.title)));
            left += width + gap;
            items.push(item);
        }
        items
    }

    fn cell(&self, cell: &Cell, rect: Rect) -> Item {
        let tone = if self.card.is_down() { Tone::Muted } else { cell.tone };
        let mut item = Item::at(&format!("cell/{}", cell.index), rect);
        let shape = Shape::rounded(rect.centred().expanded(-0.5), radius::CHIP).stroked(Ink::Tone(tone), line::THIN);
        item.shapes.push(if cell.committed { shape.filled(Ink::Tone(tone)) } else { shape.tinted(tone).dashed() });
        if rect.height >= Font::BOLD.size {
            let ink = if cell.committed { Ink::Upon(tone) } else { Ink::Text };
            item.write_centred(cell.label.clone(), Point::default(), Font::BOLD, ink);
        }
        item
    }

    /// Draws the fields that fit, and the progress toward a quorum.
    fn footer(&self, item: &mut Item, fields: &[[String; 2]]) {
        let inner = self.rect.centred().expanded(-self.variant.inset());
        let y = (self.rect.height - height::ROW) / 2.0;
        let mut right = inner.right();
        if let Some(dots) = self.card.dots {
            right = self.dots(item, dots, Point { x: right, y }) - space::L;
        }
        let mut line = String::new();
        for [name, value] in fields {
            let separator = if line.is_empty() { "" } else { ", " };
            let longer = format!("{line}{separator}{name} = {value}");
            if Font::REGULAR.width(&longer) > right - inner.left() {
                break;
            }
            line = longer;
        }
        item.write(line, Point { x: inner.left(), y }, Font::REGULAR, Align::Start, Ink::Soft);
    }

    /// Draws a dot for each member that a quorum needs, filled for those that it has. The dots end at `end`. Returns
    /// the x coordinate at which they start.
    fn dots(&self, item: &mut Item, dots: QuorumProgress, end: Point) -> f64 {
        let ink = Ink::Tone(self.card.running_tone());
        if dots.quorum > DOTS_MAX {
            let count = format!("{}/{}", dots.have, dots.quorum);
            let start = end.x - Font::BOLD.width(&count);
            item.write(count, end, Font::BOLD, Align::End, ink);
            return start;
        }
        let start = end.x - f64::from(dots.quorum) * DOT_PITCH;
        for seat in 0..dots.quorum {
            let centre = Point { x: start + (f64::from(seat) + 0.5) * DOT_PITCH, ..end };
            let fill = if seat < dots.have { ink } else { Ink::Card };
            item.shapes.push(Shape::circle(centre, symbol::DOT).filled(fill).stroked(ink, line::THIN));
        }
        start
    }

    /// Draws a bar along the top edge, with a tick at its limit.
    fn gauge(&self, gauge: &Gauge, translate: Translate<'_>) -> Item {
        let top_edge = self.rect.top_part(0.0);
        // The bar is centred on the card's top edge, and stops short of the corners.
        let rect = Rect { width: top_edge.width - 2.0 * space::XL, height: 2.0 * space::XS, ..top_edge };
        let [filled_width, tick_x] = gauge.percents().map(|percent| rect.width * f64::from(percent) / 100.0);
        let is_over_limit = gauge.have > gauge.mark;
        let tone = if is_over_limit { Tone::Warning } else { self.card.running_tone() };
        // Returns a piece of the gauge that starts at the distance `left` from the gauge's left end.
        let part = |left: f64, width: f64, height: f64| {
            Shape::rounded(Rect::from_top_left(left - rect.width / 2.0, -height / 2.0, width, height), 1.0)
        };
        let mut item = Item::at("gauge", rect);
        item.title = Some(translate(&gauge.says));
        item.shapes = vec![
            part(0.0, rect.width, rect.height).filled(Ink::Card).stroked(Ink::LineStrong, line::THIN),
            part(0.0, filled_width, rect.height).filled(Ink::Tone(tone)),
            // The tick is 2 pixels wide, and twice as tall as the bar.
            part(tick_x - 1.0, 2.0, 2.0 * rect.height).filled(Ink::Soft),
        ];
        item
    }
}
