//! The checked-in listings of the crates' public items, which make each addition visible in a diff.

use std::collections::BTreeSet;
use std::path::PathBuf;

use anyhow::{Result, ensure};

use crate::{process, repository, workspace};

/// The folder of the listings, and of the program that makes them.
const FOLDER: &str = "tests/public-api";
/// The libraries that only develop and test the product.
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
    listings()?.iter().try_for_each(|(file, items)| repository::write(file, items.as_bytes()))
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

/// Returns each library's file with the current items.
fn listings() -> Result<Vec<(PathBuf, String)>> {
    let mut libraries = workspace::packages()?;
    libraries.retain(|package| package.has_library && !UNLISTED.contains(&package.name.as_str()));
    // Rustdoc's JSON is unstable, and the variable that allows it makes build scripts run again. Hence a folder of its own.
    let target = repository::root().join("target/public-api");
    let mut rustdoc = process::cargo(["doc", "--lib", "--no-deps", "--target-dir"]);
    rustdoc.arg(&target).args(libraries.iter().map(|package| format!("--package={}", package.name)));
    rustdoc.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", "-Zunstable-options --output-format=json");
    process::run(&mut rustdoc)?;

    let mut listings = Vec::new();
    for package in libraries {
        let name = package.name.replace('-', "_");
        let mut list = process::cargo(["run", "--quiet", "--package=consistory-public-api", "--"]);
        let items = process::capture(list.arg(target.join(format!("doc/{name}.json"))))?;
        let file = repository::root().join(FOLDER).join(format!("{}.txt", package.name));
        listings.push((file, items.replace(&format!("{name}::"), "")));
    }
    Ok(listings)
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
    use super::differences;

    #[test]
    fn a_changed_signature_is_a_removal_and_an_addition() {
        let changes = differences("pub mod a\r\npub fn b()\r\n", "pub mod a\npub fn b(u8)\n");
        assert_eq!(changes, ["- pub fn b()", "+ pub fn b(u8)"]);
    }
}
