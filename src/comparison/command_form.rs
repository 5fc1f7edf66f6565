//! The form that applies a scenario statement to all runs of a comparison. It addresses nodes by name.

use crate::dialogs::partition_statement;
use crate::store::Store;
use crate::ui::elements::subtitle;
use crate::ui::form::{input_value, labelled_choices, primary_button};
use crate::ui::hooks::{Watch, state_updater, use_store};
use consistory_session::{Command, EditCommand, SessionError, Topics};
use yew::prelude::*;

/// The commands, with the keys of their labels.
const COMMANDS: [(&str, &str); 12] = [
    ("crash", "versus.crash"),
    ("restart", "versus.restart"),
    ("pause", "versus.pause"),
    ("resume", "versus.resume"),
    ("cut", "versus.cut"),
    ("halves", "versus.halves"),
    ("heal", "versus.heal"),
    ("inject-faults", "versus.storm"),
    ("inject-faults off", "versus.storm-off"),
    ("adversary on", "versus.adversary"),
    ("adversary off", "versus.adversary-off"),
    ("heal all", "versus.calm"),
];

/// The statement for random fault injection that a protocol should survive.
const FAULT_INJECTION: &str = "inject-faults faults=20 every=200ms..600ms lasting=200ms..900ms spare=majority";

/// The values of the form.
#[derive(Clone, PartialEq)]
struct Draft {
    command: &'static str,
    node: String,
    other: String,
}

/// The nodes of all runs.
struct Nodes {
    /// The names of the nodes that any run has.
    all: Vec<String>,
    /// The names of the nodes that every run has.
    common: Vec<String>,
    /// The names of the clients that every run has.
    clients: Vec<String>,
}

impl Nodes {
    fn of(store: &Store) -> Self {
        let (runs, clients): (Vec<Vec<String>>, Vec<Vec<String>>) = store.read(|session| {
            let Some(comparison) = session.as_contest() else { return Default::default() };
            let names = comparison.entries().iter().map(|entry| {
                let scene = entry.session.borrow().scene();
                let nodes = scene.cards.iter().map(|card| card.name.clone()).collect();
                (nodes, scene.clients.iter().map(|client| client.name.clone()).collect())
            });
            names.unzip()
        });
        let mut all: Vec<String> = Vec::new();
        for name in runs.iter().flatten() {
            if !all.contains(name) {
                all.push(name.clone());
            }
        }
        let is_common = |name: &&String| runs.iter().all(|run| run.contains(*name));
        let common = all.iter().filter(is_common).cloned().collect();
        // All runs number their clients alike, so the shortest list is the common one.
        let clients = clients.into_iter().min_by_key(Vec::len).unwrap_or_default();
        Self { all, common, clients }
    }
}

/// Returns the number of nodes that a command takes.
fn node_count(command: &str) -> usize {
    match command {
        "crash" | "restart" | "pause" | "resume" | "halves" => 1,
        "cut" => 2,
        _ => 0,
    }
}

fn statement(draft: &Draft, nodes: &Nodes) -> String {
    let Draft { command, node, other } = draft;
    match *command {
        "halves" => partition_statement("halves", node, &nodes.common, &nodes.clients),
        "inject-faults" => FAULT_INJECTION.to_owned(),
        "cut" => format!("cut {node} -- {other}"),
        _ if node_count(command) == 1 => format!("{command} {node}"),
        _ => (*command).to_owned(),
    }
}

/// Replaces node names that the current runs do not have with the first ones that they do.
fn with_valid_nodes(draft: Draft, nodes: &Nodes) -> Draft {
    let list = if draft.command == "halves" { &nodes.common } else { &nodes.all };
    let or = |name: String, index: usize| {
        if list.contains(&name) { name } else { list.get(index).or(list.first()).cloned().unwrap_or_default() }
    };
    Draft { command: draft.command, node: or(draft.node, 0), other: or(draft.other, 1) }
}

fn fields(store: &Store, state: &UseStateHandle<Draft>, draft: &Draft, nodes: &Nodes) -> Vec<Html> {
    let field = |id: &'static str, title, list, chosen: &str, fill: fn(&mut Draft, String)| {
        let onchange = state_updater(state, move |draft, event: Event| fill(draft, input_value(&event)));
        let select = labelled_choices(store, [id, title], list, chosen, onchange);
        html! { <div key={id} class="order-field">{ select }</div> }
    };
    let candidates = if draft.command == "halves" { &nodes.common } else { &nodes.all };
    let candidates = || candidates.iter().map(|name| (name.clone(), name.clone())).collect();
    let commands = COMMANDS.iter().map(|(command, key)| ((*command).to_owned(), store.word(key))).collect();
    let mut fields = vec![field("versus-act", "versus.what", commands, draft.command, |draft, value| {
        (draft.command, _) = COMMANDS.into_iter().find(|(command, _)| *command == value).unwrap_or(COMMANDS[0]);
    })];
    if node_count(draft.command) > 0 {
        fields.push(field("versus-node", "versus.node", candidates(), &draft.node, |draft, name| draft.node = name));
    }
    if node_count(draft.command) > 1 {
        let fill = |draft: &mut Draft, name| draft.other = name;
        fields.push(field("versus-other", "versus.other", candidates(), &draft.other, fill));
    }
    fields
}

/// A form that applies a fault to all runs. Initially it proposes to crash the first node.
#[component]
pub(super) fn CommandForm() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let state = use_state_eq(|| Draft { command: COMMANDS[0].0, node: String::new(), other: String::new() });
    let error = use_state_eq(|| None::<SessionError>);
    let nodes = Nodes::of(store);
    let draft = with_valid_nodes((*state).clone(), &nodes);
    let edit = EditCommand::Statement(statement(&draft, &nodes));
    let setter = error.setter();
    let onclick = store.callback(move |store, _| setter.set(store.try_apply(Command::Edit(edit.clone())).err()));
    let problem = error.as_ref().map(|problem| store.text(&problem.text));
    let is_possible = draft.command != "cut" || draft.node != draft.other;
    html! {
        <div role="group" aria-label={store.word("versus.act")}>
            { subtitle(store, "versus.act") }
            <div class="order-fields">{ for fields(store, &state, &draft, &nodes) }</div>
            <p class="field-problem" aria-live="polite">{ problem }</p>
            <div class="actions">{ primary_button(store, "versus.do", is_possible, None, onclick) }</div>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::{Draft, Nodes, statement};

    fn nodes(nodes: &[&str], clients: &[&str]) -> Nodes {
        let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        Nodes { all: owned(nodes), common: owned(nodes), clients: owned(clients) }
    }

    fn build(command: &'static str, node: &str, other: &str) -> String {
        let nodes = nodes(&["n1", "n2", "n3", "n4", "n5"], &["c1", "c2"]);
        statement(&Draft { command, node: node.to_owned(), other: other.to_owned() }, &nodes)
    }

    #[test]
    fn form_builds_statements() {
        assert_eq!(build("crash", "n2", "n1"), "crash n2");
        assert_eq!(build("cut", "n2", "n1"), "cut n2 -- n1");
        assert_eq!(build("halves", "n4", ""), "partition {n4 n5 n1 c1} {n2 n3 c2}");
        assert_eq!(build("heal all", "n4", ""), "heal all");
        assert_eq!(build("adversary on", "n4", ""), "adversary on");
        assert!(build("inject-faults", "", "").starts_with("inject-faults faults=20 "));
    }

    #[test]
    fn halves_of_one_node_are_one_group() {
        let draft = Draft { command: "halves", node: "n1".to_owned(), other: String::new() };
        assert_eq!(statement(&draft, &nodes(&["n1"], &["c1"])), "partition {n1}");
    }
}
