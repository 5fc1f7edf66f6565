//! Exports the run as an image, or as a file for other tools.

use crate::browser::files::{download, download_url};
use crate::browser::raster::{PNG_SCALE, Raster};
use crate::store::{NoticeKind, Store, ViewChange};
use crate::timeline::generated;
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, state_setter, use_store};
use crate::ui::lazy::{LazyId, lazy};
use consistory_kernel::ProcessId;
use consistory_scene::Text;
use consistory_session::SessionError;
use consistory_session::comparison::Measurement;
use consistory_session::export::svg::{Colours, Snapshot, embed_font};
use consistory_session::export::{Format, Wording, mermaid, shiviz, svg};
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Draws the cluster view with its caption, in the user's language and theme.
fn cluster_picture(store: &Store) -> Option<String> {
    let wording = Wording { sentence: &|text| store.text(text), name: &|id| store.process_name(id) };
    let viewport = Snapshot::VIEWPORT.arranged(store.read_view(|view| view.arrangement));
    let caption = store.read(|session| session.current_step()).or_else(|| generated::caption(store)?.text);
    let subject = store.subject(None);
    let mut snapshot = store.read(|session| Snapshot::of(session, subject));
    if let Some(diagram) = store.diagram(None).and_then(|diagram| generated::violation_diagram(store, &diagram)) {
        snapshot = snapshot.with_diagram(diagram.into());
    }
    let snapshot = snapshot.with_caption(caption, generated::annotations(store));
    Some(snapshot.svg(viewport, &wording, &dialog_colours()?))
}

/// Exports the current branch in the user's language and theme.
fn export(store: &Store, format: Format) -> Option<String> {
    let wording = Wording { sentence: &|text| store.text(text), name: &|id| store.process_name(id) };
    store.read(|session| {
        // The scene of a large cluster does not list its nodes.
        let run = session.as_run()?;
        let processes: Vec<ProcessId> = run.timeline().tip().process_ids().collect();
        match format {
            Format::Trace => Some(session.trace()),
            Format::Shiviz => Some(shiviz(&session.events(), &wording)),
            Format::Mermaid => Some(mermaid(&session.events(), &processes, &wording)),
            Format::SpaceTime => {
                let until = session.timeline_outline().until;
                Some(svg::diagram(&svg::labelled_events(run, until), &processes, until, &wording, &dialog_colours()?))
            }
            Format::Slides => None,
        }
    })
}

/// Draws all systems of a comparison with their results.
fn comparison_picture(store: &Store) -> Option<String> {
    let wording = Wording { sentence: &|text| store.text(text), name: &|id| store.process_name(id) };
    store.read(|session| {
        let run = session.as_contest()?;
        let measurements: Vec<_> = run.entries().iter().map(|entry| Measurement::of(entry).checked()).collect();
        Some(svg::comparison(run, &run.results(&measurements, wording.sentence), &wording, &dialog_colours()?))
    })
}

pub(super) fn dialog_colours() -> Option<Colours> {
    Colours::read(&dialog_colour)
}

/// Returns one of them by its name in the style sheet.
pub(crate) fn dialog_colour(name: &str) -> Option<String> {
    colour(&document().query_selector(".dialog-body").ok()??.dyn_into().ok()?, name)
}

/// Returns the theme's colours as they are resolved for `probe`.
pub(crate) fn theme_colours(probe: &HtmlElement) -> Option<Colours> {
    Colours::read(&|name| colour(probe, name))
}

fn colour(probe: &HtmlElement, name: &str) -> Option<String> {
    // The browser resolves mixed colours only in a property that takes a colour.
    probe.style().set_property("outline-color", &format!("var(--{name})")).ok()?;
    let resolved = window().get_computed_style(probe).ok()??.get_property_value("outline-color");
    probe.style().remove_property("outline-color").and(resolved).ok()
}

/// Rasterises an SVG image and downloads it. Downloads the SVG instead, and says so, if the page's host forbids
/// generated images or the image is too large for the browser.
async fn download_png(store: &Store, name: &str, svg: &str) -> Option<()> {
    let raster = Raster::new()?;
    if let Some(url) = raster.draw(svg, PNG_SCALE).await.and_then(|()| raster.png_url()) {
        return download_url(name, &url);
    }
    // A modal dialog would cover the notice, and hide it from screen readers.
    store.update_view(ViewChange::CloseDialog);
    store.update_view(ViewChange::Notice(NoticeKind::Info, SessionError::new(Text::key("share.png-as-svg"))));
    download_text(&name.replace(".png", ".svg"), svg)
}

/// Downloads a text, as an SVG image if `name` is that of one.
fn download_text(name: &str, text: &str) -> Option<()> {
    if name.strip_suffix(".svg").is_some() {
        download(name, embed_font(text).as_bytes(), "image/svg+xml")
    } else {
        download(name, text.as_bytes(), "text/plain")
    }
}

/// Renders a button that downloads what `content` returns, rasterised if `name` is that of a PNG file.
pub(crate) fn download_button(
    store: &Store,
    word: &'static str,
    name: &'static str,
    content: impl Fn(&Store) -> Option<String> + 'static,
) -> Html {
    let is_png = name.strip_suffix(".png").is_some();
    let onclick = store.callback(move |store, _| {
        let Some(text) = content(store) else { return };
        let store = store.clone();
        spawn_local(async move {
            // A download that the browser refuses is ignored.
            let _ = if is_png { download_png(&store, name, &text).await } else { download_text(name, &text) };
        });
    });
    button(store, "button", word, onclick)
}

fn picture_buttons(store: &Store, picture: fn(&Store) -> Option<String>) -> Html {
    html! {
        <>
            { download_button(store, "share.export-stage-svg", "consistory-stage.svg", picture) }
            { download_button(store, "share.export-stage-png", "consistory-stage.png", picture) }
        </>
    }
}

/// The buttons that download a comparison's picture. They load with the comparison, because its results need the
/// consistency checkers.
#[component]
pub(crate) fn ComparisonDownloads() -> Html {
    let store = &use_store(Watch::SETTINGS);
    picture_buttons(store, comparison_picture)
}

/// The exports for lectures, which are loaded when the user expands them.
#[component]
fn LectureDisclosure() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let was_opened = use_state_eq(|| false);
    let ontoggle = state_setter(&was_opened, |_: Event| true);
    html! {
        <details class="lecture-exports" {ontoggle}>
            <summary>{ store.word("share.export-lecture") }</summary>
            if *was_opened {
                { lazy(LazyId::LectureExports) }
            }
        </details>
    }
}

/// A download button for each format. The runs of a comparison form one picture, but no common trace.
#[component]
pub(super) fn Downloads() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let problem = use_state_eq(|| None::<SessionError>);
    let export_button = |word, name, format: Format| {
        let problem = problem.setter();
        download_button(store, word, name, move |store| {
            let refusal = store.read(|session| format.check(session)).err();
            let is_allowed = refusal.is_none();
            problem.set(refusal);
            is_allowed.then(|| export(store, format))?
        })
    };
    if store.hides_cluster() {
        return html! { <p class="note">{ store.word("node-view.no-exports") }</p> };
    }
    let is_single_run = store.read(|session| session.as_contest().is_none());
    html! {
        <section class="dialog-section" aria-labelledby="export-title">
            <h3 id="export-title" class="panel-subtitle">{ store.word("share.export-title") }</h3>
            if is_single_run {
                <LectureDisclosure />
            }
            <p>{ store.word(if is_single_run { "share.export-why" } else { "share.export-comparison" }) }</p>
            <div class="actions">
                if is_single_run {
                    { picture_buttons(store, cluster_picture) }
                    { export_button("share.export-diagram-svg", "consistory-space-time.svg", Format::SpaceTime) }
                    { export_button("share.export-diagram-png", "consistory-space-time.png", Format::SpaceTime) }
                    { export_button("share.export-jsonl", "consistory.jsonl", Format::Trace) }
                    { export_button("share.export-shiviz", "consistory-shiviz.log", Format::Shiviz) }
                    { export_button("share.export-mermaid", "consistory.mmd", Format::Mermaid) }
                } else {
                    { lazy(LazyId::ComparisonDownloads) }
                }
            </div>
            <p id="export-problem" class="field-problem" role="alert">
                { problem.as_ref().map(|problem| store.problem_text(problem)) }
            </p>
        </section>
    }
}
