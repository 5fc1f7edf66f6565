//! Completes the version order when reads reveal only part of it.
//!
//! All transactions are kept in one topological order of the known edges. If that order puts another write between a
//! version and its reader, the write must move before the version or after the read. When one option would close a
//! cycle, the other is implied; when both are possible, one is guessed. A conflict undoes the latest guess it depends
//! on, along with its consequences, and is learned. Only violations are examined, so a history from a well-behaved
//! store takes close to linear time.

use super::closure::implied;
use super::found::Version;
use super::graph::Kind::ReadWrite;
use super::graph::{Graph, Link, Links, Shape};
use super::proofs::{Along, Guess, Proofs, Reason};
use super::timeline::{Timeline, Way};
use super::versions::{Trouble, Versions};
use crate::Budget;
use crate::Value;
use std::collections::BTreeSet;

/// Edges visited per step of the budget.
const LINKS_A_PLACE: u64 = 64;

/// The search may visit this many times the number of edges before it deduces everything that needs no guess. Histories
/// from well-behaved stores finish sooner.
const PATIENCE: u64 = 4;

/// Number of nodes in a deduction window. Their closure takes a few megabytes.
const PART: u32 = 8_192;

/// The trail position of a guess that is not on the trail.
const NOWHERE: u32 = u32::MAX;

/// The result of completing the version order.
pub(super) enum Completion<'h> {
    /// An acyclic order exists. Holds the graph's nodes in that order.
    Order(Vec<u32>),
    /// Every version order contains one of these cycles.
    Impossible(Vec<Vec<Link<'h>>>),
    /// The budget ran out.
    GaveUp,
}

/// Searches for an order of the unordered versions under which the edges selected by `counts` have no cycle.
pub(super) fn complete<'h>(
    links: &Links<'h>,
    open: &[(&'h Value, Vec<Version<'h>>)],
    shape: Shape,
    counts: impl Fn(&Link<'h>) -> bool,
    rank: impl Fn(u32) -> u32,
    budget: &mut Budget<'_>,
) -> Completion<'h> {
    let graph = Graph::new(links, shape, counts);
    let Some(order) = graph.order(rank) else {
        return Completion::Impossible(graph.any_cycle().into_iter().collect());
    };
    let size = (links.all.len() + order.len()) as u64;
    if !pay(budget, size) {
        return Completion::GaveUp;
    }
    let timeline = Timeline::new(&graph, &order);
    let versions = Versions::new(open, (shape, links.txns), &timeline);
    let (proofs, steps, places) = (Proofs::default(), Vec::new(), Vec::new());
    Search { links, shape, timeline, versions, proofs, steps, places }.run(budget)
}

/// Charges the budget for visiting this many edges. Returns `false` if it is exhausted.
fn pay(budget: &mut Budget<'_>, links: u64) -> bool {
    let cost = links / LINKS_A_PLACE + 1;
    if budget.left < cost || !budget.has_time() {
        return false;
    }
    budget.left -= cost;
    true
}

/// An entry on the trail: a guess that is currently part of the order.
struct Step {
    guess: Guess,
    /// The alternative, which holds if the guess does not.
    other: Guess,
    /// The guesses that imply it, and the proof. `None` for an assumption.
    because: Option<(Vec<Guess>, usize)>,
    /// The latest assumption that it depends on.
    needs: Option<Guess>,
}

struct Search<'s, 'l, 'h> {
    links: &'l Links<'h>,
    shape: Shape,
    timeline: Timeline<'s, 'l, 'h>,
    versions: Versions<'s, 'h>,
    proofs: Proofs<'h>,
    steps: Vec<Step>,
    /// Each guess's position on the trail.
    places: Vec<u32>,
}

impl<'h> Search<'_, '_, 'h> {
    fn run(mut self, budget: &mut Budget<'_>) -> Completion<'h> {
        let (mut paid, mut patience) = (0, PATIENCE * (self.links.all.len() as u64 + 1));
        while let Some((first, second, trouble)) = self.versions.trouble(&self.timeline) {
            if self.timeline.steps() >= patience {
                if let Err(proof) = self.deduce(self.versions.begun(second)) {
                    return Completion::Impossible(self.proofs.cycles_of(proof, &self.links.all));
                }
                patience = self.timeline.steps() * 2 + 1;
                continue;
            }
            let second = self.clearest(first, second, trouble);
            let choice = self.choice(first, second, trouble);
            if let Err(proof) = self.choose(choice) {
                return Completion::Impossible(self.proofs.cycles_of(proof, &self.links.all));
            }
            if !pay(budget, self.timeline.steps() - paid) {
                return Completion::GaveUp;
            }
            paid = self.timeline.steps();
        }
        debug_assert!(self.versions.are_explained(&self.timeline), "all were looked at that something moved");
        Completion::Order(self.timeline.order())
    }

    /// Adds the edges near node `around` that follow without any assumption.
    fn deduce(&mut self, around: u32) -> Result<(), usize> {
        if let Some(first) = self.steps.iter().position(|step| step.because.is_none()) {
            self.take_back(first, false);
        }
        let start = self.timeline.place(around).saturating_sub(PART / 2);
        let part = start..self.timeline.count().min(start + PART);
        loop {
            let mut is_new = false;
            for (first, second, trouble) in implied(part.clone(), &self.timeline, &self.versions) {
                let choice = self.choice(first, second, trouble);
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
            [Some(first), Some(second)] => return self.turn_back(first.and(second)).map(|()| true),
            [Some(reason), None] => (other, one, reason),
            [None, Some(reason)] => (one, other, reason),
            [None, None] => return Ok(false),
        };
        let is_new = !self.is_there(guess);
        if is_new {
            self.follow(guess, other, reason);
        }
        Ok(is_new)
    }

    /// Picks the most constrained of the versions written between `first` and its reader.
    fn clearest(&mut self, first: u32, second: u32, trouble: Trouble) -> u32 {
        let Trouble::Late(reader) = trouble else { return second };
        let rivals = self.versions.rivals(first, reader, &self.timeline);
        if rivals.len() < 2 {
            return second;
        }
        let (shape, txns) = (self.shape, self.links.txns);
        let ends: Vec<u32> = rivals.iter().map(|rival| shape.end(self.versions.writer(*rival), txns)).collect();
        let around = (shape.start(self.versions.writer(first), txns), shape.start(reader, txns));
        let known = self.timeline.between(around, &ends);
        let count = |known: &[bool; 2]| known.iter().filter(|is_certain| **is_certain).count();
        let most = known.iter().map(count).max().unwrap_or_default();
        rivals.into_iter().zip(&known).find(|(_, known)| count(known) == most).map_or(second, |(rival, _)| rival)
    }

    /// Returns the two ways to fix a violation, smaller change first: the second version precedes the first, or the
    /// reader of the first precedes the second.
    fn choice(&mut self, first: u32, second: u32, trouble: Trouble) -> [Guess; 2] {
        let link = self.versions.link(second, first);
        let replaced = self.proofs.guess((None, second, first), link);
        let Trouble::Late(reader) = trouble else {
            let link = self.versions.link(first, second);
            return [self.proofs.guess((None, first, second), link), replaced];
        };
        let txns = self.links.txns;
        let end = |txn: u32| self.timeline.place(self.shape.end(txn, txns));
        let (written, between) = (end(link.to), end(link.from));
        let read = self.timeline.place(self.shape.start(reader, txns));
        let missed =
            Link { from: reader, to: link.from, kind: ReadWrite, first: link.second, second: link.first, ..link };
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
            [Some(first), Some(second)] => return self.turn_back(first.and(second)),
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
        let place = self.places[guess as usize];
        let needs = self.steps[place as usize].needs;
        (needs.map_or(0, |needs| self.places[needs as usize] + 1), place, guess)
    }

    /// Undoes the latest assumption behind a conflict, and learns a clause at the unique implication point
    /// (Marques-Silva and Sakallah 1999).
    fn turn_back(&mut self, mut reason: Reason) -> Result<(), usize> {
        loop {
            let mut from: BTreeSet<(u32, u32, Guess)> = reason.from.drain(..).map(|guess| self.rank(guess)).collect();
            let (place, guess, other) = loop {
                let Some((needs, place, guess)) = from.pop_last() else {
                    return Err(self.proofs.prove(reason.cycles, reason.proofs));
                };
                let is_only = needs > 0 && from.last().is_none_or(|(others, ..)| *others < needs);
                let Step { because, other, .. } = &self.steps[place as usize];
                match because {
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
            self.take_back(place, true);
            let Some(contradiction) = self.contradiction(other) else {
                self.add(other, guess, Some((rest, proof)));
                return Ok(());
            };
            reason = contradiction.and(Reason { from: rest, cycles: Vec::new(), proofs: vec![proof] });
        }
    }

    /// Removes an assumption and its consequences. Later assumptions are removed too, unless `others_hold`.
    fn take_back(&mut self, place: usize, others_hold: bool) {
        let later = self.steps.split_off(place);
        self.timeline.keep(place);
        for (number, Step { guess, other, because, .. }) in later.into_iter().enumerate() {
            let is_there = |guess: &Guess| self.places[*guess as usize] != NOWHERE;
            let holds = because.as_ref().map_or(others_hold && number > 0, |(from, _)| from.iter().all(is_there));
            self.places[guess as usize] = NOWHERE;
            if holds {
                self.add(guess, other, because);
            }
        }
    }

    fn is_there(&self, guess: Guess) -> bool {
        self.places.get(guess as usize).is_some_and(|place| *place != NOWHERE)
    }

    /// Returns why `guess` is inconsistent with the current trail, if it is.
    fn contradiction(&mut self, guess: Guess) -> Option<Reason> {
        let (from, to) = self.shape.ends(self.proofs.link(guess), self.links.txns);
        let Some(way) = self.timeline.way(to, from) else {
            let places = &self.places;
            let is_there = |guess: Guess| places.get(guess as usize).is_some_and(|place| *place != NOWHERE);
            return self.proofs.contradicts(guess, is_there);
        };
        let (mut cycle, mut from) = (vec![Along::Guessed(guess)], Vec::new());
        for along in way {
            cycle.push(match along {
                Way::Known(number) => Along::Known(number),
                Way::Added(number) => {
                    let guess = self.steps[number as usize].guess;
                    from.push(guess);
                    Along::Guessed(guess)
                }
            });
        }
        Some(Reason { from, cycles: vec![cycle], proofs: Vec::new() })
    }

    fn add(&mut self, guess: Guess, other: Guess, because: Option<(Vec<Guess>, usize)>) {
        let (from, to) = self.shape.ends(self.proofs.link(guess), self.links.txns);
        let needs = match &because {
            Some((from, _)) => from
                .iter()
                .map(|guess| self.rank(*guess))
                .max()
                .and_then(|(_, place, _)| self.steps[place as usize].needs),
            None => Some(guess),
        };
        self.places.resize(self.places.len().max(guess as usize + 1), NOWHERE);
        self.places[guess as usize] = u32::try_from(self.steps.len()).unwrap_or(NOWHERE);
        self.steps.push(Step { guess, other, because, needs });
        let moved = self.timeline.add(from, to);
        self.versions.follow(&moved, &self.timeline);
    }
}
