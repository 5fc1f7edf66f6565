//! The RPCs of the paper's Figures 2 and 13, each as a request and a reply.

use super::snapshot::Chunk;
use consistory_kernel::{Fingerprint, Meter};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::raft::log::{Position, RaftEntry};
use consistory_protocol_api::blocks::raft::rules::AppendResult;
use consistory_protocol_api::message_style::MessageStyle;
use consistory_scene::Shape;
use std::rc::Rc;

/// A message between servers. The sender is `candidateId`, `leaderId` or the responding server.
///
/// Sizes on the wire, in bytes: 20 for the frame, 4 per number and 24 per entry.
#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "raft", extra_style = HEARTBEAT)]
#[message(measure = Self::measure_shared, fingerprint = Self::fingerprint_replaced)]
pub enum Message {
    /// `RequestVote` RPC.
    #[message(filled('V', Square), bytes = 32)]
    RequestVote {
        /// The candidate's term.
        term: u32,
        /// `lastLogIndex` and `lastLogTerm`.
        last: Position,
    },
    /// Results of `RequestVote`.
    #[message(hollow('V', Square), name = "RequestVoteReply", bytes = 25, positive = *granted)]
    Vote {
        /// The voter's `currentTerm`.
        term: u32,
        /// `voteGranted`.
        granted: bool,
    },
    /// `AppendEntries` RPC; without entries it is a heartbeat.
    #[message(filled('A', Circle), says = "raft.says.append")]
    #[message(bytes = 36 + 24 * entries.len(), periodic = entries.is_empty())]
    AppendEntries {
        /// The leader's term.
        term: u32,
        /// `prevLogIndex` and `prevLogTerm`.
        previous: Position,
        /// `entries[]`.
        entries: Vec<Rc<RaftEntry>>,
        /// `leaderCommit`.
        commit: u32,
    },
    /// Results of `AppendEntries`.
    #[message(hollow('A', Circle), name = "AppendEntriesReply", bytes = 33)]
    #[message(positive = matches!(outcome, AppendResult::Accepted { .. }))]
    Appended {
        /// The follower's `currentTerm`.
        term: u32,
        /// `success`, with the details that the leader needs to update its progress.
        outcome: AppendResult,
    },
    /// `InstallSnapshot` RPC.
    #[message(filled('S', Diamond), says = "raft.says.install", bytes = chunk.data.bytes().saturating_add(37))]
    InstallSnapshot {
        /// The leader's term.
        term: u32,
        /// One chunk of the leader's snapshot.
        chunk: Rc<Chunk>,
    },
    /// Results of `InstallSnapshot`.
    #[message(hollow('S', Diamond), name = "InstallSnapshotReply", bytes = 33)]
    Installed {
        /// The follower's `currentTerm`.
        term: u32,
        /// The `lastIncludedIndex` of the request.
        index: u32,
        /// The offset that the follower needs next, or `None` once it has the whole snapshot.
        wanted: Option<u32>,
    },
}

/// An `AppendEntries` without entries.
pub(super) const HEARTBEAT: MessageStyle =
    MessageStyle::filled("AppendEntries", 'H', Shape::Circle, "raft.says.heartbeat");

impl Message {
    /// Counts the message's memory. Entries belong to the logs, and a chunk's lists to the leader's snapshot.
    fn measure_shared(&self, meter: &mut Meter) {
        match self {
            Self::AppendEntries { entries, .. } => meter.add_references(entries),
            Self::InstallSnapshot { chunk, .. } => chunk.measure(meter),
            Self::RequestVote { .. } | Self::Vote { .. } | Self::Appended { .. } | Self::Installed { .. } => {}
        }
    }

    /// Adds the entries that a snapshot replaces, which become the receiver's log and so decide the monitor's verdicts.
    fn fingerprint_replaced(&self, fingerprint: &mut Fingerprint) {
        if let Self::InstallSnapshot { chunk, .. } = self {
            fingerprint.add(&chunk.replaced.0);
        }
    }

    /// Returns the sender's term.
    pub(crate) fn term(&self) -> u32 {
        match self {
            Self::RequestVote { term, .. }
            | Self::Vote { term, .. }
            | Self::AppendEntries { term, .. }
            | Self::Appended { term, .. }
            | Self::InstallSnapshot { term, .. }
            | Self::Installed { term, .. } => *term,
        }
    }
}
