//! Prints the result of a test.

use super::recording::Recording;
use super::{Test, english};
use crate::output::{CliError, Status, escaped_lines, print, print_json};
use consistory_kernel::Time;
use consistory_programs::{Challenge, Clue, Explanation, Failure, Figures, Trial};
use consistory_scene::Text;
use serde_json::{Value, json};
use std::time::Duration;

#[derive(Default)]
pub(super) struct Report {
    /// The number of runs that passed.
    pub(super) passed: usize,
    /// The totals of each stage.
    pub(super) figures: Vec<Figures>,
    pub(super) failed: Option<Trial>,
    /// The address of a script's failed run.
    pub(super) link: Option<String>,
    pub(super) recording: Option<Recording>,
    /// How long it took to judge the runs of an executable.
    pub(super) check_time: Option<Duration>,
}

pub(crate) fn sentences(texts: &[Text]) -> Vec<String> {
    texts.iter().map(english).collect()
}

/// Calls `section` with the title and the lines of each section that explains a failure.
fn failure_sections(trial: &Trial, failure: &Failure, section: &mut impl FnMut(String, Vec<String>)) {
    let explanation = trial.explanation();
    match trial.story().as_slice() {
        [] => section("Faults".to_owned(), sentences(&trial.faults())),
        story => section("Requests and faults".to_owned(), sentences(story)),
    }
    section("The anomaly".to_owned(), sentences(&failure.details));
    let clues = explanation.clues.iter().map(|clue| timed(clue.time, &english(&clue.text)));
    section("How far the update got".to_owned(), explanation.findings.iter().map(english).chain(clues).collect());
    let steps = explanation.raft_steps.iter().map(|step| timed(step.time, &english(&step.text)));
    section("The steps before it".to_owned(), steps.collect());
    section("The nodes at the end".to_owned(), sentences(&explanation.raft_states));
    section("Faults at that time".to_owned(), sentences(&explanation.faults));
    if let Some(node) = &explanation.node {
        let logs = explanation.logs.iter().map(|log| timed(log.time, &log.text));
        section(format!("Logs of {node} from that time"), logs.collect());
    }
}

/// Prefixes a text with a time. The time is always in milliseconds with one decimal, so that the lines form columns.
pub(crate) fn timed(time: Time, text: &str) -> String {
    let tenths = (time + 50) / 100;
    format!("{:>6}.{}ms  {text}", tenths / 10, tenths % 10)
}

fn clue_json(clue: &Clue) -> Value {
    json!({ "time_us": clue.time, "line": clue.line, "message": english(&clue.text) })
}

fn trace_json(explanation: &Explanation) -> Value {
    if explanation.findings.is_empty() {
        return Value::Null;
    }
    json!({
        "findings": sentences(&explanation.findings),
        "events": explanation.clues.iter().map(clue_json).collect::<Vec<_>>(),
        "loss": explanation.loss.as_ref().map(clue_json),
    })
}

impl Report {
    pub(super) fn print(&self, arguments: &Test) -> Result<Status, CliError> {
        let (status, verdict) = match self.failed.as_ref().and_then(|trial| trial.failure.as_ref()) {
            None => (Status::Success, "passed"),
            Some(failure) if failure.is_undecided => (Status::Undecided, "undecided"),
            Some(_) => (Status::Violated, "failed"),
        };
        if arguments.json {
            print_json(&self.json(verdict))?;
        } else {
            print(&escaped_lines(&self.lines(arguments.challenge, verdict)))?;
        }
        Ok(status)
    }

    fn lines(&self, challenge: Option<&Challenge>, verdict: &str) -> Vec<String> {
        let mut lines = Vec::new();
        let mut section = |title: String, items: Vec<String>| {
            if !items.is_empty() {
                lines.push(title);
            }
            lines.extend(items.iter().map(|item| format!("  {item}")));
        };
        for (stage, figures) in self.figures.iter().enumerate() {
            let title = challenge.and_then(|challenge| challenge.stage_title(stage));
            // A test stops at the first stage that does not pass, so all stages before the last have passed.
            let outcome = if stage + 1 == self.figures.len() { verdict } else { "passed" };
            // A rate below the requested one is reported only if the user has chosen the rate, which a challenge does
            // not allow.
            let low_rate = if challenge.is_none() { figures.low_rate() } else { None };
            let title = title.map_or("Totals".to_owned(), |key| format!("{}: {outcome}", english(&Text::key(key))));
            section(title, figures.lines().iter().chain(&low_rate).map(english).collect());
        }
        section("Raft's rules".to_owned(), sentences(&Figures::unchecked_raft_rules(&self.figures)));
        let page = "To see the run, append this to the address of a Consistory site";
        section(page.to_owned(), self.link.iter().cloned().collect());
        match &self.recording {
            Some(Recording::Saved(path)) => section(
                "To see the run, go to #/code on a Consistory site, press Open and choose this file".to_owned(),
                vec![path.display().to_string()],
            ),
            Some(Recording::Omitted(reason)) => section("The run was not recorded".to_owned(), vec![reason.clone()]),
            None => {}
        }
        if let Some(trial @ Trial { failure: Some(failure), .. }) = &self.failed {
            failure_sections(trial, failure, &mut section);
            lines.extend(failure.strictness().as_ref().map(english));
            lines.push(format!("{verdict} with seed {}: {}", trial.options().seed(), english(&failure.text)));
        } else {
            lines.push(format!("{verdict} {} {}", self.passed, if self.passed == 1 { "run" } else { "runs" }));
        }
        lines
    }

    fn json(&self, verdict: &str) -> Value {
        let times = |times: Option<[Time; 2]>| times.map(|[median, max]| json!({ "median_us": median, "max_us": max }));
        let stage = |figures: &Figures| {
            json!({
                "ok": figures.ok,
                "failed": figures.failed,
                "unknown": figures.unknown,
                "messages": figures.messages,
                "events": figures.events,
                "latency": times(figures.latency()),
                "stable_latency": times(figures.stable_latency()),
                "requests": figures.requests(),
                "lag_us": figures.lag,
                "excused": figures.excused().map(|(name, runs)| json!({ "type": name, "runs": runs })).collect::<Vec<_>>(),
                "checked": sentences(&figures.checked),
            })
        };
        let failure = self.failed.as_ref().and_then(|trial| {
            let failure = trial.failure.as_ref()?;
            let explanation = trial.explanation();
            Some(json!({
                "seed": trial.options().seed(),
                "message": english(&failure.text),
                "anomaly": failure.anomaly,
                "details": sentences(&failure.details),
                "time_us": failure.at.map(|(_, time)| time),
                "line": failure.line,
                "node": explanation.node,
                "logs": explanation.logs.iter().map(|log| &*log.text).collect::<Vec<_>>(),
                "faults": sentences(&trial.faults()),
                "active_faults": sentences(&explanation.faults),
                "trace": trace_json(explanation),
                "raft_steps": explanation.raft_steps.iter().map(clue_json).collect::<Vec<_>>(),
                "raft_states": sentences(&explanation.raft_states),
                "stricter": failure.strictness().as_ref().map(english),
                "link": self.link,
            }))
        });
        let recording = self.recording.as_ref().map(|recording| match recording {
            Recording::Saved(path) => json!({ "path": path.to_string_lossy() }),
            Recording::Omitted(reason) => json!({ "error": reason }),
        });
        json!({
            "verdict": verdict,
            "runs_passed": self.passed,
            "stages": self.figures.iter().map(stage).collect::<Vec<_>>(),
            "failure": failure,
            "raft_unchecked": sentences(&Figures::unchecked_raft_rules(&self.figures)),
            "recording": recording,
            "check_us": self.check_time.map(|time| time.as_micros()),
        })
    }
}
