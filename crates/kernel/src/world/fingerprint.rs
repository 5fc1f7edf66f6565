//! [`World::fingerprint`]: a 64-bit hash of the state that determines a run's future, ignoring time.

use super::{AnyWorld, World};
use crate::{Body, Digest, Fate, Flight, Protocol};
use core::hash::{Hash, Hasher};

impl<P: Protocol> World<P> {
    /// Hashes the nodes, their disks and armed timers, the unordered messages in flight, the clients and the monitor.
    ///
    /// Times, counters and random streams are excluded. Two worlds with the same fingerprint behave identically under a
    /// scheduler that picks every event and lets no time pass, such as a model checker.
    pub fn fingerprint(&self) -> u64 {
        let mut digest = Digest::default();
        self.machines().fingerprint(&mut digest);
        self.finish_fingerprint(digest)
    }
}

impl AnyWorld {
    /// Completes a fingerprint, given the digest of the nodes.
    fn finish_fingerprint(&self, mut digest: Digest) -> u64 {
        for step in &self.unsynced {
            digest.word(u64::from(step.node.0));
        }
        for process in self.core.processes.iter() {
            digest.word(process.status as u64 | u64::from(process.has_lost_disk) << 8);
        }
        for client in &self.clients {
            (client.serial, client.target).hash(&mut digest);
            (client.pending.as_ref().map(|pending| pending.redirects), client.queue.len()).hash(&mut digest);
            if let Some(pending) = &client.pending {
                pending.op.hash_into(&mut digest);
            }
            for (op, target) in &client.queue {
                op.hash_into(&mut digest);
                target.hash(&mut digest);
            }
        }
        let flights = self.flights.iter().map(fingerprint_of).fold(0_u64, u64::wrapping_add);
        digest.word(flights);
        for violation in self.core.violations.iter() {
            digest.word(u64::from(violation.property));
        }
        digest.finish()
    }
}

/// Hashes a message in flight. Indistinguishable messages have the same hash.
fn fingerprint_of(flight: &Flight) -> u64 {
    let mut digest = Digest::default();
    let is_doomed = matches!(flight.fate, Fate::Doomed { .. });
    (flight.from, flight.to, is_doomed).hash(&mut digest);
    match &flight.body {
        Body::Peer { .. } => {}
        Body::Request { serial, .. } => (flight.from, serial).hash(&mut digest),
        Body::Response { serial, .. } => serial.hash(&mut digest),
    }
    flight.body.hash_into(&mut digest);
    digest.finish()
}

impl Flight {
    /// Returns a hash that is equal for indistinguishable messages.
    pub fn fingerprint(&self) -> u64 {
        fingerprint_of(self)
    }
}
