//! [`Trie`]: the binary tree of the nodes' identifiers. Each leaf is a node's card, which can show the node's distance
//! from a key.

use super::Tie;
use super::peer::{add_with_faults, place_blank};
use crate::diagram::block::{Element, into_block};
use crate::diagram::canvas::{CHARACTER, CHIP_HEIGHT, Canvas, Layer, ROW};
use crate::diagram::sizing::Sizing;
use crate::diagram::{Chip, Stroke};
use crate::graphics::scale::{height, opacity, radius, space};
use crate::graphics::{Align, Font, Ink, Item, Shape, as_length};
use crate::layout::Point;
use crate::{Rect, Text, Tone, sort};
use consistory_kernel::ProcessId;

/// The share of the width that the branches take.
const BRANCHES_SHARE: f64 = 0.2;
/// The share of the width that the cards take. The ties, which are the arcs between cards, have the rest.
const CARDS_SHARE: f64 = 0.47;
/// The least width of a card.
const CARD_WIDTH_MIN: f64 = 186.0;
/// The width of the name on a card.
const NAME_WIDTH: f64 = 34.0;
/// The greatest distance between two rows.
const PITCH_MAX: f64 = 68.0;
/// How far the tie between two adjacent rows reaches to the right.
const REACH_MIN: f64 = 44.0;
/// The preferred width of the whole element.
const PREFERRED_WIDTH: f64 = 520.0;

/// A row of a [`Trie`].
#[derive(Clone, Debug, PartialEq)]
pub struct Leaf {
    id: ProcessId,
    position: u32,
    identifier: Chip,
    distance: Option<Distance>,
    /// The label of the shaded subtree that contains the leaf.
    subtree: Option<Chip>,
}

#[derive(Clone, Debug, PartialEq)]
struct Distance {
    length: u32,
    label: Chip,
}

impl Leaf {
    /// Creates the row of a node. The bits of `position`, the highest first, are its path from the root.
    pub fn new(id: ProcessId, position: u32, identifier: Chip) -> Self {
        Self { id, position, identifier, distance: None, subtree: None }
    }

    /// Shows the node's distance from the key as a bar with a label. The bar has the label's tone. A `length` of
    /// `u32::MAX` fills the bar, and a `length` of 0 shows only the label.
    #[must_use]
    pub fn distance(self, length: u32, label: Chip) -> Self {
        Self { distance: Some(Distance { length, label }), ..self }
    }

    /// Puts the leaf into a labelled subtree. A subtree is shaded if all its leaves have the same label.
    #[must_use]
    pub fn within(self, label: Chip) -> Self {
        Self { subtree: Some(label), ..self }
    }

    /// Returns the number of leading bits that the leaf's position shares with another.
    fn shared_bits(&self, position: u32) -> usize {
        (self.position ^ position).leading_zeros() as usize
    }
}

/// A tree that grows to the right, with a card for each leaf, so that the bars on the cards are aligned. Ties are arcs
/// beside the cards. Levels without a branch are left out.
#[derive(Clone, Debug, PartialEq)]
pub struct Trie {
    leaves: Vec<Leaf>,
    ties: Vec<Tie>,
    key: Option<(u32, Chip)>,
    heading: Text,
}

/// Where the rows are.
struct Rows {
    area: Rect,
    first_card: Rect,
    count: usize,
    /// The distance from one row to the next.
    pitch: f64,
    /// The width of one level of the tree.
    level_width: f64,
    /// The position and the tone of the key.
    key: Option<(u32, Tone)>,
}

impl Rows {
    fn card(&self, index: usize) -> Rect {
        self.first_card.translated(Point { x: 0.0, y: as_length(index) * self.pitch })
    }
}

/// Divides sorted leaves at the highest bit in which they differ. Returns `None` if they all have one position.
fn halves(leaves: &[Leaf]) -> Option<[&[Leaf]; 2]> {
    let bit = (leaves.first()?.position ^ leaves.last()?.position).checked_ilog2()?;
    let zero_count = leaves.partition_point(|leaf| (leaf.position >> bit) & 1 == 0);
    let (zeros, ones) = leaves.split_at(zero_count);
    Some([zeros, ones])
}

fn depth(leaves: &[Leaf]) -> usize {
    halves(leaves).map_or(0, |[zeros, ones]| 1 + depth(zeros).max(depth(ones)))
}

impl Trie {
    /// Creates a trie. `heading` is above the bars.
    pub fn new(mut leaves: Vec<Leaf>, ties: Vec<Tie>, heading: Text) -> Self {
        sort::by_key(&mut leaves, |leaf| leaf.position);
        Self { leaves, ties, key: None, heading }
    }

    /// Sets the key of a lookup. The key is written above the identifiers, and the branches that lead to it are
    /// highlighted. In each identifier, the leading bits that match the key are underlined.
    #[must_use]
    pub fn key(self, position: u32, chip: Chip) -> Self {
        Self { key: Some((position, chip)), ..self }
    }
}

/// Draws the branches of the subtree with these leaves, and returns the position of its root. `first` is the row of the
/// first leaf, and `x` is the root's x coordinate.
fn paint_branches(canvas: &mut Canvas<'_>, rows: &Rows, leaves: &[Leaf], first: usize, x: f64) -> Point {
    let Some([zeros, ones]) = halves(leaves) else {
        return Point { x: rows.first_card.left(), ..rows.card(first).centre };
    };
    let halves = [(zeros, first), (ones, first + zeros.len())];
    let ends = halves.map(|(half, first)| {
        if is_one_subtree(half) && !is_one_subtree(leaves) {
            shade(canvas, rows, half, first, x + space::XS);
        }
        paint_branches(canvas, rows, half, first, x + rows.level_width)
    });
    let root = Point { x, y: f64::midpoint(ends[0].y, ends[1].y) };
    let mut item =
        Item::new(&format!("branch/{}", first + zeros.len()), Rect::around_points(&[root, ends[0], ends[1]]));
    for (bit, ((half, _), end)) in halves.into_iter().zip(ends).enumerate() {
        // All leaves of both halves start with the same `common_bits` bits. The next bit chooses the half. A branch is
        // on the path to the key if its leaves also share that next bit with the key.
        let common_bits = zeros[0].shared_bits(ones[0].position);
        let stroke = match rows.key {
            Some((key, tone)) if half[0].shared_bits(key) > common_bits => Stroke::thick(tone),
            _ => Stroke::FAINT,
        };
        item.shapes.push(stroke.apply(Shape::rounded_polyline(&[root, Point { x, ..end }, end], radius::CHIP)));
        canvas.routing.obstacles.add(&[root, Point { x, ..end }, end]);
        if rows.level_width >= 2.0 * CHARACTER {
            let above = Point { x: x + rows.level_width.min(ROW) / 2.0, y: end.y - space::L };
            item.write_centred(bit.to_string(), above, Font::REGULAR, Ink::of_text(stroke.tone));
        }
    }
    canvas.add(Layer::Lines, item);
    root
}

/// Returns whether all leaves have the same [subtree label](Leaf::within).
fn is_one_subtree(leaves: &[Leaf]) -> bool {
    leaves.windows(2).all(|pair| pair[0].subtree == pair[1].subtree)
}

/// Draws the band behind a subtree, with its label in the bottom right corner.
fn shade(canvas: &mut Canvas<'_>, rows: &Rows, leaves: &[Leaf], first: usize, left: f64) {
    let Some(label) = leaves.first().and_then(|leaf| leaf.subtree.as_ref()) else { return };
    let top = rows.card(first).centre.y - rows.pitch / 2.0;
    let rows_area = rows.area.with_left(left).with_top(top).top_part(as_length(leaves.len()) * rows.pitch);
    let band = rows_area.inset(0.0, space::XS / 2.0);
    let shade = Shape::rounded(band, radius::CARD).shaded(Ink::Tone(label.tone), opacity::SHADE);
    canvas.add(Layer::Regions, Item::new(&format!("subtree/{first}"), band).with(shade));
    canvas.reserved.has_shaded_groups = true;
    // In a narrow view, the ties would cross a long label, so labels use their short text. The last band's label is
    // clear of the ties, and keeps its full text.
    let is_wide = rows.first_card.width > CARD_WIDTH_MIN;
    let is_last_band = first + leaves.len() == rows.count;
    let width = if is_wide || is_last_band { label.natural_width(canvas) } else { label.short_width(canvas) };
    let width = width.min(band.right() - rows.first_card.right() - CHARACTER);
    let corner = band.inset(space::M, 0.0).right_part(width).bottom_part(CHIP_HEIGHT);
    label.paint(canvas, &format!("subtree/{first}/label"), corner, Align::Middle);
}

/// Draws a leaf's card. `identifier` and `bar` (at its full length) are boxes relative to the card's centre.
fn paint_leaf(canvas: &mut Canvas<'_>, rows: &Rows, leaf: &Leaf, rect: Rect, [identifier, bar]: [Rect; 2]) {
    let Some(card) = canvas.sizing.scene.card(leaf.id) else { return };
    let mut face = place_blank(canvas, card, rect, radius::CARD, None);
    let start = Point { x: space::M - rect.width / 2.0, y: 0.0 };
    face.write(card.name.clone(), start, Font::HEADING, Align::Start, card.name_ink());
    let ink = leaf.identifier.paint_box(&mut face, identifier);
    let digits = canvas.translate(&leaf.identifier.text);
    if let Some((key, tone)) = rows.key {
        // Underlines the digits that the identifier shares with the key.
        let left = identifier.centre.x - Font::BOLD.width(&digits) / 2.0;
        let underline_width = Font::BOLD.width(digits.get(..leaf.shared_bits(key)).unwrap_or(&digits));
        let underline = Rect::from_top_left(left, space::M, underline_width, space::XS);
        face.shapes.push(Shape::rounded(underline, 0.0).filled(Ink::Tone(tone)));
    }
    face.write_centred(digits, identifier.centre, Font::BOLD, ink);
    let mut parts = vec![card.name.clone(), leaf.identifier.describe(canvas)];
    parts.extend(leaf.subtree.as_ref().map(|label| label.describe(canvas)));
    if let Some(Distance { length, label }) = &leaf.distance {
        let width = bar.width * f64::from(*length) / f64::from(u32::MAX);
        let bar = bar.left_part(width);
        let opacity = if label.tone == Tone::Muted { opacity::PALE } else { 1.0 };
        face.shapes.push(Shape::rounded(bar, radius::CHIP).shaded(Ink::Tone(label.tone), opacity));
        let start = Point { x: bar.right() + space::S, y: 0.0 };
        let mut texts = [&label.text].into_iter().chain(&label.shorter).map(|text| canvas.translate(text));
        let text = texts.find(|text| start.x + Font::BOLD.width(text) < rect.width / 2.0 - space::XXS);
        face.write(text.unwrap_or_default(), start, Font::BOLD, Align::Start, Ink::of_text(label.tone));
        parts.push(label.describe(canvas));
    }
    canvas.set_title(&mut face, parts.join(", "));
    add_with_faults(canvas, card, face);
}

impl Element for Trie {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        PREFERRED_WIDTH
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        ROW + as_length(self.leaves.len()) * sizing.abridge((height::TWO_LINES, ROW))
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, _: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(self.leaves.iter().map(|leaf| leaf.id));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, area: Rect) {
        canvas.reserved.has_meaningful_places = true;
        let count = as_length(self.leaves.len().max(1));
        let pitch = ((area.height - ROW) / count).min(PITCH_MAX);
        // `top` is the top of the first row. Without a heading, it would be half the rows' height above the centre. The
        // heading above the rows moves it down by half the heading's height.
        let heading_height = ROW;
        let rows_height = count * pitch;
        let top = area.centre.y + (heading_height - rows_height) / 2.0;
        let width = (CARDS_SHARE * area.width).max(CARD_WIDTH_MIN);
        // The cards may be wider than their share. The branches and the ties then divide the remaining width, in the
        // ratio of their shares.
        let branches_width = (area.width - width) * BRANCHES_SHARE / (1.0 - CARDS_SHARE);
        let centre = Point { x: area.left() + branches_width + width / 2.0, y: top + pitch / 2.0 };
        let first_card = Rect { centre, width, height: (pitch - ROW).max(CHIP_HEIGHT) };
        let key = self.key.as_ref().map(|(position, chip)| (*position, chip.tone));
        let level_width = branches_width / as_length(depth(&self.leaves).max(1));
        let rows = Rows { area, first_card, count: self.leaves.len(), key, pitch, level_width };
        paint_branches(canvas, &rows, &self.leaves, 0, area.left() + space::XS);

        let digit_count = self.leaves.first().map_or(0, |leaf| canvas.translate(&leaf.identifier.text).len());
        let height = CHIP_HEIGHT.min(first_card.height - space::S);
        // These two boxes are relative to a card's centre. The identifier has one character of padding on each side.
        let identifier_width = as_length(digit_count + 2) * CHARACTER;
        let identifier = Rect::from_top_left(NAME_WIDTH - width / 2.0, -height / 2.0, identifier_width, height);
        // The bar follows the identifier, and leaves room for its label at the card's right end.
        let bar =
            Rect::from_edges(identifier.right() + space::M, -space::L, width / 2.0 - 2.0 * height::TEXT, space::L);
        // Returns a box in the line above the cards. `left` is relative to a card's centre.
        let above = |left: f64, width: f64| Rect::from_top_left(centre.x + left, top - ROW, width, CHIP_HEIGHT);
        if let Some((_, chip)) = &self.key {
            let width = chip.natural_width(canvas).min(branches_width + NAME_WIDTH + identifier.width);
            chip.paint(canvas, "origin", above(identifier.right() - width, width), Align::Middle);
            canvas.describe(chip.describe(canvas));
        }
        let heading = Chip::from(self.heading.clone());
        heading.paint(canvas, "heading", above(bar.left(), heading.natural_width(canvas)), Align::Start);
        for (index, leaf) in self.leaves.iter().enumerate() {
            paint_leaf(canvas, &rows, leaf, rows.card(index), [identifier, bar]);
        }

        // The ties take three quarters of the width beside the cards. The rest is for the subtrees' labels.
        let room = 0.75 * (area.right() - first_card.right());
        for tie in &self.ties {
            tie.paint(canvas, |from, to| {
                let start = Point { x: from.right() + space::XS, ..from.centre };
                let end = Point { y: to.centre.y, ..start };
                // The further apart its rows are, the further the arc reaches to the right.
                let x = start.x + REACH_MIN + room * (end.y - start.y).abs() / rows_height;
                [start, Point { x, ..start }, Point { x, ..end }, end]
            });
        }
    }
}

into_block!(Trie);
