//! The table of links, with a checkbox per direction that is ticked if it is cut.

use crate::store::Store;
use crate::ui::elements::{button, scrolling_table};
use crate::ui::form::is_checked;
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::{Edit, ProcessId};
use consistory_scene::text;
use consistory_session::Topics;
use yew::prelude::*;

/// Renders the checkbox for one direction of a link.
fn link_checkbox(store: &Store, from: ProcessId, to: ProcessId, cut: bool) -> Html {
    let onchange = store.callback(move |store, event: Event| {
        store.edit(if is_checked(&event) { Edit::Cut(from, to) } else { Edit::Mend(from, to) });
    });
    let label = text!("faults.cut", from, to);
    let label = store.text(&label);
    html! {
        <label class="link-box" title={label.clone()}>
            <input type="checkbox" checked={cut} aria-label={label} {onchange} />
        </label>
    }
}

#[component]
pub(crate) fn Links() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE));
    let scene = store.read(|session| session.scene());
    let nodes = scene.cards.iter().map(|card| (card.id, card.name.as_str()));
    let clients = scene.clients.iter().map(|client| (client.id, client.name.as_str()));
    let processes: Vec<(ProcessId, &str)> = nodes.chain(clients).collect();
    if processes.len() < 2 {
        return html! { <p class="empty">{ store.word("faults.only-one") }</p> };
    }
    let is_cut = |from, to| scene.cuts.contains(&(from, to));
    let body = html! {
        <tbody>
            for (from, name) in &processes {
                <tr key={from.0}>
                    <th scope="row">{ *name }</th>
                    for (to, _) in &processes {
                        <td key={to.0}>if from != to { { link_checkbox(store, *from, *to, is_cut(*from, *to)) } }</td>
                    }
                </tr>
            }
        </tbody>
    };
    let targets = processes.iter().map(|(_, name)| format!("→ {name}"));
    let headings = [store.word("faults.from")].into_iter().chain(targets).collect();
    html! {
        <>
            <p class="note">{ store.word("faults.links-why") }</p>
            { scrolling_table(store, "link-table", "faults.links", headings, body) }
            { heal_button(store) }
        </>
    }
}

/// Renders a button that restores all links, or a note if none is cut. The calling component must watch the scene.
pub(crate) fn heal_button(store: &Store) -> Html {
    let scene = store.read(|session| session.scene());
    if scene.cuts.is_empty() && scene.groups.is_empty() {
        return html! { <p class="note">{ store.word("faults.healed") }</p> };
    }
    button(store, "button", "faults.heal", store.action(Edit::Heal))
}
