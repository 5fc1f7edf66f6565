//! Code shared by the atomic commit protocols: everything about a transaction except how it is decided.
//!
//! A transaction reads and writes keys at several participants. Before it can commit, each participant executes its
//! part under strict two-phase locking (Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in
//! Database Systems", 1987, chapters 2 and 3).
//!
//! - [`op`] defines client transactions, and [`placement`] maps keys to participants.
//! - [`store`] is a participant's database, with locks and before-images; [`log`] is its write-ahead log.
//! - [`site`] holds the state common to all nodes, and [`site::CommitProtocol`], which each protocol implements.
//! - [`work`] runs the execution phase, whose state is in [`execution`].
//! - [`outbox`] sends a round of messages one at a time.
//! - [`checker`] checks the common properties: the book's AC1 to AC5, and strictness. `oracle` checks a finished
//!   run by what its clients saw.
//! - [`costs`] counts messages, forced writes and message delays, for comparison with the papers' formulas.
//! - [`spec`], [`view`] and [`why`] provide the shared metadata, rendering and decisions, and `diagram` the
//!   shared parts of the main view.
//! - `members` defines the trait members that are identical in all the protocols.

pub(crate) mod checker;
pub(crate) mod costs;
pub(crate) mod diagram;
pub(crate) mod execution;
#[cfg(test)]
pub(crate) mod harness;
pub(crate) mod log;
pub(crate) mod members;
pub(crate) mod notes;
pub(crate) mod op;
pub(crate) mod oracle;
pub(crate) mod outbox;
pub(crate) mod placement;
pub(crate) mod site;
pub(crate) mod spec;
pub(crate) mod store;
#[cfg(test)]
mod tests;
pub(crate) mod view;
pub(crate) mod why;
pub(crate) mod work;

use consistory_kernel::{Fact, ProcessId};
use consistory_scene::{Arg, IntoArg};

/// The node of the transaction manager (TM), also called the coordinator.
pub(crate) const MANAGER: ProcessId = ProcessId(0);

/// A unique transaction id: a client operation, and the incarnation of the node that executes it.
///
/// A node that restarts and has forgotten an operation executes a retried request as a new transaction, because the
/// participants may already know the first one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct TxnId {
    pub client: ProcessId,
    /// The client's sequence number for the operation, from 1.
    pub serial: u32,
    /// The incarnation (boot count) of the executing node, from 1.
    pub attempt: u32,
    /// The client's number, from 1. Used only for the display name.
    number: u16,
}

impl TxnId {
    /// Creates the id of a client operation, executed by a node in incarnation `attempt`, in a cluster of `nodes`
    /// nodes.
    pub(crate) fn new(nodes: u16, client: ProcessId, serial: u32, attempt: u32) -> Self {
        Self { client, serial, attempt, number: client.0.saturating_sub(nodes).saturating_add(1) }
    }

    /// Returns the display name: `T1.3` is the first client's third operation. The second and third incarnations add
    /// one and two primes; later ones add their number.
    pub(crate) fn name(self) -> String {
        let Self { serial, attempt, number, .. } = self;
        match attempt {
            0 | 1 => format!("T{number}.{serial}"),
            2 => format!("T{number}.{serial}'"),
            3 => format!("T{number}.{serial}''"),
            more => format!("T{number}.{serial}#{more}"),
        }
    }

    /// Returns the name as a note fact, truncated to eight bytes.
    pub(crate) fn fact(self) -> Fact {
        let mut name = [0; 8];
        for (index, byte) in name.iter_mut().zip(self.name().bytes()) {
            *index = byte;
        }
        Fact::Name(name)
    }

    /// Returns the name as an argument of a translated text.
    pub(crate) fn arg(self) -> Arg {
        Arg::Plain(self.name())
    }

    /// Returns a sort key that increases with each transaction of the same client.
    pub(crate) fn order(self) -> (u32, u32) {
        (self.serial, self.attempt)
    }
}

/// The decision on a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum TxnOutcome {
    /// The transaction takes effect at every participant.
    Commit,
    /// The transaction takes effect at no participant.
    Abort,
}

impl TxnOutcome {
    /// Returns the translation key of its name.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Commit => "transaction.outcome.commit",
            Self::Abort => "transaction.outcome.abort",
        }
    }

    /// Returns its name as a fact of a note or a trace.
    pub(crate) fn fact(self) -> Fact {
        Fact::Word(self.word())
    }
}

impl IntoArg for TxnOutcome {
    fn into_arg(self) -> Arg {
        Arg::Word(self.word())
    }
}

/// A participant's response to the prepare request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Vote {
    /// The participant can commit, and will follow the decision.
    Yes,
    /// The participant has aborted.
    No,
    /// The participant has only read, has released its locks, and does not need the decision (Mohan, Lindsay and
    /// Obermarck 1986).
    ReadOnly,
}

impl Vote {
    /// Returns the translation key of its name.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Yes => "transaction.vote.yes",
            Self::No => "transaction.vote.no",
            Self::ReadOnly => "transaction.vote.read_only",
        }
    }
}

/// A participant, and the incarnation in which it executed its part. It must not vote yes for work lost in a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Member {
    pub id: ProcessId,
    /// The participant's incarnation (boot count).
    pub life: u32,
}

/// Configures a node before its first boot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Directive {
    /// The node votes no on the first transaction that it is asked to prepare.
    VoteNo,
}

pub(crate) fn fact(txn: TxnId) -> (&'static str, Fact) {
    ("txn", txn.fact())
}

/// Returns a count as a named fact of a note.
pub(crate) fn number(name: &'static str, count: impl TryInto<i64>) -> (&'static str, Fact) {
    (name, Fact::count(count))
}
