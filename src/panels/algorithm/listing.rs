//! The pseudocode. The procedures of the latest step come first and are expanded, with its lines highlighted.

use super::line::{LineView, line_id};
use crate::browser::focus;
use crate::panels::rules::Turn;
use crate::store::{Store, View};
use crate::ui::hooks::{Watch, state_updater, use_store};
use consistory_catalog::{Execution, Listing};
use consistory_kernel::{MS, ProcessId};
use consistory_scene::{Arg, Text, text};
use consistory_session::{Command, LiveRun, Rule, RuleState, Topics, TracedStep};
use std::collections::BTreeMap;
use std::ops::Range;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct PseudocodeProps {
    pub(super) source: &'static str,
}

/// What became of the line that the user activated last.
#[derive(Clone, PartialEq)]
struct Activation {
    line: usize,
    /// The run's digest afterwards. The outcome is shown only at that point of the run.
    digest: u64,
    /// The message, if the line is not executed within the bounds of the search.
    failure: Option<Text>,
}

/// The pseudocode of the open protocol, at the latest step of the selected node or of any node.
#[component]
pub(super) fn Pseudocode(&PseudocodeProps { source }: &PseudocodeProps) -> Html {
    let is_playing = use_store(Watch::VIEW).read_view(|view| view.playing);
    // Finding a step's lines replays from a keyframe, which is too slow for every frame.
    let store =
        &use_store(if is_playing { Watch::CLOCK } else { Watch::topics(Topics::SCENE.and(Topics::PARAMETERS)) });
    let listing = use_memo(source, |source| Listing::parse(source).ok());
    let (node, digest) = (selected_node(store), store.read(|session| session.digest()));
    let latest = use_memo((store.run_id(), digest, node), |_| with_run(store, |run| run.last_traced_step(node)));
    // The procedures that the user has expanded or collapsed, by their first line.
    let toggled = use_state_eq(BTreeMap::<usize, bool>::new);
    let activation = use_state_eq(|| None::<Activation>);
    let turn = use_memo((), |()| Turn::default());
    let scroller = use_node_ref();
    use_effect_with((scroller.clone(), (*activation).clone()), |(scroller, last)| reveal(scroller, last.as_ref()));

    let Some(listing) = &*listing else { return Html::default() };
    let executions = listing.executions(Option::as_ref(&latest).map_or(&[], |step| &step.traces));
    let last = (0..executions.len()).filter_map(|line| Some((executions[line].as_ref()?.index, line))).max();
    let rules = store.read(|session| session.rules());
    let failed = Option::as_ref(&activation).filter(|activation| activation.digest == digest);
    let line = |number: usize| {
        let (line, activation) = (&listing.lines()[number], activation.setter());
        let marker = line.marker;
        LineView {
            number,
            line,
            execution: executions[number].as_ref(),
            is_last: last.is_some_and(|(_, last)| last == number),
            rules: rules.iter().filter(|rule| line.mutants.contains(&rule.id)).collect(),
            failure: failed.filter(|failed| failed.line == number).and_then(|failed| failed.failure.as_ref()),
            on_activate: store.callback(move |store, _| activation.set(Some(run_to(store, number, marker)))),
        }
        .render(store, &turn)
    };
    let procedure = |lines: Range<usize>| {
        let first = lines.start;
        let is_relevant = executions[first].is_some() || has_disabled_line(listing, lines.clone(), &rules);
        let is_open = toggled.get(&first).copied().unwrap_or(is_relevant);
        let onclick = state_updater(&toggled, move |toggled, _: MouseEvent| {
            // Toggling back returns the procedure to following the run.
            if toggled.remove(&first).is_none_or(|_| is_open == is_relevant) {
                toggled.insert(first, !is_open);
            }
        });
        let name = text!("code.procedure", name = listing.lines()[first].code.to_owned());
        html! {
            <li key={first} class="code-procedure">
                <button type="button" class="code-toggle" aria-label={store.text(&name)} aria-expanded={is_open.to_string()} {onclick}></button>
                <div class="code-lines">{ lines.take(if is_open { usize::MAX } else { 1 }).map(line).collect::<Html>() }</div>
            </li>
        }
    };
    html! {
        <section class="code" aria-label={store.word("code.title")}>
            <p class="code-step">{ store.text(&heading(Option::as_ref(&latest), node)) }</p>
            <ul class="code-procedures" ref={scroller}>
                { in_order(listing, &executions).map(procedure).collect::<Html>() }
                <li class="note code-conventions">{ store.word("code.conventions") }</li>
            </ul>
            <p class="note code-hint">{ store.word("code.hint") }</p>
        </section>
    }
}

fn with_run<T>(store: &Store, query: impl FnOnce(&LiveRun) -> Option<T>) -> Option<T> {
    store.read_run(query).flatten()
}

/// Returns the selected process, unless it is a client. Clients are part of the simulator, and have no pseudocode.
fn selected_node(store: &Store) -> Option<ProcessId> {
    let selected = store.read_view(View::selected_process)?;
    with_run(store, |run| (selected.0 < run.setup().nodes).then_some(selected))
}

fn heading(step: Option<&TracedStep>, node: Option<ProcessId>) -> Text {
    match (step, node) {
        (Some(step), _) => text!("code.step", node = step.node, time = Arg::Time(step.time)),
        (None, Some(node)) => text!("code.no-step-of", node),
        (None, None) => Text::key("code.no-step"),
    }
}

/// Iterates over the procedures: the executed ones in the order of their execution, and then the others.
fn in_order(listing: &Listing<'_>, executions: &[Option<Execution<'_>>]) -> impl Iterator<Item = Range<usize>> + use<> {
    let mut procedures: Vec<_> = listing.procedures().collect();
    procedures.sort_by_key(|lines| executions[lines.start].as_ref().map_or(usize::MAX, |execution| execution.index));
    procedures.into_iter()
}

fn has_disabled_line(listing: &Listing<'_>, lines: Range<usize>, rules: &[Rule]) -> bool {
    let mut disabled = rules.iter().filter(|rule| rule.now == RuleState::Off);
    disabled.any(|rule| listing.lines()[lines.clone()].iter().any(|line| line.mutants.contains(&rule.id)))
}

/// Moves the cursor to the next execution of a line, if there is one.
fn run_to(store: &Store, line: usize, marker: &str) -> Activation {
    let node = selected_node(store);
    let found = with_run(store, |run| run.next_execution(marker, node));
    if let Some(TracedStep { step, time, .. }) = found {
        // The step may not have been simulated yet.
        store.navigate(Command::Seek { to: time });
        store.apply(Command::SeekStep { step });
    }
    let failure = found.is_none().then(|| {
        let text = node.map_or(Text::key("code.not-reached"), |node| text!("code.not-reached-by", node));
        text.with("seconds", Arg::Number((LiveRun::SEARCH_TIME / (1_000 * MS)).cast_signed()))
            .with("events", Arg::Number(LiveRun::SEARCH_EVENTS.into()))
    });
    Activation { line, digest: store.read(|session| session.digest()), failure }
}

/// Scrolls to the step that a line has led to. Its procedure has moved to the top, which takes the focus off the line.
fn reveal(scroller: &NodeRef, activation: Option<&Activation>) {
    let (Some(scroller), Some(Activation { line, failure: None, .. })) = (scroller.cast::<Element>(), activation)
    else {
        return;
    };
    scroller.set_scroll_top(0);
    focus::set(scroller.query_selector(&["#", &line_id(*line)].concat()).ok().flatten());
}
