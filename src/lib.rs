//! The Consistory page: opens the run that the URL names and shows it.
//!
//! **Library**: its two functions are [`start`] and [`start_with`]. The following program starts the page with
//! additional protocols of your own. `cargo xtask serve --page` builds such a program:
//!
//! ```no_run
//! consistory_web::start_with(&[/* &mutex::SPEC */]);
//! ```

mod app;
mod browser;
mod catalog;
mod cluster;
mod code;
mod comparison;
mod course;
mod dialogs;
mod drafts;
mod glossary;
mod i18n;
mod lab;
mod large_cluster;
mod node_view;
mod panels;
mod split_points;
mod store;
mod timeline;
mod ui;
mod workers;

use crate::app::AppProps;
use crate::browser::{fonts, url};
use crate::split_points::{COMPONENT_LOADER, LOADER};
use crate::store::Store;
use crate::store::loader::{Library, Opening, open_fragment, restore_fragment};
use crate::store::settings::Settings;
use consistory_protocols::ON_DEMAND;
use consistory_session::{AnySpec, Opened, SessionError, add_protocol, introduction_address, needs_full_open};
#[cfg(test)]
use consistory_testing as _;
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;

/// Starts the page with these protocols beside the built-in ones. If the URL names no run, the page opens the first of
/// these protocols.
pub fn start_with(protocols: &[&'static AnySpec]) {
    ON_DEMAND.install();
    if let Err(error) = protocols.iter().copied().try_for_each(add_protocol) {
        return report(&error.to_string());
    }
    if let Some(spec) = protocols.iter().find(|spec| spec.scenario_files().is_empty()) {
        return report(&format!("`{}` has no scenario, so the page cannot open it; add one to `scenarios/`", spec.id));
    }
    if let Some(first) = protocols.first()
        && let Some(history) = web_sys::window().and_then(|window| window.history().ok())
        && url::is_home()
    {
        // If the browser refuses to change the URL, the page opens its tour instead.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&introduction_address(first.id)));
    }
    start();
}

/// Starts the page with the built-in protocols.
pub fn start() {
    ON_DEMAND.install();
    // The panic hook is set through Yew, because Yew would overwrite a hook that was set through `std::panic`.
    yew::set_custom_panic_hook(Box::new(|info| report(&info.to_string())));
    if web_sys::window().is_none() {
        // There is no window in a web worker, which loads this same module.
        return spawn_local(split_points::become_worker());
    }
    // A static essay is a lesson that was pre-rendered as an HTML page of its own. Only a static essay has the
    // attribute `data-simulator`, which `url::simulator` reads.
    let is_static_essay = url::simulator().is_some();
    if is_static_essay {
        return spawn_local(split_points::start_static_essay());
    }
    let settings = Settings::load();
    settings.apply();
    spawn_local(async move {
        // Yield to the browser, so that start-up does not block it for long.
        TimeoutFuture::new(0).await;
        // If the download fails, the page falls back to English.
        LOADER.load_language(settings.language).await;
        // `Library` is the lazily loaded code that opens shared and saved runs.
        let needs_library = needs_full_open(&url::fragment()) || url::history_state().is_some();
        let library = if needs_library { (LOADER.library)().await } else { None };
        open_and_mount(library, settings).await;
    });
}

/// Opens the run that the URL names, and mounts the application.
async fn open_and_mount(library: Option<Library>, settings: Settings) {
    let fragment = url::fragment();
    let (opened, problem) = match open_or_default(&fragment, library).await {
        Ok(run_and_problem) => run_and_problem,
        Err(problem) => {
            let process_names = &[];
            report(&i18n::text(settings.language, process_names, &problem.text));
            return;
        }
    };
    let store = Store::new(opened, library, settings, app::current_layout(), LOADER);
    // If the URL names a node, show the run as that node sees it.
    store.show_view_in_address(&fragment);
    match problem {
        Some(problem) => store.report_unopened(fragment.clone(), problem),
        // The embedding page is going to send a scenario. Until then, this attribute hides the default run.
        None if url::awaits_scenario() => {
            // Setting an attribute of the root element fails only for an invalid name.
            let _ = gloo::utils::document_element().set_attribute(app::embed::AWAITING_ATTRIBUTE, "");
        }
        None if url::is_home() && store.should_autoplay(&fragment) => app::tour::play(&store),
        None => store.update_view(store::ViewChange::Play(store.should_autoplay(&fragment))),
    }
    store.open_requested_dialog();
    store.start_autosave();
    // Mount in a separate task, so that the browser can handle input in between.
    TimeoutFuture::new(0).await;
    let on_ready = store.callback(|store, ()| {
        if store.settings().embedded {
            spawn_local(split_points::connect_to_host(store.clone()));
        }
    });
    app::mount(AppProps { store: store.clone(), loader: COMPONENT_LOADER, on_ready });
    split_points::preload_tools(store.clone());
    // If the page's font arrives late, the canvases have been painted in a system font and must be painted again.
    fonts::loaded().await;
    store.request_frame();
}

/// Opens the run of the URL. If that fails, returns the default run together with the error. Returns `Err` only if
/// the default run cannot be opened either.
async fn open_or_default(
    fragment: &str,
    library: Option<Library>,
) -> Result<(Opened, Option<SessionError>), SessionError> {
    match open(&|| restore_fragment(fragment, library)).await {
        Ok(opened) => Ok((opened, None)),
        Err(problem) => Ok((open(&|| open_fragment("", library)).await?, Some(problem))),
    }
}

async fn open(start: &dyn Fn() -> Opening) -> Result<Opened, SessionError> {
    LOADER.in_slices(start, &|| true).await.expect("the first run is always wanted")
}

/// Passes a fatal error to `boot.js`, which shows it with the run's link. After a panic, no Rust state can be trusted.
fn report(message: &str) {
    let Some(window) = web_sys::window() else {
        return;
    };
    let root = window.document().and_then(|document| document.document_element());
    if let Some(root) = root {
        // Setting an attribute of the root element fails only for an invalid name.
        let _ = root.set_attribute("data-failure", message);
    }
    if let Ok(event) = web_sys::Event::new("consistory-failure") {
        // If this fails, there is no other way to report the error.
        let _ = window.dispatch_event(&event);
    }
}
