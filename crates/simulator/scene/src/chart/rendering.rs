//! [`Rendering`]: the shapes and texts of a chart with its own titles and legend.
//!
//! A "mark" is one data item of a series, such as a point or a bar. A "marker" is the small shape that is drawn at a
//! point. A series' `look` is an index into [`TONES`] and [`MARKERS`], and so selects the series' colour and marker.

use super::layout::{GAP, Layout, SYMBOL};
use super::plane::{FONT, Plane};
use super::{Axis, SERIES_MAX, Series, Style};
use crate::graphics::scale::{font_size, line};
use crate::graphics::{Align, Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Tone};

/// The least width of a chart, in pixels.
const WIDTH_MIN: f64 = 200.0;
/// The radius of the dot at each corner of a band.
const BAND_DOT_RADIUS: f64 = 2.0;
/// The greatest number of markers on a stepped line, which may have many points.
const STEP_MARKERS_MAX: usize = 5;
/// The least height of a bar, in pixels.
const BAR_HEIGHT_MIN: f64 = 2.0;
/// The least width of a bar, in pixels.
const BAR_WIDTH_MIN: f64 = 1.0;

/// The colours of the series.
const TONES: [Tone; SERIES_MAX] =
    [Tone::Epoch(1), Tone::Epoch(2), Tone::Epoch(3), Tone::Epoch(4), Tone::Client, Tone::Neutral];

/// The corners of the markers, in pixels from their centres: an octagon, a diamond, a triangle, a square, an inverted
/// triangle and an hourglass. They make series differ by more than their colours.
const MARKERS: [&[(i8, i8)]; SERIES_MAX] = [
    &[(-1, -3), (1, -3), (3, -1), (3, 1), (1, 3), (-1, 3), (-3, 1), (-3, -1)],
    &[(0, -6), (6, 0), (0, 6), (-6, 0)],
    &[(0, -5), (5, 4), (-5, 4)],
    &[(-4, -4), (4, -4), (4, 4), (-4, 4)],
    &[(0, 5), (5, -4), (-5, -4)],
    &[(-5, -5), (5, -5), (-5, 5), (5, 5)],
];

/// A chart with its titles and its legend, in pixels. It has three layers. The bottom and middle layers have only
/// horizontal and vertical edges, so a page can align them to the screen's pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct Rendering {
    /// The whole picture, whose top left corner is the origin.
    pub bounds: Rect,
    /// The bottom layer: the grid, the axes and the texts around them.
    pub axes: Item,
    /// The middle layer.
    pub bars: Vec<Bar>,
    /// The top layer: lines, bands, markers and labels.
    pub marks: Item,
    plane: Plane,
}

/// A filled rectangle: a bar, a cell of a grid, or a symbol in the legend.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bar {
    /// Its position and size.
    pub rect: Rect,
    /// Its colour.
    pub ink: Ink,
    /// Its opacity, from 0 to 1.
    pub opacity: f64,
}

impl Rendering {
    /// Draws a chart at a width, which is raised to at least 200 pixels.
    pub fn new<T>(x: &Axis, y: &Axis, series: &[Series<T>], width: f64) -> Self {
        let width = width.max(WIDTH_MIN);
        let mut layout = Layout::new(width);
        let plane = layout.add_axes(x, y, series);
        let symbols = layout.add_legend(series);
        let bounds = Rect::from_top_left(0.0, 0.0, width, layout.height.round());
        let axes = Item { bounds, ..layout.item };
        let mut rendering = Self { bounds, axes, bars: Vec::new(), marks: Item::new("marks", bounds), plane };
        for series in series {
            let areas: Vec<Rect> = series.marks.iter().map(|mark| plane.area(mark.x, mark.y)).collect();
            rendering.draw_marks(series.style, series.look, &areas);
            for (mark, area) in series.marks.iter().zip(areas) {
                rendering.draw_label(series.style, &mark.label, area);
            }
        }
        for (series, centre) in symbols {
            rendering.draw_symbol(series.style, series.look, centre);
        }
        rendering
    }

    /// Returns the marks that can be clicked. Each item has the mark's bounds, the target that a click opens, and the
    /// mark's text.
    pub fn targets<'a, T>(&self, series: &'a [Series<T>]) -> impl Iterator<Item = (Rect, &'a T, &'a str)> {
        series.iter().flat_map(|series| &series.marks).filter_map(|mark| {
            let (target, text) = mark.target.as_ref()?;
            Some((self.plane.area(mark.x, mark.y), target, text.as_str()))
        })
    }

    fn draw_marks(&mut self, style: Style, look: usize, areas: &[Rect]) {
        let ink = Ink::Tone(TONES[look]);
        let points: Vec<Point> = areas.iter().map(|area| area.centre).collect();
        let markers = points.iter().map(|point| marker(look, *point));
        let bars = |opacity| areas.iter().map(move |area| Bar { rect: enlarged_if_tiny(*area), ink, opacity });
        let shapes = &mut self.marks.shapes;
        match style {
            Style::Heading | Style::Note => {}
            Style::Bars => self.bars.extend(bars(1.0)),
            Style::Cells(opacity) => self.bars.extend(bars(opacity)),
            Style::Markers => shapes.extend(markers),
            // A polygon without points is not a valid path.
            Style::Band(_) if points.is_empty() => {}
            Style::Band(opacity) => {
                shapes.push(Shape { fill: Some((ink, opacity)), ..Shape::polygon(&points) });
                shapes.extend(points.iter().map(|point| Shape::circle(*point, BAND_DOT_RADIUS).filled(ink)));
            }
            Style::Line => {
                shapes.push(Shape::line(&points, ink, line::THICK));
                shapes.extend(markers);
            }
            Style::Steps => {
                shapes.push(Shape::steps(&points).stroked(ink, line::THICK));
                // Draw only every `stride`-th marker, so that there are at most `STEP_MARKERS_MAX`.
                let stride = points.len() / STEP_MARKERS_MAX + 1;
                shapes.extend(markers.step_by(stride));
            }
        }
    }

    /// Draws a label to the right of its mark. A cell's label is drawn inside the cell, and only if it fits.
    fn draw_label(&mut self, style: Style, label: &str, area: Rect) {
        if !matches!(style, Style::Cells(_)) {
            let after = Point { x: area.right() + GAP, ..area.centre };
            self.marks.write(label.to_owned(), after, FONT, Align::Start, Ink::Text);
        } else if FONT.width(label) <= area.width {
            self.marks.write_centred(label.to_owned(), area.centre, FONT, Ink::Text);
        }
    }

    /// Draws the symbol that stands for a series in the legend.
    fn draw_symbol(&mut self, style: Style, look: usize, centre: Point) {
        let area = Rect { centre, width: SYMBOL, height: font_size::SMALL };
        match style {
            Style::Heading | Style::Note => {}
            Style::Bars | Style::Cells(_) | Style::Markers => self.draw_marks(style, look, &[area]),
            Style::Band(opacity) => self.draw_marks(Style::Cells(opacity), look, &[area]),
            Style::Line | Style::Steps => {
                let ends = [area.left(), area.right()].map(|x| Point { x, ..centre });
                let sample = Shape::line(&ends, Ink::Tone(TONES[look]), line::THICK);
                self.marks.shapes.extend([sample, marker(look, centre)]);
            }
        }
    }
}

fn marker(look: usize, centre: Point) -> Shape {
    let corner = |&(x, y): &(i8, i8)| Point { x: centre.x + f64::from(x), y: centre.y + f64::from(y) };
    let outline: Vec<Point> = MARKERS[look].iter().map(corner).collect();
    Shape::polygon(&outline).filled(Ink::Tone(TONES[look]))
}

/// Enlarges a bar that is too small to see, since a rare value must not vanish.
fn enlarged_if_tiny(bar: Rect) -> Rect {
    let height = bar.height.max(BAR_HEIGHT_MIN);
    Rect::from_top_left(bar.left(), bar.bottom() - height, bar.width.max(BAR_WIDTH_MIN), height)
}
