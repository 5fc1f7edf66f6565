//! Runs one process per node, and passes their lines through the simulated network in real time.

use super::Test;
use super::process::Process;
use crate::output::CliError;
use consistory_kernel::Time;
use consistory_programs::{Bridge, Instruction, Options, Output, Trial};
use std::collections::BTreeMap;
use std::io::{Error, ErrorKind};
use std::path::Path;
use std::process::Command;
use std::sync::mpsc::sync_channel;
use std::time::{Duration, Instant};

/// The number of lines that may wait. A process that writes faster is blocked.
const WAITING_LINES_MAX: usize = 256;
/// How often the processes are checked for having ended.
const POLL: Duration = Duration::from_millis(20);

/// Executes one run. Returns its verdict and its recording.
pub(super) fn run(program: &Path, test: &Test, options: &Options) -> Result<(Trial, String), CliError> {
    let Test { arguments, logging, .. } = test;
    let storage = tempfile::tempdir().map_err(|error| CliError::io(&std::env::temp_dir(), &error))?;
    // A file in the current directory needs no `./`. Any other name is looked up in PATH.
    let path = if program.is_file() { Path::new(".").join(program) } else { program.to_owned() };
    let (sender, outputs) = sync_channel(WAITING_LINES_MAX);
    let (mut bridge, mut processes) = (Bridge::new(options), BTreeMap::new());
    let (start, mut polled, mut started) = (Instant::now(), Instant::now(), 0_u64);
    let now = || Time::try_from(start.elapsed().as_micros()).unwrap_or(Time::MAX);
    loop {
        for (node, instruction) in bridge.advance(now()) {
            match instruction {
                Instruction::Start => {
                    let (folder, sender) = (storage.path().join(node.0.to_string()), sender.clone());
                    std::fs::create_dir_all(&folder).map_err(|error| CliError::io(&folder, &error))?;
                    let mut command = Command::new(&path);
                    command.args(arguments).env("CONSISTORY_STORAGE", folder);
                    started += 1;
                    let process = Process::start(command, move |output| sender.send((node, started, output)).is_ok());
                    processes.insert(node, (started, process.map_err(|error| not_started(program, &error))?));
                }
                Instruction::Write(line) => {
                    logging.input(now(), &bridge.name(node), &line);
                    processes[&node].1.write(&line);
                }
                Instruction::Kill => drop(processes.remove(&node)),
            }
        }
        let Some(next) = bridge.next_time() else { break };
        if let Ok((node, incarnation, output)) =
            outputs.recv_timeout(POLL.min(Duration::from_micros(next.saturating_sub(now()))))
            && processes.get(&node).is_some_and(|(current, _)| *current == incarnation)
        {
            logging.output(now(), &bridge.name(node), &output);
            bridge.receive(now(), node, output);
        }
        if polled.elapsed() >= POLL {
            polled = Instant::now();
            for (node, (_, process)) in &mut processes {
                if let Some(status) = process.ended() {
                    bridge.receive(now(), *node, Output::Exit(status.to_string()));
                }
            }
        }
    }
    drop(processes);
    Ok(bridge.finish())
}

fn not_started(program: &Path, error: &Error) -> CliError {
    let remedy = match error.kind() {
        _ if !program.is_file() => "--bin takes an executable file, and its arguments follow after --",
        ErrorKind::PermissionDenied => {
            "make it executable with chmod +x, or name its interpreter: --bin python3 -- FILE"
        }
        _ => {
            "check that its #! line names an installed interpreter and has no Windows line break, or use --bin python3 -- FILE"
        }
    };
    CliError::new(format!("{} could not be started: {error}; {remedy}", program.display()))
}
