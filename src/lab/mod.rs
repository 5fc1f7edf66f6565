//! The laboratory: sweeps, searches, the causes of a violation and published experiments.
//!
//! It is a dialog over the open run, with its own address. That address is the whole state of its forms.

mod causes;
mod chart;
mod find;
mod form;
mod hooks;
mod published;
mod results;
mod strip;
mod sweep;
mod table;

pub(crate) use strip::FuturesStrip;

use crate::browser::url;
use crate::store::{Store, ViewChange};
use crate::ui::elements::{button, empty};
use crate::ui::form::input_value;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::tabs::{TabRow, tabs};
use crate::{i18n, workers};
use consistory_lab::experiments::{Address, Choice, Subject, Tool};
use consistory_scene::{Text, text};
use consistory_session::{Session, SessionError, gallery};
use form::Form;
use hooks::{use_subject, with_open_run};
use results::Results;
use std::cell::RefCell;
use std::sync::Once;
use yew::prelude::*;

const WORDS: consistory_words::Words = include!(concat!(env!("OUT_DIR"), "/lab_words.rs"));

thread_local! {
    /// The forms as they were last shown, and the id of the run that they were about.
    static PREVIOUS: RefCell<Option<(u32, Address)>> = const { RefCell::new(None) };
}

/// Adds the laboratory's strings and style sheet to the page, once.
pub(crate) fn install() {
    static INSTALL: Once = Once::new();
    let words = [consistory_lab::experiments::WORDS, WORDS];
    crate::ui::install(&INSTALL, &words, include_str!("../../styles/lab.css"));
}

/// The laboratory at the address that the view names.
#[component]
pub(crate) fn Laboratory() -> Html {
    let store = &use_store(Watch::VIEW);
    let parsed = use_memo(store.read_view(|view| view.lab.clone()), |fragment| {
        let previous = PREVIOUS.take().filter(|(run, _)| *run == store.run_id() && fragment == url::LAB);
        let parsed = previous.map_or_else(|| Address::parse(fragment), |(_, address)| Ok(address.with("run", [""])));
        (with_open_run(store, parsed.clone().unwrap_or_default()), parsed.err())
    });
    let (address, subject) = use_subject(store, &parsed.0);
    // The forms stay while another scenario loads, so that its list keeps the focus.
    let shown = use_mut_ref(|| None);
    let subject = subject.or_else(|| shown.take());
    shown.replace(subject.clone());
    let address = published::with_default(address);
    use_effect_with((), |()| workers::prepare());
    use_effect_with((store.clone(), address.clone()), |(store, address)| {
        store.write_dialog_url(&address.canonical().to_string());
        let is_about_open_run = store.link().as_deref() == Some(address.get("run"))
            || with_open_run(store, Address::default()).get("run") == address.get("run");
        PREVIOUS.set(is_about_open_run.then(|| (store.run_id(), address.clone())));
    });

    let form = &Form { store, address: &address };
    let content = match (address.tool, &subject) {
        (Tool::Published, _) => page(form, published::fields(form), None),
        (_, None) => empty(store, "app.loading"),
        (_, Some(Err(error))) => problem(store, Some(error)),
        (Tool::Find, Some(Ok(subject))) => page(form, find::fields(form, subject), Some(subject)),
        (Tool::Causes, Some(Ok(subject))) if subject.violations().is_empty() => causes::without_violation(store),
        (Tool::Causes, Some(Ok(subject))) => page(form, causes::fields(form, subject), Some(subject)),
        (_, Some(Ok(subject))) => page(form, sweep::fields(form, subject), Some(subject)),
    };
    let row = TabRow {
        id: "lab",
        label: store.word("header.lab"),
        titles: Tool::ALL.iter().map(|tool| store.word(words(*tool).0)).collect(),
        selected: Tool::ALL.iter().position(|tool| *tool == address.tool).unwrap_or(0),
    };
    let on_select = form.on(|mut address, index: usize| {
        address.tool = Tool::ALL[index];
        address
    });
    let panel = html! { <><p class="lab-lead">{ store.word(words(address.tool).1) }</p>{ content }</> };
    html! { <div class="lab">{ problem(store, parsed.1.as_ref()) }{ tabs(&row, &on_select, panel) }</div> }
}

/// Returns the keys of a tool's name and of its introduction.
fn words(tool: Tool) -> (&'static str, &'static str) {
    match tool {
        Tool::Find => ("lab.tab.find", "lab.lead.find"),
        Tool::Causes => ("lab.tab.causes", "lab.lead.causes"),
        Tool::Published => ("lab.tab.published", "lab.lead.published"),
        Tool::Sweep => ("lab.tab.sweep", "lab.lead.sweep"),
    }
}

fn page(form: &Form<'_>, fields: Html, subject: Option<&Subject>) -> Html {
    let names = subject.map(|subject| i18n::process_names(&subject.run)).unwrap_or_default();
    html! {
        <div class="lab-page">
            <div class="lab-form">
                if let Some(subject) = subject {
                    <h3 class="lab-subject">{ form.store.text(&title(subject)) }</h3>
                    { scenario_list(form, subject) }
                    for rule in <dyn Session>::disabled_rules(&subject.run) {
                        <p class="field-problem">{ form.store.text(&text!("stage.rule-off", effect = rule.says)) }</p>
                    }
                }
                { fields }
            </div>
            <Results address={form.address.canonical()} {names} on_chart={form.on(|address, chart: String| address.with("chart", [chart]))} />
        </div>
    }
}

fn title(Subject { run, .. }: &Subject) -> Text {
    let protocol = gallery().iter().find(|item| item.protocol == run.protocol());
    protocol.map_or_else(|| Text::plain(run.protocol()), |item| item.protocol_title.clone())
}

/// Renders the list of the protocol's scenarios. It also has the run on the screen, and the one that the address names.
fn scenario_list(form: &Form<'_>, subject: &Subject) -> Html {
    let store = form.store.clone();
    let run = form.address.get("run");
    let mut choices = subject.scenarios(run);
    let is_same_protocol = store.read(|session| session.protocol() == subject.run.protocol());
    let open = with_open_run(&store, Address::default()).get("run").to_owned();
    let is_listed = |run: &str| subject.scenarios(run).iter().any(|choice| choice.id == run);
    if is_same_protocol && !open.is_empty() && !is_listed(&open) {
        choices.insert(0, Choice::new(&open, Text::key("lab.open")));
    }
    if choices.iter().all(|choice| choice.id != run) {
        choices
            .insert(0, Choice::new(run, subject.run.scenario_title().unwrap_or_else(|| Text::key("header.own-run"))));
    }
    let onchange = form.on(move |address, event| {
        let chosen = input_value(&event);
        // An address without a run gets the open run, as far as that has been simulated.
        Subject::replace(address, if chosen == open { "" } else { &chosen })
    });
    form.list_with("lab.field.run", "run", &[("", choices)], onchange)
}

fn problem(store: &Store, problem: Option<&SessionError>) -> Html {
    html! { <p class="field-problem" role="alert">{ problem.map(|problem| store.problem_text(problem)) }</p> }
}

/// Returns the change that shows an address in the laboratory.
fn show(address: &Address) -> ViewChange {
    ViewChange::Lab(address.to_string())
}

/// A sweep within a lesson, whose address is in the context.
#[component]
pub(crate) fn LessonSweep() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let chart = use_state_eq(|| None);
    let mut address = use_context::<Address>().expect("the lesson provides an address");
    if let Some(chart) = &*chart {
        address = address.with("chart", [chart]);
    }
    let open = store.action(show(&address));
    html! {
        <section class="lab-lesson" aria-label={store.word("lab.tab.sweep")}>
            <Results {address} is_in_lesson=true on_chart={Callback::from(move |id: String| chart.set(Some(id)))} />
            { button(store, "button button-small", "lab.open-lab", open) }
        </section>
    }
}
