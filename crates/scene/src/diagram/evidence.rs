//! Outlines what a violation marks, and connects each fact of its conflict to the places that show it.

use super::canvas::{Canvas, Layer};
use super::{Alert, Anchor, ConflictFact, bracket};
use crate::graphics::scale::{dashes, height, line, opacity, radius, space, symbol};
use crate::graphics::{Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Tone};

/// The greatest number of lines from one fact.
const LINES_MAX: usize = 4;
/// The places on an edge at which a line may start or end, in parts of its length from the middle.
const PORTS: [f64; 5] = [0.0, -0.2, 0.2, -0.4, 0.4];
/// The distances from a card at which a line may pass the cards above it: beyond their brackets, or close by.
const MARGINS: [f64; 2] = [bracket::DEPTH + space::XL, space::XL];

pub(super) fn paint(canvas: &mut Canvas<'_>, alert: &Alert) {
    for (index, (anchor, tone)) in alert.marked.iter().enumerate() {
        // A process gets the colour on its own border instead.
        let Some(rect) = find(canvas, anchor).filter(|_| matches!(anchor, Anchor::Key(_))) else { continue };
        let thickness = if *tone == Tone::Bad { line::HEAVY } else { line::THICK };
        let bounds = rect.expanded(line::HEAVY).clipped(canvas.view().expanded(-thickness / 2.0));
        let outline = Shape::rounded(bounds, radius::CARD).stroked(Ink::Tone(*tone), thickness);
        canvas.add_above(Item::new(&format!("violation/{index}"), bounds).with(outline));
    }
    // Later, the same places may show other values.
    let conflict = alert.conflict.as_ref().filter(|_| canvas.routing.is_at_violation);
    let Some([first, second]) = conflict.map(|conflict| &conflict.facts) else { return };
    let actual = places(canvas, alert, second, Tone::Bad);
    let mut expected = places(canvas, alert, first, Tone::Good);
    // A place that has had both values shows only the later one.
    expected.retain(|place| !actual.contains(place));
    connect(canvas, 0, first.tone, &expected);
    connect(canvas, 1, second.tone, &actual);
}

/// Returns the box of an element, with the label beside it if its text had no room inside.
fn find(canvas: &Canvas<'_>, anchor: &Anchor) -> Option<Rect> {
    let rect = canvas.find(anchor)?;
    let Anchor::Key(key) = anchor else { return Some(rect) };
    let label =
        canvas.find(&format!("{key}/label").into()).filter(|label| (label.centre.y - rect.centre.y).abs() < 1.0);
    Some(label.map_or(rect, |label| rect.union(label).inset(-space::XS, 0.0)))
}

/// Returns the boxes that show a fact. Unless it names them, they are what the alert marks in a tone: its elements, or else
/// its processes.
fn places(canvas: &Canvas<'_>, alert: &Alert, fact: &ConflictFact, tone: Tone) -> Vec<Rect> {
    let marked = alert.marked.iter().filter(|(_, own)| *own == tone && fact.evidence.is_empty());
    let mut elements = Vec::new();
    let mut processes = Vec::new();
    for anchor in fact.evidence.iter().chain(marked.map(|(anchor, _)| anchor)) {
        let found = match anchor {
            Anchor::Key(_) => &mut elements,
            // The card at the start of a time axis does not show what happened later.
            Anchor::Process(id) if canvas.routing.past.lanes.contains(id) => continue,
            Anchor::Process(_) => &mut processes,
        };
        found.extend(find(canvas, anchor).filter(|rect| !found.contains(rect)));
    }
    let found = if elements.is_empty() { processes } else { elements };
    // Of several wrong things, some may show the other fact.
    let is_ambiguous = fact.evidence.is_empty() && tone == Tone::Bad && found.len() > 1;
    if is_ambiguous { Vec::new() } else { found }
}

/// Draws the lines of the left or the right fact, if the view shows the conflict.
fn connect(canvas: &mut Canvas<'_>, side: usize, tone: Tone, places: &[Rect]) {
    let Some(fact) = canvas.find(&format!("conflict/{side}").into()) else { return };
    let ink = Ink::Tone(tone);
    for place in places.iter().filter(|_| places.len() <= LINES_MAX) {
        let Some(points) = route(canvas, fact, *place) else { continue };
        let mut item = Item::new(&format!("evidence/{side}"), Rect::around_points(&points));
        let line = Shape::rounded_polyline(&points, radius::AREA).stroked(ink, line::THICK);
        // Among trails, a solid line would be taken for one.
        let has_trails = !canvas.routing.past.lanes.is_empty() || !canvas.routing.featured.is_empty();
        item.shapes.push(if has_trails { line.patterned(dashes::DOTTED) } else { line.faded(opacity::HALF) });
        item.shapes.extend(points.last().map(|end| Shape::circle(*end, symbol::SMALL_DOT).filled(ink)));
        canvas.routing.obstacles.add(&points);
        canvas.add(Layer::Lines, item);
    }
}

/// Returns the simplest line from a fact to the card that has a place, if one passes no other node and no text. It may pass
/// behind a client or an interval as a last resort.
fn route(canvas: &Canvas<'_>, fact: Rect, place: Rect) -> Option<Vec<Point>> {
    let scene = canvas.sizing.scene;
    let mut others: Vec<Rect> = scene.cards.iter().filter_map(|card| canvas.find(&card.id.into())).collect();
    let card = others.iter().find(|card| card.contains(place.centre)).map_or(place, |card| card.union(place));
    // The intervals of a time axis hide a line that passes behind them.
    let content = &canvas.reserved.content;
    let is_hiding =
        |text: &Rect| !canvas.routing.past.lanes.is_empty() && content.iter().any(|own| own.contains(text.centre));
    others.extend(canvas.covered().iter().filter(|text| !is_hiding(text)));
    others.retain(|other| !other.contains(place.centre) && !card.contains(other.centre) && other.top() > fact.bottom());
    let facts = ["conflict/0", "conflict/1"].map(|key| canvas.find(&key.into()));
    others
        .extend(facts.into_iter().flatten().filter(|other| *other != fact).map(|other| other.inset(-height::ROW, 0.0)));
    let mut passable: Vec<Rect> = scene.clients.iter().filter_map(|client| canvas.card(client.id)).collect();
    passable.extend(content.iter().filter(|own| own.gap(place) > 0.0));
    let routes = routes(fact, place, card.expanded(space::S));
    let avoids = |route: &[Point], boxes: &[Rect]| {
        let is_crossed = |rect: &Rect, pair: &[Point]| rect.expanded(space::XXS).is_crossed_by([pair[0], pair[1]]);
        route.windows(2).all(|pair| boxes.iter().all(|rect| !is_crossed(rect, pair)))
    };
    let area = canvas.view().inset(space::S, 0.0);
    let is_possible = |route: &Vec<Point>| area.encloses(Rect::around_points(route)) && avoids(route, &others);
    routes.into_iter().filter(is_possible).min_by_key(|route| !avoids(route, &passable))
}

/// Lists the lines from a fact to a card, the simplest first: straight, around one or two corners, and along the card's side.
fn routes(fact: Rect, place: Rect, card: Rect) -> Vec<Vec<Point>> {
    let mut routes = Vec::new();
    let ends = PORTS.map(|part| Point { x: place.centre.x + part * place.width, y: card.top() });
    for start in PORTS.map(|part| Point { x: fact.centre.x + part * fact.width, y: fact.bottom() }) {
        // A flat line would seem to join the things above and below it.
        let is_steep = |end: &&Point| (end.x - start.x).abs() <= 4.0 * (end.y - start.y);
        routes.extend(ends.iter().filter(is_steep).map(|end| vec![start, *end]));
    }
    let corner = |x| Point { x, ..fact.centre };
    routes.extend(ends.map(|end| vec![fact.nearest(corner(end.x)), corner(end.x), end]));
    let start = Point { y: fact.bottom(), ..fact.centre };
    let below = start.moved(0.0, space::XL);
    routes.extend(ends.map(|end| vec![start, below, Point { x: end.x, ..below }, end]));
    for margin in MARGINS {
        for (edge, x) in [(card.left(), card.left() - margin), (card.right(), card.right() + margin)] {
            let end = Point { x: edge, ..place.centre };
            routes.push(vec![fact.nearest(corner(x)), corner(x), Point { x, ..end }, end]);
        }
    }
    routes
}
