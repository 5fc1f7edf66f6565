//! Finds dependency cycles and classifies them as anomalies.

use super::found::Found;
use super::graph::{Graph, Kind, Link, Shape};
use crate::anomaly::{Anomaly, Phenomenon, Step, Tie};
use crate::{Model, Value};
use Phenomenon::{CircularInformationFlow, LongFork, ReadSkew, WriteCycle, WriteSkew};
use std::cmp::Reverse;

/// Edges that the search for a short cycle of one kind may visit: a few tenths of a second.
const PATIENCE: u64 = 20_000_000;

/// Returns the cycles that `model` forbids, most severe first: one of each kind that no other implies.
pub(super) fn cycles(known: &Found<'_>, model: Model) -> Vec<Anomaly> {
    let mut found = Vec::new();
    add_cycles(known, model, false, &mut found);
    if model == Model::StrictSerializable {
        add_cycles(known, model, true, &mut found);
    }
    found
}

fn add_cycles(known: &Found<'_>, model: Model, in_real_time: bool, found: &mut Vec<Anomaly>) {
    let links = &known.links;
    let forbids = |phenomenon: Phenomenon| model.is_at_least(phenomenon.forbidden_by());
    let counts = |link: &Link<'_>| in_real_time || link.kind != Kind::RealTime;
    let flows = |link: &Link<'_>| counts(link) && link.kind != Kind::ReadWrite;
    let is_open = |found: &[Anomaly], implied_by: &[Phenomenon]| {
        !found.iter().any(|known| implied_by.contains(&known.phenomenon))
    };
    let add = |found: &mut Vec<Anomaly>, cycle: Option<Vec<u32>>| {
        let link = |number: &u32| links.all[*number as usize];
        found.extend(cycle.map(|cycle| named(known, &cycle.iter().map(link).collect::<Vec<_>>())));
    };
    let flow = Graph::new(links, Shape::Instants, flows);
    let components = flow.components();
    if components.has_cycles() {
        if is_open(found, &[WriteCycle]) {
            let writes = |link: &Link<'_>| flows(link) && link.kind != Kind::WriteRead;
            let writes = Graph::new(links, Shape::Instants, writes);
            add(found, writes.cycle(&writes.components(), |link| link.kind == Kind::WriteWrite, PATIENCE));
        }
        if forbids(CircularInformationFlow) && is_open(found, &[WriteCycle, CircularInformationFlow]) {
            add(found, flow.cycle(&components, |link| link.kind == Kind::WriteRead, PATIENCE));
        }
    }
    if !forbids(ReadSkew) || !is_open(found, &[ReadSkew]) {
        return;
    }
    let all = Graph::new(links, Shape::Instants, counts);
    let components = all.components();
    if !components.has_cycles() {
        return;
    }
    let missed = |link: &Link<'_>| link.kind == Kind::ReadWrite;
    let snapshots = Graph::new(links, Shape::Snapshots, counts);
    let of_snapshots = snapshots.components();
    if of_snapshots.has_cycles() {
        // The search follows exactly one anti-dependency. An edge out of an auxiliary node continues the same one.
        let once = Graph::new(links, Shape::Instants, |link| flows(link) || counts(link) && link.from >= links.txns);
        let through = |link: &Link<'_>| missed(link) && snapshots.is_inside(&of_snapshots, link);
        add(found, once.cycle(&components, through, PATIENCE));
        if is_open(found, &[ReadSkew, LongFork]) {
            add(found, snapshots.cycle(&of_snapshots, missed, PATIENCE));
        }
    }
    if forbids(WriteSkew) && is_open(found, &[ReadSkew, LongFork, WriteSkew]) {
        add(found, all.cycle(&components, missed, PATIENCE));
    }
}

/// Returns the least severe of `cycles`. Every version order contains one of them, so the history has at least that
/// anomaly.
pub(super) fn weakest(known: &Found<'_>, cycles: &[Vec<Link<'_>>]) -> Option<Anomaly> {
    let is_txn = |link: &Link<'_>| link.from < known.links.txns;
    let named = |cycle: &Vec<Link<'_>>| {
        let mut cycle = cycle.clone();
        // A step starts at a transaction.
        let first = cycle.iter().position(is_txn)?;
        cycle.rotate_left(first);
        Some(named(known, &cycle))
    };
    // Break ties by preferring a cycle that states its assumption, then the shortest.
    let supposes = |anomaly: &Anomaly| anomaly.steps.iter().any(|step| matches!(step.tie, Tie::Supposed { .. }));
    let rank = |anomaly: &Anomaly| {
        (Reverse((anomaly.in_real_time, anomaly.phenomenon)), !supposes(anomaly), anomaly.steps.len())
    };
    cycles.iter().filter_map(named).min_by_key(rank)
}

/// Classifies a cycle of edges as an anomaly.
fn named(known: &Found<'_>, cycle: &[Link<'_>]) -> Anomaly {
    let mut kinds = Vec::new();
    let mut steps = Vec::new();
    let mut entered: Option<&Link<'_>> = None;
    for link in cycle {
        let begin = *entered.get_or_insert(link);
        if link.to < known.links.txns {
            kinds.push(begin.kind);
            let (from, to) = (known.party(begin.from), known.party(link.to));
            steps.push(Step { from, to, tie: tie(known, begin, link) });
            entered = None;
        }
    }
    let missed = |kind: &Kind| *kind == Kind::ReadWrite;
    let in_a_row = kinds.iter().zip(kinds.iter().cycle().skip(1)).any(|(one, next)| missed(one) && missed(next));
    let phenomenon = match kinds.iter().filter(|kind| missed(kind)).count() {
        0 if kinds.contains(&Kind::WriteRead) => CircularInformationFlow,
        0 => WriteCycle,
        1 => ReadSkew,
        _ if in_a_row => WriteSkew,
        _ => LongFork,
    };
    Anomaly { phenomenon, in_real_time: kinds.contains(&Kind::RealTime), steps }
}

/// Returns the evidence for one dependency, given the first and last edge of its path through auxiliary nodes.
fn tie(known: &Found<'_>, begin: &Link<'_>, end: &Link<'_>) -> Tie {
    let value = |value: Option<&Value>| value.cloned().unwrap_or_default();
    let key = value(begin.key);
    match begin.kind {
        Kind::WriteWrite | Kind::ReadWrite if begin.is_supposed => {
            let is_read = begin.kind == Kind::ReadWrite;
            Tie::Supposed { key, is_read, first: value(begin.first), second: value(end.second) }
        }
        Kind::WriteWrite => {
            let told_by = known.tellers.get(&key).map(|teller| known.party(*teller));
            Tie::Overwrote { key, first: value(begin.first), second: value(end.second), told_by }
        }
        Kind::WriteRead => Tie::Read { key, value: value(begin.first) },
        Kind::ReadWrite => Tie::Missed { key, seen: value(begin.first), written: value(end.second) },
        Kind::RealTime => Tie::HadEnded,
    }
}
