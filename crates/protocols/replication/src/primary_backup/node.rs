//! A node's state and event dispatch.

use super::attempts::Attempts;
use super::log::{Epoch, Log, LogEntry, Position};
use super::message::Message;
use super::{Cx, Directive, PrimaryBackup, Timer, why};
use consistory_kernel::{Event, Fact, MS, MarkKind, ProcessId, Storage, Time, trace};
use consistory_protocol_api::blocks::kv::Store;
use consistory_protocol_api::blocks::raft::log::Command;
use consistory_protocol_api::decisions::because;
use core::hash::{Hash, Hasher};

/// The failure detection timeout under manual failover: one day, in microseconds. The timer is armed anyway so that an
/// operator can fire it.
const MANUAL_FAILOVER_TIMEOUT: Time = 86_400_000 * MS;

/// The state that survives a crash.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Durable {
    /// The node's current epoch. Lower epochs are rejected.
    pub epoch: Epoch,
    /// Whether the epoch's node is known to have become primary.
    pub in_office: bool,
    pub log: Log,
    /// The longest lease that this node may have granted and that may still be valid, in microseconds. `None` before
    /// the first boot.
    pub lease: Option<Time>,
}

impl Default for Durable {
    /// An empty disk starts in the boot epoch.
    fn default() -> Self {
        Self { epoch: Epoch::BOOT, in_office: true, log: Log::default(), lease: None }
    }
}

/// A forced write to stable storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Write {
    /// A change to the epoch or the log.
    Log(LogWrite),
    /// The longest lease that may be valid from now on, in microseconds.
    Lease(Time),
}

impl Hash for Write {
    /// Skips the lease length, which follows from the messages and parameters that the run's digest already covers.
    fn hash<H: Hasher>(&self, state: &mut H) {
        if let Self::Log(write) = self {
            write.hash(state);
        }
    }
}

/// A forced write of the replicated state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum LogWrite {
    /// Records a new epoch, or that the current one now has a primary.
    Epoch {
        epoch: Epoch,
        /// Whether the epoch's node has become primary.
        in_office: bool,
    },
    Append(LogEntry),
    /// Removes an entry and all that follow it.
    Truncate {
        /// The first index to remove.
        from: u32,
    },
}

impl Storage for Durable {
    type Write = Write;
    type Directive = Directive;

    fn write(&mut self, write: &Write) {
        match *write {
            Write::Log(LogWrite::Epoch { epoch, in_office }) => (self.epoch, self.in_office) = (epoch, in_office),
            Write::Log(LogWrite::Append(entry)) => self.log.append(entry),
            Write::Log(LogWrite::Truncate { from }) => self.log.truncate_from(from),
            Write::Lease(time) => self.lease = Some(time),
        }
    }

    fn prepare(&mut self, directive: &Directive) {
        let Directive::Log(rounds) = directive;
        for round in rounds {
            let epoch = Epoch { round: *round, node: ProcessId(0) };
            self.log.append(LogEntry { epoch, command: Command::NoOp });
            self.epoch = self.epoch.max(epoch);
        }
    }
}

/// A running node: an in-memory copy of its durable state, and its volatile state.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    /// The in-memory copy of the durable state.
    pub durable: Durable,
    /// Backup, candidate or primary.
    pub role: Role,
    /// The primary as far as this node knows, to which it redirects clients.
    pub primary: Option<ProcessId>,
    /// The commit index: the highest index known to be stored by enough backups to be acknowledged.
    pub acknowledged: u32,
    /// The highest index applied to the store. A primary applies acknowledged entries; a backup applies all that it
    /// has.
    pub applied: u32,
    /// The state machine.
    pub store: Store,
    /// The expiry, on the local clock, of the leases that this node has granted. It cannot be fenced before then.
    pub promised_until: Time,
    /// The number of reads served since boot, for the monitor.
    pub reads: u32,
    /// The local clock at the last step. The monitor checks leases only while all clocks agree.
    pub clock: Time,
}

/// A node's role in its epoch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Role {
    /// Stores the entries that the primary ships.
    Backup,
    /// Fences the others in order to become primary.
    Candidate {
        /// The end of the log of each fenced node, by node index. The candidate's own slot is unused.
        answers: Vec<Option<Position>>,
    },
    /// Serves the clients.
    Primary {
        /// The index of the no-op entry that starts its term, or 0 if there is none. Reads wait until it is
        /// acknowledged.
        since: u32,
        /// The replication progress of each node, by node index. The primary's own slot is unused.
        peers: Vec<Progress>,
    },
}

/// A backup's replication progress, as known to the primary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Progress {
    /// The next index to ship. Entries in flight count as shipped; a backup that misses some reports a mismatch.
    pub next: u32,
    /// The highest index known to be on the backup's disk.
    pub stored: u32,
    /// The expiry of the lease that the backup has granted, on the primary's clock.
    pub granted: Time,
    /// The sequence numbers of the messages sent to the backup.
    pub attempts: Attempts,
}

impl Node {
    /// Boots from stable storage. A primary or candidate resumes its role: no other node can have that role in its
    /// epoch, and a higher epoch deposes it as it would have before the crash.
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let Durable { epoch, in_office, .. } = *durable;
        let mut node = Self {
            durable: durable.clone(),
            role: Role::Backup,
            primary: in_office.then_some(epoch.node),
            acknowledged: 0,
            applied: 0,
            store: Store::default(),
            promised_until: 0,
            reads: 0,
            clock: cx.now(),
        };
        trace!(cx, "start", epoch.round, epoch.node);
        cx.report_epoch(u64::from(epoch.round));
        node.apply_received();
        let lease = cx.config().lease_length();
        if node.durable.lease.is_none() {
            node.persist_lease(cx, lease);
        }
        if epoch.node == cx.me() && in_office {
            // A primary has granted no lease.
            node.resume_primary(cx);
            return node;
        }
        // Before the crash it may have granted a lease longer than the configured one.
        let longest = node.durable.lease.unwrap_or(0).max(lease);
        node.promised_until = node.clock.saturating_add(longest);
        trace!(cx, "restore-promise", Fact::Time(node.promised_until));
        if epoch.node == cx.me() {
            node.resume_candidacy(cx);
        } else {
            because(cx, || why::role(&node, "primary-backup.why.starts.backup"));
            Self::wait_for_primary(cx);
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<PrimaryBackup>) {
        self.clock = cx.now();
        match event {
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(Timer::Suspect) => self.on_suspect(cx),
            Event::Timer(Timer::Heartbeat) => self.on_heartbeat(cx),
            Event::Timer(Timer::FenceRetry) => self.fence(cx),
            Event::Client(request) => self.on_request(cx, &request),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        match message {
            Message::Replicate(shipped) => self.on_replicate(cx, from, &shipped),
            Message::Stored { epoch, outcome, granted, attempt } => {
                self.on_stored(cx, (from, attempt), epoch, outcome, granted);
            }
            Message::Fence { epoch, last, next } => self.on_fence(cx, from, epoch, last, next),
            Message::Fenced { epoch, answer } => self.on_fenced(cx, from, epoch, &answer),
        }
    }

    /// Restarts the failure detection timer.
    pub(super) fn wait_for_primary(cx: &mut Cx<'_>) {
        let config = cx.config();
        let (low, high) =
            if config.automatic { config.suspect_after } else { (MANUAL_FAILOVER_TIMEOUT, MANUAL_FAILOVER_TIMEOUT) };
        cx.set_timer(Timer::Suspect, low..=high);
    }

    /// Steps down if this node is a primary or candidate, and waits for a primary.
    pub(super) fn become_backup(&mut self, cx: &mut Cx<'_>, cause: ProcessId) {
        let facts = [("epoch", Fact::count(self.durable.epoch.round)), ("because", Fact::Process(cause))];
        if !self.is_backup() {
            because(cx, || why::steps_down(cx, self, cause));
        }
        match core::mem::replace(&mut self.role, Role::Backup) {
            Role::Backup => {}
            Role::Candidate { .. } => {
                cx.cancel_timer(Timer::FenceRetry);
                cx.note("primary-backup.gave_in", &facts);
            }
            Role::Primary { .. } => {
                cx.cancel_timer(Timer::Heartbeat);
                cx.mark(MarkKind::Milestone, "primary-backup.stepped_down", &facts);
                self.apply_received();
            }
        }
        Self::wait_for_primary(cx);
    }

    /// Moves to an epoch, and persists it before this step sends anything.
    pub(super) fn set_epoch(&mut self, cx: &mut Cx<'_>, epoch: Epoch, in_office: bool) {
        self.write_log(cx, LogWrite::Epoch { epoch, in_office });
        cx.report_epoch(u64::from(epoch.round));
    }

    /// Applies a log write, and persists it before this step sends anything.
    pub(super) fn write_log(&mut self, cx: &mut Cx<'_>, write: LogWrite) {
        cx.apply_and_persist(&mut self.durable, Write::Log(write));
    }

    /// Appends entries after index `after`. Conflicting entries are rolled back.
    pub(super) fn append_entries(&mut self, cx: &mut Cx<'_>, source: ProcessId, after: u32, entries: &[LogEntry]) {
        let mut first = None;
        for (index, entry) in (after + 1..).zip(entries) {
            match self.durable.log.epoch(index) {
                Some(epoch) if epoch == entry.epoch => continue,
                Some(_) => self.roll_back(cx, index, source, entries),
                None => {}
            }
            self.write_log(cx, LogWrite::Append(*entry));
            first.get_or_insert(index);
        }
        if let Some(first) = first {
            because(cx, || why::stores(self, source, first));
        }
    }

    /// Removes the entry at `index` and all that follow it, and rebuilds the store from the remaining entries.
    fn roll_back(&mut self, cx: &mut Cx<'_>, index: u32, source: ProcessId, entries: &[LogEntry]) {
        trace!(cx, "roll-back", index);
        for removed in index..=self.durable.log.last_index() {
            because(cx, || why::rolls_back(self, removed, source, entries));
        }
        let removed = (self.durable.log.last_index() + 1).saturating_sub(index);
        let facts =
            [("entries", Fact::count(removed)), ("index", Fact::count(index)), ("source", Fact::Process(source))];
        cx.mark(MarkKind::Milestone, "primary-backup.rolled_back", &facts);
        self.write_log(cx, LogWrite::Truncate { from: index });
        let last_kept = index.saturating_sub(1);
        self.acknowledged = self.acknowledged.min(last_kept);
        if self.applied > last_kept {
            self.store = Store::default();
            self.applied = 0;
            self.apply_received();
        }
    }

    /// Applies the whole log, acknowledged or not. A backup does this on receipt, and every node at boot.
    pub(super) fn apply_received(&mut self) {
        while self.applied < self.durable.log.last_index() {
            self.applied += 1;
            let Some(entry) = self.durable.log.entry(self.applied) else { return };
            if let Command::Client { client, serial, op } = entry.command {
                self.store.apply(client, serial, op);
            }
        }
    }

    pub(crate) fn epoch(&self) -> Epoch {
        self.durable.epoch
    }

    /// Returns whether this node believes that it is the primary.
    pub(crate) fn is_primary(&self) -> bool {
        matches!(self.role, Role::Primary { .. })
    }

    /// Returns the replication progress of each node, or none if this node is not a primary.
    pub(super) fn peers(&self) -> &[Progress] {
        if let Role::Primary { peers, .. } = &self.role { peers } else { &[] }
    }

    pub(crate) fn is_backup(&self) -> bool {
        matches!(self.role, Role::Backup)
    }
}

/// Returns the `primary` fact of a note.
pub(super) fn primary_fact(primary: Option<ProcessId>) -> (&'static str, Fact) {
    ("primary", primary.map_or(Fact::Word("primary-backup.nobody"), Fact::Process))
}
