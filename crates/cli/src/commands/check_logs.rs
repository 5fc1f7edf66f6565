//! `consistory check-logs`: checks the logs of any Raft implementation, or tells the elections and outages in
//! the logs of etcd.
//!
//! The logs may contain several runs, such as one for each test. A tenure is the period in which one node is the
//! leader.

use super::test::{english, sentences, timed};
use crate::output::{CliError, Status, escaped_lines, print, print_json};
use crate::progress::Progress;
use crate::source::read_at_most;
use clap::Args;
use consistory_kernel::ProcessId;
use consistory_programs::{LogFile, LogVerdict, LoggedRun, LoggedStep, LoggedViolation, RaftLogs, SourceLine, Tenure};
use consistory_session::SessionError;
use consistory_session::scenario::slices::complete;
use serde_json::{Value, json};

/// The text output lists at most this many events of a run's history, the most recent ones.
const EVENTS_MAX: usize = 40;

#[derive(Args)]
pub(crate) struct CheckLogs {
    /// The output of a test, one log for each node, or - for standard input
    #[arg(value_name = "FILE", required = true)]
    files: Vec<String>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

pub(crate) fn execute(arguments: &CheckLogs) -> Result<Status, CliError> {
    let logs = read(&arguments.files)?;
    if arguments.json {
        print_json(&json!({
            "verdict": verdict(logs.verdict()),
            "lines": { "understood": logs.lines.understood, "damaged": logs.lines.damaged, "other": logs.lines.other },
            "notes": [english(&logs.note())],
            "runs": logs.runs.iter().map(run_json).collect::<Vec<_>>(),
        }))?;
    } else {
        print(&escaped_lines(&output_lines(&logs)))?;
    }
    Ok(match logs.verdict() {
        LogVerdict::Valid => Status::Success,
        LogVerdict::Invalid => Status::Violated,
        LogVerdict::Undecided => Status::Undecided,
    })
}

/// Reads the files. If they are too large together, none is read.
fn read(paths: &[String]) -> Result<RaftLogs, CliError> {
    let to_cli_error = |problem: SessionError| CliError::new(english(&problem.text));
    let sizes = paths.iter().filter_map(|path| std::fs::metadata(path).ok()).map(|metadata| metadata.len());
    if sizes.sum::<u64>() > RaftLogs::BYTES_MAX as u64 {
        return Err(to_cli_error(RaftLogs::too_large()));
    }
    let mut remaining = RaftLogs::BYTES_MAX;
    let mut files = Vec::new();
    for path in paths {
        // Standard input has no size in advance, so read one byte past the limit to detect too much input.
        let (name, bytes) = read_at_most(path, remaining as u64 + 1)?;
        remaining = remaining.checked_sub(bytes.len()).ok_or_else(|| to_cli_error(RaftLogs::too_large()))?;
        files.push(LogFile::new(&name, bytes).map_err(to_cli_error)?);
    }
    let _progress = Progress::spinner("checking");
    complete(RaftLogs::read(files)).map_err(to_cli_error)
}

fn verdict(verdict: LogVerdict) -> &'static str {
    match verdict {
        LogVerdict::Valid => "valid",
        LogVerdict::Invalid => "invalid",
        LogVerdict::Undecided => "undecided",
    }
}

/// Returns the sentences that say what was checked in a run, and what was not.
fn notes(run: &LoggedRun) -> Vec<String> {
    sentences(&[vec![run.checked_text()], run.notes()].concat())
}

fn node_ids(run: &LoggedRun) -> impl Iterator<Item = ProcessId> {
    (0..run.names().nodes()).map(ProcessId)
}

/// Returns the lines of the text output.
fn output_lines(logs: &RaftLogs) -> Vec<String> {
    let notes: Vec<Vec<String>> = logs.runs.iter().map(notes).collect();
    // A note that applies to every run is printed once, at the end.
    let applies_to_all = |note: &&String| notes.iter().all(|run_notes| run_notes.contains(note));
    let common: Vec<&String> = notes[0].iter().filter(applies_to_all).collect();
    let mut lines = Vec::new();
    for (run, notes) in logs.runs.iter().zip(&notes) {
        let counts =
            format!("nodes: {}, records: {}, leaders: {}", run.names().nodes(), run.records(), run.tenures().len());
        lines.push(format!("{:<9}  {} ({counts})", verdict(run.verdict()), run.name()));
        let is_only_run = logs.runs.len() == 1;
        let mut details = run.violation().map_or_else(|| history_lines(run, is_only_run), violation_lines);
        details.extend(sentences(&run.ending()));
        details.extend(sentences(&run.doubts()));
        // The aliases explain the node names in the details, so print aliases only if there are details.
        let aliases = if details.is_empty() { Vec::new() } else { alias_lines(run) };
        let own_notes = notes.iter().filter(|note| !common.contains(note));
        lines.extend(aliases.iter().chain(&details).chain(own_notes).map(|line| format!("  {line}")));
    }
    lines.extend(common.into_iter().cloned().chain([english(&logs.note())]));
    lines.push("To see a run, drop the files on the page #/code/logs of a Consistory site.".to_owned());
    let count = |verdict| logs.runs.iter().filter(|run| run.verdict() == verdict).count();
    let totals = format!("runs with a violation: {} of {}", count(LogVerdict::Invalid), logs.runs.len());
    let undecided = match count(LogVerdict::Undecided) {
        0 => String::new(),
        runs => format!("; runs with too few or incomplete lines: {runs}"),
    };
    let outage = if logs.runs.iter().any(LoggedRun::ends_leaderless) { "; the logs end without a leader" } else { "" };
    lines.push(format!("{}: {totals}{undecided}{outage}", verdict(logs.verdict())));
    lines
}

/// Returns a line for each node that has an alias, which means that the logs and this report name it differently.
fn alias_lines(run: &LoggedRun) -> Vec<String> {
    node_ids(run).filter_map(|id| Some(format!("{} is {}", run.names().name(id), run.alias(id)?))).collect()
}

/// Returns a line for each event of a run's history.
///
/// Several runs usually come from a test suite, and listing all their leaders would make the output too long. So if
/// there are several runs, only the histories of etcd are listed.
fn history_lines(run: &LoggedRun, is_only_run: bool) -> Vec<String> {
    let is_from_etcd = !run.ending().is_empty();
    let events = if is_only_run || is_from_etcd { run.history() } else { Vec::new() };
    let (earlier, recent) = events.split_at(events.len().saturating_sub(EVENTS_MAX));
    let line = |event: &LoggedStep| {
        let text = english(&event.text);
        match &event.clock {
            Some(clock) => format!("{clock:<23}  {text}"),
            None => timed(event.time, &text),
        }
    };
    let omitted = (!earlier.is_empty()).then(|| format!("Earlier events, which --json lists: {}", earlier.len()));
    omitted.into_iter().chain(recent.iter().map(line)).collect()
}

fn violation_lines(violation: &LoggedViolation) -> Vec<String> {
    let line = |step: &LoggedStep| timed(step.time, &format!("{} ({})", english(&step.text), step.line.place()));
    let heading = [format!("{}: {}", violation.line.place(), english(&violation.text)), english(&violation.rule_text)];
    heading.into_iter().chain(violation.steps.iter().map(line)).collect()
}

fn line_json(line: &SourceLine) -> Value {
    json!({ "file": line.file, "number": line.number, "text": line.text })
}

fn step_json(step: &LoggedStep) -> Value {
    json!({ "time_us": step.time, "clock": step.clock, "message": english(&step.text), "line": line_json(&step.line) })
}

fn run_json(run: &LoggedRun) -> Value {
    let name = |id: &ProcessId| run.names().name(*id);
    let leader = |tenure: &Tenure| {
        json!({
            "term": tenure.term,
            "node": name(&tenure.leader),
            "time_us": tenure.time,
            "clock": tenure.clock,
            "voters": tenure.voters.iter().map(name).collect::<Vec<_>>(),
            "leaderless_us": tenure.vacancy.map(|(_, duration)| duration),
        })
    };
    let violation = run.violation().map(|violation| {
        json!({
            "rule": violation.rule,
            "message": english(&violation.text),
            "nodes": violation.nodes.iter().map(name).collect::<Vec<_>>(),
            "time_us": violation.time,
            "line": line_json(&violation.line),
            "steps": violation.steps.iter().map(step_json).collect::<Vec<_>>(),
        })
    });
    json!({
        "name": run.name(),
        "verdict": verdict(run.verdict()),
        "records": run.records(),
        "nodes": node_ids(run).map(|id| json!({ "name": name(&id), "alias": run.alias(id) })).collect::<Vec<_>>(),
        "checked": run.checked_rules(),
        "doubts": sentences(&run.doubts()),
        "notes": notes(run),
        "leaders": run.tenures().iter().map(leader).collect::<Vec<_>>(),
        "events": run.history().iter().map(step_json).collect::<Vec<_>>(),
        "ending": sentences(&run.ending()),
        "ends_leaderless": run.ends_leaderless(),
        "violation": violation,
    })
}
