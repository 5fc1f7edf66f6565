//! `#/code/logs`: opens the log files of any Raft implementation as runs, and shows each run beside its verdict and its
//! log lines.

mod introduction;
mod lines;
mod verdict;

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
use consistory_session::{SessionError, Topics};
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
    let setter = open_logs.setter();
    let show = store.callback(move |store, next: Result<OpenLogs, SessionError>| {
        let opened = next.and_then(|next| {
            open(store, &next.logs.runs[next.index])?;
            Ok(next)
        });
        match opened {
            Ok(next) => {
                KEPT_LOGS.set(Some(next.clone()));
                setter.set(Some(next));
            }
            Err(problem) => store.show_problem(problem),
        }
    });
    let show_kept = show.clone();
    use_effect_with((), move |()| {
        if let Some(kept) = KEPT_LOGS.take() {
            show_kept.emit(Ok(kept));
        }
    });
    let on_read = show.reform(|files: Files| {
        let logs = Rc::new(RaftLogs::read(files?)?);
        let verdict = logs.verdict();
        let first_worst = logs.runs.iter().position(|run| run.verdict() == verdict);
        Ok(OpenLogs { logs, index: first_worst.unwrap_or(0) })
    });
    let on_files = use_reader(store, on_read.clone());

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
fn use_reader(store: &Store, on_read: Callback<Files>) -> Callback<Vec<File>> {
    // Each request to read files gets a number, and `latest` holds the newest number. The result of an older request is
    // discarded, because the user has since chosen other files or left the page.
    let latest = use_mut_ref(|| 0_u32);
    let on_files = Callback::from({
        let latest = latest.clone();
        move |files| {
            *latest.borrow_mut() += 1;
            let request = *latest.borrow();
            let latest = latest.clone();
            let on_read = on_read.clone();
            spawn_local(async move {
                let files = read_all(files).await;
                if *latest.borrow() == request {
                    on_read.emit(files);
                }
            });
        }
    });
    let store = store.clone();
    let read_dropped = on_files.clone();
    use_effect_with((), move |()| {
        store.update_view(ViewChange::Play(false));
        if let Some(files) = dropped::take() {
            read_dropped.emit(files);
        }
        // When the page is left, discard any pending result, and allow edits again.
        move || {
            *latest.borrow_mut() += 1;
            store.set_guard(None);
        }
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
fn open(store: &Store, run: &LoggedRun) -> Result<(), SessionError> {
    // A guard returns the reason for refusing an edit. This guard refuses every edit.
    let guard: Guard = Rc::new(|_, _| Some(Text::key("workspace.fixed")));
    store.show_in_course(run.open()?);
    let allowed_actions = Vec::new();
    store.set_guard(Some((guard, allowed_actions)));
    // Generate captions from the run's events.
    store.edit_view(|view| view.narrated_run = Some(store.run_id()));
    Ok(())
}

/// Renders the name of the run. If the logs contain several runs, renders a drop-down list of them instead.
fn run_choice(
    store: &Store,
    OpenLogs { logs, index }: &OpenLogs,
    show: &Callback<Result<OpenLogs, SessionError>>,
) -> Html {
    if let [only] = &logs.runs[..] {
        return html! { <b class="log-name" translate="no">{ only.name() }</b> };
    }
    let label = |run: &LoggedRun| format!("{} {}", verdict::symbol(run), run.name());
    let list = logs.runs.iter().enumerate().map(|(index, run)| (index.to_string(), label(run))).collect();
    let logs = logs.clone();
    let onchange =
        show.reform(move |event| Ok(OpenLogs { logs: logs.clone(), index: input_value(&event).parse().unwrap_or(0) }));
    html! { <span class="log-name">{ choices(None, Some(store.word("log-page.test")), list, &index.to_string(), onchange) }</span> }
}

/// Says how many of several runs have a violation, and how many are undecided.
fn totals(store: &Store, runs: &[LoggedRun]) -> Option<Html> {
    let runs_with = |verdict| count(runs.iter().filter(|run| run.verdict() == verdict).count());
    let [invalid, undecided] = [LogVerdict::Invalid, LogVerdict::Undecided].map(runs_with);
    let text = text!("log-page.totals", invalid, undecided, count = runs.len());
    (runs.len() > 1).then(|| html! { <p class="note log-totals">{ store.text(&text) }</p> })
}
