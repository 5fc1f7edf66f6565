//! What an assignment fixes: the protocol, its parameters and rules, and how its nodes are prepared.

use super::unknown;
use crate::output::Complaint;
use consistory_kernel::{Journal, Time};
use consistory_session::{LiveRun, parameters, scenario};
use std::collections::BTreeMap;

/// What a run started from, and which dials were turned in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Given {
    protocol: &'static str,
    /// At the start, by name.
    parameters: BTreeMap<&'static str, String>,
    /// The ids of the rules that are switched off.
    rules: Vec<&'static str>,
    /// How nodes are prepared, as statements.
    prepared: Vec<String>,
    /// Parameters and rules that are changed while the run goes on: when, and the statement.
    turned: Vec<(Time, String)>,
    /// How far the run goes.
    pub(crate) until: Time,
}

impl Given {
    pub(crate) fn of(run: &LiveRun) -> Self {
        let (setup, timeline) = (run.setup(), run.timeline());
        let world = setup.world(&mut Journal::off()).expect("the run has started with this setup");
        let dials = parameters::dials(setup, &world).into_iter().map(|dial| (dial.name, dial.value));
        let rules = setup.spec.mutants.iter().enumerate().filter(|(number, _)| setup.mutants >> number & 1 == 1);
        let names = setup.names();
        let prepared = setup.directives.iter().map(|(node, directive)| {
            let (keyword, arguments) = setup.spec.directive_text(directive);
            format!("{keyword} {} {arguments}", names.name(*node))
        });
        let is_turned = |statement: &str| statement.starts_with("set ") || statement.starts_with("mutant ");
        let statements = timeline.edits().map(|(_, moment, edit)| (moment.time, scenario::statement(setup, edit)));
        Self {
            protocol: setup.spec.id,
            parameters: dials.chain([("seed", setup.seed.to_string())]).collect(),
            rules: rules.map(|(_, mutant)| mutant.id).collect(),
            prepared: prepared.collect(),
            turned: statements.filter(|(_, statement)| is_turned(statement)).collect(),
            until: timeline.tip().time(),
        }
    }

    /// Leaves the seed to whoever does the assignment.
    pub(crate) fn forget_seed(&mut self) {
        self.parameters.remove("seed");
    }

    /// What another run does not have as it is given here, in words.
    pub(crate) fn departures(&self, run: &Self) -> Vec<String> {
        if run.protocol != self.protocol {
            return vec![format!("the protocol is {}, not {}", run.protocol, self.protocol)];
        }
        let mut departures = Vec::new();
        for (name, value) in &self.parameters {
            let other = run.parameters.get(name).filter(|other| *other != value);
            departures.extend(other.map(|other| format!("{name} is {other}, not {value}")));
        }
        let missing = |these: &[&'static str], those: &[&'static str]| -> Vec<&'static str> {
            these.iter().filter(|rule| !those.contains(rule)).copied().collect()
        };
        for (rules, state) in [(missing(&run.rules, &self.rules), "off"), (missing(&self.rules, &run.rules), "on")] {
            departures.extend(rules.iter().map(|rule| format!("{rule} is switched {state}")));
        }
        if run.prepared != self.prepared {
            departures.push(format!("the nodes are prepared by “{}”", run.prepared.join("; ")));
        }
        for (time, statement) in run.turned.iter().filter(|turned| !self.turned.contains(turned)) {
            departures.push(format!("“{statement}” at {} ms", time / 1_000));
        }
        departures
    }
}

/// Looks at what an assignment starts from, and whether its protocol knows what is expected.
pub(crate) fn look(run: &LiveRun, expected: &[String]) -> Result<Given, Complaint> {
    for expected in expected {
        let judged = scenario::expect(run.timeline(), expected);
        judged.map_err(|problem| Complaint::new(unknown(expected, &problem)))?;
    }
    Ok(Given::of(run))
}
