//! `cargo xtask test`: runs the steps in order until one fails, and prints how long each took.

mod background;
pub(crate) mod steps;

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Result, bail};

use crate::arguments::Selection;
use crate::verify::background::Background;
use crate::verify::steps::{Action, STEPS, Step, Tier};
use crate::{progress, tools};

/// Steps that leave cores idle, each with the earlier step beside which it starts.
const BACKGROUND_STEPS: [(&str, &str); 2] = [("page", "clippy"), ("build", "tidy")];

/// Runs the selected steps.
pub(crate) fn run(selection: &Selection) -> Result<()> {
    let steps: Vec<&Step> = STEPS.iter().filter(|step| is_selected(step, selection)).collect();
    let started = Instant::now();
    let (mut times, mut background) = (Vec::new(), BTreeMap::new());
    for (index, step) in steps.iter().enumerate() {
        for early in steps.iter().filter(|early| BACKGROUND_STEPS.contains(&(early.name, step.name))) {
            // Two processes must not install it at once.
            tools::ensure_wasm_target()?;
            background.insert(early.name, Background::start(early.name)?);
        }
        let step_started = Instant::now();
        let title = format!("[{}/{}] {}: {}", index + 1, steps.len(), step.name, step.title);
        let outcome = progress::step(&title, || match background.remove(step.name) {
            Some(early) => early.finish(),
            None => run_step(step, selection),
        });
        times.push((step.name, step_started.elapsed()));
        if let Err(error) = outcome {
            print_timings(&times);
            bail!("step {} failed: {error:#}. To rerun it: cargo xtask test --only {}", step.name, step.name);
        }
    }
    print_timings(&times);
    progress::repeat_skipped();
    println!("xtask test: {} steps passed in {}", steps.len(), progress::seconds(started.elapsed()));
    Ok(())
}

fn is_selected(step: &Step, selection: &Selection) -> bool {
    match selection {
        Selection::Default => matches!(step.tier, Tier::Default | Tier::Serve),
        Selection::Full => matches!(step.tier, Tier::Default | Tier::Full),
        Selection::Extended => true,
        Selection::Fast => steps::FAST.contains(&step.name),
        Selection::Only { step: name, .. } => step.name == *name,
    }
}

fn run_step(step: &Step, selection: &Selection) -> Result<()> {
    match (&step.action, selection) {
        (Action::Plain(action), _) => action(),
        (Action::Runner(action), Selection::Only { arguments, .. }) => action(arguments),
        (Action::Runner(action), Selection::Default | Selection::Full | Selection::Extended | Selection::Fast) => {
            action(&[])
        }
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

    fn names(selection: &Selection) -> Vec<&'static str> {
        let selected = STEPS.iter().filter(|step| is_selected(step, selection));
        selected.map(|step| step.name).collect()
    }

    #[test]
    fn selections_match_the_help_text() {
        let added = |to, selection| names(&selection).into_iter().filter(|name| !names(&to).contains(name)).collect();
        for (label, steps) in [
            ("Steps of test:", names(&Selection::Default)),
            ("--full adds:", added(Selection::Default, Selection::Full)),
            ("--full omits:", added(Selection::Full, Selection::Default)),
            ("--extended adds:", added(Selection::Full, Selection::Extended)),
            ("only", names(&Selection::Fast)),
        ] {
            let line = format!("{label} {}\n", steps.join(" "));
            assert!(crate::arguments::HELP.contains(&line), "{line}");
        }
        let only = Selection::Only { step: "tidy", arguments: Vec::new() };
        assert_eq!(names(&only), ["tidy"]);
    }
}
