//! Places the label that lists a partition's groups: near the partition line, away from messages if possible, and
//! never over a card, a client or the diagram's text.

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
/// The greatest distance from the partition line to which the label moves to keep off a diagram's content.
const NEAR: f64 = 24.0;
/// The grid spacing of the candidate positions away from the partition line.
const STEP: (f64, f64) = (20.0, 5.0);
/// The number of intervals at which a message's route is sampled.
const ROUTE_SAMPLES: u32 = 24;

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
    let mut labels = vec![full.clone(), joined(" | "), joined("\n"), store.word("stage.partition-short")];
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
    let (candidates, traffic) = ([along.clone(), grid_points(layout)].concat(), traffic(layout));
    let distance = |label: Rect| along.iter().map(|point| label.distance(*point)).fold(f64::INFINITY, f64::min);
    let is_quiet = |label: &Rect| traffic.iter().all(|point| label.distance(*point) > layout.glyph());
    let search = |skipped: usize, is_good: &dyn Fn(&Rect) -> bool| {
        labels.iter().enumerate().skip(skipped).find_map(|(index, text)| {
            let free = candidates.iter().filter_map(|point| free_box(layout, covered, *point, size(text, layout)));
            let nearest = free.fold(None, |best: Option<(f64, Point)>, label| {
                let away = distance(label);
                let is_better = best.is_none_or(|(least, _)| away < least) && is_good(&label);
                if is_better { Some((away, label.centre)) } else { best }
            });
            Some((index, nearest?.1))
        })
    };
    // Among messages, the label is as short as possible.
    let shortest = labels.len().saturating_sub(1);
    let (index, centre) = search(0, &is_quiet).or_else(|| search(shortest, &|_| true))?;
    let (width, height) = size(&labels[index], layout);
    // Covering a frame or a table is worse than being passed by messages.
    let is_clear = |label: &Rect| !layout.overlaps_content(*label) && distance(*label) <= NEAR * layout.scale;
    let clear = layout.overlaps_content(Rect { centre, width, height }).then(|| search(shortest, &is_clear));
    clear.flatten().or(Some((index, centre)))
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
            point.x += STEP.0 * layout.scale;
        }
        point.y += STEP.1 * layout.scale;
    }
    points
}

/// Returns the box of a label at `point`, moved into the view, unless it covers a process or a text.
fn free_box(layout: &Layout, covered: &[Rect], point: Point, (width, height): (f64, f64)) -> Option<Rect> {
    // The top is reserved for the hint line and the buttons.
    let x = (width / 2.0 + CLEARANCE, layout.width - width / 2.0 - CLEARANCE);
    let y = (height / 2.0 + MARGIN_TOP * layout.scale, layout.note_top - height / 2.0 - CLEARANCE);
    let label = Rect { centre: Point { x: point.x.min(x.1).max(x.0), y: point.y.min(y.1).max(y.0) }, width, height };
    let is_free = layout.boxes().all(|(_, rect)| label.gap(*rect) >= CLEARANCE)
        && covered.iter().all(|text| label.gap(*text) >= 0.0);
    (x.0 <= x.1 && y.0 <= y.1 && is_free).then_some(label)
}

/// Returns points along every route that starts or ends at a node.
fn traffic(layout: &Layout) -> Vec<Point> {
    let pairs = layout.cards.iter().flat_map(|(node, _)| layout.boxes().map(move |(other, _)| (*node, *other)));
    let requests =
        layout.clients.iter().flat_map(|(client, _)| layout.cards.iter().map(move |(node, _)| (*client, *node)));
    let routes = pairs.chain(requests).filter(|(from, to)| from != to).filter_map(|(from, to)| layout.route(from, to));
    let samples = || (0..=ROUTE_SAMPLES).map(|part| f64::from(part) / f64::from(ROUTE_SAMPLES));
    routes.flat_map(|route| samples().map(move |progress| route.at(progress))).collect()
}
