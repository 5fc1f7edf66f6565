//! Paints the space-time diagram on a canvas. Skips marks that are outside the viewport or coincide with another.

use super::plot::{GUTTER_WIDTH, HEADER_HEIGHT, Mark, Plot};
use crate::cluster::canvas::set_pixel_ratio;
use crate::cluster::palette::Palette;
use consistory_kernel::{StepId, Time};
use consistory_scene::Tone;
use consistory_session::views::spacetime::{CausalCone, EventPointKind, Relation};
use core::f64::consts::TAU;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// The radii of ordinary and notable events, in CSS pixels.
const EVENT_RADIUS: f64 = 2.6;
const NOTABLE_RADIUS: f64 = 4.2;

/// Everything that is painted besides the events.
pub(super) struct Overlay<'l> {
    /// The causal cone to highlight.
    pub(super) cone: Option<&'l CausalCone>,
    /// The number of steps before the cursor.
    pub(super) steps: StepId,
    pub(super) now: Time,
    /// Formats a time.
    pub(super) time: &'l dyn Fn(Time) -> String,
    /// The names of the columns.
    pub(super) names: &'l [String],
}

/// How a mark is highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Highlight {
    Plain,
    Faint,
    Before,
    After,
    Same,
}

/// Paints one canvas.
pub(super) struct Painter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    palette: Palette,
    dash: JsValue,
    no_dash: JsValue,
}

impl Painter {
    pub(super) fn new(canvas: HtmlCanvasElement) -> Option<Self> {
        let context: CanvasRenderingContext2d = canvas.get_context("2d").ok().flatten()?.dyn_into().ok()?;
        let dash = js_sys::Array::of2(&JsValue::from(5), &JsValue::from(3)).into();
        let no_dash = js_sys::Array::new().into();
        Some(Self { canvas, context, palette: Palette::default(), dash, no_dash })
    }

    pub(super) fn set_palette(&mut self, palette: Palette) {
        self.palette = palette;
    }

    pub(super) fn paint(&self, plot: &Plot, overlay: &Overlay<'_>, pixel_ratio: f64) {
        let (width, height) = plot.size;
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "a canvas size is small and positive"
        )]
        let pixels = |length: f64| (length * pixel_ratio).round().max(1.0) as u32;
        if self.canvas.width() != pixels(width) || self.canvas.height() != pixels(height) {
            self.canvas.set_width(pixels(width));
            self.canvas.set_height(pixels(height));
        }
        set_pixel_ratio(&self.context, pixel_ratio);
        self.fill(&self.palette.paper);
        self.context.fill_rect(0.0, 0.0, width, height);
        self.context.set_font(&format!("11px {}", self.palette.font));
        self.context.set_text_baseline("middle");
        self.paint_columns(plot);
        let marks: Vec<(Mark, Highlight)> =
            plot.visible().map(|mark| (mark, highlight_of(plot, &mark, overlay.cone))).collect();
        for highlight in [Highlight::Faint, Highlight::Plain, Highlight::Before, Highlight::After, Highlight::Same] {
            self.paint_messages(plot, &marks, highlight);
        }
        for highlight in [Highlight::Faint, Highlight::Plain, Highlight::Before, Highlight::After, Highlight::Same] {
            self.paint_events(plot, &marks, highlight);
        }
        self.context.set_global_alpha(1.0);
        self.paint_cursor(plot, overlay);
        self.paint_labels(plot, overlay);
    }

    fn fill(&self, colour: &JsValue) {
        self.context.unchecked_ref::<crate::cluster::canvas::RawContext>().set_fill(colour);
    }

    fn stroke(&self, colour: &JsValue) {
        self.context.unchecked_ref::<crate::cluster::canvas::RawContext>().set_stroke(colour);
    }

    fn tone(&self, tone: Tone) -> &JsValue {
        self.palette.fill.get(tone.index()).unwrap_or(&self.palette.line)
    }

    fn paint_columns(&self, plot: &Plot) {
        self.stroke(&self.palette.line);
        self.context.set_line_width(1.0);
        self.context.begin_path();
        for x in plot.columns.iter().filter_map(|id| plot.x(*id)) {
            self.context.move_to(x, HEADER_HEIGHT);
            self.context.line_to(x, plot.size.1);
        }
        self.context.stroke();
    }

    /// Returns the colour, line width and opacity of a highlight. Past and future also differ in their dash pattern.
    fn pen(&self, highlight: Highlight) -> (&JsValue, f64, f64) {
        match highlight {
            Highlight::Plain => (self.tone(Tone::Neutral), 1.0, 0.75),
            Highlight::Faint => (self.tone(Tone::Muted), 1.0, 0.35),
            Highlight::Before => (self.tone(Tone::Client), 2.0, 1.0),
            Highlight::After => (self.tone(Tone::Warning), 2.0, 1.0),
            Highlight::Same => (&self.palette.focus, 3.0, 1.0),
        }
    }

    fn paint_messages(&self, plot: &Plot, marks: &[(Mark, Highlight)], highlight: Highlight) {
        let (colour, width, opacity) = self.pen(highlight);
        self.stroke(colour);
        self.context.set_line_width(width);
        self.context.set_global_alpha(opacity);
        // This cannot fail, because both dash patterns are valid.
        let _ = self.context.set_line_dash(if highlight == Highlight::After { &self.dash } else { &self.no_dash });
        self.context.begin_path();
        let mut last = (f64::NAN, f64::NAN, f64::NAN);
        for (mark, _) in marks.iter().filter(|(_, other)| *other == highlight) {
            let Some((x, y)) = mark.sent else { continue };
            let here = (x, mark.x, (mark.y * 2.0).round());
            // Thousands of messages may coincide, and one is enough.
            if here == last {
                continue;
            }
            last = here;
            let is_lost = plot.spots[mark.index].kind == EventPointKind::Lost;
            let end = if is_lost { (x + (mark.x - x) * 0.55, y + (mark.y - y) * 0.55) } else { (mark.x, mark.y) };
            self.context.move_to(x, y);
            self.context.line_to(end.0, end.1);
            self.tip(end, (end.0 - x, end.1 - y), is_lost);
        }
        self.context.stroke();
        let _ = self.context.set_line_dash(&self.no_dash);
    }

    /// Adds an arrowhead to the path, or a cross if the message was lost.
    fn tip(&self, (x, y): (f64, f64), (right, down): (f64, f64), is_lost: bool) {
        if is_lost {
            for (from, to) in [((-4.0, -4.0), (4.0, 4.0)), ((-4.0, 4.0), (4.0, -4.0))] {
                self.context.move_to(x + from.0, y + from.1);
                self.context.line_to(x + to.0, y + to.1);
            }
            return;
        }
        let length = right.hypot(down).max(1.0);
        let (right, down) = (right / length, down / length);
        for side in [-1.0, 1.0] {
            self.context.move_to(x - right * 3.0, y - down * 3.0);
            self.context.line_to(x - right * 9.0 - down * side * 3.5, y - down * 9.0 + right * side * 3.5);
        }
    }

    fn paint_events(&self, plot: &Plot, marks: &[(Mark, Highlight)], highlight: Highlight) {
        let (colour, _, opacity) = self.pen(highlight);
        self.fill(colour);
        self.stroke(colour);
        self.context.set_global_alpha(opacity.max(0.5));
        self.context.set_line_width(2.0);
        self.context.begin_path();
        let mut last = (f64::NAN, f64::NAN);
        for (mark, _) in marks.iter().filter(|(_, other)| *other == highlight) {
            let here = (mark.x, mark.y.round());
            if here == last {
                continue;
            }
            last = here;
            let spot = &plot.spots[mark.index];
            let radius = if spot.is_notable { NOTABLE_RADIUS } else { EVENT_RADIUS };
            if spot.kind == EventPointKind::Fault {
                self.context.rect(mark.x - radius, mark.y - radius, 2.0 * radius, 2.0 * radius);
            } else if spot.kind != EventPointKind::Lost {
                self.context.move_to(mark.x + radius, mark.y);
                // This fails only for a negative radius.
                let _ = self.context.arc(mark.x, mark.y, radius, 0.0, TAU);
            }
        }
        self.context.fill();
        if highlight == Highlight::Same {
            self.context.begin_path();
            for (mark, _) in marks.iter().filter(|(_, other)| *other == highlight) {
                self.context.move_to(mark.x + 8.0, mark.y);
                let _ = self.context.arc(mark.x, mark.y, 8.0, 0.0, TAU);
            }
            self.context.stroke();
        }
    }

    fn paint_cursor(&self, plot: &Plot, overlay: &Overlay<'_>) {
        let y = plot.cursor(overlay.steps, overlay.now);
        if (HEADER_HEIGHT..plot.size.1).contains(&y) {
            self.stroke(&self.palette.focus);
            self.context.set_line_width(1.5);
            self.context.begin_path();
            self.context.move_to(0.0, y);
            self.context.line_to(plot.size.0, y);
            self.context.stroke();
        }
    }

    /// Paints the column names and the time labels on top of the events.
    fn paint_labels(&self, plot: &Plot, overlay: &Overlay<'_>) {
        self.fill(&self.palette.paper);
        self.context.fill_rect(0.0, 0.0, plot.size.0, HEADER_HEIGHT);
        self.fill(self.tone(Tone::Neutral));
        self.context.set_text_align("center");
        for (x, name) in plot.columns.iter().filter_map(|id| plot.x(*id)).zip(overlay.names) {
            // A label that cannot be drawn is omitted.
            let _ = self.context.fill_text(name, x, HEADER_HEIGHT / 2.0);
        }
        self.context.set_text_align("right");
        for (y, time) in plot.ticks() {
            if y > HEADER_HEIGHT + 6.0 {
                let _ = self.context.fill_text_with_max_width(
                    &(overlay.time)(time),
                    GUTTER_WIDTH - 8.0,
                    y,
                    GUTTER_WIDTH - 9.0,
                );
            }
        }
    }
}

fn highlight_of(plot: &Plot, mark: &Mark, cone: Option<&CausalCone>) -> Highlight {
    let spot = &plot.spots[mark.index];
    match cone.map(|cone| cone.relation(spot.step, spot.process)) {
        None => Highlight::Plain,
        Some(Relation::Same) => Highlight::Same,
        Some(Relation::Before) => Highlight::Before,
        Some(Relation::After) => Highlight::After,
        Some(Relation::Concurrent) => Highlight::Faint,
    }
}
