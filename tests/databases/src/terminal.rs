//! Runs a database's command-line client. A thread reads its output, so that a statement that waits for a lock does not
//! block this program.

use anyhow::{Context, Result};
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

/// The longest time that a server may take for anything.
pub(crate) const DEADLINE: Duration = Duration::from_mins(1);
/// How long one poll waits for output.
const POLL_TIME: Duration = Duration::from_millis(4);

/// What a client has printed for one input.
#[derive(Debug)]
pub(crate) struct Output {
    pub(crate) lines: Vec<String>,
    /// The output's last line starts with the marker `END `. This is the rest of that line.
    pub(crate) end: String,
}

/// A running client. It exits when this is dropped, which closes its input.
pub(crate) struct Terminal {
    client: Child,
    outputs: Receiver<Output>,
}

impl Terminal {
    /// Starts a client, with its stdout and stderr going into the same pipe.
    pub(crate) fn start(mut command: Command) -> Result<Self> {
        let (reader, writer) = std::io::pipe()?;
        command.stdin(Stdio::piped()).stdout(writer.try_clone()?).stderr(writer);
        let client = command.spawn().with_context(|| format!("could not start {}", command.get_program().display()))?;
        let (sender, outputs) = channel();
        std::thread::spawn(move || {
            let mut lines = Vec::new();
            for line in BufReader::new(reader).lines().map_while(Result::ok) {
                let Some(end) = line.strip_prefix("END ") else {
                    lines.push(line);
                    continue;
                };
                if sender.send(Output { lines: std::mem::take(&mut lines), end: end.to_owned() }).is_err() {
                    break;
                }
            }
        });
        Ok(Self { client, outputs })
    }

    /// Sends input. It must make the client end its output with a line that starts with `END `.
    pub(crate) fn send(&mut self, input: &str) -> Result<()> {
        Ok(writeln!(self.client.stdin.as_mut().context("no input")?, "{input}")?)
    }

    /// Returns the next output, if it arrives within [`POLL_TIME`].
    pub(crate) fn poll(&self) -> Option<Output> {
        self.outputs.recv_timeout(POLL_TIME).ok()
    }

    pub(crate) fn wait(&self) -> Result<Output> {
        self.outputs.recv_timeout(DEADLINE).context("no response")
    }
}
