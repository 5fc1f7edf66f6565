//! Explains the run that a search has found: what the search looked for, and the event that achieved it.

use crate::experiments::explanation::{Ending, Explanation, property_name, seek_last_step};
use crate::experiments::goals::{TWO_LEADERS, goal_name};
use consistory_kernel::ProcessStatus;
use consistory_scene::{Arg, Emphasis, Text, text};
use consistory_session::words::args::{list, nested};
use consistory_session::{LiveRun, Session};

/// Explains a run that ends at a violation. `attempt` is the number of the search attempt that found the run.
pub(super) fn counterexample(run: &mut LiveRun, attempt: u32) -> Option<Explanation<'static>> {
    seek_last_step(run);
    let violation = run.main_finding()?;
    let name = property_name(run, &violation);
    // `mutants` is a bit mask with one bit for each disabled rule.
    let disabled_rules = run.setup().mutants.count_ones();
    let key = match disabled_rules {
        0 => "lab.why.counterexample",
        1 => "lab.why.counterexample-rule",
        _ => "lab.why.counterexample-rules",
    };
    let ending = Ending::at_violation(run, &violation);
    let title = text!("lab.why.counterexample-title", name = name.clone());
    let reason = text!(key, name, attempt = Arg::Number(attempt.into()));
    Some(Explanation { title, reason, varied: Vec::new(), opens_at: ending.just_before(), ending })
}

/// Explains a run that ends where it meets its goals.
pub(super) fn example(run: &mut LiveRun, goals: &[String], attempt: u32) -> Option<Explanation<'static>> {
    let goal_names = list(goals.iter().map(|goal| goal_name(run, goal)))?;
    let name = nested(goal_names);
    let ending = goal_ending(run, goals, text!("lab.why.goal-met", name = name.clone()));
    let title = text!("lab.why.goal-title", name = name.clone());
    let reason = text!("lab.why.goal", name, attempt = Arg::Number(attempt.into()));
    Some(Explanation { title, reason, varied: Vec::new(), opens_at: ending.just_before(), ending })
}

/// Describes how a run ends. `goals_met` is the sentence which says that the goals are met.
fn goal_ending(run: &mut LiveRun, goals: &[String], goals_met: Text) -> Ending {
    let last = seek_last_step(run);
    let violations = run.findings();
    // A goal can ask for a violation. It then has the form `<property id> violated`.
    let is_violation_a_goal = |id| goals.iter().any(|goal| goal.strip_suffix(" violated") == Some(id));
    if let Some(violation) =
        violations.iter().find(|violation| violation.step == last && is_violation_a_goal(violation.property))
    {
        return Ending::at_violation(run, violation);
    }
    // A run may continue for some time after its last step.
    let ends_with_last_step = run.now() == run.timeline().tip().time();
    let ending = if ends_with_last_step { Ending::at_step(run, last) } else { Ending::at_end(run) };
    if let Some(violation) = violations.first() {
        return ending.and(goals_met).and(text!("lab.violated", name = property_name(run, violation)));
    }
    // Two leaders at once look like a bug, so the ending says why the correct protocol allows them.
    let is_correct_protocol = run.setup().mutants == 0;
    let wants_two_leaders = goals.iter().any(|goal| goal == TWO_LEADERS);
    match leaders(run) {
        Some(leaders) if is_correct_protocol && wants_two_leaders => ending.and(text!("lab.why.two-leaders", leaders)),
        _ => ending.and(goals_met).and(Text::key("lab.why.safe")),
    }
}

/// Lists the leaders with their terms. Both are read from the nodes' cards in the scene: a leader's card has
/// `Emphasis::Strong`, and the card's badge shows the term.
fn leaders(run: &LiveRun) -> Option<Text> {
    let scene = run.scene();
    let leaders =
        scene.cards.iter().filter(|card| card.emphasis == Emphasis::Strong && card.status != ProcessStatus::Crashed);
    list(leaders.map(|card| text!("lab.why.leader", node = card.id, badge = card.badge.clone())))
}
