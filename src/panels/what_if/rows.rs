//! The rows of the table of outcomes. A row shows how the run ends under one value of a setting: its findings (what
//! went wrong) and its costs. A group has the rows of one setting.

use super::results::Results;
use super::short;
use crate::store::Store;
use crate::store::replay::Trigger;
use crate::ui::icons::{Icon, icon};
use consistory_kernel::Time;
use consistory_scene::{Arg, Severity, Text, text};
use consistory_session::Opened;
use consistory_session::comparison::ComparisonRun;
use consistory_session::what_if::{Changes, ControlKind, Cost, Finding, Group, Row, WhatIfOutcome};
use consistory_session::words::args::{nested, plain};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What all rows share.
pub(super) struct Table<'a> {
    pub(super) store: &'a Store,
    pub(super) results: &'a Results,
    /// The outcomes that have been computed.
    pub(super) outcomes: &'a [WhatIfOutcome],
    /// The outcome of the run on the screen, once it has been computed.
    pub(super) current: Option<WhatIfOutcome>,
    /// The time at which the shortest run among `outcomes` ends.
    pub(super) end: Option<Time>,
}

impl Table<'_> {
    /// Renders the rows of one setting.
    ///
    /// Usually every group has a row for the run on the screen. That run's outcome is spelled out only in the first
    /// group. In later groups, each row with that outcome gets a short remark instead.
    pub(super) fn group(&self, group: &Group, is_first: bool) -> Html {
        let store = self.store;
        // A combined table has a row for each pair of values of two settings. The run on the screen occurs only once
        // in such a table, so nothing is repeated.
        let is_combined = group.shared.is_some();
        let is_current_run_listed_above = !is_first && !is_combined;
        // The outcome that this group does not spell out again.
        let outcome_listed_above = if is_current_run_listed_above {
            let current_row = group.rows.iter().find(|row| row.is_current());
            current_row.and_then(|row| self.results.of(&row.changes)?.ok())
        } else {
            None
        };
        let remark = |text: String| html! { <span class="outcome-costs">{ text }</span> };
        let is_repeat =
            |outcome: &WhatIfOutcome| outcome_listed_above.as_ref().is_some_and(|above| above.is_same_result(outcome));
        let content = |row: &Row| match self.results.of(&row.changes) {
            Some(Ok(outcome)) if !is_repeat(&outcome) => self.outcome(&outcome),
            Some(Ok(_)) => remark(store.word(if row.is_current() { "what-if.current" } else { "what-if.same" })),
            Some(Err(problem)) => remark(store.text(&problem.text)),
            None => remark(store.word("what-if.computing")),
        };
        let common_notice = self.common_notice(group);
        let title = title(store, group);
        html! {
            <div role="group" aria-label={title.clone()}>
                <h3 class="outcomes-setting">{ title }</h3>
                { common_notice.map(|notice| remark(store.text(&notice))) }
                <ul class="outcomes-rows">
                    for row in &group.rows {
                        { row_item(store, row, content(row)) }
                    }
                </ul>
            </div>
        }
    }

    /// Returns the notice to show above a group's rows.
    ///
    /// A notice explains why a setting does not have its usual effect in a run. Returns `None` unless every row has a
    /// notice about the group's setting. The last row's notice then stands for all rows.
    fn common_notice(&self, group: &Group) -> Option<Text> {
        let mut last_notice = None;
        for row in &group.rows {
            let outcome = self.results.of(&row.changes)?.ok()?;
            let notice = outcome.notices.into_iter().find(|notice| notice.subject == group.control.name)?;
            last_notice = Some(notice.effect);
        }
        last_notice
    }

    /// Renders an outcome's findings and costs.
    fn outcome(&self, outcome: &WhatIfOutcome) -> Html {
        let store = self.store;
        // A run that lasts longer than the shortest run gets a remark, because it had more time to send messages.
        let lasts_longer = Some(outcome.end) != self.end;
        let duration_remark = lasts_longer.then(|| text!("what-if.longer", time = Arg::Time(outcome.end)));
        // `unreached` lists the liveness properties that do not hold yet. Such a property is mentioned only if another
        // row has reached it.
        let is_reached_elsewhere = |name: &&Text| self.outcomes.iter().any(|other| !other.unreached.contains(name));
        let unreached = outcome.unreached.iter().filter(is_reached_elsewhere);
        let unreached = unreached.map(|name| text!("what-if.not-yet", property = name.clone()));
        let has_damage = outcome.findings.iter().any(|finding| finding.severity == Severity::Damage);
        // If one of the user's actions could not be applied, the run may be undamaged only because a fault is missing.
        let is_safe = outcome.has_all_actions && !has_damage;
        let safe_class = if outcome.findings.is_empty() { "outcome-good" } else { "outcome-safe" };
        html! {
            <>
                if is_safe {
                    <span class={safe_class}>{ store.word("what-if.good") }</span>
                }
                for finding in &outcome.findings {
                    { self.finding(finding) }
                }
                <span class="outcome-costs">
                    for cost in &outcome.costs {
                        { self.cost(cost) }
                    }
                    for remark in duration_remark.into_iter().chain(unreached) {
                        <span>{ store.text(&remark) }</span>
                    }
                </span>
            </>
        }
    }

    /// Renders a finding, which stands out unless every row has it.
    fn finding(&self, finding: &Finding) -> Html {
        let severity = if finding.severity == Severity::Damage { "outcome-damage" } else { "outcome-setback" };
        let differs = self.outcomes.iter().any(|other| !other.findings.contains(finding));
        html! { <span class={classes!(severity, differs.then_some("outcome-differs"))}>{ self.store.text(&finding.text) }</span> }
    }

    /// Renders a cost, which stands out if it differs from the same cost in the run on the screen.
    fn cost(&self, cost: &Cost) -> Html {
        let name = plain(short(self.store, &cost.name));
        let text = text!("what-if.cost", name, value = cost.value.clone());
        let differs = self.current.as_ref().is_some_and(|current| !current.costs.contains(cost));
        html! { <span class={differs.then_some("outcome-differs")}>{ self.store.text(&text) }</span> }
    }
}

/// Returns a group's heading, which is usually the name of its setting.
///
/// In a table that combines two settings, one setting varies within the group. The other setting has the fixed value
/// `group.shared`, and the heading names that value.
fn title(store: &Store, group: &Group) -> String {
    let setting_name = short(store, &group.control.label);
    match &group.shared {
        None => setting_name,
        // A named choice, unlike a number, is understood without the setting's name.
        Some((_, value)) if group.control.kind == ControlKind::Choice => short(store, &value.label),
        Some((label, value)) => {
            let text = text!("what-if.combined", other = plain(short(store, label)));
            store.text(&text.with("value", nested(value.label.clone())).with("setting", plain(setting_name)))
        }
    }
}

fn row_item(store: &Store, row: &Row, content: Html) -> Html {
    let label = short(store, &row.label);
    let changes = row.changes.clone();
    let open = store.callback(move |store, _| {
        store.replay(&changes, Trigger::Outcome);
        store.uncover_diagram();
    });
    let changes = row.changes.clone();
    let compare = store.callback(move |store, _| spawn_local(open_side_by_side(store.clone(), changes.clone())));
    let compare_title = store.text(&text!("what-if.side-by-side", value = plain(&label)));
    html! {
        <li class={classes!("outcome", row.is_current().then_some("outcome-current"))}>
            <button type="button" class="outcome-open" aria-current={row.is_current().then_some("true")} onclick={open}>
                <span class="outcome-value">{ label }</span>
                <span class="outcome-result">{ content }</span>
            </button>
            if !row.is_current() {
                <button type="button" class="button button-icon button-quiet" aria-label={compare_title.clone()} title={compare_title} onclick={compare}>
                    { icon(Icon::SideBySide) }
                </button>
            }
        </li>
    }
}

/// Opens the run on the screen beside a replay of it with these changes.
async fn open_side_by_side(store: Store, changes: Changes) {
    // The variation holds the user's original actions and the settings that have been changed since.
    let Some(variation) = store.variation() else { return };
    let version = store.version();
    let is_wanted = || store.version() == version;
    let replay = async |changes| store.replay_to_result(&variation.actions, &changes, &is_wanted).await;
    let both =
        async { replay(variation.changes.clone()).await.zip(replay(variation.changes.clone().and(&changes)).await) };
    match store.with_loading_notice(Box::pin(both)).await {
        Some((Ok(current), Ok(variant))) => {
            store.show_run(Opened::new(ComparisonRun::of_runs([current.run, variant.run])).boxed());
        }
        Some((Err(problem), _) | (_, Err(problem))) => store.show_problem(problem),
        // The run on the screen has changed in the meantime, so a replay was abandoned.
        None => {}
    }
}
