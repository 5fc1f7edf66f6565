//! Explains a goal that a run does not meet: what happened instead, and when.

use super::Challenge;
use super::quantity::quantity;
use consistory_grading::expect;
use consistory_kernel::{MarkKind, Moment, ProcessId, StepId, Time};
use consistory_scene::{Arg, FeedLine, Text, text};
use consistory_session::causes::why;
use consistory_session::scenario::measured_value;
use consistory_session::views::feed;
use consistory_session::words::args::plain;
use consistory_session::{Command, ErrorKind, LiveRun, Selection, Session, SessionError};

/// The number of evenly spaced steps at which [`event_that_made_true`] evaluates a condition. It can miss a change
/// between two of them.
const SAMPLES: u32 = 32;
/// To find the actual value of a quantity, the numbers below this limit are tried in place of the goal's number.
const VALUE_MAX: u32 = 256;
/// The number of feed lines in which an event is looked for.
const LINES_MAX: usize = 200;

/// What happened instead of a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The index of the goal.
    pub goal: usize,
    /// The sentence that states what is true instead.
    pub summary: Text,
    /// The final state of the node that the goal names, or else of the whole run.
    pub state: Option<Text>,
    /// The event that made the goal fail, or else the last event that concerns the goal. A run without events has none.
    pub event: Option<FeedLine>,
    /// Whether the goal held until that event.
    pub was_met: bool,
}

impl Challenge {
    /// Explains the goal with this index, unless it holds at the time `until`. This moves the run's cursor.
    pub fn finding(&self, run: &mut LiveRun, until: Time, goal: usize) -> Result<Option<Finding>, SessionError> {
        let Some(expectation) = self.goals.get(goal).map(|goal| goal.expectation.as_str()) else { return Ok(None) };
        let end = Moment::after(until);
        run.seek(end);
        let Some(unmet) = expect(run.timeline(), expectation)? else { return Ok(None) };
        let subject = subject_of(run, expectation);
        let value = if Finding::facts(&unmet.text).is_none() { actual_value(run, expectation) } else { None };
        let fallback = last_event(run, subject);
        let summary = match &value {
            Some((value, _)) => value_sentence(run, expectation, plain(value)),
            None => summary(run, expectation, &unmet),
        };
        let state = final_state(run, subject);
        // An expectation that holds in place of the goal: the same one with the actual number, or with another node.
        let instead = value.map(|(_, variant)| variant).or_else(|| rival(run, expectation, subject?));

        let is_about = |keywords: &[&str]| expectation.split_whitespace().take(2).any(|word| keywords.contains(&word));
        // These expectations are about a client's latest operation, which was another operation earlier in the run.
        let breaking_event = if is_about(&["returned", "outcome"]) {
            None
        } else {
            event_that_made_true(run, end, &|run| !holds(run, expectation))
        };
        // An empty history has no verdict, so the first operation would wrongly seem to decide a goal about the
        // history.
        let is_measured = Finding::facts(&unmet.text).is_some() && !is_about(&["history"]);
        let has_same_facts = |run: &LiveRun| expect(run.timeline(), expectation) == Ok(Some(unmet.clone()));
        let was_met = breaking_event.is_some();
        let event = breaking_event
            .or_else(|| if is_measured { event_that_made_true(run, end, &has_same_facts) } else { None })
            .or_else(|| instead.and_then(|instead| event_that_made_true(run, end, &|run| holds(run, &instead))))
            .or(fallback);
        Ok(Some(Finding { goal, summary, state, event, was_met }))
    }
}

impl Finding {
    /// Returns what an unmet expectation has measured, if it says so.
    pub fn facts(unmet: &Text) -> Option<Arg> {
        unmet.arg("facts").cloned()
    }
}

/// For an expectation that ends in a number or a range, finds the number with which it holds. Returns that number, and
/// the expectation rewritten with it.
fn actual_value(run: &LiveRun, expectation: &str) -> Option<(u32, String)> {
    let (condition, last_word) = expectation.trim().rsplit_once(' ')?;
    if !last_word.split("..").all(|end| end.is_empty() || end.parse::<i64>().is_ok()) {
        return None;
    }
    // Some conditions mean "at least", so the greatest number is the actual one.
    let mut variants = (0..=VALUE_MAX).map(|value| (value, format!("{condition} {value}")));
    variants.rfind(|(_, variant)| holds(run, variant)).filter(|(value, _)| *value < VALUE_MAX)
}

/// Returns whether an expectation can be evaluated at the cursor, and is met.
pub(crate) fn holds(run: &LiveRun, expectation: &str) -> bool {
    matches!(expect(run.timeline(), expectation), Ok(None))
}

/// Returns the first node that an expectation names.
fn subject_of(run: &LiveRun, expectation: &str) -> Option<ProcessId> {
    let scene = run.scene();
    expectation.split_whitespace().find_map(|word| Some(scene.cards.iter().find(|card| card.name == word)?.id))
}

/// Returns the expectation for the only other node that meets it, such as `leader n4` for `leader n3`.
fn rival(run: &LiveRun, expectation: &str, subject: ProcessId) -> Option<String> {
    let scene = run.scene();
    let subject_name = &scene.cards.iter().find(|card| card.id == subject)?.name;
    let variants = scene.cards.iter().map(|card| {
        let words = expectation.split_whitespace().map(|word| if word == subject_name { &card.name } else { word });
        words.collect::<Vec<_>>().join(" ")
    });
    let mut met = variants.filter(|variant| holds(run, variant));
    let only = met.next()?;
    met.next().is_none().then_some(only)
}

/// States what is true at the cursor, as specifically as the run can tell.
fn summary(run: &dyn Session, expectation: &str, unmet: &SessionError) -> Text {
    if let Some(value) = measured_value(&unmet.text) {
        return value_sentence(run, expectation, value.clone());
    }
    if let Some(facts) = Finding::facts(&unmet.text) {
        return text!("course.finding.facts", facts);
    }
    let property = run.checks().into_iter().find(|check| expectation.split_whitespace().next() == Some(check.id));
    let (key, property) = match (unmet.kind(), property) {
        (ErrorKind::PropertyViolated, Some(property)) => ("course.finding.violated", property),
        (ErrorKind::PropertyNotViolated, Some(property)) => ("course.finding.held", property),
        (ErrorKind::PropertyNotReached, Some(property)) => ("course.finding.unreached", property),
        _ => return Text::key("course.finding.false"),
    };
    text!(key, name = property.name)
}

/// States the value that an expectation has measured.
fn value_sentence(run: &dyn Session, expectation: &str, value: Arg) -> Text {
    text!("course.finding.value", quantity = quantity(run.protocol(), expectation), value)
}

/// Returns what the protocol says about a node, or else its diagram's conclusion.
fn final_state(run: &dyn Session, subject: Option<ProcessId>) -> Option<Text> {
    let claim = subject.and_then(|id| Some(why(run.as_run()?, Selection::Process(id))?.outcome));
    let state = claim.or_else(|| run.diagram(None)?.conclusion().cloned())?;
    Some(text!("course.finding.state", state))
}

/// Returns the last event that names `subject`, or else the last milestone or fault on the timeline, or else the last
/// event. Faults count because an earlier milestone cannot show what they did.
fn last_event(run: &dyn Session, subject: Option<ProcessId>) -> Option<FeedLine> {
    let lines = run.feed(LINES_MAX, false);
    let named = |id| lines.iter().find(|line| line.text.args.iter().any(|(_, arg)| *arg == Arg::Process(id))).cloned();
    let milestone = || {
        let mut marks = run.timeline().marks.into_iter();
        let mark = marks.rfind(|mark| mark.time <= run.now() && mark.kind != MarkKind::Client)?;
        Some(FeedLine { step: mark.step, time: mark.time, text: mark.says, notable: true })
    };
    subject.and_then(named).or_else(milestone).or_else(|| lines.first().cloned())
}

/// Returns the event since which `is_true` has held until `end`, or `None` if it held throughout. The search goes
/// backward in strides until the condition is false, and then bisects that stride.
pub(super) fn event_that_made_true(
    run: &mut LiveRun,
    end: Moment,
    is_true: &dyn Fn(&LiveRun) -> bool,
) -> Option<FeedLine> {
    run.seek(end);
    let last = run.step().0.checked_sub(1)?;
    let mut is_true_after = |step| run.apply(Command::SeekStep { step: StepId(step) }).is_ok() && is_true(run);
    let stride = last.div_ceil(SAMPLES).max(1);
    let mut before = (0..last).rev().step_by(stride as usize).find(|step| !is_true_after(*step))?;
    let mut after = last.min(before + stride);
    while before + 1 < after {
        let middle = before.midpoint(after);
        if is_true_after(middle) {
            after = middle;
        } else {
            before = middle;
        }
    }
    feed::summary_line(feed::of_step(run.timeline(), StepId(after)))
}
