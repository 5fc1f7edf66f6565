//! Topologies: which peers a node can contact.

use consistory_kernel::{ProcessId, choices};
use consistory_scene::{Place, crowd_row, layout};

/// The graph of peers that can contact each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Peers {
    /// A complete graph.
    All,
    /// A square grid, filled row by row as in the large-cluster view. A node has up to four neighbours.
    Grid,
    /// A line: the previous and the next node.
    Line,
    /// A binary tree: the parent and the two children.
    Tree,
}

choices! { Peers {
    All = "all", "epidemics.peers.all";
    Grid = "grid", "epidemics.peers.grid";
    Line = "line", "epidemics.peers.line";
    Tree = "tree", "epidemics.peers.tree";
} }

impl Peers {
    /// Returns the peers of `node` in a cluster of `nodes` nodes, in id order.
    pub fn of(self, node: ProcessId, nodes: u16) -> impl Iterator<Item = ProcessId> {
        (0..self.count(node, nodes)).map(move |place| self.nth(node, nodes, place))
    }

    /// Returns a layout in which neighbours are adjacent.
    pub fn place(self, nodes: u16) -> Place {
        let row = crowd_row(nodes);
        match self {
            Self::All | Self::Line => Place::Rows(vec![nodes]),
            Self::Grid => {
                let full = layout::rows(&vec![row; usize::from(nodes.div_ceil(row))]);
                Place::At(full.into_iter().take(usize::from(nodes)).collect())
            }
            Self::Tree => Place::At(layout::tree(nodes)),
        }
    }

    /// Returns each edge of the topology once. The result is empty for the complete graph.
    pub fn links(self, nodes: u16) -> Vec<(ProcessId, ProcessId)> {
        let of = |node: ProcessId| self.near(node, nodes).into_iter().flatten().map(move |peer| (node, peer));
        (0..nodes).map(ProcessId).flat_map(of).filter(|(node, peer)| node < peer).collect()
    }

    /// Returns the number of peers of `node` in a cluster of `nodes` nodes.
    pub fn count(self, node: ProcessId, nodes: u16) -> u16 {
        match self {
            Self::All => nodes.saturating_sub(1),
            Self::Grid | Self::Line | Self::Tree => {
                u16::try_from(self.near(node, nodes).into_iter().flatten().count()).unwrap_or(0)
            }
        }
    }

    /// Returns the peer at the zero-based `index`, which must be less than [`Self::count`].
    pub fn nth(self, node: ProcessId, nodes: u16, place: u16) -> ProcessId {
        match self {
            Self::All => ProcessId(if place < node.0 { place } else { place + 1 }),
            Self::Grid | Self::Line | Self::Tree => {
                let near = self.near(node, nodes);
                near.into_iter().flatten().nth(usize::from(place)).unwrap_or(node)
            }
        }
    }

    /// Returns the neighbours of a node in a sparse topology. There are at most four.
    fn near(self, ProcessId(node): ProcessId, nodes: u16) -> [Option<ProcessId>; 4] {
        let at = |place: Option<u16>| place.filter(|place| *place < nodes).map(ProcessId);
        match self {
            Self::All => [None; 4],
            Self::Grid => {
                let width = crowd_row(nodes);
                let column = node % width;
                let left = node.checked_sub(1).filter(|_| column > 0);
                let right = node.checked_add(1).filter(|_| column + 1 < width);
                [at(node.checked_sub(width)), at(left), at(right), at(node.checked_add(width))]
            }
            Self::Line => [at(node.checked_sub(1)), at(node.checked_add(1)), None, None],
            Self::Tree => {
                let above = node.checked_sub(1).map(|place| place / 2);
                let below = node.checked_mul(2);
                let (left, right) =
                    (below.and_then(|twice| twice.checked_add(1)), below.and_then(|twice| twice.checked_add(2)));
                [at(above), at(left), at(right), None]
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Peers;
    use consistory_kernel::ProcessId;

    fn peers(of: Peers, node: u16, nodes: u16) -> Vec<u16> {
        of.of(ProcessId(node), nodes).map(|peer| peer.0).collect()
    }

    #[test]
    fn a_node_knows_its_neighbours() {
        assert_eq!(peers(Peers::All, 1, 4), [0, 2, 3]);
        assert_eq!(peers(Peers::Line, 0, 4), [1]);
        assert_eq!(peers(Peers::Line, 3, 4), [2]);
        assert_eq!(peers(Peers::Grid, 12, 25), [7, 11, 13, 17]);
        assert_eq!(peers(Peers::Grid, 4, 25), [3, 9]);
        assert_eq!(peers(Peers::Grid, 5, 7), [2, 4], "the last row of a square need not be full");
        assert_eq!(peers(Peers::Tree, 0, 7), [1, 2]);
        assert_eq!(peers(Peers::Tree, 2, 6), [0, 5]);
        assert_eq!(peers(Peers::All, 0, 1), [0; 0]);
    }

    fn rows(of: Peers, nodes: u16) -> Vec<u16> {
        let mut scene = consistory_scene::Scene::default();
        scene.arrange(of.place(nodes));
        scene.rows
    }

    #[test]
    fn neighbours_stand_near_each_other() {
        assert_eq!(rows(Peers::All, 9), [9]);
        assert_eq!(rows(Peers::Line, 9), [9]);
        assert_eq!(rows(Peers::Grid, 7), [3, 3, 1]);
        assert_eq!(rows(Peers::Tree, 9), [1, 2, 4, 2]);
        let pairs = |of: Peers, nodes| of.links(nodes).iter().map(|(one, other)| (one.0, other.0)).collect::<Vec<_>>();
        assert_eq!(pairs(Peers::All, 9), []);
        assert_eq!(pairs(Peers::Line, 3), [(0, 1), (1, 2)]);
        assert_eq!(pairs(Peers::Tree, 4), [(0, 1), (0, 2), (1, 3)]);
        assert_eq!(Peers::Grid.links(25).len(), 40);
    }

    /// An update can only reach every node in a connected graph, and a contacted node must know its initiator.
    #[test]
    fn neighbours_are_mutual_and_hang_together() {
        for of in [Peers::All, Peers::Grid, Peers::Line, Peers::Tree] {
            for nodes in 1..=40 {
                let mut reached = vec![false; usize::from(nodes)];
                let mut next = vec![0_u16];
                while let Some(node) = next.pop() {
                    if !core::mem::replace(&mut reached[usize::from(node)], true) {
                        let known = peers(of, node, nodes);
                        assert!(
                            known.iter().all(|peer| peers(of, *peer, nodes).contains(&node)),
                            "{of:?} {node}/{nodes}"
                        );
                        next.extend(known);
                    }
                }
                assert!(reached.iter().all(|reached| *reached), "{of:?} of {nodes}");
            }
        }
    }
}
