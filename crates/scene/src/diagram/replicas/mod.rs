//! [`Replicas`]: a row of nodes that hold their values, with the operations on them above it and their quorums below it.

mod card;
mod coordinator;

pub use card::Replica;
pub use coordinator::Coordinator;

use super::block::{Element, into_block};
use super::bracket::ROW_DEPTH;
use super::{Bracket, Chip};
use crate::Rect;
use crate::diagram::canvas::{CHIP_HEIGHT, Canvas, Layer};
use crate::diagram::routing::{ARCH_HEIGHT_MAX, UP};
use crate::diagram::sizing::Sizing;
use crate::graphics::{Align, Item, Shape, as_length, whole};
use crate::layout::Point;
use consistory_kernel::ProcessId;

/// The least, the preferred and the greatest distance from one card to the next.
const PITCH_MIN: f64 = 48.0;
const PITCH: f64 = 110.0;
const PITCH_MAX: f64 = 200.0;
/// The least width of the figure, which holds two clients or two coordinators.
const WIDTH_MIN: f64 = 350.0;
/// The size of a client.
const CLIENT_WIDTH_MIN: f64 = 80.0;
const CLIENT_WIDTH_MAX: f64 = 166.0;
const CLIENT_HEIGHT: f64 = 28.0;
/// The least gap between two boxes.
const GAP: f64 = 5.0;
/// The height that a straight route needs.
const ROUTE_HEIGHT: f64 = 60.0;
/// The preferred and the greatest height of the room for messages above the cards.
const FAN_HEIGHT: f64 = 84.0;
const FAN_HEIGHT_MAX: f64 = 180.0;

/// The figure of a quorum protocol, from the top: all clients, the [`Coordinator`]s, a row of [`Replica`]s, and two quorums.
///
/// Messages fan out in straight lines between a coordinator and the row. The row wraps only if its cards would be too narrow
/// for their names.
#[derive(Clone, Debug, PartialEq)]
pub struct Replicas {
    cards: Vec<Replica>,
    /// `None` in a protocol that has none, so that it reserves no room for them.
    coordinators: Option<Vec<Coordinator>>,
    group: Option<Bracket>,
    quorums: Vec<Bracket>,
    overlap: Option<Chip>,
}

/// How boxes of one size wrap into rows of equal length.
#[derive(Clone, Copy)]
struct Grid {
    rows: usize,
    columns: usize,
    pitch: f64,
}

impl Grid {
    fn new(count: usize, width: f64, pitch_min: f64, pitch_max: f64) -> Self {
        let rows = count.div_ceil(whole(width / pitch_min).max(1));
        let columns = count.div_ceil(rows.max(1)).max(1);
        Self { rows, columns, pitch: (width / as_length(columns)).min(pitch_max) }
    }

    /// Returns how far the middle of a column is to the right of the grid's.
    fn offset(self, column: usize) -> f64 {
        (as_length(column) + 0.5 - as_length(self.columns) / 2.0) * self.pitch
    }

    /// Returns the width of a card. Wider cards are further apart.
    fn card_width(self) -> f64 {
        self.pitch - (0.25 * (self.pitch - PITCH_MIN)).max(GAP - 2.0)
    }
}

impl Replicas {
    /// Creates a row.
    pub fn new(cards: impl IntoIterator<Item = Replica>) -> Self {
        Self { cards: cards.into_iter().collect(), coordinators: None, group: None, quorums: Vec::new(), overlap: None }
    }

    /// Reserves a line above the row for coordinators, and places these in it. A phone has room for two.
    #[must_use]
    pub fn coordinators(self, coordinators: impl IntoIterator<Item = Coordinator>) -> Self {
        Self { coordinators: Some(coordinators.into_iter().collect()), ..self }
    }

    /// Marks the nodes from which the quorums are drawn. A run has such a bracket always or never.
    #[must_use]
    pub fn group(self, group: Option<Bracket>) -> Self {
        Self { group, ..self }
    }

    /// Sets the quorums below the row.
    #[must_use]
    pub fn quorums(self, upper: Option<Bracket>, lower: Option<Bracket>) -> Self {
        Self { quorums: upper.into_iter().chain(lower).collect(), ..self }
    }

    /// Labels the nodes that are in both quorums, or the fact that none is.
    #[must_use]
    pub fn overlap(self, overlap: Option<Chip>) -> Self {
        Self { overlap, ..self }
    }

    fn grid(&self, width: f64) -> Grid {
        Grid::new(self.cards.len(), width, PITCH_MIN, PITCH_MAX)
    }

    /// Returns the arrangement of the clients. Each is above the middle of its share of the row.
    fn client_grid(&self, sizing: &Sizing<'_>, width: f64) -> Grid {
        let cards = self.grid(width);
        let count = sizing.scene.clients.len();
        let share = as_length(cards.columns / count.max(1)) * cards.pitch;
        Grid::new(count, width, CLIENT_WIDTH_MIN + GAP, share.max(2.0 * cards.pitch).max(CLIENT_WIDTH_MAX + 2.0 * GAP))
    }

    fn card_height(&self, sizing: &Sizing<'_>, grid: Grid) -> f64 {
        self.cards.iter().map(|card| card.height(sizing, grid.card_width())).fold(0.0, f64::max)
    }

    fn coordinators_height(&self, sizing: &Sizing<'_>) -> f64 {
        let Some(coordinators) = &self.coordinators else { return 0.0 };
        let apart = coordinators.iter().find(|own| self.cards.iter().all(|card| card.id != own.node));
        apart.map_or(coordinator::HEIGHT, |own| own.card().height(sizing, PITCH_MAX))
    }

    /// Returns the height of the brackets below a row, with the label of their overlap.
    fn brackets_height(&self) -> f64 {
        as_length(2 + usize::from(self.group.is_some())) * ROW_DEPTH + CHIP_HEIGHT
    }

    /// Returns the height of everything but the rooms for messages.
    fn content_height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let grid = self.grid(width);
        let clients = as_length(self.client_grid(sizing, width).rows) * (CLIENT_HEIGHT + GAP) - GAP;
        clients.max(0.0)
            + self.coordinators_height(sizing)
            + as_length(grid.rows) * (self.card_height(sizing, grid) + self.brackets_height())
    }

    /// Places the clients at the top of an area. During a partition each moves above the first adjacent cards of its side.
    fn place_clients(&self, canvas: &mut Canvas<'_>, area: Rect) {
        let scene = canvas.sizing.scene;
        let grid = self.client_grid(&canvas.sizing, area.width);
        let width = (grid.pitch - GAP).min(CLIENT_WIDTH_MAX);
        for (row, clients) in scene.clients.chunks(grid.columns).enumerate() {
            let y = area.top() + as_length(row) * (CLIENT_HEIGHT + GAP) + CLIENT_HEIGHT / 2.0;
            let wanted = clients.iter().enumerate().map(|(column, client)| {
                let side = scene.groups.iter().find(|side| side.contains(&client.id)).into_iter().flatten();
                let join = |run: Rect, card: Rect| if run.gap(card) < card.width { run.union(card) } else { run };
                let cards = side.filter_map(|id| canvas.card(*id)).reduce(join);
                let x = cards.map_or(area.centre.x + grid.offset(column), |cards| cards.centre.x);
                let width = cards.map_or(width, |cards| cards.width.max(CLIENT_WIDTH_MIN).min(width));
                (Rect { centre: Point { x, y }, width, height: CLIENT_HEIGHT }, client.id)
            });
            for (rect, id) in separated(wanted.collect(), area) {
                canvas.place(id, rect);
            }
        }
    }

    /// Draws the cards and their quorums at the bottom of an area. Returns the top of the cards.
    fn paint_rows(&self, canvas: &mut Canvas<'_>, area: Rect) -> f64 {
        let grid = self.grid(area.width);
        let height = self.card_height(&canvas.sizing, grid);
        let top = |row: usize| area.bottom() - as_length(grid.rows - row) * (height + self.brackets_height());
        for (row, cards) in self.cards.chunks(grid.columns).enumerate() {
            for (column, card) in cards.iter().enumerate() {
                let centre = Point { x: area.centre.x + grid.offset(column), y: top(row) + height / 2.0 };
                card.paint(canvas, Rect { centre, width: grid.card_width(), height });
                canvas.set_side(UP);
            }
            let placed: Vec<_> =
                cards.iter().filter_map(|card| Some((card.id, canvas.find(&card.id.into())?))).collect();
            for (level, bracket) in self.group.iter().chain(&self.quorums).enumerate() {
                bracket.paint_below(canvas, &placed, level);
            }
        }
        self.paint_overlap(canvas, area);
        top(0)
    }

    /// Tints the brackets below the cards that are in both quorums, and labels them at the bottom of an area.
    fn paint_overlap(&self, canvas: &mut Canvas<'_>, area: Rect) {
        let (Some(label), [upper, lower]) = (&self.overlap, &self.quorums[..]) else { return };
        let shared = upper.members.iter().filter(|id| lower.members.contains(id));
        let band =
            |card: Rect| Rect::from_top_left(card.left(), card.top(), card.width, card.height + self.brackets_height());
        let bands: Vec<Rect> = shared.filter_map(|id| canvas.find(&(*id).into())).map(band).collect();
        let span = bands.iter().copied().reduce(Rect::union).unwrap_or(area);
        let mut item = Item::new("overlap", span);
        item.shapes.extend(bands.iter().map(|band| Shape::rounded(*band, 8.0).tinted(label.tone)));
        canvas.add(Layer::Regions, item);
        let wanted = label.rect_at(canvas, Point { y: span.bottom() - CHIP_HEIGHT / 2.0, ..span.centre }, area.width);
        let centre = Rect { width: area.width - wanted.width, ..area }.nearest(wanted.centre);
        label.paint(canvas, "overlap/label", Rect { centre, ..wanted }, Align::Middle);
        canvas.describe(label.describe(canvas));
    }

    /// Gives each card of the first row the room above it, up to whatever belongs to another side. That keeps the line of a
    /// partition straight.
    fn claim_columns(&self, canvas: &mut Canvas<'_>, area: Rect) {
        let scene = canvas.sizing.scene;
        let ids = scene.clients.iter().map(|client| client.id).chain(scene.cards.iter().map(|card| card.id));
        let mut boxes = canvas.reserved.parts.clone();
        boxes.extend(ids.filter_map(|id| Some((id, canvas.find(&id.into())?))));
        for Replica { id, .. } in self.cards.iter().take(self.grid(area.width).columns) {
            let side = scene.groups.iter().find(|side| side.contains(id));
            let (Some(side), Some(card)) = (side, canvas.card(*id)) else { continue };
            let column = |top: f64| Rect::from_top_left(card.left(), top, card.width, (card.top() - top).max(0.0));
            let foreign =
                boxes.iter().filter(|(other, rect)| !side.contains(other) && rect.gap(column(area.top())) < 1.0);
            let top = foreign.map(|(_, rect)| rect.bottom() + CLIENT_HEIGHT).fold(area.top(), f64::max);
            canvas.reserved.parts.push((*id, column(top.min(card.top()))));
        }
    }
}

/// Moves boxes sideways until they are apart and within the width of an area.
fn separated<T>(mut boxes: Vec<(Rect, T)>, area: Rect) -> Vec<(Rect, T)> {
    boxes.sort_by(|(one, _), (other, _)| one.centre.x.total_cmp(&other.centre.x));
    let mut left = area.left();
    let mut needed: f64 = boxes.iter().map(|(rect, _)| rect.width + GAP).sum();
    for (rect, _) in &mut boxes {
        rect.centre.x = rect.left().min(area.right() + GAP - needed).max(left) + rect.width / 2.0;
        left = rect.right() + GAP;
        needed -= rect.width + GAP;
    }
    boxes
}

impl Element for Replicas {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        (as_length(self.cards.len()) * PITCH).max(WIDTH_MIN)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let requests = if self.coordinators.is_some() { sizing.abridge((ROUTE_HEIGHT, GAP)) } else { 0.0 };
        self.content_height(sizing, width) + requests + sizing.abridge((FAN_HEIGHT, ROUTE_HEIGHT))
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(sizing.scene.clients.iter().map(|client| client.id));
        placed.extend(self.cards.iter().map(|card| card.id));
        placed.extend(self.coordinators.iter().flatten().map(|coordinator| coordinator.node));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let content = self.content_height(&canvas.sizing, rect.width);
        let free = rect.height - content;
        // Where height is short, the clients' messages give up their straight routes first.
        let requests = match self.coordinators {
            None => 0.0,
            Some(_) if free >= 2.0 * ROUTE_HEIGHT => ROUTE_HEIGHT,
            Some(_) => (free - FAN_HEIGHT).max(GAP),
        };
        let fan = (free - requests).min(if self.coordinators.is_some() { FAN_HEIGHT_MAX } else { ARCH_HEIGHT_MAX });
        let area = Rect { height: content + requests + fan, ..rect };
        let height = self.coordinators_height(&canvas.sizing);
        let top = self.paint_rows(canvas, area) - fan - height;
        self.place_clients(canvas, area);
        if let Some(coordinators) = &self.coordinators {
            let line = Rect::from_top_left(area.left(), top, area.width, height);
            coordinator::paint_all(canvas, coordinators, line);
        }
        self.claim_columns(canvas, area);
    }
}

into_block!(Replicas);
