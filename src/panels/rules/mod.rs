//! The protocol's rules, each with a switch and a search for the counterexample that shows why it is needed.

mod search;

pub(super) use search::{Search, Turn};

use super::sources::works;
use crate::store::Store;
use crate::store::replay::Trigger;
use crate::ui::elements::{button, subtitle};
use crate::ui::form::is_checked;
use crate::ui::hooks::{Watch, state_setter, use_store};
use consistory_scene::text;
use consistory_session::what_if::Changes;
use consistory_session::{EditCommand, Rule, RuleState, Topics};
use yew::prelude::*;

/// The protocol's rules, and the counterexample search with all rules as they are set.
#[component]
pub(crate) fn Rules() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE.and(Topics::PARAMETERS)).and_view());
    let turn = &*use_memo((), |()| Turn::default());
    let rules = store.read(|session| session.rules());
    let has_rules_off = rules.iter().any(|rule| rule.now == RuleState::Off);
    let scope = use_state_eq(|| Scope::WholeRun);
    let on_scope =
        state_setter(&scope, |event: Event| if is_checked(&event) { Scope::FromCursor } else { Scope::WholeRun });
    html! {
        <section class="rules" aria-label={store.word("rules.title")}>
            <p class="note">{ store.word("rules.intro") }</p>
            <label class="switch rules-scope">
                <input type="checkbox" checked={*scope == Scope::FromCursor} onchange={on_scope} />
                <span>{ store.word("rules.from-cursor") }</span>
            </label>
            <ul class="rule-list">
                for rule in &rules {
                    { rule_row(store, rule, turn, *scope) }
                }
            </ul>
            { subtitle(store, "rules.hunt") }
            <p class="note">{ store.word(if has_rules_off { "rules.hunt-off" } else { "rules.hunt-all" }) }</p>
            <Search run={store.run_id()} turn={turn.clone()} />
            { works(store) }
        </section>
    }
}

/// Renders a rule: a switch that is on while the rule is in force, the property that needs it, and its search.
fn rule_row(store: &Store, rule: &Rule, turn: &Turn, scope: Scope) -> Html {
    let mutant = rule.id;
    let state = rule.now;
    let label_id = format!("rule-{mutant}");
    let note_id = format!("rule-{mutant}-note");
    let on_restart = store.callback(move |store, _: MouseEvent| restart_with_rule(store, mutant, state));
    let needed_for = rule.breaks.clone().map(|property| store.text(&text!("rules.breaks", property)));
    html! {
        <li key={mutant}>
            <div class="rule" role="group" aria-labelledby={label_id.clone()}>
                <label class="switch">
                    <input
                        type="checkbox"
                        role="switch"
                        checked={state == RuleState::On}
                        aria-describedby={note_id.clone()}
                        onchange={on_switch(store, rule, scope)}
                    />
                    <span id={label_id}>{ store.text(&rule.statement()) }</span>
                </label>
                <div class="rule-details">
                    <p class="note rule-property" id={note_id}>{ needed_for }</p>
                    <Search run={store.run_id()} turn={turn.clone()} {mutant} />
                    if state == RuleState::Off {
                        <p class="note rule-effect">{ effect_of(store, rule) }</p>
                    }
                    if state != rule.at_start {
                        <div class="rule-restart">
                            { button(store, "button button-small", "rules.from-start", on_restart) }
                        </div>
                    }
                </div>
            </div>
        </li>
    }
}

/// The part of the run to which a rule's switch applies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    WholeRun,
    FromCursor,
}

/// Returns the handler of a rule's switch. In a challenge the switch always acts from the cursor, because a challenge
/// may allow that action but never a restart.
pub(super) fn on_switch(store: &Store, rule: &Rule, scope: Scope) -> Callback<Event> {
    let mutant = rule.id;
    store.callback(move |store, event: Event| {
        let is_on = is_checked(&event);
        if scope == Scope::FromCursor || store.read_view(|view| view.allowed.is_some()) {
            // A mutant is a disabled rule, so enabling the rule switches its mutant off.
            let end = if is_on { " off" } else { "" };
            store.edit(EditCommand::Statement(format!("mutant {mutant}{end}")));
        } else {
            restart_with_rule(store, mutant, if is_on { RuleState::On } else { RuleState::Off });
        }
    })
}

/// Describes what the protocol does without a rule.
pub(super) fn effect_of(store: &Store, rule: &Rule) -> String {
    store.text(&text!("rules.without", effect = rule.says.clone()))
}

/// Replays the run with a rule enabled or disabled.
fn restart_with_rule(store: &Store, id: &str, state: RuleState) {
    store.replay(&Changes::default().with_rule(id, state), Trigger::Control);
}
