//! A task in a step of a lesson: it asks the reader to make something happen in the step's run.

use super::Step;
use crate::challenge::holds;
use crate::markdown::{self, Block, Html, Remarks, Syntax, problem};
use consistory_grading::expect;
use consistory_scene::{Text, text};
use consistory_session::analysis::small_history::SmallHistory;
use consistory_session::scenario::spelling::{standard_statement, without_comment};
use consistory_session::what_if::{Actions, Changes, Control, Position, complete};
use consistory_session::words::args::plain;
use consistory_session::{LiveRun, SessionError};

/// The maximum number of expectations in a task. They are limited because the page evaluates them while the run plays.
const EXPECTATIONS_MAX: usize = 10;
/// The prefix of each line that belongs to the author's solution.
const SOLUTION: &str = "solution ";

/// A `task` block. It earns no points.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// What to do.
    pub label: Html,
    /// The arguments of `expect` statements. The task is done when all of them hold.
    pub expectations: Vec<String>,
    /// The actions with which the author solves the task. They are used only to check the lesson.
    pub solution: Vec<String>,
    line: u32,
}

impl Task {
    /// Reads a `task` block. Errors are added to `remarks`, in which case the returned task is incomplete.
    pub(super) fn parse(block: &Block<'_>, remarks: &mut Remarks) -> Self {
        let malformed = |line| problem(line, text!("course.problem.task", max = EXPECTATIONS_MAX));
        let text = block.plain();
        let mut lines = text.lines().map(str::trim).zip(block.line + 1..).filter(|(line, _)| !line.is_empty());
        // The first line is the label, in Markdown.
        let label_source = lines.next().map(|(first, line)| {
            // `prepare` needs the label's position, so that problems get the line numbers of the whole document.
            let lines_before = line - 1;
            Syntax::Extended.prepare(first, lines_before, remarks)
        });
        let blocks = markdown::blocks(label_source.as_deref().unwrap_or_default(), Syntax::Extended, remarks);
        let label = blocks.first().map(label_markup).unwrap_or_default();
        let mut task = Self { label, expectations: Vec::new(), solution: Vec::new(), line: block.line };
        for (text, line) in lines {
            let code = without_comment(text).trim();
            if let Some(action) = code.strip_prefix(SOLUTION) {
                task.solution.push(action.trim_start().to_owned());
            } else if let Some(expectation) = standard_statement(code).strip_prefix("expect ") {
                task.expectations.push(expectation.to_owned());
            } else if !code.is_empty() {
                remarks.errors.push(malformed(line));
            }
        }
        if task.label.is_empty() || !(1..=EXPECTATIONS_MAX).contains(&task.expectations.len()) {
            remarks.errors.push(malformed(block.line));
        }
        task
    }

    /// Returns whether the task is done at the cursor of a run.
    pub fn is_done(&self, run: &LiveRun) -> bool {
        self.expectations.iter().all(|expectation| holds(run, expectation))
    }

    /// Returns whether the task is done in the history of a `history` block.
    pub fn is_done_in(&self, history: &SmallHistory) -> bool {
        self.expectations.iter().all(|expectation| history.meets(expectation) == Some(true))
    }

    /// Like [`Self::check`], for a step with a `history` block.
    pub(super) fn check_in_history(&self, unchanged: &SmallHistory) -> Option<SessionError> {
        let mut solved = unchanged.clone();
        let is_possible = self.solution.iter().all(|action| solved.solve(action).is_some());
        let is_valid = self.expectations.iter().all(|expectation| unchanged.meets(expectation).is_some());
        let key = if self.is_done_in(unchanged) {
            "course.problem.task-done"
        } else if is_valid && (self.solution.is_empty() || (is_possible && self.is_done_in(&solved))) {
            return None;
        } else {
            "course.problem.history-task"
        };
        Some(problem(self.line, Text::key(key)))
    }

    /// Evaluates the task's expectations. `Ok` has an explanation for each expectation that is false, so it is empty if
    /// the task is done. `Err` means that an expectation could not be evaluated at all.
    fn unmet(&self, run: &LiveRun) -> Result<Vec<SessionError>, SessionError> {
        self.expectations.iter().filter_map(|expectation| expect(run.timeline(), expectation).transpose()).collect()
    }

    /// Checks that the task is not already done in the `unchanged` run, and that the author's solution, if there is
    /// one, solves the task. Returns the problem, or `None` if the task is fine.
    pub(super) fn check(&self, step: &Step, unchanged: &LiveRun) -> Option<SessionError> {
        let text = match self.unmet(unchanged) {
            Err(error) => error.text,
            Ok(unmet) if unmet.is_empty() => Text::key("course.problem.task-done"),
            Ok(_) if self.solution.is_empty() => return None,
            Ok(_) => {
                let reason = match self.solve(step).and_then(|run| self.unmet(&run)) {
                    Ok(unmet) => unmet.into_iter().next()?,
                    Err(error) => error,
                };
                text!("course.problem.task-unsolved", reason = reason.text)
            }
        };
        Some(problem(self.line, text))
    }

    /// Performs the author's solution, and returns the resulting run.
    ///
    /// A solution has three kinds of action, which are always performed in this order: moving the step's slider,
    /// appending statements to the scenario, and changing settings.
    fn solve(&self, step: &Step) -> Result<LiveRun, SessionError> {
        let unavailable =
            |action: &str| SessionError::new(text!("course.problem.task-control", action = plain(action)));
        let mut slider_position = None;
        let mut statements = String::new();
        let mut settings = Vec::new();
        for action in &self.solution {
            match action.split_once(' ') {
                Some(("slider", value)) => {
                    let mut values = step.slider.iter().flat_map(|slider| &slider.values);
                    slider_position =
                        Some(values.position(|offered| offered == value).ok_or_else(|| unavailable(action))?);
                }
                Some(("setting", setting)) => settings.push(setting),
                _ => statements.extend([action, "\n"]),
            }
        }
        // A clip is the part of a scenario that a step shows. The solution's statements continue the clip.
        let (run, _) = step.whole_clip(slider_position).followed_by(&statements).open_at_end()?;
        if settings.is_empty() {
            return Ok(run);
        }
        let mut changes = Changes::default();
        for setting in settings {
            let offered = setting.split_once('=').filter(|(name, value)| offers(step, &run, name, value));
            let (name, value) = offered.ok_or_else(|| unavailable(setting))?;
            changes = changes.with(name, value);
        }
        // Repeat the run's actions under the changed settings. The replay is a future, which `complete` runs to its
        // end.
        let actions = Actions::of(&run);
        let replay = actions.replay(&changes, Position::of(&run));
        Ok(complete(replay)?.run)
    }
}

/// Returns the HTML of a task's label. The label is normally a paragraph. If the author has written it as a list item,
/// the result is the item's text.
fn label_markup(block: &Block<'_>) -> Html {
    block.items().pop().map_or_else(|| block.inner(), |item| item.label)
}

/// Returns whether the step shows the setting `name`, and that setting offers `value`.
fn offers(step: &Step, run: &LiveRun, name: &str, value: &str) -> bool {
    let controls = step.staging.settings.iter().flat_map(|names| Control::chosen(run, None, names));
    let mut values = controls.filter(|control| control.name == name).flat_map(|control| control.values);
    values.any(|offered| offered.text == value)
}

/// Prepares a line of a `task` block for publication to students. An expectation stays, without its comment. Any other
/// line, such as the solution, becomes empty. Do not call this for the block's first line, which is the label.
pub(crate) fn public_task_line(line: &str) -> &str {
    let code = without_comment(line);
    if standard_statement(code.trim()).starts_with("expect ") { code } else { "" }
}
