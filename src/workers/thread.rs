//! The page's handles of its workers, and the spare ones that it keeps for the next experiment.

use super::{Request, Response, decode, encode};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use gloo::utils::{document, window};
use js_sys::{Array, Reflect};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::{Event, Url, Worker, WorkerOptions, WorkerType};
use yew::Callback;

/// The maximum number of workers. Each has its own memory.
const THREADS_MAX: u32 = 32;
/// How long spare workers are kept, in milliseconds.
const SPARE_MS: u32 = 120_000;

thread_local! {
    static SPARE: RefCell<Vec<Thread>> = const { RefCell::new(Vec::new()) };
    static RELEASE: Cell<Option<Timeout>> = const { Cell::new(None) };
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Starting,
    Idle,
    Busy,
    Failed,
}

/// A worker. Dropping it stops it at once.
pub(super) struct Thread {
    worker: Worker,
    shared: Rc<Shared>,
    _listeners: [EventListener; 2],
}

struct Shared {
    state: Cell<State>,
    on_response: RefCell<Callback<Response>>,
}

impl Shared {
    fn receive(&self, event: &Event) {
        let response = decode(event).unwrap_or_else(|| {
            // The page would otherwise treat the worker's error as its own, and stop.
            event.prevent_default();
            if self.state.get() == State::Starting { Response::Unable } else { Response::Crashed }
        });
        self.state.set(match &response {
            Response::Progress(reply) if !reply.is_last => State::Busy,
            Response::Ready | Response::Progress(_) => State::Idle,
            Response::Unable | Response::Crashed => State::Failed,
        });
        let on_response = self.on_response.borrow().clone();
        on_response.emit(response);
    }
}

impl Thread {
    /// Returns `None` in a sandbox without an origin, and in the single-file build, which has no URLs for its parts.
    fn start() -> Option<Self> {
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
        let script = Url::new_with_base("worker.js", &base).ok()?;
        let worker = Worker::new_with_options(&script.href(), &options).ok()?;
        worker.post_message(&files).ok()?;
        let shared = Rc::new(Shared { state: Cell::new(State::Starting), on_response: RefCell::default() });
        let listeners = ["message", "error"].map(|name| {
            let shared = shared.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&worker, name, options, move |event| shared.receive(event))
        });
        Some(Self { worker, shared, _listeners: listeners })
    }

    pub(super) fn listen(&self, on_response: Callback<Response>) {
        self.shared.on_response.replace(on_response);
    }

    pub(super) fn is_idle(&self) -> bool {
        self.shared.state.get() == State::Idle
    }

    pub(super) fn send(&self, request: &Request) {
        self.shared.state.set(State::Busy);
        // Bytes can always be sent.
        let _ = self.worker.post_message(&encode(request));
    }

    fn is_reusable(&self) -> bool {
        matches!(self.shared.state.get(), State::Starting | State::Idle)
    }
}

impl Drop for Thread {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Returns a worker for each core, or none if they cannot start.
pub(super) fn take() -> Vec<Thread> {
    let cores = window().navigator().hardware_concurrency().max(1.0);
    let count = (0..THREADS_MAX).take_while(|index| f64::from(*index) < cores).count();
    SPARE.take().into_iter().filter(Thread::is_reusable).chain(std::iter::from_fn(Thread::start)).take(count).collect()
}

/// Stops the workers that are busy, and keeps the others for a while.
pub(super) fn give_back(threads: impl Iterator<Item = Thread>) {
    for thread in threads.filter(Thread::is_reusable) {
        thread.listen(Callback::noop());
        SPARE.with_borrow_mut(|spare| spare.push(thread));
    }
    RELEASE.set(Some(Timeout::new(SPARE_MS, || drop(SPARE.take()))));
}

/// Starts the workers for an experiment that the user is likely to run.
pub(crate) fn prepare() {
    give_back(take().into_iter());
}
