//! Detects lost updates in replicated registers. For monitors: no node has this information.
//!
//! A lost update is an acknowledged write that is discarded although no later write followed it. A write follows
//! another if its client had read that one, or if it reaches a replica that holds that one after it was acknowledged.

use consistory_kernel::{Map, NodeSet, Observation, ProcessId, Protocol};
use consistory_protocol_api::blocks::kv::Key;

/// Identifies a version: the actor that wrote it, and its sequence number there.
pub(super) type Dot = (ProcessId, u32);

/// A client request that a replica has executed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Access {
    pub(super) client: ProcessId,
    pub(super) serial: u32,
    pub(super) key: Key,
    /// The version that a write created, or `None` for a read.
    pub(super) written: Option<Dot>,
}

/// A response to a client.
#[derive(Clone, Copy, Debug, Hash)]
struct SentResponse {
    serial: u32,
    has_arrived: bool,
}

/// A write that no other write has followed yet.
#[derive(Clone, Debug, Hash)]
struct OpenWrite {
    key: Key,
    client: ProcessId,
    acknowledgement: SentResponse,
    /// Its versions. There are several if the client repeated the request at other replicas.
    dots: Vec<Dot>,
    holders: NodeSet,
    /// The clients that were sent its value.
    readers: Map<ProcessId, SentResponse>,
}

/// The writes that may still become lost updates.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct LostUpdates(Vec<OpenWrite>);

impl LostUpdates {
    /// Records a step or a crash, and returns whether an update is lost. `is_stored` tells whether a version is on the
    /// disk of the node that changed.
    pub(super) fn observe<P: Protocol>(
        &mut self,
        observation: &Observation<'_, P>,
        access: Option<Access>,
        is_stored: impl Fn(Key, Dot) -> bool,
    ) -> bool {
        for write in &mut self.0 {
            let reads = write.readers.iter_mut().map(|(client, response)| (*client, response));
            for (client, response) in reads.chain([(write.client, &mut write.acknowledgement)]) {
                response.has_arrived |= observation.last_acknowledged(client) == response.serial;
            }
        }
        if let Some(access) = access {
            match access.written {
                Some(dot) => self.on_write(observation.changed, access, dot),
                None => self.on_read(observation.changed, access),
            }
        }
        let mut is_lost = false;
        self.0.retain_mut(|write| {
            if write.dots.iter().any(|dot| is_stored(write.key, *dot)) {
                write.holders.insert(observation.changed);
            } else {
                write.holders.remove(observation.changed);
            }
            let SentResponse { serial, has_arrived } = write.acknowledgement;
            is_lost |= write.holders.is_empty() && has_arrived;
            !write.holders.is_empty() || observation.last_acknowledged(write.client) < serial
        });
        is_lost
    }

    fn on_write(&mut self, replica: ProcessId, Access { client, serial, key, .. }: Access, dot: Dot) {
        let is_same = |write: &OpenWrite| (write.client, write.acknowledgement.serial) == (client, serial);
        let is_followed = |write: &OpenWrite| {
            write.readers.get(&client).is_some_and(|response| response.has_arrived)
                || write.acknowledgement.has_arrived && write.holders.contains(replica)
        };
        self.0.retain(|write| write.key != key || is_same(write) || !is_followed(write));
        if let Some(write) = self.0.iter_mut().find(|write| is_same(write)) {
            return write.dots.push(dot);
        }
        let acknowledgement = SentResponse { serial, has_arrived: false };
        let (holders, readers) = (NodeSet::EMPTY, Map::new());
        self.0.push(OpenWrite { key, client, acknowledgement, dots: vec![dot], holders, readers });
    }

    fn on_read(&mut self, replica: ProcessId, Access { client, serial, key, .. }: Access) {
        for write in self.0.iter_mut().filter(|write| write.key == key && write.holders.contains(replica)) {
            let response = write.readers.entry(client).or_insert(SentResponse { serial, has_arrived: false });
            response.serial = response.serial.max(serial);
        }
    }
}
