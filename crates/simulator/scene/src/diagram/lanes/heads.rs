//! Draws each lane's line, and the card or the label at the lane's left end, which is called its *head*.
//!
//! A *chip* is a small box with a text. A card may hold chips that show what its node stores.

use super::geometry::Geometry;
use super::{Lanes, Row};
use crate::diagram::Chip;
use crate::diagram::bracket::DEPTH_MIN;
use crate::diagram::canvas::{CHARACTER, Canvas, Layer};
use crate::diagram::process_lines::Head;
use crate::diagram::sizing::Sizing;
use crate::graphics::scale::{client, line, space};
use crate::graphics::{Align, Ink, Item, Shape};
use crate::layout::Point;
use crate::{Card, Rect};
use consistory_kernel::ProcessId;

/// The width of the box with a process's name. A client's head is only this box.
const NAME_WIDTH: f64 = 48.0;
/// The height of the box with a process's name.
const NAME_HEIGHT: f64 = 27.0;
/// If the lanes are at least this far apart, a card has its chips below its name instead of beside it.
pub(super) const STACKED_PITCH: f64 = 52.0;
/// The space around a card's chips.
const INSET: f64 = space::S;
/// The fraction of the timeline's width that a card's chips take.
const CHIPS_SHARE: f64 = 0.125;

impl Lanes {
    /// Returns whether any lane's card holds chips.
    pub(super) fn holds_chips(&self) -> bool {
        self.rows.iter().any(|row| row.held.is_some())
    }

    /// Returns the size of the largest head. `width` is the timeline's width, and `pitch` is the distance between
    /// two lanes.
    pub(super) fn head_size(&self, sizing: &Sizing<'_>, width: f64, pitch: f64) -> Rect {
        // The diagram gives the width of its labels as a number of characters.
        let label_width = f64::from(self.characters) * CHARACTER;
        let width_of = |head: &Head| match head {
            Head::Card(_) => sizing.card().width,
            Head::Label(_) => label_width,
        };
        if !self.holds_chips() {
            let widest = self.lines.heads.iter().map(width_of).fold(0.0, f64::max);
            Rect::from_top_left(0.0, 0.0, widest, sizing.card().height)
        } else if pitch >= STACKED_PITCH {
            // The chips are below the name.
            Rect::from_top_left(0.0, 0.0, (CHIPS_SHARE * width).max(client::WIDTH_MIN), STACKED_PITCH - space::XXS)
        } else {
            // The chips are beside the name.
            let chips_width = (CHIPS_SHARE * width).max(client::WIDTH_MIN - space::XXL);
            Rect::from_top_left(0.0, 0.0, NAME_WIDTH + chips_width, NAME_HEIGHT)
        }
    }

    pub(super) fn paint_heads(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, rect: Rect) {
        let mut heads = Vec::new();
        for (lane, (row, head)) in self.rows.iter().zip(&self.lines.heads).enumerate() {
            let room = Rect { centre: geometry.grid.at(lane, geometry.head.centre.x), ..geometry.head };
            heads.push(row.paint(canvas, head, &format!("{}/head/{lane}", self.key), room));
        }
        let line_start = |lane: usize| heads[lane].right_middle();
        self.lines.paint(canvas, &geometry.grid, Item::new(&self.key, rect), &line_start);
        if let Some(bracket) = &self.quorum {
            let inner_brackets = 0;
            bracket.paint(canvas, &self.lines.processes().collect::<Vec<_>>(), inner_brackets, DEPTH_MIN);
        }
    }
}

impl Row {
    /// Draws the head within `room`, and returns its box.
    fn paint(&self, canvas: &mut Canvas<'_>, head: &Head, key: &str, room: Rect) -> Rect {
        match (head, &self.held) {
            (Head::Card(id), Some(chips)) => {
                canvas.owner = Some(*id);
                let chips_area = self.paint_frame(canvas, *id, room);
                paint_chips(canvas, &format!("data/{}", id.0), chips, chips_area);
                canvas.owner = None;
                room
            }
            (Head::Card(id), None) if canvas.sizing.scene.card(*id).is_some() => canvas.place_at(*id, room.centre),
            // A process that has no card in the scene is a client.
            (Head::Card(id), None) => {
                let client = Rect { width: NAME_WIDTH, height: NAME_HEIGHT, ..room };
                canvas.place(*id, client);
                client
            }
            (Head::Label(chip), _) => {
                let chip_box = chip.rect_at(canvas, room.centre, room.width);
                chip.paint(canvas, key, chip_box, Align::Middle);
                chip_box.expanded(space::XS)
            }
        }
    }

    /// Draws a card that holds chips, and returns the area for the chips.
    fn paint_frame(&self, canvas: &mut Canvas<'_>, id: ProcessId, rect: Rect) -> Rect {
        // Only a card with its chips below its name is taller than the name's box.
        let is_stacked = rect.height > NAME_HEIGHT;
        let width = if is_stacked { rect.width } else { NAME_WIDTH };
        let name = Rect::from_top_left(rect.left(), rect.top(), width, NAME_HEIGHT);
        // The node's texts go into the name's box, but its messages and its border use the whole card.
        canvas.place_framed(id, name, rect, None);
        if let Some(tone) = self.border
            && let Some(card) = canvas.sizing.scene.card(id)
        {
            canvas.set_content(Card { tone, ..card.clone() });
        }
        // Labels must not be placed over the card.
        canvas.cover(rect);
        canvas.reserved.content.push(rect);
        let mut item = canvas.frame_background(id, rect);
        if let Some(tone) = self.lock {
            let x = name.right() - if is_stacked { space::XL } else { space::XXS };
            item.shapes.extend(padlock(Point { x, ..name.centre }, Ink::Tone(tone)));
        }
        canvas.add(Layer::Frames, item);
        let padlock_room = if self.lock.is_some() { 2.0 * INSET } else { 0.0 };
        let left = if is_stacked { rect.left() + INSET } else { name.right() + padlock_room };
        let height = NAME_HEIGHT - 2.0 * INSET;
        Rect::from_top_left(left, rect.bottom() - INSET - height, rect.right() - INSET - left, height)
    }
}

/// Draws chips side by side in equal columns of `rect`. A chip whose text does not fit is drawn empty.
fn paint_chips(canvas: &mut Canvas<'_>, key: &str, chips: &[Chip], rect: Rect) {
    canvas.anchor(key, rect);
    for (index, (chip, chip_box)) in chips.iter().zip(rect.columns(chips.len(), space::XXS)).enumerate() {
        // A bare chip has no box, so it needs only the width of its shortest text. Other chips also need padding.
        let needed_width = if chip.is_bare() { chip.short_width(canvas) } else { chip.least_width(canvas) };
        let chip = if needed_width <= chip_box.width { chip } else { &chip.without_text() };
        chip.paint(canvas, &format!("{key}/{index}"), chip_box, Align::Middle);
    }
}

/// Draws a padlock as a narrow loop, whose lower part is hidden by a filled body.
fn padlock(centre: Point, ink: Ink) -> [Shape; 2] {
    let half_size = space::M;
    let bounds = Rect::square(centre, half_size);
    let shackle = Shape::rounded(Rect { width: half_size, ..bounds }, space::XS).stroked(ink, line::REGULAR);
    let body = Shape::rounded(bounds.bottom_part(space::L), space::XXS).filled(ink);
    [shackle, body]
}
