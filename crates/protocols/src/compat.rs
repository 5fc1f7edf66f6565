//! Paths of earlier releases. They stay so that programs written against a release keep compiling; use the new ones.

mod constants;

pub(crate) use constants::released_names;

use crate::Property;
use consistory_kernel::{AnyWorld, FaultsSeen, ProcessId};

pub use crate::blocks::{chart, counter, kv, register, versions};
pub use crate::compute::{checkpoints, map_reduce};
pub use crate::consensus::{majority_vote, raft};
pub use crate::convergence::{crdt_counter, crdt_register, data_sync};
pub use crate::membership::{election, heartbeats, leases, swim};
pub use crate::ordering::{broadcast, chandy_lamport, clocks};
pub use crate::partitioning::{chord, kademlia, load_balancing, placement};
pub use crate::replication::{chain_replication, chunk_store};
pub use crate::transactions::saga;
pub use crate::{
    AnyInspector as AnyAnswers, ConsensusProperty as Part, DynInspector as Explained, DynSpec as Shown,
    FailureModel as Bears, MetricInfo as Metric, Render as Picture, descriptors as kits,
};

/// A translation table without entries.
const NO_WORDS: consistory_words::Words =
    consistory_words::Words { en: consistory_words::Table(""), zh: consistory_words::Table("") };

/// What `consensus` held before it became a family.
pub(crate) mod consensus_root {
    pub use crate::consensus::single_value::*;
    pub use crate::consensus::single_value::{DecisionStatus as Standing, PropertyIds as Rules};
    #[doc(hidden)]
    impl Proposal {
        pub fn of_nobody(value: i64) -> Self {
            Self::unattributed(value)
        }
    }
    #[doc(hidden)]
    impl Consensus {
        pub fn has_ended(&self, up: impl Iterator<Item = bool>) -> bool {
            self.has_terminated(up)
        }
    }
}

/// Declares a module `$old` with the items of its successor, and the former names of those that were renamed.
macro_rules! moved {
    ($($old:ident = $parent:ident::$new:ident { $($item:ident as $alias:ident),* })*) => {
        $(pub mod $old { pub use crate::$parent::$new::{$($item as $alias,)* *}; })*
    };
}

moved! {
    stage = api::scene_builder { status_key as stopped, large_cluster_by as crowd_by }
    scenarios = api::scenarios { for_protocol as of }
    references = api::references { Reference as Work, resolve as cited, is_section as is_place }
    script = api::notation { latency_label as latency_shown, parse_latency_override as parse_own_latency }
    figures = api::metrics { LiveMetric as Counted, collect as of, widget as exhibit }
    looks = api::message_style { MessageStyle as MessageLook, StyledMessage as Looks, legend as messages }
    acknowledged = blocks::acknowledged_writes { AcknowledgedWrites as Acknowledged }
    applied = blocks::applied_log {
        Unhashed as Aside, ReceivedRequest as Heard, RequestLog as Asked, AppliedLog as Applied,
        Divergence as Difference
    }
    causality = blocks::causality { HybridClock as Hybrid, OriginLog as ByOrigin }
    hashing = blocks::hashing { HashRing as Circle, load_bound as bound }
    numbers = blocks::numbers { to_f64 as real, round_to_u64 as whole, saturating_u32 as small }
    served = blocks::deduplication { DedupTable as Served }
    staff = blocks::control_nodes { MissedHeartbeats as Silence, parse_server_percent as percent_of }
    replicated_log = blocks::replicated_log {
        MajorityQuorums as Majorities, quorum_text as sized, quorum_count_text as tally, running_text as running
    }
    measure = blocks::statistics { NodeBitSet as Members, TimeSeries as Series, Histogram as Tally }
    why = blocks::why {
        explanation as answer, node_text as about, has_mutant as is_off, PendingRequest as Waiting,
        pending_request as waiting, explain_pending as unanswered, comma_list as listed, armed_timer as armed,
        local_time as clock, obstacles_with_names as obstacles_by
    }
    picture = blocks::cards { LISTED_ENTRIES_MAX as LISTED, majority_progress as majority_dots }
    copies = blocks::replica_table { TITLE as HELD }
    logs = blocks::log_view { LogView as DrawnLog }
}

pub mod words {
    pub use crate::api::words::*;
    pub const LATER: consistory_words::Words = super::NO_WORDS;
}

#[doc(hidden)]
impl crate::Property {
    #[must_use]
    pub const fn of(self, part: crate::ConsensusProperty) -> Self {
        self.with_part(part)
    }
}
#[doc(hidden)]
impl crate::Names {
    pub fn of(groups: &[crate::Group]) -> Self {
        Self::from_groups(groups)
    }
}
#[doc(hidden)]
impl crate::AnySpec {
    pub fn answers(&self) -> &'static crate::AnyInspector {
        self.inspector()
    }
    pub fn order_form(&self, keyword: &str) -> Option<(&'static str, &'static str)> {
        self.command_form(keyword)
    }
    pub fn beyond(&'static self, world: &AnyWorld, property: &Property, faults: FaultsSeen) -> Option<&'static str> {
        self.caveat(world, property, faults)
    }
}
#[doc(hidden)]
impl applied::RequestLog {
    pub fn hear<Op: core::hash::Hash>(&mut self, request: &applied::ReceivedRequest<Op>) {
        self.record(request);
    }
}
#[doc(hidden)]
impl causality::VectorClock {
    pub fn of(&self, process: ProcessId) -> u32 {
        self.get(process)
    }
}
#[doc(hidden)]
impl chart::Chart {
    pub fn shown(self) -> consistory_scene::Widget {
        self.into_widget()
    }
}
#[doc(hidden)]
impl staff::MissedHeartbeats {
    pub fn end(&mut self, server: ProcessId) {
        self.reset(server);
    }
}
#[doc(hidden)]
impl hashing::HashRing {
    pub fn from(&self, position: u32) -> impl Iterator<Item = ProcessId> {
        self.successors(position)
    }
}
#[doc(hidden)]
impl measure::Histogram {
    pub fn sizes(&self) -> impl Iterator<Item = (u64, u64)> {
        self.buckets()
    }
}
#[doc(hidden)]
impl register::Reply {
    pub fn shown(&self, key: kv::Key) -> Option<consistory_scene::Text> {
        self.read_label(key)
    }
}
#[doc(hidden)]
impl versions::Versions {
    pub fn keep(&mut self, new: &versions::Version) -> bool {
        self.insert(new)
    }
    pub fn of(&self, key: kv::Key) -> impl Iterator<Item = &versions::Version> {
        self.for_key(key)
    }
}
#[doc(hidden)]
impl<P: consistory_kernel::Protocol> why::PendingRequest<'_, P> {
    pub fn patience(&self, key: &'static str) -> consistory_scene::Text {
        self.timeouts_text(key)
    }
}

pub mod raft_production {
    pub use crate::consensus::raft_production::storage as disk;
    pub use crate::consensus::raft_production::*;
    pub mod message {
        pub use crate::consensus::raft_production::message::{AppendArgs as Append, EchoContext as Beat, *};
    }
    pub mod node {
        pub use crate::consensus::raft_production::node::{LeaderState as Office, *};
        #[doc(hidden)]
        impl Node {
            pub fn office(&self) -> Option<&LeaderState> {
                self.leader_state()
            }
            pub fn is_trying(&self) -> bool {
                self.is_pre_candidate()
            }
        }
    }
}

pub mod paxos {
    pub use crate::consensus::paxos::*;
    pub mod node {
        pub use crate::consensus::paxos::node::{MonitorEvent as Did, *};
    }
    #[doc(hidden)]
    impl Config {
        pub fn usual() -> Self {
            Self::standard()
        }
    }
    #[doc(hidden)]
    impl roles::Roles {
        pub fn are_together(self) -> bool {
            self.are_colocated()
        }
        pub fn proposer_by_turn(self, turn: u32) -> consistory_kernel::ProcessId {
            self.nth_proposer(turn)
        }
    }
}

pub mod multi_paxos {
    pub use crate::consensus::multi_paxos::{InitialSlot as Given, *};
    pub mod node {
        pub use crate::consensus::multi_paxos::node::{LeaderState as Leading, MonitorEvent as Happening, *};
        #[doc(hidden)]
        impl Node {
            pub fn leading(&self) -> Option<&LeaderState> {
                self.leader_state()
            }
            pub fn stands(&self) -> Option<super::ballot::Ballot> {
                self.candidate_ballot()
            }
            pub fn leads(&self) -> Option<super::ballot::Ballot> {
                self.leader_ballot()
            }
        }
    }
    #[doc(hidden)]
    impl Config {
        pub fn usual() -> Self {
            Self::standard()
        }
    }
}

pub mod transaction {
    pub use crate::transactions::atomic_commit::*;
    pub mod costs {
        pub use crate::transactions::atomic_commit::costs::{CostTracker as Ledger, *};
    }
    pub mod execution {
        pub use crate::transactions::atomic_commit::execution::{RecentTxns as Past, *};
    }
    pub mod judge {
        pub use crate::transactions::atomic_commit::checker::{
            CheckedNode as Judged, Checker as Judge, MonitorEvent as Happened, TxnStatus as Standing, *,
        };
    }
    pub mod site {
        pub use crate::transactions::atomic_commit::site::{
            CommitProtocol as Commit, ExecutionConfig as Terms, ExecutionMessage as Errand, LogRecord as Logged,
            UndecidedTxn as Undecided, *,
        };
    }
    pub mod spec {
        pub use crate::transactions::atomic_commit::spec::{nodes_satisfy as some, *};
        pub const ANSWERS: consistory_words::Words = crate::compat::NO_WORDS;
    }
    pub mod view {
        pub use crate::transactions::atomic_commit::view::{
            CommitView as Shown, OUTBOX_TIMER_KEY as NEXT, RecordStyle as Look, RoleStyle as Role,
            cost_fields as costs, decision_label as learned, displayed_costs as spent, idle_tone as tone_at_rest,
            txn_state_field as of_txn, wait_fields as waits, *,
        };
    }
    pub mod why {
        pub use crate::transactions::atomic_commit::why::{
            explain_all_unvoted as all_works, explain_down as is_down, explain_entry as entry,
            explain_executing as executes, explain_node as of_node, explain_operation as of_operation,
            explain_unvoted as works, timer_text as at, txn_text as of_txn, *,
        };
    }
    pub mod work {
        pub use crate::transactions::atomic_commit::work::{abort_execution as withdraw, arm_timeout as wait_for, *};
    }
    #[doc(hidden)]
    impl execution::Execution {
        pub fn on_answer(&mut self, from: consistory_kernel::ProcessId, life: u32, reads: Vec<Option<i64>>) -> bool {
            self.on_response(from, life, reads)
        }
    }
    #[doc(hidden)]
    impl op::Reply {
        pub fn of(outcome: Outcome, reads: Vec<Option<i64>>) -> Self {
            Self::from_outcome(outcome, reads)
        }
    }
    #[doc(hidden)]
    impl<M> outbox::Outbox<M> {
        pub fn put(&mut self, to: consistory_kernel::ProcessId, message: M) -> bool {
            self.push(to, message)
        }
        pub fn take(&mut self) -> Option<(consistory_kernel::ProcessId, M)> {
            self.pop()
        }
    }
    #[doc(hidden)]
    impl site::ExecutionConfig {
        pub fn patience(&self, wait: site::Wait) -> consistory_kernel::Time {
            self.timeout(wait)
        }
    }
    #[doc(hidden)]
    impl why::Rules {
        pub const fn of(source: &'static str) -> Self {
            Self::with_source(source)
        }
    }
}

pub mod two_phase_commit {
    pub use crate::transactions::two_phase_commit::*;
    pub mod node {
        pub use crate::transactions::two_phase_commit::node::{
            CoordinatorTxn as Coordination, ParticipantTxn as Joined, *,
        };
    }
}

pub mod three_phase_commit {
    pub use crate::transactions::three_phase_commit::*;
    pub mod node {
        pub use crate::transactions::three_phase_commit::node::{CoordinatorState as Lead, SiteTxn as Part, *};
    }
    #[doc(hidden)]
    impl Config {
        pub fn suits(&self, nodes: u16, latency: &consistory_kernel::Latency) -> bool {
            self.tolerates_latency(nodes, latency)
        }
    }
}

pub mod paxos_commit {
    pub use crate::transactions::paxos_commit::*;
    pub mod acceptor {
        pub use crate::transactions::paxos_commit::acceptor::{AcceptorEvent as Deed, AcceptorState as Acceptance, *};
    }
    pub mod leader {
        pub use crate::transactions::paxos_commit::leader::{LeaderState as Lead, *};
    }
    pub mod message {
        pub use crate::transactions::paxos_commit::message::{TxnHeader as Head, *};
    }
    pub mod node {
        pub use crate::transactions::paxos_commit::node::{ParticipantTxn as Joined, *};
    }
    #[doc(hidden)]
    impl roles::Roles {
        pub fn used(self) -> impl Iterator<Item = consistory_kernel::ProcessId> + Clone {
            self.active_acceptors()
        }
    }
}

pub mod primary_backup {
    pub use crate::replication::primary_backup::*;
    #[doc(hidden)]
    impl log::Log {
        pub fn chain(&self, index: u32) -> u64 {
            self.prefix_digest(index)
        }
    }
}

pub mod abd {
    pub use crate::replication::abd::*;
    pub mod node {
        pub use crate::replication::abd::node::{ClientRequest as Asked, NumberedWrite as Numbered, *};
    }
}

pub mod quorum_store {
    pub use crate::replication::quorum_store::*;
    pub use crate::replication::quorum_store::{Fanout as Asks, Versioning as Versions};
    pub mod node {
        pub use crate::replication::quorum_store::node::{StepEffects as Last, *};
    }
    pub mod op {
        pub use crate::replication::quorum_store::op::{ClientContexts as Memory, *};
    }
    pub mod ring {
        pub use crate::replication::quorum_store::ring::{
            owner_count as copies, preference_list as order, render as drawn, segment as place, *,
        };
    }
    pub use crate::replication::quorum_store::anti_entropy as trees;
    pub mod version {
        pub use crate::replication::quorum_store::version::{NewVersion as New, VersionSet as Kept, *};
    }
    #[doc(hidden)]
    impl node::Durable {
        pub fn copy(&self, key: crate::blocks::kv::Key) -> std::rc::Rc<version::VersionSet> {
            self.replica(key)
        }
    }
    #[doc(hidden)]
    impl op::ClientContexts {
        pub fn keep(&mut self, op: &op::Op, reply: &op::Reply) {
            self.update(op, reply);
        }
        pub fn of(&self, key: crate::blocks::kv::Key) -> version::Context {
            self.context(key)
        }
    }
}

pub mod crdt {
    pub use crate::convergence::crdt::*;
    pub use ReplicationMode as Ship;
}

pub mod crdt_set {
    pub use crate::convergence::crdt_set::*;
    pub use TaggedSet as Members;
}

pub mod crdt_text {
    pub use crate::convergence::crdt_text::*;
    pub use {CHARS_MAX as LETTERS_MAX, Element as Letter};
    #[doc(hidden)]
    impl Rga {
        pub fn typed(&self, writer: consistory_kernel::ProcessId, position: usize, text: &str) -> Vec<Element> {
            self.prepare_insert(writer, position, text)
        }
        pub fn erased(&self, position: usize, count: usize) -> Vec<Element> {
            self.prepare_delete(position, count)
        }
    }
}

pub mod epidemics {
    pub use crate::convergence::epidemics::*;
    pub use {Dissemination as Spread, StopRule as Stop};
    pub mod item {
        pub use crate::convergence::epidemics::item::*;
        pub use {StoredItem as Known, Timestamp as Stamp};
    }
    pub mod neighbours {
        pub use crate::convergence::epidemics::topology::Topology as Peers;
        use consistory_kernel::ProcessId;
        #[doc(hidden)]
        impl Peers {
            pub fn of(self, node: ProcessId, nodes: u16) -> impl Iterator<Item = ProcessId> {
                self.peers_of(node, nodes)
            }
            pub fn place(self, nodes: u16) -> consistory_scene::Placement {
                self.layout(nodes)
            }
        }
    }
    pub mod node {
        pub use crate::convergence::epidemics::node::{MonitorEvent as Deed, Node};
        #[doc(hidden)]
        impl Node {
            pub fn known(&self, key: crate::blocks::kv::Key) -> Option<&super::item::StoredItem> {
                self.get(key)
            }
        }
    }
}

pub mod dht {
    pub use crate::partitioning::dht::*;
    pub use {
        CAVEAT as BEYOND, CONCURRENT_LOOKUPS_MAX as AT_ONCE, LookupResult as Ended, LookupStats as Lookups,
        NodeIds as Ids, WAIT_REASON as WAITS, buttons as offers, initial_members as founders, key_position as place_of,
        lookup_path as thread, parse_command as ordered, random_position as any_place,
    };
    pub const ANSWERS: consistory_words::Words = super::NO_WORDS;
}

pub mod detection {
    pub use crate::membership::detection::*;
    use consistory_kernel::{Observation, ProcessId, Protocol, Time};
    pub use {DetectionStats as Score, Status as Opinion, status_text as text};
    #[doc(hidden)]
    impl DetectionStats {
        pub fn see<P: Protocol>(&mut self, observation: &Observation<'_, P>) {
            self.observe(observation);
        }
        pub fn declare(&mut self, node: ProcessId, now: Time) -> bool {
            self.record_declaration(node, now)
        }
    }
    pub const ANSWERS: consistory_words::Words = super::NO_WORDS;
}
