//! Writes the scenario of an exercise, and reads what its run did.

use super::Topic;
use super::rng::require;
use crate::challenge::holds;
use crate::clip::Clip;
use consistory_kernel::{Moment, ProcessId, Time};
use consistory_scene::{Arg, Card, Text};
use consistory_session::{LiveRun, Session};

/// A scenario that is being written. Clone it to continue it in several ways.
#[derive(Clone)]
pub(super) struct Script(String);

impl Script {
    /// Begins a scenario of the topic's protocol with these parameters.
    pub(super) fn new(topic: Topic, parameters: &str) -> Self {
        Self(format!("protocol {}\nset {parameters}\n", topic.protocol()))
    }

    pub(super) fn push(&mut self, statements: &str) {
        self.0.extend([statements, "\n"]);
    }

    /// Appends statements, and returns the clip that plays them.
    pub(super) fn play(&mut self, statements: &str) -> Clip {
        let start = self.0.len();
        self.push(statements);
        Clip::new(self.0.as_str().into(), start..self.0.len())
    }

    /// Returns the clip that shows the state so far, and plays nothing.
    pub(super) fn still(&self) -> Clip {
        Clip::new(self.0.as_str().into(), self.0.len()..self.0.len())
    }
}

/// The run of a clip, with its cursor at the end.
pub(super) struct Run(LiveRun);

impl Run {
    /// Runs a clip. Returns `None` if a statement does not apply.
    pub(super) fn of(clip: &Clip) -> Option<Self> {
        clip.open_at_end().ok().map(|(run, _)| Self(run))
    }

    pub(super) fn session(&self) -> &(dyn Session + 'static) {
        &self.0
    }

    /// Moves the cursor after the events of a time.
    pub(super) fn seek(&mut self, time: Time) {
        self.0.seek(Moment::after(time));
    }

    /// Returns the name of a process in statements and conditions.
    pub(super) fn name(&self, id: ProcessId) -> String {
        self.0.setup().names().name(id)
    }

    /// Returns whether a condition of the scenario language holds.
    pub(super) fn holds(&self, condition: &str) -> bool {
        holds(&self.0, condition)
    }

    /// Returns `None` if the run has violated a property.
    pub(super) fn if_correct(self) -> Option<Self> {
        require(self.0.findings().is_empty()).map(|()| self)
    }

    pub(super) fn card(&self, node: ProcessId) -> Option<Card> {
        self.session().card(node)
    }

    /// Returns the labels of the cells on a node's card, such as its log.
    pub(super) fn cells(&self, node: ProcessId) -> Option<Vec<String>> {
        Some(self.card(node)?.strip?.cells.into_iter().map(|cell| cell.label).collect())
    }

    /// Returns the events with one of these keys, oldest first.
    pub(super) fn events(&self, keys: &[&str]) -> Vec<Event> {
        let lines = self.0.feed(usize::MAX, true).into_iter().rev();
        lines.filter(|line| keys.contains(&line.text.key)).map(|line| Event(line.text)).collect()
    }
}

/// A line of a run's event feed. Its argument `node` is the process at which it happened.
pub(super) struct Event(Text);

impl Event {
    pub(super) fn arg(&self, name: &str) -> Option<&Arg> {
        self.0.arg(name)
    }

    pub(super) fn process(&self, name: &str) -> Option<ProcessId> {
        if let Arg::Process(id) = self.arg(name)? { Some(*id) } else { None }
    }

    pub(super) fn number(&self, name: &str) -> Option<u64> {
        if let Arg::Number(number) = self.arg(name)? { u64::try_from(*number).ok() } else { None }
    }
}

/// Returns the name of a node in a protocol whose nodes all have the same role.
pub(super) fn plain_name(node: ProcessId) -> String {
    format!("n{}", node.0 + 1)
}

/// Joins values for a statement or a cell.
pub(super) fn joined(values: impl IntoIterator<Item = impl ToString>, separator: &str) -> String {
    values.into_iter().map(|value| value.to_string()).collect::<Vec<_>>().join(separator)
}
