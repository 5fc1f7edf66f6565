//! A guide to choosing a protocol. Each requirement is a comparison of a topic's candidates, and the recommendation
//! follows from the measured results.

mod measure;
mod topics;

pub use measure::{Bar, Measure, Outcome};
pub use topics::TOPICS;

use crate::contest::ContestRun;
use crate::{Command, Problem, Session};
use consistory_protocols::words::Words;

/// The guide's translations, which are loaded with it. See [`crate::learn_words`].
pub const WORDS: Words = include!(concat!(env!("OUT_DIR"), "/guide.rs"));

/// A problem for which to choose a protocol.
#[derive(Debug)]
pub struct Topic {
    /// Its id in links.
    pub id: &'static str,
    /// The translation key of its name.
    pub name: &'static str,
    settings: &'static str,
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
    measure: Measure,
    bar: Bar,
    script: &'static [&'static str],
}

impl Trial {
    fn id(&self) -> &'static str {
        self.name.rsplit('.').next().unwrap_or_default()
    }
}

impl Topic {
    /// Returns the text of a trial's comparison.
    pub fn contest(&self, trial: &Trial) -> String {
        let sides: Vec<&str> = self.candidates.iter().map(|(_, side)| *side).collect();
        let [en, zh] = ["en", "zh"].map(|language| WORDS.template(language, trial.name).unwrap_or_default());
        format!(
            "versus {}\ntitle en \"{en}\" zh \"{zh}\"\nset {}\n{}\n",
            sides.join(", "),
            self.settings,
            trial.script.join("\n")
        )
    }

    /// Runs a trial and returns each candidate's outcome.
    pub fn measure(&self, trial: &Trial) -> Result<Vec<Outcome>, Problem> {
        let mut run = ContestRun::of_text(&self.contest(trial))?;
        run.apply(Command::Seek { to: run.contest().until })?;
        Ok(run.entries().iter().map(|entry| Outcome::of(trial, entry)).collect())
    }
}

/// The topic and the requirements that a user has selected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Wishes {
    /// The index of the topic in [`TOPICS`].
    pub topic: usize,
    /// A bit set of the trials that a candidate must pass.
    pub needs: u32,
}

impl Wishes {
    /// Parses a text such as `load.slow.stale`, ignoring unknown ids.
    pub fn parse(text: &str) -> Self {
        let mut parts = text.split(|sign: char| !sign.is_ascii_alphabetic());
        let Some(topic) = parts.next().and_then(|id| TOPICS.iter().position(|topic| topic.id == id)) else {
            return Self::default();
        };
        let places = parts
            .filter_map(|id| TOPICS[topic].trials.iter().position(|trial| trial.id() == id))
            .filter(|place| *place > 0);
        Self { topic, needs: places.fold(0, |needs, place| needs | 1 << place) }
    }

    /// Formats the selection for a link.
    pub fn text(self) -> String {
        let topic = &TOPICS[self.topic];
        [topic.id].into_iter().chain(self.wanted().map(|place| topic.trials[place].id())).collect::<Vec<_>>().join(".")
    }

    /// Returns the indices of the required trials.
    pub fn wanted(self) -> impl Iterator<Item = usize> {
        (0..TOPICS[self.topic].trials.len()).filter(move |place| self.needs >> place & 1 == 1)
    }

    /// Returns the required trials that a candidate fails. `table` holds the outcomes by trial, then by candidate.
    pub fn unmet(self, table: &[Vec<Outcome>], candidate: usize) -> Vec<usize> {
        self.wanted().filter(|trial| !table[*trial][candidate].is_met).collect()
    }

    /// Returns the candidate that fails the fewest required trials, breaking ties by cost.
    pub fn advice(self, table: &[Vec<Outcome>]) -> usize {
        (0..table[0].len())
            .min_by_key(|one| (self.unmet(table, *one).len(), table[0][*one].value.unwrap_or(u64::MAX)))
            .unwrap_or(0)
    }
}
