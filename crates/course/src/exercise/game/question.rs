//! Turns a node's decisions into the parts of an exercise. Each part is one multiple-choice question. It comes with a
//! clip (an excerpt of the run) that leads up to the decision, and a clip of the real step as its solution.

use super::decision::{Alternative, Decision, Options};
use super::pseudocode::Actions;
use super::{Game, Mistake};
use crate::clip::{Clip, End};
use crate::exercise::rng::Rng;
use crate::exercise::wording::{choice, paragraph, table, text};
use crate::exercise::{Choice, Input, Part, Setting};
use consistory_kernel::StepId;
use consistory_scene::{Arg, Text};
use std::rc::Rc;

/// Returns a part for each of the `decisions`. `script` is the scenario of the run in which they are made.
pub(super) fn parts(game: &Game, script: &Rc<str>, decisions: &[Decision], random: &mut Rng) -> Vec<Part> {
    // The nodes boot at time 0. `StepId::NONE` means that the number of steps is unlimited, so this point comes after
    // every event at time 0.
    let after_boots = End { time: 0, steps: StepId::NONE };
    // The first clip normally skips the boots. If the first decision is at time 0, the clip starts at that decision.
    let mut start = match decisions.first() {
        Some(first) if first.before.time == 0 => first.before,
        _ => after_boots,
    };
    let mut parts = Vec::new();
    for decision in decisions {
        parts.push(part(game, script, start, decision, random));
        start = decision.after;
    }
    parts
}

/// Returns the part that asks about one decision. The clip that leads up to the decision begins at `start`.
fn part(game: &Game, script: &Rc<str>, start: End, decision: &Decision, random: &mut Rng) -> Part {
    let solution = Clip::between(script.clone(), decision.before, decision.after);
    let mut notes: Vec<Text> = decision.input.contents.iter().cloned().collect();
    if decision.has_restarted {
        notes.push(Text::key("game.restarted"));
    }
    if let Some(settings) = joined(decision.settings.clone()) {
        notes.push(text!("game.settings", settings = settings));
    }
    if let Some(legend) = game.legend {
        notes.push(Text::key(legend));
    }
    let (choices, explanation) = match &decision.options {
        Options::Outcomes { line, wrong, labels } => {
            let reason =
                |alternative: &Alternative| paragraph([line.clone(), text!("game.rule", rule = &alternative.rule)]);
            if let Some(shared) = &labels.shared {
                notes.push(text!("game.shared", actions = shared));
            }
            // The right answer gets the same explanation as the first wrong answer, which states the rule to follow.
            let explanation = paragraph(wrong.iter().take(1).map(reason));
            // The first label is that of the real step, and the others are those of the wrong alternatives.
            let right = correct_choice(labels.own[0].clone(), explanation.clone());
            let wrong = labels.own[1..].iter().zip(wrong).map(|(label, alternative)| Choice {
                mistake: Some(Mistake::new(solution.clone(), alternative.mutant)),
                ..wrong_choice(label.clone(), reason(alternative))
            });
            (random.shuffled([right].into_iter().chain(wrong)), explanation)
        }
        Options::Branches { actions, evaluation } => (branch_choices(actions, evaluation), evaluation.clone()),
    };
    let rows = decision.state.rows().into_iter().map(|field| [field.name, field.value]);
    let state = table(["game.column.state", "game.column.value"], rows);
    let setting = Setting { clip: Clip::between(script.clone(), start, decision.before), notes, state };
    let question = text!("game.question", input = &decision.input.clause).with("time", Arg::Time(decision.after.time));
    Part { question, input: Input::One(choices), explanation, solution, setting: Some(setting) }
}

fn correct_choice(label: Text, explanation: Text) -> Choice {
    let is_correct = true;
    choice(label, is_correct, explanation)
}

fn wrong_choice(label: Text, explanation: Text) -> Choice {
    let is_correct = false;
    choice(label, is_correct, explanation)
}

/// Returns an option for each action, followed by "none of these" if the step may perform none.
fn branch_choices(actions: &Actions, evaluation: &Text) -> Vec<Choice> {
    let none = Text::key(if actions.all.len() == 1 { "game.not-this" } else { "game.none-of-these" });
    let labels = actions.all.iter().cloned().chain(actions.is_optional.then_some(none));
    let index_of_none = actions.all.len();
    let right = actions.taken.unwrap_or(index_of_none);
    labels.enumerate().map(|(index, label)| choice(label, index == right, evaluation.clone())).collect()
}

/// Joins clauses with semicolons.
pub(super) fn joined(clauses: impl IntoIterator<Item = Text>) -> Option<Text> {
    clauses.into_iter().reduce(|first, second| text!("game.clauses", first = first, second = second))
}

/// Joins items with commas.
pub(super) fn listed(items: impl IntoIterator<Item = Text>) -> Option<Text> {
    items.into_iter().reduce(|first, second| text!("game.items", first = first, second = second))
}
