//! The search for a goal, on one cluster or from a moment of a run.

use super::{Counterexample, print_report, search_target, violated_property};
use crate::output::{CliError, Status, describe_problem, note_problem};
use crate::source::{self, Loaded};
use consistory_kernel::Moment;
use consistory_lab::{Bounds, GoalSearch, Search, share_link};
use consistory_protocol_api::notation::duration_text;
use consistory_session::scenario::Goal;
use consistory_session::views::halt::Halt;
use consistory_session::{LiveRun, Opened, Overrides, open_run};
use serde_json::json;

pub(super) fn search(arguments: &Counterexample) -> Result<Status, CliError> {
    let run = origin(arguments)?;
    let (setup, timeline) = (run.setup(), run.timeline());
    let target = search_target(setup.spec, setup.mutants, arguments)?;
    let property = target.property.filter(|_| arguments.property.is_some() || arguments.goals.is_empty());
    let property = property.map(|index| setup.spec.properties[usize::from(index)].id);
    let wanted: Vec<_> = arguments.goals.iter().cloned().chain(property.map(|id| format!("{id} violated"))).collect();
    let mut goal = Goal::new(setup.spec);
    for text in &wanted {
        goal.require(text, timeline)
            .map_err(|problem| CliError::new(format!("--goal {text:.80}: {}", describe_problem(&problem))))?;
    }
    let mut bounds = Bounds::default();
    (bounds.faults, bounds.within, bounds.disks) =
        (arguments.faults, arguments.within.unwrap_or(bounds.within), target.disks);
    let result = super::run(&Search::Goal(Box::new(GoalSearch::new(setup, timeline, goal, bounds))), arguments);

    let (runs, faults, start) = (result.runs, result.faults, timeline.world().time());
    let (seed, example) = result.found.as_ref().map(|(seed, example)| (seed, example)).unzip();
    let link = example.and_then(|example| source::link_or_note(share_link(&example.scenario)));
    let text = match example {
        Some(example) => format!(
            "Found {} at {} in run {runs}; minimised to {} events and {} new edits.\n\n{}\n{}\n",
            quoted(&example.expectations),
            duration_text(example.time),
            example.steps,
            example.edits,
            example.scenario,
            link.as_deref().unwrap_or_default(),
        ),
        None => format!(
            "Did not find {} in {runs} runs from seed {}. Each went on for {} from {}, and {faults} faults were \
             injected in all.\nSuch a run may still exist: raise --runs, --within or --faults.\n",
            quoted(&wanted),
            arguments.seed,
            duration_text(bounds.within),
            duration_text(start),
        ),
    };
    let goal = example.map_or(&wanted, |example| &example.expectations);
    let report = json!({
        "found": example.is_some(),
        "property": violated_property(goal),
        "runs": runs,
        "steps": example.map(|example| example.steps),
        "edits": example.map(|example| example.edits),
        "seed": seed,
        "link": link,
        "scenario": example.map(|example| &example.scenario),
        "goal": goal,
        "at_us": example.map(|example| example.time),
        "tried": {"from_us": start, "within_us": bounds.within, "faults": faults},
    });
    print_report(&text, report, &result, arguments)
}

fn quoted(expectations: &[String]) -> String {
    if expectations.is_empty() {
        "a violation".to_owned()
    } else {
        format!("“{}”", expectations.join("” and “"))
    }
}

/// Opens the run to continue, with its cursor where the search starts.
fn origin(arguments: &Counterexample) -> Result<LiveRun, CliError> {
    let protocol = arguments.protocol.as_deref();
    let loaded = match &arguments.from {
        Some(scenario) => source::load(scenario)?,
        None => Loaded::Text { name: "PROTOCOL".to_owned(), text: format!("protocol {}", protocol.unwrap_or("")) },
    };
    let overrides = Overrides { settings: arguments.settings.clone(), mutants: arguments.mutants.clone(), until: None };
    let Opened { session: mut run, notice, .. } =
        open_run(loaded.source(), &overrides).map_err(|problem| loaded.error_for(&problem, &overrides))?;
    note_problem(notice.as_ref());
    let own = run.setup().spec.id;
    if let Some(other) = protocol.filter(|id| *id != own) {
        return Err(CliError::new(format!("--from: this is a run of {own}, not of {other}; leave out PROTOCOL.")));
    }
    if let Some(time) = arguments.at {
        run.seek(Moment::after(time));
    } else if matches!(loaded, Loaded::Text { .. }) && run.timeline().world().time() == 0 {
        run.seek(run.timeline().tip().moment());
    }
    if let Some(halt) = Halt::of(run.timeline()).filter(|halt| halt.time <= run.timeline().world().time()) {
        let time = duration_text(halt.time);
        return Err(CliError::new(format!(
            "--from: this run stops at a limit at {time}; choose an earlier time with --at."
        )));
    }
    Ok(run)
}
