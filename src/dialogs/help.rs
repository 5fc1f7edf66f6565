//! The help dialog: keyboard shortcuts, pointer gestures and accessibility settings.

use crate::browser::url;
use crate::store::settings::SettingChange;
use crate::store::{Dialog, ViewChange};
use crate::ui::elements::{button, dialog_button};
use crate::ui::form::is_checked;
use crate::ui::hooks::{Watch, use_store};
use yew::prelude::*;

/// The label of a key: a literal symbol, or the key of a translated name.
#[derive(Clone, Copy)]
enum KeyCap {
    Symbol(&'static str),
    Word(&'static str),
}

/// The keys of each shortcut, and the key of its description.
const KEYS: [(&[KeyCap], &str); 15] = [
    (&[KeyCap::Word("help.space")], "help.play"),
    (&[KeyCap::Symbol("←"), KeyCap::Symbol("→")], "help.step"),
    (&[KeyCap::Word("help.shift"), KeyCap::Symbol("←"), KeyCap::Symbol("→")], "help.jump"),
    (&[KeyCap::Symbol("↑"), KeyCap::Symbol("↓")], "help.lines"),
    (&[KeyCap::Symbol("["), KeyCap::Symbol("]")], "help.speed"),
    (&[KeyCap::Symbol("C")], "help.request"),
    (&[KeyCap::Symbol("R")], "help.restart"),
    (&[KeyCap::Symbol("T")], "help.spread"),
    (&[KeyCap::Symbol("A")], "help.align"),
    (&[KeyCap::Symbol("Ctrl"), KeyCap::Symbol("Z")], "help.undo"),
    (&[KeyCap::Symbol("F")], "help.screen"),
    (&[KeyCap::Symbol("/")], "help.search"),
    (&[KeyCap::Symbol("Ctrl"), KeyCap::Symbol("K")], "help.search-anywhere"),
    (&[KeyCap::Symbol("?")], "help.help"),
    (&[KeyCap::Word("help.cards")], "help.cards-does"),
];

/// The keys of the descriptions of pointer and touch gestures.
const GESTURES: [&str; 7] = [
    "help.grab-card",
    "help.grab-link",
    "help.grab-wall",
    "help.grab-message",
    "help.grab-lane",
    "help.grab-timeline",
    "help.grab-twin",
];

#[component]
pub(crate) fn Help() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let settings = store.settings();
    // `id` is the element id of the explanation.
    let switch = |id: &'static str, title, explanation, checked: bool, change: fn(bool) -> SettingChange| {
        let onchange = store.callback(move |store, event: Event| store.update_settings(change(is_checked(&event))));
        html! {
            <div class="switch-row">
                <label class="switch">
                    <input type="checkbox" role="switch" {checked} aria-describedby={id} {onchange} />
                    <span>{ store.word(title) }</span>
                </label>
                <p {id} class="note">{ store.word(explanation) }</p>
            </div>
        }
    };
    let start = store.callback(move |store, _: MouseEvent| {
        store.update_view(ViewChange::CloseDialog);
        store.open(&url::tour());
    });
    let label = |cap: KeyCap| match cap {
        KeyCap::Symbol(symbol) => symbol.to_owned(),
        KeyCap::Word(key) => store.word(key),
    };
    html! {
        <>
            <p>{ store.word("help.intro") }</p>
            <div class="actions">
                { dialog_button(store, "button", "help.legend", Dialog::Legend) }
                if !settings.embedded {
                    { button(store, "button", "help.start", start) }
                }
                if let Some(href) = url::manual() {
                    <a class="button" {href} target="_blank" rel="noopener">{ store.word("help.manual") }</a>
                }
            </div>
            <h3 class="panel-subtitle">{ store.word("help.keys") }</h3>
            <table class="keys">
                <thead class="sr-only">
                    <tr><th scope="col">{ store.word("help.key") }</th><th scope="col">{ store.word("help.does") }</th></tr>
                </thead>
                <tbody>
                    for (caps, description) in KEYS {
                        <tr key={description}>
                            <td class="key-caps">for cap in caps { <kbd>{ label(*cap) }</kbd>{ " " } }</td>
                            <td>{ store.word(description) }</td>
                        </tr>
                    }
                </tbody>
            </table>
            { switch("single-keys-why", "help.single-keys", "help.single-keys-why", settings.single_keys, SettingChange::SingleKeys) }
            { switch("motion-why", "help.motion", "help.motion-why", settings.reduced_motion, SettingChange::ReducedMotion) }
            <h3 class="panel-subtitle">{ store.word("help.grab") }</h3>
            <ul class="plain-list">
                for key in GESTURES {
                    <li {key}>{ store.word(key) }</li>
                }
            </ul>
        </>
    }
}
