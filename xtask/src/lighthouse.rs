//! What Lighthouse says of the built page, under its mobile preset: a slow phone on a slow network.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::server::Site;
use crate::tools::browsers;
use crate::{process, repository, tools};

/// Prints a line for each category, and one for each audit that found something.
pub(crate) fn run() -> Result<()> {
    tools::LIGHTHOUSE.ensure()?;
    let server = Site::new(repository::dist()).start().context("could not serve the page")?;
    let address = format!("{}?lang=en", server.address());
    // How fast this machine is now, and, because the server packs each file when it is first asked for it, no more.
    let first = judged(&address, FASTEST)?;
    let power = first["environment"]["benchmarkIndex"].as_f64().context("Lighthouse measured no machine")?;
    println!("lighthouse_machine             {power:>6.0}");
    print!("{}", summary(&judged(&address, slowdown(power))?)?);
    Ok(())
}

/// The slowdown of a machine that is to stand for itself.
const FASTEST: f64 = 1.0;

/// How much slower than a machine of that power the phone is that Lighthouse means: its own four are for a fast desktop,
/// others are to be calibrated. See `docs/throttling.md` of Lighthouse, and the calculator that it names.
fn slowdown(power: f64) -> f64 {
    match power {
        1300.0.. => 3.0 + (power - 1300.0) / 233.0,
        800.0.. => 2.0 + (power - 800.0) / 500.0,
        _ => 1.0 + (power - 150.0).max(0.0) / 650.0,
    }
}

/// What Lighthouse reports.
fn judged(address: &str, slowdown: f64) -> Result<Value> {
    let mut command = Command::new(tools::LIGHTHOUSE.program("lighthouse"));
    command
        .arg(address)
        .args(["--quiet", "--output=json", "--output-path=stdout", "--chrome-flags=--headless --no-sandbox"])
        .arg(format!("--throttling.cpuSlowdownMultiplier={slowdown}"))
        .env("CHROME_PATH", browsers::chromium()?);
    let report = process::capture(&mut command)?;
    serde_json::from_str(&report).context("Lighthouse printed something other than JSON")
}

fn summary(report: &Value) -> Result<String> {
    let categories = report["categories"].as_object().context("Lighthouse reports no categories")?;
    let mut text = String::new();
    // In the order of names: whether a JSON object keeps its own depends on what else is compiled.
    for (name, category) in categories.iter().collect::<BTreeMap<_, _>>() {
        writeln!(text, "lighthouse_{:<20} {:>4} of 100", name.replace('-', "_"), hundredths(&category["score"]))?;
        for reference in category["auditRefs"].as_array().into_iter().flatten() {
            let audit = &report["audits"][reference["id"].as_str().unwrap_or_default()];
            let is_weighed = reference["weight"].as_f64().is_some_and(|weight| weight > 0.0);
            if is_weighed && audit["score"].as_f64().is_some_and(|score| score < 0.9) {
                let title = audit["title"].as_str().unwrap_or_default();
                let value = audit["displayValue"].as_str().unwrap_or_default();
                writeln!(text, "  {:>4} {title}: {value}", hundredths(&audit["score"]))?;
            }
        }
    }
    Ok(text)
}

fn hundredths(score: &Value) -> String {
    score.as_f64().map_or("none".to_owned(), |score| format!("{:.0}", score * 100.0))
}

#[cfg(test)]
mod tests {
    use super::{Value, slowdown, summary};

    #[test]
    fn categories_and_what_they_found_are_printed() {
        let report = r#"{
            "categories": {
                "performance": {"score": 0.83, "auditRefs": [{"id": "slow", "weight": 5}, {"id": "told", "weight": 0}]},
                "best-practices": {"score": 1, "auditRefs": [{"id": "good", "weight": 1}]}
            },
            "audits": {
                "slow": {"score": 0.5, "title": "Main thread", "displayValue": "900 ms"},
                "told": {"score": 0.1, "title": "Only told"},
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
        for (power, expect) in known {
            assert!((slowdown(power) - expect).abs() < 1e-9, "{power}: {}", slowdown(power));
        }
    }
}
