//! A node's process, which ends with its handle or with this command.

use consistory_programs::{LINE_BYTES_MAX, Output};
use std::io::{self, BufRead, BufReader, Read, Write};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::mpsc::{Sender, channel};
use std::thread;
use std::time::{Duration, Instant};

/// How long the last output of a process is awaited. Its children may keep the pipes open for ever.
const LAST_OUTPUT: Duration = Duration::from_millis(200);

pub(super) struct Process {
    child: Child,
    input: Sender<String>,
    ended_at: Option<Instant>,
    #[cfg(unix)]
    _group: Group,
}

/// A process group, led by a shell that kills it when its standard input closes. That happens however this command ends,
/// even by SIGKILL, which no signal handler would see.
#[cfg(unix)]
struct Group(Child);

#[cfg(unix)]
impl Group {
    fn around(member: &mut Command) -> io::Result<Self> {
        use std::os::unix::process::CommandExt;
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", "trap '' HUP INT TERM; read -r line; kill -s KILL 0"]).process_group(0);
        let leader = shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
        member.process_group(leader.id().cast_signed());
        Ok(Self(leader))
    }
}

#[cfg(unix)]
impl Drop for Group {
    fn drop(&mut self) {
        // Waiting closes its standard input first. It fails only if the shell is gone already.
        let _ = self.0.wait();
    }
}

impl Process {
    /// Starts it. Other threads pass its lines to `take`, until that returns `false`.
    pub(super) fn start(
        mut command: Command,
        take: impl Fn(Output) -> bool + Clone + Send + 'static,
    ) -> io::Result<Self> {
        let [(stdin, mut writer), (messages, stdout), (logs, stderr)] = [io::pipe()?, io::pipe()?, io::pipe()?];
        let (input, lines) = channel::<String>();
        let process = Self {
            #[cfg(unix)]
            _group: Group::around(&mut command)?,
            child: command.stdin(Stdio::from(stdin)).stdout(stdout).stderr(stderr).spawn()?,
            input,
            ended_at: None,
        };
        // A process that does not read must not block the others.
        thread::Builder::new().spawn(move || lines.iter().try_for_each(|line| writer.write_all(line.as_bytes())))?;
        let take_log = take.clone();
        thread::Builder::new().spawn(move || read_lines(logs).map(Output::Stderr).all(take_log))?;
        let message = |line: String| {
            if line.len() > LINE_BYTES_MAX {
                Output::Exit(format!(
                    "killed, because it wrote more than {} MB without a line break",
                    LINE_BYTES_MAX >> 20
                ))
            } else {
                Output::Stdout(line)
            }
        };
        thread::Builder::new().spawn(move || read_lines(messages).map(message).all(take))?;
        Ok(process)
    }

    pub(super) fn write(&self, line: &str) {
        // If it has closed its input, then its exit or its silence is reported.
        let _ = self.input.send(format!("{line}\n"));
    }

    /// Returns its exit status, once its last output has had time to arrive.
    pub(super) fn ended(&mut self) -> Option<ExitStatus> {
        let status = self.child.try_wait().ok()??;
        (self.ended_at.get_or_insert_with(Instant::now).elapsed() >= LAST_OUTPUT).then_some(status)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // These fail only if it has ended already.
        if cfg!(windows) {
            let _ = Command::new("taskkill").args(["/F", "/T", "/PID", &self.child.id().to_string()]).output();
        }
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}

/// Reads the lines that are not blank. One that is too long comes in pieces just above the limit.
fn read_lines(pipe: impl Read) -> impl Iterator<Item = String> {
    let mut reader = BufReader::new(pipe);
    let read = move || {
        let mut line = Vec::new();
        reader
            .by_ref()
            .take(LINE_BYTES_MAX as u64 + 2)
            .read_until(b'\n', &mut line)
            .ok()
            .filter(|length| *length > 0)?;
        Some(String::from_utf8_lossy(&line).trim_start_matches('\u{FEFF}').trim_end_matches(['\r', '\n']).to_owned())
    };
    std::iter::from_fn(read).filter(|line| !line.trim().is_empty())
}
