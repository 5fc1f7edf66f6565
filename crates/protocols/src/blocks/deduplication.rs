//! What keeps a node from doing a client's write twice.

use consistory_kernel::ProcessId;

/// For each client, its last write that a node has done, so that a copy of the request does nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Served(Vec<(ProcessId, u32)>);

impl Served {
    /// The number of that write; 0 before the first.
    pub fn last(&self, client: ProcessId) -> u32 {
        self.0.iter().find(|(known, _)| *known == client).map_or(0, |(_, serial)| *serial)
    }

    /// A write is done.
    pub fn remember(&mut self, client: ProcessId, serial: u32) {
        match self.0.iter_mut().find(|(known, _)| *known == client) {
            Some((_, last)) => *last = serial,
            None => self.0.push((client, serial)),
        }
    }
}
