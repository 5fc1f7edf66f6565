//! The toolbar of the selected message; it follows the message.

use super::renderer::Renderer;
use crate::store::Store;
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::{MS, MessageId, Time};
use consistory_scene::{Arg, Fate, Flight, Text};
use consistory_session::{EditCommand, Topics};
use web_sys::HtmlElement;
use yew::prelude::*;

/// How much later "delay" makes a message arrive.
const DELAY: Time = 10 * MS;
/// Room between the message and its toolbar, and between the toolbar and the stage's edge, in CSS pixels.
const AWAY: f64 = 20.0;
const EDGE: f64 = 6.0;

/// What can be done to a message on its way, as word keys and edits.
pub(crate) fn message_edits(flight: &Flight) -> [(&'static str, EditCommand); 5] {
    let id = flight.id;
    let hold = match flight.fate {
        Fate::Held { .. } => ("stage.release", EditCommand::Release(id)),
        Fate::Travelling | Fate::Doomed { .. } => ("stage.hold", EditCommand::Hold(id)),
    };
    [
        ("stage.drop", EditCommand::Drop(id)),
        hold,
        ("stage.delay", EditCommand::Delay(id, DELAY)),
        ("stage.deliver", EditCommand::Deliver(id)),
        ("stage.duplicate", EditCommand::Duplicate(id)),
    ]
}

/// The properties of [`MessageToolbar`].
#[derive(PartialEq, Properties)]
pub(crate) struct MessageToolbarProps {
    pub(crate) id: MessageId,
    pub(crate) renderer: Renderer,
}

/// The buttons for a message in flight. They follow the message in every frame, without a render.
#[component]
pub(crate) fn MessageToolbar(props: &MessageToolbarProps) -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE));
    let node = use_node_ref();

    use_effect_with(props.id, {
        let (store, node, renderer) = (store.clone(), node.clone(), props.renderer.clone());
        move |&id| {
            let frames = store.clock().subscribe_frames(move |_| {
                if let Some(element) = node.cast::<HtmlElement>() {
                    place(&element, &renderer, id);
                }
            });
            store.request_frame();
            move || drop(frames)
        }
    });

    let scene = store.read(|session| session.scene());
    let Some(flight) = scene.flight(props.id) else {
        return Html::default();
    };
    html! {
        <div ref={node} class="message-toolbar" role="group" aria-label={store.text(&message_title(store, flight))}>
            for (title, edit) in message_edits(flight) {
                <button key={title} type="button" class="card-button" onclick={store.action(edit)}>{ store.word(title) }</button>
            }
        </div>
    }
}

/// What a message is called: its kind, and from whom to whom.
pub(crate) fn message_title(store: &Store, flight: &Flight) -> Text {
    Text::key("stage.message")
        .with("name", Arg::Plain(store.text(&flight.name)))
        .with("from", Arg::Process(flight.from))
        .with("to", Arg::Process(flight.to))
}

/// Puts the toolbar below the message, or above it near the stage's foot, and always inside the stage.
fn place(element: &HtmlElement, renderer: &Renderer, id: MessageId) {
    // Once the message has arrived the buttons stay where they are until they are gone: hidden, they would lose the focus.
    let Some((point, width, height)) = renderer.place(id) else { return };
    let (own_width, own_height) = (f64::from(element.offset_width()), f64::from(element.offset_height()));
    let left = (point.x - own_width / 2.0).min(width - own_width - EDGE).max(EDGE);
    let below = point.y + AWAY;
    let top = if below + own_height + EDGE > height { point.y - AWAY - own_height } else { below };
    // Lengths and keywords of ours are valid values.
    let _ = element.style().set_property("transform", &format!("translate({left:.1}px,{top:.1}px)"));
    let _ = element.style().set_property("visibility", "visible");
}
