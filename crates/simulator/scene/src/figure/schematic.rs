//! A figure that shows no run: labelled boxes and arrows at given positions.

use super::drawing::Drawing;
use super::{collisions, texts};
use crate::graphics::card_parts::cross;
use crate::graphics::scale::{height, line, radius};
use crate::graphics::{Font, Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Tone};

/// The space on each side of a label's text.
const PADDING: Point = Point { x: 7.0, y: 3.5 };
/// The height that a second line adds to a label.
const NOTE_HEIGHT: f64 = height::TEXT;
/// The base length of an arrowhead. Twice the width of the arrow's line is added to it.
const ARROWHEAD: f64 = 4.0;

/// How the box of a [`Label`] is painted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// Filled with a tone.
    Solid(Tone),
    /// With a border and text in a tone.
    Outlined(Tone),
    /// With a dashed border. This style is for a box that refers to another box.
    Dashed,
    /// Only text in a tone, without a border. The box has the background colour, and hides the lines behind it.
    Bare(Tone),
}

/// A box with one or two lines of translated text.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    text: String,
    note: String,
    font: Font,
    style: Style,
}

impl Label {
    /// Creates a label with one bold line of the given font size.
    pub fn new(text: String, size: f64, style: Style) -> Self {
        Self { text, note: String::new(), font: Font::bold(size), style }
    }

    /// Adds `note` as a second line in the smallest font. An empty note adds nothing.
    #[must_use]
    pub fn with_note(self, note: String) -> Self {
        Self { note, ..self }
    }

    fn note_height(&self) -> f64 {
        if self.note.is_empty() { 0.0 } else { NOTE_HEIGHT }
    }
}

/// A drawing of a fixed size. What is added later lies on top.
#[derive(Clone, Debug, PartialEq)]
pub struct Schematic {
    /// The natural width. At this width, the smallest text has a font size of 12 CSS pixels.
    pub width: f64,
    /// The natural height.
    pub height: f64,
    /// The shapes and texts, and the text alternative.
    pub drawing: Drawing,
}

impl Schematic {
    /// Creates an empty schematic.
    pub fn new(width: f64, height: f64) -> Self {
        Self { width, height, drawing: Drawing { scale: 1.0, ..Drawing::default() } }
    }

    /// Draws a faint border around things that belong together.
    pub fn frame(&mut self, rect: Rect) {
        self.add(rect, vec![Shape::rounded(rect, radius::CARD).stroked(Ink::Line, line::THIN)]);
    }

    /// Draws a label in a box that just fits it.
    pub fn label(&mut self, centre: Point, label: Label) {
        let width = label.font.width(&label.text).max(Font::REGULAR.width(&label.note)) + 2.0 * PADDING.x;
        let height = label.font.size + label.note_height() + 2.0 * PADDING.y;
        self.node(Rect { centre, width, height }, label);
    }

    /// Draws a label in the given box.
    pub fn node(&mut self, rect: Rect, label: Label) {
        let outline = Shape::rounded(rect, radius::CARD);
        let (shape, ink) = match label.style {
            Style::Solid(tone) => (outline.filled(Ink::Tone(tone)), Ink::Upon(tone)),
            Style::Outlined(tone) => {
                (outline.filled(Ink::Card).stroked(Ink::of_text(tone), line::REGULAR), Ink::of_text(tone))
            }
            Style::Dashed => (outline.stroked(Ink::Soft, line::THIN).dashed(), Ink::Soft),
            Style::Bare(tone) => (outline.filled(Ink::Paper), Ink::of_text(tone)),
        };
        let text_centre = Point { y: rect.centre.y - label.note_height() / 2.0, ..rect.centre };
        let note_centre = Point { y: text_centre.y + (label.font.size / 2.0 + NOTE_HEIGHT / 2.0), ..text_centre };
        let item = self.add(rect, vec![shape]);
        item.write_centred(label.text, text_centre, label.font, ink);
        item.write_centred(label.note, note_centre, Font::REGULAR, ink);
    }

    /// Draws an arrow through at least two points.
    pub fn arrow(&mut self, points: &[Point], tone: Tone, width: f64) {
        let [ref earlier @ .., last_corner, tip] = *points else { return };
        let head_length = ARROWHEAD + 2.0 * width;
        // A line that went up to the tip would blunt the arrowhead, so the line reaches only one pixel into the head.
        let distance_from_tip = head_length - 1.0;
        // If the last segment is shorter than the head, `max` keeps `end` from moving past the start of the segment.
        let last_segment_length = last_corner.distance(tip).max(head_length);
        let end = tip.toward(last_corner, distance_from_tip / last_segment_length);
        let line = Shape::rounded_polyline(&[earlier, &[last_corner, end]].concat(), radius::CARD);
        let ink = Ink::of_text(tone);
        let head = Shape::arrowhead(last_corner, tip, head_length).filled(ink);
        self.add(Rect::around_points(points), vec![line.stroked(ink, width), head]);
    }

    /// Draws a line that ends in a cross, for a message that is lost.
    pub fn lost_arrow(&mut self, from: Point, to: Point, tone: Tone, width: f64) {
        let line = Shape::rounded_polyline(&[from, to], 0.0).stroked(Ink::of_text(tone), width);
        self.add(Rect::around_points(&[from, to]), vec![line, cross(to)]);
    }

    /// Draws a filled circle.
    pub fn dot(&mut self, centre: Point, radius: f64, tone: Tone) {
        let bounds = Rect { centre, width: 2.0 * radius, height: 2.0 * radius };
        self.add(bounds, vec![Shape::rounded(bounds, radius).filled(Ink::of_text(tone))]);
    }

    /// Draws a dashed line through points.
    pub fn link(&mut self, points: &[Point]) {
        let line = Shape::rounded_polyline(points, radius::CARD).stroked(Ink::Text, line::THICK).dashed();
        self.add(Rect::around_points(points), vec![line]);
    }

    /// Lists the labels that overlap or leave the schematic, and the texts that leave their boxes.
    pub fn defects(&self) -> Vec<String> {
        let text_and_box = |item: &Item| Some((item.texts.first()?.text.clone(), item.bounds));
        let labels: Vec<_> = self.drawing.items.iter().filter_map(text_and_box).collect();
        let mut defects = collisions(&labels, Rect::from_top_left(0.0, 0.0, self.width, self.height), "the view");
        let is_in_a_box = |text: Rect| labels.iter().any(|(_, rect)| rect.encloses(text));
        let outside = texts(&self.drawing).filter(|(_, text)| !is_in_a_box(*text));
        defects.extend(outside.map(|(name, _)| format!("{name} leaves its box")));
        defects
    }

    /// Adds an item whose key is its index in the drawing.
    fn add(&mut self, bounds: Rect, shapes: Vec<Shape>) -> &mut Item {
        let index = self.drawing.items.len();
        self.drawing.items.push(Item { shapes, ..Item::new(&index.to_string(), bounds) });
        &mut self.drawing.items[index]
    }
}
