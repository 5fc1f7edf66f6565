//! Draws what lies between the cards: the cluster's topology, faulty links and partition lines.

use super::Figure;
use super::drawing::Drawing;
use super::layout::{Layout, MARGIN_TOP};
use super::partition::{Partition, PartitionLine, is_drawn_as_links};
use crate::graphics::card_parts::{cross, tag};
use crate::graphics::pill;
use crate::graphics::scale::{dashes, line, opacity, radius, space, symbol};
use crate::graphics::{Font, Ink, Item, Shape};
use crate::layout::Point;
use crate::{KeyRingGeometry, Rect, Route, Scene, Tone};
use consistory_kernel::ProcessId;

/// The width of the shade around a process that is cut off.
const SHADE_WIDTH: f64 = 8.0;
/// The width of the blocks of queued work above a card.
const QUEUE_WIDTH: f64 = 40.0;

/// The meaning of a line between processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkKind {
    /// The processes are neighbours in the topology.
    Neighbours,
    /// The link is cut.
    Cut,
    /// The link keeps failing and recovering.
    Flapping,
    /// The link has its own latency.
    Late,
    /// The line is a partition's boundary.
    Partition,
}

impl LinkKind {
    /// Returns the shapes of a straight line of this kind, as in a legend.
    pub fn sample(self, from: Point, to: Point) -> Vec<Shape> {
        self.shapes(Shape::polyline(&[from, to]), from.toward(to, 0.5))
    }

    fn shapes(self, line: Shape, middle: Point) -> Vec<Shape> {
        let bad = Ink::Tone(Tone::Bad);
        let warning = Ink::Tone(Tone::Warning);
        match self {
            Self::Neighbours => vec![line.stroked(Ink::LineStrong, line::THIN)],
            Self::Flapping => vec![line.stroked(warning, line::THICK).patterned(dashes::DOTTED)],
            Self::Late => vec![line.stroked(warning, line::THIN).patterned(dashes::DOTTED)],
            Self::Cut => {
                vec![line.stroked(bad, line::REGULAR).patterned(dashes::DOTTED).faded(opacity::STRONG), cross(middle)]
            }
            Self::Partition => vec![line.stroked(bad, line::HEAVY).patterned(dashes::LONG)],
        }
    }
}

impl Drawing {
    /// Draws the ring or the links on which the cards are, their queued work, and the peers of the `selected` node. It
    /// is empty for a diagram that arranges the cards itself, and so also draws their relations.
    pub(super) fn of_topology(scene: &Scene, layout: &Layout, selected: Option<ProcessId>) -> Self {
        let mut drawing = Self::over(layout);
        if !layout.is_cluster {
            return drawing;
        }
        let unit = 1.0 / layout.scale;
        let ring = layout.ring.scaled(unit);
        let centre = |id: ProcessId| Some(layout.rect(id)?.scaled(unit).centre);
        let key_ring = scene.key_ring.as_ref().filter(|_| layout.is_ring).zip(layout.cards.first());
        if let Some(geometry) = key_ring.and_then(|(keys, (_, card))| keys.geometry(ring, card.scaled(unit))) {
            drawing.items.push(hash_ring(&geometry, &centre));
        } else if layout.is_ring && layout.cards.len() > 2 && scene.links.is_empty() && layout.ring_fits() {
            drawing.add("ring", vec![Shape::ellipse(ring).stroked(Ink::Line, line::THIN)]);
        }
        let links = scene.links.iter().filter_map(|(one, other)| Some([centre(*one)?, centre(*other)?]));
        drawing.add("links", LinkKind::Neighbours.shapes(Shape::segments(links), Point::default()));
        if let Some(card) = selected.and_then(|id| scene.card(id)) {
            let ties = card.ties.iter().filter_map(|other| Some([centre(card.id)?, centre(*other)?]));
            drawing.add("ties", vec![Shape::segments(ties).stroked(Ink::Focus, line::THICK)]);
        }
        let queues = Shape::segments(queues(scene, layout).into_iter()).stroked(Ink::Tone(Tone::Warning), QUEUE_WIDTH);
        drawing.add("queues", vec![queues.faded(opacity::HALF)]);
        drawing
    }

    /// Draws the links that are cut, flapping or slow.
    pub(super) fn of_link_faults(scene: &Scene, layout: &Layout) -> Self {
        let mut drawing = Self::over(layout);
        let at = |route: &Route, progress| unscaled(route.at(progress), layout);
        let link = |kind: LinkKind, name: &str, from: ProcessId, to: ProcessId| {
            let route = layout.route(from, to)?;
            let mut item = Item::new(&format!("{name}/{}/{}", from.0, to.0), Rect::default());
            let line = Shape::route(route, 1.0 / layout.scale);
            item.shapes = kind.shapes(line, at(route, visible_fraction(route, layout, 0.5)));
            Some((item, route))
        };
        for (from, to) in scene.flapping.iter().filter(|link| !scene.cuts.contains(link)) {
            drawing.items.extend(link(LinkKind::Flapping, "flapping", *from, *to).map(|(item, _)| item));
        }
        for (index, (from, to, latency)) in scene.late.iter().enumerate() {
            let Some((mut item, route)) = link(LinkKind::Late, "late", *from, *to) else { continue };
            // Links from or to one node that have the same latency share one label.
            let is_repeated = scene.late[..index].iter().any(|(earlier_from, earlier_to, earlier_latency)| {
                earlier_latency == latency && (earlier_from == from || earlier_to == to)
            });
            if !is_repeated {
                // The label is nearer the receiver, since the reverse link may have another latency.
                let centre = at(route, visible_fraction(route, layout, 0.62));
                let half = Font::REGULAR.width(latency) / 2.0;
                let x = centre.x.min(layout.width / layout.scale - half).max(half);
                item.write_centred(latency.clone(), Point { x, ..centre }, Font::REGULAR, Ink::Tone(Tone::Warning));
                for line in &mut item.texts {
                    line.has_halo = true;
                }
            }
            drawing.items.push(item);
        }
        let cuts = cut_links(scene, layout);
        for (from, to) in cuts.iter().copied() {
            let is_both_ways = cuts.contains(&(to, from));
            let Some((mut item, route)) = link(LinkKind::Cut, "cut", from, to) else { continue };
            if !is_both_ways {
                let head = Shape::arrowhead(at(route, 0.9), at(route, 1.0), symbol::LARGE_ARROWHEAD);
                item.shapes.push(head.filled(Ink::Tone(Tone::Bad)));
            }
            // A link that is cut both ways is listed twice, and drawn once.
            if !is_both_ways || from < to {
                drawing.items.push(item);
            }
        }
        drawing
    }

    /// Draws the lines between the groups of a partition.
    pub(super) fn of_partition(lines: &[PartitionLine], layout: &Layout) -> Self {
        let mut drawing = Self::over(layout);
        let mut all = Shape::polyline(&[]);
        for line in lines {
            let points: Vec<Point> = line.points.iter().map(|point| unscaled(*point, layout)).collect();
            all.path += &Shape::polyline(&points).path;
        }
        drawing.add("wall", LinkKind::Partition.shapes(all, Point::default()));
        drawing
    }

    /// Draws the label of a partition, away from some [obstacles](super::MessageLayer::obstacles) if
    /// there is room.
    pub fn of_partition_label_avoiding(word: &str, partition: &Partition, figure: &Figure, obstacles: &[Rect]) -> Self {
        let layout = &figure.layout;
        let mut drawing = Self::over(layout);
        let mut item = tag(word.to_owned(), Tone::Bad, 0.0, 0.0);
        let texts = &figure.drawing.covered;
        let place_avoiding =
            |avoided: &[Rect]| partition.label_place(layout, avoided, item.bounds.scaled(layout.scale));
        let place = place_avoiding(&[texts, obstacles].concat()).or_else(|| place_avoiding(texts));
        if !partition.is_on_time_axis()
            && let Some(place) = place
        {
            item.bounds = place.scaled(1.0 / layout.scale);
            item.origin = item.bounds.centre;
            drawing.items.push(item);
        }
        drawing
    }

    /// Shades the processes that a partition without lines cuts off. The shade surrounds each, and so covers none of
    /// its content.
    pub(super) fn of_shades(partition: &Partition, layout: &Layout) -> Self {
        let mut drawing = Self::over(layout);
        let shade = |rect: Rect| {
            let around = rect.scaled(1.0 / layout.scale).expanded(SHADE_WIDTH / 2.0);
            // A disc and a client have round ends.
            let is_round = (rect.width - rect.height).abs() < 1.0 || layout.clients.iter().any(|(_, own)| *own == rect);
            let radius = if is_round { around.height / 2.0 } else { radius::AREA };
            Shape::rounded(around, radius).stroked(Ink::Tone(Tone::Bad), SHADE_WIDTH).faded(opacity::PALE)
        };
        drawing.add("shade", partition.shaded_boxes(layout).map(shade).collect());
        drawing
    }

    /// Tints the sides of a partition, except the largest.
    pub(super) fn of_sides(partition: &Partition, layout: &Layout) -> Self {
        let mut drawing = Self::over(layout);
        // A tint would be confused with the diagram's own shading, and a single line is clear enough without one.
        if layout.reserved.has_shaded_groups && partition.lines.len() == 1 {
            return drawing;
        }
        for (index, tint) in partition.tints.iter().enumerate() {
            let area = Shape::rounded(tint.scaled(1.0 / layout.scale), radius::AREA);
            drawing.add(&format!("side/{index}"), vec![area.shaded(Ink::Tone(Tone::Muted), opacity::SHADE)]);
        }
        // A client that is on no side gets a hole in the tint.
        let hole = |client: &Rect| {
            let around = pill::outline(client.scaled(1.0 / layout.scale)).expanded(space::L);
            Shape::rounded(around, around.height / 2.0).filled(Ink::Paper)
        };
        let is_tinted = |client: &&Rect| partition.tints.iter().any(|tint| tint.contains(client.centre));
        drawing.add("open", partition.neutral.iter().filter(is_tinted).map(hole).collect());
        drawing
    }

    /// Creates an empty drawing whose strokes and texts grow with the font size of a layout.
    fn over(layout: &Layout) -> Self {
        Self { scale: layout.scale, ..Self::default() }
    }

    fn add(&mut self, key: &str, shapes: Vec<Shape>) {
        if shapes.iter().any(|shape| !shape.path.is_empty()) {
            self.items.push(Item { shapes, ..Item::new(key, Rect::default()) });
        }
    }
}

impl KeyRingGeometry<'_> {
    /// Returns the shapes of a key's and a node's marker on a piece of the ring, as in a legend.
    pub fn sample(from: Point, to: Point) -> Vec<Shape> {
        let markers = [key_marker(from.toward(to, 0.3)), node_marker(from.toward(to, 0.7))];
        LinkKind::Neighbours.sample(from, to).into_iter().chain(markers).collect()
    }
}

/// Returns the links that are cut. If a partition is drawn as links, they include those between nodes that share no
/// group.
fn cut_links(scene: &Scene, layout: &Layout) -> Vec<(ProcessId, ProcessId)> {
    let mut cuts = scene.cuts.clone();
    if is_drawn_as_links(layout, &scene.groups) {
        let nodes = || scene.node_ids();
        let is_cut = |(from, to): &(ProcessId, ProcessId)| {
            from != to && !scene.groups.iter().any(|group| group.contains(from) && group.contains(to))
        };
        let pairs = nodes().flat_map(|from| nodes().map(move |to| (from, to)));
        cuts.extend(pairs.filter(|link| is_cut(link) && !scene.cuts.contains(link)));
    }
    cuts
}

/// Returns the position along a route, from 0 to 1, that is nearest to `best` and not on a card.
fn visible_fraction(route: &Route, layout: &Layout, best: f64) -> f64 {
    let shifts = (0..20).map(|step| f64::from(step) / 40.0);
    let is_clear = |at: Point| layout.boxes().all(|(_, card)| card.distance(at) > space::L * layout.scale);
    let mut fractions = shifts.flat_map(|shift| [(best + shift).min(1.0), best - shift]);
    fractions.find(|fraction| is_clear(route.at(*fraction))).unwrap_or(best)
}

/// Converts a point of a layout to the units of a drawing [over](Drawing::over) it.
fn unscaled(point: Point, layout: &Layout) -> Point {
    Point { x: point.x / layout.scale, y: point.y / layout.scale }
}

fn key_marker(at: Point) -> Shape {
    Shape::circle(at, symbol::SMALL_DOT).filled(Ink::Text)
}

fn node_marker(at: Point) -> Shape {
    Shape::circle(at, symbol::DOT).filled(Ink::Card).stroked(Ink::LineStrong, line::THIN)
}

/// Draws the hash ring: its keys, and a marker for each node with a line to the `centre` of its card.
fn hash_ring(geometry: &KeyRingGeometry<'_>, centre: &dyn Fn(ProcessId) -> Option<Point>) -> Item {
    let mut item = Item::new("keys", geometry.circle);
    let spokes = geometry.nodes.iter().filter_map(|(id, marker)| Some([*marker, centre(*id)?]));
    item.shapes.push(Shape::segments(spokes).stroked(Ink::Line, line::THIN));
    item.shapes.push(Shape::ellipse(geometry.circle).stroked(Ink::LineStrong, line::THIN));
    item.shapes.extend(geometry.nodes.iter().map(|(_, at)| node_marker(*at)));
    item.shapes.extend(geometry.keys.iter().copied().map(key_marker));
    item.shapes.retain(|shape| !shape.path.is_empty());
    for (at, name) in &geometry.names {
        item.write_centred((*name).to_owned(), *at, Font::REGULAR, Ink::Text);
    }
    item
}

/// Returns a vertical segment for each piece of queued work, on a common scale at which no queue reaches the row of
/// cards above.
fn queues(scene: &Scene, layout: &Layout) -> Vec<[Point; 2]> {
    let boxes = || layout.cards.iter().map(|(_, rect)| rect.scaled(1.0 / layout.scale));
    let with_queue = || scene.cards.iter().zip(boxes()).filter(|(card, _)| !card.pile.is_empty());
    // The height of one unit of work.
    let mut unit = 1.0_f64;
    for (card, rect) in with_queue() {
        let ceiling = boxes().map(Rect::bottom).filter(|bottom| *bottom <= rect.top()).fold(MARGIN_TOP, f64::max);
        let room = 0.9 * (rect.top() - ceiling).max(0.0);
        let total_work: f64 = card.pile.iter().copied().map(f64::from).sum();
        unit = unit.min(room / total_work);
    }
    let mut segments = Vec::new();
    for (card, rect) in with_queue() {
        let mut top = Point { x: rect.centre.x, y: rect.top() };
        for work in &card.pile {
            let height = unit * f64::from(*work);
            top.y -= height;
            let gap = (height / 5.0).min(2.0);
            segments.push([top, Point { y: top.y + height - gap, ..top }]);
        }
    }
    segments
}
