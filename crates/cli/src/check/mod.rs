//! `consistory check`: checks a recorded history against a consistency model.

mod anomalies;
mod bank;
mod input;

use crate::arguments::Check;
use crate::history::{parts, value_json};
use crate::output::{CliError, Status, print, print_json, progress, progress_done};
use consistory_checks::{
    Anomaly, Budget, Call, Case, Model, Object, Operation, Reason, Value, Verdict, Witness,
    anomalies as find_anomalies, check_model,
};
use consistory_histories::{ParsedHistory, Workload};
use consistory_kernel::Time;
use serde_json::{Value as Json, json};
use std::cell::Cell;
use std::fmt::Write;
use std::time::{Duration, Instant};

/// The interval between progress updates.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(200);

pub(crate) fn execute(arguments: &Check) -> Result<Status, CliError> {
    if let Some(subject) = arguments.object {
        require_applicable_model(subject, arguments.model)?;
    }
    let parsed = input::read_history(arguments)?;
    if arguments.object.is_none() {
        require_applicable_model(parsed.subject, arguments.model)?;
    }
    if parsed.subject == Workload::Bank
        && let Some(status) = bank::check_invariants(arguments, &parsed)?
    {
        return Ok(status);
    }
    let Some(model) = arguments.model else {
        return Err(CliError::new("--model is missing; `consistory check --help` names the models."));
    };
    let (object, initial) = (parsed.subject.object(), &parsed.initial);
    let case = Case { history: &parsed.history, object, initial };
    let verdict = run_with_time_limit(arguments.budget, |budget| check_model(case, model, budget));
    let anomalies = match &verdict {
        Verdict::Invalid { .. } if object == Object::Transactions => find_anomalies(case, model, &verdict),
        Verdict::Invalid { .. } | Verdict::Valid { .. } | Verdict::Undecided { .. } => Vec::new(),
    };
    print_report(
        arguments,
        &parsed,
        &Report { model: model.id(), verdict: &verdict, why: None, anomalies: &anomalies },
    )?;
    Ok(match verdict {
        Verdict::Valid { .. } => Status::Success,
        Verdict::Invalid { .. } => Status::Violated,
        Verdict::Undecided { .. } => Status::Undecided,
    })
}

/// Runs `check` with a time limit, and shows the elapsed time on a terminal.
fn run_with_time_limit(allowed: Time, check: impl FnOnce(&mut Budget<'_>) -> Verdict) -> Verdict {
    let (started, allowed) = (Instant::now(), Duration::from_micros(allowed));
    let last_update = Cell::new(Duration::ZERO);
    let has_time = || {
        let elapsed = started.elapsed();
        if elapsed >= last_update.get() + PROGRESS_INTERVAL {
            last_update.set(elapsed);
            progress(&format!("judging, {} s of at most {} s", elapsed.as_secs(), allowed.as_secs()));
        }
        elapsed < allowed
    };
    let verdict = check(&mut Budget::new(u64::MAX).with_time_limit(&has_time));
    progress_done();
    verdict
}

/// The result to print.
struct Report<'v> {
    model: &'v str,
    verdict: &'v Verdict,
    /// An explanation of the verdict, if there is one.
    why: Option<&'v str>,
    anomalies: &'v [Anomaly],
}

/// Prints a verdict.
fn print_report(arguments: &Check, parsed: &ParsedHistory, report: &Report<'_>) -> Result<(), CliError> {
    let Report { model, verdict, why, anomalies } = *report;
    if arguments.json {
        let mut json = to_json(parsed, model, verdict);
        if let Some(why) = why {
            json["why"] = json!(why);
        }
        if parsed.subject == Workload::Of(Object::Transactions) {
            let operation = |index: usize, operation: &Operation| operation_json(index, operation, parsed);
            json["anomalies"] = anomalies::to_json(anomalies, &parsed.history, &operation);
        }
        input::add_notes(&mut json, parsed);
        return print_json(&json);
    }
    let line = |operation: &Operation| format_operation(operation, parsed);
    let anomalies = anomalies::format_text(anomalies, &parsed.history, &line);
    print(&(format_text(parsed, model, verdict, why) + &anomalies + &input::format_notes(parsed)))
}

fn require_applicable_model(subject: Workload, model: Option<Model>) -> Result<(), CliError> {
    let models = Model::for_object(subject.object());
    if model.is_none_or(|model| models.contains(&model)) {
        return Ok(());
    }
    let known = models.iter().copied().map(Model::id).collect::<Vec<_>>().join(", ");
    let (model, object) = (model.map_or("", Model::id), subject.id());
    Err(CliError::new(format!("--model {model}: that is no model of --object {object}; choose one of {known}.")))
}

fn to_json(parsed: &ParsedHistory, model: &str, verdict: &Verdict) -> Json {
    let operations = parsed.history.operations();
    let operation_json = |index: &usize| operation_json(*index, &operations[*index], parsed);
    let all = |indices: &[usize]| indices.iter().map(operation_json).collect();
    let (witness, conflict): (Vec<Json>, Vec<Json>) = match verdict {
        Verdict::Valid { witness } => (witness_json(witness, parsed, &all), Vec::new()),
        Verdict::Invalid { conflict } => (Vec::new(), all(conflict)),
        Verdict::Undecided { .. } => (Vec::new(), Vec::new()),
    };
    let mut json = json!({
        "valid": verdict.is_valid(),
        "model": model,
        "operations": operations.len(),
        "witness": witness,
        "conflict": conflict,
    });
    if let Verdict::Undecided { reason } = verdict {
        json["reason"] = json!(reason.id());
    }
    json
}

/// Converts a witness to JSON: a total order as a list of operations, per-process views as a list of objects.
fn witness_json(witness: &[Witness], parsed: &ParsedHistory, all: &dyn Fn(&[usize]) -> Vec<Json>) -> Vec<Json> {
    match witness {
        [Witness { process: None, order }] => all(order),
        views => {
            let process = |view: &Witness| view.process.map(|process| process_json(process, parsed));
            let view = |view: &Witness| json!({"process": process(view), "order": all(&view.order)});
            views.iter().map(view).collect()
        }
    }
}

/// Returns a process's name or number as in the file.
fn process_json(process: u64, parsed: &ParsedHistory) -> Json {
    parsed.processes.get(&process).map_or(json!(process), |name| json!(name))
}

fn operation_json(index: usize, operation: &Operation, parsed: &ParsedHistory) -> Json {
    let (function, value) = parts(&operation.call, operation.returned());
    let mut json = json!({
        "index": index,
        "process": process_json(operation.process, parsed),
        "f": function,
        "key": value_json(&operation.key),
        "value": value_json(&value),
        "type": if operation.returned().is_some() { "ok" } else { "info" },
        "invoked": operation.invoked_at,
        "ended": operation.ended_at,
    });
    if let (Call::CompareAndSet(..) | Call::Contains(_), Some(result)) = (&operation.call, operation.returned()) {
        json["result"] = value_json(result);
    }
    json
}

/// Explains why a verdict is undecided.
fn describe_reason(reason: Reason) -> &'static str {
    match reason {
        Reason::Empty => "there is nothing to judge",
        Reason::OtherObject => "the model is not about such an object",
        Reason::Budget => "the search was given up",
        Reason::Ambiguous => "several operations can have led to what was seen, in too many ways to try each",
        Reason::NotYet => {
            "the last reads do not agree on what was written, and later ones may; mark reads after which nothing changes \
             with \"final\": true"
        }
    }
}

/// Formats an operation as one line.
fn format_operation(operation: &Operation, parsed: &ParsedHistory) -> String {
    let (function, value) = parts(&operation.call, operation.returned());
    let key = if operation.key == Value::Nil { String::new() } else { format!(" {}", operation.key) };
    let result = match operation.returned() {
        None => "  (unknown)",
        Some(Value::Bool(false)) => "  (no)",
        Some(_) => "",
    };
    format!("  process {:<4} {function}{key} {value}{result}", parsed.process_name(operation.process))
}

fn format_text(parsed: &ParsedHistory, model: &str, verdict: &Verdict, why: Option<&str>) -> String {
    let operations = parsed.history.operations();
    let count = operations.len();
    let mut output = match verdict {
        Verdict::Valid { .. } => format!("valid      {model}, {count} operations\n"),
        Verdict::Invalid { .. } => {
            let why = why.unwrap_or("these contradict each other");
            format!("invalid    not {model}, {count} operations; {why}:\n")
        }
        Verdict::Undecided { reason } => {
            format!("undecided  whether {model}, {count} operations: {}\n", why.unwrap_or(describe_reason(*reason)))
        }
    };
    if let Verdict::Invalid { conflict } = verdict {
        for index in conflict {
            // Writing to a string cannot fail.
            let _ = writeln!(output, "{}", format_operation(&operations[*index], parsed));
        }
    }
    output
}
