//! The embedding API: messages to and from the host page that shows a run in an iframe.
//!
//! Requests are `{context: "consistory", version: 1, method, value, listener}`. Events and responses are `{context,
//! version, event, value, listener}`. A response has the method's name as `event` and is sent only to the requester's
//! origin. Only the host page and windows of its origin may send requests.

use super::caption::{Goal, is_reached};
use super::shortcuts;
use crate::store::listeners::Subscription;
use crate::store::settings::{Settings, Theme, language_of};
use crate::store::{RunRequest, Store, ViewChange};
use consistory_kernel::{MS, Time};
use consistory_scene::{CheckState, Text, round_to_u64, to_f64};
use consistory_session::{Command, Direction, Opened, SessionError, Topics};
use gloo::events::EventListener;
use gloo::utils::{document, document_element, window};
use js_sys::{Function, JsString, Object, Reflect};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Event, KeyboardEvent, MessageEvent, Url, Window};

const CONTEXT: &str = "consistory";
const VERSION: u32 = 1;
/// The maximum length of a text in a request, in UTF-16 code units. Scenarios and links have their own limits too.
const TEXT_MAX: u32 = 256 * 1024;
/// The maximum number of requests that wait while a run is loading.
const QUEUE_MAX: usize = 1_000;
/// Set on the root element while the page waits for the scenario of its host. The style sheet then hides the run.
pub(crate) const AWAITING_ATTRIBUTE: &str = "data-awaiting";

/// Owns the listeners that connect an embedded page to its host.
pub(crate) struct HostConnection {
    _listeners: [EventListener; 3],
    _subscriptions: [Subscription; 2],
}

/// Starts to listen and sends the `ready` event. Returns `None` if the page is not embedded.
pub(crate) fn listen(store: &Store) -> Option<HostConnection> {
    let host = Rc::new(Host::new(store, host_window(store)?));
    let on = |name, handler: fn(&Rc<Host>, &Event)| {
        let host = host.clone();
        EventListener::new(&window(), name, move |event| handler(&host, event))
    };
    let listeners = [
        on("message", Host::on_message),
        on("resize", |host, _| send_size(&host.window)),
        on("keydown", |host, event| forward_key(&host.store, &host.window, event)),
    ];
    let (on_tick, on_feed, reported) = (host.clone(), host.clone(), RefCell::default());
    let subscriptions = [
        store.clock().ticks.subscribe(move |_| emit(&on_tick.window, "state", &state(&on_tick.store))),
        store.subscribe_to(Topics::FEED, move || report_properties(&on_feed.store, &on_feed.window, &reported)),
    ];
    emit(&host.window, "ready", &state(store));
    send_size(&host.window);
    Some(HostConnection { _listeners: listeners, _subscriptions: subscriptions })
}

/// Returns the window of the host page, if the page is embedded.
pub(crate) fn host_window(store: &Store) -> Option<Window> {
    let parent = window().parent().ok()??;
    (store.settings().embedded && !Object::is(&parent, &window())).then_some(parent)
}

/// The page that embeds this one. Its requests are handled in order. Those that arrive while a run is loading apply to
/// that run.
struct Host {
    store: Store,
    window: Window,
    /// The host's origin, if it is known. A message from the host itself makes it certain.
    origin: RefCell<Option<String>>,
    /// The queued requests. `Some` while a run is loading.
    queue: RefCell<Option<Vec<MessageEvent>>>,
}

impl Host {
    fn new(store: &Store, parent: Window) -> Self {
        let ancestors = field(&window().location(), "ancestorOrigins");
        // Older versions of Firefox do not list the ancestors.
        let referrer = || Url::new(&document().referrer()).ok().map(|url| url.origin());
        let origin = if ancestors.is_undefined() { referrer() } else { field(&ancestors, "0").as_string() };
        Self { store: store.clone(), window: parent, origin: RefCell::new(origin), queue: RefCell::default() }
    }

    /// Returns whether a message comes from the host or from a window of its origin.
    fn has_sent(&self, event: &MessageEvent) -> bool {
        let origin = Some(event.origin());
        if event.source().is_some_and(|source| Object::is(&source, &self.window)) {
            self.origin.replace(origin);
            return true;
        }
        // All opaque origins have this name, but no two of them are the same.
        origin.as_deref() != Some("null") && origin == *self.origin.borrow()
    }

    fn on_message(self: &Rc<Self>, event: &Event) {
        if let Some(event) = event.dyn_ref::<MessageEvent>().filter(|event| self.has_sent(event)) {
            self.clone().receive(event);
        }
    }

    fn receive(self: Rc<Self>, event: &MessageEvent) {
        let data = event.data();
        let is_ours = text(&field(&data, "context")).as_deref() == Some(CONTEXT)
            && field(&data, "version").as_f64() == Some(f64::from(VERSION));
        if !is_ours {
            return;
        }
        let Some(method) = text(&field(&data, "method")) else { return };
        let value = field(&data, "value");
        let refuse = |key| respond(&self.store, event, &method, Err(SessionError::new(Text::key(key))));
        if is_too_long(&value) {
            return refuse("embed.too-long");
        }
        if let Some(queue) = self.queue.borrow_mut().as_mut() {
            return if queue.len() < QUEUE_MAX { queue.push(event.clone()) } else { refuse("embed.busy") };
        }
        match (method.as_str(), value.as_string()) {
            ("load", Some(address)) => self.store.open_address(&address, self.clone().wait(event, method)),
            ("scenario", Some(text)) => {
                let request = RunRequest { show: show_scenario, ..RunRequest::of_text(text) };
                self.store.open_run(request, Box::new(self.clone().wait(event, method)));
            }
            _ => respond(&self.store, event, &method, execute(&self.store, &method, &value)),
        }
    }

    /// Queues further requests. Returns the function that responds once the run has opened, and then handles them.
    fn wait(
        self: Rc<Self>,
        event: &MessageEvent,
        method: String,
    ) -> impl FnOnce(&Store, Result<(), SessionError>) + use<> {
        self.queue.replace(Some(Vec::new()));
        let event = event.clone();
        move |store, opened| {
            if opened.is_ok() {
                // Removing an attribute cannot fail.
                let _ = document_element().remove_attribute(AWAITING_ATTRIBUTE);
            }
            respond(store, &event, &method, opened.map(|()| Some(state(store))));
            let queue = self.queue.take().unwrap_or_default();
            for event in &queue {
                self.clone().receive(event);
            }
        }
    }
}

fn show_scenario(store: &Store, opened: Opened, _text: &str) {
    store.show_run(opened);
    store.pause_at_end_of_scenario();
    store.update_view(ViewChange::Play(store.should_autoplay("")));
}

/// Sends the result of a request. It is `None` if the method or its value is not part of the API.
fn respond(store: &Store, event: &MessageEvent, method: &str, result: Result<Option<JsValue>, SessionError>) {
    let response = match result {
        Ok(Some(response)) => response,
        Ok(None) => object(&[("problem", JsValue::from_str("unknown method or value"))]),
        Err(problem) => object(&[("problem", JsValue::from_str(&store.problem_text(&problem)))]),
    };
    reply(event, method, &response, &field(&event.data(), "listener"));
}

fn execute(store: &Store, method: &str, value: &JsValue) -> Result<Option<JsValue>, SessionError> {
    match method {
        "play" => store.update_view(ViewChange::Play(true)),
        "pause" => store.update_view(ViewChange::Play(false)),
        "step" => {
            let back = value.as_string().as_deref() == Some("back");
            store.update_view(ViewChange::Play(false));
            store.try_apply(Command::Step(if back { Direction::Back } else { Direction::Forward }))?;
        }
        "seek" => {
            let Some(to) = parse_time(value) else { return Ok(None) };
            store.try_apply(Command::Seek { to })?;
        }
        "set" => apply_appearance(store, value),
        "get" => return get(store, value),
        _ => return Ok(None),
    }
    Ok(Some(state(store)))
}

/// Applies the host's language and theme without storing them, since the user did not choose them.
fn apply_appearance(store: &Store, value: &JsValue) {
    let theme = text(&field(value, "theme")).and_then(|tag| Theme::from_tag(&tag));
    if let Some(theme) = theme {
        store.override_settings(Settings { theme, ..store.settings() });
    }
    let Some(tag) = text(&field(value, "lang")) else { return };
    let store = store.clone();
    let language = language_of(&tag);
    spawn_local(async move {
        if store.loader().load_language(language).await {
            store.override_settings(Settings { language, ..store.settings() });
        }
    });
}

fn get(store: &Store, value: &JsValue) -> Result<Option<JsValue>, SessionError> {
    match value.as_string().as_deref() {
        Some("state") | None => Ok(Some(state(store))),
        Some("link") => Ok(Some(store.checked_link().transpose()?.unwrap_or_default().into())),
        Some("scenario") => Ok(Some(store.read(|session| session.scenario_text()).into())),
        Some(_) => Ok(None),
    }
}

/// Converts a time from the API's milliseconds to microseconds. Returns `None` if it is invalid.
fn parse_time(value: &JsValue) -> Option<Time> {
    /// One day. No run is longer, and every value up to it converts exactly.
    const MAX_MS: f64 = 86_400_000.0;
    let value = value.as_f64().filter(|value| (0.0..=MAX_MS).contains(value))?;
    Some(round_to_u64(value * 1000.0))
}

fn state(store: &Store) -> JsValue {
    let playing = store.read_view(|view| view.playing);
    store.read(|session| {
        let scenario = session.scenario().map_or(JsValue::NULL, JsValue::from_str);
        object(&[
            ("time", milliseconds(session.now())),
            ("step", JsValue::from(session.step().0)),
            ("digest", JsValue::from_str(&format!("{:016x}", session.digest()))),
            ("playing", JsValue::from(playing)),
            ("protocol", JsValue::from_str(session.protocol())),
            ("scenario", scenario),
        ])
    })
}

fn milliseconds(time: Time) -> JsValue {
    JsValue::from_f64(to_f64(time) / to_f64(MS))
}

/// The properties that have already been reported to the host.
#[derive(Default)]
struct Reported {
    run: u32,
    ids: Vec<&'static str>,
}

/// Sends an event for each newly violated (`finding`) or reached (`checkpoint`) property, and `goal` if it was the
/// goal.
fn report_properties(store: &Store, parent: &Window, reported: &RefCell<Reported>) {
    let checks = store.read(|session| session.checks());
    let mut reported = reported.borrow_mut();
    if reported.run != store.run_id() {
        *reported = Reported { run: store.run_id(), ids: Vec::new() };
    }
    for check in checks {
        let id = ("id", JsValue::from_str(check.id));
        let (event, value) = match &check.state {
            CheckState::Violated { time, .. } => ("finding", object(&[id, ("time", milliseconds(*time))])),
            CheckState::Reached => ("checkpoint", object(&[id])),
            CheckState::Holds | CheckState::NotPromised | CheckState::NotYet => continue,
        };
        if !reported.ids.contains(&check.id) {
            reported.ids.push(check.id);
            emit(parent, event, &value);
            if is_reached(&check) && Goal::from_url().is_some_and(|goal| goal.matches(&check)) {
                emit(parent, "goal", &object(&[("id", JsValue::from_str(check.id))]));
            }
        }
    }
}

/// Forwards an unhandled key press, so that the host can use it, for example to advance a slide.
fn forward_key(store: &Store, parent: &Window, event: &Event) {
    let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
    let key = event.key();
    if event.default_prevented() || key == "Tab" || !shortcuts::is_shortcut_candidate(store, event) {
        return;
    }
    emit(parent, "key", &object(&[("key", JsValue::from_str(&key)), ("shift", JsValue::from(event.shift_key()))]));
}

/// Sends the preferred height. It depends only on the width, which prevents a resize loop with the host.
fn send_size(parent: &Window) {
    const HEIGHT_MIN: f64 = 400.0;
    const HEIGHT_MAX: f64 = 720.0;
    const NARROW: f64 = 600.0;
    const NARROW_RATIO: f64 = 1.7;
    const WIDE_RATIO: f64 = 0.77;
    let width = window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or(HEIGHT_MIN);
    let ratio = if width < NARROW { NARROW_RATIO } else { WIDE_RATIO };
    let height = (width * ratio).clamp(HEIGHT_MIN, HEIGHT_MAX).round();
    emit(parent, "resize", &object(&[("height", JsValue::from_f64(height))]));
}

/// Sends an event to the host, whatever its origin. Events reveal only what happens in the host's own iframe.
pub(crate) fn emit(parent: &Window, event: &str, value: &JsValue) {
    // If the parent is gone, there is nothing to do.
    let _ = parent.post_message(&message(event, value, &JsValue::UNDEFINED), "*");
}

fn reply(to: &MessageEvent, event: &str, value: &JsValue, listener: &JsValue) {
    let Some(source) = to.source() else { return };
    // A sandboxed page has an opaque origin, which cannot be targeted.
    let origin = if to.origin() == "null" { "*".to_owned() } else { to.origin() };
    let post = Reflect::get(&source, &JsValue::from_str("postMessage"));
    if let Some(post) = post.ok().and_then(|post| post.dyn_into::<Function>().ok()) {
        // If the requester is gone, it needs no response.
        let _ = post.call2(&source, &message(event, value, listener), &JsValue::from_str(&origin));
    }
}

fn message(event: &str, value: &JsValue, listener: &JsValue) -> JsValue {
    object(&[
        ("context", JsValue::from_str(CONTEXT)),
        ("version", JsValue::from(VERSION)),
        ("event", JsValue::from_str(event)),
        ("value", value.clone()),
        ("listener", listener.clone()),
    ])
}

/// Returns an object with these properties.
pub(crate) fn object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        // Setting a property of a fresh object cannot fail.
        let _ = Reflect::set(&object, &JsValue::from_str(name), value);
    }
    object.into()
}

fn is_too_long(value: &JsValue) -> bool {
    value.dyn_ref::<JsString>().is_some_and(|text| text.length() > TEXT_MAX)
}

/// Copies a string into wasm memory, unless it is too long.
pub(crate) fn text(value: &JsValue) -> Option<String> {
    if is_too_long(value) { None } else { value.as_string() }
}

/// Returns a property of any value, or `undefined`.
pub(crate) fn field(object: &JsValue, name: &str) -> JsValue {
    // `Reflect::get` fails for values that are not objects.
    Reflect::get(object, &JsValue::from_str(name)).unwrap_or(JsValue::UNDEFINED)
}
