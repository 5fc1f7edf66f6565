//! Runs a command in the background, and prints its output later.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::{process, repository};

/// A command that runs in the background. Dropping this value kills the process.
pub(crate) struct Background {
    child: Child,
    /// The file with its output.
    log: PathBuf,
    command_line: String,
}

impl Background {
    /// Starts a command, with its output in `target/NAME.log`.
    pub(crate) fn start(name: &str, command: &mut Command) -> Result<Self> {
        let folder = repository::root().join("target");
        fs::create_dir_all(&folder)?;
        let log = folder.join(format!("{name}.log"));
        let output = File::create(&log).with_context(|| format!("could not create {}", log.display()))?;
        command.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output);
        let command_line = process::describe(command);
        let child = command.spawn().with_context(|| format!("could not start `{command_line}`"))?;
        Ok(Self { child, log, command_line })
    }

    /// Waits for the command and prints its output. Returns the output if the command has succeeded.
    pub(crate) fn finish(mut self) -> Result<String> {
        let status = self.child.wait()?;
        let output = String::from_utf8_lossy(&fs::read(&self.log)?).into_owned();
        print!("{output}");
        ensure!(status.success(), "`{}` failed with {status}", self.command_line);
        Ok(output)
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // Both calls fail only if the process has already been waited for.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
