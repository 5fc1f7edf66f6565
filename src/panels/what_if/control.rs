//! One setting above the diagram: a switch, a few buttons, a slider or a list.

use super::{NARROW_LABEL, short};
use crate::i18n::text_width;
use crate::store::Store;
use crate::store::replay::{ReplayStatus, Trigger};
use crate::ui::elements::aria_bool;
use crate::ui::form::{choices, input_value, is_checked};
use crate::ui::hooks::{Watch, use_store};
use consistory_session::what_if::{Control, ControlKind};
use std::cell::Cell;
use yew::prelude::*;

/// A setting with more values than this is never shown as a row of buttons.
const BUTTONS_MAX: usize = 5;
/// This many buttons with narrow labels fit even in a compact bar.
const SMALL_BUTTONS_MAX: usize = 4;
/// A label with at least this many Latin characters, such as "round robin", is understood without the setting's name.
/// A shorter label, such as "random", needs the name.
const SELF_EXPLANATORY_LABEL: u32 = 8;
/// The estimated width of a Latin character, in CSS pixels.
const CHARACTER_WIDTH: f64 = 7.0;
/// The estimated left and right padding of a button together, in CSS pixels.
const PADDING: f64 = 26.0;
/// The estimated width of a slider's track, in CSS pixels.
const TRACK_WIDTH: f64 = 96.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Widget {
    Switch,
    Buttons,
    Slider,
    List,
}

fn labels(store: &Store, control: &Control) -> Vec<String> {
    control.values.iter().map(|value| short(store, &value.label)).collect()
}

/// Chooses the widget for a setting whose values have these labels.
fn widget(kind: ControlKind, labels: &[String], is_compact: bool) -> Widget {
    // A few small buttons are preferred to both a slider and a list.
    let has_small_buttons =
        labels.len() <= SMALL_BUTTONS_MAX && labels.iter().all(|label| text_width(label) <= NARROW_LABEL);
    let has_room_for_buttons = labels.len() <= BUTTONS_MAX && !is_compact;
    if kind == ControlKind::Switch {
        Widget::Switch
    } else if has_small_buttons {
        Widget::Buttons
    } else if kind == ControlKind::Scale {
        Widget::Slider
    } else if has_room_for_buttons {
        Widget::Buttons
    } else {
        Widget::List
    }
}

/// Returns whether a drop-down list shows the setting's name. In a compact bar, the name is omitted if any value's
/// label is self-explanatory.
fn list_shows_name(labels: &[String], is_compact: bool) -> bool {
    !is_compact || labels.iter().all(|label| text_width(label) < SELF_EXPLANATORY_LABEL)
}

/// Estimates the width of a setting, including its name, in CSS pixels.
pub(super) fn width(store: &Store, control: &Control, is_compact: bool) -> f64 {
    let padded = |text: &String| f64::from(text_width(text)) * CHARACTER_WIDTH + PADDING;
    let labels = labels(store, control);
    let widest_label = labels.iter().map(padded).fold(0.0, f64::max);
    let widget_width = match widget(control.kind, &labels, is_compact) {
        Widget::Buttons => labels.iter().map(padded).sum(),
        Widget::Slider => TRACK_WIDTH + widest_label,
        // No name is shown, so the list is the whole setting.
        Widget::List if !list_shows_name(&labels, is_compact) => return widest_label + PADDING,
        Widget::Switch | Widget::List => widest_label,
    };
    padded(&short(store, &control.label)) + widget_width
}

/// Replays the run with the value that has this index, unless the run already has that value.
fn choose(store: &Store, control: &Control, index: usize, trigger: Trigger) {
    // While a replay is being computed, the current value is about to be replaced. Choosing the current value again
    // must then start a replay too, so that the user can return to it.
    let is_already_shown = index == control.current && store.replay_status() != ReplayStatus::Computing;
    let Some(value) = control.values.get(index) else { return };
    let changes = store.choose_setting(control.name, &value.text);
    if !is_already_shown {
        store.replay(&changes, trigger);
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct SettingProps {
    pub(super) control: Control,
    /// Whether the bar has little room. A drop-down list then replaces a row of wide buttons.
    pub(super) is_compact: bool,
}

/// A setting with its label. It shows the value of the run on the screen, and replays the run when the user chooses
/// another value.
#[component]
pub(super) fn Setting(SettingProps { control, is_compact }: &SettingProps) -> Html {
    let store = &use_store(Watch::VIEW);
    let name = store.text(&control.label);
    let labels = labels(store, control);
    let widget = widget(control.kind, &labels, *is_compact);
    let chosen = control.clone();
    let on_choose = store.callback(move |store, index| choose(store, &chosen, index, Trigger::Control));
    let label = html! { <span class="setting-label">{ short(store, &control.label) }</span> };
    let content = match widget {
        Widget::Switch => {
            // A switch's values are off at index 0 and on at index 1.
            let onchange = on_choose.reform(|event: Event| usize::from(is_checked(&event)));
            html! {
                <label class="switch">{ label }<input type="checkbox" role="switch" checked={control.current == 1} {onchange} /></label>
            }
        }
        Widget::Buttons => html! { <>{ label }{ buttons(store, control, &on_choose) }</> },
        Widget::Slider => html! { <>{ label }<Slider control={control.clone()} /></> },
        Widget::List => {
            let has_label = list_shows_name(&labels, *is_compact);
            let options = labels.into_iter().enumerate().map(|(index, label)| (index.to_string(), label)).collect();
            let current = control.current;
            let onchange = on_choose.reform(move |event: Event| input_value(&event).parse().unwrap_or(current));
            html! { <>{ has_label.then_some(label) }{ choices(None, Some(name.clone()), options, &current.to_string(), onchange) }</> }
        }
    };
    html! { <div class="setting" data-setting={control.name} title={name}>{ content }</div> }
}

fn buttons(store: &Store, control: &Control, on_choose: &Callback<usize>) -> Html {
    html! {
        <div class="choice" role="group" aria-label={store.text(&control.label)}>
            for (index, value) in control.values.iter().enumerate() {
                <button
                    key={value.text.as_str()}
                    type="button"
                    title={store.text(&value.label)}
                    aria-pressed={aria_bool(index == control.current)}
                    onclick={on_choose.reform(move |_| index)}
                >
                    { short(store, &value.label) }
                </button>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SliderProps {
    control: Control,
}

#[derive(Default)]
struct Thumb {
    /// The id of the run that was shown when the current drag began. A drag causes many replays. They all carry this
    /// id, so that Undo can take them back in one step.
    drag_start_run: Cell<Option<u32>>,
    /// The index of the value that the user has dragged the thumb to, until its replay has been computed.
    index: Cell<Option<usize>>,
}

#[component]
fn Slider(SliderProps { control }: &SliderProps) -> Html {
    let store = &use_store(Watch::VIEW);
    let thumb = use_ref(Thumb::default);
    if store.replay_status() != ReplayStatus::Computing {
        thumb.index.set(None);
    }
    let index = thumb.index.get().unwrap_or(control.current);
    let oninput = {
        let thumb = thumb.clone();
        let control = control.clone();
        store.callback(move |store, event: InputEvent| {
            let Ok(index) = input_value(&event).parse() else { return };
            let drag_start_run = thumb.drag_start_run.get().unwrap_or(store.run_id());
            thumb.drag_start_run.set(Some(drag_start_run));
            thumb.index.set(Some(index));
            choose(store, &control, index, Trigger::Drag(drag_start_run));
        })
    };
    // Ends the current drag. It is called on `change`, and also on `pointerdown`, because a drag that ends where it
    // began fires no `change` event.
    let reset_drag = Callback::from(move |()| thumb.drag_start_run.set(None));
    let labels = labels(store, control);
    let current = labels[control.current].clone();
    html! {
        <>
            <input
                type="range"
                min="0"
                max={(labels.len() - 1).to_string()}
                value={index.to_string()}
                aria-label={store.text(&control.label)}
                aria-valuetext={current.clone()}
                {oninput}
                onchange={reset_drag.reform(|_| ())}
                onpointerdown={reset_drag.reform(|_| ())}
            />
            // The style sheet reserves the width of the longest value, so that nothing moves during a drag.
            <span class="setting-value" aria-hidden="true" data-longest={labels.into_iter().max_by_key(|label| text_width(label))}>{ current }</span>
        </>
    }
}
