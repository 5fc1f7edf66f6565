//! Lays out a scene in a view that it shares with others. The view has no buttons, and keeps all text at 12 px or more.

use super::layout::Boxes;
use super::plan::note_height;
use super::{Figure, Layout, Plan, Step, Viewport};
use crate::diagram::canvas::CHARACTER;
use crate::diagram::{Arrangement, Diagram};
use crate::graphics::scale::{client, space};
use crate::graphics::variant::CLIENT;
use crate::graphics::{Variant, as_length, floor_count};
use crate::layout::{self, Point};
use crate::{Rect, Scene, Translate};
use consistory_kernel::ProcessId;

/// The margin at the edges of the view, and the least gap between two boxes.
pub(super) const GAP: f64 = space::M;
/// The narrowest view for which diagrams are designed, and the narrowest for logs.
const DIAGRAM_WIDTH_MIN: f64 = 320.0;
const LOGS_WIDTH_MIN: f64 = 260.0;
/// The least height that a note must leave to the cards.
const CARDS_HEIGHT_MIN: f64 = 200.0;
/// The variants of a card in order of preference, each with its possible sizes as pairs of a width and a gap.
const CARDS: [(Variant, &[(f64, f64)]); 2] = [
    (Variant::Heading, &[(148.0, 24.0), (124.0, 16.0), (108.0, GAP)]),
    (Variant::Name, &[(96.0, 12.0), (80.0, GAP), (68.0, GAP)]),
];
/// The least height of a view whose clients show their last operation.
const CLIENT_VIEW_HEIGHT_MIN: f64 = 280.0;
/// The greatest ratio between the horizontal and the vertical extent of the cards' centres.
const STRETCH_MAX: f64 = 2.2;

impl Figure {
    /// Lays out a scene's diagram without its note. If the diagram does not fit, lays out small cards instead, with the
    /// note below them if there is room. Nothing is enlarged, so that all views have the same scale.
    pub fn compact(
        scene: &Scene,
        diagram: Option<&Diagram>,
        viewport: Viewport,
        step: &Step,
        translate: Translate<'_>,
    ) -> Self {
        let Viewport { width, height, scale, .. } = viewport;
        let viewport = viewport.shared();
        let rows = diagram.and_then(Diagram::for_comparison);
        if let Some(diagram) = rows.as_ref().or(diagram)
            && width >= least_width(diagram) * scale
        {
            let plan = Plan::best(scene, diagram, viewport.without_note().arranged(Some(Arrangement::Rows)));
            if plan.fits {
                return plan.draw(diagram, step, translate);
            }
        }
        let width = width / scale;
        let height = height / scale;
        let height_above_note = height - note_height(width - GAP) - GAP;
        let has_note = viewport.has_note && diagram.is_some() && height_above_note >= CARDS_HEIGHT_MIN;
        let above_note = if has_note { small_cards(scene, width, height_above_note) } else { None };
        let layout = match above_note.or_else(|| small_cards(scene, width, height)) {
            Some(mut layout) => {
                layout.height = height;
                layout.scaled(scale)
            }
            None => Layout::cards_only(scene, viewport),
        };
        Self::of_cards(scene, diagram, layout, step, translate)
    }

    /// Returns the width in unscaled CSS pixels below which [`Self::compact`] shows only cards.
    pub fn least_compact_width(diagram: &Diagram) -> f64 {
        least_width(diagram.for_comparison().as_ref().unwrap_or(diagram))
    }
}

fn least_width(diagram: &Diagram) -> f64 {
    let usual = if diagram.arrangement().is_some() { LOGS_WIDTH_MIN } else { DIAGRAM_WIDTH_MIN };
    diagram.least_width.map_or(usual, |characters| f64::from(characters) * CHARACTER)
}

/// Returns the layout with the largest cards that fit, or `None` if there are too many.
fn small_cards(scene: &Scene, width: f64, height: f64) -> Option<Layout> {
    let clients = clients(scene, width, height);
    let bottom = clients.first().map_or(height, |(_, first)| first.top() - GAP);
    let area = Rect::from_top_left(0.0, 0.0, width, bottom).expanded(-GAP);
    let arrangements = arrangements(scene);
    for (variant, sizes) in CARDS {
        for (index, points) in arrangements.iter().enumerate() {
            let is_ring = index == 0 && scene.is_ring();
            let card = |width| Rect { width, height: variant.metrics().height, ..Rect::default() };
            let fitting = sizes.iter().find_map(|&(width, gap)| spread(points, is_ring, area, card(width), gap));
            if let Some((ring, boxes)) = fitting {
                let cards = scene.node_ids().zip(boxes).collect();
                return Some(Layout::from_boxes((width, height), variant, (ring, is_ring), cards, clients));
            }
        }
    }
    None
}

/// Places the clients in rows at the bottom of the view.
fn clients(scene: &Scene, width: f64, height: f64) -> Boxes {
    let count = scene.clients.len();
    let rows = count.div_ceil(floor_count((width - GAP) / (client::WIDTH_MIN + GAP)).max(1));
    let columns = count.div_ceil(rows.max(1)).max(1);
    let pitch = (width - GAP) / as_length(columns);
    let (regular_width, _) = CLIENT;
    let is_roomy = rows == 1 && pitch - GAP >= regular_width && height >= CLIENT_VIEW_HEIGHT_MIN;
    let small = ((pitch - GAP).min(client::WIDTH), client::HEIGHT);
    let (client_width, client_height) = if is_roomy { CLIENT } else { small };
    let place = |(index, id): (usize, ProcessId)| {
        let x = GAP / 2.0 + pitch * (as_length(index % columns) + 0.5);
        // A ring's first nodes are on the right, so its clients are ordered from the right too.
        let x = if scene.is_ring() && scene.cards.len() > 2 { width - x } else { x };
        let y = height - as_length(rows - index / columns) * (client_height + GAP) + client_height / 2.0;
        (id, Rect { centre: Point { x, y }, width: client_width, height: client_height })
    };
    scene.client_ids().enumerate().map(place).collect()
}

/// Returns the scene's own arrangement of the cards, followed by ones for narrower or lower views.
fn arrangements(scene: &Scene) -> Vec<Vec<Point>> {
    let count = u16::try_from(scene.cards.len()).unwrap_or(u16::MAX);
    let mut arrangements = vec![scene.positions()];
    let is_in_rows = !scene.is_ring() && scene.points.is_empty();
    if is_in_rows {
        let longest = scene.rows.iter().copied().max().unwrap_or(0);
        arrangements.extend((2..longest).rev().map(|columns| wrapped(&scene.rows, columns)));
    } else if scene.is_ring() {
        arrangements.push(two_columns(scene.cards.len()));
    }
    arrangements.extend((1..=count).rev().map(|columns| wrapped(&[count], columns)));
    arrangements
}

/// Returns the positions of rows that wrap after `columns` cards.
fn wrapped(rows: &[u16], columns: u16) -> Vec<Point> {
    // Divides a row into lines whose lengths differ by at most one, the shorter ones first.
    let line_lengths = |count: &u16| {
        let count = *count;
        let lines = count.div_ceil(columns);
        (0..lines).map(move |line| (count + line) / lines)
    };
    layout::rows(&rows.iter().flat_map(line_lengths).collect::<Vec<_>>())
}

/// Returns a ring that is narrowed to two columns, clockwise from the top. If `count` is odd, the first card is
/// centred above them.
fn two_columns(count: usize) -> Vec<Point> {
    let top = count % 2;
    let pairs = count / 2;
    let point = |x: f64, row: usize| Point { x, y: as_length(row) };
    let right = (top..top + pairs).map(|row| point(1.0, row));
    let left = (top..top + pairs).rev().map(|row| point(-1.0, row));
    (0..top).map(|row| point(0.0, row)).chain(right).chain(left).collect()
}

/// Spreads cards over an area. Returns the box of the unit circle and those of the cards, or `None` if two would be
/// closer than `gap`.
fn spread(points: &[Point], is_ring: bool, area: Rect, card: Rect, gap: f64) -> Option<(Rect, Vec<Rect>)> {
    let Rect { width, height, .. } = card;
    let mut bounds = Rect::around_points(points);
    if is_ring && points.len() > 2 {
        // The ring's line passes below the lowest cards.
        bounds = bounds.union(Rect::around_points(&[layout::on_circle(0.5)]));
    }
    // The horizontal and the vertical extent of the cards' centres.
    let mut across = area.width - width;
    let mut down = area.height - height;
    if across < 0.0 || down < 0.0 {
        return None;
    }
    if bounds.width > 0.0 && bounds.height > 0.0 {
        // Limit the aspect ratio, but leave room for half of the cards in each direction.
        across = across.min((down * STRETCH_MAX).max(as_length(points.len()) / 2.0 * (width + gap)));
        down = down.min((across * STRETCH_MAX).max(as_length(points.len()) / 2.0 * (height + gap)));
    }
    let radius = |room: f64, extent: f64| if extent > 1e-9 { room / extent } else { 0.0 };
    let radius_x = radius(across, bounds.width);
    let radius_y = radius(down, bounds.height);
    let centre = Point { x: area.centre.x - bounds.centre.x * radius_x, y: area.centre.y - bounds.centre.y * radius_y };
    let place = |point: &Point| Point { x: centre.x + point.x * radius_x, y: centre.y + point.y * radius_y };
    let boxes: Vec<Rect> = points.iter().map(|point| Rect { centre: place(point), width, height }).collect();
    Rect::are_apart(&boxes, gap).then_some((Rect { centre, width: 2.0 * radius_x, height: 2.0 * radius_y }, boxes))
}
