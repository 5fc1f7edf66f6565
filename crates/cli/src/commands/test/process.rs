//! A node's process. It is killed when its [`Process`] is dropped, or when this command ends.

#[cfg(unix)]
use super::cleanup::Cleanup;
use super::pipes::{Input, read_lines};
use consistory_programs::{LINE_BYTES_MAX, Output};
use serde::de::IgnoredAny;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};
use std::{io, thread};

/// How long the last output of a process is awaited. Its children may keep the pipes open for ever.
const LAST_OUTPUT: Duration = Duration::from_millis(200);

pub(super) struct Process {
    child: Child,
    pub(super) input: Input,
    ended_at: Option<Instant>,
    #[cfg(unix)]
    _group: Cleanup,
}

impl Process {
    /// Starts the process. Other threads pass each line of its output to `take`, with the time at which the line began
    /// to wait in the pipe. They stop when `take` returns `false`.
    pub(super) fn start(
        mut command: Command,
        take: impl Fn(Output, Instant) -> bool + Clone + Send + 'static,
    ) -> io::Result<Self> {
        let (stdin, writer) = io::pipe()?;
        let (messages, stdout) = io::pipe()?;
        let (logs, stderr) = io::pipe()?;
        let input = Input::new(writer)?;
        let process = Self {
            #[cfg(unix)]
            _group: Cleanup::of_process(&mut command)?,
            child: command.stdin(Stdio::from(stdin)).stdout(stdout).stderr(stderr).spawn()?,
            input,
            ended_at: None,
        };
        let take_log = take.clone();
        thread::Builder::new()
            .spawn(move || read_lines(logs).all(|(line, since)| take_log(Output::Stderr(line), since)))?;
        thread::Builder::new().spawn(move || read_lines(messages).all(|(line, since)| take(message(line), since)))?;
        Ok(process)
    }

    pub(super) fn id(&self) -> u32 {
        self.child.id()
    }

    /// Returns its exit status, once its last output has had time to arrive.
    pub(super) fn ended(&mut self) -> Option<ExitStatus> {
        let status = self.child.try_wait().ok()??;
        let ended_at = self.ended_at.get_or_insert_with(Instant::now);
        (ended_at.elapsed() >= LAST_OUTPUT).then_some(status)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // Killing fails only if the process has ended already.
        if cfg!(windows) {
            let _ = Command::new("taskkill").args(["/F", "/T", "/PID", &self.child.id().to_string()]).output();
        }
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}

/// Classifies a line of standard output. An overlong line that is JSON so far only exceeds a limit, which leaves the
/// run without a verdict. Any other overlong line is the program's error.
fn message(line: String) -> Output {
    if line.len() <= LINE_BYTES_MAX {
        return Output::Stdout(line);
    }
    let reason = format!("it wrote more than {} MB without a line break", LINE_BYTES_MAX >> 20);
    let is_json_so_far = serde_json::from_str::<IgnoredAny>(&line).err().is_none_or(|error| error.is_eof());
    if is_json_so_far { Output::Limit(reason) } else { Output::Exit(format!("killed, because {reason}")) }
}
