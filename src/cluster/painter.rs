//! Paints everything that moves: messages, their arrows, transitions and timers.
//!
//! A frame is a pure function of the scene, the figure, virtual time and the phases of the transitions. It allocates nothing
//! once the buffers have grown.

mod extent;
mod items;
mod sprites;

use super::canvas::{RawContext, arc_from_top, circle, context_of, resize};
use super::palette::{Palette, TONES};
use consistory_kernel::{MessageId, ProcessId, Time};
use consistory_scene::figure::{Face, Focus, Ink, Layout, Mark, MessageLayer, Sprite, Track, Transition};
use consistory_scene::layout::Point;
use consistory_scene::{Fate, Flight, Message, Rect, Scene};
use extent::Extent;
use items::{Converted, Placement};
use sprites::{Kind, SpriteLayer};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// With more messages than this, trails are omitted and dots are drawn as sprites.
const DETAILS_MAX: usize = 300;
const TRAIL_OPACITY: f64 = 0.32;
/// With reduced motion, a timer runs down in this many jumps.
const TIMER_JUMPS: f64 = 8.0;

/// What a frame shows.
#[derive(Clone, Copy)]
pub(crate) struct Frame<'a> {
    pub(crate) scene: &'a Scene,
    pub(crate) layout: &'a Layout,
    pub(crate) faces: &'a [Face],
    /// The virtual time.
    pub(crate) time: Time,
    /// The real time in milliseconds, which transitions follow.
    pub(crate) real_ms: f64,
    pub(crate) pixel_ratio: f64,
    /// The selected message.
    pub(crate) selected: Option<MessageId>,
    /// The dragged card and its offset.
    pub(crate) dragged: Option<(ProcessId, Point)>,
    /// Whether messages jump instead of moving.
    pub(crate) reduced_motion: bool,
    pub(crate) focus: &'a Focus,
}

impl Frame<'_> {
    /// Returns the share of its route that a message has covered. With reduced motion it jumps from the start to the middle.
    fn progress(&self, flight: &Flight) -> f64 {
        match flight.progress(self.time) {
            exact if !self.reduced_motion => exact,
            exact if exact < 0.5 => 0.0,
            _ => 0.5,
        }
    }
}

/// A message as positioned in the latest frame.
#[derive(Clone, Copy, Debug)]
struct PlacedMessage {
    id: MessageId,
    mark: Mark,
    kind: Kind,
    is_held: bool,
    opacity: f64,
}

/// A transition that is under way.
struct Running {
    transition: Transition,
    started_ms: f64,
    /// The converted item of each of the transition's sprites.
    items: Vec<Converted>,
}

/// Paints one canvas.
pub(crate) struct Painter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    ink: RawContext,
    palette: Palette,
    sprites: SpriteLayer,
    layer: MessageLayer,
    /// The converted items of the layer's drawing.
    arrows: Vec<Converted>,
    /// The converted items of each message's label, in the order of the layer's tracks (one track per message).
    labels: Vec<Vec<Converted>>,
    transitions: Vec<Running>,
    marks: Vec<Mark>,
    messages: Vec<PlacedMessage>,
    dash: JsValue,
    no_dash: JsValue,
    /// The part of the view that the canvas covers.
    extent: Extent,
    /// The width of the view in the latest frame, in CSS pixels.
    view_width: f64,
    /// The font size relative to the default, with which strokes grow.
    scale: f64,
}

impl Painter {
    /// Creates a painter. Returns `None` if the canvas has no 2D context.
    pub(crate) fn new(canvas: HtmlCanvasElement) -> Option<Self> {
        let context = context_of(&canvas)?;
        let ink = context.clone().unchecked_into();
        Some(Self {
            canvas,
            context,
            ink,
            palette: Palette::default(),
            sprites: SpriteLayer::default(),
            layer: MessageLayer::default(),
            arrows: Vec::new(),
            labels: Vec::new(),
            transitions: Vec::new(),
            marks: Vec::new(),
            messages: Vec::new(),
            dash: js_sys::Array::of2(&JsValue::from(3), &JsValue::from(3)).into(),
            no_dash: js_sys::Array::new().into(),
            extent: Extent::NONE,
            view_width: 0.0,
            scale: 1.0,
        })
    }

    /// Replaces the palette.
    pub(crate) fn recolour(&mut self, palette: Palette) {
        self.palette = palette;
        self.sprites.clear();
    }

    /// Replaces the layout of the messages. If the layer has no tracks, messages are painted as dots with trails.
    pub(crate) fn set_layer(&mut self, layer: MessageLayer) {
        let convert = |item: &_| Converted::of(item, &self.palette.font);
        self.arrows = layer.drawing.items.iter().map(convert).collect();
        let label_of = |track: &Track| track.token().iter().flat_map(|token| &token.items).map(convert).collect();
        self.labels = layer.tracks.iter().map(label_of).collect();
        self.layer = layer;
    }

    /// Starts a transition at a real time.
    pub(crate) fn start(&mut self, transition: Transition, started_ms: f64) {
        if !transition.is_empty() {
            let items = transition.sprites(0.0).map(|sprite| Converted::of(sprite.item, &self.palette.font)).collect();
            self.transitions.push(Running { transition, started_ms, items });
        }
    }

    /// Ends all transitions at once.
    pub(crate) fn finish_transitions(&mut self) {
        self.transitions.clear();
    }

    /// Returns whether a transition needs another frame.
    pub(crate) fn has_transitions(&self) -> bool {
        !self.transitions.is_empty()
    }

    /// Returns the message nearest to a point in the latest frame, if its label or dot is within `reach`.
    pub(crate) fn hit(&self, point: Point, reach: f64) -> Option<MessageId> {
        let distance = |placed: &PlacedMessage| placed.mark.rect.distance(point);
        let near = self.messages.iter().filter(|placed| distance(placed) <= reach);
        near.min_by(|a, b| distance(a).total_cmp(&distance(b))).map(|placed| placed.id)
    }

    /// Returns the box of a message in the latest frame.
    pub(crate) fn place(&self, id: MessageId) -> Option<Rect> {
        self.messages.iter().find(|placed| placed.id == id).map(|placed| placed.mark.rect)
    }

    /// Paints a frame.
    pub(crate) fn paint(&mut self, frame: &Frame<'_>) {
        self.place_messages(frame);
        self.fit(frame);
        if self.messages.len() > DETAILS_MAX {
            self.show_sprites();
        } else {
            if frame.scene.flights.len() > Message::DESCRIBED_MAX && !frame.reduced_motion {
                self.paint_trails(frame);
            }
            self.paint_arrows(frame);
        }
        self.paint_timers(frame);
        self.paint_transitions(frame.real_ms);
        self.paint_messages();
        self.paint_selection(frame.selected);
    }

    /// Clears the canvas, and makes it cover what is painted on it.
    fn fit(&mut self, frame: &Frame<'_>) {
        let layout = frame.layout;
        let extent = self.extent_for(frame);
        if extent != self.extent {
            // These values are always valid.
            let _ = self.canvas.style().set_property("left", &format!("{:.0}px", extent.left));
            let _ = self.canvas.style().set_property("width", &format!("{:.2}px", extent.width()));
        }
        self.extent = extent;
        self.view_width = layout.width;
        resize(&self.canvas, &self.context, (extent.width(), layout.height), frame.pixel_ratio);
        // Fails only for an invalid number.
        let _ = self.context.translate(-extent.left, 0.0);
        self.context.clear_rect(0.0, 0.0, layout.width, layout.height);
        self.scale = layout.scale;
        self.sprites.fit(frame.pixel_ratio * self.scale);
    }

    fn place_messages(&mut self, frame: &Frame<'_>) {
        let flights = &frame.scene.flights;
        if frame.scene.flights.len() > Message::DESCRIBED_MAX {
            MessageLayer::dots(flights, frame.layout, |flight| frame.progress(flight), &mut self.marks);
        } else {
            self.layer.marks(|flight| frame.progress(flight), &mut self.marks);
        }
        self.messages.clear();
        for mark in &self.marks {
            // Without tracks, `mark.track` is an index into the flights.
            let track = self.layer.tracks.get(mark.track);
            let flight = track.map_or_else(|| &flights[mark.track], |track| &track.message.flight);
            self.messages.push(PlacedMessage {
                id: flight.id,
                mark: *mark,
                kind: Kind { tone: track.map_or(flight.tone, Track::tone).index(), is_filled: flight.filled },
                is_held: matches!(flight.fate, Fate::Held { .. }),
                opacity: if frame.focus.dims_message(flight.id) { Focus::DIMMED_OPACITY } else { 1.0 },
            });
        }
    }

    /// Paints the part of its route that each message has covered, where there are too many for arrows.
    fn paint_trails(&self, frame: &Frame<'_>) {
        let flights = &frame.scene.flights;
        self.context.set_global_alpha(TRAIL_OPACITY);
        self.context.set_line_width(1.5 * self.scale);
        for tone in 0..TONES {
            if !flights.iter().any(|flight| flight.tone.index() == tone) {
                continue;
            }
            self.ink.set_stroke(self.palette.tone(tone));
            self.context.begin_path();
            for flight in flights.iter().filter(|flight| flight.tone.index() == tone) {
                let Some(route) = frame.layout.route(flight.from, flight.to) else { continue };
                let progress = flight.progress(frame.time);
                let start = route.at(0.0);
                let control = route.control_between(0.0, progress);
                let end = route.at(progress);
                self.context.move_to(start.x, start.y);
                self.context.quadratic_curve_to(control.x, control.y, end.x, end.y);
            }
            self.context.stroke();
        }
        self.context.set_global_alpha(1.0);
    }

    fn paint_arrows(&self, frame: &Frame<'_>) {
        // The arrows are one path for each colour, so they are dimmed together.
        let are_dimmed = self.layer.tracks.iter().all(|track| frame.focus.dims_message(track.message.flight.id));
        for (item, converted) in self.layer.drawing.items.iter().zip(&self.arrows) {
            let is_dimmed = are_dimmed && !self.layer.tracks.is_empty() && item.texts.is_empty();
            let opacity = if is_dimmed { Focus::DIMMED_OPACITY } else { 1.0 };
            self.paint_item(item, converted, Placement { origin: item.origin, scale: 1.0, opacity, visible: None });
        }
    }

    fn paint_transitions(&mut self, real_ms: f64) {
        let phase = |running: &Running| ((real_ms - running.started_ms) / Transition::DURATION_MS).max(0.0);
        self.transitions.retain(|running| phase(running) < 1.0);
        for running in &self.transitions {
            for (sprite, converted) in running.transition.sprites(phase(running)).zip(&running.items) {
                let Sprite { item, origin, scale, opacity, visible, .. } = sprite;
                self.paint_item(item, converted, Placement { origin, scale, opacity, visible: Some(visible) });
            }
        }
    }

    /// Paints the dots, unless they are sprites, and above them the labels.
    fn paint_messages(&self) {
        let has_sprites = self.messages.len() > DETAILS_MAX;
        let outline = Mark::DOT_OUTLINE * self.scale;
        self.context.set_line_width(outline);
        for placed in self.messages.iter().filter(|placed| placed.mark.is_dot && (!has_sprites || placed.is_held)) {
            let Mark { position, rect, .. } = placed.mark;
            let tone = self.palette.tone(placed.kind.tone);
            self.context.set_global_alpha(placed.opacity);
            self.ink.set_stroke(tone);
            self.ink.set_fill(if placed.kind.is_filled { tone } else { self.palette.colour(Ink::Card) });
            self.context.begin_path();
            circle(&self.context, position.x, position.y, (rect.width - outline) / 2.0);
            self.context.fill();
            self.context.stroke();
            if placed.is_held {
                // The dash pattern is a valid constant.
                let _ = self.context.set_line_dash(&self.dash);
                self.outline(rect.expanded(3.5 * self.scale));
                let _ = self.context.set_line_dash(&self.no_dash);
            }
        }
        self.context.set_global_alpha(1.0);
        for placed in self.messages.iter().filter(|placed| !placed.mark.is_dot) {
            let Mark { track, position, .. } = placed.mark;
            let Some(token) = self.layer.tracks[track].token() else { continue };
            for (item, converted) in token.items.iter().zip(&self.labels[track]) {
                let origin = position.moved(item.origin.x * token.scale, item.origin.y * token.scale);
                let placement = Placement { origin, scale: token.scale, opacity: placed.opacity, visible: None };
                self.paint_item(item, converted, placement);
            }
        }
    }

    fn show_sprites(&mut self) {
        self.sprites.begin(self.canvas.width(), self.canvas.height());
        for placed in &self.messages {
            let Point { x, y } = placed.mark.position;
            self.sprites.stamp(&self.palette, placed.kind, Point { x: x / self.scale, y: y / self.scale });
        }
        self.sprites.show(&self.context);
    }

    fn paint_selection(&self, selected: Option<MessageId>) {
        if let Some(rect) = selected.and_then(|id| self.place(id)) {
            self.ink.set_stroke(&self.palette.focus);
            self.context.set_line_width(2.5 * self.scale);
            self.outline(rect.expanded(4.0 * self.scale));
        }
    }

    /// Strokes a box whose ends are half circles.
    fn outline(&self, rect: Rect) {
        use core::f64::consts::FRAC_PI_2;
        let radius = rect.height.min(rect.width) / 2.0;
        self.context.begin_path();
        // These fail only for a negative radius.
        let _ = self.context.arc(rect.right() - radius, rect.centre.y, radius, -FRAC_PI_2, FRAC_PI_2);
        let _ = self.context.arc(rect.left() + radius, rect.centre.y, radius, FRAC_PI_2, -FRAC_PI_2);
        self.context.close_path();
        self.context.stroke();
    }

    fn paint_timers(&self, frame: &Frame<'_>) {
        for face in frame.faces {
            let Some(timer) = frame.scene.card(face.id).and_then(|card| card.timer.as_ref()) else { continue };
            let Some(mark) = face.timer else { continue };
            let offset = match frame.dragged {
                Some((id, offset)) if id == face.id => offset,
                _ => Point::default(),
            };
            let rect = mark.rect.translated(offset);
            let exact = timer.remaining(frame.time);
            let remaining = if frame.reduced_motion { (exact * TIMER_JUMPS).ceil() / TIMER_JUMPS } else { exact };
            self.context.set_global_alpha(if frame.focus.dims(face.id) { Focus::DIMMED_LINE_OPACITY } else { 1.0 });
            self.context.set_line_width(mark.thickness());
            self.ink.set_stroke(self.palette.colour(Ink::Tone(mark.tone)));
            self.context.begin_path();
            if mark.is_arc() {
                arc_from_top(&self.context, rect.centre.x, rect.centre.y, rect.width / 2.0, remaining);
            } else {
                self.context.move_to(rect.left(), rect.centre.y);
                self.context.line_to(rect.left() + remaining * rect.width, rect.centre.y);
            }
            self.context.stroke();
        }
        self.context.set_global_alpha(1.0);
    }
}
