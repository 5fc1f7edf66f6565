//! The sidebar of a large cluster: the legend with counts, the node search and the clients.

use super::{select, selected};
use crate::cluster::mark;
use crate::i18n::number;
use crate::store::Store;
use crate::ui::elements::tone_class;
use crate::ui::form::{input_value, labelled_choices, with_text};
use crate::ui::hooks::state_setter;
use consistory_scene::{LargeCluster, NodeGlyph, NodeStyle, Scene};
use yew::prelude::*;

/// Renders the symbol and node count of each look.
pub(super) fn legend(store: &Store, cluster: &LargeCluster) -> Html {
    let counts = cluster.counts();
    let rows = cluster.looks.iter().zip(&counts);
    // Crashed and departed nodes are listed only if there are any.
    let rows = rows.filter(|(look, count)| **count > 0 || !matches!(look.sign, NodeGlyph::Cross | NodeGlyph::Gap));
    html! {
        <dl class="crowd-legend">
            for (look, count) in rows {
                <div key={look.says} class="crowd-row">
                    <dt>{ symbol(*look) }{ store.word(look.says) }</dt>
                    <dd>{ number(i64::from(*count)) }</dd>
                </div>
            }
        </dl>
    }
}

/// Renders the selector for what the symbols show, if the protocol offers a choice.
pub(super) fn aspects(store: &Store, chosen: &UseStateHandle<usize>) -> Html {
    let aspects = store.read(|session| session.aspects());
    if aspects.is_empty() {
        return Html::default();
    }
    let names = std::iter::once("crowd.look").chain(aspects.iter().map(|aspect| aspect.says));
    let list = names.enumerate().map(|(index, key)| (index.to_string(), store.word(key))).collect();
    let onchange = state_setter(chosen, |event| input_value(&event).parse().unwrap_or(0));
    let field = labelled_choices(store, ["crowd-aspect", "crowd.aspect"], list, &chosen.to_string(), onchange);
    html! { <div class="crowd-find">{ field }</div> }
}

/// Renders the field that selects a node by name.
pub(super) fn find(store: &Store) -> Html {
    let onchange = store.callback(move |store, event: Event| {
        let name = input_value(&event);
        let (names, name) = (store.read(|session| session.names()), name.trim().to_lowercase());
        select(store, names.parse(0, &name).or_else(|| names.parse(0, &format!("n{name}"))));
    });
    let value = selected(store).map(|id| store.process_name(id)).unwrap_or_default();
    html! {
        <label class="crowd-find">
            { store.word("crowd.find") }
            { with_text(&value, html! { <input class="input" type="text" size="7" autocomplete="off" placeholder="n1" {onchange} /> }) }
        </label>
    }
}

/// Renders the last operation of each client.
pub(super) fn clients(store: &Store, scene: &Scene) -> Html {
    let last = scene.clients.iter().filter_map(|client| Some((client, client.operations.last()?)));
    html! {
        <ul class="crowd-clients">
            for (client, operation) in last {
                <li key={client.id.0}>
                    { format!("{}: {} {}", client.name, store.text(&operation.label), mark(operation.state)) }
                </li>
            }
        </ul>
    }
}

/// Renders the symbol of a look as it appears in the grid.
fn symbol(look: NodeStyle) -> Html {
    html! {
        <svg class={classes!("crowd-sign", tone_class(look.tone))} viewBox="0 0 12 12" aria-hidden="true" focusable="false">
            <path d={look.sign.path()} />
        </svg>
    }
}
