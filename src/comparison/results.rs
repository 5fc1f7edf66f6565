//! The table of the results that tell the systems apart. The rows that the walkthrough is discussing are highlighted.

use crate::cluster::status_classes;
use crate::store::Store;
use crate::ui::elements::{aria_bool, tone_class};
use consistory_kernel::ProcessId;
use consistory_scene::Scene;
use consistory_session::comparison::{Measurement, ResultCell, ResultRow, TradeOff};
use yew::prelude::*;

fn discussed(row: &ResultRow) -> Option<&'static str> {
    row.is_discussed.then_some("result-discussed")
}

/// Returns the table's CSS class for when the walkthrough is discussing any of its rows.
fn focused(rows: &[ResultRow]) -> Option<&'static str> {
    rows.iter().any(|row| row.is_discussed).then_some("results-focused")
}

fn label(store: &Store, row: &ResultRow) -> Html {
    html! {
        <>
            { store.text(&row.label) }
            if row.is_discussed {
                <span class="sr-only">{ ", " }{ store.word("versus.result.discussed") }</span>
            }
        </>
    }
}

fn cell(store: &Store, cell: &ResultCell) -> Html {
    let tone = cell.rating.as_ref().map(|(_, tone)| tone_class(*tone));
    html! {
        <div class={classes!("result", tone)}>
            <span class="result-value">{ store.text(&cell.value) }</span>
            if let Some((rating, _)) = &cell.rating {
                { " " }<span class="result-rating">{ store.text(rating) }</span>
            }
            if let Some(share) = cell.share {
                <span class="result-bar" ~style={format!("width:{}.{}%", share / 10, share % 10)}></span>
            }
        </div>
    }
}

/// Renders what a system gains by its design, and what it gives up.
pub(super) fn trade_off(store: &Store, trade_off: &TradeOff) -> Html {
    let line = |class, sign, name, key| {
        html! {
            <span {class}>
                <span class="trade-sign" role="img" aria-label={store.word(name)}>{ sign }</span>{ store.word(key) }
            </span>
        }
    };
    html! {
        <span class="trade-off">
            { line("trade-gain", "✓", "versus.advantage", trade_off.gain) }
            { line("trade-cost", "✗", "versus.drawback", trade_off.cost) }
        </span>
    }
}

/// Renders the results with a column below each cluster view. The roles are explicit, because the style sheet lays the
/// table out as a grid.
pub(super) fn in_columns(store: &Store, systems: &[Measurement], rows: &[ResultRow], is_busy: bool) -> Html {
    html! {
        <table key="columns" class={classes!("results", "results-columns", focused(rows))} role="table" aria-label={store.word("versus.results")} aria-busy={aria_bool(is_busy)}>
            <thead class="sr-only">
                <tr role="row">
                    <th role="columnheader" scope="col">{ store.word("compare.figure") }</th>
                    for system in systems {
                        <th role="columnheader" scope="col">{ store.text(&system.name) }</th>
                    }
                </tr>
            </thead>
            <tbody role="rowgroup" ~style={format!("--systems:{}", systems.len())}>
                for row in rows {
                    <tr key={row.id} role="row" class={discussed(row)}>
                        <th role="rowheader" scope="row">{ label(store, row) }</th>
                        for result in &row.cells {
                            <td role="cell">{ cell(store, result) }</td>
                        }
                    </tr>
                }
            </tbody>
        </table>
    }
}

/// Renders the results with a row for each system, which also shows its trade-off and the state of its nodes.
pub(super) fn in_rows(
    store: &Store,
    systems: &[Measurement],
    trade_offs: &[TradeOff],
    rows: &[ResultRow],
    is_busy: bool,
) -> Html {
    let scenes: Vec<_> =
        store.read(|session| super::entries(session).iter().map(|entry| entry.session.borrow().scene()).collect());
    html! {
        <table key="rows" class={classes!("results", "results-rows", focused(rows))} aria-label={store.word("versus.results")} aria-busy={aria_bool(is_busy)}>
            <thead>
                <tr>
                    <th scope="col">{ store.word("versus.system") }</th>
                    for row in rows {
                        <th scope="col" class={discussed(row)}>{ label(store, row) }</th>
                    }
                </tr>
            </thead>
            <tbody>
                for (index, (system, scene)) in systems.iter().zip(&scenes).enumerate() {
                    <tr key={index}>
                        <th scope="row">
                            <span class="result-system">{ store.text(&system.name) }</span>
                            { trade_offs.get(index).map(|entry| trade_off(store, entry)) }
                            { nodes(scene) }
                        </th>
                        for row in rows {
                            <td class={discussed(row)}>{ for row.cells.get(index).map(|result| cell(store, result)) }</td>
                        }
                    </tr>
                }
            </tbody>
        </table>
    }
}

/// Renders the nodes as names with the borders of their cards, and a line between the groups of a partition. The cluster
/// views have the text alternative.
fn nodes(scene: &Scene) -> Html {
    let group_of = |id: ProcessId| scene.groups.iter().position(|group| group.contains(&id));
    let mut cards: Vec<_> = scene.cards.iter().collect();
    cards.sort_by_key(|card| group_of(card.id));
    html! {
        <span class="result-nodes" aria-hidden="true">
            for group in cards.chunk_by(|one, other| group_of(one.id) == group_of(other.id)) {
                <span class="result-group">
                    for card in group {
                        <span class={classes!("result-node", status_classes(card))}>{ card.name.clone() }</span>
                    }
                </span>
            }
        </span>
    }
}
