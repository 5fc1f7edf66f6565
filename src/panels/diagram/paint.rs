//! The canvas that the space-time diagram is drawn on.

use crate::cluster::canvas::{RawContext, circle, context_of, resize};
use crate::cluster::palette::Palette;
use consistory_scene::Tone;
use consistory_scene::figure::{Align, Ink};
use consistory_scene::layout::Point;
use consistory_session::views::plot::{Label, Overlay, Pen, Plot, Surface};
use core::f64::consts::FRAC_PI_2;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// Paints one canvas, with one path per pen.
pub(super) struct Painter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    pub(super) palette: Palette,
    dash: JsValue,
    no_dash: JsValue,
    /// The pen of the path that is not painted yet.
    pen: Option<Pen>,
}

impl Painter {
    pub(super) fn new(canvas: HtmlCanvasElement) -> Option<Self> {
        let context = context_of(&canvas)?;
        let dash = js_sys::Array::of2(&Pen::DASHES[0].into(), &Pen::DASHES[1].into()).into();
        let no_dash = js_sys::Array::new().into();
        Some(Self { canvas, context, palette: Palette::default(), dash, no_dash, pen: None })
    }

    pub(super) fn paint(&mut self, plot: &Plot, overlay: &Overlay<'_>, pixel_ratio: f64) {
        let (width, height) = plot.size();
        resize(&self.canvas, &self.context, (width, height), pixel_ratio);
        self.raw().set_fill(&self.palette.paper);
        self.context.fill_rect(0.0, 0.0, width, height);
        self.context.set_text_baseline("middle");
        plot.draw(self, overlay);
        self.finish_path();
    }

    fn raw(&self) -> &RawContext {
        self.context.unchecked_ref()
    }

    fn colour(&self, ink: Ink) -> &JsValue {
        let tone = |tone: Tone| self.palette.fill.get(tone.index()).unwrap_or(&self.palette.line);
        match ink {
            Ink::Paper => &self.palette.paper,
            Ink::Text => &self.palette.ink,
            Ink::Focus => &self.palette.focus,
            Ink::Soft => tone(Tone::Neutral),
            Ink::Tone(other) => tone(other),
            _ => &self.palette.line,
        }
    }

    fn finish_path(&mut self) {
        let Some(pen) = self.pen.take() else { return };
        self.context.set_global_alpha(pen.opacity);
        if let Some(width) = pen.width {
            self.raw().set_stroke(self.colour(pen.ink));
            self.context.set_line_width(width);
            // This cannot fail, because both dash patterns are valid.
            let _ = self.context.set_line_dash(if pen.is_dashed { &self.dash } else { &self.no_dash });
            self.context.stroke();
        } else {
            self.raw().set_fill(self.colour(pen.ink));
            self.context.fill();
        }
        self.context.set_global_alpha(1.0);
    }
}

impl Surface for Painter {
    fn set_pen(&mut self, pen: Pen) {
        self.finish_path();
        self.context.begin_path();
        self.pen = Some(pen);
    }

    fn polyline(&mut self, points: &[Point]) {
        let Some((first, rest)) = points.split_first() else { return };
        self.context.move_to(first.x, first.y);
        for point in rest {
            self.context.line_to(point.x, point.y);
        }
    }

    fn circle(&mut self, centre: Point, radius: f64) {
        circle(&self.context, centre.x, centre.y, radius);
    }

    fn text(&mut self, label: &Label) {
        self.finish_path();
        let weight = if label.font.is_bold { 600 } else { 400 };
        self.context.save();
        self.raw().set_fill(self.colour(label.ink));
        self.context.set_font(&format!("{weight} {:.0}px {}", label.font.size, self.palette.font));
        self.context.set_text_align(if label.align == Align::Middle { "center" } else { label.align.anchor() });
        // These calls fail only for invalid numbers.
        let _ = self.context.translate(label.at.x, label.at.y);
        let _ = self.context.rotate(if label.is_rotated { -FRAC_PI_2 } else { 0.0 });
        let _ = self.context.fill_text(&label.text, 0.0, 0.0);
        self.context.restore();
    }
}
