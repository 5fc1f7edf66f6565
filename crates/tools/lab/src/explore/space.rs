//! [`Space`]: the states, transitions and properties of a model.

/// The kind of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// It holds in every reachable state.
    Always,
    /// It holds in some reachable state.
    Reachable,
}

/// A property of states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Property {
    /// Its id.
    pub id: &'static str,
    /// Its kind.
    pub kind: Kind,
}

/// A finite state space.
///
/// It must be deterministic: repeated calls yield the same states in the same order. The search stores no visited
/// states and relies on this to reconstruct counterexamples.
pub trait Space {
    /// A state. Small states without heap data are fastest, because the search itself does not allocate per state.
    type State;
    /// The label of a transition.
    type Label;

    /// Returns the properties to check.
    fn properties(&self) -> &[Property];

    /// Visits every initial state.
    fn initial(&self, visit: &mut impl FnMut(Self::State));

    /// Visits every enabled transition of `state` with its target state. Stuttering and duplicate transitions are
    /// counted as visited, so that a specification's counts match TLC's.
    fn successors(&self, state: &Self::State, visit: &mut impl FnMut(Self::Label, Self::State));

    /// Returns a well-mixed hash of `state`, such as one from [`fingerprint`](super::fingerprint()).
    ///
    /// For symmetry reduction, return the same hash for all permutations of a state. They must then have the same
    /// transitions, up to the permutation, and satisfy the same properties.
    fn fingerprint(&self, state: &Self::State) -> u64;

    /// Returns whether `state` satisfies the property at this index of [`properties`](Self::properties).
    fn holds(&self, state: &Self::State, property: usize) -> bool;

    /// Returns whether `state` is within the bounds of the search. A state outside them is counted and checked, but not
    /// expanded.
    fn within(&self, _state: &Self::State) -> bool {
        true
    }

    /// Formats a state as one line.
    fn text(&self, state: &Self::State) -> String;

    /// Formats a transition as one line.
    fn describe(&self, label: &Self::Label) -> String;
}
