//! Recordings in JSON Lines: the options, and then the requests, faults and output in order of time.
//!
//! The network is simulated again from the seed. A recording contains neither the program nor its command.

use crate::contract::{Message, Op, SERVICES};
use crate::host::{Config, Output, Program, Tape};
use crate::options::{Options, SECOND, Version};
use crate::testing::{Execution, Plan, Trial, partition};
use consistory_kernel::{DiskOutcome, Edit, MessageAction, Moment, ProcessId, Time};
use consistory_protocol_api::ClientOp;
use consistory_scene::{Text, text};
use consistory_session::SessionError;
use consistory_session::scenario::slices::after_item;
use consistory_words::decode_lossy;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum size of a recording, in bytes.
pub const RECORDING_BYTES_MAX: usize = 256 << 20;
/// The part of a recording's size that messages may take, in bytes.
pub(super) const MESSAGE_BYTES_MAX: usize = 160 << 20;
/// The part that log lines may take. The rest is for requests and faults.
pub(super) const LOG_BYTES_MAX: usize = 64 << 20;
/// The size of an output's entry without its text, in bytes.
const ENTRY_BYTES: usize = 48;
const FORMAT: &str = "consistory-recording";
/// No options give a longer run.
const TIME_MAX: Time = 7_200 * SECOND;

#[derive(Serialize, Deserialize)]
struct Header {
    format: String,
    version: u32,
    #[serde(default)]
    options: BTreeMap<String, String>,
}

/// What happens to one direction of a link, or to the next message on it.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum LinkAction {
    Cut,
    Restore,
    Hold,
    Release,
    Deliver,
}

impl LinkAction {
    fn edit(self, from: ProcessId, to: ProcessId) -> Edit {
        let on_message = |act| Edit::NextMessage { from, to, kind: None, act };
        match self {
            Self::Cut => Edit::Cut(from, to),
            Self::Restore => Edit::Mend(from, to),
            Self::Hold => on_message(MessageAction::Hold),
            Self::Release => on_message(MessageAction::Release),
            Self::Deliver => on_message(MessageAction::Deliver),
        }
    }
}

/// What happens at some time. A `Lag` ends at that time, and has the given length.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Entry<'a> {
    Output(String, Cow<'a, Output>),
    Request { client: String, node: String, operation: String },
    Partition(Vec<String>),
    Heal,
    Link { from: String, to: String, action: LinkAction },
    Kill(String),
    Restart(String),
    Recover,
    Lag(Time),
    End,
}

/// A line of a recording after its header.
struct ParsedLine<'a> {
    number: usize,
    time: Time,
    entry: Entry<'a>,
}

/// Returns about how many bytes a line of output takes in a recording.
pub(super) fn recorded_size(line: &str) -> usize {
    ENTRY_BYTES + line.len() + line.bytes().filter(|byte| matches!(byte, b'"' | b'\\')).count()
}

impl Trial {
    /// Returns the recording of a run of processes, for [`replay`], unless it would be too large.
    pub fn recording(&self) -> Option<String> {
        if !self.config.is_replayable() {
            return None;
        }
        let text = write(self, &*self.config.tape()?);
        (text.len() <= RECORDING_BYTES_MAX).then_some(text)
    }
}

fn write(trial: &Trial, tape: &Tape) -> String {
    let config = &trial.config;
    let names = config.names();
    let link = |from, to, action| Entry::Link { from: names.name(from), to: names.name(to), action };
    let entry = |edit: &Edit| match edit {
        Edit::Invoke { client, op, target: Some(node) } => {
            Entry::Request { client: names.name(*client), node: names.name(*node), operation: op.get::<Op>().text() }
        }
        Edit::Partition(groups) => {
            Entry::Partition(config.servers().filter(|id| groups[0].contains(id)).map(|id| names.name(id)).collect())
        }
        Edit::Heal => Entry::Heal,
        Edit::Cut(from, to) => link(*from, *to, LinkAction::Cut),
        Edit::Mend(from, to) => link(*from, *to, LinkAction::Restore),
        Edit::NextMessage { from, to, kind: None, act: MessageAction::Hold } => link(*from, *to, LinkAction::Hold),
        Edit::NextMessage { from, to, kind: None, act: MessageAction::Release } => {
            link(*from, *to, LinkAction::Release)
        }
        Edit::NextMessage { from, to, kind: None, act: MessageAction::Deliver } => {
            link(*from, *to, LinkAction::Deliver)
        }
        Edit::Crash(node, _) => Entry::Kill(names.name(*node)),
        Edit::Restart(node) => Entry::Restart(names.name(*node)),
        Edit::Calm => Entry::Recover,
        _ => unreachable!("a plan has no other edits"),
    };
    let mut entries: Vec<_> = trial.executed.edits.iter().map(|(moment, edit)| (moment.time, entry(edit))).collect();
    for node in config.servers() {
        let outputs = tape.outputs(node, 0).iter();
        entries.extend(outputs.map(|(time, output)| (*time, Entry::Output(names.name(node), Cow::Borrowed(output)))));
    }
    entries.extend(tape.lags.iter().map(|lag| (lag.end, Entry::Lag(lag.end - lag.start))));
    entries.sort_by_key(|(time, _)| *time);
    entries.push((trial.executed.until, Entry::End));
    let options = config.options.pairs().map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    let version = match config.options.version {
        Version::First | Version::Second => 1,
        Version::Third | Version::Fourth => 2,
        Version::Fifth => 3,
    };
    let header = serde_json::to_string(&Header { format: FORMAT.to_owned(), version, options });
    let lines = std::iter::once(header).chain(entries.iter().map(serde_json::to_string));
    lines.map(|line| line.expect("all keys are strings") + "\n").collect()
}

/// Returns whether a file begins like a recording.
pub fn is_recording(bytes: &[u8]) -> bool {
    let start = decode_lossy(&bytes[..bytes.len().min(200)]);
    start.trim_start().starts_with('{') && start.contains(FORMAT)
}

/// Simulates a recorded run again, and judges it.
pub async fn replay(bytes: &[u8]) -> Result<Trial, SessionError> {
    if bytes.len() > RECORDING_BYTES_MAX {
        return Err(SessionError::new(text!("program.recording.too-large", max = RECORDING_BYTES_MAX >> 20)));
    }
    let damaged = |line| SessionError::new(text!("program.recording.damaged", line));
    let text = decode_lossy(bytes);
    let mut lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    let header = lines.next().and_then(|(_, line)| serde_json::from_str::<Header>(line).ok());
    let header = header.filter(|header| header.format == FORMAT).ok_or_else(|| damaged(1))?;
    let version = match header.version {
        1 => Version::Second,
        2 => Version::Third,
        3 => Version::Fifth,
        _ => return Err(SessionError::new(Text::key("program.recording.newer"))),
    };
    let mut options = Options::parse(header.options.iter().map(|(name, value)| (name.as_str(), value.as_str())))?;
    options.version = version;
    let mut entries = Vec::new();
    for (number, line) in lines {
        let (time, entry) = serde_json::from_str(line).map_err(|_| damaged(number))?;
        entries.push(ParsedLine { number, time, entry });
        after_item(number).await;
    }
    if !matches!(entries.last(), Some(ParsedLine { entry: Entry::End, .. })) {
        return Err(damaged(text.lines().count()));
    }
    let has_services = options.allows_services && entries.iter().any(|line| line.entry.calls_service());
    let tape = Rc::default();
    let mut plan = Plan::default();
    let config = Config::new(Program::Processes(Rc::clone(&tape), None), options, has_services);
    for ParsedLine { number, time, entry } in entries {
        entry.add(time, &config, &mut plan, &mut tape.borrow_mut()).ok_or_else(|| damaged(number))?;
        after_item(number).await;
    }
    let trial = Execution::new(config, plan).complete().await;
    Ok(if version >= Version::Fifth { trial.concluded() } else { trial })
}

impl Entry<'_> {
    fn calls_service(&self) -> bool {
        let Self::Output(_, Cow::Owned(Output::Stdout(line))) = self else { return false };
        Message::parse(line, None).is_ok_and(|message| SERVICES.contains(&&*message.dest))
    }

    /// Adds the entry to the plan or to the tape. Returns `None` if its time or one of its names is invalid.
    fn add(self, time: Time, config: &Config, plan: &mut Plan, tape: &mut Tape) -> Option<()> {
        // A lag can outlast the run.
        if !matches!(self, Self::Lag(_)) {
            if !(plan.until..TIME_MAX).contains(&time) {
                return None;
            }
            plan.until = time;
        }
        let process = |name: &str| config.names().parse(config.options.clients, name);
        let server = |name: String| process(&name).filter(|id| id.0 < config.options.nodes);
        let edit = match self {
            Self::End => return Some(()),
            Self::Lag(length) => {
                tape.lags.add(time, length);
                return Some(());
            }
            Self::Output(node, output) => {
                tape.push(server(node)?, time, output.into_owned());
                return Some(());
            }
            Self::Request { client, node, operation } => {
                Edit::invoke(process(&client)?, Op::parse(&operation)?, Some(server(node)?))
            }
            Self::Partition(side) => partition(config, &side.into_iter().map(server).collect::<Option<Vec<_>>>()?),
            Self::Heal => Edit::Heal,
            Self::Link { from, to, action } => action.edit(server(from)?, server(to)?),
            Self::Kill(node) => Edit::Crash(server(node)?, DiskOutcome::Kept),
            Self::Restart(node) => Edit::Restart(server(node)?),
            Self::Recover => Edit::Calm,
        };
        plan.edits.push((Moment::after(time), edit));
        Some(())
    }
}
