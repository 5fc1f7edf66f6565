//! Paints everything that moves: messages, their arrows, and timers.
//!
//! A frame is a pure function of the scene, the layout and virtual time. It allocates nothing once the buffers have
//! grown.

mod arrows;
pub(crate) mod sample;
mod sprites;

use super::canvas::{RawContext, arc_from_top, circle, outline, resize};
use super::palette::{Palette, TONES};
use arrows::Converted;
use consistory_kernel::{MessageId, ProcessId, Time};
use consistory_scene::figure::{Font, Layout, MessageLayer};
use consistory_scene::layout::Point;
use consistory_scene::{Fate, Flight, Rect, Scene, Shape, Status, Tone};
use consistory_session::views::spacetime::{CausalCone, Relation};
use core::f64::consts::FRAC_1_SQRT_2;
use sprites::{Kind, SpriteLayer};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// With more messages than this, trails and letters are omitted and glyphs are drawn as sprites.
const DETAILS_MAX: usize = 300;
/// The stroke width of a glyph, in unscaled CSS pixels.
const STROKE_WIDTH: f64 = 2.0;
/// The final fraction of a lost message's flight during which it is red.
const RED_FRACTION: f64 = 0.3;
/// The final fraction of a lost message's flight during which it bursts.
const BURST_FRACTION: f64 = 0.12;
/// The unit vectors of a burst's rays.
const RAYS: [(f64, f64); 8] = [
    (1.0, 0.0),
    (FRAC_1_SQRT_2, FRAC_1_SQRT_2),
    (0.0, 1.0),
    (-FRAC_1_SQRT_2, FRAC_1_SQRT_2),
    (-1.0, 0.0),
    (-FRAC_1_SQRT_2, -FRAC_1_SQRT_2),
    (0.0, -1.0),
    (FRAC_1_SQRT_2, -FRAC_1_SQRT_2),
];

/// The interaction state that affects painting.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Highlights<'c> {
    /// The selected message.
    pub(crate) message: Option<MessageId>,
    /// The dragged card and its offset.
    pub(crate) dragged: Option<(ProcessId, Point)>,
    /// Whether messages jump instead of moving.
    pub(crate) reduced_motion: bool,
    /// The causal cone of the hovered or selected event.
    pub(crate) cone: Option<&'c CausalCone>,
}

/// A message as positioned in the latest frame.
#[derive(Clone, Copy, Debug)]
struct PlacedMessage {
    id: MessageId,
    place: Point,
    radius: f64,
    tone: usize,
    shape: Shape,
    filled: bool,
    held: bool,
    /// The tone that highlights the message if it is in the causal cone.
    highlight: Option<Tone>,
    /// The progress of the burst animation, from 0 to 1.
    burst: f64,
    /// The index of its symbol in the cache, unless it is a dot.
    text: Option<usize>,
}

impl PlacedMessage {
    /// Returns whether the message is not bursting.
    fn is_intact(&self) -> bool {
        self.burst <= 0.0
    }
}

/// Paints one canvas.
pub(crate) struct Painter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    ink: RawContext,
    palette: Palette,
    sprites: SpriteLayer,
    layer: MessageLayer,
    converted: Converted,
    messages: Vec<PlacedMessage>,
    tones: [usize; TONES],
    texts: Vec<(char, JsValue)>,
    dash: JsValue,
    no_dash: JsValue,
    font: String,
    /// The width of the canvas, in CSS pixels.
    width: f64,
    glyph: f64,
    /// The font size relative to the default, with which strokes grow.
    scale: f64,
}

impl Painter {
    /// Creates a painter. Returns `None` if the canvas has no 2D context.
    pub(crate) fn new(canvas: HtmlCanvasElement) -> Option<Self> {
        let context = canvas.get_context("2d").ok().flatten()?;
        let context: CanvasRenderingContext2d = context.dyn_into().ok()?;
        let ink = context.clone().unchecked_into();
        Some(Self {
            canvas,
            context,
            ink,
            palette: Palette::default(),
            sprites: SpriteLayer::default(),
            layer: MessageLayer::default(),
            converted: Converted::default(),
            messages: Vec::new(),
            tones: [0; TONES],
            texts: Vec::new(),
            dash: js_sys::Array::of2(&JsValue::from(3), &JsValue::from(3)).into(),
            no_dash: js_sys::Array::new().into(),
            font: String::new(),
            width: 0.0,
            glyph: 0.0,
            scale: 1.0,
        })
    }

    /// Replaces the palette.
    pub(crate) fn recolour(&mut self, palette: Palette) {
        self.palette = palette;
        self.sprites.clear();
        self.font.clear();
    }

    /// Returns the message nearest to a point in the latest frame, if it is within `reach`.
    pub(crate) fn hit(&self, point: Point, reach: f64) -> Option<MessageId> {
        let distance = |placed: &PlacedMessage| (placed.place.x - point.x).hypot(placed.place.y - point.y);
        let near = self.messages.iter().filter(|placed| distance(placed) <= reach.max(self.glyph + 2.0));
        near.min_by(|a, b| distance(a).total_cmp(&distance(b))).map(|placed| placed.id)
    }

    /// Returns the position of a message in the latest frame.
    pub(crate) fn place(&self, id: MessageId) -> Option<Point> {
        self.messages.iter().find(|placed| placed.id == id).map(|placed| placed.place)
    }

    /// Paints the scene at a virtual time.
    pub(crate) fn paint(
        &mut self,
        scene: &Scene,
        layout: &Layout,
        time: Time,
        highlights: Highlights<'_>,
        pixel_ratio: f64,
    ) {
        self.widen(scene, layout, highlights);
        self.fit(layout, pixel_ratio);
        self.place_flights(scene, layout, time, highlights);
        let detailed = self.messages.len() <= DETAILS_MAX;
        if !detailed {
            self.show_sprites();
        } else if self.layer.tracks.is_empty() && !highlights.reduced_motion {
            self.paint_trails(scene, layout, time);
        }
        self.paint_arrows();
        self.paint_glyphs(detailed);
        if detailed {
            self.paint_texts();
        }
        self.paint_bursts();
        self.paint_rings(highlights.message);
        self.paint_timers(scene, layout, time, highlights);
    }

    /// Makes the canvas as wide as what is painted on it. Without a GPU, each frame copies all of its pixels.
    fn widen(&mut self, scene: &Scene, layout: &Layout, highlights: Highlights<'_>) {
        let is_unbounded = highlights.dragged.is_some() || self.layer.tracks.len() < scene.flights.len();
        let right = layout.boxes().map(|(_, rect)| rect.right()).fold(self.layer.right(), f64::max);
        let needed = if is_unbounded { layout.width } else { (right + 3.0 * layout.glyph()).ceil() };
        // Resizing is slow too, so the canvas shrinks only with the view.
        let width = self.width.max(needed).min(layout.width);
        if width.to_bits() != self.width.to_bits() {
            self.width = width;
            // The value is always valid.
            let _ = self.canvas.style().set_property("width", &format!("{width:.2}px"));
        }
    }

    fn fit(&mut self, layout: &Layout, pixel_ratio: f64) {
        let is_resized = resize(&self.canvas, &self.context, (self.width, layout.height), pixel_ratio);
        self.context.clear_rect(0.0, 0.0, layout.width, layout.height);
        // Resizing a canvas resets its font.
        if is_resized || self.glyph.to_bits() != layout.glyph().to_bits() {
            self.font.clear();
        }
        (self.glyph, self.scale) = (layout.glyph(), layout.scale);
        self.sprites.fit(self.glyph / self.scale - STROKE_WIDTH / 2.0, pixel_ratio * self.scale);
        if self.font.is_empty() {
            self.font = format!("600 {:.1}px {}", Font::REGULAR.size * self.scale, self.palette.font);
            self.context.set_font(&self.font);
            self.context.set_text_align("center");
            self.context.set_text_baseline("middle");
        }
    }

    fn place_flights(&mut self, scene: &Scene, layout: &Layout, time: Time, highlights: Highlights<'_>) {
        let reduced = highlights.reduced_motion;
        self.messages.clear();
        self.tones = [0; TONES];
        for flight in &scene.flights {
            let exact = flight.progress(time);
            let progress = if reduced { if exact < 0.5 { 0.0 } else { 0.5 } } else { exact };
            let Some(glyph) = self.layer.glyph(flight, progress, layout) else { continue };
            let life_left = life_left(flight, time);
            let tone = if life_left < RED_FRACTION { Tone::Bad.index() } else { flight.tone.index() };
            let text = glyph.symbol.map(|symbol| self.text(symbol));
            self.tones[tone] += 1;
            self.messages.push(PlacedMessage {
                id: flight.id,
                place: glyph.centre,
                radius: glyph.radius,
                tone,
                shape: flight.shape,
                filled: flight.filled,
                held: matches!(flight.fate, Fate::Held { .. }),
                highlight: highlights.cone.and_then(|cone| highlight(cone, flight)),
                burst: if life_left < BURST_FRACTION { 1.0 - life_left / BURST_FRACTION } else { 0.0 },
                text,
            });
        }
    }

    /// Returns the index of a glyph's text in the cache, and adds it if necessary.
    fn text(&mut self, symbol: char) -> usize {
        self.texts.iter().position(|(other, _)| *other == symbol).unwrap_or_else(|| {
            self.texts.push((symbol, symbol.to_string().into()));
            self.texts.len() - 1
        })
    }

    /// Paints the part of its route that each message has covered, where there are too many for arrows.
    fn paint_trails(&self, scene: &Scene, layout: &Layout, time: Time) {
        self.context.set_global_alpha(0.32);
        self.set_stroke_width(1.5);
        for tone in 0..TONES {
            if self.tones[tone] == 0 {
                continue;
            }
            self.stroke_with(tone);
            self.context.begin_path();
            for flight in scene.flights.iter().filter(|flight| flight.tone.index() == tone) {
                let Some(route) = layout.route(flight.from, flight.to) else { continue };
                let progress = flight.progress(time);
                let (start, control, end) = (route.at(0.0), route.control_between(0.0, progress), route.at(progress));
                self.context.move_to(start.x, start.y);
                self.context.quadratic_curve_to(control.x, control.y, end.x, end.y);
            }
            self.context.stroke();
        }
        self.context.set_global_alpha(1.0);
    }

    fn paint_glyphs(&self, all: bool) {
        self.set_stroke_width(STROKE_WIDTH);
        for tone in 0..TONES {
            if self.tones[tone] == 0 {
                continue;
            }
            self.stroke_with(tone);
            for filled in [true, false] {
                self.paint_outlines(tone, filled, all);
            }
        }
    }

    /// Draws the intact glyphs as sprites, in the same order as `paint_glyphs`.
    fn show_sprites(&mut self) {
        self.sprites.begin(self.canvas.width(), self.canvas.height());
        for tone in (0..TONES).filter(|tone| self.tones[*tone] > 0) {
            for filled in [true, false] {
                let alike = self.messages.iter().filter(|placed| placed.tone == tone && placed.filled == filled);
                for placed in alike.filter(|placed| placed.is_intact()) {
                    let place = Point { x: placed.place.x / self.scale, y: placed.place.y / self.scale };
                    self.sprites.stamp(&self.palette, Kind { tone, shape: placed.shape, filled }, place);
                }
            }
        }
        self.sprites.show(&self.context);
    }

    /// Paints the glyphs of one tone: all of them, or only the bursting ones.
    fn paint_outlines(&self, tone: usize, filled: bool, all: bool) {
        let colour = if filled { self.palette.fill.get(tone) } else { Some(&self.palette.paper) };
        if let Some(colour) = colour {
            self.ink.set_fill(colour);
        }
        let mut is_any = false;
        self.context.begin_path();
        for placed in self.messages.iter().filter(|placed| placed.tone == tone && placed.filled == filled) {
            if all || !placed.is_intact() {
                is_any = true;
                let radius = (placed.radius - STROKE_WIDTH / 2.0 * self.scale) * (1.0 - placed.burst);
                outline(&self.context, placed.shape, placed.place.x, placed.place.y, radius);
            }
        }
        if is_any {
            self.context.fill();
            self.context.stroke();
        }
    }

    fn paint_texts(&self) {
        for tone in 0..TONES {
            if self.tones[tone] == 0 {
                continue;
            }
            for filled in [true, false] {
                let colours = if filled { &self.palette.text_on_fill } else { &self.palette.fill };
                if let Some(colour) = colours.get(tone) {
                    self.ink.set_fill(colour);
                }
                for placed in self.messages.iter().filter(|placed| placed.tone == tone && placed.filled == filled) {
                    if !placed.is_intact() {
                        continue;
                    }
                    if let Some((_, text)) = placed.text.and_then(|index| self.texts.get(index)) {
                        let lower = if placed.shape == Shape::Triangle { 2.5 } else { 0.5 };
                        self.ink.write(text, placed.place.x, placed.place.y + lower * self.scale);
                    }
                }
            }
        }
    }

    fn paint_bursts(&self) {
        self.stroke_with(Tone::Bad.index());
        self.set_stroke_width(2.0);
        for placed in self.messages.iter().filter(|placed| !placed.is_intact()) {
            let (near, far) = (self.glyph * (0.3 + 0.5 * placed.burst), self.glyph * (0.5 + placed.burst));
            self.context.begin_path();
            for (x, y) in RAYS {
                self.context.move_to(placed.place.x + x * near, placed.place.y + y * near);
                self.context.line_to(placed.place.x + x * far, placed.place.y + y * far);
            }
            self.context.stroke();
        }
    }

    fn paint_rings(&self, selected: Option<MessageId>) {
        self.set_stroke_width(1.5);
        for placed in self.messages.iter().filter(|placed| placed.held) {
            self.stroke_with(placed.tone);
            // The dash pattern is a valid constant.
            let _ = self.context.set_line_dash(&self.dash);
            self.ring(placed.place, placed.radius + 3.5 * self.scale);
            let _ = self.context.set_line_dash(&self.no_dash);
        }
        for placed in &self.messages {
            if let Some(tone) = placed.highlight {
                self.stroke_with(tone.index());
                self.ring(placed.place, placed.radius + 5.0 * self.scale);
            }
        }
        if let Some(placed) = self.messages.iter().find(|placed| Some(placed.id) == selected) {
            self.ink.set_stroke(&self.palette.focus);
            self.set_stroke_width(2.5);
            self.ring(placed.place, placed.radius + 5.0 * self.scale);
        }
    }

    fn ring(&self, place: Point, radius: f64) {
        self.context.begin_path();
        circle(&self.context, place.x, place.y, radius);
        self.context.stroke();
    }

    fn paint_timers(&self, scene: &Scene, layout: &Layout, time: Time, highlights: Highlights<'_>) {
        let (offset, radius) = layout.arc();
        if radius <= 0.0 {
            return;
        }
        let centre = |id: ProcessId, rect: Rect| {
            let by = highlights.dragged.filter(|(dragged, _)| *dragged == id);
            let rect = by.map_or(rect, |(_, by)| rect.translated(by));
            Point { x: rect.left() + offset.x, y: rect.top() + offset.y }
        };
        for card in &scene.cards {
            let (Some(timer), Some(rect)) = (&card.timer, layout.rect(card.id)) else {
                continue;
            };
            let place = centre(card.id, rect);
            let exact = timer.remaining(time);
            let left = if highlights.reduced_motion { (exact * 8.0).ceil() / 8.0 } else { exact };
            let tone = match card.status {
                Status::Up => card.tone,
                Status::Crashed | Status::Paused | Status::Absent => Tone::Muted,
            };
            self.paint_timer(place, radius, tone, left);
        }
    }

    fn paint_timer(&self, place: Point, radius: f64, tone: Tone, left: f64) {
        self.context.set_line_width(radius * 0.42);
        self.ink.set_stroke(&self.palette.line);
        self.ring(place, radius);
        self.stroke_with(tone.index());
        self.context.begin_path();
        arc_from_top(&self.context, place.x, place.y, radius, left);
        self.context.stroke();
    }

    fn set_stroke_width(&self, unscaled: f64) {
        self.context.set_line_width(unscaled * self.scale);
    }

    fn stroke_with(&self, tone: usize) {
        if let Some(colour) = self.palette.fill.get(tone) {
            self.ink.set_stroke(colour);
        }
    }
}

/// Returns the highlight tone of a message in the causal past or future of the cone's event.
fn highlight(cone: &CausalCone, flight: &Flight) -> Option<Tone> {
    match cone.relation(flight.cause, flight.from) {
        Relation::Before => Some(Tone::Client),
        Relation::Same | Relation::After => Some(Tone::Warning),
        Relation::Concurrent => None,
    }
}

/// Returns the remaining fraction of a lost message's flight, from 1 down to 0. Returns 1 for other messages.
fn life_left(flight: &Flight, time: Time) -> f64 {
    match flight.fate {
        Fate::Doomed { at } => {
            let life = at.saturating_sub(flight.sent_at).max(1);
            let left = at.saturating_sub(time).min(life);
            #[expect(clippy::cast_precision_loss, reason = "durations stay far below 2^52 microseconds")]
            let fraction = left as f64 / life as f64;
            fraction
        }
        Fate::Travelling | Fate::Held { .. } => 1.0,
    }
}
