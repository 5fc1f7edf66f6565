//! [`Chart`]: lines and bars over two labelled axes.

use super::block::{Element, into_block};
use super::canvas::{CHARACTER, Canvas, Layer};
use super::chip::Chip;
use super::overlay::Stroke;
use super::sizing::Sizing;
use crate::chart::{Plane, widest};
use crate::graphics::scale::{height, line, space, symbol};
use crate::graphics::{Align, Font, Ink, Item, Obstacles, Shape, floor_count};
use crate::layout::Point;
use crate::to_f64;
use crate::{LineStyle, Plot, Rect, Text, Tone, Widget};

/// The height of the title, and of the labels below the horizontal axis.
const TITLE: f64 = height::TALL;
const FOOTER: f64 = 20.0;
/// The greatest ratio of height to width.
const ASPECT_MAX: f64 = 0.85;
/// The distance between the points at which a line is tested against a label.
const SAMPLE_DISTANCE: f64 = 6.0;

/// A chart whose axes start at 0. Values beyond their ends are clamped.
#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    key: String,
    title: Text,
    ends: (u64, u64),
    /// The labelled values of the horizontal and of the vertical axis.
    ticks: [Vec<(u64, Text)>; 2],
    /// Each line with its points.
    lines: Vec<(Stroke, Vec<(u64, u64)>)>,
    /// Each bar with its range on the horizontal axis and its height.
    bars: Vec<(Tone, [u64; 2], u64)>,
    dots: Vec<(Tone, (u64, u64))>,
    /// Each label with the point that it names.
    labels: Vec<((u64, u64), Chip)>,
}

impl Chart {
    /// Creates an empty chart whose axes end at `ends`. `formats` label the start, middle and end of each axis, and
    /// should include the unit.
    pub fn new(key: impl Into<String>, title: Text, ends: (u64, u64), formats: [fn(u64) -> Text; 2]) -> Self {
        let ends = (ends.0.max(1), ends.1.max(1));
        let ticks = |end: u64, format: fn(u64) -> Text| {
            let mut values = vec![0, end / 2, end];
            values.dedup();
            values.into_iter().map(|value| (value, format(value))).collect()
        };
        let ticks = [ticks(ends.0, formats[0]), ticks(ends.1, formats[1])];
        Self { key: key.into(), title, ends, ticks, lines: vec![], bars: vec![], dots: vec![], labels: vec![] }
    }

    /// Adds a line. By convention, theory is dashed.
    pub fn line(&mut self, stroke: Stroke, points: impl IntoIterator<Item = (u64, u64)>) {
        self.lines.push((stroke, points.into_iter().collect()));
    }

    /// Adds a bar between two values of the horizontal axis.
    pub fn bar(&mut self, tone: Tone, between: [u64; 2], height: u64) {
        self.bars.push((tone, between, height));
    }

    /// Adds a dot.
    pub fn dot(&mut self, tone: Tone, point: (u64, u64)) {
        self.dots.push((tone, point));
    }

    /// Adds a label beside a point. Lines are labelled directly, since a chart has no legend.
    pub fn label(&mut self, point: (u64, u64), label: impl Into<Chip>) {
        self.labels.push((point, label.into()));
    }

    /// Replaces the labels of the horizontal axis, as for values that the caller has scaled logarithmically.
    pub fn label_columns(&mut self, labels: impl IntoIterator<Item = (u64, Text)>) {
        self.ticks[0] = labels.into_iter().collect();
    }

    /// Converts the chart for a board, where its title is the caption and its lines have no labels.
    pub fn into_widget(self) -> Widget {
        let side = to_f64(Plot::SIDE);
        let plane = Plane::from_origin(Rect::from_top_left(0.0, 0.0, side, side), to_f64s(self.ends));
        let rounded = |point: Point| (floor_count(point.x.round()) as u64, floor_count(point.y.round()) as u64);
        let at = |point| rounded(plane.at(to_f64s(point)));
        let mut plot = Plot::new(self.title);
        plot.line(LineStyle::Thin, Tone::Muted, &plane.axes().map(rounded));
        for (tone, [from, to], height) in self.bars {
            plot.line(LineStyle::Thick, tone, &[(from, 0), (from, height), (to, height), (to, 0)].map(at));
        }
        for (stroke, values) in self.lines {
            let solid = if stroke == Stroke::thick(stroke.tone) { LineStyle::Thick } else { LineStyle::Thin };
            let style = if stroke == stroke.dashed() { LineStyle::Dashed } else { solid };
            plot.lines.push((style, stroke.tone, values.into_iter().map(at).collect()));
        }
        for dots in self.dots.chunk_by(|(one, _), (other, _)| one == other) {
            let (tone, _) = dots[0];
            plot.lines.push((LineStyle::Dots, tone, dots.iter().map(|(_, value)| at(*value)).collect()));
        }
        let [columns, rows] = self.ticks;
        plot.columns = columns.into_iter().map(|(x, text)| (at((x, 0)).0, text)).collect();
        plot.rows = rows.into_iter().map(|(y, text)| (at((0, y)).1, text)).collect();
        Widget::Plot(plot)
    }

    /// Draws the title and the axes, and returns the plane between the axes.
    fn paint_axes(&self, canvas: &mut Canvas<'_>, rect: Rect) -> Plane {
        let translated = |axis: usize| self.ticks[axis].iter().map(|(value, text)| (*value, canvas.translate(text)));
        let columns: Vec<_> = translated(0).collect();
        let rows: Vec<_> = translated(1).collect();
        let gutter = widest(rows.iter().map(|(_, text)| text)) + space::M;
        let width = rect.width - gutter - space::S;
        let plot = Rect::from_top_left(rect.left() + gutter, rect.top() + TITLE, width, rect.height - TITLE - FOOTER);
        let plane = Plane::from_origin(plot, to_f64s(self.ends));
        let mut item = Item::new(&self.key, rect);
        let title = canvas.translate(&self.title);
        let at = Point { x: rect.left(), y: rect.top() + space::L };
        item.write(canvas.fitted(&title, Font::BOLD, rect.width), at, Font::BOLD, Align::Start, Ink::Text);
        canvas.describe(title);
        for (value, text) in rows {
            plane.draw_y_tick(&mut item, to_f64(value), text);
        }
        // Labels between the two ends need a little more than three times the width of the widest label.
        let has_room = widest(columns.iter().map(|(_, text)| text)) * 3.2 < width;
        for (value, text) in columns {
            let align = match value {
                0 => Align::Start,
                _ if value == self.ends.0 => Align::End,
                _ if has_room => Align::Middle,
                _ => continue,
            };
            plane.draw_x_tick(&mut item, to_f64(value), text, align);
        }
        canvas.add(Layer::Frames, item);
        plane
    }

    /// Places each label near its point, preferring positions that cover no line or dot.
    fn paint_labels(&self, canvas: &mut Canvas<'_>, plane: &Plane) {
        let plot = plane.rect;
        let mut lines = Obstacles::default();
        for (_, values) in &self.lines {
            lines.add(&values.iter().map(|value| plane.at(to_f64s(*value))).collect::<Vec<_>>());
        }
        let mut drawn_points = lines.points(SAMPLE_DISTANCE);
        drawn_points.extend(self.dots.iter().map(|(_, value)| plane.at(to_f64s(*value))));
        for (index, (value, label)) in self.labels.iter().enumerate() {
            let at = plane.at(to_f64s(*value));
            let width = label.natural_width(canvas);
            let half = width / 2.0 + space::S;
            let inside = |(x, y): (f64, f64)| Point {
                x: (at.x + x).min(plot.right() - half).max(plot.left() + half),
                y: (at.y + y).min(plot.bottom() - space::L).max(plot.top() + space::XXS),
            };
            let away = |lines: u8| space::XL + f64::from(lines) * height::LINE;
            let distances = [-away(0), away(0), away(1), -away(1), away(2), -away(2)];
            let offsets = distances.into_iter().flat_map(|y| [(half, y), (-half, y)]);
            let mut centres: Vec<Point> = offsets.map(inside).collect();
            // Of the six nearest positions, those that cover nothing go first. The others stay last, because a label
            // that is further away would no longer name its point.
            centres[..6].sort_by_cached_key(|centre| {
                drawn_points.iter().any(|point| Rect { centre: *centre, width, height: height::TEXT }.contains(*point))
            });
            canvas.describe(label.describe(canvas));
            canvas.float_required(&format!("{}/label/{index}", self.key), label.clone(), centres);
        }
    }
}

fn to_f64s((x, y): (u64, u64)) -> (f64, f64) {
    (to_f64(x), to_f64(y))
}

impl Element for Chart {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        32.0 * CHARACTER
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        TITLE + FOOTER + 2.0 * height::TALL
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn is_content(&self) -> bool {
        true
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let plane = self.paint_axes(canvas, Rect { height: rect.height.min(rect.width * ASPECT_MAX), ..rect });
        let mut item = Item::new(&format!("{}/data", self.key), plane.rect);
        for (tone, between, height) in &self.bars {
            let bar = plane.area(between.map(to_f64), [0.0, to_f64(*height)]);
            item.shapes.push(Shape::rounded(bar, 0.0).tinted(*tone).stroked(Ink::Tone(*tone), line::THIN));
        }
        for (stroke, values) in &self.lines {
            let points: Vec<Point> = values.iter().map(|value| plane.at(to_f64s(*value))).collect();
            item.shapes.push(stroke.apply(Shape::polyline(&points)));
        }
        for (tone, value) in &self.dots {
            item.shapes.push(Shape::circle(plane.at(to_f64s(*value)), symbol::DOT).filled(Ink::Tone(*tone)));
        }
        canvas.add(Layer::Lines, item);
        self.paint_labels(canvas, &plane);
    }
}

into_block!(Chart);
