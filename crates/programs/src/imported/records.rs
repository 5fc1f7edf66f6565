//! Reads the records among a program's output, and sorts them into tests.
//!
//! A record is a JSON object in which a node reports its Raft state. The records of one test in one file form a
//! section. An incarnation is one life of a node, from a start to the next crash.
//!
//! A record has three optional fields that say where it belongs: `run` names the test, `boot` identifies the
//! incarnation, and `seq` numbers the incarnation's records from 0.

use super::draft::{Draft, Event, renumber};
use super::files::{LINE_BYTES_MAX, Place};
use super::test_markers::{Marker, marker};
use super::{ENTRIES_MAX, NAME_MAX, RUNS_MAX, Reading, exceeded, timestamps};
use crate::contract::abridged;
use crate::raft::{Continuity, Printed, Source, Vote};
use consistory_kernel::ProcessId;
use consistory_scene::Text;
use consistory_session::SessionError;
use consistory_session::words::args::plain;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct Reader {
    /// The sections of all files so far.
    sections: Vec<Section>,
    /// The number of log entries in all records so far.
    entries: usize,
    file: FileState,
}

/// The records of one test in one file.
struct Section {
    draft: Draft,
    /// The number of earlier tests in its file that have the same name.
    repetition: usize,
    /// The highest `repetition` of this test in the file, which tells how often the file has run the test. Sections
    /// from two files are joined only if this number is the same in both.
    last_repetition: usize,
}

#[derive(Default)]
struct FileState {
    /// The name of the current test.
    test: Option<String>,
    /// Whether the current test's title line has been read.
    has_title: bool,
    /// A number that identifies the current test. It grows whenever a test begins or ends.
    test_number: usize,
    /// The index of the file's first section in [`Reader::sections`].
    first_section: usize,
    /// The indices in [`Reader::sections`] of the current test's sections, by the field `run`.
    open: BTreeMap<Option<String>, usize>,
    /// The `repetition` of the latest test with each name.
    repetitions: BTreeMap<Option<String>, usize>,
    /// Each node's latest incarnation, by the field `run` and the node's id.
    incarnations: BTreeMap<(Option<String>, String), Incarnation>,
}

impl FileState {
    /// Returns the index of the current test's section for the records that have no field `run`.
    fn default_section(&self) -> Option<usize> {
        self.open.get(&None).copied()
    }
}

#[derive(Default)]
struct Incarnation {
    /// The index in [`Reader::sections`] of the section that gets this incarnation's records.
    section: Option<usize>,
    /// The test in which the incarnation's last record was printed, as a value of [`FileState::test_number`].
    test_number: usize,
    boot: Option<u64>,
    sequence_number: Option<u64>,
    /// The `boot` of each earlier incarnation of the node.
    predecessors: BTreeSet<u64>,
}

impl Incarnation {
    /// Advances to the node's next record, given that record's `boot`, `seq` and test. Returns how the record follows
    /// the previous record.
    ///
    /// Returns `None` if the line is to be ignored: it is a duplicate, or it comes from an old incarnation that the
    /// test harness has replaced but not stopped.
    fn advance(&mut self, boot: Option<u64>, sequence_number: Option<u64>, test_number: usize) -> Option<Continuity> {
        let is_new_test = test_number != self.test_number;
        // The node starts afresh in a new test, which may reuse the `boot` values of earlier tests. So forget the old
        // values. The incarnation that was running until now may still print lines, which must be ignored. So that
        // incarnation becomes the only predecessor, unless the new incarnation has the same `boot`.
        if is_new_test && sequence_number == Some(0) {
            self.predecessors.clear();
            if let Some(last_boot) = self.boot.take()
                && Some(last_boot) != boot
            {
                self.predecessors.insert(last_boot);
            }
        }
        let is_same_boot = boot.is_some() && boot == self.boot;
        let is_replaced = boot.is_some_and(|boot| self.predecessors.contains(&boot));
        let is_repeated = is_same_boot && sequence_number.is_some() && sequence_number == self.sequence_number;
        if is_replaced || is_repeated {
            return None;
        }
        let continuity = match Continuity::between(self.sequence_number, sequence_number) {
            // `seq` says that the node has restarted, but `boot` says that it has not.
            Continuity::Start if is_same_boot => Continuity::Unordered,
            // `seq` continues the previous incarnation, but `boot` has changed.
            Continuity::Next | Continuity::Gap if boot != self.boot => Continuity::Unordered,
            // A test boundary lies between `seq` 0 and `seq` 1. The two lines may come from different incarnations: the
            // previous test may have printed the first line, and the new test's line with `seq` 0 may be missing.
            Continuity::Next if is_new_test && sequence_number == Some(1) => Continuity::Unordered,
            continuity => continuity,
        };
        if boot.is_some()
            && !is_same_boot
            && let Some(previous_boot) = self.boot
        {
            self.predecessors.insert(previous_boot);
        }
        self.boot = boot;
        self.sequence_number = sequence_number;
        self.test_number = test_number;
        // All records of an incarnation go to the same section. For a new incarnation, clear the section, so that
        // `Reader::add` chooses the section of the current test.
        let is_same_incarnation = continuity == Continuity::Next || (continuity == Continuity::Gap && is_same_boot);
        if !is_same_incarnation {
            self.section = None;
        }
        Some(continuity)
    }
}

impl Reader {
    pub(super) fn read(&mut self, place: Place, line: &str) -> Result<Reading, SessionError> {
        let marker = marker(line);
        if let Some(marker) = &marker {
            self.apply_marker(marker);
        }
        if !Printed::is_marked(line) {
            return Ok(if marker.is_some() { Reading::Understood } else { Reading::Other });
        }
        if line.len() > LINE_BYTES_MAX {
            let max_mebibytes = LINE_BYTES_MAX / (1024 * 1024);
            return Ok(Reading::Damaged(Text::key("imported.damaged.long").with("max", plain(max_mebibytes))));
        }
        let Some(printed) = Printed::find(line) else {
            return Ok(Reading::Damaged(Text::key("imported.damaged.json")));
        };
        // Node ids are assigned per test, and the record's test is not known yet. So the vote gets a placeholder here,
        // which `add` replaces.
        let mut candidate = None;
        let record = printed.record(Source::Printed, |id| {
            candidate = Some(id.to_owned());
            Some(ProcessId(0))
        });
        let record = match record {
            Ok(record) => record,
            Err(field) => {
                let text = Text::key("imported.damaged.field").with("field", plain(field));
                return Ok(Reading::Damaged(text.with("example", plain(Printed::example(field)))));
            }
        };
        self.entries += record.suffix.as_ref().map_or(0, |suffix| suffix.entries.len());
        if self.entries > ENTRIES_MAX {
            return Err(exceeded("imported.too_many_entries", ENTRIES_MAX));
        }
        let time = printed.seconds().map_or_else(|| timestamps::find(line), timestamps::from_seconds);
        self.add(&printed, Event::new(record, place, time), candidate.as_deref())
    }

    /// Adds an event to its section. `candidate` is the printed id of the node that the record votes for.
    fn add(&mut self, printed: &Printed, mut event: Event, candidate: Option<&str>) -> Result<Reading, SessionError> {
        let FileState { test, open, repetitions, incarnations, test_number, .. } = &mut self.file;
        let id = printed.node().unwrap_or_default();
        let incarnation = incarnations.entry((printed.run(), id.clone())).or_default();
        let Some(continuity) = incarnation.advance(printed.boot(), printed.sequence_number(), *test_number) else {
            return Ok(Reading::Other);
        };
        // A new incarnation joins the current test's section. If the test has no section yet, reserve the next free
        // index. The section itself is created below.
        let free_index = self.sections.len();
        let section_of_current_test = || *open.entry(printed.run()).or_insert(free_index);
        let index = *incarnation.section.get_or_insert_with(section_of_current_test);
        if index == RUNS_MAX {
            return Err(exceeded("imported.too_many_runs", RUNS_MAX));
        }
        if index == free_index {
            let name = printed.run().or_else(|| test.clone());
            let repetition = repetitions.get(&name).map_or(0, |previous| previous + 1);
            repetitions.insert(name.clone(), repetition);
            self.sections.push(Section {
                draft: Draft { name, ..Draft::default() },
                repetition,
                last_repetition: repetition,
            });
        }
        let draft = &mut self.sections[index].draft;
        let node = draft.node(&id)?;
        if let Some(candidate) = candidate {
            event.record.vote = Some(Vote::For(draft.node(candidate)?));
        }
        event.record.continuity = continuity;
        draft.nodes[node.index()].events.push(event);
        Ok(Reading::Understood)
    }

    fn apply_marker(&mut self, marker: &Marker<'_>) {
        match *marker {
            Marker::Begin(name) => self.begin_test(Some(abridged(name, NAME_MAX))),
            Marker::End => self.begin_test(None),
            Marker::Title(title) => {
                // A second title means that the next test has begun.
                if self.file.has_title {
                    self.end_unmarked_test();
                }
                self.file.has_title = true;
                let section = self.file.default_section();
                // The title names the test, unless a `Begin` marker has named it already.
                let name = self.file.test.get_or_insert_with(|| abridged(title, NAME_MAX));
                if let Some(index) = section {
                    self.sections[index].draft.name = Some(name.clone());
                }
            }
        }
    }

    /// Ends the current test and begins the next one, whose name may not be known yet.
    fn begin_test(&mut self, name: Option<String>) {
        self.file.test = name;
        self.file.has_title = false;
        self.file.test_number += 1;
        self.file.open.clear();
    }

    /// Ends a test whose end marker is missing. The next test's nodes may have started already. So if a node's last
    /// record is a start, that record belongs to the next test and is removed.
    fn end_unmarked_test(&mut self) {
        if let Some(index) = self.file.default_section() {
            for node in &mut self.sections[index].draft.nodes {
                let ends_with_new_start = node.events.len() > 1
                    && node.events.last().is_some_and(|last| last.record.continuity == Continuity::Start);
                if ends_with_new_start {
                    node.events.pop();
                }
            }
        }
        self.file.incarnations.clear();
        self.begin_test(None);
    }

    pub(super) fn end_file(&mut self) {
        for section in &mut self.sections[self.file.first_section..] {
            section.last_repetition = self.file.repetitions.get(&section.draft.name).copied().unwrap_or(0);
        }
        self.file = FileState { first_section: self.sections.len(), ..FileState::default() };
    }

    /// Returns the runs. A section with lines of several nodes is a run by itself. Sections with lines of a single node
    /// are joined with the sections of the same test in the other files.
    pub(super) fn finish(self) -> Result<Vec<Draft>, SessionError> {
        let mut groups: Vec<Vec<Draft>> = Vec::new();
        let mut group_of_test = BTreeMap::new();
        for Section { draft, repetition, last_repetition } in self.sections {
            let has_single_node = draft.nodes.iter().filter(|node| node.has_own_lines()).count() == 1;
            let new_group_index = groups.len();
            let index = if has_single_node {
                *group_of_test.entry((draft.name.clone(), repetition, last_repetition)).or_insert(new_group_index)
            } else {
                new_group_index
            };
            if index == new_group_index {
                groups.push(Vec::new());
            }
            groups[index].push(draft);
        }
        groups.into_iter().map(join).collect()
    }
}

/// Joins the parts of one test that come from different files.
fn join(mut parts: Vec<Draft>) -> Result<Draft, SessionError> {
    // Guess the order of the files from their first records.
    parts.sort_by_key(|part| part.events().next().map(|first| (first.record.term, first.time)));
    let mut whole = Draft::default();
    for part in parts {
        whole.name = part.name;
        // Look up the id that each of the part's nodes has in `whole`. The ids are wrapped in `Some` only because
        // `renumber` expects options.
        let mut new_ids = Vec::with_capacity(part.nodes.len());
        for node in &part.nodes {
            new_ids.push(Some(whole.node(&node.id)?));
        }
        for (mut node, id) in part.nodes.into_iter().zip(new_ids.iter().flatten()) {
            renumber(&mut node.events, &new_ids);
            let events = &mut whole.nodes[id.index()].events;
            if events.is_empty() {
                *events = node.events;
            } else if let Some(first) = node.events.first_mut() {
                // The node has lines in several files. Clocks are not trusted, so the order of those files is unknown.
                first.record.continuity = Continuity::Unordered;
                events.append(&mut node.events);
            }
        }
    }
    Ok(whole)
}
