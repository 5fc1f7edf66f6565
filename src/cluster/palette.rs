//! The colours of the canvas, read from the style sheet once per theme.

use consistory_scene::Tone;
use consistory_scene::figure::Ink;
use wasm_bindgen::JsValue;
use web_sys::{HtmlElement, Window};

/// The number of tones.
pub(crate) const TONES: usize = Tone::NAMES.len();

/// Resolved colours, as JavaScript strings.
#[derive(Default)]
pub(crate) struct Palette {
    /// The fill colour of each tone.
    pub(crate) fill: Vec<JsValue>,
    /// The text colour on each fill.
    pub(crate) text_on_fill: Vec<JsValue>,
    /// The background.
    pub(crate) paper: JsValue,
    /// The background of a box.
    card: JsValue,
    /// Text on the background.
    pub(crate) ink: JsValue,
    /// Faint lines.
    pub(crate) line: JsValue,
    /// The selection ring.
    pub(crate) focus: JsValue,
    /// The font family.
    pub(crate) font: String,
}

impl Palette {
    /// Returns the colour of an ink.
    pub(crate) fn colour(&self, ink: Ink) -> &JsValue {
        match ink {
            Ink::Tone(tone) => self.tone(tone.index()),
            Ink::Upon(tone) => self.text_on_fill.get(tone.index()).unwrap_or(&self.paper),
            Ink::Paper => &self.paper,
            Ink::Card | Ink::Panel => &self.card,
            Ink::Line | Ink::LineStrong => &self.line,
            _ => &self.ink,
        }
    }

    /// Returns the colour of the tone with an index.
    pub(crate) fn tone(&self, index: usize) -> &JsValue {
        self.fill.get(index).unwrap_or(&self.ink)
    }

    /// Reads the colours that apply to `probe`. Each is assigned to its `color`, because only a colour property
    /// resolves mixed colours.
    pub(crate) fn read(window: &Window, probe: &HtmlElement) -> Self {
        let resolve = |name: &str| {
            // A missing custom property leaves the inherited colour, which is still visible.
            let _ = probe.style().set_property("color", &format!("var(--{name})"));
            let style = window.get_computed_style(probe).ok().flatten();
            let colour = style.and_then(|style| style.get_property_value("color").ok());
            JsValue::from_str(&colour.unwrap_or_default())
        };
        let all = |suffix: &str| Tone::NAMES.iter().map(|name| resolve(&format!("tone-{name}{suffix}"))).collect();
        let style = window.get_computed_style(probe).ok().flatten();
        let font = style.and_then(|style| style.get_property_value("font-family").ok());
        Self {
            fill: all(""),
            text_on_fill: all("-upon"),
            paper: resolve("paper"),
            card: resolve("card"),
            ink: resolve("ink"),
            line: resolve("line-strong"),
            focus: resolve("focus"),
            font: font.unwrap_or_default(),
        }
    }
}
