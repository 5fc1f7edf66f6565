//! [`LoggedRun`]: a run of a Raft cluster that was read from log files, with its verdict.

use super::NAME_MAX;
use super::draft::{Draft, Event, Format};
use super::files::{LogFile, SourceLine};
use super::order::{Ordered, Slot};
use super::tenures::Tenure;
use crate::contract::abridged;
use crate::options::SECOND;
use crate::raft::{Continuity, LeadUp, Replica, Rule, node_list, with_names};
use crate::testing::rounded;
use consistory_kernel::{ProcessId, Time};
use consistory_protocol_api::Names;
use consistory_scene::{Arg, Text};
use consistory_session::words::args::{count, plain};
use std::rc::Rc;

/// A run of a Raft cluster that was read from log files. If the files hold the output of several tests, each test is a
/// separate run. A run is cheap to clone.
#[derive(Clone)]
pub struct LoggedRun(pub(super) Rc<Contents>);

pub(super) struct Contents {
    files: Rc<[LogFile]>,
    pub(super) draft: Draft,
    pub(super) names: Names,
    pub(super) ordered: Ordered,
    violation: Option<LoggedViolation>,
}

/// The first rule that a run breaks.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LoggedViolation {
    /// The id of the rule, such as `election-safety`.
    pub rule: &'static str,
    /// What the rule says.
    pub rule_text: Text,
    /// What has happened.
    pub text: Text,
    /// The node at fault, and any that it conflicts with.
    pub nodes: Vec<ProcessId>,
    /// The time of the violation in the run.
    pub time: Time,
    /// The line whose record shows the violation.
    pub line: SourceLine,
    /// The last changes of state that have led to the violation.
    pub steps: Vec<LoggedStep>,
}

/// A change of a node's state.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LoggedStep {
    /// The time of the change in the run.
    pub time: Time,
    /// What has changed.
    pub text: Text,
    /// The line that reports the change.
    pub line: SourceLine,
}

impl Contents {
    pub(super) fn event(&self, slot: &Slot) -> &Event {
        &self.draft.nodes[slot.node.index()].events[slot.index]
    }

    fn explain_violation(&self) -> Option<LoggedViolation> {
        let finding = self.ordered.monitor.finding.as_ref()?;
        let violation_index = self.ordered.violation?;
        let slots = &self.ordered.slots[..=violation_index];
        let last = slots.last()?;
        let mut replicas = vec![Replica::default(); self.draft.nodes.len()];
        let mut lead_up = LeadUp::new(finding);
        for slot in slots {
            let update = replicas[slot.node.index()].apply(slot.node, &self.event(slot).record);
            // No two slots have the same time, so the time identifies the slot.
            let shows_violation = slot.time == last.time;
            for change in update.changes {
                // `lead_up` keeps this pair if the change is relevant to the finding.
                let step = (slot, change);
                lead_up.offer(slot.node, change, shows_violation, step);
            }
        }
        let line = |slot| self.event(slot).place.line(&self.files);
        let steps = lead_up.steps.into_iter().map(|(slot, change)| LoggedStep {
            time: slot.time,
            text: with_names(change.text(slot.node), self.names),
            line: line(slot),
        });
        let rule = finding.rule().property();
        Some(LoggedViolation {
            rule: rule.id,
            rule_text: Text::key(rule.says),
            text: with_names(finding.text(), self.names),
            nodes: finding.nodes(),
            time: last.time,
            line: line(last),
            steps: steps.collect(),
        })
    }
}

impl PartialEq for LoggedRun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl LoggedRun {
    pub(super) fn new(mut draft: Draft, files: Rc<[LogFile]>) -> Self {
        let names = draft.number_nodes();
        let ordered = Ordered::new(&draft, names.nodes());
        let contents = Contents { files, draft, names, ordered, violation: None };
        Self(Rc::new(Contents { violation: contents.explain_violation(), ..contents }))
    }

    /// Returns the name of the run's test, or else the name of its first file. A run from etcd's logs is called `etcd`.
    pub fn name(&self) -> String {
        let Contents { draft, files, .. } = &*self.0;
        let name = match (&draft.name, draft.format) {
            (Some(test), _) => test.clone(),
            (None, Format::Etcd) => "etcd".to_owned(),
            (None, Format::Records) => {
                draft.events().next().map(|first| first.place.line(files).file).unwrap_or_default()
            }
        };
        abridged(&name, NAME_MAX)
    }

    /// Returns the names under which the run's nodes are shown.
    pub fn names(&self) -> Names {
        self.0.names
    }

    /// Returns what the logs call a node, unless that is just its number.
    pub fn alias(&self, id: ProcessId) -> Option<String> {
        let node = self.0.draft.nodes.get(id.index())?;
        let shown = self.0.names.name(id);
        let alias = node.name.as_ref().map_or_else(|| node.id.clone(), |name| format!("{name} ({})", node.id));
        // For the node shown as `n2`, neither `n2` nor `2` is worth mentioning.
        let shown_number = shown.get("n".len()..);
        let is_redundant = alias.is_empty() || alias == shown || Some(alias.as_str()) == shown_number;
        (!is_redundant).then(|| abridged(&alias, NAME_MAX))
    }

    /// Returns the number of the run's records.
    pub fn records(&self) -> usize {
        self.0.ordered.slots.len()
    }

    /// Returns the first rule that the run breaks.
    pub fn violation(&self) -> Option<&LoggedViolation> {
        self.0.violation.as_ref()
    }

    /// Returns the ids of the rules that were checked. A rule is skipped if the records lack what the check needs.
    pub fn checked_rules(&self) -> Vec<&'static str> {
        let is_checked = |rule: &&Rule| match self.0.draft.format {
            Format::Records => self.0.ordered.monitor.coverage.checks(**rule),
            Format::Etcd => matches!(rule, Rule::ElectionSafety | Rule::OneVote),
        };
        Rule::ALL.iter().filter(is_checked).map(|rule| rule.property().id).collect()
    }

    /// Returns the run's leaders, in the order of their elections.
    pub fn tenures(&self) -> &[Tenure] {
        &self.0.ordered.tenures
    }

    /// Returns lines of a log file in reverse order, starting with the line of the last record up to `time`.
    pub fn lines_at(&self, time: Time) -> impl Iterator<Item = SourceLine> {
        let Contents { ordered, files, .. } = &*self.0;
        let past_slot_count = ordered.slots.partition_point(|slot| slot.time <= time);
        let last_place = ordered.slots[..past_slot_count].last().map(|slot| self.0.event(slot).place);
        last_place.into_iter().flat_map(|place| std::iter::once(place.line(files)).chain(place.lines_before(files)))
    }

    /// Returns notes for the user: which rules were not checked, which logs or records are missing, and how the times
    /// were adjusted.
    pub fn notes(&self) -> Vec<Text> {
        let Contents { draft, ordered, names, .. } = &*self.0;
        let mut notes = match draft.format {
            Format::Records => ordered.monitor.coverage.omissions(),
            Format::Etcd => vec![Text::key("imported.note.etcd")],
        };
        let ids = (0..names.nodes()).map(ProcessId);
        let silent: Vec<ProcessId> = ids.filter(|id| !draft.nodes[id.index()].has_own_lines()).collect();
        if !silent.is_empty() {
            notes.push(with_names(Text::key("imported.note.missing").with("nodes", node_list(&silent)), *names));
        }
        let gaps = draft
            .events()
            .filter(|event| matches!(event.record.continuity, Continuity::Gap | Continuity::Unordered))
            .count();
        // If every record counts as a gap, the records have no sequence numbers. The notes on unchecked rules already
        // say so.
        let has_occasional_gaps = gaps > 0 && gaps < self.records();
        if draft.format == Format::Records && has_occasional_gaps {
            notes.push(Text::key("imported.note.gaps").with("count", count(gaps)));
        }
        if ordered.monitor.finding.as_ref().is_some_and(|finding| finding.may_be_new_cluster()) {
            notes.push(Text::key("imported.note.new_cluster"));
        }
        notes.extend(self.time_notes());
        notes
    }

    fn time_notes(&self) -> Vec<Text> {
        let Contents { draft, ordered, files, .. } = &*self.0;
        let times = || draft.events().filter_map(|event| event.time);
        if times().next().is_none() {
            return vec![Text::key("imported.note.no_times")];
        }
        let has_only_whole_seconds = times().all(|time| time.unsigned_abs().is_multiple_of(SECOND));
        let skew_note = ordered.first_skew_place.map(|place| {
            Text::key("imported.note.skew")
                .with("place", plain(place.line(files).place()))
                .with("skew", rounded(ordered.skew()))
        });
        let pause_note = ordered.pause_max.map(|max| Text::key("imported.note.pauses").with("max", Arg::Time(max)));
        let seconds_note = has_only_whole_seconds.then(|| Text::key("imported.note.seconds"));
        [seconds_note, skew_note, pause_note].into_iter().flatten().collect()
    }
}
