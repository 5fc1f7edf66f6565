//! Canvas calls that the painters share. Those that are made for every message in every frame take strings and colours
//! as JavaScript values, so that these are converted only once.

use core::f64::consts::{FRAC_PI_2, TAU};
use wasm_bindgen::Clamped;
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ImageData};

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

/// Red, green, blue and alpha.
pub(crate) type Pixel = [u8; 4];

pub(crate) fn context_of(canvas: &HtmlCanvasElement) -> Option<CanvasRenderingContext2d> {
    canvas.get_context("2d").ok()??.dyn_into().ok()
}

/// Returns what `draw` paints on a new square canvas, row by row, or `None` if the browser provides no pixel data.
pub(crate) fn rasterise(side: u32, draw: &dyn Fn(&CanvasRenderingContext2d)) -> Option<Vec<Pixel>> {
    let canvas: HtmlCanvasElement = gloo::utils::document().create_element("canvas").ok()?.dyn_into().ok()?;
    canvas.set_width(side);
    canvas.set_height(side);
    let context = context_of(&canvas)?;
    draw(&context);
    let painted = context.get_image_data(0.0, 0.0, f64::from(side), f64::from(side)).ok()?;
    Some(painted.data().0.chunks_exact(4).map(|pixel| [pixel[0], pixel[1], pixel[2], pixel[3]]).collect())
}

/// Replaces a canvas's content with an image that is `width` pixels wide.
pub(crate) fn show_image(context: &CanvasRenderingContext2d, image: &[Pixel], width: usize) {
    let width = u32::try_from(width).unwrap_or(0);
    // Both calls fail only for an empty image.
    if let Ok(image) = ImageData::new_with_u8_clamped_array(Clamped(image.as_flattened()), width) {
        let _ = context.put_image_data(&image, 0.0, 0.0);
    }
}

/// Gives a canvas a size in CSS pixels, and makes those its unit. A change of size also resets the context.
pub(crate) fn resize(
    canvas: &HtmlCanvasElement,
    context: &CanvasRenderingContext2d,
    (width, height): (f64, f64),
    pixel_ratio: f64,
) {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a canvas has few pixels")]
    let [width, height] = [width, height].map(|length| (length * pixel_ratio).round().max(1.0) as u32);
    if canvas.width() != width || canvas.height() != height {
        canvas.set_width(width);
        canvas.set_height(height);
    }
    // These calls fail only for invalid numbers.
    let _ = context.reset_transform();
    let _ = context.scale(pixel_ratio, pixel_ratio);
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
