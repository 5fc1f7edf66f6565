//! Compares two branches: where they diverge, their metrics, and the state of their nodes at the same time.

use super::differences::differences;
use crate::i18n::{milliseconds, number};
use crate::panels::feed::event_button;
use crate::panels::history::verdicts::{join_names, use_verdicts};
use crate::store::{Store, ViewChange};
use crate::ui::elements::{empty, scrolling_table, subtitle};
use crate::ui::form::{choices, input_value};
use crate::ui::hooks::{Watch, state_setter, use_store};
use consistory_scene::{Arg, BranchLine, FeedLine, Text, text};
use consistory_session::analysis::verdicts::Verdicts;
use consistory_session::views::diff::{BranchDiff, BranchOutcome, OperationCounts, diff};
use consistory_session::views::history::ClientHistory;
use consistory_session::{Command, Selection, Topics};
use std::rc::Rc;
use yew::prelude::*;

/// The label keys of the metrics, in row order.
const METRICS: [&str; 11] = [
    "compare.ok",
    "compare.failed",
    "compare.unknown",
    "compare.pending",
    "compare.strongest",
    "compare.weakest",
    "compare.violated",
    "compare.messages",
    "compare.bytes",
    "compare.forced-writes",
    "compare.unavailable",
];

/// A branch's value for each of [`METRICS`].
type Column = [String; METRICS.len()];

fn branch_name(store: &Store, branch: u32) -> String {
    store.text(&text!("compare.branch", number = Arg::Number(i64::from(branch) + 1)))
}

/// Returns the first branch and the current one, or the first and the newest if the cursor is on the first.
fn default_sides(branches: &[BranchLine]) -> [u32; 2] {
    let current = branches.iter().find(|branch| branch.current && branch.id > 0);
    [0, current.or(branches.last()).map_or(0, |branch| branch.id)]
}

fn column(
    store: &Store,
    future: &BranchOutcome,
    client_history: &ClientHistory,
    verdicts: Option<&Verdicts>,
) -> Column {
    let format_count = |value: u64| number(i64::try_from(value).unwrap_or(i64::MAX));
    let models = |names: Option<&[Text]>| match names {
        Some(names) => join_names(store, names),
        None if client_history.operations.is_empty() => store.word("compare.none"),
        None => store.word("compare.judging"),
    };
    let OperationCounts { ok, failed, unknown, pending } = future.operations();
    let unavailable = future.unavailable();
    [
        format_count(ok),
        format_count(failed),
        format_count(unknown),
        format_count(pending),
        models(verdicts.map(|verdicts| verdicts.strongest.as_slice())),
        models(verdicts.map(|verdicts| verdicts.weakest.as_slice())),
        join_names(store, &future.findings),
        format_count(future.counters.messages),
        format_count(future.counters.bytes),
        format_count(future.counters.forced_writes),
        unavailable.map_or_else(|| store.word("compare.none"), |time| milliseconds(store.language(), time)),
    ]
}

fn metrics_table(store: &Store, headings: [String; 2], [one, other]: &[Column; 2]) -> Html {
    let body = html! {
        <tbody>
            for ((name, one), other) in METRICS.into_iter().zip(one).zip(other) {
                <tr key={name} class={(one != other).then_some("compare-differs")}>
                    <th scope="row">{ store.word(name) }</th>
                    <td>{ one }</td>
                    <td>{ other }</td>
                </tr>
            }
        </tbody>
    };
    let headings = [store.word("compare.figure")].into_iter().chain(headings).collect();
    scrolling_table(store, "compare-table", "compare.figures", headings, body)
}

/// Renders an event as a button that switches to its branch and goes to it.
fn event(store: &Store, branch: u32, line: &FeedLine) -> Html {
    let step = line.step;
    let go = store.callback(move |store, _: MouseEvent| {
        store.navigate(Command::SwitchBranch { branch });
        store.apply(Command::SeekStep { step });
        store.update_view(ViewChange::Select(Some(Selection::Step(step))));
    });
    let text =
        html! { <span class="event-text">{ branch_name(store, branch) }{ ": " }{ store.text(&line.text) }</span> };
    event_button(store, line.time, text, go)
}

fn divergence(store: &Store, comparison: &BranchDiff) -> Html {
    let Some(time) = comparison.parts_at else { return empty(store, "compare.same") };
    html! {
        <>
            <p class="note">{ store.text(&text!("compare.parts", time = Arg::Time(time))) }</p>
            <ul class="events compare-parting">
                for future in [&comparison.one, &comparison.other] {
                    if let Some(line) = &future.parting {
                        <li key={future.end.branch} class="event event-notable">
                            { event(store, future.end.branch, line) }
                        </li>
                    }
                }
            </ul>
        </>
    }
}

/// Compares two branches that the user chooses.
#[component]
pub(super) fn Branches() -> Html {
    // Not the scene: during playback, the numbers may follow at a slower pace.
    let store = &use_store(Watch::topics(Topics::TIMELINE));
    let branches = store.read(|session| session.timeline_outline().branches);
    // A choice applies only to the run in which it was made.
    let chosen = use_state_eq(|| (store.run_id(), default_sides(&branches)));
    let sides = if chosen.0 == store.run_id() { chosen.1 } else { default_sides(&branches) };
    let found = store.read(|session| {
        let comparison = session.diff_branches(sides[0], sides[1])?;
        let nodes = diff(&session.states(comparison.one.end)?, &session.states(comparison.other.end)?);
        Some((comparison, nodes))
    });
    let histories = found.as_ref().map(|(BranchDiff { object, one, other, .. }, _)| {
        // Verdicts do not depend on faults.
        [one, other].map(|future| Rc::new(ClientHistory::from_events(future.turns.clone(), *object, &[])))
    });
    let verdicts = use_verdicts(store, histories.iter().flatten().cloned().collect());

    let (Some((comparison, nodes)), Some(histories)) = (found, histories) else {
        return empty(store, "compare.one-branch");
    };
    let BranchDiff { one, other, .. } = &comparison;
    let columns = [0, 1].map(|side| column(store, [one, other][side], &histories[side], verdicts[side].as_deref()));
    let headings = || sides.map(|branch| branch_name(store, branch));
    let choice = |branch: &BranchLine| {
        (branch.id.to_string(), format!("{}. {}", i64::from(branch.id) + 1, store.text(&branch.label)))
    };
    let run = store.run_id();
    let selector = |side: usize, title| {
        let onchange = state_setter(&chosen, move |event| {
            let mut changed = sides;
            changed[side] = input_value(&event).parse().unwrap_or(sides[side]);
            (run, changed)
        });
        let list = branches.iter().map(choice).collect();
        choices(None, Some(store.word(title)), list, &sides[side].to_string(), onchange)
    };
    let until = text!("compare.until", time = Arg::Time(one.end.moment.time));
    html! {
        <>
            <div class="compare-sides">{ selector(0, "compare.one") }{ selector(1, "compare.other") }</div>
            { subtitle(store, "compare.parting") }
            { divergence(store, &comparison) }
            { subtitle(store, "compare.figures") }
            <p class="note">{ store.text(&until) }</p>
            { metrics_table(store, headings(), &columns) }
            { subtitle(store, "compare.states") }
            { differences(store, &nodes, headings()) }
        </>
    }
}
