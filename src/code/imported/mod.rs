//! `#/code/logs`: opens the log files of any Raft implementation as runs, and shows each run beside its verdict and its
//! log lines.

mod introduction;
mod lines;
mod verdict;

use super::job::{Job, use_job};
use crate::app::header::{Content, Header};
use crate::app::stage_corner;
use crate::browser::dropped;
use crate::browser::files::size_of;
use crate::cluster::cluster_view;
use crate::course::files::{file_button, read_file};
use crate::course::layout::{layout_classes, use_title};
use crate::store::course::Guard;
use crate::store::{Dialog, Store, ViewChange};
use crate::timeline::TimelineBar;
use crate::ui::elements::{button, dialog_button};
use crate::ui::form::{choices, input_value};
use crate::ui::hooks::{Watch, use_store};
use consistory_programs::{LogFile, LogVerdict, LoggedRun, RaftLogs};
use consistory_scene::{Text, text};
use consistory_session::words::args::count;
use consistory_session::{Opened, SessionError, Topics};
use introduction::Introduction;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::prelude::*;

/// The contents of the user's files, or the error that prevented reading them.
type Files = Result<Vec<LogFile>, SessionError>;

thread_local! {
    /// Keeps the open logs while another page is shown. They are too large for storage.
    static KEPT_LOGS: RefCell<Option<OpenLogs>> = const { RefCell::new(None) };
}

/// The logs that are open. They may contain several runs.
#[derive(Clone)]
struct OpenLogs {
    logs: Rc<RaftLogs>,
    /// The index of the displayed run in `logs.runs`.
    index: usize,
}

#[component]
pub(super) fn LogPage() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let title = store.word("imported.title");
    use_title(&title);
    let open_logs = use_state(|| None::<OpenLogs>);
    let job = use_job();
    let show = store.callback({
        let (job, setter) = (job.clone(), open_logs.setter());
        move |store, next: OpenLogs| {
            let (run, setter) = (next.logs.runs[next.index].clone(), setter.clone());
            let done = store.callback(move |store, opened| match opened {
                Ok(opened) => {
                    show_run(store, opened);
                    KEPT_LOGS.set(Some(next.clone()));
                    setter.set(Some(next.clone()));
                }
                Err(problem) => store.show_problem(problem),
            });
            job.run(store, async move { run.open().await }, move |opened| done.emit(opened));
        }
    });
    let show_kept = show.clone();
    use_effect_with((), move |()| _ = KEPT_LOGS.with_borrow(Clone::clone).map(|kept| show_kept.emit(kept)));
    let on_read = store.callback({
        let (job, show) = (job.clone(), show.clone());
        move |store, files: Files| {
            let (owned, show) = (store.clone(), show.clone());
            job.run(store, async move { RaftLogs::read(files?).await }, move |logs| match logs {
                Ok(logs) => {
                    let verdict = logs.verdict();
                    let first_worst = logs.runs.iter().position(|run| run.verdict() == verdict);
                    show.emit(OpenLogs { logs: Rc::new(logs), index: first_worst.unwrap_or(0) });
                }
                Err(problem) => owned.show_problem(problem),
            });
        }
    });
    let on_files = use_reader(store, job.clone(), on_read.clone());

    let ondrop = dropped::on_drop(on_files.clone());
    let allows_several_files = true;
    let open_button = file_button(store, "log-page.open", allows_several_files, on_files);
    let Some(current) = &*open_logs else {
        return html! {
            <div class={classes!(layout_classes(store), "log-page-empty")} ondragover={dropped::allow} {ondrop}>
                <Header content={Content::Text} />
                <Introduction {open_button} {on_read} />
            </div>
        };
    };
    let run = &current.logs.runs[current.index];
    let setter = open_logs.setter();
    let close = store.callback(move |store, _| {
        store.update_view(ViewChange::Play(false));
        job.restart();
        KEPT_LOGS.set(None);
        setter.set(None);
    });
    html! {
        <div class={classes!(layout_classes(store), "program", "log-page")} ondragover={dropped::allow} {ondrop}>
            <Header content={Content::Exercise { has_panels: false }} />
            <main class="program-main">
                <h1 class="sr-only">{ title }</h1>
                <div class="program-toolbar">
                    { run_choice(store, current, &show) }
                    { open_button }
                    { dialog_button(store, "button", "share.export-title", Dialog::Export) }
                    { button(store, "button", "log-page.close", close) }
                    { totals(store, &current.logs.runs) }
                </div>
                <verdict::Verdict key={store.run_id()} run={run.clone()} line_note={current.logs.note()} />
                <lines::Panels run={run.clone()} />
            </main>
            <section class="app-stage" id="stage" aria-label={store.word("course.run")}>
                { cluster_view(store) }
                { stage_corner(store) }
            </section>
            <TimelineBar />
        </div>
    }
}

/// Returns the callback that reads files and passes them to `on_read`. If the user has come here by dropping files on
/// another page, those files are read as soon as this page opens.
#[hook]
fn use_reader(store: &Store, job: Job, on_read: Callback<Files>) -> Callback<Vec<File>> {
    let on_files = Callback::from(move |files| {
        let (token, on_read) = (job.restart(), on_read.clone());
        spawn_local(async move {
            let files = read_all(files).await;
            if !token.is_cancelled() {
                on_read.emit(files);
            }
        });
    });
    let store = store.clone();
    let read_dropped = on_files.clone();
    use_effect_with((), move |()| {
        store.update_view(ViewChange::Play(false));
        if let Some(files) = dropped::take() {
            read_dropped.emit(files);
        }
        // When the page is left, allow edits again.
        move || store.set_guard(None)
    });
    on_files
}

async fn read_all(files: Vec<File>) -> Files {
    if files.iter().map(size_of).sum::<u64>() > RaftLogs::BYTES_MAX as u64 {
        return Err(RaftLogs::too_large());
    }
    let mut logs = Vec::new();
    for file in files {
        logs.push(LogFile::new(&file.name(), read_file(&file).await?)?);
    }
    Ok(logs)
}

/// Shows a run that was read from the logs. The user cannot edit such a run.
fn show_run(store: &Store, opened: Opened) {
    // A guard returns the reason for refusing an edit. This guard refuses every edit.
    let guard: Guard = Rc::new(|_, _| Some(Text::key("workspace.fixed")));
    store.show_in_course(opened);
    let allowed_actions = Vec::new();
    store.set_guard(Some((guard, allowed_actions)));
    // Generate captions from the run's events.
    store.edit_view(|view| view.narrated_run = Some(store.run_id()));
}

/// Renders the name of the run. If the logs contain several runs, renders a drop-down list of them instead.
fn run_choice(store: &Store, OpenLogs { logs, index }: &OpenLogs, show: &Callback<OpenLogs>) -> Html {
    if let [only] = &logs.runs[..] {
        return html! { <b class="log-name" translate="no">{ only.name() }</b> };
    }
    let label = |run: &LoggedRun| format!("{} {}", verdict::symbol(run), run.name());
    let list = logs.runs.iter().enumerate().map(|(index, run)| (index.to_string(), label(run))).collect();
    let logs = logs.clone();
    let onchange =
        show.reform(move |event| OpenLogs { logs: logs.clone(), index: input_value(&event).parse().unwrap_or(0) });
    html! { <span class="log-name">{ choices(None, Some(store.word("log-page.test")), list, &index.to_string(), onchange) }</span> }
}

/// Says how many of several runs have a violation, and how many are undecided.
fn totals(store: &Store, runs: &[LoggedRun]) -> Option<Html> {
    let runs_with = |verdict| count(runs.iter().filter(|run| run.verdict() == verdict).count());
    let [invalid, undecided] = [LogVerdict::Invalid, LogVerdict::Undecided].map(runs_with);
    let text = text!("log-page.totals", invalid, undecided, count = runs.len());
    (runs.len() > 1).then(|| html! { <p class="note log-totals">{ store.text(&text) }</p> })
}
