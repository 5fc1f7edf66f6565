//! Paints the arrows and labels of messages, which are converted to JavaScript values once per step.

use super::Painter;
use consistory_scene::figure::{Drawing, MessageLayer};
use wasm_bindgen::JsValue;
use web_sys::Path2d;

/// The values that painting a [`MessageLayer`] needs, in the order of its shapes and texts.
#[derive(Default)]
pub(super) struct Converted {
    /// Each path with its dash pattern.
    shapes: Vec<(Option<Path2d>, JsValue)>,
    /// Each text with its font.
    texts: Vec<(JsValue, JsValue)>,
}

impl Converted {
    fn of(drawing: &Drawing, family: &str) -> Self {
        let pattern = |dashes: &str| {
            dashes.split(' ').filter(|length| !length.is_empty()).map(JsValue::from_str).collect::<js_sys::Array>()
        };
        let shapes = drawing.items.iter().flat_map(|item| &item.shapes).map(|shape| {
            (Path2d::new_with_path_string(&shape.path).ok(), pattern(shape.dashes.unwrap_or_default()).into())
        });
        let texts = drawing.items.iter().flat_map(|item| &item.texts);
        let texts = texts.map(|line| (line.text.as_str().into(), format!("{:.1}px {family}", line.font.size).into()));
        Self { shapes: shapes.collect(), texts: texts.collect() }
    }
}

impl Painter {
    /// Returns the layout of the messages.
    pub(crate) fn layer(&self) -> &MessageLayer {
        &self.layer
    }

    /// Replaces the layout of the messages. Those that it lacks get a trail instead of an arrow.
    pub(crate) fn set_layer(&mut self, layer: MessageLayer) {
        self.converted = Converted::of(&layer.drawing, &self.palette.font);
        self.layer = layer;
    }

    pub(super) fn paint_arrows(&self) {
        let (items, context) = (&self.layer.drawing.items, &self.context);
        if items.is_empty() {
            return;
        }
        context.save();
        for (shape, (path, dashes)) in items.iter().flat_map(|item| &item.shapes).zip(&self.converted.shapes) {
            let Some(path) = path else { continue };
            if let Some((ink, opacity)) = shape.fill {
                self.ink.set_fill(self.palette.colour(ink));
                context.set_global_alpha(opacity);
                context.fill_with_path_2d(path);
            }
            if let Some((ink, width)) = shape.stroke {
                self.ink.set_stroke(self.palette.colour(ink));
                context.set_global_alpha(shape.stroke_opacity);
                context.set_line_width(width);
                // The canvas converts the lengths to numbers, and ignores an invalid pattern.
                let _ = context.set_line_dash(dashes);
                context.stroke_with_path(path);
            }
        }
        context.set_global_alpha(1.0);
        context.set_text_baseline("alphabetic");
        for (line, (text, font)) in items.iter().flat_map(|item| &item.texts).zip(&self.converted.texts) {
            self.ink.set_font(font);
            self.ink.set_fill(self.palette.colour(line.ink));
            self.ink.write(text, line.baseline.x, line.baseline.y);
        }
        context.restore();
    }
}
