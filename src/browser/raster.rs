//! Turns SVG documents into pixels, with the browser's renderer and the bundled face.

use super::files::ObjectUrl;
use consistory_session::export::svg::embed_font;
use js_sys::{Object, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

/// Pixels per SVG unit in a PNG image, which stays sharp on a projector.
pub(crate) const PNG_SCALE: u32 = 2;

/// A canvas outside the document. It is reused for a series of images, because Safari limits the memory of all canvases.
pub(crate) struct Raster {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
}

impl Raster {
    /// Creates an empty canvas.
    pub(crate) fn new() -> Option<Self> {
        let canvas: HtmlCanvasElement = gloo::utils::document().create_element("canvas").ok()?.dyn_into().ok()?;
        let options = Object::new();
        Reflect::set(&options, &JsValue::from_str("willReadFrequently"), &JsValue::TRUE).ok()?;
        let context = canvas.get_context_with_context_options("2d", &options).ok()??.dyn_into().ok()?;
        Some(Self { canvas, context })
    }

    /// Replaces the content by an SVG document at `scale` pixels per unit. Returns `None` if the page's host forbids
    /// generated images.
    pub(crate) async fn draw(&self, svg: &str, scale: u32) -> Option<()> {
        // An image cannot use the page's fonts.
        let url = ObjectUrl::new(embed_font(svg).as_bytes(), "image/svg+xml")?;
        let image = HtmlImageElement::new().ok()?;
        let loaded = Promise::new(&mut |resolve, reject| {
            image.set_onload(Some(&resolve));
            image.set_onerror(Some(&reject));
        });
        image.set_src(url.as_str());
        JsFuture::from(loaded).await.ok()?;
        let width = image.natural_width() * scale;
        let height = image.natural_height() * scale;
        self.canvas.set_width(width);
        self.canvas.set_height(height);
        let width = f64::from(width);
        let height = f64::from(height);
        self.context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height).ok()
    }

    /// Returns the pixels row by row, as red, green, blue and alpha.
    pub(crate) fn pixels(&self) -> Option<Vec<u8>> {
        let width = f64::from(self.canvas.width());
        let height = f64::from(self.canvas.height());
        Some(self.context.get_image_data(0.0, 0.0, width, height).ok()?.data().0)
    }

    /// Returns the content as a PNG file.
    pub(crate) async fn png(&self) -> Option<Vec<u8>> {
        let encoded = Promise::new(&mut |resolve, reject| {
            if let Err(error) = self.canvas.to_blob(&resolve) {
                // Rejecting a promise cannot fail.
                let _ = reject.call1(&JsValue::NULL, &error);
            }
        });
        let blob: Blob = JsFuture::from(encoded).await.ok()?.dyn_into().ok()?;
        let buffer = JsFuture::from(blob.array_buffer()).await.ok()?;
        Some(Uint8Array::new(&buffer).to_vec())
    }

    /// Returns the content as the `data:` URL of a PNG file, or `None` if the browser cannot hold so many pixels.
    pub(crate) fn png_url(&self) -> Option<String> {
        self.canvas.to_data_url().ok().filter(|url| url.starts_with("data:image/png"))
    }
}
