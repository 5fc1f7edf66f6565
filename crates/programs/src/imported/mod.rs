//! Turns the log files of any Raft implementation into runs that can be checked and played.
//!
//! A record is a line in which a node prints its Raft state, in the format that [`Printed`] reads.
//!
//! The modules `records` and `etcd` read lines into a [`Draft`](draft::Draft) for each test or cluster. The module
//! `order` merges the records of all nodes into one sequence, and passes each record to the Raft monitor. The module
//! `playback` is the protocol that shows the result.

mod draft;
mod etcd;
mod files;
mod order;
mod playback;
mod records;
mod run;
mod tenures;
mod test_markers;
mod timestamps;
mod vote_table;

pub use files::{LogFile, SourceLine};
pub(crate) use playback::{INSPECTOR, SPEC};
pub use run::{LoggedRun, LoggedStep, LoggedViolation};
pub use tenures::Tenure;

use crate::raft::Printed;
use consistory_scene::Text;
use consistory_session::SessionError;
use consistory_session::words::args::{count, nested, plain};
use files::{Place, without_json_wrapper};
use std::rc::Rc;

/// The greatest number of records in all files.
const RECORDS_MAX: usize = 2_000_000;
/// The greatest number of log entries in all records.
const ENTRIES_MAX: usize = 10_000_000;
/// The greatest number of tests or clusters.
const RUNS_MAX: usize = 10_000;
/// The greatest number of nodes in a run.
const NODES_MAX: u16 = 25;
/// A test's name or a node's id is cut to this many characters.
const NAME_MAX: usize = 80;
const MEBIBYTE: usize = 1_024 * 1_024;

/// The runs in some log files.
#[non_exhaustive]
pub struct RaftLogs {
    /// One run for each test or cluster. There is at least one.
    pub runs: Vec<LoggedRun>,
    /// How many lines were understood, damaged or ignored.
    pub lines: LineCounts,
    /// Says which line is the first damaged one, and why.
    first_damaged: Option<Text>,
}

/// How many lines of each kind the files have. Blank lines are not counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct LineCounts {
    /// Records, etcd's lines about its elections, and the lines that begin or end a test.
    pub understood: usize,
    /// Lines that look like a record, but are cut off or invalid.
    pub damaged: usize,
    /// All others.
    pub other: usize,
}

/// What a reader makes of a line.
enum Reading {
    Understood,
    Damaged(Text),
    Other,
}

fn exceeded(key: &'static str, max: usize) -> SessionError {
    SessionError::new(Text::key(key).with("max", count(max)))
}

impl RaftLogs {
    /// The greatest size of all files together, in bytes.
    pub const BYTES_MAX: usize = 256 * MEBIBYTE;

    /// Returns the error for files that exceed [`Self::BYTES_MAX`].
    pub fn too_large() -> SessionError {
        let mebibytes = Self::BYTES_MAX / MEBIBYTE;
        exceeded("imported.too_large", mebibytes)
    }

    /// Reads, orders and checks the files of a cluster, or those of several tests.
    pub fn read(mut files: Vec<LogFile>) -> Result<Self, SessionError> {
        if files.iter().map(LogFile::size).sum::<usize>() > Self::BYTES_MAX {
            return Err(Self::too_large());
        }
        files::remove_copies(&mut files);
        let mut logs = Self { runs: Vec::new(), lines: LineCounts::default(), first_damaged: None };
        let mut records = records::Reader::default();
        let mut etcd = etcd::Reader::default();
        for (index, file) in (0..).zip(&files) {
            for (place, line) in file.lines(index) {
                let message = without_json_wrapper(line);
                let reading = match records.read(place, &message)? {
                    Reading::Other => etcd.read(place, &message),
                    reading => reading,
                };
                logs.count(reading, place, &files)?;
            }
            records.end_file();
            etcd.end_file();
        }
        // Some lines of etcd were counted as understood, but later turned out to be cut off. Count them as damaged.
        logs.lines.understood -= etcd.cut_off;
        logs.lines.damaged += etcd.cut_off;
        let files: Rc<[LogFile]> = files.into();
        let drafts = records.finish()?.into_iter().chain(etcd.finish()?);
        logs.runs = drafts.map(|draft| LoggedRun::new(draft, files.clone())).collect();
        if logs.runs.is_empty() {
            let text = logs.first_damaged.unwrap_or_else(|| Text::key("imported.how"));
            return Err(SessionError::new(Text::key("imported.empty").with("advice", nested(text))));
        }
        Ok(logs)
    }

    fn count(&mut self, reading: Reading, place: Place, files: &[LogFile]) -> Result<(), SessionError> {
        match reading {
            Reading::Understood => self.lines.understood += 1,
            Reading::Other => self.lines.other += 1,
            Reading::Damaged(reason) => {
                self.lines.damaged += 1;
                if self.first_damaged.is_none() {
                    let source_line = place.line(files);
                    let file_and_line_number = source_line.place();
                    self.first_damaged = Some(reason.with("place", plain(file_and_line_number)));
                }
            }
        }
        if self.lines.understood > RECORDS_MAX {
            return Err(exceeded("imported.too_many_records", RECORDS_MAX));
        }
        Ok(())
    }

    /// Says how many lines were understood, and what is wrong with the first damaged one.
    pub fn notes(&self) -> Vec<Text> {
        let LineCounts { understood, damaged, other } = self.lines;
        let lines = Text::key("imported.lines").with("understood", count(understood)).with("other", count(other));
        std::iter::once(lines.with("damaged", count(damaged))).chain(self.first_damaged.clone()).collect()
    }
}

impl LogFile {
    /// Returns whether any of its lines is a record, or a line of etcd about an election.
    pub fn has_raft_state(&self) -> bool {
        let any_file_index = 0;
        self.lines(any_file_index)
            .map(|(_, line)| without_json_wrapper(line))
            .any(|line| Printed::find(&line).is_some() || etcd::has_state(&line))
    }
}
