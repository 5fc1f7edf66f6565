//! The steps of `cargo xtask test`, in their order: what is cheap and fails often comes first.

use std::ffi::OsString;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::page::lazy_loads::{LazyLoads, Load};
use crate::page::{PROTOCOL_PREFIX, TOOLS};
use crate::tools::browsers;
use crate::tools::browsers::Browsers;
use crate::trunk;
use crate::workspace::Package;
use crate::{page, process, progress, repository, tidy, tools, workspace};

/// What a first visit may cost over the wire.
const FIRST_LOAD_BROTLI_BYTES_MAX: usize = 450_000;
/// What every visitor downloads after that, unasked.
const TOOLS_BROTLI_BYTES_MAX: usize = 350_000;
/// The most that opening a protocol may download, shared files included.
const PROTOCOL_BROTLI_BYTES_MAX: usize = 150_000;
/// The test binary of a package that runs inside a browser.
const WASM_TEST: &str = "wasm";
const WASM_TARGET: &str = "--target=wasm32-unknown-unknown";
/// What never runs in a page.
const NATIVE_ONLY: [&str; 5] = ["consistory-cli", "consistory-compat-tests", "consistory-site", browsers::PACKAGE, OWN];
/// This package.
const OWN: &str = "xtask";

/// One step of `test`.
pub(crate) struct Step {
    pub(crate) name: &'static str,
    pub(crate) title: &'static str,
    /// Part of `test --fast`.
    pub(crate) is_fast: bool,
    pub(crate) action: Action,
}

/// What a step does.
pub(crate) enum Action {
    Plain(fn() -> Result<()>),
    /// A test runner, which takes arguments such as the name of a test.
    Runner(fn(&[OsString]) -> Result<()>),
}

/// All steps, in order.
pub(crate) const STEPS: [Step; 13] = [
    slow("tools", "programs that later steps need", Action::Plain(every_tool)),
    fast("format", "formatting", Action::Plain(format)),
    fast("tidy", "the repository's own rules", Action::Plain(tidy::run)),
    slow("scripts", "lints and types of JavaScript, lints of workflows", Action::Plain(scripts)),
    fast("clippy", "lints, native", Action::Plain(clippy)),
    fast("clippy-wasm", "lints, wasm32", Action::Plain(clippy_wasm)),
    fast("native", "native tests", Action::Runner(native_tests)),
    slow("template", "a protocol made by new-protocol passes its tests", Action::Plain(template)),
    slow("wasm", "tests inside headless Chromium", Action::Runner(wasm_tests)),
    slow("build", "release build and the weight of its first load", Action::Plain(build_within_budget)),
    slow("trunk", "development build with Trunk", Action::Plain(trunk_build)),
    slow("supply-chain", "licences, bans, sources, unused dependencies, packages", Action::Plain(supply_chain)),
    slow("browsers", "the built page in three browsers", Action::Runner(browser_tests)),
];

const fn fast(name: &'static str, title: &'static str, action: Action) -> Step {
    Step { name, title, is_fast: true, action }
}

const fn slow(name: &'static str, title: &'static str, action: Action) -> Step {
    Step { name, title, is_fast: false, action }
}

/// Whether the step of this name hands arguments on to a test runner.
pub(crate) fn takes_arguments(name: &str) -> bool {
    let mut steps = STEPS.iter().filter(|step| step.name == name);
    steps.any(|step| matches!(step.action, Action::Runner(_)))
}

/// Ten minutes on two cores the first time, seconds after that. Here at the start, so that a missing browser is reported
/// before the tests have run.
fn every_tool() -> Result<()> {
    browsers::ensure_tools()?;
    page::ensure_tools()?;
    trunk::ensure_tools()?;
    supply_chain_tools()
}

fn format() -> Result<()> {
    process::run(&mut process::cargo(["fmt", "--all", "--check"]))
}

fn scripts() -> Result<()> {
    let npm = process::find_on_path("npm").context("npm is not on PATH; install Node.js 20.19 or newer")?;
    for arguments in [&["ci", "--no-audit", "--no-fund", "--ignore-scripts"][..], &["run", "lint"], &["run", "types"]] {
        process::run(Command::new(&npm).args(arguments).current_dir(repository::root()))?;
    }
    if !tools::ACTIONLINT.is_obtainable() {
        progress::note("the workflows are not checked: install actionlint 1.7.12, or micromamba, which fetches it.");
        return Ok(());
    }
    tools::ACTIONLINT.ensure()?;
    // Named explicitly, because actionlint finds them itself only in a git checkout.
    let workflows = repository::root().join(".github/workflows");
    let files = repository::files(&workflows)?.into_iter().map(|(name, _)| workflows.join(name));
    process::run(Command::new(tools::ACTIONLINT.program("actionlint")).args(files))
}

fn template() -> Result<()> {
    process::run(&mut process::cargo(["test", "--package", OWN, "--lib", "--", "--ignored", "new_protocol::"]))
}

fn trunk_build() -> Result<()> {
    trunk::build(&browsers::trunk_dist())
}

fn clippy() -> Result<()> {
    process::run(&mut process::cargo(["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"]))
}

fn clippy_wasm() -> Result<()> {
    tools::ensure_wasm_target()?;
    let packages = workspace::packages()?;
    let in_pages = packages.iter().filter(|package| !NATIVE_ONLY.contains(&package.name.as_str()));
    let mut command = process::cargo(["clippy", WASM_TARGET]);
    select(&mut command, in_pages);
    // The native lints cover the page without this feature.
    command.arg("--features=consistory-web/split");
    process::run(command.args(["--", "-D", "warnings"]))?;
    if !packages.iter().any(has_wasm_test) {
        return Ok(());
    }
    let mut command = process::cargo(["clippy", WASM_TARGET, "--test", WASM_TEST]);
    select(&mut command, packages.iter().filter(|package| has_wasm_test(package)));
    process::run(command.args(["--", "-D", "warnings"]))
}

fn native_tests(arguments: &[OsString]) -> Result<()> {
    // The page is included: its logic below the components is tested natively.
    let all = ["--workspace", "--exclude", browsers::PACKAGE];
    if !arguments.is_empty() {
        return native_tests_of(&all, arguments);
    }
    // This package by itself takes what was compiled to run it; among others, its dependencies would have their features.
    native_tests_of(&["--package", OWN], &[])?;
    native_tests_of(&[&all[..], &["--exclude", OWN]].concat(), &[])
}

fn native_tests_of(packages: &[&str], arguments: &[OsString]) -> Result<()> {
    if process::ask(&mut process::cargo(["nextest", "--version"])).is_none() {
        return process::run(process::cargo(["test"]).args(packages).args(arguments));
    }
    process::run(process::cargo(["nextest", "run"]).args(packages).args(arguments))?;
    // nextest leaves out the examples in the documentation.
    if arguments.is_empty() {
        process::run(process::cargo(["test", "--doc"]).args(packages))?;
    }
    Ok(())
}

fn wasm_tests(arguments: &[OsString]) -> Result<()> {
    let packages = workspace::packages()?;
    if !packages.iter().any(has_wasm_test) {
        progress::note("no package has a tests/wasm.rs.");
        return Ok(());
    }
    let mut command = in_headless_chromium()?;
    command.args(["--test", WASM_TEST]);
    select(&mut command, packages.iter().filter(|package| has_wasm_test(package)));
    process::run(command.arg("--").args(arguments))
}

/// `cargo test` for wasm32, which Chromium runs.
pub(crate) fn in_headless_chromium() -> Result<Command> {
    page::ensure_tools()?;
    browsers::ensure_tools()?;
    tools::WASM_BINDGEN.ensure()?;
    let runner = tools::WASM_BINDGEN.program("wasm-bindgen-test-runner");
    let mut command = process::cargo(["test", WASM_TARGET]);
    command
        .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner)
        .env("CHROMEDRIVER", browsers::chromedriver()?)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", repository::root().join("xtask/webdriver.json"))
        // Where a test file does not choose for itself.
        .env("WASM_BINDGEN_USE_BROWSER", "1")
        // Otherwise it takes half a minute a file to bind what describes the lines.
        .env("CARGO_PROFILE_TEST_DEBUG", "0")
        // The test's own message is what matters, not the runner's call stack after it.
        .env("RUST_BACKTRACE", "0")
        // The defaults, 20 s for all tests of a file and 5 s for the driver, are short for a loaded machine.
        .env("WASM_BINDGEN_TEST_TIMEOUT", "300")
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "30");
    Ok(command)
}

fn build_within_budget() -> Result<()> {
    let (load, LazyLoads(later)) = page::build_and_measure()?;
    print!("{load}\n{}", LazyLoads(later.clone()));
    let brotli = load.total().brotli;
    ensure!(
        brotli <= FIRST_LOAD_BROTLI_BYTES_MAX,
        "the first load is {brotli} bytes after brotli and may be {FIRST_LOAD_BROTLI_BYTES_MAX}; \
         load something later, or leave it out"
    );
    for (border, Load { bytes, .. }) in later {
        let most = match border.as_str() {
            TOOLS => TOOLS_BROTLI_BYTES_MAX,
            _ if border.starts_with(PROTOCOL_PREFIX) => PROTOCOL_BROTLI_BYTES_MAX,
            _ => continue,
        };
        ensure!(bytes <= most, "{border} takes {bytes} bytes after brotli and may take {most}; load some of it later");
    }
    Ok(())
}

/// Measured on two cores: cargo-deny installs in 1.7 minutes and cargo-machete in half a minute, so they need no
/// separate command.
fn supply_chain_tools() -> Result<()> {
    tools::CARGO_DENY.ensure()?;
    tools::CARGO_MACHETE.ensure()
}

fn supply_chain() -> Result<()> {
    supply_chain_tools()?;
    // Offline, cargo-deny can only judge what was fetched. Advisories are left out: their database is a git repository
    // that not every machine may reach.
    process::run(&mut process::cargo(["fetch"]))?;
    let mut deny = Command::new(tools::CARGO_DENY.program("cargo-deny"));
    deny.args(["--offline", "check", "licenses", "bans", "sources"]);
    process::run(deny.current_dir(repository::root()))?;
    // That the packages build is left to whoever sends them anywhere; that they can be made is not.
    let package = ["package", "--workspace", "--no-verify", "--offline", "--allow-dirty", "--quiet"];
    process::run(&mut process::cargo(package))?;
    let mut machete = Command::new(tools::CARGO_MACHETE.program("cargo-machete"));
    process::run(machete.arg("--skip-target-dir").current_dir(repository::root()))
}

fn browser_tests(arguments: &[OsString]) -> Result<()> {
    if page::is_built() {
        progress::note("dist/ is tested as it was last built; `cargo xtask build` renews it.");
    } else {
        page::run()?;
    }
    if !browsers::trunk_dist().join("index.html").is_file() {
        trunk_build()?;
    }
    let browsers = Browsers::start()?;
    let mut command = process::cargo(["test", "--package", browsers::PACKAGE]);
    browsers.prepare(&mut command);
    process::run(command.args(arguments))
}

fn select<'a>(command: &mut Command, packages: impl Iterator<Item = &'a Package>) {
    for package in packages {
        command.args(["--package", &package.name]);
    }
}

fn has_wasm_test(package: &Package) -> bool {
    package.tests.iter().any(|test| test == WASM_TEST)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_test_runners_take_arguments() {
        assert!(takes_arguments("browsers"));
        assert!(!takes_arguments("format"));
        assert!(!takes_arguments("nothing"));
    }
}
