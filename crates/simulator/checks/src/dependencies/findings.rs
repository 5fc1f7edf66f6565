//! Accumulates what the keys reveal: dependency edges, anomalies, and versions whose order is unknown.

use super::graph::{Edge, Edges, Kind};
use crate::Value;
use crate::anomaly::{Anomaly, Evidence, Phenomenon, Step, TransactionId};
use std::collections::BTreeMap;

/// A version of a key whose position in the version order is unknown.
#[derive(Clone, Debug)]
pub(super) struct Version<'h> {
    pub(super) writer: u32,
    pub(super) value: &'h Value,
    /// The transactions that read it, excluding its writer.
    pub(super) readers: Vec<u32>,
}

/// The results of analysing the keys.
#[derive(Debug, Default)]
pub(super) struct Findings<'h> {
    pub(super) edges: Edges<'h>,
    /// At most one anomaly of each kind, excluding cycles.
    pub(super) anomalies: Vec<Anomaly>,
    /// The unordered versions of each key that has several.
    pub(super) open: Vec<(&'h Value, Vec<Version<'h>>)>,
    /// For each list, the transaction with the longest read, which reveals the order of the elements.
    pub(super) order_readers: BTreeMap<&'h Value, u32>,
    /// For each transaction, whether it took effect: it committed, or one of its writes was read.
    pub(super) happened: Vec<bool>,
    /// Each transaction's index in the history.
    pub(super) indices: Vec<usize>,
}

/// Up to this many edges are added directly rather than through an auxiliary node.
const DIRECT_MAX: usize = 64;

impl<'h> Findings<'h> {
    /// Records an anomaly, unless one of its kind is already known.
    pub(super) fn report(
        &mut self,
        phenomenon: Phenomenon,
        from: TransactionId,
        to: TransactionId,
        tie: impl FnOnce() -> Evidence,
    ) {
        if self.anomalies.iter().all(|known| known.phenomenon != phenomenon) {
            let steps = vec![Step { from, to, tie: tie() }];
            self.anomalies.push(Anomaly { phenomenon, in_real_time: false, steps });
        }
    }

    pub(super) fn txn_id(&self, txn: u32) -> TransactionId {
        TransactionId::Committed(self.indices[txn as usize])
    }

    pub(super) fn edge(&mut self, kind: Kind, (from, to): (u32, u32), key: &'h Value, values: [Option<&'h Value>; 2]) {
        let [first, second] = values;
        self.edges.add(Edge { from, to, kind, key: Some(key), first, second, is_assumed: false });
    }

    /// Adds anti-dependencies from each reader of a version to each writer that overwrote it, using a linear number of
    /// edges. A transaction that did both precedes all other writers. If several did, an update was lost, and a cycle
    /// between two of them shows it.
    pub(super) fn missed(
        &mut self,
        key: &'h Value,
        seen: Option<&'h Value>,
        readers: &[u32],
        writers: &[(u32, &'h Value)],
    ) {
        let anti = |found: &mut Self, from: u32, to: u32, written: Option<&'h Value>| {
            found.edge(Kind::ReadWrite, (from, to), key, [seen, written]);
        };
        if readers.len() * writers.len() <= DIRECT_MAX || writers.len() == 1 || readers.len() == 1 {
            for reader in readers {
                for (writer, written) in writers {
                    anti(self, *reader, *writer, Some(*written));
                }
            }
            return;
        }
        let mut by_number = writers.to_vec();
        by_number.sort_by_cached_key(|(writer, _)| *writer);
        let written_by = |reader: u32| by_number.binary_search_by_key(&reader, |(writer, _)| *writer).ok();
        let auxiliary = self.edges.add_auxiliary();
        let mut first: Option<(u32, &'h Value)> = None;
        for reader in readers {
            match (written_by(*reader), first) {
                (None, _) => anti(self, *reader, auxiliary, None),
                (Some(index), None) => {
                    first = Some(by_number[index]);
                    for (writer, written) in writers {
                        anti(self, *reader, *writer, Some(*written));
                    }
                }
                (Some(_), Some((writer, written))) => anti(self, *reader, writer, Some(written)),
            }
        }
        for (writer, written) in writers {
            anti(self, auxiliary, *writer, Some(*written));
        }
    }
}
