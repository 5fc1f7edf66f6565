//! The decisions that explain a run, the summary of its data, and the sentence below the diagram.

use super::layout::{Shard, shard_name};
use super::message::{ReadId, TxnId, Version};
use super::node::{Node, Phase};
use super::participant::{Holder, blockers};
use super::view::{leader, stalled, stamp, true_time};
use super::{Cx, Mutant, Spanner, stalls};
use crate::atomic_commit::why::first_values;
use consistory_kernel::{Map, ProcessId, Time, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::key_value;
use consistory_protocol_api::blocks::why::{alive, comma_list, number};
use consistory_protocol_api::decisions::{Decision, Weight, listed};
use consistory_scene::{Arg, Text, text};

impl TxnId {
    /// Returns a decision about this transaction. Its sentence gets the argument `client`.
    pub(super) fn decision(self, weight: Weight, text: Text) -> Decision {
        Decision::new(text.with("client", Arg::Process(self.client)), weight).for_request(self.client, self.serial)
    }

    /// Returns a cause whose sentence can name a timestamp, and the bounds of `TT.now()`.
    pub(super) fn at(self, key: &'static str, timestamp: Time, node: &Node) -> Decision {
        let [timestamp, earliest, latest] = [timestamp, node.now.earliest, node.now.latest].map(Arg::Time);
        self.decision(Weight::Cause, text!(key, timestamp, earliest, latest))
    }
}

impl Node {
    /// Returns a decision about the server's role in its shard.
    pub(super) fn role(&self, key: &'static str, weight: Weight) -> Decision {
        let (shard, votes) = (shard_name(self.shard).to_owned(), listed(self.votes.to_vec()));
        let [end, earliest] = [self.durable.lease_vote, self.now.earliest].map(Arg::Time);
        Decision::new(text!(key, shard, term = self.durable.term, votes, end, earliest), weight).on_card()
    }

    /// Explains why a request that writes is redirected.
    pub(super) fn explain_redirect(&self, cx: &Cx<'_>, shard: Shard) -> Decision {
        let name = shard_name(shard).to_owned();
        if shard == self.shard && self.leader.is_some() {
            Decision::cause(text!("spanner.why.no_lease", shard = name)).missing(self.peers(cx))
        } else {
            Decision::cause(text!("spanner.why.not_leader", shard = name))
        }
    }

    pub(super) fn explain_read_wait(&self, cx: &Cx<'_>, id: ReadId) -> Decision {
        let timestamp = Arg::Time(id.timestamp);
        let prepared = self.store.prepared.values().find(|part| part.timestamp <= id.timestamp);
        let decision = if let Some(part) = prepared.filter(|_| !cx.has_mutant(Mutant::IgnorePrepared)) {
            let (other, prepared) = (part.txn.client, Arg::Time(part.timestamp));
            Decision::step(text!("spanner.why.awaits_decision", client = id.client, timestamp, other, prepared))
        } else {
            let safe = Arg::Time(self.store.safe_time());
            let text = text!("spanner.why.awaits_log", client = id.client, timestamp, safe);
            Decision::step(text).awaiting([self.leader_of(cx, self.shard)])
        };
        decision.for_request(id.client, id.serial)
    }
}

/// Explains the result of a read-only transaction.
pub(super) fn reads(cx: &Cx<'_>, id: ReadId, versions: &Map<Key, Version>) -> Decision {
    let bound = if cx.has_mutant(Mutant::ReadAtEarliest) { "earliest" } else { "latest" };
    let versions = first_values(versions.iter().map(|(key, version)| version_text(*key, *version)).collect());
    let text = text!("spanner.why.reads", timestamp = Arg::Time(id.timestamp), bound = bound.to_owned(), versions);
    Decision::cause(text).for_request(id.client, id.serial)
}

/// Explains why a transaction waits for `other`, or wounds it.
pub(super) fn conflict(key: &'static str, locks: &Map<TxnId, Holder>, txn: TxnId, other: TxnId) -> Decision {
    let wanted = locks[&txn].wanted.iter();
    let mut contested =
        wanted.filter(|own| locks[&other].held.iter().chain(&locks[&other].wanted).any(|it| own.conflicts_with(it)));
    let lock = contested.next().map(|access| access.key.to_string()).unwrap_or_default();
    txn.decision(Weight::Step, text!(key, key = lock, other = other.client))
}

/// Explains why a server gives up a transaction for which some shards have not responded.
pub(super) fn abandons(cx: &Cx<'_>, client: ProcessId, serial: u32, shards: &[Shard]) -> Decision {
    let names = comma_list(shards.iter().map(|shard| shard_name(*shard).to_owned()));
    let key = if shards.is_empty() { "spanner.why.abandons_lease" } else { "spanner.why.abandons" };
    let layout = cx.config().layout;
    let own = [layout.shard_of(cx.me())];
    let silent = if shards.is_empty() { &own } else { shards }.iter().flat_map(|shard| layout.replicas(*shard));
    let decision = Decision::attempt(text!(key, client, shards = names), "spanner.why.abandoned");
    decision.missing(silent.filter(|id| *id != cx.me())).for_request(client, serial)
}

fn version_text(key: Key, version: Version) -> Text {
    let value = key_value(key, version.value);
    if version.value.is_some() {
        text!("spanner.why.version", value, timestamp = Arg::Time(version.timestamp))
    } else {
        Text::plain(value)
    }
}

/// Lists the newest version of each key among the running replicas.
pub(super) fn data(world: &World<Spanner>) -> Option<Text> {
    let mut versions = Vec::new();
    for shard in 0..world.config().layout.shards {
        let stores = alive(world).filter(|(_, node)| node.shard == shard).map(|(_, node)| &node.store);
        let Some(store) = stores.max_by_key(|store| store.applied) else { continue };
        versions.extend(store.versions.0.keys().map(|key| version_text(*key, store.versions.latest(*key))));
    }
    (!versions.is_empty()).then(|| text!("spanner.why.data", versions = first_values(versions)))
}

/// Returns the sentence below the diagram.
pub(super) fn summary(world: &World<Spanner>, now: Time) -> Text {
    let is_waiting = |subject: &stalls::Subject| match *subject {
        stalls::Subject::Shard(_) => true,
        stalls::Subject::Client(client) => world.client(client).is_some_and(|state| state.pending.is_some()),
    };
    if let Some(subject) = stalled(world).find(is_waiting) {
        return stall_text(subject);
    }
    if let Some(shard) = (0..world.config().layout.shards).find(|shard| leader(world, *shard).is_none()) {
        return text!("spanner.why.no_leader", shard = shard_name(shard).to_owned());
    }
    let wait = waits(world, now).into_iter().next();
    wait.unwrap_or_else(|| stalled(world).next().map_or(Text::key("spanner.why.idle"), stall_text))
}

fn stall_text(subject: stalls::Subject) -> Text {
    match subject {
        stalls::Subject::Shard(shard) => text!("spanner.why.shard_stalled", shard = shard_name(shard).to_owned()),
        stalls::Subject::Client(client) => text!("spanner.why.client_stalled", client),
    }
}

fn time(time: Time) -> Arg {
    number(stamp(time))
}

/// Returns what each client's transaction waits for: reads and locks first, then coordinators.
fn waits(world: &World<Spanner>, now: Time) -> Vec<Text> {
    let mut blocked = Vec::new();
    let mut coordinated = Vec::new();
    for (id, node) in alive(world) {
        let client_wait =
            |client, claim: Text| claim.with("node", Arg::Process(id)).with("client", Arg::Process(client));
        let is_pending = |client, serial| {
            world.client(client).is_some_and(|state| state.serial == serial && state.pending.is_some())
        };
        for (read, _) in node.reads.waiting.values().filter(|(read, _)| is_pending(read.client, read.serial)) {
            let key = if node.store.decided() < read.timestamp { "spanner.why.prepared" } else { "spanner.why.behind" };
            let claim = text!(key, timestamp = time(read.timestamp), safe = time(node.store.safe_time()));
            blocked.push(client_wait(read.client, claim));
        }
        let Some((leader, clock)) = node.leader.as_ref().zip(true_time(world, id, now)) else { continue };
        for txn in leader.locks.keys() {
            if let Some(holder) = blockers(&leader.locks, *txn).first() {
                let claim = text!("spanner.why.lock", holder = holder.client);
                blocked.push(client_wait(txn.client, claim));
            }
        }
        for (txn, transaction) in leader.transactions.iter() {
            let shards = comma_list(transaction.awaited.iter().map(|shard| shard_name(*shard).to_owned()));
            let claim = match transaction.phase {
                Phase::Reading => text!("spanner.why.reading", shards),
                Phase::Preparing if transaction.awaited.is_empty() => Text::key("spanner.why.lease_needed"),
                Phase::Preparing => text!("spanner.why.preparing", shards),
                Phase::CommitWait(timestamp) => {
                    text!("spanner.why.commit_wait", timestamp = time(timestamp), earliest = time(clock.earliest))
                }
                Phase::Replicating | Phase::Snapshot(_) | Phase::Ended => Text::key("spanner.why.replicating"),
            };
            coordinated.push(client_wait(txn.client, claim));
        }
    }
    [blocked, coordinated].concat()
}
