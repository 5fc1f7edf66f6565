//! Draws a figure with Plotters.

use super::layout::{Anchor, FONT, GAP, Layout, SYMBOL};
use super::{Figure, Picture, SERIES_MAX, Scale, Series, Style, Target};
use crate::report::rounded;
use plotters::coord::Shift;
use plotters::prelude::*;
use plotters::style::text_anchor::{HPos, Pos, VPos};

/// Indices of colours.
const PAPER: usize = SERIES_MAX;
const INK: usize = SERIES_MAX + 1;
const AXIS: usize = SERIES_MAX + 2;
const GRID: usize = SERIES_MAX + 3;

/// Plotters divides a font's size by this.
const FONT_FACTOR: f64 = 1.24;

/// The outlines of the markers, so that series differ by more than their colours.
const MARKERS: [&[Pixel]; SERIES_MAX] = [
    &[(-1, -3), (1, -3), (3, -1), (3, 1), (1, 3), (-1, 3), (-3, 1), (-3, -1)],
    &[(0, -6), (6, 0), (0, 6), (-6, 0)],
    &[(0, -5), (5, 4), (-5, 4)],
    &[(-4, -4), (4, -4), (4, 4), (-4, 4)],
    &[(0, 5), (5, -4), (-5, -4)],
    &[(-5, -5), (5, -5), (-5, 5), (5, 5)],
];

type Pixel = (i32, i32);
type Area<'a> = DrawingArea<SVGBackend<'a>, Shift>;
type Drawn = Result<(), DrawingAreaErrorKind<std::io::Error>>;

impl Figure {
    /// Draws the figure at a width in pixels.
    pub fn draw(&self, width: u16) -> Picture {
        let width = width.max(200);
        let (layout, mut picture) = (Layout::new(self, width.into()), Picture::default());
        let size = (width.into(), pixels(layout.height).unsigned_abs());
        let area = SVGBackend::with_string(&mut picture.svg, size).into_drawing_area();
        self.draw_on(&area, &layout, &mut picture.targets).expect("writing to a string cannot fail");
        drop(area);
        picture
    }

    fn draw_on(&self, area: &Area<'_>, layout: &Layout<'_>, targets: &mut Vec<Target>) -> Drawn {
        area.fill(&colour(PAPER))?;
        let mut chart = ChartBuilder::on(area)
            .margin_top(layout.down.start)
            .margin_right(f64::from(area.dim_in_pixel().0) - layout.across.end)
            .y_label_area_size(layout.across.start)
            .x_label_area_size(layout.height - layout.down.end)
            .build_cartesian_2d(layout.x.clone(), layout.y.clone())?;
        let ticks =
            |scale: &Scale, count: i32| if scale.categories.is_empty() { count.unsigned_abs() as usize } else { 0 };
        // Rounding removes the error of adding up the steps.
        let number = |value: &f64| ((value * 1e6).round() / 1e6 + 0.0).to_string();
        let room = FONT.width(&rounded(layout.x.end)).max(30.0) + 2.0 * GAP;
        chart
            .configure_mesh()
            .x_labels(ticks(&self.x, pixels((layout.across.end - layout.across.start) / room).clamp(3, 10)))
            .y_labels(ticks(&self.y, 7))
            .max_light_lines(0)
            .bold_line_style(colour(GRID))
            .axis_style(colour(AXIS))
            .label_style(font())
            .x_label_formatter(&number)
            .y_label_formatter(&number)
            .draw()?;

        for series in &self.series {
            let corners = series.marks.iter().map(|mark| {
                let [one, other] = [0, 1].map(|end| chart.backend_coord(&(mark.x[end], mark.y[end])));
                [(one.0, one.1.min(other.1)), (other.0, one.1.max(other.1))]
            });
            let corners: Vec<_> = corners.collect();
            draw_marks(area, series, &corners)?;
            for (mark, corners) in series.marks.iter().zip(corners) {
                draw_label(area, series.style, &mark.label, corners)?;
                targets.extend(mark.target.clone().map(|(pick, text)| Target { corners, run: pick.run, pick, text }));
            }
        }
        for (text, (x, y), anchor) in &layout.texts {
            draw_text(area, text, (pixels(*x), pixels(*y)), *anchor)?;
        }
        for (series, (x, y)) in &layout.symbols {
            draw_symbol(area, series, (pixels(*x), pixels(*y)))?;
        }
        area.present()
    }
}

fn draw_marks(area: &Area<'_>, series: &Series, corners: &[[Pixel; 2]]) -> Drawn {
    let (own, points) = (colour(series.look), corners.iter().map(|[point, _]| *point));
    let boxes = |style: ShapeStyle| {
        corners.iter().try_for_each(|&[(left, top), (right, bottom)]| {
            // A rare value must not vanish.
            area.draw(&Rectangle::new([(left, top.min(bottom - 2)), (right.max(left + 1), bottom)], style))
        })
    };
    let markers = |stride| points.clone().step_by(stride).try_for_each(|point| draw_marker(area, series, point));
    match series.style {
        Style::Heading | Style::Note => Ok(()),
        Style::Bars => boxes(own.filled()),
        Style::Cells(opacity) => boxes(own.mix(opacity).filled()),
        Style::Markers => markers(1),
        Style::Band(opacity) => {
            area.draw(&Polygon::new(points.clone().collect::<Vec<_>>(), own.mix(opacity)))?;
            points.clone().try_for_each(|point| area.draw(&Circle::new(point, 2, own.filled())))
        }
        Style::Line => {
            area.draw(&PathElement::new(points.clone().collect::<Vec<_>>(), own.stroke_width(2))).and(markers(1))
        }
        Style::Steps => {
            let steps = points.clone().zip(points.clone().skip(1)).flat_map(|(from, to)| [(to.0, from.1), to]);
            area.draw(&PathElement::new(steps.collect::<Vec<_>>(), own.stroke_width(2)))
                .and(markers(corners.len() / 5 + 1))
        }
    }
}

fn draw_marker(area: &Area<'_>, series: &Series, (x, y): Pixel) -> Drawn {
    let outline = MARKERS[series.look].iter().map(|(across, down)| (x + across, y + down));
    area.draw(&Polygon::new(outline.collect::<Vec<_>>(), colour(series.look)))
}

/// Draws a label after its bar, or inside its cell if it fits.
fn draw_label(area: &Area<'_>, style: Style, label: &str, [(left, top), (right, bottom)]: [Pixel; 2]) -> Drawn {
    let y = top.midpoint(bottom);
    match style {
        _ if label.is_empty() => Ok(()),
        Style::Cells(_) if pixels(FONT.width(label)) > right - left => Ok(()),
        Style::Cells(_) => draw_text(area, label, (left.midpoint(right), y), Anchor::Middle),
        _ => draw_text(area, label, (right + pixels(GAP), y), Anchor::Start),
    }
}

fn draw_symbol(area: &Area<'_>, series: &Series, (x, y): Pixel) -> Drawn {
    let (own, half) = (colour(series.look), pixels(SYMBOL / 2.0));
    let swatch =
        |opacity| area.draw(&Rectangle::new([(x - half, y - 6), (x + half, y + 6)], own.mix(opacity).filled()));
    match series.style {
        Style::Heading | Style::Note => Ok(()),
        Style::Bars => swatch(1.0),
        Style::Cells(opacity) | Style::Band(opacity) => swatch(opacity),
        Style::Markers => draw_marker(area, series, (x, y)),
        Style::Line | Style::Steps => {
            area.draw(&PathElement::new([(x - half, y), (x + half, y)], own.stroke_width(2)))?;
            draw_marker(area, series, (x, y))
        }
    }
}

fn draw_text(area: &Area<'_>, text: &str, position: Pixel, anchor: Anchor) -> Drawn {
    let side = match anchor {
        Anchor::Start => HPos::Left,
        Anchor::Middle => HPos::Center,
        Anchor::End => HPos::Right,
    };
    area.draw_text(text, &font().pos(Pos::new(side, VPos::Center)), position)
}

fn font() -> TextStyle<'static> {
    ("Inter, Arial, sans-serif", FONT.size * FONT_FACTOR).into_font().color(&colour(INK))
}

/// Returns the placeholder that [`Picture::svg`] replaces.
fn colour(index: usize) -> RGBColor {
    RGBColor(0, 0, u8::try_from(index + 1).expect("there are few colours"))
}

#[expect(clippy::cast_possible_truncation, reason = "a picture has a few thousand pixels")]
fn pixels(length: f64) -> i32 {
    length.round() as i32
}
