//! The widgets that a protocol shows above its board.

mod editors;

use super::inspector::fields;
use crate::i18n::count;
use crate::store::Store;
use crate::ui::elements::{button, table_head, tone_class};
use consistory_scene::{Editor, Field, LineStyle, Plot, Table, Text, Tone, Widget, text};
use consistory_session::typing::one_line;
use consistory_session::{EditCommand, SessionError};
pub(crate) use editors::Editors;
use std::fmt::Write;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

pub(crate) fn widget(store: &Store, item: &Widget) -> Html {
    match item {
        Widget::Plot(data) => plot(store, data),
        Widget::Join(parts) => join(store, parts),
        Widget::Figures(figures) => html! { <div class="figures">{ fields(store, figures) }</div> },
        Widget::Editors(replicas) => replicas.iter().map(|replica| stored_text(store, replica)).collect(),
        Widget::Table(data) => table(store, data),
        Widget::Paste { says, keyword, most } => paste_field(store, says, keyword, *most),
        Widget::Offers(offers) => html! {
            <div class="actions">
                for (name, statement) in offers {
                    { button(store, "button button-small", name, store.action(EditCommand::Statement(statement.clone()))) }
                }
            </div>
        },
    }
}

/// Renders all that a replica of a text stores, with its tombstones. Its text field is in the diagram.
fn stored_text(store: &Store, replica: &Editor) -> Html {
    html! {
        <p key={replica.node.0} class="editor-kept">
            { store.process_name(replica.node) }{ " " }
            for (run, tone, is_removed) in &replica.stretches {
                <span class={classes!("editor-letters", tone_class(*tone))}>
                    if *is_removed { <del>{ run.clone() }</del> } else { { run.clone() } }
                </span>
            }
        </p>
    }
}

fn table(store: &Store, table: &Table) -> Html {
    html! {
        <table class="compare-table exhibit-table">
            <caption class="note">{ store.text(&table.says) }</caption>
            { table_head(table.columns.iter().map(|heading| store.word(heading)).collect()) }
            <tbody>
                for (index, row) in table.rows.iter().enumerate() {
                    <tr aria-current={(table.present == Some(index)).then_some("true")}>
                        <th scope="row">{ store.text(&row[0]) }</th>
                        for text in &row[1..] { <td>{ store.text(text) }</td> }
                    </tr>
                }
            </tbody>
        </table>
    }
}

fn join(store: &Store, [mine, theirs, merged]: &[Field; 3]) -> Html {
    let state = |field: &Field| html! { <p class="join-state"><span class="join-name">{ store.text(&field.name) }</span>{ " " }<code>{ store.text(&field.value) }</code></p> };
    html! {
        <div class="join">
            { state(mine) }
            { state(theirs) }
            <svg viewBox="0 0 4 1" preserveAspectRatio="none" aria-hidden="true" focusable="false"><path d="M1 0 2 1 3 0" /></svg>
            { state(merged) }
        </div>
    }
}

fn plot(store: &Store, plot: &Plot) -> Html {
    // Merge lines into one path per pen and tone, because a tree has two thousand of them.
    let mut paths: Vec<(LineStyle, Tone, String)> = Vec::new();
    for (pen, tone, points) in &plot.lines {
        let index = paths.iter().position(|path| (path.0, path.1) == (*pen, *tone)).unwrap_or_else(|| {
            paths.push((*pen, *tone, String::new()));
            paths.len() - 1
        });
        for (number, (x, y)) in points.iter().enumerate() {
            let (before, after) =
                if *pen == LineStyle::Dots { ('M', "h.1") } else { (if number == 0 { 'M' } else { 'L' }, "") };
            // Writing to a string cannot fail.
            let _ = write!(paths[index].2, "{before}{x} {y}{after}");
        }
    }
    let pen_class = |pen| match pen {
        LineStyle::Thin => "plot-thin",
        LineStyle::Thick => "plot-thick",
        LineStyle::Dashed => "plot-dashed",
        LineStyle::Dots => "plot-dots",
    };
    let label = |class: &'static str, side: &str, (at, text): &(u64, _)| {
        html! { <span {class} ~style={format!("{side}:{}.{}%", at / 10, at % 10)}>{ store.text(text) }</span> }
    };
    html! {
        <figure class="plot">
            <div class={classes!("plot-area", plot.is_square.then_some("plot-square"))} aria-hidden="true">
                <svg viewBox="0 0 1000 1000" preserveAspectRatio="none" focusable="false">
                    for (pen, tone, d) in paths {
                        <path class={classes!(pen_class(pen), tone_class(tone))} {d} />
                    }
                </svg>
                { for plot.rows.iter().map(|row| label("plot-row", "top", row)) }
                { for plot.columns.iter().map(|column| label("plot-column", "left", column)) }
            </div>
            <figcaption class="note">{ store.text(&plot.says) }</figcaption>
        </figure>
    }
}

/// Renders a field whose text becomes the argument of a statement, and its button. The field is uncontrolled, so that
/// the run can play while the user types.
fn paste_field(store: &Store, label_key: &'static str, keyword: &'static str, max_chars: usize) -> Html {
    let node = NodeRef::default();
    let onclick = {
        let node = node.clone();
        store.callback(move |store, _| {
            let text = node.cast::<HtmlTextAreaElement>().map(|field| field.value()).unwrap_or_default();
            if text.chars().nth(max_chars).is_some() {
                store.show_problem(SessionError::new(text!("board.paste-long", count = count(max_chars))));
            } else if text.trim().is_empty() {
                store.show_problem(SessionError::new(Text::key("board.paste-empty")));
            } else {
                store.edit(EditCommand::Statement(format!("{keyword} {}", one_line(&text))));
            }
        })
    };
    html! {
        <div class="paste">
            <label for="paste">{ store.word("board.paste") }</label>
            <textarea id="paste" ref={node} class="input" rows="2" />
            { button(store, "button button-small", label_key, onclick) }
        </div>
    }
}
