//! [`Figure`]: a chart as data, and [`Picture`]: the same as SVG, with the run behind each mark.

mod draw;
mod layout;

use crate::report::float;
use crate::{Pick, RunId};

/// The number of series that have their own colour and marker.
pub(crate) const SERIES_MAX: usize = 6;

/// The names of the colours in the page's style sheet: those of the series, and then the others.
const COLOURS: [&str; SERIES_MAX + 4] = [
    "tone-epoch-1",
    "tone-epoch-2",
    "tone-epoch-3",
    "tone-epoch-4",
    "tone-client",
    "tone-neutral",
    "paper",
    "ink",
    "control",
    "line",
];

/// How far from a mark the pointer may be, in pixels.
const REACH: i32 = 24;

/// A chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    pub(crate) x: Scale,
    pub(crate) y: Scale,
    pub(crate) series: Vec<Series>,
}

impl Figure {
    /// Returns the titles of the vertical and the horizontal axis.
    pub fn titles(&self) -> [&str; 2] {
        [&self.y.title, &self.x.title]
    }

    fn marks(&self) -> impl Iterator<Item = &Mark> {
        self.series.iter().flat_map(|series| &series.marks)
    }
}

/// An axis.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Scale {
    pub(crate) title: String,
    /// The names at 0, 1 and so on, from the left or the top. Empty for a numeric axis.
    pub(crate) categories: Vec<String>,
}

impl Scale {
    pub(crate) fn numbers(title: String) -> Self {
        Self::categories(title, Vec::new())
    }

    pub(crate) fn categories(title: String, categories: Vec<String>) -> Self {
        Self { title, categories }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Style {
    /// Only a name in the legend.
    Heading,
    /// A sentence on its own line of the legend.
    Note,
    Bars,
    /// Rectangles with this opacity, and their labels inside.
    Cells(f64),
    /// The polygon through the marks, with this opacity.
    Band(f64),
    Line,
    Steps,
    Markers,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Series {
    /// Its name in the legend, if it is not empty.
    name: String,
    style: Style,
    /// The index of its colour and its marker.
    look: usize,
    marks: Vec<Mark>,
}

impl Series {
    pub(crate) fn new(style: Style, look: usize, marks: Vec<Mark>) -> Self {
        Self { name: String::new(), style, look, marks }
    }

    pub(crate) fn heading(name: String) -> Self {
        Self::new(Style::Heading, 0, Vec::new()).named(name)
    }

    pub(crate) fn note(sentence: String) -> Self {
        Self::new(Style::Note, 0, Vec::new()).named(sentence)
    }

    pub(crate) fn named(self, name: String) -> Self {
        Self { name, ..self }
    }
}

/// A point or a rectangle, in the units of the axes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Mark {
    x: [f64; 2],
    y: [f64; 2],
    label: String,
    /// The run behind it, and its description.
    target: Option<(Pick, String)>,
}

impl Mark {
    pub(crate) fn area(x: [f64; 2], y: [f64; 2]) -> Self {
        Self { x, y, label: String::new(), target: None }
    }

    pub(crate) fn point(x: f64, y: f64) -> Self {
        Self::area([x; 2], [y; 2])
    }

    /// Creates the horizontal bar of a category.
    pub(crate) fn bar(category: usize, length: f64) -> Self {
        Self::area([0.0, length], [float(category) - 0.3, float(category) + 0.3])
    }

    pub(crate) fn opening(self, pick: Option<Pick>, text: String) -> Self {
        Self { target: pick.map(|pick| (pick, text)), ..self }
    }

    pub(crate) fn labelled(self, label: String) -> Self {
        Self { label, ..self }
    }
}

/// A mark that opens a run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Target {
    /// Its top left and its bottom right corner, in pixels.
    pub corners: [(i32, i32); 2],
    /// The run.
    pub run: RunId,
    /// That run, with what it stands for.
    pub pick: Pick,
    /// Its value in words.
    pub text: String,
}

/// A figure drawn at some width.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Picture {
    /// Each colour in it is an index into [`COLOURS`].
    svg: String,
    /// The marks that open a run.
    pub targets: Vec<Target>,
}

impl Picture {
    /// Returns the SVG document. `colour` resolves a name of the page's style sheet, such as `ink`.
    pub fn svg(&self, colour: &dyn Fn(&str) -> String) -> String {
        // A quotation mark in a text is escaped, so only attributes match.
        let replace =
            |svg: String, (index, name)| svg.replace(&format!("\"#{index:06X}\""), &format!("\"{}\"", colour(name)));
        // Black is a colour that a theme may have, so the indices begin at 1.
        (1..).zip(COLOURS).fold(self.svg.clone(), replace)
    }

    /// Returns the mark at or near a position.
    pub fn target_at(&self, x: i32, y: i32) -> Option<&Target> {
        let gaps = self.targets.iter().map(|target| {
            let [(left, top), (right, bottom)] = target.corners;
            (target, (x - x.clamp(left, right)).abs(), (y - y.clamp(top, bottom)).abs())
        });
        let near = gaps.filter(|(_, across, down)| *across.max(down) <= REACH);
        near.min_by_key(|(_, across, down)| across.pow(2) + down.pow(2)).map(|(target, ..)| target)
    }
}
