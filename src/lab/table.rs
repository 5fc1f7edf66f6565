//! A table of an experiment's results. A click on a number opens one of the runs that the number summarises.
//! The whole table is one tab stop, and the arrow keys move between its cells.

use crate::browser::focus;
use crate::ui::hooks::{Watch, use_store};
use consistory_lab::experiments::{Arrow, Cell, Pick, Report};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The most columns that fit on a phone. In a table with more columns, each row wraps on a phone.
const NARROW_COLUMNS_MAX: usize = 4;

/// A cell's position in the table: `[row, column]`.
type Position = [usize; 2];

#[derive(PartialEq, Properties)]
pub(super) struct RunTableProps {
    pub(super) report: Rc<Report>,
    /// The index of the table in `report.tables`.
    pub(super) index: usize,
    pub(super) on_open: Callback<Pick>,
}

#[component]
pub(super) fn RunTable(RunTableProps { report, index, on_open }: &RunTableProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let body = use_node_ref();
    let focused = use_state_eq(|| None);
    let table = &report.tables[*index];
    // The Tab key reaches the cell that last had the focus, or else the first cell that has a run.
    let last_focused = table.cells_with_runs().find(|cell| Some(*cell) == *focused);
    let tab_stop = last_focused.or_else(|| table.cells_with_runs().next());
    let on_key = Callback::from({
        let report = report.clone();
        let body = body.clone();
        let index = *index;
        move |(from, event): (Position, KeyboardEvent)| {
            let Some(arrow) = take_arrow(&event) else { return };
            focus::set(report.tables[index].neighbour(from, arrow).and_then(|cell| button_at(&body, cell)));
        }
    });
    // `pick` identifies the run that a click on the cell opens. It is `None` if the cell has no run.
    let cell = |position: Position, Cell { text, pick, .. }: &Cell| {
        let [_row, column] = position;
        if column == 0 {
            return html! { <th scope="row">{ text }</th> };
        }
        let focused = focused.setter();
        html! {
            <td>
                // In a wrapped row, the style sheet shows `data-name` above the value.
                <span class="lab-column" aria-hidden="true" data-name={table.head[column].clone()}></span>
                if let Some(pick) = *pick {
                    <button
                        type="button"
                        title={store.word("lab.open-run")}
                        tabindex={if tab_stop == Some(position) { "0" } else { "-1" }}
                        onclick={on_open.reform(move |_| pick)}
                        onfocus={move |_| focused.set(Some(position))}
                        onkeydown={on_key.reform(move |event| (position, event))}
                    >
                        { text }
                    </button>
                } else {
                    { text }
                }
            </td>
        }
    };
    let class = classes!("lab-table", (table.head.len() > NARROW_COLUMNS_MAX).then_some("lab-table-wide"));
    html! {
        // A table without buttons is a tab stop itself, so that keyboard users can scroll it.
        <div {class} role="group" aria-label={table.caption.clone()} tabindex={tab_stop.is_none().then_some("0")}>
            <table>
                <caption>{ &table.caption }</caption>
                <thead><tr>for name in &table.head { <th scope="col">{ name }</th> }</tr></thead>
                <tbody ref={body}>
                    for (row, cells) in table.rows.iter().enumerate() {
                        <tr>{ for cells.iter().enumerate().map(|(column, content)| cell([row, column], content)) }</tr>
                    }
                </tbody>
            </table>
        </div>
    }
}

/// Returns the direction if the event is an arrow key. The event is then consumed, so that it neither scrolls the page
/// nor steps through the run.
pub(super) fn take_arrow(event: &KeyboardEvent) -> Option<Arrow> {
    // With these modifiers, an arrow key is the browser's Back or Forward.
    if event.alt_key() || event.meta_key() {
        return None;
    }
    let arrow = Arrow::of_key(&event.key())?;
    event.prevent_default();
    event.stop_propagation();
    Some(arrow)
}

fn button_at(body: &NodeRef, [row, column]: Position) -> Option<Element> {
    let selector = format!("tr:nth-child({}) > :nth-child({}) button", row + 1, column + 1);
    body.cast::<Element>()?.query_selector(&selector).ok()?
}
