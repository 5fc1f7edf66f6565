//! The end-to-end oracle. It collects the updates from the disks of the replicas that accepted them, and compares the
//! final values with the data type's specification, which uses neither effects nor merges.

use super::{Crdt, Datatype};
use consistory_kernel::{Fault, Outcome, ProcessId};
use consistory_protocol_api::blocks::causality::VectorClock;
use consistory_protocol_api::oracle::{FinalState, OracleError, require};

/// A client's update, and what the replica that accepted it had applied before.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AcceptedUpdate<'a, O> {
    /// The request.
    pub op: &'a O,
    /// The replica.
    pub source: ProcessId,
    /// The replica's version vector before the update.
    pub dependencies: &'a VectorClock,
}

impl<O> AcceptedUpdate<'_, O> {
    /// Returns whether `other` happened before this update.
    pub(crate) fn has_observed(&self, other: &Self) -> bool {
        self.dependencies.get(other.source) > other.dependencies.get(other.source)
    }
}

pub(super) fn check<D: Datatype>(state: &FinalState<'_, Crdt<D>>) -> Result<(), OracleError> {
    if state.faults().contains(Fault::DiskLoss) {
        return Err(OracleError::Excused("a disk lost data"));
    }
    let updates = accepted_updates(state);
    let (reads, requests): (Vec<_>, Vec<_>) =
        state.operations().into_iter().partition(|operation| D::default().query(&operation.op, 0).is_some());
    let acknowledged: Vec<_> = requests.iter().filter(|request| matches!(request.outcome, Outcome::Ok(_))).collect();

    let accepted = |op: &D::Op| updates.iter().filter(|update| update.op == op).count();
    for request in &acknowledged {
        let count = acknowledged.iter().filter(|other| other.op == request.op).count();
        require(accepted(&request.op) >= count, "durability of acknowledged updates")?;
    }
    for update in &updates {
        let own = updates.iter().filter(|other| (other.source, other.op) == (update.source, update.op)).count();
        let requested = requests.iter().filter(|request| request.op == *update.op).count();
        require(own <= requested, "at-most-once execution of a request at each replica")?;
    }

    let replicas: Vec<_> = state.nodes().map(|(_, node)| node).collect();
    require(replicas.windows(2).all(|pair| pair[0].data() == pair[1].data()), "equality of the replicas")?;
    for read in reads.iter().filter(|read| read.is_final) {
        let is_correct = |reply: &_| D::is_correct_read(state.config().kind, &updates, &read.op, reply);
        for reply in replicas.iter().filter_map(|node| node.data().query(&read.op, node.clock().total())) {
            require(is_correct(&reply), "the specification of the data type")?;
        }
        if let Outcome::Ok(reply) = &read.outcome
            && !is_correct(reply)
        {
            require(updates.len() > acknowledged.len(), "the result of the final reads")?;
            return Err(OracleError::Excused("an unacknowledged or repeated update arrived during the final reads"));
        }
    }
    Ok(())
}

/// Returns all updates in a causal order.
fn accepted_updates<'a, D: Datatype>(state: &FinalState<'a, Crdt<D>>) -> Vec<AcceptedUpdate<'a, D::Op>> {
    let mut updates = Vec::new();
    for source in (0..state.node_count()).map(ProcessId) {
        let own = (1..=u32::MAX).map_while(|number| state.disk(source)?.log.get(source, number));
        updates.extend(own.map(|update| AcceptedUpdate { op: &update.op, source, dependencies: &update.dependencies }));
    }
    updates.sort_by_key(|update| update.dependencies.total());
    updates
}
