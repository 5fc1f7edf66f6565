//! Feedback on a failed attempt at a challenge. The author writes a `feedback` block for each expected mistake: some
//! `expect` conditions that recognise the mistake in a run, and an explanation for the learner.
//!
//! A near miss is an example attempt that narrowly fails the challenge, with a comment that explains the failure. A
//! learner whose attempt goes the same way gets that comment.

use super::Challenge;
use super::attempt::timed;
use super::finding::{event_that_made_true, holds};
use crate::markdown::{Html, problem};
use consistory_grading::{Grader, expect};
use consistory_kernel::{Moment, Time};
use consistory_scene::{Arg, FeedLine, Text, text};
use consistory_session::scenario::spelling::{standard_statement, without_comment};
use consistory_session::{LiveRun, Session, SessionError};

/// Runs with this many events or more are not compared.
const EVENTS_MAX: usize = 5_000;

/// The author's explanation of why an attempt has failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Feedback {
    /// The explanation.
    pub text: Html,
    /// The event that made the first condition of the `feedback` block true. `None` if no event is to blame, for
    /// example because the condition held from the start.
    pub event: Option<FeedLine>,
}

/// A `feedback` block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Mistake {
    /// The line of its opening fence.
    pub(super) line: u32,
    pub(super) conditions: Vec<Condition>,
    pub(super) text: Html,
}

/// A line such as `expect leader n2` or `at 100ms expect leader n2`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Condition {
    line: u32,
    /// When the expectation is evaluated. `None` means at the end of the run.
    at: Option<Moment>,
    expectation: String,
}

impl Condition {
    fn parse(text: &str, line: u32) -> Option<Self> {
        let normalised = standard_statement(without_comment(text));
        let (at, statement) = match timed(normalised.trim()) {
            Some((moment, statement)) => (Some(moment), statement),
            None => (None, &*normalised),
        };
        let expectation = statement.trim().strip_prefix("expect ")?;
        Some(Self { line, at, expectation: expectation.to_owned() })
    }

    /// Returns the moment at which the condition is evaluated in a run that ends at `until`. A condition whose time is
    /// missing or too late is evaluated at the end of the run.
    fn moment(&self, until: Time) -> Moment {
        self.at.filter(|at| at.time <= until).unwrap_or(Moment::after(until))
    }

    /// Checks that the condition can be evaluated in `run`. Returns an error for the author if it cannot.
    pub(super) fn check(&self, run: &mut LiveRun, until: Time) -> Option<SessionError> {
        if self.at.is_some_and(|at| at.time > until) {
            return Some(problem(self.line, text!("course.problem.feedback-late", time = Arg::Time(until))));
        }
        run.seek(self.moment(until));
        expect(run.timeline(), &self.expectation).err().map(|error| error.at(self.line, 1))
    }
}

impl Mistake {
    fn is_made_in(&self, run: &mut LiveRun, until: Time) -> bool {
        self.conditions.iter().all(|condition| {
            run.seek(condition.moment(until));
            holds(run, &condition.expectation)
        })
    }

    /// Returns the feedback for a run that has this mistake, and ends at `until`. This moves the run's cursor.
    pub(super) fn feedback(&self, run: &mut LiveRun, until: Time) -> Feedback {
        // No event is blamed for a `history satisfies` condition. That condition is false while the history is empty,
        // so the search would wrongly blame the first operation.
        let first = self.conditions.first().filter(|first| !first.expectation.starts_with("history satisfies"));
        let event = first
            .and_then(|first| event_that_made_true(run, first.moment(until), &|run| holds(run, &first.expectation)));
        Feedback { text: self.text.clone(), event }
    }
}

/// Splits the `feedback` block that opens at `fence_line` into its conditions and its prose. In the prose, each
/// condition becomes an empty line, so that line numbers stay right.
pub(super) fn split(code: &str, fence_line: u32) -> (Vec<Condition>, String) {
    let mut conditions = Vec::new();
    let mut text = String::new();
    for (source, line) in code.lines().zip(fence_line + 1..) {
        match Condition::parse(source, line) {
            Some(condition) => conditions.push(condition),
            None => text.push_str(without_feedback_comment(source)),
        }
        text.push('\n');
    }
    (conditions, text)
}

/// Removes the `#` comment from a line of a `feedback` block. Only conditions and comment lines have comments. A line
/// of prose is returned unchanged, because `#` is ordinary text there.
pub(crate) fn without_feedback_comment(line: &str) -> &str {
    // The block may be inside a block quote, so skip any leading `>` markers.
    let content = crate::markdown::unquoted(line);
    let is_comment = without_comment(content).trim().is_empty();
    // The line number does not matter here.
    let is_condition = || Condition::parse(content, 0).is_some();
    if is_comment || is_condition() { without_comment(line) } else { line }
}

impl Challenge {
    /// Returns the first feedback that applies to an attempt at a design task, in which the learner chooses parameters
    /// instead of actions. `choice` has their names and values, and `seed` selects the run.
    pub fn design_feedback(&self, grader: &Grader, choice: &[(String, String)], seed: u64) -> Option<Html> {
        if self.mistakes.is_empty() {
            return None;
        }
        let mut run = grader.open_trial(choice, seed).ok()?;
        let mistake = self.mistake_in(&mut run, grader.criteria().until?)?;
        Some(mistake.text.clone())
    }

    /// Returns the first mistake whose conditions hold for a run that ends at `until`. This moves the run's cursor.
    pub(super) fn mistake_in(&self, run: &mut LiveRun, until: Time) -> Option<&Mistake> {
        self.mistakes.iter().find(|mistake| mistake.is_made_in(run, until))
    }

    /// Returns the comment of the near miss that has the same events as `run`, in the same order. The times of the
    /// events may differ. This method moves the run's cursor.
    ///
    /// The comment describes how the near miss went. It might not fit a run that merely fails the same goals.
    pub(super) fn comment_on(&self, grader: &Grader, run: &mut LiveRun) -> Option<String> {
        let end = Moment::after(grader.criteria().until?);
        let attempt_events = events(run, end)?;
        // An example is either a solution or a near miss.
        let is_solution = false;
        let mut near_misses = self.examples(is_solution);
        near_misses.find_map(|code| {
            let comment = leading_comment(code)?;
            let mut near_miss = self.attempt(grader, code).ok()?;
            (events(&mut near_miss, end)? == attempt_events).then_some(comment)
        })
    }
}

/// Returns the comment lines at the start of an example's code, joined into one paragraph.
fn leading_comment(code: &str) -> Option<String> {
    let lines: Vec<&str> = code.lines().map_while(|line| line.trim().strip_prefix('#')).map(str::trim).collect();
    let comment = lines.join(" ");
    if comment.is_empty() { None } else { Some(comment) }
}

/// Returns every action, delivery, timeout and decision of a run, unless there are too many.
fn events(run: &mut LiveRun, end: Moment) -> Option<Vec<Text>> {
    run.seek(end);
    let with_details = true;
    let lines = run.feed(EVENTS_MAX, with_details);
    (lines.len() < EVENTS_MAX).then(|| lines.into_iter().map(|line| line.text).collect())
}
