//! The checked-in listings of the crates' public items, which make each addition visible in a diff.
//!
//! Each crate has a listing of its documented items. A second listing has the items with `#[doc(hidden)]`, because
//! other crates can still use them.

use std::collections::BTreeSet;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};

use crate::{process, repository, workspace};

/// The folder of the listings, and of the program that makes them.
const FOLDER: &str = "tests/public-api";
/// The subfolder with the listings of hidden items.
const HIDDEN_FOLDER: &str = "hidden";
/// The libraries that get no listing, because they serve only the development and testing of the product.
const UNLISTED: [&str; 8] = [
    "consistory-browser-tests",
    "consistory-database-tests",
    "consistory-fuzz",
    "consistory-sampling",
    "consistory-session-testing",
    "mutex",
    "starter-node",
    "xtask",
];

/// Rewrites the listings.
pub(crate) fn write() -> Result<()> {
    for (file, items) in listings()? {
        if !items.is_empty() {
            repository::write(&file, items.as_bytes())?;
        } else if file.exists() {
            std::fs::remove_file(&file).with_context(|| format!("could not remove {}", file.display()))?;
        }
    }
    Ok(())
}

/// Fails if a listing is out of date, and prints the difference.
pub(crate) fn check() -> Result<()> {
    let mut changes = Vec::new();
    for (file, items) in listings()? {
        changes.extend(differences(&repository::read_text(&file).unwrap_or_default(), &items));
    }
    ensure!(
        changes.is_empty(),
        "the public items have changed:\n{}\nIf that is intended, run `cargo xtask public-api`",
        changes.join("\n")
    );
    Ok(())
}

/// Returns the path of each listing, with the contents that it should have for the current code.
fn listings() -> Result<Vec<(PathBuf, String)>> {
    let mut libraries = workspace::packages()?;
    libraries.retain(|package| package.has_library && !UNLISTED.contains(&package.name.as_str()));
    let names: Vec<String> = libraries.into_iter().map(|package| package.name).collect();
    let documented = items_of(&names, "")?;
    let all = items_of(&names, "--document-hidden-items")?;

    let folder = repository::root().join(FOLDER);
    let mut listings = Vec::new();
    for ((name, documented), all) in names.iter().zip(documented).zip(all) {
        let file = format!("{name}.txt");
        let hidden = added_lines(&documented, &all);
        listings.push((folder.join(HIDDEN_FOLDER).join(&file), hidden));
        listings.push((folder.join(&file), documented));
    }
    Ok(listings)
}

/// Returns the listing of each package's public items. `flag` is an additional flag for rustdoc, and may be empty.
fn items_of(packages: &[String], flag: &str) -> Result<Vec<String>> {
    // Rustdoc's JSON output is unstable and needs `RUSTC_BOOTSTRAP`. Setting that makes build scripts run again, so a
    // separate target folder keeps the usual build from being invalidated.
    let target = repository::root().join("target/public-api");
    let mut rustdoc = process::cargo(["doc", "--lib", "--no-deps", "--target-dir"]);
    rustdoc.arg(&target).args(packages.iter().map(|package| format!("--package={package}")));
    rustdoc.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", format!("-Zunstable-options --output-format=json {flag}"));
    process::run(&mut rustdoc)?;

    let mut listings = Vec::new();
    for package in packages {
        let name = package.replace('-', "_");
        let mut list = process::cargo(["run", "--quiet", "--package=consistory-public-api", "--"]);
        let items = process::capture(list.arg(target.join(format!("doc/{name}.json"))))?;
        // Remove the crate's own name from the items' paths.
        listings.push(items.replace(&format!("{name}::"), ""));
    }
    Ok(listings)
}

/// Returns the lines of `extended` that are not in `base`.
fn added_lines(base: &str, extended: &str) -> String {
    let known: BTreeSet<&str> = base.lines().collect();
    extended.lines().filter(|line| !known.contains(line)).flat_map(|line| [line, "\n"]).collect()
}

/// Returns the removed lines, then the added ones, marked as in a diff.
fn differences(old: &str, new: &str) -> Vec<String> {
    let old: BTreeSet<&str> = old.lines().collect();
    let new: BTreeSet<&str> = new.lines().collect();
    let removed = old.difference(&new).map(|line| format!("- {line}"));
    removed.chain(new.difference(&old).map(|line| format!("+ {line}"))).collect()
}

#[cfg(test)]
mod tests {
    use super::{added_lines, differences};

    #[test]
    fn hidden_items_are_those_that_the_documentation_lacks() {
        assert_eq!(added_lines("pub mod a\n", "pub mod a\npub fn a::b()\n"), "pub fn a::b()\n");
    }

    #[test]
    fn a_changed_signature_is_a_removal_and_an_addition() {
        let changes = differences("pub mod a\r\npub fn b()\r\n", "pub mod a\npub fn b(u8)\n");
        assert_eq!(changes, ["- pub fn b()", "+ pub fn b(u8)"]);
    }
}
