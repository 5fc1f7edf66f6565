//! Lays out a scene without a diagram: cards and clients that neither overlap nor leave the view.

use super::Viewport;
use super::areas::{Area, MARGIN, clients, grid, mini_width, rows, tiny_width};
use super::layout::{Boxes, HINT_HEIGHT_MIN, Layout, MARGIN_TOP};
use crate::graphics::Variant;
use crate::graphics::scale::space;
use crate::layout::{self, Point};
use crate::{Rect, Scene};
use consistory_kernel::ProcessId;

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
const MARGIN_SMALL: f64 = space::M;

/// The width reserved for the corner button in a view that is too small for a ring.
const CORNER_BUTTON_WIDTH: f64 = 32.0;

/// One way to lay out the cards, which is used if it fits.
#[derive(Clone, Copy)]
struct Attempt {
    variant: Variant,
    /// The greatest aspect ratio of the ring.
    stretch: f64,
    /// Whether the clients go beside the nodes rather than below them.
    has_clients_beside: bool,
}

/// A candidate for the fallback layout.
#[derive(Default)]
struct Grid {
    /// The size of the cards relative to [`Variant::Mini`].
    card_scale: f64,
    cards: Vec<Rect>,
    clients: Boxes,
}

impl Layout {
    /// Lays out the cards alone, in the largest variant that fits.
    pub fn cards_only(scene: &Scene, Viewport { width, height, scale, .. }: Viewport) -> Self {
        let inner_width = width / scale;
        let inner_height = height / scale;
        let is_wide = inner_width > inner_height * CLIENT_COLUMN_RATIO;
        let regular =
            Variant::ALL.map(|variant| Attempt { variant, stretch: STRETCH_MAX, has_clients_beside: is_wide });
        let flat = |variant, has_clients_beside| Attempt { variant, stretch: STRETCH_MAX_SHORT, has_clients_beside };
        let try_out = |attempt: &Attempt| Self::with_variant(scene, inner_width, inner_height, *attempt);
        let first_fitting = |attempts: &[Attempt]| attempts.iter().map(try_out).find(Self::fits);
        let as_grid = || Self::as_grid(scene, inner_width, inner_height);
        let layout = first_fitting(&regular)
            .or_else(|| first_fitting(&[flat(Variant::Mini, !is_wide), flat(Variant::Mini, is_wide)]))
            // A grid that shows roles is more useful than a ring that does not.
            .or_else(|| Some(as_grid()).filter(|layout| layout.variant == Variant::Mini))
            .or_else(|| first_fitting(&[flat(Variant::Tiny, is_wide), flat(Variant::Tiny, !is_wide)]))
            .unwrap_or_else(as_grid);
        layout.scaled(scale)
    }

    /// Lays out cards of one variant on a ring or in rows, whether or not they fit.
    fn with_variant(scene: &Scene, width: f64, height: f64, attempt: Attempt) -> Self {
        let Attempt { variant, stretch, has_clients_beside } = attempt;
        let (card_width, card_height) = variant.card_size();
        // Rows can reach into the corners, where the buttons are.
        let is_ring = scene.is_ring();
        let top = if height < HINT_HEIGHT_MIN && is_ring { MARGIN } else { MARGIN_TOP };
        let mut area = Area { left: MARGIN, top, right: width - MARGIN, bottom: height - MARGIN };
        let clients = clients(scene, variant, has_clients_beside, &mut area);
        let rows = rows(scene, variant, &area);
        let card_width = match variant {
            Variant::Mini => mini_width(&rows, &area),
            Variant::Tiny => tiny_width(scene, &rows, &area),
            Variant::Full | Variant::Medium | Variant::Compact | Variant::Heading | Variant::Name => card_width,
        };
        let points = if is_ring || !scene.points.is_empty() { scene.positions() } else { layout::rows(&rows) };
        let bounds = Rect::around_points(&points);
        let radius = |space: f64, card: f64, extent: f64| {
            if extent > 0.0 { ((space - card) / extent).max(0.0) } else { 0.0 }
        };
        let mut radius_y = radius(area.bottom - area.top, card_height, bounds.height);
        let mut radius_x = radius(area.right - area.left, card_width, bounds.width);
        if bounds.width > 0.0 && bounds.height > 0.0 {
            let rows_stretch = if width > 2.0 * height { stretch * stretch } else { stretch };
            let stretch = if is_ring { stretch } else { ROWS_STRETCH_MAX.max(rows_stretch) };
            radius_x = radius_x.min(radius_y * stretch);
            radius_y = radius_y.min(radius_x * stretch);
        }
        let middle = Point { x: f64::midpoint(area.left, area.right), y: f64::midpoint(area.top, area.bottom) };
        let centre = Point { x: middle.x - bounds.centre.x * radius_x, y: middle.y - bounds.centre.y * radius_y };
        let card = |(point, card): (&Point, &crate::Card)| {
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
        let margins = [(MARGIN_TOP, edge), (edge, CORNER_BUTTON_WIDTH)];
        let candidate = |top: f64, right: f64, has_clients_beside: bool| {
            let mut area = Area { left: edge, top, right: width - right, bottom: height - edge };
            let clients = clients(scene, Variant::Tiny, has_clients_beside, &mut area);
            let cards = grid(scene.cards.len(), &area);
            let card_scale = cards.first().map_or(0.0, |rect| (rect.width / width_max).min(rect.height / height_max));
            Grid { card_scale, cards, clients }
        };
        let candidates =
            margins.into_iter().flat_map(|(top, right)| [candidate(top, right, false), candidate(top, right, true)]);
        // Once roles are legible, larger cards are no better, and the earlier candidate wins.
        let score = |grid: &Grid| grid.card_scale.min(MINI_SCALE_MIN);
        let best = candidates.reduce(|one, other| if score(&one) >= score(&other) { one } else { other });
        let Grid { card_scale, cards: boxes, clients } = best.unwrap_or_default();
        let variant = if card_scale >= MINI_SCALE_MIN { Variant::Mini } else { Variant::Tiny };
        let ring = Rect::around_points(&boxes.iter().map(|rect| rect.centre).collect::<Vec<_>>());
        let cards = scene.node_ids().zip(boxes).collect();
        Self::from_boxes((width, height), variant, (ring, false), cards, clients)
    }

    fn fits(&self) -> bool {
        let gap = self.variant.gap();
        let is_inside = |rect: &Rect| {
            let Point { x: left, y: top } = rect.corner();
            left >= 0.0 && top >= 0.0 && left + rect.width <= self.width && top + rect.height <= self.height
        };
        self.cards.iter().enumerate().all(|(index, (_, card))| {
            let apart = |(_, other): &(ProcessId, Rect)| card.gap(*other) >= gap;
            let is_free = self.clients.iter().all(|(_, client)| card.gap(*client) >= Variant::Mini.gap());
            is_inside(card) && is_free && self.cards[index + 1..].iter().all(apart)
        })
    }
}
