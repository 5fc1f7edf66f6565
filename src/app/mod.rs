//! The root component and the page layouts, with the parts of the page that surround the panels.

pub(crate) mod announcer;
pub(crate) mod autosave;
pub(crate) mod caption;
pub(crate) mod embed;
pub(crate) mod full_page_link;
pub(crate) mod galleries;
pub(crate) mod header;
mod limits;
pub(crate) mod next_request;
pub(crate) mod notices;
pub(crate) mod printing;
pub(crate) mod shortcuts;
pub(crate) mod side;
mod toolbar;
pub(crate) mod tour;

use crate::browser::media::matches_media;
use crate::browser::url::{LOGS, is_code, param};
use crate::browser::{dropped, focus, fullscreen};
use crate::cluster::cluster_view;
use crate::dialogs::SiteHeader;
use crate::store::listeners::Subscription;
use crate::store::pace::shows_steps;
use crate::store::{Dialog, Layout, Store, View, ViewChange};
use crate::timeline::TimelineBar;
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::{Icon, icon_button};
use crate::ui::lazy::{ComponentLoader, LazyId, chosen_settings, lazy};
use consistory_session::Topics;
use full_page_link::full_page_link;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{document, document_element, window};
use header::{Content, Header, title};
use notices::Notices;
use side::SidePanel;
use toolbar::Toolbar;
use yew::prelude::*;

/// Returns the layout for the window's current width, which is measured relative to the user's font size.
pub(crate) fn current_layout() -> Layout {
    if matches_media("(max-width: 40em)") {
        Layout::Phone
    } else if matches_media("(max-width: 62.4em)") {
        Layout::Medium
    } else {
        Layout::Wide
    }
}

/// Replaces the loading skeleton with the application.
pub(crate) fn mount(props: AppProps) {
    let Some(root) = document().get_element_by_id("app") else { return };
    root.set_inner_html("");
    yew::Renderer::<App>::with_root_and_props(root, props).render();
}

/// The properties of the root component.
#[derive(PartialEq, Properties)]
pub(crate) struct AppProps {
    pub(crate) store: Store,
    pub(crate) loader: ComponentLoader,
    /// Called once the first screen is complete.
    pub(crate) on_ready: Callback<()>,
}

#[component]
fn App(props: &AppProps) -> Html {
    html! {
        <ContextProvider<Store> context={props.store.clone()}>
            <ContextProvider<ComponentLoader> context={props.loader}>
                <Shell on_ready={props.on_ready.clone()} />
            </ContextProvider<ComponentLoader>>
        </ContextProvider<Store>>
    }
}

#[derive(PartialEq, Properties)]
struct ShellProps {
    on_ready: Callback<()>,
}

/// Chooses the layout, and owns the global event listeners and the document title.
#[component]
fn Shell(props: &ShellProps) -> Html {
    // Opening another run notifies every topic, and the new run may be a comparison.
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    // The frame renders first. Its content follows in a separate task, which keeps the startup tasks short.
    let is_filled = use_state(|| false);

    use_effect_with((), {
        let is_filled = is_filled.setter();
        move |()| {
            let timeout = Timeout::new(0, move || is_filled.set(true));
            move || drop(timeout)
        }
    });
    use_effect_with(*is_filled, {
        let store = store.clone();
        let on_ready = props.on_ready.clone();
        move |is_filled| {
            let listeners = is_filled.then(|| {
                on_ready.emit(());
                let input = (listen_to_history(&store), shortcuts::listen(&store), listen_to_size(&store));
                (input, limits::listen(&store), publish_state(&store))
            });
            move || drop(listeners)
        }
    });
    // The course sets its own title.
    let is_course = store.read_view(|view| view.course.is_some());
    use_effect_with((*is_filled && !is_course).then(|| title(store)), |title| {
        if let Some(title) = title {
            document().set_title(title);
        }
    });

    if is_course {
        let is_code = store.read_view(|view| view.course.as_deref().is_some_and(is_code));
        return html! { <>{ lazy(if is_code { LazyId::Code } else { LazyId::Course }) }{ overlays() }</> };
    }
    if store.settings().embedded && Dialog::in_url() == Some(Dialog::Checker) {
        return lazy(LazyId::Checker);
    }
    let layout = store.read_view(|view| view.layout);
    let is_comparison = store.read(|session| session.as_contest().is_some());
    match (store.settings().embedded, is_comparison) {
        (true, _) => embedded_layout(store, *is_filled, is_comparison),
        (false, true) => comparison_layout(store, layout, *is_filled),
        (false, false) => full_layout(store, layout, *is_filled),
    }
}

fn embedded_layout(store: &Store, is_filled: bool, is_comparison: bool) -> Html {
    let content = match (is_filled, is_comparison) {
        (false, _) => Html::default(),
        (true, true) => lazy(LazyId::Comparison),
        (true, false) => cluster_view(store),
    };
    let settings = if is_comparison { None } else { embedded_settings() };
    let hides_cluster = store.hides_cluster();
    let has_code = !is_comparison && !hides_cluster && !store.is_editing_script() && param("code").is_some();
    html! {
        <div class={classes!("app", "app-embedded", has_code.then_some("app-with-code"), script_class(store))}>
            <main class="app-stage">
                <h1 class="sr-only">{ store.word("app.heading") }</h1>
                { settings.map(chosen_settings) }
                { content }
                <div class="stage-corner">
                    { full_page_link(store, "app.full-page") }
                    { fullscreen_button(store) }
                </div>
            </main>
            if store.is_editing_script() {
                <SidePanel />
            }
            if has_code {
                <div class="embed-code">{ lazy(LazyId::algorithm(store.language())) }</div>
            }
            if shows_steps(store) || !hides_cluster && param("goal").is_some() {
                <div class="caption">{ lazy(LazyId::Caption) }</div>
            }
            <TimelineBar />
            if is_filled {
                { overlays() }
            }
        </div>
    }
}

/// Returns the names of the settings that the URL asks to show, as in `settings=acks,seed`, or `None` without that
/// parameter. The list is empty for `settings=1`, which leaves the choice to the protocol.
fn embedded_settings() -> Option<Vec<String>> {
    let list = param("settings")?;
    Some(list.split([',', ' ']).filter(|name| !["", "1", "true"].contains(name)).map(str::to_owned).collect())
}

/// Renders the layout of a comparison, whose runs replace the cluster view and the side panel.
fn comparison_layout(store: &Store, layout: Layout, is_filled: bool) -> Html {
    let class = match layout {
        Layout::Wide => "app app-wide app-versus",
        Layout::Medium => "app app-medium app-versus",
        Layout::Phone => "app app-phone app-versus",
    };
    html! {
        <div {class}>
            <a class="skip-link" href="#stage" onclick={skip_to_cluster()}>{ store.word("app.skip") }</a>
            <Header content={Content::Run} />
            <main class="app-stage" id="stage">
                if is_filled {
                    { lazy(LazyId::Comparison) }
                }
            </main>
            <TimelineBar />
            if is_filled {
                { overlays() }
            }
        </div>
    }
}

fn full_layout(store: &Store, layout: Layout, is_filled: bool) -> Html {
    // A node's view has its own toolbar.
    let has_panels = store.viewer().is_none();
    let class = match layout {
        Layout::Wide => "app app-wide",
        Layout::Medium => "app app-medium",
        Layout::Phone if has_panels && store.read_view(View::is_sheet_open) => "app app-phone app-covered",
        Layout::Phone => "app app-phone",
    };
    html! {
        <div class={classes!(class, script_class(store).filter(|_| has_panels))}>
            <a class="skip-link" href="#stage" onclick={skip_to_cluster()}>{ store.word("app.skip") }</a>
            <Header content={Content::Run} />
            if has_panels {
                <Toolbar />
            }
            <main class="app-stage" id="stage" ondragover={dropped::allow} ondrop={dropped::on_drop(store.callback(open_logs))}>
                <h1 class="sr-only">{ store.word("app.heading") }</h1>
                if is_filled {
                    { cluster_view(store) }
                }
                { stage_corner(store) }
            </main>
            if has_panels {
                <SidePanel />
            }
            <TimelineBar />
            if is_filled {
                { overlays() }
            }
        </div>
    }
}

/// Returns the class of a layout that makes room for the script editor, if that is open.
fn script_class(store: &Store) -> Option<&'static str> {
    store.is_editing_script().then_some("app-script")
}

/// Opens the page that reads log files, and hands `files` to it.
pub(crate) fn open_logs(store: &Store, files: Vec<web_sys::File>) {
    dropped::keep(files);
    store.open(LOGS);
}

/// Renders the buttons in the corner of the cluster view, which are shown only where there is no header.
pub(crate) fn stage_corner(store: &Store) -> Html {
    let is_embedded = store.settings().embedded;
    html! {
        <div class={classes!("stage-corner", (!is_embedded).then_some("fullscreen-only"))}>
            { button(store, "button button-small", "stage.legend", store.action(ViewChange::Open(Dialog::Legend))) }
            { fullscreen_button(store) }
        </div>
    }
}

/// Renders what floats above the layout: dialogs, definitions, notices and the live region.
fn overlays() -> Html {
    html! {
        <>
            <ContextProvider<SiteHeader> context={SiteHeader(|| html! { <Header content={Content::Dialog} /> })}>
                { lazy(LazyId::Dialogs) }
            </ContextProvider<SiteHeader>>
            { lazy(LazyId::Definition) }
            <Notices />
            { lazy(LazyId::Announcer) }
        </>
    }
}

/// Renders the full-screen button, if the page may enter full screen.
fn fullscreen_button(store: &Store) -> Html {
    if !fullscreen::is_available() {
        return Html::default();
    }
    icon_button(store, Icon::Fullscreen, "app.screen", Callback::from(|_| _ = fullscreen::toggle()))
}

/// Returns the click handler of the skip link. It moves the focus itself, because the URL fragment identifies the run.
fn skip_to_cluster() -> Callback<MouseEvent> {
    Callback::from(|event: MouseEvent| {
        event.prevent_default();
        focus::set(document().query_selector("#stage .card").ok().flatten());
    })
}

/// Opens the run of the URL whenever the user navigates within the page.
fn listen_to_history(store: &Store) -> EventListener {
    let store = store.clone();
    EventListener::new(&window(), "popstate", move |_| store.open_current_url())
}

/// Keeps the store's layout in step with the window's width.
pub(crate) fn listen_to_size(store: &Store) -> EventListener {
    let store = store.clone();
    EventListener::new(&window(), "resize", move |_| {
        let layout = current_layout();
        if store.read_view(|view| view.layout) != layout {
            store.update_view(ViewChange::Layout(layout));
        }
    })
}

/// Publishes the page's readiness and the paused run's time, step and digest as attributes of the root element, for
/// scripts and tests. The run's attributes are removed during playback, when they would be stale.
fn publish_state(store: &Store) -> Subscription {
    let (root, source) = (document_element(), store.clone());
    let publish = move || {
        let playing = source.read_view(|view| view.playing);
        let (time, steps, digest) =
            source.read(|session| (session.now(), session.step().0, format!("{:016x}", session.digest())));
        let attributes = [("data-time", time.to_string()), ("data-steps", steps.to_string()), ("data-digest", digest)];
        for (name, value) in attributes {
            // Both calls fail only for an invalid attribute name.
            let _ = if playing { root.remove_attribute(name) } else { root.set_attribute(name, &value) };
        }
        let _ = root.set_attribute("data-ready", "true");
    };
    publish();
    store.clock().ticks.subscribe(move |_| publish())
}
