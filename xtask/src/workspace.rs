//! Lists the workspace's packages with `cargo metadata`.

use anyhow::{Context, Result};
use serde_json::Value;

use crate::process;

/// The folder with a crate for each family of protocols.
pub(crate) const FAMILIES_FOLDER: &str = "crates/protocols";
/// The families. The package of each is `consistory-FAMILY`.
pub(crate) const FAMILIES: [&str; 8] =
    ["compute", "consensus", "convergence", "membership", "ordering", "partitioning", "replication", "transactions"];

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Package {
    pub(crate) name: String,
    /// Names of its direct dependencies, both workspace and third-party, without those for development.
    pub(crate) dependencies: Vec<String>,
    /// Names of its test binaries.
    pub(crate) tests: Vec<String>,
}

/// Returns the workspace's packages. Needs no network access.
pub(crate) fn packages() -> Result<Vec<Package>> {
    let mut command = process::cargo(["metadata", "--no-deps", "--offline", "--format-version=1"]);
    let text = process::capture(&mut command)?;
    parse(&text).context("could not parse the output of `cargo metadata`")
}

fn parse(text: &str) -> Result<Vec<Package>> {
    let metadata: Value = serde_json::from_str(text)?;
    let packages = metadata["packages"].as_array().context("the package list is missing")?;
    packages.iter().map(package).collect()
}

fn package(value: &Value) -> Result<Package> {
    let name = value["name"].as_str().context("a package has no name")?;
    let is_test = |target: &&Value| target["kind"][0] == "test";
    let is_linked = |dependency: &&Value| dependency["kind"] != "dev";
    Ok(Package {
        name: name.to_owned(),
        dependencies: names(list(&value["dependencies"]).iter().filter(is_linked)),
        tests: names(list(&value["targets"]).iter().filter(is_test)),
    })
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn names<'a>(values: impl Iterator<Item = &'a Value>) -> Vec<String> {
    values.filter_map(|value| value["name"].as_str()).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_names_dependencies_and_tests() {
        let text = r#"{"packages":[{"name":"a","dependencies":[{"name":"b","path":"b","req":"*"},
            {"name":"c","kind":"dev","path":"c","req":"^1"}],
            "targets":[{"kind":["lib"],"name":"a"},{"kind":["test"],"name":"wasm"}]}]}"#;
        let package = Package { name: "a".into(), dependencies: vec!["b".into()], tests: vec!["wasm".into()] };
        assert_eq!(parse(text).unwrap(), [package]);
    }

    #[test]
    fn malformed_metadata_is_an_error() {
        assert!(parse("{}").is_err());
        assert!(parse(r#"{"packages":[{}]}"#).is_err());
    }
}
