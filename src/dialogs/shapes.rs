//! Named partitions: topologies of partial connectivity that are known to trouble protocols.

use super::command_form::{Field, keyword_options, use_command_form};
use crate::store::Store;
use crate::ui::hooks::{Watch, use_store};
use consistory_session::Topics;
use yew::prelude::*;

/// The shapes. Star, hub and chain are those of Ng, Haridi and Carbone, "Omni-Paxos: Breaking the Barriers of Partial
/// Connectivity" (2023): quorum loss, constrained election, chained.
const SHAPES: [(&str, &str); 5] = [
    ("halves", "shape.halves"),
    ("alone", "shape.alone"),
    ("bridge", "shape.bridge"),
    ("star", "shape.star"),
    ("chain", "shape.chain"),
];

/// Returns the groups of a shape around the node at index `hub`. Clients alternate between the sides of `halves`, and
/// join the larger side of `alone`. In the other shapes they reach all nodes.
fn groups(shape: &str, nodes: &[&str], clients: &[&str], hub: usize) -> Vec<Vec<String>> {
    let owned = |list: &[&str]| list.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
    // Put the hub first.
    let mut rotated = nodes.to_vec();
    let by = hub.min(rotated.len());
    rotated.rotate_left(by);
    let middle = rotated.len() / 2;
    match shape {
        "halves" => {
            let (majority, rest) = rotated.split_at((middle + 1).min(rotated.len()));
            // With two nodes or fewer, the minority is empty.
            let assigned = if rest.is_empty() { &[] } else { clients };
            let alternate = |first: usize| assigned.iter().copied().skip(first).step_by(2).collect::<Vec<_>>();
            vec![owned(&[majority, &alternate(0)].concat()), owned(&[rest, &alternate(1)].concat())]
        }
        "alone" => vec![owned(&rotated[..1]), owned(&[&rotated[1..], clients].concat())],
        "bridge" => {
            let (left, right) = rotated[1..].split_at(rotated.len() / 2);
            vec![owned(&[&rotated[..1], left].concat()), owned(&[&rotated[..1], right].concat())]
        }
        "star" => rotated[1..].iter().map(|other| owned(&[rotated[0], other])).collect(),
        _ => rotated.windows(2).map(owned).collect(),
    }
}

fn partition_statements(values: &[String]) -> Vec<String> {
    let [shape, choice] = values else { return Vec::new() };
    // The value has the form `hub:nodes;clients`.
    let Some((hub, all)) = choice.split_once(':') else { return Vec::new() };
    let (nodes, clients) = all.split_once(';').unwrap_or((all, ""));
    let nodes: Vec<&str> = nodes.split(',').collect();
    let clients: Vec<&str> = clients.split(',').filter(|name| !name.is_empty()).collect();
    let index = nodes.iter().position(|node| *node == hub).unwrap_or(0);
    let groups = groups(shape, &nodes, &clients, index).into_iter().filter(|group| !group.is_empty());
    let groups: Vec<String> = groups.map(|group| format!("{{{}}}", group.join(" "))).collect();
    vec![format!("partition {}", groups.join(" "))]
}

/// Returns an option for each node. Its value also lists all nodes and clients, which the statement needs.
fn list(store: &Store) -> Vec<(String, String)> {
    let scene = store.read(|session| session.scene());
    let nodes = scene.cards.iter().map(|card| card.name.clone()).collect::<Vec<_>>().join(",");
    let clients = scene.clients.iter().map(|client| client.name.clone()).collect::<Vec<_>>().join(",");
    let all = format!("{nodes};{clients}");
    scene.cards.iter().map(|card| (format!("{}:{all}", card.name), card.name.clone())).collect()
}

/// A form that partitions the network into a well-known shape. Initially it proposes halves around the first node.
#[component]
pub(super) fn Shapes() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let nodes = list(store);
    let form = use_command_form(&[SHAPES[0].0, nodes.first().map_or("", |(value, _)| value)]);
    if nodes.len() < 2 {
        return Html::default();
    }
    let node_title = match form.value(0).as_str() {
        "halves" => "shape.node-majority",
        "alone" => "shape.node-alone",
        _ => "shape.node",
    };
    let fields = vec![
        Field::list("shape-kind", "shape.kind", keyword_options(store, &SHAPES)),
        Field::list("shape-node", node_title, nodes),
    ];
    form.view(store, "shape.title", fields, &[("shape.apply", partition_statements)])
}

#[cfg(test)]
mod tests {
    use super::partition_statements;

    #[test]
    fn shapes_are_partitions() {
        let shape = |shape: &str| partition_statements(&[shape.to_owned(), "n3:n1,n2,n3,n4,n5".to_owned()]).join("; ");
        assert_eq!(shape("halves"), "partition {n3 n4 n5} {n1 n2}");
        assert_eq!(shape("alone"), "partition {n3} {n4 n5 n1 n2}");
        assert_eq!(shape("bridge"), "partition {n3 n4 n5} {n3 n1 n2}");
        assert_eq!(shape("star"), "partition {n3 n4} {n3 n5} {n3 n1} {n3 n2}");
        assert_eq!(shape("chain"), "partition {n3 n4} {n4 n5} {n5 n1} {n1 n2}");
    }

    #[test]
    fn clients_join_a_side_of_two_sided_shapes() {
        let shape =
            |shape: &str| partition_statements(&[shape.to_owned(), "n3:n1,n2,n3,n4,n5;c1,c2,c3".to_owned()]).join("; ");
        assert_eq!(shape("halves"), "partition {n3 n4 n5 c1 c3} {n1 n2 c2}");
        assert_eq!(shape("alone"), "partition {n3} {n4 n5 n1 n2 c1 c2 c3}");
        assert_eq!(shape("star"), "partition {n3 n4} {n3 n5} {n3 n1} {n3 n2}");
    }

    #[test]
    fn two_nodes_have_shapes() {
        let shape = |shape: &str| partition_statements(&[shape.to_owned(), "n1:n1,n2".to_owned()]).join("; ");
        assert_eq!(shape("alone"), "partition {n1} {n2}");
        assert_eq!(shape("halves"), "partition {n1 n2}");
        assert_eq!(shape("chain"), "partition {n1 n2}");
    }
}
