//! Turns the log files of any Raft implementation into runs that can be checked and played.
//!
//! A record is a line in which a node prints its Raft state, in the format that [`Printed`] reads.
//!
//! The module `wrappers` recovers the lines that a program has printed. The modules `records` and `etcd` read those
//! lines into a [`Draft`](draft::Draft) for each test or cluster. The module `order` merges the records of all nodes
//! into one sequence, and passes each record to the Raft monitor. The module `playback` is the protocol that shows the
//! result.

mod doubts;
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
mod wrappers;

pub use files::{LogFile, SourceLine};
pub(crate) use playback::{INSPECTOR, SPEC};
pub use run::{LogVerdict, LoggedRun, LoggedStep, LoggedViolation};
pub use tenures::Tenure;

use crate::raft::Printed;
use consistory_scene::{Text, text};
use consistory_session::SessionError;
use consistory_session::scenario::slices::complete;
use consistory_session::words::args::count;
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
pub struct RaftLogs {
    /// One run for each test or cluster. There is at least one.
    pub runs: Vec<LoggedRun>,
    /// How many lines were understood, damaged or ignored.
    pub lines: LineCounts,
}

/// How many lines of each kind the files have. Blank lines are not counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LineCounts {
    /// Records, etcd's lines about its elections, and the lines that begin or end a test.
    pub understood: usize,
    /// Lines that look like a record, but are cut off or invalid.
    pub damaged: usize,
    /// All others.
    pub other: usize,
}

fn exceeded(key: &'static str, max: usize) -> SessionError {
    SessionError::new(text!(key, max))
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
    pub async fn read(mut files: Vec<LogFile>) -> Result<Self, SessionError> {
        if files.iter().map(LogFile::size).sum::<usize>() > Self::BYTES_MAX {
            return Err(Self::too_large());
        }
        files::remove_copies(&mut files);
        let mut records = records::Reader::default();
        let mut etcd = etcd::Reader::default();
        for (index, file) in (0..).zip(&files) {
            wrappers::for_each_line(file, index, &mut |line| {
                if records.read(&line)? { Ok(()) } else { etcd.read(&line) }
            })
            .await?;
            let has_records = records.end_file();
            if has_records {
                etcd.discard_file();
            }
            etcd.end_file();
        }
        let mut lines = records.counts;
        let mut drafts = records.take_drafts()?;
        for mut draft in etcd.finish(&mut lines)? {
            draft.doubts.extend(records.damage_for_etcd.clone());
            drafts.push(draft);
        }
        if drafts.is_empty() {
            let advice = records.first_damage.map_or_else(|| Text::key("imported.how"), |damage| damage.text(&files));
            return Err(SessionError::new(text!("imported.empty", advice)));
        }
        let files: Rc<[LogFile]> = files.into();
        let mut runs = Vec::new();
        for draft in drafts {
            runs.push(LoggedRun::new(draft, files.clone()).await);
        }
        Ok(Self { runs, lines })
    }

    /// Returns the worst verdict on any run.
    pub fn verdict(&self) -> LogVerdict {
        self.runs.iter().map(LoggedRun::verdict).max().unwrap_or(LogVerdict::Undecided)
    }

    /// Says how many lines were understood.
    pub fn note(&self) -> Text {
        let LineCounts { understood, damaged, other } = self.lines;
        let lines = text!("imported.lines", understood, other);
        lines.with("damaged", count(damaged))
    }
}

impl LogFile {
    /// Returns whether any of its lines is a record, or a line of etcd about an election.
    pub fn has_raft_state(&self) -> bool {
        let any_file_index = 0;
        let mut stop_at_state = |line: wrappers::Line<'_>| {
            if Printed::find(line.text).is_some() || etcd::has_state(line.text) { Err(()) } else { Ok(()) }
        };
        complete(wrappers::for_each_line(self, any_file_index, &mut stop_at_state)).is_err()
    }
}
