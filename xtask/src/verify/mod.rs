//! `cargo xtask test` and `cargo xtask lint`: runs the steps in order until one fails, and prints how long each took.

pub(crate) mod steps;
mod summary;

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Result, bail};

use crate::background::Background;
use crate::native_tests::{LARGER_SAMPLE, RunnerOptions, UNSAMPLED};
use crate::tools::browsers::Chromium;
use crate::verify::steps::{Action, Job, STEPS, Step, Tier};
use crate::verify::summary::Summary;
use crate::{progress, tools, totals};

/// The steps that can run in the background, because they leave cores idle. Each has a list of earlier steps, and
/// starts together with the first of those that is selected.
const BACKGROUND_STEPS: [(&str, &[&str]); 2] = [("page", &["clippy", "native"]), ("build", &["tidy", "tools"])];

/// Which steps to run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Selection {
    /// The steps of `cargo xtask lint`.
    Lints,
    Default,
    /// The full tier, or one job of it.
    Full(Option<Job>),
    /// The extended tier, or one job of it.
    Extended(Option<Job>),
    Fast,
    /// One step, with the arguments for its test runner.
    Only {
        step: String,
        arguments: Vec<OsString>,
    },
}

pub(crate) fn run(selection: &Selection) -> Result<()> {
    let mut steps = select(selection);
    if *selection == Selection::Default && Chromium::find_optional()?.is_none() {
        steps.retain(|step| step.tier != Tier::Serve);
    }
    let started = Instant::now();
    let mut times = Vec::new();
    let mut background = BTreeMap::new();
    for (index, step) in steps.iter().enumerate() {
        for early in steps.iter().filter(|early| starts_beside(early.name, &steps) == Some(step.name)) {
            // Install the wasm target first, so that the two processes do not both try to.
            tools::ensure_wasm_target()?;
            background.insert(early.name, start_early(early.name)?);
        }
        let step_started = Instant::now();
        let title = format!("[{}/{}] {}: {}", index + 1, steps.len(), step.name, step.title);
        let outcome = progress::step(&title, || match (background.remove(step.name), &step.action) {
            (Some(early), _) => early.finish().map(drop),
            (None, Action::Plain(action)) => action(),
            (None, Action::Runner(action)) => action(&runner_options(selection)),
        });
        times.push((step.name, step_started.elapsed()));
        if let Err(error) = outcome {
            print_timings(&times);
            bail!("step {} failed: {error:#}. To rerun it: cargo xtask test --only {}", step.name, step.name);
        }
    }
    print_timings(&times);
    let skipped = progress::all_skipped();
    for progress::Skipped { check, reason } in &skipped {
        println!("skipped {check}: {reason}");
    }
    let unavailable = skipped.iter().map(|skipped| skipped.check.as_str()).collect();
    let time = started.elapsed();
    println!("{}", Summary { selection, steps: steps.len(), tests: totals::passed(), time, unavailable });
    Ok(())
}

/// Starts a step in a second xtask.
fn start_early(step: &str) -> Result<Background> {
    progress::note(&format!("step {step} runs in the background; its time below is only the wait for it."));
    Background::start(step, Command::new(std::env::current_exe()?).args(["test", "--only", step]))
}

/// Returns the step among `steps` beside which the named one starts in the background, if any.
fn starts_beside(name: &str, steps: &[&Step]) -> Option<&'static str> {
    let (_, earlier) = BACKGROUND_STEPS.iter().find(|(background, _)| *background == name)?;
    steps.iter().map(|step| step.name).find(|name| earlier.contains(name))
}

fn select(selection: &Selection) -> Vec<&'static Step> {
    STEPS.iter().filter(|step| is_selected(step, selection)).collect()
}

fn is_selected(step: &Step, selection: &Selection) -> bool {
    let is_in = |job: &Option<Job>| job.is_none_or(|job| job == step.job);
    match selection {
        Selection::Lints => step.tier == Tier::Lint,
        Selection::Default => matches!(step.tier, Tier::Default | Tier::Serve),
        Selection::Full(job) => is_in(job) && matches!(step.tier, Tier::Lint | Tier::Default | Tier::Full),
        Selection::Extended(job) => is_in(job) && step.tier != Tier::OnRequest,
        Selection::Fast => steps::FAST.contains(&step.name),
        Selection::Only { step: name, .. } => step.name == *name,
    }
}

fn runner_options(selection: &Selection) -> RunnerOptions<'_> {
    match selection {
        Selection::Lints | Selection::Default | Selection::Fast => RunnerOptions::default(),
        Selection::Full(_) => RunnerOptions { arguments: &[], sample: Some(LARGER_SAMPLE) },
        Selection::Extended(_) => RunnerOptions { arguments: &[], sample: Some(UNSAMPLED) },
        Selection::Only { arguments, .. } => RunnerOptions { arguments, sample: None },
    }
}

fn print_timings(times: &[(&str, Duration)]) {
    for (name, time) in times {
        println!("{name:<14} {:>10}", progress::seconds(*time));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::repository;
    use clap::ValueEnum;

    fn names(selection: &Selection) -> Vec<&'static str> {
        select(selection).iter().map(|step| step.name).collect()
    }

    #[test]
    fn the_jobs_together_run_each_step_of_a_tier_once() {
        for tier in [Selection::Full, Selection::Extended] {
            let mut in_jobs = Job::value_variants().iter().flat_map(|job| names(&tier(Some(*job)))).collect::<Vec<_>>();
            let mut in_tier = names(&tier(None));
            in_jobs.sort_unstable();
            in_tier.sort_unstable();
            assert_eq!(in_jobs, in_tier);
        }
    }

    #[test]
    fn the_workflow_names_every_job() {
        let jobs = Job::value_variants().iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
        let workflow = repository::read_text(&repository::root().join(".github/workflows/test.yml")).unwrap();
        for expected in [&format!("job: [{jobs}]"), r#"- run: .ci/run "--$TIER" --job ${{ matrix.job }}"#] {
            assert!(workflow.lines().any(|line| line.trim() == expected), "{expected}");
        }
    }

    #[test]
    fn the_release_build_starts_early_in_its_job_too() {
        let start = |selection| starts_beside("build", &select(&selection));
        assert_eq!(start(Selection::Full(None)), Some("tidy"));
        assert_eq!(start(Selection::Full(Some(Job::Browsers))), Some("tools"));
        assert_eq!(start(Selection::Only { step: "build".to_owned(), arguments: Vec::new() }), None);
    }
}
