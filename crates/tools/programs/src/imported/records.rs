//! Reads the records among a program's output, and sorts them into tests.
//!
//! A record is a JSON object in which a node reports its Raft state. The records of one test in one file form a
//! section. An incarnation is one life of a node, from a start to the next crash.
//!
//! A record has three optional fields that say where it belongs: `run` names the test, `boot` identifies the
//! incarnation, and `seq` numbers the incarnation's records from 0.

use super::doubts::{Doubt, end_before_new_cluster};
use super::draft::{Draft, Event, renumber};
use super::files::{LINE_BYTES_MAX, Place};
use super::test_markers::{Marker, marker};
use super::timestamps::Timestamp;
use super::wrappers::{Line, Loss};
use super::{ENTRIES_MAX, LineCounts, MEBIBYTE, NAME_MAX, RECORDS_MAX, RUNS_MAX, exceeded, timestamps};
use crate::raft::{Continuity, Printed, Source, Vote};
use consistory_kernel::ProcessId;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_scene::{Text, text};
use consistory_session::SessionError;
use consistory_session::words::args::plain;
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct Reader {
    /// The sections of all files so far.
    sections: Vec<Section>,
    /// The number of log entries in all records so far.
    entries: usize,
    /// The state of each Go package in the current file. Other output has the empty name.
    outputs: BTreeMap<String, Output>,
    /// The first damaged line that belongs to no known test, and so may belong to any.
    stray_damage: Option<Doubt>,
    pub(super) first_damage: Option<Doubt>,
    /// The first damaged line that may be one of etcd. `journalctl` omits only lines that are longer than etcd's.
    pub(super) damage_for_etcd: Option<Doubt>,
    pub(super) counts: LineCounts,
}

/// The records of one test in one file.
struct Section {
    draft: Draft,
    /// The number of earlier tests in its file that have the same name.
    repetition: usize,
    /// The highest `repetition` of this test in the file, which tells how often the file has run the test. Sections
    /// from two files are joined only if this number is the same in both.
    last_repetition: usize,
    /// The numbers of the section's first and last record.
    first: Number,
    last: Number,
}

/// The fields `boot` and `seq` of a record.
#[derive(Clone, Copy, Default)]
struct Number {
    boot: Option<u64>,
    sequence: Option<u64>,
}

/// The state of one program's output.
#[derive(Default)]
struct Output {
    /// The name of the current test.
    test: Option<String>,
    /// Whether the current test's title line has been read.
    has_title: bool,
    /// A number that identifies the current test. It grows whenever a test begins or ends.
    test_number: usize,
    /// The tests that wait for their turn to run in parallel.
    paused: BTreeSet<String>,
    /// The tests that run in parallel.
    parallel: BTreeSet<String>,
    /// The first damaged line of the current test.
    damage: Option<Doubt>,
    /// The indices in [`Reader::sections`] of all sections of this output.
    sections: Vec<usize>,
    /// The indices in [`Reader::sections`] of the current test's sections, by the field `run`.
    open: BTreeMap<Option<String>, usize>,
    /// The `repetition` of the latest test with each name.
    repetitions: BTreeMap<Option<String>, usize>,
    /// Each node's latest incarnation, by the field `run` and the node's id.
    incarnations: BTreeMap<(Option<String>, String), Incarnation>,
}

impl Output {
    /// Returns the index of the current test's section for the records that have no field `run`.
    fn default_section(&self) -> Option<usize> {
        self.open.get(&None).copied()
    }

    /// Returns whether several tests run at once. A test and its subtest count as one.
    fn is_interleaved(&self) -> bool {
        let mut pairs = self.parallel.iter().zip(self.parallel.iter().skip(1));
        pairs.any(|(test, next)| next.strip_prefix(test.as_str()).is_none_or(|subtest| !subtest.starts_with('/')))
    }
}

#[derive(Default)]
struct Incarnation {
    /// The index in [`Reader::sections`] of the section that gets this incarnation's records.
    section: Option<usize>,
    /// The test in which the incarnation's last record was printed, as a value of [`Output::test_number`].
    test_number: usize,
    boot: Option<u64>,
    sequence_number: Option<u64>,
    /// The `boot` of each earlier incarnation of the node.
    predecessors: BTreeSet<u64>,
    last_record: Printed,
}

impl Incarnation {
    /// Advances to the node's next record, which is printed in a test. Returns how it follows the previous one.
    ///
    /// Returns `None` if the line is to be ignored: it is a duplicate, or it comes from an old incarnation that the
    /// test harness has replaced but not stopped.
    fn advance(&mut self, printed: Printed, test_number: usize) -> Option<Continuity> {
        let boot = printed.boot();
        let sequence_number = printed.sequence_number();
        let is_new_test = test_number != self.test_number;
        // The node starts afresh in a new test, which may reuse the `boot` values of earlier tests. So forget the old
        // values. The incarnation that was running until now may still print lines, which must be ignored. So that
        // incarnation becomes the only predecessor, unless the new incarnation has the same `boot`.
        if is_new_test && sequence_number == Some(0) {
            self.predecessors.clear();
            self.predecessors.extend(self.boot.take().filter(|last_boot| Some(*last_boot) != boot));
        }
        let is_same_boot = boot.is_some() && boot == self.boot;
        let is_replaced = boot.is_some_and(|boot| self.predecessors.contains(&boot));
        // An old incarnation does not start again, so such a record is from a new one with the same `boot`.
        let reuses_boot = is_replaced && sequence_number == Some(0);
        let is_repeated = is_same_boot && sequence_number.is_some() && printed == self.last_record;
        if (is_replaced && !reuses_boot) || is_repeated {
            return None;
        }
        if reuses_boot {
            self.predecessors.retain(|predecessor| Some(*predecessor) != boot);
        }
        let continuity = match Continuity::between(self.sequence_number, sequence_number) {
            // `seq` says that the node has restarted, but `boot` says that it has not.
            Continuity::Start if is_same_boot || reuses_boot => Continuity::Unordered,
            // `seq` continues the previous incarnation, but `boot` has changed.
            Continuity::Next | Continuity::Gap if boot != self.boot && self.section.is_some() => Continuity::Unordered,
            // A test boundary lies between `seq` 0 and `seq` 1. The two lines may come from different incarnations: the
            // previous test may have printed the first line, and the new test's line with `seq` 0 may be missing.
            Continuity::Next if is_new_test && sequence_number == Some(1) => Continuity::Unordered,
            continuity => continuity,
        };
        self.predecessors.extend(self.boot.filter(|_| boot.is_some() && !is_same_boot));
        self.boot = boot;
        self.sequence_number = sequence_number;
        self.test_number = test_number;
        self.last_record = printed;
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
    /// Reads and counts a line. Returns `false` if it is neither a record nor a marker, nor damaged.
    pub(super) fn read(&mut self, line: &Line<'_>) -> Result<bool, SessionError> {
        let (package, mut output) =
            self.outputs.remove_entry(line.package).unwrap_or_else(|| (line.package.into(), Output::default()));
        let is_read = self.read_in(&mut output, line);
        self.outputs.insert(package, output);
        if self.counts.understood > RECORDS_MAX {
            return Err(exceeded("imported.too_many_records", RECORDS_MAX));
        }
        is_read
    }

    fn read_in(&mut self, output: &mut Output, line: &Line<'_>) -> Result<bool, SessionError> {
        let counts_before = self.counts;
        // Several records, and the marker of the next test, can follow each other without a line break.
        let mut rest = line.text;
        let line_time = LazyCell::new(|| line.time());
        let damage = loop {
            let marker = marker(rest);
            if let Some(marker) = &marker {
                self.apply_marker(output, marker);
            }
            let is_marked = Printed::is_marked(rest);
            match line.loss {
                Some(Loss::Omitted) => break Some(Text::key("imported.damaged.omitted")),
                Some(Loss::Missing) => break Some(Text::key("imported.damaged.missing")),
                Some(Loss::Character) if is_marked => break Some(Text::key("imported.damaged.character")),
                Some(Loss::Character) | None => {}
            }
            if !is_marked {
                self.counts.understood += usize::from(marker.is_some());
                break Printed::is_cut_off(rest).then(|| Text::key("imported.damaged.json"));
            }
            if rest.len() > LINE_BYTES_MAX {
                break Some(text!("imported.damaged.long", max = plain(LINE_BYTES_MAX / MEBIBYTE)));
            }
            let Some((printed, after)) = Printed::split(rest) else { break Some(Text::key("imported.damaged.json")) };
            let time = printed.seconds().map_or_else(|| *line_time, timestamps::from_seconds);
            if let Some(reason) = self.add(output, printed, line.place, time)? {
                break Some(reason);
            }
            rest = after;
        };
        if let Some(reason) = damage {
            self.counts.damaged += 1;
            let doubt = || Doubt::at(line.place, reason.clone());
            output.damage.get_or_insert_with(doubt);
            self.first_damage.get_or_insert_with(doubt);
            if line.loss != Some(Loss::Omitted) {
                self.damage_for_etcd.get_or_insert_with(doubt);
            }
        }
        let is_read = self.counts != counts_before;
        self.counts.other += usize::from(!is_read);
        Ok(is_read)
    }

    /// Adds a record to its section, or returns what is wrong with it.
    fn add(
        &mut self,
        output: &mut Output,
        printed: Printed,
        place: Place,
        time: Option<Timestamp>,
    ) -> Result<Option<Text>, SessionError> {
        // Node ids are assigned per test, and the record's test is not known yet. So the vote gets a placeholder.
        let mut candidate = None;
        let record = printed.record(Source::Printed, |id| {
            candidate = Some(id.to_owned());
            Some(ProcessId(0))
        });
        let mut record = match record {
            Ok(record) => record,
            Err(field) => {
                let text = text!("imported.damaged.field", field = plain(field));
                return Ok(Some(text.with("example", plain(Printed::example(field)))));
            }
        };
        let run = printed.run();
        if run.is_none() && output.is_interleaved() {
            return Ok(Some(Text::key("imported.damaged.parallel")));
        }
        self.entries += record.suffix.as_ref().map_or(0, |suffix| suffix.entries.len());
        if self.entries > ENTRIES_MAX {
            return Err(exceeded("imported.too_many_entries", ENTRIES_MAX));
        }
        let id = printed.node().unwrap_or_default();
        let number = Number { boot: printed.boot(), sequence: printed.sequence_number() };
        let incarnation = output.incarnations.entry((run.clone(), id.clone())).or_default();
        let Some(continuity) = incarnation.advance(printed, output.test_number) else {
            self.counts.other += 1;
            return Ok(None);
        };
        // A new incarnation joins the current test's section. If the test has no section yet, reserve the next free
        // index. The section itself is created below.
        let free_index = self.sections.len();
        let section_of_current_test = || *output.open.entry(run.clone()).or_insert(free_index);
        let index = *incarnation.section.get_or_insert_with(section_of_current_test);
        if index == RUNS_MAX {
            return Err(exceeded("imported.too_many_runs", RUNS_MAX));
        }
        if index == free_index {
            let name = run.or_else(|| output.test.clone());
            let repetition = output.repetitions.get(&name).map_or(0, |previous| previous + 1);
            output.repetitions.insert(name.clone(), repetition);
            output.sections.push(index);
            let draft = Draft { name, ..Draft::default() };
            self.sections.push(Section { draft, repetition, last_repetition: repetition, first: number, last: number });
        }
        let Section { draft, last, .. } = &mut self.sections[index];
        *last = number;
        let node = draft.node(&id)?;
        if let Some(candidate) = candidate {
            record.vote = Some(Vote::For(draft.node(&candidate)?));
        }
        record.continuity = continuity;
        let node = &mut draft.nodes[node.index()];
        node.has_lines = true;
        node.events.push(Event { is_numbered: number.sequence.is_some(), ..Event::new(record, place, time) });
        self.counts.understood += 1;
        Ok(None)
    }

    fn apply_marker(&mut self, output: &mut Output, marker: &Marker<'_>) {
        match *marker {
            Marker::Begin(name) => self.begin_test(output, Some(name)),
            Marker::Pause(name) => _ = output.paused.insert(name.to_owned()),
            Marker::Continue(name) => {
                if output.paused.remove(name) {
                    output.parallel.insert(name.to_owned());
                    self.begin_test(output, Some(name));
                }
            }
            Marker::End(name) => {
                output.parallel.remove(name.unwrap_or_default());
                self.begin_test(output, None);
            }
            Marker::Title(title) => {
                // A second title means that the next test has begun.
                if output.has_title {
                    self.end_unmarked_test(output);
                }
                output.has_title = true;
                let section = output.default_section();
                // The title names the test, unless a `Begin` marker has named it already.
                let name = output.test.get_or_insert_with(|| shortened(title, NAME_MAX));
                if let Some(index) = section {
                    self.sections[index].draft.name = Some(name.clone());
                }
            }
        }
    }

    /// Ends the current test and begins the next one, whose name may not be known yet.
    fn begin_test(&mut self, output: &mut Output, name: Option<&str>) {
        if let Some(damage) = output.damage.take() {
            for index in output.open.values() {
                self.sections[*index].draft.doubts.push(damage.clone());
            }
            if output.open.is_empty() {
                self.stray_damage.get_or_insert(damage);
            }
        }
        output.test = name.map(|name| shortened(name, NAME_MAX));
        output.has_title = false;
        output.test_number += 1;
        output.open.clear();
    }

    /// Ends a test whose end marker is missing. The next test's nodes may have started already. So if a node's last
    /// record is a start, that record belongs to the next test and is removed.
    fn end_unmarked_test(&mut self, output: &mut Output) {
        if let Some(index) = output.default_section() {
            for node in &mut self.sections[index].draft.nodes {
                if node.events.len() > 1 {
                    node.events.pop_if(|last| last.record.continuity == Continuity::Start);
                }
            }
        }
        output.incarnations.clear();
        self.begin_test(output, None);
    }

    /// Returns whether the file has had any records.
    pub(super) fn end_file(&mut self) -> bool {
        let mut has_records = false;
        for mut output in std::mem::take(&mut self.outputs).into_values() {
            self.begin_test(&mut output, None);
            for index in output.sections {
                let section = &mut self.sections[index];
                section.last_repetition = output.repetitions.get(&section.draft.name).copied().unwrap_or(0);
                has_records = true;
            }
        }
        has_records
    }

    /// Returns the runs. A section with lines of several nodes is a run by itself. Sections with lines of a single node
    /// are joined with the sections of the same test in the other files.
    pub(super) fn take_drafts(&mut self) -> Result<Vec<Draft>, SessionError> {
        let mut groups: Vec<Vec<Section>> = Vec::new();
        let mut group_of_test = BTreeMap::new();
        for section in std::mem::take(&mut self.sections) {
            let Section { draft, repetition, last_repetition, .. } = &section;
            let has_single_node = draft.nodes.iter().filter(|node| node.has_lines).count() == 1;
            let new_group_index = groups.len();
            let index = if has_single_node {
                *group_of_test.entry((draft.name.clone(), *repetition, *last_repetition)).or_insert(new_group_index)
            } else {
                new_group_index
            };
            if index == new_group_index {
                groups.push(Vec::new());
            }
            groups[index].push(section);
        }
        let mut drafts: Vec<Draft> = groups.into_iter().map(join).collect::<Result<_, _>>()?;
        for draft in &mut drafts {
            let new_cluster = if draft.name.is_none() { end_before_new_cluster(draft) } else { None };
            draft.doubts.extend(self.stray_damage.clone().into_iter().chain(new_cluster));
        }
        Ok(drafts)
    }
}

/// Joins the parts of one test that come from different files.
fn join(mut parts: Vec<Section>) -> Result<Draft, SessionError> {
    // Guess the order of a node's files from their first records.
    parts.sort_by_cached_key(|Section { draft, first, .. }| {
        let term = draft.events().find_map(|event| event.record.term).unwrap_or(u32::MAX);
        (term, draft.events().next().and_then(|event| event.time), first.sequence)
    });
    let mut whole = Draft::default();
    let mut last_numbers: BTreeMap<ProcessId, Number> = BTreeMap::new();
    for Section { draft: part, first, last, .. } in parts {
        whole.name = part.name;
        whole.doubts.extend(part.doubts);
        // Look up the id that each of the part's nodes has in `whole`. The ids are wrapped in `Some` only because
        // `renumber` expects options.
        let new_ids: Vec<_> = part.nodes.iter().map(|node| whole.node(&node.id).map(Some)).collect::<Result<_, _>>()?;
        for (mut node, id) in part.nodes.into_iter().zip(new_ids.iter().flatten()) {
            renumber(&mut node.events, &new_ids);
            let Some(Event { record, .. }) = node.events.first_mut() else { continue };
            let joined = &mut whole.nodes[id.index()];
            if let Some(previous) = last_numbers.insert(*id, last) {
                // The node has lines in several files. Only their numbers can prove the order of those files.
                let follows = previous.boot == first.boot
                    && Continuity::between(previous.sequence, first.sequence) == Continuity::Next;
                record.continuity = if follows { Continuity::Next } else { Continuity::Unordered };
                joined.events.append(&mut node.events);
            } else {
                *joined = node;
            }
        }
    }
    Ok(whole)
}
