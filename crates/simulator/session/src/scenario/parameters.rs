//! Reads and sets parameters by name: those common to all runs, and the protocol's own.

use crate::scenario::{lists, rules};
use crate::words::args::plain;
use crate::{ErrorMessage, SessionError};
use consistory_kernel::{AnyWorld, Edit, MS, PPM, ParameterKind, Setting, Time};
use consistory_protocol_api::notation::{
    NEVER, duration_text, latency_text, parse_latency, parse_ratio, percent_text, setting_text,
};
use consistory_protocol_api::parameter::{Description, Domain, Value, ValueError, limits_text};
use consistory_protocol_api::{AnySetup, AnySpec};
use consistory_scene::{Arg, Text, text};

/// A parameter with its value. For those whose value is a list, see [`lists::ListInfo`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParameterInfo {
    /// Its name in the scenario language, for example `election_timeout`.
    pub name: &'static str,
    /// Its display name.
    pub label: Text,
    /// Its value at the cursor, in the scenario language.
    pub value: String,
    /// The value that the run started with.
    pub at_start: String,
    /// The type and range of its values.
    pub kind: ParameterKind,
    /// Whether it can change during the run. Otherwise a change starts a new run.
    pub live: bool,
}

impl ParameterInfo {
    /// Returns its display name with its value, for use in a sentence.
    pub fn setting(&self) -> Text {
        let choices = if let ParameterKind::Choice(choices) = self.kind { choices } else { &[] };
        let choice = choices.iter().find(|choice| choice.name == self.value);
        let value = choice.map_or_else(
            || Arg::Plain(self.value.trim_start_matches("const:").trim_start_matches("uniform:").to_owned()),
            |choice| Arg::Word(choice.label),
        );
        text!("list.setting", name = self.label.clone(), value)
    }
}

/// Changes applied to a run before it starts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overrides {
    /// Parameter names and values in the scenario language. The last value of a name wins.
    pub settings: Vec<(String, String)>,
    /// The ids of rules to disable, in addition to those that the run disables itself.
    pub mutants: Vec<String>,
    /// The end of the run, in microseconds. Later edits are dropped, and a shorter run is extended.
    pub until: Option<Time>,
}

impl Overrides {
    /// Returns whether the overrides change nothing.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// The maximum number of clients in a run.
pub const CLIENTS_MAX: u16 = 64;

/// The parameters common to all runs.
const COMMON: [&str; 9] =
    ["nodes", "clients", "seed", "latency", "loss", "duplicate", "reorder", "client_retry", "client_give_up"];

/// The range of client timeouts.
const CLIENT_TIMEOUT: ParameterKind = ParameterKind::Duration(MS, NEVER);

/// Sets a parameter before the run starts.
pub fn set(setup: &mut AnySetup, name: &str, value: &str) -> Result<(), SessionError> {
    let bad = |expected| bad_value(name, value, expected);
    match name {
        _ if counts_nodes(setup.spec, name) => {
            let others = if name == "nodes" { 0 } else { setup.spec.control_nodes };
            setup.nodes =
                others + count(name, value, setup.spec.control_nodes + 1 - others, setup.spec.nodes_max - others)?;
        }
        "clients" => setup.clients = count(name, value, 0, clients_max(setup.spec))?,
        "seed" => setup.seed = value.parse().map_err(|_| bad("expected.seed"))?,
        "latency" => setup.network.latency = parse_latency(value).ok_or_else(|| bad("expected.latency"))?,
        "loss" => setup.network.loss = parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?,
        "duplicate" => setup.network.duplicate = parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?,
        "reorder" => setup.network.reorder = parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?,
        "mutant" => rules::set(setup, value)?,
        "client_retry" => setup.policy.retry_after = parse_timeout(value).ok_or_else(|| bad("expected.duration"))?,
        "client_give_up" => {
            setup.policy.give_up_after = parse_timeout(value).ok_or_else(|| bad("expected.duration"))?;
        }
        _ => {
            let (index, parameter) = find(setup.spec, name)?;
            match parse(parameter, value)? {
                Value::Setting(setting) => {
                    setup.spec.parameters()[usize::from(index)].set(&mut setup.config, &setting);
                }
                Value::List(entries) => lists::set(setup, name, &entries)?,
            }
        }
    }
    Ok(())
}

/// Returns whether a protocol's runs have a parameter of this name.
pub(crate) fn has_parameter(spec: &'static AnySpec, name: &str) -> bool {
    COMMON.contains(&name) || counts_nodes(spec, name) || spec.descriptions().any(|parameter| parameter.name == name)
}

/// Applies overrides to the parameters and rules before the run starts, and checks that the parameters fit together.
pub fn replace(setup: &mut AnySetup, overrides: &Overrides) -> Result<(), SessionError> {
    for (name, value) in &overrides.settings {
        set(setup, name, value)?;
    }
    for id in &overrides.mutants {
        rules::set(setup, id)?;
    }
    lists::check(setup)
}

/// Returns the edit that changes a parameter while the run is in progress.
pub(crate) fn live_edit(spec: &'static AnySpec, name: &str, value: &str) -> Result<Edit, SessionError> {
    let bad = |expected| bad_value(name, value, expected);
    match name {
        "latency" => Ok(Edit::Latency(parse_latency(value).ok_or_else(|| bad("expected.latency"))?)),
        "loss" => Ok(Edit::Loss(parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?)),
        "duplicate" => Ok(Edit::Duplication(parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?)),
        "reorder" => Ok(Edit::Reordering(parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?)),
        _ if counts_nodes(spec, name) || lists::find(spec, name).is_some() => Err(fixed_parameter(name)),
        "clients" | "seed" | "client_retry" | "client_give_up" => Err(fixed_parameter(name)),
        _ => {
            let (index, parameter) = find(spec, name)?;
            match parse(parameter, value)? {
                Value::Setting(setting) if parameter.is_live => Ok(Edit::Tune(index, setting)),
                Value::Setting(_) | Value::List(_) => Err(fixed_parameter(name)),
            }
        }
    }
}

/// Returns the name and the translation key of the cluster-size parameter. `servers` excludes control nodes.
pub(super) fn size_name(spec: &AnySpec) -> (&'static str, &'static str) {
    if spec.control_nodes == 0 { ("nodes", "parameter.nodes") } else { ("servers", "parameter.servers") }
}

fn counts_nodes(spec: &AnySpec, name: &str) -> bool {
    name == "nodes" || name == size_name(spec).0
}

fn clients_max(spec: &AnySpec) -> u16 {
    if spec.has_clients() { CLIENTS_MAX } else { 0 }
}

fn fixed_parameter(name: &str) -> SessionError {
    SessionError::new(ErrorMessage::FixedParameter.with("name", name))
}

/// Finds one of the protocol's own parameters by name, and returns it with its index.
fn find(spec: &'static AnySpec, name: &str) -> Result<(u8, Description), SessionError> {
    (0..=u8::MAX).zip(spec.descriptions()).find(|(_, parameter)| parameter.name == name).ok_or_else(|| {
        let text = ErrorMessage::UnknownParameter.with("name", name);
        SessionError::new(text.with("known", Arg::Plain(known_names(spec))))
    })
}

fn parse(parameter: Description, value: &str) -> Result<Value, SessionError> {
    parameter.domain.parse(value).map_err(|error| match error {
        ValueError::Malformed => bad_value(parameter.name, value, expected(parameter.domain)),
        ValueError::OutOfRange { limits } => out_of_range(parameter.name, value, limits),
    })
}

/// Returns the translation key that describes the form of a domain's values.
fn expected(domain: Domain) -> &'static str {
    match domain {
        Domain::Setting(ParameterKind::Number(..)) => "expected.number",
        Domain::Setting(ParameterKind::Duration(..)) => "expected.duration",
        Domain::Setting(ParameterKind::Range(..)) => "expected.range",
        Domain::Setting(ParameterKind::Ratio(_)) => "expected.ratio",
        Domain::Setting(ParameterKind::Latency) => "expected.latency",
        Domain::List(_) => "expected.list",
        _ => "expected.choice",
    }
}

fn known_names(spec: &'static AnySpec) -> String {
    let common = COMMON.into_iter().chain((spec.control_nodes > 0).then_some("servers"));
    common.chain(spec.descriptions().map(|parameter| parameter.name)).collect::<Vec<_>>().join(", ")
}

/// Returns the names and values of the parameters that differ from the protocol's defaults, and always the seed.
pub fn differences(setup: &AnySetup) -> Vec<(&'static str, String)> {
    let defaults = values(&setup.spec.defaults());
    let differ = |((name, value), (_, default)): ((&'static str, String), (&'static str, String))| {
        (value != default || name == "seed").then_some((name, value))
    };
    values(setup).into_iter().zip(defaults).filter_map(differ).collect()
}

/// Returns the name and value of every parameter.
pub fn values(setup: &AnySetup) -> Vec<(&'static str, String)> {
    let mut values = vec![
        (size_name(setup.spec).0, (setup.nodes - setup.spec.control_nodes).to_string()),
        ("clients", setup.clients.to_string()),
        ("seed", setup.seed.to_string()),
        ("latency", latency_text(&setup.network.latency)),
        ("loss", percent_text(setup.network.loss)),
        ("duplicate", percent_text(setup.network.duplicate)),
        ("reorder", percent_text(setup.network.reorder)),
        ("client_retry", duration_text(setup.policy.retry_after)),
        ("client_give_up", duration_text(setup.policy.give_up_after)),
    ];
    for parameter in setup.spec.parameters() {
        values.push((parameter.name, value_text(parameter.kind, &parameter.get(&setup.config))));
    }
    values.extend(lists::describe(setup).iter().map(|list| (list.parameter.name, list.value())));
    values
}

/// Returns every parameter with its type, its initial value and its value in `world`, except the lists and the
/// parameters that they determine.
pub fn describe(setup: &AnySetup, world: &AnyWorld) -> Vec<ParameterInfo> {
    let start = values(setup);
    let info = |name, label, kind, now: Option<String>| {
        let at_start =
            start.iter().find(|(candidate, _)| *candidate == name).map(|(_, value)| value.clone()).unwrap_or_default();
        let live = now.is_some();
        let value = now.unwrap_or_else(|| at_start.clone());
        ParameterInfo { name, label: Text::key(label), kind, live, value, at_start }
    };
    let fixed = |name, label, kind| info(name, label, kind, None);
    let live = |name, label, now, kind| info(name, label, kind, Some(now));
    let network = world.network();
    let mut infos = vec![
        live("latency", "parameter.latency", latency_text(&network.latency), ParameterKind::Latency),
        live("loss", "parameter.loss", percent_text(network.loss), ParameterKind::Ratio(PPM)),
        live("duplicate", "parameter.duplicate", percent_text(network.duplicate), ParameterKind::Ratio(PPM)),
        live("reorder", "parameter.reorder", percent_text(network.reorder), ParameterKind::Ratio(PPM)),
    ];
    infos.extend(setup.spec.parameters().iter().map(|parameter| {
        let now = parameter.live.then(|| value_text(parameter.kind, &parameter.get(&world.any_config())));
        info(parameter.name, parameter.label, parameter.kind, now)
    }));
    let nodes = ParameterKind::Number(1, u32::from(setup.spec.nodes_max - setup.spec.control_nodes));
    let (size, size_label) = size_name(setup.spec);
    let clients = ParameterKind::Number(0, u32::from(clients_max(setup.spec)));
    let timeout_type = CLIENT_TIMEOUT;
    infos.extend([
        fixed(size, size_label, nodes),
        fixed("clients", "parameter.clients", clients),
        fixed("seed", "parameter.seed", ParameterKind::Number(0, u32::MAX)),
        fixed("client_retry", "parameter.client_retry", timeout_type),
        fixed("client_give_up", "parameter.client_give_up", timeout_type),
    ]);
    for (name, _) in lists::describe(setup).iter().filter_map(lists::ListInfo::determined) {
        infos.retain(|info| info.name != name);
    }
    infos.retain(|info| setup.spec.has_clients() || !info.name.starts_with("client"));
    infos
}

/// Formats the value of one of the protocol's own parameters in the scenario language.
pub fn value_text(kind: ParameterKind, setting: &Setting) -> String {
    match (kind, setting) {
        (ParameterKind::Choice(choices), Setting::Number(index)) => {
            choices.get(*index as usize).map_or("?", |choice| choice.name).to_owned()
        }
        (_, setting) => setting_text(setting),
    }
}

/// Parses a number of processes. The error gives the limits, even for a value that is not a number.
fn count(name: &str, value: &str, min: u16, max: u16) -> Result<u16, SessionError> {
    let kind = ParameterKind::Number(min.into(), max.into());
    let count = Domain::Setting(kind).parse(value).ok().and_then(|count| u16::try_from(count.number()?).ok());
    count.ok_or_else(|| out_of_range(name, value, limits_text(kind)))
}

fn parse_timeout(value: &str) -> Option<Time> {
    if value == "never" {
        return Some(NEVER);
    }
    let Ok(Value::Setting(Setting::Duration(time))) = Domain::Setting(CLIENT_TIMEOUT).parse(value) else { return None };
    Some(time)
}

fn out_of_range(name: &str, value: &str, limits: String) -> SessionError {
    SessionError::new(text!(ErrorMessage::ValueOutOfRange.key(), name = plain(name), value = plain(value), limits))
}

fn bad_value(name: &str, value: &str, expected: &'static str) -> SessionError {
    let text = ErrorMessage::MalformedValue.with("name", name).with("value", plain(value));
    SessionError::new(text.with("expected", Arg::Word(expected)))
}
