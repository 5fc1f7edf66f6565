//! [`Replicas`]: a row of nodes that hold values. The running operations are drawn above the row, and brackets below
//! the row mark the quorums.
//!
//! The *pitch* is the distance from the centre of one box to the centre of the next. During a network partition, a
//! *side* is a group of processes that can still reach each other.

mod card;
mod coordinator;

pub use card::Replica;
pub use coordinator::Coordinator;

use super::block::{Element, into_block};
use super::bracket::ROW_DEPTH;
use super::sides::{self, GAP, separated};
use super::{Bracket, Chip};
use crate::Rect;
use crate::diagram::canvas::{CHIP_HEIGHT, Canvas, Layer};
use crate::diagram::routing::{ARCH_HEIGHT_MAX, UP};
use crate::diagram::sizing::Sizing;
use crate::graphics::scale::{client, radius, space};
use crate::graphics::{Align, Item, Length, Shape, Stack, as_length, floor_count, from_middle};
use crate::layout::Point;
use consistory_kernel::ProcessId;

/// The least distance from one card to the next.
const PITCH_MIN: f64 = 48.0;
/// The preferred distance from one card to the next.
const PITCH: f64 = 110.0;
/// The greatest distance from one card to the next.
const PITCH_MAX: f64 = 200.0;
/// Cards move closer together to make room for a partition line, but only until their pitch has shrunk to this.
const PARTITIONED_PITCH_MIN: f64 = 160.0;
/// The least width of the figure, which holds two clients or two coordinators.
const WIDTH_MIN: f64 = 2.0 * (client::WIDTH + space::L);
/// The vertical gap that a message needs in order to travel in a straight line.
const ROUTE_HEIGHT: f64 = 60.0;
/// The preferred height of the room above the cards, in which messages fan out.
const FAN_HEIGHT: f64 = 84.0;
/// The greatest height of the room in which messages fan out, in a figure with coordinators.
const FAN_HEIGHT_MAX: f64 = 180.0;
/// As the pitch grows beyond [`PITCH_MIN`], this fraction of the growth widens the gap between two cards.
const GAP_SHARE: f64 = 0.25;
/// How much faster the gap below the clients takes spare height than the gap above the cards does.
const CLIENT_GAP_WEIGHT: f64 = 60.0;

/// The figure of a quorum protocol, from the top: all clients, the [`Coordinator`]s, a row of [`Replica`]s, and two
/// quorums.
///
/// Messages fan out in straight lines between a coordinator and the row. The row wraps only if its cards would be too
/// narrow for their names.
#[derive(Clone, Debug, PartialEq)]
pub struct Replicas {
    cards: Vec<Replica>,
    /// `None` in a protocol without coordinators, for which no room is then reserved.
    coordinators: Option<Vec<Coordinator>>,
    /// The bracket of the nodes that can be members of the quorums.
    group: Option<Bracket>,
    quorums: Vec<Bracket>,
    overlap: Option<Chip>,
}

/// A horizontal strip of the figure.
enum Band<'a> {
    Clients,
    Coordinators(&'a [Coordinator]),
    /// A row of cards with its brackets.
    Cards(Vec<&'a Replica>),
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
        let rows = count.div_ceil(floor_count(width / pitch_min).max(1));
        let columns = count.div_ceil(rows.max(1)).max(1);
        Self { rows, columns, pitch: (width / as_length(columns)).min(pitch_max) }
    }

    /// Returns how far the middle of a column is to the right of the grid's middle.
    fn offset(self, column: usize) -> f64 {
        from_middle(column, self.columns, self.pitch)
    }

    /// Returns the width of a card, which is the pitch without the gap. The gap grows with the pitch.
    fn card_width(self) -> f64 {
        self.pitch - (GAP_SHARE * (self.pitch - PITCH_MIN)).max(space::XS)
    }
}

impl Replicas {
    /// Creates a row.
    pub fn new(cards: impl IntoIterator<Item = Replica>) -> Self {
        Self { cards: cards.into_iter().collect(), coordinators: None, group: None, quorums: Vec::new(), overlap: None }
    }

    /// Reserves a strip above the row, and places these coordinators in it. A phone's screen has room for two.
    #[must_use]
    pub fn coordinators(self, coordinators: impl IntoIterator<Item = Coordinator>) -> Self {
        Self { coordinators: Some(coordinators.into_iter().collect()), ..self }
    }

    /// Sets a bracket that marks the nodes that can be members of the quorums. A run must have this bracket either at
    /// every step or at no step.
    #[must_use]
    pub fn group(self, group: Option<Bracket>) -> Self {
        Self { group, ..self }
    }

    /// Sets the quorums below the row.
    #[must_use]
    pub fn quorums(self, upper: Option<Bracket>, lower: Option<Bracket>) -> Self {
        Self { quorums: upper.into_iter().chain(lower).collect(), ..self }
    }

    /// Sets the label of the quorums' overlap. The label is also shown if the quorums have no node in common.
    #[must_use]
    pub fn overlap(self, overlap: Option<Chip>) -> Self {
        Self { overlap, ..self }
    }

    fn grid(&self, width: f64) -> Grid {
        Grid::new(self.cards.len(), width, PITCH_MIN, PITCH_MAX)
    }

    /// Returns the arrangement of the clients. The row's columns are divided evenly among the clients, and each client
    /// is centred above its columns.
    fn client_grid(&self, sizing: &Sizing<'_>, width: f64) -> Grid {
        let cards = self.grid(width);
        let count = sizing.scene.clients.len();
        let width_per_client = as_length(cards.columns / count.max(1)) * cards.pitch;
        // If the width allows, a client takes at least two columns, and enough room for its box.
        let pitch_max = width_per_client.max(2.0 * cards.pitch).max(client::WIDTH + 2.0 * GAP);
        Grid::new(count, width, client::WIDTH_MIN + GAP, pitch_max)
    }

    /// Returns the height of the brackets below a row, with the label of their overlap.
    fn brackets_height(&self) -> f64 {
        // There is one level for each of the two quorums, and one for the group.
        let levels = if self.group.is_some() { 3.0 } else { 2.0 };
        levels * ROW_DEPTH + CHIP_HEIGHT
    }

    fn bands(&self, sizing: &Sizing<'_>, width: f64) -> Stack<Band<'_>> {
        let grid = self.grid(width);
        let mut stack = Stack::new();
        let client_rows = as_length(self.client_grid(sizing, width).rows);
        stack.add(Band::Clients, (client_rows * (client::HEIGHT + GAP) - GAP).max(0.0));
        let fan_height = sizing.abridge((FAN_HEIGHT, ROUTE_HEIGHT));
        let mut fan_height_max = ARCH_HEIGHT_MAX;
        if let Some(coordinators) = &self.coordinators {
            // Spare height goes first to the gap below the clients, until their messages can travel in straight lines.
            let least = sizing.abridge((ROUTE_HEIGHT, GAP));
            stack.gap(Length::growing(least, CLIENT_GAP_WEIGHT).by_at_most(ROUTE_HEIGHT - least));
            // A coordinator whose node is not in the row is drawn as a card, which sets the height.
            let is_outside_row = |candidate: &&Coordinator| self.cards.iter().all(|card| card.id != candidate.node);
            let height = match coordinators.iter().find(is_outside_row) {
                Some(outsider) => outsider.card().stack(sizing, PITCH_MAX).least(),
                None => coordinator::HEIGHT,
            };
            stack.add(Band::Coordinators(coordinators), height);
            fan_height_max = FAN_HEIGHT_MAX;
        }
        stack.gap(Length::growing(fan_height, 1.0).by_at_most(fan_height_max - fan_height));
        let heights = self.cards.iter().map(|card| card.stack(sizing, grid.card_width()).least());
        let height = heights.fold(0.0, f64::max) + self.brackets_height();
        for cards in sides::grouped(sizing.scene, &self.cards, &|card| card.id).chunks(grid.columns) {
            stack.add(Band::Cards(cards.to_vec()), height);
        }
        stack
    }

    /// Places the clients at the top of an area. During a partition, each client moves above the cards on its side.
    fn place_clients(&self, canvas: &mut Canvas<'_>, area: Rect) {
        let scene = canvas.sizing.scene;
        let grid = self.client_grid(&canvas.sizing, area.width);
        let width = (grid.pitch - GAP).min(client::WIDTH);
        for (row, clients) in scene.clients.chunks(grid.columns).enumerate() {
            let y = area.top() + as_length(row) * (client::HEIGHT + GAP) + client::HEIGHT / 2.0;
            let usual = clients.iter().enumerate().map(|(column, client)| {
                let centre = Point { x: area.centre.x + grid.offset(column), y };
                (Rect { centre, width, height: client::HEIGHT }, client.id)
            });
            sides::place_clients(canvas, &usual.collect::<Vec<_>>(), area);
        }
    }

    /// Draws a row of cards and their quorums.
    fn paint_row(&self, canvas: &mut Canvas<'_>, cards: &[&Replica], area: Rect) {
        let mut grid = self.grid(area.width);
        let cards_area = area.top_part(area.height - self.brackets_height());
        // A gap opens wherever a partition separates two neighbouring cards. `borders` says for each card whether such
        // a border follows it.
        let borders: Vec<bool> =
            cards.windows(2).map(|pair| canvas.routing.separates(pair[0].id, pair[1].id)).collect();
        let borders_before =
            |column: usize| as_length(borders.iter().take(column).filter(|is_border| **is_border).count());
        let border_count = borders_before(cards.len());
        // The cards move closer together to make room for those gaps. `spare` is the width that is free if the cards
        // are as close as allowed. The gaps share that width, and the cards then spread over what the gaps leave.
        let spare = area.width - as_length(grid.columns) * grid.pitch.min(PARTITIONED_PITCH_MIN);
        let border_gap = (spare / border_count.max(1.0)).min(PITCH);
        grid.pitch = grid.pitch.min((area.width - border_count * border_gap) / as_length(grid.columns));
        for (column, card) in cards.iter().enumerate() {
            // Each earlier border moves a card to the right. Subtracting half of all borders keeps the row centred.
            let x = grid.offset(column) + (borders_before(column) - border_count / 2.0) * border_gap;
            let centre = cards_area.centre.moved(x, 0.0);
            card.paint(canvas, Rect { centre, width: grid.card_width(), ..cards_area });
            // The card's messages start and end at its top edge.
            canvas.set_port_side(UP);
        }
        let placed: Vec<_> = cards.iter().filter_map(|card| Some((card.id, canvas.find(&card.id.into())?))).collect();
        for (level, bracket) in self.group.iter().chain(&self.quorums).enumerate() {
            bracket.paint_below(canvas, &placed, level);
        }
    }

    /// Highlights the overlap of the two quorums. Each card that is in both quorums gets a tinted column, which reaches
    /// down over the brackets. The overlap's label goes at the bottom of those columns.
    fn paint_overlap(&self, canvas: &mut Canvas<'_>, area: Rect) {
        let (Some(label), [upper, lower]) = (&self.overlap, &self.quorums[..]) else { return };
        let shared = upper.members.iter().filter(|id| lower.members.contains(id));
        let column = |card: Rect| card.with_bottom(card.bottom() + self.brackets_height());
        let columns: Vec<Rect> = shared.filter_map(|id| canvas.find(&(*id).into())).map(column).collect();
        let span = columns.iter().copied().reduce(Rect::union).unwrap_or(area);
        let mut item = Item::new("overlap", span);
        item.shapes.extend(columns.iter().map(|column| Shape::rounded(*column, radius::CARD).tinted(label.tone)));
        canvas.add(Layer::Regions, item);
        let preferred =
            label.rect_at(canvas, Point { y: span.bottom() - CHIP_HEIGHT / 2.0, ..span.centre }, area.width);
        // The label moves sideways if it would stick out of the area.
        let allowed_centres = Rect { width: area.width - preferred.width, ..area };
        let centre = allowed_centres.nearest(preferred.centre);
        label.paint(canvas, "overlap/label", Rect { centre, ..preferred }, Align::Middle);
        canvas.describe(label.describe(canvas));
    }
}

impl Element for Replicas {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        (as_length(self.cards.len()) * PITCH).max(WIDTH_MIN)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.bands(sizing, width).least()
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(sizing.scene.client_ids());
        placed.extend(self.cards.iter().map(|card| card.id));
        placed.extend(self.coordinators.iter().flatten().map(|coordinator| coordinator.node));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let bands = self.bands(&canvas.sizing, rect.width).down(rect);
        let area = bands.iter().map(|(_, strip)| *strip).reduce(Rect::union).unwrap_or(rect);
        // Clients are placed relative to the cards, and coordinators relative to both.
        for (band, strip) in &bands {
            if let Band::Cards(cards) = band {
                self.paint_row(canvas, cards, *strip);
            }
        }
        self.paint_overlap(canvas, area);
        for (band, strip) in bands {
            match band {
                Band::Clients => self.place_clients(canvas, strip),
                Band::Coordinators(coordinators) => coordinator::paint_all(canvas, coordinators, strip),
                Band::Cards(_) => {}
            }
        }
    }
}

into_block!(Replicas);
