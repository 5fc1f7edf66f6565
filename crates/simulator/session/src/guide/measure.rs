//! Measures a candidate's run and compares the result with a threshold.

use crate::SessionError;
use crate::analysis::summary::RunSummary;
use crate::analysis::verdicts::check_history;
use crate::scenario::expect;
use crate::views::history::{ClientHistory, OperationEvent};
use crate::{Command, Session};
use consistory_checks::{Model, Value};
use consistory_kernel::{MS, Time};
use consistory_scene::{Arg, Metric, OperationState, Text, text};

/// The metric of a trial.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Measure {
    /// The number of operations that failed, timed out or are still pending.
    Unanswered,
    /// Whether the client history satisfies a consistency model.
    Explained(Model),
    /// The number of violated properties, guaranteed or not.
    Broken,
    /// The longest latency of an operation. It is undefined unless all operations succeed.
    Latency,
    /// Bytes between nodes.
    Bytes,
    /// Messages between nodes.
    Messages,
    /// One of the protocol's own metrics, by id.
    Own(&'static str),
    /// Whether a condition of the scenario language holds.
    So(&'static str),
}

/// The threshold for passing a trial.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Threshold {
    /// Any value passes.
    None,
    /// The condition must hold.
    Yes,
    /// The value must not exceed this.
    AtMost(u64),
    /// The value must be at least this.
    AtLeast(u64),
}

/// A candidate's result in a trial.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialOutcome {
    /// The translation key of the metric's name.
    pub name: &'static str,
    /// The metric's name with its threshold.
    pub bar: Text,
    /// The worst value of any seed, or the median for a cost. `None` if the candidate does not support the script or
    /// did not finish in time.
    pub value: Option<u64>,
    /// The value, formatted for display.
    pub shown: Text,
    /// Whether the value meets the threshold.
    pub is_met: bool,
}

/// What a check found in one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reading {
    Value(u64),
    /// The work to be measured was not complete.
    Unfinished,
    /// The candidate lacks an operation of the script.
    Unsupported,
}

/// A metric with its threshold, and the part of a run that it covers.
#[derive(Clone, Copy, Debug)]
pub(super) struct Check {
    /// The translation key of the metric's name, whose suffix gives the unit.
    name: &'static str,
    measure: Measure,
    pub(super) threshold: Threshold,
    since: Option<Time>,
    /// When the metric is read; by default, at the end of the run.
    pub(super) at: Option<Time>,
    key: Option<&'static str>,
    finished: Option<&'static str>,
}

impl Check {
    /// Requires every operation to succeed.
    pub(super) const ALL_ANSWERED: Self = Self::new("guide.unanswered", Measure::Unanswered, Threshold::AtMost(0));
    /// Counts the messages between nodes, as a cost.
    pub(super) const MESSAGES: Self = Self::new("guide.messages", Measure::Messages, Threshold::None);

    pub(super) const fn new(name: &'static str, measure: Measure, threshold: Threshold) -> Self {
        Self { name, measure, threshold, since: None, at: None, key: None, finished: None }
    }

    /// Reads the metric at this time.
    pub(super) const fn at(self, at_ms: u64) -> Self {
        Self { at: Some(at_ms * MS), ..self }
    }

    /// Reads the increase of a count between these times.
    pub(super) const fn between(self, since_ms: u64, at_ms: u64) -> Self {
        Self { since: Some(since_ms * MS), ..self.at(at_ms) }
    }

    /// Considers only the operations on this key.
    pub(super) const fn on_key(self, key: &'static str) -> Self {
        Self { key: Some(key), ..self }
    }

    /// Requires a condition to hold when the metric is read, so that a candidate cannot pass by doing nothing.
    pub(super) const fn provided(self, condition: &'static str) -> Self {
        Self { finished: Some(condition), ..self }
    }

    /// Measures a run that ends at `end`, moving its cursor.
    pub(super) fn read(&self, run: &mut dyn Session, end: Time) -> Result<Reading, SessionError> {
        let mut before = Some(0);
        if let Some(to) = self.since {
            run.apply(Command::Seek { to })?;
            before = self.value(run)?;
        }
        run.apply(Command::Seek { to: self.at.unwrap_or(end) })?;
        if let Some(condition) = self.finished
            && !holds(run, condition)?
        {
            return Ok(Reading::Unfinished);
        }
        let increase = self.value(run)?.zip(before).map(|(after, before)| after.saturating_sub(before));
        Ok(increase.map_or(Reading::Unfinished, Reading::Value))
    }

    pub(super) fn accepts(&self, reading: Reading) -> bool {
        let Reading::Value(value) = reading else { return false };
        match self.threshold {
            Threshold::None => true,
            Threshold::Yes => value == 1,
            Threshold::AtMost(max) => value <= max,
            Threshold::AtLeast(min) => value >= min,
        }
    }

    /// Returns a key by which readings sort from best to worst.
    pub(super) fn badness(&self, reading: Reading) -> (bool, u64) {
        match (reading, self.threshold) {
            (Reading::Value(value), Threshold::None | Threshold::AtMost(_)) => (false, value),
            (Reading::Value(value), Threshold::Yes | Threshold::AtLeast(_)) => (false, u64::MAX - value),
            (Reading::Unfinished | Reading::Unsupported, _) => (true, 0),
        }
    }

    pub(super) fn outcome(&self, reading: Reading) -> TrialOutcome {
        let name = self.name;
        let formatted = |value| match self.measure {
            Measure::Own(id) => Metric::format(id, Some(value)),
            Measure::Latency => Metric::format("latency_ms", Some(value)),
            _ => Metric::format("count", Some(value)),
        };
        let limit = |key, value| text!(key, what = Arg::Word(name), value = formatted(value));
        let bar = match self.threshold {
            Threshold::None | Threshold::Yes => Text::key(name),
            Threshold::AtMost(max) => limit("guide.at-most", max),
            Threshold::AtLeast(min) => limit("guide.at-least", min),
        };
        let (value, shown) = match (reading, self.threshold) {
            (Reading::Unsupported, _) => (None, Text::key("guide.cannot")),
            (Reading::Unfinished, _) => (None, Text::key("guide.unfinished")),
            (Reading::Value(0), Threshold::Yes) => (Some(0), Text::key("guide.no")),
            (Reading::Value(value), Threshold::Yes) => (Some(value), Text::key("guide.yes")),
            (Reading::Value(value), _) => (Some(value), formatted(value)),
        };
        TrialOutcome { name, bar, value, shown, is_met: self.accepts(reading) }
    }

    /// Returns the metric at the run's cursor, or `None` if it is undefined.
    fn value(&self, run: &dyn Session) -> Result<Option<u64>, SessionError> {
        Ok(match self.measure {
            Measure::Unanswered => {
                let operations = self.history(run).operations;
                Some(operations.iter().filter(|operation| operation.state != OperationState::Ok).count() as u64)
            }
            Measure::Explained(model) => {
                let verdicts = check_history(&self.history(run)).models;
                let verdict = verdicts.iter().find(|verdict| verdict.id == model.id());
                verdict.and_then(|verdict| verdict.holds).map(u64::from)
            }
            Measure::Broken => {
                let RunSummary { violated, given_up, .. } = RunSummary::from_session(run);
                Some((violated.len() + given_up.len()) as u64)
            }
            Measure::Latency => self.history(run).operations.iter().try_fold(0, |longest: Time, operation| {
                let ended_at = operation.ended_at.filter(|_| operation.state == OperationState::Ok)?;
                Some(longest.max(ended_at - operation.invoked_at))
            }),
            Measure::Bytes => Some(run.counters().bytes),
            Measure::Messages => Some(run.counters().messages),
            Measure::Own(id) => run.figures().iter().find(|metric| metric.id == id).and_then(|metric| metric.value),
            Measure::So(condition) => Some(holds(run, condition)?.into()),
        })
    }

    fn history(&self, run: &dyn Session) -> ClientHistory {
        let key = self.key.map(Value::text);
        let is_covered = |event: &OperationEvent| key.as_ref().is_none_or(|key| *key == event.key);
        let events = run.operation_events().into_iter().filter(is_covered).collect();
        ClientHistory::from_events(events, run.object(), &run.fault_events())
    }
}

/// Evaluates a condition of the scenario language at the run's cursor.
fn holds(run: &dyn Session, condition: &str) -> Result<bool, SessionError> {
    let Some(run) = run.as_run() else { return Ok(false) };
    Ok(expect(run.timeline(), condition)?.is_none())
}
