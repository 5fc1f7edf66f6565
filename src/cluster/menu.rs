//! The context menu of a node, as a native popover.

use crate::browser::focus;
use crate::browser::menus::is_opening;
use crate::store::Store;
use crate::ui::byzantine::behaviour_buttons;
use crate::ui::hooks::{Watch, use_store};
use consistory_grading::Kind;
use consistory_kernel::{DiskOutcome, Edit, ProcessId, ProcessStatus};
use consistory_scene::layout::Point;
use consistory_scene::{Scene, text};
use consistory_session::{EditCommand, Topics};
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use std::cell::Cell;
use wasm_bindgen::JsValue;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The subject and position of a menu.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct MenuTarget {
    pub(crate) node: ProcessId,
    /// The menu's top left corner, in viewport pixels.
    pub(crate) place: Point,
}

/// The clock skews that the menu offers, in parts per million.
const SKEWS: [i32; 3] = [-100_000, 0, 100_000];
/// The minimum gap between the menu and the edge of the window, in CSS pixels.
const EDGE: f64 = 8.0;

#[derive(PartialEq, Properties)]
pub(crate) struct NodeMenuProps {
    /// The node that the menu is open for.
    pub(crate) target: UseStateHandle<Option<MenuTarget>>,
}

/// The menu of a node. While closed, it is an empty popover.
#[component]
pub(crate) fn NodeMenu(NodeMenuProps { target }: &NodeMenuProps) -> Html {
    let open = **target;
    let store = &use_store(if open.is_some() { Watch::topics(Topics::SCENE) } else { Watch::SETTINGS });
    let node = use_node_ref();
    // The target that the popover was last shown for.
    let shown = use_ref(|| Cell::new(None));

    use_effect_with(open, {
        let (node, shown) = (node.clone(), shown.clone());
        move |open| {
            // The pointer release that ends a drag would dismiss the popover, so it opens in a later task.
            let timeout = open.zip(node.cast::<HtmlElement>()).map(|(open, element)| {
                Timeout::new(0, move || {
                    shown.set(Some(open));
                    show(&element, open.place);
                })
            });
            move || drop(timeout)
        }
    });

    let target = target.clone();
    let ontoggle = Callback::from(move |event: Event| {
        // A click on another node's button closes the popover, but that event may arrive after the new target is set.
        if !is_opening(&event) && *target == shown.get() {
            target.set(None);
        }
    });
    let scene = &store.read(|session| session.scene());
    let content = open.map(|open| node_content(store, scene, open.node));
    let label = open.map(|open| store.text(&text!("stage.menu", node = open.node)));
    html! {
        <div ref={node} class="stage-menu" popover="auto" role="dialog" aria-label={label.clone()} tabindex="-1" {ontoggle}>
            if let Some(label) = label {
                <p class="stage-menu-title">{ label }</p>
            }
            { content.unwrap_or_default() }
        </div>
    }
}

/// Opens the popover and moves it inside the window.
fn show(element: &HtmlElement, place: Point) {
    // Fails only if the popover is already open.
    let _ = element.show_popover();
    let length = |value: Result<JsValue, JsValue>| value.ok().and_then(|value| value.as_f64()).unwrap_or(0.0);
    let inside = |at: f64, size: i32, available: f64| at.min(available - f64::from(size) - EDGE).max(EDGE);
    let left = inside(place.x, element.offset_width(), length(window().inner_width()));
    let top = inside(place.y, element.offset_height(), length(window().inner_height()));
    // Pixel lengths are always valid.
    let _ = element.style().set_property("left", &format!("{left:.1}px"));
    let _ = element.style().set_property("top", &format!("{top:.1}px"));
    focus::set(element.query_selector("button").ok().flatten());
}

fn button(store: &Store, label: String, pressed: Option<bool>, edit: EditCommand, accessible: Option<String>) -> Html {
    if !store.offers_edit(&edit) {
        return Html::default();
    }
    let key = accessible.clone().unwrap_or_else(|| label.clone());
    html! {
        <button key={key} type="button" class="button button-small" aria-label={accessible.clone()} title={accessible}
            aria-pressed={pressed.map(|pressed| pressed.to_string())}
            onclick={store.action(edit)}>
            { label }
        </button>
    }
}

fn node_content(store: &Store, scene: &Scene, id: ProcessId) -> Html {
    let Some(card) = scene.card(id) else { return Html::default() };
    let others = scene.cards.iter().map(|card| card.id).filter(|other| *other != id);
    html! {
        <>
            if !matches!(card.status, ProcessStatus::Crashed | ProcessStatus::Absent) {
                <div class="stage-menu-row">
                    { button(store, store.word("stage.crash-lose-disk"), None, Edit::Crash(id, DiskOutcome::Lost).into(), None) }
                    if scene.is_open {
                        { button(store, store.word("stage.leave"), None, Edit::Leave(id).into(), None) }
                    }
                </div>
            }
            { behaviour_buttons(store, id) }
            if store.offers(&[Kind::Clock]) {
                <div class="stage-menu-row" role="group" aria-label={store.word("stage.clock")}>
                    <span class="stage-menu-label">{ store.word("stage.clock") }</span>
                    for ppm in SKEWS {
                        { skew(store, card.health.skew_ppm, ppm, id) }
                    }
                </div>
            }
            if store.offers(&[Kind::Network]) {
                <p class="stage-menu-label">{ store.word("stage.cut") }</p>
                <div class="stage-menu-links">
                    for other in others {
                        { link_row(store, scene, id, other) }
                    }
                </div>
            }
        </>
    }
}

fn skew(store: &Store, now: i32, ppm: i32, id: ProcessId) -> Html {
    let label = match ppm {
        0 => store.word("stage.exact"),
        _ => format!("{:+}%", ppm / 10_000),
    };
    button(store, label, Some(now == ppm), Edit::Skew(id, ppm).into(), None)
}

/// Renders a toggle button for each direction of a link, which is pressed while that direction is cut.
fn link_row(store: &Store, scene: &Scene, a: ProcessId, b: ProcessId) -> Html {
    let one = |from: ProcessId, to: ProcessId| {
        let is_cut = scene.cuts.contains(&(from, to));
        let edit = if is_cut { Edit::Mend(from, to).into() } else { Edit::Cut(from, to).into() };
        let label = text!("stage.direction", from, to);
        let accessible = text!("stage.cut-direction", from, to);
        button(store, store.text(&label), Some(is_cut), edit, Some(store.text(&accessible)))
    };
    html! {
        <div key={format!("{}-{}", a.0, b.0)} class="stage-menu-row">{ one(a, b) }{ one(b, a) }</div>
    }
}
