//! The steps of `cargo xtask test` and `cargo xtask lint`. Steps that are cheap and fail often come first.

use std::ffi::OsString;
use std::fmt::{Display, Formatter};
use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use crate::native_tests::{RunnerOptions, UNSAMPLED};
use crate::tools::browsers::{self, Chromium};
use crate::workspace::Package;
use crate::{
    example, manual, native_tests, packages, page, process, progress, repository, tidy, tools, totals, trunk, workspace,
};
use Action::{Plain, Runner};
use Job::{Browsers, Lints, Native};

/// The name of the test target that runs in a browser.
const WASM_TEST: &str = "wasm";

/// One step of `test`.
pub(crate) struct Step {
    pub(crate) name: &'static str,
    pub(crate) job: Job,
    pub(crate) title: &'static str,
    pub(crate) tier: Tier,
    pub(crate) action: Action,
}

/// When a step runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tier {
    /// With `lint` and `--full`.
    Lint,
    /// With any tier of `test`. These steps need only Rust, on Linux, macOS or Windows.
    Default,
    /// Where Chrome is installed, except with `--full`, which runs the same tests on the release build.
    Serve,
    Full,
    /// With `--extended`, which CI runs once a week.
    Extended,
    /// Only with `--only`.
    OnRequest,
}

/// A group of steps that GitHub's CI runs on a machine of its own. No step may rely on a step of another job.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Job {
    Lints,
    Native,
    Browsers,
}

impl Display for Job {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(&format!("{self:?}").to_lowercase())
    }
}

/// What a step does.
pub(crate) enum Action {
    Plain(fn() -> Result<()>),
    /// A test runner, which takes arguments such as the name of a test.
    Runner(fn(&RunnerOptions<'_>) -> Result<()>),
}

/// All steps, in order.
pub(crate) const STEPS: &[Step] = &[
    lint("format", Lints, "formatting", Plain(format)),
    lint("tidy", Lints, "repository rules", Plain(tidy::run)),
    lint("scripts", Lints, "lints and types of JavaScript, lints of workflows", Plain(scripts)),
    lint("docs", Lints, "spelling, and links between documents", Plain(docs)),
    full("manual", Lints, "build the manual and check its links", Plain(manual::check)),
    full("tools", Browsers, "install the tools that later steps need", Plain(install_tools)),
    lint("clippy", Lints, "lints, native", Plain(clippy)),
    lint("clippy-wasm", Lints, "lints, wasm32", Plain(clippy_wasm)),
    default("native", Native, "native tests", Runner(native_tests::run)),
    serve("page", Browsers, "the page that `serve` builds", Plain(page::build)),
    serve("smoke", Browsers, "that page in Chrome or Chromium", Runner(smoke_tests)),
    full("suite", Browsers, "compile the browser suite", Plain(compile_suite)),
    full("build", Browsers, "release build and download size limits", Plain(release_build)),
    full("supply-chain", Lints, "licences, bans, sources, unused dependencies, packages", Plain(supply_chain)),
    full("browsers", Browsers, "the release build in three browsers", Runner(browser_tests)),
    extended("workflows", Browsers, "more workflows on the page that `serve` builds", Plain(workflow_tests)),
    extended("starters", Native, "the starters for `consistory test`, which need Python", Plain(starters)),
    extended("wasm", Browsers, "tests inside headless Chromium", Runner(wasm_tests)),
    extended("trunk", Browsers, "build with Trunk", Plain(trunk_build)),
    extended("slow-browsers", Browsers, "the slowest browser tests", Plain(slow_browser_tests)),
    extended("template", Native, "a protocol made by new-protocol and bless passes its tests", Plain(template)),
    extended("example", Browsers, "a copy of examples/mutex outside the workspace, and its page", Plain(example::test)),
    extended("packages", Native, "the command installs from its packages", Plain(packages::test_installation)),
    on_request("advisories", Lints, "security advisories of the dependencies", Plain(advisories)),
];

/// The steps of `test --fast`, which need nothing but Rust.
pub(crate) const FAST: [&str; 5] = ["format", "tidy", "clippy", "clippy-wasm", "native"];

const fn lint(name: &'static str, job: Job, title: &'static str, action: Action) -> Step {
    Step { name, job, title, tier: Tier::Lint, action }
}

const fn default(name: &'static str, job: Job, title: &'static str, action: Action) -> Step {
    Step { name, job, title, tier: Tier::Default, action }
}

const fn serve(name: &'static str, job: Job, title: &'static str, action: Action) -> Step {
    Step { name, job, title, tier: Tier::Serve, action }
}

const fn full(name: &'static str, job: Job, title: &'static str, action: Action) -> Step {
    Step { name, job, title, tier: Tier::Full, action }
}

const fn extended(name: &'static str, job: Job, title: &'static str, action: Action) -> Step {
    Step { name, job, title, tier: Tier::Extended, action }
}

const fn on_request(name: &'static str, job: Job, title: &'static str, action: Action) -> Step {
    Step { name, job, title, tier: Tier::OnRequest, action }
}

/// Returns whether the named step forwards arguments to a test runner.
pub(crate) fn takes_arguments(name: &str) -> bool {
    STEPS.iter().any(|step| step.name == name && matches!(step.action, Runner(_)))
}

/// Installs the tools of the full tier, so that a failure to do so is reported before the long steps. Each step also
/// installs what it needs.
fn install_tools() -> Result<()> {
    browsers::ensure_tools()?;
    tools::CARGO_DENY.ensure()?;
    tools::CARGO_MACHETE.ensure()
}

fn format() -> Result<()> {
    process::run(&mut process::cargo(["fmt", "--all", "--check"]))
}

fn scripts() -> Result<()> {
    let npm = page::editor::install_packages()?;
    for arguments in [["run", "lint"], ["run", "types"]] {
        process::run(Command::new(&npm).args(arguments).current_dir(repository::root()))?;
    }
    if !tools::ACTIONLINT.is_obtainable() {
        progress::skipped("the lints of the workflows", "install actionlint 1.7.12, or micromamba, which fetches it");
        return Ok(());
    }
    // Named explicitly, because actionlint finds them itself only in a git checkout.
    let workflows = repository::root().join(".github/workflows");
    let files = repository::files(&workflows)?.into_iter().map(|(name, _)| workflows.join(name));
    process::run(tools::ACTIONLINT.command()?.args(files))
}

fn docs() -> Result<()> {
    let documents = ["*.md", "docs/**/*.md", "crates/protocols/**/*.md"];
    // Offline, lychee checks only links to files and their headings.
    let link_arguments = [&["--offline", "--include-fragments", "--no-progress"][..], &documents].concat();
    for (tool, name, arguments) in [(tools::TYPOS, "typos", Vec::new()), (tools::LYCHEE, "lychee", link_arguments)] {
        if tool.is_obtainable() {
            process::run(tool.command()?.args(arguments))?;
        } else {
            progress::skipped(name, "install it, or micromamba, which fetches it");
        }
    }
    Ok(())
}

fn template() -> Result<()> {
    totals::run_tests(native_tests::xtask_test().args(["--", "--ignored", "new_protocol::"]))
}

fn starters() -> Result<()> {
    process::run(&mut process::cargo(["build", "--package=starter-node"]))?;
    totals::run_tests(native_tests::cargo_test().args(["--test=cli", "--", "--ignored", "starters_pass"]))
}

fn trunk_dist() -> PathBuf {
    repository::root().join("target/trunk-dist")
}

/// Builds with the profile of the step `page`, so that nothing is compiled again.
fn trunk_build() -> Result<()> {
    trunk::build(&trunk_dist(), &["--cargo-profile", page::PROFILE])
}

fn clippy() -> Result<()> {
    let mut command = process::cargo(["clippy", "--workspace", "--all-targets", "--features=xtask/release"]);
    process::run(command.args([browsers::FEATURE, "--", "-D", "warnings"]))
}

/// Lints the page and the wasm tests, and with them every workspace package that they depend on.
fn clippy_wasm() -> Result<()> {
    tools::ensure_wasm_target()?;
    let mut command = process::cargo(["clippy", "--target", tools::WASM_TARGET, "--bins"]);
    select_wasm_tests(&mut command)?;
    // The native lints cover the page without this feature.
    process::run(command.args(["--features=consistory-web/split", "--", "-D", "warnings"]))
}

fn smoke_tests(options: &RunnerOptions<'_>) -> Result<()> {
    test_unsplit_page("smoke::", options.arguments)
}

fn workflow_tests() -> Result<()> {
    test_unsplit_page("workflows::", &[])
}

/// Runs a module of the browser suite on the page of `serve`.
fn test_unsplit_page(module: &str, arguments: &[OsString]) -> Result<()> {
    if Chromium::obtain()?.is_none() {
        return Ok(());
    }
    if !page::folder().join("index.html").is_file() {
        page::build()?;
    }
    let mut command = browsers::suite(&page::folder())?;
    totals::run_tests(command.args(["--test=suite", "--"]).args(skip_all_but(module)).args(arguments))
}

/// Returns the options that select one module of the browser suite by skipping the others. A name filter would not do:
/// the runner takes the tests that match any filter, so the user's filter could not narrow it.
fn skip_all_but(module: &str) -> impl Iterator<Item = String> {
    let modules = ["page::", "smoke::", "workflows::", example::BROWSER_TESTS];
    modules.into_iter().filter(move |other| *other != module).map(|other| format!("--skip={other}"))
}

fn wasm_tests(options: &RunnerOptions<'_>) -> Result<()> {
    if Chromium::obtain()?.is_none() {
        return Ok(());
    }
    let mut command = wasm_test_command()?;
    select_wasm_tests(&mut command)?;
    totals::run_tests(command.args(["--profile", page::PROFILE, "--"]).args(options.arguments))
}

/// Returns a `cargo test` command for wasm32 that runs the tests in headless Chromium.
pub(crate) fn wasm_test_command() -> Result<Command> {
    tools::ensure_wasm_target()?;
    tools::WASM_BINDGEN.ensure()?;
    let runner = tools::WASM_BINDGEN.program("wasm-bindgen-test-runner");
    let mut command = process::cargo(["test", "--target", tools::WASM_TARGET]);
    command
        .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner)
        // The runner prefers Firefox if this is set.
        .env_remove("GECKODRIVER")
        .env("CHROMEDRIVER", Chromium::find()?.driver)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", repository::root().join("xtask/webdriver.json"))
        // The default for test files that do not configure where they run.
        .env("WASM_BINDGEN_USE_BROWSER", "1")
        // The runner's own backtrace would only obscure the test's failure message.
        .env("RUST_BACKTRACE", "0")
        // The defaults, 20 s for all tests of a file and 5 s for the driver, are short for a loaded machine. The
        // runner polls with a script, which has to wait for the running test, so `webdriver.json` allows it as long.
        .env("WASM_BINDGEN_TEST_TIMEOUT", "300")
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "30");
    Ok(command)
}

/// Compiles the programs of the step `browsers`, on the cores that the release build leaves idle.
fn compile_suite() -> Result<()> {
    native_tests::build_page_writer()?;
    process::run(browsers::cargo_test().args(["--no-run", "--test=suite"]))
}

fn release_build() -> Result<()> {
    process::release_task(["check-sizes"])
}

fn supply_chain() -> Result<()> {
    let (mut deny, mut machete) = (tools::CARGO_DENY.command()?, tools::CARGO_MACHETE.command()?);
    // Offline, cargo-deny can check only crates that have been fetched.
    process::run(&mut process::cargo(["fetch"]))?;
    process::run(deny.args(["--offline", "check", "licenses", "bans", "sources"]))?;
    packages::create()?;
    process::run(machete.arg("--skip-target-dir"))
}

/// Checks the dependencies for security advisories. Their database is a git repository that not every machine can
/// reach, so no tier has this step. CI runs it weekly.
fn advisories() -> Result<()> {
    process::run(tools::CARGO_DENY.command()?.args(["check", "advisories"]))
}

fn browser_tests(options: &RunnerOptions<'_>) -> Result<()> {
    let RunnerOptions { arguments, sample } = *options;
    if Chromium::obtain()?.is_none() {
        return Ok(());
    }
    // Trunk writes to the same folder, but without a service worker.
    if repository::dist().join(page::SERVICE_WORKER).is_file() {
        progress::note("testing the existing dist/; run `cargo xtask build` to rebuild it.");
    } else {
        process::release_task(["build"])?;
    }
    native_tests::build_page_writer()?;
    let mut command = browsers::suite(&repository::dist())?;
    let missing = browsers::add_engines(&mut command)?;
    let names_target = |argument: &OsString| argument == "--test" || argument.to_string_lossy().starts_with("--test=");
    if !arguments.iter().any(names_target) {
        command.arg("--test=suite");
    }
    command.env("CONSISTORY_TRUNK_DIST", trunk_dist()).envs(sample).args(arguments);
    if !arguments.iter().any(|argument| argument == "--") {
        command.arg("--");
    }
    let skipped = missing.iter().map(|engine| format!("--skip=::{engine}"));
    totals::run_tests(command.args(skip_all_but("page::")).args(skipped))
}

fn slow_browser_tests() -> Result<()> {
    if !trunk_dist().join("index.html").is_file() {
        trunk_build()?;
    }
    browser_tests(&RunnerOptions { arguments: &["--", "--ignored"].map(OsString::from), sample: Some(UNSAMPLED) })
}

/// Selects the test target that runs in a browser, in every package that has one.
fn select_wasm_tests(command: &mut Command) -> Result<()> {
    let has_wasm_test = |package: &Package| package.tests.iter().any(|test| test == WASM_TEST);
    for package in workspace::packages()?.into_iter().filter(has_wasm_test) {
        command.args(["--package", &package.name]);
    }
    command.args(["--test", WASM_TEST]);
    Ok(())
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
