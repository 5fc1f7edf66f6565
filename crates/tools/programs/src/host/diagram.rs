//! The figure of a program's run. It has one of three forms:
//!
//! - A small cluster that reports Raft state and uses no services is drawn as one log for each node.
//! - Any other small cluster is a ring of cards. A card is a box with a node's state.
//! - A large cluster is a grid with one disc for each node.

use super::{Host, Node};
use crate::raft::figure;
use crate::script::Shown;
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Arrangement, Block, CardDetail, Diagram, Mesh, Peer};
use consistory_scene::layout::Point;
use consistory_scene::{Placement, Text, Tone};

/// The greatest number of servers whose cards fit a ring on a phone.
const CARDS_MAX: u16 = 9;
/// The greatest length of the state on a disc, in characters.
const STATE_MAX: usize = 10;

/// Places the nodes of a large cluster in a square grid, or returns `None` for a small cluster. The layout matches the
/// network topology named `grid`, so that neighbours in that topology are drawn next to each other.
pub(super) fn grid(world: &World<Host>) -> Option<Placement> {
    let servers = world.config().options.nodes;
    if servers <= CARDS_MAX {
        return None;
    }
    // The side of the smallest square that holds all servers: the square root, rounded up.
    let side = (servers - 1).isqrt() + 1;
    let point = |index: u16| Point { x: (index % side).into(), y: (index / side).into() };
    Some(Placement::At((0..world.node_count()).map(point).collect()))
}

pub(super) fn diagram(cx: &DiagramContext<'_, Host>) -> Diagram {
    let world = cx.world;
    if world.config().options.nodes <= CARDS_MAX {
        if world.monitor().raft.is_active() && !world.config().has_services {
            return Diagram::new(figure::logs(cx)).arranged(Arrangement::Rows);
        }
        return Diagram::new(Block::cluster());
    }
    let ids = (0..world.node_count()).map(ProcessId);
    // `Shown` is what a node's program has displayed with `node.show`.
    let shown = |id| world.node(id).and_then(Node::server).map(|server| &server.shown);
    let highest = ids.clone().filter_map(|id| shown(id)?.number()).max();
    let peers = ids.map(|id| shown(id).map_or(Peer::new(id), |shown| shown.peer(id, highest)));
    let no_connections = [];
    let discs = Mesh::new(peers, no_connections).discs();
    let discs_above_clients = Block::column([discs.into(), Block::client_names()]);
    Diagram::new(discs_above_clients).cards(CardDetail::Name)
}

impl Shown {
    /// Returns the number to show on a node's disc: the term, or else the value of its first field if that is a whole
    /// number.
    fn number(&self) -> Option<u32> {
        self.term.or_else(|| self.fields.first().and_then(|(_, value)| value.parse().ok()))
    }

    /// Returns the node's disc. `highest` is the highest number on any disc.
    ///
    /// A leader's disc is filled with colour. In a program without roles, the discs with the highest number are filled
    /// instead, which shows how an update spreads.
    fn peer(&self, id: ProcessId, highest: Option<u32>) -> Peer {
        let mut peer = Peer::new(id);
        if let Some(number) = self.number() {
            peer = peer.number(number);
        }
        // The caption is the node's role. Without a role, it is the name of the node's first field.
        if let Some(state) = self.role.as_ref().or(self.fields.first().map(|(name, _)| name)) {
            peer = peer.state(Text::plain(shortened(state, STATE_MAX)));
        }
        // While all numbers are still 0, no node is ahead.
        let has_highest_number = highest.is_some_and(|highest| highest > 0) && self.number() == highest;
        let is_ahead = self.role.is_none() && has_highest_number;
        if is_ahead || self.has_role("leader") {
            // Each term has its own colour. A program without terms gets the colour of term 1.
            let term = self.term.unwrap_or(1);
            peer = peer.filled(Tone::nth(term.into()));
        }
        peer
    }
}
