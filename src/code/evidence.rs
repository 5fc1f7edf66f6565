//! Explains the verdict of a program's run: lists the events that led to it, with buttons that seek to them.

use super::results::list;
use super::with_code;
use super::workspace::{Workspace, scroll_to_run};
use crate::store::{Store, ViewChange};
use crate::ui::elements::button;
use consistory_kernel::{StepId, Time};
use consistory_programs::{Clue, Explanation, Failure, Trial};
use consistory_scene::{Arg, Text, text};
use consistory_session::words::args::plain;
use consistory_session::{Command, Selection};
use std::rc::Rc;
use yew::prelude::*;

/// Renders the explanation of a run, and where the run comes from.
pub(super) fn evidence(workspace: &Rc<Workspace>, trial: &Trial, origin: Option<Text>) -> Html {
    let store = &workspace.store;
    let explanation = trial.explanation();
    // `story` returns an empty list if the run has too many requests and faults to read. Then only the faults are
    // shown.
    let requests_and_faults = trial.story();
    html! {
        <>
            { trial.failure.as_ref().and_then(|failure| anomaly(store, failure, explanation)) }
            { findings_and_clues(workspace, explanation) }
            { actions(workspace, trial) }
            { section(store, "workspace.active-faults", &explanation.faults) }
            { logs(workspace, explanation) }
            { section(store, "workspace.origin", &origin.into_iter().chain([trial.settings()]).collect::<Vec<_>>()) }
            if requests_and_faults.is_empty() {
                { section(store, "workspace.all-faults", &trial.faults()) }
            } else {
                { section(store, "workspace.story", &requests_and_faults) }
            }
        </>
    }
}

fn section(store: &Store, title: &'static str, lines: &[Text]) -> Option<Html> {
    (!lines.is_empty()).then(|| html! { <><h3>{ store.word(title) }</h3>{ list(store, lines) }</> })
}

/// Renders the name and the details of the failure's anomaly, if it has one.
fn anomaly(store: &Store, failure: &Failure, explanation: &Explanation) -> Option<Html> {
    // The title names either an anomaly or a broken rule of Raft. The explanation of a broken rule is recognised by its
    // contents: it has the nodes' state changes (`raft_steps`), but not their final states (`raft_states`).
    let is_raft_rule = !explanation.raft_steps.is_empty() && explanation.raft_states.is_empty();
    let title =
        text!(if is_raft_rule { "workspace.raft-rule" } else { "workspace.anomaly" }, name = plain(failure.anomaly?));
    Some(html! {
        <>
            <h3>{ with_code(&store.text(&title)) }</h3>
            <ol class="program-anomaly">{ for failure.details.iter().map(|text| detail(store, text)) }</ol>
        </>
    })
}

/// Renders a line of an anomaly, with its operation as code.
fn detail(store: &Store, text: &Text) -> Html {
    let sentence = store.text(text);
    let with_operation_as_code = operation(text).and_then(|operation| {
        let (before, after) = sentence.split_once(operation)?;
        Some(html! { <>{ before }<code translate="no">{ operation }</code>{ after }</> })
    });
    html! { <li>{ with_operation_as_code.unwrap_or_else(|| sentence.into()) }</li> }
}

/// Returns the text's argument named `operation`. Nested texts are searched too.
fn operation(text: &Text) -> Option<&str> {
    text.args.iter().find_map(|argument| match argument {
        ("operation", Arg::Plain(operation)) => Some(operation.as_str()),
        (_, Arg::Text(inner)) => operation(inner),
        _ => None,
    })
}

/// Renders the findings, and the events (clues) that led to them. The event in which a message was lost is highlighted.
fn findings_and_clues(workspace: &Rc<Workspace>, explanation: &Explanation) -> Html {
    let store = &workspace.store;
    let event = |clue: &Clue| {
        let class = (explanation.loss.as_ref() == Some(clue)).then_some("program-loss");
        html! { <li>{ seek_button(workspace, clue.time, clue.step) }<span {class}>{ store.text(&clue.text) }</span></li> }
    };
    html! {
        <>
            { section(store, "workspace.trace", &explanation.findings) }
            if !explanation.clues.is_empty() {
                <ol class="program-events">{ for explanation.clues.iter().map(event) }</ol>
            }
            if !explanation.raft_steps.is_empty() {
                <h3>{ store.word("workspace.raft-steps") }</h3>
                <ol class="program-events">{ for explanation.raft_steps.iter().map(event) }</ol>
            }
            { section(store, "workspace.raft-states", &explanation.raft_states) }
        </>
    }
}

/// Renders the log lines of the node that the explanation concerns.
fn logs(workspace: &Rc<Workspace>, explanation: &Explanation) -> Option<Html> {
    let title = text!("workspace.logs-then", node = plain(explanation.node.as_ref()?));
    Some(html! {
        if !explanation.logs.is_empty() {
            <h3>{ workspace.store.text(&title) }</h3>
            <ol class="program-events">
                for log in &explanation.logs {
                    <li>{ seek_button(workspace, log.time, None) }<samp translate="no">{ log.text.clone() }</samp></li>
                }
            </ol>
        }
    })
}

fn actions(workspace: &Rc<Workspace>, trial: &Trial) -> Html {
    let store = &workspace.store;
    let loss = trial.explanation().loss.as_ref();
    let stay_at_failure = |_: &Store| ();
    html! {
        <div class="actions">
            if let Some(&Clue { time, step, .. }) = loss {
                { button(store, "button", "workspace.show-loss", open_run_and(workspace, move |store| go_to(store, time, step))) }
            }
            if trial.failure.as_ref().is_some_and(|failure| failure.at.is_some()) {
                { button(store, "button", "workspace.show-failure", open_run_and(workspace, stay_at_failure)) }
            }
            { button(store, "button", "workspace.replay", open_run_and(workspace, replay)) }
        </div>
    }
}

/// Renders a time as a button that opens the run at that time.
fn seek_button(workspace: &Rc<Workspace>, time: Time, step: Option<StepId>) -> Html {
    moment_button(&workspace.store, time, open_run_and(workspace, move |store| go_to(store, time, step)))
}

/// Renders a time as a button.
pub(super) fn moment_button(store: &Store, time: Time, onclick: Callback<MouseEvent>) -> Html {
    // The text with the key `plain` consists only of its argument.
    let time_text = text!("plain", text = Arg::Time(time));
    let label = store.text(&text!("workspace.show-time", time = Arg::Time(time)));
    html! { <button type="button" aria-label={label} {onclick}>{ store.text(&time_text) }</button> }
}

/// Returns a callback that opens the failed or recorded run at its failure, and then calls `proceed`.
fn open_run_and(workspace: &Rc<Workspace>, proceed: impl Fn(&Store) + Copy + 'static) -> Callback<MouseEvent> {
    workspace.action(move |workspace| {
        workspace.show_trial(proceed);
        scroll_to_run();
    })
}

fn go_to(store: &Store, time: Time, step: Option<StepId>) {
    store.navigate(step.map_or(Command::Seek { to: time }, |step| Command::SeekStep { step }));
    store.update_view(ViewChange::Select(step.map(Selection::Step)));
}

fn replay(store: &Store) {
    go_to(store, 0, None);
    store.update_view(ViewChange::Play(true));
}
