//! The view model: plain data that describes what to draw, such as node cards, messages, partitions and text.
//!
//! **Library.** Programs may depend on it.
//!
//! A [`Scene`] is built from a world once per step. It contains no protocol types, colours, pixels or translated
//! strings: a [`Tone`] is a semantic colour, and a [`Text`] is a word key with arguments. A [`diagram::Diagram`] adds
//! the protocol's textbook figure, and [`figure::Figure`] lays out both for a viewport.
//!
//! # Example
//!
//! Lay out four nodes on a ring, and route a message from the top one to the bottom one.
//!
//! ```
//! use consistory_kernel::ProcessId;
//! use consistory_scene::{Rect, Route, layout};
//!
//! let stage = Rect::from_top_left(0.0, 0.0, 800.0, 600.0);
//! let cards = [0, 1, 2, 3].map(|id| {
//!     let centre = stage.on_ring(layout::ring(usize::from(id), 4), 0.7);
//!     (ProcessId(id), Rect { centre, width: 120.0, height: 80.0 })
//! });
//!
//! let route = Route::between(stage, &cards.iter(), (ProcessId(0), ProcessId(2)), 6.0).expect("both cards exist");
//! let halfway = route.at(0.5);
//! assert!(cards.iter().all(|(_, card)| !card.contains(halfway)));
//! ```

#![forbid(unsafe_code)]

mod card;
pub mod chart;
mod description;
pub mod diagram;
pub mod figure;
mod flight;
mod graphics;
pub mod key;
mod large_cluster;
pub mod layout;
mod message;
mod metric;
mod placement;
mod rect;
mod route;
pub mod sort;
mod step;
mod text;
mod views;
mod widget;

pub use card::{
    Card, Cell, Client, ClientOperation, Emphasis, Field, Gauge, Health, OperationState, QuorumProgress, Strip,
    StripKind, TimerArc,
};
pub use flight::{Fate, Flight, LegendEntry, Shape, Sign};
pub use graphics::{as_length, floor_count, round_to_u64, to_f64};
pub use large_cluster::{
    Bar, BarChart, ColourScheme, Curve, FeaturedPath, LARGE_CLUSTER_MIN, LargeCluster, NodeGlyph, NodeStyle, Traffic,
    grid_width,
};
pub use message::{Delivery, LogContent, Loss, Message};
pub use metric::Metric;
pub use placement::{KeyRing, KeyRingGeometry, Placement};
pub use rect::{Rect, length};
pub use route::Route;
pub use text::{Arg, IntoArg, Text, Tone, Translate};
pub use views::{
    Band, Board, BranchLine, Check, CheckState, Expectation, FeedLine, Inspection, LogKind, Matrix, MatrixRow,
    Severity, Subject, TimelineMark, TimelineView,
};
pub use widget::{Editor, LineStyle, Plot, Table, Widget};

use consistory_kernel::{ProcessId, ProcessStatus};

/// The most nodes that a node's view has room for.
const NODE_VIEW_NODES_MAX: usize = 9;

/// The contents of the cluster view between two steps.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    /// Node cards in the order of [`Scene::places`].
    pub cards: Vec<Card>,
    /// The number of nodes in each row, from the top. A single row is drawn as a ring.
    pub rows: Vec<u16>,
    /// Explicit node positions; empty if the nodes are evenly spaced in their rows.
    pub points: Vec<layout::Point>,
    /// The hash ring, if positions on the ring are hash values.
    pub key_ring: Option<KeyRing>,
    /// The nodes of a cluster that is too large for cards. If set, [`Scene::cards`] holds only noteworthy nodes and
    /// [`Scene::flights`] only client traffic.
    pub crowd: Option<LargeCluster>,
    /// The counts of a large cluster's messages that are not in [`Scene::flights`].
    pub traffic: Traffic,
    /// Clients, drawn outside the ring.
    pub clients: Vec<Client>,
    /// Messages in flight, oldest first.
    pub flights: Vec<Flight>,
    /// The edges of the topology, each pair once; empty for a full mesh or a large cluster.
    pub links: Vec<(ProcessId, ProcessId)>,
    /// Flapping links as `(from, to)`, whether currently up or down.
    pub flapping: Vec<(ProcessId, ProcessId)>,
    /// Links with their own latency, which is given in scenario notation.
    pub late: Vec<(ProcessId, ProcessId, String)>,
    /// Links that are cut one way: `(from, to)`. A link cut both ways appears twice.
    pub cuts: Vec<(ProcessId, ProcessId)>,
    /// The groups of the current partition; empty if there is none. A process in no group is isolated.
    pub groups: Vec<Vec<ProcessId>>,
    /// The number of disabled protocol rules.
    pub rules_off: usize,
    /// Whether nodes may leave and join.
    pub is_open: bool,
}

impl Scene {
    /// Returns whether the nodes are laid out on a ring, as they are when all have the same role.
    pub(crate) fn is_ring(&self) -> bool {
        self.rows.len() <= 1 && self.points.is_empty()
    }

    /// Returns the card positions: clockwise from 12 o'clock on a ring, or left to right in rows.
    pub fn positions(&self) -> Vec<layout::Point> {
        if self.is_ring() {
            let count = self.cards.len();
            return (0..count).map(|index| layout::ring(index, count)).collect();
        }
        if self.points.is_empty() { layout::rows(&self.rows) } else { self.points.clone() }
    }

    /// Applies a protocol's layout.
    pub fn arrange(&mut self, placement: Placement) {
        match placement {
            Placement::Rows(rows) => self.rows = rows,
            Placement::Ring(ring) => {
                sort::by_key(&mut self.cards, |card| ring.nodes.get(card.id.index()));
                self.key_ring = Some(ring);
            }
            Placement::At(points) => {
                // Consecutive points with the same y coordinate form a row.
                let rows = points.chunk_by(|one, next| one.y.to_bits() == next.y.to_bits());
                self.rows = rows.map(|row| u16::try_from(row.len()).unwrap_or(u16::MAX)).collect();
                self.points = points;
            }
        }
    }

    /// Returns the card of a node.
    pub fn card(&self, id: ProcessId) -> Option<&Card> {
        self.cards.iter().find(|card| card.id == id)
    }

    pub(crate) fn node_ids(&self) -> impl Iterator<Item = ProcessId> {
        self.cards.iter().map(|card| card.id)
    }

    pub(crate) fn client_ids(&self) -> impl Iterator<Item = ProcessId> {
        self.clients.iter().map(|client| client.id)
    }

    /// Returns whether the cluster is small enough to be viewed as one of its nodes sees it.
    pub fn has_node_views(&self) -> bool {
        self.crowd.is_none() && self.cards.len() <= NODE_VIEW_NODES_MAX
    }

    /// Returns the node with this name, if its view can be shown.
    pub fn viewer_named(&self, name: &str) -> Option<ProcessId> {
        let card = self.cards.iter().find(|card| card.name.eq_ignore_ascii_case(name))?;
        self.has_node_views().then_some(card.id)
    }

    /// Returns the name of a node that has a card, or of a client.
    pub(crate) fn name(&self, id: ProcessId) -> Option<&String> {
        let client = || self.clients.iter().find(|client| client.id == id).map(|client| &client.name);
        self.card(id).map(|card| &card.name).or_else(client)
    }

    /// Returns a node's status, or `None` for a client. In a large cluster, a paused node without a card is reported as
    /// up.
    pub fn status(&self, id: ProcessId) -> Option<ProcessStatus> {
        let in_large_cluster = || {
            let cluster = self.crowd.as_ref()?;
            let style = cluster.looks.get(usize::from(*cluster.nodes.get(id.index())?))?;
            Some(match style.sign {
                NodeGlyph::Cross => ProcessStatus::Crashed,
                NodeGlyph::Gap => ProcessStatus::Absent,
                NodeGlyph::Point | NodeGlyph::Hollow | NodeGlyph::Full | NodeGlyph::Small => ProcessStatus::Up,
            })
        };
        self.card(id).map(|card| card.status).or_else(in_large_cluster)
    }

    /// Returns the groups of the partition, followed by one for each node that is in none. Empty without a partition.
    pub fn sides(&self) -> Vec<Vec<ProcessId>> {
        let is_grouped = |id: &ProcessId| self.groups.is_empty() || self.groups.iter().any(|group| group.contains(id));
        let isolated = self.node_ids().filter(|id| !is_grouped(id));
        self.groups.iter().cloned().chain(isolated.map(|id| vec![id])).collect()
    }

    /// Returns the message with this id, if it is still in flight.
    pub fn flight(&self, id: consistory_kernel::MessageId) -> Option<&Flight> {
        self.flights.iter().find(|flight| flight.id == id)
    }
}

/// Returns whether the [sides](Scene::sides) of a partition separate two processes. A client on no side reaches
/// everyone.
pub fn separates(sides: &[Vec<ProcessId>], one: ProcessId, other: ProcessId) -> bool {
    let has_side = |id| sides.iter().any(|side| side.contains(&id));
    has_side(one) && has_side(other) && !sides.iter().any(|side| side.contains(&one) && side.contains(&other))
}

/// Returns whether a process is in more than one group of a partition.
fn groups_overlap(groups: &[Vec<ProcessId>]) -> bool {
    let is_repeated =
        |(index, group): (usize, &Vec<ProcessId>)| groups[..index].iter().flatten().any(|id| group.contains(id));
    groups.iter().enumerate().any(is_repeated)
}
