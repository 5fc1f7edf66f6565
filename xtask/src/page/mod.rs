//! The page, built into `dist/`: files that any static host serves under any path.

use std::path::PathBuf;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::arguments::Profile;
use crate::finish;
use crate::first_load::{self, FirstLoad};
use crate::later_loads::{self, LaterLoads};
use crate::pack::Borders;
use crate::process;
use crate::progress;
use crate::repository;
use crate::tools;

/// The package of the page.
const PAGE: &str = "consistory-web";

/// Builds, and prints what a first visit downloads where that says something.
pub(crate) fn run(profile: Profile) -> Result<()> {
    match profile {
        Profile::Release => {
            let (first, later) = weighed()?;
            print!("{first}\n{later}");
        }
        // Weighing takes three times as long as building, and an unoptimised page weighs what it likes.
        Profile::Dev => {
            files(profile)?;
        }
    }
    Ok(())
}

/// Installs what the build needs, where it is missing.
pub(crate) fn ensure_tools() -> Result<()> {
    tools::ensure_wasm_target()?;
    for (tool, loss) in [(&tools::BINARYEN, "wasm-opt"), (&tools::ESBUILD, "esbuild")] {
        if tool.is_obtainable() {
            tool.ensure()?;
        } else {
            progress::note(&format!(
                "npm is not installed, so {loss} is left out: the page works and is somewhat larger."
            ));
        }
    }
    Ok(())
}

/// Builds the optimised page into `dist/` and weighs it.
pub(crate) fn weighed() -> Result<(FirstLoad, LaterLoads)> {
    let borders = files(Profile::Release)?;
    let first = first_load::weigh(&repository::dist()).context("could not weigh the first load")?;
    let later = later_loads::weigh(&repository::dist(), &borders).context("could not weigh what is loaded later")?;
    Ok((first, later))
}

/// Builds into `dist/`, and tells who loads which file later.
pub(crate) fn files(profile: Profile) -> Result<Borders> {
    ensure_tools()?;
    let title = match profile {
        Profile::Release => "build the page",
        Profile::Dev => "build the page, unoptimised",
    };
    let compiled = progress::step(title, || compile(profile))?;
    progress::step("finish the page's files", || finish::run(&compiled, profile))
}

/// Compiles the page, and answers with the file that came out.
fn compile(profile: Profile) -> Result<PathBuf> {
    let profile = match profile {
        Profile::Release => "page",
        Profile::Dev => "dev",
    };
    let mut command = process::cargo(["build", "--package", PAGE, "--target=wasm32-unknown-unknown"]);
    command.args(["--profile", profile, "--message-format=json-render-diagnostics"]);
    let told = process::capture(&mut command)?;
    told.lines().find_map(wasm).context("cargo names no wasm file of the page")
}

/// The page's wasm, in the line in which cargo tells of it.
fn wasm(line: &str) -> Option<PathBuf> {
    let message: Value = serde_json::from_str(line).ok()?;
    let is_page = message["reason"] == "compiler-artifact" && message["target"]["name"] == PAGE;
    let files = message["filenames"].as_array().filter(|_| is_page)?;
    let mut names = files.iter().filter_map(Value::as_str).map(PathBuf::from);
    names.find(|name| name.extension().is_some_and(|end| end == "wasm"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cargo_tells_where_the_page_is() {
        let line = |target: &str, file: &str| {
            format!(
                "{{\"reason\":\"compiler-artifact\",\"target\":{{\"name\":\"{target}\"}},\"filenames\":[\"{file}\"]}}"
            )
        };
        assert_eq!(wasm(&line(PAGE, "/t/page/consistory-web.wasm")), Some("/t/page/consistory-web.wasm".into()));
        assert_eq!(wasm(&line(PAGE, "/t/libpage.rlib")), None);
        assert_eq!(wasm(&line("yew", "/t/yew.wasm")), None);
        assert_eq!(wasm("{\"reason\":\"build-finished\",\"success\":true}"), None);
    }
}
