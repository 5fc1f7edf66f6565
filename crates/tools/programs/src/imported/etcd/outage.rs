//! Tells why a cluster of etcd has no leader: its failed elections, its refused votes, and how its logs end.
//!
//! A sentence about an incident rests on one member's log alone, so it is true whichever other logs are missing.

use super::Nodes;
use super::message::{Id, LastEntry, Reason, Round};
use crate::imported::draft::{Detail, Ending, Event};
use crate::imported::tenures::NOTABLE_VACANCY;
use crate::raft::node_list;
use crate::testing::rounded;
use consistory_kernel::{ProcessId, Time};
use consistory_protocol_api::blocks::why::node_text;
use consistory_scene::{Arg, Text, text};
use consistory_session::words::args::{count, nested, plain};
use std::collections::{BTreeMap, BTreeSet};

/// A member's incidents since it last had a leader. Those that repeat are told once, at the event of the first.
pub(super) struct Incidents {
    node: ProcessId,
    /// The campaign whose result is not known yet.
    current: Option<Campaigns>,
    failed: Option<Campaigns>,
    refusals: BTreeMap<(Round, Id, Reason), (Text, Series)>,
}

/// One or more occurrences of an incident.
struct Series {
    /// The index of the event of the first occurrence.
    event: usize,
    count: usize,
    first_term: u32,
    last_term: u32,
}

/// One or more consecutive campaigns of a member, and the responses in its log.
struct Campaigns {
    round: Round,
    series: Series,
    asked: BTreeSet<ProcessId>,
    granting: BTreeSet<ProcessId>,
    rejecting: BTreeSet<ProcessId>,
}

impl Series {
    fn new(event: usize, term: u32) -> Self {
        Self { event, count: 1, first_term: term, last_term: term }
    }

    fn terms(&self) -> Arg {
        let key = if self.first_term == self.last_term { "imported.term" } else { "imported.terms" };
        nested(text!(key, first = plain(self.first_term), last = plain(self.last_term)))
    }
}

fn followed_by(first: Text, second: Text) -> Text {
    text!("imported.sentences", first, second)
}

impl Campaigns {
    /// `is_open` says that the log ends during the last campaign.
    fn tell(self, node: ProcessId, is_open: bool, events: &mut [Event]) {
        let Self { round, series, asked, granting, rejecting } = self;
        let is_single = series.count == 1;
        let start = match (round, is_single) {
            (Round::Vote, true) => "imported.campaign.election",
            (Round::Vote, false) => "imported.campaign.elections",
            (Round::PreVote, true) => "imported.campaign.pre_vote",
            (Round::PreVote, false) => "imported.campaign.pre_votes",
        };
        let result = match (is_open, is_single) {
            (false, true) => "imported.campaign.fails",
            (false, false) => "imported.campaign.all_fail",
            (true, true) => "imported.campaign.open",
            (true, false) => "imported.campaign.last_open",
        };
        let mut text = node_text(start, node).with("count", count(series.count)).with("terms", series.terms());
        text = followed_by(text, Text::key(result));
        let silent = &(&asked - &granting) - &rejecting;
        let keys = ["imported.campaign.granted", "imported.campaign.rejected", "imported.campaign.silent"];
        for (key, peers) in keys.into_iter().zip([granting, rejecting, silent]) {
            if !peers.is_empty() {
                text = followed_by(text, text!(key, nodes = node_list(&Vec::from_iter(peers))));
            }
        }
        events[series.event].detail = Some(Box::new(Detail::Incident(text)));
    }
}

impl Incidents {
    pub(super) fn new(node: ProcessId) -> Self {
        Self { node, current: None, failed: None, refusals: BTreeMap::new() }
    }

    /// Notes that the member's next event begins a campaign.
    pub(super) fn campaign(&mut self, round: Round, term: u32, events: &mut [Event]) {
        // Only a successful pre-vote is followed by an election.
        if round == Round::Vote && self.current.as_ref().is_some_and(|current| current.round == Round::PreVote) {
            self.win();
        }
        self.lose(events);
        let none = BTreeSet::new;
        let series = Series::new(events.len(), term);
        self.current = Some(Campaigns { round, series, asked: none(), granting: none(), rejecting: none() });
    }

    pub(super) fn ask(&mut self, peer: ProcessId) {
        if let Some(current) = &mut self.current {
            current.asked.insert(peer);
        }
    }

    pub(super) fn get_response(&mut self, voter: ProcessId, is_granted: bool) {
        if let Some(current) = &mut self.current {
            if is_granted { &mut current.granting } else { &mut current.rejecting }.insert(voter);
        }
    }

    pub(super) fn win(&mut self) {
        self.current = None;
    }

    /// Ends the current campaign, if there is one, as a failure.
    pub(super) fn lose(&mut self, events: &mut [Event]) {
        let Some(mut current) = self.current.take() else { return };
        if let Some(failed) = self.failed.as_mut().filter(|failed| failed.round == current.round) {
            failed.series.count += 1;
            failed.series.last_term = current.series.last_term;
            failed.asked.append(&mut current.asked);
            failed.granting.append(&mut current.granting);
            failed.rejecting.append(&mut current.rejecting);
        } else if let Some(earlier) = self.failed.replace(current) {
            earlier.tell(self.node, false, events);
        }
    }

    /// Notes a refusal. If it is the first of its kind, returns `true`, and the caller adds the event with the index
    /// `event`.
    pub(super) fn refuse(&mut self, nodes: &Nodes, kind: (Round, Id, Reason), term: u32, event: usize) -> bool {
        if let Some((_, series)) = self.refusals.get_mut(&kind) {
            series.count += 1;
            series.last_term = term;
            return false;
        }
        let (round, candidate, reason) = kind;
        let entry =
            |LastEntry { term, index }| nested(text!("reported.entry", index = plain(index), term = plain(term)));
        let because = match reason {
            Reason::Lease => Text::key("imported.reason.lease"),
            Reason::StaleLog { own, theirs } => {
                text!("imported.reason.stale_log", own = entry(own), theirs = entry(theirs))
            }
            Reason::VotedFor(chosen) if nodes[&chosen] == self.node => Text::key("imported.reason.own_vote"),
            Reason::VotedFor(chosen) => node_text("imported.reason.voted", nodes[&chosen]),
            Reason::HasLeader => Text::key("imported.reason.has_leader"),
            Reason::StaleTerm => Text::key("imported.reason.stale_term"),
        };
        let key = if round == Round::Vote { "imported.refuses.vote" } else { "imported.refuses.pre_vote" };
        let text = node_text(key, self.node).with("other", Arg::Process(nodes[&candidate]));
        self.refusals.insert(kind, (text.with("reason", nested(because)), Series::new(event, term)));
        true
    }

    /// Tells the incidents so far, because the member has a leader again or has restarted.
    pub(super) fn close(&mut self, events: &mut [Event]) {
        self.lose(events);
        if let Some(failed) = self.failed.take() {
            failed.tell(self.node, false, events);
        }
        for (text, series) in std::mem::take(&mut self.refusals).into_values() {
            let mut text = text.with("terms", series.terms());
            if series.count > 1 {
                text = followed_by(text, text!("imported.repeated", count = series.count));
            }
            events[series.event].detail = Some(Box::new(Detail::Incident(text)));
        }
    }

    /// Tells the remaining incidents at the end of the log.
    pub(super) fn finish(mut self, events: &mut [Event]) {
        if self.current.is_some() {
            self.lose(events);
            if let Some(campaigns) = self.failed.take() {
                campaigns.tell(self.node, true, events);
            }
        }
        self.close(events);
    }
}

/// Whether a member has a leader.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Standing {
    Unknown,
    /// The leader may be the member itself.
    Follows(ProcessId),
    Leaderless,
    Stopped,
}

/// The state in which a member's log ends.
pub(super) struct End {
    pub(super) node: ProcessId,
    pub(super) standing: Standing,
    pub(super) term: Option<u32>,
    /// A lower bound.
    pub(super) leaderless_for: Option<Time>,
}

impl End {
    fn text(&self) -> Option<Text> {
        let sentence = |key| Some(node_text(key, self.node).with("term", plain(self.term?)));
        match (self.standing, self.leaderless_for) {
            (Standing::Unknown, _) => sentence("imported.end.unknown"),
            (Standing::Follows(leader), _) => Some(sentence("imported.end.led")?.with("leader", Arg::Process(leader))),
            (Standing::Leaderless, Some(length @ NOTABLE_VACANCY..)) => {
                Some(sentence("imported.end.leaderless_for")?.with("length", rounded(length)))
            }
            (Standing::Leaderless, _) => sentence("imported.end.leaderless"),
            (Standing::Stopped, _) => Some(node_text("imported.end.stopped", self.node)),
        }
    }
}

/// Tells how the logs of a cluster with `members` members end.
pub(super) fn ending(mut ends: Vec<End>, members: usize) -> Ending {
    ends.retain(|end| end.term.is_some() || end.standing == Standing::Stopped);
    ends.sort_by_key(|end| end.node);
    if let [first @ End { standing: Standing::Follows(leader), term: Some(term), .. }, others @ ..] = &ends[..]
        && others.iter().all(|other| other.standing == first.standing && other.term == first.term)
    {
        let sentence = node_text("imported.end.agreed", *leader).with("term", plain(term));
        return Ending { sentences: vec![sentence], is_leaderless: false };
    }
    // A member that is killed logs nothing more, so its log can end with a leader that the others have given up.
    let has_leader = |end: &End| {
        let Standing::Follows(leader) = end.standing else { return false };
        let leaving = || {
            let is_without = |other: &&End| matches!(other.standing, Standing::Leaderless | Standing::Stopped);
            ends.iter().filter(is_without).filter(|other| other.term >= end.term)
        };
        2 * leaving().count() < members && leaving().all(|other| other.node != leader)
    };
    let is_leaderless = ends.iter().any(|end| end.standing == Standing::Leaderless)
        && !ends.iter().any(|end| has_leader(end) || end.standing == Standing::Unknown);
    let headline = is_leaderless.then(|| Text::key("imported.end.no_leader"));
    Ending { sentences: headline.into_iter().chain(ends.iter().filter_map(End::text)).collect(), is_leaderless }
}
