//! Topics and their trials.

use super::experiment::Experiment;
use super::measure::{Check, TrialOutcome};
use crate::SessionError;
use consistory_words::Words;

/// The guide's translations, which are loaded with it. See
/// [`register_words`](crate::registry::register_words).
pub const WORDS: Words = include!(concat!(env!("OUT_DIR"), "/guide.rs"));

/// An action of the scenario language, with its time in milliseconds.
pub(super) type Step = (u64, &'static str);

/// A problem for which to choose a protocol.
#[derive(Debug)]
pub struct Topic {
    /// Its id in links.
    pub id: &'static str,
    /// The translation key of its name.
    pub name: &'static str,
    pub(super) settings: &'static str,
    /// The parameter that sets the replication factor, with its value unless a requirement needs more.
    pub(super) replication: Option<(&'static str, u8)>,
    /// For each candidate, the translation key of its name and its entry in a `versus` line.
    pub candidates: &'static [(&'static str, &'static str)],
    /// Limitations that no trial measures: the translation keys of a candidate and of the explanation.
    pub(super) caveats: &'static [(&'static str, &'static str)],
    /// The first trial measures cost; each of the others tests a requirement.
    pub trials: &'static [Trial],
    /// Pairs of trial ids that no protocol can satisfy together, with the translation key of the reason.
    pub(super) conflicts: &'static [([&'static str; 2], &'static str)],
    /// The stored output of [`Topic::simulate`].
    pub(super) results: &'static str,
}

/// A requirement: the conditions under which it is tested, and the check that a candidate must pass.
#[derive(Debug)]
pub struct Trial {
    /// Its id in links.
    pub(super) id: &'static str,
    /// The translation key of the requirement.
    pub name: &'static str,
    /// Parameters, which override those of the topic and of earlier trials.
    pub(super) settings: &'static str,
    /// The replication factor that the requirement needs, if it exceeds the topic's. Every candidate gets it.
    pub(super) replicas: Option<u8>,
    /// A step that several trials of a run have in common is executed once.
    pub(super) script: &'static [Step],
    /// The minimum length of the run.
    pub(super) duration_ms: u64,
    pub(super) check: Check,
}

impl Trial {
    pub(super) const fn new(id: &'static str, name: &'static str, check: Check) -> Self {
        Self { id, name, settings: "", replicas: None, script: &[], duration_ms: 0, check }
    }

    pub(super) const fn running(self, duration_ms: u64, script: &'static [Step]) -> Self {
        Self { script, duration_ms, ..self }
    }

    pub(super) const fn with_settings(self, settings: &'static str) -> Self {
        Self { settings, ..self }
    }

    pub(super) const fn with_replicas(self, replicas: u8) -> Self {
        Self { replicas: Some(replicas), ..self }
    }
}

impl Topic {
    /// Returns the translation key of a limitation of a candidate that its results do not show.
    pub fn caveat(&self, candidate: usize) -> Option<&'static str> {
        let (name, _) = self.candidates.get(candidate)?;
        self.caveats.iter().find(|(subject, _)| subject == name).map(|(_, caveat)| *caveat)
    }

    /// Runs a trial alone with every seed, and returns each candidate's outcome.
    pub fn measure(&self, trial: &Trial) -> Result<Vec<TrialOutcome>, SessionError> {
        let rows = Experiment::new(self, vec![trial]).run()?;
        Ok(rows.iter().flatten().map(|summary| trial.check.outcome(summary.reading)).collect())
    }
}
