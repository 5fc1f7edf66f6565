//! [`Tenure`]: who led when, who voted for whom, and for how long there was no leader.
//!
//! A vacancy is the time without a leader before an election.

use super::draft::{Draft, Event, Format};
use super::timestamps::{Timestamp, clock_text};
use crate::raft::{Change, Monitor, Role, node_list, with_names};
use crate::testing::rounded;
use consistory_kernel::{MS, ProcessId, Time};
use consistory_protocol_api::Names;
use consistory_protocol_api::blocks::why::node_text;
use consistory_scene::Text;
use consistory_session::words::args::{nested, plain};
use std::collections::BTreeSet;

/// Shorter vacancies are not mentioned. Some logs do not show when the old leader fell silent. The measured vacancy is
/// then only the time for the voting, which would be misleadingly short.
const NOTABLE_VACANCY: Time = 100 * MS;

/// The beginning of a leader's term of office.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Tenure {
    /// The term.
    pub term: u32,
    /// The leader of the term.
    pub leader: ProcessId,
    /// The time in the run at which the leader was elected.
    pub time: Time,
    /// The time of the election as etcd has logged it. It is in UTC if the log names a zone.
    pub clock: Option<String>,
    /// The nodes that are known to have voted for the leader.
    pub voters: Vec<ProcessId>,
    /// The vacancy before this election: the node that observed it, and a lower bound on its length in microseconds.
    /// The observer is the new leader itself, unless the leader's log is missing.
    pub vacancy: Option<(ProcessId, Time)>,
    /// The index in the run of the record that reports the election.
    pub(super) slot: usize,
}

impl Tenure {
    /// Describes the election in one or two sentences.
    pub fn text(&self, names: Names) -> Text {
        let mut text = node_text("imported.tenure", self.leader)
            .with("term", plain(self.term))
            .with("voters", node_list(&self.voters));
        if let Some((node, length)) = self.vacancy.filter(|(_, length)| *length >= NOTABLE_VACANCY) {
            text = node_text("imported.vacancy", node).with("tenure", nested(text)).with("length", rounded(length));
        }
        with_names(text, names)
    }
}

/// Collects the tenures of a run. A vacancy is always measured within one node's log, so that clock skew does not
/// affect it.
pub(super) struct Tenures {
    list: Vec<Tenure>,
    /// The term and the leader of each tenure in the list.
    known: BTreeSet<(u32, ProcessId)>,
    /// For each node, the moment since which it has had no leader, or `None` if it has a leader.
    vacancy_starts: Vec<Option<VacancyStart>>,
    /// Whether the timestamps are wall-clock times, which are worth showing.
    has_clock: bool,
}

/// The moment at which a node was left without a leader.
#[derive(Clone, Copy)]
struct VacancyStart {
    time: Timestamp,
    /// The file whose clock gives the time.
    file: u32,
}

impl Tenures {
    pub(super) fn new(draft: &Draft) -> Self {
        let vacancy_starts = vec![None; draft.nodes.len()];
        Self { list: Vec::new(), known: BTreeSet::new(), vacancy_starts, has_clock: draft.format == Format::Etcd }
    }

    /// Processes the record at the index `slot` of the run. If the record reports an election, a tenure is added.
    /// Otherwise the record may start or end a vacancy in the log of `node`.
    pub(super) fn observe(&mut self, node: ProcessId, event: &Event, changes: &[Change], slot: usize) {
        let record = &event.record;
        let Some(term) = record.term else { return };
        if changes.contains(&Change::Leads { term }) && self.known.insert((term, node)) {
            let clock = if self.has_clock { event.time.and_then(clock_text) } else { None };
            let vacancy = self.vacancy(node, event);
            // The time and the voters are filled in once all records have been merged.
            self.list.push(Tenure { term, leader: node, time: 0, clock, voters: Vec::new(), vacancy, slot });
            self.vacancy_starts.fill(None);
            return;
        }
        let is_campaigning = matches!(record.role, Some(Role::Candidate | Role::PreCandidate));
        // The latest leader is gone if this node is in a later term, or if this node was that leader and stepped down.
        let is_last_leader_gone = self.list.last().is_some_and(|last| {
            let has_stepped_down = last.leader == node && record.role == Some(Role::Follower);
            last.term < term || has_stepped_down
        });
        let vacancy_start = &mut self.vacancy_starts[node.index()];
        // Before the first election, a vacancy that has begun goes on, even if the node stops campaigning.
        let awaits_first_leader = self.list.is_empty() && vacancy_start.is_some();
        let is_leaderless = is_campaigning || is_last_leader_gone || awaits_first_leader;
        // An indirect event is inferred from another node's log, so its time is not from this node's clock.
        let is_from_own_log = !event.is_indirect;
        if !is_leaderless {
            *vacancy_start = None;
        } else if vacancy_start.is_none()
            && is_from_own_log
            && let Some(time) = event.time
        {
            // `silence` is the time for which the node had heard nothing from its leader before this event.
            let last_heard_from_leader = time.saturating_sub_unsigned(event.silence);
            *vacancy_start = Some(VacancyStart { time: last_heard_from_leader, file: event.place.file });
        }
    }

    /// Returns [`Tenure::vacancy`] for the event in which `leader` is elected.
    fn vacancy(&self, leader: ProcessId, event: &Event) -> Option<(ProcessId, Time)> {
        // The observer is the node in whose log the vacancy is measured. An indirect event is an election that another
        // node has logged. Its timestamp is from the logging node's clock, so the logging node must be the observer.
        let observer = if event.is_indirect {
            let is_in_same_file = |start: VacancyStart| start.file == event.place.file;
            let index = self.vacancy_starts.iter().position(|start| start.is_some_and(is_in_same_file))?;
            ProcessId(index.try_into().ok()?)
        } else {
            leader
        };
        let vacancy_start = self.vacancy_starts[observer.index()]?;
        let length: Time = event.time?.checked_sub(vacancy_start.time)?.try_into().ok()?;
        (length > 0).then_some((observer, length))
    }

    pub(super) fn finish(mut self, monitor: &Monitor) -> Vec<Tenure> {
        for tenure in &mut self.list {
            tenure.voters = monitor.voters(tenure.term, tenure.leader);
            tenure.voters.sort_unstable();
        }
        self.list
    }
}
