//! Measures a candidate's run and compares the result with a threshold.

use crate::analysis::summary::RunSummary;
use crate::analysis::verdicts::check_history;
use crate::api::Entry;
use crate::live::LiveRun;
use crate::scenario::expect;
use crate::views::history::ClientHistory;
use consistory_checks::Model;
use consistory_scene::{Arg, Metric, Text};

/// The metric of a trial.
#[derive(Clone, Copy, Debug)]
pub enum Measure {
    /// The number of operations that failed, timed out or are still pending.
    Unanswered,
    /// Whether the client history satisfies a consistency model.
    Explained(Model),
    /// The number of violated properties, guaranteed or not.
    Broken,
    /// The median latency of an operation.
    Latency,
    /// Bytes between nodes.
    Bytes,
    /// Messages between nodes.
    Messages,
    /// One of the protocol's own metrics, by id.
    Own(&'static str),
    /// Whether a condition of the scenario language holds at the end of the run.
    So(&'static str),
}

/// The threshold for passing a trial.
#[derive(Clone, Copy, Debug)]
pub enum Threshold {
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
pub struct Outcome {
    /// The translation key of the metric's name.
    pub name: &'static str,
    /// The metric's name with its threshold.
    pub bar: Text,
    /// The measured value, or `None` if the candidate does not support the script.
    pub value: Option<u64>,
    /// The value, formatted for display.
    pub shown: Text,
    /// Whether the value meets the threshold.
    pub is_met: bool,
}

impl Outcome {
    pub(super) fn new(measure: Measure, threshold: Threshold, entry: &Entry) -> Self {
        let run = entry.session.borrow();
        let RunSummary { operations, violated, given_up, latency, bytes, messages, own, .. } =
            RunSummary::from_session(&**run);
        let (name, value) = match measure {
            Measure::Unanswered => {
                ("guide.unanswered", Some(operations.failed + operations.unknown + operations.pending))
            }
            Measure::Explained(model) => {
                let verdicts = check_history(&ClientHistory::from_events(
                    run.operation_events(),
                    run.object(),
                    &run.fault_events(),
                ));
                (
                    "guide.explained",
                    verdicts.models.iter().find(|one| one.id == model.id()).and_then(|one| one.holds).map(u64::from),
                )
            }
            Measure::Broken => ("guide.broken", Some((violated.len() + given_up.len()) as u64)),
            Measure::Latency => ("guide.latency_ms", latency),
            Measure::Bytes => ("guide.bytes", Some(bytes)),
            Measure::Messages => ("guide.messages", Some(messages)),
            Measure::Own(id) => own
                .iter()
                .find(|figure| figure.id() == id)
                .map_or(("guide.cannot", None), |figure| (figure.name, figure.value)),
            Measure::So(condition) => (
                "guide.so",
                run.as_any()
                    .downcast_ref::<LiveRun>()
                    .and_then(|run| expect(run.timeline(), condition).ok())
                    .map(|unmet| unmet.is_none().into()),
            ),
        };
        let value = value.filter(|_| entry.left_out == 0);
        let limit = |key, value| {
            Text::key(key)
                .with("what", Arg::Word(name))
                .with("value", Arg::Text(Box::new(Metric { name, value: Some(value) }.formatted())))
        };
        let (bar, accepted) = match threshold {
            Threshold::None => (Text::key(name), 0..=u64::MAX),
            Threshold::Yes => (Text::key(name), 1..=1),
            Threshold::AtMost(max) => (limit("guide.at-most", max), 0..=max),
            Threshold::AtLeast(min) => (limit("guide.at-least", min), min..=u64::MAX),
        };
        let shown = match (value, threshold) {
            (None, _) => Text::key("guide.cannot"),
            (Some(0), Threshold::Yes) => Text::key("guide.no"),
            (_, Threshold::Yes) => Text::key("guide.yes"),
            _ => Metric { name, value }.formatted(),
        };
        Self { name, bar, value, shown, is_met: value.is_some_and(|value| accepted.contains(&value)) }
    }
}
