//! One run of a comparison: its name, its clock, a link that opens it alone, and its cluster view.

use super::results;
use crate::cluster::{Arrange, ClusterView};
use crate::i18n::{count, milliseconds};
use crate::large_cluster::LargeClusterView;
use crate::store::listeners::Subscription;
use crate::store::{EditHandler, Store, ViewChange};
use crate::ui::hooks::{Watch, use_growing_count, use_store};
use consistory_scene::figure::Figure;
use consistory_scene::{Text, text};
use consistory_session::comparison::{ComparedRun, TradeOff};
use consistory_session::{EditCommand, Selection, Topics, ViewState, codec};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// A participant's run, with its own store.
pub(super) struct Side {
    /// The index of the run in the comparison.
    index: usize,
    name: Text,
    pub(super) store: Store,
    _subscriptions: [Subscription; 5],
}

impl Side {
    /// Creates the side for the run at `index` in the comparison. Its store follows `leader`.
    pub(super) fn new(leader: &Store, index: usize, run: &ComparedRun) -> Self {
        let store = Store::following(leader, run.session.clone(), edit_handler(leader, index));
        let (for_frames, for_ticks) = (store.clone(), store.clone());
        let subscriptions = [
            follow_topics(leader, &store),
            follow_settings(leader, &store),
            forward_dialogs(leader, &store),
            leader.clock().frames.subscribe(move |now| for_frames.clock().frames.notify(now)),
            leader.clock().ticks.subscribe(move |now| for_ticks.clock().ticks.notify(now)),
        ];
        Self { index, name: run.name.clone(), store, _subscriptions: subscriptions }
    }

    /// Returns the width that this side's diagram needs, in unscaled CSS pixels.
    pub(super) fn least_width(&self) -> f64 {
        self.store.read(|session| session.diagram(None)).map_or(0.0, |diagram| Figure::least_compact_width(&diagram))
    }

    /// Renders the side. `skipped` is the number of scripted commands that the run could not apply. A side that
    /// `is_picked` has its name on the picker's button, and a heading for screen readers only.
    pub(super) fn view(&self, leader: &Store, skipped: usize, trade_off: Option<&TradeOff>, is_picked: bool) -> Html {
        let heading = format!("versus-run-{}", self.index);
        let missing = text!("versus.left-out", count = count(skipped));
        html! {
            // A new key remounts the cluster view with the new store.
            <section key={format!("{}-{}", leader.run_id(), self.index)} class="versus-run" aria-labelledby={heading.clone()}>
                <div class="versus-run-head">
                    <h2 id={heading.clone()} class={if is_picked { "sr-only" } else { "versus-run-title" }}>
                        { leader.text(&self.name) }
                    </h2>
                    if skipped > 0 {
                        <span class="versus-left-out">{ leader.text(&missing) }</span>
                    }
                    <ContextProvider<Store> context={self.store.clone()}><SideClock /></ContextProvider<Store>>
                    { self.standalone_link(leader, &heading) }
                    { trade_off.map(|trade_off| results::trade_off(leader, trade_off)) }
                </div>
                <div class="versus-stage">
                    <ContextProvider<Store> context={self.store.clone()}><Cluster turn={if is_picked { 0 } else { self.index }} /></ContextProvider<Store>>
                </div>
            </section>
        }
    }

    /// Renders a link that opens this run alone. Its URL is set on click, because keeping it current would encode the
    /// run at every step.
    fn standalone_link(&self, leader: &Store, heading: &str) -> Html {
        let store = self.store.clone();
        let onclick = leader.callback(move |leader, event: MouseEvent| {
            let link = match store.read(|session| session.checked_link(ViewState::default(), codec())) {
                Ok(link) => link,
                Err(problem) => {
                    event.prevent_default();
                    return leader.show_problem(problem);
                }
            };
            if leader.settings().embedded {
                // Following a link would add an entry to the host page's history.
                event.prevent_default();
                leader.open(&link);
            } else if let Some(anchor) = event.target_dyn_into::<Element>() {
                // This cannot fail, because `href` accepts any text.
                let _ = anchor.set_attribute("href", &link);
            }
        });
        let href = format!("#/p/{}", self.store.read(|session| session.protocol()));
        html! {
            <a class="button button-small" {href} aria-describedby={heading.to_owned()} {onclick}>
                { leader.word("versus.alone") }
            </a>
        }
    }
}

/// Returns a handler that applies an edit on one side to all runs, using that side's process names.
fn edit_handler(leader: &Store, index: usize) -> EditHandler {
    let leader = leader.downgrade();
    Rc::new(move |edit: EditCommand, action| {
        let Some(leader) = leader.upgrade() else { return };
        let translated =
            leader.read(|session| session.as_contest().map(|comparison| comparison.statement(index, &edit)));
        match translated {
            Some(Ok(statement)) => leader.as_part_of(action, || leader.edit(EditCommand::Statement(statement))),
            Some(Err(problem)) => leader.show_problem(problem),
            None => {}
        }
    })
}

/// Forwards the comparison's topics to the store of one run. If that run has not advanced, forwards only the timeline.
fn follow_topics(leader: &Store, follower: &Store) -> Subscription {
    let follower = follower.clone();
    let last_step = Cell::new(follower.read(|session| session.step()));
    leader.subscribe_topics(move |topics: Topics| {
        let is_new_run = topics.has(Topics::PARAMETERS);
        if is_new_run {
            follower.clear_caches();
        }
        let step = follower.read(|session| session.step());
        let is_unchanged = last_step.replace(step) == step && !is_new_run;
        follower.notify_topics(if is_unchanged { Topics(topics.0 & Topics::TIMELINE.0) } else { topics });
    })
}

fn follow_settings(leader: &Store, follower: &Store) -> Subscription {
    let follower = follower.clone();
    let weak = leader.downgrade();
    leader.subscribe_settings(move || {
        if let Some(leader) = weak.upgrade() {
            follower.adopt_settings(leader.settings());
        }
    })
}

/// Opens dialogs that a side requests in the page's store instead, because they apply to all runs.
fn forward_dialogs(leader: &Store, follower: &Store) -> Subscription {
    let leader = leader.downgrade();
    let weak = follower.downgrade();
    follower.subscribe_view(move || {
        let (Some(leader), Some(follower)) = (leader.upgrade(), weak.upgrade()) else { return };
        let (dialog, selection) = follower.read_view(|view| (view.dialog, view.selection));
        let Some(dialog) = dialog else { return };
        follower.update_view(ViewChange::CloseDialog);
        let selection = selection.and_then(|selection| same_process(&follower, &leader, selection));
        leader.update_view(ViewChange::Select(selection));
        leader.update_view(ViewChange::Open(dialog));
    })
}

/// Returns the process with the same name in another run.
fn same_process(follower: &Store, other: &Store, selection: Selection) -> Option<Selection> {
    let Selection::Process(id) = selection else { return None };
    let name = follower.process_name(id);
    let scene = other.read(|session| session.scene());
    let card = scene.cards.iter().find(|card| card.name == name).map(|card| card.id);
    let client = scene.clients.iter().find(|client| client.name == name).map(|client| client.id);
    card.or(client).map(Selection::Process)
}

#[derive(PartialEq, Properties)]
struct ClusterProps {
    /// The number of clusters that are rendered before it, two in each frame.
    turn: usize,
}

/// A run's cluster. Both views are loaded with the comparison, because this store cannot show a download notice.
#[component]
fn Cluster(&ClusterProps { turn }: &ClusterProps) -> Html {
    let is_large = use_store(Watch::SETTINGS).read(|session| session.scene().crowd.is_some());
    match (use_growing_count(turn + 1, 2) > turn, is_large) {
        (false, _) => Html::default(),
        (true, true) => html! { <LargeClusterView /> },
        (true, false) => html! { <ClusterView arrange={Figure::compact as Arrange} /> },
    }
}

/// The time of a run's cursor, which all runs share.
#[component]
fn SideClock() -> Html {
    let store = &use_store(Watch::CLOCK);
    let now = store.read(|session| session.now());
    html! { <span class="versus-time">{ milliseconds(store.language(), now) }</span> }
}
