//! The decisions that explain a run.

use super::application::Task;
use super::message::{Value, Write};
use super::strategy::{Step, Strategy};
use super::view::{entry, values};
use super::{Cache, Cx, FIRST_SERVER, PRIMARY, REPLICA, spec};
use crate::holdings::{ITEMS_MAX, holdings, with_losses};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, Weight};
use consistory_scene::{Arg, Text, text};

/// The state of a key that decisions [set](Decision::sets) and use.
const ENTRY: &str = "entry";
const DELETION: &str = "deletion";
const QUERY: &str = "query";
const LEASE: &str = "lease";
const RESTART: &str = "restart";

/// Says which values the databases and the cache have.
pub(super) fn data(world: &World<Cache>) -> Option<Text> {
    let item = |(key, value): (&Key, &Value)| Text::plain(entry(*key, *value));
    let items = |id| Some(values(world, id).iter().take(ITEMS_MAX + 1).map(item).collect());
    with_losses(holdings(FIRST_SERVER.0, &items), spec::statistics(world).lost_writes)
}

/// An application server sends the request of a task's current step, for the first time or again.
pub(super) fn sends(cx: &Cx<'_>, task: &Task, peer: ProcessId, is_retry: bool) -> Decision {
    let step = task.step(cx.config()).map_or("", Step::name).to_owned();
    let text = |key| text!(key, operation = task.op.caption(), step = &step, peer);
    let decision = if is_retry {
        // Only a writer that accesses the database itself can leave the cache stale by getting stuck.
        let is_notable = task.op.is_write() && !cx.config().strategy.is_inline();
        let weight = if is_notable { Weight::Attempt("step.timeouts") } else { Weight::Cause };
        Decision::new(text("cache.why.retries"), weight).missing([peer])
    } else {
        Decision::cause(text("cache.why.sends"))
    };
    decision.awaiting([peer]).for_request(task.client, task.serial).on_card()
}

pub(super) fn abandons(task: &Task, attempts: u8) -> Decision {
    let text = text!("cache.why.abandons", operation = task.op.caption(), count = u16::from(attempts));
    Decision::step(text).for_request(task.client, task.serial).on_card()
}

/// A reader has been told to wait for another's lease.
pub(super) fn waits(task: &Task) -> Decision {
    let text = text!("cache.why.waits", key = task.op.key().to_string());
    Decision::step(text).uses((LEASE, task.op.key())).for_request(task.client, task.serial).on_card()
}

/// The cache lacks a key, and grants a lease on it if the strategy has leases.
pub(super) fn misses(cx: &Cx<'_>, key: Key, server: ProcessId) -> Decision {
    let word = if cx.config().strategy.has_leases() { "cache.why.grants" } else { "cache.why.misses" };
    Decision::cause(text!(word, key = key.to_string(), server)).sets((LEASE, key))
}

/// An application server has executed the steps before its response.
pub(super) fn responds(cx: &Cx<'_>, task: &Task) -> Decision {
    let key = match cx.config().strategy {
        _ if !task.op.is_write() => "cache.why.returns",
        Strategy::UpdateDelete | Strategy::Leases | Strategy::Memcache => "cache.why.acknowledges.update_delete",
        Strategy::DeleteUpdate | Strategy::DoubleDelete => "cache.why.acknowledges.delete_update",
        Strategy::UpdatePut => "cache.why.acknowledges.update_put",
        Strategy::PutUpdate => "cache.why.acknowledges.put_update",
        Strategy::WriteThrough => "cache.why.acknowledges.write_through",
        Strategy::WriteBehind => "cache.why.acknowledges.write_behind",
        Strategy::Expiry => "cache.why.acknowledges.expiry",
        Strategy::ChangeLog => "cache.why.acknowledges.change_log",
    };
    let value = entry(task.op.key(), task.value);
    let text = text!(key, operation = task.op.caption(), value, source = cx.config().source());
    Decision::cause(text).for_request(task.client, task.serial).on_card()
}

pub(super) fn hits(key: Key, value: Value, server: ProcessId) -> Decision {
    Decision::cause(text!("cache.why.hit", value = entry(key, value), server)).uses((ENTRY, key))
}

/// The cache accepts a reader's `Set`. `is_valid` says whether its token is that of the key's lease.
pub(super) fn fills(cx: &Cx<'_>, key: Key, value: Value, server: ProcessId, is_valid: bool) -> Decision {
    let word = match (cx.config().strategy.has_leases(), is_valid) {
        (false, _) => "cache.why.fills",
        (true, true) => "cache.why.fills.leased",
        (true, false) => "cache.why.fills.unleased",
    };
    let text = text!(word, value = entry(key, value), server);
    let weight = if cx.config().strategy.has_leases() && is_valid { Weight::Cause } else { Weight::Step };
    Decision::new(text, weight).sets((ENTRY, key)).uses((QUERY, server, key, value)).uses((DELETION, key)).on_card()
}

pub(super) fn rejects(key: Key, value: Value, server: ProcessId) -> Decision {
    Decision::step(text!("cache.why.rejects", value = entry(key, value), server)).uses((LEASE, key))
}

pub(super) fn puts(write: Write, from: ProcessId) -> Decision {
    let text = text!("cache.why.puts", value = entry(write.key, Some(write.value)), from);
    Decision::cause(text).sets((ENTRY, write.key)).on_card()
}

/// The cache stores the result of its own access to the database. With write-behind, a restart may have lost a newer
/// value.
pub(super) fn loads(cx: &Cx<'_>, key: Key, value: Value) -> Decision {
    let text = text!("cache.why.loads", value = entry(key, value), from = PRIMARY);
    let decision = Decision::cause(text).sets((ENTRY, key)).on_card();
    if cx.config().strategy == Strategy::WriteBehind { decision.uses(RESTART) } else { decision }
}

pub(super) fn restarts() -> Decision {
    Decision::step(text!("cache.why.restarts")).sets(RESTART).on_card()
}

pub(super) fn invalidates(key: Key, from: ProcessId, had_entry: bool, had_lease: bool) -> Decision {
    let source = text!(if from <= REPLICA { "cache.why.by_log" } else { "cache.why.by_writer" }, from);
    let text = |word| text!(word, key = key.to_string(), source = &source);
    match (had_entry, had_lease) {
        (true, _) if from <= REPLICA => Decision::step(text("cache.why.deletes")),
        (true, _) => Decision::cause(text("cache.why.deletes")),
        (false, true) => Decision::step(text("cache.why.revokes")).sets((LEASE, key)),
        (false, false) => Decision::cause(text("cache.why.deletes.nothing")),
    }
    .sets((DELETION, key))
    .on_card()
}

/// The notes about an evicted entry and an expired lease.
pub(super) const EVICTS: &str = "cache.evicts";
pub(super) const LEASE_EXPIRES: &str = "cache.lease_expires";

/// The cache removes an entry or a lease. `note` says why.
pub(super) fn evicts(cx: &Cx<'_>, key: Key, note: &str) -> Decision {
    let (word, time) = match note {
        EVICTS => ("cache.why.evicts", 0),
        LEASE_EXPIRES => ("cache.why.lease_expires", cx.config().lease),
        _ => ("cache.why.expires", cx.config().ttl),
    };
    Decision::step(text!(word, key = key.to_string(), time = Arg::Time(time))).sets((LEASE, key)).on_card()
}

pub(super) fn commits(write: Write, from: ProcessId) -> Decision {
    let text = text!("cache.why.commits", value = entry(write.key, Some(write.value)), from);
    Decision::cause(text).on_card()
}

pub(super) fn answers(cx: &Cx<'_>, key: Key, value: Value, from: ProcessId) -> Decision {
    let word = if cx.me() == REPLICA { "cache.why.answers.replica" } else { "cache.why.answers" };
    Decision::cause(text!(word, value = entry(key, value), from)).sets((QUERY, from, key, value))
}
