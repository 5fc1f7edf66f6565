//! The toolbar that follows the selected message.

use super::renderer::Renderer;
use crate::store::Store;
use crate::ui::byzantine::alter_edit;
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use consistory_grading::Kind;
use consistory_kernel::{Edit, MS, MessageAction, MessageId, Time};
use consistory_scene::{Fate, Flight, Text, text};
use consistory_session::{Command, EditCommand, Topics};
use web_sys::HtmlElement;
use yew::prelude::*;

/// The times that can be added to a message's flight.
const DELAYS: [Time; 5] = [10 * MS, 50 * MS, 100 * MS, 200 * MS, 500 * MS];
/// The toolbar's distance from the message, in CSS pixels.
const OFFSET: f64 = 9.0;
/// The toolbar's least distance from the edge of the view, in CSS pixels.
const EDGE: f64 = 6.0;

/// Renders the actions on a message in flight, as buttons of this class. They stand beside the message, or in its
/// details while those are shown.
pub(crate) fn message_actions(store: &Store, id: MessageId, class: &'static str) -> Html {
    let scene = store.read(|session| session.scene());
    let Some(flight) = scene.flight(id).filter(|_| store.offers(&[Kind::Message])) else { return Html::default() };
    let edit = |act| EditCommand::from(Edit::Message(id, act));
    let hold = match flight.fate {
        _ if store.is_by_hand() => None,
        Fate::Held { .. } => Some(("stage.release", edit(MessageAction::Release))),
        Fate::Travelling | Fate::Doomed { .. } => Some(("stage.hold", edit(MessageAction::Hold))),
    };
    let drop = Some(("stage.drop", edit(MessageAction::Drop)));
    let duplicate = Some(("stage.duplicate", edit(MessageAction::Duplicate)));
    let delay_button = |delay: Time| {
        let number = (delay / MS).to_string();
        let label = store.text(&text!("stage.delay-by", number = number.clone()));
        let onclick = store.action(edit(MessageAction::Delay(delay)));
        html! { <button type="button" {class} aria-label={label} {onclick}>{ number }</button> }
    };
    html! {
        <>
            <div class="message-edits">
                { button(store, class, "stage.deliver", store.callback(move |store, _| deliver(store, id))) }
                for (title, edit) in [drop, hold, duplicate, alter_edit(store, flight)].into_iter().flatten() {
                    { button(store, class, title, store.action(edit)) }
                }
            </div>
            if !store.is_by_hand() {
                <div class="message-delays"><span>{ store.word("stage.delay") }</span>{ for DELAYS.into_iter().map(delay_button) }</div>
            }
        </>
    }
}

/// Delivers a message. A paused run moves on to its arrival, unless that is not at once.
fn deliver(store: &Store, id: MessageId) {
    store.edit(Edit::Message(id, MessageAction::Deliver));
    if store.is_standalone_run() {
        store.apply(Command::Advance { to: store.read(|session| session.now()) });
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct MessageToolbarProps {
    pub(crate) id: MessageId,
    pub(crate) renderer: Renderer,
}

/// The buttons for a message in flight. They follow the message in every frame, without a render.
#[component]
pub(crate) fn MessageToolbar(props: &MessageToolbarProps) -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE).and_view());
    let node = use_node_ref();

    use_effect_with(props.id, {
        let store = store.clone();
        let node = node.clone();
        let renderer = props.renderer.clone();
        move |&id| {
            let frames = store.clock().frames.subscribe(move |_| {
                if let Some(element) = node.cast::<HtmlElement>() {
                    place(&element, &renderer, id);
                }
            });
            store.request_frame();
            move || drop(frames)
        }
    });

    let scene = store.read(|session| session.scene());
    let Some(flight) = scene.flight(props.id) else { return Html::default() };
    html! {
        <div ref={node} class="message-toolbar" role="group" aria-label={store.text(&message_title(store, flight))}>
            { message_actions(store, flight.id, "card-button") }
            { super::selection_reason(store, None) }
        </div>
    }
}

/// Returns a message's title: its type, sender and receiver.
pub(crate) fn message_title(store: &Store, flight: &Flight) -> Text {
    text!("stage.message", name = store.text(&flight.name), from = flight.from, to = flight.to)
}

/// Positions the toolbar below the message, or above it near the bottom edge, and always inside the view.
fn place(element: &HtmlElement, renderer: &Renderer, id: MessageId) {
    // After the message arrives, the toolbar stays put until it is removed. Hiding it would drop the focus.
    let Some((rect, layout)) = renderer.place(id) else { return };
    let point = rect.centre;
    let offset = rect.height / 2.0 + OFFSET;
    let own_width = f64::from(element.offset_width());
    let own_height = f64::from(element.offset_height());
    let left = (point.x - own_width / 2.0).min(layout.width - own_width - EDGE).max(EDGE);
    let below = point.y + offset;
    let top = if below + own_height + EDGE > layout.height { (point.y - offset - own_height).max(0.0) } else { below };
    // These values are always valid.
    let _ = element.style().set_property("transform", &format!("translate({left:.1}px,{top:.1}px)"));
    let _ = element.style().set_property("visibility", "visible");
}
