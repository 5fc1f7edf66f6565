//! Renders the cluster view and the space-time diagram as SVG documents.
//!
//! A document is a pure function of its data, translations and colours, so the page and the command line produce the
//! same output. It has no scripts or external references.

mod card;
mod diagram;
mod plan;
mod stage;
mod svg;

pub use diagram::diagram;
pub use stage::stage;

use crate::export::Wording;
use consistory_scene::{Rect, Text, Tone};
use svg::Svg;

/// A colour theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
}

/// The palette of a picture: colours of the page's style sheet, under the same names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Colours {
    paper: String,
    panel: String,
    card: String,
    ink: String,
    ink_soft: String,
    ink_faint: String,
    line: String,
    line_strong: String,
    tones: [Shade; 12],
}

/// The colours of a tone.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Shade {
    /// The colour of lines and areas.
    fill: String,
    /// The colour of text on such an area.
    upon: String,
}

impl Colours {
    /// Looks up each colour by name, such as `paper` or `tone-epoch-1-upon`. Returns `None` if one is missing.
    ///
    /// `colour` must return SVG 1.1 colours: hexadecimal or `rgb(…)`.
    pub fn read(colour: &dyn Fn(&str) -> Option<String>) -> Option<Self> {
        let shade = |name: &&str| {
            Some(Shade { fill: colour(&format!("tone-{name}"))?, upon: colour(&format!("tone-{name}-upon"))? })
        };
        let tones: Option<Vec<Shade>> = Tone::NAMES.iter().map(shade).collect();
        Some(Self {
            paper: colour("paper")?,
            panel: colour("panel")?,
            card: colour("card")?,
            ink: colour("ink")?,
            ink_soft: colour("ink-soft")?,
            ink_faint: colour("ink-faint")?,
            line: colour("line")?,
            line_strong: colour("line-strong")?,
            tones: tones?.try_into().ok()?,
        })
    }

    /// Extracts a theme's colours from the text of `styles/tokens.css`, which declares both themes side by side.
    /// Returns `None` if one is missing.
    pub fn of_style_sheet(sheet: &str, theme: Theme) -> Option<Self> {
        Self::read(&|name| {
            // Take the first declaration; later ones are for forced-colours mode.
            let (_, declared) = sheet.split_once(&format!("--{name}: var(--light, "))?;
            let (light, declared) = declared.split_once(") var(--dark, ")?;
            let (dark, _) = declared.split_once(')')?;
            let colour = match theme {
                Theme::Light => light,
                Theme::Dark => dark,
            };
            Some(colour.trim().to_owned())
        })
    }

    fn tone(&self, tone: Tone) -> &Shade {
        &self.tones[tone.place()]
    }
}

/// An SVG document under construction, with its translations and colours.
struct Drawing<'a> {
    svg: Svg,
    wording: &'a Wording<'a>,
    colours: &'a Colours,
}

impl<'a> Drawing<'a> {
    /// Starts a picture with the given width and height, and an accessible title and description.
    fn new(size: (f64, f64), title: &str, description: &str, wording: &'a Wording<'a>, colours: &'a Colours) -> Self {
        let mut svg = Svg::new(size.0, size.1, title, description);
        svg.rect(Rect::of(0.0, 0.0, size.0, size.1), 0.0, &[("fill", &colours.paper)]);
        Self { svg, wording, colours }
    }

    fn say(&self, text: &Text) -> String {
        (self.wording.sentence)(text)
    }

    fn word(&self, key: &'static str) -> String {
        self.say(&Text::key(key))
    }
}
