//! Sends and receives the messages of SPLICE, the protocol with which hosts such as Runestone store an iframe's score
//! and state. [`Exchange`] decides what is reported, and when.
//!
//! The "assigned page" is the page of the course that the host has embedded, such as a lesson or an assignment.

use super::{host_state, score};
use crate::app::embed::{field, host_window, object, text};
use crate::store::Store;
use consistory_course::Points;
use consistory_course::splice::{Exchange, WAIT_MS};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use js_sys::{JSON, Math, Object};
use std::cell::RefCell;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::MessageEvent;

thread_local! {
    static EXCHANGE: RefCell<Option<Exchange>> = const { RefCell::new(None) };
    /// The request for the state, once it has gone unanswered for [`WAIT_MS`].
    static OVERDUE: RefCell<Option<JsValue>> = const { RefCell::new(None) };
}

/// Asks the host page, if there is one, for the stored state of the assigned page. The listener for the response is
/// never removed.
pub(super) fn connect(store: &Store) {
    let Some(host) = host_window(store) else { return };
    let Some(page) = score::assigned(store) else { return };
    EXCHANGE.set(Some(Exchange::new(page)));
    let id = message_id();
    let listener = EventListener::new(&gloo::utils::window(), "message", {
        let store = store.clone();
        let id = id.clone();
        move |event| {
            let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
            let data = event.data();
            let is_from_host = event.source().is_some_and(|source| Object::is(&source, &host));
            if is_from_host
                && text(&field(&data, "subject")).as_deref() == Some("SPLICE.getState.response")
                && field(&data, "message_id") == id
            {
                receive(&store, &field(&data, "state"));
            }
        }
    });
    listener.forget();
    let request = object(&[("subject", "SPLICE.getState".into()), ("message_id", id)]);
    post(store, &request);
    let store = store.clone();
    let timeout = Timeout::new(WAIT_MS, move || {
        with_exchange(Exchange::on_timeout);
        if with_exchange(|exchange| exchange.has_response()) == Some(false) {
            // Ask again, because the host's script may have started after this page, and missed the first request.
            post(&store, &request);
            OVERDUE.set(Some(request));
            send_report(&store);
        }
    });
    timeout.forget();
}

/// Reports the score and the state of the assigned page.
pub(super) fn report(store: &Store, result: Points, state: &str) {
    with_exchange(|exchange| exchange.on_score(result, state));
    if with_exchange(|exchange| exchange.is_withholding()) == Some(true)
        && let Some(request) = OVERDUE.with_borrow(Clone::clone)
    {
        post(store, &request);
    }
    send_report(store);
}

fn receive(store: &Store, state: &JsValue) {
    // The state arrives either as an object or as JSON text. Runestone stores a state on its server as text.
    let json = if state.is_object() { JSON::stringify(state).ok().and_then(|json| text(&json)) } else { text(state) };
    let stored_state = with_exchange(|exchange| exchange.on_response(&json.unwrap_or_default())).flatten();
    // `resume` restores the stored answers, and returns whether it has rendered the page again. A page that is rendered
    // again sends a report by itself. Otherwise the report must be sent here.
    let is_rendered_again = stored_state.is_some_and(|state| host_state::resume(store, &state));
    if !is_rendered_again {
        send_report(store);
    }
}

fn send_report(store: &Store) {
    let Some(report) = with_exchange(Exchange::take_report).flatten() else { return };
    let message = object(&[
        ("subject", "SPLICE.reportScoreAndState".into()),
        ("message_id", message_id()),
        ("score", report.score.into()),
        ("state", JSON::parse(&report.state).unwrap_or_default()),
    ]);
    post(store, &message);
}

fn with_exchange<R>(call: impl FnOnce(&mut Exchange) -> R) -> Option<R> {
    EXCHANGE.with_borrow_mut(|exchange| exchange.as_mut().map(call))
}

/// Returns a message id. It is random, so that it does not collide with the ids of other frames in the host page.
fn message_id() -> JsValue {
    format!("consistory-{}", Math::random().to_bits()).into()
}

fn post(store: &Store, message: &JsValue) {
    // If the host is gone, there is nothing to do.
    let _ = host_window(store).map(|host| host.post_message(message, "*"));
}
