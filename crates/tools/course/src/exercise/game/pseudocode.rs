//! Quotes a protocol's pseudocode for a game, in English and Chinese. The game asks the learner what a node does in one
//! step of a run, and offers several options. The options and the explanation quote lines of the pseudocode.
//!
//! - A line is identified by its index.
//! - A marker is the name by which the protocol's `trace!` calls refer to a line.
//! - A mutant disables one rule of the protocol.

use super::list::listing_sources;
use super::question::joined;
use crate::exercise::Topic;
use crate::exercise::wording::paragraph;
use consistory_catalog::{Execution, LineKind, Listing, trace_argument};
use consistory_protocol_api::Names;
use consistory_scene::{Text, text};
use consistory_session::scenario::CustomText;

/// An option quotes at most this many lines of a branch.
const BODY_LINES_MAX: usize = 2;

/// For each line of the pseudocode, the values with which a step executed it, or `None` if the step did not reach it.
pub(super) type Executions<'a> = [Option<Execution<'a>>];

/// The listing in each language. Both have the same lines and markers.
pub(super) struct Pseudocode {
    english: Listing<'static>,
    chinese: Listing<'static>,
}

/// An `if` with its `else if` and `else` lines, as one step has executed it.
pub(super) struct Branching {
    /// The line that opens each branch.
    pub(super) lines: Vec<usize>,
    /// The index of the branch that ran, if any did.
    pub(super) taken: Option<usize>,
    /// A sentence for each condition that was evaluated, with its values.
    pub(super) evaluation: Text,
}

/// What the branches of an `if` do. The conditions are left out, because the question tests whether the learner knows
/// them.
pub(super) struct Actions {
    /// The actions of the branches, without duplicates, in the order of the pseudocode.
    pub(super) all: Vec<Text>,
    /// The index of the action that the step performs, if any.
    pub(super) taken: Option<usize>,
    /// Whether "none of these actions" is a possible answer.
    pub(super) is_optional: bool,
}

impl Pseudocode {
    pub(super) fn of(topic: Topic) -> Option<Self> {
        let [english, chinese] = listing_sources(topic)?;
        Some(Self { english: Listing::parse(english).ok()?, chinese: Listing::parse(chinese).ok()? })
    }

    pub(super) fn listing(&self) -> &Listing<'static> {
        &self.english
    }

    /// Iterates over the executed lines that a mutant disables.
    pub(super) fn lines_of_mutant(&self, id: &str, executions: &Executions<'_>) -> impl Iterator<Item = usize> {
        let lines = self.english.lines().iter().zip(executions).enumerate();
        lines.filter(move |(_, (line, how))| how.is_some() && line.mutants.contains(&id)).map(|(number, _)| number)
    }

    /// Returns the marker of the first line in a branch's body. `line` is the branch's `if`, `else if` or `else`.
    pub(super) fn branch_marker(&self, line: usize) -> &'static str {
        self.english.lines()[line + 1].marker
    }

    /// Returns the sentence that quotes an executed line with its values.
    pub(super) fn deciding_line(&self, line: usize, executions: &Executions<'_>, names: Names) -> Text {
        let execution = executions[line].as_ref();
        let code = text!("game.quoted", text = self.code(line));
        let quoted = match execution.and_then(|execution| self.values(line, execution, names)) {
            Some(values) => text!("game.detailed", subject = code, details = values),
            None => code,
        };
        // The result is `None` if the line is not a condition.
        let condition_result = execution.and_then(|execution| execution.has_held);
        match condition_result {
            Some(true) => text!("game.holds", line = quoted),
            Some(false) => text!("game.fails", line = quoted),
            None => text!("game.decides", line = quoted),
        }
    }

    /// Returns the branching to which the condition at `line` belongs. Returns `None` unless the step has evaluated the
    /// branching's `if` exactly once.
    pub(super) fn branching_at(&self, line: usize, executions: &Executions<'_>, names: Names) -> Option<Branching> {
        let lines = self.branches_around(line)?;
        let if_execution = executions[lines[0]].as_ref()?;
        if if_execution.count != 1 {
            return None;
        }
        let listing = self.english.lines();
        // A branch was taken if the first line of its body was executed. That line always has a marker of its own.
        let taken = lines.iter().position(|line| executions[line + 1].is_some());
        // The conditions after the taken branch were not evaluated.
        let evaluated = taken.map_or(&lines[..], |index| &lines[..=index]);
        let conditions = evaluated.iter().filter(|line| listing[**line].kind == LineKind::Condition);
        let evaluation = paragraph(conditions.map(|line| self.deciding_line(*line, executions, names)));
        Some(Branching { lines, taken, evaluation })
    }

    /// Returns the lines of the `if`, `else if` and `else` to which a condition belongs.
    fn branches_around(&self, line: usize) -> Option<Vec<usize>> {
        let listing = self.english.lines();
        let depth = listing.get(line).filter(|line| line.kind == LineKind::Condition)?.depth;
        // Skip the bodies of the branches, which are indented further.
        let is_outside_bodies = |number: &usize| listing[*number].depth <= depth;
        // An alternative is an `else if` or an `else`, so `first` is the `if`.
        let first = (0..=line).rev().filter(is_outside_bodies).find(|number| !listing[*number].is_alternative())?;
        let later = (first + 1..listing.len()).filter(is_outside_bodies);
        let alternatives =
            later.take_while(|number| listing[*number].depth == depth && listing[*number].is_alternative());
        Some([first].into_iter().chain(alternatives).collect())
    }

    /// Returns the actions of a branching. Returns `None` if the question would be ambiguous. That is the case if a
    /// branch that was not taken starts with the same code as some other line that the step did execute.
    pub(super) fn actions(&self, branching: &Branching, executions: &Executions<'_>) -> Option<Actions> {
        let lines = self.english.lines();
        let taken_action = match branching.taken {
            Some(index) => Some(self.action(branching.lines[index])?),
            None => None,
        };
        let executed = || lines.iter().zip(executions).filter(|(_, execution)| execution.is_some());
        let mut all = Vec::new();
        for line in &branching.lines {
            let Some(action) = self.action(*line).filter(|action| !all.contains(action)) else { continue };
            let is_taken = Some(&action) == taken_action.as_ref();
            if !is_taken && executed().any(|(other, _)| other.code == lines[line + 1].code) {
                return None;
            }
            all.push(action);
        }
        let taken = all.iter().position(|action| Some(action) == taken_action.as_ref());
        let has_else = branching.lines.last().is_some_and(|last| lines[*last].kind == LineKind::Else);
        // Without an `else`, the step may perform none of the actions. "None" is also offered if there is only one
        // action, because a question needs at least two options.
        let is_optional = !has_else || all.len() == 1;
        (!all.is_empty()).then_some(Actions { all, taken, is_optional })
    }

    /// Quotes the first statements of the branch that `line` opens. Returns `None` if the branch starts with a nested
    /// block, such as another `if`.
    fn action(&self, line: usize) -> Option<Text> {
        let lines = self.english.lines();
        let is_body_statement =
            |number: &usize| lines[*number].depth > lines[line].depth && lines[*number].kind == LineKind::Statement;
        let body = (line + 1..lines.len()).take_while(is_body_statement);
        joined(body.take(BODY_LINES_MAX).map(|number| self.code(number)))
    }

    /// Returns the code of a line, without the colon that opens a block.
    fn code(&self, line: usize) -> Text {
        let code = |listing: &Listing<'static>| listing.lines()[line].code.trim_end_matches([':', '：']);
        CustomText::quoting(code(&self.english), code(&self.chinese)).text()
    }

    /// Fills a line's template, such as `term {} < {}`, with the values of an execution. Returns `None` if it has no
    /// template.
    fn values(&self, line: usize, execution: &Execution<'_>, names: Names) -> Option<Text> {
        let template = self.english.lines()[line].template;
        if template.is_empty() {
            return None;
        }
        // Start with the text before the first `{}`. Then append each value, followed by the text after its `{}`.
        let mut pieces = template.split("{}");
        let mut text = Text::plain(pieces.next()?);
        for (piece, value) in pieces.zip(execution.values) {
            let value = trace_argument(*value, &|node| names.name(node));
            text = text!("game.value", before = text, after = piece.to_owned()).with("value", value);
        }
        Some(text)
    }
}
