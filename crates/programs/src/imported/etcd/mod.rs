//! Reads the server logs of etcd. These logs describe elections, but not the entries of the Raft log.

mod member;
mod message;

use super::draft::{Draft, Format};
use super::files::Place;
use super::timestamps::{self, Timestamp};
use super::{RUNS_MAX, Reading, exceeded};
use consistory_session::SessionError;
use message::{Member, Message};
use std::collections::BTreeMap;

struct Line {
    member: Option<Member>,
    message: Message,
    place: Place,
    time: Option<Timestamp>,
}

impl Line {
    fn term(&self) -> Option<u32> {
        match self.message {
            Message::Starts { term }
            | Message::Becomes { term, .. }
            | Message::Votes { term, .. }
            | Message::GetsVote { term, .. }
            | Message::Follows { term, .. } => Some(term),
            _ => None,
        }
    }
}

/// The lines of a cluster. Each member has one list of lines for each file in which the member appears.
type Cluster = BTreeMap<Member, Vec<Vec<Line>>>;

/// Identifies a cluster across its members' files. A cluster that is created again has the same member ids and starts
/// again at term 0, so one file can contain several clusters.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Generation {
    /// The position of the cluster in a member's file: 0 for the file's first cluster, 1 for the second, and so on.
    index: usize,
    /// The number of clusters in that file. Two files describe the same clusters only if this number is equal.
    count: usize,
}

#[derive(Default)]
pub(super) struct Reader {
    /// The lines of the current file.
    lines: Vec<Line>,
    /// The lines of all files so far, by cluster.
    clusters: BTreeMap<Generation, Cluster>,
    /// The number of lines that were counted as understood, but have turned out to be cut off.
    pub(super) cut_off: usize,
}

/// Returns whether a line has a message about an election.
pub(super) fn has_state(line: &str) -> bool {
    message::raft_message(line).is_some()
}

impl Reader {
    pub(super) fn read(&mut self, place: Place, line: &str) -> Reading {
        let Some((member, message)) = message::parse(line) else { return Reading::Other };
        self.lines.push(Line { member, message, place, time: timestamps::find(line) });
        Reading::Understood
    }

    pub(super) fn end_file(&mut self) {
        let lines = std::mem::take(&mut self.lines);
        let mut members = lines.iter().filter_map(|line| line.member);
        // A line that names no member belongs to the file's member, if the file has only one.
        let first_member = members.next();
        let only_member = if members.all(|member| Some(member) == first_member) { first_member } else { None };
        let mut by_member: BTreeMap<Member, Vec<Line>> = BTreeMap::new();
        for line in lines {
            if let Some(member) = line.member.or(only_member) {
                by_member.entry(member).or_default().push(line);
            }
        }
        for (member, lines) in by_member {
            let parts = self.split_clusters(oldest_first(lines));
            let count = parts.len();
            for (index, part) in parts.into_iter().enumerate() {
                self.clusters.entry(Generation { index, count }).or_default().entry(member).or_default().push(part);
            }
        }
    }

    /// Splits a member's lines wherever it starts again at term 0, and drops the lines that are cut off.
    ///
    /// The term comes last in a line, so cutting the line off can turn term 131 into term 13. A line counts as cut off
    /// in two cases:
    ///
    /// - Its term is lower than the term of an earlier line.
    /// - Its term is new, and the next line's term begins with the same digits, as in 13 followed by 131.
    fn split_clusters(&mut self, lines: Vec<Line>) -> Vec<Vec<Line>> {
        let mut parts = Vec::new();
        let mut part = Vec::new();
        let mut highest = 0;
        let mut lines = lines.into_iter().peekable();
        while let Some(line) = lines.next() {
            let term = line.term().unwrap_or(highest);
            let next_term = lines.peek().and_then(Line::term);
            let is_prefix_of = |next: u32| term < next && next.to_string().starts_with(&term.to_string());
            // Every cluster starts with term 1, so term 1 counts as complete even if a term such as 12 follows.
            let is_start_of_next_term = term > highest && term > 1 && next_term.is_some_and(is_prefix_of);
            if term == 0 && highest > 0 {
                parts.push(std::mem::take(&mut part));
            } else if term < highest || is_start_of_next_term {
                self.cut_off += 1;
                continue;
            }
            highest = term;
            part.push(line);
        }
        parts.push(part);
        parts
    }

    pub(super) fn finish(self) -> Result<Vec<Draft>, SessionError> {
        if self.clusters.len() > RUNS_MAX {
            return Err(exceeded("imported.too_many_runs", RUNS_MAX));
        }
        let mut drafts: Vec<Draft> = self.clusters.into_values().map(draft).collect::<Result<_, _>>()?;
        drafts.retain(|draft| draft.events().next().is_some());
        Ok(drafts)
    }
}

/// Reverses the lines if the newest line comes first, as in the output of `journalctl -r`.
fn oldest_first(mut lines: Vec<Line>) -> Vec<Line> {
    let terms: Vec<u32> = lines.iter().filter_map(Line::term).collect();
    let mut times = lines.iter().filter(|line| line.term().is_some()).filter_map(|line| line.time);
    let is_newest_first = matches!((times.next(), times.next_back()), (Some(first), Some(last)) if last < first);
    let terms_descend = || terms.is_sorted_by(|earlier, later| earlier >= later);
    if is_newest_first && terms_descend() {
        lines.reverse();
    }
    lines
}

fn draft(cluster: Cluster) -> Result<Draft, SessionError> {
    let mut draft = Draft { format: Format::Etcd, ..Draft::default() };
    let mut indirect = Vec::new();
    for (member, mut files) in cluster {
        // Order a member's files by their first term, and then by time.
        files.sort_by_key(|lines| lines.iter().find_map(|line| Some((line.term()?, line.time))));
        indirect.extend(member::add_lines(&mut draft, member, files.into_iter().flatten())?);
    }
    member::add_indirect(&mut draft, indirect);
    Ok(draft)
}
