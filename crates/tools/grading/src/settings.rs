//! The initial settings of a run: its protocol, parameters and mutants, and the initial node state.

use consistory_kernel::Journal;
use consistory_protocol_api::AnySetup;
use consistory_scene::{Arg, Text, text};
use consistory_session::scenario::{lists, parameters};
use consistory_session::words::args::{nested, plain};
use std::collections::BTreeMap;

/// The initial settings of a run, except its seed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Settings {
    pub(crate) protocol: &'static str,
    /// The initial parameter values, by name.
    parameters: BTreeMap<&'static str, String>,
    enabled_mutants: Vec<&'static str>,
    /// The statements that set up the nodes' initial state.
    prepared: Vec<String>,
}

impl Settings {
    /// Returns the settings of a run that has started.
    pub(crate) fn new(setup: &AnySetup) -> Self {
        Self::of(setup).expect("a run has started with this setup")
    }

    /// Returns the settings of a setup, unless no run can start with it.
    pub(crate) fn of(setup: &AnySetup) -> Option<Self> {
        let world = setup.world(&mut Journal::disabled()).ok()?;
        let values = parameters::describe(setup, &world).into_iter().map(|info| (info.name, info.value));
        let lists = lists::describe(setup).into_iter().map(|list| (list.parameter.name, list.value()));
        let enabled_mutants =
            setup.spec.mutants.iter().enumerate().filter(|(number, _)| setup.mutants >> number & 1 == 1);
        let names = setup.names();
        let prepared = setup.directives.iter().map(|(node, directive)| {
            let (keyword, arguments) = setup.spec.directive_text(directive);
            format!("{keyword} {} {arguments}", names.name(*node))
        });
        Some(Self {
            protocol: setup.spec.id,
            parameters: values.chain(lists).filter(|(name, _)| *name != "seed").collect(),
            enabled_mutants: enabled_mutants.map(|(_, mutant)| mutant.id).collect(),
            prepared: prepared.collect(),
        })
    }

    /// Describes a parameter that has another value than the assigned one.
    pub(crate) fn difference(name: &str, found: &str, assigned: &str) -> Text {
        let shown = |value: &str| if value.is_empty() { Arg::Word("grading.empty") } else { plain(value) };
        text!("grading.parameter", name = plain(name), found = shown(found), assigned = shown(assigned))
    }

    /// Describes each way in which `run` deviates from these settings.
    pub(crate) fn deviations(&self, run: &Self) -> Vec<Text> {
        let differs = |key, found, assigned| text!(key, found, assigned);
        if run.protocol != self.protocol {
            return vec![differs("grading.protocol", plain(run.protocol), plain(self.protocol))];
        }
        let mut deviations = Vec::new();
        for (name, value) in &self.parameters {
            let other = run.parameters.get(name).filter(|other| *other != value);
            deviations.extend(other.map(|other| Self::difference(name, other, value)));
        }
        for (these, those, key) in [(run, self, "grading.rule-off"), (self, run, "grading.rule-on")] {
            let rules = these.enabled_mutants.iter().filter(|rule| !those.enabled_mutants.contains(rule));
            deviations.extend(rules.map(|rule| text!(key, rule = plain(rule))));
        }
        if run.prepared != self.prepared {
            deviations.push(differs("grading.state", run.describe_state(), self.describe_state()));
        }
        deviations
    }

    fn describe_state(&self) -> Arg {
        if self.prepared.is_empty() {
            Arg::Word("grading.state-default")
        } else {
            nested(text!("grading.state-set", statements = plain(self.prepared.join("; "))))
        }
    }
}
