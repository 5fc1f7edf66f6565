//! [`World::fingerprint`]: what decides how a run can go on, but for time, in 64 bits.

use super::{AnyWorld, World};
use crate::{Body, Digest, Fate, Flight, Protocol};
use core::hash::{Hash, Hasher};

impl<P: Protocol> World<P> {
    /// A hash of the nodes, their disks and armed timers, the messages in flight in no order, the clients, and what the
    /// properties remember. Times, counters and random streams are left out: two worlds with the same fingerprint go on
    /// alike under somebody who decides what happens next, and who lets no time pass.
    pub fn fingerprint(&self) -> u64 {
        let mut digest = Digest::default();
        self.machines().fingerprint(&mut digest);
        self.fingerprint_after(digest)
    }
}

impl AnyWorld {
    /// The fingerprint, from that of the nodes.
    fn fingerprint_after(&self, mut digest: Digest) -> u64 {
        for writing in &self.writing {
            digest.word(u64::from(writing.node.0));
        }
        for process in self.core.processes.iter() {
            digest.word(process.status as u64);
        }
        for client in &self.clients {
            (client.serial, client.target).hash(&mut digest);
            (client.pending.as_ref().map(|pending| pending.redirects), client.queue.len()).hash(&mut digest);
            if let Some(pending) = &client.pending {
                pending.op.fold(&mut digest);
            }
            for (op, target) in &client.queue {
                op.fold(&mut digest);
                target.hash(&mut digest);
            }
        }
        let flights = self.flights.iter().map(fingerprint_of).fold(0_u64, u64::wrapping_add);
        digest.word(flights);
        for finding in self.core.findings.iter() {
            digest.word(u64::from(finding.property));
        }
        digest.finish()
    }
}

/// A hash of a message in flight: the same for two that nobody could tell apart.
fn fingerprint_of(flight: &Flight) -> u64 {
    let mut digest = Digest::default();
    let is_doomed = matches!(flight.fate, Fate::Doomed { .. });
    (flight.from, flight.to, is_doomed).hash(&mut digest);
    match &flight.body {
        Body::Peer { .. } => {}
        Body::Request { serial, .. } => (flight.from, serial).hash(&mut digest),
        Body::Response { serial, .. } => serial.hash(&mut digest),
    }
    flight.body.fold(&mut digest);
    digest.finish()
}

impl Flight {
    /// The same for two messages that nobody could tell apart.
    pub fn fingerprint(&self) -> u64 {
        fingerprint_of(self)
    }
}
