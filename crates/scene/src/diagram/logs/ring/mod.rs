//! Arranges the logs on a ring. Each card shows its last entries.

mod seats;

use super::heading::{Heading, main_fact, paint_tags};
use super::sides::{Side, Sides};
use super::{EntryLabel, Log, Logs, Slots, WIDE, pills};
use crate::diagram::canvas::Canvas;
use crate::diagram::routing::Division;
use crate::graphics::{as_length, whole};
use crate::layout::{self, Point};
use crate::{Rect, Scene};

/// The sizes of a card, the largest first.
const SIZES: [Size; 8] = [
    Size { width: 296.0, height: 140.0, padding: 18.0, cell: 42.0, pitch: 60.0, gap: 110.0 },
    Size { width: 252.0, height: 124.0, padding: 16.0, cell: 36.0, pitch: 54.0, gap: 84.0 },
    Size { width: 224.0, height: 108.0, padding: 12.0, cell: 30.0, pitch: 50.0, gap: 64.0 },
    Size { width: 188.0, height: 96.0, padding: 10.0, cell: 24.0, pitch: 42.0, gap: 48.0 },
    Size { width: 136.0, height: 78.0, padding: 7.0, cell: 26.0, pitch: 30.5, gap: 44.0 },
    Size { width: 124.0, height: 66.0, padding: 6.0, cell: 19.0, pitch: 37.0, gap: 30.0 },
    Size { width: 88.0, height: 54.0, padding: 5.0, cell: 18.0, pitch: 39.0, gap: 24.0 },
    Size { width: 64.0, height: 40.0, padding: 4.0, cell: 6.0, pitch: 11.0, gap: 12.0 },
];
/// The further sizes of the cards of a small cluster, in a wide and in a narrow view.
const FEW_MAX: usize = 3;
const FEW_WIDE: Size = Size { width: 344.0, height: 156.0, padding: 20.0, cell: 52.0, pitch: 72.0, gap: 130.0 };
const FEW_NARROW: Size = Size { width: 148.0, height: 114.0, padding: 7.0, cell: 38.0, pitch: 42.0, gap: 60.0 };
/// The width of such a cluster in a wide view.
const FEW_WIDTH: f64 = 2.0 * WIDE;
/// The greatest ratio of a ring's width to its height, and of its height to its width.
const STRETCH_MAX: f64 = 2.1;
/// The greatest distance between the centres of two cards, relative to their size, and what each further card adds.
const SPREAD_MAX: f64 = 2.2;
const SPREAD_PER_CARD: f64 = 0.68;
/// The width of the band around a partition line.
const DIVIDER: f64 = 28.0;
/// The greatest distance between the band of the clients and the cards.
const PASSAGE_MAX: f64 = 46.0;
/// The least distance between two cards for a partition line to pass between them.
const CUT_MIN: f64 = 150.0;
/// The height of the status and of a side's title.
const LINE: f64 = 24.0;

#[derive(Clone, Copy)]
struct Size {
    width: f64,
    height: f64,
    padding: f64,
    /// The height of an entry, and the least distance between two.
    cell: f64,
    pitch: f64,
    /// The least gap between two cards.
    gap: f64,
}

/// Where everything is.
struct Ring<'a> {
    sides: Sides<'a>,
    size: Size,
    pill: f64,
    /// The band of the processes that are on no side.
    open: Rect,
    /// The area of each side, and the cards in it.
    areas: Vec<Rect>,
    cards: Vec<(&'a Log, Rect)>,
    /// Whether the cards of a partition's sides are where they are without it.
    is_in_place: bool,
}

pub(super) fn least_height(logs: &Logs, scene: &Scene, width: f64) -> f64 {
    let mut heights = (20..=50).map(|steps| 10.0 * f64::from(steps));
    let fits = |height: &f64| {
        let area = within_margin(logs, Rect::from_top_left(0.0, 0.0, width, *height));
        Ring::with(logs, scene, area, SIZES[SIZES.len() - 1]).is_some()
    };
    heights.find(fits).unwrap_or(f64::INFINITY)
}

/// Draws the ring with the largest cards that fit. Returns whether any do.
pub(super) fn paint(logs: &Logs, canvas: &mut Canvas<'_>, area: Rect) -> bool {
    let area = within_margin(logs, area);
    let mut sizes = SIZES.to_vec();
    if logs.logs.len() <= FEW_MAX {
        sizes.extend([FEW_WIDE, FEW_NARROW]);
        sizes.sort_by(|one, other| other.width.total_cmp(&one.width));
    }
    let Some(ring) = sizes.into_iter().find_map(|size| Ring::with(logs, canvas.sizing.scene, area, size)) else {
        return false;
    };
    let free = pills::paint(canvas, logs, &ring.sides.open, ring.open, ring.pill, None);
    logs.paint_status(canvas, ring.status_line(area, free));
    if ring.sides.is_divided() {
        for (side, own) in ring.sides.all.iter().zip(&ring.areas) {
            let inner = own.expanded(-ring.size.padding);
            let size = if area.width >= WIDE { 15.0 } else { 12.0 };
            // Cards that have stayed in place leave no room at the bottom.
            let is_reversed = is_reversed(*own, ring.areas[0]) && !ring.is_in_place;
            let top = |height: f64| if is_reversed { inner.bottom() - height } else { inner.top() };
            let title = Rect::from_top_left(inner.left(), top(LINE), inner.width, LINE);
            let left = side.paint_title(canvas, logs, title, size) + 8.0;
            let width = inner.right() - left;
            let band = Rect::from_top_left(left, top(pills::height(side.others.len(), width, ring.pill)), width, 0.0);
            pills::paint(canvas, logs, &side.others, band, ring.pill, None);
        }
        canvas.reserved.division = Some(Division::new(canvas.sizing.scene, ring.areas.clone(), ring.sides.largest()));
    }
    for (log, rect) in &ring.cards {
        ring.paint_card(canvas, logs, log, *rect);
    }
    for (log, rect) in &ring.cards {
        ring.paint_seats(canvas, log, *rect, area);
    }
    canvas.routing.token_height = Some((0.23 * ring.size.height).clamp(20.0, 36.0));
    true
}

/// Returns the part of an area that the ring uses.
fn within_margin(logs: &Logs, area: Rect) -> Rect {
    if logs.logs.len() <= FEW_MAX && area.width >= 2.0 * WIDE {
        return Rect::from_top_left(area.centre.x - FEW_WIDTH / 2.0, area.top() + 4.0, FEW_WIDTH, area.height - 18.0);
    }
    let margin = if area.width >= 2.0 * WIDE { 16.0 } else { 3.0 };
    Rect { width: area.width - 2.0 * margin, height: area.height - margin, ..area }
}

impl<'a> Ring<'a> {
    /// Places cards of one size, or returns `None` if they do not fit.
    fn with(logs: &'a Logs, scene: &Scene, area: Rect, size: Size) -> Option<Self> {
        let in_place =
            || Self::of_sides(logs, scene, Sides::whole(logs, scene), area, size)?.cut(Sides::of(logs, scene), area);
        let sides = Sides::of(logs, scene);
        (sides.all.len() == 2).then(in_place).flatten().or_else(|| Self::of_sides(logs, scene, sides, area, size))
    }

    /// Divides a whole ring by a level line, or returns `None` if its cards would have to move for that.
    fn cut(self, mut sides: Sides<'a>, area: Rect) -> Option<Self> {
        let bounds = |side: &Side<'_>| {
            let own = self.cards.iter().filter(|(log, _)| side.logs.iter().any(|own| own.id == log.id));
            own.map(|(_, card)| *card).reduce(Rect::union)
        };
        if bounds(&sides.all[0])?.top() > bounds(&sides.all[1])?.top() {
            sides.all.reverse();
        }
        let above = bounds(&sides.all[0])?.bottom();
        let below = bounds(&sides.all[1])?.top();
        // The title of the upper side is above its cards.
        let top = bounds(&sides.all[0])?.top() - LINE - 10.0;
        if below - above < CUT_MIN || top < self.open.bottom() || sides.all.iter().any(|side| !side.others.is_empty()) {
            return None;
        }
        let line = f64::midpoint(above, below);
        let strip = |top: f64, bottom: f64| Rect::from_top_left(area.left(), top, area.width, bottom - top);
        let areas = vec![strip(top, line - DIVIDER / 4.0), strip(line + DIVIDER / 4.0, area.bottom())];
        Some(Self { sides, areas, is_in_place: true, ..self })
    }

    fn of_sides(logs: &'a Logs, scene: &Scene, mut sides: Sides<'a>, area: Rect, size: Size) -> Option<Self> {
        // The cards move as little as possible when the sides move apart.
        let home = |log: &Log| {
            layout::ring(logs.logs.iter().position(|other| other.id == log.id).unwrap_or(0), logs.logs.len())
        };
        let middle = |side: &Side<'_>| {
            let along = side.logs.iter().map(|log| if is_level(area) { home(log).x } else { home(log).y });
            along.sum::<f64>() / as_length(side.logs.len().max(1))
        };
        sides.all.sort_by(|one, other| middle(one).total_cmp(&middle(other)));
        let is_wide = area.width >= WIDE;
        let pill = if is_wide && size.height > 100.0 { 40.0 } else { (0.42 * size.height).clamp(24.0, 32.0) };
        let is_brief = logs.has_headline() && sides.open.len() == 1 && area.width >= WIDE / 2.0;
        let has_own_line = logs.status.is_some()
            && (area.width < 2.0 * WIDE && !is_brief || sides.is_divided() || scene.cards.len() > logs.logs.len());
        let top = area.top() + if has_own_line { LINE } else { 0.0 };
        let open = Rect::from_top_left(area.left(), top, area.width, pills::height(sides.open.len(), area.width, pill));
        // Beside the first card there is room for a client or two.
        let has_free_corner = area.width / 2.0 - size.width >= 230.0 * as_length(sides.open.len())
            && logs.logs.len() % 2 == 1
            && logs.logs.len() > FEW_MAX;
        let is_beside = sides.open.is_empty() || has_free_corner && !sides.is_divided();
        let passage = if sides.is_divided() { 6.0 } else { (0.8 * size.gap).min(PASSAGE_MAX) };
        let top = if is_beside { top + 6.0 } else { open.bottom() + passage };
        let rest = Rect::from_top_left(area.left(), top, area.width, area.bottom() - top);
        let areas = strips(&sides, rest, is_level(area));
        let mut cards = Vec::new();
        for (side, own) in sides.all.iter().zip(&areas) {
            let mut inner = *own;
            if sides.is_divided() {
                let head = pills::height(side.others.len(), own.width / 2.0, pill).max(LINE) + 0.4 * size.gap;
                inner = own.expanded(-size.padding);
                // Below a line, the title and the clients are at the far edge, out of the way of the messages that end there.
                let skipped = if is_reversed(*own, rest) { 0.5 * size.gap } else { head };
                inner = Rect::from_top_left(inner.left(), inner.top() + skipped, inner.width, inner.height - head);
                let spare = inner.height - skipped + 0.4 * size.gap - size.height;
                if is_reversed(*own, rest) && side.logs.len() <= 2 && spare >= 0.0 {
                    let top = inner.top() + (spare / 2.0).min(0.5 * size.gap);
                    inner = Rect::from_top_left(inner.left(), top, inner.width, size.height);
                } else if is_reversed(*own, rest) {
                    inner = Rect::from_top_left(inner.left(), inner.top(), inner.width, inner.height - skipped);
                }
                if is_wide {
                    // Messages end at the line, and need a way to it.
                    inner = Rect { width: (inner.width - 0.8 * size.gap).max(size.width.min(inner.width)), ..inner };
                }
            } else if logs.has_facts && !is_wide {
                // The seats of the lowest cards are below them.
                inner = Rect::from_top_left(inner.left(), inner.top(), inner.width, inner.height - 0.62 * size.height);
            }
            let count = side.logs.len();
            let mut places = spread(count, inner, size, false).or_else(|| spread(count, inner, size, true))?;
            if sides.is_divided() {
                turn_toward(&mut places, &side.logs.iter().map(|log| home(log)).collect::<Vec<_>>());
            }
            cards.extend(side.logs.iter().copied().zip(places));
        }
        Some(Self { sides, size, pill, open, areas, cards, is_in_place: false })
    }

    /// Returns the place of the status: its own line, or the `free` width beside the pills as far as no card is there.
    fn status_line(&self, area: Rect, free: f64) -> Rect {
        if self.open.top() > area.top() {
            return Rect::from_top_left(area.left(), area.top(), area.width, LINE);
        }
        let beside = Rect::from_top_left(area.left() + 6.0, area.top(), free - 12.0, self.pill);
        if self.cards.iter().all(|(_, card)| card.gap(beside) > 0.0) {
            return beside;
        }
        Rect::from_top_left(area.left(), area.top(), free.min(area.width / 2.0 - self.size.width), LINE)
    }

    fn paint_card(&self, canvas: &mut Canvas<'_>, logs: &Logs, log: &Log, rect: Rect) {
        let Some(card) = canvas.sizing.scene.card(log.id) else { return };
        let Size { padding, cell, pitch, .. } = self.size;
        let inner = rect.centred().expanded(-padding);
        let head = Rect::from_top_left(inner.left(), inner.top(), inner.width, inner.height - cell - 2.0);
        let tagged = Heading::new(canvas, card, rect).with_dial(logs, head, main_fact(&log.facts));

        let line =
            Rect::from_top_left(rect.left() + padding - 1.0, rect.bottom() - padding - cell, inner.width + 2.0, cell);
        let most = u32::try_from(whole(line.width / pitch)).unwrap_or(1);
        let count = most.min((logs.end().max(logs.last_index + 1) - logs.first_index).max(3)).max(1);
        // All cards show the same indices, unless one would then show no entry.
        let last = log.entries.last().map_or(0, |entry| entry.index);
        let mut slots = Slots::new(logs, line, count, logs.end().min(last + count));
        if slots.label == EntryLabel::CommandAndEpoch && !canvas.is_discussed("figure.words.last-entry") {
            slots.label = EntryLabel::Command;
        }
        slots.paint(canvas, logs, log, line);
        paint_tags(canvas, card, tagged, rect);
        canvas.routing.entries = Some(Slots { pitch: slots.pitch.max(40.0), ..slots });
    }
}

/// Returns whether an area is wide enough for the sides of a partition to be beside each other.
fn is_level(area: Rect) -> bool {
    area.width > 1.2 * area.height
}

/// Returns whether a side's area is below the top of `all`.
fn is_reversed(area: Rect, all: Rect) -> bool {
    area.top() > all.top() + 1.0
}

/// Turns the places of a ring so that each is nearest to the direction of its card in `homes`.
fn turn_toward(places: &mut [Rect], homes: &[Point]) {
    let agreement = |turn: &usize| {
        let turned = places.iter().cycle().skip(*turn);
        homes.iter().zip(turned).map(|(home, place)| home.x * place.centre.x + home.y * place.centre.y).sum::<f64>()
    };
    let best = (0..places.len()).rev().max_by(|one, other| agreement(one).total_cmp(&agreement(other)));
    places.rotate_left(best.unwrap_or(0));
}

/// Divides an area among the sides: side by side if it `is_level`, and otherwise from the top.
fn strips(sides: &Sides<'_>, area: Rect, is_level: bool) -> Vec<Rect> {
    // Up to two cards need one column or one line, and more need a ring.
    let weight = |side: &Side<'_>| if side.logs.len() <= 2 { 1.0 } else { 1.1 + 0.2 * as_length(side.logs.len()) };
    let length = if is_level { area.width } else { area.height };
    let unit = (length - DIVIDER * as_length(sides.all.len() - 1)) / sides.all.iter().map(weight).sum::<f64>();
    let mut start = 0.0;
    let strip = |side: &Side<'_>| {
        let own = unit * weight(side);
        let strip = if is_level {
            Rect::from_top_left(area.left() + start, area.top(), own, area.height)
        } else {
            Rect::from_top_left(area.left(), area.top() + start, area.width, own)
        };
        start += own + DIVIDER;
        strip
    };
    sides.all.iter().map(strip).collect()
}

/// Spreads a side's cards over an area, or returns `None` if they would be too close. A ring that `is_widened` has
/// its cards nearer to the sides, which fits larger ones into a narrow area.
fn spread(count: usize, area: Rect, size: Size, is_widened: bool) -> Option<Vec<Rect>> {
    let mut across = area.width - size.width;
    let mut down = area.height - size.height;
    if count > 0 && (across < 0.0 || down < 0.0) {
        return None;
    }
    let is_upright = count == 2 && (across - size.width < 1.5 * (down - size.height));
    let point = |index| if is_upright { layout::on_circle(as_length(index) / 2.0) } else { layout::ring(index, count) };
    let widened = |point: Point| Point { x: point.x * (2.0 - point.x.abs()), ..point };
    let points: Vec<Point> =
        (0..count).map(point).map(|point| if is_widened { widened(point) } else { point }).collect();
    let bounds = Rect::around_points(&points);
    let spread = SPREAD_MAX + SPREAD_PER_CARD * as_length(count.saturating_sub(3));
    across = across.min(spread * size.width);
    if count > 2 {
        across = across.min(STRETCH_MAX * down * bounds.width / bounds.height);
        down = down.min(STRETCH_MAX * across * bounds.height / bounds.width).min(spread * size.width);
    } else {
        down = down.min(SPREAD_MAX * size.height + size.gap / 2.0);
    }
    let part = |at: f64, middle: f64, extent: f64| if extent > 1e-6 { (at - middle) / extent } else { 0.0 };
    let card = |point: &Point| {
        let x = area.centre.x + across * part(point.x, bounds.centre.x, bounds.width);
        let y = area.centre.y + down * part(point.y, bounds.centre.y, bounds.height);
        Rect { centre: Point { x, y }, width: size.width, height: size.height }
    };
    let cards: Vec<Rect> = points.iter().map(card).collect();
    let is_apart = |(index, card): (usize, &Rect)| card.is_clear_of(&cards[..index], size.gap);
    cards.iter().enumerate().all(is_apart).then_some(cards)
}
