//! Reads and sets parameters by name: those common to all runs, and the protocol's own.

use crate::error::Problem;
use crate::scenario::rules;
use consistory_kernel::{AnyWorld, Choice, Edit, Latency, MS, PPM, ParameterKind, Ppm, Setting, Time};
use consistory_protocols::script::{
    duration_text, latency_text, parse_duration, parse_latency, parse_own_latency, parse_range, parse_ratio,
    percent_text, setting_text,
};
use consistory_protocols::{AnySetup, AnySpec};
use consistory_scene::{Arg, Text};

/// A parameter with its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dial {
    /// Its name in the scenario language, for example `election_timeout`.
    pub name: &'static str,
    /// Its display name.
    pub label: Text,
    /// Its value at the cursor, in the scenario language.
    pub value: String,
    /// The value that the run started with.
    pub at_start: String,
    /// The type and range of its values.
    pub kind: DialKind,
    /// Whether it can change during the run. Otherwise a change starts a new run.
    pub live: bool,
}

/// The type of a parameter's values, with their range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DialKind {
    /// One of several named choices.
    Choice {
        /// The choices.
        choices: &'static [Choice],
    },
    /// An integer in a range.
    Number {
        /// The minimum.
        min: u32,
        /// The maximum.
        max: u32,
    },
    /// A probability, as parts per million.
    Ratio {
        /// The maximum.
        max: Ppm,
    },
    /// A duration in microseconds.
    Duration {
        /// The minimum.
        min: Time,
        /// The maximum.
        max: Time,
    },
    /// A range of durations in microseconds.
    Range {
        /// The minimum.
        min: Time,
        /// The maximum.
        max: Time,
    },
    /// A latency distribution.
    Latency,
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

/// The range of client timeouts, in microseconds.
const PATIENCE: (Time, Time) = (MS, 600_000 * MS);

/// Sets a parameter before the run starts.
pub fn set(setup: &mut AnySetup, name: &str, value: &str) -> Result<(), Problem> {
    let bad = |expected| bad_value(name, value, expected);
    match name {
        _ if counts_nodes(setup.spec, name) => {
            let others = if name == "nodes" { 0 } else { setup.spec.staff };
            let (least, most) = (setup.spec.staff + 1 - others, setup.spec.nodes_max - others);
            setup.nodes = others + count(value, least, most).ok_or_else(|| out_of_range(name, value, least, most))?;
        }
        "clients" => {
            let most = clients_max(setup.spec);
            setup.clients = count(value, 0, most).ok_or_else(|| out_of_range(name, value, 0, most))?;
        }
        "seed" => setup.seed = value.parse().map_err(|_| bad("expected.seed"))?,
        "latency" => setup.network.latency = parse_latency(value).ok_or_else(|| bad("expected.latency"))?,
        "loss" => setup.network.loss = parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?,
        "duplicate" => setup.network.duplicate = parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?,
        "reorder" => setup.network.reorder = parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?,
        "mutant" => rules::set(setup, value)?,
        "client_retry" => setup.policy.retry_after = patience(value).ok_or_else(|| bad("expected.duration"))?,
        "client_give_up" => setup.policy.give_up_after = patience(value).ok_or_else(|| bad("expected.duration"))?,
        _ => {
            let (number, setting) = own(setup.spec, name, value)?;
            setup.spec.parameters()[usize::from(number)].set(&mut setup.config, &setting);
        }
    }
    Ok(())
}

/// Returns whether a protocol's runs have a parameter of this name.
pub(crate) fn knows(spec: &'static AnySpec, name: &str) -> bool {
    COMMON.contains(&name)
        || counts_nodes(spec, name)
        || spec.parameters().iter().any(|parameter| parameter.name == name)
}

/// Applies overrides to the parameters and rules before the run starts.
pub(crate) fn replace(setup: &mut AnySetup, overrides: &Overrides) -> Result<(), Problem> {
    for (name, value) in &overrides.settings {
        set(setup, name, value)?;
    }
    for id in &overrides.mutants {
        rules::set(setup, id)?;
    }
    Ok(())
}

/// Returns the edit that changes a parameter while the run is in progress.
pub fn turn(spec: &'static AnySpec, name: &str, value: &str) -> Result<Edit, Problem> {
    let bad = |expected| bad_value(name, value, expected);
    match name {
        "latency" => Ok(Edit::Latency(parse_latency(value).ok_or_else(|| bad("expected.latency"))?)),
        "loss" => Ok(Edit::Loss(parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?)),
        "duplicate" => Ok(Edit::Duplication(parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?)),
        "reorder" => Ok(Edit::Reordering(parse_ratio(value).ok_or_else(|| bad("expected.ratio"))?)),
        _ if counts_nodes(spec, name) => Err(fixed_parameter(name)),
        "clients" | "seed" | "client_retry" | "client_give_up" => Err(fixed_parameter(name)),
        _ => {
            let (number, setting) = own(spec, name, value)?;
            if !spec.parameters()[usize::from(number)].live {
                return Err(fixed_parameter(name));
            }
            Ok(Edit::Tune(number, setting))
        }
    }
}

/// Returns the name and the translation key of the cluster-size parameter. `servers` excludes control nodes.
fn size_name(spec: &AnySpec) -> (&'static str, &'static str) {
    if spec.staff == 0 { ("nodes", "parameter.nodes") } else { ("servers", "parameter.servers") }
}

fn counts_nodes(spec: &AnySpec, name: &str) -> bool {
    name == "nodes" || name == size_name(spec).0
}

fn clients_max(spec: &AnySpec) -> u16 {
    if spec.has_clients() { CLIENTS_MAX } else { 0 }
}

fn fixed_parameter(name: &str) -> Problem {
    Problem::new(Text::key("problem.parameter.fixed").with("name", Arg::Plain(name.to_owned())))
}

/// Finds one of the protocol's own parameters by name, and returns its index and the parsed value.
fn own(spec: &'static AnySpec, name: &str, value: &str) -> Result<(u8, Setting), Problem> {
    let found = (0_u8..).zip(spec.parameters()).find(|(_, parameter)| parameter.name == name);
    let Some((number, parameter)) = found else {
        let text = Text::key("problem.parameter.unknown").with("name", Arg::Plain(name.to_owned()));
        return Err(Problem::new(text.with("known", Arg::Plain(known_names(spec)))));
    };
    let (setting, expected) = match parameter.kind {
        ParameterKind::Number(..) => (value.parse().ok().map(Setting::Number), "expected.number"),
        ParameterKind::Duration(..) => (parse_duration(value).map(Setting::Duration), "expected.duration"),
        ParameterKind::Range(..) => (parse_range(value).map(|(low, high)| Setting::Range(low, high)), "expected.range"),
        ParameterKind::Ratio(..) => (parse_ratio(value).map(Setting::Ratio), "expected.ratio"),
        ParameterKind::Choice(choices) => (parse_choice(choices, value).map(Setting::Number), "expected.choice"),
        ParameterKind::Latency => (parse_own_latency(value).map(Setting::Latency), "expected.latency"),
    };
    let setting = setting.ok_or_else(|| match parameter.kind {
        ParameterKind::Choice(_) => out_of_limits(name, value, parameter.kind),
        ParameterKind::Number(..)
        | ParameterKind::Duration(..)
        | ParameterKind::Range(..)
        | ParameterKind::Ratio(_)
        | ParameterKind::Latency => bad_value(name, value, expected),
    })?;
    if !parameter.kind.accepts(&setting) {
        return Err(out_of_limits(name, value, parameter.kind));
    }
    Ok((number, setting))
}

fn known_names(spec: &'static AnySpec) -> String {
    let own = spec.parameters().into_iter().map(|parameter| parameter.name);
    COMMON.into_iter().chain((spec.staff > 0).then_some("servers")).chain(own).collect::<Vec<_>>().join(", ")
}

fn limits_text(kind: ParameterKind) -> String {
    match kind {
        ParameterKind::Number(low, high) => format!("{low} – {high}"),
        ParameterKind::Duration(low, high) | ParameterKind::Range(low, high) => {
            format!("{} – {}", duration_text(low), duration_text(high))
        }
        ParameterKind::Ratio(high) => format!("0% – {}", percent_text(high)),
        ParameterKind::Choice(choices) => choices.iter().map(|choice| choice.name).collect::<Vec<_>>().join(", "),
        ParameterKind::Latency => duration_text(Latency::FAR),
    }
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
pub(crate) fn values(setup: &AnySetup) -> Vec<(&'static str, String)> {
    let mut values = vec![
        (size_name(setup.spec).0, (setup.nodes - setup.spec.staff).to_string()),
        ("clients", setup.clients.to_string()),
        ("seed", setup.seed.to_string()),
        ("latency", latency_text(&setup.network.latency)),
        ("loss", percent_text(setup.network.loss)),
        ("duplicate", percent_text(setup.network.duplicate)),
        ("reorder", percent_text(setup.network.reorder)),
        ("client_retry", duration_text(setup.policy.retry_after)),
        ("client_give_up", duration_text(setup.policy.give_up_after)),
    ];
    let own = setup.spec.parameters().into_iter();
    values.extend(own.map(|parameter| (parameter.name, value_text(parameter.kind, &parameter.get(&setup.config)))));
    values
}

/// Returns every parameter with its type, its initial value and its value in `world`.
pub fn dials(setup: &AnySetup, world: &AnyWorld) -> Vec<Dial> {
    let start = values(setup);
    let dial = |name, label, kind, now: Option<String>| {
        let at_start =
            start.iter().find(|(known, _)| *known == name).map(|(_, value)| value.clone()).unwrap_or_default();
        Dial {
            name,
            label: Text::key(label),
            kind,
            live: now.is_some(),
            value: now.unwrap_or_else(|| at_start.clone()),
            at_start,
        }
    };
    let fixed = |name, label, kind| dial(name, label, kind, None);
    let live = |name, label, now, kind| dial(name, label, kind, Some(now));
    let network = world.network();
    let (least, most) = PATIENCE;
    let mut dials = vec![
        live("latency", "parameter.latency", latency_text(&network.latency), DialKind::Latency),
        live("loss", "parameter.loss", percent_text(network.loss), DialKind::Ratio { max: PPM }),
        live("duplicate", "parameter.duplicate", percent_text(network.duplicate), DialKind::Ratio { max: PPM }),
        live("reorder", "parameter.reorder", percent_text(network.reorder), DialKind::Ratio { max: PPM }),
    ];
    dials.extend(setup.spec.parameters().iter().map(|parameter| {
        let now = parameter.live.then(|| value_text(parameter.kind, &parameter.get(&world.any_config())));
        dial(parameter.name, parameter.label, dial_kind(parameter.kind), now)
    }));
    let nodes = DialKind::Number { min: 1, max: u32::from(setup.spec.nodes_max - setup.spec.staff) };
    let (size, size_label) = size_name(setup.spec);
    let clients = DialKind::Number { min: 0, max: u32::from(clients_max(setup.spec)) };
    let patience = DialKind::Duration { min: least, max: most };
    dials.extend([
        fixed(size, size_label, nodes),
        fixed("clients", "parameter.clients", clients),
        fixed("seed", "parameter.seed", DialKind::Number { min: 0, max: u32::MAX }),
        fixed("client_retry", "parameter.client_retry", patience.clone()),
        fixed("client_give_up", "parameter.client_give_up", patience),
    ]);
    dials.retain(|dial| setup.spec.has_clients() || !dial.name.starts_with("client"));
    dials
}

fn dial_kind(kind: ParameterKind) -> DialKind {
    match kind {
        ParameterKind::Number(min, max) => DialKind::Number { min, max },
        ParameterKind::Duration(min, max) => DialKind::Duration { min, max },
        ParameterKind::Range(min, max) => DialKind::Range { min, max },
        ParameterKind::Ratio(max) => DialKind::Ratio { max },
        ParameterKind::Choice(choices) => DialKind::Choice { choices },
        ParameterKind::Latency => DialKind::Latency,
    }
}

/// Formats the value of one of the protocol's own parameters in the scenario language.
pub fn value_text(kind: ParameterKind, setting: &Setting) -> String {
    match (kind, setting) {
        (ParameterKind::Choice(choices), Setting::Number(place)) => {
            choices.get(*place as usize).map_or("?", |choice| choice.name).to_owned()
        }
        (_, setting) => setting_text(setting),
    }
}

/// Returns the index of a choice given by name, or by number as in older links.
fn parse_choice(choices: &[Choice], value: &str) -> Option<u32> {
    let named = (0..).zip(choices).find(|(_, choice)| choice.name == value).map(|(place, _)| place);
    named.or_else(|| value.parse().ok().filter(|place| (*place as usize) < choices.len()))
}

fn out_of_limits(name: &str, value: &str, kind: ParameterKind) -> Problem {
    let text = Text::key("problem.parameter.range").with("name", Arg::Plain(name.to_owned()));
    let text = text.with("value", Arg::Plain(value.to_owned()));
    Problem::new(text.with("limits", Arg::Plain(limits_text(kind))))
}

fn count(value: &str, low: u16, high: u16) -> Option<u16> {
    value.parse().ok().filter(|number| (low..=high).contains(number))
}

fn patience(value: &str) -> Option<Time> {
    parse_duration(value).filter(|time| (PATIENCE.0..=PATIENCE.1).contains(time))
}

fn out_of_range(name: &str, value: &str, low: u16, high: u16) -> Problem {
    let text = Text::key("problem.parameter.range").with("name", Arg::Plain(name.to_owned()));
    let text = text.with("value", Arg::Plain(value.to_owned()));
    Problem::new(text.with("limits", Arg::Plain(format!("{low} – {high}"))))
}

fn bad_value(name: &str, value: &str, expected: &'static str) -> Problem {
    let text = Text::key("problem.parameter.value").with("name", Arg::Plain(name.to_owned()));
    let text = text.with("value", Arg::Plain(value.to_owned()));
    Problem::new(text.with("expected", Arg::Word(expected)))
}
