//! Runs a step in another process, while the steps before it are running.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::{progress, repository};

/// A step that has been started early. Dropping it ends its process.
pub(super) struct Background {
    child: Child,
    /// The file with its output, which is printed when the step's turn comes.
    log: PathBuf,
}

impl Background {
    /// Starts `xtask test --only step`.
    pub(super) fn start(step: &str) -> Result<Self> {
        let folder = repository::root().join("target");
        fs::create_dir_all(&folder)?;
        let log = folder.join(format!("{step}.log"));
        let output = File::create(&log).with_context(|| format!("could not create {}", log.display()))?;
        let mut command = Command::new(std::env::current_exe()?);
        command.args(["test", "--only", step]).stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output);
        progress::note(&format!("step {step} runs in the background; its time below is only the wait for it."));
        Ok(Self { child: command.spawn().context("could not start a second xtask")?, log })
    }

    /// Waits for the step, and prints its output.
    pub(super) fn finish(mut self) -> Result<()> {
        let status = self.child.wait()?;
        print!("{}", String::from_utf8_lossy(&fs::read(&self.log)?));
        ensure!(status.success(), "see its output above");
        Ok(())
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // Both calls fail only if the process has already been waited for.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
