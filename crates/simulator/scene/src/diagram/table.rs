//! [`Table`]: chips in aligned columns, such as a finger table, aligned logs or a membership matrix.

use super::block::{Element, into_block};
use super::canvas::{CHARACTER, CHIP_HEIGHT, Canvas, Layer};
use super::chip::Chip;
use super::sizing::Sizing;
use crate::graphics::scale::{radius, space};
use crate::graphics::{Align, Item, Shape, as_length, floor_count};
use crate::{Rect, Text, Tone, Widget};
use core::ops::Range;

/// The height of a row, regular and abridged, and of the headings.
const ROW: (f64, f64) = (24.0, 20.0);
const HEAD: f64 = 20.0;
/// The least and the greatest gap between columns.
const GAP_MIN: f64 = 6.0;
const GAP_MAX: f64 = 22.0;
/// The gap between two columns of boxes.
const BOX_GAP: f64 = space::XXS;
/// An abridged table with room for at most this many rows has no line that counts the hidden rows.
const BRIEF_ROWS_MAX: usize = 4;
/// The greatest width of a column of bars.
const BAR_WIDTH_MAX: f64 = 260.0;

/// Rows of cells under headings. It reserves one line per row, and six digits per column.
///
/// If there are more rows than fit, it shows those around the first highlighted one and counts the others. If it is too
/// wide, columns take their [shorter texts](Chip::or_shorter), from the left.
#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    key: String,
    headings: Vec<Chip>,
    rows: Vec<Row>,
    elastic: Range<usize>,
}

#[derive(Clone, Debug, PartialEq)]
struct Row {
    cells: Vec<Option<Chip>>,
    highlight: Option<Tone>,
}

impl Table {
    /// Creates an empty table. With no headings, it has no line for them.
    ///
    /// Row `r` has the key `{key}/{r}`, and its cell in column `c` has `{key}/{r}/{c}` unless it has its own.
    pub fn new(key: impl Into<String>, headings: impl IntoIterator<Item = Text>) -> Self {
        let headings = headings.into_iter().map(|text| Chip::from(text).tone(Tone::Muted)).collect();
        Self { key: key.into(), headings, rows: Vec::new(), elastic: 0..0 }
    }

    /// Adds a row. A cell may be `None`.
    pub fn push(&mut self, cells: impl IntoIterator<Item = impl Into<Option<Chip>>>) {
        self.rows.push(Row { cells: cells.into_iter().map(Into::into).collect(), highlight: None });
    }

    /// Highlights the row that was added last, if there is a tone.
    pub fn highlight_last(&mut self, tone: impl Into<Option<Tone>>) {
        if let Some(row) = self.rows.last_mut() {
            row.highlight = tone.into();
        }
    }

    /// Lets the first of these columns be left out if the table is too wide, as for the oldest entries of logs.
    #[must_use]
    pub fn elastic(self, columns: Range<usize>) -> Self {
        Self { elastic: columns, ..self }
    }

    /// Converts the rows for a board, which shows their texts and the first highlight. `headings` are word keys.
    pub fn into_widget(self, caption: Text, headings: &'static [&'static str]) -> Widget {
        let present = self.rows.iter().position(|row| row.highlight.is_some());
        let text = |cell: Option<Chip>| cell.map_or_else(|| Text::plain(""), |chip| chip.text);
        let rows = self.rows.into_iter().map(|row| row.cells.into_iter().map(text).collect()).collect();
        Widget::Table(crate::Table { says: caption, columns: headings, rows, present })
    }

    fn column_count(&self) -> usize {
        self.rows.iter().map(|row| row.cells.len()).fold(self.headings.len(), usize::max)
    }

    fn head_height(&self) -> f64 {
        if self.headings.is_empty() { 0.0 } else { HEAD }
    }

    fn cells(&self, column: usize) -> impl Iterator<Item = &Chip> {
        self.rows.iter().filter_map(move |row| row.cells.get(column)?.as_ref())
    }

    fn column(&self, index: usize, width_of: &dyn Fn(&Chip) -> f64) -> Column {
        let is_boxed = self.elastic.contains(&index) || self.cells(index).any(|chip| !chip.is_bare());
        let heading = self.headings.get(index).map_or(0.0, width_of);
        // Columns of boxes almost touch, so their headings need a gap of their own.
        let least = if self.elastic.contains(&index) { heading + GAP_MIN - BOX_GAP } else { heading };
        let least = if is_boxed { least.max(CHIP_HEIGHT) } else { least };
        let width = self.cells(index).map(width_of).fold(least, f64::max);
        Column { index, left: 0.0, width, is_boxed, is_bar: self.cells(index).any(Chip::is_bar) }
    }

    /// Returns the columns that are shown, from left to right.
    fn columns(&self, canvas: &Canvas<'_>, rect: Rect) -> Vec<Column> {
        let natural_width = |chip: &Chip| chip.natural_width(canvas);
        let mut columns: Vec<_> = (0..self.column_count()).map(|index| self.column(index, &natural_width)).collect();
        let room = rect.width - GAP_MIN;
        for index in 0..columns.len() {
            if total_width(&columns, GAP_MIN) > room {
                columns[index] = self.column(index, &|chip| chip.short_width(canvas));
            }
        }
        for _ in 1..self.elastic.len() {
            if total_width(&columns, GAP_MIN) > room && self.elastic.start < columns.len() {
                columns.remove(self.elastic.start);
            }
        }
        let spare = room - total_width(&columns, GAP_MIN);
        if spare < 0.0 {
            let widest = columns.iter_mut().max_by(|one, other| one.width.total_cmp(&other.width));
            if let Some(column) = widest {
                column.width = (column.width + spare).max(CHIP_HEIGHT);
            }
        }
        let bars = as_length(columns.iter().filter(|column| column.is_bar).count());
        for column in columns.iter_mut().filter(|column| column.is_bar) {
            column.width += (spare.max(0.0) * 0.8 / bars).min((BAR_WIDTH_MAX - column.width).max(0.0));
        }
        // The number of gaps that can grow, which are those beside a column without boxes.
        let wide_gaps = total_width(&columns, 1.0) - total_width(&columns, 0.0);
        let gap = (GAP_MIN + (room - total_width(&columns, GAP_MIN)) / wide_gaps.max(1.0)).clamp(GAP_MIN, GAP_MAX);
        let mut left = rect.centre.x - total_width(&columns, gap) / 2.0;
        for at in 0..columns.len() {
            columns[at].left = left;
            left += columns[at].width + columns.get(at + 1).map_or(0.0, |next| columns[at].gap_to(next, gap));
        }
        columns
    }

    /// Returns the rows that are shown in a height.
    fn visible_rows(&self, sizing: &Sizing<'_>, height: f64) -> Range<usize> {
        let room = floor_count((height - self.head_height() + 0.5) / sizing.abridge(ROW)).max(1);
        if self.rows.len() <= room {
            return 0..self.rows.len();
        }
        // A very short table has no line to spare for the count.
        let shown = if sizing.is_abridged && room <= BRIEF_ROWS_MAX { room } else { (room - 1).max(1) };
        let highlighted = self.rows.iter().position(|row| row.highlight.is_some()).unwrap_or(0);
        let first = highlighted.saturating_sub(shown / 2).min(self.rows.len() - shown);
        first..first + shown
    }

    fn describe(&self, canvas: &mut Canvas<'_>, row: &Row) {
        let cell = |(index, cell): (usize, &Option<Chip>)| {
            let value = cell.as_ref()?.describe(canvas);
            let heading = self.headings.get(index).map(|heading| heading.describe(canvas)).unwrap_or_default();
            Some(if heading.is_empty() { value } else { format!("{heading}: {value}") })
        };
        let cells: Vec<String> = row.cells.iter().enumerate().filter_map(cell).collect();
        canvas.describe(cells.join(", "));
    }
}

/// The position of a column.
struct Column {
    index: usize,
    left: f64,
    width: f64,
    is_boxed: bool,
    is_bar: bool,
}

/// Returns the width of columns with this gap between those that are not both boxed.
fn total_width(columns: &[Column], gap: f64) -> f64 {
    let gaps: f64 = columns.windows(2).map(|pair| pair[0].gap_to(&pair[1], gap)).sum();
    gaps + columns.iter().map(|column| column.width).sum::<f64>()
}

impl Column {
    fn gap_to(&self, next: &Self, gap: f64) -> f64 {
        if self.is_boxed && next.is_boxed { BOX_GAP } else { gap }
    }

    fn paint(&self, canvas: &mut Canvas<'_>, chip: &Chip, key: &str, top: f64, height: f64) {
        let align = if self.is_bar || (self.index == 0 && !self.is_boxed) { Align::Start } else { Align::Middle };
        let rect = Rect::from_top_left(self.left, top, self.width, height);
        chip.paint(canvas, &format!("{key}/{}", self.index), Rect { height: height - BOX_GAP, ..rect }, align);
    }
}

impl Element for Table {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        as_length(self.column_count()) * 6.0 * CHARACTER
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        self.height_of(sizing, as_length(self.rows.len().max(1)))
    }

    fn height_of(&self, sizing: &Sizing<'_>, lines: f64) -> f64 {
        self.head_height() + lines * sizing.abridge(ROW)
    }

    fn is_content(&self) -> bool {
        true
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let columns = self.columns(canvas, rect);
        let (Some(first), Some(last)) = (columns.first(), columns.last()) else { return };
        let left = first.left - GAP_MIN / 2.0;
        let width = last.left + last.width - first.left + GAP_MIN;
        let visible = self.visible_rows(&canvas.sizing, rect.height);
        let mut top = rect.top();
        let pitch = canvas.sizing.abridge(ROW);
        for column in &columns {
            if let Some(heading) = self.headings.get(column.index) {
                column.paint(canvas, heading, &format!("{}/heading", self.key), top, HEAD);
            }
        }
        top += self.head_height();
        for (index, row) in self.rows.iter().enumerate().skip(visible.start).take(visible.len()) {
            let key = format!("{}/{index}", self.key);
            let mut band = Item::new(&key, Rect::from_top_left(left, top, width, pitch));
            band.shapes.extend(row.highlight.map(|tone| Shape::rounded(band.bounds, radius::CHIP).tinted(tone)));
            canvas.add(Layer::Lines, band);
            for column in &columns {
                if let Some(Some(chip)) = row.cells.get(column.index) {
                    column.paint(canvas, chip, &key, top, pitch);
                }
            }
            self.describe(canvas, row);
            top += pitch;
        }
        let hidden = self.rows.len() - visible.len();
        if hidden > 0 && top + pitch <= rect.bottom() + 0.5 {
            let chip = Chip::from(Text::plain(format!("+{hidden}")));
            let line = Rect::from_top_left(rect.left(), top, rect.width, CHIP_HEIGHT);
            canvas.describe(chip.describe(canvas));
            chip.tone(Tone::Muted).paint(canvas, &format!("{}/footer", self.key), line, Align::Middle);
        }
        canvas.anchor(&self.key, Rect::from_top_left(left, rect.top(), width, top - rect.top()));
    }
}

into_block!(Table);
