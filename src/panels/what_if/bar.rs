//! The row of settings above the diagram, with the state of the last replay. Changing a setting replays the user's
//! actions under the new value.

use super::control::{Setting, width};
use super::use_controls;
use crate::i18n::count;
use crate::store::replay::ReplayStatus;
use crate::store::{Layout, Store};
use crate::ui::elements::text_button;
use crate::ui::hooks::{Watch, use_font_scale, use_size, use_store};
use crate::ui::lazy::ChosenSettings;
use consistory_scene::{Text, text};
use consistory_session::what_if::Control;
use consistory_session::{Direction, Topics};
use yew::prelude::*;

/// The width that the status after the settings takes, in CSS pixels at the default font size.
const STATUS_WIDTH: f64 = 50.0;
/// The width of a setting on a phone, relative to its usual width.
const PHONE_SCALE: f64 = 0.87;

/// The key settings that the scenario is about, or the settings that an embed or a lesson has chosen.
#[component]
pub(crate) fn SettingsBar() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let chosen = use_context::<ChosenSettings>();
    // Only an embed or a lesson chooses its settings, and neither has side panels.
    let has_panels = chosen.is_none();
    let controls = use_controls(store, chosen.map(|ChosenSettings(names)| names).unwrap_or_default());
    let topics = use_memo(store.version(), |_| {
        let original = store.variation().map(|variation| variation.actions);
        store.read_run(|run| Control::topics(run, original.as_deref())).unwrap_or_default()
    });
    let is_shown = |control: &&Control| !has_panels || topics.iter().any(|topic| topic == control.name);
    let controls: Vec<Control> = controls.iter().filter(is_shown).cloned().collect();
    let node = use_node_ref();
    let size @ (element_width, _) = use_size(&node);
    let bar_width = f64::from(element_width) / use_font_scale(size);
    let is_phone = store.read_view(|view| view.layout) == Layout::Phone;
    // `room` is the width that is available for settings of the usual size. A phone draws the settings smaller.
    let room = if is_phone { bar_width / PHONE_SCALE } else { bar_width - STATUS_WIDTH };
    let fits = |controls: &[Control], is_compact| {
        controls.iter().map(|control| width(store, control, is_compact)).sum::<f64>() <= room
    };
    let is_compact = !fits(&controls, /* is_compact */ false);
    let shown_count = if has_panels {
        // Settings that do not fit are left out, because the panel of outcomes has them too.
        let fitting_count = (1..=controls.len()).take_while(|count| fits(&controls[..*count], is_compact)).count();
        // A phone shows the first setting even if it does not fit.
        if is_phone && !controls.is_empty() { fitting_count.max(1) } else { fitting_count }
    } else {
        // The bar is the only place for the settings, so it shows them all, in several lines if necessary.
        controls.len()
    };
    let has_status = store.replay_status() != ReplayStatus::None || reports_replacement(store);
    let class = classes!("settings", has_status.then_some("settings-replayed"));
    html! {
        <div ref={node} {class} role="group" aria-label={store.word("what-if.settings")}>
            <div class="settings-controls">
                for control in &controls[..shown_count] {
                    <Setting key={control.name} control={control.clone()} {is_compact} />
                }
            </div>
            { skipped_actions(store) }
            { status(store) }
        </div>
    }
}

/// Lists the user's actions that could not be applied in the last replay, if there are any.
fn skipped_actions(store: &Store) -> Option<Html> {
    let skipped = store.skipped_actions();
    (!skipped.is_empty()).then(|| {
        html! {
            <details class="settings-skipped">
                <summary>{ store.text(&text!("what-if.skipped-count", count = count(skipped.len()))) }</summary>
                // The tab stop lets keyboard users scroll.
                <ul tabindex="0" aria-label={store.word("what-if.skipped")}>
                    for action in &skipped {
                        <li>{ store.text(action) }</li>
                    }
                </ul>
            </details>
        }
    })
}

/// Returns whether this bar has to say that the run was replaced. On the full page, the list of actions does.
fn reports_replacement(store: &Store) -> bool {
    store.is_run_replaced() && !store.is_full_page()
}

fn status(store: &Store) -> Html {
    let status = store.replay_status();
    let undo = Some(("what-if.undo", Direction::Back));
    let (sentence, undo) = match status {
        ReplayStatus::None if reports_replacement(store) => (Some(Text::key("what-if.replaced")), undo),
        ReplayStatus::None => (None, None),
        ReplayStatus::Computing => (Some(Text::key("what-if.replaying")), None),
        ReplayStatus::Replayed(0) => (Some(Text::key("what-if.replayed-run")), undo),
        ReplayStatus::Replayed(1) => (Some(Text::key("what-if.replayed-one")), undo),
        ReplayStatus::Replayed(actions) => (Some(text!("what-if.replayed", count = count(actions))), undo),
        ReplayStatus::Undone => (Some(Text::key("what-if.undone")), Some(("what-if.redo", Direction::Forward))),
    };
    html! {
        <div class="settings-status">
            <span role="status">{ sentence.as_ref().map(|sentence| store.text(sentence)) }</span>
            if status == ReplayStatus::Computing {
                <progress aria-label={store.word("what-if.replaying")} />
            }
            if let Some((title, direction)) = undo {
                { text_button("settings-undo", "undo", store.word(title), store.callback(move |store, _| store.undo(direction))) }
            }
        </div>
    }
}
