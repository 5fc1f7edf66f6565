//! `consistory list`: describes the protocols and models.

use super::explore;
use crate::arguments::List;
use crate::output::{CliError, Status, print, print_json};
use crate::protocols;
use consistory_kernel::{Journal, ParameterKind};
use consistory_protocol_api::AnySpec;
use consistory_scene::{Expectation, Text};
use consistory_session::scenario::{lists, parameters};
use consistory_session::views::metrics::COMMON;
use consistory_session::words::{Language, sentence};
use consistory_session::{ListInfo, ParameterInfo, gallery};
use serde_json::{Value, json};

pub(crate) fn execute(arguments: &List) -> Result<Status, CliError> {
    let protocols: Vec<Value> = protocols::all().map(describe).collect();
    let models = explore::models();
    if arguments.json {
        print_json(&json!({"protocols": protocols, "models": models}))?;
    } else {
        let sections = protocols.iter().map(format_text).chain(models.iter().map(explore::format_model));
        print(&sections.collect::<Vec<_>>().join("\n"))?;
    }
    Ok(Status::Success)
}

fn describe(spec: &'static AnySpec) -> Value {
    let title = |language| sentence(language, &Text::key(spec.title), &|id| id.to_string());
    let setup = spec.defaults();
    let world = setup.world(&mut Journal::disabled()).expect("a protocol can run with its defaults");
    let infos = parameters::describe(&setup, &world);
    let properties =
        spec.properties.iter().map(|property| json!({"id": property.id, "expect": expect(property.expectation)}));
    let mutants = spec.mutants.iter().map(|mutant| json!({"id": mutant.id, "breaks": mutant.breaks}));
    let scenarios = gallery().iter().filter(|item| item.protocol == spec.id).map(|item| item.id);
    let metrics = COMMON.into_iter().chain(spec.inspector().metric_names());
    let metrics = metrics.chain(spec.inspector().figures(&world).into_iter().map(|figure| figure.id));
    json!({
        "id": spec.id,
        "title": {"en": title(Language::English), "zh": title(Language::Chinese)},
        "params": infos.iter().map(parameter).chain(lists::describe(&setup).iter().map(list_parameter)).collect::<Vec<_>>(),
        "properties": properties.collect::<Vec<_>>(),
        "mutants": mutants.collect::<Vec<_>>(),
        "scenarios": scenarios.collect::<Vec<_>>(),
        "metrics": metrics.collect::<Vec<_>>(),
    })
}

fn expect(expectation: Expectation) -> &'static str {
    match expectation {
        Expectation::Always => "always",
        Expectation::Sometimes => "sometimes",
        Expectation::Eventually => "eventually",
    }
}

/// Describes a parameter. Its default is in the syntax of `--set`, including the unit.
fn parameter(info: &ParameterInfo) -> Value {
    let (kind, unit) = match info.kind {
        ParameterKind::Number(..) => ("number", ""),
        ParameterKind::Ratio(_) => ("ratio", "%"),
        ParameterKind::Duration(..) => ("duration", "ms"),
        ParameterKind::Range(..) => ("range", "ms"),
        ParameterKind::Latency => ("distribution", "ms"),
        ParameterKind::Choice(_) => ("choice", ""),
    };
    json!({"name": info.name, "kind": kind, "default": info.value, "unit": unit})
}

fn list_parameter(info: &ListInfo) -> Value {
    json!({"name": info.parameter.name, "kind": "list", "default": info.value(), "unit": ""})
}

fn format_text(protocol: &Value) -> String {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let section = |name: &str, key: &str, line: &dyn Fn(&Value) -> String| {
        let lines = protocol[key].as_array().into_iter().flatten().map(|value| format!("    {}\n", line(value)));
        format!("  {name}\n{}", lines.collect::<Vec<_>>().concat())
    };
    let pair = |one: &'static str, between: &'static str, other: &'static str| {
        move |value: &Value| format!("{}{between}{}", text(&value[one]), text(&value[other]))
    };
    format!("{}  {}\n", text(&protocol["id"]), text(&protocol["title"]["en"]))
        + &section("parameters", "params", &pair("name", "=", "default"))
        + &section("properties", "properties", &pair("id", ", ", "expect"))
        + &section("mutants", "mutants", &pair("id", ", violates ", "breaks"))
        + &section("scenarios", "scenarios", &text)
        + &section("metrics", "metrics", &text)
}
