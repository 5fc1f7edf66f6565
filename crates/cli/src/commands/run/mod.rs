//! `consistory run` and `consistory transcript`.

mod text;

use super::{grade, orders, sql};
use crate::arguments::{Run, Scenario};
use crate::output::{
    CliError, Status, describe_problem, escape_json, in_english, note_problem, number, print, print_json,
    setting_warnings,
};
use crate::progress::Progress;
use crate::{halt, history, script, source};
use consistory_kernel::ProcessId;
use consistory_protocol_api::notation::duration_text;
use consistory_scene::{Arg, CheckState, Field};
use consistory_session::export::Format;
use consistory_session::scenario::{self, CustomText, Expectations, is_undecided};
use consistory_session::views::halt::Halt;
use consistory_session::views::metrics::{Measurement, measure};
use consistory_session::words::{Language, sentence};
use consistory_session::{LiveRun, Opened, Session, SessionError, ViewState, codec, open_run, open_with};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::io::IsTerminal;
use std::path::Path;

/// The note for `--enforce-expectations` on a run that has no expectations, and so could never fail.
pub(super) const NO_EXPECTATIONS: &str = "The scenario has no `expect` statement to enforce. A share link keeps none.";

pub(crate) fn execute(arguments: &Run) -> Result<Status, CliError> {
    if arguments.all_orders {
        return orders::execute(arguments);
    }
    if grade::is_requested(arguments) {
        return grade::execute_run(arguments);
    }
    let loaded = source::locate(&arguments.options.scenario.name)?;
    let overrides = source::run_overrides(&arguments.options);
    let progress = Progress::spinner("running");
    let opened = match script::text_of(&loaded) {
        Some(script) => sql::run(script, &overrides).map(|(opened, results)| (opened, Some(results))),
        None => open_run(loaded.source(), &overrides).map(|opened| (opened, None)),
    };
    let located = |problem| loaded.error_for(&problem, &overrides);
    let (Opened { session: mut run, notice, .. }, results) = opened.map_err(located)?;
    if arguments.trace.is_some() {
        Format::Trace.check(&run).map_err(located)?;
    }
    let halt = halt::seek_end(&mut run);
    if let Some(path) = &arguments.trace {
        write(path, &(&run as &dyn Session).trace())?;
    }
    if let Some(path) = &arguments.history {
        write(path, &history::lines(run.timeline()))?;
    }
    let (mut value, status) = report(arguments, &run, halt, notice.as_ref());
    let text = match results {
        Some(results) => {
            value["sql"] = results.value;
            results.text + &text::ending(&value)
        }
        None if std::io::stdout().is_terminal() => text::for_terminal(&value, &run),
        None => text::for_pipe(&value, &run),
    };
    drop(progress);
    if arguments.json {
        print_json(&value)?;
    } else {
        print(&text)?;
    }
    Ok(status)
}

pub(crate) fn transcript(arguments: &Scenario) -> Result<Status, CliError> {
    let overrides = source::overrides(arguments);
    let loaded = source::load_for(&arguments.name, &overrides)?;
    let progress = Progress::spinner("running");
    let Opened { mut session, notice, .. } =
        open_with(loaded.source(), &overrides).map_err(|problem| loaded.error_for(&problem, &overrides))?;
    let halt = halt::seek_end(&mut *session);
    let text = session.transcript();
    drop(progress);
    print(&text)?;
    note_problem(notice.as_ref());
    source::warn_about_run(session);
    Ok(halt::report(halt))
}

fn write(path: &Path, text: &str) -> Result<(), CliError> {
    std::fs::write(path, &*escape_json(text)).map_err(|error| CliError::io(path, &error))
}

/// Returns the summary of a run with its notes, and the exit status.
fn report(arguments: &Run, run: &LiveRun, halt: Option<Halt>, notice: Option<&SessionError>) -> (Value, Status) {
    let expectations = run.expectations();
    let is_enforced = arguments.enforce_expectations || !expectations.is_overridden;
    let mut notes: Vec<String> = halt.map(halt::describe).into_iter().collect();
    notes.extend(notice.map(describe_problem).or_else(|| skipped_note(run)));
    notes.extend(expectation_notes(expectations, is_enforced));
    let has_nothing_to_enforce = arguments.enforce_expectations && expectations.count == 0;
    if has_nothing_to_enforce {
        notes.push(NO_EXPECTATIONS.to_owned());
    }
    notes.extend(assumption_notes(run));
    notes.extend(setting_warnings(&(run as &dyn Session).setting_notices()));
    let link = (run as &dyn Session).checked_link(ViewState::default(), codec());
    let link = link.inspect_err(|problem| notes.push(describe_problem(problem))).ok();
    let is_met = !is_enforced || (expectations.unmet.is_empty() && expectations.unreached.is_empty());
    let is_only_undecided =
        expectations.unreached.is_empty() && expectations.unmet.iter().all(|unmet| is_undecided(&unmet.text));
    let status = if !run.findings().is_empty() || halt.is_some() || !(is_met || is_only_undecided) {
        Status::Violated
    } else if !is_met || has_nothing_to_enforce {
        Status::Undecided
    } else {
        Status::Success
    };
    (summary(run, halt, link.as_deref(), &notes), status)
}

/// Names the first action that did not apply, as happens when a link is replayed with another seed.
pub(super) fn skipped_note(run: &LiveRun) -> Option<String> {
    let skipped = run.timeline().skipped();
    let first = skipped.first()?;
    let statement = scenario::statement(run.setup(), first.edit);
    let time = duration_text(first.moment.time);
    let count = skipped.len();
    Some(format!("Actions that did not apply and were skipped: {count}, starting with “{statement}” at {time}."))
}

/// Names the assumptions that the run had broken when it violated a property, each once, and the properties that it
/// does not promise.
fn assumption_notes(run: &LiveRun) -> Vec<String> {
    let mut properties = BTreeMap::<String, Vec<&str>>::new();
    let mut unpromised = Vec::new();
    for check in run.checks() {
        if check.state == CheckState::NotPromised {
            unpromised.push(check.id);
        } else if let CheckState::Violated { .. } = check.state
            && let Some(assumption) = check.beyond
        {
            properties.entry(in_english(&assumption)).or_default().push(check.id);
        }
    }
    let describe = |(assumption, ids): (String, Vec<&str>)| {
        format!("The run is outside the protocol's assumptions for {}. {assumption}", ids.join(", "))
    };
    let unpromised = (!unpromised.is_empty()).then(|| format!("Not promised in this run: {}.", unpromised.join(", ")));
    properties.into_iter().map(describe).chain(unpromised).collect()
}

/// Describes the expectations that were skipped, not met or not reached.
fn expectation_notes(expectations: &Expectations, is_enforced: bool) -> Vec<String> {
    let mut notes: Vec<String> = expectations.unmet.iter().map(describe_problem).collect();
    match expectations.unreached.as_slice() {
        [] => {}
        [line] => notes.push(format!("The run ended before the expectation on line {line}.")),
        lines @ [first, ..] => {
            notes.push(format!("The run ended before {} expectations, from line {first} on.", lines.len()));
        }
    }
    if is_enforced || (expectations.count == 0 && notes.is_empty()) {
        return notes;
    }
    let skipped = "The scenario's expectations were skipped, because its seed, parameters, mutants or end time are \
                   overridden; pass --enforce-expectations to enforce them.";
    std::iter::once(skipped.to_owned()).chain(notes.iter().map(|note| format!("Not enforced: {note}"))).collect()
}

/// Summarises a run whose cursor is at the end of what it simulated.
fn summary(run: &LiveRun, halt: Option<Halt>, link: Option<&str>, remarks: &[String]) -> Value {
    let world = run.timeline().world();
    let counters = world.counters();
    let name = |id: ProcessId| run.setup().spec.names_of(world).name(id);
    let findings = run.findings().into_iter().map(|finding| {
        let nodes: Vec<String> = finding.nodes.iter().map(|id| name(*id)).collect();
        json!({"property": finding.property, "at_us": finding.time, "nodes": nodes})
    });
    let nodes = (0..world.node_count()).map(|node| self::node(run, ProcessId(node)));
    let mut value = json!({
        "protocol": run.setup().spec.id,
        "seed": run.seed(),
        "until_us": world.time(),
        "events": world.steps().0,
        "sent": counters.sent,
        "delivered": counters.delivered,
        "dropped": counters.dropped,
        "digest": format!("{:016x}", world.digest()),
        "findings": findings.collect::<Vec<_>>(),
        "nodes": nodes.collect::<Vec<_>>(),
        "metrics": metrics(&measure(run.timeline())),
        "link": link,
    });
    if let Some(title) = run.story().title.filter(CustomText::is_custom) {
        value["title"] = json!(sentence(Language::English, &title, &name));
    }
    if !remarks.is_empty() {
        value["notes"] = json!(remarks);
    }
    if let Some(halt) = halt {
        value["halted"] = json!(halt.limit);
    }
    value
}

/// Converts the metrics to JSON. A metric with several values in one run is averaged; a sweep pools them instead.
fn metrics(measured: &[Measurement]) -> Map<String, Value> {
    let value = |measured: &Measurement| {
        let count = u32::try_from(measured.values.len()).unwrap_or(u32::MAX);
        let mean = measured.values.iter().sum::<f64>() / f64::from(count);
        if count == 0 { Value::Null } else { number(mean) }
    };
    measured.iter().map(|measured| (measured.name.to_owned(), value(measured))).collect()
}

fn node(run: &LiveRun, id: ProcessId) -> Value {
    let world = run.timeline().world();
    let node = run.setup().spec.inspector().node_fields(world, id);
    let named = |id: ProcessId| run.setup().spec.names_of(world).name(id);
    let entry = |field| (field_name(run.setup().spec.id, field), field_value(field, &named));
    let fields: Map<String, Value> = node.iter().flatten().map(entry).collect();
    json!({"id": named(id), "up": node.is_some(), "fields": fields})
}

/// Derives a JSON field name: `raft.field.voted_for` becomes `voted_for`, and `raft.timer.election` becomes
/// `timer_election`.
fn field_name(protocol: &str, field: &Field) -> String {
    let key = field.name.key;
    // A user-chosen name, such as a key in a store.
    if field.name.is_plain()
        && let Some(Arg::Plain(name)) = field.name.arg("text")
    {
        return name.clone();
    }
    let suffix = key.strip_prefix(protocol).map_or(key, |rest| rest.trim_start_matches('.'));
    suffix.strip_prefix("field.").unwrap_or(suffix).replace(['.', '-'], "_")
}

fn field_value(field: &Field, name: &dyn Fn(ProcessId) -> String) -> Value {
    let text = sentence(Language::English, &field.value, name);
    match text.parse::<i64>() {
        Ok(number) => json!(number),
        Err(_) if text == "–" => Value::Null,
        Err(_) => json!(text),
    }
}
