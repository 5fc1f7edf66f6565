//! Reports the verdict on a Kafka-style history, in which clients send messages to logs and poll the logs.

use super::input;
use super::report::{counted, format_checked, format_value, status};
use crate::arguments::Check;
use crate::history::value_json;
use crate::output::{CliError, Status, escaped_lines, print};
use consistory_checks::Verdict;
use consistory_histories::{LogHistory, LogOperation, LogVerdict};
use serde_json::{Value as Json, json};

/// The model name that is reported for this check.
const MODEL: &str = "kafka";

/// Checks the history, and prints the verdict.
pub(super) fn report(arguments: &Check, history: &LogHistory) -> Result<Status, CliError> {
    if let Some(model) = arguments.model {
        return Err(CliError::new(format!("--model {}: does not apply to sends and polls; omit it.", model.id())));
    }
    let result = history.check(arguments.final_reads);
    // The indices of the operations that contradict each other, if they are to be listed.
    let conflict = match &result.verdict {
        Verdict::Invalid { conflict } if !arguments.no_explain => conflict.as_slice(),
        _ => &[],
    };
    let format = if arguments.json { format_json } else { format_text };
    print(&format(history, &result, conflict))?;
    Ok(status(&result.verdict))
}

fn format_text(history: &LogHistory, result: &LogVerdict, conflict: &[usize]) -> String {
    let verdict = match result.verdict.is_valid() {
        Some(true) => "valid      ",
        Some(false) => "invalid    ",
        None => "undecided  ",
    };
    let count = counted(history.operations.len(), "operation");
    let mut lines = vec![format!("{verdict}{MODEL}, {count}; {}", result.summary)];
    lines.extend(conflict.iter().map(|index| {
        let LogOperation { process, function, value, has_succeeded, .. } = &history.operations[*index];
        let outcome = match has_succeeded {
            Some(true) => "",
            Some(false) => "  (failed)",
            None => "  (unknown)",
        };
        format!("  process {process:<4} {function} {}{outcome}", format_value(value))
    }));
    escaped_lines(&lines)
        + &format_checked(&result.verdict, &LogHistory::ANOMALIES)
        + &input::format_notes(&[], &history.passed_over)
}

/// Formats the verdict with the same fields as for other kinds of history. The fields that do not apply to logs stay
/// empty: `witness`, `edges` and each operation's `key`.
fn format_json(history: &LogHistory, result: &LogVerdict, conflict: &[usize]) -> String {
    let conflict: Vec<Json> =
        conflict.iter().map(|index| operation_json(*index, &history.operations[*index])).collect();
    let anomaly = result.anomaly.map(|name| json!({ "name": name, "operations": conflict, "edges": [] }));
    let mut json = json!({
        "valid": result.verdict.is_valid(),
        "model": MODEL,
        "operations": history.operations.len(),
        "witness": [],
        "conflict": conflict,
        "why": result.summary.to_string(),
        "anomalies": Vec::from_iter(anomaly),
    });
    if let Verdict::Undecided { reason } = result.verdict {
        json["reason"] = json!(reason.id());
    }
    if result.verdict.is_valid() == Some(true) {
        json["checked"] = json!(LogHistory::ANOMALIES);
    }
    input::add_notes(&mut json, &[], &history.passed_over);
    format!("{json}\n")
}

fn operation_json(index: usize, operation: &LogOperation) -> Json {
    // These are Jepsen's names for the outcomes.
    let outcome = match operation.has_succeeded {
        Some(true) => "ok",
        Some(false) => "fail",
        None => "info",
    };
    let process = operation.process.parse::<u64>().map_or_else(|_| json!(operation.process), Json::from);
    json!({
        "index": index,
        "process": process,
        "f": operation.function,
        "key": null,
        "value": value_json(&operation.value),
        "type": outcome,
        "invoked": operation.invoked_at,
        "ended": operation.ended_at,
    })
}
