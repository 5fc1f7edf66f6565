//! The single-threaded breadth-first search. It keeps only the fingerprint of an expanded state.

use super::space::{Kind, Space};
use super::table::{Insert, ROOT, Table, key};
use std::collections::VecDeque;

/// The maximum number of distinct states in a search.
pub const STATES_MAX: u32 = u32::MAX - 1;

/// The number of state expansions between progress reports.
const EXPANSIONS_BETWEEN_REPORTS: u32 = 1 << 16;

/// The requirement that lets a counterexample be reconstructed.
const DETERMINISTIC: &str = "a space must be deterministic";

/// The progress of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The number of distinct states found.
    pub distinct: u32,
    /// The number of states waiting to be expanded.
    pub queue: u64,
    /// The level being expanded; the initial states are level 1.
    pub depth: u32,
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exploration {
    /// The number of distinct states. With symmetry reduction, states that are permutations of each other count once.
    pub distinct: u32,
    /// The number of initial states and successors generated, including duplicates.
    pub generated: u64,
    /// The number of search levels, counting the initial states as the first. This is TLC's depth of the state graph.
    pub depth: u32,
    /// Whether every reachable state was expanded.
    pub complete: bool,
    /// The number of states that were outside the space's bounds and therefore not expanded.
    pub outside: u64,
    /// The ids of the `Always` properties.
    pub checked: Vec<&'static str>,
    /// The `Always` properties that fail in the first violating state. The search ends there.
    pub findings: Vec<Violation>,
    /// The ids of the `Reachable` properties that hold in some state.
    pub reached: Vec<&'static str>,
    /// The ids of the other `Reachable` properties. If the search is complete, they are unreachable.
    pub unreached: Vec<&'static str>,
}

/// A violated `Always` property with a shortest counterexample.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The property's id.
    pub property: &'static str,
    /// The number of steps from an initial state to the violating one. No `Always` property can be violated in fewer.
    pub length: u32,
    /// The initial state, then each step.
    pub trace: Vec<String>,
    /// The violating state.
    pub state: String,
}

/// Explores a state space breadth first.
///
/// The search ends when every state has been expanded, an `Always` property is violated, a state beyond `max_states` is
/// found, or `should_continue` returns `false`. That callback periodically receives the progress. A state without
/// successors is not reported as a deadlock.
pub fn explore<S: Space>(space: &S, max_states: u32, should_continue: &mut dyn FnMut(Progress) -> bool) -> Exploration {
    let mut search = Search::new(space, max_states.min(STATES_MAX));
    space.initial(&mut |state| search.find(state, ROOT));
    search.run(should_continue);
    search.explored()
}

struct Search<'a, S: Space> {
    space: &'a S,
    table: Table,
    /// The states waiting to be expanded, in discovery order, which is also the order of their numbers.
    queue: VecDeque<S::State>,
    generated: u64,
    outside: u64,
    depth: u32,
    /// The properties still to be checked: those neither violated nor reached so far.
    unresolved: Vec<usize>,
    /// The violated properties, each with the number of the violating state.
    violated: Vec<(usize, u32)>,
    /// Whether the search ended early.
    has_ended: bool,
}

impl<'a, S: Space> Search<'a, S> {
    fn new(space: &'a S, max_states: u32) -> Self {
        Self {
            space,
            table: Table::new(max_states),
            queue: VecDeque::new(),
            generated: 0,
            outside: 0,
            depth: 0,
            unresolved: (0..space.properties().len()).collect(),
            violated: Vec::new(),
            has_ended: false,
        }
    }

    fn run(&mut self, should_continue: &mut dyn FnMut(Progress) -> bool) {
        let mut expanded = 0_u32;
        let mut level_end = self.table.len();
        self.depth = u32::from(level_end > 0);
        while !self.has_ended
            && let Some(state) = self.queue.pop_front()
        {
            if expanded == level_end {
                level_end = self.table.len();
                self.depth += 1;
            }
            self.expand(&state, expanded);
            expanded += 1;
            if expanded.is_multiple_of(EXPANSIONS_BETWEEN_REPORTS) && !self.queue.is_empty() {
                let queue = self.queue.len() as u64;
                let progress = Progress { distinct: self.table.len(), queue, depth: self.depth };
                self.has_ended |= !should_continue(progress);
            }
        }
        self.depth += u32::from(self.table.len() > level_end);
    }

    fn expand(&mut self, state: &S::State, number: u32) {
        let space = self.space;
        if space.within(state) {
            space.successors(state, &mut |_, next| self.find(next, number));
        } else {
            self.outside += 1;
        }
    }

    /// Records a successor of state `parent`. Does nothing once the search has ended.
    fn find(&mut self, state: S::State, parent: u32) {
        if self.has_ended {
            return;
        }
        self.generated += 1;
        match self.table.insert(self.space.fingerprint(&state), parent) {
            Insert::Known => {}
            Insert::Full => self.has_ended = true,
            Insert::New(number) => {
                self.check_properties(&state, number);
                self.queue.push_back(state);
            }
        }
    }

    fn check_properties(&mut self, state: &S::State, number: u32) {
        self.unresolved.retain(|&property| {
            let is_invariant = self.space.properties()[property].kind == Kind::Always;
            let holds = self.space.holds(state, property);
            if is_invariant && !holds {
                self.violated.push((property, number));
                self.has_ended = true;
            }
            // An invariant is open while it holds, and a goal until it holds.
            holds == is_invariant
        });
    }

    fn explored(&self) -> Exploration {
        let properties = self.space.properties();
        let goals = (0..properties.len()).filter(|number| properties[*number].kind == Kind::Reachable);
        let (unreached, reached): (Vec<usize>, Vec<usize>) = goals.partition(|number| self.unresolved.contains(number));
        let ids = |numbers: Vec<usize>| numbers.into_iter().map(|number| properties[number].id).collect::<Vec<_>>();
        Exploration {
            distinct: self.table.len(),
            generated: self.generated,
            depth: self.depth,
            complete: !self.has_ended && self.outside == 0,
            outside: self.outside,
            checked: properties.iter().filter(|one| one.kind == Kind::Always).map(|one| one.id).collect(),
            findings: self.violated.iter().map(|(property, number)| self.violation(*property, *number)).collect(),
            reached: ids(reached),
            unreached: ids(unreached),
        }
    }

    /// Reconstructs the trace to state `number` by following its ancestors' fingerprints from an initial state.
    fn violation(&self, property: usize, number: u32) -> Violation {
        let space = self.space;
        let mut keys = self.table.ancestry(number).into_iter().rev();
        let first = keys.next();
        let mut found = None;
        space.initial(&mut |state| {
            if found.is_none() && Some(key(space.fingerprint(&state))) == first {
                found = Some(state);
            }
        });
        let mut state = found.expect(DETERMINISTIC);
        let mut trace = vec![space.text(&state)];
        let mut length = 0;
        for next_key in keys {
            let mut found = None;
            space.successors(&state, &mut |label, next| {
                if found.is_none() && key(space.fingerprint(&next)) == next_key {
                    found = Some((label, next));
                }
            });
            let (label, next) = found.expect(DETERMINISTIC);
            trace.push(space.describe(&label));
            state = next;
            length += 1;
        }
        Violation { property: space.properties()[property].id, length, trace, state: space.text(&state) }
    }
}
