//! The charts and tables of a sweep.

use super::samples::Samples;
use super::{Point, Sweep};
use crate::experiments::chart::{Axis, Mark, SERIES_MAX, Series, Style};
use crate::experiments::report::{float, named, percent, rounded};
use crate::experiments::{Cell, Figure, Pick, Report, Table, Translate};
use consistory_scene::chart::round_numbers;
use consistory_scene::{Text, text};
use consistory_session::words::args::{count, list, plain};
use std::ops::Range;

/// The maximum number of bars in a chart.
const BARS_MAX: usize = 48;
/// The percentiles in the table, and the keys of their names.
const PERCENTILES: [(usize, &str); 7] = [
    (0, "lab.min"),
    (1, "lab.p1"),
    (10, "lab.p10"),
    (50, "lab.median"),
    (90, "lab.p90"),
    (99, "lab.p99"),
    (100, "lab.max"),
];
/// The opacity of the heat map's cell with the lowest value.
const HEAT_MIN: f64 = 0.05;
/// The opacity of the cell with the highest value. Text must still be readable on it.
const HEAT_MAX: f64 = 0.55;
/// Half the side of a heat map's cell, where 1 is the distance between cells.
const CELL_RADIUS: f64 = 0.48;
/// The height of the bar that shows a cell's runs without a value, in the same unit.
const MISSING_HEIGHT: f64 = 0.16;
/// The maximum number of points that are named in the note about runs without a value.
const NOTED_MAX: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Chart {
    HeatMap,
    Bands,
    Histogram,
    Cdf,
    Mean,
}

impl Chart {
    /// Returns the charts that can show a sweep, the most useful first. There is at least one.
    pub(super) fn offered(sweep: &Sweep) -> Vec<Self> {
        let axes = &sweep.names;
        let points = sweep.points.len();
        let is_offered = |chart: &Self| match chart {
            Self::HeatMap => axes.len() == 2,
            Self::Mean => points <= BARS_MAX,
            _ if sweep.is_indicator() => false,
            Self::Bands => {
                axes.first().is_some_and(|(_, values)| values.len() > 1 && points / values.len() <= SERIES_MAX)
            }
            Self::Histogram | Self::Cdf => points <= SERIES_MAX,
        };
        [Self::HeatMap, Self::Bands, Self::Histogram, Self::Cdf, Self::Mean].into_iter().filter(is_offered).collect()
    }

    pub(super) fn id(self) -> &'static str {
        match self {
            Self::HeatMap => "heat-map",
            Self::Bands => "bands",
            Self::Histogram => "histogram",
            Self::Cdf => "cdf",
            Self::Mean => "mean",
        }
    }

    pub(super) fn name(self, sweep: &Sweep) -> Text {
        Text::key(match self {
            Self::HeatMap => "lab.chart.heat-map",
            Self::Bands => "lab.chart.bands",
            Self::Histogram => "lab.chart.histogram",
            Self::Cdf => "lab.chart.cdf",
            Self::Mean if sweep.is_indicator() => "lab.share",
            Self::Mean => "lab.mean",
        })
    }
}

pub(super) struct Charts<'a> {
    pub(super) sweep: &'a Sweep,
    pub(super) translate: Translate<'a>,
}

impl Charts<'_> {
    pub(super) fn report(&self, chart: Chart) -> Report {
        let mut tables = vec![self.summary()];
        let mut figure = match chart {
            Chart::HeatMap => self.heat_map(),
            Chart::Bands => self.bands(),
            Chart::Histogram => self.histogram(&mut tables),
            Chart::Cdf => self.cdf(),
            Chart::Mean => self.means(),
        };
        figure.series.extend(self.missing_note().map(Series::note));
        Report { figure: Some(figure), tables, extremes: self.extremes(), ..Report::default() }
    }

    /// Returns the points that have runs without a value, those with the most first.
    fn incomplete(&self) -> Vec<(usize, &Point)> {
        let mut points: Vec<_> =
            self.sweep.points.iter().enumerate().filter(|(_, point)| point.missing() > 0).collect();
        points.sort_by_key(|(_, point)| std::cmp::Reverse(point.missing()));
        points
    }

    /// Says how many runs have no value, and where. It is part of the figure, so that an export says so too.
    fn missing_note(&self) -> Option<String> {
        let incomplete = self.incomplete();
        let place = |(index, point): &(usize, &Point)| {
            text!("lab.missing-at", count = point.missing(), point = plain(self.label(*index)))
        };
        let places = list(incomplete.iter().take(NOTED_MAX).map(place))?;
        let text = text!(
            if self.sweep.names.is_empty() { "lab.missing" } else { "lab.missing-where" },
            count = count(incomplete.iter().map(|(_, point)| point.missing()).sum()),
            runs = self.sweep.runs as usize,
            places
        );
        Some((self.translate)(&text))
    }

    /// Returns the runs with the highest and the lowest value of all points, and one without a value.
    fn extremes(&self) -> Vec<Cell> {
        let ranks = |percent| self.points().filter_map(move |(_, samples)| samples.percentile(percent));
        let by_value = |(one, _): &(f64, Pick), (other, _): &(f64, Pick)| one.total_cmp(other);
        let cell =
            |key, (value, pick)| Cell::opening(Some(pick), named(self.translate, &self.word(key), &rounded(value)));
        let mut cells = Vec::new();
        if !self.sweep.is_indicator() {
            cells.extend(ranks(100).max_by(by_value).map(|highest| cell("lab.max", highest)));
            cells.extend(ranks(0).min_by(by_value).map(|lowest| cell("lab.min", lowest)));
        }
        if let Some((_, point)) = self.incomplete().first() {
            cells.push(Cell::opening(point.first_missing, self.word("lab.no-value")));
        }
        cells
    }

    fn word(&self, key: &'static str) -> String {
        (self.translate)(&Text::key(key))
    }

    fn metric(&self) -> String {
        (self.translate)(&self.sweep.metric.name)
    }

    fn points(&self) -> impl Iterator<Item = (usize, &Samples)> {
        self.sweep.points.iter().map(|point| &point.samples).enumerate()
    }

    fn axis(&self, index: usize) -> Axis {
        let (name, values) = &self.sweep.names[index];
        Axis::categories((self.translate)(name), values.iter().map(self.translate).collect())
    }

    /// Returns a point's index on each axis.
    fn position(&self, point: usize) -> [usize; 2] {
        let second = self.sweep.names.get(1).map_or(1, |(_, values)| values.len());
        [point / second, point % second]
    }

    /// Returns the names of the varied parameters.
    fn parameters(&self) -> String {
        self.sweep.names.iter().map(|(name, _)| (self.translate)(name)).collect::<Vec<_>>().join(" · ")
    }

    /// Returns their values at a point.
    fn label(&self, point: usize) -> String {
        let values = self.sweep.names.iter().zip(self.position(point)).map(|((_, values), index)| &values[index]);
        let label = values.map(self.translate).reduce(|one, other| format!("{one} · {other}"));
        label.unwrap_or_else(|| self.word("lab.all-runs"))
    }

    /// Describes a value at a point.
    fn text(&self, point: usize, name: &str, value: &str) -> String {
        format!("{} · {}", self.label(point), named(self.translate, name, value))
    }

    /// Makes a figure with one series for each point, along the metric's values.
    fn distribution(&self, title: &'static str, style: Style, marks: impl Fn(usize, &Samples) -> Vec<Mark>) -> Figure {
        let series = self.points().map(|(point, samples)| {
            let name = if self.sweep.names.is_empty() { String::new() } else { self.label(point) };
            Series::new(style, point, marks(point, samples)).named(name)
        });
        let series = [Series::heading(self.parameters())].into_iter().chain(series).collect();
        Figure { x: Axis::numbers(self.metric()), y: Axis::numbers(self.word(title)), series }
    }

    /// Returns a mean, or for an indicator a percentage, with its text and its run.
    fn mean(&self, samples: &Samples) -> Option<(f64, String, Pick)> {
        let (mean, run) = samples.mean()?;
        Some(if self.sweep.is_indicator() {
            (100.0 * mean, percent(100.0 * mean), run)
        } else {
            (mean, rounded(mean), run)
        })
    }

    fn mean_name(&self) -> String {
        (self.translate)(&Chart::Mean.name(self.sweep))
    }

    fn mean_title(&self) -> String {
        let key = if self.sweep.is_indicator() { "lab.share-of" } else { "lab.mean-of" };
        (self.translate)(&text!(key, name = self.sweep.metric.name.clone()))
    }

    fn summary(&self) -> Table {
        let percentiles = if self.sweep.is_indicator() { &[][..] } else { &PERCENTILES };
        let first = if self.sweep.names.is_empty() { self.word("lab.parameters") } else { self.parameters() };
        let mut head = vec![first, self.word("lab.runs"), self.word("lab.values"), self.mean_name()];
        head.extend(percentiles.iter().map(|(_, key)| self.word(key)));
        let has_missing = !self.incomplete().is_empty();
        if has_missing {
            head.push(self.word("lab.no-value"));
        }
        let row = |(point, samples): (usize, &Samples)| {
            let totals = &self.sweep.points[point];
            let missing = has_missing.then(|| Cell::opening(totals.first_missing, totals.missing().to_string()));
            let counts = [self.label(point), totals.runs.to_string(), samples.len().to_string()];
            let ranks = percentiles.iter().map(|(percent, _)| samples.percentile(*percent));
            let ranks = ranks.map(|rank| rank.map(|(value, run)| (rounded(value), run)));
            let values = [self.mean(samples).map(|(_, text, run)| (text, run))].into_iter().chain(ranks);
            counts.map(Cell::plain).into_iter().chain(values.map(cell)).chain(missing).collect()
        };
        Table { caption: self.metric(), head, rows: self.points().map(row).collect() }
    }

    fn means(&self) -> Figure {
        let marks = self.points().filter_map(|(point, samples)| {
            let (mean, text, run) = self.mean(samples)?;
            Some(Mark::bar(point, mean).opening(Some(run), self.text(point, &self.mean_name(), &text)).labelled(text))
        });
        Figure {
            x: Axis::numbers(self.mean_title()),
            y: Axis::categories(self.parameters(), self.points().map(|(point, _)| self.label(point)).collect()),
            series: vec![Series::new(Style::Bars, 0, marks.collect())],
        }
    }

    fn heat_map(&self) -> Figure {
        let mut cells: Vec<_> =
            self.points().filter_map(|(point, samples)| Some((point, self.mean(samples)?))).collect();
        cells.sort_by(|(_, (one, ..)), (_, (other, ..))| one.total_cmp(other));
        let [low, high] = [cells.first(), cells.last()].map(|cell| cell.map_or(0.0, |(_, (mean, ..))| *mean));
        let mut series = vec![Series::heading(self.mean_title())];
        for (rank, (point, (mean, text, run))) in cells.iter().enumerate() {
            let [x, [top, bottom]] = self.cell_bounds(*point);
            let y = [if self.sweep.points[*point].missing() > 0 { top + MISSING_HEIGHT } else { top }, bottom];
            let mark =
                Mark::area(x, y).opening(Some(*run), self.text(*point, &self.mean_name(), text)).labelled(text.clone());
            let heat = if low < high { (mean - low) / (high - low) } else { 0.0 };
            let name = if rank == 0 || rank + 1 == cells.len() { text.clone() } else { String::new() };
            series.push(Series::new(Style::Cells(HEAT_MIN + heat * (HEAT_MAX - HEAT_MIN)), 0, vec![mark]).named(name));
        }
        let empty =
            self.incomplete().into_iter().filter(|(_, point)| point.missing() == point.runs).map(|(index, _)| {
                let [x, y] = self.cell_bounds(index);
                Mark::area(x, y).labelled(self.word("lab.no-value"))
            });
        series.push(Series::new(Style::Cells(HEAT_MIN), 1, empty.collect()));
        series.extend(self.missing_bars());
        Figure { x: self.axis(0), y: self.axis(1), series }
    }

    fn cell_bounds(&self, point: usize) -> [[f64; 2]; 2] {
        self.position(point).map(|index| [float(index) - CELL_RADIUS, float(index) + CELL_RADIUS])
    }

    /// Returns a bar along the top of each cell, as long as its share of runs without a value.
    fn missing_bars(&self) -> Option<Series> {
        let bar = |(index, point): (usize, &Point)| {
            let [[left, right], [top, _]] = self.cell_bounds(index);
            let share = float(point.missing()) / float(point.runs);
            let text = self.text(index, &self.word("lab.no-value"), &percent(100.0 * share));
            Mark::area([left, left + share * (right - left)], [top, top + MISSING_HEIGHT])
                .opening(point.first_missing, text)
        };
        let bars: Vec<Mark> = self.incomplete().into_iter().map(bar).collect();
        (!bars.is_empty()).then(|| Series::new(Style::Bars, 1, bars).named(self.word("lab.missing-share")))
    }

    fn bands(&self) -> Figure {
        let second = (self.sweep.names.len() == 2).then(|| self.axis(1));
        let mut series = Vec::from_iter(second.as_ref().map(|axis| Series::heading(axis.title.clone())));
        let lines = second.map_or_else(|| vec![self.word("lab.median")], |axis| axis.categories);
        let [_, p1, p10, median, p90, p99, _] = PERCENTILES;
        let mut bands = Vec::new();
        for (line, name) in lines.iter().enumerate() {
            let marks = |(percent, key): (usize, &'static str)| -> Vec<Mark> {
                let points = self.points().filter(|(point, _)| self.position(*point)[1] == line);
                let mark = |(point, samples): (usize, &Samples)| {
                    let (value, run) = samples.percentile(percent)?;
                    let text = self.text(point, &self.word(key), &rounded(value));
                    Some(Mark::point(float(self.position(point)[0]), value).opening(Some(run), text))
                };
                points.filter_map(mark).collect()
            };
            series.push(Series::new(Style::Line, line, marks(median)).named(name.clone()));
            // The outer bands of several lines would hide each other.
            let band_count = if lines.len() == 1 { 2 } else { 1 };
            for (low, high, opacity) in [(p10, p90, 0.22), (p1, p99, 0.1)].into_iter().take(band_count) {
                let outline = marks(low).into_iter().chain(marks(high).into_iter().rev()).collect();
                let name = text!("lab.band", low = plain(low.0), high = plain(high.0));
                let name = if line == 0 { (self.translate)(&name) } else { String::new() };
                bands.push(Series::new(Style::Band(opacity), line, outline).named(name));
            }
        }
        series.append(&mut bands);
        Figure { x: self.axis(0), y: Axis::numbers(self.metric()), series }
    }

    fn cdf(&self) -> Figure {
        self.distribution("lab.at-most", Style::Steps, |point, samples| {
            let mut steps: Vec<_> = (0..=100).filter_map(|percent| samples.percentile(percent)).collect();
            steps.dedup_by_key(|(value, _)| value.to_bits());
            let marks = steps.iter().filter_map(|(value, run)| {
                let (share, _) = samples.share(f64::MIN..value.next_up())?;
                let text = self.text(point, &format!("≤ {}", rounded(*value)), &percent(share));
                Some(Mark::point(*value, share).opening(Some(*run), text))
            });
            steps.first().map(|(value, _)| Mark::point(*value, 0.0)).into_iter().chain(marks).collect()
        })
    }

    /// Divides the values into bins whose width is 1, 2 or 5 times a power of ten. Returns them with their names.
    fn bins(&self) -> Vec<(Range<f64>, String)> {
        let extremes = |percent| self.points().filter_map(move |(_, samples)| Some(samples.percentile(percent)?.0));
        let Some((min, max)) = extremes(0).reduce(f64::min).zip(extremes(100).reduce(f64::max)) else {
            return Vec::new();
        };
        let are_whole = self.points().all(|(_, samples)| samples.are_whole());
        // No metric is finer than thousandths, and in that unit the bounds are exact.
        let low = (1e3 * min).round();
        let high = (1e3 * max).round();
        let narrowest =
            ((high - low) / float((BARS_MAX / self.sweep.points.len()).max(16))).max(if are_whole { 1e3 } else { 1.0 });
        let width = round_numbers().find(|width| *width >= narrowest).unwrap_or(narrowest);
        let starts = (0..=BARS_MAX + 1).map(|index| ((low / width).floor() + float(index)) * width);
        let bin = |start: f64| match (start / 1e3, (start + width) / 1e3) {
            (value, _) if are_whole && width <= 1e3 => (value - 0.5..value + 0.5, rounded(value)),
            (start, end) => (start..end, format!("[{start}, {end})")),
        };
        starts.take_while(|start| *start <= high).map(bin).collect()
    }

    fn histogram(&self, tables: &mut Vec<Table>) -> Figure {
        let bins = self.bins();
        let row = |(range, name): &(Range<f64>, String)| {
            let shares = self.points().map(|(_, samples)| samples.share(range.clone()));
            let cells = shares.map(|share| cell(share.map(|(share, run)| (percent(share), run))));
            [Cell::plain(name)].into_iter().chain(cells).collect()
        };
        let head = [self.metric()].into_iter().chain(self.points().map(|(point, _)| self.label(point))).collect();
        tables.push(Table { caption: self.word("lab.in-bin"), head, rows: bins.iter().map(row).collect() });
        self.distribution("lab.in-bin", Style::Bars, |point, samples| {
            let mark = |(range, name): &(Range<f64>, String)| {
                let (share, run) = samples.share(range.clone())?;
                let part = |edge| 0.05 + 0.9 * float(edge) / float(self.sweep.points.len());
                let x = [point, point + 1].map(|edge| range.start + (range.end - range.start) * part(edge));
                Some(Mark::area(x, [0.0, share]).opening(Some(run), self.text(point, name, &percent(share))))
            };
            bins.iter().filter_map(mark).collect()
        })
    }
}

fn cell(content: Option<(String, Pick)>) -> Cell {
    content.map_or_else(Cell::empty, |(text, pick)| Cell::opening(Some(pick), text))
}
