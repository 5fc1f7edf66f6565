//! The table with an exercise's data.

use crate::ui::elements::table_head;
use crate::ui::hooks::{Watch, use_store};
use consistory_course::exercise::Table;
use consistory_scene::Text;
use consistory_session::Topics;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct GivenProps {
    pub(super) table: Table,
    /// The row that the question is about. It is highlighted and kept in view.
    pub(super) row: Option<usize>,
}

#[component]
pub(super) fn Given(GivenProps { table, row }: &GivenProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let node = use_node_ref();
    use_effect_with((table.clone(), *row), {
        let node = node.clone();
        // A new exercise scrolls its panel to the top first.
        move |_| spawn_local(async move { _ = show_current_row(&node) })
    });
    let cell = |(column, text): (usize, &Text)| {
        if column == 0 {
            html! { <th scope="row">{ store.text(text) }</th> }
        } else {
            html! { <td>{ store.text(text) }</td> }
        }
    };
    html! {
        <table ref={node} class="course-given">
            { table_head(table.header.iter().map(|title| store.text(title)).collect()) }
            <tbody>
                for (index, cells) in table.rows.iter().enumerate() {
                    <tr aria-current={(*row == Some(index)).then_some("true")}>{ for cells.iter().enumerate().map(cell) }</tr>
                }
            </tbody>
        </table>
    }
}

fn show_current_row(table: &NodeRef) -> Option<()> {
    let row = table.cast::<Element>()?.query_selector("[aria-current]").ok()??;
    let (panel, row) = (row.closest(".course-article").ok()??, row.get_bounding_client_rect());
    panel.scroll_by_with_x_and_y(0.0, row.bottom() + row.height() - panel.get_bounding_client_rect().bottom());
    Some(())
}
