//! Places the texts around a chart's plot. Plotters cannot measure text without a font or a document.

use super::{Figure, Mark, Scale, Series, Style};
use crate::report::{float, rounded};
use consistory_scene::figure::Font;
use std::ops::Range;

pub(super) const FONT: Font = Font::REGULAR;
/// The height of a line of text, in pixels.
const LINE: f64 = 17.0;
/// The space between parts.
pub(super) const GAP: f64 = 6.0;
/// The width of a symbol in the legend.
pub(super) const SYMBOL: f64 = 16.0;

#[derive(Clone, Copy)]
pub(super) enum Anchor {
    Start,
    Middle,
    End,
}

/// Positions in pixels. A text's position is at half its height.
pub(super) struct Layout<'a> {
    pub(super) height: f64,
    /// The extent of the plot.
    pub(super) across: Range<f64>,
    pub(super) down: Range<f64>,
    /// The values at its left and right edge, and at its bottom and top edge.
    pub(super) x: Range<f64>,
    pub(super) y: Range<f64>,
    pub(super) texts: Vec<(String, (f64, f64), Anchor)>,
    /// The centres of the legend's symbols.
    pub(super) symbols: Vec<(&'a Series, (f64, f64))>,
}

impl<'a> Layout<'a> {
    pub(super) fn new(figure: &'a Figure, width: f64) -> Self {
        let x = extent(&figure.x, figure.marks().flat_map(|mark| mark.x));
        let y = extent(&figure.y, figure.marks().flat_map(|mark| mark.y).chain([0.0]));
        let rows: Vec<_> = figure.y.categories.iter().map(|name| lines(name, width * 0.36)).collect();
        let (y, left) = if rows.is_empty() {
            (y.clone(), FONT.width(&rounded(y.end)).max(24.0) + GAP)
        } else {
            (y.end..y.start, widest(rows.iter().flatten()))
        };
        let bars = figure.series.iter().filter(|series| series.style == Style::Bars).flat_map(|series| &series.marks);
        let right =
            widest(bars.map(|Mark { label, .. }| label)).max(if figure.x.categories.is_empty() { 12.0 } else { 0.0 });
        let across = left + 2.0 * GAP..width - right - 2.0 * GAP;
        let mut layout = Self { height: GAP, across, down: 0.0..0.0, x, y, texts: Vec::new(), symbols: Vec::new() };

        layout.add_lines(FONT.wrap(&figure.y.title, width - 2.0 * GAP), GAP, Anchor::Start);
        let top = layout.height + 2.0 * GAP;
        layout.height = top;
        let plot = (width * 0.42).clamp(140.0, 320.0);
        if rows.is_empty() {
            layout.height += plot;
        }
        let tallest = float(rows.iter().map(Vec::len).max().unwrap_or(0)) * LINE + GAP;
        let pitch = (plot / float(rows.len())).clamp(34.0, 60.0).max(tallest);
        for row in rows {
            let padding = (pitch - float(row.len()) * LINE) / 2.0;
            layout.height += padding;
            layout.add_lines(row, left + GAP, Anchor::End);
            layout.height += padding;
        }
        layout.down = top..layout.height;
        layout.add_columns(&figure.x.categories);
        layout.add_lines(FONT.wrap(&figure.x.title, width - 2.0 * GAP), width / 2.0, Anchor::Middle);
        layout.add_legend(&figure.series, width);
        layout
    }

    fn add_lines(&mut self, lines: Vec<String>, x: f64, anchor: Anchor) {
        for line in lines.into_iter().filter(|line| !line.is_empty()) {
            self.texts.push((line, (x, self.height + LINE / 2.0), anchor));
            self.height += LINE;
        }
    }

    /// Adds the names below the plot, as many as fit, or leaves room for numbers.
    fn add_columns(&mut self, names: &[String]) {
        let (top, pitch) = (self.height + GAP, (self.across.end - self.across.start) / float(names.len()));
        let needed = widest(names.iter()).min(52.0) + GAP;
        let stride = (1..names.len()).find(|stride| float(*stride) * pitch >= needed).unwrap_or(1);
        let mut bottom = top + LINE;
        for (index, name) in names.iter().enumerate().take(names.len() - stride / 2).step_by(stride) {
            self.height = top;
            let centre = self.across.start + (float(index) + 0.5) * pitch;
            self.add_lines(lines(name, float(stride) * pitch - GAP), centre, Anchor::Middle);
            bottom = bottom.max(self.height);
        }
        self.height = bottom + GAP / 2.0;
    }

    fn add_legend(&mut self, series: &'a [Series], width: f64) {
        self.height += GAP;
        let mut x = width;
        for series in series.iter().filter(|series| !series.name.is_empty()) {
            let symbol = if matches!(series.style, Style::Heading | Style::Note) { 0.0 } else { SYMBOL + GAP };
            for (index, line) in FONT.wrap(&series.name, width - symbol - 2.0 * GAP).into_iter().enumerate() {
                let needed = symbol + FONT.width(&line);
                if x + needed > width - GAP || series.style == Style::Note {
                    (x, self.height) = (GAP, self.height + LINE + 2.0);
                }
                let y = self.height - LINE / 2.0;
                self.symbols.extend((index == 0).then_some((series, (x + SYMBOL / 2.0, y))));
                self.texts.push((line, (x + symbol, y), Anchor::Start));
                x += needed + 2.5 * GAP;
            }
        }
        self.height += GAP;
    }
}

fn widest<'a>(texts: impl Iterator<Item = &'a String>) -> f64 {
    texts.map(|text| FONT.width(text)).fold(0.0, f64::max)
}

/// Breaks the name of a category into at most four lines. A range breaks between its ends.
fn lines(name: &str, width: f64) -> Vec<String> {
    let mut lines = FONT.wrap(&name.replace("..", ".. "), width);
    if lines.len() > 4 {
        let rest = lines.split_off(3).join(" ");
        lines.push(FONT.truncate(&rest, width));
    }
    lines.iter().map(|line| line.replace(".. ", "..")).collect()
}

/// Returns the range that an axis covers. It is never empty.
fn extent(scale: &Scale, values: impl Iterator<Item = f64>) -> Range<f64> {
    if !scale.categories.is_empty() {
        return -0.5..float(scale.categories.len()) - 0.5;
    }
    let bounds = values.map(|value| (value, value)).reduce(|(min, max), (value, _)| (min.min(value), max.max(value)));
    let (min, max) = bounds.unwrap_or_default();
    let margin = if min < max { 0.03 * (max - min) } else { 1.0 };
    (min - margin).max(min.min(0.0))..max + margin
}
