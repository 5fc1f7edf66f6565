//! One grade for a whole assignment, from the results of its items: lessons, challenges, quizzes and programs.

use crate::grader::Outcome;
use crate::programs::Credit;
use crate::report::Row;
use crate::submissions::Submission;
use consistory_scene::Text;
use consistory_session::SessionError;
use consistory_session::words::args::{nested, plain};

/// The result of one item of an assignment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ItemResult {
    /// The item's number in its assignment, from 1.
    pub number: usize,
    /// The item's title.
    pub title: Text,
    /// The score for the item, from 0 to 100.
    pub percent: usize,
    /// The evidence for that score.
    pub basis: Basis,
    /// What the lecturer should know about the item, such as a missed goal.
    pub remarks: Vec<Text>,
    /// The outcome of the item's run or program.
    outcome: Option<Outcome>,
}

/// What the result of an item rests on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Basis {
    /// The grader has run the student's actions or program again.
    Replayed,
    /// The student's own report, which an edited submission can forge.
    Reported,
    /// Nothing was handed in for the item.
    Missing,
}

impl Basis {
    /// Returns the name of this basis in JSON.
    pub fn id(self) -> &'static str {
        match self {
            Self::Replayed => "replayed",
            Self::Reported => "reported",
            Self::Missing => "missing",
        }
    }
}

impl ItemResult {
    /// Returns the result of an item for which nothing was handed in.
    pub fn missing(number: usize, title: Text) -> Self {
        Self { number, title, percent: 0, basis: Basis::Missing, remarks: Vec::new(), outcome: None }
    }

    /// Sets a score that rests on the student's report.
    #[must_use]
    pub fn reported(self, percent: usize) -> Self {
        Self { percent: percent.min(100), basis: Basis::Reported, ..self }
    }

    /// Sets the grade of a run or a program. If `outcome` is an error, the item earns nothing.
    #[must_use]
    pub fn replayed(self, outcome: Result<Outcome, SessionError>) -> Self {
        let (percent, remarks) = match &outcome {
            Ok(outcome) => (outcome.percent(), outcome.failures().cloned().collect()),
            Err(problem) => (0, vec![problem.text.clone()]),
        };
        Self { percent, basis: Basis::Replayed, remarks, outcome: outcome.ok(), ..self }
    }

    /// Describes the result: the item's number, title, score and basis, followed by the remarks.
    pub fn text(&self) -> Text {
        let key = match self.basis {
            Basis::Replayed => "grading.item.replayed",
            Basis::Reported => "grading.item.reported",
            Basis::Missing => "grading.item.missing",
        };
        let item = Text::key(key).with("number", plain(self.number)).with("title", nested(self.title.clone()));
        let mut text = item.with("percent", plain(format!("{}%", self.percent)));
        for remark in &self.remarks {
            text = Text::key("grading.item.remark").with("item", nested(text)).with("remark", nested(remark.clone()));
        }
        text
    }
}

impl Outcome {
    /// Returns the credit in percent, rounded down as the student's page does.
    fn percent(&self) -> usize {
        if self.is_met() {
            return 100;
        }
        // A program earns credit for each stage of its test that it passes. A run earns credit for each goal that it
        // meets. For a program, `goals_earned` returns the number of stages.
        let total = self.program_credits.first().map_or(self.goals.len(), |credit| credit.stages);
        (100 * self.goals_earned()).checked_div(total).unwrap_or(0)
    }
}

impl Row {
    /// Returns the row of a submission for a whole assignment. Its [credit](Self::credit) is the mean of the items, and
    /// it passes if every item has full marks.
    pub fn of_items(submission: &Submission, items: Vec<ItemResult>) -> Self {
        let mut outcome = Outcome::default();
        for item in &items {
            outcome.earned += item.percent;
            // The row's credit is the mean of `earned / stages` over all `program_credits`. Each item is added as
            // a program with 100 stages, so the row's credit becomes the mean of the items' percentages.
            outcome.program_credits.push(Credit { earned: item.percent, stages: 100 });
            if item.percent < 100 {
                outcome.unmet.push(item.text());
            } else {
                outcome.notes.push(item.text());
            }
            let Some(replayed) = &item.outcome else { continue };
            outcome
                .fingerprints
                .extend(replayed.fingerprints.iter().map(|fingerprint| fingerprint.of_item(item.number)));
            outcome.flags.extend(replayed.flags.iter().map(|flag| in_item(item.number, flag.clone())));
        }
        Self { items, ..Self::new(submission, Ok(outcome)) }
    }

    /// Returns the row of a submission that cannot be graded. `is_undecided` says whether the reason is that the test
    /// of a program gave no verdict.
    pub fn ungraded(submission: &Submission, problem: SessionError, is_undecided: bool) -> Self {
        Self { is_undecided, ..Self::new(submission, Err(problem)) }
    }

    /// Returns the part of the credit that rests on the student's own report, if the row is for a whole assignment.
    pub fn reported_credit(&self) -> Option<f64> {
        let reported = self.items.iter().filter(|item| item.basis == Basis::Reported).map(|item| item.percent).sum();
        let as_f64 = |count: usize| f64::from(u32::try_from(count).unwrap_or(u32::MAX));
        (!self.items.is_empty()).then(|| as_f64(reported) / as_f64(100 * self.items.len()))
    }
}

/// Puts the number of an item before a text about it.
pub(crate) fn in_item(number: usize, text: Text) -> Text {
    Text::key("grading.item.about").with("number", plain(number)).with("text", nested(text))
}
