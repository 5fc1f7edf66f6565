//! `cargo xtask pictures`: takes the screenshots and the animation in `docs/images` again.

use anyhow::Result;

use crate::tools::browsers;
use crate::{page, process, progress, repository};

/// The name of the example protocol's package. `cargo xtask pictures mutex` draws only this example's pictures.
const EXAMPLE: &str = "mutex";

/// Builds the page, and runs the tests in `tests/browser/tests/shots/manual`, which take the pictures. If `name` is
/// given, only the tests whose names start with `name` run.
pub(crate) fn run(name: Option<&str>) -> Result<()> {
    if name.is_none_or(|name| name == EXAMPLE) {
        export_example()?;
    }
    if name == Some(EXAMPLE) {
        return Ok(());
    }
    let mut command = browsers::suite(&page::folder())?;
    page::build()?;
    command.args(["--test=shots", "--", "--ignored"]).arg(format!("manual::{}", name.unwrap_or_default()));
    progress::step("take the pictures", || process::run(&mut command))?;
    progress::note("look at each changed picture, and commit only those whose content has changed.");
    Ok(())
}

/// Draws the same moment of the example twice: correct, and with its tie-breaking rule switched off.
fn export_example() -> Result<()> {
    for (name, mutant) in [("tie", None), ("violation", Some("--mutant=no-tie-break"))] {
        let mut command = process::cargo(["run", "--package", EXAMPLE, "--"]);
        command.args(["export", "mutex/tie", "--format=cluster", "--until=40ms"]).args(mutant);
        let file = repository::root().join(format!("docs/images/{EXAMPLE}-{name}.svg"));
        repository::write(&file, process::capture(&mut command)?.as_bytes())?;
    }
    Ok(())
}
