//! A table of the differences between two states, with a group of rows for each node.

use crate::panels::action::status_word;
use crate::panels::matrix::cell_html;
use crate::store::Store;
use crate::ui::elements::{empty, scrolling_table};
use consistory_scene::{Cell, LogKind, Text};
use consistory_session::views::diff::{Change, NodeDiff};
use yew::prelude::*;

/// A label and the value on each side.
type Row = (String, Html, Html);

fn text_cell(store: &Store, value: Option<&Text>) -> Html {
    value.map_or_else(|| store.word("compare.none"), |text| store.text(text)).into()
}

fn text_row(store: &Store, name: String, change: &Change<Text>) -> Row {
    (name, text_cell(store, change.one.as_ref()), text_cell(store, change.other.as_ref()))
}

/// Renders log cells, each preceded by its index.
fn cells(store: &Store, kind: LogKind, cells: &[&Cell]) -> Html {
    if cells.is_empty() {
        return text_cell(store, None);
    }
    html! {
        for cell in cells.iter().copied() {
            <span key={cell.index} class="compare-cell">
                <span class="compare-index" aria-hidden="true">{ cell.index }</span>
                { cell_html(store, kind, Some(cell), None) }
            </span>
        }
    }
}

fn rows(store: &Store, node: &NodeDiff) -> Vec<Row> {
    let mut rows = Vec::new();
    if let Some(Change { one, other }) = &node.status {
        let [one, other] = [one, other].map(|status| status.map(status_word).map(Text::key));
        let change = Change { one, other };
        rows.push(text_row(store, store.word("compare.status"), &change));
    }
    for (name, change) in [("compare.role", &node.role), ("compare.badge", &node.badge)] {
        rows.extend(change.as_ref().map(|change| text_row(store, store.word(name), change)));
    }
    if !node.log.is_empty() {
        let one: Vec<&Cell> = node.log.iter().filter_map(|change| change.one.as_ref()).collect();
        let other: Vec<&Cell> = node.log.iter().filter_map(|change| change.other.as_ref()).collect();
        let kind = store.read(|session| session.matrix()).map(|matrix| matrix.kind).unwrap_or_default();
        rows.push((store.word("compare.log"), cells(store, kind, &one), cells(store, kind, &other)));
    }
    rows.extend(node.fields.iter().map(|(name, change)| text_row(store, store.text(name), change)));
    rows
}

fn group(store: &Store, node: &NodeDiff) -> Html {
    html! {
        <tbody key={node.id.0}>
            <tr>
                <th scope="rowgroup" colspan="3" class="compare-node">{ store.process_name(node.id) }</th>
            </tr>
            for (position, (name, one, other)) in rows(store, node).into_iter().enumerate() {
                <tr key={position}><th scope="row">{ name }</th><td>{ one }</td><td>{ other }</td></tr>
            }
        </tbody>
    }
}

/// Renders the table, or a notice if nothing differs. `headings` names the two sides.
pub(super) fn differences(store: &Store, nodes: &[NodeDiff], headings: [String; 2]) -> Html {
    if nodes.is_empty() {
        return empty(store, "compare.nothing");
    }
    let headings = [store.word("compare.field")].into_iter().chain(headings).collect();
    let groups = nodes.iter().map(|node| group(store, node)).collect();
    scrolling_table(store, "compare-table", "compare.caption", headings, groups)
}
