//! [`Control`]: a parameter or rule with the few values that a switch or a slider offers.
//!
//! A protocol's *key settings* are the few settings that it declares as the most instructive to change.

use super::Actions;
use super::changes::{self, Changes, Effect, rule_value};
use crate::api::Session;
use crate::live::LiveRun;
use crate::registry;
use crate::scenario::parameters::ParameterInfo;
use crate::scenario::parse::{Action, Statement, parse};
use crate::words::args::plain;
use consistory_kernel::{Choice, MS, PPM, ParameterKind, Time};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::notation::{duration_text, milliseconds_text, parse_duration, parse_ratio};
use consistory_protocol_api::settings::SettingEffect;
use consistory_scene::{Text, sort, text};

/// The two choices of a switch: off and on.
const SWITCH: &[Choice] = match ParameterKind::SWITCH {
    ParameterKind::Choice(choices) => choices,
    // This arm is never taken, because `ParameterKind::SWITCH` is a `Choice`.
    _ => &[],
};

/// A setting that is offered beside the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Control {
    /// Its name in [`super::Changes`].
    pub name: &'static str,
    /// Its label.
    pub label: Text,
    /// The kind of its values.
    pub kind: ControlKind,
    /// The values on offer. A switch has two, in the order off, on.
    pub values: Vec<ControlValue>,
    /// Which of the `values` the setting has at the run's cursor, as an index.
    pub current: usize,
    /// Whether an edit assigns a value to the setting during the run, as `set loss=5%` does.
    pub(super) is_assigned: bool,
    /// Whether the setting is one of the protocol's safety rules. Otherwise it is a parameter.
    is_rule: bool,
}

/// The kind of a control's values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ControlKind {
    /// Off or on.
    Switch,
    /// Named alternatives.
    Choice,
    /// Ascending quantities.
    Scale,
}

/// A value of a control.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControlValue {
    /// The value in the scenario language.
    pub text: String,
    /// Its label.
    pub label: Text,
}

impl Control {
    /// Returns the controls for the key settings of a run's protocol, except for settings that have no effect in this
    /// run. If the run is a replay, each control also offers the value that the `original` run started with.
    pub fn key_settings(run: &LiveRun, original: Option<&Actions>) -> Vec<Self> {
        let is_shown = |setting: &&KeySetting| !setting.is_lesson_only && !is_ignored(run, setting.name);
        declared_key_settings(run)
            .iter()
            .filter(is_shown)
            .filter_map(|setting| Self::named(run, original, setting.name))
            .collect()
    }

    /// Returns the names of the settings that a run is about: those that its scenario sets, and those that a replay of the
    /// `original` run has changed. The size of the cluster, the seed and the latency merely set the scene.
    pub fn topics(run: &LiveRun, original: Option<&Actions>) -> Vec<String> {
        const SCENERY: [&str; 5] = ["nodes", "servers", "clients", "seed", "latency"];
        let text = run.scenario().and_then(|id| run.setup().spec.scenario(id.split_once('/')?.1));
        let lines = text.and_then(|text| parse(text).ok()).map(|script| script.lines).unwrap_or_default();
        let mut names: Vec<String> = Vec::new();
        for line in lines {
            match line.statement {
                Statement::Set(settings) => names.extend(settings.iter().map(|(name, _)| name.text.to_owned())),
                Statement::Act(Action::Mutant(name, _)) => names.push(name.text.to_owned()),
                _ => {}
            }
        }
        names.retain(|name| !SCENERY.contains(&name.as_str()));
        if let Some(original) = original {
            let before = changes::values(&original.setup);
            let changed = changes::values(run.setup()).into_iter().filter(|value| !before.contains(value));
            names.extend(changed.map(|(name, _)| name.to_owned()));
        }
        names
    }

    /// Returns the controls with these names. If `names` is empty, returns those of the key settings.
    pub fn chosen(run: &LiveRun, original: Option<&Actions>, names: &[String]) -> Vec<Self> {
        if names.is_empty() {
            return Self::key_settings(run, original);
        }
        names.iter().filter_map(|name| Self::named(run, original, name)).collect()
    }

    /// Returns the control of any parameter or rule, or `None` if the run has none of this name.
    pub fn named(run: &LiveRun, original: Option<&Actions>, name: &str) -> Option<Self> {
        let mut parameter = run.parameters().into_iter().chain(rules(run)).find(|parameter| parameter.name == name)?;
        // For a replay, the offered values are based on the value that the original run started with.
        let initial = changes::values(original.map_or(run.setup(), |original| &original.setup));
        let (_, at_start) = initial.into_iter().find(|(other, _)| *other == name)?;
        parameter.at_start = at_start;
        let key_setting = declared_key_settings(run).iter().find(|setting| setting.name == name);
        let setting = key_setting.copied().unwrap_or(KeySetting::new(parameter.name));
        let mut offered: Vec<String> = setting.values.iter().map(|value| (*value).to_owned()).collect();
        if offered.is_empty() {
            offered = suggested_values(&parameter);
        }
        for value in [&parameter.at_start, &parameter.value] {
            if !offered.contains(value) {
                offered.push(value.clone());
            }
        }
        let (kind, values) = match parameter.kind {
            ParameterKind::Choice(choices) if choices == SWITCH => {
                (ControlKind::Switch, choice_values(choices, &offered))
            }
            ParameterKind::Choice(choices) => (ControlKind::Choice, choice_values(choices, &offered)),
            _ => (ControlKind::Scale, scale_values(parameter.kind, offered)),
        };
        let is_assigned = is_assigned_by_an_edit(run, name, &parameter.value);
        let is_rule = rules(run).any(|rule| rule.name == name);
        let current = values.iter().position(|value| value.text == parameter.value)?;
        let label = setting.label.map_or(parameter.label, Text::key);
        Some(Self { name: parameter.name, label, kind, values, current, is_assigned, is_rule })
    }

    /// Returns its values as the axis of a sweep, such as `acks=0,1,all`.
    pub fn sweep_axis(&self) -> String {
        if self.is_rule {
            // `mutant=ID` disables the rule, and `mutant=-ID` enables it.
            return format!("mutant={0},-{0}", self.name);
        }
        let values: Vec<&str> = self.values.iter().map(|value| value.text.as_str()).collect();
        format!("{}={}", self.name, values.join(","))
    }
}

/// Returns a translated label without its explanation, which either follows a colon or is in brackets at the end. For
/// example, "all: the whole ISR" becomes "all".
pub fn short_label(label: &str) -> &str {
    let ends_with_bracket = label.ends_with([')', '）']);
    let starts_explanation = |character| match character {
        ':' | '：' => true,
        '(' | '（' => ends_with_bracket,
        _ => false,
    };
    label.split(starts_explanation).next().unwrap_or_default().trim_end()
}

/// Returns whether any edit of the run assigns a value to the setting `name`.
fn is_assigned_by_an_edit(run: &LiveRun, name: &str, current_value: &str) -> bool {
    // A change of a setting affects exactly the edits that assign this setting. So pretend to change the setting, and
    // look for an affected edit.
    let change = Changes::default().with(name, current_value);
    run.all_edits().iter().any(|(_, edit)| change.effect_on(run.setup(), edit) != Effect::None)
}

fn declared_key_settings(run: &LiveRun) -> &'static [KeySetting] {
    let inspector = registry::answers(run.protocol());
    inspector.map_or(&[], |inspector| inspector.key_settings())
}

/// Returns whether the protocol says that the setting `name` has no effect in this run.
fn is_ignored(run: &LiveRun, name: &str) -> bool {
    let setup = run.setup();
    let Some(inspector) = registry::answers(run.protocol()) else { return false };
    let notes = inspector.setting_notes(setup.nodes, &*setup.config);
    notes.get(name).is_some_and(|note| matches!(note.effect, SettingEffect::Ignored(_)))
}

/// Describes a run's rules as parameters.
fn rules(run: &LiveRun) -> impl Iterator<Item = ParameterInfo> {
    run.rules().into_iter().map(|rule| ParameterInfo {
        name: rule.id,
        label: text!("replay.rule", mutant = plain(rule.id)),
        value: rule_value(rule.now).to_owned(),
        at_start: rule_value(rule.at_start).to_owned(),
        kind: ParameterKind::Choice(SWITCH),
        live: true,
    })
}

/// Returns the choices whose names are in `offered`, with their labels.
fn choice_values(choices: &[Choice], offered: &[String]) -> Vec<ControlValue> {
    let chosen = choices.iter().filter(|choice| offered.iter().any(|name| name == choice.name));
    chosen.map(|choice| ControlValue { text: choice.name.to_owned(), label: Text::key(choice.label) }).collect()
}

/// Sorts the offered quantities or ranges in ascending order, and labels them. Durations are labelled in milliseconds.
fn scale_values(kind: ParameterKind, mut offered: Vec<String>) -> Vec<ControlValue> {
    let is_time = !matches!(kind, ParameterKind::Number(..) | ParameterKind::Ratio(_));
    let magnitude = |text: &str| match kind {
        ParameterKind::Number(..) => text.parse().ok(),
        ParameterKind::Ratio(_) => parse_ratio(text).map(u64::from),
        // A constant latency is written as in `const:10ms`.
        _ => parse_duration(text.trim_start_matches("const:")),
    };
    // A single quantity has one bound, and a range such as `5ms..10ms` has two.
    let bounds = |text: &String| text.split("..").map(magnitude).collect::<Option<Vec<u64>>>();
    sort::by_key(&mut offered, bounds);
    let value = |text: String| {
        let label = match bounds(&text) {
            Some(times) if is_time => milliseconds(&times),
            _ => Text::plain(text.clone()),
        };
        ControlValue { text, label }
    };
    offered.into_iter().map(value).collect()
}

/// Formats a duration, or the two ends of a range of them.
pub(super) fn milliseconds(times: &[Time]) -> Text {
    let mut numbers: Vec<String> = times.iter().copied().map(milliseconds_text).collect();
    numbers.dedup();
    text!("replay.milliseconds", number = plain(numbers.join("–")))
}

/// Returns a few values to try for a parameter, around the one that the run started with.
pub fn suggested_values(parameter: &ParameterInfo) -> Vec<String> {
    let scaled = |text: &str, min: Time, max: Time| {
        // Zero cannot be scaled, so 10 ms is used instead.
        let time = parse_duration(text).filter(|time| *time > 0).unwrap_or(10 * MS);
        [time / 2, time, time * 2, time * 4].map(|time| duration_text(time.clamp(min, max)))
    };
    let start = parameter.at_start.as_str();
    let mut values: Vec<String> = match parameter.kind {
        ParameterKind::Choice(choices) => choices.iter().map(|choice| choice.name.to_owned()).collect(),
        ParameterKind::Number(min, max) => {
            let start = start.parse().unwrap_or(min);
            let counts_processes = ["nodes", "servers", "clients"].contains(&parameter.name);
            let numbers = if counts_processes {
                // Never offer fewer processes, because the run's actions may name any existing process. Steps of two
                // keep an odd cluster size odd.
                [start, start + 2, start + 4]
            } else if start <= 3 {
                [1, 2, 3]
            } else {
                [start / 2, start, start.saturating_mul(2)]
            };
            numbers.map(|number| number.clamp(min, max).to_string()).into()
        }
        ParameterKind::Ratio(max) => {
            // Offer low percentages if the run started with a low percentage, and high percentages otherwise.
            let is_low = parse_ratio(start).is_some_and(|start| start <= PPM / 5);
            let values = if is_low { [0, 5, 10, 20] } else { [30, 50, 70, 90] };
            // `max` is in parts per million.
            let percent_max = max / (PPM / 100);
            values.map(|percent: u32| format!("{}%", percent.min(percent_max))).into()
        }
        ParameterKind::Duration(min, max) => scaled(start, min, max).into(),
        ParameterKind::Range(min, max) => {
            let (low, high) = start.split_once("..").unwrap_or((start, start));
            let ends = scaled(low, min, max).into_iter().zip(scaled(high, min, max));
            ends.map(|(low, high)| format!("{low}..{high}")).collect()
        }
        ParameterKind::Latency => [5, 10, 20, 40].map(|low| format!("{low}ms..{}ms", 2 * low)).into(),
    };
    values.dedup();
    values
}
