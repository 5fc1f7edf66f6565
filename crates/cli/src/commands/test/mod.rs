//! `consistory test`: tests a user's own node, which is an executable or a script written for the web page's editor.

#[cfg(unix)]
mod cleanup;
mod cluster;
mod logging;
mod options;
mod pipes;
mod process;
mod recording;
mod report;
mod starvation;

pub(super) use report::{sentences, timed};

pub(crate) use options::Test;

use crate::engine;
use crate::output::{CliError, Status};
use crate::progress::Progress;
use crate::source::read_at_most;
use consistory_programs::{Address, Figures, Options, Script, Trial};
use consistory_scene::Text;
use consistory_session::scenario::slices::complete;
use consistory_session::words::{Language, sentence_with};
use recording::Recording;
use report::Report;
use std::path::Path;
use std::time::Instant;

pub(crate) fn execute(arguments: &Test) -> Result<Status, CliError> {
    let stages = arguments.stages()?;
    let progress = (!arguments.logging.is_on()).then(|| Progress::spinner("testing"));
    let report = match (&arguments.js, &arguments.bin) {
        (Some(file), _) => test_script(file, &stages)?,
        (None, Some(program)) => test_executable(arguments, program, &stages)?,
        (None, None) => unreachable!("clap requires one of them"),
    };
    drop(progress);
    report.print(arguments)
}

pub(super) fn english(text: &Text) -> String {
    sentence_with(Language::English, &[consistory_programs::WORDS], text, &|id| id.to_string())
}

fn test_script(file: &str, stages: &[Options]) -> Result<Report, CliError> {
    let (name, bytes) = read_at_most(file, Script::BYTES_MAX as u64 + 1)?;
    let script = Script::decode(&bytes).and_then(|source| engine::load(&source));
    let script = script.map_err(|error| CliError::new(format!("{name}: {}", english(&error.text))))?;
    let mut test = consistory_programs::Test::new(&script, stages);
    test.advance(&|| false);
    let link = |trial: &Trial| Some(Address::of_run(complete(trial.open()).ok()?.session.as_ref())?.to_string());
    let (passed, _) = test.progress();
    Ok(Report {
        passed,
        figures: test.figures().to_vec(),
        failed: test.failed().cloned(),
        link: test.failed().and_then(link),
        ..Report::default()
    })
}

fn test_executable(arguments: &Test, program: &Path, stages: &[Options]) -> Result<Report, CliError> {
    // Report an unwritable path now, rather than after a whole run.
    if let Some(path) = &arguments.record {
        recording::check_writable(path)?;
    }
    let mut report = Report::default();
    for (stage, options) in stages.iter().enumerate() {
        report.figures.push(Figures::default());
        let mut runs = options.runs().peekable();
        while let Some(run) = runs.next() {
            let bridge = cluster::run(program, arguments, &run)?;
            let check_start = Instant::now();
            let mut trial = bridge.judge();
            *report.check_time.get_or_insert_default() += check_start.elapsed();
            report.figures[stage].add(&trial.figures);
            if runs.peek().is_none() {
                trial.conclude_stage(&mut report.figures[stage]);
            }
            if arguments.record.is_some() || trial.failure.is_some() {
                report.recording = Some(Recording::save(&trial, arguments.record.as_deref())?);
            }
            if trial.failure.is_some() {
                return Ok(Report { failed: Some(trial), ..report });
            }
            report.passed += 1;
        }
    }
    Ok(report)
}
