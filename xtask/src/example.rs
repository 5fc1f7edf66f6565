//! `cargo xtask copy-example FOLDER`: copies `examples/mutex` out of the workspace, as a template for a new protocol.

use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};

use crate::tools::browsers::{self, Chromium};
use crate::{native_tests, page, process, repository, tidy, totals};

pub(crate) const FOLDER: &str = "examples/mutex";

/// Some browser tests need a page that was built from the example. Their names start with this prefix.
pub(crate) const BROWSER_TESTS: &str = "outside_workspace::";

/// The sections that are appended to the copy's `Cargo.toml`. The original cannot have them, since it is a member of
/// this workspace.
const STANDALONE_SECTIONS: &str = r#"
[workspace]

# Tests and searches spend most of their time in these two crates.
[profile.dev]
debug = "line-tables-only"
package.consistory-kernel.opt-level = 2
package.consistory-scene.opt-level = 1
"#;

/// Copies the example and prints the next step.
pub(crate) fn run(folder: &Path) -> Result<()> {
    copy(folder)?;
    println!("Created {}. Run `cargo test` there, or follow docs/tutorials/your-first-protocol.md.", folder.display());
    Ok(())
}

/// Copies the example, runs the copy's native tests, and then tests the copy's page in Chromium.
pub(crate) fn test() -> Result<()> {
    let folder = repository::root().join("target/example");
    repository::empty(&folder)?;
    copy(&folder)?;
    // `UNSAMPLED` makes the tests cover all their cases, instead of a sample.
    totals::run_tests(process::cargo(["test"]).current_dir(&folder).envs([native_tests::UNSAMPLED]))?;
    let page = page::build_package(&folder)?;
    if Chromium::obtain()?.is_none() {
        return Ok(());
    }
    totals::run_tests(browsers::suite(&page)?.args(["--test=suite", "--", BROWSER_TESTS]))
}

fn copy(to: &Path) -> Result<()> {
    let is_in_use = fs::read_dir(to).is_ok_and(|mut entries| entries.next().is_some());
    ensure!(!is_in_use, "{} is not empty; name a new folder", to.display());
    let root = repository::root();
    let from = root.join(FOLDER);
    // The README is left out, because it describes the example's place in this workspace.
    for path in tidy::paths_below(&from)?.iter().filter(|path| *path != "README.md") {
        let text = repository::read_text(&from.join(path))?;
        let text = if path == "Cargo.toml" { standalone_manifest(&text, root) } else { text };
        repository::write(&to.join(path), text.as_bytes())?;
    }
    // The copy gets the workspace's tested versions of the dependencies, and its formatting rules.
    for name in ["Cargo.lock", "rustfmt.toml"] {
        repository::write(&to.join(name), repository::read_text(&root.join(name))?.as_bytes())?;
    }
    repository::write(&to.join(".gitignore"), b"/target\n")
}

/// Makes the manifest's dependencies refer to the checkout by its absolute path.
fn standalone_manifest(manifest: &str, checkout: &Path) -> String {
    // Backslashes and quotes must be escaped in a TOML string.
    let escaped = checkout.display().to_string().replace('\\', r"\\").replace('"', r#"\""#);
    manifest.replace("path = \"../..", &format!("path = \"{escaped}")) + STANDALONE_SECTIONS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_copy_is_a_package_of_its_own_and_is_never_overwritten() {
        let folder = tempfile::tempdir().unwrap();
        copy(folder.path()).unwrap();
        let mut metadata = process::cargo(["metadata", "--no-deps", "--offline", "--format-version=1"]);
        let metadata = process::capture(metadata.current_dir(folder.path())).unwrap();
        let metadata: serde_json::Value = serde_json::from_str(&metadata).unwrap();
        for dependency in metadata["packages"][0]["dependencies"].as_array().unwrap() {
            assert!(Path::new(dependency["path"].as_str().unwrap()).join("Cargo.toml").is_file(), "{dependency}");
        }
        assert!(copy(folder.path()).unwrap_err().to_string().ends_with("is not empty; name a new folder"));
    }

    #[test]
    fn a_windows_path_stays_intact() {
        let manifest = standalone_manifest("path = \"../../crates\"\n", Path::new(r"C:\Users\new 文件"));
        let manifest: toml::Table = manifest.parse().unwrap();
        assert_eq!(manifest["path"].as_str(), Some(r"C:\Users\new 文件/crates"));
    }
}
