//! `consistory model-check`: bounded model checking of abstract models and of protocol implementations.

use crate::arguments::Explore as Arguments;
use crate::output::{self, CliError, Status, in_english, number, plain, print, print_json};
use crate::{progress, protocols};
use consistory_lab::explore::models::{MODELS, ModelInfo, Parameter, Values};
use consistory_lab::explore::{
    Bounds, Exploration, Progress, ProtocolExploration, Violation, explore_protocol, restriction,
};
use consistory_lab::share_link;
use consistory_protocol_api::{AnySetup, AnySpec};
use consistory_session::protocol_ids;
use consistory_session::scenario::{assignments, parameters, setting_notices};
use serde_json::{Value, json};
use std::time::Instant;

/// The default limit on distinct states. At this size each takes 26 bytes, plus the queue of unexplored ones.
const DEFAULT_STATES_MAX: u32 = 40_000_000;

/// The prefix that selects a protocol over a model with the same id.
const PROTOCOL_PREFIX: &str = "protocol:";

/// The limit on distinct states for a protocol implementation, whose states are much larger.
const PROTOCOL_STATES_MAX: u32 = 2_000_000;

/// What a search covers.
struct Scope {
    /// The names and values of the settings that limit it.
    bounds: Vec<(&'static str, u32)>,
    has_mutant: bool,
}

pub(crate) fn execute(arguments: &Arguments) -> Result<Status, CliError> {
    let id = arguments.model.as_str();
    if let Some(model) = MODELS.into_iter().find(|model| model.id == id) {
        return explore_model(model, arguments);
    }
    let protocol = id.strip_prefix(PROTOCOL_PREFIX).unwrap_or(id);
    let known = MODELS.iter().map(|model| model.id).chain(protocol_ids());
    let unknown = || CliError::unknown(&format!("MODEL {id}"), "model or protocol", known);
    run_protocol(protocols::find(protocol).ok_or_else(unknown)?, arguments)
}

fn explore_model(model: &ModelInfo, arguments: &Arguments) -> Result<Status, CliError> {
    let mut settings = model.defaults();
    for (name, value) in &arguments.settings {
        let set = settings.set(name, value);
        set.map_err(|error| CliError::new(format!("--set {name}={value}: {error}")))?;
    }
    let mut scope = Scope { bounds: Vec::new(), has_mutant: false };
    for parameter in model.parameters {
        let value = settings.number(parameter.name);
        match parameter.values {
            Values::Number { .. } => scope.bounds.push((parameter.name, value)),
            Values::Choice(_) => scope.has_mutant |= parameter.name == "mutant" && value > 0,
        }
    }
    report(arguments, &scope, |max_states, on_progress| (model.explore(&settings, max_states, on_progress), None))
}

/// Explores a protocol implementation.
fn run_protocol(spec: &'static AnySpec, arguments: &Arguments) -> Result<Status, CliError> {
    let (bounds, setup) = apply_settings(spec, arguments)?;
    output::warn_about_settings(&setting_notices(&setup, std::iter::empty()));
    if let Some(restriction) = restriction(spec) {
        output::note(restriction);
    }
    let Bounds { timeouts, crashes, operations, messages } = bounds;
    let scope = Scope {
        bounds: vec![
            ("nodes", setup.nodes.into()),
            ("clients", setup.clients.into()),
            ("operations", operations.into()),
            ("timeouts", timeouts.into()),
            ("crashes", crashes.into()),
            ("messages", messages.into()),
        ],
        has_mutant: setup.mutants != 0,
    };
    report(arguments, &scope, |max_states, on_progress| {
        let ProtocolExploration { explored, scenario } =
            explore_protocol(setup, bounds, max_states.min(PROTOCOL_STATES_MAX), on_progress);
        (explored, scenario)
    })
}

/// Applies the `--set` arguments, which name bounds, `mutant`, or run parameters.
fn apply_settings(spec: &'static AnySpec, arguments: &Arguments) -> Result<(Bounds, AnySetup), CliError> {
    let mut bounds = Bounds::default();
    let mut setup = spec.defaults();
    // Most bugs show up in the smallest cluster that has majorities.
    setup.nodes = setup.nodes.min(3.max(spec.control_nodes + 2));
    setup.clients = u16::from(spec.has_clients());
    for (name, value) in &arguments.settings {
        let invalid = |fix: &str| CliError::new(format!("--set {name}={value}: {fix}"));
        let number = |max: u16| {
            let number = value.parse::<u16>().ok().filter(|number| *number <= max);
            number.ok_or_else(|| invalid(&format!("expected an integer from 0 to {max}.")))
        };
        let small = |max: u16| number(max).map(|number| u8::try_from(number).unwrap_or(u8::MAX));
        match name.as_str() {
            "timeouts" => bounds.timeouts = small(20)?,
            "crashes" => bounds.crashes = small(20)?,
            "operations" => bounds.operations = small(20)?,
            "messages" => bounds.messages = number(1_000)?,
            "mutant" => {
                let known = || spec.mutants.iter().map(|mutant| mutant.id);
                let unknown = || CliError::unknown(&format!("--set {name}={value}"), "mutant", known());
                setup.mutants |= 1 << known().position(|id| id == value).ok_or_else(unknown)?;
            }
            _ => parameters::set(&mut setup, name, value).map_err(|problem| {
                let message = in_english(&problem.text);
                invalid(&format!("{message} Also accepted: timeouts, crashes, operations, messages, mutant."))
            })?,
        }
    }
    Ok((bounds, setup))
}

/// Runs `explore` with a progress display, and prints the result.
fn report(
    arguments: &Arguments,
    scope: &Scope,
    explore: impl FnOnce(u32, &mut dyn FnMut(Progress) -> bool) -> (Exploration, Option<String>),
) -> Result<Status, CliError> {
    let started = Instant::now();
    let spinner = progress::Progress::spinner("checking");
    let (explored, scenario) = explore(arguments.max_states.unwrap_or(DEFAULT_STATES_MAX), &mut |progress| {
        let Progress { distinct, queue, depth } = progress;
        spinner.describe(format!("{distinct} states, {queue} queued, depth {depth}"));
        true
    });
    let seconds = started.elapsed().as_secs_f64();
    drop(spinner);
    if arguments.json {
        print_json(&to_json(&explored, scope, scenario.as_deref(), seconds))?;
    } else {
        print(&(format_text(&explored, scope) + &scenario.map(|text| format!("\n{text}")).unwrap_or_default()))?;
    }
    Ok(status(&explored, scope))
}

fn status(explored: &Exploration, scope: &Scope) -> Status {
    if !explored.findings.is_empty() {
        Status::Violated
    } else if doubt(explored, scope).is_none() {
        Status::Success
    } else {
        Status::Undecided
    }
}

/// Says why it is inconclusive if the search has found no violation.
fn doubt(explored: &Exploration, scope: &Scope) -> Option<&'static str> {
    if !explored.complete {
        Some("some states were not expanded, because of --max-states or the bound `messages`")
    } else if explored.checked.is_empty() {
        Some("there is no invariant to check")
    } else if scope.has_mutant {
        Some("the mutant's bug may need larger bounds. Raise them with --set")
    } else {
        None
    }
}

fn to_json(explored: &Exploration, scope: &Scope, scenario: Option<&str>, seconds: f64) -> Value {
    let finding = |finding: &Violation| {
        let mut object = json!({
            "property": finding.property,
            "kind": "always",
            "length": finding.length,
            "trace": finding.trace,
            "state": finding.state,
        });
        // An abstract model has no scenario to replay.
        if let Some(text) = scenario {
            object["scenario"] = json!(text);
            object["link"] = json!(crate::source::link_or_note(share_link(text)));
        }
        object
    };
    json!({
        "distinct": explored.distinct,
        "generated": explored.generated,
        "depth": explored.depth,
        "complete": explored.complete,
        "findings": explored.findings.iter().map(finding).collect::<Vec<_>>(),
        "seconds": number((seconds * 1_000.0).round() / 1_000.0),
        "reached": explored.reached,
        "unreached": explored.unreached,
        "outside": explored.outside,
        "bounds": scope.bounds.iter().copied().collect::<Value>(),
        "checked": explored.checked,
    })
}

fn format_text(explored: &Exploration, scope: &Scope) -> String {
    let Exploration { distinct, generated, depth, .. } = explored;
    let extent = if explored.complete { "search complete within the bounds" } else { "search incomplete" };
    let mut lines = vec![format!("{distinct} distinct states, {generated} generated, depth {depth}: {extent}.")];
    lines.push(format!("Bounds: {}.", assignments(&scope.bounds)));
    if !explored.checked.is_empty() {
        lines.push(format!("Invariants checked: {}.", explored.checked.join(", ")));
    }
    lines.extend(explored.reached.iter().map(|id| format!("{id} was reached.")));
    lines.extend(explored.unreached.iter().map(|id| format!("{id} was not reached.")));
    for finding in &explored.findings {
        lines.push(format!("\n{} is violated after {} steps:\n", finding.property, finding.length));
        lines.extend(finding.trace.iter().chain([&finding.state]).cloned());
    }
    let doubt = doubt(explored, scope).filter(|_| explored.findings.is_empty());
    lines.extend(doubt.map(|doubt| format!("Undecided: no violation was found, but {doubt}.")));
    lines.join("\n") + "\n"
}

/// Describes the models for `consistory list`.
pub(crate) fn models() -> Vec<Value> {
    let model = |model: &ModelInfo| {
        let parameters = model.parameters.iter().map(parameter).collect::<Vec<_>>();
        json!({"id": model.id, "title": model.title, "params": parameters})
    };
    MODELS.into_iter().map(model).collect()
}

/// Describes a parameter. Its default is in the syntax of `--set`.
fn parameter(parameter: &Parameter) -> Value {
    let name = parameter.name;
    match parameter.values {
        Values::Number { min, max, default } => {
            json!({"name": name, "kind": "number", "default": default.to_string(), "unit": "", "min": min, "max": max})
        }
        Values::Choice(words) => {
            json!({"name": name, "kind": "choice", "default": words[0], "unit": "", "choices": words})
        }
    }
}

/// Formats an entry of [`models`] as text.
pub(crate) fn format_model(model: &Value) -> String {
    let line = |parameter: &Value| {
        let limits = match parameter["choices"].as_array() {
            Some(words) => words.iter().map(plain).collect::<Vec<_>>().join(", "),
            None => format!("{} to {}", parameter["min"], parameter["max"]),
        };
        format!("    {}={} ({limits})\n", plain(&parameter["name"]), plain(&parameter["default"]))
    };
    let lines: String = model["params"].as_array().into_iter().flatten().map(line).collect();
    format!("{}  {}\n  parameters\n{lines}", plain(&model["id"]), plain(&model["title"]))
}
