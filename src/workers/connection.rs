//! Starts a worker, and carries the messages between it and the page.

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, window};
use js_sys::{Array, Reflect, Uint8Array};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, Event, MessageEvent, Url, Worker, WorkerOptions, WorkerType};

/// The page's handle of a worker. Dropping it stops the worker at once.
pub(crate) struct Connection {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Connection {
    /// Starts a worker, whose name says what it serves. `receive` gets its messages, and `None` after an exception.
    ///
    /// Returns `None` in a sandbox without an origin, and in the single-file build, which has no URLs for its parts.
    pub(crate) fn start<T: DeserializeOwned>(
        name: &str,
        receive: impl Fn(Option<T>) + Clone + 'static,
    ) -> Option<Self> {
        let window = window();
        if window.origin() == "null" || Reflect::has(&window, &JsValue::from_str("consistoryFile")).ok()? {
            return None;
        }
        let boot = document().query_selector("script[data-js][data-wasm]").ok()??;
        let base = Url::new_with_base(&boot.get_attribute("src")?, &boot.base_uri().ok()??).ok()?.href();
        let url =
            |attribute| Some(JsValue::from(Url::new_with_base(&boot.get_attribute(attribute)?, &base).ok()?.href()));
        let files = Array::of2(&url("data-js")?, &url("data-wasm")?);
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        options.set_name(name);
        let script = Url::new_with_base("worker.js", &base).ok()?;
        let worker = Worker::new_with_options(&script.href(), &options).ok()?;
        worker.post_message(&files).ok()?;
        let listeners = ["message", "error"].map(|name| {
            let receive = receive.clone();
            EventListener::new_with_options(
                &worker,
                name,
                EventListenerOptions::enable_prevent_default(),
                move |event| {
                    // The page would otherwise treat the worker's error as its own, and stop.
                    event.prevent_default();
                    receive(decode(event));
                },
            )
        });
        Some(Self { worker, _listeners: listeners })
    }

    /// Sends a message. It is lost unless the worker has reported that it is ready.
    pub(crate) fn send(&self, message: &impl Serialize) {
        // Bytes can always be sent.
        let _ = self.worker.post_message(&encode(message));
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Inside a worker, returns its global object.
pub(crate) fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

/// Inside a worker, passes each of the page's messages to `receive`.
pub(crate) fn listen<T: DeserializeOwned>(receive: impl Fn(T) + 'static) {
    EventListener::new(&scope(), "message", move |event| _ = decode(event).map(&receive)).forget();
}

/// Inside a worker, sends a message to the page.
pub(crate) fn respond(message: &impl Serialize) {
    // Bytes can always be sent.
    let _ = scope().post_message(&encode(message));
}

fn encode(message: &impl Serialize) -> JsValue {
    Uint8Array::from(postcard::to_allocvec(message).expect("every sequence has a known length").as_slice()).into()
}

fn decode<T: DeserializeOwned>(event: &Event) -> Option<T> {
    postcard::from_bytes(&event.dyn_ref::<MessageEvent>()?.data().dyn_into::<Uint8Array>().ok()?.to_vec()).ok()
}
