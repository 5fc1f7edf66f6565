//! Recognises a run that makes no progress because its timeouts are too short. Backoff would get such a run going
//! again.
//!
//! A timeout alone proves nothing, since faults cause timeouts too. A timeout is known to be "premature" when the
//! awaited response arrives after it.

use super::Spanner;
use super::layout::Shard;
use super::message::{ReadId, TxnId};
use super::node::Report;
use consistory_kernel::{Map, Observation, ProcessId};
use consistory_protocol_api::blocks::statistics::push_bounded;
use std::collections::VecDeque;

/// A stall is this many premature timeouts without a success. One is not enough, since a single delayed message can
/// cause it.
const PREMATURE_MIN: u32 = 2;

/// The greatest number of unanswered timeouts that are remembered for each [`Subject`].
const UNANSWERED_MAX: usize = 32;

/// A response that a server waits for, and that can time out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Wait {
    /// A response to one attempt of a read-write transaction.
    Attempt(TxnId),
    /// A response to a read.
    Read(ReadId),
    /// The votes in this term. A candidate waits for the votes that elect it, and a leader waits for the votes that
    /// grant it a lease.
    Term(u32),
}

/// What can stall.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Subject {
    Shard(Shard),
    Client(ProcessId),
}

#[derive(Clone, Debug, Default)]
struct Timeouts {
    /// The term of a shard's last lease, or the serial number of a client's last successful transaction.
    last_success: u32,
    /// The waits that have timed out since the last success, and whose responses have not arrived yet. Each wait is
    /// paired with the server that was waiting.
    unanswered: VecDeque<(ProcessId, Wait)>,
    /// The number of premature timeouts since the last success.
    premature: u32,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Stalls(Map<Subject, Timeouts>);

impl Wait {
    /// Returns who stalls if this wait keeps timing out, and the wait's term or serial number. `shard` is the waiting
    /// server's shard.
    fn subject_and_number(self, shard: Shard) -> (Subject, u32) {
        match self {
            Self::Attempt(TxnId { client, serial, .. }) | Self::Read(ReadId { client, serial, .. }) => {
                (Subject::Client(client), serial)
            }
            Self::Term(term) => (Subject::Shard(shard), term),
        }
    }
}

impl Stalls {
    pub(super) fn observe(&mut self, observation: &Observation<'_, Spanner>) {
        let Some(node) = observation.node() else { return };
        // The server that has just taken a step.
        let server = observation.changed;
        if node.has_lease() {
            self.succeed(Subject::Shard(node.shard), node.durable.term);
        }
        for report in &node.reports.0 {
            match *report {
                Report::TimedOut(wait) => self.time_out(server, node.shard, wait),
                Report::LateResponse(wait) => self.record_late_response(server, node.shard, wait),
                Report::Succeeded { client, serial } => self.succeed(Subject::Client(client), serial),
                _ => {}
            }
        }
    }

    /// Returns the shards and the clients that are stalled.
    pub(super) fn subjects(&self) -> impl Iterator<Item = Subject> {
        self.0.iter().filter(|(_, timeouts)| timeouts.premature >= PREMATURE_MIN).map(|(subject, _)| *subject)
    }

    fn time_out(&mut self, server: ProcessId, shard: Shard, wait: Wait) {
        let (subject, number) = wait.subject_and_number(shard);
        let timeouts = self.0.entry(subject).or_default();
        // Ignore the timeout of a term or a transaction that is no later than the last success.
        if number <= timeouts.last_success {
            return;
        }
        push_bounded(&mut timeouts.unanswered, UNANSWERED_MAX, (server, wait));
    }

    fn record_late_response(&mut self, server: ProcessId, shard: Shard, wait: Wait) {
        let (subject, _) = wait.subject_and_number(shard);
        if let Some(timeouts) = self.0.get_mut(&subject)
            && let Some(index) = timeouts.unanswered.iter().position(|unanswered| *unanswered == (server, wait))
        {
            timeouts.unanswered.remove(index);
            timeouts.premature += 1;
        }
    }

    fn succeed(&mut self, subject: Subject, number: u32) {
        let timeouts = self.0.entry(subject).or_default();
        if number > timeouts.last_success {
            *timeouts = Timeouts { last_success: number, ..Timeouts::default() };
        }
    }
}
