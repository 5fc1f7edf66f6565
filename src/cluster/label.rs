//! Places the label that lists a partition's groups: on the partition line if possible, and never over a card, a
//! client or the diagram's text.

use crate::store::Store;
use consistory_kernel::ProcessId;
use consistory_scene::figure::{Layout, MARGIN_TOP, PartitionLine};
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Rect, Scene, Text};

/// The line height, character width and padding of the label, in unscaled CSS pixels.
const LINE_HEIGHT: f64 = 17.0;
const CHARACTER_WIDTH: f64 = 7.0;
const PADDING: (f64, f64) = (26.0, 8.0);
/// The minimum gap between the label and anything else.
const CLEARANCE: f64 = 4.0;
/// The grid spacing of the candidate positions away from the partition line.
const STEP: (f64, f64) = (20.0, 5.0);
/// The cost of covering one message route, as a distance from the partition line.
const CROSSING_COST: f64 = 12.0;

/// Returns the label's wordings, longest first. The longest also lists the clients in no group, which can reach every
/// node.
pub(crate) fn labels(store: &Store, scene: &Scene) -> Vec<String> {
    let names = |ids: &mut dyn Iterator<Item = ProcessId>| {
        let names: Vec<String> = ids.map(|id| store.process_name(id)).collect();
        names.join(" ")
    };
    let groups = scene.groups.iter().map(|group| format!("{{{}}}", names(&mut group.iter().copied())));
    let groups: Vec<String> = groups.collect();
    let joined = |separator: &str| groups.join(separator);
    let full = store.text(&Text::key("stage.partition").with("groups", Arg::Plain(joined(" | "))));
    let is_open = |id: &ProcessId| !scene.groups.iter().any(|group| group.contains(id));
    let open = names(&mut scene.clients.iter().map(|client| client.id).filter(is_open));
    let mut labels = vec![full.clone(), joined(" | "), joined("\n")];
    if !open.is_empty() {
        let open = store.text(&Text::key("stage.open").with("clients", Arg::Plain(open)));
        labels.insert(0, format!("{full}\n{open}"));
    }
    labels
}

/// Returns the index of the first wording that fits, and its position. A wording may have several lines.
pub(crate) fn place(
    layout: &Layout,
    covered: &[Rect],
    lines: &[PartitionLine],
    labels: &[String],
) -> Option<(usize, Point)> {
    let along: Vec<Point> = lines.iter().flat_map(|line| line.points.iter().copied()).step_by(3).collect();
    let tried = labels.iter().enumerate();
    let on_line = tried
        .clone()
        .find_map(|(index, text)| Some((index, best_position(layout, covered, &along, &along, size(text, layout))?)));
    on_line.or_else(|| {
        let grid_points = grid_points(layout);
        tried.into_iter().find_map(|(index, text)| {
            Some((index, best_position(layout, covered, &along, &grid_points, size(text, layout))?))
        })
    })
}

/// Estimates the width and height of a label.
pub(crate) fn size(text: &str, layout: &Layout) -> (f64, f64) {
    let width = |line: &str| {
        line.chars().map(|character| if character.is_ascii() { CHARACTER_WIDTH } else { 2.0 * CHARACTER_WIDTH }).sum()
    };
    let widest = text.lines().map(width).fold(0.0, f64::max);
    let height = text.lines().fold(0.0, |height, _| height + LINE_HEIGHT);
    ((widest + PADDING.0) * layout.scale, (height + PADDING.1) * layout.scale)
}

fn grid_points(layout: &Layout) -> Vec<Point> {
    let mut points = Vec::new();
    let mut point = Point::default();
    while point.y < layout.height {
        point.x = 0.0;
        while point.x < layout.width {
            points.push(point);
            point.x += STEP.0;
        }
        point.y += STEP.1;
    }
    points
}

/// Returns the best free position: near a partition line and away from message routes.
fn best_position(
    layout: &Layout,
    covered: &[Rect],
    lines: &[Point],
    candidates: &[Point],
    (width, height): (f64, f64),
) -> Option<Point> {
    // The top is reserved for the hint line and the buttons.
    let top = MARGIN_TOP * layout.scale;
    let inside = |point: &Point| {
        let x = (width / 2.0 + CLEARANCE, layout.width - width / 2.0 - CLEARANCE);
        let y = (height / 2.0 + top, layout.height - height / 2.0 - CLEARANCE);
        let centre = Point { x: point.x.min(x.1).max(x.0), y: point.y.min(y.1).max(y.0) };
        (x.0 <= x.1 && y.0 <= y.1).then_some(Rect { centre, width, height })
    };
    let free = candidates
        .iter()
        .filter_map(inside)
        .filter(|label| layout.boxes().all(|(_, rect)| label.gap(*rect) >= CLEARANCE))
        .filter(|label| covered.iter().all(|text| label.gap(*text) >= 0.0));
    let cost = |label: &Rect| {
        let away = lines.iter().map(|point| label.distance(*point)).fold(f64::INFINITY, f64::min);
        away + CROSSING_COST * crossings(layout, *label)
    };
    let with_cost = free.map(|label| (cost(&label), label.centre));
    with_cost.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, centre)| centre)
}

/// Counts the message routes that cross a box.
fn crossings(layout: &Layout, label: Rect) -> f64 {
    let ids = || layout.cards.iter().map(|(id, _)| *id);
    let pairs = ids().flat_map(|from| ids().filter(move |to| *to != from).map(move |to| (from, to)));
    let crossed = pairs
        .filter_map(|(from, to)| layout.route(from, to))
        .filter(|route| (0..=12_u32).any(|part| label.contains(route.at(f64::from(part) / 12.0))));
    crossed.fold(0.0, |sum, _| sum + 1.0)
}
