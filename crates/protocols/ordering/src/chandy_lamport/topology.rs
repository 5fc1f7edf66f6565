//! The directed graph of channels between branches.

use consistory_kernel::{ProcessId, Set};
use consistory_protocol_api::lists::{entry_problem, node_name, parse_node};
use consistory_scene::{Arg, Text};
use std::collections::VecDeque;
use std::rc::Rc;

/// The channels, by sender and receiver. If none is listed, every branch has one to every other.
#[derive(Clone, Debug, Default)]
pub(super) struct Topology(Rc<Set<(ProcessId, ProcessId)>>);

impl Topology {
    /// Parses entries such as `n1->n2`, and `n1-n2` for both directions.
    pub(super) fn parse(entries: &[&str]) -> Result<Self, Text> {
        let mut channels = Set::new();
        for entry in entries {
            let arrows = [("<->", true), ("--", true), ("-", true), ("->", false), ("→", false), (">", false)];
            let read = |(arrow, is_both)| {
                let (from, to) = entry.split_once(arrow)?;
                Some((parse_node(from)?, parse_node(to)?, is_both)).filter(|(from, to, _)| from != to)
            };
            let channel = arrows.into_iter().find_map(read);
            let (from, to, is_both) = channel.ok_or_else(|| entry_problem("chandy-lamport.problem.channel", entry))?;
            channels.insert((from, to));
            channels.extend(is_both.then_some((to, from)));
        }
        Ok(Self(Rc::new(channels)))
    }

    /// Returns the entries that [`Self::parse`] reads.
    pub(super) fn entries(&self) -> Vec<String> {
        let arrow = |from, to| if self.has(to, from) { "-" } else { "->" };
        self.links().map(|(from, to)| [&node_name(from), arrow(from, to), &node_name(to)].concat()).collect()
    }

    /// Returns each listed pair of branches once.
    pub(super) fn links(&self) -> impl Iterator<Item = (ProcessId, ProcessId)> {
        self.0.iter().copied().filter(|(from, to)| from < to || !self.has(*to, *from))
    }

    pub(super) fn has(&self, from: ProcessId, to: ProcessId) -> bool {
        from != to && (self.0.is_empty() || self.0.contains(&(from, to)))
    }

    /// Checks that the graph has exactly these nodes and is strongly connected.
    pub(super) fn check(&self, count: u16) -> Result<(), Text> {
        if let Some(unknown) = self.links().map(|(from, to)| from.max(to)).find(|node| node.0 >= count) {
            return Err(entry_problem("chandy-lamport.problem.branch", &node_name(unknown)));
        }
        let mut pairs = (1..count).map(ProcessId).flat_map(|node| [(ProcessId(0), node), (node, ProcessId(0))]);
        pairs.find(|(from, to)| self.next_hop(*from, *to).is_none()).map_or(Ok(()), |(from, to)| {
            Err(entry_problem("chandy-lamport.problem.path", &node_name(from)).with("to", Arg::Plain(node_name(to))))
        })
    }

    /// Returns the branch after `from` on a shortest path to `to`.
    pub(super) fn next_hop(&self, from: ProcessId, to: ProcessId) -> Option<ProcessId> {
        let (mut seen, mut queue) = (Set::from([to]), VecDeque::from([to]));
        while let Some(nearest) = queue.pop_front() {
            if self.has(from, nearest) {
                return Some(nearest);
            }
            let senders = self.0.iter().filter(|(_, end)| *end == nearest).map(|(sender, _)| *sender);
            queue.extend(senders.filter(|sender| seen.insert(*sender)));
        }
        None
    }
}
