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

/// Returns the statement for a shape around the node `hub`. Clients alternate between the sides of `halves`, and join
/// the larger side of `alone`. In the other shapes they reach all nodes.
pub(crate) fn partition_statement(shape: &str, hub: &str, nodes: &[String], clients: &[String]) -> String {
    // Put the hub first.
    let mut rotated = nodes.to_vec();
    rotated.rotate_left(nodes.iter().position(|node| node == hub).unwrap_or(0));
    let middle = rotated.len() / 2;
    let groups: Vec<Vec<String>> = match shape {
        "halves" => {
            let (majority, rest) = rotated.split_at((middle + 1).min(rotated.len()));
            // With two nodes or fewer, the minority is empty.
            let assigned = if rest.is_empty() { &[] } else { clients };
            let alternate = |first: usize| assigned.iter().skip(first).step_by(2).cloned().collect::<Vec<_>>();
            vec![[majority, &alternate(0)].concat(), [rest, &alternate(1)].concat()]
        }
        "alone" => vec![rotated[..1].to_vec(), [&rotated[1..], clients].concat()],
        "bridge" => {
            let (left, right) = rotated[1..].split_at(middle);
            vec![[&rotated[..1], left].concat(), [&rotated[..1], right].concat()]
        }
        "star" => rotated[1..].iter().map(|other| vec![rotated[0].clone(), other.clone()]).collect(),
        _ => rotated.windows(2).map(<[String]>::to_vec).collect(),
    };
    let groups = groups.iter().filter(|group| !group.is_empty()).map(|group| format!("{{{}}}", group.join(" ")));
    format!("partition {}", groups.collect::<Vec<_>>().join(" "))
}

fn partition_statements(values: &[String]) -> Vec<String> {
    let [shape, choice] = values else { return Vec::new() };
    // The value has the form `hub:nodes;clients`.
    let Some((hub, all)) = choice.split_once(':') else { return Vec::new() };
    let (nodes, clients) = all.split_once(';').unwrap_or((all, ""));
    let nodes: Vec<String> = nodes.split(',').map(str::to_owned).collect();
    let clients: Vec<String> = clients.split(',').filter(|name| !name.is_empty()).map(str::to_owned).collect();
    vec![partition_statement(shape, hub, &nodes, &clients)]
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
