//! Formats the summary of a run. Output to a pipe has exact values, for scripts to read. Output to a terminal has
//! aligned tables and rounded values.

use super::field_value;
use crate::output::plain;
use crate::table::{self, Line};
use consistory_kernel::ProcessId;
use consistory_protocol_api::notation::duration_text;
use consistory_scene::Field;
use consistory_session::LiveRun;
use consistory_session::words::{Language, sentence};
use serde_json::Value;

/// The entries of the summary that describe the run as a whole.
const HEADER: [&str; 9] = ["title", "protocol", "seed", "until_us", "events", "sent", "delivered", "dropped", "digest"];
/// The greatest width of a table of nodes, in characters. Further nodes go into another table.
const TABLE_WIDTH_MAX: usize = 100;
/// The most decimal places of a rounded metric.
const DECIMALS_MAX: u8 = 9;

/// A node at the end of the run.
struct Node {
    name: String,
    /// The name and the value of each field, or `None` if the node is down.
    fields: Option<Vec<(String, Value)>>,
}

/// Formats a summary with exact values, and one line for each node.
pub(super) fn for_pipe(summary: &Value, run: &LiveRun) -> String {
    let header = HEADER.into_iter().filter_map(|name| Some(format!("{name:<10} {}\n", plain(summary.get(name)?))));
    let mut lines: Vec<String> = header.collect();
    for Node { name, fields } in nodes(run) {
        let assignments = fields.iter().flatten().map(|(field, value)| format!("{field}={}", plain(value)));
        let state = if fields.is_some() { assignments.collect::<Vec<_>>().join("  ") } else { "down".to_owned() };
        lines.push(format!("{name:<10} {state}\n"));
    }
    for (name, metric) in metrics(summary) {
        let value = if metric.is_null() { "undefined".to_owned() } else { plain(metric) };
        lines.push(format!("{name:<20} {value}\n"));
    }
    lines.concat() + &ending(summary)
}

/// Formats a summary as three tables (the run, its nodes and its metrics), followed by the [`ending`].
pub(super) fn for_terminal(summary: &Value, run: &LiveRun) -> String {
    let mut header = Vec::new();
    for name in HEADER {
        if name == "until_us" {
            header.push(row("until", duration_text(run.timeline().world().time())));
        } else if let Some(value) = summary.get(name) {
            header.push(row(name, plain(value)));
        }
    }
    let metrics: Vec<Line> = metrics(summary)
        .map(|(name, metric)| row(name, metric.as_f64().map_or_else(|| "–".to_owned(), rounded)))
        .collect();
    [table::aligned(&header), node_tables(&nodes(run)), table::aligned(&metrics), ending(summary)].join("\n")
}

/// Formats the violations, the notes and the link.
pub(super) fn ending(summary: &Value) -> String {
    let mut lines = Vec::new();
    for finding in summary["findings"].as_array().into_iter().flatten() {
        let nodes: Vec<String> = finding["nodes"].as_array().into_iter().flatten().map(plain).collect();
        let property = plain(&finding["property"]);
        lines.push(format!("violated   {property} at {} µs by {}\n", finding["at_us"], nodes.join(" ")));
    }
    for note in summary["notes"].as_array().into_iter().flatten() {
        lines.push(format!("note       {}\n", plain(note)));
    }
    lines.push(format!("link       {}\n", summary["link"].as_str().unwrap_or("none")));
    lines.concat()
}

/// Returns the nodes, with their fields named as on the web page. The JSON summary is not used here, because it names
/// fields by stable keys instead.
fn nodes(run: &LiveRun) -> Vec<Node> {
    let spec = run.setup().spec;
    let world = run.timeline().world();
    let name_of = |id: ProcessId| spec.names_of(world).name(id);
    let describe = |field: &Field| (sentence(Language::English, &field.name, &name_of), field_value(field, &name_of));
    let fields = |id| spec.inspector().node_fields(world, id).map(|fields| fields.iter().map(describe).collect());
    (0..world.node_count()).map(ProcessId).map(|id| Node { name: name_of(id), fields: fields(id) }).collect()
}

/// Formats a table with a row for each field and a column for each node. Nodes that would make it too wide continue in
/// another table. A running node without fields is left out.
fn node_tables(nodes: &[Node]) -> String {
    let is_running_without_fields = |node: &Node| node.fields.as_ref().is_some_and(Vec::is_empty);
    let shown: Vec<&Node> = nodes.iter().filter(|node| !is_running_without_fields(node)).collect();
    let mut tables = Vec::new();
    let mut rest = &shown[..];
    while !rest.is_empty() {
        // Take as many nodes as fit into one table, but at least one.
        let fits = |count: usize| table::widest_line(&node_table(&rest[..count])) <= TABLE_WIDTH_MAX;
        let mut count = 1;
        while count < rest.len() && fits(count + 1) {
            count += 1;
        }
        tables.push(node_table(&rest[..count]));
        rest = &rest[count..];
    }
    tables.join("\n")
}

fn node_table(nodes: &[&Node]) -> String {
    let heading =
        |node: &&Node| if node.fields.is_some() { node.name.clone() } else { format!("{} (down)", node.name) };
    let mut lines: Vec<Line> = vec![(String::new(), nodes.iter().map(heading).collect())];
    for (column, node) in nodes.iter().enumerate() {
        for (field, value) in node.fields.iter().flatten() {
            // A node can have several fields of one name, and each gets its own row. So look for a row with this name
            // whose cell for this node is still empty, and add a row if there is none.
            let free_row = lines.iter().position(|(name, cells)| name == field && cells[column].is_empty());
            let index = free_row.unwrap_or_else(|| {
                lines.push((field.clone(), vec![String::new(); nodes.len()]));
                lines.len() - 1
            });
            let (_, cells) = &mut lines[index];
            cells[column] = if value.is_null() { "–".to_owned() } else { plain(value) };
        }
    }
    table::aligned(&lines)
}

fn metrics(summary: &Value) -> impl Iterator<Item = (&String, &Value)> {
    summary["metrics"].as_object().into_iter().flatten()
}

fn row(name: &str, value: String) -> Line {
    (name.to_owned(), vec![value])
}

/// Rounds a metric to three significant digits, but keeps at least one decimal: 1.256 becomes 1.26, and 258.29 becomes
/// 258.3. Trailing zeros are dropped.
fn rounded(value: f64) -> String {
    // Two decimals are enough for 1.256, because 1.256 × 10² has three digits before the point.
    const SMALLEST_WITH_THREE_DIGITS: f64 = 100.0;
    let is_precise_enough = |decimals: &u8| value.abs() * 10_f64.powi((*decimals).into()) >= SMALLEST_WITH_THREE_DIGITS;
    let decimals = (1..DECIMALS_MAX).find(is_precise_enough).unwrap_or(DECIMALS_MAX);
    let precision = usize::from(decimals);
    let text = format!("{value:.precision$}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn metrics_are_rounded_without_trailing_zeros() {
        let values = [258.292_666_666_666_66, 68.948_999_999_999_98, 8_040.0, 0.0, 1.256, 0.001_234_5];
        assert_eq!(values.map(rounded), ["258.3", "68.9", "8040", "0", "1.26", "0.00123"]);
    }

    #[test]
    fn each_node_is_a_column() {
        let node = |name: &str, fields: Option<&[(&str, Value)]>| Node {
            name: name.to_owned(),
            fields: fields
                .map(|fields| fields.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect()),
        };
        let nodes = [
            node("n1", Some(&[("Term", json!(12)), ("Voted for", Value::Null)])),
            node("n2", None),
            node("n3", Some(&[("Voted for", json!("n3"))])),
        ];
        let lines = ["           n1  n2 (down)  n3", "Term       12", "Voted for  –              n3"];
        assert_eq!(node_tables(&nodes).lines().collect::<Vec<_>>(), lines);
    }

    #[test]
    fn a_running_node_without_fields_has_no_column() {
        let nodes = [
            Node { name: "n1".to_owned(), fields: Some(vec![("Term".to_owned(), json!(1))]) },
            Node { name: "n2".to_owned(), fields: Some(Vec::new()) },
        ];
        assert_eq!(node_tables(&nodes).lines().collect::<Vec<_>>(), ["      n1", "Term  1"]);
    }

    #[test]
    fn nodes_that_do_not_fit_continue_below() {
        let node =
            |number| Node { name: format!("n{number}"), fields: Some(vec![("Log".to_owned(), json!("x".repeat(40)))]) };
        let text = node_tables(&[1, 2, 3].map(node));
        assert_eq!(text.split("\n\n").count(), 2, "{text}");
        assert!(table::widest_line(&text) <= TABLE_WIDTH_MAX && text.contains("n3"), "{text}");
    }
}
