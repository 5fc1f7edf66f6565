//! Prints the lines of the nodes' processes while they run.

use crate::output::escape_line;
use clap::Args;
use consistory_kernel::Time;
use consistory_programs::Output;
use std::io::Write;
use std::time::Duration;

#[derive(Args)]
pub(super) struct Logging {
    /// Print the executable's logs to standard error while it runs
    #[arg(long = "log-stderr", conflicts_with = "js")]
    logs: bool,
    /// Likewise, the messages that each node sends
    #[arg(long = "log-net-send", conflicts_with = "js")]
    sent: bool,
    /// Likewise, the messages that each node receives
    #[arg(long = "log-net-recv", conflicts_with = "js")]
    received: bool,
}

impl Logging {
    pub(super) fn is_on(&self) -> bool {
        self.logs || self.sent || self.received
    }

    pub(super) fn input(&self, time: Time, node: &str, line: &str) {
        if self.received {
            print(time, node, "recv", line);
        }
    }

    pub(super) fn output(&self, time: Time, node: &str, output: &Output) {
        match output {
            Output::Stderr(line) if self.logs => print(time, node, "log ", line),
            Output::Stdout(line) if self.sent => print(time, node, "send", line),
            _ => {}
        }
    }
}

fn print(time: Time, node: &str, kind: &str, line: &str) {
    let line = format!("{:7.3} s {node} {kind} {}\n", Duration::from_micros(time).as_secs_f64(), escape_line(line));
    // A closed standard error does not affect the verdict.
    let _ = std::io::stderr().write_all(line.as_bytes());
}
