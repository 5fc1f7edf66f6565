//! Lays out cards and clients so that they neither overlap nor leave the view.

use super::placement::{Area, clients, grid, mini_width, rows, tiny_width};
use super::variant::Variant;
use consistory_kernel::ProcessId;
use consistory_scene::layout::{self, Point};
use consistory_scene::{Rect, Route, Scene};
use std::cell::OnceCell;

/// Returns the inline style that positions an element at `rect`.
pub(crate) fn style_of(rect: Rect) -> String {
    let (left, top, width, height) = (rect.left(), rect.top(), rect.width, rect.height);
    // A transform would create a stacking context, and the element's overflowing children could not rise above the
    // canvas.
    format!("left:{left:.1}px;top:{top:.1}px;width:{width:.1}px;height:{height:.1}px")
}

/// The margin at the edges of the view.
pub(crate) const MARGIN: f64 = 18.0;
/// The top margin, which holds the hint line.
pub(crate) const MARGIN_TOP: f64 = 34.0;
/// The minimum height of a view with a hint line.
pub(crate) const HINT_HEIGHT_MIN: f64 = 420.0;
/// The maximum aspect ratio of the ring. A flatter one no longer looks like a ring.
const STRETCH_MAX: f64 = 1.6;
/// The maximum aspect ratio of the ring in a short view, where it still shows more than rows would.
const STRETCH_MAX_SHORT: f64 = 3.2;
/// The aspect ratio of the view above which clients are placed beside the nodes.
const CLIENT_COLUMN_RATIO: f64 = 1.35;
/// The maximum aspect ratio of rows of cards. A short view may exceed it.
const ROWS_STRETCH_MAX: f64 = 2.6;
/// The smallest scale of a [`Variant::Mini`] card at which its role is legible.
const MINI_SCALE_MIN: f64 = 0.96;
/// The margin of a view that is too small for a ring.
const MARGIN_SMALL: f64 = 6.0;

/// The width reserved for the corner button in a view that is too small for a ring.
const CORNER_BUTTON_WIDTH: f64 = 32.0;

/// The bounding boxes of processes.
type Boxes = Vec<(ProcessId, Rect)>;
/// A grid layout: the cards' scale relative to [`Variant::Mini`], their boxes and the clients' boxes.
type GridLayout = (f64, Vec<Rect>, Boxes);

/// The layout of everything that does not move.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ClusterLayout {
    /// The view's width in CSS pixels.
    pub(crate) width: f64,
    /// The view's height in CSS pixels.
    pub(crate) height: f64,
    /// The user's font size relative to the default. All lengths scale with it.
    pub(crate) scale: f64,
    /// The cards' level of detail.
    pub(crate) variant: Variant,
    /// The bounding box of the ring or of the rows of cards.
    pub(crate) ring: Rect,
    /// Whether the cards are on a ring.
    pub(crate) is_ring: bool,
    /// Node cards in ring order.
    pub(crate) cards: Vec<(ProcessId, Rect)>,
    /// Clients.
    pub(crate) clients: Vec<(ProcessId, Rect)>,
    /// The message routes between all pairs of processes.
    routes: Routes,
    /// Nodes, then clients.
    ids: Vec<ProcessId>,
}

/// Lazily computed routes, indexed by the positions of sender and receiver in `ids`.
#[derive(Clone, Debug, Default)]
struct Routes(Vec<OnceCell<Option<Route>>>);

impl PartialEq for Routes {
    /// Routes are derived from the rest of the layout, so they never affect equality.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl ClusterLayout {
    /// Lays out a scene for a view size and font scale, with the largest card variant that fits.
    pub(crate) fn new(scene: &Scene, width: f64, height: f64, scale: f64) -> Self {
        let (inner_width, inner_height) = (width / scale, height / scale);
        let is_wide = inner_width > inner_height * CLIENT_COLUMN_RATIO;
        let regular = Variant::ALL.into_iter().map(|variant| (variant, STRETCH_MAX, is_wide));
        let low = |variant| [(variant, STRETCH_MAX_SHORT, !is_wide), (variant, STRETCH_MAX_SHORT, is_wide)];
        let fitting = |shapes: &mut dyn Iterator<Item = _>| {
            let mut layouts = shapes.map(|shape| Self::with_variant(scene, inner_width, inner_height, shape));
            layouts.find(Self::fits)
        };
        // A grid that shows roles is more useful than a ring that does not.
        let as_grid = || Self::as_grid(scene, inner_width, inner_height);
        let mut layout = fitting(&mut regular.chain(low(Variant::Mini)))
            .or_else(|| Some(as_grid()).filter(|layout| layout.variant == Variant::Mini))
            .or_else(|| fitting(&mut low(Variant::Tiny).into_iter().rev()))
            .unwrap_or_else(as_grid);
        layout.scale_by(scale);
        layout.routes.0.resize(layout.ids.len().pow(2), OnceCell::new());
        layout
    }

    /// Lays out cards of one variant on a ring with an aspect ratio of at most `stretch`, with the clients beside or
    /// below it.
    fn with_variant(scene: &Scene, width: f64, height: f64, (variant, stretch, beside): (Variant, f64, bool)) -> Self {
        let (card_width, card_height) = variant.card_size();
        // Rows can reach into the corners, where the buttons are.
        let is_ring = scene.is_ring();
        let top = if height < HINT_HEIGHT_MIN && is_ring { MARGIN } else { MARGIN_TOP };
        let mut area = Area { left: MARGIN, top, right: width - MARGIN, bottom: height - MARGIN };
        let clients = clients(scene, variant, beside, &mut area);
        let rows = rows(scene, variant, &area);
        let card_width = match variant {
            Variant::Mini => mini_width(&rows, &area),
            Variant::Tiny => tiny_width(scene, &rows, &area),
            Variant::Full | Variant::Medium | Variant::Compact => card_width,
        };
        let points = if is_ring || !scene.points.is_empty() { scene.positions() } else { layout::rows(&rows) };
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
        Self::from_boxes((width, height), variant, (ring, is_ring), cards, clients)
    }

    /// The fallback layout: small cards in a grid, with the clients below or beside it, whichever leaves larger cards.
    fn as_grid(scene: &Scene, width: f64, height: f64) -> Self {
        let (width_max, height_max) = Variant::Mini.card_size();
        let edge = MARGIN_SMALL;
        // Keep clear of the buttons, either below them or beside the one in the corner.
        let corners = [(MARGIN_TOP, edge), (edge, CORNER_BUTTON_WIDTH)];
        let candidate = |((top, right), beside): ((f64, f64), bool)| {
            let mut area = Area { left: edge, top, right: width - right, bottom: height - edge };
            let clients = clients(scene, Variant::Tiny, beside, &mut area);
            let boxes = grid(scene.cards.len(), &area);
            let part = boxes.first().map_or(0.0, |rect| (rect.width / width_max).min(rect.height / height_max));
            (part, boxes, clients)
        };
        let all = corners.into_iter().flat_map(|corner| [(corner, false), (corner, true)]).map(candidate);
        let better = |one: GridLayout, other: GridLayout| {
            if one.0.min(MINI_SCALE_MIN) >= other.0.min(MINI_SCALE_MIN) { one } else { other }
        };
        let (part, boxes, clients) = all.reduce(better).unwrap_or_default();
        let variant = if part >= MINI_SCALE_MIN { Variant::Mini } else { Variant::Tiny };
        let ring = bounds(&boxes.iter().map(|rect| rect.centre).collect::<Vec<_>>());
        let cards = scene.cards.iter().map(|card| card.id).zip(boxes).collect();
        Self::from_boxes((width, height), variant, (ring, false), cards, clients)
    }

    fn from_boxes(
        (width, height): (f64, f64),
        variant: Variant,
        (ring, is_ring): (Rect, bool),
        cards: Boxes,
        clients: Boxes,
    ) -> Self {
        let ids = cards.iter().chain(&clients).map(|(id, _)| *id).collect();
        Self { width, height, scale: 1.0, variant, ring, is_ring, cards, clients, routes: Routes::default(), ids }
    }

    fn scale_by(&mut self, by: f64) {
        self.scale = by;
        self.width *= by;
        self.height *= by;
        self.ring = self.ring.scaled(by);
        for (_, rect) in self.cards.iter_mut().chain(&mut self.clients) {
            *rect = rect.scaled(by);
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

    /// Returns the radius of a message glyph.
    pub(crate) fn glyph(&self) -> f64 {
        self.variant.glyph() * self.scale
    }

    /// Returns the centre of the timer arc relative to a card's top left corner, and its radius, which is 0 if there is
    /// no arc.
    pub(crate) fn arc(&self) -> (Point, f64) {
        let (centre, radius) = self.variant.arc();
        (Point { x: centre.x * self.scale, y: centre.y * self.scale }, radius * self.scale)
    }

    /// Returns the bounding box of a node or a client.
    pub(crate) fn rect(&self, id: ProcessId) -> Option<Rect> {
        let mut all = self.cards.iter().chain(&self.clients);
        all.find(|(other, _)| *other == id).map(|(_, rect)| *rect)
    }

    /// Returns the route of messages between two processes.
    pub(crate) fn route(&self, from: ProcessId, to: ProcessId) -> Option<&Route> {
        let position = |id: ProcessId| self.ids.iter().position(|other| *other == id);
        let cached = self.routes.0.get(position(from)? * self.ids.len() + position(to)?)?;
        let view = Rect::from_top_left(0.0, 0.0, self.width, self.height);
        cached
            .get_or_init(|| Route::between(view, &self.cards.iter().chain(&self.clients), (from, to), self.glyph()))
            .as_ref()
    }

    /// Returns the bounding boxes of all cards and clients.
    pub(crate) fn boxes(&self) -> impl Iterator<Item = &(ProcessId, Rect)> {
        self.cards.iter().chain(&self.clients)
    }

    /// Returns the node whose card contains a point.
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
