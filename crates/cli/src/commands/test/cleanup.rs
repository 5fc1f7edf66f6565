//! Kills the nodes' processes and removes their files on Unix, no matter how `consistory test` ends.

use std::io;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Child, Command, Stdio};

/// A shell that cleans up once its standard input closes. That happens when this value is dropped, or when
/// `consistory` ends. It works even after a SIGKILL, which no signal handler would see.
pub(super) struct Cleanup(Child);

impl Cleanup {
    /// Starts a shell in a new process group, and makes `member` join that group when it starts. To clean up, the shell
    /// kills the whole group.
    pub(super) fn of_process(member: &mut Command) -> io::Result<Self> {
        // The process id 0 stands for every process in the shell's own group.
        let leader = shell("kill -s KILL 0").spawn()?;
        member.process_group(leader.id().cast_signed());
        Ok(Self(leader))
    }

    /// Starts a shell that removes a directory when it cleans up.
    pub(super) fn of_directory(path: &Path) -> io::Result<Self> {
        // Try twice, because the first `rm` fails if a node creates a file just before it is killed.
        shell(r#"rm -rf -- "$1" || { sleep 1; rm -rf -- "$1"; }"#).arg(path).spawn().map(Self)
    }
}

impl Drop for Cleanup {
    fn drop(&mut self) {
        // `wait` first closes the shell's standard input. It fails only if the shell is gone already.
        let _ = self.0.wait();
    }
}

/// Prepares a shell that ignores signals, waits for the end of its input, and then executes `action`.
fn shell(action: &str) -> Command {
    let mut shell = Command::new("/bin/sh");
    // The argument `sh` becomes `$0`, so that an argument added by the caller is `$1`. The shell gets a process group
    // of its own, so that signals sent to the group of `consistory` do not reach it.
    shell.args(["-c", &format!("trap '' HUP INT TERM; read -r line; {action}"), "sh"]).process_group(0);
    shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    shell
}
