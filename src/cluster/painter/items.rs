//! Paints the items of a figure on the canvas. They are converted to JavaScript values once, and painted in every frame.

use super::Painter;
use consistory_scene::Rect;
use consistory_scene::figure::{Align, Item, Shape, TextLine};
use consistory_scene::layout::Point;
use wasm_bindgen::JsValue;
use web_sys::Path2d;

/// The CSS weight of bold text.
const BOLD_WEIGHT: u16 = 600;
/// The CSS weight of all other text.
const REGULAR_WEIGHT: u16 = 400;

/// An [`Item`]'s shapes and texts, converted to JavaScript values. Both lists have the same order as in the item.
pub(super) struct Converted {
    shapes: Vec<ConvertedShape>,
    texts: Vec<ConvertedText>,
}

struct ConvertedShape {
    path: Option<Path2d>,
    dashes: Option<JsValue>,
}

struct ConvertedText {
    text: JsValue,
    font: JsValue,
    /// The x coordinate of the text's left end.
    left: f64,
}

impl Converted {
    pub(super) fn of(item: &Item, font_family: &str) -> Self {
        let convert_dashes = |dashes: &str| dashes.split(' ').map(JsValue::from_str).collect::<js_sys::Array>().into();
        let convert_shape = |shape: &Shape| ConvertedShape {
            path: Path2d::new_with_path_string(&shape.path).ok(),
            dashes: shape.dashes.map(convert_dashes),
        };
        let convert_text = |line: &TextLine| {
            let weight = if line.font.is_bold { BOLD_WEIGHT } else { REGULAR_WEIGHT };
            let share_left_of_anchor = match line.align {
                Align::Start => 0.0,
                Align::Middle => 0.5,
                Align::End => 1.0,
            };
            ConvertedText {
                text: line.text.as_str().into(),
                font: format!("{weight} {:.1}px {font_family}", line.font.size).into(),
                left: line.baseline.x - share_left_of_anchor * line.font.width(&line.text),
            }
        };
        Self {
            shapes: item.shapes.iter().map(convert_shape).collect(),
            texts: item.texts.iter().map(convert_text).collect(),
        }
    }
}

/// Where and how an item is painted.
#[derive(Clone, Copy)]
pub(super) struct Placement {
    /// The position of the item's origin, in CSS pixels.
    pub(super) origin: Point,
    /// The size of one of the item's units, in CSS pixels.
    pub(super) scale: f64,
    pub(super) opacity: f64,
    /// The rectangle that the item is clipped to, in the item's units.
    pub(super) visible: Option<Rect>,
}

impl Painter {
    pub(super) fn paint_item(&self, item: &Item, converted: &Converted, placement: Placement) {
        let Placement { origin, scale, opacity, visible } = placement;
        let context = &self.context;
        context.save();
        // These fail only for invalid numbers.
        let _ = context.translate(origin.x, origin.y);
        let _ = context.scale(scale, scale);
        if let Some(rect) = visible {
            context.begin_path();
            context.rect(rect.left(), rect.top(), rect.width, rect.height);
            context.clip();
        }
        for (shape, ConvertedShape { path, dashes }) in item.shapes.iter().zip(&converted.shapes) {
            let Some(path) = path else { continue };
            if let Some((colour, fill_opacity)) = shape.fill {
                self.ink.set_fill(self.palette.colour(colour));
                context.set_global_alpha(fill_opacity * opacity);
                context.fill_with_path_2d(path);
            }
            if let Some((colour, width)) = shape.stroke {
                self.ink.set_stroke(self.palette.colour(colour));
                context.set_global_alpha(shape.stroke_opacity * opacity);
                context.set_line_width(width);
                // The lengths of the dashes are strings. The canvas converts them to numbers, and ignores invalid ones.
                let _ = context.set_line_dash(dashes.as_ref().unwrap_or(&self.no_dash));
                context.stroke_with_path(path);
            }
        }
        context.set_global_alpha(opacity);
        for (line, ConvertedText { text, font, left }) in item.texts.iter().zip(&converted.texts) {
            self.ink.set_font(font);
            self.ink.set_fill(self.palette.colour(line.ink));
            self.ink.write(text, *left, line.baseline.y);
        }
        context.restore();
    }
}
