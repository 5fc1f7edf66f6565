//! Audits the built page with Lighthouse's mobile preset, which emulates a slow phone on a slow network.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::server::Site;
use crate::tools::{Source, Tool, browsers};
use crate::{process, repository};

/// Google's page quality audit.
const LIGHTHOUSE: Tool = Tool::new("lighthouse", "12.8.2", &[Source::Npm]);

/// Prints the score of each category, and each weighted audit that scores below 90.
pub(crate) fn run() -> Result<()> {
    LIGHTHOUSE.ensure()?;
    let server = Site::new(repository::dist()).start().context("could not serve the page")?;
    let address = format!("{}?lang=en", server.address());
    // The first run only measures this machine's speed and warms up the server, which compresses each file on first
    // request.
    let calibration = run_lighthouse(&address, NO_SLOWDOWN)?;
    let benchmark_index = calibration["environment"]["benchmarkIndex"]
        .as_f64()
        .context("the Lighthouse report has no benchmark index")?;
    println!("lighthouse_machine             {benchmark_index:>6.0}");
    print!("{}", summary(&run_lighthouse(&address, slowdown(benchmark_index))?)?);
    Ok(())
}

/// The CPU slowdown multiplier that disables throttling.
const NO_SLOWDOWN: f64 = 1.0;

/// Returns the CPU slowdown multiplier that emulates Lighthouse's reference phone on a machine with this benchmark
/// index.
///
/// The default of 4 assumes a fast desktop. See Lighthouse's `docs/throttling.md` and the calculator that it links to.
fn slowdown(benchmark_index: f64) -> f64 {
    match benchmark_index {
        1300.0.. => 3.0 + (benchmark_index - 1300.0) / 233.0,
        800.0.. => 2.0 + (benchmark_index - 800.0) / 500.0,
        _ => 1.0 + (benchmark_index - 150.0).max(0.0) / 650.0,
    }
}

/// Runs Lighthouse and returns its JSON report.
fn run_lighthouse(address: &str, slowdown: f64) -> Result<Value> {
    let mut command = Command::new(LIGHTHOUSE.program("lighthouse"));
    command
        .arg(address)
        .args(["--quiet", "--output=json", "--output-path=stdout", "--chrome-flags=--headless --no-sandbox"])
        .arg(format!("--throttling.cpuSlowdownMultiplier={slowdown}"))
        .env("CHROME_PATH", browsers::Chromium::find()?.browser);
    let report = process::capture(&mut command)?;
    serde_json::from_str(&report).context("Lighthouse printed invalid JSON")
}

fn summary(report: &Value) -> Result<String> {
    let categories = report["categories"].as_object().context("the Lighthouse report has no categories")?;
    let mut text = String::new();
    // Sorted by name, because the key order of a JSON object depends on which `serde_json` features are enabled.
    for (name, category) in categories.iter().collect::<BTreeMap<_, _>>() {
        writeln!(text, "lighthouse_{:<20} {:>4} of 100", name.replace('-', "_"), format_score(&category["score"]))?;
        for reference in category["auditRefs"].as_array().into_iter().flatten() {
            let audit = &report["audits"][reference["id"].as_str().unwrap_or_default()];
            let is_weighted = reference["weight"].as_f64().is_some_and(|weight| weight > 0.0);
            if is_weighted && audit["score"].as_f64().is_some_and(|score| score < 0.9) {
                let title = audit["title"].as_str().unwrap_or_default();
                let value = audit["displayValue"].as_str().unwrap_or_default();
                writeln!(text, "  {:>4} {title}: {value}", format_score(&audit["score"]))?;
            }
        }
    }
    Ok(text)
}

fn format_score(score: &Value) -> String {
    score.as_f64().map_or("none".to_owned(), |score| format!("{:.0}", score * 100.0))
}

#[cfg(test)]
mod tests {
    use super::{Value, slowdown, summary};

    #[test]
    fn prints_categories_and_failing_audits() {
        let report = r#"{
            "categories": {
                "performance": {"score": 0.83, "auditRefs": [{"id": "slow", "weight": 5}, {"id": "info", "weight": 0}]},
                "best-practices": {"score": 1, "auditRefs": [{"id": "good", "weight": 1}]}
            },
            "audits": {
                "slow": {"score": 0.5, "title": "Main thread", "displayValue": "900 ms"},
                "info": {"score": 0.1, "title": "Informational"},
                "good": {"score": 1, "title": "Good"}
            }
        }"#;
        let text = summary(&serde_json::from_str(report).unwrap()).unwrap();
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        assert_eq!(
            lines,
            [
                "lighthouse_best_practices        100 of 100",
                "lighthouse_performance            83 of 100",
                "50 Main thread: 900 ms"
            ]
        );
        assert!(summary(&Value::Null).is_err());
    }

    #[test]
    fn a_slow_machine_is_slowed_down_less() {
        let known = [(1533.0, 4.0), (1300.0, 3.0), (1050.0, 2.5), (800.0, 2.0), (475.0, 1.5), (100.0, 1.0)];
        for (benchmark_index, expect) in known {
            assert!(
                (slowdown(benchmark_index) - expect).abs() < 1e-9,
                "{benchmark_index}: {}",
                slowdown(benchmark_index)
            );
        }
    }
}
