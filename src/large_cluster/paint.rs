//! Paints a large cluster. The browser rasterises each symbol once, and its pixels are copied to the nodes that
//! changed.

use super::lattice::Lattice;
use crate::cluster::canvas::Ink;
use crate::cluster::palette::Palette;
use crate::i18n::in_crowd;
use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{Crowd, NodeLook, NodeSign};
use wasm_bindgen::{Clamped, JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ImageData};

/// The cell size from which names are drawn below the symbols, in CSS pixels.
const NAMED: f64 = 27.0;
/// The fraction of a cell that the symbol takes when a name is drawn.
const ABOVE: f64 = 0.6;

/// Red, green, blue and alpha.
type Pixel = [u8; 4];

/// Paints one canvas.
pub(crate) struct Painter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    palette: Palette,
    /// The nodes' looks in the last painted frame.
    shown: Vec<u8>,
    of: Option<(Lattice, f64)>,
    looks: Vec<NodeLook>,
    /// The sprite of each look, a square of `side` pixels.
    signs: Vec<Vec<Pixel>>,
    side: usize,
    width: usize,
    picture: Vec<Pixel>,
}

impl Painter {
    /// Creates a painter. Returns `None` if the canvas has no 2D context.
    pub(crate) fn new(canvas: HtmlCanvasElement, palette: Palette) -> Option<Self> {
        let context = canvas.get_context("2d").ok().flatten()?.dyn_into().ok()?;
        Some(Self {
            canvas,
            context,
            palette,
            shown: Vec::new(),
            of: None,
            looks: Vec::new(),
            signs: Vec::new(),
            side: 0,
            width: 0,
            picture: Vec::new(),
        })
    }

    /// Replaces the palette.
    pub(crate) fn recolour(&mut self, palette: Palette) {
        self.palette = palette;
        self.of = None;
    }

    /// Paints the cluster at a device pixel ratio.
    pub(crate) fn paint(&mut self, crowd: &Crowd, lattice: &Lattice, density: f64) {
        let is_new =
            self.of != Some((*lattice, density)) || self.looks != crowd.looks || self.shown.len() != crowd.nodes.len();
        if is_new {
            self.prepare(crowd, lattice, density);
        }
        let mut is_changed = is_new;
        for (place, look) in crowd.nodes.iter().enumerate() {
            if is_new || self.shown.get(place) != Some(look) {
                is_changed = true;
                let node = ProcessId(u16::try_from(place).unwrap_or(u16::MAX));
                self.copy(usize::from(*look), lattice.place(node), density);
            }
        }
        if !is_changed {
            return;
        }
        self.shown.clone_from(&crowd.nodes);
        let width = u32::try_from(self.width).unwrap_or(0);
        // Both calls fail only for an empty image.
        let picture = ImageData::new_with_u8_clamped_array(Clamped(self.picture.as_flattened()), width);
        if let Ok(picture) = picture {
            let _ = self.context.put_image_data(&picture, 0.0, 0.0);
        }
        if lattice.cell() >= NAMED {
            self.write_names(lattice, density);
        }
    }

    fn write_names(&self, lattice: &Lattice, density: f64) {
        let ink: &Ink = self.context.unchecked_ref();
        self.context.set_font(&format!("{}px {}", (density * 10.5).round(), self.palette.font));
        self.context.set_text_align("center");
        self.context.set_text_baseline("middle");
        ink.set_fill(&self.palette.ink);
        let cell = lattice.cell();
        for node in lattice.in_view() {
            let Point { x, y } = lattice.place(node);
            let name = JsValue::from_str(&in_crowd(node));
            ink.write(&name, (x + cell * 0.46) * density, (y + cell * (ABOVE + 0.12)) * density);
        }
    }

    fn prepare(&mut self, crowd: &Crowd, lattice: &Lattice, density: f64) {
        self.of = Some((*lattice, density));
        self.looks.clone_from(&crowd.looks);
        self.width = pixels(lattice.length * density).max(1);
        self.side = pixels(lattice.cell() * density).max(1);
        let width = u32::try_from(self.width).unwrap_or(1);
        if self.canvas.width() != width {
            self.canvas.set_width(width);
            self.canvas.set_height(width);
        }
        self.picture.clear();
        self.picture.resize(self.width * self.width, [0; 4]);
        let side = self.side;
        let is_named = lattice.cell() >= NAMED;
        let signs = self.looks.iter().map(|look| sign(&self.palette, *look, side, is_named).unwrap_or_default());
        self.signs = signs.collect();
    }

    /// Copies the sprite of a look to a cell, clipped to the view.
    fn copy(&mut self, look: usize, place: Point, density: f64) {
        let Some(sign) = self.signs.get(look).filter(|sign| !sign.is_empty()) else { return };
        #[expect(clippy::cast_possible_truncation, reason = "a place on the stage is a few thousand pixels away")]
        let (left, top) = ((place.x * density).round() as i64, (place.y * density).round() as i64);
        let (width, side) = (i64::try_from(self.width).unwrap_or(0), i64::try_from(self.side).unwrap_or(0));
        let inside = |from: i64| {
            usize::try_from(from.max(0)).unwrap_or(0)..usize::try_from((from + side).clamp(0, width)).unwrap_or(0)
        };
        let (columns, rows) = (inside(left), inside(top));
        if columns.is_empty() {
            return;
        }
        let skipped = usize::try_from(-left).unwrap_or(0);
        for row in rows {
            let line = i64::try_from(row).unwrap_or(0) - top;
            let from = usize::try_from(line).unwrap_or(0) * self.side + skipped;
            let into = row * self.width;
            self.picture[into + columns.start..into + columns.end].copy_from_slice(&sign[from..from + columns.len()]);
        }
    }
}

fn pixels(length: f64) -> usize {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a stage has a few thousand pixels")]
    let length = length.floor() as usize;
    length
}

/// Rasterises the symbol of a look. Returns `None` if the browser provides no pixel data.
fn sign(palette: &Palette, look: NodeLook, side: usize, is_named: bool) -> Option<Vec<Pixel>> {
    let element = web_sys::window()?.document()?.create_element("canvas").ok()?;
    let canvas: HtmlCanvasElement = element.dyn_into().ok()?;
    let whole = u32::try_from(side).ok()?;
    canvas.set_width(whole);
    canvas.set_height(whole);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    if is_named {
        // Fails only for invalid numbers.
        let _ = context.translate((f64::from(whole) * (0.92 - ABOVE) / 2.0).round(), 0.0);
    }
    draw_sign(palette, &context, look, (f64::from(whole) * if is_named { ABOVE } else { 1.0 }).round());
    let painted = context.get_image_data(0.0, 0.0, f64::from(whole), f64::from(whole)).ok()?;
    Some(painted.data().0.chunks_exact(4).map(|pixel| [pixel[0], pixel[1], pixel[2], pixel[3]]).collect())
}

/// Draws the symbol of a look into a square, aligned to whole pixels so that all copies look the same.
fn draw_sign(palette: &Palette, context: &CanvasRenderingContext2d, look: NodeLook, side: f64) {
    let ink: &Ink = context.unchecked_ref();
    let Some(colour) = palette.fill.get(look.tone.place()) else { return };
    ink.set_fill(colour);
    let gap = if side < 3.0 { 0.0 } else { (side * 0.1).ceil() };
    let square = |part: f64| {
        let length = ((side - gap) * part).round().max(1.0);
        let start = ((side - gap - length) / 2.0).floor();
        (start, length)
    };
    let fill = |part: f64| {
        let (start, length) = square(part);
        context.fill_rect(start, start, length, length);
    };
    match look.sign {
        NodeSign::Gap => {}
        NodeSign::Point => fill(0.2),
        NodeSign::Small => fill(0.5),
        NodeSign::Full => fill(1.0),
        NodeSign::Hollow => {
            fill(1.0);
            let (start, length) = square(1.0);
            let line = (length * 0.22).round().max(1.0);
            if length > 2.0 * line {
                context.clear_rect(start + line, start + line, length - 2.0 * line, length - 2.0 * line);
            }
        }
        NodeSign::Cross => {
            let (start, length) = square(0.9);
            let end = start + length;
            ink.set_stroke(colour);
            context.set_line_width((length * 0.22).max(1.0));
            context.begin_path();
            context.move_to(start, start);
            context.line_to(end, end);
            context.move_to(end, start);
            context.line_to(start, end);
            context.stroke();
        }
    }
}
