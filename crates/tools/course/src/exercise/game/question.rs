//! Turns a node's decisions into the parts of an exercise. Each part is one multiple-choice question. It comes with a
//! clip (an excerpt of the run) that leads up to the decision, and a clip of the real step as its solution.

use super::decision::{Alternative, Decision, Options};
use super::pseudocode::Actions;
use super::{Game, Mistake};
use crate::clip::{Clip, End};
use crate::exercise::rng::Rng;
use crate::exercise::wording::{choice, paragraph, table};
use crate::exercise::{Choice, Input, Part, Setting};
use consistory_kernel::StepId;
use consistory_scene::{Arg, Text, text};
use std::rc::Rc;

/// Returns a part for each of the `decisions`. `script` is the scenario of the run in which they are made.
pub(super) fn parts(game: &Game, script: &Rc<str>, decisions: &[Decision], random: &mut Rng) -> Vec<Part> {
    // An `End` is a point at which a clip starts or stops: a time, and a limit on the number of steps. The nodes boot
    // at time 0. Without a limit, the point comes after all their boots.
    let no_limit = StepId::NONE;
    let after_boots = End { time: 0, steps: no_limit };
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
    // If the node is handling a message, the first note lists the message's fields.
    let message_fields = &decision.input.contents;
    let mut notes: Vec<Text> = message_fields.iter().cloned().collect();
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
        // Each option is a possible outcome of the step. A wrong option is the outcome with one rule disabled.
        Options::Outcomes { line: pseudocode_line, wrong: alternatives, labels } => {
            // An explanation quotes the pseudocode, and states the rule that a wrong option breaks.
            let explain = |alternative: &Alternative| {
                paragraph([pseudocode_line.clone(), text!("game.rule", rule = &alternative.rule)])
            };
            // The actions that all options have in common are stated once, in a note.
            if let Some(common_actions) = &labels.shared {
                notes.push(text!("game.shared", actions = common_actions));
            }
            // The right option reuses the explanation of the first wrong option, which states the rule to follow.
            let explanation = paragraph(alternatives.first().map(explain));
            // `labels.own` has the remaining actions of each option. The right option comes first.
            let right = choice(labels.own[0].clone(), true, explanation.clone());
            let wrong = labels.own[1..].iter().zip(alternatives).map(|(label, alternative)| Choice {
                mistake: Some(Mistake { step: solution.clone(), mutant: alternative.mutant }),
                ..choice(label.clone(), false, explain(alternative))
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

/// Returns the options of a question about an `if` in the pseudocode. There is one option for the action of each
/// branch. If it is possible that no action is performed, the last option is "none of these".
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
