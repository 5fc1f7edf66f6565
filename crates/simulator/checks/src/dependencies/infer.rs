//! Infers the dependency graph of a history from its reads and writes.

use super::accesses::{KeyAccesses, Txn, group_by_key};
use super::cycles::cycles;
use super::findings::Findings;
use super::graph::{Edge, Edges, Kind};
use super::lists::List;
use super::registers::Register;
use crate::anomaly::Anomaly;
use crate::history::transaction::holds;
use crate::{History, Model, Operation, Value};
use std::collections::BTreeMap;

/// The dependencies between the transactions of a history.
pub(super) struct Dependencies<'h> {
    pub(super) txns: Vec<Txn<'h>>,
    pub(super) found: Findings<'h>,
    /// Whether every key is a list or register with unique values, so that each read can be traced to its write.
    pub(super) is_traceable: bool,
}

/// How a key's reads are traced to its writes.
enum Versions<'h> {
    List(List<'h>),
    Register(Register<'h>),
    /// A value was written twice or the key was added to, so reads cannot be traced to writes.
    Untraceable,
}

impl<'h> Dependencies<'h> {
    /// Infers the dependencies of a history. Returns `None` if a transaction's results do not match its reads.
    pub(super) fn new(history: &'h History, initial: &'h Value) -> Option<Self> {
        let txn = |(index, operation)| Txn::as_recorded(index, operation);
        Self::among(history.operations().iter().enumerate().map(txn).collect(), history.aborted(), initial)
    }

    /// Infers the dependencies of the `relevant` transactions. Those not in `strict` may take effect at any time or
    /// never.
    pub(super) fn relaxed(
        history: &'h History,
        initial: &'h Value,
        relevant: &[usize],
        strict: &[usize],
    ) -> Option<Self> {
        let txn = |index: usize| {
            let txn = Txn::as_recorded(index, &history.operations()[index]);
            let is_strict = strict.binary_search(&index).is_ok();
            if is_strict { txn } else { Txn { is_certain: false, since: 0, until: u32::MAX, ..txn } }
        };
        Self::among(relevant.iter().copied().map(txn).collect(), &[], initial)
    }

    fn among(txns: Vec<Txn<'h>>, aborted: &'h [Operation], initial: &'h Value) -> Option<Self> {
        let keys = group_by_key(&txns, aborted)?;
        let versions: Vec<Versions<'h>> = keys.iter().map(|by_key| Versions::new(by_key, initial)).collect();
        let mut happened: Vec<bool> = txns.iter().map(|txn| txn.is_certain).collect();
        for (by_key, versions) in keys.iter().zip(&versions) {
            let mark = |writer: u32| happened[writer as usize] = true;
            match versions {
                Versions::List(list) => list.seen_writers().for_each(mark),
                Versions::Register(register) => register.seen_writers(by_key).into_iter().for_each(mark),
                Versions::Untraceable => {}
            }
        }
        let count = u32::try_from(txns.len()).ok()?;
        let indices = txns.iter().map(|txn| txn.index).collect();
        let mut found = Findings { edges: Edges::new(count), happened, indices, ..Findings::default() };
        let mut is_traceable = true;
        for (by_key, versions) in keys.iter().zip(&versions) {
            match versions {
                Versions::List(list) => list.analyze(by_key, &mut found),
                Versions::Register(register) => register.analyze(by_key, &mut found),
                Versions::Untraceable => is_traceable = false,
            }
        }
        let mut dependencies = Self { txns, found, is_traceable };
        dependencies.add_real_time_edges(&(0..count).collect::<Vec<_>>());
        Some(dependencies)
    }

    /// Keeps the real-time order only between the transactions of each process.
    pub(super) fn limit_real_time_to_sessions(&mut self) {
        self.found.edges.all.retain(|edge| edge.kind != Kind::RealTime);
        let mut sessions: BTreeMap<u64, Vec<u32>> = BTreeMap::new();
        for (number, txn) in (0..).zip(&self.txns) {
            sessions.entry(txn.operation.process).or_default().push(number);
        }
        for session in sessions.values() {
            self.add_real_time_edges(session);
        }
    }

    /// Adds the real-time edges among some transactions. Completions are chained through auxiliary nodes, so the number
    /// of edges stays linear.
    fn add_real_time_edges(&mut self, among: &[u32]) {
        let happened = among.iter().filter(|txn| self.found.happened[**txn as usize]);
        let numbered = || happened.clone().map(|txn| (*txn, &self.txns[*txn as usize]));
        let mut ends: Vec<(u32, u32)> =
            numbered().filter(|(_, txn)| txn.until != u32::MAX).map(|(number, txn)| (txn.until, number)).collect();
        ends.sort_unstable();
        let mut begins: Vec<(u32, u32)> = numbered().map(|(number, txn)| (txn.since, number)).collect();
        begins.sort_unstable();
        let edges = &mut self.found.edges;
        let edge = |edges: &mut Edges<'h>, from, to| {
            edges.add(Edge { from, to, kind: Kind::RealTime, key: None, first: None, second: None, is_assumed: false });
        };
        let mut ends = ends.into_iter().peekable();
        let mut last = None;
        for (since, txn) in begins {
            while let Some((_, ended)) = ends.next_if(|(until, _)| *until < since) {
                let auxiliary = edges.add_auxiliary();
                edge(edges, ended, auxiliary);
                if let Some(before) = last.replace(auxiliary) {
                    edge(edges, before, auxiliary);
                }
            }
            if let Some(last) = last {
                edge(edges, last, txn);
            }
        }
    }

    /// Returns the anomalies that `model` forbids, most severe first: one of each kind that no other implies.
    pub(super) fn anomalies(&self, model: Model) -> Vec<Anomaly> {
        let mut anomalies: Vec<Anomaly> = self.found.anomalies.clone();
        anomalies.extend(cycles(&self.found, model));
        anomalies.retain(|anomaly| model.is_at_least(anomaly.forbidden_by()));
        anomalies.sort_by_cached_key(|anomaly| (anomaly.in_real_time, anomaly.phenomenon));
        anomalies
    }
}

impl<'h> Versions<'h> {
    fn new(by_key: &KeyAccesses<'h>, initial: &'h Value) -> Self {
        if by_key.is_list && holds(initial, by_key.key, &Value::Nil) {
            return List::new(by_key).map_or(Self::Untraceable, Self::List);
        }
        Register::new(by_key, initial).map_or(Self::Untraceable, Self::Register)
    }
}
