//! The actions of a run: which of them the assignment prescribes, and the kinds and number of the others.

use crate::kind::Kind;
use consistory_kernel::{Attempt, Edit, Moment, ProcessId, StepId, Time};
use consistory_protocol_api::notation::milliseconds_text;
use consistory_scene::{Text, text};
use consistory_session::words::args::{self, plain};
use consistory_session::{LiveRun, Session, scenario};
use std::collections::{BTreeSet, HashMap, VecDeque};

/// The maximum number of actions that one message names.
const NAMED_MAX: usize = 8;

/// An action that a run has applied or skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Action {
    pub(crate) moment: Moment,
    /// The step that applied it, or the next one if it was skipped.
    pub(crate) step: StepId,
    pub(crate) statement: String,
    /// Its kind. `heal all` also has the kinds of the earlier faults that it clears.
    pub(crate) kinds: Vec<Kind>,
    /// Whether it did not apply when it was due.
    pub(crate) is_skipped: bool,
    /// Whether it repeats the previous action for the other direction of a link.
    pub(crate) is_reverse: bool,
}

impl Action {
    /// Returns what identifies the action in another run. An added action shifts the order among simultaneous events.
    pub(crate) fn key(&self) -> (Time, &str) {
        (self.moment.time, &self.statement)
    }

    /// Returns the statement with its time, for a message.
    pub fn describe(&self) -> Text {
        let time = plain(milliseconds_text(self.moment.time));
        text!("grading.action", statement = plain(&self.statement), time)
    }

    /// Describes actions of a run, each with the message that it acts on. A message's id alone means little to a reader.
    pub fn describe_all(actions: &[Self], run: &LiveRun) -> Vec<Text> {
        let mut messages = run.edited_messages();
        let describe = |action: &Self| match messages.remove(&action.step) {
            Some(message) => text!("grading.action.message", action = action.describe(), message),
            None => action.describe(),
        };
        actions.iter().map(describe).collect()
    }

    /// Returns when it was performed.
    pub fn moment(&self) -> Moment {
        self.moment
    }

    /// Returns the line of a scenario that performs it: `at 150ms/2 crash n1`.
    pub fn line(&self) -> String {
        format!("at {} {}", scenario::moment_text(self.moment), self.statement)
    }

    /// Counts the actions against a budget. The second direction of a link counts only if the first is not among them.
    pub fn count<'a>(actions: impl IntoIterator<Item = &'a Self>) -> usize {
        let mut previous = None;
        let counts = |action: &&Self| {
            let follows = previous.replace(action.step).is_some_and(|step: StepId| step.0 + 1 == action.step.0);
            !(action.is_reverse && follows)
        };
        actions.into_iter().filter(counts).count()
    }
}

/// Returns the actions that a run has applied or skipped, in order.
pub(crate) fn actions_of(run: &LiveRun) -> Vec<Action> {
    classify(run, run.timeline().attempts().into_iter())
}

/// Returns the actions that `edits` would be at the cursor.
pub(crate) fn proposed(run: &LiveRun, edits: &[Edit]) -> Vec<Action> {
    let moment = run.timeline().moment();
    let earlier = run.timeline().attempts().into_iter().filter(|attempt| attempt.step < run.step());
    let new = edits.iter().zip(run.step().0..);
    let new = new.map(|(edit, step)| Attempt { step: StepId(step), moment, edit, is_skipped: false });
    let mut actions = classify(run, earlier.chain(new));
    actions.split_off(actions.len() - edits.len())
}

fn classify<'a>(run: &LiveRun, attempts: impl Iterator<Item = Attempt<'a>>) -> Vec<Action> {
    let (mut faults, mut previous) = (BTreeSet::new(), None);
    let actions = attempts.map(|Attempt { step, moment, edit, is_skipped }| {
        let mut kinds = vec![Kind::of(edit)];
        if matches!(edit, Edit::Calm) {
            kinds.extend(std::mem::take(&mut faults));
        }
        faults.extend(Kind::cleared_by_heal_all(edit).filter(|_| !is_skipped));
        let both = |(from, to)| (moment.time, std::mem::discriminant(edit), from, to);
        let direction = direction(edit);
        let is_reverse = previous.is_some() && previous == direction.map(|(from, to)| both((to, from)));
        previous = direction.map(both).filter(|_| !is_reverse);
        let statement = scenario::statement(run.setup(), edit);
        Action { moment, step, statement, kinds, is_skipped, is_reverse }
    });
    actions.collect()
}

/// Returns the ends of the link of an edit that one statement or form can apply in both directions.
fn direction(edit: &Edit) -> Option<(ProcessId, ProcessId)> {
    match edit {
        Edit::Cut(from, to) | Edit::Mend(from, to) | Edit::LinkLatency(from, to, _) | Edit::Flap { from, to, .. } => {
            Some((*from, *to))
        }
        _ => None,
    }
}

/// Returns the index in `actions` of each of the `steps`, if it is there. No action stands for two steps.
pub(crate) fn locate(steps: &[Action], actions: &[Action]) -> Vec<Option<usize>> {
    let mut unused = HashMap::<_, VecDeque<usize>>::new();
    for (index, action) in actions.iter().enumerate() {
        unused.entry(action.key()).or_default().push_back(index);
    }
    steps.iter().map(|step| unused.get_mut(&step.key())?.pop_front()).collect()
}

/// Returns the actions that took effect and are not among the `steps`.
pub(crate) fn added<'a>(steps: &[Action], actions: &'a [Action]) -> Vec<&'a Action> {
    let assigned: BTreeSet<usize> = locate(steps, actions).into_iter().flatten().collect();
    let others = actions.iter().enumerate().filter(|(index, action)| !assigned.contains(index) && !action.is_skipped);
    others.map(|(_, action)| action).collect()
}

/// Names the first few actions and counts the rest. Returns `None` if there are none.
pub(crate) fn list<'a>(actions: impl IntoIterator<Item = &'a Action>) -> Option<Text> {
    let mut actions = actions.into_iter();
    let named = args::list(actions.by_ref().take(NAMED_MAX).map(Action::describe))?;
    Some(match actions.count() {
        0 => named,
        more => text!("grading.more", actions = named, count = more),
    })
}
