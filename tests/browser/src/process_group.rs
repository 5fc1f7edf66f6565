//! Processes that end with all their descendants: when their group is dropped, or when the suite ends in any way.

use std::io;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

/// Processes that share a temporary directory, which is deleted after them.
pub(crate) struct ProcessGroup {
    /// The members that are children of the suite, starting with the leader.
    children: Vec<Child>,
    /// Waits for its standard input to close, then kills the leader's group and deletes the directory. The input also
    /// closes when the suite exits with idle browsers in its pool, or is killed.
    reaper: Option<Child>,
    directory: PathBuf,
}

impl ProcessGroup {
    pub(crate) fn new(directory: &Path) -> Self {
        Self { children: Vec::new(), reaper: None, directory: directory.to_owned() }
    }

    /// Starts a member. On Windows a group can have only one, with its descendants.
    pub(crate) fn spawn(&mut self, command: &mut Command) -> io::Result<&mut Child> {
        let child = platform::in_group(command, self.children.first()).spawn()?;
        let id = child.id();
        self.children.push(child);
        if self.reaper.is_none() {
            let mut reaper = platform::reaper(id, &self.directory);
            reaper.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
            // In a group of its own, the reaper survives Ctrl-C.
            self.reaper = Some(platform::in_group(&mut reaper, None).spawn().expect("start a shell"));
        }
        Ok(self.children.last_mut().expect("it was just added"))
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        drop(self.reaper.as_mut().and_then(|reaper| reaper.stdin.take()));
        for process in self.children.iter_mut().chain(&mut self.reaper) {
            // Waiting fails only for a process that is already gone.
            let _ = process.wait();
        }
    }
}

#[cfg(unix)]
mod platform {
    use std::os::unix::process::CommandExt;
    use std::path::Path;
    use std::process::{Child, Command};

    /// `$0` is the group and `$1` the directory. The script briefly waits for the group to exit, because its processes
    /// write to the directory.
    const REAPER: &str = r#"cat >/dev/null; kill -s KILL -- "-$0"
for _ in 1 2 3 4 5 6 7 8 9 10; do kill -s 0 -- "-$0" || break; sleep 0.05; done
rm -rf -- "$1""#;

    pub(super) fn in_group<'a>(command: &'a mut Command, leader: Option<&Child>) -> &'a mut Command {
        command.process_group(leader.map_or(0, |leader| leader.id().cast_signed()))
    }

    pub(super) fn reaper(leader: u32, directory: &Path) -> Command {
        let mut command = Command::new("sh");
        command.args(["-c", REAPER, &leader.to_string()]).arg(directory);
        command
    }
}

#[cfg(windows)]
mod platform {
    use std::os::windows::process::CommandExt;
    use std::path::Path;
    use std::process::{Child, Command};

    /// A process in a new group does not receive Ctrl-C.
    const CREATE_NEW_PROCESS_GROUP: u32 = 0x200;

    /// `taskkill /T` ends a process with its descendants. The values are variables, so that they need no quoting.
    const REAPER: &str = "$null = [Console]::In.ReadToEnd(); taskkill /T /F /PID $env:GROUP_LEADER; \
                          Remove-Item -Recurse -Force -LiteralPath $env:GROUP_DIRECTORY";

    pub(super) fn in_group<'a>(command: &'a mut Command, _leader: Option<&Child>) -> &'a mut Command {
        command.creation_flags(CREATE_NEW_PROCESS_GROUP)
    }

    pub(super) fn reaper(leader: u32, directory: &Path) -> Command {
        let mut command = Command::new("powershell");
        command.args(["-NoProfile", "-NonInteractive", "-InputFormat", "None", "-Command", REAPER]);
        command.env("GROUP_LEADER", leader.to_string()).env("GROUP_DIRECTORY", directory);
        command
    }
}
