//! The settings that an assignment fixes: the protocol, its parameters and mutants, and the initial node state.

use crate::output::{CliError, describe_problem};
use consistory_kernel::{Journal, Time};
use consistory_session::scenario::parameters;
use consistory_session::{LiveRun, SessionError, scenario};
use std::collections::BTreeMap;

/// The initial settings of a run, and the changes made to them during it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Assignment {
    protocol: &'static str,
    /// The initial parameter values, by name.
    parameters: BTreeMap<&'static str, String>,
    /// The ids of the enabled mutants.
    enabled_mutants: Vec<&'static str>,
    /// The statements that set up the nodes' initial state.
    prepared: Vec<String>,
    /// The parameter and mutant changes during the run, as (time, statement).
    changes: Vec<(Time, String)>,
    /// The end time of the run.
    pub(crate) until: Time,
}

impl Assignment {
    pub(crate) fn new(run: &LiveRun) -> Self {
        let (setup, timeline) = (run.setup(), run.timeline());
        let world = setup.world(&mut Journal::disabled()).expect("the run has started with this setup");
        let infos = parameters::describe(setup, &world).into_iter().map(|info| (info.name, info.value));
        let enabled_mutants =
            setup.spec.mutants.iter().enumerate().filter(|(number, _)| setup.mutants >> number & 1 == 1);
        let names = setup.names();
        let prepared = setup.directives.iter().map(|(node, directive)| {
            let (keyword, arguments) = setup.spec.directive_text(directive);
            format!("{keyword} {} {arguments}", names.name(*node))
        });
        let is_change = |statement: &str| statement.starts_with("set ") || statement.starts_with("mutant ");
        let statements = timeline.edits().map(|(_, moment, edit)| (moment.time, scenario::statement(setup, edit)));
        Self {
            protocol: setup.spec.id,
            parameters: infos.chain([("seed", setup.seed.to_string())]).collect(),
            enabled_mutants: enabled_mutants.map(|(_, mutant)| mutant.id).collect(),
            prepared: prepared.collect(),
            changes: statements.filter(|(_, statement)| is_change(statement)).collect(),
            until: timeline.tip().time(),
        }
    }

    /// Accepts any seed.
    pub(crate) fn forget_seed(&mut self) {
        self.parameters.remove("seed");
    }

    /// Describes each way in which `run` deviates from these settings.
    pub(crate) fn deviations(&self, run: &Self) -> Vec<String> {
        if run.protocol != self.protocol {
            return vec![format!("the protocol is {}, not {}", run.protocol, self.protocol)];
        }
        let mut deviations = Vec::new();
        for (name, value) in &self.parameters {
            let other = run.parameters.get(name).filter(|other| *other != value);
            deviations.extend(other.map(|other| format!("{name} is {other}, not {value}")));
        }
        let missing = |these: &[&'static str], those: &[&'static str]| -> Vec<&'static str> {
            these.iter().filter(|rule| !those.contains(rule)).copied().collect()
        };
        for (enabled_mutants, state) in [
            (missing(&run.enabled_mutants, &self.enabled_mutants), "off"),
            (missing(&self.enabled_mutants, &run.enabled_mutants), "on"),
        ] {
            deviations.extend(enabled_mutants.iter().map(|rule| format!("rule {rule} is turned {state}")));
        }
        if run.prepared != self.prepared {
            deviations.push(format!("the initial node state is set by “{}”", run.prepared.join("; ")));
        }
        for (time, statement) in run.changes.iter().filter(|changes| !self.changes.contains(changes)) {
            deviations.push(format!("“{statement}” at {} ms", time / 1_000));
        }
        deviations
    }
}

/// Returns the settings of an assignment, after checking that its protocol supports the expectations.
pub(crate) fn validated(run: &LiveRun, expected: &[String]) -> Result<Assignment, CliError> {
    for expected in expected {
        let passes = scenario::expect(run.timeline(), expected);
        passes.map_err(|problem| CliError::new(unsupported_expectation(expected, &problem)))?;
    }
    Ok(Assignment::new(run))
}

/// Formats the error for an expectation that the protocol does not support.
pub(crate) fn unsupported_expectation(expected: &str, problem: &SessionError) -> String {
    format!("--expect \"{expected}\": {}", describe_problem(problem))
}
