//! `test`: tests a user's own node, which is an executable or a script of the page.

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

pub(crate) use options::Test;

use crate::output::{CliError, Status};
use crate::progress::Progress;
use crate::source::read_at_most;
use consistory_programs::{Address, Figures, Options, Script, Trial};
use consistory_scene::Text;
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

fn english(text: &Text) -> String {
    sentence_with(Language::English, &[consistory_programs::WORDS], text, &|id| id.to_string())
}

#[cfg(feature = "javascript")]
pub(super) fn script(source: &str) -> Result<Script, Text> {
    Script::new(source, consistory_programs::QuickJs).map_err(|error| error.text)
}

#[cfg(not(feature = "javascript"))]
pub(super) fn script(_source: &str) -> Result<Script, Text> {
    Err(Text::plain("this build has no JavaScript engine; install it with its default features"))
}

fn test_script(file: &str, stages: &[Options]) -> Result<Report, CliError> {
    let (name, bytes) = read_at_most(file, Script::BYTES_MAX as u64 + 1)?;
    let script = Script::decode(&bytes).map_err(|error| error.text).and_then(|source| script(&source));
    let script = script.map_err(|text| CliError::new(format!("{name}: {}", english(&text))))?;
    let mut test = consistory_programs::Test::new(&script, stages);
    test.advance(&|| false);
    let link = |trial: &Trial| Some(Address::of_run(trial.open().ok()?.session.as_ref())?.to_string());
    Ok(Report {
        passed: test.progress().0,
        figures: test.figures().to_vec(),
        failed: test.failed().cloned(),
        link: test.failed().and_then(link),
        ..Report::default()
    })
}

fn test_executable(arguments: &Test, program: &Path, stages: &[Options]) -> Result<Report, CliError> {
    // A wrong path should not cost a whole run.
    if let Some(path) = &arguments.record {
        recording::check_writable(path)?;
    }
    let mut report = Report::default();
    for (stage, options) in stages.iter().enumerate() {
        report.figures.push(Figures::default());
        for run in options.runs() {
            let bridge = cluster::run(program, arguments, &run)?;
            let check_start = Instant::now();
            let trial = bridge.judge();
            *report.check_time.get_or_insert_default() += check_start.elapsed();
            if arguments.record.is_some() || trial.failure.is_some() {
                report.recording = Some(Recording::save(&trial, arguments.record.as_deref())?);
            }
            report.figures[stage].add(&trial.figures);
            if trial.failure.is_some() {
                return Ok(Report { failed: Some(trial), ..report });
            }
            report.passed += 1;
        }
    }
    Ok(report)
}
