//! The palette of a picture, taken from the page's style sheet.

use consistory_scene::Tone;
use consistory_scene::figure::Ink;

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
    pub(super) paper: String,
    pub(super) panel: String,
    pub(super) card: String,
    pub(super) ink: String,
    pub(super) ink_soft: String,
    pub(super) ink_faint: String,
    pub(super) line: String,
    pub(super) line_strong: String,
    /// The colour of each tone's lines and areas.
    fills: Vec<String>,
    /// The colour of text on such an area.
    on_fills: Vec<String>,
}

impl Colours {
    /// Looks up each colour by name, such as `paper` or `tone-epoch-1-upon`. Returns `None` if one is missing.
    ///
    /// `colour` must return SVG 1.1 colours: hexadecimal or `rgb(…)`.
    pub fn read(colour: &dyn Fn(&str) -> Option<String>) -> Option<Self> {
        let tones = |suffix: &str| -> Option<Vec<String>> {
            Tone::NAMES.iter().map(|name| colour(&format!("tone-{name}{suffix}"))).collect()
        };
        Some(Self {
            paper: colour("paper")?,
            panel: colour("panel")?,
            card: colour("card")?,
            ink: colour("ink")?,
            ink_soft: colour("ink-soft")?,
            ink_faint: colour("ink-faint")?,
            line: colour("line")?,
            line_strong: colour("line-strong")?,
            fills: tones("")?,
            on_fills: tones("-upon")?,
        })
    }

    /// Extracts a theme's colours from the text of `styles/tokens.css`, which declares both themes side by side.
    /// Returns `None` if one is missing.
    pub fn from_style_sheet(sheet: &str, theme: Theme) -> Option<Self> {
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

    pub(super) fn ink(&self, ink: Ink) -> &str {
        match ink {
            Ink::Paper => &self.paper,
            Ink::Panel => &self.panel,
            Ink::Card => &self.card,
            Ink::Line => &self.line,
            Ink::LineStrong => &self.line_strong,
            Ink::Soft => &self.ink_soft,
            Ink::Faint => &self.ink_faint,
            Ink::Tone(tone) => self.fill(tone),
            Ink::Upon(tone) => &self.on_fills[tone.index()],
            _ => &self.ink,
        }
    }

    /// Returns the colour in which a shape of a tone is filled.
    pub fn fill(&self, tone: Tone) -> &str {
        &self.fills[tone.index()]
    }
}
