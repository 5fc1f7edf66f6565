//! Transaction commit: the message-free specification that every commit protocol implements.
//!
//! Gray and Lamport, "Consensus on Transaction Commit" (ACM TODS 31(1), 2006), section 2, following the specification
//! `TCommit` in tlaplus/Examples, `specifications/transaction_commit`. The published counts for three resource managers
//! are 34 distinct states, 94 generated, depth 7.

use super::super::{Exploration, Kind, Progress, Property, Space, explore, fingerprint};
use super::{ModelInfo, Parameter, SYMMETRY, Settings, Values, function};

/// The maximum number of resource managers.
pub(crate) const RESOURCE_MANAGERS_MAX: u32 = 12;

pub(super) const RESOURCE_MANAGERS: Parameter =
    Parameter { name: "resource_managers", values: Values::Number { min: 1, max: RESOURCE_MANAGERS_MAX, default: 3 } };

/// This model's registry entry.
pub(crate) static INFO: ModelInfo = ModelInfo {
    id: "transaction-commit",
    title: "Transaction commit (abstract specification of atomic commit)",
    parameters: &[
        RESOURCE_MANAGERS,
        SYMMETRY,
        Parameter { name: "mutant", values: Values::Choice(&["none", "commit-alone"]) },
    ],
    run,
};

/// The mutants, in the order of the `mutant` parameter's options.
const MUTANTS: [Option<Mutant>; 2] = [None, Some(Mutant::CommitAlone)];

pub(super) const PROPERTIES: [Property; 3] = [
    Property { id: "consistent", kind: Kind::Always },
    Property { id: "all-committed", kind: Kind::Reachable },
    Property { id: "all-aborted", kind: Kind::Reachable },
];
pub(super) const CONSISTENT: usize = 0;
pub(super) const ALL_COMMITTED: usize = 1;

/// Each resource manager's state takes two bits. The first one's are lowest.
const WORKING: u32 = 0;
const PREPARED: u32 = 1;
const COMMITTED: u32 = 2;
const ABORTED: u32 = 3;
const STATE: u32 = 3;
pub(super) const STATE_NAMES: [&str; 4] = ["working", "prepared", "committed", "aborted"];

/// The `TCommit` specification for a given number of resource managers.
#[derive(Clone, Copy, Debug)]
pub struct TransactionCommit {
    resource_managers: u32,
    /// Whether states that differ only in the order of the resource managers count as one.
    pub has_symmetry: bool,
    /// The deliberate bug, if there is one.
    pub mutant: Option<Mutant>,
}

/// A deliberate bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mutant {
    /// A prepared resource manager commits regardless of the others. Violates `consistent`.
    CommitAlone,
}

/// The packed variable `rmState`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State(u32);

/// An action of the resource manager with the given zero-based index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Label {
    /// It prepares.
    Prepare(u32),
    /// It commits: the first disjunct of `Decide`.
    Commit(u32),
    /// It aborts: the second disjunct of `Decide`.
    Abort(u32),
}

impl TransactionCommit {
    /// Creates the model for 1 to [`RESOURCE_MANAGERS_MAX`] resource managers.
    pub fn new(resource_managers: u32) -> Self {
        assert!((1..=RESOURCE_MANAGERS_MAX).contains(&resource_managers), "a state has two bits for each");
        Self { resource_managers, has_symmetry: false, mutant: None }
    }

    /// Returns a mask of the lowest bit of each resource manager's state.
    fn low_bits(self) -> u32 {
        0x5555_5555 & ((1 << (2 * self.resource_managers)) - 1)
    }

    /// `canCommit`: every resource manager is prepared or committed, which are the states whose two bits differ.
    fn can_commit(self, state: State) -> bool {
        let low = self.low_bits();
        (state.0 ^ (state.0 >> 1)) & low == low
    }

    fn is_any(self, state: State, rm_state: u32) -> bool {
        (0..self.resource_managers).any(|manager| (state.0 >> (2 * manager)) & STATE == rm_state)
    }
}

impl Space for TransactionCommit {
    type State = State;
    type Label = Label;

    fn properties(&self) -> &[Property] {
        &PROPERTIES
    }

    fn initial(&self, visit: &mut impl FnMut(State)) {
        visit(State(0));
    }

    fn successors(&self, state: &State, visit: &mut impl FnMut(Label, State)) {
        let can_commit = self.can_commit(*state) || self.mutant == Some(Mutant::CommitAlone);
        let not_committed = !self.is_any(*state, COMMITTED);
        for manager in 0..self.resource_managers {
            let at = 2 * manager;
            let rm_state = (state.0 >> at) & STATE;
            let others = state.0 & !(STATE << at);
            if rm_state == WORKING {
                visit(Label::Prepare(manager), State(others | (PREPARED << at)));
            }
            if rm_state == PREPARED && can_commit {
                visit(Label::Commit(manager), State(others | (COMMITTED << at)));
            }
            if (rm_state == WORKING || rm_state == PREPARED) && not_committed {
                visit(Label::Abort(manager), State(others | (ABORTED << at)));
            }
        }
    }

    /// With symmetry reduction, hashes only the number of resource managers in each state.
    fn fingerprint(&self, state: &State) -> u64 {
        if !self.has_symmetry {
            return fingerprint(&[u64::from(state.0)]);
        }
        let rm_state = |manager: u32| (state.0 >> (2 * manager)) & STATE;
        let counts = (0..self.resource_managers).map(|manager| 1_u64 << (8 * rm_state(manager)));
        fingerprint(&[counts.sum::<u64>()])
    }

    fn holds(&self, state: &State, property: usize) -> bool {
        match property {
            CONSISTENT => !(self.is_any(*state, ABORTED) && self.is_any(*state, COMMITTED)),
            ALL_COMMITTED => state.0 == COMMITTED * self.low_bits(),
            _ => state.0 == ABORTED * self.low_bits(),
        }
    }

    fn text(&self, state: &State) -> String {
        let rm_state = |manager: u32| STATE_NAMES[((state.0 >> (2 * manager)) & STATE) as usize];
        let managers = (0..self.resource_managers).map(|manager| (name(manager), rm_state(manager).to_owned()));
        format!("rmState = {}", function(managers))
    }

    fn describe(&self, label: &Label) -> String {
        match label {
            Label::Prepare(manager) => format!("Prepare({})", name(*manager)),
            Label::Commit(manager) => format!("Decide({}): committed", name(*manager)),
            Label::Abort(manager) => format!("Decide({}): aborted", name(*manager)),
        }
    }
}

pub(super) fn name(manager: u32) -> String {
    format!("rm{}", manager + 1)
}

fn run(settings: &Settings, max_states: u32, should_continue: &mut dyn FnMut(Progress) -> bool) -> Exploration {
    let model = TransactionCommit {
        has_symmetry: settings.has_symmetry(),
        mutant: MUTANTS[settings.number("mutant") as usize],
        ..TransactionCommit::new(settings.number("resource_managers"))
    };
    explore(&model, max_states, should_continue)
}
