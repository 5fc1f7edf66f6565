//! The requirements that a user selects, and the recommendation that follows from them.

use super::measure::TrialOutcome;
use super::topics::TOPICS;

/// The topic and the requirements that a user has selected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Requirements {
    /// The index of the topic in [`TOPICS`].
    pub topic: usize,
    /// A bit set of the trials that a candidate must pass.
    pub needs: u32,
}

impl Requirements {
    /// Parses a text such as `load.slow.stale`, ignoring unknown ids.
    pub fn parse(text: &str) -> Self {
        let mut parts = text.split(|sign: char| !sign.is_ascii_alphabetic());
        let Some(topic) = parts.next().and_then(|id| TOPICS.iter().position(|topic| topic.id == id)) else {
            return Self::default();
        };
        let index_of = |id| TOPICS[topic].trials.iter().position(|trial| trial.id == id);
        let indices = parts.filter_map(index_of).filter(|index| *index > 0);
        Self { topic, needs: indices.fold(0, |needs, index| needs | 1 << index) }
    }

    /// Formats the selection for a link.
    pub fn text(self) -> String {
        let topic = &TOPICS[self.topic];
        [topic.id].into_iter().chain(self.required().map(|index| topic.trials[index].id)).collect::<Vec<_>>().join(".")
    }

    /// Returns the indices of the required trials.
    pub fn required(self) -> impl Iterator<Item = usize> {
        TOPICS[self.topic].indices(self.needs)
    }

    /// Returns the required trials that a candidate fails. `table` holds the outcomes by trial, then by candidate.
    pub fn unmet(self, table: &[Vec<TrialOutcome>], candidate: usize) -> Vec<usize> {
        self.required().filter(|trial| !table[*trial][candidate].is_met).collect()
    }

    /// Returns the candidate that fails the fewest required trials. Among several, it is the cheapest one that no other
    /// beats by passing more trials at the same cost.
    pub(crate) fn recommend(self, table: &[Vec<TrialOutcome>]) -> usize {
        let candidates = 0..table[0].len();
        let is_beaten = |candidate| candidates.clone().any(|rival| beats(table, rival, candidate));
        let rank =
            |&candidate: &usize| (self.unmet(table, candidate).len(), is_beaten(candidate), cost(table, candidate));
        candidates.clone().min_by_key(rank).unwrap_or(0)
    }
}

/// Returns whether `rival` passes every trial that `candidate` passes and at least one more, whether required or
/// not, at no greater cost. Costs within 5 % count as equal, because they vary with the seed.
pub(super) fn beats(table: &[Vec<TrialOutcome>], rival: usize, candidate: usize) -> bool {
    let has_advantage = |one: usize, other: usize| table.iter().any(|row| row[one].is_met && !row[other].is_met);
    let limit = cost(table, candidate).saturating_add(cost(table, candidate) / 20);
    cost(table, rival) <= limit && has_advantage(rival, candidate) && !has_advantage(candidate, rival)
}

fn cost(table: &[Vec<TrialOutcome>], candidate: usize) -> u64 {
    table[0][candidate].value.unwrap_or(u64::MAX)
}
