//! The protocol's rules, the effect of disabling each, and the search for a counterexample.

mod search;

use super::restart::{restart, rule_setting};
use super::sources::works;
use crate::store::{Panel, Store, ViewChange};
use crate::ui::elements::{button, subtitle};
use crate::ui::form::is_checked;
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::{Arg, Text};
use consistory_session::{EditCommand, Rule, RuleState, Topics};
use search::Search;
use yew::prelude::*;

/// The protocol's rules, each with a switch, and the counterexample search.
#[component]
pub(crate) fn Rules() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE.and(Topics::PARAMETERS)));
    let (protocol, rules) = store.read(|session| (session.protocol(), session.rules()));
    html! {
        <section class="rules" aria-label={store.word("rules.title")}>
            <p class="note">{ store.word("rules.intro") }</p>
            <ul class="rule-list">
                for rule in &rules {
                    { rule_row(store, rule) }
                }
            </ul>
            { subtitle(store, "rules.hunt") }
            <Search {protocol} has_rules_off={rules.iter().any(|rule| rule.now == RuleState::Off)} />
            { works(store) }
        </section>
    }
}

/// Renders a rule: a switch that disables it, and the property that is then violated.
fn rule_row(store: &Store, rule: &Rule) -> Html {
    let note_id = format!("rule-{}", rule.id);
    let is_off = rule.now == RuleState::Off;
    let mutant = rule.id;
    let onchange = store.callback(move |store, event: Event| {
        let end = if is_checked(&event) { "" } else { " off" };
        store.edit(EditCommand::Statement(format!("mutant {mutant}{end}")));
    });
    let breaks = rule.breaks.as_ref().map(|property| {
        let property = Arg::Text(Box::new(property.clone()));
        store.text(&Text::key("rules.breaks").with("property", property))
    });
    let (other, title) = match rule.at_start {
        RuleState::On => (RuleState::Off, "rules.from-start"),
        RuleState::Off => (RuleState::On, "rules.from-start-on"),
    };
    let on_restart = store.callback(move |store, _: MouseEvent| restart_with_rule(store, mutant, other));
    html! {
        <li key={rule.id} class={classes!("rule", is_off.then_some("rule-off"))}>
            <label class="switch">
                <input type="checkbox" role="switch" checked={is_off} aria-describedby={note_id.clone()} {onchange} />
                <span>{ store.text(&rule.says) }</span>
            </label>
            <p class="note rule-more" id={note_id}>{ breaks }</p>
            { button(store, "button button-small rule-more", title, on_restart) }
        </li>
    }
}

/// Restarts the run with a rule enabled or disabled.
fn restart_with_rule(store: &Store, id: &str, state: RuleState) {
    let (name, value) = rule_setting(id, state);
    if let Err(problem) = restart(store, name, &value) {
        store.show_problem(problem);
    }
    // Opening a run selects its default panel, but the user is still working in this one.
    store.update_view(ViewChange::Panel(Panel::Rules));
}
