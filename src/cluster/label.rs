//! Places the label that lists a partition's groups: on the partition line if possible, and never over a card or a
//! client.

use super::geometry::{MARGIN_TOP, Plan};
use super::partition::PartitionLine;
use crate::store::Store;
use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Rect, Scene, Text};

/// The line height, character width and padding of the label, in unscaled CSS pixels.
const LINE: f64 = 17.0;
const LETTER: f64 = 7.0;
const AROUND: (f64, f64) = (26.0, 8.0);
/// The minimum gap between the label and anything else.
const CLEAR: f64 = 4.0;
/// The grid spacing of the candidate positions away from the partition line.
const STEP: (f64, f64) = (20.0, 5.0);
/// The cost of covering one message route, as a distance from the partition line.
const CROSSING: f64 = 12.0;

/// Returns the label's wordings, longest first. The longest also lists the clients in no group, which can reach every
/// node.
pub(crate) fn wordings(store: &Store, scene: &Scene) -> Vec<String> {
    let names = |ids: &mut dyn Iterator<Item = ProcessId>| {
        let names: Vec<String> = ids.map(|id| store.process_name(id)).collect();
        names.join(" ")
    };
    let groups = scene.groups.iter().map(|group| format!("{{{}}}", names(&mut group.iter().copied())));
    let groups: Vec<String> = groups.collect();
    let of = |separator: &str| groups.join(separator);
    let whole = store.text(&Text::key("stage.partition").with("groups", Arg::Plain(of(" | "))));
    let is_open = |id: &ProcessId| !scene.groups.iter().any(|group| group.contains(id));
    let open = names(&mut scene.clients.iter().map(|client| client.id).filter(is_open));
    let mut wordings = vec![whole.clone(), of(" | "), of("\n")];
    if !open.is_empty() {
        let open = store.text(&Text::key("stage.open").with("clients", Arg::Plain(open)));
        wordings.insert(0, format!("{whole}\n{open}"));
    }
    wordings
}

/// Returns the index of the first wording that fits, and its position. A wording may have several lines.
pub(crate) fn place(plan: &Plan, walls: &[PartitionLine], wordings: &[String]) -> Option<(usize, Point)> {
    let along: Vec<Point> = walls.iter().flat_map(|wall| wall.points.iter().copied()).step_by(3).collect();
    let tried = wordings.iter().enumerate();
    let on_wall =
        tried.clone().find_map(|(index, words)| Some((index, best(plan, &along, &along, size(words, plan))?)));
    on_wall.or_else(|| {
        let everywhere = everywhere(plan);
        tried.into_iter().find_map(|(index, words)| Some((index, best(plan, &along, &everywhere, size(words, plan))?)))
    })
}

/// Estimates the width and height of a label.
pub(crate) fn size(words: &str, plan: &Plan) -> (f64, f64) {
    let width = |line: &str| line.chars().map(|letter| if letter.is_ascii() { LETTER } else { 2.0 * LETTER }).sum();
    let widest = words.lines().map(width).fold(0.0, f64::max);
    let high = words.lines().fold(0.0, |high, _| high + LINE);
    ((widest + AROUND.0) * plan.scale, (high + AROUND.1) * plan.scale)
}

fn everywhere(plan: &Plan) -> Vec<Point> {
    let mut points = Vec::new();
    let mut point = Point::default();
    while point.y < plan.height {
        point.x = 0.0;
        while point.x < plan.width {
            points.push(point);
            point.x += STEP.0;
        }
        point.y += STEP.1;
    }
    points
}

/// Returns the best free position: near a partition line and away from message routes.
fn best(plan: &Plan, walls: &[Point], places: &[Point], (width, height): (f64, f64)) -> Option<Point> {
    // The top is reserved for the hint line and the buttons.
    let top = MARGIN_TOP * plan.scale;
    let inside = |point: &Point| {
        let x = (width / 2.0 + CLEAR, plan.width - width / 2.0 - CLEAR);
        let y = (height / 2.0 + top, plan.height - height / 2.0 - CLEAR);
        let centre = Point { x: point.x.min(x.1).max(x.0), y: point.y.min(y.1).max(y.0) };
        (x.0 <= x.1 && y.0 <= y.1).then_some(Rect { centre, width, height })
    };
    let free = places.iter().filter_map(inside).filter(|label| plan.boxes().all(|(_, rect)| label.gap(*rect) >= CLEAR));
    let cost = |label: &Rect| {
        let away = walls.iter().map(|point| label.distance(*point)).fold(f64::INFINITY, f64::min);
        away + CROSSING * crossings(plan, *label)
    };
    let with_cost = free.map(|label| (cost(&label), label.centre));
    with_cost.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, centre)| centre)
}

/// Counts the message routes that cross a box.
fn crossings(plan: &Plan, label: Rect) -> f64 {
    let ids = || plan.cards.iter().map(|(id, _)| *id);
    let pairs = ids().flat_map(|from| ids().filter(move |to| *to != from).map(move |to| (from, to)));
    let crossed = pairs
        .filter_map(|(from, to)| plan.route(from, to))
        .filter(|route| (0..=12_u32).any(|part| label.contains(route.at(f64::from(part) / 12.0))));
    crossed.fold(0.0, |sum, _| sum + 1.0)
}
