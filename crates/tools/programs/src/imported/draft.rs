//! [`Draft`]: the records of one run, grouped by node. The module `order` later merges the nodes' records
//! into one sequence.
//!
//! A record is a node's Raft state at one moment, as read from a log file.

use super::doubts::Doubt;
use super::files::Place;
use super::timestamps::Timestamp;
use super::{NODES_MAX, exceeded};
use crate::raft::{Continuity, Record, Vote};
use consistory_kernel::{ProcessId, Time};
use consistory_protocol_api::{Group, Names};
use consistory_scene::Text;
use consistory_session::SessionError;

/// The ids with which programs say that a node has not voted. The id 0 may also mean that; see `remove_placeholders`.
const NO_VOTE: [&str; 5] = ["-1", "none", "nil", "null", "<nil>"];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Format {
    #[default]
    Records,
    Etcd,
}

/// A record, with its position and its time in a log file.
pub(super) struct Event {
    pub(super) record: Record,
    pub(super) place: Place,
    pub(super) time: Option<Timestamp>,
    /// Whether the record has a sequence number. Only then is a gap before it known to contain records.
    pub(super) is_numbered: bool,
    pub(super) detail: Option<Box<Detail>>,
    /// Whether the record was inferred from another node's line, and not logged by the node itself.
    pub(super) is_indirect: bool,
}

/// What etcd's logs tell about an event, besides the state.
pub(super) enum Detail {
    /// A sentence about a failed election, a refused vote, or the end of a leadership or a process.
    Incident(Text),
    /// Before the event's election, this node had no leader for at least this long.
    Vacancy(ProcessId, Time),
}

/// How the logs of etcd end.
#[derive(Default)]
pub(super) struct Ending {
    pub(super) sentences: Vec<Text>,
    pub(super) is_leaderless: bool,
}

impl Event {
    pub(super) fn new(record: Record, place: Place, time: Option<Timestamp>) -> Self {
        Self { record, place, time, is_numbered: false, detail: None, is_indirect: false }
    }
}

#[derive(Default)]
pub(super) struct Node {
    /// The node's id in the logs. The logs may report a cluster of five nodes but mention only three. The other two
    /// nodes then have empty ids.
    pub(super) id: String,
    /// The name of a member of etcd.
    pub(super) name: Option<String>,
    /// Whether the logs have a line from this node, and not only lines about it.
    pub(super) has_lines: bool,
    pub(super) events: Vec<Event>,
}

impl Node {
    /// Returns the number in an id such as `2`, `n2` or `server-2`.
    fn number(&self) -> Option<u16> {
        self.id.trim_start_matches(|character: char| !character.is_ascii_digit()).parse().ok()
    }
}

#[derive(Default)]
pub(super) struct Draft {
    pub(super) name: Option<String>,
    pub(super) format: Format,
    pub(super) nodes: Vec<Node>,
    pub(super) doubts: Vec<Doubt>,
    /// Says why the lines are a run of their own.
    pub(super) note: Option<Text>,
    pub(super) ending: Ending,
}

impl Draft {
    /// Finds or adds the node with an id.
    pub(super) fn node(&mut self, id: &str) -> Result<ProcessId, SessionError> {
        // A new node gets the index after the last node.
        let index = self.nodes.iter().position(|node| node.id == id).unwrap_or(self.nodes.len());
        let number = u16::try_from(index).ok().filter(|number| *number < NODES_MAX);
        let number = number.ok_or_else(|| exceeded("imported.too_many_nodes", NODES_MAX.into()))?;
        if index == self.nodes.len() {
            self.nodes.push(Node { id: id.to_owned(), ..Node::default() });
        }
        Ok(ProcessId(number))
    }

    pub(super) fn events(&self) -> impl Iterator<Item = &Event> {
        self.nodes.iter().flat_map(|node| &node.events)
    }

    /// Removes the nodes that have no lines, and whose id only stands for "no vote".
    fn remove_placeholders(&mut self) {
        // Some programs print 0 for "no vote". If this program prints `null` for that, then 0 must be a real node.
        let has_null_votes = self.events().any(|event| event.record.vote == Some(Vote::Nobody));
        let is_nobody = |id: &str| NO_VOTE.contains(&id.to_lowercase().as_str()) || (id == "0" && !has_null_votes);
        self.nodes.retain(|node| node.has_lines || !is_nobody(&node.id));
    }

    /// Sorts the nodes, adds the members that the logs never mention, and returns the names of all nodes. The names
    /// start at `n0` if the logs have a node 0, and otherwise at `n1`.
    pub(super) fn number_nodes(&mut self) -> Names {
        let ids_in_old_order: Vec<String> = self.nodes.iter().map(|node| node.id.clone()).collect();
        self.remove_placeholders();
        self.nodes.sort_by_cached_key(|node| (node.name.clone(), node.number(), node.id.clone()));
        let cluster_size = self.events().filter_map(|event| event.record.members).map(|members| members.count).max();
        let mentioned_count = self.nodes.len().try_into().unwrap_or(NODES_MAX);
        let count = cluster_size.unwrap_or(0).max(mentioned_count).min(NODES_MAX);
        let is_zero_based = self.nodes.first().and_then(Node::number) == Some(0);
        self.add_unmentioned_members(count, is_zero_based);
        // Records refer to a node by its `ProcessId`, which is its index. Sorting has changed the indices, so look up
        // each node's new index by the node's id in the logs.
        let find = |id: &String| (0..count).map(ProcessId).find(|new| self.nodes[new.index()].id == *id);
        let new_ids: Vec<Option<ProcessId>> = ids_in_old_order.iter().map(find).collect();
        for node in &mut self.nodes {
            renumber(&mut node.events, &new_ids);
            settle(&mut node.events);
        }
        Names::from_groups(&[if is_zero_based { Group::zero_based("n", count) } else { Group::numbered("n", count) }])
    }

    /// Adds empty nodes until there are `count` nodes. They fill the gaps in the numbering: between the nodes 1 and 3,
    /// an empty node stands for node 2.
    fn add_unmentioned_members(&mut self, count: u16, is_zero_based: bool) {
        let numbers = if is_zero_based { 0..count } else { 1..count + 1 };
        for (index, expected_number) in numbers.enumerate() {
            let is_gap = self.nodes.get(index).is_none_or(|node| node.number() > Some(expected_number));
            if is_gap && self.nodes.len() < count.into() {
                self.nodes.insert(index, Node::default());
            }
        }
    }
}

/// Replaces each node id in the records by `new_ids[old id]`. A record can refer to two nodes: the candidate that it
/// votes for, and a leader whose connection was lost. If the new id is `None`, the reference becomes unknown.
pub(super) fn renumber(events: &mut [Event], new_ids: &[Option<ProcessId>]) {
    for Event { record, .. } in events {
        record.lost_leader = record.lost_leader.and_then(|old| new_ids[old.index()]);
        if let Some(Vote::For(old)) = record.vote {
            record.vote = new_ids[old.index()].map(Vote::For);
        }
    }
}

/// Fills in the terms that a node's records omit, and sets each record's [`Record::settled_below`]. The node has
/// reported everything that it did in the terms below `settled_below`.
///
/// A record in term 3 normally has `settled_below` 3. Suppose that the node's next record is in term 5, and that no
/// record is missing between the two. The node then has nothing more to report about terms 3 and 4, so the first
/// record gets `settled_below` 5.
fn settle(events: &mut [Event]) {
    let mut previous: Option<&mut Record> = None;
    for Event { record, .. } in events {
        if let Some(previous) = previous
            && record.continuity == Continuity::Next
        {
            record.term = record.term.or(previous.term);
            previous.settled_below = record.term.unwrap_or(0);
        }
        record.settled_below = record.term.unwrap_or(0);
        previous = Some(record);
    }
}
