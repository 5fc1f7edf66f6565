//! The fault dialog, with tabs for nodes, links, partitions, random fault injection and network parameters.

use super::command_form::{Field, keyword_options, use_command_form};
use super::links::Links;
use super::new_client::side_names;
use super::partition::Partition;
use super::shapes::Shapes;
use super::slowness::{LinkForm, NodeForm};
use crate::panels::action::{clock_rate, edit_button, process_actions, status_word};
use crate::panels::parameters::ParameterList;
use crate::store::{Store, ViewChange};
use crate::ui::elements::text_button;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::tabs::{TabRow, tabs};
use consistory_grading::Kind;
use consistory_kernel::Edit;
use consistory_scene::{Arg, Card, Text, text};
use consistory_session::words::args::nested;
use consistory_session::{EditCommand, LiveRun, Topics};
use yew::prelude::*;

fn node(store: &Store, card: &Card) -> Html {
    html! {
        <li key={card.id.0} class="fault-node">
            <div class="fault-head">
                <strong class="fault-name">{ card.name.clone() }</strong>
                <span class="fault-state">{ store.word(status_word(card.status)) }</span>
                { clock_rate(store, card.id, "faults") }
            </div>
            <div class="actions" role="group" aria-label={card.name.clone()}>{ process_actions(store, card.id) }</div>
        </li>
    }
}

/// The faults that can be injected into each node, and the commands for all timers.
#[component]
fn Nodes() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE));
    let scene = store.read(|session| session.scene());
    if scene.cards.is_empty() {
        return html! { <p class="empty">{ store.word("faults.no-nodes") }</p> };
    }
    html! {
        <>
            <div class="actions">
                if store.offers(&[Kind::Clock]) {
                    { edit_button(store, "faults.spread", EditCommand::Statement("spread".to_owned())) }
                    { edit_button(store, "faults.align", EditCommand::Statement("align".to_owned())) }
                }
            </div>
            <ul class="fault-nodes">
                for card in &scene.cards {
                    { node(store, card) }
                }
            </ul>
        </>
    }
}

/// The sections of the dialog, with their kinds of action.
const SECTIONS: [(&str, &[Kind]); 5] = [
    ("faults.nodes", &[Kind::Node, Kind::DiskLoss, Kind::Clock, Kind::Membership]),
    ("faults.links", &[Kind::Network]),
    ("faults.partition", &[Kind::Network]),
    ("faults.storm", &[Kind::FaultInjection]),
    ("faults.network", &[Kind::Parameter]),
];

/// The fault dialog. Each section is a separate component, so that a step of the run does not disturb input elsewhere.
#[component]
pub(crate) fn Faults() -> Html {
    // The user can open another run while the dialog stays open. That notifies every topic, so watching one suffices.
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let tab = use_state_eq(|| 0);
    let is_offered = |index: &usize| {
        let (_, kinds) = SECTIONS[*index];
        store.offers(kinds)
    };
    let offered: Vec<usize> = (0..SECTIONS.len()).filter(is_offered).collect();
    let Some(selected) = offered.len().checked_sub(1).map(|last| last.min(*tab)) else {
        return html! { <p class="empty">{ store.word("faults.not-allowed") }</p> };
    };
    let titles = offered.iter().map(|index| SECTIONS[*index]).map(|(title, _)| store.word(title)).collect();
    let row = TabRow { id: "faults", label: store.word("faults.sections"), titles, selected };
    let on_select = Callback::from(move |index| tab.set(index));
    let content = match offered[selected] {
        0 => html! { <><Nodes /><NodeForm /></> },
        1 => html! { <><Links /><LinkForm /></> },
        2 => html! { <><Shapes /><Partition /></> },
        3 => html! { <FaultInjectionForm /> },
        _ => html! { <ParameterList id="network" live=true empty="faults.no-dials" /> },
    };
    // The forms hold the names of nodes, so the names are their key: a change resets the forms.
    let names: String = store.read(|session| session.scene()).cards.iter().map(|card| card.name.as_str()).collect();
    html! {
        <>
            <QuickPartition />
            { tabs(&row, &on_select, html! { <key={names}>{ content }</> }) }
        </>
    }
}

/// The selectable intervals between faults. [`DURATIONS`] lists how long each may last.
const INTERVALS: [(&str, &str); 3] =
    [("50ms..200ms", "storm.every.short"), ("200ms..600ms", "storm.every.medium"), ("1s..3s", "storm.every.long")];
const DURATIONS: [(&str, &str); 3] = [
    ("50ms..200ms", "storm.lasting.short"),
    ("200ms..900ms", "storm.lasting.medium"),
    ("1s..3s", "storm.lasting.long"),
];
const SPARE: [(&str, &str); 2] = [("majority", "storm.spare.majority"), ("none", "storm.spare.nobody")];

fn start_statements(values: &[String]) -> Vec<String> {
    match values {
        [faults, every, lasting, spare] => {
            vec![format!("inject-faults faults={} every={every} lasting={lasting} spare={spare}", faults.trim())]
        }
        _ => Vec::new(),
    }
}

/// A form for random fault injection. Initially it proposes faults that a protocol should survive.
#[component]
fn FaultInjectionForm() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let form = use_command_form(&["20", INTERVALS[1].0, DURATIONS[1].0, SPARE[0].0]);
    let fields = vec![
        Field::number("storm-faults", "storm.faults"),
        Field::list("storm-every", "storm.every", keyword_options(store, &INTERVALS)),
        Field::list("storm-lasting", "storm.lasting", keyword_options(store, &DURATIONS)),
        Field::list("storm-spare", "storm.spare", keyword_options(store, &SPARE)),
    ];
    html! {
        <>
            <p class="note">{ store.word("storm.why") }</p>
            { form.view(store, "storm.title", fields, &[
                ("storm.begin", start_statements),
                ("storm.end", |_| vec!["inject-faults off".to_owned()]),
                ("storm.calm", |_| vec!["heal all".to_owned()]),
            ]) }
        </>
    }
}

/// The button that puts the leader into a minority, and a hint on how to draw any other partition.
#[component]
fn QuickPartition() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE));
    let node_count = || store.read(|session| session.scene().cards.len());
    if !store.is_full_page() || node_count() < 2 {
        return Html::default();
    }
    html! {
        <div class="quick-partition">
            { leader_button(store) }
            <p class="note">{ store.word("faults.drag") }</p>
        </div>
    }
}

/// Renders the button that cuts off the leader. A click also closes the dialog, because on a phone the dialog would
/// hide the result.
fn leader_button(store: &Store) -> Option<Html> {
    let sides = store.read_run(LiveRun::leader_partition).flatten()?;
    let [minority, others] = &sides;
    // The minority lists the leader first.
    let (&leader, peers) = minority.split_first()?;
    let role = store.read(|session| session.scene()).card(leader)?.role.clone();
    // `side_names` lists the names of the given nodes. It returns `None` if there are no nodes.
    let label = match side_names(store, peers) {
        Some(peers) => text!("faults.cut-off-with", peers),
        None => Text::key("faults.cut-off"),
    };
    let other_names = side_names(store, others)?;
    let label = label.with("node", Arg::Process(leader)).with("role", nested(role)).with("others", nested(other_names));
    let onclick = store.callback(move |store, _| {
        store.update_view(ViewChange::CloseDialog);
        store.edit(Edit::Partition(sides.to_vec()));
    });
    Some(text_button("button", "partition", store.text(&label), onclick))
}
