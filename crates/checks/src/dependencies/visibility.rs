//! Atomic visibility of writes to registers, whose order no read reveals.
//!
//! A transaction that reads one write of another must see that one's other writes, or later versions. Each version that
//! it reads instead must therefore be later. The history has atomic visibility exactly if these orders, and the reads,
//! have no cycle: Biswas and Enea, "On the Complexity of Checking Transactional Consistency" (OOPSLA 2019).

use super::cycles::CYCLE_SEARCH_EDGES;
use super::graph::{Edge, Edges, Graph, Kind, Shape};
use super::infer::Dependencies;
use super::updates::{last_update, reads};
use crate::isolation::Level;
use crate::{Action, Anomaly, Evidence, Phenomenon, Step, TransactionId, Value};
use std::collections::BTreeMap;

/// Two reads of one transaction, from which follows that the writer of `seen` wrote `other`'s key before its writer.
struct Forced<'a, 'h> {
    seen: &'a Edge<'h>,
    other: &'a Edge<'h>,
    /// What the writer of `seen` wrote to the key of `other`.
    written: &'h Value,
}

impl<'h> Dependencies<'h> {
    /// Finds a read that is fractured unless versions are ordered in a way that makes another one fractured. Returns it
    /// with all transactions that prove this.
    pub(super) fn fractured_in_every_order(&self, level: Level) -> Option<(Anomaly, Vec<TransactionId>)> {
        let forced = self.forced_orders(level);
        let mut edges = Edges::new(self.found.edges.txns);
        edges.nodes = self.found.edges.nodes;
        // The index of such an edge is that of its reason.
        edges.all.extend(forced.iter().map(Forced::edge));
        let flows = |edge: &&Edge<'h>| matches!(edge.kind, Kind::WriteRead | Kind::WriteWrite);
        edges.all.extend(self.found.edges.all.iter().filter(flows));
        let graph = Graph::new(&edges, Shape::Instants, |_| true);
        let cycle = graph.cycle(&graph.components(), |edge| edge.is_assumed, CYCLE_SEARCH_EDGES)?;

        let reasons = || cycle.iter().filter_map(|number| forced.get(*number as usize));
        let members = cycle.iter().map(|number| edges.all[*number as usize].from).filter(|node| *node < edges.txns);
        let readers = reasons().map(|reason| reason.seen.to);
        let mut transactions: Vec<_> = members.chain(readers).map(|txn| self.found.txn_id(txn)).collect();
        transactions.sort_unstable();
        transactions.dedup();
        Some((self.fractured(reasons().next()?)?, transactions))
    }

    fn forced_orders(&self, level: Level) -> Vec<Forced<'_, 'h>> {
        let mut by_reader: BTreeMap<u32, Vec<&Edge<'h>>> = BTreeMap::new();
        for edge in self.write_read_edges() {
            by_reader.entry(edge.to).or_default().push(edge);
        }
        let mut forced = Vec::new();
        for (reader, mut edges) in by_reader {
            let mut positions = BTreeMap::new();
            for (position, (key, value)) in reads(self.txns[reader as usize].operation).enumerate() {
                positions.entry((Some(key), Some(value))).or_insert(position);
            }
            edges.sort_by_key(|edge| positions.get(&(edge.key, edge.first)));
            // One read of a writer shows as much as several.
            let mut first_reads = BTreeMap::new();
            for (index, edge) in edges.iter().enumerate() {
                first_reads.entry(edge.from).or_insert(index);
            }
            for index in first_reads.into_values() {
                let others = if level == Level::MonotonicAtomicView { &edges[index..] } else { &edges[..] };
                forced.extend(others.iter().filter_map(|other| self.forced_order(edges[index], other)));
            }
        }
        forced
    }

    fn forced_order<'a>(&self, seen: &'a Edge<'h>, other: &'a Edge<'h>) -> Option<Forced<'a, 'h>> {
        let writer = self.txns[seen.from as usize].operation;
        let Action::Write(_, written) = last_update(writer, other.key?)? else { return None };
        (other.from != seen.from).then_some(Forced { seen, other, written })
    }

    /// Describes the fractured read that results if the order is not as forced.
    fn fractured(&self, Forced { seen, other, written }: &Forced<'_, 'h>) -> Option<Anomaly> {
        let writer = self.found.txn_id(seen.from);
        let reader = self.found.txn_id(seen.to);
        let read = Evidence::Read { key: seen.key?.clone(), value: seen.first?.clone() };
        let missed = Evidence::Supposed {
            key: other.key?.clone(),
            is_read: true,
            first: other.first?.clone(),
            second: (*written).clone(),
        };
        let steps = vec![Step { from: writer, to: reader, tie: read }, Step { from: reader, to: writer, tie: missed }];
        Some(Anomaly { phenomenon: Phenomenon::ReadSkew, in_real_time: false, steps })
    }
}

impl<'h> Forced<'_, 'h> {
    fn edge(&self) -> Edge<'h> {
        Edge {
            from: self.seen.from,
            to: self.other.from,
            kind: Kind::WriteWrite,
            key: self.other.key,
            first: Some(self.written),
            second: self.other.first,
            is_assumed: true,
        }
    }
}
