//! Checks transactional models by finding cycles in the dependency graph, as Adya (1999) defines it and Elle (Kingsbury
//! and Alvaro, VLDB 2020) infers it from client observations. This avoids searching for a serial order.
//!
//! An anomaly proves that a model is violated. The absence of anomalies proves that it holds only if each key's version
//! order is known or can be completed.

mod accesses;
mod closure;
mod cycles;
mod found;
mod graph;
mod lists;
mod orders;
mod proofs;
mod registers;
mod timeline;
mod verdict;
mod versions;

pub use verdict::anomalies;
pub(crate) use verdict::judge;

use crate::anomaly::Anomaly;
use crate::transaction::holds;
use crate::{History, Model, Operation, Outcome, Value};
use accesses::{OfKey, Txn, of_keys};
use cycles::{cycles, weakest};
use found::Found;
use graph::{Kind, Link, Links};
use lists::List;
use registers::Register;
use std::collections::BTreeMap;

/// The dependencies between the transactions of a history.
pub(crate) struct Dependencies<'h> {
    txns: Vec<Txn<'h>>,
    found: Found<'h>,
    /// Whether every key is a list or register with unique values, so that each read can be traced to its write.
    is_clear: bool,
}

/// How a key's reads are traced to its writes.
enum Versions<'h> {
    List(List<'h>),
    Register(Register<'h>),
    /// A value was written twice or the key was added to, so reads cannot be traced to writes.
    Unclear,
}

impl<'h> Dependencies<'h> {
    /// Infers the dependencies of a history. Returns `None` if a transaction's results do not match its reads.
    pub(crate) fn of(history: &'h History, initial: &'h Value) -> Option<Self> {
        let txn = |(place, operation): (usize, &'h Operation)| Txn {
            operation,
            place,
            is_certain: operation.outcome != Outcome::Unknown,
            since: operation.invoked,
            until: operation.ended,
        };
        Self::among(history.operations().iter().enumerate().map(txn).collect(), history.aborted(), initial)
    }

    /// Infers the dependencies of the `relevant` transactions. Those not in `strict` may take effect at any time or
    /// never.
    fn relaxed(history: &'h History, initial: &'h Value, relevant: &[usize], strict: &[usize]) -> Option<Self> {
        let txn = |place: usize| {
            let operation = &history.operations()[place];
            let is_strict = strict.binary_search(&place).is_ok();
            Txn {
                operation,
                place,
                is_certain: is_strict && operation.outcome != Outcome::Unknown,
                since: if is_strict { operation.invoked } else { 0 },
                until: if is_strict { operation.ended } else { u32::MAX },
            }
        };
        Self::among(relevant.iter().copied().map(txn).collect(), &[], initial)
    }

    fn among(txns: Vec<Txn<'h>>, aborted: &'h [Operation], initial: &'h Value) -> Option<Self> {
        let keys = of_keys(&txns, aborted)?;
        let versions: Vec<Versions<'h>> = keys.iter().map(|of_key| Versions::of(of_key, initial)).collect();
        let mut happened: Vec<bool> = txns.iter().map(|txn| txn.is_certain).collect();
        for (of_key, versions) in keys.iter().zip(&versions) {
            match versions {
                Versions::List(list) => {
                    for writer in list.seen_writers() {
                        happened[writer as usize] = true;
                    }
                }
                Versions::Register(register) => {
                    for writer in register.seen_writers(of_key) {
                        happened[writer as usize] = true;
                    }
                }
                Versions::Unclear => {}
            }
        }
        let count = u32::try_from(txns.len()).ok()?;
        let places = txns.iter().map(|txn| txn.place).collect();
        let mut found = Found {
            links: Links::new(count),
            anomalies: Vec::new(),
            open: Vec::new(),
            tellers: BTreeMap::new(),
            happened,
            places,
        };
        let mut is_clear = true;
        for (of_key, versions) in keys.iter().zip(&versions) {
            match versions {
                Versions::List(list) => list.tell(of_key, &mut found),
                Versions::Register(register) => register.tell(of_key, &mut found),
                Versions::Unclear => is_clear = false,
            }
        }
        let mut dependencies = Self { txns, found, is_clear };
        dependencies.link_in_real_time();
        Some(dependencies)
    }

    /// Adds the real-time edges. Completions are chained through auxiliary nodes, so the number of edges stays linear.
    fn link_in_real_time(&mut self) {
        let numbered = || (0..).zip(&self.txns).filter(|(txn, _)| self.found.happened[*txn as usize]);
        let mut ends: Vec<(u32, u32)> =
            numbered().filter(|(_, txn)| txn.until != u32::MAX).map(|(number, txn)| (txn.until, number)).collect();
        ends.sort_unstable();
        let mut begins: Vec<(u32, u32)> = numbered().map(|(number, txn)| (txn.since, number)).collect();
        begins.sort_unstable();
        let links = &mut self.found.links;
        let link = |links: &mut Links<'h>, from, to| {
            links.add(Link {
                from,
                to,
                kind: Kind::RealTime,
                key: None,
                first: None,
                second: None,
                is_supposed: false,
            });
        };
        let (mut ends, mut last) = (ends.into_iter().peekable(), None);
        for (since, txn) in begins {
            while let Some((_, ended)) = ends.next_if(|(until, _)| *until < since) {
                let passage = links.passage();
                link(links, ended, passage);
                if let Some(before) = last.replace(passage) {
                    link(links, before, passage);
                }
            }
            if let Some(last) = last {
                link(links, last, txn);
            }
        }
    }

    /// Returns the anomalies that `model` forbids, most severe first: one of each kind that no other implies.
    pub(crate) fn anomalies(&self, model: Model) -> Vec<Anomaly> {
        let mut anomalies: Vec<Anomaly> = self.found.anomalies.clone();
        anomalies.extend(cycles(&self.found, model));
        anomalies.retain(|anomaly| model.is_at_least(anomaly.forbidden_by()));
        anomalies.sort_by_key(|anomaly| (anomaly.in_real_time, anomaly.phenomenon));
        anomalies
    }
}

impl<'h> Versions<'h> {
    fn of(of_key: &OfKey<'h>, initial: &'h Value) -> Self {
        if of_key.is_list && holds(initial, of_key.key, &Value::Nil) {
            return List::of(of_key).map_or(Self::Unclear, Self::List);
        }
        Register::of(of_key, initial).map_or(Self::Unclear, Self::Register)
    }
}
