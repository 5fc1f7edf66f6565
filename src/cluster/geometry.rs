//! Where cards and clients stand for a size of the stage, so that none overlap and none leave it.

use super::placement::{Area, clients, grid, mini_width, rows, tiny_width};
use super::variant::Variant;
use consistory_kernel::ProcessId;
use consistory_scene::layout::{self, Point};
use consistory_scene::{Rect, Route, Scene};
use std::cell::OnceCell;

/// The style that puts an element there.
pub(crate) fn style_of(rect: Rect) -> String {
    let (left, top, width, height) = (rect.left(), rect.top(), rect.width, rect.height);
    // Not by a transform: what stands out of the element may then lie above the canvas, which lies above the element.
    format!("left:{left:.1}px;top:{top:.1}px;width:{width:.1}px;height:{height:.1}px")
}

/// Room at the stage's edge.
pub(crate) const MARGIN: f64 = 18.0;
/// Room at the top, where the hint line is.
pub(crate) const MARGIN_TOP: f64 = 34.0;
/// A stage lower than this has no hint line.
pub(crate) const LOW: f64 = 420.0;
/// A ring much wider than high no longer reads as one.
const STRETCH_MAX: f64 = 1.6;
/// But on a low stage it shows more than rows would.
const STRETCH_LOW: f64 = 3.2;
/// Clients stand beside the nodes where the stage is so many times as wide as high.
const COLUMN_FROM: f64 = 1.35;
/// Rows may be wider, and on a low stage much wider.
const ROWS_STRETCH_MAX: f64 = 2.6;
/// Roles are legible on cards of that part of the size of the smallest.
const MINI_LEAST: f64 = 0.96;
/// Room at the edge of a stage that is too small for a ring.
const MARGIN_SMALL: f64 = 6.0;

/// Room for the button in the corner beside cards that fill such a stage.
const CORNER: f64 = 32.0;

/// Who stands where.
type Places = Vec<(ProcessId, Rect)>;
/// Cards in a grid, as that part of the size of the smallest usual ones, and clients.
type GridLayout = (f64, Vec<Rect>, Places);

/// Where everything that does not move stands.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Plan {
    /// The stage's width in CSS pixels.
    pub(crate) width: f64,
    /// The stage's height in CSS pixels.
    pub(crate) height: f64,
    /// How much larger than usual the reader has letters; everything on the stage grows with them.
    pub(crate) scale: f64,
    /// How much the cards show.
    pub(crate) variant: Variant,
    /// The ring on which the cards stand, or the box of their rows.
    pub(crate) ring: Rect,
    /// Whether they stand on a ring.
    pub(crate) is_ring: bool,
    /// Node cards in ring order.
    pub(crate) cards: Vec<(ProcessId, Rect)>,
    /// Clients.
    pub(crate) clients: Vec<(ProcessId, Rect)>,
    /// Ways of messages from each process to each.
    routes: Routes,
    /// Nodes, then clients.
    ids: Vec<ProcessId>,
}

/// Ways by the positions of sender and receiver in `ids`, each laid when it is first asked for.
#[derive(Clone, Debug, Default)]
struct Routes(Vec<OnceCell<Option<Route>>>);

impl PartialEq for Routes {
    /// They follow from the rest of a plan.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Plan {
    /// The plan for a stage of that size, with letters so many times as large as usual; the first variant of the cards that
    /// fits.
    pub(crate) fn new(scene: &Scene, width: f64, height: f64, scale: f64) -> Self {
        let (inner_width, inner_height) = (width / scale, height / scale);
        let usual = inner_width > inner_height * COLUMN_FROM;
        let usually = Variant::ALL.into_iter().map(|variant| (variant, STRETCH_MAX, usual));
        let low = |variant| [(variant, STRETCH_LOW, !usual), (variant, STRETCH_LOW, usual)];
        let fitting = |shapes: &mut dyn Iterator<Item = _>| {
            let mut plans = shapes.map(|shape| Self::with(scene, inner_width, inner_height, shape));
            plans.find(Self::fits)
        };
        // A grid with roles says more than a ring without.
        let crowded = || Self::crowded(scene, inner_width, inner_height);
        let mut plan = fitting(&mut usually.chain(low(Variant::Mini)))
            .or_else(|| Some(crowded()).filter(|plan| plan.variant == Variant::Mini))
            .or_else(|| fitting(&mut low(Variant::Tiny).into_iter().rev()))
            .unwrap_or_else(crowded);
        plan.magnify(scale);
        plan.routes.0.resize(plan.ids.len().pow(2), OnceCell::new());
        plan
    }

    /// The plan with cards of a variant, on a ring so many times as wide as high or less, and the clients beside or below it.
    fn with(scene: &Scene, width: f64, height: f64, (variant, stretch, beside): (Variant, f64, bool)) -> Self {
        let (card_width, card_height) = variant.card_size();
        // In rows, cards may stand in the corners, where the buttons are.
        let is_ring = scene.is_ring();
        let top = if height < LOW && is_ring { MARGIN } else { MARGIN_TOP };
        let mut area = Area { left: MARGIN, top, right: width - MARGIN, bottom: height - MARGIN };
        let clients = clients(scene, variant, beside, &mut area);
        let rows = rows(scene, variant, &area);
        let card_width = match variant {
            Variant::Mini => mini_width(&rows, &area),
            Variant::Tiny => tiny_width(scene, &rows, &area),
            Variant::Full | Variant::Medium | Variant::Compact => card_width,
        };
        let points = if is_ring || !scene.points.is_empty() { scene.places() } else { layout::rows(&rows) };
        let bounds = bounds(&points);
        let room = |space: f64, card: f64, extent: f64| {
            if extent > 0.0 { ((space - card) / extent).max(0.0) } else { 0.0 }
        };
        let mut radius_y = room(area.bottom - area.top, card_height, bounds.height);
        let mut radius_x = room(area.right - area.left, card_width, bounds.width);
        if bounds.width > 0.0 && bounds.height > 0.0 {
            let of_rows = if width > 2.0 * height { stretch * stretch } else { stretch };
            let stretch = if is_ring { stretch } else { ROWS_STRETCH_MAX.max(of_rows) };
            radius_x = radius_x.min(radius_y * stretch);
            radius_y = radius_y.min(radius_x * stretch);
        }
        let middle = Point { x: f64::midpoint(area.left, area.right), y: f64::midpoint(area.top, area.bottom) };
        let centre = Point { x: middle.x - bounds.centre.x * radius_x, y: middle.y - bounds.centre.y * radius_y };
        let card = |(point, card): (&Point, &consistory_scene::Card)| {
            let centre = Point { x: centre.x + point.x * radius_x, y: centre.y + point.y * radius_y };
            (card.id, Rect { centre, width: card_width, height: card_height })
        };
        let cards: Vec<_> = points.iter().zip(&scene.cards).map(card).collect();
        let ring = Rect { centre, width: 2.0 * radius_x, height: 2.0 * radius_y };
        Self::of((width, height), variant, (ring, is_ring), cards, clients)
    }

    /// Where nothing fits: small cards in a grid, and small clients below or beside them, whichever leaves more to the cards.
    fn crowded(scene: &Scene, width: f64, height: f64) -> Self {
        let (most_x, most_y) = Variant::Mini.card_size();
        let edge = MARGIN_SMALL;
        // Below the stage's buttons, or beside the one in the corner.
        let corners = [(MARGIN_TOP, edge), (edge, CORNER)];
        let seats = |((top, right), beside): ((f64, f64), bool)| {
            let mut area = Area { left: edge, top, right: width - right, bottom: height - edge };
            let clients = clients(scene, Variant::Tiny, beside, &mut area);
            let boxes = grid(scene.cards.len(), &area);
            let part = boxes.first().map_or(0.0, |rect| (rect.width / most_x).min(rect.height / most_y));
            (part, boxes, clients)
        };
        let all = corners.into_iter().flat_map(|corner| [(corner, false), (corner, true)]).map(seats);
        let better = |one: GridLayout, other: GridLayout| {
            if one.0.min(MINI_LEAST) >= other.0.min(MINI_LEAST) { one } else { other }
        };
        let (part, boxes, clients) = all.reduce(better).unwrap_or_default();
        let variant = if part >= MINI_LEAST { Variant::Mini } else { Variant::Tiny };
        let ring = bounds(&boxes.iter().map(|rect| rect.centre).collect::<Vec<_>>());
        let cards = scene.cards.iter().map(|card| card.id).zip(boxes).collect();
        Self::of((width, height), variant, (ring, false), cards, clients)
    }

    fn of(
        (width, height): (f64, f64),
        variant: Variant,
        (ring, is_ring): (Rect, bool),
        cards: Places,
        clients: Places,
    ) -> Self {
        let ids = cards.iter().chain(&clients).map(|(id, _)| *id).collect();
        Self { width, height, scale: 1.0, variant, ring, is_ring, cards, clients, routes: Routes::default(), ids }
    }

    fn magnify(&mut self, by: f64) {
        self.scale = by;
        self.width *= by;
        self.height *= by;
        self.ring = self.ring.magnified(by);
        for (_, rect) in self.cards.iter_mut().chain(&mut self.clients) {
            *rect = rect.magnified(by);
        }
    }

    fn fits(&self) -> bool {
        let gap = self.variant.gap();
        let is_inside = |rect: &Rect| {
            rect.left() >= 0.0
                && rect.top() >= 0.0
                && rect.left() + rect.width <= self.width
                && rect.top() + rect.height <= self.height
        };
        self.cards.iter().enumerate().all(|(index, (_, card))| {
            let apart = |(_, other): &(ProcessId, Rect)| card.gap(*other) >= gap;
            let is_free = self.clients.iter().all(|(_, client)| card.gap(*client) >= Variant::Mini.gap());
            is_inside(card) && is_free && self.cards[index + 1..].iter().all(apart)
        })
    }

    /// The radius of a message's glyph.
    pub(crate) fn glyph(&self) -> f64 {
        self.variant.glyph() * self.scale
    }

    /// The centre of the timer's arc from a card's left top corner, and its radius; 0 where there is none.
    pub(crate) fn arc(&self) -> (Point, f64) {
        let (centre, radius) = self.variant.arc();
        (Point { x: centre.x * self.scale, y: centre.y * self.scale }, radius * self.scale)
    }

    /// The box of a node or a client.
    pub(crate) fn rect(&self, id: ProcessId) -> Option<Rect> {
        let mut all = self.cards.iter().chain(&self.clients);
        all.find(|(other, _)| *other == id).map(|(_, rect)| *rect)
    }

    /// The way of messages between two processes.
    pub(crate) fn route(&self, from: ProcessId, to: ProcessId) -> Option<&Route> {
        let position = |id: ProcessId| self.ids.iter().position(|other| *other == id);
        let known = self.routes.0.get(position(from)? * self.ids.len() + position(to)?)?;
        let stage = Rect::of(0.0, 0.0, self.width, self.height);
        known
            .get_or_init(|| Route::between(stage, &self.cards.iter().chain(&self.clients), (from, to), self.glyph()))
            .as_ref()
    }

    /// Cards and clients.
    pub(crate) fn boxes(&self) -> impl Iterator<Item = &(ProcessId, Rect)> {
        self.cards.iter().chain(&self.clients)
    }

    /// The node whose card is under a point.
    pub(crate) fn card_at(&self, point: Point) -> Option<ProcessId> {
        self.cards.iter().find(|(_, rect)| rect.contains(point)).map(|(id, _)| *id)
    }
}

fn bounds(points: &[Point]) -> Rect {
    let fold =
        |start: f64, pick: fn(&Point) -> f64, better: fn(f64, f64) -> f64| points.iter().map(pick).fold(start, better);
    if points.is_empty() {
        return Rect::default();
    }
    let left = fold(f64::INFINITY, |point| point.x, f64::min);
    let right = fold(f64::NEG_INFINITY, |point| point.x, f64::max);
    let top = fold(f64::INFINITY, |point| point.y, f64::min);
    let bottom = fold(f64::NEG_INFINITY, |point| point.y, f64::max);
    let centre = Point { x: f64::midpoint(left, right), y: f64::midpoint(top, bottom) };
    Rect { centre, width: right - left, height: bottom - top }
}
