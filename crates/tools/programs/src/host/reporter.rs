//! [`Reporter`]: turns what a node's program says about its Raft state into records and notes.
//!
//! A script (JavaScript inside the simulator) makes reports, with `node.reportRaft` or `node.show`. An external process
//! prints lines instead. Both become a [`Record`], which the Raft monitor checks.

use super::{Config, Host};
use crate::contract::{Message, Workload};
use crate::options::Version;
use crate::raft::{Continuity, Members, Printed, Record, Replica, Source};
use crate::script::{Fault, Origin, RaftReport};
use consistory_kernel::{Cx, Event, ProcessId};
use consistory_scene::text;
use consistory_session::words::args::plain;
use std::rc::Rc;

/// A valid report, for error messages.
const EXAMPLE: &str = r#"{ role: "leader", term: 2, vote: "n1", log: [{ term: 1 }], commit: 1 }"#;

/// The event that a node is handling.
#[derive(Clone, Default)]
pub(crate) enum Trigger {
    /// The node is starting, or it is an external process, whose output cannot be attributed to an event.
    #[default]
    Unknown,
    Message(ProcessId, Message),
    Request(ProcessId),
    Timer,
}

/// A record for the monitor. If the record comes from a script, `report` is the script's original report.
#[derive(Clone)]
pub(super) struct Issued {
    pub(super) record: Rc<Record>,
    pub(super) report: Option<Rc<RaftReport>>,
}

#[derive(Clone, Default)]
pub(super) struct Reporter {
    /// The node's Raft state, as reconstructed from its records.
    pub(super) replica: Replica,
    has_restarted: bool,
    /// The sequence number of a process's last record.
    sequence_number: Option<u64>,
    /// The number of steps since the node has started.
    pub(super) steps: u64,
    pub(super) trigger: Trigger,
    /// The records of the last step.
    pub(super) issued: Vec<Issued>,
    /// Whether the program has passed something to `node.show` that is not a complete Raft state.
    pub(super) is_unintelligible: bool,
}

/// Finds a server by its name, or by its position among the `node_ids`.
fn find_server(config: &Config, id: &str) -> Option<ProcessId> {
    let client_count = 0;
    let by_name = config.names().parse(client_count, id);
    let process = by_name.or_else(|| id.parse().ok().map(ProcessId))?;
    (process.0 < config.options.nodes).then_some(process)
}

impl Reporter {
    pub(super) fn new(cx: &Cx<'_, Host>) -> Self {
        Self { has_restarted: !cx.is_initial_boot(), ..Self::default() }
    }

    pub(super) fn begin_step(&mut self, event: &Event<Host>) {
        self.steps += 1;
        self.issued.clear();
        self.trigger = match event {
            Event::Message { from, message } => Trigger::Message(*from, message.clone()),
            Event::Client(request) => Trigger::Request(request.client),
            Event::Timer(super::Timer::Script(_)) => Trigger::Timer,
            // The other timers belong to the simulator, not to the program.
            Event::Timer(_) => Trigger::Unknown,
        };
    }

    /// Turns a script's report into a record. An invalid report is an error of the program, unless it comes from
    /// `node.show`, which may show anything.
    pub(super) fn take_report(&mut self, cx: &mut Cx<'_, Host>, report: &Rc<RaftReport>) -> Result<(), Fault> {
        let config = cx.config();
        let source = match report.origin {
            // The script has called `node.reportRaft`.
            Origin::Declared => Source::Script,
            // The script has called `node.show`.
            Origin::Shown | Origin::Outdated | Origin::Partial => Source::Shown,
        };
        // Parse the report. An error holds the name of the invalid field. If the JSON is invalid, `log` is blamed.
        let record = report.printed().map_or(Err("log"), |parsed| parsed.record(source, |id| find_server(config, id)));
        if source == Source::Shown {
            // A shown value is read as a Raft state only in the workload `lin-kv`, and only if it has the whole log.
            let has_whole_log = report.origin != Origin::Partial;
            let is_raft_state = record.is_ok() && has_whole_log && config.options.workload == Workload::LinKv;
            self.is_unintelligible |= !is_raft_state;
            // After one unusable value, all later values from `node.show` are ignored too.
            if self.is_unintelligible {
                return Ok(());
            }
        }
        let mut record = record.map_err(|field| {
            // `node.reportRaft` has other names for these fields than a printed record.
            let field = match field {
                "entries" => "log",
                "from" => "firstIndex",
                other => other,
            };
            Fault::new(text!("reported.invalid", field = plain(field), example = plain(EXAMPLE)), None)
        })?;
        record.continuity = if self.replica.is_reported { Continuity::Next } else { Continuity::Start };
        let is_up_to_date = match report.origin {
            Origin::Declared => true,
            // When a program shows its first state, it may not have read its storage yet.
            Origin::Shown => self.replica.is_reported,
            Origin::Outdated | Origin::Partial => false,
        };
        // The monitor assumes that the node has reported all that it did in the terms below `settled_below`. An
        // up-to-date state covers every term, and any other state covers no term.
        record.settled_below = if is_up_to_date { u32::MAX } else { 0 };
        self.issue(cx, record, Some(report.clone()));
        Ok(())
    }

    /// Takes a line that a process has logged. Returns whether it is a record of this node. An invalid record is an error
    /// of the program.
    pub(super) fn take_line(&mut self, cx: &mut Cx<'_, Host>, line: &str) -> Result<bool, Fault> {
        let find = |id: &str| find_server(cx.config(), id);
        let is_own = |printed: &Printed| printed.node().and_then(|id| find(&id)) == Some(cx.me());
        let Some(printed) = Printed::find(line).filter(is_own) else { return Ok(false) };
        let mut record = match printed.record(Source::Printed, find) {
            Ok(record) => record,
            Err(_) if cx.config().options.version < Version::Fifth => return Ok(false),
            Err(field) => {
                let text = text!("reported.invalid-line", field = plain(field));
                return Err(Fault::new(text.with("example", plain(Printed::example(field))), None));
            }
        };
        record.continuity = Continuity::between(self.sequence_number, printed.sequence_number());
        // A process may print late, so only its earlier terms are known to be completely reported.
        record.settled_below = record.term.unwrap_or(0);
        self.sequence_number = printed.sequence_number();
        self.issue(cx, record, None);
        Ok(true)
    }

    fn issue(&mut self, cx: &mut Cx<'_, Host>, mut record: Record, report: Option<Rc<RaftReport>>) {
        // If the record does not say who the members are, all nodes are members.
        record.members.get_or_insert(Members::counted(cx.config().options.nodes));
        // The replica recognises a restart only if it knows that the node has reported before. A restart has replaced
        // the replica with an empty one, so that flag must be set again.
        self.replica.is_reported |= self.has_restarted;
        self.replica.play(cx, &record);
        self.issued.push(Issued { record: Rc::new(record), report });
    }
}
