//! `consistory counterexample`: searches for a counterexample to a property and minimises it.

mod goal;
mod options;

pub(crate) use options::Counterexample;

use crate::output::{CliError, Status, note, plain, print, print_json};
use crate::progress::Progress;
use crate::protocols;
use crate::tally::Tally;
use consistory_lab::{DiskFaults, Search, SearchResult, SearchTarget, share_link};
use consistory_protocol_api::AnySpec;
use serde_json::{Value, json};
use std::time::{Duration, Instant};

/// The default limit on the number of runs.
const DEFAULT_RUNS_MAX: u64 = 10_000;

pub(crate) fn execute(arguments: &Counterexample) -> Result<Status, CliError> {
    match arguments.protocol.as_deref().map(|id| protocols::require("PROTOCOL", id)).transpose()? {
        Some(spec) if !arguments.has_given_cluster() => search(spec, arguments),
        _ => goal::search(arguments),
    }
}

fn search(spec: &'static AnySpec, arguments: &Counterexample) -> Result<Status, CliError> {
    let target = search_target(spec, 0, arguments)?;
    let result = run(&Search::Violation(spec, target), arguments);
    let report = to_json(spec, &result, target);
    print_report(&format_text(&report), report, &result, arguments)
}

/// Tries seeds until one succeeds or the budget is used up.
fn run(search: &Search, arguments: &Counterexample) -> SearchResult {
    let time = arguments.budget.map(Duration::from_micros);
    let runs_max = arguments.runs.unwrap_or(if time.is_some() { u64::MAX } else { DEFAULT_RUNS_MAX });
    let progress = if time.is_some() { Progress::spinner("searching") } else { Progress::runs("searching", runs_max) };
    let started = Instant::now();
    search.run((arguments.seed..=u32::MAX).take_while(move |seed| {
        let runs = u64::from(seed - arguments.seed);
        if runs > 0 {
            progress.advance();
            progress.describe(format!("{runs} runs"));
        }
        runs < runs_max && time.is_none_or(|time| started.elapsed() < time)
    }))
}

/// Prints the result in the requested form, and returns the exit status for it.
fn print_report(
    text: &str,
    mut report: Value,
    result: &SearchResult,
    arguments: &Counterexample,
) -> Result<Status, CliError> {
    let halted = Tally::sum(result.halts.iter().map(|(seed, halt)| Tally::halted((*seed).into(), *halt)));
    if arguments.json {
        if let Some(halted) = halted {
            report["halted"] = json!(halted);
        }
        print_json(&report)?;
    } else {
        print(text)?;
        if let Some(halted) = halted {
            note(&halted.describe(result.runs, "stopped at a limit, and were searched only that far"));
        }
    }
    Ok(if result.found.is_some() { Status::Violated } else { Status::Undecided })
}

/// Returns the target for the given mutants and those of the arguments.
fn search_target(
    spec: &'static AnySpec,
    mut mutants: u32,
    arguments: &Counterexample,
) -> Result<SearchTarget, CliError> {
    for id in &arguments.mutants {
        let known = || spec.mutants.iter().map(|mutant| mutant.id);
        let unknown = || CliError::unknown(&format!("--mutant {id}"), &format!("mutant for {}", spec.id), known());
        mutants |= 1 << known().position(|known| known == id).ok_or_else(unknown)?;
    }
    let property = arguments.property.as_deref().map(|id| {
        let known = || spec.properties.iter().map(|property| property.id);
        let unknown = || CliError::unknown(&format!("--property {id}"), &format!("property for {}", spec.id), known());
        (0_u8..).zip(known()).find(|(_, known)| *known == id).map(|(number, _)| number).ok_or_else(unknown)
    });
    let disks = if arguments.lose_disk { DiskFaults::SometimesLost } else { DiskFaults::Kept };
    let target = SearchTarget::for_mutants(spec, mutants, disks);
    Ok(SearchTarget { property: property.transpose()?.or(target.property), ..target })
}

fn to_json(spec: &'static AnySpec, result: &SearchResult, target: SearchTarget) -> Value {
    let id = |property: u8| spec.properties[usize::from(property)].id;
    let Some((seed, example)) = &result.found else {
        return json!({
            "found": false,
            "property": target.property.map(id),
            "runs": result.runs,
            "steps": null,
            "seed": null,
            "link": null,
            "scenario": null,
        });
    };
    json!({
        "found": true,
        "property": violated_property(&example.expectations),
        "runs": result.runs,
        "steps": example.steps,
        "edits": example.edits,
        "seed": seed,
        "link": crate::source::link_or_note(share_link(&example.scenario)),
        "scenario": example.scenario,
    })
}

/// Returns the property that the first expectation of the form `ID violated` names.
fn violated_property(expectations: &[String]) -> Option<&str> {
    expectations.iter().find_map(|text| text.strip_suffix(" violated").filter(|id| !id.contains(' ')))
}

fn format_text(report: &Value) -> String {
    if report["found"] == json!(false) {
        return format!("No counterexample found in {} runs.\n", report["runs"]);
    }
    format!(
        "{} is violated in run {}; minimised to {} events and {} edits.\n\n{}\n{}\n",
        plain(&report["property"]),
        report["runs"],
        report["steps"],
        report["edits"],
        plain(&report["scenario"]),
        report["link"].as_str().unwrap_or_default(),
    )
}
