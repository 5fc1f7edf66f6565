//! Runs the native tests: all of them, or those of one protocol.

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Result, ensure};

use crate::tools::browsers;
use crate::workspace::{FAMILIES, FAMILIES_FOLDER};
use crate::{process, progress, repository, tidy};

/// The packages of the product. Selecting the same ones each time gives the same features, so cargo reuses artifacts.
const PRODUCT: [&str; 5] = ["--workspace", "--exclude", browsers::PACKAGE, "--exclude", "xtask"];
/// Tested on its own, xtask reuses the dependencies that were compiled to run it.
const XTASK: [&str; 2] = ["--package=xtask", "--features=release"];
/// Both in one run, so that a filter may match in either.
const EVERYTHING: [&str; 4] = ["--workspace", "--exclude", browsers::PACKAGE, "--features=xtask/release"];

/// The test targets and name filters of the generic tests that `PROTOCOL` restricts to one protocol.
const GENERIC_TESTS: [(&str, &[&str]); 4] = [
    ("words", &[]),
    ("listed", &[]),
    ("built_in", &["generic::", "gallery::", "diagrams::", "settings::", "soak::"]),
    ("catalog", &["articles::", "markers::"]),
];

/// Runs all native tests, or passes `arguments` to the test runner.
pub(crate) fn run(arguments: &[OsString]) -> Result<()> {
    if !arguments.is_empty() {
        return run_packages(&EVERYTHING, arguments);
    }
    process::run(&mut Checkout::this().protocol_unit_tests())?;
    run_packages(&PRODUCT, &for_families("--exclude"))?;
    run_packages(&XTASK, &[])?;
    run_doc_tests()
}

/// Selects the documentation tests by their names, because `--doc` ignores `doctest = false` and would compile the page
/// natively. Excluding the page instead would change the features of the dependencies, which recompiles everything.
fn run_doc_tests() -> Result<()> {
    process::run(
        process::cargo(["test", "--quiet"]).args(PRODUCT).args(for_families("--exclude")).args(["--", "(line"]),
    )
}

/// Builds `consistory-pages`, with which browser tests write static essays. After the native tests, this compiles nothing.
pub(crate) fn build_page_writer() -> Result<()> {
    process::run(process::cargo(["test", "--no-run", "--test=pages"]).args(PRODUCT))
}

/// Returns an option such as `--package` for the crate of each family.
fn for_families(option: &str) -> Vec<OsString> {
    FAMILIES.iter().map(|name| format!("{option}=consistory-{name}").into()).collect()
}

fn run_packages(packages: &[&str], arguments: &[OsString]) -> Result<()> {
    let has_nextest = process::try_capture(&mut process::cargo(["nextest", "--version"])).is_some();
    let mut command = process::cargo(if has_nextest { ["nextest", "run"] } else { ["test", "--tests"] });
    process::run(command.args(packages).args(arguments))
}

/// A checkout in which tests run.
pub(crate) struct Checkout {
    pub(crate) root: PathBuf,
    /// Environment variables for cargo.
    pub(crate) environment: Vec<(&'static str, OsString)>,
}

impl Checkout {
    /// Returns the checkout that xtask was built from.
    pub(crate) fn this() -> Self {
        Self { root: repository::root().to_owned(), environment: Vec::new() }
    }

    /// Runs a protocol's unit tests, and the generic tests for it alone.
    pub(crate) fn test_protocol(&self, name: &str) -> Result<()> {
        let (id, module) = self.find_protocol(name)?;
        progress::step(&format!("the tests of {id}"), || {
            process::run(self.protocol_unit_tests().arg(module))?;
            self.run_targets(&GENERIC_TESTS, &[("PROTOCOL", &id)])
        })
    }

    /// Returns the id and the module path of the protocol with this id or folder name.
    pub(crate) fn find_protocol(&self, name: &str) -> Result<(String, String)> {
        let folder = name.replace('-', "_");
        let paths = tidy::paths_below(&self.root.join(FAMILIES_FOLDER))?;
        let is_scenario = |path: &String| path.split('/').skip(2).take(2).eq([folder.as_str(), "scenarios"]);
        ensure!(paths.iter().any(is_scenario), "unknown protocol `{name}`; docs/protocols.md lists the ids");
        Ok((name.replace('_', "-"), format!("{folder}::")))
    }

    /// Returns a command that runs the unit tests of the protocols. Further arguments filter them by name.
    pub(crate) fn protocol_unit_tests(&self) -> Command {
        // They are a second compilation of the largest crates, and optimising them takes far longer than they run.
        let mut command = self.cargo(&["test", "--lib", "--config=profile.test.opt-level=0"]);
        command.args(for_families("--package")).arg("--");
        command
    }

    /// Builds the test targets together, then runs the tests of each whose names match one of its filters.
    pub(crate) fn run_targets(&self, targets: &[(&str, &[&str])], variables: &[(&str, &str)]) -> Result<()> {
        let test = || self.cargo(&[&["test"], &PRODUCT[..]].concat());
        process::run(test().arg("--no-run").args(targets.iter().flat_map(|(target, _)| ["--test", target])))?;
        for (target, filters) in targets {
            process::run(test().args(["--test", target, "--"]).args(*filters).envs(variables.iter().copied()))?;
        }
        Ok(())
    }

    /// Returns a cargo command that runs in this checkout.
    pub(crate) fn cargo(&self, arguments: &[&str]) -> Command {
        let mut command = process::cargo(arguments);
        command.current_dir(&self.root).envs(self.environment.iter().cloned());
        command
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the crates that a build needs, each with its features.
    fn dependencies(options: &[&str]) -> String {
        let mut tree = process::cargo(["tree", "--offline", "--prefix=none", "--no-dedupe", "--format={p} {f}"]);
        process::capture(tree.args(options)).unwrap()
    }

    #[test]
    fn the_tests_of_xtask_reuse_the_dependencies_that_run_it() {
        let tested = dependencies(&XTASK);
        for features in ["--features=", "--features=release"] {
            let running = dependencies(&["--package=xtask", "--edges=no-dev", features]);
            let external = running.lines().filter(|line| !line.starts_with("xtask") && !line.starts_with("consistory"));
            let rebuilt: Vec<_> = external.filter(|line| !tested.lines().any(|other| other == *line)).collect();
            assert!(rebuilt.is_empty(), "enable the further features of {rebuilt:?} in xtask/Cargo.toml");
        }
    }

    #[test]
    fn a_protocol_is_found_by_its_id_or_folder() {
        let expected = ("multi-paxos".to_owned(), "multi_paxos::".to_owned());
        for name in ["multi-paxos", "multi_paxos"] {
            assert_eq!(Checkout::this().find_protocol(name).unwrap(), expected);
        }
        for name in ["multi", "consensus", "kv", ""] {
            let error = Checkout::this().find_protocol(name).unwrap_err().to_string();
            assert!(error.starts_with("unknown protocol"), "{name}: {error}");
        }
    }
}
