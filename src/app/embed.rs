//! The embedding API: messages to and from the host page that shows a run in an iframe.
//!
//! Requests are `{context: "consistory", version: 1, method, value, listener}`. Events and responses are `{context,
//! version, event, value, listener}`. A response has the method's name as `event` and is sent only to the requester's
//! origin.

use super::caption::{Goal, is_reached};
use super::shortcuts;
use crate::store::listeners::Subscription;
use crate::store::settings::{Settings, Theme, language_of};
use crate::store::{Store, ViewChange};
use consistory_kernel::{MS, Time};
use consistory_scene::CheckState;
use consistory_session::{Command, Direction, Problem, Topics};
use gloo::events::EventListener;
use js_sys::{Function, Object, Reflect};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{KeyboardEvent, MessageEvent, Window};

const CONTEXT: &str = "consistory";
const VERSION: u32 = 1;
/// The maximum length of a text value, in bytes. Links have their own limit of 16 KiB.
const TEXT_MAX: usize = 20_000;

/// Owns the listeners that connect an embedded page to its host.
pub(crate) struct HostConnection {
    _listeners: [EventListener; 3],
    _subscriptions: [Subscription; 2],
}

/// Starts to listen and sends the `ready` event. Returns `None` if the page is not embedded.
pub(crate) fn listen(store: &Store) -> Option<HostConnection> {
    let window = web_sys::window()?;
    let parent = window.parent().ok().flatten()?;
    if !store.settings().embedded || Object::is(&parent, &window) {
        return None;
    }
    let asked = {
        let ear = Rc::new(Inbox { store: store.clone(), waiting: RefCell::default() });
        EventListener::new(&window, "message", move |event| {
            if let Some(event) = event.dyn_ref::<MessageEvent>() {
                ear.clone().hear(event);
            }
        })
    };
    let resized = {
        let (parent, measured) = (parent.clone(), window.clone());
        EventListener::new(&window, "resize", move |_| tell_size(&parent, &measured))
    };
    let pressed = {
        let (store, parent) = (store.clone(), parent.clone());
        EventListener::new(&window, "keydown", move |event| {
            if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                tell_key(&store, &parent, event);
            }
        })
    };
    let readings = {
        let (store, parent) = (store.clone(), parent.clone());
        let clock = store.clone();
        clock.clock().subscribe_ticks(move |_| say(&parent, "state", &state(&store)))
    };
    let judged = {
        let (of, parent, known) = (store.clone(), parent.clone(), RefCell::new(Reported::default()));
        store.subscribe_to(Topics::FEED, move || tell_news(&of, &parent, &known))
    };
    say(&parent, "ready", &state(store));
    tell_size(&parent, &window);
    Some(HostConnection { _listeners: [asked, resized, pressed], _subscriptions: [readings, judged] })
}

/// Handles the host's requests in order. Requests that arrive while a run is loading apply to that run.
struct Inbox {
    store: Store,
    /// The queued requests. `Some` while a run is loading.
    waiting: RefCell<Option<Vec<MessageEvent>>>,
}

impl Inbox {
    fn hear(self: Rc<Self>, event: &MessageEvent) {
        if let Some(waiting) = self.waiting.borrow_mut().as_mut() {
            waiting.push(event.clone());
            return;
        }
        let data = event.data();
        let is_ours = field(&data, "context").as_string().as_deref() == Some(CONTEXT)
            && field(&data, "version").as_f64() == Some(f64::from(VERSION));
        if !is_ours {
            return;
        }
        let Some(method) = field(&data, "method").as_string() else {
            return;
        };
        let value = field(&data, "value");
        match opening(&method, &value) {
            Some(open) => self.open(event, &method, open),
            None => answer(&self.store, event, &method, obey(&self.store, &method, &value)),
        }
    }

    fn open(self: Rc<Self>, event: &MessageEvent, method: &str, open: Open) {
        self.waiting.replace(Some(Vec::new()));
        let (store, event, method) = (self.store.clone(), event.clone(), method.to_owned());
        store.open_when_loaded(open, move |store, opened| {
            answer(store, &event, &method, opened.map(|()| state(store)).map_err(Rejection::Problem));
            let waiting = self.waiting.take().unwrap_or_default();
            for event in &waiting {
                self.clone().hear(event);
            }
        });
    }
}

/// Opens a run.
type Open = Box<dyn Fn(&Store) -> Result<(), Problem>>;

/// Returns the function that opens the requested run, if the method opens one.
fn opening(method: &str, value: &JsValue) -> Option<Open> {
    let text = value.as_string().filter(|text| text.len() <= TEXT_MAX)?;
    match method {
        "load" => Some(Box::new(move |store| store.try_open(&text))),
        "scenario" => Some(Box::new(move |store| {
            store.try_scenario(&text)?;
            store.update_view(ViewChange::Play(store.should_autoplay("")));
            Ok(())
        })),
        _ => None,
    }
}

fn answer(store: &Store, event: &MessageEvent, method: &str, obeyed: Result<JsValue, Rejection>) {
    let answer = match obeyed {
        Ok(answer) => answer,
        Err(Rejection::Unknown) => object(&[("problem", JsValue::from_str("unknown method or value"))]),
        Err(Rejection::Problem(problem)) => object(&[("problem", JsValue::from_str(&store.problem_text(&problem)))]),
    };
    reply(event, method, &answer, &field(&event.data(), "listener"));
}

/// The reason why a request was rejected.
enum Rejection {
    /// The method or its value is not part of the API.
    Unknown,
    /// The session returned an error.
    Problem(Problem),
}

impl From<Problem> for Rejection {
    fn from(problem: Problem) -> Self {
        Self::Problem(problem)
    }
}

fn obey(store: &Store, method: &str, value: &JsValue) -> Result<JsValue, Rejection> {
    match method {
        "play" => store.update_view(ViewChange::Play(true)),
        "pause" => store.update_view(ViewChange::Play(false)),
        "step" => {
            let back = value.as_string().as_deref() == Some("back");
            store.update_view(ViewChange::Play(false));
            store.try_apply(Command::Step(if back { Direction::Back } else { Direction::Forward }))?;
        }
        "seek" => {
            let to = time(value).ok_or(Rejection::Unknown)?;
            store.try_apply(Command::Seek { to })?;
        }
        "set" => dress(store, value),
        "get" => return get(store, value),
        _ => return Err(Rejection::Unknown),
    }
    Ok(state(store))
}

/// Applies the host's language and theme without storing them, since the user did not choose them.
fn dress(store: &Store, value: &JsValue) {
    let theme = field(value, "theme").as_string().and_then(|tag| Theme::from_tag(&tag));
    if let Some(theme) = theme {
        store.override_settings(Settings { theme, ..store.settings() });
    }
    let Some(tag) = field(value, "lang").as_string() else { return };
    let (store, language) = (store.clone(), language_of(&tag));
    spawn_local(async move {
        if store.loader().load_language(language).await {
            store.override_settings(Settings { language, ..store.settings() });
        }
    });
}

fn get(store: &Store, value: &JsValue) -> Result<JsValue, Rejection> {
    match value.as_string().as_deref() {
        Some("state") | None => Ok(state(store)),
        Some("link") => Ok(JsValue::from_str(&store.link().unwrap_or_default())),
        Some("scenario") => Ok(JsValue::from_str(&store.read(|session| session.scenario_text()))),
        Some(_) => Err(Rejection::Unknown),
    }
}

/// Converts a time from the API's milliseconds to microseconds. Returns `None` if it is invalid.
fn time(value: &JsValue) -> Option<Time> {
    /// One day. No run is longer, and every value up to it converts exactly.
    const MAX_MS: f64 = 86_400_000.0;
    let value = value.as_f64().filter(|value| (0.0..=MAX_MS).contains(value))?;
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "checked to lie between 0 and a day")]
    let whole = (value * 1000.0).round() as Time;
    Some(whole)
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
    #[expect(clippy::cast_precision_loss, reason = "times stay far below 2^52 microseconds")]
    let value = time as f64 / MS as f64;
    JsValue::from_f64(value)
}

/// The properties that have already been reported to the host.
#[derive(Default)]
struct Reported {
    run: u32,
    ids: Vec<&'static str>,
}

/// Sends an event for each newly violated (`finding`) or reached (`checkpoint`) property, and `goal` if it was the
/// goal.
fn tell_news(store: &Store, parent: &Window, known: &RefCell<Reported>) {
    let checks = store.read(|session| session.checks());
    let mut known = known.borrow_mut();
    if known.run != store.run_id() {
        *known = Reported { run: store.run_id(), ids: Vec::new() };
    }
    for check in checks {
        let id = ("id", JsValue::from_str(check.id));
        let (event, value) = match &check.state {
            CheckState::Violated { time, .. } => ("finding", object(&[id, ("time", milliseconds(*time))])),
            CheckState::Reached => ("checkpoint", object(&[id])),
            CheckState::Holds | CheckState::NotYet => continue,
        };
        if !known.ids.contains(&check.id) {
            known.ids.push(check.id);
            say(parent, event, &value);
            if is_reached(&check) && Goal::from_url().is_some_and(|goal| goal.is(&check)) {
                say(parent, "goal", &object(&[("id", JsValue::from_str(check.id))]));
            }
        }
    }
}

/// Forwards an unhandled key press, so that the host can use it, for example to advance a slide.
fn tell_key(store: &Store, parent: &Window, event: &KeyboardEvent) {
    let key = event.key();
    if event.default_prevented() || key == "Tab" || !shortcuts::is_free(store, event) {
        return;
    }
    say(parent, "key", &object(&[("key", JsValue::from_str(&key)), ("shift", JsValue::from(event.shift_key()))]));
}

/// Sends the preferred height. It depends only on the width, which prevents a resize loop with the host.
fn tell_size(parent: &Window, window: &Window) {
    const LEAST: f64 = 400.0;
    const GREATEST: f64 = 720.0;
    const NARROW: f64 = 600.0;
    const TALL: f64 = 1.4;
    const FLAT: f64 = 0.625;
    let width = window.inner_width().ok().and_then(|width| width.as_f64()).unwrap_or(LEAST);
    let ratio = if width < NARROW { TALL } else { FLAT };
    let height = (width * ratio).clamp(LEAST, GREATEST).round();
    say(parent, "resize", &object(&[("height", JsValue::from_f64(height))]));
}

/// Sends an event to the host, whatever its origin. Events reveal nothing that the iframe's URL does not.
fn say(parent: &Window, event: &str, value: &JsValue) {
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

fn object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        // Setting a property of a fresh object cannot fail.
        let _ = Reflect::set(&object, &JsValue::from_str(name), value);
    }
    object.into()
}

fn field(object: &JsValue, name: &str) -> JsValue {
    // `Reflect::get` fails for values that are not objects.
    Reflect::get(object, &JsValue::from_str(name)).unwrap_or(JsValue::UNDEFINED)
}
