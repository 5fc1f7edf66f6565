//! The tabs below the editor.

use super::state::{Event, Tab};
use super::workspace::Workspace;
use super::{results, task, with_code};
use crate::browser::url::page_url;
use crate::dialogs::clipboard::CopyField;
use crate::ui::elements::{empty, subtitle};
use crate::ui::form::{choices, input_value};
use crate::ui::hooks::{Watch, state_setter, use_store};
use crate::ui::lazy::{LazyId, Listed, lazy};
use crate::ui::tabs::{TabRow, tabs};
use consistory_programs::{Address, Challenge, Inspection, Log};
use consistory_scene::{Arg, text};
use consistory_session::{Command, Selection, Topics};
use std::rc::Rc;
use yew::prelude::*;

const TABS: [(Tab, &str); 9] = [
    (Tab::Task, "workspace.task"),
    (Tab::Pseudocode, "workspace.reading"),
    (Tab::Result, "workspace.result"),
    (Tab::Logs, "workspace.logs"),
    (Tab::Details, "panel.inspector"),
    (Tab::Events, "panel.events"),
    (Tab::Diagram, "panel.diagram"),
    (Tab::History, "panel.history"),
    (Tab::Share, "workspace.share"),
];

/// Renders the tabs. The caller must watch the view.
#[hook]
pub(super) fn use_panel(workspace: &Rc<Workspace>) -> Html {
    let store = &workspace.store;
    let select = workspace.callback(|workspace, tab| workspace.dispatch(Event::TabSelected(tab)));
    let show = select.clone();
    use_effect_with(store.read_view(|view| view.selection), move |selection| {
        if matches!(selection, Some(Selection::Message(_))) {
            show.emit(Tab::Details);
        }
    });
    let pseudocode = workspace.challenge().and_then(Challenge::protocol).map(Listed);
    let is_offered = |(tab, _): &(Tab, &str)| match tab {
        Tab::Task | Tab::Result => true,
        Tab::Pseudocode => pseudocode.is_some(),
        Tab::History => workspace.inspect(|run| Some(run.options().workload().has_history())) == Some(true),
        Tab::Share => workspace.inspect(|run| run.script().map(drop)).is_some(),
        Tab::Logs | Tab::Details | Tab::Events | Tab::Diagram => workspace.has_run(),
    };
    let (offered, titles): (Vec<Tab>, _) =
        TABS.into_iter().filter(is_offered).map(|(tab, title)| (tab, store.word(title))).unzip();
    let selected = offered.iter().position(|tab| *tab == workspace.tab).unwrap_or(0);
    let content = match offered[selected] {
        Tab::Task => task::view(workspace),
        Tab::Pseudocode => html! {
            if let Some(context) = pseudocode {
                <ContextProvider<Listed> {context}>{ lazy(LazyId::algorithm(store.language())) }</ContextProvider<Listed>>
            }
        },
        Tab::Result => results::view(workspace),
        Tab::Logs => html! { <Logs /> },
        Tab::Details => {
            html! { <>{ lazy(LazyId::Inspector) }{ subtitle(store, "panel.messages") }{ lazy(LazyId::MessageList) }</> }
        }
        Tab::Events => lazy(LazyId::Feed),
        Tab::Diagram => lazy(LazyId::Diagram),
        Tab::History => lazy(LazyId::History),
        Tab::Share if workspace.is_current() => html! { <Link /> },
        Tab::Share => empty(store, "workspace.changed"),
    };
    let on_select = select.reform(move |index: usize| offered[index]);
    tabs(&TabRow { id: "program", label: store.word("panel.tabs"), titles, selected }, &on_select, content)
}

/// The link to the run at the cursor.
#[component]
fn Link() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED).and_clock());
    use_effect_with(store.clone(), |store| store.update_view(crate::store::ViewChange::Play(false)));
    let Some(address) = store.read(Address::of_run) else { return Html::default() };
    let lacks_run = matches!(address, Address::Shared { run: None, .. });
    let note = store.word(if lacks_run { "workspace.link-without-run" } else { "workspace.link" });
    let value = format!("{}{address}", page_url());
    html! { <CopyField id="program-link" label="share.link" rows=3 {note} {value} /> }
}

/// Rewinding shows earlier lines.
const LINES_MAX: usize = 100;

/// What the nodes have logged up to the cursor.
#[component]
fn Logs() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED));
    let chosen = use_state(String::new);
    let scene = store.read(|session| session.scene());
    let node = scene.cards.iter().find(|card| card.name == *chosen).map(|card| card.id);
    let logs = store.read(|session| Inspection::of(session).map(|run| run.logs(node, LINES_MAX))).unwrap_or_default();
    let nodes = scene.cards.iter().map(|card| (card.name.clone(), card.name.clone()));
    let list = [(String::new(), store.word("workspace.all-nodes"))].into_iter().chain(nodes).collect();
    let onchange = state_setter(&chosen, |event| input_value(&event));
    let line = |&Log { time, node, ref text, .. }: &Log| {
        let onclick = store.callback(move |store, _| store.navigate(Command::Seek { to: time }));
        html! {
            <li>
                <button type="button" {onclick}>{ store.text(&text!("plain", text = Arg::Time(time))) }</button>
                <b>{ store.process_name(node) }</b>
                <span translate="no">{ text.clone() }</span>
            </li>
        }
    };
    html! {
        <>
            { choices(None, Some(store.word("workspace.logs-of")), list, &chosen, onchange) }
            if logs.is_empty() {
                <p class="note">{ with_code(&store.word("workspace.no-logs")) }</p>
            } else {
                <ul class="program-logs">{ for logs.iter().rev().map(line) }</ul>
            }
        </>
    }
}
