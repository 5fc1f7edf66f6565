//! Canvas calls that are made for every message in every frame. Strings and colours are passed as JavaScript values, so
//! they are converted only once.

use core::f64::consts::{FRAC_PI_2, TAU};
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

#[wasm_bindgen]
extern "C" {
    /// A 2D canvas context whose methods take JavaScript values instead of Rust strings.
    pub(crate) type RawContext;

    /// Sets the fill colour.
    #[wasm_bindgen(method, setter, structural, js_name = fillStyle)]
    pub(crate) fn set_fill(this: &RawContext, colour: &JsValue);

    /// Sets the stroke colour.
    #[wasm_bindgen(method, setter, structural, js_name = strokeStyle)]
    pub(crate) fn set_stroke(this: &RawContext, colour: &JsValue);

    /// Sets the font.
    #[wasm_bindgen(method, setter, structural, js_name = font)]
    pub(crate) fn set_font(this: &RawContext, font: &JsValue);

    /// Draws text.
    #[wasm_bindgen(method, structural, js_name = fillText)]
    pub(crate) fn write(this: &RawContext, text: &JsValue, x: f64, y: f64);
}

/// Gives a canvas a size in CSS pixels, and makes those its unit. Returns whether the size has changed, which also
/// resets the context.
pub(crate) fn resize(
    canvas: &HtmlCanvasElement,
    context: &CanvasRenderingContext2d,
    (width, height): (f64, f64),
    pixel_ratio: f64,
) -> bool {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a canvas has few pixels")]
    let [width, height] = [width, height].map(|length| (length * pixel_ratio).round().max(1.0) as u32);
    let is_changed = canvas.width() != width || canvas.height() != height;
    if is_changed {
        canvas.set_width(width);
        canvas.set_height(height);
    }
    // These calls fail only for invalid numbers.
    let _ = context.reset_transform();
    let _ = context.scale(pixel_ratio, pixel_ratio);
    is_changed
}

/// Adds a circle to the path.
pub(crate) fn circle(context: &CanvasRenderingContext2d, x: f64, y: f64, radius: f64) {
    context.move_to(x + radius, y);
    // Fails only for a negative radius.
    let _ = context.arc(x, y, radius.max(0.0), 0.0, TAU);
}

/// Adds an arc that covers `fraction` of a circle, clockwise from 12 o'clock.
pub(crate) fn arc_from_top(context: &CanvasRenderingContext2d, x: f64, y: f64, radius: f64, fraction: f64) {
    let start = -FRAC_PI_2;
    context.move_to(x, y - radius);
    // Fails only for a negative radius.
    let _ = context.arc(x, y, radius.max(0.0), start, start + TAU * fraction);
}
