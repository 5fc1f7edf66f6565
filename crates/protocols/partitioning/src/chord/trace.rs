//! Reconstructs the path of a lookup for the diagram, from the nodes' state and the messages in flight.

use super::Chord;
use super::lookup::Query;
use super::node::Message;
use crate::dht::LookupResult;
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::internal::overlay_diagram::in_flight;

/// A lookup that a client or a scenario requested.
pub(super) struct Trace {
    pub(super) position: u32,
    /// The originator, followed by each node that has routed the query.
    pub(super) path: Vec<ProcessId>,
    pub(super) progress: Progress,
}

/// What the last node on a lookup's path did with it.
#[derive(Clone, Copy)]
pub(super) enum Progress {
    /// It sent the query to a node before the key.
    Forwarded(ProcessId),
    /// It sent the query to its successor, as the key's owner.
    Concluded(ProcessId),
    /// This node has responded as the owner.
    Found(ProcessId),
    /// No node or message has the query.
    Lost,
}

impl Trace {
    /// Returns the oldest pending lookup, preferably of the selected node.
    pub(super) fn pending(world: &World<Chord>, selected: Option<ProcessId>) -> Option<Self> {
        let oldest = alive(world).filter_map(|(id, node)| {
            let (number, lookup) = node.pending_lookups.iter().find(|(_, lookup)| lookup.purpose.is_requested())?;
            Some((selected != Some(id), lookup.started_at, id, *number, lookup.purpose.target()?))
        });
        let (_, _, origin, number, position) = oldest.min()?;
        let trace = |query: &Query, progress| {
            let is_sought = (query.path[0], query.number) == (origin, number);
            is_sought.then(|| Self { position, path: query.path.to_vec(), progress })
        };
        let travelling = in_flight(world).filter_map(|(flight, message)| match message {
            Message::FindSuccessor { query, is_last: false, .. } => trace(query, Progress::Forwarded(flight.to)),
            Message::FindSuccessor { query, is_last: true, .. } => trace(query, Progress::Concluded(flight.to)),
            Message::Found { query, successors } => trace(query, Progress::Found(*successors.first()?)),
            _ => None,
        });
        // A read or a write is still pending after its lookup has finished.
        let finished =
            || Self::finished(world.node(origin)?.last.0.as_deref().filter(|result| result.place == position)?);
        let unacknowledged = || {
            alive(world).flat_map(|(_, node)| node.hops.values().map(move |hop| (node, hop))).find_map(|(node, hop)| {
                let is_last = world.config().is_within(*hop.query.path.last()?, position, hop.to);
                let is_last = is_last && node.successors.contains(&hop.to);
                trace(&hop.query, if is_last { Progress::Concluded(hop.to) } else { Progress::Forwarded(hop.to) })
            })
        };
        let found = travelling.max_by_key(|trace| trace.path.len()).or_else(unacknowledged).or_else(finished);
        Some(found.unwrap_or_else(|| Self { position, path: vec![origin], progress: Progress::Lost }))
    }

    /// Returns the lookup that finished last.
    pub(super) fn last(world: &World<Chord>) -> Option<Self> {
        Self::finished(world.monitor().lookups.last.as_deref()?)
    }

    fn finished(result: &LookupResult) -> Option<Self> {
        Some(Self { position: result.place, path: result.path.clone(), progress: Progress::Found(result.found?) })
    }

    pub(super) fn last_node(&self) -> ProcessId {
        self.path[self.path.len() - 1]
    }

    /// Returns the node whose finger table explains the lookup best: the one that routes it, or finally its originator.
    pub(super) fn router(&self) -> ProcessId {
        if matches!(self.progress, Progress::Found(_)) { self.path[0] } else { self.last_node() }
    }

    /// Returns the node to which `node` passed the query.
    pub(super) fn next_after(&self, node: ProcessId) -> Option<ProcessId> {
        let index = self.path.iter().position(|id| *id == node)?;
        self.path.get(index + 1).copied().or(match self.progress {
            Progress::Forwarded(to) | Progress::Concluded(to) | Progress::Found(to) => Some(to),
            Progress::Lost => None,
        })
    }
}
