//! Turns the log messages of one member of etcd into records of its Raft state.

use super::Line;
use super::message::{Member, Message};
use crate::imported::draft::{Draft, Event};
use crate::imported::timestamps::Timestamp;
use crate::raft::{Continuity, Record, Role, Vote};
use consistory_kernel::{ProcessId, Time};
use consistory_session::SessionError;
use std::collections::BTreeSet;

/// An event of one node that is known only from another member's line, such as a vote that the candidate has logged.
pub(super) type Indirect = (ProcessId, Event);

/// What a member knows of its leader.
#[derive(Default)]
struct Contact {
    leader: Option<Member>,
    disconnected_at: Option<Timestamp>,
    election_timeout: Option<Time>,
    heartbeat: Option<Time>,
}

impl Contact {
    fn observe(&mut self, member: Member, line: &Line) {
        match line.message {
            Message::Follows { leader, .. } => {
                self.leader = if leader == member { None } else { Some(leader) };
                self.disconnected_at = None;
            }
            Message::TakesOver | Message::Becomes { .. } => self.leader = None,
            Message::Disconnects(peer) if self.leader == Some(peer) => {
                self.disconnected_at = self.disconnected_at.or(line.time);
            }
            Message::Connects(peer) if self.leader == Some(peer) => self.disconnected_at = None,
            Message::Timing { election, heartbeat } => {
                self.election_timeout = election.or(self.election_timeout);
                self.heartbeat = heartbeat.or(self.heartbeat);
            }
            _ => {}
        }
    }

    /// Returns a lower bound on how long the leader has been silent. `role` is the member's new role.
    fn silence(&self, role: Role, now: Option<Timestamp>) -> Time {
        if self.leader.is_none() {
            return 0;
        }
        let disconnected_for = match (now, self.disconnected_at) {
            (Some(now), Some(then)) => (now - then).try_into().unwrap_or(0),
            _ => 0,
        };
        // A member that campaigns has waited for its election timeout. etcd measures the timeout in ticks, and ticks
        // once per heartbeat interval. The first tick may come almost at once, so one interval is subtracted.
        let timed_out_after = match (self.election_timeout, self.heartbeat) {
            (Some(timeout), Some(heartbeat)) if role != Role::Follower => timeout.saturating_sub(heartbeat),
            _ => 0,
        };
        disconnected_for.max(timed_out_after)
    }
}

/// Returns a member's node in the draft. The node is identified by the member's id in hexadecimal.
fn node(draft: &mut Draft, member: Member) -> Result<ProcessId, SessionError> {
    draft.node(&format!("{member:x}"))
}

/// Builds an event with a node's role and vote. The term and the time are taken from the line.
fn event(line: &Line, role: Role, voted_for: Option<ProcessId>) -> Event {
    let record = Record { role: Some(role), term: line.term(), vote: voted_for.map(Vote::For), ..Record::default() };
    Event::new(record, line.place, line.time)
}

/// Adds the records of a member, and returns what it has logged about the others.
pub(super) fn add_lines(
    draft: &mut Draft,
    member: Member,
    lines: impl Iterator<Item = Line>,
) -> Result<Vec<Indirect>, SessionError> {
    let member_node = node(draft, member)?;
    let mut contact = Contact::default();
    let mut events: Vec<Event> = Vec::new();
    let mut indirect = Vec::new();
    for line in lines {
        // The member's last record, if it is of the same term as this line.
        let last_in_term = events.last().map(|last| &last.record).filter(|last| last.term == line.term());
        match line.message {
            Message::Starts { .. } => {
                // A starting member first logs "became follower". The record of the start replaces that record.
                events.pop_if(|last| last.record.term == line.term() && last.record.role == Some(Role::Follower));
                let mut start = event(&line, Role::Follower, None);
                start.record.continuity = Continuity::Start;
                events.push(start);
            }
            Message::Becomes { role, .. } => {
                // A candidate or a leader has voted for itself. Any other role keeps its earlier vote in this term.
                let own_vote = matches!(role, Role::Candidate | Role::Leader).then_some(member_node);
                let mut change = event(&line, role, own_vote);
                change.record.vote = change.record.vote.or(last_in_term.and_then(|last| last.vote));
                change.silence = contact.silence(role, line.time);
                events.push(change);
            }
            Message::Votes { candidate, .. } => {
                events.push(event(&line, Role::Follower, Some(node(draft, candidate)?)));
            }
            Message::GetsVote { voter, .. } if voter != member => {
                indirect.push((node(draft, voter)?, event(&line, Role::Follower, Some(member_node))));
            }
            Message::Follows { leader, .. } => {
                let leader = node(draft, leader)?;
                // If the member has no record of this term yet, the line shows that it is now a follower.
                if last_in_term.is_none() && leader != member_node {
                    events.push(event(&line, Role::Follower, None));
                }
                // The line also shows that the leader has won this term, and so has voted for itself.
                indirect.push((leader, event(&line, Role::Leader, Some(leader))));
            }
            Message::Disconnects(peer) if contact.leader == Some(peer) && contact.disconnected_at.is_none() => {
                // The member has lost the connection to its leader. The rest of its state is copied from its last
                // record. `Gap` says that other records may be missing between the two.
                let last = events.last().map(|last| last.record.clone()).unwrap_or_default();
                let record = Record { lost_leader: Some(node(draft, peer)?), continuity: Continuity::Gap, ..last };
                events.push(Event::new(record, line.place, line.time));
            }
            Message::Name(ref name) => draft.nodes[member_node.index()].name = Some(name.clone()),
            _ => {}
        }
        contact.observe(member, &line);
    }
    draft.nodes[member_node.index()].events = events;
    Ok(indirect)
}

/// What a record says about a node's part in an election. An indirect record is dropped if it repeats a known fact.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Fact {
    node: ProcessId,
    term: Option<u32>,
    has_voted: bool,
    is_leader: bool,
}

impl Fact {
    fn of(node: ProcessId, record: &Record) -> Self {
        Self { node, term: record.term, has_voted: record.vote.is_some(), is_leader: record.role == Some(Role::Leader) }
    }
}

/// Adds the votes and the leaders that only other members have logged.
pub(super) fn add_indirect(draft: &mut Draft, mut indirect: Vec<Indirect>) {
    let mut known = BTreeSet::new();
    for (id, node) in (0..).map(ProcessId).zip(&draft.nodes) {
        known.extend(node.events.iter().map(|event| Fact::of(id, &event.record)));
    }
    indirect.sort_by_key(|(_, event)| event.time);
    for (id, event) in indirect {
        let is_new = known.insert(Fact::of(id, &event.record));
        if is_new {
            draft.nodes[id.index()].events.push(Event { is_indirect: true, ..event });
        }
    }
    // Move the added events into their terms. The sort is stable, so they follow the node's own events of each term.
    for node in &mut draft.nodes {
        node.events.sort_by_key(|event| event.record.term);
    }
}
