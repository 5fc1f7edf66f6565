//! [`Schedule`]: the statements of several clients in one order, with a column for each client.
//!
//! The table is called the *sheet*. Each statement is one *line* of the sheet, although a long text may wrap into
//! several *rows*. A line's *band* is its horizontal strip across the whole sheet. A line's *cell* is the part of the
//! band that holds its text and its results. A *gutter* is the gap between two columns, where the arrows run.

use super::block::{Element, into_block};
use super::canvas::{CHIP_HEIGHT, Canvas, Layer};
use super::sizing::Sizing;
use super::{Chip, Stroke};
use crate::graphics::scale::{client, font_size, height, line, radius, space};
use crate::graphics::{Align, Font, Ink, Item, Shape, Target, as_length, floor_count};
use crate::layout::Point;
use crate::route::straight;
use crate::{Rect, Text, Tone};
use consistory_kernel::ProcessId;

const WIDTH: f64 = 400.0;
/// The height of the headings.
const HEADER_HEIGHT: f64 = 36.0;
/// The width of a client's box in its heading.
const CLIENT_WIDTH: f64 = 38.0;
/// The width of the column with the statements' numbers.
const NUMBER_WIDTH: f64 = 24.0;
/// The least height of a band.
const PITCH_MIN: f64 = height::LINE;
/// The greatest height of a band, unless its text needs more.
const PITCH_MAX: f64 = height::TALL;
/// The greatest number of rows of a line. A longer text is truncated.
const ROWS_MAX: usize = 3;
/// The bands may be too tall by this much, so that a rounding error does not drop a line.
const HEIGHT_TOLERANCE: f64 = 0.5;
/// The number of lines that remain if the schedule is abridged to fit a low view. Input prompts replace one of them.
const LINES_MIN: usize = 4;
/// The width of a gutter, as a fraction of the distance from one column to the next.
const GUTTER_SHARE: f64 = 0.1;
/// The least width of a sheet that shows the statements' numbers.
const NUMBERED_SHEET_WIDTH_MIN: f64 = 300.0;
/// The least width of a column that shows the longer texts.
const WIDE_COLUMN_WIDTH_MIN: f64 = 240.0;
/// A long line in the small font, such as an SQL statement, leaves this fraction of the width free. The line is then
/// visibly aligned to the left or to the right, which shows its client.
const INDENT_SHARE: f64 = 0.06;
const INSET: f64 = space::S;
const PROMPT_HEIGHT: f64 = client::HEIGHT;

/// A sheet on which time runs downward. If not all lines fit, it shows the last ones.
#[derive(Clone, Debug, PartialEq)]
pub struct Schedule {
    capacity: usize,
    columns: Vec<Column>,
    lines: Vec<ScheduleLine>,
    links: Vec<Link>,
    has_prompts: bool,
}

#[derive(Clone, Debug, PartialEq)]
struct Column {
    client: ProcessId,
    name: String,
    tone: Tone,
    status: Text,
}

/// A line of a [`Schedule`]: a statement, or a later event of a statement, such as its delayed result.
#[derive(Clone, Debug, PartialEq)]
pub struct ScheduleLine {
    client: Option<ProcessId>,
    number: Option<u32>,
    text: Text,
    /// The text that replaces `text` in a wide column.
    longer: Option<String>,
    /// Texts that are preferred to both `text` and `longer`. The first that fits across all columns is used.
    preferred: Vec<String>,
    is_small: bool,
    results: Vec<Chip>,
    is_error: bool,
}

#[derive(Clone, Debug, PartialEq)]
struct Link {
    from: usize,
    to: usize,
    stroke: Stroke,
    label: Chip,
}

impl ScheduleLine {
    /// Creates a line with its results at the right. A line that continues an earlier one has no number.
    pub fn new(client: ProcessId, number: Option<u32>, text: Text, results: Vec<Chip>) -> Self {
        Self::of(Some(client), number, text, results)
    }

    fn of(client: Option<ProcessId>, number: Option<u32>, text: Text, results: Vec<Chip>) -> Self {
        Self { client, number, text, longer: None, preferred: Vec::new(), is_small: false, results, is_error: false }
    }

    /// Creates a red line in a client's column. Without a client, the line spans all columns.
    pub fn error(client: Option<ProcessId>, text: Text) -> Self {
        let results = vec![Chip::plain("✗").bare().strong().tone(Tone::Bad)];
        Self { is_error: true, ..Self::of(client, None, text, results) }
    }

    /// Sets a text that a wide column shows instead.
    #[must_use]
    pub fn or_longer(self, text: String) -> Self {
        Self { longer: Some(text), ..self }
    }

    /// Adds a text that is preferred to the line's usual text. The line shows the first preferred text that fits across
    /// all columns.
    #[must_use]
    pub fn preferring(mut self, text: String) -> Self {
        self.preferred.push(text);
        self
    }

    /// Uses the small font, and lets the text wrap into several rows.
    #[must_use]
    pub fn small(self) -> Self {
        Self { is_small: true, ..self }
    }

    fn results_width(&self, canvas: &Canvas<'_>) -> f64 {
        self.results.iter().map(|chip| chip.natural_width(canvas) + INSET).sum()
    }

    /// Returns the width that the line's cell needs besides its text.
    fn padding(&self, canvas: &Canvas<'_>) -> f64 {
        self.results_width(canvas) + 2.0 * INSET
    }

    fn cell_width_max(&self, band: Rect) -> f64 {
        let indent_share = if self.is_small { INDENT_SHARE } else { 0.0 };
        columns_area(band).width * (1.0 - indent_share)
    }

    /// Returns the height of a band that shows the line's whole text. Only the widths of `band` and `column` matter.
    fn least_height(&self, canvas: &Canvas<'_>, band: Rect, column: Rect) -> f64 {
        if !self.is_small {
            return PITCH_MIN;
        }
        let (text, font) = self.wording(canvas, band, column);
        let text_width = self.cell_width_max(band).max(column.width) - self.padding(canvas);
        let row_count = font.wrap(&text, text_width).len().min(ROWS_MAX);
        PITCH_MIN + as_length(row_count - 1) * height::TEXT
    }

    /// Chooses the line's text and font.
    fn wording(&self, canvas: &Canvas<'_>, band: Rect, column: Rect) -> (String, Font) {
        let room = columns_area(band).width - self.padding(canvas);
        let small = Font { size: font_size::SMALL, is_bold: self.is_error };
        let longer = if column.width >= WIDE_COLUMN_WIDTH_MIN { self.longer.as_ref() } else { None };
        match self.preferred.iter().find(|text| small.width(text) <= room).or(longer) {
            Some(text) => (text.clone(), small),
            None if self.is_small || band.width < NUMBERED_SHEET_WIDTH_MIN => (canvas.translate(&self.text), small),
            None => (canvas.translate(&self.text), Font { size: font_size::BODY, ..small }),
        }
    }

    /// Draws the line, and returns its cell. A long line extends into the other columns. It is then tinted in `tone`,
    /// the colour of its own column, to show where it belongs.
    fn paint(&self, canvas: &mut Canvas<'_>, key: &str, band: Rect, column: Rect, tone: Tone) -> Rect {
        let all_columns = columns_area(band);
        let results_width = self.results_width(canvas);
        let (text, font) = self.wording(canvas, band, column);
        let rows_max = if self.is_small { floor_count(all_columns.height / height::TEXT).max(1) } else { 1 };
        let preferred_width = least_width(&text, font, rows_max) + self.padding(canvas);
        let width = preferred_width.min(self.cell_width_max(band)).max(column.width);
        let cell_left = column.left().min(all_columns.right() - width);
        let cell = Rect::from_top_left(cell_left, all_columns.top(), width, all_columns.height);
        // The results are aligned with the right end of the cell.
        let mut left = cell.right() - results_width;
        for (index, chip) in self.results.iter().enumerate() {
            let place =
                Rect::from_top_left(left, cell.top() + 1.0, chip.natural_width(canvas), cell.height - space::XXS);
            let height = place.height.min(CHIP_HEIGHT);
            chip.paint(canvas, &format!("{key}/{index}"), Rect { height, ..place }, Align::Middle);
            left += place.width + INSET;
        }
        let mut item = Item::new(key, band);
        if width > column.width {
            // Hides the lines between the columns.
            item.shapes.push(Shape::rounded(cell, 0.0).filled(Ink::Card));
        }
        if self.is_error {
            item.shapes.push(Shape::rounded(band.expanded(-0.5), 0.0).tinted(Tone::Bad));
        } else if width > column.width * (1.0 + GUTTER_SHARE) {
            item.shapes.push(Shape::rounded(cell, radius::CHIP).tinted(tone));
        }
        let ink = if self.is_error { Ink::Tone(Tone::Bad) } else { Ink::Text };
        let room = width - results_width - INSET;
        let rows = wrap_into_rows(canvas, &text, font, room, rows_max);
        let top = cell.centre.y - as_length(rows.len() - 1) * height::TEXT / 2.0;
        for (index, row) in rows.into_iter().enumerate() {
            let at = Point { x: cell.left() + INSET, y: top + as_length(index) * height::TEXT };
            item.write(row, at, font, Align::Start, ink);
        }
        if let Some(number) = self.number
            && band.width >= NUMBERED_SHEET_WIDTH_MIN
        {
            let at = Point { x: band.left() + NUMBER_WIDTH / 2.0 - 1.0, ..cell.centre };
            item.write_centred(number.to_string(), at, Font::REGULAR, Ink::Faint);
        }
        // The tooltip and the description for screen readers have the client, the text and the results.
        let client = self.client.map(|id| canvas.name(id));
        let results = self.results.iter().map(|chip| chip.describe(canvas));
        let text = self.preferred.first().cloned().unwrap_or(text);
        let described = client.into_iter().chain([text]).chain(results).collect::<Vec<_>>().join(", ");
        canvas.set_title(&mut item, described);
        canvas.add(Layer::Lines, item);
        cell
    }
}

/// Wraps a text into at most `rows_max` rows. The last row takes all the remaining text, and is truncated if it is
/// wider than `width`.
fn wrap_into_rows(canvas: &mut Canvas<'_>, text: &str, font: Font, width: f64, rows_max: usize) -> Vec<String> {
    let mut rows = font.wrap(text, width - INSET);
    let row_count = rows_max.min(rows.len());
    // If the wrapping has made too many rows, the surplus rows are joined again.
    let last_row = if row_count == 1 { text.to_owned() } else { rows[row_count - 1..].join(" ") };
    rows.truncate(row_count - 1);
    rows.push(canvas.fitted(&last_row, font, width));
    rows
}

/// Returns the width that a text needs in one row, or in two rows if `rows_max` allows that. For two rows, the text is
/// broken at the space that makes the longer row shortest.
fn least_width(text: &str, font: Font, rows_max: usize) -> f64 {
    let full_width = font.width(text);
    if rows_max <= 1 {
        return full_width;
    }
    let mut least = full_width;
    let mut prefix_width = 0.0;
    for character in text.chars() {
        if character == ' ' {
            least = least.min(f64::max(prefix_width, full_width - prefix_width));
        }
        prefix_width += font.advance(character);
    }
    least
}

/// Returns the part of a band that the columns share, which excludes the statement's number.
fn columns_area(band: Rect) -> Rect {
    let margin = if band.width >= NUMBERED_SHEET_WIDTH_MIN { NUMBER_WIDTH } else { INSET };
    Rect::from_top_left(band.left() + margin, band.top() + 1.0, band.width - margin - INSET, band.height - space::XXS)
}

impl Column {
    /// Draws the column's heading: the client, and the name and the status of its transaction.
    fn paint(&self, canvas: &mut Canvas<'_>, heading: Rect) {
        let client = Rect { height: height::CHIP + space::XXS, ..heading.left_part(CLIENT_WIDTH) };
        canvas.place_framed(self.client, client, heading, None);
        canvas.set_port_side(super::routing::UP);
        let font = Font::bold(font_size::NAME);
        let mut item = Item::new(&format!("column/{}", self.client.0), heading);
        let mut at = Point { x: client.right() + INSET, ..heading.centre };
        let name = canvas.fitted(&self.name, font, heading.right() + INSET - at.x);
        item.write(name, at, font, Align::Start, Ink::of_text(self.tone));
        at.x += font.width(&self.name) + INSET;
        let status = canvas.translate(&self.status);
        canvas.describe(format!("{}: {} {status}", canvas.name(self.client), self.name));
        if at.x + Font::REGULAR.width(&status) <= heading.right() + INSET {
            item.write(status, at, Font::REGULAR, Align::Start, Ink::Soft);
        }
        canvas.vocabulary.add(&self.name, self.tone, Target::Item(item.key.clone()));
        canvas.anchor(&self.name, heading);
        canvas.add(Layer::Content, item);
    }
}

impl Link {
    /// Draws the arrow between two cells. The label goes beside the arrow's start, because the other column is empty at
    /// that height.
    fn paint(&self, canvas: &mut Canvas<'_>, from: Rect, to: Rect) {
        // This is 1 for an arrow to the right, and -1 for one to the left.
        let direction = (to.centre.x - from.centre.x).signum();
        // Each end moves a little from the middle of its cell toward the other cell.
        let vertical_shift = INSET * (to.centre.y - from.centre.y).signum();
        let start = Point { x: from.centre.x + direction * from.width / 2.0, y: from.centre.y + vertical_shift };
        let mut end = Point { x: to.centre.x - direction * to.width / 2.0, y: to.centre.y - vertical_shift };
        if (end.x - start.x) * direction < 0.0 {
            // The cells overlap horizontally, so the arrow ends on the top or bottom edge of its target.
            // The end is a little ahead of the start, but stays within the target's width.
            end.x = (start.x + direction * 2.0 * INSET).max(to.left() + INSET).min(to.right() - INSET);
            end.y = to.centre.y - vertical_shift.signum() * to.height / 2.0;
        }
        let key = format!("link/{}/{}", self.from, self.to);
        let mut item = Item::new(&key, from.union(to));
        let outline = |cell| Shape::rounded(cell, radius::CHIP).stroked(Ink::Tone(self.stroke.tone), line::THIN);
        item.shapes.extend([from, to].map(outline));
        item.shapes.extend(self.stroke.arrow_shapes(straight(start, end)));
        canvas.add(Layer::Lines, item);
        let full_width = self.label.natural_width(canvas);
        // The label must not stick out beyond the two cells. If the full text would, the short text is used.
        let source_with_gutter = from.width * (1.0 + GUTTER_SHARE);
        let has_room = full_width + source_with_gutter <= from.union(to).width;
        let width = if has_room { full_width } else { self.label.short_width(canvas) };
        let x = start.x + direction * (from.width * GUTTER_SHARE + INSET + width / 2.0);
        let rect = Rect { centre: Point { x, ..from.centre }, width, height: font_size::SMALL };
        let around_cells = from.union(to).expanded(2.0 * INSET);
        if canvas.is_free(rect) && around_cells.encloses(rect) {
            self.label.paint(canvas, &format!("{key}/label"), rect, Align::Middle);
        }
        canvas.describe(self.label.describe(canvas));
    }
}

impl Schedule {
    /// Creates a schedule without columns that has room for `capacity` lines.
    pub fn new(capacity: usize, lines: Vec<ScheduleLine>) -> Self {
        Self { capacity: capacity.max(LINES_MIN), columns: Vec::new(), lines, links: Vec::new(), has_prompts: false }
    }

    /// Adds the column of a client, with the name and the status of its transaction. An arrow of the
    /// diagram can refer to the column's heading by that name.
    pub fn column(&mut self, client: ProcessId, name: String, tone: Tone, status: Text) {
        self.columns.push(Column { client, name, tone, status });
    }

    /// Adds an arrow between the lines with these indices.
    pub fn link(&mut self, from: usize, to: usize, stroke: Stroke, label: Chip) {
        self.links.push(Link { from, to, stroke, label });
    }

    /// Leaves room below each column, where the page shows a prompt for the client's statements.
    #[must_use]
    pub fn with_prompts(self) -> Self {
        Self { has_prompts: true, ..self }
    }

    /// Returns the height of the area below the lines, which holds the prompts if there are any.
    fn footer_height(&self) -> f64 {
        if self.has_prompts { PROMPT_HEIGHT + 2.0 * INSET } else { INSET }
    }

    /// Returns the part of a band that is in a client's column. Without a client, returns the part that all columns
    /// share.
    fn column_part(&self, band: Rect, client: Option<ProcessId>) -> Rect {
        let all = columns_area(band);
        let Some(index) = self.columns.iter().position(|column| Some(column.client) == client) else { return all };
        // Each column takes one pitch, including its gutter. The last column has no gutter, so the total width is
        // `GUTTER_SHARE` pitches less.
        let pitch = all.width / (as_length(self.columns.len()) - GUTTER_SHARE);
        Rect::from_top_left(all.left() + as_length(index) * pitch, all.top(), pitch * (1.0 - GUTTER_SHARE), all.height)
    }

    /// Returns the bands of the last lines, as many as fit into `area`.
    fn bands(&self, canvas: &Canvas<'_>, area: Rect) -> Vec<Rect> {
        let least_height = |line: &ScheduleLine| line.least_height(canvas, area, self.column_part(area, line.client));
        let least_heights: Vec<f64> = self.lines.iter().map(least_height).collect();
        let fits = |heights: &[f64], pitch: f64| {
            let total: f64 = heights.iter().map(|height| height.max(pitch)).sum();
            total <= area.height + HEIGHT_TOLERANCE
        };
        // Lines with several rows take more than their share. The other lines move closer together to make room.
        let mut pitch = (area.height / as_length(self.capacity)).clamp(PITCH_MIN, PITCH_MAX);
        while pitch > PITCH_MIN && !fits(&least_heights, pitch) {
            pitch = (pitch - 1.0).max(PITCH_MIN);
        }
        // If that is not enough, the oldest lines are left out.
        let mut visible = &least_heights[..];
        while let [_oldest, later @ ..] = visible
            && !fits(visible, pitch)
        {
            visible = later;
        }
        let mut bands = Vec::new();
        let mut top = area.top();
        for least_height in visible {
            let height = least_height.max(pitch);
            bands.push(Rect::from_top_left(area.left(), top, area.width, height));
            top += height;
        }
        bands
    }
}

impl Element for Schedule {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        WIDTH
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        let least = if self.has_prompts { LINES_MIN - 1 } else { LINES_MIN };
        HEADER_HEIGHT + as_length(sizing.abridge((self.capacity, least))) * PITCH_MIN + self.footer_height()
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, _: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(self.columns.iter().map(|column| column.client));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let header = rect.top_part(HEADER_HEIGHT);
        let mut sheet = Item::new("schedule", rect);
        sheet.shapes.push(Shape::rounded(rect, radius::CARD).filled(Ink::Card).stroked(Ink::Line, line::THIN));
        for column in &self.columns {
            let heading = self.column_part(header, Some(column.client));
            let edge = [header.bottom(), rect.bottom()].map(|y| Point { x: heading.left() - INSET, y });
            // A column at the sheet's left border needs no dividing line.
            if edge[0].x > rect.left() + 1.0 {
                sheet.shapes.push(Shape::line(&edge, Ink::Line, line::THIN));
            }
            column.paint(canvas, heading);
            if self.has_prompts {
                let top = rect.bottom() - PROMPT_HEIGHT - INSET;
                let prompt = Rect::from_top_left(heading.left(), top, heading.width, PROMPT_HEIGHT);
                canvas.reserve_input(column.client, prompt);
            }
        }
        canvas.add(Layer::Frames, sheet);
        let body_height = rect.height - HEADER_HEIGHT - self.footer_height();
        let body = Rect::from_top_left(rect.left(), header.bottom(), rect.width, body_height);
        canvas.reserved.content.push(body);
        let bands = self.bands(canvas, body);
        let first_visible = self.lines.len() - bands.len();
        let mut cells = Vec::new();
        for ((index, line), band) in self.lines.iter().enumerate().skip(first_visible).zip(bands) {
            let own_column = self.columns.iter().find(|column| Some(column.client) == line.client);
            let tone = own_column.map_or(Tone::Muted, |column| column.tone);
            let column = self.column_part(band, line.client);
            cells.push(line.paint(canvas, &format!("statement/{index}"), band, column, tone));
        }
        let cell = |index: usize| cells.get(index.checked_sub(first_visible)?).copied();
        for link in &self.links {
            if let (Some(from), Some(to)) = (cell(link.from), cell(link.to)) {
                link.paint(canvas, from, to);
            }
        }
    }
}

into_block!(Schedule);
