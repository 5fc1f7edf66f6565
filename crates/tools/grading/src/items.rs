//! One grade for a whole assignment, from the results of its items: lessons, challenges, quizzes and programs.

use crate::grader::GradedRun;
use crate::note::{Note, Remedy, enumerate};
use crate::report::Row;
use crate::submissions::Submission;
use consistory_scene::{Arg, Text, text};
use consistory_session::SessionError;
use consistory_session::words::args::{nested, plain};

/// The result of one item of an assignment.
#[derive(Clone, Debug, PartialEq)]
pub struct ItemResult {
    /// The item's number in its assignment, from 1.
    pub number: usize,
    /// The item's title.
    pub title: Text,
    /// The share of the item's points, from 0 to 1.
    pub share: f64,
    /// The share that the student's page showed, if the work that was handed in earns less.
    pub claimed: Option<f64>,
    /// The evidence for that score.
    pub basis: Basis,
    /// What the lecturer should know about the item, such as a missed goal.
    pub remarks: Vec<Text>,
    /// The outcome of the item's run or program.
    outcome: Option<GradedRun>,
    /// Whether the lecturer has yet to choose between `share` and `claimed`.
    is_disputed: bool,
}

/// The lecturer's choice about scores that hand-ins claim without the work that earned them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Claims {
    /// The claimed score counts.
    Accept,
    /// Only the work counts.
    Reject,
}

/// What the result of an item rests on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// The grader has run the student's actions or program again.
    Replayed,
    /// The student's own report, which an edited submission can forge.
    Reported,
    /// Nothing was handed in for the item.
    Missing,
    /// The item is a document on another site, whose text the grader does not have.
    Unread,
}

impl Basis {
    /// Returns the name of this basis in JSON.
    pub fn id(self) -> &'static str {
        match self {
            Self::Replayed => "replayed",
            Self::Reported => "reported",
            Self::Missing => "missing",
            Self::Unread => "unread",
        }
    }
}

impl ItemResult {
    /// Returns the result of an item for which nothing was handed in.
    pub fn missing(number: usize, title: Text) -> Self {
        let remarks = Vec::new();
        Self {
            number,
            title,
            share: 0.0,
            claimed: None,
            basis: Basis::Missing,
            remarks,
            outcome: None,
            is_disputed: false,
        }
    }

    /// Sets a score that rests on the student's report.
    #[must_use]
    pub fn reported(self, share: f64) -> Self {
        Self { share, basis: Basis::Reported, ..self }
    }

    /// Sets the score that `mark` gives a run or a program. If `outcome` is an error, the item earns nothing.
    #[must_use]
    pub fn replayed(self, outcome: Result<GradedRun, SessionError>, mark: impl FnOnce(&GradedRun) -> f64) -> Self {
        let (share, remarks) = match &outcome {
            Ok(outcome) => (mark(outcome), outcome.failures().cloned().collect()),
            Err(problem) => (0.0, vec![problem.text.clone()]),
        };
        Self { share, basis: Basis::Replayed, remarks, outcome: outcome.ok(), ..self }
    }

    /// Compares the score with the share that the student's page showed.
    #[must_use]
    pub fn with_claim(mut self, claimed: f64, choice: Option<Claims>) -> Self {
        if claimed <= self.share || self.basis == Basis::Unread {
            return self;
        }
        let remark = text!("grading.item.claimed", claimed = percentage(claimed));
        self.remarks.insert(0, remark.with("earned", percentage(self.share)));
        self.claimed = Some(claimed);
        self.is_disputed = choice.is_none();
        if choice == Some(Claims::Accept) { self.reported(claimed) } else { self }
    }

    /// Describes the result: the item's number, title, score and basis, followed by the remarks.
    pub fn text(&self) -> Text {
        let key = match self.basis {
            Basis::Replayed => "grading.item.replayed",
            Basis::Reported => "grading.item.reported",
            Basis::Missing => "grading.item.missing",
            Basis::Unread => "grading.item.unread",
        };
        let item = text!(key, number = plain(self.number), title = &self.title, percent = percentage(self.share));
        self.remarks.iter().fold(item, |item, remark| text!("grading.item.remark", item, remark))
    }
}

impl Row {
    /// Returns the row of a submission for a whole assignment. Its [credit](Self::credit) is the mean of the items, and
    /// it passes if every item has full marks.
    pub fn of_items(submission: &Submission, items: Vec<ItemResult>) -> Self {
        let mut outcome = GradedRun::default();
        for item in &items {
            if item.share < 1.0 {
                outcome.unmet.push(item.text());
            } else {
                outcome.notes.push(item.text());
            }
            let Some(replayed) = &item.outcome else { continue };
            outcome.fingerprints.extend(replayed.fingerprints.iter().map(|own| own.of_item(item.number)));
            outcome.flags.extend(replayed.flags.iter().map(|flag| in_item(item.number, flag.clone())));
        }
        let is_undecided = items.iter().any(|item| item.is_disputed || item.basis == Basis::Unread);
        Self { is_undecided, items, ..Self::new(submission, Ok(outcome)) }
    }

    /// Returns the row of a submission that cannot be graded. `is_undecided` says whether the reason is that the test
    /// of a program gave no verdict.
    pub fn ungraded(submission: &Submission, problem: SessionError, is_undecided: bool) -> Self {
        Self { is_undecided, ..Self::new(submission, Err(problem)) }
    }

    /// Returns the part of the credit that rests on the student's own report, if the row is for a whole assignment.
    pub fn reported_credit(&self) -> Option<f64> {
        (!self.items.is_empty()).then(|| self.credit_of_items(|item| item.basis == Basis::Reported))
    }

    /// Returns the part of the credit that the selected items earn.
    pub(crate) fn credit_of_items(&self, is_selected: impl Fn(&ItemResult) -> bool) -> f64 {
        let earned = self.items.iter().map(|item| if is_selected(item) { item.share } else { 0.0 });
        points(earned) / points(self.items.iter().map(|_| 1.0))
    }
}

/// Returns the points of an assignment whose items have earned these shares. Every item is worth 100 points.
pub fn points(shares: impl Iterator<Item = f64>) -> f64 {
    shares.map(|share| 100.0 * share).sum()
}

/// Rounds a share to whole percent, as a SCORM package does.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a share is between 0 and 1")]
pub fn percent(share: f64) -> usize {
    (100.0 * share).round() as usize
}

fn percentage(share: f64) -> Arg {
    plain(format!("{}%", percent(share)))
}

/// Fails if the grades of these rows depend on a document that is missing, or on a choice of the lecturer.
pub fn check_decided(rows: &[Row]) -> Result<(), Note> {
    if let Some(item) = rows.iter().flat_map(|row| &row.items).find(|item| item.basis == Basis::Unread) {
        let text = text!("grading.gradebook.unread", number = plain(item.number));
        return Err(Note::new(text.with("url", nested(item.title.clone())), Remedy::Document));
    }
    let disputed = rows.iter().filter(|row| row.items.iter().any(|item| item.is_disputed));
    let students: Vec<Text> = disputed.map(|row| Text::plain(row.submission.describe())).collect();
    if students.is_empty() {
        return Ok(());
    }
    Err(Note::new(text!("grading.gradebook.claims", rows = enumerate(students.into_iter())), Remedy::Claims))
}

/// Puts the number of an item before a text about it.
pub(crate) fn in_item(number: usize, text: Text) -> Text {
    text!("grading.item.about", number = plain(number), text)
}
