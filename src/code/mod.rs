//! `#/code`: an editor for the user's own node, beside its run. Like the course, it replaces the page's layout.

mod assigned;
mod bundle;
mod editor;
mod evidence;
mod grading;
mod imported;
mod job;
mod panel;
mod results;
mod state;
mod status;
mod task;
mod testing;
mod workspace;

pub(crate) use bundle::load as load_editor;
pub(crate) use grading::grade_programs;

use crate::app::header::{Content, Header};
use crate::app::stage_corner;
use crate::browser::url::CODE;
use crate::browser::{dropped, stylesheets};
use crate::cluster::cluster_view;
use crate::course::files::file_button;
use crate::course::layout::{layout_classes, use_title};
use crate::course::markup::link_to;
use crate::course::program_item::Assigned;
use crate::drafts::Draft;
use crate::store::Dialog;
use crate::timeline::TimelineBar;
use crate::ui::elements::{button, dialog_button, empty};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::lazy::not_loaded;
use consistory_grading::Kind;
use consistory_programs::Address;
use consistory_session::{Topics, register_words};
use editor::Source;
use state::Event;
use status::Status;
use std::rc::Rc;
use std::sync::Once;
use workspace::{Workspace, use_workspace};
use yew::prelude::*;

const WORDS: consistory_words::Words = include!(concat!(env!("OUT_DIR"), "/code_words.rs"));

/// The page that the view names.
#[component]
pub(crate) fn Code() -> Html {
    static INSTALL: Once = Once::new();
    INSTALL.call_once(|| {
        crate::course::install_shared();
        consistory_programs::register();
        register_words(WORDS);
        stylesheets::install(include_str!("../../styles/code.css"));
    });
    let store = &use_store(Watch::VIEW);
    let assigned = use_context::<Assigned>().map(|assigned| assigned.challenge.address());
    let key = assigned.or_else(|| store.course()).unwrap_or_default();
    match &*use_memo(key.clone(), |fragment| Address::parse(fragment).map(Rc::new)) {
        Ok(address) if **address == Address::Logs => html! { <imported::LogPage /> },
        Ok(address) => html! { <Page {key} address={address.clone()} /> },
        Err(problem) => html! {
            <div class={classes!(layout_classes(store), "course-text")}>
                <Header content={Content::Text} />
                <main class="program-message">
                    <p role="alert">{ store.problem_text(problem) }</p>
                    { link_to(store, "button", CODE.to_owned(), store.word("program.title").into()) }
                </main>
            </div>
        },
    }
}

#[derive(PartialEq, Properties)]
struct PageProps {
    address: Rc<Address>,
}

#[component]
fn Page(props: &PageProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let workspace = &use_workspace(store, &props.address);
    let title = store.word(workspace.challenge().map_or("program.title", |challenge| challenge.title));
    use_title(&title);
    let bar = assigned::use_assignment(workspace);
    let panel = panel::use_panel(workspace);
    let source = match workspace.bundle() {
        None => empty(store, "app.loading"),
        Some(Ok(bundle)) => {
            html! { <Source workspace={workspace.clone()} {bundle} is_current={workspace.is_current()} /> }
        }
        Some(Err(bundle::NOT_LOADED)) => not_loaded(store, workspace.action(Workspace::load_bundle)),
        Some(Err(key)) => {
            html! { <div class="program-message" role="alert"><p>{ with_code(&store.word(key)) }</p></div> }
        }
    };
    html! {
        <div class={classes!(layout_classes(store), "program", store.is_narrated_program().then_some("program-narrated"))}>
            <Header content={Content::Exercise { has_panels: false }} />
            <main class="program-main">
                <h1 class="sr-only">{ title }</h1>
                <div>{ bar }{ toolbar(workspace) }</div>
                <div class="program-source" ondragover={dropped::allow} ondrop={dropped::on_drop(workspace.file_opener())}>{ source }</div>
                { panel }
            </main>
            <section class="app-stage" id={workspace.has_run().then_some("stage")} aria-label={store.word("course.run")}>
                { stage(workspace) }
            </section>
            if workspace.has_run() {
                <TimelineBar />
            }
        </div>
    }
}

fn toolbar(workspace: &Rc<Workspace>) -> Html {
    let store = &workspace.store;
    let has_editor = matches!(workspace.bundle(), Some(Ok(_)));
    html! {
        <div class="program-toolbar">
            if has_editor {
                { button(store, "button button-primary", "workspace.run", workspace.action(|workspace| workspace.dispatch(Event::RunRequested))) }
                { button(store, "button", "workspace.test", workspace.action(|workspace| workspace.dispatch(Event::TestRequested))) }
            }
            <span class="program-space"></span>
            { file_button(store, "workspace.open", true, workspace.file_opener()) }
            if has_editor {
                { button(store, "button", "workspace.save", workspace.action(|workspace| workspace.save())) }
                { button(store, "button", "workspace.reset", workspace.action(|workspace| workspace.reset())) }
                { workspace.draft.restore_button(store, workspace.action(|workspace| workspace.replace_source(Draft::restore))) }
            }
        </div>
    }
}

fn stage(workspace: &Rc<Workspace>) -> Html {
    let store = &workspace.store;
    if !workspace.has_run() {
        return html! {
            if workspace.is_shared() && matches!(workspace.bundle(), Some(Ok(_))) {
                <div class="program-message">
                    <p>{ store.word("workspace.shared") }</p>
                    { button(store, "button button-primary", "workspace.run-shared", workspace.action(|workspace| workspace.dispatch(Event::RunRequested))) }
                </div>
            }
        };
    }
    html! {
        <>
            <div class="program-run">
                if store.offers(&[Kind::Client]) {
                    { dialog_button(store, "button", "header.faults", Dialog::Faults) }
                    { dialog_button(store, "button", "header.request", Dialog::Request) }
                } else {
                    { dialog_button(store, "button", "share.export-title", Dialog::Export) }
                }
                <Status note={workspace.run_note()} />
            </div>
            { cluster_view(store) }
            { stage_corner(store) }
        </>
    }
}

/// Renders a text of ours, in which backticks mark code.
fn with_code(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| {
        if index % 2 == 0 {
            part.into()
        } else {
            html! { <code>{ part }</code> }
        }
    };
    text.split('`').enumerate().map(part).collect()
}
