//! `cargo xtask bench`: benchmarks the core, natively and in wasm, and the page in a browser.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::tools::browsers;
use crate::verify::steps;
use crate::{native_tests, page, process, progress, repository};

/// The source file of the page benchmarks. Each benchmark is an ignored test.
const PAGE_BENCHMARKS: &str = "tests/browser/tests/bench/main.rs";

/// The benchmarks that run the core in a browser.
const WASM: [&str; 1] = ["kernel_events_per_second_wasm"];
/// The benchmark of `consistory test` with processes.
const COMMAND: [&str; 1] = ["test_command"];
/// The benchmark that audits the page with Lighthouse.
const LIGHTHOUSE: [&str; 1] = ["lighthouse"];

#[derive(Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each group is selected independently")]
struct Selection<'a> {
    has_core: bool,
    has_command: bool,
    has_wasm: bool,
    page: Vec<&'a str>,
    has_lighthouse: bool,
}

/// Runs all benchmarks, or those whose names start with `name`.
pub(crate) fn run(name: Option<&str>, is_unsplit: bool) -> Result<()> {
    let source = std::fs::read_to_string(repository::root().join(PAGE_BENCHMARKS));
    let page = source.as_deref().map(ignored_tests).unwrap_or_default();
    // Listing the core benchmarks would compile the `consistory` command, so it is skipped if the name is known
    // otherwise.
    let core = if name.is_some_and(|name| page.contains(&name) || COMMAND.contains(&name)) {
        String::new()
    } else {
        core_names()?
    };
    let selection = select(name.unwrap_or_default(), &core.lines().collect::<Vec<_>>(), &page)?;
    if selection.has_core {
        print!("{}", progress::step("benchmark the core", || run_native(name))?);
    }
    if selection.has_command {
        let mut command = process::cargo(["bench", "--package=consistory-cli", "--bench=command"]);
        print!("{}", progress::step("benchmark `consistory test`", || process::capture(&mut command))?);
    }
    if selection.has_wasm {
        progress::step("benchmark the core in Chromium", run_wasm)?;
    }
    if page.is_empty() {
        progress::note(&format!("skipping the page benchmarks: none found in {PAGE_BENCHMARKS}."));
    }
    if selection.has_lighthouse || !(selection.page.is_empty() || is_unsplit) {
        process::release_task(["build"])?;
    }
    if !selection.page.is_empty() {
        let folder = if is_unsplit { page::build().map(|()| page::folder())? } else { repository::dist() };
        if selection.page.iter().any(|name| ["essays", "questions"].contains(name)) {
            native_tests::build_page_writer()?;
        }
        progress::step("benchmark the page", || run_in_browsers(&selection.page, &folder))?;
    }
    if selection.has_lighthouse {
        progress::step("audit the page with Lighthouse", || process::release_task(["lighthouse"]))?;
    }
    Ok(())
}

/// Selects the benchmarks whose names start with `name`. Fails if there are none.
fn select<'a>(name: &str, core: &[&str], page: &[&'a str]) -> Result<Selection<'a>> {
    let has_core = core.iter().any(|known| known.starts_with(name));
    let has_command = COMMAND.iter().any(|known| known.starts_with(name));
    let has_wasm = WASM.iter().any(|known| known.starts_with(name));
    let has_lighthouse = LIGHTHOUSE.iter().any(|known| known.starts_with(name));
    let page_matches: Vec<&str> = page.iter().copied().filter(|known| known.starts_with(name)).collect();
    ensure!(
        has_core || has_command || has_wasm || has_lighthouse || !page_matches.is_empty(),
        "unknown benchmark `{name}`; core benchmarks: {}; page benchmarks: {}",
        [core, &COMMAND, &WASM].concat().join(", "),
        [page, &LIGHTHOUSE].concat().join(", ")
    );
    Ok(Selection { has_core, has_command, has_wasm, page: page_matches, has_lighthouse })
}

/// Returns the names of the functions marked `#[ignore]`, and of those that the macro `benchmarks!` declares.
fn ignored_tests(source: &str) -> Vec<&str> {
    let attributes = source.split("\n#[ignore").skip(1);
    let names = attributes.filter_map(|after| after.split_once("\nfn ")?.1.split_once('('));
    let table = source.split_once("\nbenchmarks! {").map_or("", |(_, table)| table);
    let declared =
        table.lines().map(str::trim).filter(|line| !line.starts_with("///")).filter_map(|line| line.split_once(" = "));
    names.chain(declared).map(|(name, _)| name).collect()
}

fn consistory_bench(profile: &str) -> Command {
    process::cargo(["run", profile, "--package=consistory-cli", "--", "bench"])
}

/// Returns the names of the core benchmarks, one per line. Uses the dev profile, since a release build takes minutes.
fn core_names() -> Result<String> {
    process::capture(consistory_bench("--profile=dev").arg("--list"))
}

fn run_native(name: Option<&str>) -> Result<String> {
    format_table(&process::capture(consistory_bench("--profile=dist").args(name).arg("--json"))?)
}

/// Runs the wasm benchmark in the `page` profile, so that it measures the speed of the shipped page.
fn run_wasm() -> Result<()> {
    let mut command = steps::wasm_test_command()?;
    command.args(["--profile=page", "--package=consistory-lab", "--test=bench"]);
    process::run(command.args(["--", "--include-ignored", "--nocapture"]))
}

fn run_in_browsers(names: &[&str], page: &Path) -> Result<()> {
    // The measured work happens in the browser, so the suite needs no optimisation. It runs on one thread because
    // concurrent benchmarks disturb each other.
    let mut command = browsers::suite(page)?;
    browsers::add_engines(&mut command)?;
    command.env("CONSISTORY_BENCH", "1").arg("--test=bench");
    process::run(command.args(["--", "--ignored", "--nocapture", "--test-threads=1", "--exact"]).args(names))
}

/// Formats `{"NAME":{"value","unit"}}` as lines of name, value and unit, sorted by name.
fn format_table(json: &str) -> Result<String> {
    let results: Value = serde_json::from_str(json)
        .with_context(|| format!("`consistory bench --json` printed invalid JSON: {json}"))?;
    let results = results.as_object().context("`consistory bench --json` did not print a JSON object")?;
    let width = results.keys().map(String::len).max().unwrap_or(0);
    let mut text = String::new();
    let results: BTreeMap<_, _> = results.iter().collect();
    for (name, result) in results {
        let value = &result["value"];
        let unit = result["unit"].as_str().unwrap_or("");
        writeln!(text, "{name:<width$}  {:>14} {unit}", value.to_string())?;
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_are_printed_in_columns() {
        let json = r#"{"step":{"value":1.5,"unit":"us"},"replay":{"value":20000,"unit":"events/s"}}"#;
        let expect = "replay           20000 events/s\nstep               1.5 us\n";
        assert_eq!(format_table(json).unwrap(), expect);
    }

    #[test]
    fn selects_benchmarks_by_prefix() {
        let core = ["seek_ms", "seek_ms_median", "frames"];
        let page = ["frame_ms", "frame_ms_busy", "load_ms"];
        let check = |name: &str, has_core: bool, expect: &[&str]| {
            let has_wasm = name.is_empty();
            let has_lighthouse = name.is_empty();
            let selection =
                Selection { has_core, has_command: name.is_empty(), has_wasm, page: expect.to_vec(), has_lighthouse };
            assert_eq!(select(name, &core, &page).unwrap(), selection, "{name}");
        };
        check("", true, &page);
        check("seek_ms", true, &[]);
        check("load_ms", false, &["load_ms"]);
        check("frame_ms", false, &["frame_ms", "frame_ms_busy"]);
        check("frame", true, &["frame_ms", "frame_ms_busy"]);
        let wasm = select("kernel", &core, &page).unwrap();
        assert!(wasm.has_wasm && !wasm.has_core && !wasm.has_lighthouse && wasm.page.is_empty());
        assert!(select("lighthouse", &core, &page).unwrap().has_lighthouse);
        assert!(select("ms", &core, &page).is_err());
        let error = select("colour", &core, &page).unwrap_err().to_string();
        let known = "core benchmarks: seek_ms, seek_ms_median, frames, test_command, kernel_events_per_second_wasm; page benchmarks: frame_ms, frame_ms_busy, load_ms, lighthouse";
        assert_eq!(error, format!("unknown benchmark `colour`; {known}"));
    }

    #[test]
    fn page_benchmarks_are_the_ignored_tests() {
        let source = "fn helper() {}\n#[test]\n#[ignore = \"slow\"]\nfn one() {\n}\n#[test]\nfn other() {}\n\n#[test]\n#[ignore]\nfn two() {}";
        assert_eq!(ignored_tests(source), ["one", "two"]);
        let source = std::fs::read_to_string(repository::root().join(PAGE_BENCHMARKS)).unwrap();
        assert!(["interactive_ms", "by_hand_ms"].iter().all(|name| ignored_tests(&source).contains(name)));
    }

    #[test]
    fn unexpected_output_is_an_error() {
        assert!(format_table("3").is_err());
        assert!(format_table("hello").is_err());
    }
}
