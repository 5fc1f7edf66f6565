//! Arranges the logs on a ring. Each card shows its last entries.
//!
//! During a partition, the cards stay in place if a horizontal line can separate the sides. Otherwise each side gets an
//! area with a ring of its own.
//!
//! A *pill* is the small box of a client or of a node without a log. *Seats* show a quorum as circles that its members
//! fill. The *status* is a line of text about the whole cluster.

mod seats;

use super::heading::{Heading, main_fact, paint_tags};
use super::sides::{Side, Sides};
use super::{EntryLabel, Log, Logs, Slots, pills};
use crate::diagram::canvas::Canvas;
use crate::diagram::routing::Division;
use crate::graphics::scale::{TOLERANCE, breakpoint, client, font_size, height, space};
use crate::graphics::{Length, Stack, as_length, floor_count};
use crate::layout::{self, Point};
use crate::{Rect, Scene, sort};
use core::ops::RangeInclusive;

/// The sizes of a card, the largest first.
const SIZES: [Size; 8] = [
    Size { width: 296.0, height: 140.0, padding: 18.0, entry_height: 42.0, pitch: 60.0, gap: 110.0 },
    Size { width: 252.0, height: 124.0, padding: 16.0, entry_height: 36.0, pitch: 54.0, gap: 84.0 },
    Size { width: 224.0, height: 108.0, padding: 12.0, entry_height: 30.0, pitch: 50.0, gap: 64.0 },
    Size { width: 188.0, height: 96.0, padding: 10.0, entry_height: 24.0, pitch: 42.0, gap: 48.0 },
    Size { width: 136.0, height: 78.0, padding: 7.0, entry_height: 26.0, pitch: 30.5, gap: 44.0 },
    Size { width: 124.0, height: 66.0, padding: 6.0, entry_height: 19.0, pitch: 37.0, gap: 30.0 },
    Size { width: 88.0, height: 54.0, padding: 5.0, entry_height: 18.0, pitch: 39.0, gap: 24.0 },
    Size { width: 64.0, height: 40.0, padding: 4.0, entry_height: 6.0, pitch: 11.0, gap: 12.0 },
];
/// The greatest number of nodes in a small cluster.
const FEW_MAX: usize = 3;
/// A further size for a small cluster, which suits a wide view.
const FEW_WIDE: Size = Size { width: 344.0, height: 156.0, padding: 20.0, entry_height: 52.0, pitch: 72.0, gap: 130.0 };
/// A further size for a small cluster, which suits a narrow view.
const FEW_NARROW: Size = Size { width: 148.0, height: 114.0, padding: 7.0, entry_height: 38.0, pitch: 42.0, gap: 60.0 };
/// The greatest ratio of a ring's width to its height, and of its height to its width.
const STRETCH_MAX: f64 = 2.1;
/// The greatest distance between the centres of two cards in a ring of up to three, relative to the size of a card.
const SPREAD_MAX: f64 = 2.2;
/// What each further card adds to [`SPREAD_MAX`].
const SPREAD_PER_CARD: f64 = 0.68;
/// The width of the band around a partition line.
const DIVIDER_WIDTH: f64 = 28.0;
/// The greatest distance between the band of the clients and the cards.
const PASSAGE_MAX: f64 = 46.0;
/// The least distance between two cards for a partition line to pass between them.
const CUT_GAP_MIN: f64 = 150.0;
/// The height of the status and of a side's title.
const TEXT_LINE_HEIGHT: f64 = height::CHIP + space::XXS;
/// The heights that are tried in search of the least height at which a ring fits.
const HEIGHTS: RangeInclusive<u32> = 200..=500;
/// The difference between two heights that are tried.
const HEIGHT_STEP: usize = 10;
/// The room between a card and the edge of its side, relative to the gap between cards.
const CLEARANCE_PER_GAP: f64 = 0.4;
/// The height of a small pill, relative to that of a card.
const PILL_PER_CARD_HEIGHT: f64 = 0.42;
/// The room for seats below the lowest cards, relative to the height of a card.
const SEATS_PER_CARD_HEIGHT: f64 = 0.62;
/// The ratio of width to height above which the sides of a partition are beside each other.
const SIDE_BY_SIDE_ASPECT: f64 = 1.2;
/// The sides of a partition divide the area in proportion to their shares. The share is 1 for a side with one or two
/// cards. A side with more cards forms a ring, and has this share plus [`RING_SHARE_PER_CARD`] for each card.
const RING_SHARE: f64 = 1.1;
/// What each card adds to [`RING_SHARE`].
const RING_SHARE_PER_CARD: f64 = 0.2;
/// Two cards go side by side only if that leaves this many times as much room between them as stacking them does.
const SIDE_BY_SIDE_ADVANTAGE: f64 = 1.5;
/// The least number of slots for entries on a card, if they fit.
const SLOTS_MIN: u32 = 3;

#[derive(Clone, Copy)]
struct Size {
    width: f64,
    height: f64,
    padding: f64,
    entry_height: f64,
    /// The least distance from one entry to the next.
    pitch: f64,
    /// The least gap between two cards.
    gap: f64,
}

impl Size {
    /// Returns whether a card has room for its role besides its entries.
    fn has_role(self) -> bool {
        self.height - 2.0 * self.padding - self.entry_height - space::XXS >= 2.0 * height::TEXT
    }

    /// Returns the size of a card without entries. A small card keeps its size, and shows its role instead.
    fn without_entries(self) -> Self {
        if self.has_role() { Self { height: self.height - self.entry_height, entry_height: 0.0, ..self } } else { self }
    }

    /// Returns the room that messages need between a card and the edge of its side.
    fn clearance(self) -> f64 {
        CLEARANCE_PER_GAP * self.gap
    }
}

/// The layout of the figure for one size of card.
struct Ring<'a> {
    sides: Sides<'a>,
    size: Size,
    pill_height: f64,
    /// The horizontal strip for the pills that belong to no side of a partition. Without a partition, it has all pills.
    neutral_band: Rect,
    /// The area of each side.
    areas: Vec<Rect>,
    cards: Vec<(&'a Log, Rect)>,
    /// Whether there is a partition, but the cards keep their positions on the undivided ring.
    is_in_place: bool,
}

pub(super) fn least_height(logs: &Logs, scene: &Scene, width: f64) -> f64 {
    let mut heights = HEIGHTS.step_by(HEIGHT_STEP).map(f64::from);
    let fits = |height: &f64| {
        let area = within_margin(logs, Rect::from_top_left(0.0, 0.0, width, *height));
        Ring::with_card_size(logs, scene, area, SIZES[SIZES.len() - 1]).is_some()
    };
    heights.find(fits).unwrap_or(f64::INFINITY)
}

/// Draws the ring with the largest cards that fit. Returns `false`, and draws nothing, if no size fits.
pub(super) fn paint(logs: &Logs, canvas: &mut Canvas<'_>, area: Rect) -> bool {
    let area = within_margin(logs, area);
    let mut sizes = SIZES.to_vec();
    if logs.logs.len() <= FEW_MAX {
        sizes.extend([FEW_WIDE, FEW_NARROW]);
        sort::by(&mut sizes, |one, other| other.width.total_cmp(&one.width));
    }
    let fitting = sizes.into_iter().find_map(|size| Ring::with_card_size(logs, canvas.sizing.scene, area, size));
    let Some(ring) = fitting else { return false };
    let free_width = pills::paint(canvas, logs, &ring.sides.neutral, ring.neutral_band, ring.pill_height, None);
    logs.paint_status(canvas, ring.status_line(area, free_width));
    if ring.sides.is_divided() {
        for (side, side_area) in ring.sides.all.iter().zip(&ring.areas) {
            let inner = side_area.expanded(-ring.size.padding);
            let size = if area.width >= breakpoint::WIDE { font_size::BODY } else { font_size::SMALL };
            // A lower side has its title at the bottom. But if the cards keep their positions, there is no room there.
            let is_title_at_bottom = is_lower_side(*side_area, ring.areas[0]) && !ring.is_in_place;
            // The side's title and its pills share one strip. This returns the strip's top for a given height.
            let strip_top = |height: f64| if is_title_at_bottom { inner.bottom() - height } else { inner.top() };
            let title = Rect::from_top_left(inner.left(), strip_top(TEXT_LINE_HEIGHT), inner.width, TEXT_LINE_HEIGHT);
            let left = side.paint_title(canvas, logs, title, size) + space::L;
            let width = inner.right() - left;
            let band_height = pills::height(side.others.len(), width, ring.pill_height);
            let band = Rect::from_top_left(left, strip_top(band_height), width, 0.0);
            pills::paint(canvas, logs, &side.others, band, ring.pill_height, None);
        }
        canvas.reserved.division = Some(Division::new(canvas.sizing.scene, ring.areas.clone(), ring.sides.largest()));
    }
    for (log, rect) in &ring.cards {
        ring.paint_card(canvas, logs, log, *rect);
    }
    for (log, rect) in &ring.cards {
        ring.paint_seats(canvas, log, *rect, area);
    }
    // The labels of messages grow with the cards: a label is about a quarter as high as a card.
    canvas.routing.label_height =
        Some((ring.size.height / 4.0 - space::XXS).clamp(height::LINE + space::XXS, height::TALL));
    true
}

/// Returns the part of an area that the ring uses.
fn within_margin(logs: &Logs, area: Rect) -> Rect {
    if logs.logs.len() <= FEW_MAX && area.width >= breakpoint::FULL {
        let shortened = area.with_top(area.top() + space::S).with_bottom(area.bottom() - space::XL);
        return Rect { width: breakpoint::FULL, ..shortened };
    }
    let margin = if area.width >= breakpoint::FULL { space::XXL } else { space::XS };
    area.inset(margin, margin / 2.0)
}

impl<'a> Ring<'a> {
    /// Places cards of one size, or returns `None` if they do not fit.
    fn with_card_size(logs: &'a Logs, scene: &Scene, area: Rect, size: Size) -> Option<Self> {
        let size = if logs.has_entries { size } else { size.without_entries() };
        let sides = Sides::of(logs, scene);
        // The cards stay in place if a straight line can separate the two sides.
        if sides.all.len() == 2
            && let Some(whole) = Self::of_sides(logs, scene, Sides::whole(logs, scene), area, size)
            && let Some(divided) = whole.cut(Sides::of(logs, scene), area)
        {
            return Some(divided);
        }
        Self::of_sides(logs, scene, sides, area, size)
    }

    /// Divides a whole ring by a horizontal line, or returns `None` if its cards would have to move for that.
    fn cut(self, mut sides: Sides<'a>, area: Rect) -> Option<Self> {
        let bounds = |side: &Side<'_>| {
            let members = self.cards.iter().filter(|(log, _)| side.logs.iter().any(|member| member.id == log.id));
            members.map(|(_, card)| *card).reduce(Rect::union)
        };
        if bounds(&sides.all[0])?.top() > bounds(&sides.all[1])?.top() {
            sides.all.reverse();
        }
        let upper_bottom = bounds(&sides.all[0])?.bottom();
        let lower_top = bounds(&sides.all[1])?.top();
        // The title of the upper side is above its cards.
        let top = bounds(&sides.all[0])?.top() - TEXT_LINE_HEIGHT - space::L;
        let has_room = lower_top - upper_bottom >= CUT_GAP_MIN && top >= self.neutral_band.bottom();
        if !has_room || sides.all.iter().any(|side| !side.others.is_empty()) {
            return None;
        }
        let line = f64::midpoint(upper_bottom, lower_top);
        let areas = vec![area.with_top(top).with_bottom(line - space::L), area.with_top(line + space::L)];
        Some(Self { sides, areas, is_in_place: true, ..self })
    }

    /// Gives each side an area and spreads its cards in it. Returns `None` if the cards do not fit.
    fn of_sides(logs: &'a Logs, scene: &Scene, mut sides: Sides<'a>, area: Rect, size: Size) -> Option<Self> {
        // A card's *home* is its position on the undivided ring, relative to the centre. The sides are sorted by the
        // mean of their cards' homes, so that the cards move as little as possible when a partition starts.
        let home = |log: &Log| {
            layout::ring(logs.logs.iter().position(|other| other.id == log.id).unwrap_or(0), logs.logs.len())
        };
        let mean_home = |side: &Side<'_>| {
            let coordinates = side.logs.iter().map(|log| if is_side_by_side(area) { home(log).x } else { home(log).y });
            coordinates.sum::<f64>() / as_length(side.logs.len().max(1))
        };
        sort::by(&mut sides.all, |one, other| mean_home(one).total_cmp(&mean_home(other)));
        let is_wide = area.width >= breakpoint::WIDE;
        let pill_height = if is_wide && size.entry_height > height::ROW {
            height::TWO_LINES
        } else {
            (PILL_PER_CARD_HEIGHT * size.height).clamp(TEXT_LINE_HEIGHT, height::TALL - space::XXS)
        };
        // The status shares the line of the pills if there is room. A very wide area always has room. A narrower area
        // has room only for a headline beside a single pill.
        let fits_beside_one_pill =
            logs.has_headline() && sides.neutral.len() == 1 && area.width >= breakpoint::WIDE / 2.0;
        let has_room_beside_pills = area.width >= breakpoint::FULL || fits_beside_one_pill;
        let has_nodes_without_log = scene.cards.len() > logs.logs.len();
        let has_status_line =
            logs.status.is_some() && (!has_room_beside_pills || sides.is_divided() || has_nodes_without_log);
        let top = area.top() + if has_status_line { TEXT_LINE_HEIGHT } else { 0.0 };
        let band_height = pills::height(sides.neutral.len(), area.width, pill_height);
        let neutral_band = Rect::from_top_left(area.left(), top, area.width, band_height);
        // A ring with an odd number of cards has one card at its top, and may have room for pills in the corner beside
        // it.
        let corner_width = area.width / 2.0 - size.width;
        let width_for_pills = (client::WIDTH + 4.0 * space::XXL) * as_length(sides.neutral.len());
        let has_free_corner = corner_width >= width_for_pills && logs.logs.len() % 2 == 1 && logs.logs.len() > FEW_MAX;
        let starts_level_with_pills = sides.neutral.is_empty() || (has_free_corner && !sides.is_divided());
        let passage = if sides.is_divided() { space::M } else { (2.0 * size.clearance()).min(PASSAGE_MAX) };
        let top = if starts_level_with_pills { top + space::M } else { neutral_band.bottom() + passage };
        let rest = area.with_top(top);
        let areas = strips(&sides, rest, is_side_by_side(area));
        let mut cards = Vec::new();
        for (side, side_area) in sides.all.iter().zip(&areas) {
            let inner = if sides.is_divided() {
                let title_height =
                    pills::height(side.others.len(), side_area.width / 2.0, pill_height).max(TEXT_LINE_HEIGHT);
                let inner =
                    cards_area(*side_area, size, side.logs.len(), title_height, is_lower_side(*side_area, rest));
                // Messages end at the partition line, and need room on their way to it.
                let narrowed = (inner.width - 2.0 * size.clearance()).max(size.width.min(inner.width));
                if is_wide { Rect { width: narrowed, ..inner } } else { inner }
            } else if logs.has_facts && !is_wide {
                // The seats of the lowest cards are below them.
                side_area.top_part(side_area.height - SEATS_PER_CARD_HEIGHT * size.height)
            } else {
                *side_area
            };
            let count = side.logs.len();
            let mut places = spread(count, inner, size, Outline::Ellipse)
                .or_else(|| spread(count, inner, size, Outline::Widened))?;
            if sides.is_divided() {
                turn_toward(&mut places, &side.logs.iter().map(|log| home(log)).collect::<Vec<_>>());
            }
            cards.extend(side.logs.iter().copied().zip(places));
        }
        Some(Self { sides, size, pill_height, neutral_band, areas, cards, is_in_place: false })
    }

    /// Returns the box of the status. The status may have a line of its own above the pills. Otherwise it uses the
    /// `free_width` that the pills leave in their line, or less if a card is in the way.
    fn status_line(&self, area: Rect, free_width: f64) -> Rect {
        if self.neutral_band.top() > area.top() {
            return area.top_part(TEXT_LINE_HEIGHT);
        }
        let beside = area.top_part(self.pill_height).left_part(free_width).inset(space::M, 0.0);
        if self.cards.iter().all(|(_, card)| card.gap(beside) > 0.0) {
            return beside;
        }
        area.top_part(TEXT_LINE_HEIGHT).left_part(free_width.min(area.width / 2.0 - self.size.width))
    }

    fn paint_card(&self, canvas: &mut Canvas<'_>, logs: &Logs, log: &Log, rect: Rect) {
        let Some(card) = canvas.sizing.scene.card(log.id) else { return };
        let Size { padding, entry_height, pitch, .. } = self.size;
        let inner = rect.centred().expanded(-padding);
        let head = inner.top_part(inner.height - entry_height - space::XXS);
        // In an election, the role matters more than the entries.
        let is_role_below =
            !self.size.has_role() && entry_height >= height::TEXT && logs.is_election(canvas.sizing.scene);
        let role_line = is_role_below.then(|| inner.bottom_part(entry_height));
        // Draws the heading. If the fact does not fit there, it is returned, and is later drawn as a tag.
        let unwritten_fact =
            Heading::new(canvas, card, rect).paint_with_dial(logs, head, role_line, main_fact(&log.facts));
        if is_role_below || !logs.has_entries {
            paint_tags(canvas, card, unwritten_fact, rect);
            return;
        }

        let line = rect.inset(padding - 1.0, padding).bottom_part(entry_height);
        let fitting = u32::try_from(floor_count(line.width / pitch)).unwrap_or(1);
        let needed = logs.end().max(logs.last_index + 1) - logs.first_index;
        let count = fitting.min(needed.max(SLOTS_MIN)).max(1);
        // All cards normally show the same indices. A log that is far behind would then have no entry in view. Its card
        // shows earlier indices instead, starting with the log's last entry.
        let last = log.entries.last().map_or(0, |entry| entry.index);
        let window_end = logs.end().min(last + count);
        let mut slots = Slots::new(logs, line, count, window_end);
        if slots.label == EntryLabel::CommandAndEpoch && !canvas.step.keeps("epochs") {
            slots.label = EntryLabel::Command;
        }
        slots.paint(canvas, logs, log, line);
        paint_tags(canvas, card, unwritten_fact, rect);
        // The entries that a message carries are drawn like these slots, but with a minimum width.
        canvas.routing.entries = Some(Slots { pitch: slots.pitch.max(height::TWO_LINES), ..slots });
    }
}

/// Returns the part of a side's area that holds its `count` cards.
///
/// The side's title and clients normally take the top of the area. If the side is below the partition line
/// (`is_lower`), they take the bottom instead, away from the messages that end at the line.
fn cards_area(side_area: Rect, size: Size, count: usize, title_height: f64, is_lower: bool) -> Rect {
    let title_room = title_height + size.clearance();
    let padded = side_area.expanded(-size.padding);
    let height_without_title = padded.height - title_room;
    if !is_lower {
        return padded.with_top(padded.top() + title_room).top_part(height_without_title);
    }
    // The cards keep this distance from the top, where the partition line is.
    let top_margin = 0.5 * size.gap;
    let shifted_down = padded.with_top(padded.top() + top_margin).top_part(height_without_title);
    // Shifting the box down has moved its bottom into the title's room, so the same distance is cut off there.
    let height_for_cards = shifted_down.height - top_margin;
    // One or two cards can be in a single line. That line may also use the clearance above the title. If there is
    // spare height, the line moves further down, away from the partition line.
    let spare_height = height_for_cards + size.clearance() - size.height;
    if count <= 2 && spare_height >= 0.0 {
        let further_margin = (spare_height / 2.0).min(top_margin);
        shifted_down.with_top(shifted_down.top() + further_margin).top_part(size.height)
    } else {
        shifted_down.top_part(height_for_cards)
    }
}

/// Returns whether an area is wide enough for the sides of a partition to be beside each other.
fn is_side_by_side(area: Rect) -> bool {
    area.width > SIDE_BY_SIDE_ASPECT * area.height
}

/// Returns whether a side is below another side. The top edge of `topmost` is where the highest side starts.
fn is_lower_side(side_area: Rect, topmost: Rect) -> bool {
    side_area.top() > topmost.top() + 1.0
}

/// Rotates the list of places, so that the cards end up close to where they are without a partition. `homes` has each
/// card's direction from the centre of the undivided ring.
fn turn_toward(places: &mut [Rect], homes: &[Point]) {
    // The sum of the dot products is greatest where the places point in the directions of the homes.
    let agreement = |turn: &usize| {
        let turned = places.iter().cycle().skip(*turn);
        homes.iter().zip(turned).map(|(home, place)| home.x * place.centre.x + home.y * place.centre.y).sum::<f64>()
    };
    // `max_by` returns the last of equal maxima, so the reversed order prefers the smallest turn.
    let best = (0..places.len()).rev().max_by(|one, other| agreement(one).total_cmp(&agreement(other)));
    places.rotate_left(best.unwrap_or(0));
}

/// Divides an area among the sides: from the left if `is_side_by_side`, and otherwise from the top.
fn strips(sides: &Sides<'_>, area: Rect, is_side_by_side: bool) -> Vec<Rect> {
    // A side's share of the area. Up to two cards need only one column or one line. More cards need a ring, which
    // grows with their number.
    let weight = |side: &Side<'_>| {
        if side.logs.len() <= 2 { 1.0 } else { RING_SHARE + RING_SHARE_PER_CARD * as_length(side.logs.len()) }
    };
    // A stack pairs each length with some content. Only the boxes are needed here, so the content is `()`.
    let lengths = sides.all.iter().map(|side| ((), Length::growing(0.0, weight(side))));
    let stack = Stack::with_gaps(lengths, DIVIDER_WIDTH.into());
    let strips = if is_side_by_side { stack.across(area) } else { stack.down(area) };
    strips.into_iter().map(|((), strip)| strip).collect()
}

/// The shape of a ring.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outline {
    Ellipse,
    /// The cards are nearer to the left and right edges than on an ellipse, which fits larger cards into a narrow area.
    Widened,
}

/// Spreads a side's cards over an area, or returns `None` if they would be too close.
fn spread(count: usize, area: Rect, size: Size, outline: Outline) -> Option<Vec<Rect>> {
    // The greatest horizontal and vertical distances between the centres of two cards.
    let mut x_range = area.width - size.width;
    let mut y_range = area.height - size.height;
    if count > 0 && (x_range < 0.0 || y_range < 0.0) {
        return None;
    }
    // Two cards are one above the other, unless there is clearly more room side by side.
    let gap_if_side_by_side = x_range - size.width;
    let gap_if_stacked = y_range - size.height;
    let is_stacked = count == 2 && gap_if_side_by_side < SIDE_BY_SIDE_ADVANTAGE * gap_if_stacked;
    // Two stacked cards are half a turn apart, at 12 and at 6 o'clock.
    let point = |index| if is_stacked { layout::on_circle(as_length(index) / 2.0) } else { layout::ring(index, count) };
    // This parabola moves x away from 0, and leaves -1, 0 and 1 in place.
    let widened = |point: Point| Point { x: point.x * (2.0 - point.x.abs()), ..point };
    let points: Vec<Point> =
        (0..count).map(point).map(|point| if outline == Outline::Widened { widened(point) } else { point }).collect();
    let bounds = Rect::around_points(&points);
    // In a large area, the cards must not drift too far apart, and the ring must not become too flat or too tall.
    let spread_max = SPREAD_MAX + SPREAD_PER_CARD * as_length(count.saturating_sub(3));
    x_range = x_range.min(spread_max * size.width);
    if count > 2 {
        // The points are stretched by `x_range / bounds.width` in one direction, and by `y_range / bounds.height` in
        // the other. Neither factor may exceed `STRETCH_MAX` times the other factor.
        x_range = x_range.min(STRETCH_MAX * y_range * bounds.width / bounds.height);
        y_range = y_range.min(STRETCH_MAX * x_range * bounds.height / bounds.width).min(spread_max * size.width);
    } else {
        y_range = y_range.min(SPREAD_MAX * size.height + size.gap / 2.0);
    }
    let offset_from_middle =
        |at: f64, middle: f64, extent: f64| if extent > TOLERANCE { (at - middle) / extent } else { 0.0 };
    let card = |point: &Point| {
        let x = area.centre.x + x_range * offset_from_middle(point.x, bounds.centre.x, bounds.width);
        let y = area.centre.y + y_range * offset_from_middle(point.y, bounds.centre.y, bounds.height);
        Rect { centre: Point { x, y }, width: size.width, height: size.height }
    };
    let cards: Vec<Rect> = points.iter().map(card).collect();
    Rect::are_apart(&cards, size.gap).then_some(cards)
}
