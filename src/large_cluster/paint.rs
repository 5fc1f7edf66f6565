//! Paints a large cluster. The browser rasterises each symbol once, and its pixels are copied to the nodes that
//! changed.

use super::grid::Grid;
use crate::cluster::canvas::{Pixel, RawContext, context_of, rasterise, show_image};
use crate::cluster::palette::Palette;
use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{LargeCluster, NodeGlyph, NodeStyle, floor_count};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// The cell size from which names are drawn below the symbols, in CSS pixels.
const NAMED_CELL_MIN: f64 = 27.0;
/// The fraction of a cell that the symbol takes when a name is drawn.
const SYMBOL_FRACTION: f64 = 0.6;

/// Paints one canvas.
pub(crate) struct Painter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    palette: Palette,
    /// The nodes' looks in the last painted frame.
    painted_nodes: Vec<u8>,
    painted_for: Option<(Grid, f64)>,
    looks: Vec<NodeStyle>,
    /// The sprite of each look, a square of `side` pixels.
    sprites: Vec<Vec<Pixel>>,
    side: usize,
    width: usize,
    image: Vec<Pixel>,
}

impl Painter {
    /// Creates a painter. Returns `None` if the canvas has no 2D context.
    pub(crate) fn new(canvas: HtmlCanvasElement, palette: Palette) -> Option<Self> {
        Some(Self {
            context: context_of(&canvas)?,
            canvas,
            palette,
            painted_nodes: Vec::new(),
            painted_for: None,
            looks: Vec::new(),
            sprites: Vec::new(),
            side: 0,
            width: 0,
            image: Vec::new(),
        })
    }

    /// Replaces the palette.
    pub(crate) fn recolour(&mut self, palette: Palette) {
        self.palette = palette;
        self.painted_for = None;
    }

    /// Paints the cluster at a device pixel ratio. `name` names a node.
    pub(crate) fn paint(
        &mut self,
        cluster: &LargeCluster,
        grid: &Grid,
        pixel_ratio: f64,
        name: &dyn Fn(ProcessId) -> String,
    ) {
        let is_new = self.painted_for != Some((*grid, pixel_ratio))
            || self.looks != cluster.looks
            || self.painted_nodes.len() != cluster.nodes.len();
        if is_new {
            self.prepare(cluster, grid, pixel_ratio);
        }
        let mut is_changed = is_new;
        for (index, look) in cluster.nodes.iter().enumerate() {
            if is_new || self.painted_nodes.get(index) != Some(look) {
                is_changed = true;
                let node = ProcessId(u16::try_from(index).unwrap_or(u16::MAX));
                self.copy(usize::from(*look), grid.place(node), pixel_ratio);
            }
        }
        if !is_changed {
            return;
        }
        self.painted_nodes.clone_from(&cluster.nodes);
        show_image(&self.context, &self.image, self.width);
        if grid.cell() >= NAMED_CELL_MIN {
            self.write_names(grid, pixel_ratio, name);
        }
    }

    fn write_names(&self, grid: &Grid, pixel_ratio: f64, name: &dyn Fn(ProcessId) -> String) {
        let ink: &RawContext = self.context.unchecked_ref();
        self.context.set_font(&format!("{}px {}", (pixel_ratio * 10.5).round(), self.palette.font));
        self.context.set_text_align("center");
        self.context.set_text_baseline("middle");
        ink.set_fill(&self.palette.ink);
        let cell = grid.cell();
        for node in grid.in_view() {
            let Point { x, y } = grid.place(node);
            let name = JsValue::from_str(&name(node));
            ink.write(&name, (x + cell * 0.46) * pixel_ratio, (y + cell * (SYMBOL_FRACTION + 0.12)) * pixel_ratio);
        }
    }

    fn prepare(&mut self, cluster: &LargeCluster, grid: &Grid, pixel_ratio: f64) {
        self.painted_for = Some((*grid, pixel_ratio));
        self.looks.clone_from(&cluster.looks);
        self.width = floor_count(grid.length * pixel_ratio).max(1);
        self.side = floor_count(grid.cell() * pixel_ratio).max(1);
        let width = u32::try_from(self.width).unwrap_or(1);
        if self.canvas.width() != width {
            self.canvas.set_width(width);
            self.canvas.set_height(width);
        }
        self.image.clear();
        self.image.resize(self.width * self.width, [0; 4]);
        let side = self.side;
        let is_named = grid.cell() >= NAMED_CELL_MIN;
        let sprites = self.looks.iter().map(|look| sprite(&self.palette, *look, side, is_named).unwrap_or_default());
        self.sprites = sprites.collect();
    }

    /// Copies the sprite of a look to a cell, clipped to the view.
    fn copy(&mut self, look: usize, place: Point, pixel_ratio: f64) {
        let Some(sprite) = self.sprites.get(look).filter(|sprite| !sprite.is_empty()) else { return };
        #[expect(clippy::cast_possible_truncation, reason = "coordinates are at most a few thousand pixels")]
        let (left, top) = ((place.x * pixel_ratio).round() as i64, (place.y * pixel_ratio).round() as i64);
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
            self.image[into + columns.start..into + columns.end].copy_from_slice(&sprite[from..from + columns.len()]);
        }
    }
}

/// Rasterises the symbol of a look. Returns `None` if the browser provides no pixel data.
fn sprite(palette: &Palette, look: NodeStyle, side: usize, is_named: bool) -> Option<Vec<Pixel>> {
    let length = u32::try_from(side).ok()?;
    rasterise(length, &|context| {
        if is_named {
            // Fails only for invalid numbers.
            let _ = context.translate((f64::from(length) * (0.92 - SYMBOL_FRACTION) / 2.0).round(), 0.0);
        }
        draw_symbol(palette, context, look, (f64::from(length) * if is_named { SYMBOL_FRACTION } else { 1.0 }).round());
    })
}

/// Draws the symbol of a look into a square, aligned to whole pixels so that all copies look the same.
fn draw_symbol(palette: &Palette, context: &CanvasRenderingContext2d, look: NodeStyle, side: f64) {
    let ink: &RawContext = context.unchecked_ref();
    let Some(colour) = palette.fill.get(look.tone.index()) else { return };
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
        NodeGlyph::Gap => {}
        NodeGlyph::Point => fill(0.2),
        NodeGlyph::Small => fill(0.5),
        NodeGlyph::Full => fill(1.0),
        NodeGlyph::Hollow => {
            fill(1.0);
            let (start, length) = square(1.0);
            let line = (length * 0.22).round().max(1.0);
            if length > 2.0 * line {
                context.clear_rect(start + line, start + line, length - 2.0 * line, length - 2.0 * line);
            }
        }
        NodeGlyph::Cross => {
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
