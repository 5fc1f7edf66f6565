//! Dependency graphs: strongly connected components, shortest cycles and topological orders, all without recursion.
//!
//! A many-to-many dependency, such as from every completed transaction to every later one, goes through an auxiliary
//! node that is not a transaction. This keeps the graph linear in the size of the history.

use crate::Value;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// The kind of a dependency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// The first wrote an earlier version than the second.
    WriteWrite,
    /// The second read what the first wrote.
    WriteRead,
    /// The first read a version that the second overwrote.
    ReadWrite,
    /// The first completed before the second was invoked.
    RealTime,
}

/// A dependency edge: `from` precedes `to`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Link<'h> {
    pub(super) from: u32,
    pub(super) to: u32,
    pub(super) kind: Kind,
    pub(super) key: Option<&'h Value>,
    /// The value that the first transaction wrote or read.
    pub(super) first: Option<&'h Value>,
    /// The value that the second transaction wrote.
    pub(super) second: Option<&'h Value>,
    /// Whether the edge is assumed: it holds only in some version orders.
    pub(super) is_supposed: bool,
}

/// Transactions, auxiliary nodes, and the edges between them.
#[derive(Clone, Debug, Default)]
pub(super) struct Links<'h> {
    /// Nodes below this number are transactions.
    pub(super) txns: u32,
    /// Nodes from `txns` up to this number are auxiliary.
    pub(super) nodes: u32,
    pub(super) all: Vec<Link<'h>>,
}

impl<'h> Links<'h> {
    pub(super) fn new(txns: u32) -> Self {
        Self { txns, nodes: txns, all: Vec::new() }
    }

    pub(super) fn passage(&mut self) -> u32 {
        self.nodes += 1;
        self.nodes - 1
    }

    /// Adds an edge, unless it is a self-loop.
    pub(super) fn add(&mut self, link: Link<'h>) {
        if link.from != link.to {
            self.all.push(link);
        }
    }
}

/// How transactions map to graph nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    /// One node per transaction, which takes effect atomically.
    Instants,
    /// Two nodes per transaction: it reads at its start and writes at its end. Dependencies lead from an end to a
    /// start, anti-dependencies from a start to an end. A cycle then has no two adjacent anti-dependencies, which is
    /// what snapshot isolation forbids (Cerone and Gotsman 2016, theorem 4.1).
    Snapshots,
}

impl Shape {
    /// Returns the node at which a transaction reads. Numbers from `txns` up are auxiliary nodes.
    pub(super) fn start(self, node: u32, txns: u32) -> u32 {
        if self == Self::Instants || node < txns { node } else { node + txns }
    }

    /// Returns the node at which a transaction writes.
    pub(super) fn end(self, node: u32, txns: u32) -> u32 {
        if self == Self::Instants { node } else { node + txns }
    }

    /// Returns the transaction that a node belongs to, if any.
    pub(super) fn txn(self, node: u32, txns: u32) -> Option<u32> {
        let txn = if self == Self::Snapshots && node >= txns { node - txns } else { node };
        (txn < txns).then_some(txn)
    }

    /// Returns the nodes that an edge connects.
    pub(super) fn ends(self, link: &Link<'_>, txns: u32) -> (u32, u32) {
        if link.kind == Kind::ReadWrite {
            (self.start(link.from, txns), self.end(link.to, txns))
        } else {
            (self.end(link.from, txns), self.start(link.to, txns))
        }
    }
}

/// The number used for the edge from a transaction's start to its end.
pub(super) const WITHIN: u32 = u32::MAX;

/// The strongly connected components of a graph.
pub(super) struct Components {
    /// The component of each node.
    of: Vec<u32>,
    /// The number of nodes in each component.
    sizes: Vec<u32>,
}

impl Components {
    /// Returns whether the graph has a cycle. There are no self-loops, so a cycle means a component with several nodes.
    pub(super) fn has_cycles(&self) -> bool {
        self.sizes.len() < self.of.len()
    }
}

/// A subset of the edges, in compressed sparse row form.
pub(super) struct Graph<'l, 'h> {
    links: &'l Links<'h>,
    shape: Shape,
    /// The offset of each node's outgoing edges.
    offsets: Vec<u32>,
    /// The target node and the number of each edge.
    edges: Vec<(u32, u32)>,
}

impl<'l, 'h> Graph<'l, 'h> {
    pub(super) fn new(links: &'l Links<'h>, shape: Shape, has: impl Fn(&Link<'h>) -> bool) -> Self {
        let within =
            (0..if shape == Shape::Snapshots { links.txns } else { 0 }).map(|txn| (txn, txn + links.txns, WITHIN));
        let chosen = links.all.iter().zip(0..).filter(|(link, _)| has(link));
        let ends = |(link, number)| {
            let (from, to) = shape.ends(link, links.txns);
            (from, to, number)
        };
        let edges = within.chain(chosen.map(ends)).collect();
        let nodes = links.nodes + if shape == Shape::Snapshots { links.txns } else { 0 };
        Self::of(links, shape, nodes, edges)
    }

    /// Builds a graph from (source, target, edge number) triples.
    fn of(links: &'l Links<'h>, shape: Shape, nodes: u32, edges: Vec<(u32, u32, u32)>) -> Self {
        // Counting sort by source node.
        let mut offsets = vec![0; nodes as usize + 2];
        for (from, _, _) in &edges {
            offsets[*from as usize + 2] += 1;
        }
        for node in 2..offsets.len() {
            offsets[node] += offsets[node - 1];
        }
        let mut sorted = vec![(0, 0); edges.len()];
        for (from, to, link) in edges {
            let place = &mut offsets[from as usize + 1];
            sorted[*place as usize] = (to, link);
            *place += 1;
        }
        offsets.pop();
        Self { links, shape, offsets, edges: sorted }
    }

    /// Returns the graph with every edge reversed.
    pub(super) fn reversed(&self) -> Self {
        let nodes = u32::try_from(self.count()).unwrap_or(u32::MAX);
        let edges = (0..nodes).flat_map(|from| self.edges_of(from).iter().map(move |(to, link)| (*to, from, *link)));
        Self::of(self.links, self.shape, nodes, edges.collect())
    }

    /// Returns the nodes that an edge connects.
    fn ends(&self, link: &Link<'_>) -> (u32, u32) {
        self.shape.ends(link, self.links.txns)
    }

    fn count(&self) -> usize {
        self.offsets.len() - 1
    }

    /// Returns the target and the number of each edge out of `node`.
    pub(super) fn edges_of(&self, node: u32) -> &[(u32, u32)] {
        &self.edges[self.offsets[node as usize] as usize..self.offsets[node as usize + 1] as usize]
    }

    /// Returns whether an edge only continues a step: it leaves an auxiliary node, or joins a transaction's start and
    /// end.
    fn goes_on(&self, link: u32) -> bool {
        link == WITHIN || self.links.all[link as usize].from >= self.links.txns
    }

    /// Computes the strongly connected components (Tarjan 1972).
    pub(super) fn components(&self) -> Components {
        const OPEN: u32 = u32::MAX;
        let count = self.count();
        let (mut component, mut sizes) = (vec![OPEN; count], Vec::new());
        // An index of 0 marks an unvisited node.
        let (mut index, mut low) = (vec![0_u32; count], vec![0_u32; count]);
        let (mut visited, mut stack) = (0, Vec::new());
        let mut path: Vec<(u32, u32)> = Vec::new();
        for root in 0..u32::try_from(count).unwrap_or(u32::MAX) {
            if index[root as usize] != 0 {
                continue;
            }
            path.push((root, 0));
            while let Some((node, next)) = path.last_mut() {
                let at = *node as usize;
                if *next == 0 {
                    visited += 1;
                    (index[at], low[at]) = (visited, visited);
                    stack.push(*node);
                }
                if let Some((to, _)) = self.edges_of(*node).get(*next as usize) {
                    *next += 1;
                    let target = *to as usize;
                    if index[target] == 0 {
                        path.push((*to, 0));
                    } else if component[target] == OPEN {
                        low[at] = low[at].min(index[target]);
                    }
                    continue;
                }
                path.pop();
                if let Some((parent, _)) = path.last() {
                    low[*parent as usize] = low[*parent as usize].min(low[at]);
                }
                if low[at] == index[at] {
                    let number = u32::try_from(sizes.len()).unwrap_or(u32::MAX);
                    let size =
                        stack.iter().rev().position(|member| *member as usize == at).map_or(1, |place| place + 1);
                    for member in stack.drain(stack.len() - size..) {
                        component[member as usize] = number;
                    }
                    sizes.push(u32::try_from(size).unwrap_or(u32::MAX));
                }
            }
        }
        Components { of: component, sizes }
    }

    /// Returns whether both ends of an edge are in the same component.
    pub(super) fn is_inside(&self, components: &Components, link: &Link<'_>) -> bool {
        let (from, to) = self.ends(link);
        components.of[from as usize] == components.of[to as usize]
    }

    /// Returns a topological order that always picks the ready node with the lowest `rank`, or `None` if there is a
    /// cycle.
    pub(super) fn order(&self, rank: impl Fn(u32) -> u32) -> Option<Vec<u32>> {
        let mut waits_for = vec![0_u32; self.count()];
        for (to, _) in &self.edges {
            waits_for[*to as usize] += 1;
        }
        let free = (0..).zip(&waits_for).filter(|(_, count)| **count == 0);
        let mut open: BinaryHeap<Reverse<(u32, u32)>> = free.map(|(node, _)| Reverse((rank(node), node))).collect();
        let mut order = Vec::with_capacity(self.count());
        while let Some(Reverse((_, node))) = open.pop() {
            order.push(node);
            for (to, _) in self.edges_of(node) {
                waits_for[*to as usize] -= 1;
                if waits_for[*to as usize] == 0 {
                    open.push(Reverse((rank(*to), *to)));
                }
            }
        }
        (order.len() == self.count()).then_some(order)
    }

    /// Returns the edges of a shortest cycle that starts with an edge selected by `through`, visiting at most `fuel`
    /// edges. Components are searched smallest first, and the search stops after the first one with a cycle.
    pub(super) fn cycle(
        &self,
        components: &Components,
        through: impl Fn(&Link<'h>) -> bool,
        mut patience: u64,
    ) -> Option<Vec<u32>> {
        let candidate = |(link, number): (&Link<'h>, u32)| {
            let is_candidate = link.from < self.links.txns && through(link) && self.is_inside(components, link);
            let of = components.of[self.ends(link).0 as usize];
            is_candidate.then(|| (components.sizes[of as usize], of, number))
        };
        let mut candidates: Vec<(u32, u32, u32)> = self.links.all.iter().zip(0..).filter_map(candidate).collect();
        candidates.sort_unstable();
        let mut search = Search::new(self.count());
        let mut best: Option<(u32, u32, Vec<u32>)> = None;
        for (_, of, number) in candidates {
            let below = best.as_ref().map_or(u32::MAX, |(length, _, _)| *length);
            let is_done = below <= 2 || best.as_ref().is_some_and(|(_, found_in, _)| *found_in != of);
            if is_done || patience == 0 {
                break;
            }
            let (from, to) = self.ends(&self.links.all[number as usize]);
            if let Some((steps, mut path)) = search.path(self, &components.of, (to, from), below - 1, &mut patience) {
                path.insert(0, number);
                best = Some((steps + 1, of, path));
            }
        }
        best.map(|(_, _, path)| path)
    }
}

impl<'h> Graph<'_, 'h> {
    /// Returns any cycle, if there is one.
    pub(super) fn any_cycle(&self) -> Option<Vec<Link<'h>>> {
        let Components { of, .. } = self.components();
        let nodes = (0..).zip(&of).take(self.count());
        let edges = nodes.flat_map(|(from, _)| self.edges_of(from).iter().map(move |(to, link)| (from, *to, *link)));
        let is_inside = |(from, to, link): &(u32, u32, u32)| *link != WITHIN && of[*from as usize] == of[*to as usize];
        let (from, to, link) = edges.into_iter().find(is_inside)?;
        let (_, way) = Search::new(self.count()).path(self, &of, (to, from), u32::MAX, &mut u64::MAX.clone())?;
        Some([link].iter().chain(&way).map(|number| self.links.all[*number as usize]).collect())
    }
}

/// Breadth-first search. Marks carry a round number, so they need no clearing between searches.
struct Search {
    seen: Vec<u32>,
    round: u32,
    /// For each node: its distance in steps, its predecessor, and the edge that reached it.
    came: Vec<(u32, u32, u32)>,
}

impl Search {
    fn new(nodes: usize) -> Self {
        Self { seen: vec![0; nodes], round: 0, came: vec![(0, 0, 0); nodes] }
    }

    /// Returns the length and edges of a shortest path within a component, if it has fewer than `below` steps.
    fn path(
        &mut self,
        graph: &Graph<'_, '_>,
        component: &[u32],
        (from, to): (u32, u32),
        below: u32,
        patience: &mut u64,
    ) -> Option<(u32, Vec<u32>)> {
        self.round += 1;
        let mut open = VecDeque::from([(from, 0)]);
        self.seen[from as usize] = self.round;
        self.came[from as usize] = (0, from, WITHIN);
        while let Some((node, steps)) = open.pop_front() {
            if steps > self.came[node as usize].0 {
                continue;
            }
            if node == to || steps >= below {
                break;
            }
            for (next, link) in graph.edges_of(node) {
                *patience = patience.saturating_sub(1);
                if component[*next as usize] != component[node as usize] {
                    continue;
                }
                let goes_on = graph.goes_on(*link);
                let steps = steps + u32::from(!goes_on);
                if self.seen[*next as usize] == self.round && self.came[*next as usize].0 <= steps {
                    continue;
                }
                self.seen[*next as usize] = self.round;
                self.came[*next as usize] = (steps, node, *link);
                if goes_on { open.push_front((*next, steps)) } else { open.push_back((*next, steps)) }
            }
            if *patience == 0 {
                return None;
            }
        }
        if self.seen[to as usize] != self.round || self.came[to as usize].0 >= below {
            return None;
        }
        let length = self.came[to as usize].0;
        let (mut path, mut node) = (Vec::new(), to);
        while node != from {
            let (_, before, link) = self.came[node as usize];
            if link != WITHIN {
                path.push(link);
            }
            node = before;
        }
        path.reverse();
        Some((length, path))
    }
}
