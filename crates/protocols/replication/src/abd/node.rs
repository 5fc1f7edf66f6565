//! A replica's state, and its handlers for coordinators' requests.

use super::message::{Cause, Message, Round, Version};
use super::{Abd, Cx, Directive, Mutant, Timer, why};
use consistory_kernel::{Event, Fact, Map, NodeSet, ProcessId, Storage, trace};
use consistory_protocol_api::blocks::applied_log::ReceivedRequest;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::decisions::because;
use core::hash::{Hash, Hasher};

/// The state that survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    /// The replica's copy of each register that it has stored.
    pub registers: Map<Key, Version>,
    /// The highest tag number that this replica has used as a writer, across all registers.
    pub number: u32,
    /// The node's incarnation (boot count).
    pub life: u32,
    /// Each client's last write that this replica tagged, with its number. Detects a duplicate request after a restart.
    pub numbered: Map<ProcessId, (ClientRequest, u32)>,
}

/// A forced write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Write {
    /// Starts a new incarnation.
    Boot,
    /// Records that the writer has used a tag number.
    Number(NumberedWrite),
    /// Replaces the replica's copy of a register.
    Store { key: Key, version: Version },
}

/// A client's write and the tag number assigned to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct NumberedWrite {
    pub number: u32,
    pub asked: ClientRequest,
}

impl Hash for NumberedWrite {
    /// Skips the request, which the run's digest already covers through the messages.
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.number.hash(state);
    }
}

impl Storage for Durable {
    type Write = Write;
    type Directive = Directive;

    fn write(&mut self, write: &Write) {
        match *write {
            Write::Boot => self.life += 1,
            Write::Number(NumberedWrite { number, asked }) => {
                self.number = number;
                self.numbered.insert(asked.client, (asked, number));
            }
            Write::Store { key, version } => {
                self.registers.insert(key, version);
            }
        }
    }

    fn prepare(&mut self, directive: &Directive) {
        let Directive { key, version } = *directive;
        self.registers.insert(key, version);
        self.number = self.number.max(version.tag.number);
    }
}

impl Durable {
    /// Returns the replica's copy of a register.
    pub(crate) fn version(&self, key: Key) -> Version {
        self.registers.get(&key).copied().unwrap_or(Version::INITIAL)
    }
}

/// A running replica: an in-memory copy of its durable state, and its volatile state.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    /// The in-memory copy of the durable state.
    pub durable: Durable,
    /// The operations that this replica coordinates, by client.
    pub running: Map<ProcessId, Operation>,
    /// The sequence number and reply of each client's last completed operation.
    pub answered: Map<ProcessId, (u32, Reply)>,
    /// The operation that the last step completed.
    pub completed: Option<Completed>,
    /// Whether the last step stored a new version from a read's write-back.
    pub repaired: bool,
    /// The number of phases started in this incarnation.
    pub(super) phases: u32,
}

pub(crate) type ClientRequest = ReceivedRequest<Op>;

/// An operation in progress at its coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Operation {
    pub asked: ClientRequest,
    /// The id of the current phase, which responses repeat.
    pub round: Round,
    pub phase: Phase,
    /// The replicas that have responded in this phase, including the coordinator.
    pub answered: NodeSet,
}

/// The phases of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// Waits for the versions of a majority.
    Query {
        /// The version with the greatest tag so far.
        greatest: Version,
        /// Whether all responses so far have the same tag.
        agreed: bool,
    },
    /// Waits until a majority has stored this version or a newer one.
    Update {
        /// The version written, or written back by a read.
        version: Version,
    },
}

/// An operation that its coordinator has just completed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Completed {
    pub asked: ClientRequest,
    /// The version read or written.
    pub version: Version,
}

impl Node {
    /// Boots from stable storage. Operations in progress before the crash are lost, and their clients get no reply.
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let mut durable = durable.clone();
        if cx.has_mutant(Mutant::ForgetNumber) {
            durable.number = 0;
        }
        trace!(cx, "start");
        trace!(cx, "load-used", durable.number);
        cx.apply_and_persist(&mut durable, Write::Boot);
        Self { durable, running: Map::new(), answered: Map::new(), completed: None, repaired: false, phases: 0 }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Abd>) {
        self.completed = None;
        self.repaired = false;
        match event {
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(Timer::Retry(client)) => self.on_retry(cx, client),
            Event::Client(request) => self.on_request(cx, &request),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        match message {
            Message::Query { round, key } => {
                let version = self.durable.version(key);
                trace!(cx, "on-query", from);
                trace!(cx, "send-version", version.tag.number, version.tag.writer, version.value);
                cx.send(from, Message::QueryReply { round, key, version });
            }
            Message::QueryReply { round, version, .. } => self.on_query_reply(cx, from, round, version),
            Message::Update { round, key, version, cause } => {
                trace!(cx, "on-update", from);
                self.on_update(cx, from, key, version, cause);
                trace!(cx, "acknowledge");
                // Whether the version was stored or superseded, this replica never reports an older one again.
                cx.send(from, Message::UpdateReply { round });
            }
            Message::UpdateReply { round } => self.on_update_reply(cx, from, round),
        }
    }

    /// Stores a coordinator's version unless the local copy has a greater tag. Equal tags mean equal versions.
    fn on_update(&mut self, cx: &mut Cx<'_>, from: ProcessId, key: Key, version: Version, cause: Cause) {
        let held = self.durable.version(key);
        let is_taken = self.store(cx, key, version);
        if version.tag != held.tag {
            because(cx, || why::compares(key, held, version, is_taken));
        }
        if is_taken {
            self.repaired = cause == Cause::Read;
            let stored = match cause {
                Cause::Write | Cause::Read if version.tag < held.tag => "abd.stored_older",
                Cause::Write => "abd.stored",
                Cause::Read => "abd.written_back",
            };
            cx.note(stored, &version_facts(("from", Fact::Process(from)), key, version));
        } else if version.tag < held.tag {
            let [from, key, _, number, writer] = version_facts(("from", Fact::Process(from)), key, version);
            let own = ("own", Fact::count(held.tag.number));
            let own_writer = ("own_writer", Fact::Process(held.tag.writer));
            cx.note("abd.kept", &[from, key, number, writer, own, own_writer]);
        }
    }

    /// Persists a version if its tag is greater than that of the local copy. Returns whether it did.
    pub(super) fn store(&mut self, cx: &mut Cx<'_>, key: Key, version: Version) -> bool {
        let held = self.durable.version(key).tag;
        trace!(cx, "store");
        trace!(cx, "compare-tags", version.tag.number, version.tag.writer, held.number, held.writer);
        let is_taken = version.tag > held || version.tag < held && cx.has_mutant(Mutant::AcceptOlder);
        if is_taken {
            trace!(cx, "replace", version.value);
            cx.apply_and_persist(&mut self.durable, Write::Store { key, version });
        }
        is_taken
    }

    /// Returns the quorum size: a majority of the replicas.
    pub(super) fn quorum(cx: &Cx<'_>) -> u32 {
        Self::quorum_of(cx.node_count(), cx.has_mutant(Mutant::SmallQuorum)).into()
    }

    /// Returns the quorum size among `replicas`, with or without [`Mutant::SmallQuorum`].
    pub(super) fn quorum_of(replicas: u16, is_small: bool) -> u16 {
        if is_small { (replicas / 2).max(1) } else { replicas / 2 + 1 }
    }

    /// Returns whether this replica coordinates an operation in its query phase.
    pub(crate) fn is_querying(&self) -> bool {
        self.running.values().any(|operation| matches!(operation.phase, Phase::Query { .. }))
    }

    /// Returns whether this replica coordinates an operation in its update phase.
    pub(crate) fn is_updating(&self) -> bool {
        self.running.values().any(|operation| matches!(operation.phase, Phase::Update { .. }))
    }
}

/// Returns the facts of a note: `about`, followed by the key and the version.
pub(super) fn version_facts(about: (&'static str, Fact), key: Key, version: Version) -> [(&'static str, Fact); 5] {
    [
        about,
        ("key", key.fact()),
        ("value", version.value.map_or(Fact::Word("abd.nothing"), Fact::Number)),
        ("number", Fact::count(version.tag.number)),
        ("writer", Fact::Process(version.tag.writer)),
    ]
}
