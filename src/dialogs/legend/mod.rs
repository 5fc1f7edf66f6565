//! The legend, which explains every symbol of the cluster view and draws it with the same code. Symbols that are
//! currently visible come first.

mod signs;

use crate::cluster::Sample;
use crate::store::Store;
use crate::ui::hooks::{Watch, use_store};
use signs::{Group, groups};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

/// How a symbol is rendered.
pub(super) enum Rendering {
    /// By the cluster view's canvas painter.
    Canvas(Sample),
    /// As elements with the same CSS classes as the original.
    Elements(Html),
}

/// A symbol and its meaning.
pub(super) struct Entry {
    pub(super) rendering: Rendering,
    /// The symbol's name, if it has one.
    pub(super) name: Option<String>,
    pub(super) description: String,
    pub(super) is_visible: bool,
}

/// Renders either the symbols that are currently visible or the remaining ones.
fn section(store: &Store, groups: &[Group], is_visible: bool) -> Html {
    let lists = groups.iter().map(|group| {
        let entries: Vec<&Entry> = group.entries.iter().filter(|entry| entry.is_visible == is_visible).collect();
        if entries.is_empty() {
            return Html::default();
        }
        html! {
            <section class="legend-group" aria-label={store.word(group.title)}>
                <h4>{ store.word(group.title) }</h4>
                <ul class="legend-signs">
                    for entry in entries {
                        { line(entry) }
                    }
                </ul>
            </section>
        }
    });
    lists.collect()
}

fn line(entry: &Entry) -> Html {
    let symbol = match &entry.rendering {
        Rendering::Canvas(_) => html! { <canvas class="canvas legend-canvas"></canvas> },
        Rendering::Elements(elements) => elements.clone(),
    };
    html! {
        <li>
            <span class="legend-sign" aria-hidden="true">{ symbol }</span>
            <span>
                if let Some(name) = &entry.name {
                    <strong>{ name.clone() }</strong>{ " " }
                }
                { entry.description.clone() }
            </span>
        </li>
    }
}

/// The legend. It shows the instant at which it was opened, because messages come and go.
#[component]
pub(crate) fn Legend() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let node = use_node_ref();
    let groups = Rc::new(groups(store));

    use_effect({
        let (node, groups) = (node.clone(), groups.clone());
        move || paint_samples(&node, &groups)
    });

    html! {
        <div class="legend-all" ref={node}>
            <p class="note">{ store.word("legend.intro") }</p>
            <h3 class="panel-title">{ store.word("legend.here") }</h3>
            { section(store, &groups, true) }
            <h3 class="panel-title">{ store.word("legend.rest") }</h3>
            { section(store, &groups, false) }
        </div>
    }
}

/// Paints the canvas of each sample, in the order in which the legend lists them.
fn paint_samples(node: &NodeRef, groups: &[Group]) {
    let (Some(window), Some(node)) = (web_sys::window(), node.cast::<Element>()) else { return };
    let canvases = node.query_selector_all(".legend-canvas").ok();
    let canvases = canvases.iter().flat_map(|list| (0..list.length()).filter_map(|index| list.item(index)));
    let samples = [true, false].into_iter().flat_map(|is_visible| {
        let entries = groups.iter().flat_map(|group| &group.entries);
        entries.filter(move |entry| entry.is_visible == is_visible).filter_map(|entry| match &entry.rendering {
            Rendering::Canvas(sample) => Some(sample),
            Rendering::Elements(_) => None,
        })
    });
    for (canvas, sample) in canvases.zip(samples) {
        if let Ok(canvas) = canvas.dyn_into::<HtmlCanvasElement>() {
            sample.paint(&window, canvas);
        }
    }
}
