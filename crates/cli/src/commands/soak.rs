//! `consistory soak`: runs protocols under random fault injection for many seeds, and expects no violation. It
//! also reports how often each property was evaluated, and fails if that was rare.

use crate::arguments::Soak as Arguments;
use crate::output::{CliError, Status, note, plain, print, print_json};
use crate::parallel::for_each_in_order;
use crate::progress::Progress;
use crate::seeds::Seeds;
use crate::table::{Line, aligned};
use crate::{halt, protocols};
use consistory_lab::{
    Coverage, PropertyCoverage, SoakError, SoakErrorKind, SoakReport, share_link, soak_with_coverage,
};
use consistory_protocol_api::AnySpec;
use consistory_scene::Expectation;
use consistory_session::views::halt::Halt;
use serde_json::{Value, json};

pub(crate) fn execute(arguments: &Arguments) -> Result<Status, CliError> {
    let ids: Vec<&str> = match &arguments.protocol {
        Some(id) => vec![id],
        None => consistory_session::protocol_ids().collect(),
    };
    let mut reports = Vec::new();
    for (number, id) in (1..).zip(&ids) {
        let spec = protocols::require("--protocol", id)?;
        let progress = Progress::runs(format!("{id} ({number} of {})", ids.len()), arguments.seeds.count());
        reports.push(soak_protocol(spec, arguments.seeds, &progress));
    }
    let failed =
        reports.iter().any(|report| !report["failure"].is_null() || rows(report).any(|row| row["rare"] == true));
    let is_unchecked = |report: &&Value| report["failure"].is_null() && rows(report).all(|row| row["evaluated"] == 0);
    let unchecked: Vec<String> = reports.iter().filter(is_unchecked).map(|report| plain(&report["protocol"])).collect();
    let status = if failed {
        Status::Violated
    } else if unchecked.is_empty() {
        Status::Success
    } else {
        note(&format!("No property of {} was evaluated; use more seeds.", unchecked.join(", ")));
        Status::Undecided
    };
    if arguments.json {
        print_json(&json!({"passed": status == Status::Success, "protocols": reports}))?;
    } else {
        print(&reports.iter().map(format_text).collect::<Vec<_>>().concat())?;
    }
    Ok(status)
}

/// A failed run, rendered as strings so that it can be sent between threads.
struct Failed {
    seed: u64,
    trouble: String,
    scenario: String,
}

impl Failed {
    fn new(error: &SoakError) -> Self {
        // The error has only the kind of limit; the replay has the reason and the time.
        let halt = matches!(error.trouble, SoakErrorKind::Halted(_)).then(|| Halt::of(&error.run.timeline())).flatten();
        let trouble = halt.map_or_else(|| error.trouble.to_string(), halt::describe);
        Self { seed: error.seed, trouble, scenario: error.run.text() }
    }
}

#[derive(Default)]
struct Total {
    runs: u64,
    events: u64,
    edits: u64,
    ok: u64,
    failed: u64,
    unknown: u64,
    reached: u64,
}

impl Total {
    fn add(&mut self, soaked: &SoakReport) {
        self.runs += 1;
        self.events += u64::from(soaked.events);
        self.edits += soaked.edits as u64;
        self.ok += soaked.counters.operations_ok;
        self.failed += soaked.counters.operations_failed;
        self.unknown += soaked.counters.operations_unknown;
        self.reached |= soaked.reached;
    }
}

fn soak_protocol(spec: &'static AnySpec, Seeds { first, last }: Seeds, progress: &Progress) -> Value {
    let (mut total, mut coverage) = (Total::default(), Coverage::new(spec));
    let work = |seed| {
        let result = soak_with_coverage(spec, seed, 0).map_err(|error| Failed::new(&error));
        progress.advance();
        result
    };
    let ended = for_each_in_order(first..=last, work, |result| {
        let (report, evaluated) = result?;
        total.add(&report);
        coverage.merge(&evaluated);
        Ok(())
    });
    let failure = ended.err().map(|Failed { seed, trouble, scenario }| {
        let link = crate::source::link_or_note(share_link(&scenario));
        json!({"seed": seed, "trouble": trouble, "scenario": scenario, "link": link})
    });
    let sometimes =
        spec.properties.iter().enumerate().filter(|(_, property)| property.expectation == Expectation::Sometimes);
    let reached = sometimes.filter(|(number, _)| total.reached >> number & 1 == 1).map(|(_, property)| property.id);
    json!({
        "protocol": spec.id,
        "runs": total.runs,
        "events": total.events,
        "edits": total.edits,
        "operations_ok": total.ok,
        "operations_failed": total.failed,
        "operations_unknown": total.unknown,
        "reached": reached.collect::<Vec<_>>(),
        "coverage": coverage.properties().iter().map(|property| coverage_json(&coverage, property)).collect::<Vec<_>>(),
        "failure": failure,
    })
}

fn coverage_json(coverage: &Coverage, property: &PropertyCoverage) -> Value {
    json!({
        "property": property.id,
        "runs": property.runs,
        "evaluated": property.evaluated,
        "excused": property.excused,
        "reasons": property.reasons,
        "rare": coverage.rarely_evaluated().any(|rare| rare.id == property.id),
    })
}

/// Iterates over the coverage rows of a protocol's report.
fn rows(report: &Value) -> impl Iterator<Item = &Value> {
    report["coverage"].as_array().into_iter().flatten()
}

fn coverage_table(report: &Value) -> String {
    let line = |row: &Value| -> Line {
        let reasons =
            row["reasons"].as_object().into_iter().flatten().map(|(reason, runs)| format!("{runs}: {reason}"));
        let warning = (row["rare"] == true).then(|| "FAILED: rarely evaluated".to_owned());
        let remarks: Vec<String> = warning.into_iter().chain(reasons).collect();
        let cells = vec![plain(&row["runs"]), plain(&row["evaluated"]), plain(&row["excused"]), remarks.join("; ")];
        (format!("  {}", plain(&row["property"])), cells)
    };
    let head = ("  property".to_owned(), ["runs", "evaluated", "excused", ""].map(str::to_owned).to_vec());
    aligned(&[head].into_iter().chain(rows(report).map(line)).collect::<Vec<_>>())
}

fn format_text(report: &Value) -> String {
    let totals = format!(
        "{}: {} runs, {} events, {} edits, {} operations ok, {} unknown\n",
        plain(&report["protocol"]),
        report["runs"],
        report["events"],
        report["edits"],
        report["operations_ok"],
        report["operations_unknown"],
    );
    let text = totals + &coverage_table(report);
    let failure = &report["failure"];
    if !failure.is_null() {
        let (seed, trouble) = (&failure["seed"], plain(&failure["trouble"]));
        let (scenario, link) = (plain(&failure["scenario"]), failure["link"].as_str().unwrap_or_default());
        return format!("{text}seed {seed}: {trouble}\n\n{scenario}\n{link}\n");
    }
    text
}
