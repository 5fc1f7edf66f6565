//! The task tab: a challenge with its goals and hints, or else the workload's options, followed by the API that a
//! program can use.

use super::assigned::hand_in;
use super::state::{Event, TestOutcome};
use super::with_code;
use super::workspace::Workspace;
use crate::course::track;
use crate::ui::elements::button;
use crate::ui::form::{choices, input_value};
use consistory_programs::{Address, Challenge, Goal, Workload};
use std::rc::Rc;
use yew::prelude::*;

/// The option with the longest values.
const MODELS: &str = "consistency-models";
/// The consistency models on offer.
const MODEL_NAMES: [&str; 6] =
    ["read-uncommitted", "read-committed", "read-atomic", "snapshot-isolation", "serializable", "strict-serializable"];
/// The form's fields: the option's name, the key of its label, and the values on offer. A field is shown only if the
/// run has that option.
const FIELDS: [(&str, &str, &[&str]); 11] = [
    ("node-count", "workspace.nodes", &["1", "2", "3", "5", "7", "9", "25"]),
    ("concurrency", "workspace.clients", &["1", "2", "3", "5", "10"]),
    ("nemesis", "header.faults", &["none", "partition", "kill", "partition,kill", "isolate"]),
    ("latency", "workspace.latency", &["0", "1", "10", "50", "100"]),
    ("rate", "workspace.rate", &["0", "2", "10", "50", "100"]),
    ("time-limit", "workspace.duration", &["2", "8", "20", "60"]),
    ("seed", "workspace.seed", &["1", "2", "3", "4", "5", "101", "201"]),
    ("key-count", "workspace.keys", &["1", "2", "3", "10"]),
    ("max-writes-per-key", "workspace.writes", &["2", "4", "8", "16"]),
    ("max-txn-length", "workspace.length", &["1", "2", "4", "8"]),
    (MODELS, "workspace.model", &MODEL_NAMES),
];

/// The API's signatures, each with the key of its description.
const FUNCTIONS: [(&str, &str); 9] = [
    ("node.id, node.ids, node.peers", "workspace.api.names"),
    ("node.on(type, (request) => …)", "workspace.api.on"),
    ("node.send(dest, {type, …})", "workspace.api.send"),
    ("node.reply(request, {type, …})", "workspace.api.reply"),
    ("await node.rpc(dest, {type, …}, 1000)", "workspace.api.rpc"),
    ("node.show({name: value, …})", "workspace.api.show"),
    ("node.reportRaft(() => ({role, term, vote, log, commit}))", "workspace.api.raft"),
    ("node.storage.get(key), .set(key, value)", "workspace.api.storage"),
    ("console.log, setTimeout, setInterval, Date, Math.random", "workspace.api.standard"),
];

pub(super) fn view(workspace: &Rc<Workspace>) -> Html {
    let store = &workspace.store;
    let challenge = workspace.challenge();
    let text = |key| with_code(&store.word(key));
    html! {
        <div class="program-text">
            // The links to other challenges would take the student out of an assignment.
            if workspace.assigned.is_none() { { track(store) } }
            { challenge.map(|challenge| html! { <h2>{ store.word(challenge.title) }</h2> }) }
            <p>{ text(challenge.map_or("workspace.draft", |challenge| challenge.task)) }</p>
            { draft_offer(workspace) }
            { challenge.map(|challenge| goals(workspace, challenge)) }
            <p>{ text(workspace.options.workload().contract()) }</p>
            { challenge.map_or_else(|| options(workspace), |challenge| help(workspace, challenge)) }
            { hand_in(workspace) }
            <h2>{ store.word("workspace.api") }</h2>
            <dl>
                for (code, key) in FUNCTIONS {
                    <dt><code>{ code }</code></dt>
                    <dd>{ text(key) }</dd>
                }
            </dl>
            if challenge.is_none() {
                <p>{ text("workspace.api.services") }</p>
            }
            <p>{ text("workspace.elsewhere") }</p>
        </div>
    }
}

/// Renders the button that starts a challenge from the user's draft for its workload.
fn draft_offer(workspace: &Rc<Workspace>) -> Option<Html> {
    let draft = workspace.workload_draft()?;
    let onclick = workspace.action(move |workspace| workspace.replace_source(|own| own.replace(&draft)));
    Some(html! { <p>{ button(&workspace.store, "button", "workspace.use-draft", onclick) }</p> })
}

/// Renders a challenge's goals, and marks those that the last test has met.
fn goals(workspace: &Workspace, challenge: &Challenge) -> Html {
    let store = &workspace.store;
    let item = |goal: &Goal| {
        let is_met = matches!(workspace.outcome.as_deref(), Some(TestOutcome::Test(test, _)) if goal.is_met(test));
        html! {
            <li>
                if is_met {
                    <span class="course-mark tone-good" role="img" aria-label={store.word("course.goal.met")}>{ "✓ " }</span>
                }
                { with_code(&store.word(goal.text)) }
            </li>
        }
    };
    html! {
        if !challenge.goals().is_empty() {
            <h3>{ store.word("course.goals") }</h3>
            <ol class="program-goals">{ for challenge.goals().iter().map(item) }</ol>
        }
    }
}

fn help(workspace: &Rc<Workspace>, challenge: &'static Challenge) -> Html {
    let store = &workspace.store;
    let hints_shown = workspace.record.hints;
    let hints = challenge.hints.iter().take(hints_shown);
    let has_hints = workspace.assigned.as_ref().is_none_or(|assigned| assigned.has_hints);
    let next_hint = workspace.action(|workspace| workspace.update_record(|record| record.hints += 1));
    let current = challenge.stage_of(&workspace.options).unwrap_or(0);
    let mut stages = Vec::new();
    while let Some(title) = challenge.stage_title(stages.len()) {
        stages.push((stages.len().to_string(), store.word(title)));
    }
    let onchange = workspace.callback(move |workspace, event| {
        workspace.dispatch(Event::StageSelected(input_value(&event).parse().unwrap_or(0)));
    });
    html! {
        <>
            if has_hints && hints_shown > 0 {
                <ol>for hint in hints { <li>{ with_code(&store.word(hint)) }</li> }</ol>
            }
            <div class="actions">
                if has_hints && hints_shown < challenge.hints.len() {
                    { button(store, "button", "workspace.hint", next_hint) }
                }
                if stages.len() > 1 {
                    <label>{ store.word("workspace.stage") }{ " " }{ choices(None, None, stages, &current.to_string(), onchange) }</label>
                }
            </div>
        </>
    }
}

fn options(workspace: &Rc<Workspace>) -> Html {
    let store = &workspace.store;
    let options = &workspace.options;
    let field = |(name, label, offered): (&'static str, &'static str, &[&str])| {
        let (_, current) = options.pairs().find(|(given, _)| *given == name)?;
        let title = |value: &str| match value {
            "none" => store.word("workspace.faults.none"),
            "partition" => store.word("workspace.faults.partition"),
            "kill" => store.word("workspace.faults.kill"),
            "partition,kill" => store.word("workspace.faults.both"),
            "isolate" => store.word("workspace.faults.isolate"),
            number => number.to_owned(),
        };
        let unlisted = if offered.contains(&current) { None } else { Some(current) };
        let values = offered.iter().copied().chain(unlisted);
        let onchange = workspace.callback(move |workspace, event| {
            let changed = workspace.options.with(name, &input_value(&event));
            if let Some(changed) = workspace.ok_or_show_error(changed) {
                workspace.change_options(changed);
            }
        });
        let list = values.map(|value| (value.to_owned(), title(value))).collect();
        let class = (name == MODELS).then_some("program-option-wide");
        Some(html! { <label {class}>{ store.word(label) }{ choices(None, None, list, current, onchange) }</label> })
    };
    let address = |workload| Address::Draft(workload).to_string();
    let workloads = Workload::ALL.iter().map(|workload| (address(*workload), workload.id().to_owned())).collect();
    let onchange = store.callback(|store, event| store.open_course(&input_value(&event), true));
    html! {
        <div class="program-options">
            <label class="program-option-wide">{ store.word("workspace.workload") }{ choices(None, None, workloads, &address(options.workload()), onchange) }</label>
            { for FIELDS.into_iter().filter_map(field) }
        </div>
    }
}
