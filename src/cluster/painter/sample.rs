//! Paints a single symbol for the legend, with the cluster view's painter.

use super::{BURST_FRACTION, Painter, PlacedMessage, STROKE_WIDTH, life_left};
use crate::cluster::canvas::resize;
use crate::cluster::palette::Palette;
use consistory_kernel::Time;
use consistory_scene::figure::Font;
use consistory_scene::layout::Point;
use consistory_scene::{Fate, Flight, Tone};
use web_sys::{HtmlCanvasElement, Window};

/// The side length of a sample, in CSS pixels.
const SIDE: f64 = 36.0;
/// The radius of a message glyph, as in a large view.
const GLYPH: f64 = 11.0;
/// The radius of a timer, and its remaining fraction.
const TIMER: (f64, f64) = (7.0, 0.7);

/// A symbol that appears on the canvas.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Sample {
    /// A message at the given time.
    Message(Flight, Time),
    /// A partly elapsed timer.
    Timer(Tone),
}

impl Sample {
    /// Paints the sample in the centre of a canvas. Does nothing if the canvas has no 2D context.
    pub(crate) fn paint(&self, window: &Window, canvas: HtmlCanvasElement) {
        let palette = Palette::read(window, &canvas);
        let Some(mut painter) = Painter::new(canvas) else { return };
        painter.recolour(palette);
        painter.prepare(window.device_pixel_ratio());
        let middle = Point { x: SIDE / 2.0, y: SIDE / 2.0 };
        match self {
            Self::Message(flight, time) => painter.show(flight, *time, middle),
            Self::Timer(tone) => painter.paint_timer(middle, TIMER.0, *tone, TIMER.1),
        }
    }
}

impl Painter {
    fn prepare(&mut self, pixel_ratio: f64) {
        resize(&self.canvas, &self.context, (SIDE, SIDE), pixel_ratio);
        self.glyph = GLYPH;
        self.context.set_font(&format!("600 {:.1}px {}", Font::REGULAR.size, self.palette.font));
        self.context.set_text_align("center");
        self.context.set_text_baseline("middle");
        self.context.set_line_width(STROKE_WIDTH);
    }

    fn show(&mut self, flight: &Flight, time: Time, place: Point) {
        let life_left = life_left(flight, time);
        let tone = if life_left < 1.0 { Tone::Bad } else { flight.tone }.index();
        let text = Some(self.text(flight.symbol()));
        self.tones[tone] = 1;
        self.messages.push(PlacedMessage {
            id: flight.id,
            place,
            radius: GLYPH,
            tone,
            shape: flight.shape,
            filled: flight.filled,
            held: matches!(flight.fate, Fate::Held { .. }),
            highlight: None,
            burst: if life_left < BURST_FRACTION { 1.0 - life_left / BURST_FRACTION } else { 0.0 },
            text,
        });
        self.paint_glyphs(true);
        self.paint_texts();
        self.paint_bursts();
        self.paint_rings(None);
    }
}
