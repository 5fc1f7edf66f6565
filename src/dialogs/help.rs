//! The help dialog: keyboard shortcuts, pointer gestures and accessibility settings.

use crate::store::settings::{SettingChange, Welcome};
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::button;
use crate::ui::form::is_ticked;
use crate::ui::hooks::{Watch, use_store};
use yew::prelude::*;

/// The label of a key: a literal symbol, or the key of a translated name.
#[derive(Clone, Copy)]
enum Cap {
    Sign(&'static str),
    Word(&'static str),
}

/// The keys of each shortcut, and the key of its description.
const KEYS: [(&[Cap], &str); 12] = [
    (&[Cap::Word("help.space")], "help.play"),
    (&[Cap::Sign("←"), Cap::Sign("→")], "help.step"),
    (&[Cap::Word("help.shift"), Cap::Sign("←"), Cap::Sign("→")], "help.jump"),
    (&[Cap::Sign("↑"), Cap::Sign("↓")], "help.lines"),
    (&[Cap::Sign("["), Cap::Sign("]")], "help.speed"),
    (&[Cap::Sign("C")], "help.request"),
    (&[Cap::Sign("R")], "help.restart"),
    (&[Cap::Sign("T")], "help.spread"),
    (&[Cap::Sign("A")], "help.align"),
    (&[Cap::Sign("F")], "help.screen"),
    (&[Cap::Sign("?")], "help.help"),
    (&[Cap::Word("help.cards")], "help.cards-does"),
];

/// The keys of the descriptions of pointer and touch gestures.
const GRABS: [&str; 6] =
    ["help.grab-card", "help.grab-link", "help.grab-wall", "help.grab-message", "help.grab-timeline", "help.grab-twin"];

fn cap(store: &Store, cap: Cap) -> Html {
    let shown = match cap {
        Cap::Sign(sign) => sign.to_owned(),
        Cap::Word(key) => store.word(key),
    };
    html! { <kbd>{ shown }</kbd> }
}

/// Renders a switch for a boolean setting. `id` is the element id of its description.
fn switch(
    store: &Store,
    id: &'static str,
    (title, why): (&'static str, &'static str),
    on: bool,
    change: fn(bool) -> SettingChange,
) -> Html {
    let onchange = store.callback(move |store, event: Event| store.update_settings(change(is_ticked(&event))));
    html! {
        <div class="switch-row">
            <label class="switch">
                <input type="checkbox" role="switch" checked={on} aria-describedby={id} {onchange} />
                <span>{ store.word(title) }</span>
            </label>
            <p {id} class="note">{ store.word(why) }</p>
        </div>
    }
}

/// The help dialog.
#[component]
pub(crate) fn Help() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let settings = store.settings();
    let single_keys = ("help.single-keys", "help.single-keys-why");
    let motion = ("help.motion", "help.motion-why");
    // The welcome banner appears only above a single, non-embedded run.
    let is_whole = !settings.embedded && store.read(|session| session.as_contest().is_none());
    let start = store.callback(move |store, _: MouseEvent| {
        store.update_settings(SettingChange::Welcome(Welcome::Start));
        store.update_view(ViewChange::CloseDialog);
    });
    html! {
        <>
            <p>{ store.word("help.intro") }</p>
            <div class="actions">
                { button(store, "button", "help.legend", store.action(ViewChange::Open(Dialog::Legend))) }
                if is_whole {
                    { button(store, "button", "help.start", start) }
                }
            </div>
            <h3 class="panel-subtitle">{ store.word("help.keys") }</h3>
            <table class="keys">
                <thead class="sr-only">
                    <tr><th scope="col">{ store.word("help.key") }</th><th scope="col">{ store.word("help.does") }</th></tr>
                </thead>
                <tbody>
                    for (caps, does) in KEYS {
                        <tr key={does}>
                            <td class="key-caps">for one in caps { { cap(store, *one) }{ " " } }</td>
                            <td>{ store.word(does) }</td>
                        </tr>
                    }
                </tbody>
            </table>
            { switch(store, "single-keys-why", single_keys, settings.single_keys, SettingChange::SingleKeys) }
            { switch(store, "motion-why", motion, settings.reduced_motion, SettingChange::ReducedMotion) }
            <h3 class="panel-subtitle">{ store.word("help.grab") }</h3>
            <ul class="plain-list">
                for key in GRABS {
                    <li {key}>{ store.word(key) }</li>
                }
            </ul>
        </>
    }
}
