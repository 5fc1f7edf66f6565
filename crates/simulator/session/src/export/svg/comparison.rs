//! Draws a comparison at an instant: its systems side by side, each above its results.

use super::colours::Colours;
use super::stage::Snapshot;
use super::writer::{BOLD, Drawing, NO_FILL, PathPoint, count, truncate};
use crate::Session;
use crate::comparison::{ComparedRun, ComparisonRun, ResultCell, ResultRow, process_name, resolve_names};
use crate::export::wording::Wording;
use consistory_scene::figure::Viewport;
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Rect, Tone, text};

/// The view of one system.
const VIEW: Viewport = Viewport::new(520.0, 520.0);
/// The greatest number of systems side by side.
const COLUMNS_MAX: usize = 4;
/// The space around the picture, between two systems, and beside a text.
const GAP: f64 = 12.0;
/// The heights of the picture's title, of a system's name, and of a result.
const TITLE_HEIGHT: f64 = 44.0;
const NAME_HEIGHT: f64 = 34.0;
const RESULT_HEIGHT: f64 = 54.0;
/// The font sizes of a name or a value, and of a result's label.
const LARGE: f64 = 17.0;
const SMALL: f64 = 14.0;

/// Renders the systems of a comparison at its cursor, with the rows that [`ComparisonRun::results`] gives.
pub fn comparison(run: &ComparisonRun, results: &[ResultRow], wording: &Wording<'_>, colours: &Colours) -> String {
    let (entries, translate) = (run.entries(), wording.sentence);
    let bands = entries.len().div_ceil(COLUMNS_MAX);
    let columns = entries.len().div_ceil(bands);
    let band_height = NAME_HEIGHT + VIEW.height + count(results.len()) * RESULT_HEIGHT + GAP;
    let size = (left_of(columns), TITLE_HEIGHT + count(bands) * band_height);
    let time = text!("picture.time", time = Arg::Time(run.now()));
    let title = run.story().title.iter().chain([&time]).map(translate).collect::<Vec<_>>().join(" · ");
    let mut drawing = Drawing::new(size, &title, &description(entries, results, wording), wording, colours);
    write_heading(&mut drawing, &title, Point { x: GAP, y: 28.0 }, size.0 - 2.0 * GAP);
    for (band, systems) in entries.chunks(columns).enumerate() {
        let mut top = TITLE_HEIGHT + count(band) * band_height;
        for (column, entry) in systems.iter().enumerate() {
            draw_system(&mut drawing, entry, Point { x: left_of(column), y: top });
        }
        top += NAME_HEIGHT + VIEW.height;
        for row in results {
            let cells = row.cells.chunks(columns).nth(band).unwrap_or_default();
            draw_result(&mut drawing, row, cells, Rect::from_top_left(GAP, top, size.0 - 2.0 * GAP, RESULT_HEIGHT));
            top += RESULT_HEIGHT;
        }
    }
    drawing.svg.finish()
}

fn left_of(column: usize) -> f64 {
    GAP + count(column) * (VIEW.width + GAP)
}

/// Returns the picture's accessible description: the results of each system.
fn description(entries: &[ComparedRun], results: &[ResultRow], wording: &Wording<'_>) -> String {
    let translate = wording.sentence;
    let system = |(index, entry): (usize, &ComparedRun)| {
        let result =
            |row: &ResultRow| Some([translate(&row.label), cell_text(row.cells.get(index)?, wording)].join(" – "));
        [translate(&entry.name)].into_iter().chain(results.iter().filter_map(result)).collect::<Vec<_>>().join("; ")
    };
    entries.iter().enumerate().map(system).collect::<Vec<_>>().join("\n")
}

fn cell_text(cell: &ResultCell, wording: &Wording<'_>) -> String {
    let rating = cell.rating.as_ref().map(|(rating, _)| rating);
    [&cell.value].into_iter().chain(rating).map(wording.sentence).collect::<Vec<_>>().join("\u{2003}")
}

fn write_heading(drawing: &mut Drawing<'_>, text: &str, at: Point, width: f64) {
    let ink = &drawing.colours.ink;
    drawing.svg.text(at, LARGE, &truncate(text, width, LARGE), &[("fill", ink), BOLD]);
}

/// Draws a system's name, and its diagram if that fits or otherwise its cards.
fn draw_system(drawing: &mut Drawing<'_>, entry: &ComparedRun, corner: Point) {
    let colours = drawing.colours;
    let name = drawing.translate(&entry.name);
    let frame = Rect::from_top_left(corner.x, corner.y, VIEW.width, NAME_HEIGHT + VIEW.height);
    drawing.svg.rect(frame, 8.0, &[NO_FILL, ("stroke", &colours.line_strong)]);
    write_heading(drawing, &name, Point { x: corner.x + GAP, y: corner.y + 23.0 }, VIEW.width - 2.0 * GAP);
    let origin = PathPoint(Point { y: corner.y + NAME_HEIGHT, ..corner });
    drawing.svg.open("g", &[("class", &"system"), ("transform", &format_args!("translate({origin})"))]);
    // A process id has meaning only within its run.
    let session = entry.session.borrow();
    let (scene, translate) = (session.scene(), drawing.wording.sentence);
    let name = |id| process_name(&scene, id);
    let wording = Wording { sentence: &|text| translate(&resolve_names(text, &name)), name: &name };
    let mut own = Drawing { svg: std::mem::take(&mut drawing.svg), wording: &wording, colours };
    let snapshot = Snapshot::of(&**session, None);
    snapshot.draw(&mut own, &snapshot.figure(VIEW.shared(), &wording), &[]);
    drawing.svg = own.svg;
    drawing.svg.close();
}

fn draw_result(drawing: &mut Drawing<'_>, row: &ResultRow, cells: &[ResultCell], rect: Rect) {
    let colours = drawing.colours;
    drawing.svg.open("g", &[("class", &if row.is_discussed { "result discussed" } else { "result" })]);
    if row.is_discussed {
        let tone = &colours.fill(Tone::Warning);
        drawing.svg.rect(rect.expanded(-2.0), 6.0, &[("fill", tone), ("fill-opacity", &"0.1"), ("stroke", tone)]);
    }
    let label = drawing.translate(&row.label);
    let at = Point { x: rect.left() + GAP, y: rect.top() + 21.0 };
    drawing.svg.text(at, SMALL, &label, &[("fill", &colours.ink_soft)]);
    for (column, cell) in cells.iter().enumerate() {
        let ink = &cell.rating.as_ref().map_or(colours.ink.as_str(), |(_, tone)| colours.fill(*tone));
        let text = truncate(&cell_text(cell, drawing.wording), VIEW.width - 2.0 * GAP, LARGE);
        drawing.svg.text(Point { x: left_of(column) + GAP, y: rect.top() + 43.0 }, LARGE, &text, &[("fill", ink)]);
    }
    drawing.svg.close();
}
