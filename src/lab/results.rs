//! An experiment's start button, its progress and its result.

use super::chart::Chart;
use super::hooks::{use_job, use_start};
use super::problem;
use super::table::RunTable;
use crate::browser::url;
use crate::dialogs::clipboard::CopyField;
use crate::dialogs::{dialog_colour, download_button};
use crate::i18n::{self, count};
use crate::store::{Store, ViewChange};
use crate::ui::elements::{button, toggle_button};
use crate::ui::hooks::{Watch, state_setter, use_loaded, use_store};
use crate::workers::{Job, Status};
use consistory_kernel::ProcessId;
use consistory_lab::experiments::{Address, Pick, Report, Tool};
use consistory_scene::{Arg, Text, text};
use consistory_session::SessionError;
use consistory_session::words::Language;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct ResultsProps {
    pub(super) address: Address,
    /// The names of the processes of the experiment's run.
    #[prop_or_default]
    pub(super) names: Vec<(ProcessId, String)>,
    #[prop_or_default]
    pub(super) is_in_lesson: bool,
    /// Receives the id of the chart that the user chooses.
    pub(super) on_chart: Callback<String>,
}

/// The experiment at an address. It starts on a click, or in a lesson by itself.
#[component]
pub(super) fn Results(props: &ResultsProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let ResultsProps { address, names, is_in_lesson, on_chart } = props;
    let loaded = use_job(store, address);
    let job = loaded.clone().and_then(Result::ok);
    let (status, added) = job.as_ref().map(|job| (job.status(), job.schedule().added())).unzip();
    let report_key = (job.clone(), added, address.get("chart").to_owned(), store.language());
    let report = use_memo(report_key, |(job, _, chart, language)| {
        let translate = |text: &Text| i18n::text(*language, names, text);
        job.as_ref().map(|job| job.experiment().report(chart, &translate)).unwrap_or_default()
    });
    let has_table = use_state_eq(|| false);
    let refusal = use_state_eq(|| None);
    let on_open = store.callback({
        let job = job.clone();
        let is_in_lesson = *is_in_lesson;
        let refusal = refusal.setter();
        move |store, pick| refusal.set(job.as_ref().and_then(|job| open(store, job, pick, is_in_lesson).err()))
    });
    let is_running = status == Some(Status::Running);
    let found = job.as_ref().and_then(|job| job.experiment().found()).map(Pick::from);
    let start = use_start(&loaded, *is_in_lesson);
    let start_button = start_button(store, loaded.as_ref(), start);
    let (loader, has_started) = (store.loader(), is_running || added.is_some_and(|added| added > 0));
    // A run is explained in both languages, because its link may be shared. If this fails, English is used.
    use_loaded(has_started, move |_| async move { has_started && loader.load_language(Language::Chinese).await });
    let was_running = use_mut_ref(|| None);
    use_effect({
        let on_open = on_open.clone();
        let job = job.clone();
        move || {
            // A search that ends while it is shown opens its run.
            let previously_running = was_running.replace(if is_running { job.clone() } else { None });
            if previously_running == job
                && let Some(run) = found
            {
                on_open.emit(run);
            }
        }
    });

    let error = match (loaded, status) {
        (Some(Err(error)), _) | (_, Some(Status::Failed(error))) => Some(error),
        _ => Option::clone(&refusal),
    };
    let has_chart = report.figure.is_some() && (added > Some(0) || address.tool == Tool::Published);
    let is_open = |event: Event| event.target_unchecked_into::<web_sys::Element>().has_attribute("open");
    let ontoggle = state_setter(&has_table, is_open);
    let charted_job = if has_chart { job.as_ref() } else { None };
    let exported_job = if *is_in_lesson { None } else { job.as_ref() };
    let sentences: &[String] = if is_running { &[] } else { &report.sentences };
    html! {
        <div class="lab-results">
            <div class="lab-progress">
                { start_button }
                // An `Option` would change the number of children, and Yew would replace the button during a click.
                if let Some(job) = &job {
                    { progress(store, job) }
                }
            </div>
            { problem(store, error.as_ref()) }
            <div class="lab-sentences" role="status">
                for sentence in sentences {
                    <p>{ sentence }</p>
                }
            </div>
            if let Some(job) = charted_job {
                { chart_buttons(store, job, address.get("chart"), on_chart) }
                <Chart report={report.clone()} on_open={on_open.clone()} />
                { extremes(store, &report, &on_open) }
            } else if report.figure.is_some() && !is_in_lesson {
                <p class="lab-placeholder">{ store.word("lab.placeholder") }</p>
            }
            if let Some(run) = found {
                <div>{ button(store, "button", "lab.open-run", on_open.reform(move |_| run)) }</div>
            }
            if has_chart {
                <details open={*has_table} {ontoggle}>
                    <summary>{ store.word("lab.table") }</summary>
                    if *has_table {
                        for index in 0..report.tables.len() {
                            <RunTable report={report.clone()} {index} on_open={on_open.clone()} />
                        }
                    }
                </details>
            }
            if let Some(job) = exported_job {
                { has_chart.then(|| export_buttons(store, job, &report)) }
                <Sharing job={job.clone()} address={address.clone()} />
            }
        </div>
    }
}

/// Opens the run behind a result.
fn open(store: &Store, job: &Job, pick: Pick, is_in_lesson: bool) -> Result<(), SessionError> {
    let opened = job.experiment().open_explained(pick, &|language, text| i18n::text(language, &[], text))?.boxed();
    if is_in_lesson {
        return store.show_variant(opened);
    }
    store.dismiss_notices();
    store.show_run(opened);
    store.update_view(ViewChange::CloseDialog);
    Ok(())
}

/// Renders the button that starts, stops or continues a job. It is always there, so that it keeps the focus.
fn start_button(store: &Store, loaded: Option<&Result<Rc<Job>, SessionError>>, start: Callback<MouseEvent>) -> Html {
    let (title, is_enabled, onclick) = match loaded {
        None => ("lab.start", true, start),
        Some(Err(_)) => ("lab.start", false, start),
        Some(Ok(job)) => match (job.status(), job.schedule().added()) {
            (Status::Running, _) => ("lab.stop", true, toggle(job.clone())),
            (Status::Finished, _) => ("lab.finished", false, start),
            (Status::Paused, 1..) => ("lab.continue", true, start),
            (Status::Paused | Status::Failed(_), _) => ("lab.start", true, start),
        },
    };
    // The button handles clicks even while it looks disabled: the click may have just changed the experiment, by taking
    // the focus from an edited field.
    html! {
        <button type="button" class="button button-primary" aria-disabled={(!is_enabled).then_some("true")} {onclick}>
            { store.word(title) }
        </button>
    }
}

/// Returns a callback that stops a running job, and starts any other.
pub(super) fn toggle(job: Rc<Job>) -> Callback<MouseEvent> {
    Callback::from(move |_| if job.status() == Status::Running { job.stop() } else { job.start() })
}

/// Renders how many runs are done.
pub(super) fn progress(store: &Store, job: &Job) -> Html {
    let added = job.schedule().added();
    let expected = job.experiment().expected();
    let text = match job.schedule().shrinking() {
        Some(edits) => text!("lab.shrinking", count = count(edits)),
        None => text!("lab.progress", count = Arg::Number(added.into()), total = Arg::Number(expected.into())),
    };
    let is_running = job.status() == Status::Running;
    html! {
        <>
            // A live region with a constantly changing count would monopolise a screen reader.
            <span class="lab-count" role="status" aria-live={is_running.then_some("off")}>{ store.text(&text) }</span>
            if is_running {
                <progress max={expected.to_string()} value={added.to_string()} aria-label={store.word("lab.runs")} />
            }
        </>
    }
}

fn chart_buttons(store: &Store, job: &Job, chosen: &str, on_chart: &Callback<String>) -> Html {
    let charts = job.experiment().charts();
    let chosen = charts.iter().position(|chart| chart.id.eq_ignore_ascii_case(chosen)).unwrap_or(0);
    let class = "button button-small";
    html! {
        if charts.len() > 1 {
            <div class="actions" role="group" aria-label={store.word("lab.chart")}>
                for (index, (name, id)) in charts.into_iter().map(|chart| (store.text(&chart.name), chart.id)).enumerate() {
                    { toggle_button(class, name, index == chosen, on_chart.reform(move |_| id.clone())) }
                }
            </div>
        }
    }
}

/// Renders the buttons that open the runs at the extremes of the result.
fn extremes(store: &Store, report: &Report, on_open: &Callback<Pick>) -> Html {
    html! {
        if !report.extremes.is_empty() {
            <div class="lab-extremes" role="group" aria-label={store.word("lab.open-extreme")}>
                <span aria-hidden="true">{ store.word("lab.open-extreme") }</span>
                for (text, pick) in report.extremes.iter().filter_map(|cell| Some((&cell.text, cell.pick?))) {
                    <button type="button" class="button button-small" onclick={on_open.reform(move |_| pick)}>{ text }</button>
                }
            </div>
        }
    }
}

/// The width of an exported chart, in pixels.
const EXPORT_WIDTH: u16 = 720;

/// Renders the buttons that download the result so far.
fn export_buttons(store: &Store, job: &Rc<Job>, report: &Rc<Report>) -> Html {
    let (job, report) = (job.clone(), report.clone());
    let svg = move |_: &Store| {
        Some(report.figure.as_ref()?.draw(EXPORT_WIDTH).svg(&|name| dialog_colour(name).unwrap_or_default()))
    };
    html! {
        <div class="actions">
            { download_button(store, "lab.csv", "consistory-lab.csv", move |_| job.experiment().csv()) }
            { download_button(store, "lab.svg", "consistory-lab.svg", svg.clone()) }
            { download_button(store, "lab.png", "consistory-lab.png", svg) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SharingProps {
    job: Rc<Job>,
    address: Address,
}

/// The link and the command of an experiment.
#[component]
fn Sharing(SharingProps { job, address }: &SharingProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let (link, command) = (url::full_page(&address.to_string()), job.experiment().command());
    html! {
        <div class="lab-sharing">
            <CopyField id="lab-link" label="share.link" note={store.word("lab.link-note")} value={link} />
            if let Some(value) = command {
                <CopyField id="lab-command" label="lab.command" button="lab.copy-command" rows=3 {value}
                    note={store.word("lab.command-note")} />
            }
        </div>
    }
}
