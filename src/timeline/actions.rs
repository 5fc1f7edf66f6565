//! The row above the caption: the user's actions, what the scenario will still do, Undo and Redo.

use super::narration::{interruption, return_button};
use crate::i18n::count;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::{button, text_button};
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::{Arg, Text};
use consistory_session::sandbox::{ListedAction, Revision};
use consistory_session::words::args::{list, nested};
use consistory_session::{Direction, LiveRun, Topics};
use web_sys::Element;
use yew::prelude::*;

/// How many of the user's latest actions are listed at first.
const OWN_SHOWN: usize = 5;
/// How many of the scenario's next actions are listed at first.
const UPCOMING_SHOWN: usize = 2;
/// How many further actions each click on "more" lists.
const PAGE: usize = 20;

/// The list of actions. It is hidden until there is an action, something to undo, or a walkthrough to return to.
#[component]
pub(crate) fn ActionBar() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED.and(Topics::TIMELINE)).and_view().and_clock());
    // The list changes when playback applies or skips an edit, so both counts are dependencies of the memo.
    let passed_edits = store.read_run(|run| (run.timeline().world().edits(), run.timeline().skipped().len()));
    let actions =
        use_memo((store.version(), passed_edits), |_| store.read_run(LiveRun::action_list).unwrap_or_default());
    // How many further actions the user has asked to see in each list.
    let extra = use_state_eq(|| 0);
    let scroller = use_node_ref();
    use_effect_with((scroller.clone(), actions.own.len()), |(scroller, _)| show_latest(scroller));

    // If the user has interrupted a walkthrough, a button leads back to it.
    let way_back = if interruption(store).is_some() { return_button(store, "action-link step-return") } else { None };
    let has_actions = !actions.own.is_empty() || !actions.dropped.is_empty() || !actions.upcoming.is_empty();
    let has_edited_captions = store.can_undo(Direction::Back) && store.read_run(LiveRun::has_own_steps) == Some(true);
    let has_undo = has_actions || has_edited_captions || store.has_undone_action();
    if !has_undo && way_back.is_none() {
        return Html::default();
    }
    let hidden_own_count = actions.own.len().saturating_sub(OWN_SHOWN + *extra);
    let (earlier, own) = actions.own.split_at(hidden_own_count);
    let shown_upcoming_count = actions.upcoming.len().min(UPCOMING_SHOWN + *extra);
    let (upcoming, later) = actions.upcoming.split_at(shown_upcoming_count);
    let more_button = |hidden: &[ListedAction]| {
        let extra = extra.clone();
        let label = store.text(&Text::key("actions.more").with("count", count(hidden.len())));
        (!hidden.is_empty())
            .then(|| text_button("action-link", "more", label, Callback::from(move |_| extra.set(*extra + PAGE))))
    };
    html! {
        <div class="action-bar">
            <div ref={scroller} class="action-lists">
                if !own.is_empty() {
                    { group(store, "actions.own", "own-actions", html! { <>{ more_button(earlier) }{ chips(store, own) }</> }) }
                }
                if !upcoming.is_empty() {
                    { group(store, "actions.upcoming", "upcoming-actions", html! {
                        <>
                            { chips(store, upcoming) }
                            { more_button(later) }
                            if actions.upcoming.len() > 1 {
                                { button(store, "action-link", "actions.drop-all", revision_handler(store, Revision::DropAll)) }
                            }
                        </>
                    }) }
                }
                { restore_button(store, &actions.dropped) }
            </div>
            <div class="action-tools">
                if has_undo {
                    { undo_button(store, "what-if.undo", Direction::Back) }
                    { undo_button(store, "what-if.redo", Direction::Forward) }
                }
                { way_back }
                { caption_button(store, "action-link") }
            </div>
        </div>
    }
}

/// Renders the button that edits the step at the cursor, or adds one there. The calling component must re-render
/// when the time changes.
pub(crate) fn caption_button(store: &Store, class: &'static str) -> Html {
    text_button(class, "caption", store.word(caption_title(store)), store.action(ViewChange::Open(Dialog::Caption)))
}

/// Returns the translation key of the caption button: "edit" if there is a step at the cursor, and otherwise "add".
fn caption_title(store: &Store) -> &'static str {
    let now = store.read(|session| session.now());
    let is_generated =
        store.generated_position().and_then(|position| position.current).is_some_and(|step| step.time == now);
    if is_generated || store.read(|session| session.is_at_step()) { "caption.edit" } else { "caption.add" }
}

/// Scrolls the lists so that the user's latest action is in view.
fn show_latest(scroller: &NodeRef) {
    let Some(scroller) = scroller.cast::<Element>() else { return };
    let Some(list) = scroller.first_element_child() else { return };
    // The first list has the user's actions. Scroll until its end is visible, with a tenth of the visible width left
    // over for what follows.
    let least_scroll = f64::from(list.scroll_width() - scroller.client_width() * 9 / 10);
    // Scroll on to the start of an item, so that none is cut off at the left.
    let start = list.get_bounding_client_rect().left();
    let items = std::iter::successors(list.first_element_child(), Element::next_element_sibling);
    let item_start =
        items.map(|item| item.get_bounding_client_rect().left() - start).find(|left| *left >= least_scroll);
    scroller.scroll_to_with_x_and_y(item_start.unwrap_or(least_scroll), 0.0);
}

fn group(store: &Store, title: &'static str, class: &'static str, content: Html) -> Html {
    html! {
        <div {class} role="group" aria-label={store.word(title)}>
            <span aria-hidden="true">{ store.word(title) }</span>
            { content }
        </div>
    }
}

fn revision_handler(store: &Store, revision: Revision) -> Callback<MouseEvent> {
    store.callback(move |store, _| store.revise(revision))
}

/// Renders actions as the buttons that remove them.
fn chips(store: &Store, actions: &[ListedAction]) -> Html {
    let chip = |action: &ListedAction| {
        let key = if action.is_skipped { "actions.skipped" } else { "actions.at" };
        let title =
            Text::key(key).with("time", Arg::Time(action.time)).with("action", nested(action.description.clone()));
        let name = Text::key("actions.remove").with("action", nested(action.label.clone()));
        let class = classes!("action-chip", action.is_skipped.then_some("action-skipped"));
        html! {
            <button type="button" {class} title={store.text(&title)} aria-label={store.text(&name)} onclick={revision_handler(store, action.removal)}>
                <span>{ store.text(&action.label) }</span>
            </button>
        }
    };
    actions.iter().map(chip).collect()
}

/// Renders the button that puts the scenario's dropped actions back. Its tooltip lists up to [`PAGE`] of them.
fn restore_button(store: &Store, dropped: &[Text]) -> Option<Html> {
    let title = store.text(&list(dropped.iter().take(PAGE).cloned())?);
    let label = match dropped {
        [only] => Text::key("actions.restore-one").with("action", nested(only.clone())),
        _ => Text::key("actions.restore").with("count", count(dropped.len())),
    };
    Some(html! {
        <button type="button" class="action-link action-restore" {title} onclick={revision_handler(store, Revision::RestoreAll)}>
            { store.text(&label) }
        </button>
    })
}

/// Renders Undo or Redo. It stays focusable when there is nothing to undo or redo.
fn undo_button(store: &Store, title: &'static str, direction: Direction) -> Html {
    let aria_disabled = (!store.can_undo(direction)).then_some("true");
    html! {
        <button type="button" class="button button-small" aria-disabled={aria_disabled} onclick={store.callback(move |store, _| store.undo(direction))}>
            { store.word(title) }
        </button>
    }
}
