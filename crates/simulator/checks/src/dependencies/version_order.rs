//! Completes the version order when reads reveal only part of it.
//!
//! All transactions are kept in one topological order of the known edges. If that order puts another write between a
//! version and its reader, the write must move before the version or after the read. When one option would close a
//! cycle, the other is implied; when both are possible, one is guessed. A conflict undoes the latest guess it depends
//! on, along with its consequences, and is learned. Only violations are examined, so a history from a well-behaved
//! store takes close to linear time.

use super::closure::implied;
use super::findings::Version;
use super::graph::Kind::ReadWrite;
use super::graph::{Edge, Edges, Graph, Shape};
use super::proofs::{CycleEdge, Guess, Proofs, Reason};
use super::topo_order::{PathEdge, TopoOrder};
use super::versions::{Versions, Violation};
use crate::{Budget, Value};
use std::collections::BTreeSet;

/// Edges visited per step of the budget.
const EDGES_PER_STEP: u64 = 64;

/// The search may visit this many times the number of edges before it deduces everything that needs no guess. Histories
/// from well-behaved stores finish sooner.
const DEDUCE_AFTER_PASSES: u64 = 4;

/// Number of nodes in a deduction window. Their closure takes a few megabytes.
const WINDOW_NODES: u32 = 8_192;

/// The trail position of a guess that is not on the trail.
const UNASSIGNED: u32 = u32::MAX;

/// The result of completing the version order.
pub(super) enum Completion<'h> {
    /// An acyclic order exists. Holds the graph's nodes in that order.
    Order(Vec<u32>),
    /// Every version order contains one of these cycles.
    Impossible(Vec<Vec<Edge<'h>>>),
    /// The budget ran out.
    GaveUp,
}

/// Searches for an order of the unordered versions under which the edges selected by `counts` have no cycle.
pub(super) fn complete<'h>(
    edges: &Edges<'h>,
    open: &[(&'h Value, Vec<Version<'h>>)],
    shape: Shape,
    counts: impl Fn(&Edge<'h>) -> bool,
    rank: impl Fn(u32) -> u32,
    budget: &mut Budget<'_>,
) -> Completion<'h> {
    let graph = Graph::new(edges, shape, counts);
    let Some(order) = graph.order(rank) else {
        return Completion::Impossible(graph.any_cycle().into_iter().collect());
    };
    let size = (edges.all.len() + order.len()) as u64;
    if !charge(budget, size) {
        return Completion::GaveUp;
    }
    let topo = TopoOrder::new(&graph, &order);
    let versions = Versions::new(open, (shape, edges.txns), &topo);
    let (proofs, steps, positions) = (Proofs::default(), Vec::new(), Vec::new());
    Search { edges, shape, topo, versions, proofs, steps, positions }.run(budget)
}

/// Charges the budget for visiting this many edges. Returns `false` if it is exhausted.
fn charge(budget: &mut Budget<'_>, edges: u64) -> bool {
    let cost = edges / EDGES_PER_STEP + 1;
    if budget.left < cost || !budget.has_time() {
        return false;
    }
    budget.left -= cost;
    true
}

/// An entry on the trail: a guess that is currently part of the order.
struct TrailEntry {
    guess: Guess,
    /// The alternative, which holds if the guess does not.
    other: Guess,
    /// The guesses that imply it, and the proof. `None` for an assumption.
    implied_by: Option<(Vec<Guess>, usize)>,
    /// The latest assumption that it depends on.
    needs: Option<Guess>,
}

struct Search<'s, 'l, 'h> {
    edges: &'l Edges<'h>,
    shape: Shape,
    topo: TopoOrder<'s, 'l, 'h>,
    versions: Versions<'s, 'h>,
    proofs: Proofs<'h>,
    steps: Vec<TrailEntry>,
    /// Each guess's position on the trail.
    positions: Vec<u32>,
}

impl<'h> Search<'_, '_, 'h> {
    fn run(mut self, budget: &mut Budget<'_>) -> Completion<'h> {
        let (mut charged, mut deduce_at) = (0, DEDUCE_AFTER_PASSES * (self.edges.all.len() as u64 + 1));
        while let Some((first, second, violation)) = self.versions.violation(&self.topo) {
            if self.topo.steps() >= deduce_at {
                if let Err(proof) = self.deduce(self.versions.begun(second)) {
                    return Completion::Impossible(self.proofs.cycles_of(proof, &self.edges.all));
                }
                deduce_at = self.topo.steps() * 2 + 1;
                continue;
            }
            let second = self.most_constrained(first, second, violation);
            let choice = self.choice(first, second, violation);
            if let Err(proof) = self.choose(choice) {
                return Completion::Impossible(self.proofs.cycles_of(proof, &self.edges.all));
            }
            if !charge(budget, self.topo.steps() - charged) {
                return Completion::GaveUp;
            }
            charged = self.topo.steps();
        }
        debug_assert!(self.versions.are_explained(&self.topo), "every moved version was rechecked");
        Completion::Order(self.topo.order())
    }

    /// Adds the edges near node `around` that follow without any assumption.
    fn deduce(&mut self, around: u32) -> Result<(), usize> {
        if let Some(first) = self.steps.iter().position(|step| step.implied_by.is_none()) {
            self.retract(first, false);
        }
        let start = self.topo.position(around).saturating_sub(WINDOW_NODES / 2);
        let window = start..self.topo.count().min(start + WINDOW_NODES);
        loop {
            let mut is_new = false;
            for (first, second, violation) in implied(window.clone(), &self.topo, &self.versions) {
                let choice = self.choice(first, second, violation);
                is_new |= self.imply(choice)?;
            }
            if !is_new {
                return Ok(());
            }
        }
    }

    /// Adds one of two alternatives if the other is contradicted. Returns whether anything changed.
    fn imply(&mut self, [one, other]: [Guess; 2]) -> Result<bool, usize> {
        let (guess, other, reason) = match [one, other].map(|guess| self.contradiction(guess)) {
            [Some(first), Some(second)] => return self.backjump(first.and(second)).map(|()| true),
            [Some(reason), None] => (other, one, reason),
            [None, Some(reason)] => (one, other, reason),
            [None, None] => return Ok(false),
        };
        let is_new = !self.is_assigned(guess);
        if is_new {
            self.follow(guess, other, reason);
        }
        Ok(is_new)
    }

    /// Picks the most constrained of the versions written between `first` and its reader.
    fn most_constrained(&mut self, first: u32, second: u32, violation: Violation) -> u32 {
        let Violation::StaleRead(reader) = violation else { return second };
        let intervening = self.versions.intervening(first, reader, &self.topo);
        if intervening.len() < 2 {
            return second;
        }
        let (shape, txns) = (self.shape, self.edges.txns);
        let ends: Vec<u32> =
            intervening.iter().map(|candidate| shape.end(self.versions.writer(*candidate), txns)).collect();
        let around = (shape.start(self.versions.writer(first), txns), shape.start(reader, txns));
        let known = self.topo.between(around, &ends);
        let count = |known: &[bool; 2]| known.iter().filter(|is_certain| **is_certain).count();
        let max = known.iter().map(count).max().unwrap_or_default();
        known.iter().position(|known| count(known) == max).map_or(second, |index| intervening[index])
    }

    /// Returns the two ways to fix a violation, smaller change first: the second version precedes the first, or the
    /// reader of the first precedes the second.
    fn choice(&mut self, first: u32, second: u32, violation: Violation) -> [Guess; 2] {
        let edge = self.versions.edge(second, first);
        let replaced = self.proofs.guess((None, second, first), edge);
        let Violation::StaleRead(reader) = violation else {
            let edge = self.versions.edge(first, second);
            return [self.proofs.guess((None, first, second), edge), replaced];
        };
        let txns = self.edges.txns;
        let end = |txn: u32| self.topo.position(self.shape.end(txn, txns));
        let (written, between) = (end(edge.to), end(edge.from));
        let read = self.topo.position(self.shape.start(reader, txns));
        let missed =
            Edge { from: reader, to: edge.from, kind: ReadWrite, first: edge.second, second: edge.first, ..edge };
        let missed = self.proofs.guess((Some(reader), first, second), missed);
        if between.saturating_sub(written) < read.saturating_sub(between) {
            [replaced, missed]
        } else {
            [missed, replaced]
        }
    }

    /// Fixes a violation with one of two alternatives. Returns a proof as the error if no version order exists.
    fn choose(&mut self, [one, other]: [Guess; 2]) -> Result<(), usize> {
        match [one, other].map(|guess| self.contradiction(guess)) {
            [None, None] => self.add(one, other, None),
            [Some(reason), None] => self.follow(other, one, reason),
            [None, Some(reason)] => self.follow(one, other, reason),
            [Some(first), Some(second)] => return self.backjump(first.and(second)),
        }
        Ok(())
    }

    /// Adds a guess that is implied because its alternative is contradicted.
    fn follow(&mut self, guess: Guess, other: Guess, Reason { from, cycles, proofs }: Reason) {
        let proof = self.proofs.prove(cycles, proofs);
        self.add(guess, other, Some((from, proof)));
    }

    /// Returns a sort key for a guess: the position of the latest assumption it depends on, its own position, and its
    /// id.
    fn rank(&self, guess: Guess) -> (u32, u32, Guess) {
        let position = self.positions[guess as usize];
        let needs = self.steps[position as usize].needs;
        (needs.map_or(0, |needs| self.positions[needs as usize] + 1), position, guess)
    }

    /// Undoes the latest assumption behind a conflict, and learns a clause at the unique implication point
    /// (Marques-Silva and Sakallah 1999).
    fn backjump(&mut self, mut reason: Reason) -> Result<(), usize> {
        loop {
            let mut from: BTreeSet<(u32, u32, Guess)> = reason.from.drain(..).map(|guess| self.rank(guess)).collect();
            let (position, guess, other) = loop {
                let Some((needs, position, guess)) = from.pop_last() else {
                    return Err(self.proofs.prove(reason.cycles, reason.proofs));
                };
                let is_only = needs > 0 && from.last().is_none_or(|(others, ..)| *others < needs);
                let TrailEntry { implied_by, other, .. } = &self.steps[position as usize];
                match implied_by {
                    Some((earlier, proof)) if !is_only => {
                        from.extend(earlier.iter().map(|guess| self.rank(*guess)));
                        reason.proofs.push(*proof);
                    }
                    _ => break (needs as usize - 1, guess, *other),
                }
            };
            let rest: Vec<Guess> = from.iter().map(|(.., guess)| *guess).collect();
            let proof = self.proofs.prove(reason.cycles, reason.proofs);
            self.proofs.learn([&[guess], &*rest].concat(), proof);
            self.retract(position, true);
            let Some(contradiction) = self.contradiction(other) else {
                self.add(other, guess, Some((rest, proof)));
                return Ok(());
            };
            reason = contradiction.and(Reason { from: rest, cycles: Vec::new(), proofs: vec![proof] });
        }
    }

    /// Removes an assumption and its consequences. Later assumptions are removed too, unless `others_hold`.
    fn retract(&mut self, position: usize, others_hold: bool) {
        let undone = self.steps.split_off(position);
        self.topo.keep(position);
        for (number, TrailEntry { guess, other, implied_by, .. }) in undone.into_iter().enumerate() {
            let is_assigned = |guess: &Guess| self.positions[*guess as usize] != UNASSIGNED;
            let holds = implied_by.as_ref().map_or(others_hold && number > 0, |(from, _)| from.iter().all(is_assigned));
            self.positions[guess as usize] = UNASSIGNED;
            if holds {
                self.add(guess, other, implied_by);
            }
        }
    }

    fn is_assigned(&self, guess: Guess) -> bool {
        self.positions.get(guess as usize).is_some_and(|position| *position != UNASSIGNED)
    }

    /// Returns why `guess` is inconsistent with the current trail, if it is.
    fn contradiction(&mut self, guess: Guess) -> Option<Reason> {
        let (from, to) = self.shape.ends(self.proofs.edge(guess), self.edges.txns);
        let Some(path) = self.topo.path(to, from) else {
            let positions = &self.positions;
            let is_assigned =
                |guess: Guess| positions.get(guess as usize).is_some_and(|position| *position != UNASSIGNED);
            return self.proofs.contradicts(guess, is_assigned);
        };
        let (mut cycle, mut from) = (vec![CycleEdge::Guessed(guess)], Vec::new());
        for via in path {
            cycle.push(match via {
                PathEdge::Known(number) => CycleEdge::Known(number),
                PathEdge::Added(number) => {
                    let guess = self.steps[number as usize].guess;
                    from.push(guess);
                    CycleEdge::Guessed(guess)
                }
            });
        }
        Some(Reason { from, cycles: vec![cycle], proofs: Vec::new() })
    }

    fn add(&mut self, guess: Guess, other: Guess, implied_by: Option<(Vec<Guess>, usize)>) {
        let (from, to) = self.shape.ends(self.proofs.edge(guess), self.edges.txns);
        let needs = match &implied_by {
            Some((from, _)) => {
                let latest = from.iter().map(|guess| self.rank(*guess)).max();
                latest.and_then(|(_, position, _)| self.steps[position as usize].needs)
            }
            None => Some(guess),
        };
        self.positions.resize(self.positions.len().max(guess as usize + 1), UNASSIGNED);
        self.positions[guess as usize] = u32::try_from(self.steps.len()).unwrap_or(UNASSIGNED);
        self.steps.push(TrailEntry { guess, other, implied_by, needs });
        let moved = self.topo.add(from, to);
        self.versions.follow(&moved, &self.topo);
    }
}
