//! Forms for degrading a node or a link: slow nodes and disks, torn writes, clock jumps, latency and flapping.

use super::command_form::{Field, keyword_options, use_command_form};
use crate::store::Store;
use crate::ui::form::Choice;
use crate::ui::hooks::{Watch, use_store};
use consistory_grading::Kind;
use consistory_session::Topics;
use yew::prelude::*;

/// The faults for a node, each as the start of a statement, a label key and a kind. All take an amount.
const EFFECTS: [(&str, &str, Kind); 5] = [
    ("slow", "effect.slow", Kind::Node),
    ("slow-disk", "effect.slow-disk", Kind::Node),
    ("jump +", "effect.forward", Kind::Clock),
    ("jump -", "effect.back", Kind::Clock),
    ("tear-disk", "effect.tear-disk", Kind::DiskLoss),
];

/// Builds the statement that injects a fault into a node.
fn node_statements(values: &[String]) -> Vec<String> {
    let [node, effect, amount] = values else { return Vec::new() };
    let amount = amount.trim();
    vec![match effect.split_once(' ') {
        Some((jump, sign)) => format!("{jump} {node} {sign}{amount}ms"),
        None if effect == "tear-disk" => format!("crash {node} tear-disk {amount}"),
        None => format!("{effect} {node} {amount}ms"),
    }]
}

/// Returns an option for each node and, if `with_clients`, for each client.
fn processes(store: &Store, with_clients: bool) -> Vec<Choice> {
    let scene = store.read(|session| session.scene());
    let nodes = scene.cards.iter().map(|card| card.name.clone());
    let clients = scene.clients.iter().filter(|_| with_clients).map(|client| client.name.clone());
    nodes.chain(clients).map(|name| (name.clone(), name)).collect()
}

/// Returns the names with which the forms start. Not every protocol has an `n1`.
fn first_two(store: &Store) -> [String; 2] {
    let mut names = processes(store, true).into_iter().map(|(name, _)| name);
    [names.next(), names.next()].map(Option::unwrap_or_default)
}

/// A form that slows a node down, moves its clock or tears its disk.
#[component]
pub(super) fn NodeForm() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let [first, _] = first_two(store);
    let offered = EFFECTS.into_iter().filter(|(.., kind)| store.offers(&[*kind]));
    let effects: Vec<_> = offered.map(|(effect, label, _)| (effect, label)).collect();
    let form = use_command_form(&[&first, effects.first().map_or("", |(effect, _)| effect), "20"]);
    if effects.is_empty() {
        return Html::default();
    }
    let amount = if form.value(1) == "tear-disk" { "effect.writes" } else { "effect.amount" };
    let fields = vec![
        Field::list("effect-node", "effect.node", processes(store, false)),
        Field::list("effect-kind", "effect.kind", keyword_options(store, &effects)),
        Field::number("effect-amount", amount),
    ];
    form.view(store, "effect.title", fields, &[("effect.apply", node_statements)])
}

const DIRECTIONS: [(&str, &str); 2] = [("--", "link.both"), ("->", "link.one")];

fn latency_statements(values: &[String]) -> Vec<String> {
    let [from, to, direction, time, _] = values else { return Vec::new() };
    let time = time.trim();
    let forward = format!("latency {from} -> {to} {time}ms");
    if direction == "--" { vec![forward, format!("latency {to} -> {from} {time}ms")] } else { vec![forward] }
}

fn flap_statements(values: &[String]) -> Vec<String> {
    let [from, to, direction, up, down] = values else { return Vec::new() };
    vec![format!("flap {from} {direction} {to} up {}ms down {}ms", up.trim(), down.trim())]
}

/// Forms that set the latency of a link or make it flap.
#[component]
pub(super) fn LinkForm() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let [from, to] = first_two(store);
    let latency_form = use_command_form(&[&from, &to, DIRECTIONS[0].0, "100", ""]);
    let flap_form = use_command_form(&[&from, &to, DIRECTIONS[0].0, "200", "200"]);
    let ends = |ids: [&'static str; 3]| {
        vec![
            Field::list(ids[0], "link.from", processes(store, true)),
            Field::list(ids[1], "link.to", processes(store, true)),
            Field::list(ids[2], "link.way", keyword_options(store, &DIRECTIONS)),
        ]
    };
    let mut latency = ends(["latency-from", "latency-to", "latency-way"]);
    latency.push(Field::number("latency-time", "link.time"));
    let mut flap = ends(["flap-from", "flap-to", "flap-way"]);
    flap.extend([Field::number("flap-up", "link.up"), Field::number("flap-down", "link.down")]);
    html! {
        <>
            { latency_form.view(store, "link.latency", latency, &[("effect.apply", latency_statements)]) }
            { flap_form.view(store, "link.flap", flap, &[("link.flaps", flap_statements)]) }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::{EFFECTS, flap_statements, latency_statements, node_statements};

    fn values(list: &[&str]) -> Vec<String> {
        list.iter().map(|value| (*value).to_owned()).collect()
    }

    #[test]
    fn forms_build_statements() {
        let node = |effect: usize| node_statements(&values(&["n2", EFFECTS[effect].0, " 20 "])).join("; ");
        assert_eq!(node(0), "slow n2 20ms");
        assert_eq!(node(1), "slow-disk n2 20ms");
        assert_eq!(node(2), "jump n2 +20ms");
        assert_eq!(node(3), "jump n2 -20ms");
        assert_eq!(node(4), "crash n2 tear-disk 20");
        let link = values(&["n1", "n2", "--", "200", "100"]);
        assert_eq!(latency_statements(&link), ["latency n1 -> n2 200ms", "latency n2 -> n1 200ms"]);
        assert_eq!(flap_statements(&link), ["flap n1 -- n2 up 200ms down 100ms"]);
    }
}
