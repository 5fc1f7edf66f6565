//! Topics and their trials, and how a trial is run.

use super::measure::{Measure, Outcome, Threshold};
use crate::api::{Command, Session};
use crate::comparison::ComparisonRun;
use crate::error::SessionError;
use consistory_protocols::api::words::Words;

/// The guide's translations, which are loaded with it. See [`crate::register_words`].
pub const WORDS: Words = include!(concat!(env!("OUT_DIR"), "/guide.rs"));

/// A problem for which to choose a protocol.
#[derive(Debug)]
pub struct Topic {
    /// Its id in links.
    pub id: &'static str,
    /// The translation key of its name.
    pub name: &'static str,
    pub(super) settings: &'static str,
    /// For each candidate, the translation key of its name and its entry in a `versus` line.
    pub candidates: &'static [(&'static str, &'static str)],
    /// The first trial measures cost; each of the others tests a requirement.
    pub trials: &'static [Trial],
}

/// A comparison script with a metric and a pass threshold.
#[derive(Debug)]
pub struct Trial {
    /// The translation key of the requirement. Its last segment is the trial's id in links.
    pub name: &'static str,
    pub(super) measure: Measure,
    pub(super) bar: Threshold,
    pub(super) script: &'static [&'static str],
}

impl Trial {
    pub(super) fn id(&self) -> &'static str {
        self.name.rsplit('.').next().unwrap_or_default()
    }
}

impl Topic {
    /// Returns the text of a trial's comparison.
    pub fn comparison_text(&self, trial: &Trial) -> String {
        let participants: Vec<&str> = self.candidates.iter().map(|(_, side)| *side).collect();
        let [en, zh] = ["en", "zh"].map(|language| WORDS.template(language, trial.name).unwrap_or_default());
        format!(
            "versus {}\ntitle en \"{en}\" zh \"{zh}\"\nset {}\n{}\n",
            participants.join(", "),
            self.settings,
            trial.script.join("\n")
        )
    }

    /// Runs a trial and returns each candidate's outcome.
    pub fn measure(&self, trial: &Trial) -> Result<Vec<Outcome>, SessionError> {
        let mut run = ComparisonRun::from_text(&self.comparison_text(trial))?;
        run.apply(Command::Seek { to: run.comparison().until })?;
        Ok(run.entries().iter().map(|entry| Outcome::new(trial.measure, trial.bar, entry)).collect())
    }
}
