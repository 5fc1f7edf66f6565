//! The figure of a program's run. A small cluster is drawn as Raft's logs or as cards (boxes with each
//! node's state) on a ring, and a larger cluster as a grid of discs, one for each node.

use super::{Host, Node};
use crate::contract::abridged;
use crate::raft::figure;
use crate::script::Shown;
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Arrangement, Block, CardDetail, Diagram, Mesh, Peer};
use consistory_scene::layout::Point;
use consistory_scene::{Placement, Text, Tone};

/// The greatest number of servers whose cards fit a ring on a phone.
const CARDS_MAX: u16 = 9;
/// The greatest length of the state on a disc, in characters.
const STATE_MAX: usize = 10;

/// Returns the nodes' positions if there are too many for cards. Nodes that are neighbours in the topology `grid`
/// are drawn next to each other.
pub(super) fn grid(world: &World<Host>) -> Option<Placement> {
    let servers = world.config().options.nodes;
    if servers <= CARDS_MAX {
        return None;
    }
    // The square root, rounded up.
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
    Diagram::new(Block::column([Mesh::new(peers, []).discs().into(), Block::client_names()])).cards(CardDetail::Name)
}

impl Shown {
    /// Returns the number to show on a node's disc: the term, or else the value of its first field if that is a whole
    /// number.
    fn number(&self) -> Option<u32> {
        self.term.or_else(|| {
            let (_, first_value) = self.fields.first()?;
            first_value.parse().ok()
        })
    }

    /// Returns the node's disc. A leader is filled. In a program without roles, the nodes with the
    /// `highest` number are filled instead, which shows how an update spreads.
    fn peer(&self, id: ProcessId, highest: Option<u32>) -> Peer {
        let mut peer = Peer::new(id);
        if let Some(number) = self.number() {
            peer = peer.number(number);
        }
        // A node without a role is captioned with the name of its first field.
        if let Some(state) = self.role.as_ref().or(self.fields.first().map(|(name, _)| name)) {
            peer = peer.state(Text::plain(abridged(state, STATE_MAX)));
        }
        let is_ahead = self.role.is_none() && highest.is_some_and(|highest| highest > 0) && self.number() == highest;
        if is_ahead || self.has_role("leader") {
            // Each term has its own colour. A program without terms gets the colour of term 1.
            let term = self.term.unwrap_or(1);
            peer = peer.filled(Tone::nth(term.into()));
        }
        peer
    }
}
