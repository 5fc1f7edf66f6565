//! Merges trials into one comparison, and runs it with every seed.

use super::measure::{Check, Reading, Threshold};
use super::trial::{Step, Topic, Trial, WORDS};
use crate::SessionError;
use crate::comparison::ComparisonRun;
use crate::scenario::slices::complete;
use consistory_kernel::MS;

/// The number of seeds with which every selection is run. They are numbered from 1.
pub const SEEDS: u64 = 20;

/// Trials that are tested together, in one run per candidate and seed.
pub(super) struct Experiment<'a> {
    topic: &'a Topic,
    trials: Vec<&'a Trial>,
    /// The replication factor of all candidates.
    pub(super) replicas: Option<u8>,
}

/// A candidate's readings in one trial, over all seeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Summary {
    /// The number of seeds with which the candidate passed.
    pub(super) passed: u64,
    /// The worst reading, or the median for a cost.
    pub(super) reading: Reading,
    /// The first seed that gave this reading.
    pub(super) seed: u64,
}

impl<'a> Experiment<'a> {
    pub(super) fn new(topic: &'a Topic, trials: Vec<&'a Trial>) -> Self {
        let needed = trials.iter().filter_map(|trial| trial.replicas).max();
        Self { topic, trials, replicas: needed.or(topic.replication.map(|(_, default)| default)) }
    }

    /// Returns the experiment that measures the cost at this one's replication factor.
    pub(super) fn cost(&self) -> Self {
        Self { trials: vec![&self.topic.trials[0]], ..*self }
    }

    /// Returns the comparison's text, with a title and a caption that mark the check of `subject`.
    pub(super) fn narrated_text(&self, subject: &Trial, seed: u64) -> String {
        let in_both_languages = |text: &dyn Fn(&str) -> String| format!("en \"{}\" zh \"{}\"", text("en"), text("zh"));
        let word = |language: &str, key| WORDS.template(language, key).unwrap_or_default().to_owned();
        let title = in_both_languages(&|language| word(language, subject.name));
        let caption = in_both_languages(&|language| {
            word(language, "guide.checked").replace("%{need}", &word(language, subject.name))
        });
        let checked_ms = subject.check.at.map_or(self.duration_ms(), |at| at / MS);
        self.text(seed, Some((checked_ms, &format!("say {caption}")))) + &format!("title {title}\n")
    }

    /// Runs every seed. Returns the summaries by trial, then by candidate.
    pub(super) fn run(&self) -> Result<Vec<Vec<Summary>>, SessionError> {
        let runs = (1..=SEEDS).map(|seed| self.run_seed(seed)).collect::<Result<Vec<_>, _>>()?;
        let mut rows = Vec::new();
        for (row, trial) in self.trials.iter().enumerate() {
            // Only a run of the trial alone tells whose steps a candidate skips.
            let alone = complete(ComparisonRun::from_text(&Self::new(self.topic, vec![trial]).text(1, None)))?;
            let summaries = alone.entries().iter().enumerate().map(|(candidate, entry)| {
                let reading = |run: &Vec<Vec<Reading>>| match entry.left_out {
                    0 => run[row][candidate],
                    _ => Reading::Unsupported,
                };
                Summary::new(&trial.check, &runs.iter().map(reading).collect::<Vec<_>>())
            });
            rows.push(summaries.collect());
        }
        Ok(rows)
    }

    /// Returns the readings of one seed by trial, then by candidate.
    fn run_seed(&self, seed: u64) -> Result<Vec<Vec<Reading>>, SessionError> {
        let run = complete(ComparisonRun::from_text(&self.text(seed, None)))?;
        let end = run.comparison().until;
        let row = |trial: &&Trial| {
            run.entries().iter().map(|entry| trial.check.read(&mut **entry.session.borrow_mut(), end)).collect()
        };
        self.trials.iter().map(row).collect()
    }

    fn text(&self, seed: u64, caption: Option<(u64, &str)>) -> String {
        let Topic { candidates, replication, .. } = self.topic;
        let participants: Vec<&str> = candidates.iter().map(|(_, participant)| *participant).collect();
        let mut lines =
            vec![format!("versus {}", participants.join(", ")), format!("set {} seed={seed}", self.settings())];
        lines.extend(replication.zip(self.replicas).map(|((name, _), factor)| format!("set {name}={factor}")));

        let mut steps: Vec<(u64, &str)> = self.steps();
        steps.extend(caption);
        steps.sort_by_key(|(at_ms, _)| *at_ms);
        lines.extend(steps.iter().map(|(at_ms, action)| format!("at {at_ms}ms {action}")));
        let last_ms = steps.last().map_or(0, |(at_ms, _)| *at_ms);
        lines.push(format!("run {}ms\n", self.duration_ms() - last_ms));
        lines.join("\n")
    }

    /// Merges the parameters of the topic and the trials. The last value of each counts.
    fn settings(&self) -> String {
        let lists = [self.topic.settings].into_iter().chain(self.trials.iter().map(|trial| trial.settings));
        let mut merged: Vec<&str> = Vec::new();
        for setting in lists.flat_map(str::split_whitespace) {
            merged.retain(|earlier| earlier.split('=').next() != setting.split('=').next());
            merged.push(setting);
        }
        merged.join(" ")
    }

    fn steps(&self) -> Vec<Step> {
        let mut steps = Vec::new();
        for step in self.trials.iter().flat_map(|trial| trial.script) {
            if !steps.contains(step) {
                steps.push(*step);
            }
        }
        steps
    }

    fn duration_ms(&self) -> u64 {
        self.trials.iter().map(|trial| trial.duration_ms).max().unwrap_or(0)
    }
}

impl Summary {
    /// Summarises the readings of all seeds, which are in the order of the seeds.
    fn new(check: &Check, readings: &[Reading]) -> Self {
        let mut sorted = readings.to_vec();
        sorted.sort_by_key(|reading| check.badness(*reading));
        let is_cost = matches!(check.threshold, Threshold::None);
        let reading = sorted[if is_cost { sorted.len() / 2 } else { sorted.len() - 1 }];
        Self {
            passed: readings.iter().filter(|reading| check.accepts(**reading)).count() as u64,
            reading,
            seed: 1 + readings.iter().take_while(|other| **other != reading).count() as u64,
        }
    }
}
