//! Lays out the nodes and clients of the cluster view, and routes the messages between them.

use super::card::{CARD, CLIENT, Scale};
use super::writer::{PathPoint, count};
use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{Rect, Route, Scene};
use std::collections::{BTreeMap, BTreeSet};

/// Width and height of the picture.
pub(super) const SIZE: (f64, f64) = (960.0, 720.0);
/// The left and right margin.
pub(super) const MARGIN: f64 = 18.0;
/// The vertical extent of the nodes and clients. The partition's description is above it, and the legend below.
const TOP: f64 = 44.0;
pub(super) const BOTTOM: f64 = 664.0;
/// The minimum gap between cards that leaves messages visible.
const CARD_GAP: f64 = 40.0;
/// The gap between two clients.
const CLIENT_GAP: f64 = 12.0;
/// The maximum aspect ratio at which the ring still looks like one.
const STRETCH_MAX: f64 = 1.6;

/// The positions of all nodes and clients.
pub(super) struct Layout {
    /// The box around the ring on which the cards' centres are.
    pub(super) ring: Rect,
    /// The scale of node cards.
    pub(super) cards: Scale,
    /// The scale of clients.
    pub(super) clients: Scale,
    /// The box of each node, then of each client.
    boxes: Vec<(ProcessId, Rect)>,
}

impl Layout {
    /// Lays out a scene at the largest scales that fit.
    pub(super) fn new(scene: &Scene) -> Self {
        let total_height = count(scene.clients.len()) * (CLIENT.1 + CLIENT_GAP);
        let clients = Scale::largest(|scale| total_height * scale.factor() <= BOTTOM - TOP);
        let cards = Scale::largest(|scale| {
            let layout = Self::with(scene, scale, clients);
            let cards = &layout.boxes[..scene.cards.len()];
            let least = CARD_GAP * scale.factor();
            cards
                .iter()
                .enumerate()
                .all(|(position, (_, card))| cards[position + 1..].iter().all(|(_, other)| card.gap(*other) >= least))
        });
        Self::with(scene, cards, clients)
    }

    fn with(scene: &Scene, cards: Scale, clients: Scale) -> Self {
        let (card_width, card_height) = (CARD.0 * cards.factor(), CARD.1 * cards.factor());
        let (client_width, client_height) = (CLIENT.0 * clients.factor(), CLIENT.1 * clients.factor());
        // Clients form a column on the right.
        let taken = if scene.clients.is_empty() { MARGIN } else { client_width + 3.0 * MARGIN };
        let right = SIZE.0 - taken;
        let radius_x = ((right - MARGIN - card_width) / 2.0).max(0.0);
        let radius_y = ((BOTTOM - TOP - card_height) / 2.0).max(0.0);
        let (radius_x, radius_y) = (radius_x.min(radius_y * STRETCH_MAX), radius_y.min(radius_x * STRETCH_MAX));
        let centre = Point { x: f64::midpoint(MARGIN, right), y: f64::midpoint(TOP, BOTTOM) };
        let around = Rect { centre, width: 2.0 * radius_x, height: 2.0 * radius_y };
        let nodes = scene.cards.iter().zip(scene.positions()).map(|(card, position)| {
            let centre = around.on_ring(position, 1.0);
            (card.id, Rect { centre, width: card_width, height: card_height })
        });
        let step = client_height + CLIENT_GAP * clients.factor();
        let first = centre.y - step * (count(scene.clients.len()) - 1.0) / 2.0;
        let beside = scene.clients.iter().enumerate().map(|(position, client)| {
            let centre = Point { x: SIZE.0 - MARGIN - client_width / 2.0, y: first + count(position) * step };
            (client.id, Rect { centre, width: client_width, height: client_height })
        });
        Self { ring: around, cards, clients, boxes: nodes.chain(beside).collect() }
    }

    pub(super) fn rect(&self, id: ProcessId) -> Option<Rect> {
        self.boxes.iter().find(|(other, _)| *other == id).map(|(_, rect)| *rect)
    }

    /// Returns the radius of a message's glyph.
    pub(super) fn glyph(&self) -> f64 {
        11.0 * self.cards.factor().max(0.7)
    }
}

/// Returns the SVG path of an entire route. The boxes cover its ends.
pub(super) fn path_of(route: &Route) -> String {
    let [start, control, end] = route.whole().map(PathPoint);
    format!("M{start}Q{control} {end}")
}

/// Returns the routes of all messages and cut links.
pub(super) fn routes(scene: &Scene, layout: &Layout) -> BTreeMap<(ProcessId, ProcessId), Route> {
    let stage = Rect::from_top_left(0.0, TOP - 14.0, SIZE.0, BOTTOM - TOP + 28.0);
    let flights = scene.flights.iter().map(|flight| (flight.from, flight.to));
    let links: BTreeSet<_> = flights.chain(scene.cuts.iter().copied()).collect();
    links
        .into_iter()
        .filter_map(|link| Some((link, Route::between(stage, &layout.boxes.iter(), link, layout.glyph())?)))
        .collect()
}
