//! The panel "What if?": the outcome of the same actions under each value of the protocol's main settings. It links to
//! a "sweep", an experiment in the laboratory that repeats the comparison with many seeds.

use super::results::{Results, use_results};
use super::rows::Table;
use super::{NARROW_LABEL, short, use_controls};
use crate::i18n::text_width;
use crate::store::action::Action;
use crate::store::{Dialog, Panel, Store};
use crate::ui::elements::{aria_bool, button, dialog_button, page_link};
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::Time;
use consistory_lab::experiments::{Address, Subject};
use consistory_scene::{Arg, Severity, text};
use consistory_session::Topics;
use consistory_session::what_if::{Changes, Control, WhatIfOutcome, groups, text_without_message_ids};
use consistory_session::words::args::plain;
use std::sync::Once;
use yew::prelude::*;

/// The number of parameters that a sweep can vary.
const AXES_MAX: usize = 2;

/// The table of outcomes, with buttons that share it and open the related panels.
#[component]
pub(crate) fn Outcomes() -> Html {
    static INSTALL: Once = Once::new();
    crate::ui::install(&INSTALL, &[], include_str!("../../../styles/outcomes.css"));
    let store = &use_store(Watch::topics(Topics::PARAMETERS.and(Topics::TIMELINE)).and_view());
    let controls = use_controls(store, Vec::new());
    let groups = groups(&controls);
    // The "variation" is the starting point of each replay. It includes the user's original actions.
    let variation = use_memo(store.version(), |_| store.variation());
    // The sweep usually gets its scenario as the run's link. That does not work if a fault names a message by its id,
    // because the id would mean another message under other settings. The sweep then gets a scenario text without ids.
    let scenario = use_memo(store.version(), |_| {
        store.read_run(text_without_message_ids).flatten().or_else(|| store.link()).unwrap_or_default()
    });
    let results = use_results(store, (*variation).as_ref(), &groups);
    let rows = || groups.iter().flat_map(|group| &group.rows);
    // `results.of` returns `None` while a row's replay is still being computed.
    let is_busy = rows().any(|row| results.of(&row.changes).is_none());
    let outcomes: Vec<WhatIfOutcome> = rows().filter_map(|row| results.of(&row.changes)?.ok()).collect();
    // An outcome's `end` is the virtual time at which the outcome was measured.
    let earliest_end = outcomes.iter().map(|outcome| outcome.end).min();
    let is_narrow = rows().all(|row| text_width(&short(store, &row.label)) <= NARROW_LABEL);
    let current = rows().find(|row| row.is_current()).and_then(|row| results.of(&row.changes)?.ok());
    let table = Table { store, results: &results, outcomes: &outcomes, current, end: earliest_end };
    let panel_button = |title, panel| {
        button(store, "button button-small", title, store.callback(move |store, _| store.choose_panel(Some(panel))))
    };
    html! {
        <div class={classes!("outcomes", is_narrow.then_some("outcomes-narrow"))} aria-busy={aria_bool(is_busy)}>
            <h2 class="outcomes-title">{ store.word("what-if.title") }</h2>
            <p class="note">{ earliest_end.map(|end| single_seed_note(store, &scenario, sweep_axes(&controls, &results), &outcomes, end)) }</p>
            for (index, group) in groups.iter().enumerate() {
                { table.group(group, /* is_first */ index == 0) }
            }
            <div class="actions">
                { dialog_button(store, "button button-small", "what-if.share", Dialog::Share) }
                { panel_button("what-if.parameters", Panel::Parameters) }
                { panel_button("what-if.rules", Panel::Rules) }
            </div>
        </div>
    }
}

/// Returns the axes of a sweep: the first [`AXES_MAX`] settings that have several usable values. A value is usable if
/// all of the user's actions can be applied under it.
fn sweep_axes(controls: &[Control], results: &Results) -> Vec<String> {
    let axis = |mut control: Control| {
        control.values.retain(|value| {
            let result = results.of(&Changes::default().with(control.name, &value.text));
            // The value stays while its outcome is being computed.
            result.is_none_or(|result| result.is_ok_and(|outcome| outcome.has_all_actions))
        });
        (control.values.len() > 1).then(|| control.sweep_axis())
    };
    controls.iter().cloned().filter_map(axis).take(AXES_MAX).collect()
}

/// Renders a note which warns that each row is a single run with one seed, measured at the time `earliest_end`. The
/// note links to a sweep that measures the worst finding over many seeds.
fn single_seed_note(
    store: &Store,
    scenario: &str,
    axes: Vec<String>,
    outcomes: &[WhatIfOutcome],
    earliest_end: Time,
) -> Html {
    // A sweep can only measure a finding that has a metric. Among these findings, prefer one with the highest severity,
    // which is `Damage`.
    let measurable =
        || outcomes.iter().flat_map(|outcome| &outcome.findings).filter(|finding| finding.metric.is_some());
    let first_damage = measurable().find(|finding| finding.severity == Severity::Damage);
    let worst = first_damage.or_else(|| measurable().next());
    let address =
        Address::default().with("metric", worst.and_then(|finding| finding.metric.clone())).with("vary", axes);
    let latest_end = outcomes.iter().map(|outcome| outcome.end).max().unwrap_or(earliest_end);
    let sweep = Subject::address_of(address, scenario.to_owned(), latest_end).to_string();
    let is_current_page = false;
    let caveat = text!("what-if.one-seed", seed = plain(store.read(|session| session.seed())));
    html! {
        <>
            { store.text(&caveat.with("time", Arg::Time(earliest_end))) }{ " " }
            { page_link("outcomes-sweep", sweep.clone(), is_current_page, store.word("what-if.sweep").into(), store.action(Action::Open(sweep))) }
        </>
    }
}
