//! An attempt at a design task, in which the learner chooses parameters that must meet the goals on every seed.

use super::findings::{self, credit, finding};
use super::{Task, goals, submission};
use crate::course::layout::use_reveal;
use crate::course::markup::{feedback, mark, out_of, prose};
use crate::store::{Store, ViewChange};
use crate::ui::elements::{button, text_button};
use crate::ui::form::{choices, input_value};
use crate::ui::hooks::{Watch, state_setter, state_updater, use_store};
use consistory_course::{Finding, Score};
use consistory_grading::Trial;
use consistory_kernel::ParameterKind;
use consistory_scene::{Arg, Text, text};
use consistory_session::scenario::assignments;
use consistory_session::words::args::plain;
use consistory_session::{SessionError, Topics};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// The name and the value of each parameter.
type Choice = Vec<(String, String)>;

/// The finding that the learner has asked for, with its seed and the id of its run in the store.
type Explained = UseStateHandle<Option<(u64, u32, Finding)>>;

/// The goals, the parameters and the result on each seed.
#[component]
pub(super) fn Design(task: &Task) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let seeds = task.challenge.design.as_ref().map(|design| design.seeds.clone()).unwrap_or_default();
    let choice = use_state_eq(|| {
        let chosen = |settings: &str| task.challenge.choice(&task.grader, settings);
        chosen(&task.record.get().attempt).or_else(|_| chosen("")).unwrap_or_default()
    });
    // The trials of this choice so far, once the learner has asked for them.
    let trials = use_state_eq(|| None::<Result<Vec<Trial>, SessionError>>);
    use_effect_with((Rc::as_ptr(&task.grader), (*choice).clone()), {
        let store = store.clone();
        let task = task.clone();
        let trials = trials.setter();
        let seed = seeds[0];
        move |(_, choice)| {
            trials.set(None);
            watch(&store, &task, choice, seed);
            store.set_guard(Some((Rc::new(|_, _| Some(Text::key("grading.refused.design"))), Vec::new())));
            move || store.set_guard(None)
        }
    });
    // Each seed is run in a task of its own, so that the page responds in between.
    use_effect_with((*trials).clone(), {
        let task = task.clone();
        let choice = (*choice).clone();
        let trials = trials.setter();
        let seeds = seeds.clone();
        move |done| {
            let done = done.clone().and_then(Result::ok);
            let next = done.and_then(|done| {
                let seed = *seeds.get(done.len())?;
                Some(Timeout::new(0, move || {
                    let trial = task.grader.trial(&choice, seed);
                    trials.set(Some(trial.map(|trial| [done, vec![trial]].concat())));
                }))
            });
            move || drop(next)
        }
    });
    let done = trials.as_ref().and_then(|trials| trials.as_deref().ok()).unwrap_or_default();
    let is_done = done.len() == seeds.len();
    let holds = |goal: usize| done.iter().all(|trial| trial.unmet[goal].is_none());
    let results: Option<Vec<bool>> = is_done.then(|| (0..task.challenge.goals.len()).map(holds).collect());
    let earned = results.as_ref().map_or(0, |results| task.grader.goals_earned(results));
    use_effect_with(is_done, {
        let task = task.clone();
        let attempt = settings(&choice);
        move |is_done| {
            if *is_done {
                let score = Score::of_goals(earned, task.challenge.goals.len());
                task.record.update(|record| record.check(&attempt, score, 0));
            }
        }
    });
    let failed_seed = if is_done { done.iter().find(|trial| !trial.is_met()).map(|trial| trial.seed) } else { None };
    // The seed suffices as the memo's key: another choice or challenge clears the trials, which resets it to `None`.
    let explanation = use_memo(failed_seed, |seed| task.challenge.design_feedback(&task.grader, &choice, (*seed)?));
    let diagnosis = Option::as_ref(&explanation).zip(failed_seed).map(|(text, seed)| diagnosis(store, seed, text));
    let explained: Explained = use_state_eq(|| None);
    let result = use_reveal(is_done.then_some(()));
    let check = state_setter(&trials, |_| Some(Ok(Vec::new())));
    let attempt = html! {
        <>
            { goals(store, &task.challenge, results.as_deref()) }
            <h2 class="course-subtitle">{ store.word("course.design.parameters") }</h2>
            { parameters(store, task, &choice) }
            <div ref={result} aria-live="polite">
                if let Some(Err(problem)) = &*trials {
                    { feedback(false, store.problem_text(problem), Html::default()) }
                } else if let Some(results) = &results {
                    { verdict(store, task, done, html! { <>{ diagnosis }{ credit(store, earned, results) }</> }) }
                }
            </div>
            <ul class="course-trials">{ for done.iter().map(|trial| trial_row(store, task, &choice, trial, &explained)) }</ul>
        </>
    };
    task.panel(attempt, button(store, "button button-primary course-next", "course.design.check", check))
}

/// Returns a choice in the form in which it is stored.
fn settings(choice: &Choice) -> String {
    format!("set {}", assignments(choice))
}

/// Shows the run of a choice on one seed.
fn watch(store: &Store, task: &Task, choice: &Choice, seed: u64) {
    match task.grader.open_trial(choice, seed) {
        Ok(run) => task.show(store, run),
        Err(problem) => store.show_problem(problem),
    }
}

fn parameters(store: &Store, task: &Task, choice: &UseStateHandle<Choice>) -> Html {
    let known = store.read(|session| session.parameters());
    let offered = task.challenge.design.iter().flat_map(|design| &design.parameters);
    let field = |(index, (name, values)): (usize, &(String, Vec<String>))| {
        let chosen = choice.get(index).map_or("", |(_, value)| value);
        let info = known.iter().find(|info| info.name == name);
        let named = if let Some(ParameterKind::Choice(choices)) = info.map(|info| info.kind) { choices } else { &[] };
        let label = |value: &String| {
            let choice = named.iter().find(|choice| choice.name == value);
            choice.map_or_else(|| value.clone(), |choice| store.word(choice.label))
        };
        let id = format!("course-parameter-{index}");
        let record = task.record.clone();
        let onchange = state_updater(choice, move |choice, event| {
            let (_, value) = &mut choice[index];
            *value = input_value(&event);
            record.update(|record| record.set_attempt(&settings(choice)));
        });
        html! {
            <div class="course-field">
                <label for={id.clone()}>{ info.map_or_else(|| name.clone(), |info| store.text(&info.label)) }</label>
                { choices(Some(id), None, values.iter().map(|value| (value.clone(), label(value))).collect(), chosen, onchange) }
            </div>
        }
    };
    offered.take(choice.len()).enumerate().map(field).collect()
}

/// Renders the author's feedback on one seed.
fn diagnosis(store: &Store, seed: u64, text: &consistory_course::Html) -> Html {
    let lead = store.text(&text!("course.design.feedback", seed = plain(seed)));
    html! { <div class="course-diagnosis"><strong>{ lead }</strong>{ prose(text) }</div> }
}

fn verdict(store: &Store, task: &Task, trials: &[Trial], details: Html) -> Html {
    let passed = trials.iter().filter(|trial| trial.is_met()).count();
    let summary = html! { <p>{ out_of(store, "course.design.passed", passed, trials.len()) }</p> };
    let is_solved = passed == trials.len();
    let link = store.checked_link().and_then(Result::ok).map(|link| submission(store, &link, is_solved));
    if !is_solved {
        return feedback(false, store.word("course.unsolved"), html! { <>{ summary }{ details }{ link }</> });
    }
    feedback(true, store.word("course.solved"), html! { <>{ summary }{ link }{ task.onward.clone() }</> })
}

/// Shows the run of a choice on one seed, at the moment that decides a goal.
fn explain(
    store: &Store,
    task: &Task,
    choice: &Choice,
    seed: u64,
    goal: usize,
) -> Result<Option<Finding>, SessionError> {
    let mut run = task.grader.open_trial(choice, seed)?;
    let end = run.timeline().tip().time();
    let finding = task.challenge.finding(&mut run, end, goal)?;
    task.show(store, run);
    if let Some(event) = finding.as_ref().and_then(|finding| finding.event.as_ref()) {
        findings::show(store, event.step);
    }
    Ok(finding)
}

fn trial_row(store: &Store, task: &Task, choice: &Choice, trial: &Trial, explained: &Explained) -> Html {
    let seed = trial.seed;
    let onclick = store.callback({
        let task = task.clone();
        let choice = choice.clone();
        move |store, _| {
            watch(store, &task, &choice, seed);
            store.update_view(ViewChange::Play(true));
        }
    });
    let on_explain = store.callback({
        let task = task.clone();
        let choice = choice.clone();
        let explained = explained.setter();
        move |store, goal| match explain(store, &task, &choice, seed, goal) {
            Ok(found) => explained.set(found.map(|found| (seed, store.run_id(), found))),
            Err(problem) => store.show_problem(problem),
        }
    });
    let shown = explained.as_ref().filter(|(other, run, _)| (*other, *run) == (seed, store.run_id()));
    let unmet = |(reason, number): (&Option<Text>, usize)| {
        // The goal has its own words, so only what was measured is needed.
        let facts = Finding::facts(reason.as_ref()?);
        let text = text!("course.design.unmet", number);
        let text = text.with("facts", facts.unwrap_or(Arg::Word("course.design.false")));
        let when = button(store, "button button-small", "course.finding.when", on_explain.reform(move |_| number - 1));
        Some(html! { <p class="note">{ store.text(&text) }{ " " }{ when }</p> })
    };
    let title = store.text(&text!("course.design.watch", seed = plain(seed)));
    html! {
        <li>
            { mark(store, trial.is_met(), ["course.goal.met", "course.goal.unmet"]) }
            { text_button("button button-small", "watch", title, onclick) }
            <div>{ for trial.unmet.iter().zip(1..).filter_map(unmet) }</div>
            { shown.map(|(.., found)| finding(store, &task.challenge, found)) }
        </li>
    }
}
