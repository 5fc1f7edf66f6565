//! [`Tiles`]: chips that grow to fill their block, each with its metadata in a second line.
//!
//! A *chip* is a small box with a text, and its *tag* is that second line. An *em* is a length equal to the font size.
//! A *cell* is a tile with the space around it.

use super::block::{Element, into_block};
use super::canvas::{CHARACTER, Canvas, Layer, ROW};
use super::chip::Style;
use super::sizing::Sizing;
use super::{Chip, Stroke};
use crate::graphics::scale::{font_size, height, line, space};
use crate::graphics::{Align, Font, Item, Shape, Target, as_length, from_middle};
use crate::layout::Point;
use crate::{Rect, Text, Tone};

/// The greatest width of a tile with its gap.
const WIDTH_MAX: f64 = 154.0;
/// The greatest height of a tile.
const HEIGHT_MAX: f64 = 96.0;
/// A tile does not shrink below this height merely to leave room for its title.
const PREFERRED_HEIGHT: f64 = 66.0;
/// The least gap between tiles.
const GAP: f64 = space::XS;
/// The height of the title below a tile.
const TITLE_HEIGHT: f64 = height::LINE;
/// The height of the line with the tag.
pub(super) const TAG_HEIGHT: f64 = 13.0;
/// The least height of a tile that shows its tag.
const TAGGED_HEIGHT_MIN: f64 = 29.0;
/// The greatest font size, relative to the height that a tile has for its text.
const FONT_PER_HEIGHT: f64 = 0.6;
/// The least width that is assumed for a tile's text, in ems.
const TEXT_EMS_MIN: f64 = 1.4;
/// The padding that is added to that width, in ems.
const PADDING_EMS: f64 = 0.3;
/// Keeps tiles with short texts narrow. A cell's greatest width grows by this much for each em of text after the first.
const CELL_WIDTH_PER_FURTHER_EM: f64 = 3.5;
/// The greatest ratio of a cell's height to its width.
const CELL_ASPECT_MAX: f64 = 2.2;
/// The greatest ratio of a tile's height to its width.
const TILE_ASPECT_MAX: f64 = 1.4;
/// The greatest fraction of a cell's height that its tile takes.
const HEIGHT_SHARE_MAX: f64 = 0.8;
/// A link between distant tiles runs above them. Its distance from the tiles is this fraction of their top margin.
const RISE_SHARE: f64 = 0.8;
/// The preferred width of a column, in characters.
const COLUMN_CHARACTERS: f64 = 4.0;

impl Chip {
    /// Sets a second line, such as a timestamp, for [`Tiles`] and [payloads](super::Diagram::payloads).
    #[must_use]
    pub fn tag(mut self, tag: Text) -> Self {
        self.tag = Some(Box::new(tag));
        self
    }

    /// Turns the chip into an empty outline, for a tile that only other replicas have.
    #[must_use]
    pub fn missing(mut self) -> Self {
        self.style = Style::Missing;
        self.tone(Tone::Muted).title(Text::key("conflict.log.missing"))
    }

    /// Creates a chip such as "+3", which counts the chips that are left out.
    pub fn more(count: usize) -> Self {
        Self::plain(format_args!("+{count}")).or_shorter(Text::plain("…")).tone(Tone::Muted).bare()
    }

    pub(super) fn tag_text(&self, canvas: &Canvas<'_>) -> String {
        self.tag.as_ref().map(|tag| canvas.translate(tag)).unwrap_or_default()
    }

    /// Draws the chip with a font of at most `size_max`, and with its tag if there is room.
    pub(super) fn tile(&self, canvas: &mut Canvas<'_>, key: &str, rect: Rect, size_max: f64) -> Item {
        let mut item = Item::at(key, rect);
        let tag = self.tag_text(canvas);
        item.title = Some(format!("{} {tag}", self.describe(canvas)).trim_end().to_owned());
        let ink = self.paint_box(&mut item, rect.centred());
        let room = rect.width - space::XXS;
        let has_tag = !tag.is_empty() && rect.height >= TAGGED_HEIGHT_MIN && Font::REGULAR.width(&tag) <= room;
        let text = canvas.translate(match &self.shorter {
            Some(shorter) if self.natural_width(canvas) > room => shorter,
            Some(_) | None => &self.text,
        });
        let text_height = rect.height - if has_tag { TAG_HEIGHT } else { 0.0 };
        // The text gets the largest bold font that fits, or the regular font if no bold font fits. A chip without a box
        // must use the regular font, so its size limit is 0.
        let size_max = if self.is_bare() { 0.0 } else { size_max.min(FONT_PER_HEIGHT * text_height) };
        // The text needs a quarter of an em as padding.
        let fits = |font: &Font| font.size <= size_max && font.width(&text) + font.size / 4.0 <= room;
        let font = font_size::up_to(size_max).map(Font::bold).find(fits).unwrap_or(Font::REGULAR);
        // The text moves up to make room for the tag.
        let y = if has_tag { -font.size / 4.0 - space::S } else { 0.0 };
        if self.is_struck() {
            // A slightly rising line strikes the text through.
            let reach = (font.width(&text) / 2.0 + space::M).min(room / 2.0);
            let middle_y = y + 1.0;
            let rise = font.size / 4.0;
            let ends = [Point { x: -reach, y: middle_y + rise }, Point { x: reach, y: middle_y - rise }];
            let width = if font.size > font_size::VALUE { line::THICK } else { line::THIN };
            item.shapes.push(Shape::line(&ends, ink, width));
        }
        item.write_centred(canvas.fitted(&text, font, room), Point { x: 0.0, y }, font, ink);
        if has_tag {
            // The tag is about half as large as the text, or smaller if it would not fit.
            let size_for_width = (room - 2.0 * GAP) / Font::sized(1.0).width(&tag);
            let tag_font = Font::sized(font_size::at_most((font.size / 2.0 + 1.0).min(size_for_width)));
            item.write_centred(tag, Point { x: 0.0, y: y + font.size + 1.0 }, tag_font, ink);
        }
        item
    }
}

/// Chips in rows of equal cells. The chips grow as large as their block allows, so the caller should give the block a
/// fixed size. A chip's title is written below the chip if there is room.
#[derive(Clone, Debug, PartialEq)]
pub struct Tiles {
    chips: Vec<Chip>,
    columns: usize,
    links: Vec<[String; 2]>,
}

impl Tiles {
    /// Creates rows of at most `columns` chips.
    pub fn new(chips: Vec<Chip>, columns: usize) -> Self {
        Self { columns: columns.min(chips.len()).max(1), chips, links: Vec::new() }
    }

    /// Joins chips with lines. Each link holds two keys: first the earlier chip's, then the later chip's. A link is
    /// drawn only if both chips are present.
    #[must_use]
    pub fn links(self, links: impl IntoIterator<Item = [String; 2]>) -> Self {
        Self { links: links.into_iter().collect(), ..self }
    }

    fn rows(&self) -> f64 {
        as_length(self.chips.len().div_ceil(self.columns).max(1))
    }
}

/// Draws a link: straight between neighbouring tiles, and otherwise at the distance `rise` above the tiles.
fn paint_link(canvas: &mut Canvas<'_>, keys: &[String; 2], rise: f64) {
    let [Some(from), Some(to)] = keys.each_ref().map(|key| canvas.find(&key.as_str().into())) else { return };
    let are_in_same_row = to.top() < from.bottom();
    let are_neighbours = are_in_same_row && from.gap(to) < from.width;
    let [above_from, above_to] = [from, to].map(|end| Point { y: to.top() - rise, ..end.centre });
    let points = if are_neighbours {
        vec![from.right_middle(), to.left_middle()]
    } else {
        vec![from.nearest(above_from), above_from, above_to, to.nearest(above_to)]
    };
    let link = Stroke::thick(Tone::Muted).apply(Shape::rounded_polyline(&points, rise));
    canvas.add(Layer::Lines, Item::around(&format!("{}/edge", keys[1]), &points).with(link));
}

impl Element for Tiles {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        as_length(self.columns) * COLUMN_CHARACTERS * CHARACTER
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        self.rows() * ROW
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        // All tiles use the same font size, which is chosen so that the widest text fits.
        let ems = |chip: &Chip| Font::bold(1.0).width(&canvas.translate(&chip.text));
        let widest_ems =
            self.chips.iter().filter(|chip| !chip.is_bare()).map(ems).fold(TEXT_EMS_MIN, f64::max) + PADDING_EMS;
        let further_ems = widest_ems - 1.0;
        // The two pitches are the width and the height of a cell.
        let pitch_across = (rect.width / as_length(self.columns))
            .min(WIDTH_MAX)
            .min(further_ems * CELL_WIDTH_PER_FURTHER_EM * font_size::DISPLAY);
        let pitch_down = (rect.height / self.rows()).min(CELL_ASPECT_MAX * pitch_across);
        // A gap is a twelfth of a cell's width, or a seventh if links must be visible in it.
        let gap_divisor = if self.links.is_empty() { 12.0 } else { 7.0 };
        let gap = (pitch_across / gap_divisor).clamp(GAP, space::XL);
        let width = pitch_across - gap;
        // A tile leaves room for a title above and below it, as long as the tile keeps its preferred height.
        let wanted_height = (pitch_down - 2.0 * TITLE_HEIGHT).clamp(PREFERRED_HEIGHT, HEIGHT_MAX);
        // But a tile must fit its cell, and must not be much taller than it is wide.
        let height = wanted_height.min(HEIGHT_SHARE_MAX * pitch_down).min(TILE_ASPECT_MAX * width);
        let margin = ((pitch_down - height) / 2.0).min(TITLE_HEIGHT);
        let font_size_max = width / widest_ems;
        let mut described = Vec::new();
        for (index, chip) in self.chips.iter().enumerate() {
            let x = rect.centre.x + from_middle(index % self.columns, self.columns, pitch_across);
            let row = as_length(index / self.columns);
            let middle_row = (self.rows() - 1.0) / 2.0;
            let y = rect.centre.y + (row - middle_row) * pitch_down;
            let key = chip.key.as_deref().unwrap_or("tile");
            let item = chip.tile(canvas, key, Rect { centre: Point { x, y }, width, height }, font_size_max);
            described.extend(item.title.clone());
            canvas.add(Layer::Content, item);
            if let Some(title) = &chip.title
                && pitch_down - height >= TITLE_HEIGHT
            {
                let label = Chip::from(title.clone()).tone(chip.tone);
                let centre = Point { x, y: y + (height / 2.0 + TITLE_HEIGHT / 2.0) + 1.0 };
                let place = Rect { centre, width: label.natural_width(canvas), height: TAG_HEIGHT };
                if rect.expanded(2.0 * GAP).encloses(place) && canvas.is_free(place) {
                    label.paint(canvas, &format!("{key}/title"), place, Align::Middle);
                }
            }
            for words in chip.title.iter().chain(chip.mention.as_deref()) {
                canvas.vocabulary.add_all(&canvas.translate(words), chip.tone, &Target::Item(key.to_owned()));
            }
        }
        for keys in &self.links {
            paint_link(canvas, keys, RISE_SHARE * margin);
        }
        canvas.describe(described.join(", "));
    }
}

into_block!(Tiles);
