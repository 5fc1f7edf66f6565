//! [`Layout`]: the boxes of nodes and clients, and the routes of the messages between them.

use super::router::Router;
use crate::diagram::canvas::Canvas;
use crate::diagram::routing::{Port, Reserved};
use crate::diagram::sizing::Sizing;
use crate::graphics::scale::space;
use crate::graphics::{Variant, as_length};
use crate::layout::Point;
use crate::{Rect, Route};
use consistory_kernel::ProcessId;
use std::cell::OnceCell;

/// The top margin of a view, which holds the hint line and the buttons.
pub(crate) const MARGIN_TOP: f64 = 34.0;
/// The minimum height of a view with a hint line.
pub const HINT_HEIGHT_MIN: f64 = 420.0;
/// The width of the buttons in the view's top right corner, in unscaled CSS pixels.
const BUTTONS_WIDTH: f64 = 170.0;

/// The bounding boxes of processes.
pub(super) type Boxes = Vec<(ProcessId, Rect)>;

/// The positions of the processes, in CSS pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The view's width.
    pub width: f64,
    /// The view's height, which exceeds the viewport's if the diagram needs more.
    pub height: f64,
    /// The top of the lines that are reserved for a diagram's note, or else the view's height.
    pub note_top: f64,
    /// The size of an unscaled pixel: the user's font size relative to the default, times the figure's enlargement.
    pub scale: f64,
    /// The cards' level of detail.
    pub variant: Variant,
    /// The bounding box of the ring, or otherwise of the cards' centres.
    pub ring: Rect,
    /// Whether the cards are on [`Layout::ring`].
    pub is_ring: bool,
    /// Whether the cards are arranged as the scene asks, so that its links and its hash ring can be drawn.
    pub is_cluster: bool,
    /// Node cards in the scene's order.
    pub cards: Vec<(ProcessId, Rect)>,
    /// Clients in the scene's order.
    pub clients: Vec<(ProcessId, Rect)>,
    /// Where the messages of each process start and end: nodes, then clients.
    ports: Vec<(ProcessId, Port)>,
    pub(super) router: Router,
    pub(super) reserved: Reserved,
    pub(super) is_diagram: bool,
    /// The height above a diagram that belongs to the hint line and the buttons.
    bar_height: f64,
    /// The enlargement of the diagram relative to the cards.
    zoom: f64,
    /// The enlargement of the whole figure.
    pub(super) enlargement: f64,
    routes: Routes,
}

/// Lazily computed routes, indexed by the positions of sender and receiver in `ports`.
#[derive(Clone, Debug, Default)]
struct Routes(Vec<OnceCell<Route>>);

impl PartialEq for Routes {
    /// Routes are derived from the rest of the layout, so they never affect equality.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Layout {
    /// Creates a layout in unscaled pixels, which has no routes until it is [scaled](Self::scaled).
    pub(super) fn from_boxes(
        (width, height): (f64, f64),
        variant: Variant,
        (ring, is_ring): (Rect, bool),
        cards: Boxes,
        clients: Boxes,
    ) -> Self {
        let ports = cards.iter().chain(&clients).map(|(id, rect)| (*id, Port::from(*rect))).collect();
        Self {
            width,
            height,
            note_top: height,
            scale: 1.0,
            variant,
            ring,
            is_ring,
            is_cluster: true,
            cards,
            clients,
            ports,
            router: Router::default(),
            reserved: Reserved::default(),
            is_diagram: false,
            bar_height: 0.0,
            zoom: 1.0,
            enlargement: 1.0,
            routes: Routes::default(),
        }
    }

    /// Creates the layout of a drawn diagram. `unit` is the size of the diagram's unit in CSS pixels, and `area` is the
    /// part of the view between the buttons and the note.
    pub(super) fn of_diagram(canvas: &Canvas<'_>, area: Rect, unit: f64) -> Self {
        let Sizing { scene, variant, zoom, .. } = canvas.sizing;
        let view = canvas.view();
        let slot = |id: ProcessId| canvas.slots.iter().find(|slot| slot.id == id);
        let card = |id: ProcessId| (id, slot(id).map(|slot| slot.card).unwrap_or_default());
        let cards: Boxes = scene.cards.iter().map(|node| card(node.id)).collect();
        let clients = scene.clients.iter().map(|client| card(client.id)).collect();
        let centres: Vec<Point> = cards.iter().map(|(_, rect)| rect.centre).collect();
        let ring = canvas.cluster.unwrap_or_else(|| Rect::around_points(&centres));
        let is_ring = canvas.cluster.is_some() && scene.is_ring();
        let mut layout = Self::from_boxes((view.width, view.height), variant, (ring, is_ring), cards, clients);
        for (id, port) in &mut layout.ports {
            if let Some(slot) = slot(*id) {
                *port = slot.port;
            }
        }
        layout.reserved.clone_from(&canvas.reserved);
        layout.bar_height = area.top() * unit;
        layout.note_top = area.bottom();
        Self { zoom, is_cluster: canvas.cluster.is_some(), is_diagram: true, ..layout }.scaled(unit)
    }

    /// Returns whether the ring is inside the view and above the note.
    pub(super) fn ring_fits(&self) -> bool {
        self.above_note().expanded(0.5).encloses(self.ring)
    }

    /// Returns the view without the diagram's note.
    pub(super) fn above_note(&self) -> Rect {
        Rect::from_top_left(0.0, 0.0, self.width, self.note_top)
    }

    pub(super) fn is_client(&self, id: ProcessId) -> bool {
        self.clients.iter().any(|(client, _)| *client == id)
    }

    /// Converts all boxes to CSS pixels, and prepares the routing of messages between them.
    pub(super) fn scaled(mut self, by: f64) -> Self {
        self.scale = by / self.zoom;
        self.width *= by;
        self.height *= by;
        self.ring = self.ring.scaled(by);
        self.note_top *= by;
        for (_, rect) in self.cards.iter_mut().chain(&mut self.clients).chain(&mut self.reserved.parts) {
            *rect = rect.scaled(by);
        }
        for (_, port) in &mut self.ports {
            port.rect = port.rect.scaled(by);
        }
        let Reserved { content, timelines, rooms, division, .. } = &mut self.reserved;
        let sides = division.iter_mut().flat_map(|division| [&mut division.areas, &mut division.lines]);
        for rect in [content, timelines, rooms].into_iter().chain(sides).flatten() {
            *rect = rect.scaled(by);
        }
        self.routes.0.resize(self.ports.len().pow(2), OnceCell::new());
        self.router = Router {
            area: self.above_note().expanded(-space::XXS),
            cards: self.boxes().filter_map(|(id, _)| self.outline(*id)).collect(),
            content: [&self.reserved.content[..], &self.reserved.timelines, &[self.buttons()]].concat(),
            rooms: self.reserved.rooms.clone(),
            glyph: self.glyph(),
            scale: self.scale,
        };
        self
    }

    /// Returns the box of the view's buttons. Above a diagram, it includes the hint line.
    pub(super) fn buttons(&self) -> Rect {
        if self.is_diagram {
            return Rect::from_top_left(0.0, 0.0, self.width, self.bar_height);
        }
        let width = BUTTONS_WIDTH * self.scale;
        Rect::from_top_left(self.width - width, 0.0, width, MARGIN_TOP * self.scale)
    }

    pub(super) fn port(&self, id: ProcessId) -> Option<Port> {
        self.ports.iter().find(|(other, _)| *other == id).map(|(_, port)| *port)
    }

    /// Returns the scale of the buttons and texts that a page puts over the figure, which are not enlarged with it.
    pub fn font_scale(&self) -> f64 {
        self.scale / self.enlargement
    }

    /// Returns the radius of a message glyph.
    pub fn glyph(&self) -> f64 {
        self.variant.glyph() * self.scale
    }

    /// Returns the bounding box of a node or a client.
    pub fn rect(&self, id: ProcessId) -> Option<Rect> {
        self.boxes().find(|(other, _)| *other == id).map(|(_, rect)| *rect)
    }

    /// Returns the bounding box of a process together with the frame that extends its card.
    pub(super) fn outline(&self, id: ProcessId) -> Option<Rect> {
        self.port(id).map(|port| port.rect).filter(|frame| frame.width > 0.0).or_else(|| self.rect(id))
    }

    /// Returns the route of messages between two processes.
    pub fn route(&self, from: ProcessId, to: ProcessId) -> Option<&Route> {
        let position = |id: ProcessId| self.ports.iter().position(|(other, _)| *other == id);
        let sender = position(from)?;
        let receiver = position(to)?;
        let route = || {
            let (_, start) = self.ports[sender];
            let (_, end) = self.ports[receiver];
            if from == to {
                return Route::loop_above(start.rect, self.glyph() / 2.0);
            }
            self.row_route(start.rect, end.rect, sender + receiver).unwrap_or_else(|| self.router.route(start, end))
        };
        Some(self.routes.0.get(sender * self.ports.len() + receiver)?.get_or_init(route))
    }

    /// Returns the vertical route between two cards that are rows of equal width, or `None` if they are not. Links with
    /// different numbers get different lanes, counted from the right edge.
    fn row_route(&self, from: Rect, to: Rect, link: usize) -> Option<Route> {
        let pitch = self.reserved.row_link_spacing? * self.scale;
        if (from.width - to.width).abs() > 0.5 || (from.centre.x - to.centre.x).abs() > 0.5 {
            return None;
        }
        let down = (to.centre.y - from.centre.y).signum();
        // The two directions of a link are a little to either side of its lane's middle.
        let lane = as_length(link % (2 * self.cards.len()));
        let x = from.right() - pitch * (lane + 0.5 + 0.2 * down);
        let edge = |rect: Rect, direction: f64| Point { x, y: rect.centre.y + direction * rect.height / 2.0 };
        Some(Route::straight(edge(from, down), edge(to, -down)))
    }

    /// Returns the area that partition lines stay in. In a diagram they keep near the processes, to leave the
    /// rest readable.
    pub(super) fn network_area(&self) -> Rect {
        let view = Rect::from_top_left(0.0, 0.0, self.width, self.height);
        if !self.is_diagram {
            return view;
        }
        let ports = self.ports.iter().map(|(_, port)| port.rect);
        let boxes = self.boxes().chain(&self.reserved.parts).map(|(_, rect)| *rect);
        let Some(processes) = ports.chain(boxes).reduce(Rect::union) else { return view };
        let near = processes.expanded(3.0 * self.glyph());
        let left = near.left().max(0.0);
        let top = near.top().max(self.bar_height - MARGIN_TOP * self.scale).max(0.0);
        Rect::from_top_left(left, top, near.right().min(self.width) - left, near.bottom().min(self.height) - top)
    }

    /// Returns the bounding boxes of all cards and clients.
    pub fn boxes(&self) -> impl Iterator<Item = &(ProcessId, Rect)> + Clone {
        self.cards.iter().chain(&self.clients)
    }

    /// Returns whether a box overlaps a diagram's frames, tables or other content.
    pub fn overlaps_content(&self, rect: Rect) -> bool {
        self.reserved.content.iter().any(|content| content.gap(rect) < 0.0)
    }

    /// Returns the node whose card contains a point.
    pub fn card_at(&self, point: Point) -> Option<ProcessId> {
        self.cards.iter().find(|(_, rect)| rect.contains(point)).map(|(id, _)| *id)
    }
}
