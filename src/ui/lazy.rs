//! Placeholders for components whose code is downloaded on demand.

use super::elements::{button, empty};
use super::hooks::{Watch, use_store};
use crate::store::loader::{Download, Render, download_failed};
use crate::store::{Store, ViewChange};
use consistory_scene::figure::Viewport;
use consistory_session::Topics;
use consistory_session::words::Language;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{document_element, window};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long after startup the code that the first screen does not need is fetched, in milliseconds.
pub(crate) const PRELOAD_DELAY_MS: u32 = 1_500;

/// Identifies a lazily loaded component.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LazyId {
    /// The Algorithm panel, with the Chinese articles.
    AlgorithmChinese,
    /// The Algorithm panel, with the English articles.
    AlgorithmEnglish,
    /// The live region for screen readers.
    Announcer,
    /// The matrix of anomalies.
    Anomalies,
    /// The editor of the run's SQL script.
    Script,
    /// The map of consistency models.
    Atlas,
    /// The narration and goal below an embedded run.
    Caption,
    /// The catalog, with search and the glossary.
    Catalog,
    /// The history checker.
    Checker,
    /// The one-line status of the checked properties.
    CheckStatus,
    /// The checked properties.
    Checks,
    /// The differences between two instants or branches.
    Compare,
    /// Several runs side by side.
    Comparison,
    /// The buttons that download a comparison's picture.
    ComparisonDownloads,
    /// The editor for the user's own programs.
    Code,
    Course,
    /// The download of a lesson from another site.
    CourseDownload,
    /// The editor of lessons.
    CourseEditor,
    /// The form that makes an assignment.
    CourseAssigning,
    /// The form that exports a question bank.
    CourseBank,
    /// The grading of submissions.
    CourseGrading,
    /// The progress curve above the timeline.
    Curve,
    /// The definition of the term that the user points at.
    Definition,
    /// The space-time diagram in a panel.
    Diagram,
    /// All dialogs.
    Dialogs,
    /// The text fields in a diagram.
    Editors,
    /// The event feed.
    Feed,
    /// The share of violating futures, above the timeline.
    Futures,
    /// The guide to choosing a protocol.
    Guide,
    /// The client history.
    History,
    /// The details of the selection.
    Inspector,
    /// The laboratory.
    Lab,
    /// The view of a cluster that is too large for cards.
    LargeCluster,
    /// The space-time diagram in a dialog.
    LargeDiagram,
    /// The exports of slides and animations.
    LectureExports,
    /// A sweep within a lesson.
    LessonSweep,
    /// The logs of all nodes.
    Log,
    /// The messages in flight.
    MessageList,
    /// The caption and the timeline of a node's view.
    NodeTimeline,
    /// The run as one node sees it.
    NodeView,
    /// The outcomes of the same actions under other settings.
    Outcomes,
    /// The parameters of the run.
    Parameters,
    /// The prompts for SQL in a diagram.
    Prompts,
    /// The items of the protocol menu.
    ProtocolMenu,
    /// The protocol's rules, which can be switched off.
    Rules,
    /// The items of the scenario menu.
    ScenarioMenu,
    /// The run's sequence diagram.
    Sequence,
    /// The settings above the diagram.
    Settings,
    /// The Walkthrough panel.
    Story,
    /// The picture of the protocol that is [`Pictured`].
    Thumbnail,
    /// The explanations of the selection.
    Why,
}

impl LazyId {
    /// Returns the Algorithm panel in a language.
    pub(crate) fn algorithm(language: Language) -> Self {
        if language == Language::Chinese { Self::AlgorithmChinese } else { Self::AlgorithmEnglish }
    }

    /// Returns whether the page works without the component, so that a failed download needs no notice.
    fn is_optional(self) -> bool {
        matches!(self, Self::Announcer | Self::Curve | Self::Definition | Self::Settings | Self::Thumbnail)
    }

    /// Returns whether the component waits for the preload instead of competing with startup.
    fn is_deferred(self) -> bool {
        self.is_optional() || self == Self::CheckStatus
    }

    fn is_in_dialog(self) -> bool {
        matches!(
            self,
            Self::Dialogs | Self::Atlas | Self::Catalog | Self::Checker | Self::Guide | Self::Lab | Self::LargeDiagram
        )
    }

    fn has_placeholder(self) -> bool {
        !self.is_optional() && !matches!(self, Self::Dialogs | Self::Editors | Self::Prompts | Self::CheckStatus)
    }

    /// Returns whether the component should be downloaded now.
    fn is_needed(self, store: &Store) -> bool {
        match self {
            Self::Dialogs => store.read_view(|view| view.dialog.is_some()),
            // The menu buttons request the library, and terms are marked as soon as it has arrived.
            Self::ProtocolMenu | Self::ScenarioMenu | Self::Definition => store.has_library(),
            _ => true,
        }
    }

    /// Returns the changes that can affect [`Self::is_needed`].
    fn watch(self) -> Watch {
        if matches!(self, Self::Dialogs | Self::ProtocolMenu | Self::ScenarioMenu | Self::Definition) {
            Watch::VIEW
        } else {
            Watch::SETTINGS
        }
    }
}

/// The context that gives [`LazyId::Thumbnail`] the id of its protocol.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Pictured(pub(crate) &'static str);

/// The context that gives [`LazyId::Settings`] the names of its settings. Without names, it shows the protocol's own.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ChosenSettings(pub(crate) Vec<String>);

/// Renders the settings that an embed or a lesson shows above its diagram.
pub(crate) fn chosen_settings(names: Vec<String>) -> Html {
    html! {
        <div class="stage-settings">
            <ContextProvider<ChosenSettings> context={ChosenSettings(names)}>{ lazy(LazyId::Settings) }</ContextProvider<ChosenSettings>>
        </div>
    }
}

/// The context in which the Algorithm panel shows only the whole pseudocode of this protocol, without a run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Listed(pub(crate) &'static str);

/// The context that gives [`LazyId::NodeView`] the viewport for which the cluster is laid out, if it has a fixed one.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Framed(pub(crate) Option<Viewport>);

/// The context that downloads a component's code.
#[derive(Clone, Copy)]
pub(crate) struct ComponentLoader(pub(crate) fn(LazyId) -> Download<Render>);

impl PartialEq for ComponentLoader {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::fn_addr_eq(self.0, other.0)
    }
}

/// Renders a lazily loaded component, or a placeholder until its code has arrived.
pub(crate) fn lazy(id: LazyId) -> Html {
    // The key resets the loading state when another component takes this position.
    html! { <Lazy key={id as u8} {id} /> }
}

#[derive(PartialEq, Properties)]
struct LazyProps {
    id: LazyId,
}

#[derive(Clone, Copy)]
enum Status {
    Idle,
    Loading,
    Loaded(Render),
    /// The download failed. It is retried on request, or when the key changes or the browser goes online.
    Failed(RetryKey),
}

/// The state whose change justifies another attempt after a failed download.
#[derive(Clone, Copy, PartialEq, Eq)]
struct RetryKey {
    /// Changes when the user opens another run.
    run_id: u32,
    /// Changes when the library arrives, which shows that the connection works again.
    has_library: bool,
}

impl RetryKey {
    const WATCH: Watch = Watch::topics(Topics::PARAMETERS).and_view();

    fn read(store: &Store) -> Self {
        Self { run_id: store.run_id(), has_library: store.has_library() }
    }
}

#[component]
fn Lazy(&LazyProps { id }: &LazyProps) -> Html {
    let status = use_state(|| Status::Idle);
    let has_failed = matches!(*status, Status::Failed(_));
    let store = &use_store(if has_failed { RetryKey::WATCH } else { id.watch() });
    let loader = use_context::<ComponentLoader>().expect("the app provides a component loader");

    use_effect_with(has_failed, {
        let status = status.setter();
        move |has_failed| {
            let online = has_failed.then(|| EventListener::new(&window(), "online", move |_| status.set(Status::Idle)));
            move || drop(online)
        }
    });
    use_effect({
        let store = store.clone();
        let status = status.clone();
        move || {
            let may_load = match *status {
                Status::Idle => true,
                Status::Failed(key) => key != RetryKey::read(&store),
                Status::Loading | Status::Loaded(_) => false,
            };
            if !may_load || !id.is_needed(&store) {
                return;
            }
            status.set(Status::Loading);
            let is_deferred = id.is_deferred() && !store.has_library();
            let load = load(store, loader, id, status.setter());
            if is_deferred {
                Timeout::new(PRELOAD_DELAY_MS, || spawn_local(load)).forget();
            } else {
                spawn_local(load);
            }
        }
    });

    match *status {
        Status::Loaded(render) => render(),
        _ if !id.has_placeholder() => Html::default(),
        Status::Idle | Status::Loading => empty(store, "app.loading"),
        Status::Failed(_) => not_loaded(store, Callback::from(move |_| status.set(Status::Idle))),
    }
}

/// Renders what takes the place of something whose download has failed.
pub(crate) fn not_loaded(store: &Store, retry: Callback<MouseEvent>) -> Html {
    html! {
        <div class="not-loaded" role="alert">
            <p>{ store.word(download_failed().text.key) }</p>
            { retry_button(store, retry) }
        </div>
    }
}

/// Renders the button that repeats a download. If the host has replaced this version's files, it reloads the page instead.
pub(crate) fn retry_button(store: &Store, retry: Callback<MouseEvent>) -> Html {
    let is_outdated = document_element().has_attribute("data-outdated");
    let reload = store.callback(|store, _| {
        store.save();
        // If a sandbox forbids reloading, the user can still use the browser's reload button.
        let _ = window().location().reload();
    });
    let (label, onclick) = if is_outdated { ("notice.reload", reload) } else { ("notice.retry", retry) };
    button(store, "button button-small", label, onclick)
}

/// Downloads a component. If a required one fails and has no place in which to say so, shows a notice.
async fn load(store: Store, loader: ComponentLoader, id: LazyId, status: UseStateSetter<Status>) {
    // Lazily loaded components rely on the library's strings and style sheets.
    let has_library = store.load_library().await;
    if let Some(render) = loader.0(id).await
        && has_library
    {
        return status.set(Status::Loaded(render));
    }
    if id.is_in_dialog()
        && let Some(dialog) = store.read_view(|view| view.dialog)
    {
        store.update_view(ViewChange::CloseDialog);
        store.report_failed_download(Rc::new(move |store| store.update_view(ViewChange::Open(dialog))));
    } else if !id.is_optional() && !id.has_placeholder() {
        let status = status.clone();
        store.report_failed_download(Rc::new(move |_| status.set(Status::Idle)));
    }
    // The dialogs are no longer needed once closed, so they load again when the user next opens one.
    status.set(if id.is_needed(&store) { Status::Failed(RetryKey::read(&store)) } else { Status::Idle });
}
